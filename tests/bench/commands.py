#!/usr/bin/env python3
"""Time the commands and the routes of the live page at two sizes, beside another build.

The part `run` looks at a recorded chaos run, and the part `site` at a cluster of real processes on the loopback. The part `study` times
what the last release lacks, so only this build. The large size is ten times the small one.

The builds take turns, and each figure is the least of its rounds: processor time (user and system), and
peak memory. A command's memory is at least that of this script, which starts it. A route's figures are those of the server,
with the time of the commands that it ran. A mark after a row is shown, but is not an error.

    tests/bench/commands.py ../last-release --only 'events|status' --rounds 1
"""
import argparse
import json
import os
import pty
import re
import shutil
import subprocess
import sys
import tempfile
import termios
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from http.client import HTTPResponse
from pathlib import Path
from typing import Any

GROWTH = 10
STUDY_SIZE = 10  # the writes of the small exercise; the other inputs of that part are multiples of it
NOISE = 1.25  # a ratio of two times below this says nothing
NOISE_S = 0.03
ANSWERS = (0, 1, 3)  # the exit codes of a command that did its work
TAIL_S = 35  # that a chaos run goes on after its faults
SPAN_US = 10_000_000  # that a route is asked for
LEFT = b"\x1b[D"
FULL_SCREEN = re.compile(rb"speed 1|Esc back")  # the last line of `watch`, once it has read the events

LOOKS = [
    "events --kind fault", "events --node sub2", "events --device 1007", "events --last 20", "events", "events --json",
    "events --csv", "status --at fault+1s", "registrations --at fault+1s", "registrations 1007", "status", "calls", "agents",
    "pg", "raft", "raft trace", "raft log sub2", "calls --csv", "tcd --tail 100", "tcd --csv", "tcd --call last", "tcd --check",
]  # fmt: skip
OF_RUN = [f"{look} --run RUN" for look in LOOKS] + [
    "check RUN", "report RUN", "report RUN --against RUN", "report RUN --replay --fault 1",
    "report RUN --replay --from end-10s", "check RUN --export-history", "check RUN --export-history --forwards", "runs",
]  # fmt: skip
OF_FILE = [
    "topology check SITE", "topology keys SITE KEYS", "scenario list", "scenario show subscriber-fails", "explain fault",
    "scenario run subscriber-fails --backend sim --topology SITE", "impact SITE --quick --jobs 1",
    "sim --scenario subscriber-fails --topology SITE --seeds 1..2 --jobs 1", "sweep election-timeout --seeds SEEDS --jobs 1",
    "bench registrations --count COUNT --duration 60s", "bench reads --count COUNT --duration 60s", "bench events --count COUNT",
    "bench rehome --phones PHONES", "bench restart --phones PHONES --count COUNT", "bench failover --rounds ROUNDS",
]  # fmt: skip
OF_CLUSTER = [
    "status", "wait healthy", "registrations", "registrations 1007", "raft", "raft log", "raft trace", "calls", "agents", "pg",
    "tcd", "tcd --check", "events", "events --kind fault", "events --device 1007", "events --last 20", "logs sub1", "faults",
    "phone 1007 register", "forward 1005 1006", "forward 1005", "config get", "check", "report",
]  # fmt: skip
# Each of these depends on those before it, so they run once, and always all.
IN_ORDER = [
    "agent 5001 logout", "config set fallback=graceful", "raft snapshot", "raft transfer follower",
    "raft backup BACKUP", "kill pub", "start pub", "clock pub --skew +1s", "heal", "down",
]  # fmt: skip
# Later lines read what earlier ones have left.
OF_STUDY = {
    "an exercise": "scenario run EXERCISE --backend sim",
    "a simulated load": "scenario run LOAD --backend sim --report LOADED",
    "a load on real processes, with the daemons": "scenario run LOAD",
    "report of a load": "report LOADED",
    "a red chaos run": "chaos --backend sim --topology small --seed 5 --duration DURATION --at-most callers_cost_ms=300 --report RED",
    "shrink": "shrink RED --jobs 1",
    "sim --raft --report": "sim --raft --seeds TRIALS --jobs 1 --report PART",
    "sim --raft --from": "sim --raft --seeds TRIALS --jobs 1 --from PART",
    "sweep throughput": "sweep throughput --vary writes=100,600 --seeds SEEDS --jobs 1 --report SWEEP",
    "sweep --from": "sweep throughput --vary writes=100,600 --seeds SEEDS --jobs 1 --from SWEEP --report JOINED",
    "report SWEEP --against SWEEP": "report SWEEP --against JOINED",
}

PAGE = ["/", "/live.js", "/style.css", "/icon.svg", "/healthz", "/api/v1/session"]
OF_PLAYBACK = ["site?", "frame?", "frame?at_us={middle}", "stop?kind=election&after_us={middle}"] + [
    route + "?from_us={middle}&until_us={later}" for route in ("course", "replication", "messages")
]
POSTED_OF_RUN = ["tcd --tail 1 --check", "tcd --call last"]
POSTED_OF_CLUSTER = [*POSTED_OF_RUN, "phone 1007 register", "scenario list", "explain"]


@dataclass(frozen=True, order=True)
class Cost:
    seconds: float
    mib: int


def wait_for(process: subprocess.Popen[str]) -> Cost:
    _, status, used = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss // 1024)


@dataclass
class Build:
    program: Path
    home: Path

    def start(self, words: list[str], **streams: Any) -> subprocess.Popen[str]:
        environment = {**os.environ, "REHOME_HOME": str(self.home), "TERM": "xterm"}
        return subprocess.Popen([self.program, *words], env=environment, text=True, **streams)

    def cost(self, words: list[str]) -> Cost:
        with tempfile.TemporaryFile("w+") as said:
            process = self.start(words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=said)
            cost = wait_for(process)
            if process.returncode not in ANSWERS:
                said.seek(0)
                sys.exit(f"{self.program} {' '.join(words)}: exit {process.returncode}\n{said.read()}")
        return cost

    def watch(self, words: list[str], keys: bytes = b"") -> Cost:
        """Run `watch` on a terminal until it shows its first full screen. Then press the keys, and q."""
        ours, theirs = pty.openpty()
        termios.tcsetwinsize(ours, (40, 120))
        process = self.start(["watch", *words], stdin=theirs, stdout=theirs, stderr=theirs)
        os.close(theirs)

        drawn = b""
        with suppress(OSError):  # a terminal gives EIO once the program has ended
            while not FULL_SCREEN.search(drawn):
                drawn += os.read(ours, 65536)
            os.write(ours, keys + b"q")
            while os.read(ours, 65536):
                pass
        cost = wait_for(process)
        os.close(ours)

        if process.returncode != 0 or not FULL_SCREEN.search(drawn):
            sys.exit(f"{self.program} watch {' '.join(words)}: exit {process.returncode}\n{drawn.decode(errors='replace')}")
        return cost


@dataclass
class Server:
    pid: int
    url: str
    token: str

    def open(self, path: str, body: object = None) -> HTTPResponse:
        """A request with a body is a POST."""
        data = None if body is None else json.dumps(body).encode()
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        answer: HTTPResponse = opener.open(urllib.request.Request(self.url + path, data, headers))
        return answer

    def ask(self, path: str, body: object = None) -> bytes:
        with self.open(path, body) as answer:
            return answer.read()

    def run_command(self, words: list[str]) -> None:
        answer = json.loads(self.ask("/api/v1/commands", words))
        if answer["exit"] not in ANSWERS:
            sys.exit(f"POST commands {words}: exit {answer['exit']}\n{answer['said']}")

    def listen(self, path: str, messages: int) -> None:
        with self.open(path) as stream:
            data = (line for line in stream if line.startswith(b"data:"))
            for _ in range(messages):
                next(data)

    def simulate(self, until_us: int) -> None:
        while json.loads(self.ask("/api/v1/sim/run", {"until_us": until_us}))["frame"]["at_us"] < until_us:
            pass

    def seconds(self) -> float:
        own_ns = sum(int(task.read_text().split()[0]) for task in Path(f"/proc/{self.pid}/task").glob("*/schedstat"))
        cutime, cstime = Path(f"/proc/{self.pid}/stat").read_text().rsplit(")", 1)[1].split()[13:15]
        return own_ns / 1e9 + (int(cutime) + int(cstime)) / os.sysconf("SC_CLK_TCK")

    def cost(self, use: Callable[..., object], *arguments: object) -> Cost:
        """What the server spends on `use`, which is one of its methods."""
        before = self.seconds()
        use(self, *arguments)
        return self.spent(before)

    def spent(self, before: float = 0) -> Cost:
        peak_kib = re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{self.pid}/status").read_text())[0]
        return Cost(self.seconds() - before, int(peak_kib) // 1024)

    def read_all(self, run: str) -> dict[str, int]:
        """Wait until the server has read the run, or what the cluster has recorded."""
        end_us = json.loads(self.ask(f"/api/v1/frame?{run}"))["end_us"]
        while (frame := json.loads(self.ask(f"/api/v1/frame?{run}")))["read_us"] < end_us:
            time.sleep(0.2)
        middle = (frame["begin_us"] + end_us) // 2
        return {"middle": middle, "later": middle + SPAN_US}


@contextmanager
def serving(build: Build, *words: str) -> Iterator[Server]:
    line = ["open", "--json", "--listen", "127.0.0.1:0", *words]
    with build.start(line, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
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
        for name, costs in self.rows.items():
            other_small, small, other, large = costs if len(costs) == 4 else (None, costs[0], None, costs[1])
            cells = "".join(f"{cost.seconds:7.3f} s{cost.mib:4} MB" if cost else f"{'-':>16}" for cost in (other_small, small, other, large))
            if other:
                cells += f"{other.seconds / max(large.seconds, 1e-6):7.1f}x"
                cells += " SLOWER" * (large.seconds > other.seconds * NOISE + NOISE_S)
            cells += " GROWS" * (large.seconds > small.seconds * growth * NOISE + NOISE_S)
            print(f"{name[:48]:48}{cells}", flush=True)
        self.rows = {}


def commands(builds: list[Build], line: str, **places: str) -> list[Callable[[], Cost]]:
    """A word in capitals stands for its place; `~` there is the home of the build."""
    return [
        partial(build.cost, [places[word].replace("~", str(build.home)) if word in places else word for word in line.split()])
        for build in builds
    ]


def requests(servers: list[Server], use: Callable[..., object], *arguments: object) -> list[Callable[[], Cost]]:
    return [partial(server.cost, use, *arguments) for server in servers]


@contextmanager
def timed_page(table: Table, builds: list[Build], run: str, others: list[str]) -> Iterator[list[Server]]:
    """Time the routes of a playback and these others. The servers then stay up for more."""
    with ExitStack() as stack:
        servers = [stack.enter_context(serving(build)) for build in builds]
        moments = [server.read_all(run) for server in servers]
        table.once("page: start and read all events", [server.spent for server in servers])

        for route in others + [f"/api/v1/{route}&{run}" for route in OF_PLAYBACK]:
            paths = [route.format(**times) for times in moments]
            name = "GET " + re.sub(r"[?&]run=.*|=\{\w+\}", "", route).rstrip("?&")
            table.repeat(name, [partial(server.cost, Server.ask, path) for server, path in zip(servers, paths, strict=True)])
        yield servers


def time_run(table: Table, builds: list[Build], seconds: int) -> int:
    """Both builds look at the run of the other one, which both can read. Returns the size of its file."""
    table.once("chaos --backend sim", commands(builds, f"chaos --backend sim --seed 11 --duration {seconds - TAIL_S}s"))
    run = (builds[0].home / "runs/latest").resolve()
    shutil.rmtree(builds[1].home / "runs")
    subprocess.run(["cp", "-a", run.parent, builds[1].home], check=True)

    for line in OF_RUN:
        table.repeat(line.replace(" --run RUN", ""), commands(builds, line, RUN=f"~/runs/{run.name}"))
    table.repeat("watch", [partial(build.watch, ["--run", run.name]) for build in builds])
    table.repeat(
        "watch --at end, and 10 s back",
        [partial(build.watch, ["--run", run.name, "--at", "end"], b" " + 10 * LEFT) for build in builds],
    )

    with timed_page(table, builds, f"run={run.name}", ["/api/v1/runs", f"/api/v1/report?run={run.name}"]) as servers:
        for line in POSTED_OF_RUN:
            table.repeat(f"POST commands: {line}", requests(servers, Server.run_command, [*line.split(), "--run", run.name]))
    return (run / "run.db").stat().st_size


def time_simulated_page(table: Table, builds: list[Build]) -> None:
    """Each request depends on those before it."""
    crash = {"after_us": SPAN_US // 2, "action": {"step": "break", "target": "sub1", "how": "crash"}}
    with ExitStack() as stack:
        servers = [stack.enter_context(serving(build, "--sim", str(build.home / "site.yaml"))) for build in builds]
        table.once("open --sim SITE", [server.spent for server in servers])
        table.once("GET /api/v1/sim", requests(servers, Server.ask, "/api/v1/sim"))
        table.once("POST sim/run: 10 s", requests(servers, Server.simulate, SPAN_US))
        for route, body in [("act", crash), ("run", {"to": "event"}), ("save", {}), ("open", {"lesson": "figure-8"})]:
            table.once(f"POST sim/{route}", requests(servers, Server.ask, f"/api/v1/sim/{route}", body))


def time_cluster(table: Table, builds: list[Build], phones: int) -> None:
    table.once("up", commands(builds, f"up --phones {phones} --agents {phones // 10} --profile slow --listen 0"))
    for line in OF_CLUSTER:
        table.repeat(line, commands(builds, line))
    table.repeat("watch", [partial(build.watch, []) for build in builds])

    with timed_page(table, builds, "", [*PAGE, "/metrics"]) as servers:
        table.repeat("GET /api/v1/frames: 25", requests(servers, Server.listen, "/api/v1/frames", 25))
        for line in POSTED_OF_CLUSTER:
            table.repeat(f"POST commands: {line}", requests(servers, Server.run_command, line.split()))

        # Under traffic the server also follows the cluster while it sends. Ten times the events take ten times as long, at ten
        # times the rate, so that share of the figure would grow a hundredfold.
        table.once("traffic off", commands(builds, "traffic off"))
        for server in servers:
            server.read_all("")
        table.repeat("GET /api/v1/events: 5 a phone", requests(servers, Server.listen, "/api/v1/events?after=0", 5 * phones))

    for line in IN_ORDER:
        table.once(line, commands(builds, line, BACKUP="~/backup"))


def time_site(table: Table, builds: list[Build], phones: int) -> int:
    places = {"SITE": "~/site.yaml", "KEYS": "~/keys"}
    amounts = {"PHONES": str(phones), "COUNT": str(10 * phones), "SEEDS": f"1..{phones // 100}", "ROUNDS": str(phones // 300 or 1)}
    new = f"topology new SITE --name site --servers pub,sub1,sub2 --phones {phones} --agents {phones // 10}"
    table.once("topology new", commands(builds, new, **places))
    for line in OF_FILE:
        table.repeat(line, commands(builds, line, **places, **amounts))
    time_simulated_page(table, builds)

    try:
        time_cluster(table, builds, phones)
    finally:
        for build in builds:
            build.start(["down", "--destroy", "--no-report", "--quiet"], stdout=subprocess.DEVNULL).wait()
    return phones


def time_free_play(table: Table, build: Build, actions: int) -> None:
    """One write in each simulated second."""
    with serving(build, "--sim") as server:
        def play(_: Server) -> None:
            for second in range(1, actions + 1):
                server.simulate(second * 1_000_000)
                server.ask("/api/v1/sim/act", {"after_us": second * 1_000_000, "action": {"step": "write", "target": "S1"}})

        table.once("open --sim", [server.spent])
        table.once("POST sim/run and sim/act", requests([server], play))
        table.once("GET /api/v1/sim/review", requests([server], Server.ask, "/api/v1/sim/review"))
        table.once("POST sim/save", requests([server], Server.ask, "/api/v1/sim/save", {}))


def time_study(table: Table, builds: list[Build], size: int) -> int:
    build = builds[-1]
    writes = "".join(f"  - {{step: write, target: S1, value: {value + 1}}}\n" for value in range(size))
    (build.home / "exercise.yaml").write_text(f"servers: 5\nwhen:\n{writes}")
    crash = "{at: 1s, for: 2s, fault: crash, target: leader}"
    (build.home / "load.yaml").write_text(f"topology: small\nwrites: {size * 300}\nfaults: [{crash}]\n")

    places = {name.upper(): f"~/{name}" for name in ("loaded", "red", "part", "sweep", "joined")}
    places |= {"EXERCISE": "~/exercise.yaml", "LOAD": "~/load.yaml"}
    places |= {"DURATION": f"{size * 3}s", "TRIALS": f"1..{size * 10}", "SEEDS": f"1..{size // 5}"}
    for name, line in OF_STUDY.items():
        table.once(name, commands([build], line, **places))

    run = min(build.home.glob("runs/*-load-*")).name
    with timed_page(table, [build], f"run={run}", [f"/api/v1/verdict?run={run}"]):
        pass
    time_free_play(table, build, size)
    return size


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("other", type=Path, help="a built clone of the last release")
    parser.add_argument("--part", choices=["run", "site", "study"], help="default: all")
    parser.add_argument("--only", default="", metavar="PATTERN", help="repeat only the rows that match")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=95, help="the length of the small run")
    parser.add_argument("--phones", type=int, default=300, help="of the small site")
    options = parser.parse_args()

    programs = [options.other.resolve() / "rehome", Path(__file__).resolve().parents[2] / "rehome"]
    table = Table(options.only, options.rounds)
    parts = [("run", time_run, options.seconds), ("site", time_site, options.phones), ("study", time_study, STUDY_SIZE)]
    for part, measure, small in parts:
        if options.part not in (None, part):
            continue

        sizes = []
        for size in (small, small * GROWTH):
            with tempfile.TemporaryDirectory() as other, tempfile.TemporaryDirectory() as this:
                sizes.append(measure(table, [Build(programs[0], Path(other)), Build(programs[1], Path(this))], size))
        table.show(f"{part}, {sizes[1] / sizes[0]:.1f} times as large", sizes[1] / sizes[0])


if __name__ == "__main__":
    main()
