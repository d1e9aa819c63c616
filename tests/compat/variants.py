#!/usr/bin/env python3
"""Plays the last release's scenarios, lessons and experiments in virtual time: as they were, and with each optional field added.

Users keep such files. One that was not changed must keep its exit code. A variant must pass, unless it did not pass in that release
either. variants.tar.xz has the files, and variants.txt the cases that did not pass. $REHOME is the command to run.
The test also fails if a scenario has a field that it does not know."""
import argparse
import functools
import os
import random
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
REHOME = os.path.abspath(os.environ.get("REHOME", HERE.parents[1] / "rehome"))
KINDS = ("scenarios", "lessons", "experiments")
UNCHANGED = "-"

ADDED = {
    "site": "{profile: lab, nodes: 3, pg_pairs: 1, controllers: 2, fleets: 1, groups: 2, phones: 40, sip_phones: 8, cti_clients: 2,"
            " agents: 20, gateways: 2, agent_calls_per_second: 3, phone_calls_per_second: 2}",
    "sweep": "{figures: [elections], parts: [{vary: [lookups=5]}]}",
    "seed": "7",
    "lesson": "99",
    "branch": "2",
    "lookups": "50",
    "writes": "20",
    "reads": "5",
    "read": "local",
    "client_timeout": "200ms",
    "snapshot_every": "40",
    "partition": "[islands]",
    "needs": "[majority]",
    "table": "[{test: a test, action: an action, expected: a hope, result: REG-1}]",
    "promises": "[{id: MINE, judge: REG-1, text: No registration is lost}]",
    "exact": "true",
    "lose_quorum": "true",
    "link_latency": "2ms",
    "link_jitter": "2ms",
    "start_together": "true",
    "raft_trace": "true",
    "raft_latency": "2ms",
    "raft_batch": "4",
}

NOT_ADDED = {
    "name", "number", "title", "backends", "topology", "target", "triggers", "given", "when", "then", "finally",  # each has or gets them
    "faults", "actions",  # they replace what the steps do; tests/sim/lasting plays such files
    "fickle_percent",  # a call that rings out keeps its gateway from home for longer than the scenarios wait
    "raft_bug",  # it is meant to fail
    "logs",  # they name the nodes of one topology, and change the indexes that a lesson waits for
}

# Every sample has the cases that once failed.
ALWAYS = re.compile(r"scenarios/quorum-lost writes")


@dataclass(frozen=True)
class Case:
    file: str
    field: str

    def __str__(self) -> str:
        return f"{self.file} {self.field}"


def has_field(text: str, field: str) -> bool:
    return re.search(rf"^{field}:", text, re.M) is not None


def is_addable(text: str, field: str) -> bool:
    if has_field(text, field) or has_field(text, "raft_bug"):
        return False
    return field != "branch" or "step: choose" in text


def text_of(files: Path, case: Case) -> str:
    text = (files / f"{case.file}.yaml").read_text(encoding="utf-8")
    if case.field == UNCHANGED:
        return text

    # Some fields need a backend that has networks, or the simulation.
    text = re.sub(r"^backends:.*", "backends: [sim]", text, flags=re.M)
    if case.field == "site":
        text = re.sub(r"^topology:.*", "", text, flags=re.M)
    return f"{text}\n{case.field}: {ADDED[case.field]}\n"


def all_cases(files: Path) -> list[Case]:
    cases = []
    for path in sorted(path for kind in KINDS for path in (files / kind).rglob("*.yaml")):
        text = path.read_text(encoding="utf-8")
        fields = [field for field in ADDED if is_addable(text, field)]
        if path.parent.name == "lessons" and "reads" in fields:
            fields.remove("reads")  # a linearizable read makes an entry, which changes the indexes that a lesson waits for
        cases += [Case(str(path.relative_to(files).with_suffix("")), field) for field in (UNCHANGED, *fields)]
    return cases


def run(files: Path, text: str, *words: str) -> subprocess.CompletedProcess[str]:
    """Run a command whose last argument is a file with this text. The names of topologies mean those of the release."""
    with tempfile.TemporaryDirectory() as home:
        Path(home, "mine.yaml").write_text(text, encoding="utf-8")
        return subprocess.run([REHOME, *words, "./mine.yaml"], cwd=home, env={**os.environ, "REHOME_HOME": home, "REHOME_SHARE": str(files)},
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


def play(files: Path, case: Case) -> subprocess.CompletedProcess[str]:
    """An unchanged experiment is swept. A variant of one plays a single trial, because all its rows would take too long."""
    text = text_of(files, case)
    if has_field(text, "sweep") and case.field in (UNCHANGED, "sweep"):
        return run(files, text, "sweep", "--quiet", "--jobs", "1", "--seeds", "1")

    seeds = [] if has_field(text, "seed") else ["--seeds", "1"]
    return run(files, text, "sim", "--quiet", "--jobs", "1", *seeds, "--scenario")


def unknown_fields(files: Path) -> set[str]:
    """The fields of a scenario that this script lacks. The command lists its own when it refuses one."""
    refusal = run(files, "no_such_field: 1\n", "scenario", "show").stdout
    listed = re.search(r"known here: (\w+(,\s+\w+)+)", refusal)
    if listed is None:
        sys.exit(f"the command did not list the fields of a scenario:\n{refusal}")
    return set(re.findall(r"\w+", listed[1])) - ADDED.keys() - NOT_ADDED


def read_exits() -> dict[Case, int]:
    rows = [line.partition("#")[0].split() for line in (HERE / "variants.txt").read_text(encoding="utf-8").splitlines()]
    return {Case(row[0], row[1]): int(row[2]) for row in rows if row}


def record(files: Path, jobs: int) -> int:
    cases = all_cases(files)
    lines = ["# The cases of variants.py that did not pass in the last release: file, added field, exit code, and the failed checks."]
    with ThreadPoolExecutor(jobs) as pool:
        for case, done in zip(cases, pool.map(functools.partial(play, files), cases)):
            checks = re.findall(r"^seed \d+: ([A-Z][\w-]*):", done.stdout, re.M)
            if done.returncode != 0:
                lines.append(f"{case} {done.returncode} # {' '.join(checks)}".rstrip("# "))

    (HERE / "variants.txt").write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")
    return 0


def choose(files: Path, exits: dict[Case, int], options: argparse.Namespace) -> list[Case]:
    chosen = [case for case in all_cases(files) if re.search(options.pattern, str(case))]
    chosen = [case for case in chosen if case.field == UNCHANGED or case not in exits]
    if options.sample:
        # Each case has a lot of its own, so a new file or field leaves the others in the sample.
        sample = sorted(chosen, key=lambda case: random.Random(f"{options.seed} {case}").random())[:options.sample]
        chosen = [case for case in chosen if case in sample or ALWAYS.search(str(case))]
    return chosen


def check(files: Path, options: argparse.Namespace) -> int:
    exits = read_exits()
    chosen = choose(files, exits, options)
    if not chosen:
        sys.exit("no case matches; a name is a file and a field, as in 'scenarios/quorum-lost writes'")

    failed = 0
    with ThreadPoolExecutor(options.jobs) as pool:
        for case, done in zip(chosen, pool.map(functools.partial(play, files), chosen)):
            expected = exits.get(case, 0)
            if done.returncode != expected:
                failed += 1
                print(f"not ok {case}: ends with {done.returncode}, not {expected}\n{done.stdout}", flush=True)

    print(f"{len(chosen) - failed} passed, {failed} failed")
    return int(failed > 0)


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("pattern", nargs="?", default="", help="play only the cases whose name matches; ' -$' is the unchanged files")
    parser.add_argument("--sample", type=int, metavar="N", help="draw N of them")
    parser.add_argument("--seed", type=int, default=1, help="of the draw")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)))
    parser.add_argument("--record", metavar="CHECKOUT", help="save the files of that release, and their results with $REHOME")
    return parser.parse_args()


def main() -> int:
    options = parse()
    archive = HERE / "variants.tar.xz"
    if options.record:
        subprocess.run(["tar", "-C", Path(options.record, "deploy"), "--owner=0", "--group=0", "--numeric-owner", "--sort=name",
                        "-cJf", archive, *KINDS, "topologies"], check=True)

    with tempfile.TemporaryDirectory() as folder:
        files = Path(folder)
        subprocess.run(["tar", "-C", files, "-xJf", archive], check=True)
        if unknown := unknown_fields(files):
            sys.exit(f"a scenario has new fields: {', '.join(sorted(unknown))}; give each a value in ADDED of {__file__}")
        return record(files, options.jobs) if options.record else check(files, options)


if __name__ == "__main__":
    sys.exit(main())
