#!/usr/bin/env python3
"""Lists the third-party software in a release, from this machine's Debian packages and compiler.

    inventory.py libraries tarball|image PROGRAM...     prints the libraries that this artifact adds
    inventory.py package-notices                        prints the notices of the code in the Debian package
    inventory.py notices PROGRAM...                     prints the notices of everything in any artifact
    inventory.py describe-image ROOT PROGRAM...         writes the image's distribution and package database into ROOT
    inventory.py bill VERSION COMMIT FOLDER PROGRAM...  prints a CycloneDX bill of materials for the artifacts in FOLDER

Debian publishes advisories by distribution and source package, so a vulnerability scanner needs both. It reports
nothing if the distribution is missing, and misses most libraries if it has only their binary packages' names.
"""

import dataclasses
import datetime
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
SYSTEM_PACKAGES = {"libc6"}
# The build puts GCC's runtime libraries into this folder. They are part of every artifact, and do not come from Debian.
GCC_RUNTIME_FOLDER = "/lib/kimberlite/gcc/"
GCC_LICENCE = "GPL-3.0-or-later WITH GCC-exception-3.1"
# A longer copyright file is reduced to its licence texts. Boost's lists thousands of files that are not compiled in.
COPYRIGHT_CHARACTERS_MAX = 500_000
ARTIFACT_SUFFIXES = {".deb": "package", ".tar.gz": "tarball", ".oci.tar": "image"}
DPKG_FORMAT = (
    "${Package}|${Version}|${Architecture}|${source:Package}|${source:Version}|${Built-Using},${Static-Built-Using}"
)


@dataclasses.dataclass(frozen=True, order=True)
class Package:
    name: str
    version: str
    architecture: str
    source: str
    source_version: str
    # The other source packages that Debian compiled into this one, such as "unicode-data (= 15.0.0-1)".
    built_using: str = ""

    @property
    def purl(self) -> str:
        system, release = distribution()
        source = urllib.parse.quote(f"{self.source}@{self.source_version}", safe="")
        return (
            f"pkg:deb/{system}/{urllib.parse.quote(self.name)}@{urllib.parse.quote(self.version)}"
            f"?arch={self.architecture}&distro={system}-{release}&upstream={source}"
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


def distribution() -> tuple[str, str]:
    """Returns this system's name and release, such as ("debian", "12")."""
    system = os_release()
    if "VERSION_ID" not in system:
        sys.exit("/etc/os-release has no VERSION_ID, which vulnerability scanners need. Build on a stable Debian.")
    return system["ID"], system["VERSION_ID"]


def packages_of(files: list[str]) -> list[Package]:
    """Returns the package of each file, in the same order."""
    # /lib is a link to /usr/lib, and dpkg knows each file under only one of the two names.
    paths = [os.path.realpath(file).removeprefix("/usr") for file in files]
    search = ["dpkg-query", "--search", *paths, *("/usr" + path for path in paths)]
    found = subprocess.run(search, capture_output=True, text=True).stdout
    owners = {path: name for name, path in re.findall(r"^(\S+): (?:/usr)?(/.*)$", found, re.MULTILINE)}
    for file, path in zip(files, paths):
        if path not in owners:
            sys.exit(f"{file} belongs to no Debian package, so its origin is unknown. Build on a plain Debian system.")
    shown = output_of("dpkg-query", "--show", "--showformat=${binary:Package}|" + DPKG_FORMAT + "\n", *owners.values())
    packages = {name: Package(*fields) for name, *fields in (line.split("|") for line in shown.splitlines())}
    return [packages[owners[path]] for path in paths]


def with_embedded_sources(packages: set[Package]) -> list[Package]:
    """Returns the packages and the source packages inside them, sorted. Scanners do not read Built-Using themselves."""
    sources = {each for package in packages for each in re.findall(r"([^\s,]+) \(= (\S+)\)", package.built_using)}
    sources -= {(package.source, package.source_version) for package in packages}
    return sorted(packages | {Package(name, version, "source", name, version) for name, version in sources})


def libraries_of(programs: list[str]) -> list[str]:
    """Returns the paths of Debian's shared libraries that the programs load, including the dynamic linker."""
    files = set(re.findall(r"(/\S+) \(0x", output_of("ldd", *programs)))
    return sorted(file for file in files if GCC_RUNTIME_FOLDER not in file)


def gcc_version() -> str:
    return output_of(os.environ.get("CXX", "c++"), "-dumpfullversion").strip()


def gcc_notice() -> str:
    version = gcc_version()
    terms = Path("/usr/share/doc/libstdc++6/copyright").read_text(encoding="utf-8")
    return (
        f"libstdc++ and libgcc of GCC {version} (source: https://gcc.gnu.org/pub/gcc/releases/gcc-{version}/)\n\n"
        f"Licence: {GCC_LICENCE}. Debian's copyright file for GCC has its text:\n\n{terms}"
    )


def gcc_component() -> dict[str, object]:
    version = gcc_version()
    return {
        "type": "library",
        "bom-ref": "gcc",
        "name": "gcc",
        "description": "libstdc++ and libgcc",
        "version": version,
        "purl": f"pkg:generic/gcc@{version}",
        "cpe": f"cpe:2.3:a:gnu:gcc:{version}:*:*:*:*:*:*:*",
        "licenses": [{"expression": GCC_LICENCE}],
    }


def added_libraries(artifact: str, programs: list[str]) -> list[str]:
    is_image = artifact == "image"
    files = libraries_of(programs)
    return [file for file, package in zip(files, packages_of(files)) if (package.name in SYSTEM_PACKAGES) == is_image]


def contents(programs: list[str]) -> dict[str, set[Package]]:
    """Returns the packages of which each artifact contains code or data."""
    package = set(packages_of(COMPILED_IN))
    *libraries, certificates = packages_of([*libraries_of(programs), CA_CERTIFICATES])
    tarball = package | {library for library in libraries if library.name not in SYSTEM_PACKAGES}
    image = package | {*libraries, certificates}
    return {"package": package, "tarball": tarball, "image": image}


def notices(packages: set[Package]) -> str:
    sections = [
        "Kimberlite contains the following software of other projects. Except for GCC, you can get the source code of each\n"
        "from Debian, with `apt source NAME=VERSION` or from https://snapshot.debian.org/. The libraries are unmodified,\n"
        "and you can replace the shared ones. These notices grant no licence for Kimberlite itself.\n",
        gcc_notice(),
    ]
    for package in sorted(packages):
        heading = f"{package.name} {package.version} (source: {package.source}={package.source_version})"
        sections.append(f"{heading}\n\n{package.copyright()}")
    for name in sorted(set(re.findall(r"/usr/share/common-licenses/([\w.-]*\w)", "".join(sections)))):
        if (file := Path("/usr/share/common-licenses", name)).exists():
            sections.append(f"{file}\n\n{file.read_text(encoding='utf-8')}")
    return f"\n{'=' * 100}\n".join(sections)


def status_of(package: Package) -> str:
    """Returns the package's paragraph in dpkg's status file."""
    return (
        f"Package: {package.name}\n"
        "Status: install ok installed\n"
        f"Maintainer: {os_release()['NAME']}\n"
        f"Architecture: {package.architecture}\n"
        f"Source: {package.source} ({package.source_version})\n"
        f"Version: {package.version}\n"
        "Description: only the parts that Kimberlite uses\n\n"
    )


def describe_image(root: Path, programs: list[str]) -> None:
    system, release = distribution()
    files = {
        "etc/os-release": f'ID={system}\nVERSION_ID="{release}"\nPRETTY_NAME="{os_release()["PRETTY_NAME"]}"\n',
        # Trivy recognizes Debian by this file. The build machine's copy changes with every point release.
        "etc/debian_version": release + "\n",
        "var/lib/dpkg/status": "".join(map(status_of, with_embedded_sources(contents(programs)["image"]))),
    }
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="utf-8")


def trivy_properties(package: Package) -> list[dict[str, str]]:
    """Names the source package for Trivy, which unlike Grype ignores the qualifier `upstream` of the package URL."""
    epoch, _, rest = package.source_version.rpartition(":")
    upstream, revision = rest.rsplit("-", 1) if "-" in rest else (rest, "")
    values = {"SrcName": package.source, "SrcEpoch": epoch, "SrcVersion": upstream, "SrcRelease": revision}
    return [{"name": f"aquasecurity:trivy:{name}", "value": value} for name, value in values.items() if value]


def component_of(package: Package) -> dict[str, object]:
    # An embedded source package is not installed, so this machine lacks its copyright file.
    text = "" if package.architecture == "source" else package.copyright()
    names = sorted(set(re.findall(r"^License: *(\S.*?) *$", text, re.MULTILINE)))
    return {
        "type": "library",
        "bom-ref": package.purl,
        "supplier": {"name": os_release()["NAME"]},
        "name": package.name,
        "version": package.version,
        "purl": package.purl,
        "properties": trivy_properties(package),
        # Debian's copyright file names the licences of the whole source package, not only those of this library.
        "evidence": {"licenses": [{"license": {"name": name}} for name in names]},
    }


def bill(version: str, commit: str, folder: Path, programs: list[str]) -> dict[str, object]:
    packages = {kind: with_embedded_sources(each) for kind, each in contents(programs).items()}
    system, release = distribution()
    operating_system = {"type": "operating-system", "bom-ref": "distribution", "name": system, "version": release}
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
    gcc = gcc_component()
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
            "properties": [{"name": "compiler", "value": gcc["purl"]}],
        },
        "components": [*artifacts, operating_system, gcc, *map(component_of, packages["image"])],
        "dependencies": [
            {"ref": "kimberlite", "dependsOn": [*files, "distribution"]},
            *({"ref": kind, "dependsOn": ["gcc", *(each.purl for each in packages[kind])]} for kind in files),
            {"ref": "distribution", "dependsOn": [package.purl for package in packages["image"]]},
        ],
    }


def main() -> None:
    match sys.argv[1:]:
        case ["libraries", "tarball" | "image" as artifact, *programs]:
            print("\n".join(added_libraries(artifact, programs)))
        case ["package-notices"]:
            print(notices(set(packages_of(COMPILED_IN))))
        case ["notices", *programs]:
            print(notices(contents(programs)["image"]))
        case ["describe-image", root, *programs]:
            describe_image(Path(root), programs)
        case ["bill", version, commit, folder, *programs]:
            print(json.dumps(bill(version, commit, Path(folder), programs), indent=2))
        case _:
            sys.exit(__doc__)


main()
