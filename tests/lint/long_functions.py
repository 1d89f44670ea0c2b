"""Limits the length of new functions.

    python3 tests/lint/long_functions.py FILE...    checks Python and TypeScript; tests/lint/tidy checks C++

A function is new if the line that names it was written after the commit in baseline.txt. An older function can
therefore be edited or moved to another file, but must meet the limit when that line changes. Without the history,
nothing is new.
"""

import ast
import functools
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from new_code import ROOT, baseline_commit, changed_files

BODY_LINES_MAX = 70
# .clang-tidy has a higher limit for all functions. This alias of its check only warns, and has its own threshold.
TIDY_CHECK = "google-readability-function-size"
TIDY_CONFIG = json.dumps(
    {
        "InheritParentConfig": True,
        "Checks": TIDY_CHECK,
        "WarningsAsErrors": f"-{TIDY_CHECK}",
        # clang-tidy also counts the line of the closing brace.
        "CheckOptions": {f"{TIDY_CHECK}.LineThreshold": BODY_LINES_MAX + 1},
    }
)
# Matches such a warning with its notes, up to the next diagnostic.
TIDY_WARNING = re.compile(rf"^.*: warning: .*\[{TIDY_CHECK}\]\n(?:(?!.*: (?:warning|error): ).*\n)*", re.MULTILINE)
TIDY_NOTE = re.compile(r"^(.+):(\d+):\d+: note: (\d+) lines including whitespace and comments", re.MULTILINE)


class Function(NamedTuple):
    path: str  # From the repository's root.
    line: int  # The number of the line that names the function, from 1.
    body_lines: int  # Including blank lines and comments.


def functions_in_tidy_output(output: str) -> Iterator[Function]:
    """Yields the long functions that clang-tidy has found with TIDY_CONFIG."""
    for file, line, length in TIDY_NOTE.findall(output):
        yield Function(os.path.relpath(os.path.realpath(file), ROOT), int(line), int(length) - 1)


def python_functions(paths: Iterable[str]) -> Iterator[Function]:
    for path in paths:
        for node in ast.walk(ast.parse((ROOT / path).read_text(), path)):
            if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)) and node.end_lineno:
                yield Function(path, node.lineno, node.end_lineno - node.body[0].lineno + 1)


def typescript_functions(paths: set[str]) -> list[Function]:
    if not paths:
        return []
    output = subprocess.check_output(["node", "tests/lint/typescript_functions.mjs", *paths], cwd=ROOT)
    return [Function(*fields) for fields in json.loads(output)]


@functools.cache
def touched_files() -> set[str]:
    return changed_files(ROOT) or set()


def is_new(function: Function) -> bool:
    if function.path not in touched_files():
        return False
    line = (ROOT / function.path).read_text().split("\n")[function.line - 1].strip()
    old_text = subprocess.run(
        ["git", "show", f"{baseline_commit(ROOT)}:{function.path}"], cwd=ROOT, capture_output=True, check=False
    ).stdout.decode()
    return line not in map(str.strip, old_text.split("\n")) and line not in removed_lines()


@functools.cache
def removed_lines() -> set[str]:
    """Returns the lines that any file has lost since the baseline, which include those of moved functions."""
    command = ["git", "diff", "--no-color", "--no-ext-diff", "--no-renames", baseline_commit(ROOT), "--"]
    diff = subprocess.check_output(command, cwd=ROOT, text=True, errors="replace")
    return {line[1:].strip() for line in diff.split("\n") if line.startswith("-")}


def length_findings(functions: Iterable[Function]) -> str:
    """Returns a line for each of the functions that is new and too long. Any thread may call it."""
    return "".join(
        f"{function.path}:{function.line}: error: this new function has {function.body_lines} lines, but the limit is "
        f"{BODY_LINES_MAX}. Split it into functions that each do one job.\n"
        for function in sorted(set(functions))
        if function.body_lines > BODY_LINES_MAX and is_new(function)
    )


def main(paths: list[str]) -> int:
    changed = touched_files().intersection(paths)
    typescript = {path for path in changed if path.endswith(".ts")}
    findings = length_findings([*typescript_functions(typescript), *python_functions(changed - typescript)])
    print(findings, end="")
    return int(bool(findings))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
