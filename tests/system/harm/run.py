#!/usr/bin/env python3
"""Harms each command that changes stored state at each of its steps, and holds it to the rules of docs/reference/failing.md.

It uses strace to fail a command's reads and writes one by one, and to kill it at those writes. Each time, it checks the stored state,
repeats the command, and tries the undo. It covers only the command itself, on the backend `local`.

Prints what does not hold, a line for each command, and `N passed, M failed`."""
import argparse
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True

from cases import CASES, Case, RestoreRunning, Wrong
from steps import CALLS, Step, steps_in

Result = subprocess.CompletedProcess[str]
MISSES_FREE = 2
CANNOT_WRITE =  (73, 74)
CANNOT_READ = (65, 69, 73, 74, 75, 78)
DESTRUCTIVE = re.compile(r"next:.*(--destroy|raft restore|raft recover)")


def need(holds: object, otherwise: str) -> None:
    if not holds:
        raise Wrong(otherwise)


def traced(case: Case, options: list[str]) -> tuple[Result, str]:
    trace = case.folder / "trace"
    result = case.run(["strace", "-y", "-s", "0", "-o", str(trace), *options, *case.argv(case.words)])
    return result, trace.read_text()


def check_failure(case: Case, step: Step, first: Result, changed: bool) -> None:
    need(first.returncode in (CANNOT_WRITE if step.harm == "fail" else CANNOT_READ), "the exit code misleads")
    need(first.stderr, "it gives no reason")
    need(not DESTRUCTIVE.search(first.stderr), "its advice destroys data")

    # A file of the user's is in its place before its folder is synced.
    is_last_sync = step.call == "fsync" and Path(step.path).is_dir() and str(case.home) not in step.path
    if changed and not case.piecemeal and not is_last_sync:
        need("was still" in first.stderr, "it failed, but has its effect and does not say so")
    if not changed and isinstance(case, RestoreRunning) and "still stopped" not in first.stderr:
        case.do("wait healthy")


def check_undo(case: Case, tries: list[Result], before: Any) -> None:
    """The user pastes the undo of the try that succeeded."""
    undos = [found[1] for result in tries if (found := re.search(f"{case.undo} +(.*)", result.stderr))]
    need(undos, "no undo is named")

    pasted = case.run(["sh", "-c", undos[0] if tries[0].returncode == 0 else undos[-1]])
    need(pasted.returncode == 0, f"the undo fails: {pasted.stderr}")
    need(case.state() == before, "the undo leads to another state")


def check(case: Case, step: Step, first: Result, before: Any, after: Any) -> None:
    state = case.state()
    if not case.piecemeal:
        need(state in (before, after), f"it is half done: {state}")
        need(first.returncode != 0 or state == after, "it succeeded without its effect")
    if first.returncode != 0 and step.harm != "kill":
        check_failure(case, step, first, state != before)

    again = case.run(case.argv(case.words))
    need(again.returncode in (0, case.done_already), f"the second try ends with {again.returncode}: {again.stderr}")
    need(case.state() == after, "the second try leads to another state")
    if case.undo:
        check_undo(case, [first, again], before)


def try_case(name: str, case: Case, sample: int | None, only: str) -> Counter[str]:
    case.prepare()
    case.reset()
    before = case.state()
    case.reset()
    result, trace = traced(case, ["-e", f"trace={CALLS}"])
    need(result.returncode == 0, f"{name} fails unharmed: {result.stderr}")
    after = case.state()

    every = steps_in(trace, case.root)
    steps = [step for step in every if re.search(only, str(step))]
    if sample is not None:
        drawn = random.Random(1).sample(every, min(sample, len(every)))
        steps = [step for step in steps if step in drawn or (case.commit and re.search(case.commit, str(step)))]

    counts: Counter[str] = Counter()
    for step in steps:
        case.reset()
        first, trace = traced(case, step.options())
        if not step.has_hit(trace, case.root):
            counts["missed"] += 1
            continue

        try:
            check(case, step, first, before, after)
            counts["passed"] += 1
        except (Wrong, OSError, ValueError) as wrong:
            print(f"{name}: {step}: {wrong}\n  exit {first.returncode}: {first.stderr.strip()}", flush=True)
            counts["failed"] += 1

    print(f"{name}: {len(steps)} of {len(every)} steps, {dict(counts)}", flush=True)
    # The few steps of a sample may all be missed by chance.
    need(steps and counts["missed"] <= max(len(steps) // 4, MISSES_FREE), f"too few steps of {name} were reached")
    return counts


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("cases", nargs="*", help=f"default: {' '.join(CASES)}")
    parser.add_argument("--sample", type=int, metavar="N", help="only the steps around the commit, and N others")
    parser.add_argument("--only", default="", metavar="PATTERN", help="only the steps that match, as a failure names them")
    options = parser.parse_args()

    if subprocess.run(["strace", "-o", "/dev/null", "true"]).returncode != 0:
        print("skip: strace cannot trace here")
        return 0

    counts: Counter[str] = Counter()
    for name in options.cases or CASES:
        with tempfile.TemporaryDirectory() as folder:
            case = CASES[name](options.program.resolve(), Path(folder).resolve())
            try:
                counts += try_case(name, case, options.sample, options.only)
            except Wrong as wrong:
                print(f"{name}: {wrong}")
                counts["failed"] += 1
            finally:
                case.stop()

        if case.orphans:
            print(f"{name}: {case.orphans} processes outlived `down`")
            counts["failed"] += 1

    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['missed']} skipped")
    return 1 if counts["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
