"""Locks a running node's office file, as an administrator's `sqlite3` session can, and checks what still responds.

    locked_office_check.py NODE KEY_FILE OFFICE_FILE
"""

import json
import sqlite3
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from urllib.error import HTTPError

from office_request import office_request, send

node, key_file, office_file = sys.argv[1:]
# A request that waits for the lock, or for a thread that does, takes at least this long.
LOCK_TIMEOUT_SECONDS = 5
OFFICE_REQUESTS = 90
SHEET = "/v1/parcels?format=sheet"
CHECK = "/v1/check?number=BW-0000001"
CONCERNS = "/v1/concerns?number=BW-0000001"


def use_office(number):
    """Reads or changes the companies. Returns "ok", or the reason code."""
    body = json.dumps({"trader": "BW-TRADER-01", "name": f"Kalahari Rough {number}"}) if number % 3 == 0 else None
    try:
        office_request(node, key_file, "/v1/office/companies", body)
        return "ok"
    except HTTPError as error:
        return json.load(error)["reason"]


def without_delay(path, is_officer=False):
    start = time.monotonic()
    body = office_request(node, key_file, path) if is_officer else send(node + path, timeout=60).read().decode()
    assert time.monotonic() - start < LOCK_TIMEOUT_SECONDS, f"{path} waited for the lock"
    return body


with ThreadPoolExecutor(OFFICE_REQUESTS) as clients:
    reader = sqlite3.connect(f"file:{office_file}?mode=ro", uri=True, isolation_level=None)
    reader.execute("BEGIN")
    reader.execute("SELECT * FROM companies").fetchall()
    assert use_office(0) == "ok", "a reader blocks the office"
    reader.close()

    # The first lock keeps out only writers, and the second also readers.
    for lock in ("IMMEDIATE", "EXCLUSIVE"):
        administrator = sqlite3.connect(office_file, timeout=60, isolation_level=None)
        if lock == "EXCLUSIVE":
            administrator.execute("PRAGMA locking_mode = EXCLUSIVE")
        administrator.execute(f"BEGIN {lock}")
        outcomes = clients.map(use_office, range(OFFICE_REQUESTS))
        # The first page finds a lock that keeps out readers, and gives the office's requests time to arrive.
        for path in (SHEET, "/v1/search?text=BW-0000001", "/v1/today?format=atom", CHECK, CONCERNS):
            assert "BW-0000001" in without_delay(path, is_officer=True), path
        for path in ("/livez", "/readyz", "/metrics", "/checkpoint", "/v1/status", "/v1/parcels", CHECK):
            without_delay(path)
        if lock == "IMMEDIATE":
            assert "Kalahari Rough" in without_delay(SHEET, is_officer=True)
        administrator.close()
        assert set(outcomes) <= {"ok", "OVERLOADED", "UNAVAILABLE"}

    assert set(clients.map(use_office, range(OFFICE_REQUESTS))) == {"ok"}
    assert "Kalahari Rough" in office_request(node, key_file, SHEET)
