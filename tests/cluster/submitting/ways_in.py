"""Gives one table of inputs to every way of preparing a signature, and compares the results. Nothing is sent.

    ways_in.py KIMBERLITE HOME

HOME is the running network of ways_in_test. India signs every input.
"""

import contextlib
import csv
import dataclasses
import datetime
import functools
import json
import pathlib
import shutil
import subprocess
import sys
import tomllib

from local_console import Console, request

kimberlite, home = sys.argv[1], pathlib.Path(sys.argv[2])
NODE = "http://" + tomllib.loads((home / "client.toml").read_text())["nodes"]["IN"]["http"]
SIGNED, STOPPED, REFUSED = "signed", "stopped", "refused"


def step(action, number, **fields):
    return {"action": action, "number": number, **fields}


def goods(carats="100.00", usd="48250.00"):
    return {"carats": carats, "usd": usd, "parcels": 1, "hs": [{"hs": "710231", "carats": carats, "usd": usd}]}


def shipped(number):
    details = {"importer": "IN", "basis": "production", "origin": "BW", "importer_trader": "IN-TRADER-01"}
    return [step("cert.issue", number, actor="BW", **details, **goods()), step("cert.ship", number, actor="BW")]


def paper(number, **fields):
    return step("cert.record", number, origins=["NA"], issue_date="2026-01-02", **goods(), **fields)


def receipt(number, **fields):
    return step("receipt.confirm", number, carats="100.00", **fields)


def short_receipt(number, **fields):
    return [*shipped(number), step("receipt.confirm", number, carats="60.00", **fields)]


def later_delivery(number, usd):
    return step("receipt.supplement", number, id="REST", carats="40.00", usd=usd, parcels=1)


def export(number="IN-0000001", **fields):
    usual = {"importer": "NA", "basis": "production", "origin": "IN", "exporter_trader": "IN-TRADER-01"}
    if "origins" in fields:
        del usual["origin"]
    return step("cert.issue", number, **usual | goods("10.00", "5000.00") | fields)


def write_off(**fields):
    usual = {"kind": "polished", "carats": "1.00", "trader": "IN-TRADER-01", "write_off_date": "2026-01-04"}
    return {"action": "stock.write_off", "allocated": True, **usual, **fields}


def replaced(lost, number):
    return [
        step("cert.lost", lost, actor="BW", cause="In transit"),
        step("cert.replace", number, actor="BW", replaces=lost),
    ]


def hold(number):
    return step("receipt.hold", number, cause="The stones may be synthetic")


def forgery(number):
    return step("incident.report", number, kind="FORGED_CERTIFICATE", claimed_exporter=number[:2], goods="SEIZED")


def duplicate(number):
    return step("cert.second_paper", number, found="Presented in Mumbai with other seals")


@dataclasses.dataclass
class Case:
    name: str
    history: list
    event: dict
    finding: str = ""  # the code that every way in must report
    alone: str = SIGNED  # the outcome of a single event
    in_batch: str = SIGNED
    fields: dict = dataclasses.field(default_factory=dict)  # what the event to sign must state
    differences: dict = dataclasses.field(default_factory=dict)  # other outcomes, by kind of way


def batch_stop(name, history, event, finding):
    return Case(name, history, event, finding, in_batch=STOPPED)


CASES = [
    Case("an ordinary receipt", shipped("BW-0000001"), receipt("BW-0000001"), fields={"usd": "48250.00", "parcels": 1}),
    Case("a number of the ledger that has lost a digit", [], receipt("BW-000001"), "", REFUSED, REFUSED),
    Case("a paper's short number", [paper("NA-0004911")], receipt("NA-004911"), fields={"number": "NA-0004911-IN"}),
    Case("a new short number", [], export("IN-000123"), fields={"number": "IN-0000123", "body": "IN-OFFICE"}),
    Case("a country's name", [], export(importer="Namibia"), fields={"importer": "NA"}),
    Case("a member state", [], export(importer="Belgium"), fields={"importer": "EC"}),
    Case("a bare tariff code", [], export(hs=[{"hs": "710231"}]), fields=goods("10.00", "5000.00")),
    Case(
        "an allocation",
        [*shipped("BW-0000002"), receipt("BW-0000002")],
        export(basis="reexport", origin="BW", allocated=True),
        fields={"sources": [{"number": "BW-0000002", "carats": "10.00"}]},
    ),
    Case("own stones", [], export(basis="reexport", origins=["BW", "IN"], allocated=True), "own_production"),
    Case("too little stock", [], export(basis="reexport", origin="NA", allocated=True), "", REFUSED, REFUSED),
    Case("an unknown certificate", [], receipt("BW-0000999"), "", REFUSED, REFUSED),
    batch_stop("a price in a reason", [], receipt("BW-0000001", cause="invoice of USD 48250"), "price_in_text"),
    batch_stop("a bare price in a hold", [], hold("BW-0000001") | {"cause": "invoice of 48,250.00"}, "price_in_text"),
    batch_stop("a price in a note", [], step("cert.note", "BW-0000001", text="invoice of 48250"), "price_in_text"),
    batch_stop("a price in a write-off", [], write_off(cause="insured for USD 500"), "price_in_text"),
    batch_stop("held goods", [*shipped("BW-0000003"), hold("BW-0000003")], receipt("BW-0000003"), "held"),
    batch_stop("held goods, with a reason", [], receipt("BW-0000003", cause="The trader is absent"), "held"),
    batch_stop("held goods on paper", [paper("NA-0000003"), hold("NA-0000003")], receipt("NA-0000003"), "held"),
    batch_stop("a forgery", [forgery("BW-0000004"), *shipped("BW-0000004")], receipt("BW-0000004"), "number_reported"),
    batch_stop(
        "a forged paper", [forgery("NA-0000004"), paper("NA-0000004")], receipt("NA-0000004"), "number_reported"
    ),
    batch_stop(
        "the replacement of a duplicate",
        [*shipped("BW-0000006"), duplicate("BW-0000006"), *replaced("BW-0000006", "BW-0000007")],
        receipt("BW-0000007"),
        "duplicate_before_loss",
    ),
    Case("the remaining value", short_receipt("BW-0000021", usd="30000.00"), later_delivery("BW-0000021", "18250.00")),
    batch_stop("more than the remaining value", [], later_delivery("BW-0000021", "18250.01"), "value_exceeds"),
    Case(
        "a value that counts twice",
        short_receipt("BW-0000022"),
        later_delivery("BW-0000022", "18250.00"),
        "value_exceeds",
        REFUSED,
        STOPPED,
    ),
    Case(
        "a duplicate",
        [*shipped("BW-0000005"), duplicate("BW-0000005")],
        receipt("BW-0000005"),
        "duplicate_reported",
        STOPPED,
        STOPPED,
    ),
    Case(
        "a paper that was presented twice, with a reason",
        [paper("NA-0000005"), paper("NA-0000005", actor="BW")],
        receipt("NA-0000005", cause="Ours is the original"),
        "presented_twice",
        differences={"register": STOPPED},
    ),
    Case(
        "a company's name",
        [],
        export(importer_trader="EXAMPLEGEMS"),
        "possible_name",
        in_batch=STOPPED,
        differences={"row": REFUSED},
    ),
]


def run(*arguments):
    command = [kimberlite, "--home", home, "--json", *arguments, "--as", "IN"]
    result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    assert result.stdout, result.stderr
    return result.returncode, json.loads(result.stdout)


def codes_in(entry):
    return {one["doubt"] for one in entry.get("doubts", [])} | {one["code"] for one in entry.get("concerns", [])}


# Each way returns the outcome, the codes of the findings, and the event to sign.


def by_command(event):
    status, entry = run("send", json.dumps(event), "--dry-run")
    outcome = REFUSED if status != 0 else STOPPED if entry["stops"] else SIGNED
    return outcome, codes_in(entry), entry.get("plaintext", entry.get("event"))


def by_import(file, *options):
    _, report = run("import", file, "--check", *options)
    if report["can_be_sent"] == 1:
        return SIGNED, codes_in(report), report["review"]["events"][0]["fields"]
    [fault] = report["faults"]
    if "is on hold" in fault["message"]:
        return STOPPED, {"held"}, None
    return STOPPED if "--despite" in fault["message"] else REFUSED, codes_in(report), None


def list_of(*events):
    file = home / "events.ndjson"
    file.write_text("".join(json.dumps(event) + "\n" for event in events))
    return file


def register_of(event):
    cells = {name: value for name, value in event.items() if name != "action"} | {"Date of receipt": "2026-01-04"}
    file = home / "arrivals.csv"
    with file.open("w", newline="") as output:
        csv.writer(output).writerows([cells.keys(), cells.values()])
    return file


def by_request(post, key, event, **more):
    body = {"key": key, "day": datetime.date.today().isoformat(), "try": True, "events": [event], **more}
    status, response = post("/v1/complete", body)
    assert status == 200, response
    [entry] = response["events"]
    if entry.get("plan", {}).get("step") == "hold":
        return STOPPED, {"held"}, None
    outcome = REFUSED if "refusal" in entry else STOPPED if entry["stops"] else SIGNED
    return outcome, codes_in(entry), entry.get("plaintext", entry.get("event"))


def by_posted_register(post, key, event):
    head = {"file": "arrivals.csv", "rules": request(NODE + "/v1/status")[1]["rules"], "confidential_values": True}
    [line] = post("/v1/register", json.dumps(head).encode() + b"\n" + register_of(event).read_bytes())[1]["lines"]
    return by_request(post, key, line.pop("event"), rows=[line])


def ways_in(console):
    """Yields the name, the kind and the function of each way."""
    yield "command", "single", by_command
    yield "import", "batch", lambda event: by_import(list_of(event))
    yield "import with an expectation", "batch", lambda event: by_import(list_of(event | {"expect": "accepted"}))
    yield "import", "register", lambda event: by_import(register_of(event))
    for name, post in ("node", functools.partial(console.call, url=NODE)), ("local console", console.call):
        yield name, "single", functools.partial(by_request, post, console.key)
        yield name, "batch", functools.partial(by_request, post, console.key, batch=True)
        yield name, "row", functools.partial(by_request, post, console.key, rows=[{}])
        yield name, "register", functools.partial(by_posted_register, post, console.key)


def faults_of(case, console):
    codes_of_command = None
    for name, kind, prepare in ways_in(console):
        if kind == "register" and case.event["action"] != "receipt.confirm":
            continue
        outcome, codes, event = prepare(case.event)
        if name == "command":
            codes_of_command = codes
        wanted = case.differences.get(kind, case.alone if kind == "single" else case.in_batch)
        if outcome != wanted:
            yield f"{name} ({kind}): {outcome} instead of {wanted}"
        elif case.finding and case.finding not in codes:
            yield f"{name} ({kind}): {case.finding} is not among {codes}"
        elif outcome == SIGNED and codes != codes_of_command:
            yield f"{name} ({kind}): {codes}, but the command reports {codes_of_command}"
        elif outcome == SIGNED and event != event | case.fields:
            yield f"{name} ({kind}): {event} lacks {case.fields}"
    if case.in_batch == STOPPED:
        file = register_of(case.event) if case.event["action"] == "receipt.confirm" else list_of(case.event)
        if by_import(file, "--despite", case.finding)[0] != SIGNED:
            yield "the officer's decision does not lift the stop"


def faults_after_stop(console):
    """Held goods stay out of a batch, so it cannot re-export them. Nor does it pass a report that it left out."""
    reexport = export(basis="reexport", origin="BW", sources=[{"number": "BW-0000003", "carats": "10.00"}])
    for is_batch in False, True:
        body = console.completion(receipt("BW-0000003"), reexport) | {"batch": is_batch}
        entry = console.call("/v1/complete", body, url=NODE)[1]["events"][1]
        if ("refusal" in entry) != is_batch:
            yield f"a re-export of held goods, with batch = {is_batch}: {entry}"
    events = duplicate("BW-0000001") | {"found": "It states USD 16,065"}, receipt("BW-0000001")
    if run("import", list_of(*events), "--check")[1]["can_be_sent"] != 0:
        yield "an import confirms goods whose duplicate it has left out"
    if not console.call("/v1/complete", console.completion(*events) | {"batch": True})[1]["events"][1]["stops"]:
        yield "a request confirms goods whose duplicate it has left out"


def at_office(*arguments):
    """Runs a command without --as, in a home folder that has only India's keys."""
    office = home.parent / "office"
    if not office.exists():
        shutil.copytree(home / "keys" / "IN", office / "keys" / "IN")
        for name in "genesis.json", "client.toml":
            shutil.copy(home / name, office)
    command = [kimberlite, "--home", office, *arguments]
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True)


def faults_of_signers():
    for command in (
        "stock write-off polished --carats 1 --trader IN-TRADER-01 --allocated --write-off-date 2026-01-04",
        "cert report-duplicate BW-0000001 --found Mumbai",
        "incident BW-0000900 --kind FORGED_CERTIFICATE --claimed-exporter BW --goods SEIZED",
        'send {"action":"cert.arrive","number":"BW-0000001"}',
        "arrive BW-0000001 --as in",
        "arrive BW-0000001 --as India",
    ):
        if (result := at_office(*command.split(), "--dry-run")).returncode != 0:
            yield f"{command}: {result.stderr}"
    licence = {"action": "licence.grant", "id": "IN-L-1", "kind": "buyer", "holder": "IN-TRADER-01"}
    events = list_of(write_off(), licence | {"until_date": "2026-12-31"})
    if (result := at_office("import", events, "--check")).returncode != 0:
        yield f"an import without --as: {result.stdout}"


def faults_of_several_numbers():
    """A stop or a refusal concerns only its own number, but a price in the shared reason keeps all back."""
    for verb, number, cause, wanted, signed in (
        ("confirm", "BW-0000003", "paper", 2, 1),
        ("confirm", "NA-0000004", "paper", 2, 1),
        ("confirm", "BW-0000005", "paper", 2, 1),
        ("confirm", "NA-0000005", "paper", 2, 1),
        ("hold", "BW-0000004", "invoice of USD 48250", 2, 0),
        ("hold", "BW-0000021", "invoice of 30,000", 2, 0),
        ("hold", "BW-0000004", "inspection", 0, 2),
        ("confirm", "BW-0000002", "paper", 1, 1),
    ):
        result = at_office(verb, "BW-0000001", number, "--cause", cause, "--dry-run")
        if result.returncode != wanted or result.stdout.count("would accept") != signed:
            yield f"{verb} with {number}: exit status {result.returncode}, {result.stdout} {result.stderr}"
    lines = at_office("--json", "confirm", "BW-0000003", "BW-0000001", "BW-0000999", "--dry-run").stdout.splitlines()
    if [json.loads(line).get("reason") for line in lines] != ["WRONG_STATE", None, "UNKNOWN_CERTIFICATE"]:
        yield f"a number lacks its line of JSON: {lines}"


def faults_of_advice():
    for arguments, advice in (
        (["send", list_of(hold("BW-0000001"))], "Give the JSON text"),
        ("supplement BW-0000021 --carats 40 --usd 18250 --parcels 1".split(), "with --id"),
    ):
        if advice not in (message := at_office(*arguments, "--dry-run").stderr):
            yield f"{arguments[0]}: {message}"
    for column, stored in ("number", "NA-0004911-IN"), ("printed_number", "NA-0004911"):
        if f" as {stored}." not in at_office("query", "certificates", f"{column}=NA-004911").stderr:
            yield f"an empty query does not name the stored {column}"


status, report = run("import", list_of(*(event for case in CASES for event in case.history)))
assert status == 0, report
with contextlib.ExitStack() as stack:
    console = Console(stack, kimberlite, home, "IN-OFFICE")
    faults = [f"{case.name}: {fault}" for case in CASES for fault in faults_of(case, console)]
    faults += faults_after_stop(console)
faults += faults_of_signers()
faults += faults_of_several_numbers()
faults += faults_of_advice()
sys.exit("\n".join(faults) or None)
