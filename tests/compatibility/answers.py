"""Converts the output of commands and routes to JSON values that can be compared. All functions are pure."""

import csv
import hashlib
import io
import json
import re
from typing import Any


def fingerprint(content: bytes) -> dict[str, Any]:
    """Describes bytes that must stay exactly the same."""
    return {"bytes": len(content), "sha256": hashlib.sha256(content).hexdigest()}


def csv_table(text: str) -> dict[str, Any]:
    """Returns the columns, and the rows by column name."""
    reader = csv.DictReader(io.StringIO(text.removeprefix("\ufeff")))
    return {"columns": reader.fieldnames, "rows": list(reader)}


def _with_null_cells(value: dict[str, Any]) -> dict[str, Any]:
    if isinstance(value.get("columns"), list) and isinstance(value.get("rows"), list):
        value["rows"] = [dict.fromkeys(value["columns"]) | row for row in value["rows"]]
    return value


def parsed(text: str | bytes) -> Any:
    """Parses JSON, or raises ValueError. Adds the NULL cells that a table's rows omit, because a later value in such a
    cell would otherwise pass as a new key."""
    return json.loads(text, object_hook=_with_null_cells)


def command_output(text: str) -> dict[str, Any]:
    """Returns the output's JSON value as "body", or several as "lines". Other output is prose, and is left out."""
    try:
        return {"body": parsed(text)}
    except ValueError:
        pass
    try:
        return {"lines": [json.loads(line) for line in text.splitlines()]} if text else {}
    except ValueError:
        return {}


def metric_names(text: str) -> list[str]:
    """Returns each metric's name with its type, and with each of its labels."""
    names = set(re.findall(r"^# TYPE (.*)", text, re.MULTILINE))
    for name, labels in re.findall(r"^(\w+)\{(.*)\}", text, re.MULTILINE):
        names.update(f"{name}{{{label}}}" for label in re.findall(r'(\w+)="', labels))
    return sorted(names)


def client_options(bash_completion: str, aliases: list[dict[str, str]]) -> dict[str, Any]:
    """Returns the options of each command. Hidden aliases count, so that a name can be replaced by a better one."""
    found = re.findall(r"'([a-z -]*)'\) commands='[^']*' options='([^']*)'", bash_completion)
    commands = {f"kimberlite {path}".strip(): set(options.split()) for path, options in found}
    for one in aliases:
        for command, options in list(commands.items()):
            if one["name"] in options:
                options.add(one["alias"])
            if f"{command} ".startswith(one["name"] + " "):
                commands[one["alias"] + command.removeprefix(one["name"])] = options
    return {
        command: {"options": sorted(options if command == "kimberlite" else options - commands["kimberlite"])}
        for command, options in commands.items()
    }


def routes(openapi: dict[str, Any]) -> list[str]:
    """Returns the operations of an OpenAPI document, such as "GET /v1/epoch/{epoch}"."""
    return [f"{method.upper()} {path}" for path, methods in openapi["paths"].items() for method in methods]


def by_name(value: Any) -> Any:
    """Turns each list of objects into an object, so that a catalogue may gain entries. An entry's key is its "name",
    or else its first value. A list stays as it is if these keys are not unique."""
    if isinstance(value, dict):
        return {key: by_name(each) for key, each in value.items()}
    if isinstance(value, list) and all(isinstance(entry, dict) for entry in value):
        named = {str(entry.get("name", next(iter(entry.values())))): by_name(entry) for entry in value}
        return named if len(named) == len(value) else value
    return {"names": value} if isinstance(value, list) else value
