"""The plays that a mutant meets: seeds and scenarios of `rehome sim`, and what each of them executes."""
import json
import os
import re
import signal
import subprocess
import tempfile
from collections import defaultdict
from dataclasses import dataclass, field
from itertools import chain, zip_longest
from pathlib import Path

from program import COMMAND, MODEL_TEST, RELEASE, ROOT

HANG_FACTOR = 10  # a play has hung if it needs so many times the CPU time that it needs without a mutant
SOUND_CPU_S = 60
# Leaks are not looked for, as a play ends without freeing.
SANITIZER = "detect_leaks=0:symbolize=0:malloc_context_size=0:quarantine_size_mb=8"
SEEDS = {
    "--profile lab": 40,
    "--profile lab --faults none": 6,
    "--profile lab --faults crash,stop,service_crash,service_stop": 14,
    "--profile srnd": 3,
    "--profile lab --sip": 20,
    "--profile lab --cti": 20,
    "--profile lab --islands": 30,
    "--profile lab --faults remove,replace,crash,power,hang,partition,one_way": 20,
}
# What no seed draws, and the lists of faults that each site meets.
SITES = {
    "hectic": ("sides", "links", "takeovers", "controllers", "takeovers"),
    "policies": ("sides", "takeovers", "links"),
    "branch": ("wan", "wan", "wan"),
    "wide": ("brief",),
    "crowd": ("brief",),
}


@dataclass(frozen=True)
class Play:
    family: str
    options: str


# Simulated nodes seldom send a command that the registry must refuse, so this unit test counts as a play.
MODEL = Play("model", "test_registry_model")


@dataclass
class Outcome:
    how: str  # pass, or how it failed: judge, inconclusive, assertion, crash, hang or model
    why: str
    digest: str
    cpu_s: float = 0
    # By site, and only without a mutant: how often it was executed, and how often its mutant would have acted.
    executed: dict[int, int] = field(default_factory=dict)
    acts: dict[int, int] = field(default_factory=dict)


def every() -> list[Play]:
    plays = [Play(options, f"--seeds {seed} {options}".strip())
             for nth, (options, n) in enumerate(SEEDS.items()) for seed in range(100 * nth + 1, 100 * nth + n + 1)]

    for file in sorted((ROOT / "deploy/scenarios").glob("*.yaml")):
        for nth, trigger in enumerate(re.findall(r"^  - \{name: (\w+), how:", file.read_text(), re.M)):
            plays.append(Play("variants" if nth else "scenarios", f"--seeds 1 --scenario {file.stem} --trigger {trigger}"))

    for file in sorted((ROOT / "tests/meta/mutants/faults").glob("*.yaml")):
        plays += [Play(file.stem, f"--seeds {seed} --scenario {file.relative_to(ROOT)}") for seed in range(1, 5)]

    for site, faults in SITES.items():
        plays += [Play(site, f"--seeds {seed} --scenario tests/meta/mutants/faults/{name}.yaml --topology tests/meta/mutants/sites/{site}.yaml")
                  for seed, name in enumerate(faults, 1)]

    # A case with the timers of the field takes as long as ten others.
    cases = [file for file in sorted((ROOT / "tests/sim/regress/cases").glob("*.yaml")) if "profile: lab" in file.read_text()]
    return plays + [MODEL] + [Play("regression", f"--scenario {file.relative_to(ROOT)}") for file in cases]


def kind_of_failure(check: str, observed: str) -> str:
    if check != "crash":
        return "judge"
    if observed == "it took too long":
        raise RuntimeError("the machine is too busy: a play ran into the limit of real time")
    if re.search("assertion|unreachable", observed, re.I):
        return "assertion"
    return "hang" if observed == f"ended by signal {signal.SIGXCPU.value}" else "crash"


def run_model(folder: Path, env: dict[str, str]) -> Outcome:
    done = subprocess.run([folder / MODEL_TEST], env=env, capture_output=True, text=True, errors="replace")
    if done.returncode != 0:
        return Outcome("model", f"exit {done.returncode}: {' '.join(done.stderr.splitlines()[:2])}", "")
    return Outcome("pass", "", "")


def run_sim(folder: Path, what: Play, env: dict[str, str]) -> Outcome:
    done = subprocess.run([folder / COMMAND, "sim", "--quiet", "--json", *what.options.split()], cwd=ROOT, env=env,
                          capture_output=True, text=True, errors="replace")

    # The mutant acts in a child of the command, so this is never its doing.
    if done.returncode not in (0, 1, 3):
        raise RuntimeError(f"rehome sim {what.options}: exit {done.returncode}: {done.stderr}")

    report = json.loads(done.stdout)
    if report["failures"]:
        check, observed = (report["failures"][0][key] for key in ("check", "observed"))
        return Outcome(kind_of_failure(check, observed), f"{check}: {observed}", report["digest"])
    return Outcome("pass", "", report["digest"])


def play(folder: Path, what: Play, mutant: int = 0, cpu_s: int = SOUND_CPU_S) -> Outcome:
    with tempfile.TemporaryDirectory() as home:
        result = Path(home) / "result"
        env = os.environ | {"REHOME_HOME": home, "MUTANT": str(mutant), "MUTANT_RESULT": str(result), "MUTANT_CPU_S": str(cpu_s),
                            "ASAN_OPTIONS": SANITIZER}
        seen = run_model(folder, env) if what == MODEL else run_sim(folder, what, env)
        if seen.how != "pass":
            return seen

        verdict, used, *lines = result.read_text().splitlines()

    rows = [[int(word) for word in line.split()] for line in lines]
    return Outcome(verdict, "", seen.digest, float(used), {row[0]: row[1] for row in rows}, {row[0]: row[2] for row in rows})


def digest_of_release(what: Play) -> str:
    report = subprocess.run([RELEASE / COMMAND, "sim", "--quiet", "--json", *what.options.split()], cwd=ROOT,
                            stdout=subprocess.PIPE).stdout
    return str(json.loads(report)["digest"])


def promising(sound: dict[Play, Outcome], mutant: int) -> list[Play]:
    """The plays in which the mutant acts. The families take turns, each with its most acts for the work first.

    Work is counted in executed sites, not in time, so that every machine chooses the same plays.
    """
    worth = {what: seen.acts[mutant] / sum(seen.executed.values()) for what, seen in sound.items() if seen.acts.get(mutant)}
    families = defaultdict(list)
    for what in sorted(worth, key=lambda what: -worth[what]):
        families[what.family].append(what)

    # These are long, so they only fill up.
    slow = families.pop("wide", []) + families.pop("--profile srnd", [])
    return [what for what in chain(*zip_longest(*families.values())) if what is not None] + slow
