#!/usr/bin/env python3
"""Measures the space and the time that the packaged timers' backups take, for a small and a large set of attachments.

Each size has its own network of one node, which receives the attachments over HTTP. The exit code is 1 if the larger
size's backups take over 1.3 times its space, or if its hourly backup takes over twice as long as the smaller size's.
The files are in the page cache, so the times do not cover a cold disk.
"""

import argparse
import base64
import concurrent.futures
import contextlib
import hashlib
import json
import os
import pathlib
import shlex
import statistics
import struct
import subprocess
import sys
import tempfile
import time
import tomllib
import urllib.error
from collections.abc import Callable
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/cluster/operations"))

from office_request import office_request, send

HOURLY, DAILY = "kimberlite-backup-quick", "kimberlite-backup"
KEPT = {HOURLY: 24, DAILY: 14}
OFFICER, TRADER = "body-BW-AUTHORITY", "trader-BW-TRADER-01"
MEGABYTE = 1_000_000
FILE_BYTES = 2 * MEGABYTE
PART_BYTES = 49_152
FILES_PER_APPLICATION = 4
# A trader may upload 250 MiB in 24 hours.
APPLICATIONS_PER_DAY = 25
HOUR_SECONDS, DAY_SECONDS = 3_600, 86_400
TIMED_BACKUPS = 15
SPACE_RATIO_MAX = 1.3
TIME_RATIO_MAX = 2
WAIT_SECONDS_MAX = 120
POLL_SECONDS = 0.1

Json = dict[str, Any]


class ShiftedClock:
    """The wall clock of the programs that run with `environment`."""

    def __init__(self, build: pathlib.Path, file: pathlib.Path) -> None:
        self.file, self.offset_seconds = file, 0
        self.environment = {
            "KIMBERLITE_CLOCK_FILE": str(file),
            "LD_PRELOAD": str((build / "tests/cluster/chaos/libshifted_clock.so").resolve(strict=True)),
            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0",
        }
        file.touch()
        self.shift(0)

    def shift(self, seconds: int) -> None:
        self.offset_seconds += seconds
        # Running programs have mapped the file, so it must not be truncated.
        with self.file.open("r+b") as file:
            file.write(struct.pack("q", self.offset_seconds * 1000))

    def now(self) -> float:
        return time.time() + self.offset_seconds


def timer_arguments(service: str, settings: pathlib.Path, backups: pathlib.Path) -> list[str]:
    """Returns the arguments that a packaged service passes to kimberlited, with these folders for the system's."""
    lines = (ROOT / f"deploy/package/{service}.service").read_text().replace("\\\n", " ").splitlines()
    [command] = [line for line in lines if line.startswith("ExecStart=")]
    return [
        word.replace("/etc/kimberlite", str(settings)).replace("/var/backups/kimberlite", str(backups))
        for word in shlex.split(command)[1:]
    ]


def create_identity(identity: pathlib.Path, settings: pathlib.Path) -> None:
    """Creates an identity file, and puts its public key where the timers' commands read it."""
    subprocess.run(["age-keygen", "-o", identity], capture_output=True, check=True)
    (settings / "backup-recipients.txt").write_bytes(subprocess.check_output(["age-keygen", "-y", identity]))


def upload(ask: Callable[[str, str, Json], Json], content: bytes) -> str:
    """Uploads a file as the trader, and returns its id. `ask` takes a user, a path under /v1/ and a request."""
    description = {"name": "invoice.pdf", "size": len(content), "sha256": hashlib.sha256(content).hexdigest()}
    file_id = ask(TRADER, "office/attachments", {"action": "begin", **description})["id"]
    for part, start in enumerate(range(0, len(content), PART_BYTES), 1):
        data = base64.b64encode(content[start : start + PART_BYTES]).decode()
        ask(TRADER, "office/attachments", {"action": "upload", "id": file_id, "part": part, "data": data})
    return file_id


def submission(file_ids: list[str], carats: str) -> Json:
    return {
        "action": "submit",
        "event": {"importer": "IN", "carats": carats, "usd": "900.00"},
        "consignee": {"name": "Sample Cutters Ltd", "address": "Surat"},
        "attachments": [{"kind": "invoice", "id": file_id} for file_id in file_ids],
    }


def contact_event(serial: int) -> list[str]:
    """Returns a client command that, unlike a certificate, needs no recent proof, and so works after a clock step."""
    return ["contact", "publish", "BW", "--as", "BW", "--name", f"Diamond Office {serial}", "--phone", "+267 555 0100"]


def reserve_ports(stack: contextlib.ExitStack, build: pathlib.Path) -> str:
    """Returns the first port of a range that no test uses until the stack is closed."""
    holder = stack.enter_context(subprocess.Popen([build / "tests/cluster/reserve_ports"], stdout=subprocess.PIPE))
    stack.callback(holder.terminate)
    assert holder.stdout
    return holder.stdout.readline().decode().strip()


class Node:
    def __init__(self, stack: contextlib.ExitStack, build: pathlib.Path) -> None:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.client, self.daemon = build / "cli/kimberlite", build / "node/kimberlited"
        self.home, self.backups, self.log = folder / "net", folder / "backups", folder / "log"
        self.settings = self.home / "nodes/BW"
        self.clock = ShiftedClock(build, folder / "clock")
        self.environment = os.environ | self.clock.environment
        self.attachment_bytes = 0
        base_port = reserve_ports(stack, build)
        options = ["--template", str(ROOT / "tests/cluster/operations/one-node.toml"), "--base-port", base_port]
        self.run(self.client, "network", "create", "--out", self.home, *options)
        create_identity(folder / "identity.txt", self.settings)
        self.address = "http://" + tomllib.loads((self.home / "client.toml").read_text())["nodes"]["BW"]["http"]
        command = (self.daemon, "run", "--config", self.settings / "kimberlited.toml")
        with self.log.open("w") as log:
            process = subprocess.Popen(command, env=self.environment, stdout=log, stderr=log)
        stack.callback(process.wait)
        stack.callback(process.terminate)
        self.retry(lambda: send(self.address + "/readyz").close())

    def run(self, *command: str | pathlib.Path) -> None:
        done = subprocess.run(command, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True)
        if done.returncode != 0:
            sys.exit(f"exit code {done.returncode} of {command}: {done.stdout}{done.stderr}")

    def retry(self, request: Callable[[], Any]) -> Any:
        """Repeats a request while the node is starting or is not ready."""
        deadline = time.monotonic() + WAIT_SECONDS_MAX
        while time.monotonic() < deadline:
            try:
                return request()
            except urllib.error.URLError as error:
                if isinstance(error, urllib.error.HTTPError) and error.code != 503:
                    sys.exit(f"the node refused a request: {error.read().decode()}")
            time.sleep(POLL_SECONDS)
        sys.exit("the node is not ready:\n" + self.log.read_text()[-2000:])

    def ask(self, user: str, path: str, body: Json) -> Json:
        request = (self.address, self.home / f"keys/BW/{user}.key", "/v1/" + path, json.dumps(body), self.clock.now)
        return json.loads(self.retry(lambda: office_request(*request)))

    def start_next_day(self) -> None:
        """The node is ready again only after a block has the new time."""
        self.clock.shift(DAY_SECONDS + HOUR_SECONDS)
        self.run(self.client, "--home", self.home, *contact_event(self.clock.offset_seconds), "--yes")

    def receive_attachments(self, megabytes: int) -> None:
        """Each application is rejected, because a trader may have only a few open ones."""
        files = megabytes * MEGABYTE // FILE_BYTES
        for index, first in enumerate(range(0, files, FILES_PER_APPLICATION)):
            if index % APPLICATIONS_PER_DAY == 0:
                self.start_next_day()
            contents = [os.urandom(FILE_BYTES) for _ in range(min(FILES_PER_APPLICATION, files - first))]
            with concurrent.futures.ThreadPoolExecutor() as pool:
                file_ids = list(pool.map(lambda content: upload(self.ask, content), contents))
            application = self.ask(TRADER, "office/applications", submission(file_ids, "1.00"))["application"]
            decision = {"id": application["id"], "revision": application["revision"], "reason": "No licence"}
            self.ask(OFFICER, "office/applications", {"action": "reject", **decision})
        self.attachment_bytes = files * FILE_BYTES

    def back_up(self, service: str) -> float:
        """Runs a timer's command an hour after the previous one, and returns its duration in seconds."""
        self.clock.shift(HOUR_SECONDS)
        arguments, start = timer_arguments(service, self.settings, self.backups), time.monotonic()
        self.run(self.daemon, *arguments)
        return time.monotonic() - start

    def backup_bytes(self) -> int:
        """Returns the disk space of both series, which must be full. A file with several hard links counts once."""
        if (count := len(list(self.backups.glob("[!.]*")))) != sum(KEPT.values()):
            sys.exit(f"the timers keep {count} backups instead of {sum(KEPT.values())}")
        return int(subprocess.check_output(["du", "--summarize", "--block-size=1", self.backups]).split()[0])


def median_seconds(nodes: list[Node], service: str, count: int) -> list[float]:
    """The nodes take turns, so that a change in the machine's load affects all of them."""
    rounds = [[node.back_up(service) for node in nodes] for _ in range(count)]
    return [statistics.median(seconds) for seconds in zip(*rounds)]


def print_row(heading: str, cells: list[float]) -> None:
    print("|", heading, "|", " | ".join(f"{cell:.2f}" for cell in cells), "|", flush=True)


def measure(nodes: list[Node]) -> bool:
    print("| attachments |", " | ".join(f"{node.attachment_bytes // MEGABYTE} MB" for node in nodes), "|")
    print("|---|---:|---:|")
    print_row("office.sqlite, MB", [(node.settings / "data/office.sqlite").stat().st_size / MEGABYTE for node in nodes])
    print_row("first backup, s", median_seconds(nodes, HOURLY, 1))
    print_row("daily backup, median s", median_seconds(nodes, DAILY, KEPT[DAILY]))
    median_seconds(nodes, HOURLY, KEPT[HOURLY] - 1)  # From now on, each hourly backup deletes an older one.
    hourly = median_seconds(nodes, HOURLY, TIMED_BACKUPS)
    print_row("hourly backup, median ms", [seconds * 1000 for seconds in hourly])
    sizes = [node.backup_bytes() for node in nodes]
    space_ratios = [size / node.attachment_bytes for size, node in zip(sizes, nodes)]
    print_row(f"all {sum(KEPT.values())} backups, MB", [size / MEGABYTE for size in sizes])
    print_row("their ratio to the attachments", space_ratios)
    time_ratio = hourly[1] / hourly[0]
    print(f"\nThe larger size's hourly backup takes {time_ratio:.2f} times as long as the smaller size's.")
    return space_ratios[1] <= SPACE_RATIO_MAX and time_ratio <= TIME_RATIO_MAX


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=pathlib.Path, default=ROOT / "build/release", help="folder with the programs")
    parser.add_argument("--megabytes", type=int, nargs=2, metavar=("SMALL", "LARGE"), default=[200, 2000])
    arguments = parser.parse_args()
    with contextlib.ExitStack() as stack:
        nodes = [Node(stack, arguments.build.resolve()) for _ in arguments.megabytes]
        for node, megabytes in zip(nodes, arguments.megabytes):
            node.receive_attachments(megabytes)
        is_within_limits = measure(nodes)
    return 0 if is_within_limits else 1


if __name__ == "__main__":
    sys.exit(main())
