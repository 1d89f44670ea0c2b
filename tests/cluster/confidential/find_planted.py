"""Lists the files that contain a planted amount or text. Exits with 0 if there is one, and with 7 otherwise.

    find_planted.py AMOUNT_OR_TEXT... --in PATH...      an amount has the form 1234.56
    find_planted.py --self-test

An amount is sought as text with and without separators, as a varint, as 8 bytes in both orders, and as SQLite stores
it. The search also looks inside gzip, hexadecimal and base64 data. RocksDB compresses its files, so the search
also reads each database's records with the RocksDB library, and lists the database's folder if they have a match.
"""
import base64
import ctypes
import ctypes.util
import gzip
import itertools
import pathlib
import re
import sys
import zlib

NESTING_MAX = 2
# This status differs from that of a Python exception.
NOT_FOUND = 7


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def forms_of(planted):
    if not re.fullmatch(r"\d+\.\d\d", planted):
        return [planted.encode()]
    cents = int(planted.replace(".", ""))
    assert 2**32 <= cents < 2**47, "a shorter amount could occur by chance"
    grouped = f"{cents // 100:,}"
    texts = [str(cents // 100)] + [grouped.replace(",", mark) for mark in ",.' \u00a0\u202f"]
    return [text.encode() for text in texts] + [varint(cents), cents.to_bytes(8, "little"), cents.to_bytes(6, "big")]


def decompressions(data):
    for found in re.finditer(b"\x1f\x8b\x08", data):
        try:
            yield zlib.decompressobj(wbits=31).decompress(data[found.start() :])
        except zlib.error:
            pass


def decodings(data):
    runs = set(re.findall(rb"[0-9a-fA-F]{10,}", data))
    for skip in range(2):
        yield b"\0".join(bytes.fromhex(run[skip:][: (len(run) - skip) // 2 * 2].decode()) for run in runs)
    runs = {run.translate(bytes.maketrans(b"-_", b"+/")) for run in re.findall(rb"[\w+/-]{10,}", data)}
    for skip in range(4):
        yield b"\0".join(base64.b64decode(run[skip:] + b"A" * (-(len(run) - skip) % 4)) for run in runs)


def contains(data, forms, depth=0):
    # A vote journal has megabytes of zeros, and no form has more than a few.
    short = re.sub(b"\0" * 16 + b"+", b"\0" * 16, data)
    # Random hexadecimal digits would sometimes match a decimal amount.
    text = re.sub(rb"[0-9a-f]{32,}", b"", short)
    if any(form in (text if form.isdigit() else short) for form in forms):
        return True
    nested = itertools.chain(decompressions(data), decodings(short))
    return depth < NESTING_MAX and any(contains(inner, forms, depth + 1) for inner in nested if inner)


def rocksdb_records(folder):
    """Returns all keys and values of a database, which may be in use."""
    library = ctypes.CDLL(ctypes.util.find_library("rocksdb"))
    pointer, size, error = ctypes.c_void_p, ctypes.c_size_t(), ctypes.c_char_p()

    def call(name, *arguments, returns=pointer):
        function = getattr(library, "rocksdb_" + name)
        function.restype = returns
        result = function(*arguments)
        assert not error.value, error.value
        return pointer(result) if returns is pointer else result

    options, path, sizes, errors = call("options_create"), bytes(folder), ctypes.byref(size), ctypes.byref(error)
    names = call("list_column_families", options, path, sizes, errors, returns=ctypes.POINTER(ctypes.c_char_p))
    # The family "map" needs the node's merge operator. It is not compressed, so the search of the files covers it.
    wanted = [name for name in names[: size.value] if name != b"map"]
    count = len(wanted)
    names = (ctypes.c_char_p * count)(*wanted)
    families, family_options = (pointer * count)(), (pointer * count)(*[options] * count)
    database = call(
        "open_for_read_only_column_families", options, path, count, names, family_options, families, 0, errors
    )
    records = []
    for family in families:
        iterator = call("create_iterator_cf", database, call("readoptions_create"), pointer(family))
        call("iter_seek_to_first", iterator, returns=None)
        while call("iter_valid", iterator, returns=ctypes.c_ubyte):
            for part in "iter_key", "iter_value":
                start = call(part, iterator, sizes)
                records.append(ctypes.string_at(start, size.value) if size.value else b"")
            call("iter_next", iterator, returns=None)
        call("iter_destroy", iterator, returns=None)
        call("column_family_handle_destroy", pointer(family), returns=None)
    call("close", database, returns=None)
    return b"\0".join(records)


def self_test():
    forms, cents = forms_of("73918462.57"), 7391846257
    plain = [b"73918462.57", b"73,918,462.57", b"7391846257", b"\xf1\xbe\xda\xc4\x1b"]
    for sample in plain + [cents.to_bytes(8, order) for order in ("little", "big")]:
        for encode in bytes, gzip.compress, base64.b16encode, base64.b64encode, base64.urlsafe_b64encode:
            for padding in b"<<<<", b"<<<<<", b"<<<<<<":
                assert contains(b"x" + encode(padding + sample + b">>>>"), forms), (sample, encode)
    assert not contains(b"73918463.57", forms)


def search(planted, paths):
    forms, status = [form for one in planted for form in forms_of(one)], NOT_FOUND
    for path in map(pathlib.Path, paths):
        if not path.exists():
            print(f"{path} does not exist")
            return 2
        for file in [path] if path.is_file() else sorted(filter(pathlib.Path.is_file, path.rglob("*"))):
            contents = {file: file.read_bytes()}
            if file.name == "CURRENT":
                contents[file.parent] = rocksdb_records(file.parent)
            for place, data in contents.items():
                if contains(data, forms):
                    print(place)
                    status = 0
    return status


if __name__ == "__main__":
    if sys.argv[1:] == ["--self-test"]:
        sys.exit(self_test())
    middle = sys.argv.index("--in")
    sys.exit(search(sys.argv[1:middle], sys.argv[middle + 1 :]))
