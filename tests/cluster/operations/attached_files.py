"""Attaches files to a new application, or downloads those of all applications and prints their digests and names.

    attached_files.py NODE TRADER_KEY_FILE FILE...
    attached_files.py NODE OFFICER_KEY_FILE
"""

import base64
import hashlib
import json
import sys
from pathlib import Path
from urllib.error import HTTPError

from office_request import office_request

PART_BYTES = 49152
node, key_file, *names = sys.argv[1:]


def ask(path, body=None):
    try:
        return json.loads(office_request(node, key_file, "/v1/office/" + path, body and json.dumps(body)))
    except HTTPError as error:
        sys.exit(error.read().decode())


def upload(file):
    content = file.read_bytes()
    digest = hashlib.sha256(content).hexdigest()
    begun = ask("attachments", {"action": "begin", "name": file.name, "size": len(content), "sha256": digest})
    for start in range(begun["parts_stored"] * PART_BYTES, len(content), PART_BYTES):
        data = base64.b64encode(content[start : start + PART_BYTES]).decode()
        ask("attachments", {"action": "upload", "id": begun["id"], "part": start // PART_BYTES + 1, "data": data})
    return {"kind": "invoice", "id": begun["id"]}


def download(file):
    content = b""
    while len(content) < file["size"]:
        part = len(content) // PART_BYTES + 1
        content += base64.b64decode(ask("attachments", {"action": "download", "id": file["id"], "part": part})["data"])
    return content


if names:
    event = {"importer": "IN", "carats": "25.00", "usd": "9000.00"}
    ask("applications", {"action": "submit", "event": event, "attachments": [upload(Path(name)) for name in names]})
else:
    applications = [
        ask(f"applications?id={one['id']}")["applications"][0] for one in ask("applications")["applications"]
    ]
    files = [file for application in applications for file in application.get("attachments", [])]
    for file in sorted(files, key=lambda file: file["name"]):
        print(f"{hashlib.sha256(download(file)).hexdigest()}  {file['name']}")
