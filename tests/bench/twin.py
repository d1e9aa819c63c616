#!/usr/bin/env python3
"""Hold the simulation to real processes: play each kind of fault on both, from the same file, and compare.

The outcome is the verdict, whether another leader was elected, and whether service returned before the heal. It must be that of most
trials on both sides. The row's figure is the median, and must agree within 25 % or 20 ms. A row may differ only if the simulation
says so in a note. The rows `load:` play the experiments under load, where a link or a disk is the bound. In them the simulation, real
processes and the formula must agree within 10 %. This needs root, /dev/fuse, and a machine that is otherwise idle.

    tests/bench/twin.py 'disk_slow|loss' --real-trials 5
"""
import argparse
import collections
import csv
import functools
import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = os.environ.get("REHOME", ROOT / "rehome")
LASTS_S = 10
SHARE = 0.25
LOAD_SHARE = 0.10
NOISE_MS = 20  # computation takes no virtual time
COSTS = ("phones_cost_ms", "agents_cost_ms", "callers_cost_ms")

# sub1 leads, has most phones, and is the CTI Manager of the active PG side.
SCENARIO = """name: twin
title: One fault, simulated and real
topology: {topology}
lose_quorum: true
exact: true
lookups: 2
given:
  - {{step: healthy, within: 20s, text: the cluster is healthy}}
  - {{step: lead, target: sub1, within: 5s, text: sub1 leads}}
  - {{step: look_on, within: 3s, text: calls begin}}
{client}faults:
{faults}"""


@dataclass(frozen=True)
class Row:
    name: str
    figure: str
    faults: tuple[str, ...]  # half a second apart
    topology: str = "small"
    client: str = ""  # lines for the scenario
    experiment: str = ""  # a supplied one that is played in place of the faults
    settings: tuple[str, ...] = ()  # of that experiment

    def scenario(self) -> str:
        if self.experiment:
            text = (ROOT / "deploy/experiments" / f"{self.experiment}.yaml").read_text(encoding="utf-8")
            return text.partition("  parts:\n")[0]

        lines = (f"  - {{at: {n / 2}s, for: {LASTS_S - n / 2}s, fault: {fault}}}\n" for n, fault in enumerate(self.faults))
        return SCENARIO.format(topology=self.topology, client=self.client, faults="".join(lines))


def of_sub1(fault: str, figure: str = "phones_cost_ms") -> Row:
    return Row(fault, figure, (f"{fault}, target: sub1",))


def of_raft_links(fields: str, figure: str = "commit_p50_ms") -> Row:
    return Row(f"slow, {fields}", figure, (f'slow, sides: "sub1 / pub,sub2", {fields}',))


def slow_followers(latency: str) -> tuple[str, ...]:
    return tuple(f"disk_slow, latency: {latency}, target: {node}" for node in ("pub", "sub2"))


def of_client(figure: str, fault: str, read: str = "linearizable") -> Row:
    return Row(f"{figure.split('_')[0]}: {fault}", figure, (fault,), client=f"writes: 20\nreads: 20\nread: {read}\n")


def of_load(experiment: str, figure: str, *settings: str) -> Row:
    return Row(f"load: {experiment} {figure}, {' '.join(settings)}", figure, (), experiment=experiment, settings=settings)


FAR = 'slow, target: "all:nodes", latency: 20ms'
CRASH = "crash, target: sub1"
ROWS = [
    *(of_sub1(fault, "elect_ms") for fault in ("crash", "stop", "rot")),
    *(of_sub1(fault) for fault in ("power", "hang", "unplug")),
    of_sub1("service_crash, service: callmanager"),
    of_sub1("service_stop, service: ctimanager", "agents_cost_ms"),
    Row("partition", "phones_cost_ms", ('partition, sides: "sub1 / rest"',)),
    Row("one_way", "phones_cost_ms", ('one_way, sides: "sub1 / rest"',)),
    Row("private", "agents_cost_ms", ('private, sides: "pga / pgb"',)),
    of_raft_links("latency: 10ms"),
    of_raft_links("latency: 50ms"),
    of_raft_links("latency: 20ms, jitter: 5ms"),
    of_raft_links("latency: 40ms, jitter: 40ms"),
    of_raft_links("latency: 5ms, loss: 1%"),
    of_raft_links("latency: 5ms, loss: 5%"),
    of_raft_links("latency: 5ms, loss: 10%"),
    of_raft_links("latency: 5ms, loss: 30%", "phones_cost_ms"),
    of_raft_links("rate: 10mbit"),
    of_raft_links("rate: 100kbit"),
    Row("disk_slow 50ms, followers", "commit_p50_ms", slow_followers("50ms")),
    Row("disk_slow 500ms, followers", "commit_p50_ms", slow_followers("500ms")),
    Row("disk_slow 50ms, followers + crash", "elect_ms", (*slow_followers("50ms"), CRASH)),
    Row("disk_slow 200ms, a follower + crash", "elect_ms", (slow_followers("200ms")[1], CRASH)),
    Row("disk_slow 1s, a follower + crash", "elect_ms", (slow_followers("1s")[1], CRASH)),
    *(of_sub1(fault) for fault in ("disk_stall", "disk_full", "disk_error", "disk_read_only")),
    of_sub1("clock, skew: +3s"),
    of_sub1("clock, skew: -1h"),
    of_sub1("starve_cpu, cpu: 20%"),
    of_sub1("starve_cpu, cpu: 1%"),
    of_sub1("starve_memory, memory: 0"),
    of_sub1("starve_memory, memory: 1m"),
    Row("remove", "phones_cost_ms", ("remove, target: sub1",), "five-nodes"),
    Row("replace", "phones_cost_ms", ("replace, target: sub1",), "five-nodes"),
    Row("entry", "callers_cost_ms", ("entry, target: cube1",), "cvp"),
    of_client("write_p50_ms", FAR),
    of_client("write_max_ms", "hang, target: pub"),
    of_client("write_max_ms", "hang, target: sub1"),
    of_client("read_p50_ms", FAR),
    of_client("read_max_ms", "hang, target: pub"),
    of_client("stale_max_ms", 'partition, sides: "pub / sub1,sub2"', "local"),
    of_load("throughput", "write_p50_ms", "writes=500", "raft.commands_per_entry=1"),
    of_load("throughput", "writes_per_s", "writes=1200", "raft.commands_per_entry=1"),
    of_load("throughput", "write_p50_ms", "writes=1200"),
    of_load("batching", "writes_per_s", "clients=10", "raft_batch=1", "raft.commands_per_entry=1"),
    of_load("batching", "writes_per_s", "clients=100", "raft_batch=1", "raft.commands_per_entry=10"),
    of_load("batching", "writes_per_s", "clients=100", "raft.commands_per_entry=1"),
    of_load("batching", "writes_per_s", "clients=100"),
    of_load("catch-up", "catch_up_ms", "entries.count=800", "writes=0", "raft.snapshot_every=100000"),
    of_load("catch-up", "catch_up_ms", "entries.count=800", "writes=400", "raft.snapshot_every=100000"),
]


@dataclass
class Side:
    outcome: str
    figure: float | None

    def __str__(self) -> str:
        return self.outcome + ("" if self.figure is None else f", {self.figure:,.0f}")


def outcome_of(trial: dict[str, str]) -> str:
    words = [trial["verdict"]]
    if trial["elect_ms"]:
        words.append("new leader")
    if any(float(trial[cost] or 0) >= (LASTS_S - 1) * 1000 for cost in COSTS):
        words.append("no service")
    return ", ".join(words)


def side_of(row: Row, trials: list[dict[str, str]]) -> Side:
    outcome, _ = collections.Counter(map(outcome_of, trials)).most_common(1)[0]
    figures = [float(trial[row.figure]) for trial in trials if trial[row.figure]]
    return Side(outcome, statistics.median(figures) if figures else None)


def agree(simulated: Side, real: Side) -> bool:
    if simulated.figure is None or real.figure is None:
        return simulated == real
    return simulated.outcome == real.outcome and abs(simulated.figure - real.figure) <= max(SHARE * real.figure, NOISE_MS)


def compare_load(row: Row, simulated: Side, real: Side, formula: float | None) -> tuple[str, str]:
    figures = [figure for figure in (simulated.figure, real.figure, formula) if figure is not None]
    close = len(figures) == 3 and max(figures) - min(figures) <= LOAD_SHARE * max(figures)
    line = f"| {row.name} | `{row.figure}` | {simulated}; {Side('formula', formula)} | {real} |"
    return line, "agree" if close and simulated.outcome == real.outcome else "DIFFER"


def compare(options: argparse.Namespace, row: Row) -> tuple[str, str]:
    """The row's line, and its result."""
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(options.keep or scratch, re.sub(r"\W+", "-", row.name)).resolve()
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "twin.yaml").write_text(row.scenario(), encoding="utf-8")

        command = [PROGRAM, "sweep", "./twin.yaml", "--seeds", f"1..{options.seeds}", "--jobs", "1", "--report", "out"]
        command += ["--backend", "netns", "--real-trials", str(options.real_trials)]
        command += [word for setting in row.settings for word in ("--vary", setting)]
        done = subprocess.run(command, cwd=folder, env=dict(os.environ, REHOME_HOME=str(folder / "home")), capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1, 3):
            return f"| {row.name} | {done.stderr.strip()} |", "NOT PLAYED"

        with open(folder / "out/trials.csv", encoding="utf-8", newline="") as file:
            trials = list(csv.DictReader(file))
        predicted = json.loads((folder / "out/sweep.json").read_text(encoding="utf-8"))["rows"][0]["figures"][row.figure]

    simulated, real = (side_of(row, [trial for trial in trials if trial["backend"] == backend]) for backend in ("sim", "netns"))
    if row.experiment:
        return compare_load(row, simulated, real, predicted["formula"] if predicted["formula_holds"] else None)

    result = "agree"
    if not agree(simulated, real):
        result = "noted" if "note: the simulation" in done.stderr else "DIFFER"
    return f"| {row.name} | `{row.figure}` | {simulated} | {real} |", result


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("pattern", nargs="?", default="", help="play only the rows whose name matches this regular expression")
    parser.add_argument("--seeds", type=int, default=9, help="simulated trials of each row")
    parser.add_argument("--real-trials", type=int, default=3)
    parser.add_argument("--jobs", type=int, default=1, help="rows at a time")
    parser.add_argument("--keep", metavar="DIR", help="keep the files and the runs of each row there")
    return parser.parse_args()


def main() -> int:
    options = parse()
    rows = [row for row in ROWS if re.search(options.pattern, row.name)]
    if not rows:
        sys.exit("no row matches")

    print("| fault | figure | simulated | real | |\n|---|---|---|---|---|")
    results: collections.Counter[str] = collections.Counter()
    with ThreadPoolExecutor(options.jobs) as pool:
        for line, result in pool.map(functools.partial(compare, options), rows):
            print(f"{line} {result} |", flush=True)
            results[result] += 1

    print(", ".join(f"{n} {result}" for result, n in results.items()))
    return int(any(result.isupper() for result in results))


if __name__ == "__main__":
    sys.exit(main())
