"""Decides which parts of an answer a release promises, and finds where a later answer breaks that promise.

All functions are pure.
"""

import dataclasses
import fnmatch
import json
import re
from collections.abc import Iterator
from typing import Any

# A recording has these in place of values of which only the type is promised.
ANY_TEXT = "<text>"
ANY_NUMBER = "<number>"
ANY_VALUE = "<any>"
PLACEHOLDER_TYPES: dict[str, tuple[type, ...]] = {ANY_TEXT: (str,), ANY_NUMBER: (int, float)}

# Texts are prose if they have one of these keys, or at least this many lower-case words.
PROSE_KEYS = {"message", "help", "meaning", "remedy", "advice", "title", "next", "benign_cause", "text_words"}
PROSE_WORDS_MIN = 4
# These describe the build or its speed, and not the ledger.
BUILD_KEYS = {"release", "software", "rules_known", "validator_rules", "seconds"}
# Ids, hashes, keys and ciphertexts, which depend on the random numbers in a new key or envelope.
RANDOM_TEXT = re.compile(r"[0-9a-f]{16}")
# The place of a new event depends on how the node groups events into blocks.
POSITION_KEYS = {"height", "log_index"}
# A list with one of these keys may gain entries.
GROWING_LISTS = {"columns", "names", "options"}
SHOWN_CHARACTERS_MAX = 200
SAMPLED_KEYS_MAX = 20


@dataclasses.dataclass(frozen=True)
class Variation:
    """What differs between two runs of one request."""

    keys: frozenset[str] = frozenset()
    texts: tuple[str, ...] = ()  # A text varies if it contains one of these, such as the temporary folder.
    follows_new_events: bool = False


def _is_prose(key: str, text: str) -> bool:
    words = re.findall(r"(?<!\S)[a-z]+(?=[ ,.:;]|$)", text)
    return key in PROSE_KEYS or len(words) >= PROSE_WORDS_MIN or (" " in text and text.endswith("."))


def promised_part(value: Any, variation: Variation, key: str = "") -> Any:
    """Returns the JSON value with a placeholder for each part that is prose or that varies."""
    if key in variation.keys or key in BUILD_KEYS or (variation.follows_new_events and key in POSITION_KEYS):
        return next((name for name, types in PLACEHOLDER_TYPES.items() if type(value) in types), ANY_VALUE)
    if isinstance(value, dict):
        return {name: promised_part(each, variation, name) for name, each in value.items()}
    if isinstance(value, list):
        return value if key in GROWING_LISTS else [promised_part(each, variation, key) for each in value]
    if not isinstance(value, str):
        return value
    is_random = variation.follows_new_events and RANDOM_TEXT.search(value)
    return ANY_TEXT if is_random or _is_prose(key, value) or any(text in value for text in variation.texts) else value


def sample_of(value: Any) -> Any:
    """Keeps only the first keys of each object, for a catalogue that is too large to record whole."""
    if not isinstance(value, dict):
        return value
    return {key: sample_of(each) for key, each in list(value.items())[:SAMPLED_KEYS_MAX]}


def _shown(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)[:SHOWN_CHARACTERS_MAX]


def _matches(recorded: Any, actual: Any) -> bool:
    if isinstance(recorded, str) and recorded in PLACEHOLDER_TYPES:
        return type(actual) in PLACEHOLDER_TYPES[recorded]
    return recorded == ANY_VALUE or (type(recorded) is type(actual) and recorded == actual)


def differences(recorded: Any, actual: Any, path: str = "") -> Iterator[tuple[str, str]]:
    """Yields a path, such as "/body/rows/0/carats", and a description for each broken promise."""
    if isinstance(recorded, dict) and isinstance(actual, dict):
        for key, value in recorded.items():
            if key in actual:
                yield from differences(value, actual[key], f"{path}/{key}")
            else:
                yield f"{path}/{key}", "is missing"
    elif isinstance(recorded, list) and isinstance(actual, list):
        if path.rpartition("/")[2] in GROWING_LISTS and all(isinstance(name, str) for name in recorded):
            yield from ((f"{path}/{name}", "is missing") for name in recorded if name not in actual)
        elif len(recorded) != len(actual):
            yield path, f"has {len(actual)} entries instead of {len(recorded)}"
        else:
            for index, value in enumerate(recorded):
                yield from differences(value, actual[index], f"{path}/{index}")
    elif not _matches(recorded, actual):
        yield path, f"is {_shown(actual)} instead of {_shown(recorded)}"


def _without(value: Any, paths: set[str], path: str = "") -> Any:
    """Returns a copy whose lists lack the entries at `paths`."""
    if isinstance(value, dict):
        return {key: _without(each, paths, f"{path}/{key}") for key, each in value.items()}
    if isinstance(value, list):
        entries = {f"{path}/{index}": each for index, each in enumerate(value)}
        return [_without(each, paths, place) for place, each in entries.items() if place not in paths]
    return value


def broken_promises(recorded: dict[str, Any], actual: dict[str, Any], corrections: list[dict[str, Any]]) -> list[str]:
    """Compares the answers by request. Returns a message for each difference that no correction explains, and for each
    correction that has no reason or explains no difference."""
    problems = []
    used = []
    for request, answer in recorded.items():
        candidates = [one for one in corrections if one["request"] == request]
        removals = [one for one in candidates if one.get("removed")]
        used += [one for one in removals if _without(answer, {one["path"]}) != answer]
        additions = [one for one in candidates if one.get("added")]
        used += [one for one in additions if _without(actual[request], {one["path"]}) != actual[request]]
        changes = [one for one in candidates if one not in removals + additions]
        expected = _without(answer, {one["path"] for one in removals})
        for path, description in differences(expected, _without(actual[request], {one["path"] for one in additions})):
            explaining = [one for one in changes if fnmatch.fnmatchcase(path, one["path"])]
            used += explaining
            if not explaining:
                problems.append(f"{request}\n    {path} {description}")
    for one in corrections:
        if not one.get("reason", "").strip():
            problems.append(f"{one['request']}\n    The exception has no reason. Say why the old result was wrong.")
        if one not in used:
            problems.append(f"{one['request']}\n    {one['path']} does not differ. Delete its exception.")
    return problems


def _calls(request: str, interface: str) -> bool:
    """Returns whether the request uses a command, or a route such as "GET /v1/epoch/{epoch}"."""
    pattern = "[^ ?]+".join(map(re.escape, re.split(r"\{\w+\}", interface)))
    return re.match(pattern + r"($|[ ?])", request) is not None


def coverage_gaps(documented: set[str], requests: list[str], unrecorded: dict[str, str]) -> list[str]:
    """Returns a message for each command or route that has neither a request nor a reason in `unrecorded`, and for each
    needless entry there."""
    missing = set()
    for interface in documented:
        start = interface.partition("{")[0]
        if not any(request.startswith(start) and _calls(request, interface) for request in requests):
            missing.add(interface)
    excused = {interface for interface, reason in unrecorded.items() if reason.strip()}
    return [
        *(f"{one} is not recorded. Give the reason under [unrecorded]." for one in sorted(missing - excused)),
        *(f"{one} is recorded or undocumented. Delete it from [unrecorded]." for one in unrecorded.keys() - missing),
    ]
