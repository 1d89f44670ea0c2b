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

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

node, key_file, path, *body = sys.argv[1:]
send = urllib.request.build_opener(urllib.request.ProxyHandler({})).open


def varint(value):
    return bytes([value]) if value < 128 else bytes([value % 128 + 128]) + varint(value // 128)


def byte_fields(*values):
    return b"".join(varint(number * 8 + 2) + varint(len(value)) + value for number, value in enumerate(values, 1))


with open(key_file, encoding="utf-8") as file:
    key = Ed25519PrivateKey.from_private_bytes(base64.b64decode(file.read().split()[1]))
status = json.load(send(node + "/v1/status", timeout=60))
party = status["participant"].encode()
token = (
    byte_fields(bytes.fromhex(status["chain_id"]), party, party) + varint(4 * 8) + varint(int(time.time() + 60) * 1000)
)
signed = byte_fields(
    token, key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw), key.sign(b"kimberlite/v1/read-pass\n" + token)
)
headers = {"Authorization": "bearer " + base64.b64encode(signed).decode()}
request = urllib.request.Request(node + path, body[0].encode() if body else None, headers)
print(send(request, timeout=60).read().decode())
