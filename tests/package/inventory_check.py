#!/usr/bin/env python3
"""Checks that a release names its distribution and source packages wherever a vulnerability scanner looks for them.

    inventory_check.py release BILL IMAGE PROGRAM  checks the files of a release, which contains this program
    inventory_check.py programs PROGRAM...         checks what deploy/release/inventory.py would write for them

The expected values come from dpkg on this machine, which must be the build machine. Not covered: a real scanner, and
code that Debian compiles into a library without declaring it.
"""

import json
import os
import platform
import re
import subprocess
import sys
import tarfile
import tempfile
import unittest
import urllib.parse
from pathlib import Path

INVENTORY = Path(__file__).resolve().parents[2] / "deploy/release/inventory.py"
SYSTEM = platform.freedesktop_os_release()
IMAGE_FILES = ["etc/os-release", "etc/debian_version", "var/lib/dpkg/status"]
ROW = "${Package} ${Version} ${source:Package} ${source:Version}\n"
expect = unittest.TestCase()


def run(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, **options).stdout


def query(row_format, *arguments):
    return run("dpkg-query", "--show", "--showformat", row_format, *arguments)


def expected_rows(libraries):
    """Returns a ROW for each binary package in the bill, and for each other source that Debian built into one."""
    names = [library["name"] for library in libraries if "arch=source" not in library["purl"]]
    rows = set(query(ROW, *names).splitlines())
    for entry in filter(None, query("${Built-Using},${Static-Built-Using},", *names).split(",")):
        name, _, version = entry.strip(" )").split()
        if not any(row.endswith(f" {name} {version}") for row in rows):
            rows.add(f"{name} {version} {name} {version}")
    return rows


def row_from_purl(library):
    """Reads a component as Grype does."""
    path, qualifiers = library["purl"].split("?")
    values = dict(urllib.parse.parse_qsl(qualifiers))
    expect.assertEqual(values["distro"], f"debian-{SYSTEM['VERSION_ID']}")
    return f"{urllib.parse.unquote(path.removeprefix('pkg:deb/debian/'))} {values['upstream']}".replace("@", " ")


def row_from_properties(library):
    """Reads a component as Trivy does."""
    values = {each["name"].removeprefix("aquasecurity:trivy:"): each["value"] for each in library["properties"]}
    version = f"{values.get('SrcEpoch', '')}:{values['SrcVersion']}-{values.get('SrcRelease', '')}".strip(":-")
    return f"{library['name']} {library['version']} {values['SrcName']} {version}"


def compiler_of(program):
    """Returns the newest version of GCC that has left its mark in the program."""
    marks = re.findall(r"GCC: \(.*\) ([\d.]+)", run("readelf", "--string-dump=.comment", program))
    return max(marks, key=lambda version: int(version.split(".")[0]))


def check(bill, root, program):
    systems = [(each["name"], each["version"]) for each in bill["components"] if each["type"] == "operating-system"]
    expect.assertEqual(systems, [("debian", SYSTEM["VERSION_ID"])])
    expect.assertEqual(run("sh", "-c", ". etc/os-release; echo $ID $VERSION_ID", cwd=root).split(), list(systems[0]))
    expect.assertEqual((root / "etc/debian_version").read_text().strip(), SYSTEM["VERSION_ID"])

    (gcc,) = [each for each in bill["components"] if each["name"] == "gcc"]
    expect.assertEqual(gcc["version"], compiler_of(program))

    libraries = [each for each in bill["components"] if each["type"] == "library" and each is not gcc]
    rows = expected_rows(libraries)
    expect.assertCountEqual(map(row_from_purl, libraries), rows)
    expect.assertCountEqual(map(row_from_properties, libraries), rows)
    expect.assertCountEqual(query(ROW, f"--admindir={root}/var/lib/dpkg").splitlines(), rows)

    # These cover code that is compiled in, bundled into the web console, linked directly and linked indirectly.
    sources = {re.sub(r"^boost.*", "boost", row.split()[2]) for row in rows}
    expect.assertEqual({"boost", "cli11", "node-qrcode-generator", "openssl", "glibc", "krb5"} - sources, set())
    defined = [each["bom-ref"] for each in bill["components"]]
    expect.assertCountEqual({ref for each in bill["dependencies"] for ref in each["dependsOn"]}, defined)
    print(f"the bill of materials and the image name the sources of {len(rows)} packages")


def extract(image, root):
    with tarfile.open(image) as archive:
        (layer,) = json.load(archive.extractfile("manifest.json"))[0]["Layers"]
        subprocess.run(["tar", "-xzC", root, *IMAGE_FILES], input=archive.extractfile(layer).read(), check=True)


def generate(programs, root, hash_seed):
    """Writes the image's files into `root`, and returns their texts after that of the bill."""
    environment = os.environ | {"SOURCE_DATE_EPOCH": "0", "PYTHONHASHSEED": hash_seed}
    for name in ("empty.deb", "empty.tar.gz", "empty.oci.tar"):
        (root / name).touch()
    run(INVENTORY, "describe-image", root, *programs, env=environment)
    bill = run(INVENTORY, "bill", "1.0.0", "commit", root, *programs, env=environment)
    return [bill, *((root / name).read_text() for name in IMAGE_FILES)]


def main(root):
    match sys.argv[1:]:
        case ["release", bill, image, program]:
            extract(image, root)
            check(json.loads(Path(bill).read_text()), root, program)
        case ["programs", *programs]:
            if SYSTEM["ID"] != "debian" or "VERSION_ID" not in SYSTEM:
                print("skipped: releases are built only on a stable Debian")
                sys.exit(77)
            texts = generate(programs, root, "1")
            expect.assertEqual(generate(programs, root, "2"), texts, "the output is not reproducible")
            check(json.loads(texts[0]), root, programs[0])
        case _:
            sys.exit(__doc__)


with tempfile.TemporaryDirectory() as folder:
    main(Path(folder))
