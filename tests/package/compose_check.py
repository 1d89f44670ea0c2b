#!/usr/bin/python3
"""Runs the services of the Compose file from the image, with buildah in place of a container engine.

    compose_check.py IMAGE COMPOSE_FILE FOLDER

Run it as root in new mount, network and process namespaces. Each service gets its own network namespace, and its
command and volumes from the file. The published ports and the security options are not applied.
"""

import json
import pathlib
import subprocess
import sys
import time

import yaml

image, compose_file, folder = sys.argv[1], sys.argv[2], pathlib.Path(sys.argv[3])
BUILDAH = ["buildah", "--root", folder / "storage", "--runroot", folder / "run", "--storage-driver", "vfs"]
UNPRIVILEGED_USER = 65532
WAIT_SECONDS_MAX = 90


def run(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def connect(services):
    """Gives each service a network namespace on one bridge, and returns buildah's options for their names."""
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    run("ip", "link", "add", "name", "compose", "up", "type", "bridge")
    hosts = []
    for number, name in enumerate(services, 1):
        run("ip", "netns", "add", name)
        run("ip", "link", "add", f"to-{name}", "type", "veth", "peer", "name", "eth0", "netns", name)
        run("ip", "link", "set", f"to-{name}", "master", "compose", "up")
        run("ip", "-n", name, "address", "add", f"10.44.0.{number}/24", "dev", "eth0")
        for device in ("eth0", "lo"):
            run("ip", "-n", name, "link", "set", device, "up")
        hosts.append(f"--add-host={name}:10.44.0.{number}")
    return hosts


def command_of(name, *arguments):
    service = services[name]
    volumes = []
    for volume in service["volumes"]:
        source, target, mode = volume.split(":")
        volumes.append(f"--volume={source if source.startswith('/') else folder / source}:{target}:{mode}")
    command = service.get("entrypoint", []) + (list(arguments) or service["command"])
    options = ["--isolation", "chroot", *volumes, containers[name], "--"]
    return ["nsenter", f"--net=/run/netns/{name}", *BUILDAH, "run", *options, *command]


services = yaml.safe_load(run("docker-compose", "--file", compose_file, "--profile", "tools", "config"))["services"]
hosts = connect(services)
# The archive must be readable in Docker's format too, and must have the name that the Compose file uses.
run(*BUILDAH, "pull", "--quiet", f"docker-archive:{image}")
run(*BUILDAH, "rmi", services["setup"]["image"])
run(*BUILDAH, "pull", "--quiet", f"oci-archive:{image}")
containers = {name: run(*BUILDAH, "from", "--pull-never", *hosts, each["image"]) for name, each in services.items()}
settings = json.loads(run(*BUILDAH, "inspect", containers["setup"]))["OCIv1"]["config"]
# An engine fills a new volume from the image, including the folder's owner.
run("cp", "-a", run(*BUILDAH, "mount", containers["setup"]) + settings["WorkingDir"], folder / "ledger")

run(*command_of("setup"))
nodes = [name for name, service in services.items() if "profiles" not in service]
for name in nodes:
    subprocess.Popen(command_of(name), stderr=open(folder / f"{name}.log", "w", encoding="utf-8"))
deadline = time.monotonic() + WAIT_SECONDS_MAX
while subprocess.run(command_of("kimberlite", "status"), capture_output=True, text=True).stdout.count(" voting") != 4:
    if time.monotonic() > deadline:
        sys.exit("the four nodes do not vote:\n" + (folder / f"{nodes[0]}.log").read_text())
    time.sleep(0.5)

for words in (
    "issue BW-0000001 --importer IN --basis production --origin BW --carats 8.00 --usd 1200.00 --parcels 1"
    " --hs 710231:8.00:1200.00 --exporter-trader BW-TRADER-01 --importer-trader IN-TRADER-01",
    "ship BW-0000001",
    "confirm BW-0000001 --carats 8.00",
    "audit",
):
    print(run(*command_of("kimberlite", *words.split())), flush=True)
journals = list((folder / "ledger").glob("network/nodes/*/data/*.journal"))
if [journal.stat().st_uid for journal in journals] != [UNPRIVILEGED_USER] * len(nodes):
    sys.exit(f"the nodes do not run as user {UNPRIVILEGED_USER}")
