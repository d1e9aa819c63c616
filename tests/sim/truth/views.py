"""Reads the same figures from each view of a cluster: `status`, the live page, its metrics, and the replay of a recorded run."""
import json
import os
import re
import subprocess
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from recount import Json

PROGRAM = os.environ.get("REHOME", str(Path(__file__).resolve().parents[3] / "rehome"))
GONE = ("absent", "down", "hung")

Views = dict[str, Json]  # the figures that each view shows


class Home:
    """The command, with a REHOME_HOME."""

    def __init__(self, folder: str) -> None:
        self.folder = Path(folder)
        self.exit = 0

    def text(self, *arguments: str, exits: tuple[int, ...] = (0, 1, 3)) -> str:
        environment = os.environ | {"REHOME_HOME": str(self.folder)}
        done = subprocess.run([PROGRAM, *arguments, "--quiet"], env=environment, capture_output=True, text=True, check=False)
        self.exit = done.returncode
        if self.exit not in exits:
            raise RuntimeError(f"rehome {' '.join(arguments)}: exit {self.exit}: {done.stderr}")
        return done.stdout

    def json(self, *arguments: str) -> Any:
        return json.loads(self.text(*arguments, "--json"))


def fetch(address: str) -> str:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(address, timeout=60) as answer:
        return str(answer.read().decode())


def who(outage: str) -> str:
    match = re.search(r"(?:^|DEGRADED +)([a-z\d ,]+?) ha(?:s|ve) no service", outage)
    return match[1] if match else ""


def of_status(home: Home, *moment: str) -> Views:
    status, screen = home.json("status", *moment), home.text("status", *moment)
    processes = [one for key in ("nodes", "pg", "icm", "others") for one in status[key]]
    return {
        "status --json": {
            "agents": status["agents"]["logged_in"],
            "faults": len(status["faults"]),
            "gone": sorted(one["name"] for one in processes if one["state"] != "up" and one["name"] != "recorder"),
            "leaders": [node["name"] for node in status["nodes"] if node["raft"]["state"] == "leader"],
            "active": [side["name"] for side in status["pg"] if side["active"]],
            "registered": status["devices"]["by_node"],
        },
        "status": {"agents": int(re.findall(r"^agents (\d+)", screen, re.MULTILINE)[0]), "without service": who(screen)},
    }


def of_frame(frame: Json) -> Json:
    awake = [one for one in frame["processes"] if one["standing"] not in GONE]
    return {
        "agents": frame["agents"],
        "faults": len(frame["faults"]),
        "gone": sorted(one["name"] for one in frame["processes"] if one not in awake and one["name"] != "recorder"),
        "leaders": [one["name"] for one in awake if one.get("raft", {}).get("state") == "leader"],
        "active": [one["name"] for one in awake if one["standing"] == "active"],
        "registered": {one["name"]: count for one in awake if (count := one["phones"] + one["gateways"])},
        "served": sum(map(str.isalpha, frame["phones"])),
        "without service": who(frame["outage"]),
    }


def of_metrics(text: str) -> Json:
    def samples(name: str) -> dict[str, int]:
        return {process: int(value) for process, value in re.findall(rf'^rehome_{name}(?:{{process="(\w+)"}})? (\d+)$', text, re.MULTILINE)}

    return {
        "agents": samples("agents_logged_in")[""],
        "faults": samples("faults_active")[""],
        "gone": sorted(name for name, up in samples("process_up").items() if not up and name != "recorder"),
        "leaders": [name for name, leads in samples("raft_leader").items() if leads],
        "active": [name for name, active in samples("pg_active").items() if active],
        "served": sum(samples("node_phones").values()),
    }


def of_cluster(home: Home, page: str) -> Views:
    """Nothing while the page catches up with the events, or a busy machine keeps the cluster from answering."""
    try:
        frame, metrics = json.loads(fetch(page.replace("#", "api/v1/frame?"))), fetch(page.replace("#", "metrics?"))
        return {"the page": of_frame(frame), "/metrics": of_metrics(metrics)} | of_status(home)
    except (OSError, RuntimeError) as error:
        print(f"    {error}")
        return {}


def differences(views: Views) -> Iterator[str]:
    for figure in sorted({figure for shown in views.values() for figure in shown}):
        values = {view: shown[figure] for view, shown in views.items() if figure in shown}
        if len({json.dumps(value, sort_keys=True) for value in values.values()}) > 1:
            yield f"the views differ on '{figure}': {values}"
