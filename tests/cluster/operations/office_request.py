#!/usr/bin/python3
"""Sends a request with an access token of the node's own participant, and prints the response.

    office_request.py NODE KEY_FILE PATH [JSON]     With JSON, the request is a POST.

The token's scheme is written in lower case, which HTTP allows.
"""

import base64
import json
import sys
import time
import urllib.request
from functools import cache

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

send = urllib.request.build_opener(urllib.request.ProxyHandler({})).open


def varint(value):
    return bytes([value]) if value < 128 else bytes([value % 128 + 128]) + varint(value // 128)


def byte_fields(*values):
    return b"".join(varint(number * 8 + 2) + varint(len(value)) + value for number, value in enumerate(values, 1))


@cache
def identity_of(node):
    """Returns the node's chain id and its participant's code."""
    status = json.load(send(node + "/v1/status", timeout=60))
    return bytes.fromhex(status["chain_id"]), status["participant"].encode()


def office_request(node, key_file, path, body=None, clock=time.time):
    """`clock` returns the node's time in seconds, which a test may have shifted."""
    with open(key_file, encoding="utf-8") as file:
        key = Ed25519PrivateKey.from_private_bytes(base64.b64decode(file.read().split()[1]))
    chain_id, party = identity_of(node)
    token = byte_fields(chain_id, party, party) + varint(4 * 8) + varint(int(clock() + 60) * 1000)
    public_key = key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
    signed = byte_fields(token, public_key, key.sign(b"kimberlite/v1/read-pass\n" + token))
    headers = {"Authorization": "bearer " + base64.b64encode(signed).decode()}
    request = urllib.request.Request(node + path, body.encode() if body else None, headers)
    return send(request, timeout=60).read().decode()


if __name__ == "__main__":
    print(office_request(*sys.argv[1:]))
