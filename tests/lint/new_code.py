"""Selects the C++ sources to check: those changed since the commit in baseline.txt, which passed the linters."""

import functools
import pathlib
import re
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
BASELINE = "tests/lint/baseline.txt"
INCLUDE = re.compile(r'^#include [<"]([^>"]+)[>"]', re.MULTILINE)


@functools.cache
def included_by(name, folders):
    """Returns the names of the headers that a file includes, directly or through the headers in `folders`."""
    file = next((folder / name for folder in folders if (folder / name).is_file()), None)
    if not file:
        return frozenset()
    direct = [
        str(pathlib.PurePath(name).parent / header) if (file.parent / header).is_file() else header
        for header in INCLUDE.findall(file.read_text())
    ]
    return frozenset(direct).union(*(included_by(header, folders) for header in direct))


def baseline_commit(root: pathlib.Path, baseline_file: str = BASELINE) -> str:
    return (root / baseline_file).read_text().strip()


def changed_files(root: pathlib.Path, baseline_file: str = BASELINE) -> set[str] | None:
    """Returns the files that differ from the baseline, committed or not. Returns None if Git lacks the baseline.

    A moved file appears under both of its names.
    """
    diff = ["diff", "-z", "--name-only", "--no-renames", baseline_commit(root, baseline_file), "--"]
    changed: set[str] = set()
    for command in (diff, ["ls-files", "-z", "--others", "--exclude-standard"]):
        result = subprocess.run(["git", *command], cwd=root, capture_output=True, text=True, check=False)
        if result.returncode != 0:
            return None
        changed.update(result.stdout.split("\0")[:-1])
    return changed


def new_sources(sources, settings=None, root=ROOT):
    """Returns the changed `sources`, and for each changed header a source that includes it.

    Returns all sources if the changes are unknown, or if the checker's `settings` file is among them.
    """
    changed = changed_files(root)
    if changed is None or settings in changed:
        return set(sources)
    selected = {re.sub(r"\.h$", ".cc", name) for name in changed} & sources
    for header in sorted(name for name in changed if name.endswith(".h")):
        users = [source for source in sources if header in included_by(source, (root,))]
        if users:
            # Tests get fewer checks, so a source of the product comes first.
            selected.add(min(users, key=lambda source: (source.startswith("tests/"), source not in selected, source)))
    return selected


def select(sources, arguments, settings=None):
    """Returns the sources that a command line asks for: all with --all, the named ones, or else the new ones."""
    if arguments == ["--all"]:
        return set(sources)
    if unknown := sorted(set(arguments) - sources):
        raise SystemExit(f"{unknown[0]} is not a source of the build. Give a .cc file's path from the repository root.")
    return set(arguments) or new_sources(sources, settings)
