#!/usr/bin/env python3
"""Forward any number to any target under calls and faults, in virtual time. No check may fail such a run.

A seed gives the site and the faults of `rehome sim --seeds SEED`. An even seed replaces the site's calls by many transfers, conferences
and calls between phones. The forwards are those of agents' phones, other phones and dialled numbers. They go to the same kinds, to
themselves, or to a number that nobody has, so chains and loops arise too. A failing seed prints the command that plays it again.

    tests/sim/forwards/run.py 1..200
"""
import argparse
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

REHOME = os.environ.get("REHOME", str(Path(__file__).resolve().parents[3] / "rehome"))
FIRST_PHONE, FIRST_DIALLED, DIALLED, UNKNOWN = 1001, 80001, 4, 999
PASSED, INCONCLUSIVE = 0, 3  # the writes shift the faults, so one may be skipped
BUSY = {"phone_calls_per_second": "2", "hold_percent": "10", "transfer_percent": "50", "conference_percent": "25"}


def rehome(*words: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run([REHOME, *words], text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)


def size_of(scenario: str, field: str) -> int:
    return int(re.findall(rf"\b{field}: (\d+)", scenario)[0])


def draw_writes(dice: random.Random, scenario: str, count: int) -> str:
    """Steps that write forwards, some with a pause in which calls meet a change."""
    agents = range(FIRST_PHONE, FIRST_PHONE + size_of(scenario, "agents"))
    phones = range(FIRST_PHONE, FIRST_PHONE + size_of(scenario, "phones"))
    dialled = range(FIRST_DIALLED, FIRST_DIALLED + DIALLED)

    steps = ""
    for _ in range(count):
        number = dice.choice(dice.choice([agents, agents, phones, phones, dialled]))
        target = dice.choice(dice.choice([agents, phones, dialled, dialled, [number], [UNKNOWN], ["off"]]))
        steps += f"  - {{step: write, target: pub, number: {number}, value: {target}, within: 1s}}\n"
        if dice.random() < 0.4:
            steps += f"  - {{step: look_on, within: {dice.randrange(100, 900)}ms, text: calls go on}}\n"
    return steps


def with_busy_site(scenario: str, seed: int, folder: Path) -> str:
    """The scenario with its site as a topology file, which is the only place for the mix of calls."""
    rehome("sim", "--seeds", str(seed), "--faults", "none", "--report", folder / "plain")
    site = (folder / "plain" / "topology.yaml").read_text(encoding="utf-8")
    for field, value in BUSY.items():
        site = re.sub(rf"(?m)^(  {field}): .*", rf"\1: {value}", site)

    (folder / "site.yaml").write_text(site, encoding="utf-8")
    return re.sub(r"(?ms)^site: \{.*?\}$", f"topology: {folder / 'site.yaml'}", scenario)


def draw(seed: int, folder: Path) -> str:
    dice = random.Random(seed)
    scenario = rehome("sim", "--seeds", str(seed), "--print").stdout
    steps = draw_writes(dice, scenario, dice.randrange(4, 25))
    if dice.random() < 0.5:
        steps += "  - {step: look_on, within: 20s, text: the cluster is calm}\n"
    steps += draw_writes(dice, scenario, dice.randrange(4))

    scenario = scenario.replace("\nwhen:\n", "\nwhen:\n" + steps)
    return with_busy_site(scenario, seed, folder) if seed % 2 == 0 else scenario


def play(seed: int) -> int | None:
    """How many calls were forwarded; None if the seed fails, and then its files stay."""
    folder = Path(tempfile.mkdtemp(prefix=f"forwards-{seed}-"))
    (folder / "forwards.yaml").write_text(draw(seed, folder), encoding="utf-8")
    words = ["sim", "--scenario", str(folder / "forwards.yaml"), "--seeds", str(seed)]

    done = rehome(*words, "--report", folder / "run")
    if done.returncode not in (PASSED, INCONCLUSIVE):
        print(f"not ok: rehome {' '.join(words)}\n{done.stdout}", flush=True)
        return None

    events = rehome("events", "--run", folder / "run", "--kind", "call_forwarded", "--json", "--quiet").stdout
    calls = {event["call"] for event in json.loads(events)["events"]}
    shutil.rmtree(folder)
    return len(calls)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("seeds", metavar="FIRST..LAST")
    first, last = map(int, parser.parse_args().seeds.split(".."))

    results = [play(seed) for seed in range(first, last + 1)]
    forwarded = sum(calls or 0 for calls in results)
    print(f"{len(results)} seeds, {results.count(None)} failed; {forwarded} calls were forwarded")
    return 0 if None not in results and forwarded > 0 else 1


if __name__ == "__main__":
    sys.exit(main())
