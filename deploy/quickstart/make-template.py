#!/usr/bin/env python3
"""Writes the templates of the quickstart network from the data folder next to this script.

In network-2007.toml all participants are connected. In network-2007-partial.toml only the four validators are.

The participants are those of 2007-06-11 (participants-2007.csv), except Liberia, which joins during the scenario. The
offices (`bodies` in the template), opening lots, measures and Chair come from the scenario (scenario-2007.ndjson). Run
this script again after changing the data; its output is deterministic. Requires only Python 3.8 or later.
"""
import csv
import json
import pathlib
import re

HERE = pathlib.Path(__file__).resolve().parent
DATA = HERE / "data"

GENESIS_TIME = "2007-01-01T00:00:00Z"
VALIDATORS = ["BW", "EC", "IN", "AE"]  # These participants come first in the template, in this order.
IMPORTER_FIRST = {"IN"}
ADMITTED_BY_EVENT = {"LR"}  # Liberia was admitted on 4 May 2007, after its embargo was lifted.
OBSERVERS_AT = "2007-01-01"
TRADERS_MIN = 12
# The member states of the European Community in 2007.
COMMUNITY_STATES = "AT BE BG CY CZ DE DK EE ES FI FR GB GR HU IE IT LT LU LV MT NL PL PT RO SE SI SK".split()


def quote(text):
    return json.dumps(text, ensure_ascii=False)


def full_date(text):
    """Completes a partial date such as "2003" or "2005-09" to the first day of that year or month."""
    return text + "-01-01"[len(text) - 4 :]


def read_csv(name):
    with open(DATA / name, encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def read_scenario():
    with open(DATA / "scenario-2007.ndjson", encoding="utf-8") as file:
        return [json.loads(line) for line in file]


def offices_of(scenario):
    """Returns each participant's offices, in order of first appearance in the scenario."""
    offices = {}
    for line in scenario:
        if "body" in line:
            named = offices.setdefault(line["actor"], [])
            if line["body"] not in named:
                named.append(line["body"])
    return offices


def traders_of(scenario):
    """Returns each participant's highest trader number in the scenario."""
    highest = {}
    for line in scenario:
        for key in ("exporter_name", "importer_name"):
            match = re.fullmatch(r"([A-Z]{2}) trader (\d+)", line.get(key, ""))
            if match:
                code, number = match.group(1), int(match.group(2))
                highest[code] = max(highest.get(code, 0), number)
    return highest


def participant(row, offices, traders, connected):
    code = row["code"]
    lines = [
        "[[participants]]",
        f"code = {quote(code)}",
        f"name = {quote(row['name'])}",
        f"prefix = {quote(row['prefix'])}",
        f"member_states = {row['member_states']}",
        f"role = {quote(row['role'])}",
        f"admitted = {full_date(row['admitted'])}",
    ]
    if code not in connected:
        return lines + ["connected = false"]
    names = offices.get(code, [code + "-AUTHORITY"])
    lines.append("bodies = [")
    lines += [f"  {{ code = {quote(name)}, exporting = true, importing = true }}," for name in names]
    lines.append("]")
    lines.append(f"traders = {max(TRADERS_MIN, traders.get(code, 0))}")
    lines.append(f"validator = {'true' if code in VALIDATORS else 'false'}")
    policy = "importer_then_authority" if code in IMPORTER_FIRST else "authority_only"
    lines.append(f"receipt_policy = {quote(policy)}")
    return lines


def genesis_state(scenario, connected):
    """Returns the TOML lines for the Chair, measures and lots that exist at genesis."""
    lines = []
    for line in scenario:
        if line["actor"] == "GENESIS" and line["action"] == "chair.set":
            lines += [
                "[chair]",
                f"chair = {quote(line['chair'])}",
                f"vice_chair = {quote(line['vice'])}",
                f"term = {line['term']}",
                "",
            ]
        elif line["actor"] == "GENESIS" and line["action"] == "measure.impose":
            lines += [
                "[[measures]]",
                f"id = {quote(line['id'])}",
                f"target = {quote(line['target'])}",
                f"kind = {quote(line['kind'])}",
                f"imposed_by = {quote(line['imposed_by'])}",
                f"approvers = {json.dumps(line['approvers'])}",
                "",
            ]
        elif line["action"] == "lot.open" and line["actor"] in connected:
            lines += [
                "[[lots]]",
                f"lot = {quote(line['lot'])}",
                f"holder = {quote(line['actor'])}",
                f"origin = {quote(line['origin'])}",
                f"carats = {quote(line['carats'])}",
                "",
            ]
    return lines


def territories():
    lines = []
    for code in COMMUNITY_STATES:
        lines += ["[[territories]]", f"territory = {quote(code)}", 'participant = "EC"', ""]
    return lines


def observers():
    lines = []
    for row in read_csv("observers.csv"):
        begun = full_date(row["from"]) <= OBSERVERS_AT
        here = not row["to"] or full_date(row["to"]) >= OBSERVERS_AT
        if begun and here and row["kind"] != "guest":
            lines += [
                "[[observers]]",
                f"code = {quote(row['code'])}",
                f"name = {quote(row['name'])}",
                f"kind = {quote(row['kind'])}",
                "",
            ]
    return lines


def write_template(name, description, scenario, rows, connected):
    offices, traders = offices_of(scenario), traders_of(scenario)
    out = [
        f"# The quickstart network: the 45 participants of January 2007, {description}, and the initial state of",
        "# the 2007 scenario. Generated by make-template.py from data/. Do not edit this file.",
        "",
        'network_name = "kimberlite.example/2007"',
        'clock = "replay"',
        f"genesis_time = {GENESIS_TIME}",
        'log_readers = "public"',
        "development = false",
        "view_timeout_ms = 1000",
        "heartbeat_ms = 600000",
        "",
        "[parameters]",
        "validity_days = 60",
        "tolerance_basis_points = 50",
        "confirmation_clock_days = 30",
        "correction_percent = 10",
        "written_quorum = 0  # the scenario's motions have objections, but no supporting votes",
        "",
    ]
    out += genesis_state(scenario, connected)
    for row in rows:
        out += participant(row, offices, traders, connected) + [""]
    out += territories() + observers()
    (HERE / name).write_text("\n".join(out).rstrip("\n") + "\n", encoding="utf-8")
    print(f"wrote {name} with {len(rows)} participants, {len(connected)} of them connected")


def main():
    scenario = read_scenario()
    rows = [row for row in read_csv("participants-2007.csv") if row["code"] not in ADMITTED_BY_EVENT]
    rows.sort(key=lambda row: VALIDATORS.index(row["code"]) if row["code"] in VALIDATORS else len(VALIDATORS))
    write_template("network-2007.toml", "four of which run validators", scenario, rows, [row["code"] for row in rows])
    write_template("network-2007-partial.toml", "four of which are connected", scenario, rows, VALIDATORS)


if __name__ == "__main__":
    main()
