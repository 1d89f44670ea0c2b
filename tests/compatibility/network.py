"""Runs requests against a network with one node. README.md describes their syntax. Not thread-safe."""

import base64
import dataclasses
import datetime
import http.client
import itertools
import json
import os
import pathlib
import re
import shlex
import string
import struct
import subprocess
import time
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

import answers

HOST = "127.0.0.1"
NODE = "IN"
CONFIGURATION = f"nodes/{NODE}/kimberlited.toml"
OFFICE_KEY = "IN/body-IN-AUTHORITY"
PROGRAMS = {"kimberlite": "cli/kimberlite", "kimberlited": "node/kimberlited"}
CLOCK_LIBRARY = "tests/cluster/chaos/libshifted_clock.so"
WAIT_SECONDS_MAX = 180
POLL_SECONDS = 0.05
TOKEN_SECONDS = 600
STREAMED_ENTRIES = 12


@dataclasses.dataclass
class Request:
    words: list[str]
    notes: dict[str, str]  # what follows " | ", such as {"as": "nobody"}

    @staticmethod
    def parse(line: str) -> "Request":
        text, *notes = line.split(" | ")
        return Request(shlex.split(text), {note.partition(" ")[0]: note.partition(" ")[2] for note in notes})


def _milliseconds(iso_time: str) -> int:
    return int(datetime.datetime.fromisoformat(iso_time).timestamp() * 1000)


def _varint(value: int) -> bytes:
    return bytes([value]) if value < 128 else bytes([value % 128 + 128]) + _varint(value // 128)


def _message(*fields: int | bytes) -> bytes:
    """Encodes a protobuf message whose fields are numbered from 1."""
    encoded = b""
    for number, value in enumerate(fields, 1):
        if isinstance(value, int):
            encoded += _varint(number * 8) + _varint(value)
        else:
            encoded += _varint(number * 8 + 2) + _varint(len(value)) + value
    return encoded


def _public_key(key: Ed25519PrivateKey) -> bytes:
    return key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)


def _signed(key: Ed25519PrivateKey, tag: bytes, payload: bytes) -> bytes:
    return _message(payload, _public_key(key), key.sign(b"kimberlite/v1/" + tag + b"\n" + payload))


class Network:
    """The home folder `home`, whose node listens on three ports from `base_port`. The wall clock of both programs
    starts at `now`, an ISO 8601 time. Call stop() when you are done."""

    def __init__(self, build: pathlib.Path, home: pathlib.Path, base_port: int, now: str) -> None:
        self._build = build
        self._home = home
        self._ports = {"peer": base_port, "grpc": base_port + 1, "http": base_port + 2}
        self._node: subprocess.Popen[bytes] | None = None
        self._chain_id = b""
        self._clock_offset_ms = _milliseconds(now) - int(time.time() * 1000)
        home.with_suffix(".clock").write_bytes(struct.pack("q", self._clock_offset_ms))
        self._environment = {
            **{name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")},
            "KIMBERLITE_HOME": str(home),
            "KIMBERLITE_CLOCK_FILE": str(home.with_suffix(".clock")),
            "LD_PRELOAD": str((build / CLOCK_LIBRARY).resolve(strict=True)),
            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0",
            "TZ": "UTC",
        }
        self._variables = {"CONFIG": CONFIGURATION, "OFFICE": _public_key(self._key(OFFICE_KEY)).hex()}
        for file in (home / "client.toml", home / CONFIGURATION):
            text = file.read_text()
            for name, port in self._ports.items():
                text = re.sub(rf"(?m)^{name} = .*", f'{name} = "{HOST}:{port}"', text)
            file.write_text(text)

    def start(self) -> None:
        """Starts the node, and waits until it is ready. Raises RuntimeError if it exits or takes too long."""
        command = [str(self._build / PROGRAMS["kimberlited"]), "run", "--config", CONFIGURATION]
        with open(self._home.with_suffix(".log"), "ab") as log:
            self._node = subprocess.Popen(command, cwd=self._home, env=self._environment, stdout=log, stderr=log)
        self._wait_for("/readyz", "nobody")
        self._chain_id = bytes.fromhex(self.get("/v1/status", "nobody")["chain_id"])
        self.wait_for_tables()

    def stop(self) -> int | None:
        """Stops the node, and returns its exit code, or None if it was not running."""
        node, self._node = self._node, None
        if node is None:
            return None
        node.terminate()
        try:
            return node.wait(WAIT_SECONDS_MAX)
        finally:
            node.kill()

    def wait_for_tables(self) -> None:
        """Waits until the tables include every final block, so that no answer depends on the machine's speed."""
        if self._node is None:
            return
        height = self.get("/v1/status")["final_height"]
        # The node's own government reads a second set of tables, with decrypted values.
        for reader in (OFFICE_KEY, "BW/root"):
            self._wait_for(f"/v1/certificates?limit=1&wait_for={height}", reader)

    def get(self, path: str, reader: str = OFFICE_KEY) -> Any:
        """Returns the JSON body of a route."""
        with self._open("GET", path, reader) as response:
            return json.load(response)

    def answer(self, line: str) -> dict[str, Any]:
        """Performs one request, and returns the parts of its result that programs can rely on."""
        request = Request.parse(string.Template(line).safe_substitute(self._variables))
        match request.words:
            case ["STOP"]:
                return {"exit": self.stop()}
            case ["FILE", name]:
                return answers.fingerprint((self._home / name).read_bytes()) if (self._home / name).exists() else {}
            case ["OPTIONS"]:
                aliases = json.loads(self._run("kimberlite", "--json", "help", "aliases").stdout)
                return answers.client_options(self._run("kimberlite", "completion", "bash").stdout, aliases)
            case [program, *arguments] if program in PROGRAMS:
                answer = self._answer_command(program, arguments)
            case _:
                answer = self._answer_route(request)
        if "keep" in request.notes:
            value: Any = answer.get("body", {})
            for key in request.notes["keep"].split("/"):
                value = value[int(key)] if isinstance(value, list) else value.get(key, {})
            self._variables[key] = str(value)
        return answers.by_name(answer) if "catalogue" in request.notes else answer

    def _run(self, program: str, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [str(self._build / PROGRAMS[program]), *arguments],
            cwd=self._home,
            env=self._environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            timeout=2 * WAIT_SECONDS_MAX,
        )

    def _answer_command(self, program: str, arguments: list[str]) -> dict[str, Any]:
        if program == "kimberlite" and "--csv" not in arguments:
            arguments = ["--json", *arguments]
        if program == "kimberlite" and "--timeout" not in arguments:
            arguments = ["--timeout", str(WAIT_SECONDS_MAX), *arguments]
        result = self._run(program, *arguments)
        answer: dict[str, Any] = {"exit": result.returncode}
        if reason := re.search(r"^(?:error|kimberlited): ([A-Z][A-Z_]{3,})\b", result.stderr, re.MULTILINE):
            answer["reason"] = reason[1]
        if "--help" in arguments:
            return answer | {"options": re.findall(r"^  (?:-\w, ?)?(--[a-z-]+)", result.stdout, re.MULTILINE)}
        if "--csv" in arguments:
            return answer | {"body": answers.csv_table(result.stdout)}
        return answer | answers.command_output(result.stdout)

    def _answer_route(self, request: Request) -> dict[str, Any]:
        method, path, *rest = request.words
        body = self._body(*rest) if rest else None
        with self._open(method, path, request.notes.get("as", OFFICE_KEY), body) as response:
            media_type = response.headers.get_content_type()
            answer: dict[str, Any] = {"status": response.status}
            answer |= {name: response.headers[name] for name in request.notes.get("headers", "").split()}
            if media_type == "text/event-stream":
                entries = (json.loads(line.removeprefix(b"data:")) for line in response if line.startswith(b"data:"))
                return answer | {"lines": list(itertools.islice(entries, STREAMED_ENTRIES))}
            content = response.read()
        if "exact" in request.notes:
            return answer | {"type": media_type} | answers.fingerprint(content)
        if path == "/metrics":
            return answer | {"names": answers.metric_names(content.decode())}
        if path == "/v1/openapi":
            return answer | {"names": answers.routes(json.loads(content))}
        if media_type == "application/json":
            return answer | {"body": answers.parsed(content)}
        if media_type == "text/csv":
            answer["body"] = answers.csv_table(content.decode())
        return answer | {"type": media_type}

    def _body(self, form: str, argument: str = "") -> bytes:
        if form == "file":
            return (self._home / argument).read_bytes()
        if form == "batch":
            return json.dumps({"envelopes": [base64.b64encode(self._body("file", argument)).decode()]}).encode()
        if form == "unsigned":
            not_after_ms = _milliseconds(self.get("/v1/status")["ledger_time"]) + TOKEN_SECONDS * 1000
            return _message(self._chain_id, NODE.encode(), not_after_ms, b"compatibility-01", bytes.fromhex(argument))
        return form.encode() + (b"\n" + self._body("file", argument) if argument else b"")

    def _key(self, name: str) -> Ed25519PrivateKey:
        seed = re.findall(r"^kimberlite-key-v1 (\S+)", (self._home / f"keys/{name}.key").read_text(), re.MULTILINE)[0]
        return Ed25519PrivateKey.from_private_bytes(base64.b64decode(seed))

    def _open(self, method: str, path: str, reader: str, body: bytes | None = None) -> http.client.HTTPResponse:
        headers = {"Connection": "close"}
        if reader != "nobody":
            expiry_ms = int(time.time() + TOKEN_SECONDS) * 1000 + self._clock_offset_ms
            token = _message(self._chain_id, reader.partition("/")[0].encode(), NODE.encode(), expiry_ms)
            signed = _signed(self._key(reader), b"read-pass", token)
            headers["Authorization"] = "Bearer " + base64.b64encode(signed).decode()
        connection = http.client.HTTPConnection(HOST, self._ports["http"], timeout=WAIT_SECONDS_MAX)
        connection.request(method, path, body, headers)
        return connection.getresponse()

    def _wait_for(self, path: str, reader: str) -> None:
        deadline = time.monotonic() + WAIT_SECONDS_MAX
        while self._node is not None and self._node.poll() is None and time.monotonic() < deadline:
            try:
                with self._open("GET", path, reader) as response:
                    if response.status == http.HTTPStatus.OK:
                        return
                    if response.status != http.HTTPStatus.SERVICE_UNAVAILABLE:
                        raise RuntimeError(f"{path} returned {response.status}: {response.read()!r}")
            except ConnectionError:
                pass  # The node does not listen yet.
            time.sleep(POLL_SECONDS)
        raise RuntimeError(f"The node did not serve {path}. Its log:\n{self._home.with_suffix('.log').read_text()}")
