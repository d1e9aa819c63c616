"""A release's own scenarios, lessons and experiments: as they were, and with each optional field added. Users keep such files."""
import re
import sys
from dataclasses import dataclass
from pathlib import Path

from play import Play, run
from releases import Release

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
    "read_at": "follower",
    "client_timeout": "200ms",
    "snapshot_every": "40",
    "fickle_percent": "20",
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
    "at_most",  # it changes no run, and adds a check that a lasting fault must fail
    "raft_bug",  # it is meant to fail
    "logs",  # they name the nodes of one topology, and change the indexes that a lesson waits for
    "clients",  # it excludes `writes`, and makes a simulation commit as fast as it can compute; load.bats plays it
    "drawn",  # it only lets a run skip faults
    "drift_percent",  # only an exercise takes it
    "servers", "raft",  # they replace the topology, and its phones; draw_scenario.py draws such files
}


@dataclass(frozen=True)
class Variant:
    release: Release
    file: str
    field: str

    def __str__(self) -> str:
        return f"{self.file} {self.field}"

    def text(self) -> str:
        text = (self.release.checkout / "deploy" / f"{self.file}.yaml").read_text(encoding="utf-8")
        if self.field == UNCHANGED:
            return text

        # Some fields need a backend that has networks, or the simulation.
        text = re.sub(r"^backends:.*", "backends: [sim]", text, flags=re.M)
        if self.field == "site":
            text = re.sub(r"^topology:.*", "", text, flags=re.M)
        return f"{text}\n{self.field}: {ADDED[self.field]}\n"

    def play(self, program: Path) -> Play:
        """An unchanged experiment is swept. A variant of one plays a single trial, because all its rows would take too long."""
        text = self.text()
        files = {"mine.yaml": text}
        if has_field(text, "sweep") and self.field in (UNCHANGED, "sweep"):
            return run(program, self.release, files, "sweep", "--quiet", "--jobs", "1", "--seeds", "1")

        seeds = [] if has_field(text, "seed") else ["--seeds", "1"]
        return run(program, self.release, files, "sim", "--quiet", "--jobs", "1", *seeds, "--scenario")


def has_field(text: str, field: str) -> bool:
    return re.search(rf"^{field}:", text, re.M) is not None


def is_addable(text: str, field: str) -> bool:
    if has_field(text, field) or has_field(text, "raft_bug"):
        return False
    return field != "branch" or "step: choose" in text


def fields_of(program: Path, release: Release) -> set[str]:
    """The command lists the fields of a scenario when it refuses one."""
    refusal = run(program, release, {"mine.yaml": "no_such_field: 1\n"}, "scenario", "show").said
    listed = re.search(r"known here: (\w+(,\s+\w+)+)", refusal)
    if listed is None:
        sys.exit(f"{program} did not list the fields of a scenario:\n{refusal}")

    fields = set(re.findall(r"\w+", listed[1]))
    if unknown := fields - ADDED.keys() - NOT_ADDED:
        sys.exit(f"a scenario has new fields: {', '.join(sorted(unknown))}; give each a value in ADDED of {__file__}, and draw it in "
                 "draw_scenario.py")
    return fields


def variants_of(release: Release, known: set[str]) -> list[Variant]:
    """Adds only the fields in `known`."""
    deploy = release.checkout / "deploy"
    variants = []
    for path in sorted(path for kind in KINDS for path in (deploy / kind).rglob("*.yaml")):
        text = path.read_text(encoding="utf-8")
        fields = [field for field in ADDED if field in known and is_addable(text, field)]
        if path.parent.name == "lessons" and "reads" in fields:
            fields.remove("reads")  # a linearizable read may make an entry, which changes the indexes that a lesson waits for
        variants += [Variant(release, str(path.relative_to(deploy).with_suffix("")), field) for field in (UNCHANGED, *fields)]
    return variants
