"""India's office in weekly_import.py: its computers, its registers, and what the ledger's tables show of them."""

import collections
import csv
import dataclasses
import datetime
import json
import pathlib
import re
import shutil
import subprocess
import time
import tomllib

from local_console import WAIT_SECONDS_MAX, Console, request

EXPORTS, ARRIVALS, WRITE_OFFS = BOOKS = "exports", "arrivals", "write-offs"
TRADERS = "IN-TRADER-01", "IN-TRADER-02", "IN-TRADER-03"
REASONS = {"polished": "Polished", "lost_in_processing": "Processing loss"}
LATE_CAUSE = "The register is entered once a week"
TOKEN_SECONDS = 20
ON_TIME = datetime.timedelta(days=1)

# What a row states, or the ledger counts. A write-off has no number. `day` is the date of shipment, receipt or
# write-off, or None. `detail` is the date of issue, or the kind of a write-off.
Content = collections.namedtuple("Content", "number day centicarats trader detail")
Content.__repr__ = lambda content: " ".join(map(str, content)).strip()


@dataclasses.dataclass(eq=False)
class Row:
    """One lot of goods. It stays the same object through all edits."""

    content: Content
    reference: str = ""
    usd: int = 5000
    is_cancelled: bool = False
    is_blank: bool = False  # only the number is left
    is_mistyped: bool = False  # a connected exporter never issued the number
    late_cause: str = ""  # only for release 0.5.0
    entered: Content = None  # what the ledger counts for these goods
    entered_reference: str = ""

    def __repr__(self):
        return f"[Ref {self.reference}: {self.content}, entered as Ref {self.entered_reference}: {self.entered}]"


def carats(centicarats):
    return "" if centicarats is None else f"{centicarats // 100}.{centicarats % 100:02}"


def cells_of(book, row):
    number, day, centicarats, trader, detail = row.content
    status = {"Status": "Cancelled" if row.is_cancelled else ""}
    if book == WRITE_OFFS:
        cells = {"Ref": row.reference, "Date": day, "Company": trader, "Reason": REASONS[detail]}
        return cells | {"Rough carats": carats(centicarats), "Origin": "South Africa"} | status
    cells = {"Date of issue": detail, "Country of origin": number[:2], "Carats": carats(centicarats)}
    cells |= {"Value (USD)": row.usd, "Parcels": 1, "HS code": "7102.31"}
    if book == EXPORTS:
        cells |= {"Destination": "European Union", "Exporter": trader, "Date shipped": day}
    else:
        cells |= {"Importer": trader, "Date received": day}
    cells |= status | {"Why entered late": row.late_cause}
    return {"KPC No.": number} | (dict.fromkeys(cells, "") if row.is_blank else cells)


def write_table(file, table):
    with file.open("w", newline="") as output:
        writer = csv.DictWriter(output, table[0])
        writer.writeheader()
        writer.writerows(table)


def date_in(record, column):
    return datetime.date.fromisoformat(record[column]) if record.get(column) else None


class Office:
    def __init__(self, stack, kimberlite, network):
        self.kimberlite, self.network = kimberlite, network
        self.node = "http://" + tomllib.loads((network / "client.toml").read_text())["nodes"]["IN"]["http"]
        self.console = Console(stack, kimberlite, network, "IN-OFFICE")
        self.token, self.token_expiry = None, 0
        self.home, self.today, self.refusals_seen = network / "office", None, 0
        # Release 0.5.0 has no option for the reason, cannot issue and ship from one register, and prints its
        # questions only as text.
        self.is_old = "--late-cause" not in subprocess.check_output([kimberlite, "import", "--help"], text=True)

    def cause_first_refusal(self):
        """The tables of refusals exist only once the node has logged one. This also shows that they can be read."""
        file = self.network / "refused.ndjson"
        file.write_text('{"actor": "BW", "action": "cert.ship", "number": "BW-0000000", "expect": "refused"}\n')
        self.run("import", file, home=self.network)
        deadline = time.monotonic() + WAIT_SECONDS_MAX
        while self.get("/v1/refusals")[0] != 200 or "BW-0000000" not in str(self.new_refusals()):
            assert time.monotonic() < deadline, "the node logs no refusals"
            time.sleep(0.1)

    def change_computer(self):
        shutil.rmtree(self.home, ignore_errors=True)
        shutil.copytree(self.network / "keys" / "IN", self.home / "keys" / "IN")
        for name in "genesis.json", "client.toml":
            shutil.copy(self.network / name, self.home)

    def run(self, *arguments, home=None):
        command = [self.kimberlite, "--home", home or self.home, "--json", *map(str, arguments)]
        result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True)
        if not result.stdout and self.is_old and (file := re.search(r"BAD_REQUEST (\S+\.toml):", result.stderr)):
            asked = re.findall(r'(?m)^  \[(\w+)\] "(.*?)" = ', result.stderr)
            return result.returncode, {
                "field": file[1],
                "questions": [dict(part=part, name=name) for part, name in asked],
            }
        assert result.stdout, f"{command}: {result.stderr}"
        return result.returncode, json.loads(result.stdout)

    def begin_day(self, today, arrivals=()):
        """Lets Botswana issue and ship its goods among the arrivals, and then advances the clock to `today`."""
        events = []
        for row in sorted(arrivals, key=lambda row: row.content.detail):
            number, _, centicarats, trader, issued = row.content
            if number.startswith("BW"):
                amounts = {"carats": carats(centicarats), "usd": str(row.usd)}
                goods = amounts | {"parcels": 1, "hs": [amounts | {"hs": "710231"}]}
                details = {"importer": "IN", "basis": "production", "origin": "BW", "importer_trader": trader}
                step = {"actor": "BW", "number": number, "t": f"{issued}T18:00:00Z"}
                events += [step | {"action": "cert.issue"} | goods | details, step | {"action": "cert.ship"}]
        if events:
            file = self.network / "botswana.ndjson"
            file.write_text("".join(json.dumps(event) + "\n" for event in events))
            status, report = self.run("import", file, home=self.network)
            assert status == 0, report
        status, report = self.run("clock", "advance", f"{today}T15:00:00Z", "--yes", home=self.network)
        assert status == 0, report
        self.today = today

    def table_of(self, book, rows):
        for row in rows:
            if row.entered is None or row.entered.number != row.content.number:
                first_day = row.content.detail if book == EXPORTS else row.content.day
                row.late_cause = LATE_CAUSE if first_day and first_day < self.today - ON_TIME else ""
        unused = {"Date shipped"} if self.is_old else {"Why entered late"}
        return [{name: cell for name, cell in cells_of(book, row).items() if name not in unused} for row in rows]

    def import_table(self, name, table, answers, *options):
        """Imports a CSV file, and returns the exit code and the report. That has "questions" if `answers` lacks one."""
        file = self.network / f"{name}.csv"
        write_table(file, table)
        options += () if self.is_old else ("--late-cause", LATE_CAUSE)
        # The first import of a layout shows its columns, and one answer can lead to another question.
        for _ in range(len(answers) + 2):
            status, report = self.run("import", file, *options)
            asked = [(one["part"], one["name"]) for one in report.get("questions", [])]
            if "questions" not in report or not set(asked) <= answers.keys():
                break
            for part, heading in asked:
                self.answer(pathlib.Path(report["field"]), part, heading, answers[part, heading])
        return status, report

    @staticmethod
    def answer(file, part, heading, answer):
        before, title, rest = file.read_text().partition(f"\n[{part}]\n")
        line = f'"{heading}" = "{answer}"'
        rest, count = re.subn(rf'(?m)^(# )?"{re.escape(heading)}" = .*', line, rest, count=1)
        assert count == 1, f"{file} has no line for {heading} under [{part}]"
        file.write_text(before + title + rest)

    def correct(self, *arguments):
        """Makes a correction, and adds the second signature that an old entry needs."""
        status, report = self.run(*arguments, "--cause", "The register is right", "--yes")
        if report.get("outcome") == "proposed":
            status, report = self.run("correct", "sign", report["correction"]["id"], "--yes")
        assert status == 0, f"{arguments}: {report}"

    def get(self, target):
        if time.monotonic() >= self.token_expiry:
            self.token_expiry, self.token = time.monotonic() + TOKEN_SECONDS, self.console.authorization()
        return request(self.node + target, None, self.token)

    def query(self, table, conditions=""):
        height = request(self.node + "/v1/status")[1]["final_height"]
        status, page = self.get(f"/v1/{table}?limit=1000&wait_for={height}{conditions}")
        assert status == 200 and not page["more"], page
        return page["rows"]

    def entries(self, book):
        """Returns the content of each entry that counts, by its id."""
        if book == WRITE_OFFS:
            return {
                one["id"]: Content(
                    "", date_in(one, "write_off_date"), one["weight_centicarats"], one["trader"], one["kind"]
                )
                for one in self.query("write_offs", "&cancelled=0")
            }
        side, day, weight = (
            ("exporter", "ship_date", "weight") if book == EXPORTS else ("importer", "receipt_date", "received")
        )
        return {
            one["number"]: Content(
                one.get("printed_number") or one["number"],
                date_in(one, day),
                one[f"{weight}_centicarats"],
                one[f"{side}_trader"],
                date_in(one, "issue_date"),
            )
            for one in self.query("certificates", f"&{side}=IN")
            # A record on paper counts even without a receipt, because no row may leave one behind.
            if one["state"] != "voided" and (book == EXPORTS or one.get("received") or one.get("printed_number"))
        }

    def steps_of_today(self):
        """Returns the certificate's id, the event and the stored reason of each step that India entered today."""
        steps = self.query("certificates_history", f"&by=IN&at.from={self.today}")
        new = self.query("certificates", f"&issued.from={self.today}")
        # The reason for a late issue is only on the certificate.
        first_causes = {one["key"]: one.get("late_cause") for one in new if one["exporter"] == "IN"}
        return [
            (one["key"], one["event"], first_causes[one["key"]] if one["event"] == "cert.issue" else one.get("cause"))
            for one in steps
        ]

    def new_refusals(self):
        refusals = self.query("refusals", f"&order=at&offset={self.refusals_seen}")
        self.refusals_seen += len(refusals)
        return [f"{one['action']} {one['number']} {one['reason']}" for one in refusals]
