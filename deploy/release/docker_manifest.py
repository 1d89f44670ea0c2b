#!/usr/bin/env python3
"""Adds manifest.json to a folder in the OCI image layout, as `docker save` does, so that Docker can load it.

    docker_manifest.py FOLDER TAG
"""

import json
import sys
from pathlib import Path


def blob_path(descriptor: dict[str, str]) -> str:
    return "blobs/" + descriptor["digest"].replace(":", "/")


def main() -> None:
    folder, tag = Path(sys.argv[1]), sys.argv[2]
    (descriptor,) = json.loads((folder / "index.json").read_text())["manifests"]
    manifest = json.loads((folder / blob_path(descriptor)).read_text())
    layers = [blob_path(layer) for layer in manifest["layers"]]
    entry = {"Config": blob_path(manifest["config"]), "RepoTags": [tag], "Layers": layers}
    (folder / "manifest.json").write_text(json.dumps([entry]))


main()
