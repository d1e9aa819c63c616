#!/usr/bin/python3 -S
"""engine.py ARG...: a stand-in for the command docker, which keeps networks and containers in the JSON file $ENGINE.

{"networks": {NAME: {"id": N, "subnet": RANGE}}, "containers": {ID: {NETWORK: ITS_ID}}}

Each container has the files $ENGINE.NAME. Nothing ever runs: a `start` or `run` that Docker would accept fails with "the stand-in stops here"."""
import fcntl
import json
import os
import random
import shutil
import sys


def values(words, option):
    return [words[i + 1] for i, word in enumerate(words) if word == option]


def network_command(networks, containers, verb, words):
    if verb == "ls":
        print("\n".join(networks))
    elif verb == "inspect":
        print(json.dumps([{"Name": name, "IPAM": {"Config": [{"Subnet": networks[name]["subnet"]}]}} for name in words]))
    elif verb == "create":
        subnet, = values(words, "--subnet")
        if words[-1] in networks or any(network["subnet"] == subnet for network in networks.values()):
            sys.exit("Pool overlaps with other one on this address space")
        networks[words[-1]] = {"id": random.getrandbits(32), "subnet": subnet}
    elif verb == "rm":
        del networks[words[-1]]
    elif verb == "connect":
        address, = values(words, "--ip")
        if address.split(".")[:3] != networks[words[-2]]["subnet"].split(".")[:3]:
            sys.exit(f"no configured subnet contains IP address {address}")
        containers[words[-1]][words[-2]] = networks[words[-2]]["id"]
    elif verb == "disconnect":
        del containers[words[-1]][words[-2]]


def command(networks, containers, verb, words):
    if verb == "network":
        network_command(networks, containers, words[0], words[1:])
    elif verb == "ps" and "-a" in words:
        wanted = [value.removeprefix("network=") for value in values(words, "--filter")]
        print("\n".join(name for name, attached in containers.items() if all(network in attached for network in wanted)))
    elif verb == "images":
        print("image")
    elif verb == "inspect":
        settings = {"Ports": {}, "Networks": {name: {} for name in containers[words[-1]]}}
        print(json.dumps([{"State": {"Running": False}, "HostConfig": {}, "Mounts": [], "NetworkSettings": settings}]))
    elif verb == "cp":
        shutil.copy(os.environ["ENGINE"] + "." + os.path.basename(words[0]), os.path.join(words[1], os.path.basename(words[0])))
    elif verb == "rm":
        del containers[words[-1]]
    elif verb in ("start", "run"):
        for name, number in containers.get(words[-1], {}).items():
            if networks.get(name, {}).get("id") != number:
                sys.exit(f"network {number} not found")
        sys.exit("the stand-in stops here")


with open(os.environ["ENGINE"], "r+", encoding="utf-8") as file:
    fcntl.flock(file, fcntl.LOCK_EX)
    state = json.load(file)
    command(state["networks"], state["containers"], sys.argv[1], sys.argv[2:])
    file.seek(0)
    file.truncate()
    json.dump(state, file)
