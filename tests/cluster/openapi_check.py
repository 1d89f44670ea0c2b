"""Checks a node's OpenAPI document: it lists every path in the sources, types every body, and matches real responses.

    openapi_check.py NODE SOURCES KEYS

NODE is BW's node, whose ledger has the confirmed certificate BW-0000001. SOURCES is the folder node/, and KEYS has BW's
keys. A response with a key that its schema does not declare fails the check, and so does an operation that is not called.
"""
import base64
import datetime
import hashlib
import json
import pathlib
import re
import sys
import time
import urllib.error
import urllib.request
from typing import Any, Iterator

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

node, sources, keys = sys.argv[1], pathlib.Path(sys.argv[2]), pathlib.Path(sys.argv[3])
TYPES = {
    "object": [dict],
    "array": [list],
    "string": [str],
    "integer": [int],
    "number": [int, float],
    "boolean": [bool],
}
JSON, NUMBER, TRADER, TODAY = "application/json", "BW-0000001", "BW-TRADER-01", datetime.date.today()
GOODS = {"importer": "IN", "basis": "production", "origin": "BW", "carats": "8.00", "usd": "1200.00"}

document = json.load(urllib.request.urlopen(node + "/v1/openapi", timeout=60))
status = json.load(urllib.request.urlopen(node + "/v1/status", timeout=60))
schemas = document["components"]["schemas"]
operations = {(method, path): one for path, methods in document["paths"].items() for method, one in methods.items()}
called: set[tuple[str, str]] = set()
found: list[str] = []


def untyped_parts(schema: Any, path: str) -> Iterator[str]:
    """Yields each place at which the schema allows values of any type."""
    if not isinstance(schema, dict):
        yield path
    elif "$ref" in schema:
        if schema["$ref"].rsplit("/", 1)[1] not in schemas:
            yield path
    elif parts := schema.get("anyOf") or schema.get("oneOf") or schema.get("allOf"):
        for part in parts:
            yield from untyped_parts(part, path)
    elif schema.get("type") == "array":
        yield from untyped_parts(schema.get("items"), path + "[]")
    elif schema.get("type") == "object":
        for name, part in schema.get("properties", {}).items():
            yield from untyped_parts(part, f"{path}.{name}")
        if "additionalProperties" in schema or "properties" not in schema:
            yield from untyped_parts(schema.get("additionalProperties"), path + ".*")
    elif schema.get("type") not in TYPES:
        yield path


def resolved(schema: dict) -> dict:
    """Follows a reference, and merges the objects of allOf."""
    if "$ref" in schema:
        return resolved(schemas[schema["$ref"].rsplit("/", 1)[1]])
    if "allOf" not in schema:
        return schema
    parts = [resolved(part) for part in schema["allOf"]]
    properties = {name: each for part in parts for name, each in part["properties"].items()}
    return {"type": "object", "properties": properties, "required": sum((p.get("required", []) for p in parts), [])}


def violations(value: Any, schema: dict, path: str) -> list[str]:
    """Returns a message for each way in which the value violates the schema."""
    schema = resolved(schema)
    if choices := schema.get("anyOf") or schema.get("oneOf"):
        return min((violations(value, each, path) for each in choices), key=len)
    if value is None and schema.get("nullable"):
        return []
    if type(value) not in TYPES[schema["type"]]:
        return [f"{path} is not of type {schema['type']}"]
    wrong = []
    if "pattern" in schema and not re.match(schema["pattern"], value) or value not in schema.get("enum", [value]):
        wrong.append(f"{path} does not match its pattern or enumeration: {value}")
    if isinstance(value, list):
        for each in value:
            wrong += violations(each, schema["items"], path + "[]")
    if isinstance(value, dict):
        wrong += [f"{path}.{name} is missing" for name in schema.get("required", []) if name not in value]
        for name, each in value.items():
            known = schema.get("properties", {}).get(name) or schema.get("additionalProperties")
            wrong += violations(each, known, f"{path}.{name}") if known else [f"{path}.{name} is unknown"]
    return wrong


def varint(value: int) -> bytes:
    return bytes([value]) if value < 128 else bytes([value % 128 + 128]) + varint(value // 128)


def message(*fields: int | bytes) -> bytes:
    """Encodes a protobuf message whose fields are numbered from 1."""
    return b"".join(
        varint(at * 8) + varint(one) if isinstance(one, int) else varint(at * 8 + 2) + varint(len(one)) + one
        for at, one in enumerate(fields, 1)
    )


class Signer:
    def __init__(self, file: str) -> None:
        seed = re.findall(r"^kimberlite-key-v1 (\S+)", (keys / file).read_text(), re.MULTILINE)[0]
        self._key = Ed25519PrivateKey.from_private_bytes(base64.b64decode(seed))
        self.public_key = self._key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
        self.token = base64.b64encode(self.sign(b"read-pass", message(chain_id, b"BW", b"BW", expiry_ms))).decode()

    def sign(self, tag: bytes, payload: bytes) -> bytes:
        return message(payload, self.public_key, self._key.sign(b"kimberlite/v1/" + tag + b"\n" + payload))


chain_id, expiry_ms = bytes.fromhex(status["chain_id"]), int(time.time() + 600) * 1000
officer, trader = Signer("body-BW-AUTHORITY.key"), Signer(f"trader-{TRADER}.key")


def call(path: str, rest: str = "", body: Any = None, method: str = "", by: Signer = officer, code: int = 200) -> Any:
    """Calls an operation, and checks both bodies. `rest` replaces the path's parameters, and may end with a query."""
    method = method or ("get" if body is None else "post")
    operation, target = operations[method, path], path.split("{")[0] + rest
    if isinstance(body, dict):
        found.extend(violations(body, operation["requestBody"]["content"][JSON]["schema"], "request to " + target))
        body = json.dumps(body).encode()
    request = urllib.request.Request(
        node + target, body, {"Authorization": "Bearer " + by.token}, method=method.upper()
    )
    try:
        response = urllib.request.urlopen(request, timeout=60)
        called.add((method, path))
    except urllib.error.HTTPError as refused:
        response = refused
    assert response.status == code, (target, response.status, response.read())
    declared = operation["responses"].get(str(code), operation["responses"]["default"])["content"]
    media_type = response.headers.get_content_type()
    assert media_type in declared, f"{target} does not declare {media_type}"
    if media_type != JSON:
        return response
    value = json.load(response)
    found.extend(violations(value, declared[JSON]["schema"], target))
    return value


def complete(events: list[dict], **options: Any) -> list[dict]:
    request = {"key": officer.public_key.hex(), "day": str(TODAY), "events": events, **options}
    entries = call("/v1/complete", body=request)["events"]
    for entry in entries:
        assert ("bytes" in entry) != ("refusal" in entry or "on_ledger" in entry), entry
        found.extend(violations(entry["event"], schemas["Event"], "completed event"))
    return entries


def envelope_of(event: dict) -> bytes:
    return message(chain_id, b"BW", expiry_ms, b"openapi-check-01", bytes.fromhex(complete([event])[0]["bytes"]))


def check_the_checks() -> None:
    anything = {"type": "object", "additionalProperties": True}
    nested = {"type": "object", "properties": {"list": {"type": "array", "items": anything}}}
    for broken in ({}, {"type": "object"}, {"type": "array"}, {"$ref": "#/Missing"}, anything, nested):
        assert list(untyped_parts(broken, "")), broken
    for value in ({}, {"action": "cert.ship", "seals": [1]}, {"action": "cert.ship", "surplus": ""}, {"action": "x"}):
        assert violations(value, schemas["Event"], ""), value


def check_document() -> None:
    bodies = list(schemas.items())
    for (_, path), operation in operations.items():
        for body in [*operation["responses"].values(), operation.get("requestBody", {"content": {}})]:
            bodies += [(path, media.get("schema")) for media in body["content"].values()]
    found.extend(f"{part} is untyped" for name, schema in bodies for part in untyped_parts(schema, name))
    text = "".join(file.read_text() for file in sources.glob("api/http/*.[ch]*"))
    routes = "".join(file.read_text() for file in sources.glob("office/routes/*_routes.cc"))
    office = re.findall(r'\{"([a-z-]+)", (?:true|false),', routes)
    assert "companies" in office
    for path in re.findall(r'"(/v1/[a-z/-]+)"', text) + ["/v1/office/" + name for name in office]:
        if not any(known == path or known.startswith(path.rstrip("/") + "/") for known in document["paths"]):
            found.append(f"{path} is not in the document")
    if len({operation["operationId"] for operation in operations.values()}) != len(operations):
        found.append("two operations have the same id")


def check_ledger() -> None:
    for name in ("status", "blocks", "epochs", "misbehaviour", "schema", "openapi", "record/network"):
        call("/v1/" + name)
    for path, rest in (
        ("check", f"?number={NUMBER}&carats=9.00"),
        ("check", "?number=BW-9999999"),
        ("concerns", f"?number={NUMBER}"),
        ("block/{height_or_digest}", "1"),
        ("epoch/{epoch}", "1"),
        ("record/{kind}/{id}", f"certificate/{NUMBER}"),
        ("record/participant/{id}", "BW"),
        ("record/certificate/{id}", NUMBER),
        ("proof/{kind}/{id}", f"certificate/{NUMBER}"),
        ("custody/{number}", NUMBER),
        ("actions", f"?record=certificate/{NUMBER}&key={officer.public_key.hex()}"),
        ("code", "?text=BW"),
    ):
        call("/v1/" + path, rest)
    call("/v1/record/certificate/{id}", "BW-9999999", code=404)
    with call("/v1/log", "?from=0") as stream:
        lines = (json.loads(line[6:]) for line in stream if line.startswith(b"data: "))
        start = next(lines)
        entries = [next(lines) for _ in range(start["log_size"])]
    for data in [start, *entries]:
        found.extend(violations(data, schemas["LogData"], "/v1/log"))
    first = next(entry for entry in entries if "envelope_id" in entry)
    assert call("/v1/envelope/{id}", first["envelope_id"])["log_index"] == first["index"]


def check_tables() -> None:
    for table in call("/v1/")["rows"]:
        path = "/v1/" + table["table"]
        call(path, "?limit=1000")
        missing = set(table["columns"].split()) - {one["name"] for one in operations["get", path]["parameters"]}
        found.extend(f"{path} has no parameter {column}" for column in missing)
    for name in ("trace", "shares", "mining_trace", "custody_links", "custody_corrections"):
        call("/v1/" + name, f"?number={NUMBER}")
    for name in ("origin_flows", "holdings"):
        call("/v1/" + name, "?origin=BW")
    call("/v1/search", f"?text={NUMBER}")
    call("/v1/lookup", "?text=authority")
    for name in ("refusals", "refusals_a24", "refusals_odd"):
        call("/v1/" + name)
    for name in ("json", "csv", "sheet", "html", "xlsx"):
        call("/v1/{table}", "certificates?format=" + name)
    call("/v1/{table}", "today?participant=BW&format=atom")


def check_signing() -> None:
    content = b"An invented guideline\n"
    digest = hashlib.sha256(content).hexdigest()
    call("/v1/document/{document}", "BW-" + digest, content, "put")
    accepted = envelope_of(
        {"action": "document.add", "digest": digest, "bytes": len(content), "type": "text", "audience": "public"}
    )
    refused = envelope_of({"action": "cert.ship", "number": "BW-9999999", "seals": ["S1"]})
    for path, envelope in (("/v1/dry-run", accepted), ("/v1/trial", refused)):
        result = call(path, "?key=" + officer.public_key.hex(), envelope)
        assert result["accepted"] == (envelope is accepted), result
    signed = [officer.sign(b"envelope-signature", envelope) for envelope in (accepted, refused)]
    call("/v1/envelope", body=signed[0])
    call("/v1/envelope", "?refused=422", signed[1], code=422)
    call("/v1/envelopes", body={"envelopes": [base64.b64encode(one).decode() for one in signed]})
    call("/v1/document/{document}", "BW-" + digest)
    complete([{"action": "motion.open", "id": "M-1", "event": {"action": "measure.lift", "id": "M-0"}}])
    correction = {"action": "correct.certificate", "number": NUMBER, "parcels": 7, "cause": "miscounted"}
    (entry,) = complete([correction], **{"try": True})
    assert ("correction" in entry) == (status["rules"] >= 5), entry


def check_registers() -> None:
    """Sends registers with titles, names, questions and faults through both steps of an import."""
    exports = f"""Exports
Number,Destination,Origin,Carats,Value (USD),Date of issue,Exporter trader,Exporter name,Consignee name,Flight
BW-0000101,IN,BW,8.00,1200.00,{TODAY},{TRADER},Sample Gems,Example Cutters,A1
{NUMBER},IN,BW,9.00,1200.00,{TODAY},{TRADER},Sample Gems,Example Cutters,B2
BW-0000103,IN,BW,1.00,1200.00,31/02/2027,{TRADER},Sample Gems,Example Cutters,C3
Total,,,18.00,3600.00
"""
    imports = f"""Number,Origin,Carats,Value (USD),Date of issue,Parcels
AO-0000123,AO,8.00,1200.00,{TODAY},1
{NUMBER},AO,8.00,1200.00,{TODAY},1
"""
    call("/v1/register", body=b'{"template": true}\n')
    call("/v1/register", body=b'{"file": "empty.xlsx"}\nPK\x03\x04', code=400)
    for event, text in (("cert.issue", exports), ("receipt.confirm", imports)):
        head = {"file": "register.csv", "party": "BW", "event": event, "rules": status["rules"]}
        head["map"] = {"event": event, "values": {"Example Cutters": "IN-TRADER-01"}}
        lines = call("/v1/register", body=f"{json.dumps(head)}\n{text}".encode())["lines"]
        valid = [line for line in lines if "fault" not in line]
        assert len(valid) == 2, lines
        rows = [{key: line[key] for key in schemas["RowDetails"]["properties"] if key in line} for line in valid]
        complete([line["event"] for line in valid], **{"try": True, "rows": rows})


def check_office() -> None:
    named = {"name": "Sample Gems", "address": "1 Example Road"}
    call("/v1/office-notes", body={"about": NUMBER, "text": "The seal is intact."})
    assert call("/v1/office-notes", f"?about={NUMBER}")["notes"]
    for path, key, value in (("companies", "trader", TRADER), ("foreign-parties", "number", NUMBER)):
        call("/v1/office/" + path, body={key: value, **named})
        call("/v1/office/" + path, body={"fill": [{key: value, "name": "Other Gems"}, {key: "?", **named}]})
    call("/v1/office/certificate-companies", body={"number": NUMBER, "name": "Sample Gems NV", "reason": "Misspelt"})
    assert call("/v1/office/foreign-parties", f"?numbers={NUMBER}")["parties"]
    invited = call("/v1/office/invitations", body={"trader": TRADER, "person": {"name": "Employee A"}})
    call("/v1/office/enrolment", body={"token": invited["token"]})
    call("/v1/office/invitations", body={"cancel": invited["invitation"]["id"]})
    call("/v1/office/people", body={"id": invited["invitation"]["person"]["id"], "name": "Employee B"})
    assert call("/v1/office/people", f"?trader={TRADER}")["people"]
    call("/v1/office/attachment-limits")
    invoice = {"name": "invoice.pdf", "size": 3, "sha256": hashlib.sha256(bytes(3)).hexdigest()}
    file = {"id": call("/v1/office/attachments", body={"action": "begin", **invoice}, by=trader)["id"]}
    call("/v1/office/attachments", body={"action": "upload", "part": 1, "data": "AAAA", **file}, by=trader)
    content = {
        "event": GOODS,
        "consignee": named,
        "attachments": [{"kind": "invoice", **file}],
        "references": [{"kind": "invoice", "text": "2027/14"}],
    }
    applied = call("/v1/office/applications", body={"action": "submit", **content}, by=trader)
    call("/v1/office/attachments", body={"action": "download", "part": 1, **file})
    call("/v1/office/approved-application", f"?number={NUMBER}")
    call("/v1/office/references", by=trader)
    revision = {key: applied["application"][key] for key in ("id", "revision")}
    call("/v1/office/applications", body={"action": "reject", "reason": "No invoice", **revision})
    call("/v1/office/remarks", body={"number": NUMBER, "kind": "discrepancy", "text": "A seal differs."}, by=trader)
    for name in ("companies", "invitations", "applications", "remarks"):
        assert call("/v1/office/" + name)[name]


def check_prints() -> None:
    number = "BW-0000777"
    issue = {"action": "cert.issue", "number": number, "exporter_trader": TRADER, "parcels": 1, **GOODS}
    issue["hs"] = [{"hs": "710231", "carats": GOODS["carats"], "usd": GOODS["usd"]}]
    call("/v1/envelope", body=officer.sign(b"envelope-signature", envelope_of(issue)))
    assert call("/v1/office/prints", f"?number={number}")["obstacle"] == "companies"
    call("/v1/office/foreign-parties", body={"number": number, "name": "Example Cutters"})
    call("/v1/office/letterhead", body={"name": "Sample Authority"})
    call("/v1/office/prints", body={"number": number, "revision": 1, "request_id": "ab" * 16})
    assert call("/v1/office/prints", f"?number={number}")["needs_reason"]


def check_erasure() -> None:
    root, party = Signer("root.key"), {"kind": "company", "subject": "BW-TRADER-77"}
    call("/v1/office/companies", body={"trader": party["subject"], "name": "Former Gems"})
    assert call("/v1/office/privacy", by=root)["parties"]
    assert call("/v1/office/erasure-review", body=party, by=root)["counts"]
    call("/v1/office/erasures", body={"request_id": "ab" * 16, **party}, by=root)
    assert call("/v1/office/erasures", by=root)["erasures"]
    call("/v1/office/activity", body={"action": "download", "file": "activity.csv"}, by=root)
    assert call("/v1/office/activity", by=root)["activity"]


def check_confidential_values() -> None:
    assert call("/v1/opening/{number}", NUMBER)["values"]
    closed = TODAY - datetime.timedelta(days=250)
    assert call("/v1/trade-draft", f"?period={closed.year}Q{(closed.month + 2) // 3}")["flows"]
    # Only such a network serves every operation. The schemas of all records come from the same code.
    found.extend(f"{one} was not called" for one in operations.keys() - called if not one[1].startswith("/v1/record/"))


try:
    for check in (
        check_the_checks,
        check_document,
        check_signing,
        check_ledger,
        check_office,
        check_prints,
        check_erasure,
        check_registers,
        check_tables,
    ):
        check()
    if status.get("confidential_values"):
        check_confidential_values()
finally:
    print("\n".join(sorted(set(found))), file=sys.stderr)
sys.exit(1 if found else 0)
