"""Decides whether a quick run may skip a slow check, because nothing that the check exercises has changed.

    python3 .ci/unaffected.py CHECK    prints the reason and exits with 0 if it may, and exits with 1 otherwise

baseline.txt names a commit that passed `.ci/run`. The linters have their own baseline, which may move as soon as they
alone have passed. The lists name what a check does not exercise, so any file that they overlook makes the check run.
"""

import fnmatch
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/lint"))
import new_code  # noqa: E402

BASELINE = ".ci/baseline.txt"
# In these patterns, * also matches slashes. A build file can change the flags of any target, so it affects every check.
BUILD_FILES = ("*CMakeLists.txt", "*.cmake")
UNRELATED_TO_CPP = (
    BASELINE,
    new_code.BASELINE,
    "*.md",
    "deploy/manual/*",
    "deploy/package/changelog",
    "node/console/*.css",
    "node/console/*.ts",
    "node/console/words/*.json",
    "tests/browser/*.mjs",
)
# Chaos and bounds run the daemon and the client, so all of the product's C++ affects them.
UNRELATED_TO_DAEMONS = (*UNRELATED_TO_CPP, "tests/fuzz/*", "tests/manual/*", "tests/package/*", "tests/unit/*_test.cc")
# The layering rules keep consensus from depending on these modules.
UNRELATED_TO_CONSENSUS = (*UNRELATED_TO_DAEMONS, "cli/*", "node/*", "storage/*", "tests/cluster/*", "tests/unit/*")
UNRELATED = {
    "bounds": UNRELATED_TO_DAEMONS,
    "chaos": UNRELATED_TO_DAEMONS,
    "lint": UNRELATED_TO_CPP,
    "model": (*UNRELATED_TO_CONSENSUS, "proto/*", "tests/*"),
    "twins": UNRELATED_TO_CONSENSUS,
}


def matches(path: str, patterns: tuple[str, ...]) -> bool:
    return any(fnmatch.fnmatchcase(path, pattern) for pattern in patterns)


def main(check: str) -> int:
    baseline_file = new_code.BASELINE if check == "lint" else BASELINE
    changed = new_code.changed_files(new_code.ROOT, baseline_file)
    if changed is None or any(matches(path, BUILD_FILES) or not matches(path, UNRELATED[check]) for path in changed):
        return 1
    print(f"skipped: {check}: nothing that it exercises has changed since the commit in {baseline_file}")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 and sys.argv[1] in UNRELATED else __doc__)
