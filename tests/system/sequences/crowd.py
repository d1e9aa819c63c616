"""What happens around a sequence: a second cluster lies in its home, two commands run at once, and a nightly job backs up to one file.

These steps are put into a sequence that is drawn already, by a chance of their own, so that a seed keeps its other steps."""
from dataclasses import dataclass, replace

from chance import Chance
from cluster import Cluster
from properties import Properties, need
from steps import Backup, Command, Down, LoseDisk, LoseLog, Sequence, Step, TakeStranger, Up

NEIGHBOUR_FORWARD = ["1001", "1002"]
UP = "up"  # stands for the words that start the sequence's cluster
RIVALS = [[UP], ["down", "--no-report"], ["down"], ["heal"], ["raft", "backup", "overlap.json"]]


def type_to_neighbour(cluster: Cluster, *words: str) -> None:
    result = cluster.type([*words, "--cluster", cluster.neighbour])
    need(result.code == 0, "neighbour harmed", f"`{' '.join(result.words)}` exits with {result.code}: {result.err}")


def neighbour_state(cluster: Cluster) -> str:
    """Every start and every stop of one of its servers changes the marks."""
    marks = cluster.folder / "home/clusters" / cluster.neighbour / "marks.json"
    return marks.read_text() if marks.exists() else "destroyed"


@dataclass
class NeighbourArrives(Step):
    """No later command names this cluster unless it means it. It stays up, or its files are the newest of the home from then on."""
    stays_up: bool

    def play(self, cluster: Cluster, properties: Properties) -> None:
        cluster.neighbour = f"{cluster.name}-b"
        type_to_neighbour(cluster, "up", "--topology", "classroom")
        type_to_neighbour(cluster, "forward", *NEIGHBOUR_FORWARD)
        if not self.stays_up:
            type_to_neighbour(cluster, "down", "--no-report")
            cluster.shell(f"touch --date tomorrow home/clusters/{cluster.neighbour}/cluster.json")
        cluster.neighbour_state = neighbour_state(cluster)


@dataclass
class NeighbourIsSpared(Step):
    """The sequence's cluster is stopped and destroyed once too often, as by a script and its trap."""

    def play(self, cluster: Cluster, properties: Properties) -> None:
        for words in (["down"], ["down", "--destroy"], ["down", "--destroy"]):
            cluster.type([*words, "--no-report"])
        need(neighbour_state(cluster) == cluster.neighbour_state, "neighbour harmed", "it was started, stopped or destroyed")


@dataclass
class Overlap(Step):
    """Types two commands at once on a sound cluster, which is up or stopped. Whatever they answer, it then starts with every folder."""
    stopped: bool
    first: list[str]
    second: list[str]
    after_s: float

    def play(self, cluster: Cluster, properties: Properties) -> None:
        if self.stopped:
            Down(judged=False).play(cluster, properties)

        first, second = (cluster.up_words() if words == [UP] else words for words in (self.first, self.second))
        results = cluster.type_both(first, second, self.after_s)
        for result in results:
            properties.check_ends_well(result)
        properties.observe_after_command()

        Down(judged=False).play(cluster, properties)
        need(not cluster.daemons(), "stray daemon", f"`down` has left the processes {cluster.daemons()}")

        results.append(cluster.type(cluster.up_words()))
        properties.check_command(results[-1])
        for result in results:
            need("counts as lost" not in result.err, "needless loss", f"`{' '.join(result.words)}`: {result.err}")
        need(results[-1].code == 0, "not healthy", f"`up` exits with {results[-1].code}: {results[-1].err}")


def draw_overlap(chance: Chance, sequence: Sequence) -> Overlap:
    node = chance.one_of(sequence.site.nodes)
    stopped = chance.chance(0.6)
    first = [UP] if stopped else chance.one_of([["down", "--no-report"], ["down"], ["kill", node, "--for", "200ms", "--no-wait"]])
    second = chance.one_of([*RIVALS, ["start", node], ["kill", node, "--no-wait"]])
    return Overlap(stopped, first, second, 0.002 * 150 ** chance.random.random())


def is_fault(step: Step) -> bool:
    if isinstance(step, Command):
        return step.words[0] in ("kill", "disk", "partition")
    return isinstance(step, (LoseDisk, LoseLog, TakeStranger))


def crowded(seed: int, sequence: Sequence) -> Sequence:
    chance = Chance(f"crowd {seed}")
    backs_up, overlaps, has_neighbour = (chance.chance(0.5) for _ in range(3))

    steps: list[Step] = [NeighbourArrives(stays_up=chance.chance(0.5))] if has_neighbour else []
    for step in sequence.steps:
        steps.append(step)
        if overlaps and isinstance(step, Up):
            steps.append(draw_overlap(chance, sequence))
            overlaps = False  # later starts may follow the loss of a disk
        if backs_up and (isinstance(step, Up) or (is_fault(step) and chance.chance(0.6))):
            steps.append(Backup(file="nightly.json"))

    return replace(sequence, steps=[*steps, NeighbourIsSpared()] if has_neighbour else steps)
