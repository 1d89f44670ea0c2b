#!/usr/bin/env python3
"""Checks that a build answers as the earlier releases did, or records the answers of a new release.

    tests/compatibility/compatibility.py newest BUILD           check the newest release's answers
    tests/compatibility/compatibility.py older BUILD            check those of all other releases
    tests/compatibility/compatibility.py record BUILD RELEASE

BUILD is a build folder with both programs, reserve_ports and shifted_clock. README.md says what is compared.
"""

import contextlib
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Iterable, Iterator
from typing import Any

sys.dont_write_bytecode = True
import comparison
import recording
from network import CONFIGURATION, HOST, NODE, PROGRAMS, Network, Request

FOLDER = pathlib.Path(__file__).resolve().parent
REFERENCE = FOLDER / "../../deploy/manual/reference"
# The parts of a recording, in the order in which they run, by the stored home folder in which they start.
PARTS = {"empty": ["history"], "filled": ["tables", "queries", "operations"]}
# The wall clock always starts at the same time, because a node adds a block to an old log, which changes every proof.
# It is far ahead, because a node refuses a clock that is earlier than its release.
WALL_MONTH = "2090-03"
WALL_CLOCKS = {"empty": WALL_MONTH + "-03T09:00:00Z", "filled": WALL_MONTH + "-03T10:00:00Z"}
PARTS_THAT_SIGN = {"history", "operations"}
# The node trusts no address, so that a request without a token is anonymous. A full disk must not refuse documents.
NODE_SETTINGS = "\n[access]\nreaders = []\n\n[documents]\nfree_megabytes_min = 1\n"


def archive_of(release: str) -> pathlib.Path:
    return FOLDER / f"../data/networks/answers-{release}.tgz"


def requests_in(part: str) -> list[str]:
    text = (FOLDER / f"requests/{part}.txt").read_text(encoding="utf-8")
    return [line for line in re.sub(r"\n +", " ", text).splitlines() if line and not line.startswith("#")]


def documented_interfaces(routes: list[str]) -> set[str]:
    """Returns the manual's commands and its routes outside /v1/, and the `routes` of the OpenAPI document."""
    commands = re.findall(r"^Usage: `(kimberlited?(?: [a-z-]+)+)", (REFERENCE / "commands.md").read_text(), re.M)
    endpoints = (REFERENCE / "http.md").read_text().partition("## Endpoints")[2].partition("\n## ")[0]
    paths = re.findall(r"`(/(?!v\d)[^`]+)`", endpoints)
    if not commands or not paths:
        sys.exit("The manual's lists of commands and endpoints were not found. Update documented_interfaces().")
    return {*commands, *routes, *("GET " + path.replace("...", "{rest}") for path in paths)}


@contextlib.contextmanager
def workspace(build: pathlib.Path) -> Iterator[tuple[pathlib.Path, int]]:
    """Yields a temporary folder, and the first port of a range that no other test uses."""
    with subprocess.Popen([build / "tests/cluster/reserve_ports"], stdout=subprocess.PIPE) as holder:
        try:
            assert holder.stdout is not None
            with tempfile.TemporaryDirectory() as folder:
                yield pathlib.Path(folder), int(holder.stdout.readline())
        finally:
            holder.terminate()


@contextlib.contextmanager
def running(build: pathlib.Path, home: pathlib.Path, port: int, now: str) -> Iterator[Network]:
    network = Network(build, home, port, now)
    try:
        network.start()
        yield network
    finally:
        network.stop()


def perform(network: Network, part: str, requests: Iterable[str]) -> dict[str, Any]:
    answers = {}
    for request in requests:
        answers[request] = network.answer(request)
        if part in PARTS_THAT_SIGN:
            network.wait_for_tables()
    return answers


def recorded_releases() -> list[str]:
    """Returns the releases that have a recording, oldest first."""
    names = [folder.name for folder in (FOLDER / "releases").iterdir()]
    return sorted(names, key=lambda name: [int(number) for number in name.split(".")])


def recorded_answers(release: str) -> dict[str, dict[str, Any]]:
    """Returns the release's answers, by part and request."""
    folder = FOLDER / "releases" / release
    return {part: recording.read(folder / f"{part}.json") for parts in PARTS.values() for part in parts}


def replay(build: pathlib.Path, release: str) -> tuple[dict[str, Any], dict[str, Any]]:
    """Returns the release's answers and the build's answers, by request."""
    answers = recorded_answers(release)
    recorded: dict[str, Any] = {}
    actual: dict[str, Any] = {}
    with workspace(build) as (folder, port):
        subprocess.run(["tar", "-xzf", archive_of(release), "--no-same-owner", "-C", folder], check=True)
        for home, parts in PARTS.items():
            with running(build, folder / home, port, WALL_CLOCKS[home]) as network:
                for part in parts:
                    recorded |= answers[part]
                    actual |= perform(network, part, answers[part])
    return recorded, actual


def unrecorded_interfaces(routes: list[str], excused: dict[str, str]) -> list[str]:
    """Compares the manual's commands and the build's `routes` with the requests of all recordings."""
    parts = [part for release in recorded_releases() for part in recorded_answers(release).values()]
    performed = [request for part in parts for request in part if not request.endswith("--help")]
    return comparison.coverage_gaps(documented_interfaces(routes), performed, excused)


def check(build: pathlib.Path, releases: list[str]) -> None:
    exceptions = tomllib.loads((FOLDER / "exceptions.toml").read_text(encoding="utf-8"))
    corrections = exceptions.get("corrected", {})
    unknown = sorted(corrections.keys() - set(recorded_releases()))
    problems = [f"Release {release} has no recording. Delete its exceptions." for release in unknown]
    count = 0
    for release in releases:
        recorded, actual = replay(build, release)
        broken = comparison.broken_promises(recorded, actual, corrections.get(release, []))
        problems += [f"{release}: {problem}" for problem in broken]
        count += len(recorded)
    problems += unrecorded_interfaces(actual["GET /v1/openapi"]["names"], exceptions["unrecorded"])
    if problems:
        sys.exit("\n".join([*problems, "Repair the build, or see tests/compatibility/README.md for exceptions.toml."]))
    print(f"All {count} recorded answers of {', '.join(releases)} still hold.")


def create_empty_network(build: pathlib.Path, home: pathlib.Path, port: int) -> None:
    options = ["--template", str(FOLDER / "inputs/network.toml"), "--out", str(home), "--base-port", str(port)]
    subprocess.run([build / PROGRAMS["kimberlite"], "network", "create", *options], check=True, capture_output=True)
    shutil.copytree(FOLDER / "inputs", home, dirs_exist_ok=True)
    with open(home / CONFIGURATION, "a", encoding="utf-8") as configuration:
        configuration.write(NODE_SETTINGS)
    network = Network(build, home, port, WALL_CLOCKS["empty"])
    for request in requests_in("preparation"):
        if network.answer(request)["exit"] != 0:
            sys.exit(f"This line of requests/preparation.txt failed: {request}")


def record_part(network: Network, part: str, folder: pathlib.Path) -> dict[str, Any]:
    if part == "tables":
        annotated = {line.partition(" | ")[0] for line in requests_in("queries")}
        requests = sorted({f"GET /v1/{row['table']}" for row in network.get("/v1/")["rows"]} - annotated)
    else:
        requests = requests_in(part)
    varying_texts = (str(folder), HOST, WALL_MONTH)
    promised = {}
    for request, answer in perform(network, part, requests).items():
        notes = Request.parse(request).notes
        if "sample" in notes:
            answer = comparison.sample_of(answer)
        varying_keys = frozenset(notes.get("varies", "").split())
        variation = comparison.Variation(varying_keys, varying_texts, part in PARTS_THAT_SIGN)
        promised[request] = comparison.promised_part(answer, variation)
    return promised


def record(build: pathlib.Path, release: str) -> None:
    target = FOLDER / "releases" / release
    if target.exists():
        sys.exit(f"Release {release} is already recorded. If it is still unpublished, delete {target} first.")
    written = [line for parts in PARTS.values() for part in parts if part != "tables" for line in requests_in(part)]
    if repeated := {line for line in written if written.count(line) > 1}:
        sys.exit(f"Requests must be unique. Append ' | again' to the second of: {repeated}")
    with workspace(build) as (folder, port):
        create_empty_network(build, folder / "empty", port)
        shutil.copytree(folder / "empty", folder / "filled")
        with running(build, folder / "filled", port, WALL_CLOCKS["empty"]) as network:
            parts = {part: record_part(network, part, folder) for part in PARTS["empty"]}
        # Each build then computes the tables with its own code.
        for file in folder.glob(f"filled/nodes/{NODE}/data/tables/**/ledger.sqlite*"):
            file.unlink()
        options = ["--owner=0", "--group=0", "--exclude=LOG*"]
        subprocess.run(["tar", "-czf", archive_of(release), *options, "-C", folder, *PARTS], check=True)
        with running(build, folder / "filled", port, WALL_CLOCKS["filled"]) as network:
            parts |= {part: record_part(network, part, folder) for part in PARTS["filled"]}
    target.mkdir(parents=True)
    for part, answers in parts.items():
        recording.write(target / f"{part}.json", answers)


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["newest", build_folder]:
            check(pathlib.Path(build_folder).resolve(), recorded_releases()[-1:])
        case ["older", build_folder]:
            check(pathlib.Path(build_folder).resolve(), recorded_releases()[:-1])
        case ["record", build_folder, release_name]:
            record(pathlib.Path(build_folder).resolve(), release_name)
        case _:
            sys.exit(__doc__)
