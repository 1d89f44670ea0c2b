"""Reads the commands and options of kimberlite or kimberlited from their help output.

The man pages and the manual's command reference are both generated from the result.
"""

import dataclasses
import os
import re
import subprocess

# The column at which descriptions start in the help output.
DESCRIPTION_COLUMN = 30
ENTRY = re.compile(r"^  (\S.*?)(?:  +(.*))?$")
HEADING = re.compile(r"[A-Z][A-Za-z ]*:")
HELP_OPTION = "-h, --help"
# Every command's help ends with a line that starts with these words.
GLOBAL_OPTIONS_HINT = "For global options"

Entry = tuple[str, str]


@dataclasses.dataclass
class Command:
    path: list[str]  # The words after the program's name. Empty for the program itself.
    description: str
    usage: str
    options: list[Entry]  # The arguments, then the options.
    example: str = ""
    notes: str = ""
    subcommands: list["Command"] = dataclasses.field(default_factory=list)


def output_of(program: str, arguments: list[str]) -> str:
    """Runs the program and returns its output. argv[0] is the bare name, so that usage lines show no build path."""
    name = os.path.basename(program)
    return subprocess.run([name, *arguments], executable=program, capture_output=True, text=True, check=True).stdout


def sections(help_text: str) -> dict[str, list[str]]:
    """Returns the lines under each heading. Paragraphs without a heading are collected under the empty heading."""
    found: dict[str, list[str]] = {"": []}
    for paragraph in re.split(r"\n\n+", help_text.strip("\n")):
        first, *rest = paragraph.split("\n")
        if HEADING.fullmatch(first):
            found[first[:-1]] = rest
        else:
            found[""] += [first, *rest]
    return found


def entries(lines: list[str]) -> list[Entry]:
    """Returns the name and description of each option or command, with continuation lines joined."""
    found: list[Entry] = []
    for line in lines:
        if match := ENTRY.match(line):
            found.append((match[1], match[2] or ""))
        elif line.startswith(" " * DESCRIPTION_COLUMN):
            found[-1] = (found[-1][0], f"{found[-1][1]} {line.strip()}".strip())
        else:
            rest = re.split(r"  +", line.strip(), maxsplit=1)
            joint = "" if found[-1][0].endswith(",") else " "
            found[-1] = (found[-1][0] + joint + rest[0], "".join(rest[1:]))
    return [entry for entry in found if entry[0] != HELP_OPTION]


def read_command(program: str, path: list[str]) -> Command:
    parts = sections(output_of(program, [*path, "--help"]))
    text = [line for line in parts[""] if not line.startswith(GLOBAL_OPTIONS_HINT)]
    usage = next(index for index, line in enumerate(text) if line.startswith("Usage: "))
    return Command(
        path=path,
        description=" ".join(text[:usage]),
        usage=text[usage].removeprefix("Usage: "),
        options=entries(parts.get("Arguments", []) + parts.get("Options", [])),
        example=" ".join(line.strip() for line in parts.get("Example", [])),
        notes=" ".join(text[usage + 1 :]),
        subcommands=[read_command(program, [*path, name]) for name, _ in entries(parts.get("Commands", []))],
    )


def read_program(program: str) -> tuple[Command, dict[str, list[Command]]]:
    """Returns the program with its global options, and its top-level commands by task."""
    top = read_command(program, [])
    if top.subcommands:
        return top, {"Commands": top.subcommands}
    # The client's --help is only an overview. Its full lists are help topics.
    top.options = entries(sections(output_of(program, ["help", "options"]))["Options"])
    tasks = sections(output_of(program, ["help", "commands"]))
    return top, {
        task: [read_command(program, [name]) for name, _ in entries(lines)] for task, lines in tasks.items() if task
    }
