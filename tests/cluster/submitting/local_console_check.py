"""Checks that Botswana's local console sends a typed price to no other government's node, also while its own is down.

    local_console_check.py KIMBERLITE FOLDER PID

FOLDER is that of confidential_test, and PID is Botswana's node, which this script stops. The consoles reach the other
nodes through proxies that record every byte of their requests.
"""

import base64
import contextlib
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
import tomllib

from local_console import WAIT_SECONDS_MAX, Console, message, request, varint

PRICE, CENTS = "20524.27", 2052427
COMPANY = {"trader": "BW-TRADER-01", "name": "Sample Gems NV"}
kimberlite, folder, own_node_pid = sys.argv[1], pathlib.Path(sys.argv[2]), int(sys.argv[3])
recorded = []  # the bytes that each connection sent to a foreign node


def pump(source, target, copy):
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            copy += data
            target.sendall(data)
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_WR)


def recording_proxy(address):
    """Returns the address of a new proxy for `address`."""
    listener = socket.create_server(("127.0.0.1", 0))

    def serve():
        while True:
            client, _ = listener.accept()
            node = socket.create_connection(address.rsplit(":", 1))
            recorded.append(bytearray())
            for ends in ((client, node, recorded[-1]), (node, client, bytearray())):
                ends[1].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                threading.Thread(target=pump, args=ends, daemon=True).start()

    threading.Thread(target=serve, daemon=True).start()
    return "127.0.0.1:%d" % listener.getsockname()[1]


def was_sent(*secrets):
    return any(secret in connection for connection in recorded for secret in secrets)


def price_was_sent():
    return was_sent(PRICE.encode(), b"%d" % CENTS, varint(CENTS), CENTS.to_bytes(8, "little"))


def expect(actual, wanted):
    assert actual == wanted, f"{actual!r} instead of {wanted!r}"


def make_home(party):
    """Returns a copy of the party's home that reaches foreign nodes only through the proxies."""
    home = shutil.copytree(folder / party, folder / ("console-" + party), symlinks=True)
    settings = (home / "client.toml").read_text()
    for name, node in nodes.items():
        for address in (node["grpc"], node["http"]) if name != party else ():
            settings = settings.replace(address, proxies[address])
    (home / "client.toml").write_text(settings)
    return home


def appoint_administrator(home, holder):
    def run(*arguments):
        return subprocess.check_output([kimberlite, "--home", home, *arguments], text=True).strip()

    file = home / f"keys/BW/administrator-{holder}.key"
    key = re.search("[0-9a-f]{64}", run("keys", "new", file))[0]
    proof = run("keys", "prove", file, "--party", "BW", "--for", holder)
    run("key", "register", key, "--proof", proof, "--as", "BW", "--kind", "administrator", "--holder", holder, "--yes")


def issue(usd):
    goods = {"carats": "10.00", "usd": usd}
    traders = {"exporter_trader": "BW-TRADER-01", "importer_trader": "IN-TRADER-01"}
    details = {"importer": "IN", "basis": "production", "origin": "BW", "parcels": 1, "hs": [{"hs": "710231"} | goods]}
    return {"action": "cert.issue", "number": "BW-0000003"} | goods | traders | details


nodes = tomllib.loads((folder / "net/client.toml").read_text())["nodes"]
proxies = {address: recording_proxy(address) for node in nodes.values() for address in (node["grpc"], node["http"])}
with contextlib.ExitStack() as consoles:
    botswana = make_home("BW")
    appoint_administrator(botswana, "BW-ADMIN")
    officer = Console(consoles, kimberlite, botswana, "BW-OFFICE")
    with_keys = Console(consoles, kimberlite, botswana, "BW-OFFICE", "--viewing-keys", folder / "net/viewing-keys")
    administrator = Console(consoles, kimberlite, botswana, "BW-ADMIN", "--viewing-keys", folder / "net/viewing-keys")
    expect(administrator.call("/v1/office/activity")[0], 200)
    assert "values" not in administrator.call("/v1/opening/BW-0000002")[1]
    expect(administrator.complete({"action": "key.revoke", "public_key": officer.key})[0].get("refusal"), None)
    trader = Console(consoles, kimberlite, make_home("IN"), "IN-TRADER-01")
    assert 'name="kimberlite-local-completion"' in request(officer.url + "/today")[1]
    expect(officer.call("/v1/opening/BW-0000002")[1]["values"][0]["usd"], "777.31")
    expect(officer.call("/v1/certificates?value_cents=77731")[1]["rows"][0]["number"], "BW-0000002")
    expect(trader.call("/v1/opening/BW-0000001")[1]["values"][0]["usd"], "100.00")
    acknowledgement = {"action": "receipt.acknowledge", "usd": PRICE, "seals_intact": True}
    first, second = trader.complete(*(acknowledgement | {"number": n} for n in ("BW-0000001", "BW-0000002")))
    expect((first["dropped"], first.get("refusal"), "usd" in first["event"]), ("usd", None, False))
    assert "refusal" in second, second
    batch = {"key": trader.key, "batch": True, "events": [{"action": "receipt.acknowledge", "number": "BW-0000001"}]}
    (undated,) = trader.call("/v1/complete", batch)[1]["events"]
    expect((undated["event"]["seals_unreported"], undated["stops"]), (True, []))
    expect(officer.call("/v1/office/companies", COMPANY), (200, {}))
    expect(officer.call("/v1/office/companies")[1]["companies"][0]["name"], COMPANY["name"])
    register = b'{"file":"a.csv","party":"BW"}\nnumber,carats,Exporter\nBW-0000007,8.00,Sample Gems NV\n'
    expect(officer.call("/v1/register", register)[1]["lines"][0]["event"]["exporter_trader"], COMPANY["trader"])

    os.kill(own_node_pid, signal.SIGTERM)
    deadline = time.monotonic() + WAIT_SECONDS_MAX
    while any(request(one.url + "/v1/status")[1].get("participant", "BW") == "BW" for one in (officer, with_keys)):
        assert time.monotonic() < deadline, "the console did not fail over"
        time.sleep(0.1)

    assert "unknown_company" in [one["why"] for one in officer.call("/v1/register", register)[1]["questions"]]
    accepted, repeated, mistyped = officer.complete(issue(PRICE), issue(PRICE), issue(PRICE) | {"unknown": 1})
    expect((accepted["plaintext"]["usd"], accepted.get("refusal"), "usd" in accepted["event"]), (PRICE, None, False))
    expect(repeated["refusal"]["reason"], "DUPLICATE_NUMBER")
    expect(mistyped["refusal"]["field"], "unknown")
    (motion,) = officer.complete({"action": "motion.open", "id": "MO-1", "event": issue(PRICE)})
    expect((motion["refusal"]["reason"], motion["refusal"]["field"]), ("VALUE_NOT_ENCRYPTED", "event"))
    (proposal,) = with_keys.complete(
        {"action": "correct.certificate", "number": "BW-0000002", "usd": PRICE, "cause": "A"}
    )
    expect(proposal["correction"]["changes"][0], {"field": "usd", "before": "777.31", "after": PRICE})
    expect(proposal["correction"]["missing"], [{"role": "importer", "party": "IN"}])
    expect(officer.call("/v1/complete", officer.completion(issue(PRICE)), with_session=False)[0], 403)
    expect(with_keys.call("/v1/opening/BW-0000002")[1]["values"][0]["usd"], "777.31")
    expect(with_keys.call("/v1/opening/BW-0000002", with_session=False)[0], 502)
    expect(officer.call("/v1/opening/BW-0000002")[0], 502)
    for target, body in (
        (f"/v1/certificates?value_cents={CENTS}", None),
        (f"/v1/certificates?order=-value_cents&after={CENTS}", None),
        (f"/v1/code?text=%23BW-0000003.ENVELOPE.{accepted['seed']}", None),
        ("/v1/office-notes", {"text": PRICE}),
        ("/v1/office/applications", {"event": issue(PRICE)}),
        ("/v1/office/companies", COMPANY),
        ("/v1/office/companies", None),
        ("/v1//complete", officer.completion(issue(PRICE))),
    ):
        expect((target, officer.call(target, body)[0]), (target, 502))
    issue_field = next(f for f in request(officer.url + "/v1/schema")[1]["events"] if f["name"] == "cert.issue")
    plaintext = officer.envelope(message((issue_field["field"], message((1, b"BW-0000003"), (7, CENTS)))))
    signed = message((1, plaintext))
    for status, refusal in (
        officer.sign(b"envelope-signature", plaintext),
        officer.call("/v1/dry-run?key=" + officer.key, plaintext),
        officer.call("/v1/envelope", signed),
        officer.call("/v1/envelopes", {"envelopes": [base64.b64encode(signed).decode()]}),
    ):
        expect((status, refusal["reason"]), (400, "VALUE_NOT_ENCRYPTED"))
    expect(officer.call("/v1/certificates?number=BW-0000002")[1]["rows"][0].get("value_cents"), None)
    assert was_sent(b"viewing-key/IN"), "the proxies recorded no request for a viewing key"
    assert not price_was_sent(), "a foreign node received the price"
    assert not was_sent(b"/v1/office/", COMPANY["name"].encode()), "a foreign node received a private request"
    assert not was_sent(accepted["seed"].encode(), bytes.fromhex(accepted["seed"])), "a foreign node received the seed"

    # The control: the search finds the price if the same request goes to a foreign node.
    request(f"http://{proxies[nodes['AE']['http']]}/v1/complete", officer.completion(issue(PRICE)))
    assert price_was_sent(), "the search does not find a price that was sent"
