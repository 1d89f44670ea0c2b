"""Shows that the comparison notices each kind of broken promise, and allows what releases may change."""

import copy
import pathlib
import sys
import tempfile
import unittest
from typing import Any

sys.dont_write_bytecode = True
import answers
import comparison
import recording

REQUEST = "kimberlite query stock"
ANSWER = {
    "exit": 0,
    "body": {
        "columns": ["lot", "carats"],
        "rows": [{"lot": "A", "carats": "1.00"}, {"lot": "B", "carats": "2.00"}],
        "more": False,
        "note": "These lots are still in stock.",
    },
}


class Promises(unittest.TestCase):
    def setUp(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder) / "recording.json"
            recording.write(file, {REQUEST: comparison.promised_part(ANSWER, comparison.Variation())})
            self.recorded = recording.read(file)
        self.answer: dict[str, Any] = copy.deepcopy(ANSWER)
        self.body = self.answer["body"]

    def problems(self, *corrections: dict[str, Any]) -> str:
        return "\n".join(comparison.broken_promises(self.recorded, {REQUEST: self.answer}, list(corrections)))

    def test_new_keys_columns_and_wording_pass(self) -> None:
        self.body.update(height=3, note="Reworded")
        self.body["columns"].append("origin")
        self.body["rows"][0]["origin"] = "BW"
        self.assertEqual(self.problems(), "")

    def test_removing_a_wrong_row_still_compares_the_others(self) -> None:
        removal = {"request": REQUEST, "path": "/body/rows/0", "removed": True, "reason": "It was wrong."}
        self.assertIn("entries instead of", self.problems(removal))
        self.assertIn("Delete its exception", self.problems({**removal, "path": "/body/rows/9"}))
        self.recorded[REQUEST]["body"]["rows"].insert(0, {"wrong": 1})
        self.assertEqual(self.problems(removal), "")
        self.body["rows"][0] = {}
        self.assertIn("is missing", self.problems(removal))

    def test_adding_a_row_still_compares_the_others(self) -> None:
        addition = {"request": REQUEST, "path": "/body/rows/2", "added": True, "reason": "It was missing."}
        self.assertIn("Delete its exception", self.problems(addition))
        self.body["rows"].append({"new": 1})
        self.assertEqual(self.problems(addition), "")
        self.body["rows"][0] = {}
        self.assertIn("is missing", self.problems(addition))

    def test_removed_key_fails_even_for_prose(self) -> None:
        del self.body["note"]
        self.assertIn("/body/note is missing", self.problems())

    def test_removed_column_fails(self) -> None:
        self.body["columns"].remove("carats")
        self.assertIn("/body/columns/carats is missing", self.problems())

    def test_changed_row_fails(self) -> None:
        self.body["rows"][1]["carats"] = "2.01"
        self.assertIn('/body/rows/1/carats is "2.01" instead of "2.00"', self.problems())

    def test_value_in_a_null_cell_fails(self) -> None:
        empty = answers.parsed('{"columns": ["usd"], "rows": [{}]}')
        filled = answers.parsed('{"columns": ["usd"], "rows": [{"usd": 0}]}')
        self.assertEqual(list(comparison.differences(empty, filled)), [("/rows/0/usd", "is 0 instead of null")])

    def test_added_removed_and_reordered_rows_fail(self) -> None:
        first, second = self.body["rows"]
        for rows in ([first, second, second], [first], [second, first]):
            self.body["rows"] = rows
            self.assertIn("/body/rows", self.problems())

    def test_changed_exit_code_fails(self) -> None:
        self.answer["exit"] = 2
        self.assertIn("/exit is 2 instead of 0", self.problems())

    def test_changed_type_fails(self) -> None:
        self.body.update(more=0, note=None)
        self.assertIn("/body/more is 0 instead of false", self.problems())
        self.assertIn("/body/note is null", self.problems())

    def test_exception_covers_only_its_request_and_path(self) -> None:
        correction = {"request": REQUEST, "path": "/body/rows/*/carats", "reason": "Counted twice."}
        self.body["rows"][1]["carats"] = "1.00"
        self.assertEqual(self.problems(correction), "")
        self.assertIn("/body/rows/1/carats is", self.problems(correction | {"request": "kimberlite today"}))
        self.answer["exit"] = 2
        self.assertIn("/exit", self.problems(correction))

    def test_exception_without_reason_fails(self) -> None:
        self.answer["exit"] = 2
        self.assertIn("has no reason", self.problems({"request": REQUEST, "path": "/exit"}))

    def test_stale_exception_fails(self) -> None:
        self.assertIn("Delete its exception", self.problems({"request": REQUEST, "path": "/exit", "reason": "Wrong."}))


class Names(unittest.TestCase):
    def test_catalogue_may_only_grow(self) -> None:
        short = answers.by_name([{"reason": "B"}])
        long = answers.by_name([{"reason": "A"}, {"reason": "B"}])
        self.assertEqual(list(comparison.differences(short, long)), [])
        self.assertEqual(list(comparison.differences(long, short)), [("/A", "is missing")])

    def test_renamed_option_needs_an_alias(self) -> None:
        script = "'') commands='ship' options='--json' ;;\n'ship') commands='' options='{} --json' ;;"
        recorded = answers.client_options(script.format("--body"), [])
        for aliases, count in (([], 1), ([{"alias": "--body", "name": "--office"}], 0)):
            renamed = answers.client_options(script.format("--office"), aliases)
            self.assertEqual(len(list(comparison.differences(recorded, renamed))), count)


class Coverage(unittest.TestCase):
    REQUESTS = ["kimberlite keys new a.key", "GET /v1/epoch/1", "GET /v1/stock_totals?limit=1"]

    def test_recorded_and_excused_interfaces_pass(self) -> None:
        documented = {"kimberlite keys new", "GET /v1/epoch/{epoch}", "GET /v1/stock_totals", "kimberlite console"}
        self.assertEqual(comparison.coverage_gaps(documented, self.REQUESTS, {"kimberlite console": "Endless."}), [])

    def test_unrecorded_interface_needs_a_reason(self) -> None:
        for interface in ("kimberlite key", "GET /v1/stock", "POST /v1/stock_totals"):
            for unrecorded in ({}, {interface: ""}):
                self.assertIn("is not recorded", comparison.coverage_gaps({interface}, self.REQUESTS, unrecorded)[0])

    def test_stale_reason_fails(self) -> None:
        unrecorded = {"kimberlite keys new": "Random.", "kimberlite gone": "Slow."}
        self.assertEqual(len(comparison.coverage_gaps({"kimberlite keys new"}, self.REQUESTS, unrecorded)), 2)


if __name__ == "__main__":
    unittest.main()
