"""Reads and writes recordings: JSON files that map each request to its answer.

To keep the files small, a table names its columns once, and has each row as a list under the key "cells".
"""

import json
import pathlib
from typing import Any

LINE_CHARACTERS_MAX = 400


def _packed(value: Any) -> Any:
    if not isinstance(value, dict):
        return value
    packed = {key: _packed(each) for key, each in value.items()}
    rows = value.get("rows")
    if isinstance(rows, list) and "columns" in value and all(list(row) == value["columns"] for row in rows):
        packed["cells"] = [list(row.values()) for row in packed.pop("rows")]
    return packed


def _unpacked(value: dict[str, Any]) -> dict[str, Any]:
    if "cells" in value and "columns" in value:
        value["rows"] = [dict(zip(value["columns"], row, strict=True)) for row in value.pop("cells")]
    return value


def _formatted(value: Any, indent: str) -> str:
    """Returns JSON in which each short or flat value, such as a row, has one line."""
    line = json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    if len(line) <= LINE_CHARACTERS_MAX or not isinstance(value, (dict, list)):
        return line
    children = value.values() if isinstance(value, dict) else value
    if not any(isinstance(child, (dict, list)) for child in children):
        return line
    inner = indent + " "
    labels = [json.dumps(key) + ": " if isinstance(value, dict) else "" for key in value]
    lines = [inner + label + _formatted(child, inner) for label, child in zip(labels, children)]
    return line[0] + "\n" + ",\n".join(lines) + "\n" + indent + line[-1]


def write(file: pathlib.Path, answers: dict[str, Any]) -> None:
    """Replaces the file. The requests keep their order."""
    file.write_text(_formatted(_packed(answers), "") + "\n", encoding="utf-8")


def read(file: pathlib.Path) -> dict[str, Any]:
    """Returns what write() was given. Raises ValueError if the file is malformed."""
    return json.loads(file.read_text(encoding="utf-8"), object_hook=_unpacked)
