#!/usr/bin/env python3
"""compare.py FIRST..LAST [--shrink]: draws an exercise from each seed, and compares every statement of its answer with what happened.

The truth comes from witness.c, which sees the messages, disks and orders of the simulation, and no event. A row or a key that the test
does not know fails it, and so does a fact that the answer leaves out. It does not judge the verdict, the checks, or the summary
of the faults. Of a story so long that the ending shortens it, it judges only the JSON.

Each exercise is played again with other names and other spellings of its times, and must get the same answer. Then lies.py falsifies
each kind of statement, which must be caught. --shrink prints the fewest steps of a wrong exercise.

REHOME is the target rehome-witnessed. Exit 1: an answer is wrong, or a lie is not caught."""
import argparse
import contextlib
import copy
import json
import os
import re
import sqlite3
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

sys.dont_write_bytecode = True

import claims_text
import record_leaders
from case import Case, Wrong, steps_of
from exercise_file import Exercise, in_ms, rename
from lies import Lies
from record import Json, Record

REHOME = os.environ.get("REHOME", str(Path(__file__).resolve().parents[3] / "build/release/cluster/command/rehome-witnessed"))
JUDGED = (0, 1, 3)  # the exit codes of a verdict
PATIENCE_S = 120


@dataclass
class Run:
    code: int
    answer: Json  # the object `raft`, and the `parts` of the ending
    played: list[Json]
    witnessed: str


def play(text: str) -> Run:
    with tempfile.TemporaryDirectory() as folder:
        home = Path(folder)
        (home / "drawn.yaml").write_text(text, encoding="utf-8")
        done = subprocess.run([REHOME, "scenario", "run", "./drawn.yaml", "--backend", "sim", "--quiet"], cwd=home, timeout=PATIENCE_S,
                              env={**os.environ, "REHOME_HOME": folder, "REHOME_WITNESS": "witnessed"},
                              capture_output=True, text=True, check=False)
        if done.returncode not in JUDGED:
            raise Wrong(f"the run: it exits with {done.returncode}\n{done.stderr}")

        verdict = json.loads((home / "runs/latest/verdict.json").read_text(encoding="utf-8"))
        with contextlib.closing(sqlite3.connect(home / "runs/latest/run.db")) as db:
            played = json.loads(db.execute("SELECT value FROM meta WHERE key = 'steps'").fetchone()[0])["played"]

        parts = verdict["ending"]["raft"]
        rows = " ".join(f"{part['title']} " + " ".join(f"{row['label']} {row['text']}" for row in part["rows"]) for part in parts)
        if " ".join(rows.split()) not in " ".join(done.stdout.split()):
            raise Wrong(f"the terminal: it shows other rows than verdict.json has\n{done.stdout}")

        reads = [{"label": "", "text": text} for text in re.findall(r"Reads: [^.]*\.", verdict["ending"]["cost"])]
        parts.append({"title": "Reads", "rows": reads})
        return Run(done.returncode, {"raft": verdict["raft"], "parts": parts}, played, (home / "witnessed").read_text(encoding="utf-8"))


def plainly(run: Run, names: dict[str, str]) -> list[str]:
    """The lines of an answer with these names, with its times in milliseconds, and without the blanks that align it."""
    text = in_ms(rename(json.dumps([run.code, run.answer], indent=0), names))
    return [" ".join(line.split()) for line in text.splitlines()]


def judge_twin(case: Case, run: Run) -> None:
    names = case.exercise.other_names()
    text = case.exercise.text(names, respelt=True)
    own, twin = plainly(run, {}), plainly(play(text), {new: old for old, new in names.items()})
    differences = [pair for pair in zip([*own, ""], [*twin, ""]) if pair[0] != pair[1]]
    case.demand("renamed and respelt" if names else "respelt", not differences, f"{differences[:1]}, the second for\n{text}")


def judge(exercise: Exercise) -> tuple[Case, Run]:
    run = play(exercise.text())
    record = Record(run.witnessed)
    record_leaders.add_turns(record)
    case = Case(exercise, record, steps_of(exercise, run.played, record))
    claims_text.judge_rows(case, run.answer["raft"], run.answer["parts"], claims_text.judge_object(case, run.answer["raft"]))
    judge_twin(case, run)
    return case, run


def shrink(exercise: Exercise, wrong: Wrong) -> tuple[Exercise, Wrong]:
    """Leave out each step without which the same kind of statement is still wrong."""
    for nth in reversed(range(len(exercise.steps))):
        shorter = copy.deepcopy(exercise)
        del shorter.steps[nth]
        try:
            judge(shorter)
        except Wrong as still:
            if str(still).split(":")[0] == str(wrong).split(":")[0]:
                exercise, wrong = shorter, still
    return exercise, wrong


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("seeds", type=lambda text: range(int(text.split("..")[0]), int(text.split("..")[-1]) + 1))
    parser.add_argument("--shrink", action="store_true")
    options = parser.parse_args()

    compared: Counter[str] = Counter()
    lies, failed = Lies(), 0
    for seed in options.seeds:
        exercise = Exercise(seed)
        try:
            case, run = judge(exercise)
        except Wrong as wrong:
            exercise, found = shrink(exercise, wrong) if options.shrink else (exercise, wrong)
            print(f"exercise {seed}: {found}\n{exercise.text()}", flush=True)
            failed += 1
            continue

        compared += case.compared
        lies.tell(case, run.answer)

    for kind in lies.uncaught():
        print(f"no lie is caught about {kind}")
    print(f"{len(options.seeds)} exercises, {failed} wrong; {compared.total()} comparisons; {len(lies.caught)} kinds of lie caught, "
          f"{len(lies.uncaught())} not")
    return 1 if failed or lies.uncaught() or not lies.caught else 0


if __name__ == "__main__":
    sys.exit(main())
