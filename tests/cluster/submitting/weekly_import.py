"""Imports an office's registers week after week, and compares the ledger with them after each import.

    weekly_import.py KIMBERLITE HOME PART SEED

HOME is the running network of weekly_import_test. It does not cover the console, re-exports, later deliveries or edited
prices.
"""

import collections
import contextlib
import datetime
import pathlib
import random
import sys

from weekly_clerk import ROUND_CENTICARATS, Clerk, days
from weekly_edits import edits
from weekly_office import ARRIVALS, BOOKS, EXPORTS, LATE_CAUSE, WRITE_OFFS, Office, Row
from weekly_oracle import FIRST_LINE, Outcome, wrong_late_reasons

FIRST_FRIDAY = datetime.date(2025, 1, 10)
WEEKS = 52
# The only questions that the clerk's edits justify.
ANSWERS = {("columns", "Status"): "cancelled", ("empty", "Date received"): "skip", ("empty", "Date shipped"): "skip"}


class Fault(Exception):
    pass


def checked_import(office, book, rows, *options):
    before = office.entries(book)
    status, report = office.import_table(book, office.table_of(book, rows), ANSWERS, *options)
    if "differing" not in report:
        raise Fault(f"the import of {book} did not run: {report}")
    return Outcome(book, list(rows), before, office.entries(book), status, report)


def require_none(office, book, faults):
    faults = [*faults, *(("the node logged a refusal", refusal) for refusal in office.new_refusals())]
    if faults:
        raise Fault("\n".join(f"{book}: {kind}: {details}" for kind, details in faults))


def import_workbook(office, clerk, week):
    outcome = checked_import(office, clerk.book, clerk.rows)
    # After the last week, today's steps include those whose dates the clerk has corrected since.
    steps = office.steps_of_today() if clerk.book != WRITE_OFFS and week <= WEEKS else []
    late = wrong_late_reasons(steps, outcome.after, office.today)
    require_none(office, clerk.book, [*outcome.faults(), *late])
    for line in clerk.held_lines(outcome):
        if clerk.random.random() < 0.3:
            clerk.note(week, "enter a new row despite its resemblance", line)
            options = "--despite", "possible_edit", "--lines", f"{line}..{line}"
            decided = checked_import(office, clerk.book, clerk.rows, *options)
            left_out = [("the clerk's decision was ignored", decided.report)] if decided.status else []
            require_none(office, clerk.book, [*decided.attribute_new_entries(), *left_out])
    return outcome


def play_week(office, clerks, week, chance):
    today = FIRST_FRIDAY + days(7 * (week - 1))
    added = {clerk.book: clerk.add_rows(today) for clerk in clerks}
    office.begin_day(today, added.get(ARRIVALS, ()))
    if week == 1 or chance.random() < 0.1:
        office.change_computer()
    for clerk in clerks:
        clerk.edit_rows(week)
        clerk.rearrange(week)
        clerk.resolve(week, import_workbook(office, clerk, week), is_final=week == WEEKS)


def close_year(office, clerks):
    """With all differences resolved, one import enters the waiting rows, and another computer finds nothing to do."""
    for clerk in clerks:
        clerk.resolve(WEEKS + 1, import_workbook(office, clerk, WEEKS + 1), is_final=True)
    office.change_computer()
    for clerk in clerks:
        outcome = import_workbook(office, clerk, WEEKS + 1)
        if (
            outcome.only_in_workbook
            or outcome.only_on_ledger
            or outcome.named
            or outcome.missing
            or outcome.after != outcome.before
        ):
            raise Fault(f"the last import of {clerk.book} is not clean: {outcome.report}")
    if anomalies := office.query("refusals_odd"):
        raise Fault(f"the node reports suspicious refusals: {anomalies}")


def year(office, seed):
    clerks = [Clerk(office, book, random.Random(f"{seed} {book}")) for book in BOOKS]
    chance = random.Random(seed)
    try:
        for week in range(1, WEEKS + 1):
            play_week(office, clerks, week, chance)
        close_year(office, clerks)
    except (Fault, AssertionError) as fault:
        diary = "\n".join(line for clerk in clerks for line in clerk.diary[-8:])
        sys.exit(f"The latest edits:\n{diary}\n\nSeed {seed}, week {week}:\n{fault}")
    for clerk in clerks:
        print(f"seed {seed}, {len(clerk.rows)} {clerk.book}: {dict(sorted(clerk.tally.items()))}")


def month_end(first_day):
    return (first_day + days(31)).replace(day=1) - days(1)


class SeparateFiles:
    """Writes four files of write-offs a month. Round weights recur in them, for the same company and reason."""

    def __init__(self, clerk, is_monthly, references):
        self.clerk, self.is_monthly, self.references = clerk, is_monthly, references
        self.count, self.identities, self.recurring = 0, set(), None

    def rows(self, last_day):
        contents = [self.clerk.new_content(last_day) for _ in range(3)]
        self.recurring = self.recurring or contents[0]._replace(centicarats=ROUND_CENTICARATS[1])
        contents.insert(self.clerk.random.randrange(4), self.recurring._replace(day=last_day))
        rows = []
        for content in contents:
            content = content._replace(day=month_end(last_day.replace(day=1))) if self.is_monthly else content
            reference = {"continue": str(self.count + 1), "restart": str(len(rows) + 1), "none": ""}[self.references]
            # Equal rows with the same reference are one write-off, even in separate files.
            if (content, reference) not in self.identities:
                self.identities.add((content, reference))
                self.count += 1
                rows.append(Row(content, reference))
        return rows

    def table(self, rows):
        table = self.clerk.office.table_of(WRITE_OFFS, rows)
        for cells in table:
            if self.is_monthly:
                cells["Month"] = cells.pop("Date").strftime("%B %Y")
            if self.references == "none":
                del cells["Ref"]
        return table


def faults_of_separate_file(office, book, rows, table):
    before = office.entries(book)
    status, report = office.import_table(f"{book}-{office.today}", table, {})
    entered = collections.Counter(office.entries(book).values()) - collections.Counter(before.values())
    if status != 0 or report.get("missing"):
        named = [(rows[one["line"] - FIRST_LINE], one["message"]) for one in report.get("differing", [])]
        yield f"exit code {status}: {named or report}"
    elif entered != collections.Counter(row.content for row in rows):
        yield f"the ledger gained {entered} instead of {rows}"
    yield from office.new_refusals()


def faults_of_month(office, first_day, clerks, write_offs):
    monthly_files = []
    for week in range(1, 5):
        today = first_day + days(7 * week - 1)
        files = {clerk.book: [Row(clerk.new_content(today)) for _ in range(4)] for clerk in clerks}
        office.begin_day(today, files.get(ARRIVALS, ()))
        for book, rows in files.items():
            rows = [row for row in rows if row.content.day]
            yield from faults_of_separate_file(office, book, rows, office.table_of(book, rows)) if rows else ()
        rows = write_offs.rows(today)
        if write_offs.is_monthly:
            monthly_files.append(rows)
        else:
            yield from faults_of_separate_file(office, WRITE_OFFS, rows, write_offs.table(rows))
    if monthly_files and office.today < month_end(first_day):
        office.begin_day(month_end(first_day))
    for rows in monthly_files:
        yield from faults_of_separate_file(office, WRITE_OFFS, rows, write_offs.table(rows))


def separate_files(office, seed):
    """Each way of keeping write-offs lasts two months, and a month's pause separates it from the next."""
    office.change_computer()
    *clerks, writer = [Clerk(office, book, random.Random(f"{seed} {book}")) for book in (EXPORTS, ARRIVALS, WRITE_OFFS)]
    first_day, faults = datetime.date(2025, 2, 1), []
    for is_monthly in False, True:
        for references in "continue", "restart", "none":
            write_offs = SeparateFiles(writer, is_monthly, references)
            for _ in range(2):
                found = faults_of_month(office, first_day, clerks if not is_monthly else [], write_offs)
                faults += [f"Seed {seed}, {office.today}, references {references}: {fault}" for fault in found]
                first_day = month_end(first_day) + days(1)
            first_day = month_end(first_day) + days(1)
    sys.exit("\n".join(faults) or None)


# Each file of the stored network, the row that it gains, the options, and the number of rows that are then new. The
# saved answers translate ANTW, and skip cancelled rows and goods that have not arrived. They ignore the remarks, and
# the dates of shipment unless the event is cert.ship. Release 0.5.0 has refused one receipt as late.
OLD_FILES = [
    ("exports.csv", "IN-0000003,2025-01-10,ANTW,India,45.31,6800,1,7102.31,IN-TRADER-01,2025-01-10,\n", [], 1),
    ("exports.csv", "", ["--event", "cert.ship"], 1),
    ("arrivals.csv", "AO-0000123,2025-01-09,Angola,77.19,9000,1,7102.31,IN-TRADER-01,2025-01-10,,Fee paid\n", [], 2),
    ("write-offs.csv", "3,2025-01-07,IN-TRADER-01,Polished,100.00,South Africa\n", [], 1),
    ("notes.ndjson", '{"action": "cert.note", "number": "IN-0000001", "text": "The goods have left."}\n', [], 1),
]


def old_home(office, _):
    """Continues the imports of release 0.5.0, with its journals and saved answers."""
    for name, row, options, count in OLD_FILES:
        file = office.network / name
        file.write_text(file.read_text() + row)
        for wanted in count, 0:
            status, report = office.run("import", file, "--late-cause", LATE_CAUSE, *options)
            assert (status, report.get("new")) == (0, wanted), f"{name} {options}: {report}"
    counts = [len(office.entries(book)) for book in BOOKS] + [len(office.query("event_cert_note"))]
    assert counts == [2, 3, 3, 2], f"the numbers of exports, arrivals, write-offs and notes are {counts}"
    assert not (refusals := office.new_refusals()), refusals


if __name__ == "__main__":
    kimberlite, network, part, seed = sys.argv[1:]
    with contextlib.ExitStack() as stack:
        office = Office(stack, kimberlite, pathlib.Path(network))
        office.cause_first_refusal()
        {"year": year, "edits": edits, "separate_files": separate_files, "old_home": old_home}[part](office, seed)
