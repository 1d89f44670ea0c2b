"""Tests the limit on new functions with the real linters. `.ci/run scripts` runs it, because only CI installs them."""

import json
import sys
import unittest

from long_functions import BODY_LINES_MAX
from new_code import BASELINE
from repository_case import RepositoryCase

LINTER = "clang-tidy-22"
# The limit of .clang-tidy, which applies to old functions too.
ANY_CPP_FUNCTION_LINES_MAX = 90
SOURCES = ("node/a.cc", "tests/a_test.cc", "node/a.ts", "deploy/a.py")


def function(path: str, name: str, lines: int) -> str:
    if path.endswith(".py"):
        return f"def {name}(count):\n" + "    count += 1\n" * lines
    head = f"function {name}(count: number)" if path.endswith(".ts") else f"void {name}(int& count)"
    return head + " {\n" + "  ++count;\n" * lines + "}\n"


class LongFunctions(RepositoryCase):
    def setUp(self) -> None:
        super().setUp()
        self.copy_from_project("tests/lint", ".clang-tidy", ".gitignore")
        for path in SOURCES:
            self.append(path, function(path, "old", BODY_LINES_MAX + 1))
        self.commit_as_baseline(BASELINE)
        (self.root / "build/tidy").mkdir(parents=True)

    def lint(self, path: str, status: int = 0) -> str:
        if not path.endswith(".cc"):
            return self.output_of(sys.executable, "tests/lint/long_functions.py", path, status=status)
        commands = [{"file": str(self.root / path), "command": "c++ -std=c++23 -o a.o"}]
        (self.root / "build/tidy/compile_commands.json").write_text(json.dumps(commands))
        return self.output_of(sys.executable, "tests/lint/tidy", LINTER, "--all", status=status)

    def test_only_a_new_function_above_the_limit_fails(self) -> None:
        for path in SOURCES:
            with self.subTest(path):
                self.append(path, function(path, "fits", BODY_LINES_MAX))
                self.lint(path)
                line = (self.root / path).read_text().count("\n") + 1
                self.append(path, function(path, "too_long", BODY_LINES_MAX + 1))
                findings = self.lint(path, status=1)
                self.assertIn(f"{path}:{line}: error: this new function has {BODY_LINES_MAX + 1} lines", findings)
                self.assertEqual(findings.count("error:"), 1)

    def test_an_old_function_may_be_edited_and_moved(self) -> None:
        self.git("rm", "node/a.cc")
        self.append("cli/b.cc", function("cli/b.cc", "old", BODY_LINES_MAX + 2))
        self.lint("cli/b.cc")

    def test_the_name_of_a_function_in_another_file_excuses_nothing(self) -> None:
        self.append("cli/b.cc", function("cli/b.cc", "old", BODY_LINES_MAX + 1))
        self.assertIn("this new function", self.lint("cli/b.cc", status=1))

    def test_an_old_function_cannot_grow_without_limit(self) -> None:
        (self.root / "node/a.cc").write_text(function("node/a.cc", "old", ANY_CPP_FUNCTION_LINES_MAX + 1))
        self.assertIn("readability-function-size", self.lint("node/a.cc", status=1))

    def test_the_other_checks_still_fail(self) -> None:
        self.append("node/a.cc", function("node/a.cc", "BadName", 1))
        findings = self.lint("node/a.cc", status=1)
        self.assertIn("readability-identifier-naming", findings)
        self.assertNotIn("'old'", findings)


if __name__ == "__main__":
    unittest.main()
