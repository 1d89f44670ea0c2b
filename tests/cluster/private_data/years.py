"""Plays over three years of an office with seeded mishaps, and prints a line "FAULT ..." for each broken promise.

    years.py SEED BUILD HTTP_ADDRESS PEER_GRPC_ADDRESS     The network is in $KIMBERLITE_HOME, and no node runs.

BW's node shares a small disk with the backups of the packaged timers' commands. All clocks advance together by months,
and only BW's clock jumps. The test oracle is the list of what the node has acknowledged, with the true date of each
record. The test does not cover power cuts, systemd itself, or a wrong clock on most validators.
"""

import base64
import contextlib
import dataclasses
import itertools
import json
import os
import random
import re
import shutil
import signal
import subprocess
import sys
import time
import urllib.error
from collections import Counter
from pathlib import Path

from attachment_backups import DAILY, DAY_SECONDS, HOURLY, KEPT, PART_BYTES
from attachment_backups import ShiftedClock, contact_event, create_identity, submission, timer_arguments, upload
from mishaps import CONSIGNEE, HOME, OFFICER, TRADER, WAIT_SECONDS_MAX, run, wait_until
from office_request import office_request, send

KIB, MIB = 1 << 10, 1 << 20
# The node warns while less than 1 GiB is free, so a smaller disk would always have a warning.
DISK_BYTES = 1536 * MIB
RESERVE_BYTES = 256 * MIB
# The node stops with less than 64 MiB.
NEARLY_FULL_BYTES = 96 * MIB
# The ledger and the office's texts may use the reserve, and need less than this during one mishap.
LEDGER_GROWTH_BYTES_MAX = 8 * MIB
# A copy of all attachments in every backup would not fit on the disk.
FILE_BYTES = (100 * KIB, 600 * KIB)
MARKER_BYTES = 16

PLAYED_DAYS = 3 * 365 + 120
# A node reconnects to its peers after each step of its clock, which takes seconds, so the steps are few and long.
STEP_DAYS = (60, 120)
ROUNDS_PER_STEP, DAILY_BACKUPS_PER_STEP = 3, 2
KEPT_DAYS, ERASED_AFTER_DAYS = 3 * 365, 3 * 365 + 62
FORWARD_JUMP_YEARS, BACKWARD_JUMP_YEARS = (4, 12), (4, 8)
JUMP_SECONDS = 2.5
OPEN_APPLICATIONS = 3
INCOMPLETE_BACKUPS_MAX = 3
FAILED_EXIT_CODE = 3
SPACE_WARNINGS = ("the disk has", "backup failed")

DISK = HOME / "disk"
BACKUPS, IDENTITY = DISK / "backups", HOME / "backup-identity.txt"
PEERS = ("EC", "IN", "AE")


class Refused(Exception):
    """The node has responded with an error. The text has its reason and its message."""


def mount_disk():
    DISK.mkdir()
    image = HOME / "disk.img"
    with image.open("wb") as file:
        file.truncate(DISK_BYTES)
    if run("sh", "-c", 'mkfs.ext4 -q -m 0 "$0" && mount -o loop "$0" "$1"', image, DISK, check=False).returncode == 0:
        return "ext4"
    run("mount", "-t", "tmpfs", "-o", f"size={DISK_BYTES}", "none", DISK)
    return "tmpfs"


def free_bytes():
    return shutil.disk_usage(DISK).free


@contextlib.contextmanager
def disk_filled(left_bytes):
    """Another program takes all but `left_bytes` of the disk."""
    filler = DISK / "another-program"
    with filler.open("wb") as file:
        os.posix_fallocate(file.fileno(), 0, max(free_bytes() - left_bytes, 1))
    yield
    filler.unlink()


def backup_folders():
    """Includes the hidden folders, in which a backup is written."""
    return {entry for entry in BACKUPS.glob("*") if entry.is_dir()}


class Network:
    """The four nodes and their clocks. Clients use the true clock, and BW's node and its backups use BW's."""

    def __init__(self, stack, build, address, peer_address):
        self.stack, self.address, self.peer_address = stack, address, peer_address
        self.true_clock, self.bw_clock = (ShiftedClock(build, HOME / name) for name in ("true.clock", "bw.clock"))
        os.environ.update(self.true_clock.environment)
        self.on_bw = ["env", f"KIMBERLITE_CLOCK_FILE={self.bw_clock.file}", "kimberlited"]
        self.folder = Path(shutil.move(HOME / "nodes/BW", DISK))
        with (self.folder / "kimberlited.toml").open("a") as settings:
            settings.write("\n[office]\nretention_years = 3\n")
        create_identity(IDENTITY, self.folder)
        self.processes = {peer: self.start(["kimberlited"], HOME / "nodes" / peer) for peer in PEERS}
        self.processes["BW"] = self.start(self.on_bw, self.folder)
        self.wait_until_ready()

    def start(self, program, folder):
        with (HOME / f"{folder.name}.log").open("a") as log:
            process = subprocess.Popen(
                [*program, "run", "--config", folder / "kimberlited.toml"], stdout=log, stderr=log
            )
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)
        return process

    def check_running(self):
        for name, process in self.processes.items():
            assert process.poll() is None, f"{name} has stopped: " + (HOME / f"{name}.log").read_text()[-1000:]

    def readiness(self):
        """Returns the text of BW's /readyz, or an empty one if the node is not ready."""
        self.check_running()
        try:
            return send(self.address + "/readyz", timeout=WAIT_SECONDS_MAX).read().decode()
        except OSError:
            return ""

    def wait_until_ready(self):
        wait_until(self.readiness, "BW's node to be ready")

    def ask_once(self, user, path, body=None):
        self.check_running()
        request = (self.address, HOME / f"keys/BW/{user}.key", "/v1/" + path, body and json.dumps(body))
        try:
            return json.loads(office_request(*request, self.bw_clock.now))
        except urllib.error.HTTPError as error:
            raise Refused("{reason}: {message}".format(**json.load(error))) from None

    def ask(self, user, path, body=None):
        """Repeats the request while the node is not ready, as it is for a moment after each step of the clocks."""
        responses = []

        def is_answered():
            try:
                responses.append(self.ask_once(user, path, body))
            except Refused as refusal:
                if not str(refusal).startswith("UNAVAILABLE"):
                    raise
            return responses

        wait_until(is_answered, f"a response to {path}")
        return responses[0]

    def client(self, *words):
        done = run("kimberlite", *words, "--yes", "--timeout", WAIT_SECONDS_MAX, check=False)
        self.check_running()
        assert done.returncode == 0, f"{words}: {done.stdout}{done.stderr}"

    def advance_clocks(self, days):
        for clock in (self.true_clock, self.bw_clock):
            clock.shift(days * DAY_SECONDS)

    def markers_on_disk(self, markers):
        found = set()
        for folder, _, names in os.walk(self.folder / "data"):
            for name in names:
                with contextlib.suppress(FileNotFoundError):
                    content = Path(folder, name).read_bytes()
                    found.update(marker for marker in markers if marker in content)
        return found

    def replace_node(self, backup):
        """Gives up BW's machine, and sets up another from the backup."""
        lost = self.processes.pop("BW")
        lost.kill()
        lost.wait()
        self.folder = HOME / "new-machine/nodes/BW"
        config = self.folder / "kimberlited.toml"
        printed = run(*self.on_bw, "restore", backup, "--identity", IDENTITY, "--config", config).stdout
        key, proof = (re.search(rf"^{label} (\w+)$", printed, re.MULTILINE)[1] for label in ("public key", "proof"))
        self.client("--node", self.peer_address, "node", "register", key, "--proof", proof, "--as", "BW")
        self.processes["BW"] = self.start(self.on_bw, self.folder)
        self.wait_until_ready()


@dataclasses.dataclass
class Application:
    id: int
    revision: int
    carats: str
    private_digest: str
    files: dict  # the content of each attachment, by its id
    state: str = "submitted"
    closed_day: int | None = None


class Office:
    """What the officer and the trader do, and what the node has acknowledged to them."""

    def __init__(self, network, chance, report):
        self.network, self.ask, self.random, self.report = network, network.ask, chance, report
        self.serials = itertools.count(1)
        self.day = 0
        self.applications, self.notes, self.invitations, self.abandoned_files = [], [], [], []
        self.certificate = None
        self.done = Counter()

    def new_content(self):
        return self.random.randbytes(self.random.randint(*FILE_BYTES))

    def upload(self):
        content = self.new_content()
        return {upload(self.ask, content): content}

    @contextlib.contextmanager
    def until_refused(self):
        """Ends the work at the first refusal, instead of waiting until the node is ready."""
        self.ask = self.network.ask_once
        with contextlib.suppress(Refused):
            yield
        self.ask = self.network.ask

    def record_event(self, *options):
        self.network.client(*options, *contact_event(next(self.serials)))

    def apply(self, files):
        carats = f"{next(self.serials)}.00"
        stored = self.ask(TRADER, "office/applications", submission(list(files), carats))["application"]
        self.applications.append(Application(stored["id"], stored["revision"], carats, stored["private_digest"], files))
        return self.applications[-1]

    def change(self, user, application, action, **fields):
        body = {"action": action, "id": application.id, "revision": application.revision, **fields}
        application.revision = self.ask(user, "office/applications", body)["application"]["revision"]

    def reserve(self, application):
        number = f"BW-{next(self.serials):07}"
        self.change(OFFICER, application, "reserve", number=number, consignee=CONSIGNEE)
        return number

    def approve(self, application, number):
        carats, digest = application.carats, ["--private-digest", application.private_digest]
        parcel = ["--carats", carats, "--usd", "900.00", "--parcels", 1, "--hs", f"710231:{carats}:900.00"]
        route = ["--importer", "IN", "--basis", "production", "--origin", "BW"]
        traders = ["--exporter-trader", "BW-TRADER-01", "--importer-trader", "IN-TRADER-01"]
        self.network.client("issue", number, *parcel, *route, *traders, *digest)
        self.certificate = number
        self.close(application, "approved")

    def close(self, application, state):
        application.state, application.closed_day = state, self.day
        self.done[state] += 1

    def reject(self, application):
        self.change(OFFICER, application, "reject", reason="No licence")
        self.close(application, "rejected")

    def withdraw(self, application):
        self.change(TRADER, application, "withdraw")
        self.close(application, "withdrawn")

    def decide(self, application):
        self.random.choice([lambda one: self.approve(one, self.reserve(one)), self.reject, self.withdraw])(application)

    def write_note(self):
        text = f"Note {next(self.serials)}"
        self.ask(OFFICER, "office-notes", {"about": self.certificate, "text": text})
        self.notes.append((self.day, self.certificate, text))

    def invite(self):
        trader = f"BW-NEW-{next(self.serials)}"
        self.ask(OFFICER, "office/companies", {"trader": trader, "name": "Sample Rough " + trader})
        response = self.ask(OFFICER, "office/invitations", {"trader": trader})
        self.invitations.append((self.day, response["invitation"]["id"], trader))
        return response["invitation"]["id"]

    def abandon_upload(self):
        self.abandoned_files += self.upload().values()

    def begin(self):
        """Leaves some applications open for ever, and issues a certificate for the first notes."""
        self.record_event()
        *_, last = (self.apply(self.upload()) for _ in range(OPEN_APPLICATIONS + 1))
        self.approve(last, self.reserve(last))

    def work(self):
        for files in (self.upload(), self.upload() | self.upload()):
            self.decide(self.apply(files))
        self.write_note()
        self.random.choice([self.invite, self.abandon_upload])()

    def is_current(self, day):
        return day is None or self.day - day <= KEPT_DAYS

    def current_applications(self):
        return [one for one in self.applications if self.is_current(one.closed_day)]

    def listed_applications(self):
        return {one["id"]: one for one in self.ask(OFFICER, "office/applications")["applications"]}

    def listed_invitations(self):
        return {one["id"]: one for one in self.ask(OFFICER, "office/invitations")["invitations"]}

    def check_lists(self):
        listed = self.listed_applications()
        if lost := [one for one in self.current_applications() if one.id not in listed]:
            self.report(f"{len(lost)} current applications are erased, such as one closed on day {lost[0].closed_day}")
            self.applications = [one for one in self.applications if one not in lost]
        invited = {(one["id"], one["trader"]) for one in self.listed_invitations().values()}
        if lost := [one for one in self.invitations if self.is_current(one[0]) and one[1:] not in invited]:
            self.report(f"{len(lost)} current invitations are erased, such as one of day {lost[0][0]}")
            self.invitations = [one for one in self.invitations if one not in lost]

    def download(self, file_id, size):
        parts = range(1, len(range(0, size, PART_BYTES)) + 1)
        requests = ({"action": "download", "id": file_id, "part": part} for part in parts)
        return b"".join(base64.b64decode(self.ask(OFFICER, "office/attachments", one)["data"]) for one in requests)

    def check_contents(self):
        self.check_lists()
        for application in self.current_applications():
            [stored] = self.ask(OFFICER, f"office/applications?id={application.id}")["applications"]
            files = {one["id"]: self.download(one["id"], one["size"]) for one in stored.get("attachments", [])}
            if (stored["state"], stored["event"]["carats"]) != (application.state, application.carats):
                self.report(f"application {application.id} was {application.state}, and is now {stored}")
            if files != application.files:
                self.report(f"the attachments of application {application.id} have changed")
        for day, about, text in self.notes:
            stored = [one["text"] for one in self.ask(OFFICER, "office-notes?about=" + about)["notes"]]
            if self.is_current(day) and text not in stored:
                self.report(f"a note of day {day} is erased")

    def check_erasure(self):
        """Approved applications stay as long as their certificates are open, so they need not be erased."""
        declined = [one for one in self.applications if one.state in ("rejected", "withdrawn")]
        expired = [one for one in declined if self.day - one.closed_day > ERASED_AFTER_DAYS]
        assert expired and self.abandoned_files, "the seed leaves nothing to erase"
        wait_until(lambda: not {one.id for one in expired} & self.listed_applications().keys(), "the retention")
        contents = self.abandoned_files + [content for one in expired for content in one.files.values()]
        markers = {content[:MARKER_BYTES] for content in contents}
        wait_until(lambda: not self.network.markers_on_disk(markers), "erased attachments to leave the disk")
        kept = {content[:MARKER_BYTES] for content in self.applications[0].files.values()}
        assert self.network.markers_on_disk(kept) == kept, "the search does not even find an attachment that is kept"
        self.done["erased"] = len(expired)


class Timers:
    """Runs the timers' commands, and remembers which folders are complete backups."""

    def __init__(self, network, report):
        self.network, self.report = network, report
        self.complete = {HOURLY: [], DAILY: []}

    def run(self, service):
        """Returns the finished command, and the folders that it has added."""
        before = backup_folders()
        done = run(*self.network.on_bw, *timer_arguments(service, self.network.folder, BACKUPS), check=False)
        added = backup_folders() - before
        if done.returncode == 0:
            self.complete[service] += added
        return done, added

    def back_up(self, service):
        done, added = self.run(service)
        if done.returncode != 0 or len(added) != 1:
            self.report(f"{service} failed with {free_bytes() // MIB} MiB free: {done.stderr.strip()}")

    def back_up_without_space(self, service):
        """Returns true if the backup was refused."""
        done, added = self.run(service)
        is_clean = done.returncode == FAILED_EXIT_CODE and "NO_SPACE" in done.stdout + done.stderr and not added
        if done.returncode != 0 and not is_clean:
            self.report(f"{service} exited with {done.returncode} and left {added}: {done.stderr.strip()}")
        return done.returncode != 0

    def check(self):
        kept = {folder for service, count in KEPT.items() for folder in self.complete[service][-count:]}
        folders = backup_folders()
        if lost := kept - folders:
            self.report(f"{len(lost)} of the newest complete backups are deleted, such as {min(lost).name}")
        if len(folders - kept) > INCOMPLETE_BACKUPS_MAX * len(KEPT):
            self.report(f"{len(folders - kept)} incomplete or old backups have piled up")
        if free_bytes() < DISK_BYTES // 2:
            self.report(f"the node and its {len(folders)} backups leave only {free_bytes() // MIB} MiB free")


class Years:
    """The calendar and the mishaps."""

    def __init__(self, network, seed):
        self.network, self.random = network, random.Random(seed)
        self.office, self.timers = Office(network, self.random, self.report), Timers(network, self.report)
        self.done = self.office.done
        self.activity = "start"

    def report(self, fault):
        print(f"FAULT on day {self.office.day}, in {self.activity}: {fault}", flush=True)

    def pass_months(self):
        days = self.random.randint(*STEP_DAYS)
        self.office.day += days
        self.network.advance_clocks(days)
        self.office.record_event()

    def ordinary_months(self):
        for _ in range(ROUNDS_PER_STEP):
            self.office.work()
            self.timers.back_up(HOURLY)
        for _ in range(DAILY_BACKUPS_PER_STEP):
            self.timers.back_up(DAILY)
        self.pass_months()

    def jump_forward(self):
        self.jump(self.random.randint(*FORWARD_JUMP_YEARS))

    def jump_backward(self):
        self.jump(-self.random.randint(*BACKWARD_JUMP_YEARS))

    def jump(self, years):
        """Work that is in progress during the jump must be finished afterwards."""
        office, seconds = self.office, years * 365 * DAY_SECONDS
        uploads, invitation = {"before": office.upload()}, office.invite()
        application = office.apply(office.upload())
        number = office.reserve(application)
        self.network.bw_clock.shift(seconds)
        with office.until_refused():
            uploads["during"] = office.upload()
            office.write_note()
            office.invite()
            office.reject(office.apply({}))
        office.record_event("--node", self.network.peer_address)
        self.timers.run(HOURLY)
        time.sleep(JUMP_SECONDS)
        self.network.bw_clock.shift(-seconds)
        self.network.wait_until_ready()
        office.record_event()
        office.abandon_upload()  # Each upload makes the node remove the old ones.
        if office.listed_applications()[application.id].get("number") != number:
            self.report("a number that was reserved today is released")
        office.approve(application, number)
        if (state := office.listed_invitations().get(invitation, {}).get("state", "erased")) != "open":
            self.report(f"today's invitation is {state}")
        for when, files in uploads.items():
            try:
                office.decide(office.apply(files))
            except Refused as refusal:
                self.report(f"a file that was uploaded just {when} the jump cannot be submitted: {refusal}")

    def upload_without_space(self):
        """Returns true if the upload was refused."""
        content = self.office.new_content()
        self.office.abandoned_files.append(content)
        try:
            upload(self.office.ask, content)
            return False
        except Refused as refusal:
            if "RECORD_FULL" not in str(refusal):
                self.report(f"an upload failed for another reason than space: {refusal}")
            return True

    def check_voting(self):
        """Without AE, no event becomes final unless BW votes. A client that chose its node might wait for AE."""
        self.network.processes["AE"].send_signal(signal.SIGSTOP)
        self.office.record_event("--node", self.network.peer_address)
        self.network.processes["AE"].send_signal(signal.SIGCONT)

    def wait_for_warnings(self):
        wait_until(lambda: all(text in self.network.readiness() for text in SPACE_WARNINGS), "the warnings about space")

    def has_no_space_warning(self):
        readiness = self.network.readiness()
        return readiness and not any(text in readiness for text in SPACE_WARNINGS)

    def disk_at_reserve(self):
        """Uploads and backups use up the last few megabytes above the reserve."""
        with disk_filled(RESERVE_BYTES + self.random.randint(1, 3) * MIB):
            while not self.upload_without_space() and free_bytes() > RESERVE_BYTES - LEDGER_GROWTH_BYTES_MAX:
                self.done["uploads near the reserve"] += 1
            for service in KEPT:
                self.timers.back_up_without_space(service)
            if free_bytes() <= RESERVE_BYTES - LEDGER_GROWTH_BYTES_MAX:
                self.report(f"the node's own jobs left only {free_bytes() // MIB} MiB free")
            self.office.record_event()

    def disk_nearly_full(self):
        with disk_filled(NEARLY_FULL_BYTES):
            for service in KEPT:
                if not self.timers.back_up_without_space(service):
                    self.report(f"{service} wrote a backup into the reserve")
            if not self.upload_without_space():
                self.report("an upload was stored in the reserve")
            self.pass_months()
            self.office.decide(self.office.apply({}))
            self.office.write_note()
            self.check_voting()
            if free_bytes() <= NEARLY_FULL_BYTES - LEDGER_GROWTH_BYTES_MAX:
                self.report(f"refused jobs left only {free_bytes() // MIB} MiB free")
            self.wait_for_warnings()

    def incomplete_backups(self):
        [key] = (self.network.folder / "viewing-keys").glob("*.key")
        moved = shutil.move(key, HOME)
        for _ in range(INCOMPLETE_BACKUPS_MAX + 2):
            self.office.decide(self.office.apply(self.office.upload()))
            for service in KEPT:
                done, added = self.timers.run(service)
                if done.returncode != FAILED_EXIT_CODE or "OMITTED" not in done.stdout or not added:
                    self.report(f"{service} did not write an incomplete backup: {done.stdout}{done.stderr}")
        shutil.move(moved, key)

    def perform(self, step):
        self.activity = step.__name__
        step()
        self.done[self.activity] += 1
        self.office.check_lists()
        self.timers.check()

    def finish(self):
        self.activity = "the final check"
        self.office.check_erasure()
        self.office.check_contents()
        earlier, last = self.random.sample(list(KEPT), 2)
        for service in (earlier, last):
            self.timers.back_up(service)
        wait_until(self.has_no_space_warning, "the warnings about space to end")
        run(*self.network.on_bw, "verify-backup", self.timers.complete[earlier][-1], "--identity", IDENTITY)
        self.activity = f"the restore from {last}"
        self.network.replace_node(self.timers.complete[last][-1])
        self.office.check_contents()

    def play(self):
        self.office.begin()
        mishaps = [self.jump_forward, self.jump_forward, self.jump_backward]
        mishaps += [self.disk_at_reserve, self.disk_nearly_full, self.incomplete_backups]
        for day, mishap in sorted(zip(self.random.sample(range(1, PLAYED_DAYS), len(mishaps)), mishaps)):
            self.work_until(day)
            self.perform(mishap)
        self.work_until(PLAYED_DAYS)
        self.finish()
        kinds = {"approved", "rejected", "withdrawn", "erased", *(mishap.__name__ for mishap in mishaps)}
        assert kinds <= set(+self.done) and self.office.invitations, f"the seed does too little: {self.done}"
        assert all(len(self.timers.complete[service]) > KEPT[service] for service in KEPT), "a series never rotated"

    def work_until(self, day):
        """Works at least once, so that a complete backup precedes each mishap, and time passes after it."""
        self.perform(self.ordinary_months)
        while self.office.day < day:
            self.perform(self.ordinary_months)


def main(seed, build, address, peer_address):
    file_system = mount_disk()
    with contextlib.ExitStack() as stack:
        years = Years(Network(stack, Path(build), address, peer_address), int(seed))
        years.play()
    backups = {service: len(folders) for service, folders in years.timers.complete.items()}
    print(f"seed {seed}: {years.office.day} days on {file_system}, {dict(years.done) | backups}")


if __name__ == "__main__":
    main(*sys.argv[1:])
