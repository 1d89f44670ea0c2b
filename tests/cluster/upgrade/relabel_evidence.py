"""Makes an evidence file of format 3 acceptable to a verifier of release 0.5.0, as its sender could.

relabel_evidence.py FILE OUT
"""

import sys
from collections.abc import Iterator
from pathlib import Path

RECORDS_FIELD = 4
# That verifier does not read the export note of a certificate with sources, and would reject it as a surplus record.
UNREAD_KEYS = (b"export-note/", b"trade-note/", b"licence/")


def read_varint(data: bytes, at: int) -> tuple[int, int]:
    """Returns the number that starts at `at`, and the position after it."""
    number = shift = 0
    while True:
        number |= (data[at] & 0x7F) << shift
        at, shift = at + 1, shift + 7
        if data[at - 1] < 0x80:
            return number, at


def fields_of(message: bytes) -> Iterator[tuple[int, bytes, bytes]]:
    """Yields the number, the contents and the whole encoding of each field. All must have a length."""
    at = 0
    while at < len(message):
        tag, start = read_varint(message, at)
        length, start = read_varint(message, start)
        yield tag >> 3, message[start : start + length], message[at : start + length]
        at = start + length


def is_unread(number: int, contents: bytes) -> bool:
    return number == RECORDS_FIELD and next(fields_of(contents))[1].startswith(UNREAD_KEYS)


def main(source: str, target: str) -> None:
    fields = fields_of(Path(source).read_bytes())
    kept = b"".join(whole for number, contents, whole in fields if not is_unread(number, contents))
    Path(target).write_bytes(kept.replace(b"custody-evidence/3", b"custody-evidence/2", 1))


if __name__ == "__main__":
    main(*sys.argv[1:])
