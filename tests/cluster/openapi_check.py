"""Checks a node's OpenAPI document: it must list every path in the sources, and real responses must match its schemas.

    openapi_check.py NODE SOURCES ENVELOPE_ID     ENVELOPE_ID: the id of the first log leaf. BW-0000001 must exist.
"""
import json
import pathlib
import re
import sys
import urllib.error
import urllib.request

node, sources, envelope_id = sys.argv[1:]
PYTHON_TYPES = {"object": dict, "array": list, "string": str, "integer": int, "boolean": bool}


def get(path):
    return json.load(urllib.request.urlopen(node + path, timeout=30))


document = get("/v1/openapi")


def violations(value, schema, path):
    """Returns a message for each way in which the value violates the schema."""
    if "$ref" in schema:
        return violations(value, document["components"]["schemas"][schema["$ref"].rsplit("/", 1)[1]], path)
    if "anyOf" in schema:
        return min((violations(value, each, path) for each in schema["anyOf"]), key=len)
    if not isinstance(value, PYTHON_TYPES[schema["type"]]):
        return [f"{path} is not of type {schema['type']}: {value}"]
    found = []
    if "pattern" in schema and not re.match(schema["pattern"], value) or value not in schema.get("enum", [value]):
        found.append(f"{path} does not match its pattern or enumeration: {value}")
    if isinstance(value, list):
        for index, each in enumerate(value):
            found += violations(each, schema["items"], f"{path}[{index}]")
    if isinstance(value, dict) and "properties" in schema:
        found += [f"{path}.{name} is missing" for name in schema.get("required", []) if name not in value]
        for name, each in value.items():
            known = schema["properties"].get(name)
            found += violations(each, known, f"{path}.{name}") if known else [f"{path}.{name} is unknown"]
    return found


found = []
for reference in set(re.findall(r'"#/components/schemas/(\w+)"', json.dumps(document))):
    if reference not in document["components"]["schemas"]:
        found.append(f"there is no schema {reference}")
text = "".join(file.read_text() for file in pathlib.Path(sources).glob("*.[ch]*"))
for path in set(re.findall(r'"(/v1/[a-z/]+)"', text)):
    if not any(known == path or known.startswith(path.rstrip("/") + "/") for known in document["paths"]):
        found.append(f"{path} is not in the document")
for path, example in {
    "/v1/": "/v1/",
    "/v1/{table}": "/v1/certificates",
    "/v1/check": "/v1/check?number=BW-0000001",
    "/v1/status": "/v1/status",
    "/v1/blocks": "/v1/blocks",
    "/v1/block/{height_or_digest}": "/v1/block/1",
    "/v1/epochs": "/v1/epochs",
    "/v1/epoch/{epoch}": "/v1/epoch/1",
    "/v1/misbehaviour": "/v1/misbehaviour",
    "/v1/record/{kind}/{id}": "/v1/record/certificate/BW-0000001",
    "/v1/envelope/{id}": "/v1/envelope/" + envelope_id,
}.items():
    expected = document["paths"][path]["get"]["responses"]["200"]["content"]["application/json"]["schema"]
    found += violations(get(example), expected, example)
# Every table and kind of record has its own path, and the rows and records that exist match their schemas.
operations = [operation for path in document["paths"].values() for operation in path.values()]
if len({operation["operationId"] for operation in operations}) != len(operations):
    found.append("two operations have the same id")
for table in get("/v1/")["rows"]:
    path = "/v1/" + table["table"]
    operation = document["paths"][path]["get"]
    page = operation["responses"]["200"]["content"]["application/json"]["schema"]
    found += sorted(set(re.sub(r"\[\d+\]", "", each) for each in violations(get(path + "?limit=1000"), page, path)))[:3]
    missing = set(table["columns"].split()) - {parameter["name"] for parameter in operation["parameters"]}
    found += [f"{path} has no parameter {column}" for column in missing]
for path, example in {
    "/v1/trace": "?number=BW-0000001",
    "/v1/search": "?text=BW-0000001",
    "/v1/actions": "?record=certificate/BW-0000001",
    "/v1/record/network": "",
    "/v1/record/participant/{id}": "BW",
    "/v1/record/certificate/{id}": "BW-0000001",
}.items():
    expected = document["paths"][path]["get"]["responses"]["200"]["content"]["application/json"]["schema"]
    found += violations(get(path.removesuffix("{id}") + example), expected, path)
try:
    get("/v1/record/certificate/BW-9999999")
except urllib.error.HTTPError as refused:
    found += violations(json.load(refused), {"$ref": "#/components/schemas/Refusal"}, "refusal")
sys.exit("\n".join(found) or 0)
