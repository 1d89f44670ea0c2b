"""Summarizes `deploy/quickstart/run --partial`, and checks the ledger against the full scenario.

    partial_summary.py FOLDER SCENARIO

FOLDER has one TABLE.csv for each table that `run` has saved. The expected figures come from SCENARIO, the original
lines in which all participants are connected, so they do not depend on `for-partial`. The exit status is 1 if a figure
differs.
"""

import collections
import csv
import decimal
import json
import os
import sys

DIFFERENCES_SHOWN_MAX = 20


def read_table(folder, name):
    with open(os.path.join(folder, f"{name}.csv"), encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


def quarter_of(time):
    return f"{time[:4]}Q{(int(time[5:7]) + 2) // 3}"


def from_hundredths(text):
    return decimal.Decimal(text).scaleb(-2)


def add_flow(flows, key, certificates, line):
    """Adds to the certificates, carats and US dollars of one (participant, flow, quarter, partner)."""
    added = (certificates, decimal.Decimal(line["carats"]), decimal.Decimal(line["usd"]))
    flows[key] = tuple(map(sum, zip(flows.get(key, (0, 0, 0)), added)))


def scenario_trade(lines):
    """Returns the scenario's flows, and the issue lines of its shipped certificates.

    An export counts when it is shipped, with its corrected figures. An import counts when it is confirmed.
    """
    issues, shipped, flows = {}, {}, {}
    for line in lines:
        action, number = line["action"], line.get("number")
        if line["expect"] != "accepted":
            continue
        if action == "cert.issue":
            issues[number] = dict(line)
        elif action == "cert.replace":
            issues[number] = issues[line["replaces"]]
        elif action == "cert.correct":
            issues[number].update(carats=line["carats"], usd=line["usd"])
        elif action == "cert.ship":
            shipped[number] = quarter_of(line["t"])
        elif action in ("receipt.confirm", "receipt.supplement"):
            key = (line["actor"], "import", quarter_of(line["t"]), issues[number]["actor"])
            add_flow(flows, key, int(action == "receipt.confirm"), line)
    for number, quarter in shipped.items():
        issue = issues[number]
        add_flow(flows, (issue["actor"], "export", quarter, issue["importer"]), 1, issue)
    return flows, [issues[number] for number in shipped]


def ledger_flows(folder):
    flows = {}
    for row in read_table(folder, "flows"):
        key = (row["participant"], row["flow"], row["quarter"], row["partner"])
        flows[key] = (int(row["certificates"]), from_hundredths(row["centicarats"]), from_hundredths(row["cents"]))
    return flows


def total(flows, participants, flow):
    """Returns the certificates, carats and US dollars of the participants' exports or imports."""
    figures = [value for key, value in flows.items() if key[0] in participants and key[1] == flow]
    return tuple(map(sum, zip((0, 0, 0), *figures)))


def figures_text(figures):
    return "nothing" if figures is None else "{1:,.2f} ct for USD {2:,.2f} (certificates: {0:,})".format(*figures)


def flow_differences(expected, found, founders):
    return [
        f"{' '.join(key)}: the scenario has {figures_text(expected.get(key))}; "
        f"the ledger has {figures_text(found.get(key))}"
        for key in sorted(expected.keys() | found.keys())
        if key[0] in founders and expected.get(key) != found.get(key)
    ]


def sourced_reexports(folder, certificates, founders):
    """Returns the sources of each of the founders' shipped re-exports, if they add up to its weight."""
    sources = collections.defaultdict(list)
    for row in read_table(folder, "certificates_sources"):
        sources[row["key"]].append(row)
    return [
        [source["number"] for source in sources[row["key"]]]
        for row in certificates
        if row["exporter"] in founders and row["shipped"] and sources[row["key"]]
        if sum(int(source["weight_centicarats"]) for source in sources[row["key"]]) == int(row["weight_centicarats"])
    ]


def print_gains(certificates, reexports, founders):
    recorded = {row["key"]: row for row in certificates if row["printed_number"]}
    imports = [row for row in certificates if row["importer"] in founders and row["received"]]
    exports = [row for row in certificates if row["exporter"] in founders and row["received"]]
    repeated = sorted({row["printed_number"] for row in recorded.values() if row["presented_twice"] == "1"})
    gains = [
        (len(imports), "imports confirmed"),
        (sum(row["key"] in recorded for row in imports), "  of them recorded from printed certificates"),
        (len(reexports), "re-exports shipped, each with sources for its whole weight"),
        (sum(not recorded.keys().isdisjoint(sources) for sources in reexports), "  of them from recorded imports"),
        (len(exports), "exports with a confirmed receipt"),
        (sum(row["receipt_vouched_by"] == "exporter_only" for row in exports), "  of them confirmed on paper"),
    ]
    if repeated:
        gains.append((len(repeated), f"numbers caught when presented in a second country: {', '.join(repeated)}"))
    print(f"What {', '.join(founders)} gain without waiting for the others:")
    for count, title in gains:
        print(f"  {count:6,}  {title}")
    print("Only the importer vouches for a recorded certificate, until its exporter connects and attests it.")


def print_totals(flows, founders):
    print(
        f"\n  {'':4} {'imports':>8} {'carats':>15} {'US dollars':>17} {'exports':>8} {'carats':>15} {'US dollars':>17}"
    )
    for name, participants in [*((code, [code]) for code in founders), ("all", founders)]:
        sides = ("{:8,} {:15,.2f} {:17,.2f}".format(*total(flows, participants, flow)) for flow in ("import", "export"))
        print(f"  {name:4} {' '.join(sides)}")


def print_joiner(folder, certificates, joiner):
    """Prints what happened to the records in a later participant's name. Returns what the ledger fails to show."""
    code, missing = joiner["key"], []
    records = [row for row in certificates if row["exporter"] == code and row["printed_number"]]
    attested = sum(row["vouched_by"] == "exporter" for row in records)
    print(
        f"\n{code} connected on {joiner['connected'][:10]}, and attested {attested} of the {len(records)} certificates "
        "that importers had recorded in its name."
    )
    for row in records:
        if not row["contest_at"]:
            continue
        print(f"It contested {row['key']}: {row['contest_cause']}.")
        effects = [
            ("stock", {"source": row["key"], "frozen": "1"}, "{participant} cannot re-export the remaining goods."),
            ("today", {"about": row["key"], "duty": "contest to answer"}, '{participant} has the duty "{duty}".'),
            ("anomalies", {"subject": row["key"], "indicator": "A34"}, "Anomaly {indicator}: {detail}."),
        ]
        for table, wanted, text in effects:
            found = [other for other in read_table(folder, table) if wanted.items() <= other.items()]
            if found:
                print("  " + text.format(**found[0]))
            else:
                missing.append(f"the table {table} does not show the contest of {row['key']}")
    return missing


def main(folder, scenario):
    connected = [row for row in read_table(folder, "participants") if row["unconnected"] != "1"]
    founders = sorted(row["key"] for row in connected if not row["connected"])
    certificates = read_table(folder, "certificates")
    flows, reexports = ledger_flows(folder), sourced_reexports(folder, certificates, founders)
    print_gains(certificates, reexports, founders)
    print_totals(flows, founders)

    with open(scenario, encoding="utf-8") as file:
        expected_flows, shipments = scenario_trade(map(json.loads, file))
    differences = flow_differences(expected_flows, flows, founders)
    expected = sum(issue["actor"] in founders and issue["basis"] == "reexport" for issue in shipments)
    if expected != len(reexports):
        differences.append(f"the scenario ships {expected} re-exports; the ledger has sources for {len(reexports)}")
    if not differences:
        print("For every partner and quarter, these totals equal those of the scenario with everybody connected.")
    for joiner in connected:
        if joiner["connected"]:
            differences += print_joiner(folder, certificates, joiner)
    if differences:
        heading = f"MISMATCH: the ledger differs from the full scenario. Differences: {len(differences)}"
        sys.exit("\n  ".join([heading, *differences[:DIFFERENCES_SHOWN_MAX]]))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
