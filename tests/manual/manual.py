#!/usr/bin/env python3
"""Runs the commands of a manual page as written, and compares their output with the page.

    manual.py run PAGE BUILD              runs every step in an empty folder, with the programs of BUILD
    manual.py show PAGE BUILD             the same, but prints each step's output and continues after a mismatch
    manual.py commands PAGE HEADING N     prints the commands of the Nth step under a heading
    manual.py check PAGE HEADING N        compares standard input with the expected output of that step
    manual.py steps PAGE                  lists the steps that a test must run, as HEADING, a tab and N

A step is a fenced `sh` block. A `text` block that follows it, before the next step or heading, is its expected output.
The expected lines must appear in the actual output in the same order, and other lines may come between them. The
comparison ignores spacing, dates, times, hashes, absolute paths and whole numbers that stand alone. It compares
decimals and identifiers exactly. In the expected output, "..." matches any text within a line.

A comment on the line before a step changes how it is run:

    <!-- test: background -->      the step keeps running, as in a second terminal
    <!-- test: exit 4 -->          the step must end with this exit status
    <!-- test: retry -->           the step is safe to repeat, and is repeated until its output matches
    <!-- test: skip, REASON -->    no test can run the step

This comment stands alone, where a page tells its reader to start a sandbox:

    <!-- test: sandbox OPTIONS --> the tutorial's steps that start a sandbox run here, with these options, if any

The tutorial's sandbox takes the default ports. On other pages, commands that create a network get --base-port with
reserved ports, so that all pages can run at the same time.
"""

import dataclasses
import functools
import os
import re
import signal
import subprocess
import sys
import tempfile
import time

# Only a failing step reaches these limits, so they allow for a busy machine.
STEP_SECONDS_MAX = 300
RETRY_SECONDS_MAX = 90
DIRECTIVE = re.compile(r"<!-- test: (background|retry|exit \d+|skip, .+) -->")
SANDBOX = re.compile(r"<!-- test: sandbox((?: --[a-z-]+)*) -->")
TUTORIAL = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../deploy/manual/tutorial.md")
SANDBOX_HEADING = "2. Start a test network"
LOCAL_ADDRESS = re.compile(r"127\.0\.0\.1:\d+")
CREATES_NETWORK = re.compile(r"\bkimberlite (?:sandbox start|network create)\b")
VARYING = [
    (re.compile(r"\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z| UTC)?)?"), "<time>"),
    (re.compile(r"\b[0-9a-f]{12,}\b|\b[0-9a-f]{4}(?:[ -][0-9a-f]{4}){3,}\b"), "<hash>"),
    (re.compile(r"(?<![\w.:/>])/[\w.-]+(?:/[\w.-]+)*/(?=[\w.-])"), "<folder>/"),
    (re.compile(r"(?<![\w.-])\d+(?:,\d{3})*(?![\w-]|[.,]\d)"), "<number>"),
    (re.compile(r"\s+"), " "),
]


class Mismatch(Exception):
    pass


@dataclasses.dataclass
class Step:
    heading: str
    line: int
    directive: str
    commands: str
    expected: str = ""


def read_steps(page):
    steps, heading, directive, fence, block, indent, start = [], "", "", None, [], 0, 0
    awaits_output = False
    with open(page, encoding="utf-8") as file:
        for number, line in enumerate(file, 1):
            text = line.strip()
            if fence is not None and text != "```":
                block.append(line[indent:] if text else "\n")
            elif fence is not None:
                if fence == "sh":
                    steps.append(Step(heading, start, directive, "".join(block)))
                    directive, awaits_output = "", True
                elif fence == "text" and awaits_output:
                    steps[-1].expected, awaits_output = "".join(block), False
                fence = None
            elif text.startswith("```"):
                fence, block, indent, start = text[3:], [], line.index("`"), number
            elif line.startswith("#"):
                heading, awaits_output = line.lstrip("#").strip(), False
            elif sandbox := SANDBOX.fullmatch(text):
                steps += sandbox_steps(heading, number, sandbox[1])
                awaits_output = False
            elif text.startswith("<!-- test"):
                found = DIRECTIVE.fullmatch(text)
                if not found:
                    raise Mismatch(f"{page}:{number}: unknown directive: {text}")
                directive = found[1]
    return steps


def sandbox_steps(heading, line, options):
    """Returns the tutorial's two steps that start a sandbox and select it, as if they were at this place of a page."""
    start, select = (step for step in read_steps(TUTORIAL) if step.heading == SANDBOX_HEADING)
    start.commands = f"{start.commands.rstrip()}{options}\n"
    return [dataclasses.replace(step, heading=heading, line=line) for step in (start, select)]


def normalize(line):
    for pattern, placeholder in VARYING:
        line = pattern.sub(placeholder, line)
    return line.strip()


def first_missing_line(expected, actual):
    """Returns the first expected line that the actual output lacks, or None."""
    remaining = iter(map(normalize, actual.splitlines()))
    for line in expected.splitlines():
        parts = [re.escape(normalize(part)) for part in line.split("...")]
        if any(parts) and not any(re.fullmatch(".*".join(parts), candidate) for candidate in remaining):
            return line
    return None


def check_output(step, actual):
    missing = first_missing_line(step.expected, actual)
    if missing is not None:
        raise Mismatch(f"the output lacks this line:\n{missing}\nThe output was:\n{actual}")


class Terminal:
    """Runs steps in one folder. Variables and the working directory carry over from step to step."""

    def __init__(self, folder, build, uses_default_ports):
        self.folder = folder
        self.build = build
        self.uses_default_ports = uses_default_ports
        self.state = os.path.join(folder, "shell-state")
        self.background = []
        self.addresses = {}  # Maps each local address on the page to the one that is actually in use.
        self.environment = {
            **os.environ,
            "no_proxy": "*",
            "PATH": f"{build}/cli:{build}/node:/usr/bin:{os.environ['PATH']}",
        }
        self.environment.pop("KIMBERLITE_HOME", None)
        os.mkdir(os.path.join(folder, "work"))
        with open(self.state, "w", encoding="utf-8") as file:
            file.write(f"cd '{folder}/work'\n")

    @functools.cached_property
    def base_port(self) -> int:
        """The first port of a range that no other test uses until close()."""
        program = f"{self.build}/tests/cluster/reserve_ports"
        process = subprocess.Popen([program], stdout=subprocess.PIPE, start_new_session=True)
        self.background.append(process)
        assert process.stdout
        with process.stdout as output:
            return int(output.readline())

    def start(self, step, output, keeps_state):
        commands = LOCAL_ADDRESS.sub(lambda found: self.addresses.get(found[0], found[0]), step.commands)
        if not self.uses_default_ports:
            commands = CREATES_NETWORK.sub(lambda found: f"{found[0]} --base-port {self.base_port}", commands)
        save = f"""trap '{{ export -p; printf "cd %q\\n" "$PWD"; }} >"{self.state}"' EXIT\n""" if keeps_state else ""
        return subprocess.Popen(
            ["bash", "-c", f"source '{self.state}'\n{save}set -aeo pipefail\n{commands}"],
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )

    def run_in_background(self, step):
        log = os.path.join(self.folder, f"output-{step.line}")
        with open(log, "wb") as output:
            process = self.start(step, output, keeps_state=False)
        self.background.append(process)
        deadline = time.monotonic() + STEP_SECONDS_MAX
        while True:
            with open(log, encoding="utf-8") as file:
                actual = file.read()
            complete = actual and first_missing_line(step.expected, actual) is None
            if complete or process.poll() is not None or time.monotonic() > deadline:
                break
            time.sleep(0.1)
        self.addresses.update(zip(LOCAL_ADDRESS.findall(step.expected), LOCAL_ADDRESS.findall(actual)))
        return actual

    def run(self, step):
        """Returns the step's output. Raises Mismatch if its exit status is unexpected."""
        if step.directive == "background":
            return self.run_in_background(step)
        wanted = int(step.directive.split()[1]) if step.directive.startswith("exit") else 0
        deadline = time.monotonic() + (RETRY_SECONDS_MAX if step.directive == "retry" else 0)
        while True:
            process = self.start(step, subprocess.PIPE, keeps_state=True)
            self.background.append(process)
            actual = process.communicate(timeout=STEP_SECONDS_MAX)[0].decode(errors="replace")
            if process.returncode == wanted and first_missing_line(step.expected, actual) is None:
                return actual
            if time.monotonic() > deadline:
                break
            time.sleep(0.2)
        if process.returncode != wanted:
            raise Mismatch(f"the exit status is {process.returncode} instead of {wanted}. The output was:\n{actual}")
        return actual

    def close(self):
        for process in reversed(self.background):
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGTERM)
                process.wait()


def testable_steps(page):
    return [step for step in read_steps(page) if not step.directive.startswith("skip")]


def run_page(page, build, shows_output=False):
    steps = testable_steps(page)
    if not steps:
        raise Mismatch(f"{page} has no steps")
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        terminal = Terminal(folder, os.path.abspath(build), uses_default_ports=os.path.samefile(page, TUTORIAL))
        try:
            for step in steps:
                try:
                    actual = terminal.run(step)
                    check_output(step, actual)
                    if shows_output:
                        print(f"== line {step.line}\n{step.commands}-- output\n{actual}")
                except Mismatch as problem:
                    message = f"{page}:{step.line}: {problem}\nThe commands were:\n{step.commands}"
                    if not shows_output:
                        raise Mismatch(message) from None
                    print("== MISMATCH", message)
        finally:
            terminal.close()
    print(f"{page}: {len(steps)} steps ran")


def numbered_steps(page):
    """Returns the testable steps by (heading, position under that heading)."""
    numbered = {}
    for step in testable_steps(page):
        numbered[step.heading, 1 + sum(heading == step.heading for heading, _ in numbered)] = step
    return numbered


def main(action, page, *arguments):
    if action in ("run", "show"):
        run_page(page, arguments[0], shows_output=action == "show")
    elif action == "steps":
        for heading, number in numbered_steps(page):
            print(f"{heading}\t{number}")
    else:
        step = numbered_steps(page).get((arguments[0], int(arguments[1])))
        if step is None:
            raise Mismatch(f'{page} has no step {arguments[1]} under "{arguments[0]}"')
        if action == "commands":
            print(step.commands, end="")
        else:
            check_output(step, sys.stdin.read())


if __name__ == "__main__":
    if len(sys.argv) < 3 or sys.argv[1] not in ("run", "show", "commands", "check", "steps"):
        sys.exit(__doc__)
    try:
        main(*sys.argv[1:])
    except Mismatch as failure:
        sys.exit(str(failure))
