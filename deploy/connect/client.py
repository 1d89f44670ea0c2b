#!/usr/bin/env python3
"""Example Kimberlite client: signs and submits a certificate, reads its record, and follows the log up to that event.

    client.py NODE PARTY KEYFILE NUMBER      e.g. http://127.0.0.1:7300 BW keys/BW/body-BW-AUTHORITY.key BW-0000001

NODE may list several nodes, separated by commas. Requires python3-cryptography. The field numbers below are those of
the protobuf schema.
"""
import base64, hashlib, http.client, json, os, sys, time, urllib.request
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

TRIES_MAX = 10
if len(sys.argv) != 5:
    sys.exit(__doc__)
nodes, party, key_file, number = sys.argv[1].split(","), *sys.argv[2:]
seed = next(line.split()[1] for line in open(key_file) if line.startswith("kimberlite-key-v1 "))
key = Ed25519PrivateKey.from_private_bytes(base64.b64decode(seed))
public_key = key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
headers: dict[str, str] = {}


def send(path, body=None):
    return urllib.request.urlopen(urllib.request.Request(nodes[0] + path, body, headers), timeout=60)


def varint(value):
    return bytes([value]) if value < 128 else bytes([value % 128 + 128]) + varint(value // 128)


def message(fields):
    """Encodes a protobuf message from a dict of ascending field numbers to positive integers, strings or bytes."""
    encoded = b""
    for number, value in fields.items():
        if isinstance(value, int):
            encoded += varint(number * 8) + varint(value)
        else:
            value = value.encode() if isinstance(value, str) else value
            encoded += varint(number * 8 + 2) + varint(len(value)) + value
    return encoded


def sign(tag, payload):
    return message({1: payload, 2: public_key, 3: key.sign(tag.encode() + b"\n" + payload)})


def connect():
    """Returns the node's status, and creates an access token for that node, valid for ten minutes (access.proto)."""
    headers.clear()
    status = json.load(send("/v1/status"))
    token = message(
        {1: bytes.fromhex(status["chain_id"]), 2: party, 3: status["participant"], 4: int(time.time() + 600) * 1000}
    )
    headers["Authorization"] = "Bearer " + base64.b64encode(sign("kimberlite/v1/read-pass", token)).decode()
    return status


def retry(request):
    """Returns the result of request(). Retries on the next node if there is no response or the result is None."""
    for _ in range(TRIES_MAX):
        try:
            if (result := request()) is not None:
                return result
        except (OSError, http.client.HTTPException, json.JSONDecodeError) as error:
            if getattr(error, "code", 503) not in (429, 502, 503, 504):
                raise
            print(nodes[0], error, file=sys.stderr)
        nodes.append(nodes.pop(0))
        time.sleep(1)
    sys.exit("No node returned an outcome. You can safely run this command again today (UTC).")


def submit(signed):
    connect()
    response = json.load(send("/v1/envelope", signed))
    return response if response["outcome"] in ("final", "refused") else None


status = retry(connect)
chain_id = bytes.fromhex(status["chain_id"])

# Build a CertificateIssue (event.proto) that exports 8.00 carats worth US$ 1,200.00, mined by PARTY, to India. Dates
# are days since 1970-01-01.
today = int(time.time()) // 86_400
goods = message({1: "710231", 2: 800, 3: 120_000})
certificate = message(
    {
        1: number,
        2: party + "-AUTHORITY",
        3: "IN",
        4: 1,
        5: party,
        6: 800,
        7: 120_000,
        8: 1,
        9: goods,
        11: today,
        12: today + 60,
        13: party + "-TRADER-01",
        14: "IN-TRADER-01",
    }
)
# Derive the nonce from the certificate number. A second run on the same day then sends identical bytes, which the
# ledger accepts only once.
nonce = hashlib.sha256(number.encode()).digest()[:16]
envelope = message({1: chain_id, 2: party, 3: (today + 2) * 86_400_000, 4: nonce, 5: message({20: certificate})})
# Sign only once. If a response is lost, the ledger may already have the envelope, so only the same bytes are safe to
# resend.
signed = sign("kimberlite/v1/envelope-signature", envelope)
response = retry(lambda: submit(signed))
print(json.dumps(response))
if response["outcome"] != "final":
    sys.exit(1)
print(json.dumps(json.load(send("/v1/record/certificate/" + number))))

# Resume from the index saved in log-place. An index is valid on every node, but only within one network.
position = open("log-place").read().split() if os.path.exists("log-place") else [status["chain_id"], "0"]
if position[0] != status["chain_id"]:
    sys.exit("The file log-place is from another network. Delete it to start again.")
if int(position[1]) > response.get("log_index", 0):
    sys.exit()  # An earlier run has already read past this event.
for line in send("/v1/log?from=" + position[1]):
    leaf = json.loads(line[6:]) if line.startswith(b"data: ") else {}
    if leaf:
        print(json.dumps(leaf))
    # A block record follows its events. A real client commits those events and the next index in one transaction.
    if "block" in leaf:
        open("log-place", "w").write(f"{status['chain_id']} {leaf['index'] + 1}\n")
        if leaf["index"] > response.get("log_index", 0):
            break
