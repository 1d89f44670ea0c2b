#!/usr/bin/env python3
"""Lists the third-party software in a release, from this machine's Debian packages.

    inventory.py libraries tarball|image PROGRAM...     prints the libraries that this artifact adds
    inventory.py package-notices                        prints the notices of the code that is compiled into the programs
    inventory.py notices PROGRAM...                     prints the notices of everything in any artifact
    inventory.py bill VERSION COMMIT FOLDER PROGRAM...  prints a CycloneDX bill of materials for the artifacts in FOLDER
"""

import dataclasses
import datetime
import functools
import hashlib
import json
import os
import re
import subprocess
import sys
import urllib.parse
from pathlib import Path

# One file of each library that is compiled into the programs or bundled into their web console.
COMPILED_IN = [
    "/usr/include/boost/version.hpp",
    "/usr/include/CLI/CLI.hpp",
    "/usr/share/nodejs/qrcode-generator/qrcode.js",
]
CA_CERTIFICATES = "/usr/share/ca-certificates/mozilla"
# The tarball uses the system's build of these packages. Name resolution and the modules of hardware tokens need it.
SYSTEM_PACKAGES = {"libc6", "libgcc-s1", "libstdc++6"}
# A longer copyright file is reduced to its licence texts. Boost's lists thousands of files that are not compiled in.
COPYRIGHT_CHARACTERS_MAX = 500_000
ARTIFACT_SUFFIXES = {".deb": "package", ".tar.gz": "tarball", ".oci.tar": "image"}


@dataclasses.dataclass(frozen=True, order=True)
class Package:
    name: str
    version: str
    architecture: str
    source: str
    source_version: str

    @property
    def purl(self) -> str:
        system = os_release()
        source = urllib.parse.quote(f"{self.source}@{self.source_version}", safe="")
        return (
            f"pkg:deb/{system['ID']}/{urllib.parse.quote(self.name)}@{urllib.parse.quote(self.version)}"
            f"?arch={self.architecture}&distro={system['ID']}-{system.get('VERSION_ID', '')}&upstream={source}"
        )

    def copyright(self) -> str:
        file = Path("/usr/share/doc", self.name, "copyright")
        if not file.exists():
            sys.exit(f"{file} does not exist. Install the package {self.name} again, with its documentation.")
        text = file.read_text(encoding="utf-8", errors="replace")
        if len(text) <= COPYRIGHT_CHARACTERS_MAX:
            return text
        return "\n\n".join(paragraph for paragraph in text.split("\n\n") if not paragraph.startswith("Files:"))


def output_of(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def os_release() -> dict[str, str]:
    return dict(re.findall(r'^(\w+)="?([^"\n]*)', Path("/etc/os-release").read_text(), re.MULTILINE))


@functools.cache
def package_of(file: str) -> Package:
    real = os.path.realpath(file)
    # /lib is a link to /usr/lib, and dpkg knows each file under only one of the two names.
    found = subprocess.run(["dpkg-query", "--search", real, real.removeprefix("/usr")], capture_output=True, text=True)
    if not found.stdout:
        sys.exit(f"{file} belongs to no Debian package, so its origin is unknown. Build on a plain Debian system.")
    fields = "${Package} ${Version} ${Architecture} ${source:Package} ${source:Version}"
    return Package(*output_of("dpkg-query", "--show", "--showformat", fields, found.stdout.split(": ")[0]).split())


def libraries_of(programs: list[str]) -> list[str]:
    """Returns the paths of all shared libraries that the programs load, including the dynamic linker."""
    return sorted(set(re.findall(r"(/\S+) \(0x", output_of("ldd", *programs))))


def added_libraries(artifact: str, programs: list[str]) -> list[str]:
    is_image = artifact == "image"
    return [file for file in libraries_of(programs) if (package_of(file).name in SYSTEM_PACKAGES) == is_image]


def contents(programs: list[str]) -> dict[str, set[Package]]:
    """Returns the packages of which each artifact contains code or data."""
    package = set(map(package_of, COMPILED_IN))
    tarball = package | set(map(package_of, added_libraries("tarball", programs)))
    image = tarball | set(map(package_of, [*added_libraries("image", programs), CA_CERTIFICATES]))
    return {"package": package, "tarball": tarball, "image": image}


def notices(packages: set[Package]) -> str:
    sections = [
        "Kimberlite contains the following software of other projects. You can get the source code of each from Debian,\n"
        "with `apt source NAME=VERSION` or from https://snapshot.debian.org/. The libraries are unmodified, and you can\n"
        "replace the shared ones. These notices grant no licence for Kimberlite itself.\n"
    ]
    for package in sorted(packages):
        heading = f"{package.name} {package.version} (source: {package.source}={package.source_version})"
        sections.append(f"{heading}\n\n{package.copyright()}")
    for name in sorted(set(re.findall(r"/usr/share/common-licenses/([\w.-]*\w)", "".join(sections)))):
        if (file := Path("/usr/share/common-licenses", name)).exists():
            sections.append(f"{file}\n\n{file.read_text(encoding='utf-8')}")
    return f"\n{'=' * 100}\n".join(sections)


def component_of(package: Package) -> dict[str, object]:
    names = sorted(set(re.findall(r"^License: *(\S.*?) *$", package.copyright(), re.MULTILINE)))
    return {
        "type": "library",
        "bom-ref": package.purl,
        "supplier": {"name": os_release()["NAME"]},
        "name": package.name,
        "version": package.version,
        "purl": package.purl,
        # Debian's copyright file names the licences of the whole source package, not only those of this library.
        "evidence": {"licenses": [{"license": {"name": name}} for name in names]},
    }


def bill(version: str, commit: str, folder: Path, programs: list[str]) -> dict[str, object]:
    packages = contents(programs)
    files = {kind: next(folder.glob("*" + suffix)) for suffix, kind in ARTIFACT_SUFFIXES.items()}
    artifacts: list[dict[str, object]] = [
        {
            "type": "container" if kind == "image" else "file",
            "bom-ref": kind,
            "name": file.name,
            "version": version,
            "hashes": [{"alg": "SHA-256", "content": hashlib.sha256(file.read_bytes()).hexdigest()}],
        }
        for kind, file in files.items()
    ]
    made = datetime.datetime.fromtimestamp(int(os.environ["SOURCE_DATE_EPOCH"]), datetime.timezone.utc)
    product = {
        "type": "application",
        "bom-ref": "kimberlite",
        "name": "kimberlite",
        "version": version,
        "properties": [{"name": "commit", "value": commit}],
    }
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {
            "timestamp": made.strftime("%Y-%m-%dT%H:%M:%SZ"),
            "component": product,
            "properties": [{"name": "compiler", "value": package_of("/usr/bin/c++").purl}],
        },
        "components": artifacts + [component_of(package) for package in sorted(packages["image"])],
        "dependencies": [{"ref": "kimberlite", "dependsOn": list(files)}]
        + [{"ref": kind, "dependsOn": [package.purl for package in sorted(packages[kind])]} for kind in files],
    }


def main() -> None:
    match sys.argv[1:]:
        case ["libraries", "tarball" | "image" as artifact, *programs]:
            print("\n".join(added_libraries(artifact, programs)))
        case ["package-notices"]:
            print(notices(set(map(package_of, COMPILED_IN))))
        case ["notices", *programs]:
            print(notices(contents(programs)["image"]))
        case ["bill", version, commit, folder, *programs]:
            print(json.dumps(bill(version, commit, Path(folder), programs), indent=2))
        case _:
            sys.exit(__doc__)


main()
