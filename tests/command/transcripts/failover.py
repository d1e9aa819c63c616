#!/usr/bin/env python3
"""failover.py SEED FOLDER: simulate the four basic failovers and an election on failover.yaml, and write their events.

Times and counters are left out, and the events are grouped by their subject, within which one causes the next.
So a transcript shows what happens, and not which message won a race. REHOME names the command."""
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

SITE = Path(__file__).with_suffix(".yaml")
LEADER = "pub"
DEVICES = {"SEP000000000001": "the agent's phone", "SEP000000000002": "the idle phone", "gw": "the gateway", "RP800": "the route point"}

# For each kind of event: its section, and the fields that are shown.
Shown = dict[str, tuple[str, str]]
FAILOVER: Shown = {
    "call_preserved": ("At {device}", "reason"),
    "call_end": ("At {device}", ""),
    "device_lost": ("At {device}", "peer reason"),
    "register_sent": ("At {device}", "peer"),
    "registered": ("At {device}", "peer"),
    "drain": ("At {device}", "peer"),
    "fallback": ("At {device}", "peer"),
    "owner_changed": ("In the registry, {device}", "peer state"),
    "provider_down": ("PG side {process}", "peer"),
    "provider_up": ("PG side {process}", "peer"),
    "pg_standby": ("PG side {process}", ""),
    "pg_active": ("PG side {process}", "pg_epoch monitors"),
    "tcd_written": ("PG side {process}", "disposition partial"),
    "agent_logout": ("The agent", "code"),
    "agent_state": ("The agent", "state"),
    "pg_granted": ("The controller", "peer pg_epoch"),
    "tcd_stored": ("The database", ""),
    "tcd_duplicate": ("The database", ""),
}
ELECTION: Shown = {
    "raft_ask": ("Node {process}", "pre-vote vote peer term"),
    "raft_vote": ("Node {process}", "pre-vote vote peer term yes no:"),
    "raft_state": ("Node {process}", "state term"),
    "raft_serving": ("Node {process}", "term"),
}
RACE = "I hear a leader"  # the voter has not yet seen the leader's connection close; it answers again when it has

SCENARIO = """
name: transcript
number: 100
title: One fault during a call
backends: [sim]
topology: {site}
target: {case.target}
triggers: [{{name: fault, {case.how}, text: it fails}}]
given:
  - {{step: healthy, within: 20s, text: the cluster is healthy}}
  - {{step: lead, target: {leader}, within: 5s, text: the leader is known}}
  - {{step: home, within: 60s, text: all devices are at sub1}}
  - {{step: routed, within: 60s, text: a new call is routed}}
  - {{step: look_on, within: 1s, text: the agent talks to the only caller}}
  - {{step: traffic_off, within: 5s, text: nobody else calls}}
when:
  - {{step: break, within: 5s, text: it fails}}
then:
  - {{step: look_on, within: 40s, text: the call ends}}
finally:
  - {{step: heal, within: 10s, text: it is back}}
  - {{step: look_on, within: 8s, text: the devices go home}}
  - {{step: settled, within: 10s, text: all nodes hold the same state}}
"""


class Case(NamedTuple):
    title: str
    target: str
    how: str = "how: crash"
    ctimanager: str = "sub1"  # of pga
    shown: Shown = FAILOVER
    phases: tuple[str, ...] = ("fault", "heal")


CASES = {
    "subscriber-fails": Case("sub1 dies during a call. It serves all devices, and the active PG side.", "sub1"),
    "pg-side-fails": Case("The active PG side dies during a call.", "pga"),
    "callmanager-fails": Case("The CallManager of all devices dies during a call. The active PG side uses another node.",
                              "sub1", "how: crash, service: callmanager", "pub"),
    "ctimanager-fails": Case("The CTI Manager of the active PG side dies during a call. The devices use another node.",
                             "pub", "how: crash, service: ctimanager", "pub"),
    "election": Case("pub, the leader of Raft in term T, dies.", LEADER, shown=ELECTION, phases=("fault",)),
}


def rehome(*words: str | Path) -> str:
    done = subprocess.run([os.environ["REHOME"], *words], check=False, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(done.stdout + done.stderr)
    return done.stdout


def events_of(case: Case, seed: str) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        site, scenario, run = Path(folder, "site.yaml"), Path(folder, "scenario.yaml"), Path(folder, "run")
        site.write_text(SITE.read_text(encoding="utf-8").replace("ctimanager: sub1", f"ctimanager: {case.ctimanager}"), encoding="utf-8")
        scenario.write_text(SCENARIO.format(site=site, case=case, leader=LEADER), encoding="utf-8")

        rehome("sim", "--scenario", scenario, "--seeds", seed, "--report", run)
        return rehome("events", "--run", run).splitlines()


def transcript(case: Case, events: list[str]) -> str:
    phases: dict[str, dict[str, list[str]]] = {}
    sections: dict[str, list[str]] = {}
    first_term = 0
    for event in events:
        _, process, kind, *words = event.split()
        fields = {word.partition("=")[0]: word for word in words}
        term = int(fields.get("term", "0").removeprefix("term="))
        if kind == "raft_serving" and not phases:
            first_term = term

        if kind in ("fault", "heal"):
            sections = phases.setdefault(kind, {})
        if kind not in case.shown or RACE in event or (kind == "owner_changed" and process != LEADER):
            continue

        section, names = case.shown[kind]
        if "term" in fields:
            fields["term"] = f"term=T{term - first_term:+}".removesuffix("+0")
        device = DEVICES.get(fields.get("device", "").removeprefix("device="))
        shown = [fields[name] for name in names.split() if name in fields]
        sections.setdefault(section.format(device=device, process=process), []).append(f"    {kind:16}{' '.join(shown)}".rstrip())

    lines = [f"# {case.title}"]
    for phase in case.phases:
        lines += ["", f"## After the {phase}"]
        for section, heard in sorted(phases[phase].items()):
            lines += [f"{section}:", *heard]
    return "\n".join(lines) + "\n"


def main(seed: str, folder: str) -> None:
    for name, case in CASES.items():
        text = transcript(case, events_of(case, seed))
        if "call_end" in case.shown and "call_end" not in text:
            sys.exit(f"{name}: the fault met no call; lengthen `talk` in {SITE}")
        Path(folder, f"{name}.txt").write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2])
