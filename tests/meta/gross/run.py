#!/usr/bin/env python3
"""Plant gross bugs in copies of the daemons, and expect a failing verdict for each (tests/meta/gross/README.md).

Fails if a bug's line no longer matches, if the check that a bug names does not fail, or if a play fails without a bug.
"""
import sys

sys.dont_write_bytecode = True

import argparse
import json
import os
import shlex
import shutil
import subprocess
import tempfile
import tomllib
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1]))

from relink import BUILD, ROOT, relink

DAEMONS = BUILD / "node/main"
QUICK = ("phones-drop", "wrapup-recorded")  # the bugs that --quick plays
RECORDS_AWAITED = 120  # by hand, a user watches so many calls after the kill, and again after the recovery

Verdict = dict[str, Any]


@dataclass(frozen=True)
class Bug:
    """An entry of bugs.toml, which explains the fields."""

    name: str
    program: str
    file: str
    line: str
    becomes: str
    scenario: str
    by_hand: str = ""


def read_bugs() -> dict[str, Bug]:
    table = tomllib.loads((ROOT / "tests/meta/gross/bugs.toml").read_text())
    return {name: Bug(name, **fields) for name, fields in table.items()}


def link(bug: Bug, program: str, folder: Path) -> None:
    """Link a copy of the program with the bug into the folder."""
    text = (ROOT / bug.file).read_text()
    if text.count(bug.line) != 1:
        sys.exit(f"{bug.name}: {bug.file} has '{bug.line}' {text.count(bug.line)} times, not once; mend tests/meta/gross/bugs.toml")

    if not relink(program, bug.file, text.replace(bug.line, bug.becomes), folder):
        sys.exit(f"{bug.name}: the changed {bug.file} does not build; mend tests/meta/gross/bugs.toml")


def plant(bug: Bug, folder: Path) -> Path:
    """A folder for REHOME_BIN, in which one daemon has the bug."""
    folder.mkdir()
    link(bug, bug.program, folder)
    for daemon in DAEMONS.glob("rehome-*"):
        if daemon.name != bug.program:
            (folder / daemon.name).symlink_to(daemon)
    return folder


@dataclass(frozen=True)
class Site:
    """A cluster of its own, made of the given daemons."""

    daemons: Path
    home: Path
    topology: str
    errors: list[str] = field(default_factory=list)  # of the commands that gave no answer

    def rehome(self, *words: str) -> Verdict:
        """What the command printed with --json; empty if that was nothing."""
        environment = os.environ | {"REHOME_BIN": str(self.daemons), "REHOME_HOME": str(self.home)}
        done = subprocess.run([ROOT / "rehome", *words, "--json", "--quiet"], env=environment, capture_output=True, text=True)
        if done.returncode != 0 and not done.stdout:
            self.errors.extend([f"rehome {shlex.join(words)}: exit {done.returncode}", *done.stderr.splitlines()])

        return json.loads(done.stdout or "{}")

    def watch_calls(self) -> None:
        """A bug may keep the records from coming, so a timeout is left to the verdict."""
        stored = sum(side["tcd_rows"] for side in self.rehome("status").get("icm", []))
        self.rehome("wait", f"icm.icma.tcd_rows >= {stored + RECORDS_AWAITED}", "--timeout", "30s")


def play_scenario(site: Site) -> Verdict:
    return site.rehome("scenario", "run", "subscriber-fails", "--topology", site.topology)


def play_by_hand(site: Site) -> Verdict:
    try:
        site.rehome("up", "--topology", site.topology)
        site.rehome("wait", "calls.media_flowing >= 20")
        site.rehome("kill", "sub1")
        site.watch_calls()
        site.rehome("start", "sub1")
        site.rehome("wait", "healthy")
        site.watch_calls()
    finally:
        site.rehome("down", "--verdict", "--destroy")

    # `down` prints no checks.
    verdict = site.home / "runs/latest/verdict.json"
    return json.loads(verdict.read_text()) if verdict.exists() else {}


@dataclass(frozen=True)
class Play:
    name: str
    how: Callable[[Site], Verdict]
    daemons: Path
    check: str  # that must fail; empty: the run must pass


def plays_of(bug: Bug, daemons: Path) -> list[Play]:
    scenario = Play(f"{bug.name}, scenario", play_scenario, daemons, bug.scenario)
    by_hand = Play(f"{bug.name}, by hand", play_by_hand, daemons, bug.by_hand)
    return [scenario, by_hand] if bug.by_hand else [scenario]


def judge(play: Play, work: Path, topology: str) -> bool:
    """Play it, and print one line; if the outcome is not as expected, also the checks that decided."""
    site = Site(play.daemons, Path(tempfile.mkdtemp(dir=work)), topology)
    verdict = play.how(site)
    checks = verdict.get("checks", [])
    failed = [check["id"] for check in checks if check["verdict"] == "fail"]

    if play.check:
        right = verdict.get("verdict") == "fail" and play.check in failed
    else:
        right = verdict.get("verdict") == "pass"

    lines = [f"{'ok    ' if right else 'FAILED'}  {play.name}: {verdict.get('verdict', 'no verdict')} {' '.join(failed)}".rstrip()]
    if not right:
        lines.append(f"        expected: {f'{play.check} fails' if play.check else 'pass'}")
        lines += [f"        {check['id']}: {check['observed']}" for check in checks if check.get("decides")]
        lines += [f"        {line}" for line in site.errors]
        if (site.home / "runs").is_dir():
            shutil.copytree(site.home / "runs", ROOT / "build/check/failed", dirs_exist_ok=True, ignore=shutil.ignore_patterns("latest"))

    print("\n".join(lines), flush=True)
    return right


def main() -> int:
    bugs = read_bugs()
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="BUG", help="only these bugs, and no play without a bug")
    parser.add_argument("--quick", action="store_true", help=f"build every bug, but play only the scenario of {' and '.join(QUICK)}")
    parser.add_argument("--topology", default="default", help="the site (default: that of the demo)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="clusters at a time")
    options = parser.parse_args()
    if not set(options.names) <= set(bugs):
        parser.error(f"the bugs are: {', '.join(bugs)}")

    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(options.jobs) as pool:
        work = Path(folder)
        planted = {name: plays_of(bugs[name], plant(bugs[name], work / name)) for name in options.names or bugs}
        plays = [play for of_bug in planted.values() for play in of_bug]
        if options.quick:
            plays = [planted[name][0] for name in options.names or QUICK]
        elif not options.names:
            plays += [Play("no bug, scenario", play_scenario, DAEMONS, ""), Play("no bug, by hand", play_by_hand, DAEMONS, "")]

        passed = sum(pool.map(lambda play: judge(play, work, options.topology), plays))

    print(f"{len(planted)} bugs built; {passed} passed, {len(plays) - passed} failed")
    return 0 if passed == len(plays) else 1


if __name__ == "__main__":
    sys.exit(main())
