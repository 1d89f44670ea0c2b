#!/usr/bin/python3
"""Asks every surface that needs no browser about every kind of concern, before and after the concern ends.

    agreement.py RUN_COMMANDS BROKEN_CLI HOME [mixed|leaver]

Each cell of the table must show the concern, or be declared as not applicable. BROKEN_CLI is a client whose reviews
ignore one kind of concern, which this test must notice. The browser tests ask the pages, and the mail tests the e-mails.
"""

import base64
import hashlib
import json
import re
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from functools import cache
from typing import Any

from histories import TABLE, Network

# What a visitor without a key could learn from the verdict and its columns before there were concerns. The visitor also
# holds the printed certificate, which shows the expiry date.
PUBLIC = set(
    "contested presented_twice duplicate_reported duplicate_answered seized lost refused expired trade_barred held "
    "disputed short_delivery corrected expired_in_transit".split()
)
# How the command line names the groups of facts that a file cannot show.
UNEXAMINED_WORDS = {
    "comparisons": "experts' comparisons",
    "indirect_restrictions": "proposed measures",
    "mine_records": "the licences and areas",
}
GOODS = ["--carats", "1.00", "--usd", "100", "--parcels", "1", "--hs", "710231:1.00:100"]
REEXPORT = {
    **TABLE["defaults"]["cert.issue"],
    **{"actor": "EC", "action": "cert.issue", "number": "EC-0000900", "importer": "IN", "basis": "reexport"},
    **{"exporter_trader": "EC-TRADER-01", "importer_trader": "IN-TRADER-01"},
}
# The rules refuse some of the events that the test tries, which must show their concerns all the same.
DRY_RUN_EXITS, CHECK_EXITS = (0, 1), (0, 2, 6)
BUNDLE_ENTRIES = 256
open_url = urllib.request.build_opener(urllib.request.ProxyHandler({})).open


class InProcessNetwork(Network):
    """Runs all commands in one process of run_commands.cc."""

    def __init__(self, program: str, home: str, name: str | None) -> None:
        super().__init__(program, home, name)
        self._process = subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")

    def _execute(self, words: list[str]) -> subprocess.CompletedProcess[str]:
        print(json.dumps(words), file=self._process.stdin, flush=True)
        assert self._process.stdout
        response = self._process.stdout.readline()
        assert response, f"{words} ended the client with status {self._process.wait()}"
        return subprocess.CompletedProcess(words, *json.loads(response))

    def close(self) -> None:
        self._process.communicate()
        assert self._process.returncode == 0, f"the client ended with status {self._process.returncode}"


class NotApplicable(Exception):
    """The surface does not show this case, for the reason given."""


def require(condition, reason):
    if not condition:
        raise NotApplicable(reason)


def concerns_in(value):
    """Returns all concerns in a JSON value."""
    if isinstance(value, dict):
        return [value] if {"code", "level"} <= value.keys() else concerns_in(list(value.values()))
    return [concern for part in value for concern in concerns_in(part)] if isinstance(value, list) else []


class Surfaces:
    """Each public method returns what one surface shows about a case: text for people, or JSON for programs."""

    def __init__(self, network):
        self._network = network

    def _text(self, *arguments, exits=(0,)):
        done = self._network.run(*arguments, exits=exits)
        return done.stdout + done.stderr

    def _json(self, *arguments, exits=(0,)):
        return [json.loads(line) for line in self._network.run("--json", *arguments, exits=exits).stdout.splitlines()]

    def _get(self, path, headers=None):
        return open_url(urllib.request.Request(self._network.url + path, headers=headers or {}), timeout=60).read()

    def _record(self, number):
        return json.loads(self._get(f"/v1/record/certificate/{number}"))["record"]

    def _certificate(self, case):
        require(case["stage"] != "lot", "a lot has no certificate")
        return case["number"]

    def _on_ledger(self, case):
        require("message" not in case, "a trader's message is not on the ledger")
        return self._certificate(case)

    def _receipt_token(self, case):
        require(case["stage"] == "stock", "there is no receipt")
        record = self._record(case["number"])
        receipt = next(line for line in record["history"] if line["event"].startswith("receipt."))
        corrections = [line for line in record["history"] if "correction" in line]
        ids = b"".join(
            bytes.fromhex(line["envelope_id"]) for line in [record["history"][0], receipt, *corrections[-1:]]
        )
        rest = f"{case['number']} {record['carats'].replace('.', '')}".encode()
        return hashlib.sha256(b"kimberlite/v1/receipt-token\n" + ids + rest).digest()[:16]

    def _next_event(self, case):
        """Returns the event that would release the goods, and the command that signs it."""
        require(case["stage"] not in ("stopped", "chain"), "no event releases these goods")
        number = case["number"]
        if case["stage"] == "issued":
            return {"actor": number[:2], "action": "cert.ship", "number": number}, ["ship", number, "--seal", "S-1"]
        if case["stage"] == "under_way":
            importer = self._record(number)["importer"]
            event = {"actor": importer, "action": "receipt.confirm", "number": number}
            return event, ["confirm", number, "--carats", "100.00", "--as", importer]
        require(case["level"] != "note", "a re-export inherits no notes")
        command = ["issue", "EC-0000900", "--importer", "IN", "--basis", "reexport", "--source", f"{number}:1.00"]
        traders = ["--exporter-trader", "EC-TRADER-01", "--importer-trader", "IN-TRADER-01"]
        return {**REEXPORT, "sources": [{"number": number, "carats": "100.00"}]}, command + GOODS + traders

    def public_check(self, case):
        return self._network.as_officer(f"/v1/check?number={self._certificate(case)}")

    def visitors_check(self, case):
        require(case["code"] in PUBLIC | {None} and "source" not in case, "a visitor may not read this")
        return json.loads(self._get(f"/v1/check?number={self._certificate(case)}", {"X-Forwarded-For": "192.0.2.1"}))

    def traders_check(self, case):
        require("message" not in case, "the message is the trader's own")
        require("hidden_from_traders" not in case, "a trader may not read this")
        require(not case["number"].startswith("EC-") or "source" in case, "the source's details are another's")
        return self._network.as_trader(f"/v1/check?number={self._certificate(case)}")

    def show(self, case):
        text = self._text("show", ("lot/" if case["stage"] == "lot" else "") + case["number"], "--read-as", "EC")
        for party, note in re.findall(r"^\w+: (\w+) attached a note to \S+: (.*)", text, re.M):
            assert re.search(rf"cert\.note +{party} .*{re.escape(note)}", text), f"the history lacks a note: {text}"
        return text

    def show_json(self, case):
        return self._json("show", ("lot/" if case["stage"] == "lot" else "") + case["number"], "--read-as", "EC")

    def check_of_qr_code(self, case):
        record = self._record(self._certificate(case))
        require("printed_number" not in record, "a certificate from paper has no QR code")
        if "replaces" in record:  # No envelope states the whole of a replacement, so its code has none.
            return self._text("check", case["number"], "--revision", "1", "--read-as", "EC")
        envelope_id = record.get("revision_envelope_id", record["history"][0]["envelope_id"])
        index = json.loads(self._get(f"/v1/envelope/{envelope_id}")).get("log_index", 0)
        tile, index = divmod(index, BUNDLE_ENTRIES)
        bundle = self._get(f"/tile/entries/{tile:03}" + (f".p/{index + 1}" if index + 1 < BUNDLE_ENTRIES else ""))
        for _ in range(index + 1):
            size = int.from_bytes(bundle[:2], "big")
            leaf, bundle = bundle[2 : 2 + size], bundle[2 + size :]
        envelope = re.sub(rb"^\x0a[\x80-\xff]*.", b"", leaf, flags=re.S)
        return self._text("check", f"{case['number']}.{base64.urlsafe_b64encode(envelope).decode()}", "--read-as", "EC")

    def banks_receipt(self, case):
        token = base64.urlsafe_b64encode(self._receipt_token(case)).decode()
        return self._text("check", f"{case['number']}....{token}", "--read-as", "EC")

    def verify(self, case):
        self._network.run("prove", self._on_ledger(case), "--out", self._network.home / "proof")
        return self._text("verify", self._network.home / "proof")

    def trace(self, case):
        return self._text("trace", self._on_ledger(case))

    def evidence_file(self, case):
        self._network.run("prove", "--custody", self._on_ledger(case), "--out", self._network.home / "evidence")
        return self._text("verify", self._network.home / "evidence")

    def verify_against_log(self, case):
        """The proof has no related records, so the concerns must come from the node."""
        self._network.run("prove", self._on_ledger(case), "--no-related", "--out", self._network.home / "proof")
        return self._text("verify", self._network.home / "proof", "--tiles", self._network.url)

    def dry_run(self, case):
        return self._text(*self._next_event(case)[1], "--dry-run", exits=DRY_RUN_EXITS)

    def traders_dry_run(self, case):
        require(case["stage"] == "under_way" and case["number"].startswith("BW-"), "it is not the trader's to report")
        require(case["code"] in (None, "held", "seals", "importer_parcels"), "a trader may not read incident reports")
        command = ["acknowledge", case["number"], "--carats", "100.00", "--seals-intact", "--dry-run"]
        return self._text(*command, "--read-as", "EC/EC-TRADER-01")

    def completion(self, case):
        event = {**self._next_event(case)[0]}
        request = {"key": event.pop("actor"), "day": "2027-01-07", "events": [event]}
        return self._network.as_officer("/v1/complete", request)

    def import_check(self, case):
        file = self._network.write_events("row", [self._next_event(case)[0]])
        return self._text("import", "--check", file, exits=CHECK_EXITS)

    def import_of_stopped_row(self, case):
        require(case["level"] == "stop" and case["stage"] in ("issued", "under_way"), "it would release the goods")
        return self._text("import", self._network.write_events("row", [self._next_event(case)[0]]), exits=(6,))

    def task_list(self, case):
        require(case["stage"] in ("issued", "under_way"), "nobody has to act")
        party = case["number"][:2] if case["stage"] == "issued" else self._record(case["number"])["importer"]
        return [row for row in self._listed("today", party, "--read-as", "EC") if row["about"] == case["number"]]

    def stock(self, case):
        require(case["stage"] in ("stock", "lot"), "the goods are not in stock")
        rows = self._listed("list", "lots" if case["stage"] == "lot" else "certificates", "--read-as", "EC")
        return [row for row in rows if row["key"].endswith("/" + case["number"])]

    @cache
    def _listed(self, *arguments):
        return self._json(*arguments)


SURFACES = [name for name in vars(Surfaces) if not name.startswith("_")]
REASSURING = re.compile("GENUINE AND VALID|VALID ACCORDING TO (THIS FILE|THE LOG):")
CHAINS = ("trace", "evidence_file")


def shows(output, concern):
    if isinstance(output, str):
        sentence = concern["text"].removeprefix(f"Source {concern.get('source')}: ")
        return bool(re.search("(STOP|CHECK|NOTE): .*" + re.escape(sentence), output))
    return any(found["code"] == concern["code"] for found in concerns_in(output))


def has_warning(output):
    if isinstance(output, str):
        return bool(re.search("(STOP|CHECK): |Not checked", output))
    return any(found["level"] != "note" for found in concerns_in(output))


def is_beyond(name: str, case: dict[str, Any]) -> bool:
    """Returns true if the surface reads a file that cannot show the case's concern, and so must state that limit."""
    group = case.get("not_examined")
    return group is not None and (name == "verify" or (name == "evidence_file" and group != "mine_records"))


def ask(surfaces, name, case):
    """Returns the surface's output, or None if the cell is not applicable."""
    try:
        require(case["stage"] != "chain" or name in CHAINS, "only a chain of custody lists licences and notes")
        require(case["code"] != "search_limit" or name not in CHAINS, "a chain of custody examines every mine")
        return getattr(surfaces, name)(case)
    except NotApplicable:
        return None


def concerns_at_node(network, case):
    number = case.get("record", case["number"])
    return network.as_officer(f"/v1/concerns?number={number}")["records"][0]["concerns"]


def disagreements(network, cases, names=SURFACES):
    """Yields a line for each cell that lacks its case's concern, reassures beside it, or warns without cause."""
    surfaces = Surfaces(network)
    for case in cases:
        concerns = concerns_at_node(network, case)
        found = sorted((one["code"], one["level"], one.get("source")) for one in concerns)
        if case.get("has_ended"):
            left = [level for code, level, _ in found if code == case["code"]]
            assert left == (["note"] if "leaves_note" in case else []), f"{case['number']} has {case['code']}: {left}"
        else:
            expected = [(case["code"], case["level"], case.get("source"))] if case["code"] else []
            expected += [(code, "check" if code == "held" else "note", None) for code in case.get("also", [])]
            assert found == sorted(expected), (case, found)
        for name in names:
            output = ask(surfaces, name, case)
            if output is None:
                continue
            if case["code"] is None or case.get("has_ended"):
                is_right = not has_warning(output)
            elif is_beyond(name, case):
                is_right = bool(re.search("Not examined: .*" + UNEXAMINED_WORDS[case["not_examined"]], output))
                is_right &= not has_warning(output)
            else:
                is_right = shows(output, next(one for one in concerns if one["code"] == case["code"]))
                is_right &= case["level"] == "note" or not REASSURING.search(str(output))
            if not is_right:
                yield f"{name} disagrees about {case['number']} ({case['code']}):\n{output}"


def warned_facts(response: dict[str, Any]) -> set[str]:
    """Returns the codes of the stops and checks. A closed area that bars a shipment is one fact with two codes."""
    return {
        "area_closed" if concern["values"].get("reason") == "ZONE_NOT_ALLOWED" else concern["code"]
        for concern in response["concerns"]
        if concern["level"] != "note"
    }


def differences_from_evidence(network: Network) -> Iterator[str]:
    """Yields a line for each stop or check that only one of the check and the evidence file names, unless the other
    states that it did not examine such facts."""
    file = network.home / "evidence"
    for case in network.cases:
        if case["stage"] == "lot" or "message" in case:
            continue
        network.run("prove", "--custody", case["number"], "--out", file)
        evidence = json.loads(network.run("--json", "verify", file).stdout)
        check = Surfaces(network).public_check(case)
        in_file, in_check = warned_facts(evidence), warned_facts(check)
        if case.get("not_examined") in evidence["not_examined"]:
            in_check.discard(case["code"])
        if in_file != in_check:
            yield f"the evidence file of {case['number']} has {in_file}, but its check has {in_check}"


def check_findings_leave_no_trace(network: Network) -> None:
    """A note and a confirmed comparison must change nothing that a visitor or the trader gets, which is never green."""
    case = next(one for one in network.cases if one["code"] is None and one["stage"] == "under_way")
    number, surfaces = case["number"], Surfaces(network)

    def responses() -> list[Any]:
        checks = [surfaces.visitors_check(case), surfaces.traders_check(case)]
        assert all((one["rows"][0]["headline"], one["rows"][0]["colour"]) == ("genuine", "grey") for one in checks)
        shown = [
            network.run(*command, number, "--read-as", "EC/EC-TRADER-01").stdout
            for command in (["check", "--revision", "1"], ["show"])
        ]
        assert not REASSURING.search(str(shown)), shown
        listed = network.as_trader(f"/v1/concerns?number={number}")
        return [{**response, "height": None} for response in (*checks, listed)] + shown

    before = responses()
    findings = [
        {**event, "number": number}
        for one in network.cases
        for event in one["steps"]
        if event["action"] in ("cert.note", "footprint.compare", "footprint.confirm")
    ]
    network.run("import", network.write_events("findings", findings))
    found = {concern["code"] for concern in concerns_at_node(network, case)}
    assert found == {"note_attached", "footprint_differs", "footprint_matches"}, found
    assert responses() == before, (responses(), before)


def check_visitor_learns_nothing_new(network):
    """A visitor must get the same words for a private concern as for none, and no details of a public one."""
    for case in network.cases:
        if case["stage"] == "lot":
            continue
        response = Surfaces(network).visitors_check({"number": case["number"], "stage": case["stage"], "code": None})
        visible = PUBLIC | {case.get("visitor")}
        assert all(one.get("withheld") and one["code"] in visible for one in response["concerns"]), response
        assert response["unchecked"] == ["incidents", "restrictions", "trader_reports", "sources"], response
        row = response["rows"][0]
        assert row["colour"] != "green", response
        if "visitor" in case:
            assert [one["code"] for one in response["concerns"]] == [case["visitor"]], response
            assert (row["verdict"], row["headline"], row["colour"]) == (case["visitor"], case["visitor"], "red"), row
        elif PUBLIC.isdisjoint([case["code"], *case.get("also", [])]) and row["state"] in ("issued", "shipped"):
            assert row["title"] == "GENUINE", response


def check_trader_sees_concerns_of_sources(network: Network) -> None:
    """The importing trader may not read the sources, so the commands must ask the node about them."""
    for case in network.cases:
        if case["code"] != "origin_missing" and "source" not in case:
            continue
        for command in (["check", "--revision", "1"], ["show"]):
            text = network.run(*command, case["number"], "--read-as", "IN/IN-TRADER-01").stdout
            if case["code"] in PUBLIC | {"origin_missing"}:
                assert "BUT WITH CONCERNS" in text and "CHECK: " in text, text
            else:
                assert re.search("Not shown to this reader: .*the sources", text) and not REASSURING.search(text), text


def check_no_spelling_clears_goods(network):
    def assessed(number):
        record = network.as_officer(f"/v1/concerns?number={number}")["records"][0]
        return record["concerns"], record["unchecked"]

    for number in "BW-9999999", "BW-2", "AO-9999999-EC", "NO-SUCH-LOT", "licence/BW-NONE":
        assert assessed(number)[1], number
    for case in network.cases:
        number = case["number"]
        if case["stage"] == "lot" or "presented_twice" in [case["code"], *case.get("also", [])]:
            continue
        for other in number.replace("-", "-0", 1), number[: len("BW-0000001")]:
            assert assessed(other) == assessed(number), other


def main(run_commands, broken_cli, home, name=None):
    network = InProcessNetwork(run_commands, home, name)
    network.cause_concerns()
    problems = list(disagreements(network, network.cases))
    problems += differences_from_evidence(network)
    check_visitor_learns_nothing_new(network)
    check_trader_sees_concerns_of_sources(network)
    if not name:
        check_no_spelling_clears_goods(network)

    ignored = [case for case in network.cases if case["code"] == "importer_parcels"]
    noticed = list(disagreements(Network(broken_cli, home, name), ignored, ["dry_run", "show"]))
    assert [line.split()[0] for line in noticed] == ["dry_run"] * len(ignored), noticed

    network.end_concerns()
    ended = [{**case, "has_ended": True} for case in network.cases if case["code"] and "stays" not in case]
    # Ending a concern can move the goods on, so that no event is left to try.
    problems += disagreements(network, ended, ["public_check", "show", "verify", "trace", "task_list", "stock"])
    if not name:
        check_findings_leave_no_trace(network)
    network.close()
    if problems:
        sys.exit("\n\n".join(problems) + f"\n\n{len(problems)} cells disagree")
    print(f"{len(SURFACES)} surfaces agree about {len(network.cases)} cases")


if __name__ == "__main__":
    main(*sys.argv[1:])
