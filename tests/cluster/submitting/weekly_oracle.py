"""Checks one import against the workbook and the ledger's tables. It compares contents, and knows nothing of how the
import recognizes rows. Each check yields pairs of a kind of fault and its details."""

import collections

from weekly_office import EXPORTS, ON_TIME, WRITE_OFFS

FIRST_LINE = 2
EXIT_CODE_OF_DIFFERENCES = 6


def stated_by(book, row):
    """Returns the content that the ledger should count for the row, or None."""
    is_absent = row.is_cancelled or row.is_blank or (row.content.day is None and book != EXPORTS)
    return None if is_absent else row.content


def is_round(content):
    return content.centicarats % 100 == 0


class Outcome:
    """An import of `rows`, which changed the ledger's entries from `before` to `after`."""

    def __init__(self, book, rows, before, after, status, report):
        self.book, self.rows, self.before, self.after, self.status, self.report = (
            book,
            rows,
            before,
            after,
            status,
            report,
        )
        self.named = {rows[one["line"] - FIRST_LINE]: one for one in report["differing"]}
        self.missing = {one["id"] for one in report.get("missing") or []}
        self.stated = collections.Counter(filter(None, (stated_by(book, row) for row in rows)))
        self.entered_rows = sum(row.entered is not None and row.entered == stated_by(book, row) for row in rows)
        counted = collections.Counter(after.values())
        self.only_in_workbook, self.only_on_ledger = self.stated - counted, counted - self.stated

    def faults(self):
        yield from self.attribute_new_entries()
        yield from self.unnamed_differences()
        yield from self.needless_rows()
        yield from self.needless_missing_entries()
        yield from self.wrong_summary()

    def attribute_new_entries(self):
        """Records in each row what the import has entered for its goods."""
        for name in self.before.keys() - self.after.keys():
            yield "an import removed an entry", name
        for name, content in self.after.items():
            earlier = self.before.get(name)
            if content == earlier:
                continue
            if earlier and (self.book != EXPORTS or earlier != content._replace(day=None)):
                yield "an import changed an entry", f"{earlier} became {content}"
            equal = [row for row in self.rows if stated_by(self.book, row) == content]
            waiting = [row for row in equal if row.entered == earlier]
            if waiting:
                row = min(waiting, key=lambda row: row in self.named)
                row.entered, row.entered_reference = content, row.reference
            elif equal:
                yield "goods count twice", f"as {equal[0].entered}, and as {name} {content}"
            else:
                yield "an import entered what no row states", f"{name} {content}"

    def is_named(self, name):
        return (
            name in self.missing
            or any(name in one["message"] for one in self.named.values())
            or any(row.content.number == self.after[name].number != "" for row in self.named)
        )

    def unnamed_differences(self):
        for content, count in self.only_in_workbook.items():
            if sum(stated_by(self.book, row) == content for row in self.named) < count:
                yield "a row that the ledger lacks is not named", content
        for content, count in self.only_on_ledger.items():
            if sum(self.is_named(name) for name, one in self.after.items() if one == content) < count:
                yield "an entry that the workbook lacks is not named", content

    def may_be_another_write_off(self, row):
        """An equal write-off with another reference must be recognized only if a running number has shifted, and its
        weight is not round."""
        is_running = row.reference.isdigit() and row.entered_reference.isdigit()
        has_new_reference = row.entered == row.content and row.reference != row.entered_reference
        return self.book == WRITE_OFFS and has_new_reference and (is_round(row.content) or not is_running)

    def doubtful_contents(self):
        """Returns the contents of the entries that may be named, with their numbers."""
        rows = filter(self.may_be_another_write_off, self.rows)
        return self.only_on_ledger + collections.Counter(row.content for row in rows)

    def withdraws_an_entry(self, row):
        """Renumbering can give a cancelled write-off every cell with which its twin was entered. The two rows then
        have the same claim to that entry."""
        twins = (one for one in self.rows if (one.entered, one.entered_reference) == (row.content, row.reference))
        return any(one.entered in self.only_on_ledger for one in [row, *twins])

    def needless_rows(self):
        doubtful = self.doubtful_contents()
        allowed = self.only_in_workbook + (doubtful - self.only_on_ledger)
        for row, one in self.named.items():
            content = stated_by(self.book, row)
            allowed[content] -= 1
            if not (allowed[content] >= 0 if content else self.withdraws_an_entry(row)):
                yield "a row that agrees with the ledger is named", f"{row}: {one}"
            elif "possible_edit" in one["stops"]:
                if not any(name in one["message"] and self.after[name] in doubtful for name in self.after):
                    yield "a possible edit names no entry that the workbook lacks", f"{row}: {one}"
            elif content and row.entered is None and content.centicarats and not row.is_mistyped:
                yield "a right row is refused", f"{row}: {one}"

    def needless_missing_entries(self):
        missing = collections.Counter(self.after.get(name) for name in self.missing)
        for content in missing - self.doubtful_contents():
            yield "an entry that the workbook has is missing", content or self.missing - self.after.keys()

    def wrong_summary(self):
        if self.status != (EXIT_CODE_OF_DIFFERENCES if self.named else 0):
            yield "the exit code does not fit", f"{self.status} with {len(self.named)} named rows"
        if comparison := self.report.get("comparison"):
            # A new write-off that equals the entry of an edited row may pass for either new or unchanged.
            equal_rows = (self.stated & collections.Counter(self.before.values())).total()
            old_rows = comparison["unchanged"] + (self.named_contents() - self.only_in_workbook).total()
            if not self.entered_rows <= old_rows <= equal_rows:
                yield "the count of unchanged rows is wrong", f"{comparison} with {self.entered_rows} old rows"
            if comparison["changed"] != sum(one.get("class") == "changed" for one in self.named.values()):
                yield "the count of changed rows is wrong", f"{comparison} with {self.report['differing']}"
            if comparison["missing"] is None or bool(comparison["missing"]) != bool(self.missing):
                yield "the count of missing entries is wrong", f"{comparison} with {self.missing}"

    def named_contents(self):
        return collections.Counter(filter(None, (stated_by(self.book, row) for row in self.named)))


def wrong_late_reasons(steps, entries, today):
    """The rules refuse a late step without a reason, so this looks only for reasons on steps that were on time."""
    for name, event, cause in steps:
        if cause and (content := entries.get(name)):
            days = {"cert.issue": content.detail, "cert.ship": content.day, "receipt.confirm": content.day}
            if (days.get(event) or today) >= today - ON_TIME:
                yield "a step that is on time has a reason for late entry", f"{event} {name} {content}"
