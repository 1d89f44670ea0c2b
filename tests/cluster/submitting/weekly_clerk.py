"""A seeded clerk who keeps one growing workbook, edits it, and resolves its differences from the ledger.

The import promises to recognize a row with one edited cell, in a file that still has an imported row. The clerk
therefore edits only rows that agree with the ledger, and never the first one. Renumbering affects all rows.
"""

import collections
import copy
import datetime

from weekly_office import ARRIVALS, EXPORTS, REASONS, TRADERS, WRITE_OFFS, Content, Row, carats
from weekly_oracle import FIRST_LINE, stated_by

ROUND_CENTICARATS = 5_000, 10_000, 25_000
# An export can be entered at most 30 days late, so the clerk resolves differences sooner than that.
OPEN_WEEKS_MAX = 1
EXPORT_DAYS_MAX = 10
EDITS = {
    EXPORTS: ["number", "weight", "date", "trader", "blank", "blank date", "blank weight", "cancel", "delete"],
    ARRIVALS: ["number", "weight", "date", "trader", "blank", "blank date", "blank weight", "cancel", "delete"],
    WRITE_OFFS: ["reference", "weight", "date", "trader", "blank weight", "cancel", "delete"],
}
Edit = collections.namedtuple("Edit", "name week original")


def days(count):
    return datetime.timedelta(days=count)


def new_weight(random):
    return random.choice(ROUND_CENTICARATS) if random.random() < 0.3 else random.randrange(1_000, 90_000)


class Clerk:
    def __init__(self, office, book, random):
        self.office, self.book, self.random = office, book, random
        self.rows = []
        self.first_row = None
        self.edits = {}  # the unresolved edit of each row, also of deleted ones
        self.contents = set()  # that any row has had
        self.numbers = iter(random.sample(range(1, 1_000_000), 2_000))
        self.diary = []
        self.tally = collections.Counter()

    def note(self, week, action, row=None):
        self.diary.append(f"week {week}, {self.book}: {action} {row or ''}")
        self.tally[action] += 1

    def new_content(self, today):
        day, trader = today - days(self.random.randrange(7)), self.random.choice(TRADERS)
        weight = new_weight(self.random)
        if self.book == WRITE_OFFS:
            return Content("", day, weight, trader, self.random.choice(list(REASONS)))
        if self.book == EXPORTS:
            shipped = day + days(self.random.randrange(3))
            is_shipped = shipped <= today and not self.office.is_old
            return Content(f"IN-{next(self.numbers):07}", shipped if is_shipped else None, weight, trader, day)
        exporter = self.random.choice(["AO", "AO", "NA", "NA", "BW"])
        issued = today - days(7) if exporter == "BW" else day - days(self.random.randrange(5))
        return Content(f"{exporter}-{next(self.numbers):07}", day, weight, trader, issued)

    def add_rows(self, today):
        """Adds the rows of the week that ends today, and returns them."""
        for row in self.rows:
            if self.book == EXPORTS and self.agrees(row) and row.content.day is None and not self.office.is_old:
                row.content = row.content._replace(day=today - days(self.random.randrange(7)))
                self.contents.add(row.content)
        added = []
        for content in dict.fromkeys(self.new_content(today) for _ in range(self.random.randint(1, 2))):
            self.contents.add(content)
            has_twin = self.book == WRITE_OFFS and self.random.random() < 0.1
            for _ in range(1 + has_twin):
                last = max(
                    (int(row.reference) for row in [*self.rows, *self.edits] if row.reference.isdigit()), default=0
                )
                row = Row(content, str(last + 1), self.random.randrange(1_000, 500_000))
                self.rows.append(row)
                added.append(row)
        self.first_row = self.first_row or added[0]
        return added

    def agrees(self, row):
        return row not in self.edits and row.entered is not None and row.entered == stated_by(self.book, row)

    def rearrange(self, week):
        if self.random.random() < 0.25:
            column = self.random.choice(["number", "day", "day", "centicarats", "trader"])
            self.rows.sort(key=lambda row: str(getattr(row.content, column)), reverse=self.random.random() < 0.3)
            self.note(week, "sort")
        if self.book == WRITE_OFFS and self.random.random() < 0.25:
            for place, row in enumerate(self.rows, 1):
                row.reference = str(place)
            self.note(week, "renumber")

    def edit_rows(self, week):
        for _ in range(self.random.choice([0, 1, 1, 2])):
            rows = [row for row in self.rows if self.agrees(row) and row is not self.first_row]
            recent = [row for row in rows if (row.content.day or self.office.today) > self.office.today - days(14)]
            if rows:
                self.edit(week, self.random.choice(self.random.choice([rows, recent or rows])))

    def edit(self, week, row):
        name, original = self.random.choice(EDITS[self.book]), copy.copy(row)
        if changes := self.changed_cells(name, row.content):
            content = row.content._replace(**changes)
            if content in self.contents:
                return
            self.contents.add(content)
            row.content = content
            row.is_mistyped = name == "number" and content.number.startswith("BW")
        elif name == "reference":
            row.reference = f"{week}/{row.reference}"
        elif name == "delete":
            self.rows.remove(row)
        elif name in ("blank", "cancel"):
            row.is_blank, row.is_cancelled = name == "blank", name == "cancel"
        else:
            return
        self.edits[row] = Edit(name, week, original)
        self.note(week, name, row)

    def changed_cells(self, name, content):
        match name:
            case "number":
                return {"number": f"{content.number[:2]}-{next(self.numbers):07}"}
            case "weight":
                return {"centicarats": content.centicarats + self.random.choice([-900, -9, 1, 90, 10_000])}
            case "trader":
                return {"trader": self.random.choice([one for one in TRADERS if one != content.trader])}
            case "date" if content.day:
                earliest = content.day - days(9) if self.book == WRITE_OFFS else content.detail
                day = content.day + days(self.random.choice([-9, -2, -1, 1, 2, 9]))
                return {"day": min(max(day, earliest, self.first_row.content.day or day), self.office.today)}
            case "blank date" if content.day:
                return {"day": None}
            case "blank weight":
                return {"centicarats": None}

    def resolve(self, week, outcome, is_final):
        """Resolves some differences. Returns the lines of the new rows that the clerk has found to be no edits."""
        for row, edit in list(self.edits.items()):
            if is_final or week - edit.week >= OPEN_WEEKS_MAX or self.random.random() < 0.6:
                del self.edits[row]
                if self.random.random() < 0.65 and self.correct_ledger(row, edit.name, outcome):
                    self.note(week, "correct the ledger", row)
                else:
                    self.restore(row, edit)
                    self.note(week, "restore the row", row)
        for row in outcome.named:
            if self.agrees(row) and outcome.may_be_another_write_off(row):
                row.reference = row.entered_reference
                self.note(week, "restore the reference", row)

    def held_lines(self, outcome):
        """Returns the lines of the new rows that the import took for edits."""
        held = (row for row in outcome.named if row.entered is None and row not in self.edits)
        return [outcome.rows.index(row) + FIRST_LINE for row in held if "possible_edit" in outcome.named[row]["stops"]]

    def restore(self, row, edit):
        row.content, row.is_blank, row.is_cancelled, row.is_mistyped = edit.original.content, False, False, False
        if edit.name == "reference":
            row.reference = edit.original.reference
        if edit.name == "delete":
            self.rows.append(row)

    def correct_ledger(self, row, edit, outcome):
        """Makes the ledger agree with the edited row, or lets the next import enter it. Returns False if it cannot."""
        names = [name for name, content in outcome.after.items() if content == row.entered]
        name = max(names, key=outcome.is_named)
        command = self.correction(row, edit, name)
        if command is None:
            return False
        self.office.correct(*command)
        del outcome.after[name]
        is_amended = command[1] in ("certificate", "receipt", "trader") or "shipment" in command
        row.entered = row.content if is_amended else None
        return True

    def correction(self, row, edit, name):
        number, day, centicarats, trader, issued = row.content
        if edit in ("blank weight", "reference"):
            return None
        if self.book == WRITE_OFFS:
            return "correct", "write-off", name
        if self.book == ARRIVALS and edit == "date":
            return "correct", "receipt", name, "--receipt-date", day
        if number.startswith("BW"):
            return None if edit in ("number", "weight", "trader") else ("correct", "undo", name, "--step", "receipt")
        is_old_export = self.book == EXPORTS and issued < self.office.today - days(EXPORT_DAYS_MAX)
        match edit:
            case "weight":
                return "correct", "certificate", name, "--carats", carats(centicarats)
            case "trader" if self.book == ARRIVALS:
                return "correct", "trader", name, "--importer-trader", trader
            case "trader":
                return "correct", "certificate", name, "--exporter-trader", trader
            case "date":
                return "correct", "certificate", name, "--ship-date", day
            case "number" if is_old_export or issued < self.office.today - days(30):
                return None
            case "blank date" if self.book == EXPORTS:
                return None if is_old_export else ("correct", "undo", name, "--step", "shipment")
        return ("correct", "cancel", name) if row.entered.day else ("void", name)
