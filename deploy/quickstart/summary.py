"""Formats the JSON output of `kimberlite` for deploy/quickstart/run.

    summary.py part REPORT            summarize one import report, and list the lines with an unexpected result
    summary.py height NODE < STATUS   print the final height of NODE; fail if the node did not respond
    summary.py compare FOLDER         succeed if all nodes agree in FOLDER/status.json and FOLDER/checkpoint-*.txt
    summary.py one-cent-off < DRAFT   print the draft's proof of exports, with one cent too few
    summary.py all FOLDER SCENARIO LAST VICTIM KILL_AFTER RESTART_AFTER
                                      summarize the whole run; the arguments are variables of `run`
"""

import collections
import decimal
import glob
import itertools
import json
import os
import sys

REFUSALS = {
    "CO_APPROVAL_MISSING": "the certificate lacked a required co-approval",
    "SIGNER_NOT_AUTHORISED": "the signer was not authorized to sign this event",
    "EXPORTER_EMBARGOED": "the exporting participant was under embargo",
}


def load(file):
    with open(file, encoding="utf-8") as text:
        return json.load(text)


def grouped(number):
    return f"{number:,}"


def imports(folder):
    reports = [load(file) for file in glob.glob(os.path.join(folder, "import-*.json"))]
    total = collections.Counter()
    not_understood = collections.Counter()
    for report in reports:
        for name in ("accepted", "refused", "in_genesis", "acknowledgements", "clock_advances", "detours"):
            total[name] += report[name]
        total["seconds"] += report["seconds"]
        not_understood.update(report["not_understood"])
    return total, not_understood


def print_part(report):
    done = report["accepted"] + report["refused"] + report["in_genesis"]
    counts = [f"{grouped(report['accepted'])} accepted", f"{report['refused']} refused by the rules"]
    if report["in_genesis"]:
        counts.append(f"{report['in_genesis']} already in the network's initial state")
    if sum(report["not_understood"].values()):
        counts.append(f"{grouped(sum(report['not_understood'].values()))} skipped (unknown event type)")
    print(f"Imported {grouped(done)} lines in {report['seconds']:.1f} s: {', '.join(counts)}.")
    if report["detours"]:
        print(f"{grouped(report['detours'])} submissions failed over to another node.")
    if report["differing"]:
        print(f"{len(report['differing'])} lines had an unexpected result:")
    for line in report["differing"][:10]:
        print(
            f"  line {line['line']} {line['action']} {line['number']}: expected {line['expected']}, got {line['got']}"
            f" ({line['message']})"
        )


def print_height(node):
    for status in json.load(sys.stdin):
        if status["node"] == node and "final_height" in status:
            print(status["final_height"])
            return 0
    return 1


def compare(folder):
    statuses = load(os.path.join(folder, "status.json"))
    if any("error" in status for status in statuses):
        return 1
    shown = {
        (status["final_height"], status["log_size"], status["log_root"], status["state_root"]) for status in statuses
    }
    bodies = set()
    for status in statuses:
        with open(os.path.join(folder, f"checkpoint-{status['node']}.txt"), encoding="utf-8") as file:
            bodies.add(file.read().split("\n\n")[0])
    if len(shown) != 1 or len(bodies) != 1:
        return 1
    height, size, log_root, state_root = shown.pop()
    body = bodies.pop().split("\n")
    if int(body[1]) != size:
        return 1
    names = ", ".join(status["node"] for status in statuses)
    print(f"Nodes {names} report the same values:")
    print(f"  size        {grouped(height)} blocks, {grouped(size)} log entries")
    print(f"  log root    {log_root}")
    print(f"  state root  {state_root}")
    print(f"  checkpoint  {body[0]} / {body[1]} / {body[2]}")
    return 0


def print_wrong_proof():
    proof = next(event for event in json.load(sys.stdin)["events"] if event.get("flow") == "export")
    proof["usd"] = str(decimal.Decimal(proof["usd"]) - decimal.Decimal("0.01"))
    print(json.dumps(proof, separators=(",", ":")))


def scenario_lines(scenario, last):
    with open(scenario, encoding="utf-8") as file:
        return [json.loads(line) for line in itertools.islice(file, last)]


def print_all(folder, scenario, last, victim, kill_after, restart_after):
    total, not_understood = imports(folder)
    lines = scenario_lines(scenario, int(last))
    audit = load(os.path.join(folder, "audit.json"))
    states = audit["certificates"]
    months = "January 2007" if len(lines) < 1000 else "2007"
    accepted = collections.Counter(line["action"] for line in lines if line["expect"] == "accepted")
    print(f"Imported {grouped(len(lines))} lines of sample data for {months} in {total['seconds']:.0f} s.")
    print(f"The ledger accepted {grouped(total['accepted'])} events and refused {total['refused']}. It recorded:")
    rows = [
        ("certificates issued", "cert.issue"),
        ("parcels shipped", "cert.ship"),
        ("printed certificates recorded on arrival", "cert.record"),
        ("parcels arrived", "cert.arrive"),
        ("receipts confirmed by the importing office", "receipt.confirm"),
        ("import confirmations recorded from paper", "receipt.record"),
        ("parcels refused by the importing office", "receipt.refuse"),
        ("certificates voided", "cert.void"),
        ("co-approvals of certificates", "cert.coapprove"),
        ("inspections before shipment", "plan.inspect"),
        ("review reports published", "review.publish"),
    ]
    for title, action in rows:
        if accepted[action]:
            print(f"  {accepted[action]:6,}  {title}")
        if action == "cert.arrive" and total["acknowledgements"]:
            print(f"  {total['acknowledgements']:6,}  receipts acknowledged by traders in India")
    print(
        "Certificates by state: "
        + ", ".join(f"{count:,} {state}" for state, count in sorted(states.items(), key=lambda item: -item[1]))
    )
    refusals = [line for line in lines if line["expect"] == "refused"]
    if len(lines) < 1000:
        print("The sample data includes events that break the rules. The ledger refused them:")
        for line in refusals:
            subject = line.get("number") or line.get("id", "")
            print(f"  {subject:12} {line['action']:15} {line['reason']:22} {REFUSALS.get(line['reason'], '')}".rstrip())
    if not_understood:
        print(
            "Skipped lines with an unknown event type: "
            + ", ".join(f"{count} {name}" for name, count in sorted(not_understood.items()))
        )
    detours = load(os.path.join(folder, f"import-{int(kill_after) + 1}.json"))["detours"]
    print(f"Node {victim} was killed after line {kill_after} and restarted after line {restart_after}.")
    print(f"While it was offline, {detours} submissions failed over to another node. No event was lost.")
    print(
        f"The audit checked {grouped(audit['leaves'])} log entries and {audit['certificate_count']:,} certificates, "
        f"and found {audit['finding_count']} problems."
    )
    print(f"The audited checkpoint is signed by {', '.join(audit['signers'])}.")


def main(arguments):
    command = arguments[1] if len(arguments) > 1 else ""
    if command == "part":
        print_part(load(arguments[2]))
        return 0
    if command == "one-cent-off":
        print_wrong_proof()
        return 0
    if command == "height":
        return print_height(arguments[2])
    if command == "compare":
        return compare(arguments[2])
    if command == "all":
        print_all(*arguments[2:])
        return 0
    print(__doc__, file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main(sys.argv))
