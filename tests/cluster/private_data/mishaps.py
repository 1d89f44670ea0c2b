"""Interleaves an office's work with mishaps in a seeded order, and prints a line "FAULT ..." for each broken promise.

    mishaps.py SEED DAEMON HTTP_ADDRESS [mount]     The network is in $KIMBERLITE_HOME, and only BW runs a node.

The checks know nothing of digests or of the node's records. Each parcel has its own weight, by which its certificates
are counted on the ledger, and each record that the node has acknowledged must stay until a loss is announced.
"""

import fcntl
import itertools
import json
import os
import random
import re
import shutil
import struct
import subprocess
import sys
import time
import urllib.error
from collections import Counter
from pathlib import Path

from office_request import office_request, send

STEPS = 160
WAIT_SECONDS_MAX = 90
# Stops an ext4 file system without writing what has not been synced.
EXT4_SHUTDOWN, EXT4_NO_LOG_FLUSH = 0x8004587D, 2
HOME = Path(os.environ["KIMBERLITE_HOME"])
DATA = HOME / "nodes/BW/data"
CONFIG = ["--config", HOME / "nodes/BW/kimberlited.toml"]
OFFICER, TRADER = "body-BW-AUTHORITY", "trader-BW-TRADER-01"
CONSIGNEE = {"name": "Sample Cutters Ltd", "address": "Surat"}
NOTES = "office-notes?about=BW-0000001"


def run(*command, check=True):
    done = subprocess.run([str(word) for word in command], stdin=subprocess.DEVNULL, capture_output=True, text=True)
    assert done.returncode == 0 or not check, f"{command}: {done.stdout}{done.stderr}"
    return done


def wait_until(is_done, what):
    deadline = time.monotonic() + WAIT_SECONDS_MAX
    while not is_done():
        assert time.monotonic() < deadline, f"timed out while waiting for {what}"
        time.sleep(0.03)


class Machine:
    """BW's node and its disk."""

    def __init__(self, daemon, address, may_mount):
        self.daemon, self.address, self.process = daemon, address, None
        self.image = HOME / "disk"
        DATA.mkdir(exist_ok=True)
        self.has_disk = may_mount and self.make_disk()

    def make_disk(self):
        with self.image.open("wb") as image:
            image.truncate(512 << 20)
        return (
            run("sh", "-c", 'mkfs.ext4 -q "$0" && mount -o loop "$0" "$1"', self.image, DATA, check=False).returncode
            == 0
        )

    def command(self, *words, check=True):
        return run(self.daemon, *words, *CONFIG, check=check)

    def page(self, path):
        try:
            return send(self.address + path, timeout=WAIT_SECONDS_MAX).read().decode()
        except OSError:
            return ""

    def ask(self, user, path, body=None):
        """Returns the response, or None if the node refuses the request."""
        try:
            key_file = HOME / f"keys/BW/{user}.key"
            return json.loads(office_request(self.address, key_file, "/v1/" + path, body and json.dumps(body)))
        except urllib.error.HTTPError:
            return None

    def start(self):
        with (HOME / "log").open("a") as log:
            self.process = subprocess.Popen([self.daemon, "run", *CONFIG], stdout=log, stderr=log)
        wait_until(lambda: self.page("/readyz") or self.process.poll() is not None, "the node")
        assert self.process.poll() is None, (HOME / "log").read_text()[-2000:]

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def cut_power(self):
        if self.has_disk:
            disk = os.open(DATA, os.O_RDONLY)
            fcntl.ioctl(disk, EXT4_SHUTDOWN, struct.pack("I", EXT4_NO_LOG_FLUSH))
            os.close(disk)
        self.process.kill()
        self.process.wait()
        if self.has_disk:
            run("umount", DATA)
            run("mount", "-o", "loop", self.image, DATA)
        self.start()


class Office:
    """What the officers, the traders and the administrator do and remember."""

    def __init__(self, machine, seed):
        self.machine, self.ask, self.random = machine, machine.ask, random.Random(seed)
        self.serials = itertools.count(1)
        self.acknowledged = {"office": set(), "notes": set()}
        self.meanings = {}  # what each id has stood for
        self.backups = []
        self.signed_numbers = set()
        self.unanswered = []  # approvals that an officer has signed, and may send later
        self.links = []
        self.used_links = []
        self.done = Counter()

    def scratch(self):
        return HOME / f"scratch-{next(self.serials)}"

    def acknowledge(self, part, sort, record_id, meaning):
        if self.meanings.setdefault((sort, record_id), meaning) != meaning:
            print(f"FAULT reused id: {sort} {record_id} was {self.meanings[sort, record_id]}, and is {meaning}")
        self.acknowledged[part].add((sort, record_id, meaning))

    def applications(self, *states):
        return [one for one in self.ask(OFFICER, "office/applications")["applications"] if one["state"] in states]

    def pick(self, items):
        return self.random.choice(items) if items else None

    def change(self, user, application, action, **fields):
        body = {"action": action, "id": application["id"], "revision": application["revision"], **fields}
        return self.ask(user, "office/applications", body)

    def certificate(self, number):
        return json.loads(self.machine.page("/v1/record/certificate/" + number) or "{}").get("record")

    def apply(self):
        carats = f"{next(self.serials)}.00"
        body = {
            "action": "submit",
            "event": {"importer": "IN", "carats": carats, "usd": "900.00"},
            "consignee": CONSIGNEE,
            "request_id": self.random.randbytes(16).hex(),
        }
        response = self.ask(TRADER, "office/applications", body)
        if response and self.random.random() < 0.3:  # The response is lost, and the trader tries again.
            self.done["lost responses"] += 1
            response = self.ask(TRADER, "office/applications", body)
        if response:
            self.acknowledge("office", "application", response["application"]["id"], carats)

    def revise(self):
        if application := self.pick(self.applications("submitted", "changes_needed")):
            remark = f"Invoice {next(self.serials)}"
            self.change(TRADER, application, "submit", event=application["event"], consignee=CONSIGNEE, remark=remark)

    def free_number(self):
        reserved = {one.get("number") for one in self.applications("submitted")}
        numbers = (f"BW-{serial:07}" for serial in itertools.count(1))
        return next(number for number in numbers if number not in reserved and not self.certificate(number))

    def approve(self):
        if not (application := self.pick(self.applications("submitted"))):
            return
        number, carats, envelope = (
            application.get("number") or self.free_number(),
            application["event"]["carats"],
            self.scratch(),
        )
        if not self.change(OFFICER, application, "reserve", number=number):
            return
        self.signed_numbers.add(number)
        run(
            "kimberlite",
            "issue",
            number,
            "--importer",
            "IN",
            "--basis",
            "production",
            "--origin",
            "BW",
            "--carats",
            carats,
            "--usd",
            "900.00",
            "--parcels",
            1,
            "--hs",
            f"710231:{carats}:900.00",
            "--exporter-trader",
            "BW-TRADER-01",
            "--importer-trader",
            "IN-TRADER-01",
            "--private-digest",
            application["private_digest"],
            "--save",
            envelope,
        )
        fate = self.random.choices(["answered", "response lost", "request lost", "power cut"], [4, 2, 2, 1])[0]
        if fate != "answered":
            self.done["lost responses"] += 1
            self.unanswered.append((application, number, envelope))
        if fate == "power cut":
            with subprocess.Popen(
                ["kimberlite", "send", envelope], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
            ) as client:
                time.sleep(self.random.random() * 0.06)
                client.kill()
                self.cut_power()
        elif fate != "request lost":
            self.send(envelope)

    def send(self, envelope):
        done = run("kimberlite", "send", envelope, check=False)
        assert done.returncode == 0 or "DUPLICATE_NUMBER" in done.stdout + done.stderr, done

    def send_again(self):
        """Does what the web console does with an envelope that got no response."""
        if self.unanswered:
            application, number, envelope = self.unanswered.pop(self.random.randrange(len(self.unanswered)))
            if self.change(OFFICER, application, "reserve", number=number):
                self.send(envelope)

    def invite(self):
        trader = f"BW-NEW-{next(self.serials)}"
        self.ask(OFFICER, "office/companies", {"trader": trader, "name": "Sample Rough " + trader})
        response = self.ask(OFFICER, "office/invitations", {"trader": trader})
        self.acknowledge("office", "invitation", response["invitation"]["id"], trader)
        self.links.append((trader, response["token"]))

    def submit_key(self, trader, token):
        key = self.scratch()
        printed = run("kimberlite", "keys", "new", key).stdout
        printed += run("kimberlite", "keys", "prove", key, "--party", "BW", "--for", trader).stdout
        public_key, proof = (re.search(rf"\b[0-9a-f]{{{digits}}}\b", printed)[0] for digits in (64, 128))
        return self.ask(OFFICER, "office/enrolment", {"token": token, "public_key": public_key, "proof": proof})

    def enrol(self):
        if self.links and (response := self.submit_key(*(link := self.links.pop(0)))):
            key = response["invitation"]
            run(
                "kimberlite",
                "key",
                "register",
                key["public_key"],
                "--as",
                "BW",
                "--office",
                "BW-AUTHORITY",
                "--kind",
                "trader",
                "--holder",
                key["trader"],
                "--proof",
                key["proof"],
                "--private-digest",
                key["private_digest"],
                "--yes",
            )
            self.used_links.append(link)

    def write_note(self):
        text = f"Note {next(self.serials)}"
        self.acknowledge(
            "notes", "note", self.ask(OFFICER, "office-notes", {"about": "BW-0000001", "text": text})["id"], text
        )

    def back_up(self):
        folder = self.scratch()
        self.machine.command("backup", "--out", folder)
        self.backups.append((folder, {part: set(records) for part, records in self.acknowledged.items()}))

    def restore(self, part=None):
        part = part or self.random.choice(["office", "office", "notes"])
        folder, acknowledged = self.random.choice(self.backups[-2:])
        self.machine.stop()
        self.machine.command("restore", folder, "--only", part)
        self.acknowledged[part] = set(acknowledged[part])
        self.machine.start()
        for trader, token in self.used_links[-3:]:
            if self.submit_key(trader, token):
                print(f"FAULT reused link: {trader} has enrolled, but its link accepted another key")

    def cut_power(self):
        self.machine.cut_power()

    def stored(self, part):
        """Returns the part's records, or None if the node refuses to list them."""
        if part == "notes":
            notes = self.ask(OFFICER, NOTES)
            return notes and {("note", one["id"], one["text"]) for one in notes["notes"]}
        applications, invitations = (self.ask(OFFICER, "office/" + sort) for sort in ("applications", "invitations"))
        if not applications or not invitations:
            return None
        return {("application", one["id"], one["event"]["carats"]) for one in applications["applications"]} | {
            ("invitation", one["id"], one["trader"]) for one in invitations["invitations"]
        }

    def lose_file(self):
        part = self.random.choice(["office", "notes"])
        file, older = DATA / f"{part}.sqlite", self.backups[0][0] / f"{part}.sqlite"
        self.machine.stop()
        self.random.choice([file.unlink, lambda: file.write_bytes(b""), lambda: shutil.copyfile(older, file)])()
        self.machine.start()
        if self.stored(part) is not None:
            self.check()
            return self.restore(part)
        wait_until(lambda: file.name in self.machine.page("/readyz"), "a warning")
        if self.machine.command("backup", "--out", self.scratch(), check=False).returncode != 3:
            print(f"FAULT unreported loss: a backup without {file.name} succeeded")
        if self.random.random() < 0.7:
            return self.restore(part)
        self.machine.stop()
        self.machine.command("accept-loss", part)
        self.acknowledged[part] = set()
        self.machine.start()

    def check(self):
        for part, acknowledged in self.acknowledged.items():
            stored = self.stored(part)
            assert stored is not None, f"the node refuses intact {part}: {self.machine.page('/readyz')}"
            if lost := acknowledged - stored:
                print(f"FAULT unreported loss: {len(lost)} records, such as {min(lost)}")
                acknowledged &= stored

    def work(self):
        weights = {
            self.apply: 12,
            self.revise: 5,
            self.approve: 14,
            self.send_again: 3,
            self.invite: 4,
            self.enrol: 3,
            self.write_note: 3,
            self.back_up: 4,
            self.restore: 4,
            self.cut_power: 2,
            self.lose_file: 2,
        }
        self.back_up()
        for step in self.random.choices(list(weights), list(weights.values()), k=STEPS):
            step()
            self.done[step.__name__] += 1
            self.check()
        weights_issued = Counter(one["carats"] for one in map(self.certificate, self.signed_numbers) if one)
        for carats, count in weights_issued.items():
            if count > 1:
                print(f"FAULT second certificate: the parcel of {carats} ct has {count}")
        assert (
            len(self.done) > len(weights) and len(weights_issued) >= 5 and self.used_links
        ), "the seed does too little"
        cut = "with a real file system" if self.machine.has_disk else "that only kill the node"
        print(f"{weights_issued.total()} certificates, power cuts {cut}, {dict(self.done)}")


def main(seed, daemon, address, may_mount=""):
    machine = Machine(daemon, address, bool(may_mount))
    try:
        machine.start()
        Office(machine, int(seed)).work()
    finally:
        machine.process.kill()
        machine.process.wait()


if __name__ == "__main__":
    main(*sys.argv[1:])
