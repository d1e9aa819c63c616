#!/usr/bin/env python3
"""Make red runs of at least 20 faults, shrink each with `rehome shrink`, and print a table. It needs the release build.

A row misses a bound, or has a bug of node/base/plant.h in a copy of the programs. Its red run is that of the first seed that fails its
check. A row is good if least.yaml has at most three faults, and fails the same check when `scenario run` plays it.

The rows on real processes have bugs in code that the simulation replaces. They need root, an idle machine, and ten minutes each.

Exit 1: a row is not good."""
import sys

sys.dont_write_bytecode = True

import argparse
import json
import os
import resource
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2] / "meta"))

from relink import BUILD, ROOT, command_of

FAULTS_MIN = 20
LEFT_MAX = 3
SEEDS = 12
REAL_REPLAYS = 3  # a failure on real processes may need luck

COMMAND = "cluster/command/rehome"
DAEMONS = [f"node/main/rehome-{name}" for name in ("node", "pg", "icm")]
USUAL = "--duration 110s"
HARD = "--hard --duration 40s"


@dataclass(frozen=True)
class Row:
    name: str
    check: str
    options: str  # of `rehome chaos`
    bug: str = ""
    backend: str = "sim"


ROWS = [
    Row("callers-bound", "AT-MOST", f"{USUAL} --at-most callers_cost_ms=800"),
    Row("election-bound", "AT-MOST", f"{HARD} --at-most elect_ms=1000"),
    Row("agents-bound", "AT-MOST", f"{USUAL} --lose-quorum --at-most agents_cost_ms=4000"),
    Row("stale-read", "REG-3", USUAL, "STALE_READ"),
    Row("leader-read", "REG-3", HARD, "LEADER_READ"),
    Row("usurp", "RAFT-1", USUAL, "USURP"),
    Row("mute", "CALL-1", USUAL, "MUTE"),
    Row("fail-back", "PG-2", USUAL, "FAIL_BACK"),
    Row("db-nosync", "TCD-1", "--duration 70s --rate 20 --faults power,clock,service_stop", "DB_NOSYNC", "netns"),
    Row("error-ignored", "TCD-1", "--duration 70s --rate 20 --faults disk_full,clock,service_stop", "ERROR_IGNORED", "netns"),
]


def plant(bug: str, program: str, folder: Path) -> None:
    """Link the program into the folder, with the bug switched on. The changed files come first, so the sound ones stay in their libraries."""
    switch = f"PLANTED({bug})"
    files = subprocess.run(["git", "grep", "-lF", switch, "node/*.c"], cwd=ROOT, check=True, capture_output=True, text=True).stdout.split()
    changed = [folder / Path(file).name for file in files]
    for file, copy in zip(files, changed):
        copy.write_text((ROOT / file).read_text().replace(switch, "true"))

    flags = [word for file in files for word in command_of(f"{ROOT / file}^") if word.startswith(("-I", "-D", "-std"))]
    linker, *inputs = command_of(program)
    inputs[inputs.index("-o") + 1] = str(folder / Path(program).name)
    subprocess.run([linker, *flags, *changed, *inputs, "-O1", "-s"], cwd=BUILD, check=True)


class Programs:
    """The command and the daemons of one row, with a state folder of their own."""

    def __init__(self, row: Row, folder: Path) -> None:
        self.command = BUILD / COMMAND
        self.environment = os.environ | {"REHOME_HOME": str(folder / "home"), "REHOME_SHARE": str(ROOT / "deploy"),
                                         "REHOME_BIN": str(BUILD / "node/main")}
        if row.bug and row.backend == "sim":
            plant(row.bug, COMMAND, folder)
            self.command = folder / "rehome"
        elif row.bug:
            for daemon in DAEMONS:
                plant(row.bug, daemon, folder)
            for other in (BUILD / "node/main").glob("rehome-*"):
                if not (folder / other.name).exists():
                    (folder / other.name).symlink_to(other)
            self.environment["REHOME_BIN"] = str(folder)

    def answer(self, *words: str | Path) -> dict[str, Any]:
        """Without an answer, the error is on the terminal."""
        done = subprocess.run([self.command, *words, "--json", "--quiet"], stdout=subprocess.PIPE, text=True, env=self.environment)
        return dict(json.loads(done.stdout or "{}"))


def fails(verdict: dict[str, Any], check: str) -> bool:
    return verdict.get("verdict") == "fail" and any(c["id"] == check and c["verdict"] == "fail" for c in verdict["checks"])


def make_red_run(row: Row, programs: Programs, red: Path) -> int | None:
    """Returns its seed."""
    for seed in range(1, SEEDS + 1):
        verdict = programs.answer("chaos", "--topology", "small", "--backend", row.backend, "--seed", str(seed), *row.options.split(), "--report", red)
        if fails(verdict, row.check) and len(verdict["faults"]) >= FAULTS_MIN:
            return seed
    return None


def processor_seconds() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def judge(row: Row, folder: Path) -> bool:
    programs = Programs(row, folder)
    seed = make_red_run(row, programs, folder / "red")
    if seed is None:
        print(f"| {row.name} | {row.check} | NO RED RUN in {SEEDS} seeds |", flush=True)
        return False

    began, used = time.monotonic(), processor_seconds()
    least = programs.answer("shrink", folder / "red", "--check", row.check, "--jobs", "1")
    took = f"{processor_seconds() - used:.1f} s" if row.backend == "sim" else f"{(time.monotonic() - began) / 60:.1f} min of real time"
    if not least:
        print(f"| {row.name} | {row.check} | {seed} | NOT SHRUNK |", flush=True)
        return False

    replays = range(1 if least["backend"] == "sim" else REAL_REPLAYS)
    again = any(fails(programs.answer("scenario", "run", least["file"], "--backend", least["backend"], "--seed", str(least["seed"])), row.check)
                for _ in replays)
    where = least["backend"] + (f", {least['tries_failed']} of {least['tries']} tries" if "tries" in least else "")
    print(f"| {row.name} | {row.check} | {seed} | {least['faults_before']} | {least['faults']} | {where} | {took} | {'yes' if again else 'NO'} |", flush=True)
    return again and least["faults"] <= LEFT_MAX and least["backend"] == row.backend


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="ROW", help=", ".join(row.name for row in ROWS))
    parser.add_argument("--real", action="store_true", help="without names, also play the rows on real processes")
    options = parser.parse_args()
    if unknown := set(options.names) - {row.name for row in ROWS}:
        parser.error(f"there is no row {', '.join(sorted(unknown))}")

    print("| run | check | seed | faults | left | fails on | processor time | fails again |\n|---|---|--:|--:|--:|---|--:|---|")
    good = True
    for row in ROWS:
        if row.name in options.names or (not options.names and (options.real or row.backend == "sim")):
            with tempfile.TemporaryDirectory() as folder:
                good = judge(row, Path(folder)) and good
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
