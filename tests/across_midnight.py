#!/usr/bin/python3
"""Runs ctest so that neither midnight nor the machine's time zone can fail a test.

    across_midnight.py ctest --verbose [OPTION...]

Tests with real nodes compare their own date with the ledger's, so they must run within one day. All tests run in UTC.
A test that fails after the date has changed under it runs once more at the end, and only that result counts. No other
failure is repeated.

The output is ctest's, with each test's lines held back until it ends. The lines of a discarded attempt start with
"discarded: ".
"""

import io
import os
import re
import signal
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Callable

DAY_SECONDS = 86_400
CTEST_TESTS_FAILED = 8  # ctest's exit status after a complete run with failures
OUTPUT = re.compile(r"(?P<number>\d+): ")
RESULT = re.compile(r" *\d+/\d+ Test +#(?P<number>\d+): (?P<name>\S+) (?P<outcome>.*?)(?P<seconds>[\d.]+) sec$")
NO_FAILURE = re.compile(r"Passed|Skipped|Disabled")
# The time that a result may take to get here from the test's end. The test may have started that much earlier.
RESULT_DELAY_SECONDS_MAX = 5


def run(command: list[str], now: Callable[[], float] = time.time, may_repeat: bool = True) -> int:
    """Runs the ctest `command`, and returns its exit status. `now` returns the Unix time in seconds."""
    held: dict[str, list[str]] = defaultdict(list)
    repeated: list[str] = []
    has_other_failure = False
    environment = {**os.environ, "TZ": "UTC"}
    with subprocess.Popen(
        command, stdout=subprocess.PIPE, env=environment, encoding="utf-8", errors="replace"
    ) as ctest:
        assert isinstance(ctest.stdout, io.TextIOWrapper)
        ctest.stdout.reconfigure(newline="\n")  # A carriage return in a test's output does not start a line.
        try:
            for line in ctest.stdout:
                if output := OUTPUT.match(line):
                    held[output["number"]].append(line)
                    continue
                result = RESULT.match(line)
                lines = [*held.pop(result["number"], []), line] if result else [line]
                if result and not NO_FAILURE.search(result["outcome"]):
                    if may_repeat and now() % DAY_SECONDS <= float(result["seconds"]) + RESULT_DELAY_SECONDS_MAX:
                        repeated.append(result["name"])
                        lines = [f"discarded: {each}" for each in lines]
                    else:
                        has_other_failure = True
                print("".join(lines), end="", flush=True)
        finally:
            # After Ctrl-C, the log shows how far the running tests got.
            for lines in held.values():
                sys.stdout.writelines(lines)
    if not repeated or ctest.returncode != CTEST_TESTS_FAILED:
        return ctest.returncode
    print("Repeating the tests that failed across midnight:", *repeated, flush=True)
    status = run([*command, "-R", f"^({'|'.join(map(re.escape, repeated))})$"], may_repeat=False)
    return ctest.returncode if has_other_failure else status


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    try:
        sys.exit(run(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(128 + signal.SIGINT)
