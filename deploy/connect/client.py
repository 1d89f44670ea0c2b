#!/usr/bin/env python3
"""Example Kimberlite client: signs and submits an event, reads its certificate, and follows the log up to that event.

    client.py NODE PARTY KEYFILE NUMBER [issue|ship|confirm]

Example arguments: http://127.0.0.1:7300 BW keys/BW/body-BW-AUTHORITY.key BW-0000001

NODE must be your own government's node, because it sees the price and encodes what you sign. Other nodes may follow it,
separated by commas, and get only the signed event. Requires python3-cryptography.
"""
import base64, hashlib, http.client, json, os, pathlib, sys, time, urllib.request
from typing import Callable
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

TRIES_MAX = 10
step = sys.argv[5] if len(sys.argv) == 6 else "issue"
if len(sys.argv) not in (5, 6) or step not in ("issue", "ship", "confirm"):
    sys.exit(__doc__)
nodes = sys.argv[1].split(",")
party, key_file, number = sys.argv[2:5]
seed = next(line.split()[1] for line in open(key_file) if line.startswith("kimberlite-key-v1 "))
key = Ed25519PrivateKey.from_private_bytes(base64.b64decode(seed))
public_key = key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
headers: dict[str, str] = {}


def send(path: str, body: bytes | None = None) -> http.client.HTTPResponse:
    return urllib.request.urlopen(urllib.request.Request(nodes[0] + path, body, headers), timeout=60)


def varint(value: int) -> bytes:
    return bytes([value]) if value < 128 else bytes([value % 128 + 128]) + varint(value // 128)


def message(fields: dict[int, int | str | bytes]) -> bytes:
    """Encodes a protobuf message from a dict of ascending field numbers to positive integers, strings or bytes."""
    encoded = b""
    for number, value in fields.items():
        if isinstance(value, int):
            encoded += varint(number * 8) + varint(value)
        else:
            value = value.encode() if isinstance(value, str) else value
            encoded += varint(number * 8 + 2) + varint(len(value)) + value
    return encoded


def sign(tag: str, payload: bytes) -> bytes:
    return message({1: payload, 2: public_key, 3: key.sign(tag.encode() + b"\n" + payload)})


def connect() -> dict:
    """Returns the node's status, and creates an access token for that node, valid for ten minutes (access.proto)."""
    headers.clear()
    status = json.load(send("/v1/status"))
    token = message(
        {1: bytes.fromhex(status["chain_id"]), 2: party, 3: status["participant"], 4: int(time.time() + 600) * 1000}
    )
    headers["Authorization"] = "Bearer " + base64.b64encode(sign("kimberlite/v1/read-pass", token)).decode()
    return status


def retry(request: Callable[[], dict | None]) -> dict:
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
    sys.exit("No node returned an outcome. You can safely run this command again.")


def submit(signed: bytes) -> dict | None:
    connect()
    response = json.load(send("/v1/envelope", signed))
    return response if response["outcome"] in ("final", "refused") else None


def encode(event: dict) -> bytes:
    """Has the node fill in the defaults, encrypt the price if necessary, check the event, and encode it."""
    request = {"key": public_key.hex(), "day": time.strftime("%Y-%m-%d"), "try": True, "events": [event]}
    entry = json.load(send("/v1/complete", json.dumps(request).encode()))["events"][0]
    if entry.get("on_ledger"):
        print("The ledger already has this event.")
        sys.exit()
    if "bytes" not in entry or entry["stops"]:
        sys.exit("Nothing was signed: " + json.dumps(entry))
    for warning in entry["doubts"]:
        print("warning:", warning["text"], file=sys.stderr)
    return bytes.fromhex(entry["bytes"])


def sign_event(event: dict) -> bytes:
    """Returns a SignedEnvelope (envelope.proto). It uses only the first node, and never fails over."""
    status = connect()
    if status["participant"] != party:
        sys.exit(f"The first node belongs to {status['participant']}. Name your own government's node first.")
    not_after_ms = (int(time.time()) // 86_400 + 2) * 86_400_000
    nonce = hashlib.sha256(f"{number}.{step}".encode()).digest()[:16]
    envelope = message({1: bytes.fromhex(status["chain_id"]), 2: party, 3: not_after_ms, 4: nonce, 5: encode(event)})
    return sign("kimberlite/v1/envelope-signature", envelope)


# The exporter issues and ships, and India confirms. Without its trader's acknowledgement, an office must give a cause.
events: dict[str, dict] = {
    "issue": {
        "action": "cert.issue",
        "importer": "IN",
        "basis": "production",
        "origin": party,
        "carats": "8.00",
        "usd": "1200.00",
        "parcels": 1,
        "hs": [{"hs": "710231", "carats": "8.00", "usd": "1200.00"}],
        "exporter_trader": party + "-TRADER-01",
        "importer_trader": "IN-TRADER-01",
    },
    "ship": {"action": "cert.ship", "seals": ["SEAL-" + number]},
    "confirm": {"action": "receipt.confirm", "carats": "8.00", "cause": "The importer signed on paper"},
}
# Sign only once, and store the result before sending it. If a response is lost, the ledger may already have the
# envelope, so only the same bytes are safe to resend.
stored = pathlib.Path(f"{number}.{step}.signed")
if not stored.exists():
    stored.write_bytes(sign_event({**events[step], "number": number}))
signed = stored.read_bytes()
status = retry(connect)
response = retry(lambda: submit(signed))
print(json.dumps(response))
if response["outcome"] != "final":
    sys.exit(f"The ledger refused the event. To sign a new one, delete {stored}.")
print(json.dumps(json.load(send("/v1/record/certificate/" + number))))

# Resume from the index saved in log-place. An index is valid on every node, but only within one network.
position = open("log-place").read().split() if os.path.exists("log-place") else [status["chain_id"], "0"]
if position[0] != status["chain_id"]:
    sys.exit("The file log-place is from another network. Delete it to start again.")
if int(position[1]) > response["log_index"]:
    sys.exit()  # An earlier run has already read past this event.
for line in send("/v1/log?from=" + position[1]):
    leaf = json.loads(line[6:]) if line.startswith(b"data: ") else {}
    if leaf:
        print(json.dumps(leaf))
    # A block record follows its events. A real client commits those events and the next index in one transaction.
    if "block" in leaf:
        open("log-place", "w").write(f"{status['chain_id']} {leaf['index'] + 1}\n")
        if leaf["index"] > response["log_index"]:
            break
