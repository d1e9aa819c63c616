#!/usr/bin/env python3
"""Time the commands and the routes of the live page at two sizes, beside another build.

The part `run` looks at a recorded chaos run, and the part `site` at a cluster of real processes on the loopback. The large size is ten
times the small one. The builds take turns, and each figure is the least of its rounds: processor time (user and system), and
peak memory. A command's memory is at least that of this script, which starts it. A route's figures are those of the server.
A mark after a row is shown, but is not an error.

    tests/bench/commands.py ../rehome-1.5.0 --only 'events|status' --rounds 1
"""
import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

GROWTH = 10
NOISE = 1.25  # a ratio of two times below this says nothing
NOISE_S = 0.03
ANSWERS = (0, 1, 3)  # the exit codes of a command that did its work
TAIL_S = 35  # that a chaos run goes on after its faults
SPAN_US = 10_000_000  # that a route is asked for

LOOKS = [
    "events --kind fault", "events --node sub2", "events --device 1007", "events --last 20", "events", "events --json",
    "status --at fault+1s", "registrations --at fault+1s", "registrations 1007", "status", "calls", "agents", "pg", "raft",
    "raft trace", "raft log sub2", "calls --csv", "tcd --tail 100", "tcd --csv", "tcd --call last", "tcd --check",
]  # fmt: skip
OF_RUN = [f"{look} --run RUN" for look in LOOKS] + [
    "check RUN", "report RUN", "report RUN --against RUN", "report RUN --replay --fault 1", "check RUN --export-history",
    "check RUN --export-history --forwards", "runs",
]  # fmt: skip
OF_FILE = [
    "topology check SITE", "topology keys SITE KEYS", "scenario list", "scenario show subscriber-fails", "explain fault",
    "scenario run subscriber-fails --backend sim --topology SITE", "impact SITE --quick --jobs 1",
]  # fmt: skip
OF_CLUSTER = [
    "status", "wait healthy", "registrations", "registrations 1007", "raft", "raft log", "raft trace", "calls", "agents", "pg",
    "tcd", "tcd --check", "events", "events --kind fault", "events --device 1007", "events --last 20", "logs sub1", "faults",
    "phone 1007 register", "forward 1005 1006", "forward 1005", "config get", "check", "report",
]  # fmt: skip
# Each of these depends on those before it, so they run once, and always all.
IN_ORDER = ["traffic off", "agent 5001 logout", "raft snapshot", "kill pub", "start pub", "clock pub --skew +1s", "heal", "down"]

PAGE = ["/", "/live.js", "/style.css", "/icon.svg", "/healthz", "/api/v1/session"]
OF_PLAYBACK = ["site?", "frame?", "frame?at_us={middle}", "stop?kind=election&after_us={middle}"] + [
    route + "?from_us={middle}&until_us={later}" for route in ("course", "replication", "messages")
]


@dataclass(frozen=True, order=True)
class Cost:
    seconds: float
    mib: int


@dataclass
class Build:
    program: Path
    home: Path

    def start(self, words: list[str], **streams: Any) -> subprocess.Popen[str]:
        return subprocess.Popen([self.program, *words], env={**os.environ, "REHOME_HOME": str(self.home)}, text=True, **streams)

    def cost(self, words: list[str]) -> Cost:
        with tempfile.TemporaryFile("w+") as said:
            process = self.start(words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=said)
            _, status, used = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            if process.returncode not in ANSWERS:
                said.seek(0)
                sys.exit(f"{self.program} {' '.join(words)}: exit {process.returncode}\n{said.read()}")
        return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss // 1024)


@dataclass
class Server:
    pid: int
    url: str
    token: str

    def get(self, path: str) -> bytes:
        request = urllib.request.Request(self.url + path, headers={"Authorization": f"Bearer {self.token}"})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            return bytes(answer.read())

    def seconds(self) -> float:
        return sum(int(task.read_text().split()[0]) for task in Path(f"/proc/{self.pid}/task").glob("*/schedstat")) / 1e9

    def cost(self, path: str) -> Cost:
        before = self.seconds()
        self.get(path)
        return self.spent(before)

    def spent(self, before: float = 0) -> Cost:
        peak_kib = re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{self.pid}/status").read_text())[0]
        return Cost(self.seconds() - before, int(peak_kib) // 1024)

    def read_all(self, run: str) -> dict[str, int]:
        """Wait until the server has read the run, or what the cluster has recorded."""
        end_us = json.loads(self.get(f"/api/v1/frame?{run}"))["end_us"]
        while (frame := json.loads(self.get(f"/api/v1/frame?{run}")))["read_us"] < end_us:
            time.sleep(0.2)
        middle = (frame["begin_us"] + end_us) // 2
        return {"middle": middle, "later": middle + SPAN_US}


@contextmanager
def serving(build: Build) -> Iterator[Server]:
    with build.start(["open", "--json", "--listen", "127.0.0.1:0"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        try:
            assert process.stdout is not None
            page = json.loads(process.stdout.readline())
            yield Server(process.pid, page["page"].split("/#")[0].rstrip("/"), page["token"])
        finally:
            process.terminate()


class Table:
    """The costs of each row, by size and then by build: the other one first."""

    def __init__(self, only: str, rounds: int) -> None:
        self.only = only
        self.rounds = rounds
        self.rows: dict[str, list[Cost]] = {}

    def once(self, name: str, measures: list[Callable[[], Cost]]) -> None:
        self.rows.setdefault(name, []).extend(measure() for measure in measures)

    def repeat(self, name: str, measures: list[Callable[[], Cost]]) -> None:
        if re.search(self.only, name):
            rounds = [[measure() for measure in measures] for _ in range(self.rounds)]
            self.rows.setdefault(name, []).extend(min(costs) for costs in zip(*rounds, strict=True))

    def show(self, title: str, growth: float) -> None:
        print(f"\n{title:48}{'small: other':>16}{'this':>16}{'large: other':>16}{'this':>16}  faster")
        for name, (other_small, small, other, large) in self.rows.items():
            cells = "".join(f"{cost.seconds:7.3f} s{cost.mib:4} MB" for cost in (other_small, small, other, large))
            marks = " SLOWER" * (large.seconds > other.seconds * NOISE + NOISE_S)
            marks += " GROWS" * (large.seconds > small.seconds * growth * NOISE + NOISE_S)
            print(f"{name[:48]:48}{cells}{other.seconds / max(large.seconds, 1e-6):7.1f}x{marks}", flush=True)
        self.rows = {}


def commands(builds: list[Build], line: str, **places: str) -> list[Callable[[], Cost]]:
    """A word in capitals stands for its place; `~` there is the home of the build."""
    return [
        partial(build.cost, [places[word].replace("~", str(build.home)) if word in places else word for word in line.split()])
        for build in builds
    ]


def time_routes(table: Table, builds: list[Build], run: str, others: list[str]) -> None:
    with ExitStack() as stack:
        servers = [stack.enter_context(serving(build)) for build in builds]
        moments = [server.read_all(run) for server in servers]
        table.once("page: start and read all events", [server.spent for server in servers])

        for route in others + [f"/api/v1/{route}&{run}" for route in OF_PLAYBACK]:
            paths = [route.format(**times) for times in moments]
            name = "GET " + re.sub(r"[?&]run=.*|=\{\w+\}", "", route).rstrip("?&")
            table.repeat(name, [partial(server.cost, path) for server, path in zip(servers, paths, strict=True)])


def time_run(table: Table, builds: list[Build], seconds: int) -> int:
    """The other build records the run, so that both can read it. Returns the size of its file."""
    builds[0].cost(["chaos", "--backend", "sim", "--seed", "11", "--duration", f"{seconds - TAIL_S}s"])
    run = (builds[0].home / "runs/latest").resolve()
    subprocess.run(["cp", "-a", run.parent, builds[1].home], check=True)

    for line in OF_RUN:
        table.repeat(line.replace(" --run RUN", ""), commands(builds, line, RUN=f"~/runs/{run.name}"))
    time_routes(table, builds, f"run={run.name}", ["/api/v1/runs", f"/api/v1/report?run={run.name}"])
    return (run / "run.db").stat().st_size


def time_site(table: Table, builds: list[Build], phones: int) -> int:
    places = {"SITE": "~/site.yaml", "KEYS": "~/keys"}
    new = f"topology new SITE --name site --servers pub,sub1,sub2 --phones {phones} --agents {phones // 10}"
    table.once("topology new", commands(builds, new, **places))
    for line in OF_FILE:
        table.repeat(line, commands(builds, line, **places))

    try:
        table.once("up", commands(builds, f"up --phones {phones} --agents {phones // 10} --profile slow --listen 0"))
        for line in OF_CLUSTER:
            table.repeat(line, commands(builds, line))
        time_routes(table, builds, "", [*PAGE, "/metrics"])
        for line in IN_ORDER:
            table.once(line, commands(builds, line))
    finally:
        for build in builds:
            build.start(["down", "--destroy", "--no-report", "--quiet"], stdout=subprocess.DEVNULL).wait()
    return phones


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("other", type=Path, help="a built clone of the last release")
    parser.add_argument("--part", choices=["run", "site"], help="default: both")
    parser.add_argument("--only", default="", metavar="PATTERN", help="repeat only the rows that match")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=95, help="the length of the small run")
    parser.add_argument("--phones", type=int, default=300, help="of the small site")
    options = parser.parse_args()

    programs = [options.other.resolve() / "rehome", Path(__file__).resolve().parents[2] / "rehome"]
    table = Table(options.only, options.rounds)
    for part, measure, small in [("run", time_run, options.seconds), ("site", time_site, options.phones)]:
        if options.part not in (None, part):
            continue

        sizes = []
        for size in (small, small * GROWTH):
            with tempfile.TemporaryDirectory() as other, tempfile.TemporaryDirectory() as this:
                sizes.append(measure(table, [Build(programs[0], Path(other)), Build(programs[1], Path(this))], size))
        table.show(f"{part}, {sizes[1] / sizes[0]:.1f} times as large", sizes[1] / sizes[0])


if __name__ == "__main__":
    main()
