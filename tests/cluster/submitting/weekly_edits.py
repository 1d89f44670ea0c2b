"""Plays the edits at the borders of the comparison, which a seeded year meets only by chance."""

import datetime

from weekly_office import ARRIVALS, EXPORTS, TRADERS, WRITE_OFFS, Content, Row

TODAY = datetime.date(2025, 3, 7)
ANSWERS = {("columns", "Status"): "cancelled"}


def day(month, number):
    return datetime.date(2025, month, number)


def write_off(reference, when, centicarats, trader=TRADERS[0]):
    return Row(Content("", when, centicarats, trader, "polished"), reference)


def certificate(number, when, centicarats):
    return Row(Content(number, when, centicarats, TRADERS[0], day(3, 1)))


def outcome(office, book, rows, name=""):
    """Imports the rows. Returns the exit code, the stops of the rows that failed, and the weights that are missing."""
    status, report = office.import_table(name or book, office.table_of(book, rows), ANSWERS)
    stops = [stop for row in report["differing"] for stop in row["stops"]]
    return status, sorted(stops), [entry["carats"] for entry in report["missing"]]


def cancelled_and_typed_again(office):
    for book, prefix in (EXPORTS, "IN"), (ARRIVALS, "AO"):
        rows = [certificate(f"{prefix}-000000{number}", day(3, 3), number * 10000) for number in (1, 2)]
        assert outcome(office, book, rows) == (0, [], [])
        rows[1].is_cancelled = True
        rows.append(certificate(f"{prefix}-0000020", day(3, 3), 20000))
        assert outcome(office, book, rows) == (6, ["possible_edit", "withdrawn"], []), book
        assert len(office.entries(book)) == 2, book


def faulty_row_is_not_missing(office):
    first, second = (certificate(f"IN-000000{number}", day(3, 3), number * 10000) for number in (1, 2))
    assert outcome(office, EXPORTS, [first, second, second]) == (6, [], [])


def row_counts_once(office):
    """The shipment decides how a row with two events counts."""
    for shipped, wanted in (None, (1, 1, 0, 0)), (day(3, 4), (1, 1, 0, 0)), (day(3, 5), (0, 0, 0, 1)):
        table = office.table_of(EXPORTS, [certificate("IN-0000030", shipped, 3131)])
        _, report = office.import_table(EXPORTS, table, ANSWERS)
        assert tuple(report[key] for key in ("accepted", "new", "on_ledger", "refused")) == wanted, report


def last_row_of_a_new_month(office):
    january = [write_off("1", day(1, 3), 1117), write_off("2", day(1, 28), 2219)]
    assert outcome(office, WRITE_OFFS, [*january, write_off("3", day(2, 10), 3323)]) == (0, [], [])
    assert outcome(office, WRITE_OFFS, [*january, write_off("3", day(2, 10), 0)]) == (0, [], ["33.23"])
    assert outcome(office, WRITE_OFFS, january) == (0, [], []), "a month's own file does not cover the next month"
    growing = [*january, write_off("3", day(2, 10), 3323)]
    assert outcome(office, WRITE_OFFS, [*growing, write_off("4", day(3, 3), 4429)]) == (0, [], [])
    assert outcome(office, WRITE_OFFS, growing) == (0, [], ["44.29"])


def first_month_end_of_a_workbook(office):
    """A workbook that is still in use may have lost its newest row, however few days it spans."""
    rows = [write_off(f"Y{at}", when, 9901 + at, TRADERS[2]) for at, when in enumerate([day(2, 24), day(3, 1)])]
    assert outcome(office, WRITE_OFFS, rows)[:2] == (0, [])
    assert "99.02" in outcome(office, WRITE_OFFS, rows[:1])[2]
    rows[1].content = rows[1].content._replace(day=day(2, 27), centicarats=9920)
    assert outcome(office, WRITE_OFFS, rows)[:2] == (6, ["possible_edit"])


def edited_weight_is_one_difference(office):
    for centicarats in 3737, 3773:
        table = office.table_of(EXPORTS, [certificate("IN-0000040", day(3, 4), centicarats)])
        _, report = office.import_table(EXPORTS, table, ANSWERS)
        assert "entered_late" not in str(report), report
    [row] = report["differing"]
    assert "in carats (row: 37.73; ledger: 37.37)." in row["message"], row


def second_file_of_a_company(office):
    trader = TRADERS[1]
    rows = [write_off("11", day(3, 4), 5531, trader), write_off("12", day(3, 5), 6637, trader)]
    before = len(office.entries(WRITE_OFFS))
    assert outcome(office, WRITE_OFFS, rows)[:2] == (0, [])
    equal = [Row(row.content, f"W-{row.reference}") for row in rows]
    assert outcome(office, WRITE_OFFS, equal, "other") == (0, [], [])
    assert outcome(office, WRITE_OFFS, [*rows, write_off("13", day(3, 6), 7741, trader)])[:2] == (0, [])
    assert len(office.entries(WRITE_OFFS)) == before + 5


def cancelled_twin(office):
    rows = [write_off(reference, day(3, 6), 8843, TRADERS[2]) for reference in ("21", "22")]
    before = office.entries(WRITE_OFFS)
    assert outcome(office, WRITE_OFFS, rows[:1])[:2] == (0, [])
    [first] = office.entries(WRITE_OFFS).keys() - before.keys()
    assert outcome(office, WRITE_OFFS, rows)[:2] == (0, [])
    office.correct("correct", "write-off", first)
    rows[1].is_cancelled = True
    for reference in "21", "23":
        rows[0].reference = reference
        assert outcome(office, WRITE_OFFS, rows)[:2] == (0, []), reference
    assert len(office.entries(WRITE_OFFS)) == len(before) + 1


def edits(office, _):
    office.change_computer()
    office.begin_day(TODAY)
    cancelled_and_typed_again(office)
    faulty_row_is_not_missing(office)
    row_counts_once(office)
    last_row_of_a_new_month(office)
    second_file_of_a_company(office)
    cancelled_twin(office)
    first_month_end_of_a_workbook(office)
    edited_weight_is_one_difference(office)
    assert not (refusals := office.new_refusals()), refusals
