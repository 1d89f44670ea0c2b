#!/usr/bin/env python3
"""Measures the import of a register that has grown since its last import, or of the largest permitted file.

Each measurement has its own network, of local nodes and with a wall clock. The exit code is 1 if an import fails, or if the
second import of a register takes over a fifth of the first one's time.
"""

import argparse
import contextlib
import dataclasses
import datetime
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time
import tomllib
import urllib.request

BUILD = pathlib.Path(__file__).resolve().parents[2] / "build" / "release"
LARGEST_ROWS = 1_000_000
ADDED_ROWS = 10
RATIO_MAX = 0.2
WAIT_SECONDS_MAX = 600
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))
TODAY = datetime.datetime.now(datetime.timezone.utc).date()
# The rows of exports are short enough for the largest file to stay within the limit of bytes.
HEADINGS = {
    "exports": "KPC No.,Destination,Origin,Carats,Value (USD),Parcels,HS code,Exporter",
    "arrivals": "KPC No.,Date of issue,Date received,Country of origin,Carats,Value (USD),Parcels,HS code,Importer",
}


def write_register(file, kind, rows):
    """No two rows have the same weight, so none is taken for a repeat."""
    with file.open("w") as output:
        print(HEADINGS[kind], file=output)
        for row in range(1, rows + 1):
            start = f"BW-{row:07},India,Botswana" if kind == "exports" else f"AO-{row:07},{TODAY},{TODAY},Angola"
            centicarats = 10_000 + row
            print(f"{start},{centicarats / 100:.2f},{centicarats},1,710231,BW-TRADER-01", file=output)


@dataclasses.dataclass
class Cost:
    seconds: float
    processor_seconds: float
    peak_mb: float


class Network:
    def __init__(self, stack, programs, nodes, values):
        self.kimberlite, daemon = programs
        self.folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.home, self.file = self.folder / "net", self.folder / "register.csv"
        options = ["--nodes", str(nodes), "--unconnected"] + ["--confidential"] * (values == "confidential")
        subprocess.run([self.kimberlite, "network", "create", "--out", self.home, *options], **self.log(), check=True)
        for settings in self.home.glob("nodes/*/kimberlited.toml"):
            node = subprocess.Popen([daemon, "run", "--config", settings], **self.log())
            stack.callback(node.wait)
            stack.callback(node.terminate)
            if settings.parent.name == "BW":
                self.node = node
        self.wait_for_tables()

    def log(self):
        return {"stdout": (self.folder / "log").open("a"), "stderr": subprocess.STDOUT}

    def wait_for_tables(self):
        address = tomllib.loads((self.home / "client.toml").read_text())["nodes"]["BW"]["http"]
        deadline = time.monotonic() + WAIT_SECONDS_MAX
        while time.monotonic() < deadline and self.node.poll() is None:
            with contextlib.suppress(OSError):
                height = json.load(DIRECT.open(f"http://{address}/v1/status"))["final_height"]
                return DIRECT.open(f"http://{address}/v1/certificates?limit=1&wait_for={height}").close()
            time.sleep(1)
        sys.exit("the node's tables are not available:\n" + (self.folder / "log").read_text()[-2000:])

    def measure(self, kind, rows, wanted, *options):
        """Imports a register, and exits unless the report has the `wanted` values."""
        write_register(self.file, kind, rows)
        command = [self.kimberlite, "--home", self.home, "--json", "import", "--as", "BW", self.file, *options]
        report, start = self.folder / "report.json", time.monotonic()
        with report.open("w") as output, (self.folder / "errors").open("w") as errors:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=errors)
        _, status, usage = os.wait4(process.pid, 0)
        cost = Cost(time.monotonic() - start, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0 or not has_values(report, wanted):
            problem = (self.folder / "errors").read_text()[-1000:]
            sys.exit(f"exit code {process.returncode}, or not {wanted}: {problem}{report.open().read(1000)}")
        return cost

    def journal_bytes(self):
        return sum(file.stat().st_size for file in (self.home / "imports").rglob("*") if file.is_file())

    def node_peak_mb(self):
        status = pathlib.Path(f"/proc/{self.node.pid}/status").read_text()
        return int(status.partition("VmHWM:")[2].split()[0]) * 1024 / 1e6


def has_values(report, wanted):
    """Parses the report in a child process, because a later import would inherit this process's peak memory."""
    if (child := os.fork()) == 0:
        os._exit(int(not wanted.items() <= json.loads(report.read_text()).items()))
    return os.waitpid(child, 0)[1] == 0


def print_row(*cells):
    print("|", " | ".join(f"{cell:.2f}" if isinstance(cell, float) else str(cell) for cell in cells), "|", flush=True)


def print_headings(*headings):
    print_row(*headings)
    print("|---|---|" + "---:|" * (len(headings) - 2))


@contextlib.contextmanager
def network_for(arguments, kind, values):
    with contextlib.ExitStack() as stack:
        network = Network(stack, arguments.programs, arguments.nodes, values)
        network.measure(kind, 1, {}, "--check")  # The first import of a layout only shows its columns.
        yield network


def measure_growth(arguments):
    print(f"An import of {arguments.rows} rows, and another after adding {ADDED_ROWS}. Bytes are those of imports/.\n")
    print_headings("register", "values", "first s", "second s", "ratio", "first bytes", "added bytes", "second peak MB")
    ratios = []
    for kind in arguments.registers:
        for values in arguments.values:
            with network_for(arguments, kind, values) as network:
                first = network.measure(kind, arguments.rows, {"new": arguments.rows})
                before = network.journal_bytes()
                network.wait_for_tables()
                second = network.measure(kind, arguments.rows + ADDED_ROWS, {"new": ADDED_ROWS})
                ratios.append(second.seconds / first.seconds)
                added = network.journal_bytes() - before
                print_row(kind, values, first.seconds, second.seconds, ratios[-1], before, added, second.peak_mb)
    return max(ratios) <= RATIO_MAX


def measure_largest(arguments):
    print_headings("run", "values", "rows", "file MB", "seconds", "processor seconds", "peak MB", "node's peak MB")
    rows = arguments.rows
    runs = [("check", {"can_be_sent": rows}, "--check"), ("import", {"new": rows}), ("import again", {"new": 0})]
    for values in arguments.values:
        with network_for(arguments, "exports", values) as network:
            for name, *run in runs if arguments.send else runs[:1]:
                network.wait_for_tables()
                cost = network.measure("exports", rows, *run)
                size = network.file.stat().st_size / 1e6
                print_row(name, values, rows, size, *dataclasses.astuple(cost), network.node_peak_mb())
    return True


def parse_arguments():
    common = argparse.ArgumentParser(add_help=False)
    programs = [BUILD / "cli/kimberlite", BUILD / "node/kimberlited"]
    common.add_argument("--programs", nargs=2, metavar=("CLIENT", "DAEMON"), default=programs)
    common.add_argument("--nodes", type=int, default=4)
    values = ["plaintext", "confidential"]
    common.add_argument("--values", nargs="+", choices=values, default=values)
    parser = argparse.ArgumentParser(description=__doc__)
    studies = parser.add_subparsers(required=True)
    growth = studies.add_parser("growth", parents=[common], help="import a register, add rows, and import it again")
    growth.add_argument("--rows", type=int, default=20_000)
    growth.add_argument("--registers", nargs="+", choices=list(HEADINGS), default=list(HEADINGS))
    growth.set_defaults(measure=measure_growth)
    largest = studies.add_parser("largest", parents=[common], help="check the largest permitted register of exports")
    largest.add_argument("--rows", type=int, default=LARGEST_ROWS)
    largest.add_argument("--send", action="store_true", help="also import it twice")
    largest.set_defaults(measure=measure_largest)
    return parser.parse_args()


if __name__ == "__main__":
    arguments = parse_arguments()
    sys.exit(0 if arguments.measure(arguments) else 1)
