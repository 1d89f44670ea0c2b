"""Tests across_midnight.py with the real ctest and report.awk, and a clock that the test sets."""

import contextlib
import io
import subprocess
import tempfile
import unittest
from pathlib import Path

import across_midnight

MIDNIGHT = 20_000 * across_midnight.DAY_SECONDS
NOON = MIDNIGHT + across_midnight.DAY_SECONDS // 2
FAILS_ONCE = "echo TAP version 13; if mkdir tried; then echo not ok 1; exit 1; fi; echo ok 1"


class AcrossMidnightTest(unittest.TestCase):
    def check(self, scripts: list[str], failure_times: list[int], succeeds: bool, totals: str) -> None:
        """Runs each script as a test. The clock gives the next of `failure_times` at each failure."""
        with tempfile.TemporaryDirectory() as folder, contextlib.redirect_stdout(io.StringIO()) as output:
            tests = (f"add_test(some.test-{at} sh -c [[{script}]])\n" for at, script in enumerate(scripts))
            Path(folder, "CTestTestfile.cmake").write_text("".join(tests), encoding="utf-8")
            command = ["ctest", "--verbose", "--test-dir", folder, "-j", "1", "-R", "some"]
            status = across_midnight.run(command, lambda: failure_times.pop(0))
        report = ["awk", "-f", str(Path(__file__).with_name("report.awk"))]
        self.assertIn(totals, subprocess.check_output(report, input=output.getvalue(), text=True))
        self.assertEqual(status == 0, succeeds)

    def test_counts_only_the_repetition_of_a_failure_across_midnight(self) -> None:
        self.check(["true", FAILS_ONCE], [MIDNIGHT], True, "2 passed, 0 failed")

    def test_does_not_repeat_a_failure_within_one_day(self) -> None:
        for time in (MIDNIGHT - 1, NOON):
            self.check([FAILS_ONCE], [time], False, "0 passed, 1 failed")

    def test_repeats_only_once(self) -> None:
        self.check(["false"], [MIDNIGHT], False, "0 passed, 1 failed")

    def test_keeps_another_failure_after_a_successful_repetition(self) -> None:
        self.check([FAILS_ONCE, "false"], [MIDNIGHT, NOON], False, "1 passed, 1 failed")

    def test_runs_the_tests_in_utc(self) -> None:
        self.check(['test "$TZ" = UTC'], [NOON], True, "1 passed, 0 failed")


if __name__ == "__main__":
    unittest.main()
