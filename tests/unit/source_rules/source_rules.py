"""Checks a source tree against the project's layering and style rules.

The checker reads files as text and compiles nothing. `findings(root)` returns one line per violation, in the form
"path:line: rule: problem". The rules define which modules may include which, and what deterministic modules may not
use. source_rules_test.py shows each rule failing.

    python3 tests/unit/source_rules/source_rules.py [ROOT]    prints the violations, and exits with 1 if there are any
"""

import graphlib
import functools
import os
import re
import sys
from collections.abc import Iterator

# Maps each module to the other modules whose headers it may include. A file belongs to its deepest enclosing module.
PROTOCOL = {"proto/base", "proto"}
TEXTS = PROTOCOL | {"proto/text"}
MAY_INCLUDE = {
    "proto/base": set(),
    "proto": {"proto/base"},
    "proto/text": PROTOCOL,
    "consensus": PROTOCOL,
    "storage": PROTOCOL,
    "node/ledger": PROTOCOL,
    "node/facts": TEXTS | {"node/ledger"},
    "node/prepare": TEXTS | {"node/facts", "node/ledger"},
    "node/guidance": TEXTS | {"node/facts", "node/ledger", "node/prepare"},
    "node/access": TEXTS | {"node/ledger"},
    "node/custody": PROTOCOL | {"node/facts", "node/ledger"},
    "node/tables": TEXTS | {"node/access", "node/custody", "node/facts", "node/ledger"},
    "node/office": TEXTS | {"node/facts", "node/ledger", "node/tables"},
    "node/registers": TEXTS,
    "node/console": TEXTS,
    "node/net": PROTOCOL,
}


def add_layers(common, *layers):
    """Adds layers, lowest first. A module may include `common`, its listed dependencies and all lower layers."""
    below = set()
    for modules in layers:
        MAY_INCLUDE.update((module, common | dependencies | below) for module, dependencies in modules.items())
        below = below | modules.keys()


add_layers(
    PROTOCOL,
    {"node/runtime/platform": {"storage"}},
    {
        "node/runtime/blocks": {"storage", "consensus", "node/ledger"},
        "node/runtime/peers": {"storage", "consensus", "node/ledger", "node/net"},
        "node/runtime/mail": {"node/guidance", "node/tables", "node/office"},
        "node/runtime/documents": {"storage", "node/ledger", "node/net", "node/access"},
        "node/runtime/private_data": {"storage", "node/ledger", "node/tables", "node/office"},
    },
    {"node/runtime/sync": {"storage", "consensus", "node/ledger", "node/net"}},
    {"node/runtime/core": {"storage", "consensus", "node/ledger", "node/net", "node/access"}},
    {
        "node/runtime/daemon": {
            "storage",
            "consensus",
            "node/ledger",
            "node/guidance",
            "node/net",
            "node/access",
            "node/tables",
            "node/office",
        }
    },
    {"node/runtime/backup": {"storage", "consensus", "node/ledger", "node/tables", "node/office"}},
)
MAY_INCLUDE["node/api"] = TEXTS | {
    "storage",
    "node/ledger",
    "node/guidance",
    "node/custody",
    "node/net",
    "node/access",
    "node/tables",
    "node/office",
    "node/console",
    "node/registers",
    "node/runtime/platform",
    "node/runtime/mail",
    "node/runtime/documents",
    "node/runtime/peers",
    "node/runtime/private_data",
    "node/runtime/daemon",
}
MAY_INCLUDE["node/commands"] = TEXTS | {
    "node/api",
    "node/office",
    "node/registers",
    "node/runtime/platform",
    "node/runtime/mail",
    "node/runtime/private_data",
    "node/runtime/daemon",
    "node/runtime/backup",
}
MAY_INCLUDE["node"] = MAY_INCLUDE["node/commands"] | {"node/commands"}
add_layers(
    TEXTS,
    {"cli/terminal": set()},
    {"cli/home": set()},
    {"cli/http": set()},
    {"cli/nodes": {"node/ledger", "node/guidance", "node/tables"}, "cli/network": {"node/ledger"}},
    {"cli/documents": {"node/ledger", "node/guidance", "node/tables"}, "cli/office": set()},
    {"cli/witness": set(), "cli/signing": {"node/ledger", "node/guidance", "node/tables"}},
    {
        "cli/audit": {"node/ledger", "node/tables"},
        "cli/import": {"node/ledger", "node/guidance", "node/registers"},
        "cli/local_console": {"node/console", "node/ledger", "node/guidance", "node/registers"},
    },
    {"cli/event": {"node/ledger", "node/guidance"}, "cli/recovery": set()},
    {"cli/custody": {"node/custody", "node/guidance", "node/tables"}},
    {"cli/certificates": {"node/ledger", "node/guidance"}},
    {"cli/proofs": {"node/custody", "node/ledger", "node/guidance"}},
    {"cli/monitor": set(), "cli/sample": set()},
    {"cli/commands": {"node/custody", "node/ledger", "node/guidance", "node/tables", "node/registers"}},
    {"cli": {"node/registers"}},
)
# The headers of node/guidance use types from the libraries below it, so its users may include those too.
MAY_INCLUDE.update(
    {module: used | {"node/facts", "node/prepare"} for module, used in MAY_INCLUDE.items() if "node/guidance" in used}
)
# These folders hold a main program. Each of their subfolders must be declared as a module above.
PROGRAM_FOLDERS = {"node", "cli"}
WEB_CONSOLE = "node/console"
# The folders of the web console's TypeScript, lowest layer first. A folder may import only from lower layers, so folders
# cannot form a cycle. The entry points are in the folder "".
CONSOLE_LAYERS = [
    {"words/en"},
    {"words", "proof"},
    {"formats", "keys", "ui"},
    {"api"},
    {"account", "concerns", "documents", "records"},
    {"checking", "forms", "tables"},
    {"frame", "signing"},
    {"activity", "bulk", "charts", "confidential", "custody", "front", "printing", "privacy"},
    {"certificate", "enrolment", "evidence", "explorer", "governance", "issuing", "library", "queue", "trader"},
    {"corrections", "flows", "people", "recording", "stock"},
    {"pages"},
    {""},
]
MAY_IMPORT = {folder: set().union(*CONSOLE_LAYERS[:at]) for at, layer in enumerate(CONSOLE_LAYERS) for folder in layer}
# The verifiers stand alone, and the components know nothing about the ledger.
MAY_IMPORT.update({"proof": set(), "ui": {"words"}})
# The modules that may include the generated gRPC stubs.
RPC_MODULES = {"node/api", "cli/nodes", "cli/signing", "cli/import"}
# RocksDB is used only by the store, its tests, the disk benchmark and the simulated disks.
ROCKSDB_FOLDERS = ("storage/", "tests/unit/storage/", "tests/bench/", "tests/simulation/whole_node/")

# Motions can change parameters and receipt policies, so the raw fields may be outdated. Only the rules, the facts,
# guidance and the code that founds a network may read them. All other code gets the values in force from node/facts.
CHANGED_BY_MOTIONS = re.compile(r"(?:\.|->)(?:mutable_)?(?:parameters|receipt_policies|parameter_changes)\(\)")
RAW_PARAMETER_READERS = {"proto", "node/ledger", "node/facts", "node/prepare", "node/guidance", "cli/network"}

PURE_MODULES = {"consensus", "node/facts", "node/ledger"}
PURE_FORBIDDEN_HEADERS = {
    "random",
    "thread",
    "mutex",
    "shared_mutex",
    "condition_variable",
    "future",
    "atomic",
    "ctime",
    "time.h",
    "sys/time.h",
    "unordered_map",
    "unordered_set",
    "fstream",
    "iostream",
}
PURE_FORBIDDEN_WORDS = re.compile(
    r"\b(system_clock|steady_clock|high_resolution_clock|clock_gettime|gettimeofday|random_device|mt19937(?:_64)?|"
    r"unordered_(?:multi)?(?:map|set)|rand|getenv|wall_clock_now|thread_processor_time)\b"
)
NO_FLOAT_MODULES = {"proto", "consensus", "storage", "node/ledger", "node/facts", "node/custody"}
FLOAT_WORDS = re.compile(r"\b(double|float)\b")

# Only DURABLE_FILES names files and folders, so that every such change survives a power cut. Each entry has a pattern,
# the replacement, and the other files that may use the pattern.
DURABLE_FILES = "proto/base/files.cc"
UNSAFE_FILE_CHANGES = [
    (r"(?<![\w.>])rename(?:at2?)?\s*\(", "move_file() or replace_file()", ()),
    # A backup shares files with an earlier one, and syncs all its folders before it gets its name.
    (r"\b(?:linkat|create_hard_link)\s*\(|::link\s*\(", "move_file()", ("node/runtime/backup/backup_writer.cc",)),
    # The import of a store goes through RocksDB's file system, in which the tests simulate power cuts.
    (r"\bRenameFile\s*\(", "move_file()", ("storage/store_import.cc",)),
    (r"(?<![\w.>])fsync\s*\(", "sync_to_disk() or sync_parent_folder()", ()),
    (r"(?<![\w.>])(?:mkdir(?:at)?|create_director(?:y|ies))\s*\(", "make_folder()", ()),
    # The exceptions append to a journal, write snapshots that are verified before use, and write to /proc.
    (
        r"(?<!<)\bo?fstream\b|\bO_TRUNC\b|(?<![\w.>])(?:creat|copy_file)\s*\(",
        "replace_file(), write_new_file() or UnfinishedFile",
        ("cli/import/journal.h", "storage/state_snapshot.cc", "node/registers/process/reader_process.cc"),
    ),
]

# The markers are split so that the patterns do not match this file.
UNFINISHED = re.compile(r"\b(" + "TO" + "DO|FIX" + "ME|X" + "XX|HA" + r"CK)\b")
SWITCHED_OFF = re.compile(r"\b(GTEST_" + r"SKIP|DISABLED_\w+)\b")

SOURCE_SUFFIXES = (".h", ".cc")
TEXT_SUFFIXES = (
    ".h",
    ".cc",
    ".proto",
    ".py",
    ".sh",
    ".cmake",
    ".md",
    ".toml",
    ".txt",
    ".json",
    ".ts",
    ".mjs",
    ".css",
    ".sql",
)
SKIPPED_FOLDERS = {"build", ".git", ".cache", "__pycache__"}
DATA_FOLDERS = ("tests/data/", "deploy/quickstart/data/")

# Matches the columns of the table `network` that hold the parameters from the genesis document.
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
        re.IGNORECASE,
    )


VERSION_COMPARISON = version_comparison(r"[<>]=?|[=!]==?")
SQL_VERSION_COMPARISON = version_comparison(r"[<>!]=|<>|==?|[<>]|IN\s*\(|BETWEEN")

# Each entry has the folder that it applies to, a forbidden pattern, and the advice.
WORDING_RULES = [
    (
        LEDGER,
        re.compile(r'(?:(?:\.|->)set_\w+|\bstore_certificate)\([^;"]*(?:"[^" ]* |\bmessage\.(?:text|cause|sentences))'),
        "a record may contain only the sentences of node/ledger/stored_sentences.h",
    ),
    (
        "",
        re.compile(r"\bmessage\.(?:text|cause|sentences)\(\)(?:\.(?:contains|r?find|starts_with|ends_with)| [=!]=)"),
        "test the error's reason, system code or remedy, and not its words",
    ),
    (
        "",
        re.compile(r'\bfail\(\s*Reason::\w+,[^,;]+,(?:\s*"[^"]*")*\s*"[^"]*[^".][.?]"\)'),
        "end the cause without a full stop, and give the remedy as a further argument",
    ),
]

INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')
IMPORT = re.compile(r"""(?:from|import)\s*\(?'(\.[^']+)'""")
LINK = re.compile(r"\]\(([^)\s]+)\)")
MANUAL_PAGE = re.compile(r"\bmanual/[\w/-]+\.md\b")


@functools.cache
def module_of(path):
    """Returns the deepest module that contains the path, or None."""
    module = max((module for module in MAY_INCLUDE if path.startswith(module + "/")), key=len, default=None)
    return None if module in PROGRAM_FOLDERS and os.path.dirname(path) != module else module


def is_in(path, modules):
    return any(path.startswith(module + "/") for module in modules)


def without_comments_and_literals(text):
    """Returns the text with comments and literals blanked out. Line numbers are preserved."""
    pattern = re.compile(r'//[^\n]*|/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'', re.S)
    return pattern.sub(lambda found: re.sub(r"[^\n]", " ", found.group()), text)


def files_under(root):
    for folder, folders, names in os.walk(root):
        folders[:] = sorted(name for name in folders if name not in SKIPPED_FOLDERS)
        for name in sorted(names):
            yield os.path.relpath(os.path.join(folder, name), root).replace(os.sep, "/")


def include_violations(path, lines):
    module = module_of(path)
    in_tests = path.startswith("tests/")
    if module is None and is_in(path, PROGRAM_FOLDERS):
        yield 1, "no-module", f"declare in source_rules.py what {os.path.dirname(path)} may include"
    for number, line in enumerate(lines, 1):
        found = INCLUDE.match(line)
        if not found:
            continue
        target = found.group(2)
        if target.startswith("rocksdb/") and not path.startswith(ROCKSDB_FOLDERS):
            yield number, "rocksdb", f"only storage/ may include <{target}>"
        if module is None:
            continue
        if target.startswith("tests/"):
            yield number, "include-graph", f"{module} includes a test's header, {target}"
        other = "rpc" if re.match(r"kimberlite/v1/service\.", target) else module_of(target)
        if other == "rpc":
            if module not in RPC_MODULES:
                yield number, "include-graph", f"{module} may not use gRPC: {target}"
        elif other and other != module and other not in MAY_INCLUDE[module]:
            yield number, "include-graph", f"{module} may not include {other}: {target}"
        elif found.group(1) == '"' and other is None and not target.startswith(("kimberlite/v1/", "tests/")):
            yield number, "include-path", f"write the path from the repository's root: {target}"
        if module in PURE_MODULES and target in PURE_FORBIDDEN_HEADERS:
            yield number, "purity", f"{module} may not include <{target}>"
    if path.endswith(".h") and not any(line.strip() == "#pragma once" for line in lines):
        yield 1, "pragma-once", "a header without #pragma once"
    if path.endswith(SOURCE_SUFFIXES) and module and not in_tests and not (lines and lines[0].startswith("//")):
        if path.endswith(".h"):
            yield 1, "first-lines", "a header must begin with a comment that describes it"


def word_violations(path, text):
    module = module_of(path)
    if module is None:
        return
    for number, line in enumerate(without_comments_and_literals(text).split("\n"), 1):
        if module in PURE_MODULES and path.endswith(SOURCE_SUFFIXES):
            for found in PURE_FORBIDDEN_WORDS.finditer(line):
                if not line.lstrip().startswith("#"):
                    yield number, "purity", f"{module} may not use {found.group()}"
        if not is_in(path, RAW_PARAMETER_READERS):
            for found in CHANGED_BY_MOTIONS.finditer(line):
                yield number, "in-force", f"get the value in force from node/facts/parameters.h, not from {found.group()[1:]}"
        if is_in(path, NO_FLOAT_MODULES):
            for found in FLOAT_WORDS.finditer(line):
                yield number, "no-floating-point", f"{module} may not use {found.group()}"


def durability_violations(path, text):
    if module_of(path) is None or path == DURABLE_FILES:
        return
    code = without_comments_and_literals(text)
    for pattern, replacement, exceptions in UNSAFE_FILE_CHANGES:
        for found in re.finditer(pattern, code) if path not in exceptions else ():
            name = found.group().strip(":( \n")
            yield code.count("\n", 0, found.start()) + 1, "durable-files", f"instead of {name}, use {replacement}"


def text_violations(path, lines):
    for number, line in enumerate(lines, 1):
        if UNFINISHED.search(line):
            yield number, "unfinished", f"finish the work or remove the marker: {line.strip()[:60]}"
        if path.startswith("tests/") and path.endswith(SOURCE_SUFFIXES) and SWITCHED_OFF.search(line):
            yield number, "switched-off", f"tests may not be disabled: {line.strip()[:60]}"


def console_imports(path, lines):
    """Yields (imported file, line number) for each import within the web console, also if it imports only types."""
    for number, line in enumerate(lines, 1):
        for target in IMPORT.findall(line):
            other = os.path.normpath(os.path.join(os.path.dirname(path), target))
            if other.startswith(WEB_CONSOLE + "/") and not other.endswith(".json"):
                yield other + ".ts", number


def import_violations(path, lines):
    """Yields each import that breaks the layers of the web console."""
    folder = os.path.dirname(os.path.relpath(path, WEB_CONSOLE))
    if folder not in MAY_IMPORT:
        yield 1, "no-module", f"add {WEB_CONSOLE}/{folder} to CONSOLE_LAYERS"
        return
    for imported, number in console_imports(path, lines):
        other = os.path.dirname(os.path.relpath(imported, WEB_CONSOLE))
        if other != folder and other not in MAY_IMPORT[folder]:
            yield number, "include-graph", f"{WEB_CONSOLE}/{folder} may not import {other or 'an entry point'}"


def cycle_violations(rule, verb, edges):
    """Yields one cycle if there is any. An edge is (user, used, place), where the place is a file and a line number."""
    graph = {}
    for user, used, place in edges:
        graph.setdefault(used, {}).setdefault(user, place)
    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        cycle = error.args[1]
        yield f"{graph[cycle[1]][cycle[0]]}: {rule}: {f' {verb} '.join(cycle)}"


def view_violations(lines):
    for number, line in enumerate(lines, 1):
        for found in OLD_PARAMETERS.finditer(line):
            yield number, "parameters", f"a motion may have changed {found.group()}: use the view parameters_now"


def rules_version_violations(path, text):
    """Yields each comparison of a rules version with a number. String literals count, because they may hold SQL."""
    if path.startswith("tests/") or path == FEATURE_TABLE:
        return
    is_sql = path.endswith(".sql")
    code = re.sub(r"--.*" if is_sql else r"//.*", "", text)
    if "rules" not in code.lower():
        return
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


def ledger_layer_violations(includes):
    """Yields each include that breaks the layers of the rules, and one include cycle if there is any."""
    edges = []
    for folder, other, path, number in includes:
        if folder == LEDGER_LOWEST or other == LEDGER_HIGHEST:
            yield f"{path}:{number}: ledger-layers: {folder} may not include {other}"
        else:
            edges.append((folder, other, f"{path}:{number}"))
    yield from cycle_violations("include-cycle", "includes", edges)


def outside_code_blocks(lines):
    """Yields the number and text of each Markdown line that is not in a fenced block."""
    fenced = False
    for number, line in enumerate(lines, 1):
        if line.lstrip().startswith("```"):
            fenced = not fenced
        if not fenced:
            yield number, line


@functools.cache
def heading_anchors(document):
    """Returns the anchors that GitHub gives to the document's headings."""
    with open(document, encoding="utf-8") as file:
        headings = [line.lstrip("#").strip() for _, line in outside_code_blocks(file) if line.startswith("#")]
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def link_violations(root, path, lines):
    for number, line in outside_code_blocks(lines):
        for link in LINK.findall(line):
            if re.match(r"[a-z]+:", link):
                continue
            target, _, anchor = link.partition("#")
            place = os.path.normpath(os.path.join(root, os.path.dirname(path), target or os.path.basename(path)))
            if not os.path.exists(place):
                yield number, "dead-link", f"{target} does not exist"
            elif anchor and place.endswith(".md") and anchor not in heading_anchors(place):
                yield number, "dead-link", f"{link} names a heading that does not exist"


def citation_violations(root, lines):
    """Checks the manual's pages that messages, comments and scripts cite by path."""
    for number, line in enumerate(lines, 1):
        for page in MANUAL_PAGE.findall(line):
            if not os.path.exists(os.path.join(root, "deploy", page)):
                yield number, "dead-link", f"{page} does not exist"


def wording_violations(path: str, text: str) -> Iterator[tuple[int, str, str]]:
    if module_of(path) is None:
        return
    for folder, pattern, advice in WORDING_RULES:
        for found in pattern.finditer(text if path.startswith(folder) else ""):
            yield text.count("\n", 0, found.start()) + 1, "wording", advice


def findings(root):
    """Returns every violation in the tree."""
    violations = []
    includes = []
    imports = []
    for path in files_under(root):
        if not path.endswith(TEXT_SUFFIXES) or path.startswith(DATA_FOLDERS):
            continue
        with open(os.path.join(root, path), encoding="utf-8") as file:
            text = file.read()
        lines = text.split("\n")
        if lines and lines[-1] == "":
            lines.pop()
        found = list(text_violations(path, lines))
        if path.endswith(SOURCE_SUFFIXES):
            found += include_violations(path, lines)
            found += durability_violations(path, text)
            found += wording_violations(path, text)
            includes += ledger_includes(path, lines)
        if path.endswith(SOURCE_SUFFIXES + (".sql", ".ts", ".mjs")):
            found += rules_version_violations(path, text)
        if path.endswith(SOURCE_SUFFIXES + (".proto",)):
            found += word_violations(path, text)
        if path.endswith(".ts") and path.startswith(WEB_CONSOLE + "/"):
            found += import_violations(path, lines)
            imports += [(path, other, f"{path}:{number}") for other, number in console_imports(path, lines)]
        if path.endswith(".sql"):
            found += view_violations(lines)
        if path.endswith(".md"):
            found += link_violations(root, path, lines)
        else:
            found += citation_violations(root, lines)
        violations += [f"{path}:{number}: {rule}: {what}" for number, rule, what in sorted(found)]
    return [*violations, *ledger_layer_violations(includes), *cycle_violations("import-cycle", "imports", imports)]


def main(arguments):
    root = arguments[1] if len(arguments) > 1 else os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../..")
    violations = findings(root)
    for violation in violations:
        print(violation)
    return 1 if violations else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv))
