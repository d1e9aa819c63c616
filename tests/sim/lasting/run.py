#!/usr/bin/env python3
"""Play faults that last, in virtual time, and measure for how long calls were not answered.

A single fault fails if the verdict is no pass, if calls pause for more than 10 s, or if less than half of the usual calls are answered
in the last three fifths of the fault. Packet loss, and a cut between two nodes that share the devices, have wider limits.
Two faults may leave nothing that could serve, so only the verdict judges them.

A fault lasts 50 s, and is played with each leader. Each link is cut, both ways and one way, and each server that has a backup gets the
faults of its process, network and disk. docs/reference/outages.md says why the wider limits are needed.

    tests/sim/lasting/run.py '^3-refuse pub leads: partition' --verbose
"""
import argparse
import contextlib
import functools
import itertools
import json
import os
import random
import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

sys.dont_write_bytecode = True

import cases  # noqa: E402

TARGET_S = 10

# A server that loses packets keeps its work until enough are lost in a row, so its pauses are a matter of chance.
LOSSY_PAUSE_S = 15
# So are its calls: about one seed in fifty has fewer than half. Such a seed is judged by the mean of itself and the next ones.
LOSSY_RUNS = 3
# In islands such a node goes on accepting SIP phones, and they have no reason to leave it.
LOSSY_SIP_SHARE = 0.3
# By design, no third node relays a call between two nodes that are cut apart (docs/reference/outages.md). If each has half of the
# devices, then the gateway, the route point and the agent of a call must all be at the right one.
APART_SHARE = 1 / 8

# Without any fault, the calls of the SIP phones differ twofold from seed to seed. So their usual calls are a mean.
USUAL_SIP_RUNS = 5

# When the calls began that were answered, by the fleet's call log. A SIP phone keeps no log, so its node speaks for it.
ANSWERED = "SELECT begin_us FROM leg WHERE answer_us AND "
CONNECTED = 5
CALLS = {
    "agents": ANSWERED + "direction = 'in' AND agent",
    "phones": ANSWERED + "direction = 'in' AND NOT ifnull(agent, 0)",
    "SIP": f"SELECT min(at_us) FROM event WHERE kind = 'call_state' AND value = {CONNECTED} AND process != 'fleet' GROUP BY call",
}

# Every sample has these, which once stopped all or most calls.
ALWAYS = re.compile(r"^[35]-refuse(-sip)? pub leads: (partition pub/sub1|slow latency=250ms sub1)$|^3-islands pub leads: slow loss=30% sub1$"
                    r"|^cvp pub leads: partition pub/sub1$")


@dataclass
class Service:
    pause_s: float  # the longest time without an answered call, which includes the chance gaps of the traffic
    late_calls: float


@dataclass
class Outcome:
    problem: str  # why the verdict is no pass
    services: dict[str, Service]


def measure(run: Path, seconds: int) -> dict[str, Service]:
    services = {}
    with contextlib.closing(sqlite3.connect(run / "run.db")) as db:
        (fault_us,) = db.execute("SELECT ifnull(min(at_us), 0) FROM event WHERE kind = 'fault'").fetchone()
        for who, query in CALLS.items():
            times = sorted(t for (us,) in db.execute(query) if 0 <= (t := (us - fault_us) / 1e6) <= seconds)
            pause_s = max(b - a for a, b in itertools.pairwise([0, *times, seconds]))
            services[who] = Service(pause_s, sum(t > 0.4 * seconds for t in times))
    return services


def play(options: argparse.Namespace, seed: int, case: cases.Case) -> Outcome:
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(options.keep or scratch, re.sub(r"\W+", "-", f"{case} seed {seed}")).resolve()
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "site.yaml").write_text(case.site.topology, encoding="utf-8")
        (folder / "case.yaml").write_text(case.scenario(folder / "site.yaml", options.seconds), encoding="utf-8")

        command = [cases.PROGRAM, "scenario", "run", "./case.yaml", "--backend", "sim", "--seed", str(seed), "--report", "run", "--json", "--quiet"]
        done = subprocess.run(command, cwd=folder, env=dict(os.environ, REHOME_HOME=f"{scratch}/home"), capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1, 3) or not done.stdout:
            return Outcome(f"exit {done.returncode}: {done.stderr.strip()}", {})

        verdict = json.loads(done.stdout)
        problem = ""
        if verdict["verdict"] != "pass":
            problem = verdict["verdict"] + "".join(f"\n      {r['check']}: {r['text']}" for r in verdict["ending"]["reasons"])
        return Outcome(problem, measure(folder / "run", options.seconds))


def owed(case: cases.Case, outcome: Outcome) -> dict[str, Service]:
    """The services that must outlast the faults."""
    services = dict(outcome.services) if len(case.faults) == 1 else {}
    if not case.site.sip:
        services.pop("SIP", None)
    return services


def usual_calls(options: argparse.Namespace, site: cases.Site) -> dict[str, float]:
    """The late calls of each service if nothing is broken."""
    control = cases.control(site)
    outcomes = [play(options, options.seed + n, control) for n in range(USUAL_SIP_RUNS if site.sip else 1)]
    for outcome in outcomes:
        if outcome.problem or not all(service.late_calls for service in owed(control, outcome).values()):
            sys.exit(f"{site} does not work without a fault: {outcome}")

    return {who: statistics.fmean(outcome.services[who].late_calls for outcome in outcomes) for who in CALLS}


def is_lossy(case: cases.Case) -> bool:
    return "loss" in case.faults[0].how


def least_share(case: cases.Case, who: str) -> float:
    """Of the usual calls."""
    fault = case.faults[0]
    if is_lossy(case) and who == "SIP" and case.site.policy == "islands":
        return LOSSY_SIP_SHARE

    ends = fault.processes()
    if len(ends) == 2 and ends <= case.site.busy_nodes() and len(case.site.homes()) > 1:
        return APART_SHARE
    return 0.5


def has_too_few(case: cases.Case, who: str, service: Service, usual: dict[str, float]) -> bool:
    return service.late_calls < least_share(case, who) * usual[who]


def play_enough(options: argparse.Namespace, usual: dict[cases.Site, dict[str, float]], case: cases.Case) -> Outcome:
    outcome = play(options, options.seed, case)
    too_few = [who for who, service in owed(case, outcome).items() if has_too_few(case, who, service, usual[case.site])]
    if not too_few or not is_lossy(case):
        return outcome

    outcomes = [outcome, *(play(options, options.seed + n, case) for n in range(1, LOSSY_RUNS))]
    for other in outcomes:
        if other.problem:
            return other

    for who in too_few:
        outcome.services[who].late_calls = statistics.fmean(other.services[who].late_calls for other in outcomes)
    return outcome


def problems_of(case: cases.Case, outcome: Outcome, usual: dict[str, float]) -> list[str]:
    problems = [outcome.problem] if outcome.problem else []
    longest_s = LOSSY_PAUSE_S if is_lossy(case) else TARGET_S

    for who, service in owed(case, outcome).items():
        # SIP phones move by their own timers, and call too seldom for a pause to mean much.
        if who != "SIP" and service.pause_s > longest_s:
            problems.append(f"{who}: no call for {service.pause_s:.1f} s")
        elif has_too_few(case, who, service, usual):
            problems.append(f"{who}: {service.late_calls:.0f} calls instead of {usual[who]:.0f}")
    return problems


def choose(options: argparse.Namespace) -> list[cases.Case]:
    draw = random.Random(options.seed)
    everything = itertools.islice(cases.pairs(draw), options.pairs) if options.pairs else cases.singles()
    chosen = [case for case in everything if re.search(options.pattern, str(case))]
    if options.sample:
        sample = draw.sample(chosen, min(options.sample, len(chosen)))
        chosen = [case for case in chosen if case in sample or ALWAYS.search(str(case))]
    return chosen


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("pattern", nargs="?", default="", help="play only the cases whose name matches this regular expression")
    parser.add_argument("--sample", type=int, metavar="N", help="draw N of them")
    parser.add_argument("--pairs", type=int, metavar="N", help="draw N pairs of faults, in place of the single ones")
    parser.add_argument("--seed", type=int, default=1, help="of the draws and the runs")
    parser.add_argument("--seconds", type=int, default=50, help="how long the faults last")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)))
    parser.add_argument("--keep", metavar="DIR", help="keep the files and the run of each case there")
    parser.add_argument("--list", action="store_true", help="only print the names")
    parser.add_argument("--verbose", action="store_true", help="also print the cases that pass")
    return parser.parse_args()


def main() -> int:
    options = parse()
    chosen = choose(options)
    if not chosen:
        sys.exit("no case matches; --list prints their names")
    if options.list:
        print(*chosen, sep="\n")
        return 0

    failed = 0
    pauses = []
    with ThreadPoolExecutor(options.jobs) as pool:
        sites = {case.site for case in chosen}
        usual = dict(zip(sites, pool.map(functools.partial(usual_calls, options), sites)))

        player = functools.partial(play_enough, options, usual)
        for case, outcome in zip(chosen, pool.map(player, chosen)):
            problems = problems_of(case, outcome, usual[case.site])
            failed += bool(problems)
            pauses += [(service.pause_s, str(case)) for who, service in owed(case, outcome).items() if who != "SIP"]
            if problems or options.verbose:
                out = "  ".join(f"{who} {s.pause_s:4.1f} s" for who, s in outcome.services.items() if who != "SIP" or case.site.sip)
                print(f"{'FAIL' if problems else 'ok  '} {str(case):66} {out}", *problems, sep="\n    ", flush=True)

    if pauses:
        print("the longest pause of calls: {:.1f} s, in {}".format(*max(pauses)))
    print(f"{len(chosen) - failed} passed, {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
