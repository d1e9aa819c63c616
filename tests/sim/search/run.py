#!/usr/bin/env python3
"""Plant each mistake of mistakes.toml in a copy of the command, and expect `rehome sim --raft` to find it.

Prints the first seed that fails, the processor time up to it, and the rule. It needs the release build.
"""
import sys

sys.dont_write_bytecode = True

import argparse
import json
import os
import resource
import subprocess
import tempfile
import tomllib
from dataclasses import dataclass
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2] / "meta"))

from relink import ROOT, Mistake, Stale

TABLE = Path(__file__).resolve().with_name("mistakes.toml")
TRIALS_MAX = 1500  # about ten seconds of a processor
FIRST_BATCH = 10


@dataclass(frozen=True)
class Sought(Mistake):
    """An entry of mistakes.toml, which explains the fields."""

    trials: int = TRIALS_MAX


def read_mistakes() -> dict[str, Sought]:
    return {name: Sought(TABLE, name, **fields) for name, fields in tomllib.loads(TABLE.read_text()).items()}


def answer(program: Path, *words: str) -> dict[str, Any]:
    done = subprocess.run([program, *words, "--json", "--quiet"], capture_output=True, text=True)
    if not done.stdout:
        sys.exit(f"rehome {' '.join(words)}: exit {done.returncode}\n{done.stderr}")
    result: dict[str, Any] = json.loads(done.stdout)
    return result


def processor_seconds() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def first_failure(program: Path, first: int, trials: int) -> dict[str, Any] | None:
    """The ranges grow, so that the time up to an early failure is not that of a long range."""
    done = 0
    while done < trials:
        batch = min(max(FIRST_BATCH, done // 4), trials - done)
        failures = answer(program, "sim", "--raft", "--seeds", f"{first + done}..{first + done + batch - 1}", "--jobs", "1")["failures"]
        if failures:
            return dict(failures[0])
        done += batch
    return None


def shrink(program: Path, failure: dict[str, Any]) -> tuple[int, str]:
    """The steps of the shortest exercise, and what is wrong with it, if anything."""
    least = answer(program, "sim", "--raft", "--shrink", str(failure["seed"]))
    if least["check"] != failure["check"]:
        return least["left"], f"it fails {least['check']} instead"
    if answer(ROOT / "rehome", "scenario", "run", least["file"], "--backend", "sim")["verdict"] != "pass":
        return least["left"], "it does not pass without the mistake"
    if least["check"] == "crash":
        return least["left"], ""

    checks = answer(program, "scenario", "run", least["file"], "--backend", "sim")["checks"]
    fails_again = any(check["id"] == least["check"] and check["verdict"] == "fail" for check in checks)
    return least["left"], "" if fails_again else "`scenario run` does not fail the same check"


def judge(mistake: Sought, folder: Path, options: argparse.Namespace) -> bool:
    try:
        program = mistake.plant(folder)
    except Stale as stale:
        print(f"FAILED  {mistake.name}: {stale}", flush=True)
        return False

    before = processor_seconds()
    failure = first_failure(program, options.first, mistake.trials)
    seconds = processor_seconds() - before
    if failure is None:
        print(f"FAILED  {mistake.name}: not found in {mistake.trials} trials, {seconds:.1f} s", flush=True)
        return False

    steps, wrong = shrink(program, failure) if options.shrink else (0, "")
    length = f", length {steps}" if options.shrink else ""
    found = f"seed {failure['seed']}, {seconds:.2f} s{length}: {wrong or failure['check'] + ': ' + failure['observed'][:110]}"
    print(f"{'FAILED' if wrong else 'ok    '}  {mistake.name}: {found}", flush=True)
    return not wrong


def main() -> int:
    mistakes = read_mistakes()
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="MISTAKE", help="only these")
    parser.add_argument("--shrink", action="store_true", help="also shrink each failure, and play that file with and without the mistake")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    options = parser.parse_args()
    if not set(options.names) <= set(mistakes):
        parser.error(f"the mistakes are: {', '.join(mistakes)}")

    # CI plants only one mistake, and must still notice when another no longer fits the source.
    try:
        for mistake in mistakes.values():
            mistake.changed_source()
    except Stale as stale:
        sys.exit(str(stale))

    with tempfile.TemporaryDirectory() as folder:
        os.environ["REHOME_HOME"] = f"{folder}/home"
        results = [judge(mistakes[name], Path(folder), options) for name in options.names or mistakes]

    print(f"{sum(results)} passed, {len(results) - sum(results)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
