"""Starts `kimberlite console`, and makes requests as its pages do."""

import base64
import datetime
import json
import os
import re
import subprocess
import time
import urllib.error
import urllib.request

WAIT_SECONDS_MAX = 60
direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def message(*fields):
    """Encodes a protobuf message from pairs of a field number and an integer or bytes."""
    return b"".join(
        varint(tag << 3) + varint(value)
        if isinstance(value, int)
        else varint(tag << 3 | 2) + varint(len(value)) + value
        for tag, value in fields
    )


def request(url, body=None, headers=None):
    data = json.dumps(body).encode() if isinstance(body, dict) else body
    try:
        response = direct.open(urllib.request.Request(url, data, headers or {}), timeout=WAIT_SECONDS_MAX)
    except urllib.error.HTTPError as error:
        response = error
    text = response.read().decode()
    return response.status, json.loads(text) if text.startswith(("{", "[")) else text


class Console:
    """A running local console with a signed-in browser."""

    def __init__(self, stack, kimberlite, home, holder, *options):
        process = subprocess.Popen(
            [kimberlite, "--home", home, "console", "--port", "0", *options], stdout=subprocess.PIPE, text=True
        )
        stack.callback(process.wait)
        stack.callback(process.terminate)
        greeting = "".join(process.stdout.readline() for _ in range(5))
        self.url = re.search(r"http://[\d.:]+", greeting)[0]
        code = re.search(r"code: (\S+)", greeting)[1]
        self.session = {"X-Kimberlite-Desk": request(self.url + "/desk/enter", code.encode())[1]["secret"]}
        keys = request(self.url + "/desk/keys", None, self.session)[1]
        self.user = next(key for key in keys if key["holder"] == holder)
        self.key = self.user["public_key"]

    def sign(self, tag, payload):
        return request(f"{self.url}/desk/sign/{self.key}", b"kimberlite/v1/" + tag + b"\n" + payload, self.session)

    def signed(self, tag, payload):
        signature = self.sign(tag, payload)[1]["signature"]
        return message((1, payload), (2, bytes.fromhex(self.key)), (3, bytes.fromhex(signature)))

    def header(self, status):
        """Returns the first fields of an access token or an envelope."""
        return message((1, bytes.fromhex(status["chain_id"])), (2, self.user["party"].encode()))

    def authorization(self):
        """Returns a header with an access token, valid for a minute, for the node that the console has selected."""
        status = request(self.url + "/v1/status")[1]
        token = self.header(status) + message((3, status["participant"].encode()), (4, int(time.time() + 60) * 1000))
        return {"Authorization": "Bearer " + base64.b64encode(self.signed(b"read-pass", token)).decode()}

    def call(self, target, body=None, with_session=True, url=None):
        """Makes a request as the pages do."""
        return request((url or self.url) + target, body, self.authorization() | (self.session if with_session else {}))

    def completion(self, *events):
        day = datetime.datetime.now(datetime.timezone.utc).date().isoformat()
        return {"key": self.key, "day": day, "events": events, "try": True}

    def complete(self, *events):
        status, response = self.call("/v1/complete", self.completion(*events))
        assert status == 200, response
        return response["events"]

    def envelope(self, event):
        status = request(self.url + "/v1/status")[1]
        return self.header(status) + message((3, int(time.time() + 600) * 1000), (4, os.urandom(16)), (5, event))
