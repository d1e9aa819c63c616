"""Plays a sequence on a build of the command, in a cluster of its own."""
import os
import shutil
import tempfile
import threading
from dataclasses import dataclass, field, replace
from pathlib import Path

from cluster import Cluster
from properties import Properties, Violation
from steps import Sequence, Unplayable

HOLDS = "the properties hold"

Outcome = tuple[int, str]  # the position of a step, and something that it can achieve

stopping = threading.Event()


@dataclass
class Played:
    outcomes: dict[Outcome, str] = field(default_factory=dict)  # "", or else what went wrong
    violation: str = ""  # the first
    script: str = ""


def keep(cluster: Cluster, folder: Path) -> None:
    """Keeps the script, what the commands said, the recorded runs, and the state of the stopped cluster."""
    cluster.run(["down"])
    (cluster.folder / "repeat.sh").write_text(cluster.script())

    def sockets(parent: str, names: list[str]) -> list[str]:
        return [name for name in names if Path(parent, name).is_socket()]

    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(cluster.folder, folder, symlinks=True, ignore=sockets)


def play(cluster: Cluster, sequence: Sequence, only: list[int] | None = None, goes_on: bool = False) -> Played:
    """Plays the steps, or those at the positions `only`. The first violation ends the sequence, unless it `goes_on`."""
    properties = Properties(cluster)
    cluster.write_file("site.yaml", sequence.site.topology(cluster.name))

    played = Played()
    for position in only or range(len(sequence.steps)):
        if stopping.is_set():
            raise Unplayable("interrupted")

        properties.outcomes = {HOLDS: ""}
        try:
            sequence.steps[position].play(cluster, properties)
        except Violation as violation:
            properties.outcomes[HOLDS] = str(violation).strip()
            played.violation = played.violation or properties.outcomes[HOLDS]

        played.outcomes |= {(position, what): wrong for what, wrong in properties.outcomes.items()}
        if played.violation and not goes_on:
            break

    played.script = cluster.script()
    return played


@dataclass
class Player:
    seed: int
    sequence: Sequence
    kind: type[Cluster]

    def with_other_calls(self, turn: int) -> "Player":
        site = replace(self.sequence.site, traffic_seed=self.sequence.site.traffic_seed + turn)
        return replace(self, sequence=replace(self.sequence, site=site))

    def play(self, program: Path, only: list[int] | None = None, goes_on: bool = False, keep_in: Path | None = None) -> Played:
        with tempfile.TemporaryDirectory(prefix="sequence-") as folder:
            # Network namespaces are named after the cluster, so its name is unique on this machine.
            cluster = self.kind(program, Path(folder), f"s{self.seed}-{os.getpid()}", self.sequence.site, self.sequence.backend)
            try:
                played = play(cluster, self.sequence, only, goes_on)
                if played.violation and keep_in:
                    keep(cluster, keep_in / str(self.seed))
                return played
            finally:
                cluster.destroy()
