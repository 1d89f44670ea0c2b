#!/usr/bin/python3
"""Plays the histories of tests/data/concerns.json on a running network, so that every case has its concern.

    histories.py CLI HOME [mixed|leaver]     HOME is a network from the matching template in tests/data/concerns/.
"""

import json
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from itertools import groupby
from pathlib import Path
from typing import Any

TESTS = Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.insert(0, str(TESTS / "cluster/operations"))
from office_request import office_request

TABLE = json.loads((TESTS / "data/concerns.json").read_text(encoding="utf-8"))
# The time of the `later` events. Certificates that are valid for one day have expired by then.
LATER = "2027-01-07T09:00:00Z"


def repeated(entries: list[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    """Yields the events or sources, each as often as its `times` states."""
    for entry in entries:
        fields = {name: value for name, value in entry.items() if name != "times"}
        if "sources" in fields:
            fields["sources"] = list(repeated(fields["sources"]))
        for count in range(entry.get("times", 1)):
            yield json.loads(json.dumps(fields).replace("#", str(count + 1)))


class Network:
    def __init__(self, cli, home, name=None):
        self.cli, self.home = cli, Path(home)
        self.cases = [case for case in TABLE["cases"] if case.get("network") == name]
        settings = tomllib.loads((self.home / "nodes/EC/kimberlited.toml").read_text(encoding="utf-8"))
        self.url = "http://" + settings["listen"]["http"]

    def _execute(self, words: list[str]) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.cli, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)

    def run(self, *arguments, exits=(0,)):
        """Runs the command-line client, and returns the finished process."""
        done = self._execute([str(word) for word in ("--home", self.home, *arguments)])
        assert done.returncode in exits, f"{arguments} exited with {done.returncode}:\n{done.stdout}{done.stderr}"
        return done

    def request(self, key, path, body=None):
        """Returns the response to a request with the access token of one of EC's keys."""
        return json.loads(office_request(self.url, self.home / "keys/EC" / key, path, body and json.dumps(body)))

    def as_officer(self, path, body=None):
        return self.request("body-EC-AUTHORITY.key", path, body)

    def as_trader(self, path, body=None):
        return self.request("trader-EC-TRADER-01.key", path, body)

    def write_events(self, name, events):
        file = self.home / f"{name}.ndjson"
        lines = (json.dumps({**TABLE["defaults"].get(event["action"], {}), **event}) + "\n" for event in events)
        file.write_text("".join(lines), encoding="utf-8")
        return file

    def play(self, phase):
        events = [event for case in self.cases for event in repeated(case.get(phase, []))]
        # An import does not correct an acknowledgement.
        reports = [event for event in events if phase != "steps" and event["action"] == "receipt.acknowledge"]
        for event in reports:
            self.run("acknowledge", event["number"], "--seals-intact", "--yes")
        others = [event for event in events if event not in reports]
        for are_corrections, group in groupby(others, lambda event: event["action"].startswith("correct.")):
            if not are_corrections:
                self.run("import", self.write_events(phase, group), "--despite", "banned,held")
                continue
            # An import reports a pending correction as unfinished, and never signs with a second key.
            for event in group:
                fields = {name: value for name, value in event.items() if name != "actor"}
                self.run("send", json.dumps(fields), "--as", event["actor"])

    def cause_concerns(self):
        self.play("steps")
        self.run("clock", "advance", LATER, "--yes")
        self.play("later")
        for case in self.cases:
            if "message" in case:
                remark = {"number": case["number"], "kind": "discrepancy", "text": case["message"]}
                self.as_trader("/v1/office/remarks", remark)

    def end_concerns(self):
        self.play("ends")
        for remark in self.as_officer("/v1/office/remarks")["remarks"]:
            self.as_officer("/v1/office/remarks", {"close": remark["id"], "response": "Inspected again"})


if __name__ == "__main__":
    Network(*sys.argv[1:]).cause_concerns()
