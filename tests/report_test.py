"""Tests report.awk on the output of real ctest runs, with real `node --test` runs in them."""
import pathlib
import subprocess
import tempfile
import unittest

REPORT = pathlib.Path(__file__).with_name("report.awk")
NODE_TESTS = """
import {test} from 'node:test';
for (let i = 0; i < 50; i++) test(`fine ${i}`, () => {});
test('left out', {skip: 'no library'}, () => {});
"""
GOOGLETEST_START = """[==========] Running 3 tests from 1 test suite.
[----------] 3 tests from Suite
[ RUN      ] Suite.Fine
log line of a fine case
[       OK ] Suite.Fine (1 ms)
[ RUN      ] Suite.Second
"""


def report(**scripts):
    """Runs each shell script as a test of ctest. Returns the exit status and the lines of the report."""
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        tests = ""
        for test, script in scripts.items():
            (folder / test).write_text(script)
            tests += f"add_test({test} sh {test})\nset_tests_properties({test} PROPERTIES SKIP_RETURN_CODE 77)\n"
        (folder / "CTestTestfile.cmake").write_text(tests)
        output = subprocess.run(["ctest", "--verbose", "-j2"], cwd=folder, capture_output=True, check=False).stdout
    done = subprocess.run(["awk", "-f", REPORT], input=output, capture_output=True, check=False)
    return done.returncode, done.stdout.decode().splitlines()


def printing(text, status=0):
    return f"cat <<'END'\n{text}END\nexit {status}\n"


def node_test(source):
    return f"cat >x.test.mjs <<'END'\n{source}END\nnode --test --test-reporter=tap x.test.mjs\n"


class ReportTest(unittest.TestCase):
    def assert_shows(self, lines, shown, hidden, last):
        text = "\n".join(lines)
        for part in shown:
            self.assertIn(part, text)
        for part in hidden:
            self.assertNotIn(part, text)
        self.assertEqual(lines[-1], last, text)

    def test_passing_programs_print_only_the_totals(self):
        status, lines = report(one="echo chatter", two="true")
        self.assertEqual(status, 0)
        self.assert_shows(lines, [], ["chatter"], "tests: 2 passed, 0 failed, 0 skipped")

    def test_a_failed_script_is_printed_whole(self):
        _, lines = report(good="echo chatter", bad="echo first; echo second; false")
        self.assert_shows(lines, ["bad", "first\nsecond"], ["chatter"], "tests: 1 passed, 1 failed, 0 skipped")

    def test_a_failed_browser_test_is_printed_without_the_passing_ones(self):
        _, lines = report(browser=node_test(NODE_TESTS + "test('broken', () => { throw new Error('the cause'); });\n"))
        self.assert_shows(lines, ["broken", "the cause"], ["fine"], "tests: 50 passed, 1 failed, 1 skipped")
        self.assertLess(len(lines), 40)

    def test_a_failed_googletest_case_is_printed_without_the_passing_ones(self):
        rest = (
            "the cause\n[  FAILED  ] Suite.Second (1 ms)\n[ RUN      ] Suite.Third\n[  SKIPPED ] Suite.Third (0 ms)\n"
        )
        _, lines = report(unit=printing(GOOGLETEST_START + rest, 1))
        self.assert_shows(
            lines,
            ["Suite.Second", "the cause", "skipped: Suite.Third"],
            ["Fine", "fine"],
            "tests: 1 passed, 1 failed, 1 skipped",
        )

    def test_a_crash_names_its_case_and_counts_the_cases_after_it(self):
        _, lines = report(unit=printing(GOOGLETEST_START + "assertion failed\n", 134))
        self.assert_shows(
            lines, ["Suite.Second", "assertion failed"], ["Fine"], "tests: 1 passed, 1 failed, 0 skipped, 1 not run"
        )

    def test_a_program_that_fails_after_its_cases_counts_as_failed(self):
        _, lines = report(browser=node_test(NODE_TESTS) + "echo cleanup failed; false\n")
        self.assert_shows(lines, ["cleanup failed"], ["fine"], "tests: 50 passed, 1 failed, 1 skipped")

    def test_every_kind_of_skip_is_named_and_counted(self):
        _, lines = report(browser=node_test(NODE_TESTS), whole="exit 77", part="echo 'skipped: Java: no JDK'")
        self.assert_shows(
            lines,
            ["skipped: left out: no library", "skipped: whole", "skipped: Java: no JDK"],
            ["fine"],
            "tests: 51 passed, 0 failed, 3 skipped",
        )

    def test_a_run_without_tests_fails(self):
        self.assertEqual(report(), (1, ["tests: 0 passed, 0 failed, 0 skipped"]))


if __name__ == "__main__":
    unittest.main()
