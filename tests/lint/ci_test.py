"""Tests which steps .ci/run runs, records and skips. Stand-ins replace the steps' work, which is not covered."""

import re
import shutil
import sys
import unittest

from new_code import BASELINE as LINT_BASELINE
from repository_case import RepositoryCase

BASELINE = ".ci/baseline.txt"
CHECKS = {"bounds", "chaos", "lint", "model", "twins"}
# Each stand-in notes its call, and runs the commands in the variable of its own name. The step tests stays real.
STAND_INS = """
for name in $(compgen -A function | grep -E '^(step_|prepare_|install_npm)' | grep -vx step_tests); do
  eval "$name() { echo $name >>build/calls; eval \\"\\${$name:-}\\"; }"
done
sleep() { command sleep 0.02; }
"""
TESTS_RUN = """#!/bin/sh
echo tests/run "$@" >>build/calls
echo "1/1 Test #1: example ....   Passed    0.01 sec" >build/release-tests.log
"""


class CiCase(RepositoryCase):
    def setUp(self) -> None:
        super().setUp()
        self.copy_from_project(".ci", ".gitignore", "deploy/lib", "tests/lint", "tests/report.awk")
        self.append(".ci/steps/tests.sh", STAND_INS)
        self.append("tests/run", TESTS_RUN)
        (self.root / "tests/run").chmod(0o755)
        self.append("consensus/a.cc")
        self.commit_as_baseline(BASELINE, LINT_BASELINE)
        (self.root / "build").mkdir()

    def ci(self, arguments: str, status: int = 0, **variables: str) -> str:
        (self.root / "build/calls").write_text("")
        return self.output_of(".ci/run", *arguments.split(), status=status, **variables)

    def calls(self) -> list[str]:
        return (self.root / "build/calls").read_text().splitlines()

    def undo_changes(self) -> None:
        self.git("reset", "--hard")
        self.git("clean", "-fd")


class Records(CiCase):
    def missing(self) -> list[str]:
        return re.findall(r"have not passed on this tree: (.*)", self.ci("release", status=1))[0].split()

    def test_a_full_run_resumes_and_then_allows_the_release(self) -> None:
        self.ci("full", status=1, step_fuzz="false")
        self.assertEqual(self.missing(), ["fuzz", "tsan"])
        self.ci("full")
        self.assertCountEqual(self.calls(), ["step_packages", "step_fuzz", "prepare_tsan", "step_tsan"])
        self.ci("release")
        self.assertEqual(self.calls(), ["step_release"])
        self.append("untracked.cc")
        self.assertIn("uncommitted changes", self.ci("release", status=1))

    def test_a_record_belongs_to_the_content(self) -> None:
        self.ci("full format", step_format='[ "$KIMBERLITE_FULL" = 1 ]')
        self.git("commit", "--amend", "--message=Reword")
        self.assertNotIn("format", self.missing())
        self.append("README.md")
        self.commit()
        self.assertIn("format", self.missing())

    def test_only_the_steps_that_read_documents_are_repeated_for_them(self) -> None:
        self.ci("full")
        for name in ("README.md", "deploy/manual/pictures/a.png", BASELINE, LINT_BASELINE):
            self.append(name)
        self.commit()
        repeated = "packages format scripts package tests quickstart artifacts reproducible debian13"
        self.assertEqual(self.missing(), repeated.split())
        for name in ("consensus/a.cc", "deploy/manual/generate", "tests/data/baseline.txt", "a.md.in"):
            self.ci("full asan")
            self.assertNotIn("asan", self.missing())
            self.append(name)
            self.commit()
            self.assertIn("asan", self.missing(), name)

    def test_kept_passes_outlast_the_machine(self) -> None:
        self.ci("full", status=1, step_fuzz="false")
        self.ci("keep")
        self.assertIn("no new pass", self.ci("keep"))
        shutil.rmtree(self.root / "build/passed")
        self.assertEqual(self.missing(), ["fuzz", "tsan"])
        self.ci("full format", status=1, step_format="false")
        self.assertEqual(self.missing(), ["format", "fuzz", "tsan"])
        self.append("consensus/a.cc")
        self.assertIn("uncommitted changes", self.ci("keep", status=1))
        self.commit()
        self.assertIn("asan", self.missing())

    def test_a_quick_or_narrowed_step_does_not_count(self) -> None:
        self.ci("format")
        self.assertIn("records no step", self.ci("full format", GTEST_FILTER="One.*"))
        self.assertIn("format", self.missing())

    def test_a_step_on_a_dirty_tree_does_not_count(self) -> None:
        for name in ("consensus/a.cc", "untracked.cc"):
            self.append(name)
            self.assertIn("records no step", self.ci("full format"))
            self.undo_changes()
            self.assertIn("format", self.missing())

    def test_a_step_does_not_count_after_an_edit_even_if_that_was_undone(self) -> None:
        for edit in ("touch untracked.cc", "rm consensus/a.cc", "echo >>consensus/a.cc; git checkout consensus"):
            self.assertIn("changed during the run", self.ci("full format", status=1, step_format=edit))
            self.undo_changes()
            self.assertIn("format", self.missing())

    def test_a_failure_cancels_an_earlier_pass(self) -> None:
        self.ci("full format")
        self.ci("full format", status=1, step_format="false; true")
        self.assertIn("format", self.missing())

    def test_any_failed_command_in_the_background_fails_the_step(self) -> None:
        self.assertIn("the cause", self.ci("full tidy", status=1, prepare_tidy="echo the cause; false; true"))
        self.assertIn("tidy", self.missing())

    def test_an_unknown_step_is_refused(self) -> None:
        self.assertIn('there is no step "asna"', self.ci("full format asna", status=1))
        self.assertEqual(self.calls(), [])


class Skipping(CiCase):
    def assert_runs(self, expected: set[str]) -> None:
        for check in CHECKS:
            output = self.output_of(sys.executable, ".ci/unaffected.py", check, status=int(check in expected))
            self.assertRegex(output, r"\A\Z" if check in expected else f"^skipped: {check}: ")

    def test_a_change_runs_the_checks_that_exercise_it(self) -> None:
        for name, expected in {
            "node/console/pages/a.ts": set(),
            "tests/unit/net/raw_peer.cc": {"bounds", "chaos", "lint"},
            "proto/base/a.h": CHECKS - {"model"},
            "consensus/model/simplex.pml": CHECKS,
            "node/CMakeLists.txt": CHECKS,
            "unforeseen": CHECKS,
        }.items():
            with self.subTest(name):
                self.undo_changes()
                self.append(name)
                self.assert_runs(expected)

    def test_a_moved_file_counts_under_its_old_name(self) -> None:
        self.git("mv", "consensus/a.cc", "a.md")
        self.assert_runs(CHECKS)

    def test_moving_the_linters_baseline_skips_no_test(self) -> None:
        self.append("consensus/a.cc")
        self.commit_as_baseline(LINT_BASELINE)
        self.assert_runs(CHECKS - {"lint"})

    def test_everything_runs_without_the_history(self) -> None:
        for name in (BASELINE, LINT_BASELINE):
            (self.root / name).write_text("1" * 40)
        self.assert_runs(CHECKS)

    def test_a_quick_run_names_what_it_skips_and_totals_both_parts(self) -> None:
        self.append("node/ledger/a.cc")
        lines = self.ci("").splitlines()
        runs = [call for call in self.calls() if call.startswith("tests/run")]
        self.assertEqual(runs, ["tests/run", "tests/run --rest -E ^(twins)[.]"])
        self.assertIn("skipped: twins: ", lines[-2])
        self.assertEqual(lines[-1], "tests: 2 passed, 0 failed, 0 skipped")

    def test_a_full_run_skips_nothing(self) -> None:
        self.ci("full tests")
        self.assertEqual(self.calls()[-2:], ["tests/run", "tests/run --rest"])


if __name__ == "__main__":
    unittest.main()
