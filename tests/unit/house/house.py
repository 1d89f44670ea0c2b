"""The rules of the house, as a checker over a tree of sources.

Reads files as text, compiles nothing. `findings(root)` returns one line a fault, "path:line: rule: what is wrong", in
path order; an empty list means that the house stands. The rules say who may include whom, what may not appear in the
pure rooms, and the habits that keep a file readable. house_test.py shows each rule failing.

    python3 tests/unit/house/house.py [ROOT]    prints the findings, exits 1 if there are any
"""

import graphlib
import os
import re
import sys

# Room -> rooms whose headers it may include, besides its own. A file belongs to the deepest room that it lies in.
PROTOCOL = {"proto/base", "proto"}
TEXTS = PROTOCOL | {"proto/text"}
MAY_INCLUDE = {
    "proto/base": set(),
    "proto": {"proto/base"},
    "proto/text": PROTOCOL,
    "consensus": PROTOCOL,
    "storage": PROTOCOL,
    "node/ledger": PROTOCOL,
    "node/guidance": TEXTS | {"node/ledger"},
    "node/access": TEXTS | {"node/ledger"},
    "node/tables": TEXTS | {"node/access", "node/ledger"},
    "node/registers": TEXTS,
    "node/console": PROTOCOL,
    "node/net": PROTOCOL,
}


def storeys(common, *floors):
    """From the bottom up: each room may include `common`, its own doors and the floors below it, not its neighbours."""
    below = set()
    for rooms in floors:
        MAY_INCLUDE.update((room, common | doors | below) for room, doors in rooms.items())
        below = below | rooms.keys()


storeys(
    PROTOCOL,
    {"node/runtime/machine": {"storage"}},
    {"node/runtime/blocks": {"storage", "consensus", "node/ledger"},
     "node/runtime/peers": {"storage", "consensus", "node/ledger", "node/net"}},
    {"node/runtime/sync": {"storage", "consensus", "node/ledger", "node/net"}},
    {"node/runtime/core": {"storage", "consensus", "node/ledger", "node/net", "node/access"}},
    {"node/runtime/daemon": {"storage", "consensus", "node/ledger", "node/net", "node/access", "node/tables"}})
MAY_INCLUDE["node/api"] = TEXTS | {
    "storage", "node/ledger", "node/guidance", "node/net", "node/access", "node/tables", "node/console",
    "node/registers",
    "node/runtime/machine", "node/runtime/peers", "node/runtime/daemon"}
MAY_INCLUDE["node"] = PROTOCOL | {"node/api", "node/registers", "node/runtime/machine", "node/runtime/daemon"}
storeys(
    TEXTS,
    {"cli/terminal": set()},
    {"cli/home": set()},
    {"cli/nodes": {"node/tables"}, "cli/network": {"node/ledger"}},
    {"cli/audit": {"node/ledger", "node/tables"}, "cli/import": {"node/ledger", "node/guidance", "node/registers"},
     "cli/desk": {"node/console", "node/registers"}},
    {"cli/event": {"node/guidance"}, "cli/recovery": set()},
    {"cli/commands": {"node/ledger", "node/guidance", "node/tables", "node/registers"}},
    {"cli": {"node/registers"}})
# These have a main program and rooms, and no other folders.
HALLS = {"node", "cli"}
# The same for the scripts of the pages.
PAGES = "node/console"
MAY_IMPORT = {
    "words": set(),
    "proof": set(),
    "sheets": {"words", "proof"},
    "keys": {"words", "proof"},
    "parts": {"words", "proof", "sheets", "keys"},
    "papers": {"words", "sheets", "parts"},
    "pages": {"words", "proof", "parts", "papers"},
}
# Generated headers: whose stubs may be seen where.
RPC_ROOMS = {"node/api", "cli/nodes", "cli/import"}
# The store, its tests, the benchmark that asks RocksDB what this machine's disk can do, and simulated disks.
ROCKSDB_FOLDERS = ("storage/", "tests/unit/storage/", "tests/bench/", "tests/simulation/whole_node/")

# What motions change reads otherwise in the genesis document and in the raw record of the network or a participant. The
# rules know what is in force, and node/guidance says it to everybody else. Genesis' own are for who founds a network.
CHANGED_BY_MOTIONS = re.compile(r"(?:\.|->)(?:mutable_)?(?:parameters|receipt_policies|parameter_changes)\(\)")
READ_BY = {"proto", "node/ledger", "node/guidance", "cli/network"}

PURE_ROOMS = {"consensus", "node/ledger"}
PURE_FORBIDDEN_HEADERS = {
    "random", "thread", "mutex", "shared_mutex", "condition_variable", "future", "atomic", "ctime", "time.h",
    "sys/time.h", "unordered_map", "unordered_set", "fstream", "iostream",
}
PURE_FORBIDDEN_WORDS = re.compile(
    r"\b(system_clock|steady_clock|high_resolution_clock|clock_gettime|gettimeofday|random_device|mt19937(?:_64)?|"
    r"unordered_(?:multi)?(?:map|set)|rand|getenv)\b")
NO_FLOAT_ROOMS = {"proto", "consensus", "storage", "node/ledger"}
FLOAT_WORDS = re.compile(r"\b(double|float)\b")

LINES_MAX = 600
# Whoever looks for a place reads the names of a folder.
SOURCES_MAX = 45
# What two strangers must agree on is one subject, and its files are known by these names.
LARGE_FOLDERS = {"proto"}
# Written in halves so that this file does not find itself.
UNFINISHED = re.compile(r"\b(" + "TO" + "DO|FIX" + "ME|X" + "XX|HA" + r"CK)\b")
SWITCHED_OFF = re.compile(r"\b(GTEST_" + r"SKIP|DISABLED_\w+)\b")

SOURCE_SUFFIXES = (".h", ".cc")
COUNTED_SUFFIXES = SOURCE_SUFFIXES + (".ts", ".mjs", ".proto", ".py")
TEXT_SUFFIXES = (
    ".h", ".cc", ".proto", ".py", ".sh", ".cmake", ".md", ".toml", ".txt", ".json", ".ts", ".mjs", ".css", ".sql")
SKIPPED_FOLDERS = {"build", ".git", ".cache", "__pycache__"}
DATA_FOLDERS = ("tests/data/", "deploy/quickstart/data/")

# Columns of the table `network`: parameters as the genesis document had them.
OLD_PARAMETERS = re.compile(r"\bparameters_(?!now\b)\w+")

# The subfolders of the rules must not include each other in a cycle. Lookups are the lowest layer, and only the
# dispatcher may include the handlers of old rules versions.
LEDGER = "node/ledger"
LEDGER_SUBFOLDER = re.compile(LEDGER + r"/(\w+)/")
LEDGER_LOWEST, LEDGER_HIGHEST = "lookups", "legacy"

# A rules version compared with a number, in either order: `context.rules >= 3`, `2 < network.rules().number()`,
# `(SELECT rules_number FROM network) = 3`, `status['rules'] === 2`. In SQL, a single = compares as well.
FEATURE_TABLE = "proto/rules_features.h"
RULES_VERSION = r"""\w*rules\w*(?:\(\))?(?:(?:\.|->)(?:number|before|version)\(\))?(?:['"]\]|\s+FROM\s+\w+)?"""
VERSION_LITERAL = r"[1-9]\d*u?\b"


def version_comparison(operators):
    return re.compile(
        rf"\b{RULES_VERSION}\)*\s*(?:{operators})\s*{VERSION_LITERAL}|"
        rf"\b{VERSION_LITERAL}\s*(?:{operators})\s*(?:\(|SELECT\s|\w+(?:\(\))?(?:\.|->))*{RULES_VERSION}(?![\w.(]|->)",
        re.IGNORECASE)


VERSION_COMPARISON = version_comparison(r"[<>]=?|[=!]==?")
SQL_VERSION_COMPARISON = version_comparison(r"[<>!]=|<>|==?|[<>]|IN\s*\(|BETWEEN")

INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')
IMPORT = re.compile(r"""(?:from|import)\s*\(?'(\.[^']+)'""")
LINK = re.compile(r"\[[^\]]*\]\(([^)\s]+)\)")


def room_of(path):
    """The deepest room that a path lies in, or None outside of the rooms."""
    room = max((room for room in MAY_INCLUDE if path.startswith(room + "/")), key=len, default=None)
    return None if room in HALLS and os.path.dirname(path) != room else room


def is_in(path, rooms):
    return any(path.startswith(room + "/") for room in rooms)


def without_comments_and_texts(text):
    """The same text with comments and literals blanked out; line numbers stay."""
    pattern = re.compile(r'//[^\n]*|/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'', re.S)
    return pattern.sub(lambda found: re.sub(r"[^\n]", " ", found.group()), text)


def files_under(root):
    for folder, folders, names in os.walk(root):
        folders[:] = sorted(name for name in folders if name not in SKIPPED_FOLDERS)
        for name in sorted(names):
            yield os.path.relpath(os.path.join(folder, name), root).replace(os.sep, "/")


def include_faults(path, lines):
    room = room_of(path)
    in_tests = path.startswith("tests/")
    if room is None and is_in(path, HALLS):
        yield 1, "no-room", f"say in house.py what {os.path.dirname(path)} may include"
    for number, line in enumerate(lines, 1):
        found = INCLUDE.match(line)
        if not found:
            continue
        target = found.group(2)
        if target.startswith("rocksdb/") and not path.startswith(ROCKSDB_FOLDERS):
            yield number, "rocksdb", f"only storage/ may include <{target}>"
        if room is None:
            continue
        if target.startswith("tests/"):
            yield number, "include-graph", f"{room} includes a test's header, {target}"
        other = "rpc" if re.match(r"kimberlite/v1/service\.", target) else room_of(target)
        if other == "rpc":
            if room not in RPC_ROOMS:
                yield number, "include-graph", f"{room} may not speak gRPC: {target}"
        elif other and other != room and other not in MAY_INCLUDE[room]:
            yield number, "include-graph", f"{room} may not include {other}: {target}"
        elif found.group(1) == '"' and other is None and not target.startswith(("kimberlite/v1/", "tests/")):
            yield number, "include-path", f"write the path from the repository's root: {target}"
        if room in PURE_ROOMS and target in PURE_FORBIDDEN_HEADERS:
            yield number, "purity", f"{room} may not include <{target}>"
    if path.endswith(".h") and not any(line.strip() == "#pragma once" for line in lines):
        yield 1, "pragma-once", "a header without #pragma once"
    if path.endswith(SOURCE_SUFFIXES) and room and not in_tests and not (lines and lines[0].startswith("//")):
        if path.endswith(".h"):
            yield 1, "first-lines", "the first line must say what the file is for"


def word_faults(path, text):
    room = room_of(path)
    if room is None:
        return
    for number, line in enumerate(without_comments_and_texts(text).split("\n"), 1):
        if room in PURE_ROOMS and path.endswith(SOURCE_SUFFIXES):
            for found in PURE_FORBIDDEN_WORDS.finditer(line):
                if not line.lstrip().startswith("#"):
                    yield number, "purity", f"{room} may not use {found.group()}"
        if not is_in(path, READ_BY):
            for found in CHANGED_BY_MOTIONS.finditer(line):
                yield number, "in-force", f"ask node/guidance/parameters.h what is in force, not {found.group()[1:]}"
        if is_in(path, NO_FLOAT_ROOMS):
            for found in FLOAT_WORDS.finditer(line):
                yield number, "no-floating-point", f"{room} may not use {found.group()}"


def text_faults(path, lines):
    if path.endswith(SOURCE_SUFFIXES) and len(lines) > LINES_MAX:
        yield LINES_MAX + 1, "length", f"{len(lines)} lines; split it, {LINES_MAX} is the most"
    for number, line in enumerate(lines, 1):
        if UNFINISHED.search(line):
            yield number, "unfinished", f"finish it or leave it out: {line.strip()[:60]}"
        if path.startswith("tests/") and path.endswith(SOURCE_SUFFIXES) and SWITCHED_OFF.search(line):
            yield number, "switched-off", f"no test is switched off: {line.strip()[:60]}"


def import_faults(path, lines):
    """Of the pages' scripts."""
    room = os.path.dirname(path)[len(PAGES) + 1:]
    for number, line in enumerate(lines, 1):
        for target in IMPORT.findall(line):
            other = os.path.relpath(os.path.normpath(os.path.join(os.path.dirname(path), target)), PAGES)
            other = os.path.dirname(other)
            if room and other != room and not other.startswith("..") and other not in MAY_IMPORT.get(room, set()):
                yield number, "include-graph", f"{PAGES}/{room} may not import {other or 'what begins the pages'}"


def view_faults(lines):
    for number, line in enumerate(lines, 1):
        for found in OLD_PARAMETERS.finditer(line):
            yield number, "parameters", f"a motion may have changed {found.group()}: ask the view parameters_now"


def rules_version_faults(path, text):
    """Yields each comparison of a rules version with a number. String literals count, because they may hold SQL."""
    if path.startswith("tests/") or path == FEATURE_TABLE:
        return
    is_sql = path.endswith(".sql")
    code = re.sub(r"--.*" if is_sql else r"//.*", "", text)
    for found in (SQL_VERSION_COMPARISON if is_sql else VERSION_COMPARISON).finditer(code):
        number = code.count("\n", 0, found.start()) + 1
        yield number, "rules-version", f"check a feature of {FEATURE_TABLE} instead of {' '.join(found.group().split())}"


def ledger_includes(path, lines):
    """Yields (subfolder, included subfolder, path, line number) for each include between subfolders of the rules."""
    own = LEDGER_SUBFOLDER.match(path)
    for number, line in enumerate(lines if own else [], 1):
        found = INCLUDE.match(line)
        other = found and LEDGER_SUBFOLDER.match(found.group(2))
        if other and other.group(1) != own.group(1):
            yield own.group(1), other.group(1), path, number


def ledger_layer_faults(includes):
    """Yields each include that breaks the layers of the rules, and one include cycle if there is any."""
    graph = {}
    for folder, other, path, number in includes:
        if folder == LEDGER_LOWEST or other == LEDGER_HIGHEST:
            yield f"{path}:{number}: ledger-layers: {folder} may not include {other}"
        else:
            graph.setdefault(other, {}).setdefault(folder, f"{path}:{number}")
    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        cycle = error.args[1]
        yield f"{graph[cycle[1]][cycle[0]]}: include-cycle: {' includes '.join(cycle)}"


def folder_faults(paths):
    """Folders in which nobody finds anything."""
    sources = {}
    for path in paths:
        if path.endswith(COUNTED_SUFFIXES):
            sources.setdefault(os.path.dirname(path), []).append(path)
    for folder, files in sorted(sources.items()):
        if len(files) > SOURCES_MAX and folder not in LARGE_FOLDERS:
            yield f"{folder}: crowded: {len(files)} sources; give them rooms, {SOURCES_MAX} is the most"


def link_faults(root, path, lines):
    fenced = False
    for number, line in enumerate(lines, 1):
        if line.lstrip().startswith("```"):
            fenced = not fenced
        if fenced:
            continue
        for found in LINK.finditer(line):
            target = found.group(1).split("#")[0]
            if not target or re.match(r"[a-z]+:", target):
                continue
            place = os.path.normpath(os.path.join(root, os.path.dirname(path), target))
            if not os.path.exists(place):
                yield number, "dead-link", f"{target} does not exist"


def findings(root):
    """Every fault in the tree, sorted by path and line."""
    faults = list(folder_faults(files_under(root)))
    includes = []
    for path in files_under(root):
        if not path.endswith(TEXT_SUFFIXES) or path.startswith(DATA_FOLDERS):
            continue
        with open(os.path.join(root, path), encoding="utf-8") as file:
            text = file.read()
        lines = text.split("\n")
        if lines and lines[-1] == "":
            lines.pop()
        found = list(text_faults(path, lines))
        if path.endswith(SOURCE_SUFFIXES):
            found += include_faults(path, lines)
            includes += ledger_includes(path, lines)
        if path.endswith(SOURCE_SUFFIXES + (".sql", ".ts", ".mjs")):
            found += rules_version_faults(path, text)
        if path.endswith(SOURCE_SUFFIXES + (".proto",)):
            found += word_faults(path, text)
        if path.endswith(".ts") and path.startswith(PAGES + "/"):
            found += import_faults(path, lines)
        if path.endswith(".sql"):
            found += view_faults(lines)
        if path.endswith(".md"):
            found += link_faults(root, path, lines)
        faults += [f"{path}:{number}: {rule}: {what}" for number, rule, what in sorted(found)]
    return faults + list(ledger_layer_faults(includes))


def main(arguments):
    root = arguments[1] if len(arguments) > 1 else os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../..")
    faults = findings(root)
    for fault in faults:
        print(fault)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv))
