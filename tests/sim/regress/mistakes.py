#!/usr/bin/env python3
"""Show that the regression cases can fail: each passes as the code is, and fails with its mistake of mistakes.toml.

Each mistake is planted in a copy of the command. It needs the release build, except with --table.
"""
import sys

sys.dont_write_bytecode = True

import argparse
import json
import os
import subprocess
import tempfile
import tomllib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "meta"))

from relink import ROOT, Mistake, Stale

TABLE = HERE / "mistakes.toml"
CASES = HERE / "cases"
OUT_OF_TIME = "it took too long"  # real time, so it may be the machine's fault


@dataclass(frozen=True, kw_only=True)
class Guarded(Mistake):
    """An entry of mistakes.toml, which explains the fields."""

    cases: list[str]


def read_table() -> tuple[dict[str, Guarded], list[str]]:
    """The mistakes, and the cases that have none."""
    entries = tomllib.loads(TABLE.read_text())
    without = entries.pop("without_mistake")
    return {name: Guarded(TABLE, name, **fields) for name, fields in entries.items()}, without


def table_problems(mistakes: dict[str, Guarded], without: list[str]) -> Iterator[str]:
    table = TABLE.relative_to(ROOT)
    for mistake in mistakes.values():
        try:
            mistake.changed_source()
        except Stale as stale:
            yield str(stale)
        if not mistake.cases:
            yield str(mistake.stale("no case catches it", "`cases`"))

    files = {file.stem for file in CASES.glob("*.yaml")}
    paired = {case for mistake in mistakes.values() for case in mistake.cases}
    for case in sorted(files - paired - set(without)):
        yield f"the case {case} has no mistake; add the one that it catches to {table}"
    for case in sorted((paired | set(without)) - files):
        yield f"there is no case {case}; take it out of {table}"
    for case in sorted(paired & set(without)):
        yield f"the case {case} has a mistake; take it out of `without_mistake` in {table}"


def judge_case(program: Path, case: str) -> tuple[bool, str]:
    """Whether the case catches the mistake in the program, and how. Only a crash or a failed check counts."""
    file = CASES / f"{case}.yaml"
    if subprocess.run([HERE / "run", file], capture_output=True).returncode != 0:
        return False, "it does not pass without the mistake"

    done = subprocess.run([program, "sim", "--scenario", file, "--json", "--quiet"], cwd=ROOT, capture_output=True, text=True)
    if not done.stdout:
        return False, f"it was not played: exit {done.returncode}\n{done.stderr}"

    failures = json.loads(done.stdout)["failures"]
    if not failures:
        return False, "it passes with the mistake; replace it by a case that does not"
    return OUT_OF_TIME not in failures[0]["observed"], f"{failures[0]['check']}: {failures[0]['observed'][:110]}"


def judge(mistake: Guarded) -> list[tuple[bool, str]]:
    with tempfile.TemporaryDirectory() as folder:
        try:
            program = mistake.plant(Path(folder))
        except Stale as stale:
            return [(False, str(stale))] * len(mistake.cases)
        return [judge_case(program, case) for case in mistake.cases]


def play(mistakes: list[Guarded]) -> bool:
    # A copy of the command does not find the supplied sites by its own path.
    os.environ["REHOME_SHARE"] = str(ROOT / "deploy")

    caught = []
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for mistake, results in zip(mistakes, pool.map(judge, mistakes)):
            for case, (ok, text) in zip(mistake.cases, results):
                print(f"{'ok    ' if ok else 'FAILED'}  {mistake.name}, case {case}: {text}", flush=True)
                caught.append(ok)

    print(f"{sum(caught)} passed, {len(caught) - sum(caught)} failed")
    return all(caught)


def main() -> int:
    mistakes, without = read_table()
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="MISTAKE", help="only these")
    parser.add_argument("--table", action="store_true", help="only check that the table fits the sources and the cases")
    options = parser.parse_args()
    if not set(options.names) <= set(mistakes):
        parser.error(f"the mistakes are: {', '.join(mistakes)}")

    problems = list(table_problems(mistakes, without))
    for problem in problems:
        print(f"FAILED  {problem}", flush=True)

    caught = options.table or play([mistakes[name] for name in options.names or mistakes])
    return 0 if caught and not problems else 1


if __name__ == "__main__":
    sys.exit(main())
