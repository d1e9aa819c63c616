"""The steps of a sequence. Each does its work in the cluster, and tells the properties what became of it."""
import re
import time
from abc import ABC, abstractmethod
from dataclasses import dataclass

from cluster import Backend, Cluster, Interruption, Result
from properties import INTERRUPTED, MEMBERSHIPS, OUTAGE_FAILS_S, Properties, has_leader, need, processes_in, serving_nodes
from sites import FORWARDED, Site

NEEDS_PRIVILEGES = 77
ELECTION_S = 2.0
WAY_HOME_S = 15.0
POLL_S = 0.2


class Unplayable(Exception):
    """This machine cannot start the cluster."""


class Step(ABC):
    @abstractmethod
    def play(self, cluster: Cluster, properties: Properties) -> None: ...


@dataclass
class Sequence:
    site: Site
    backend: Backend
    steps: list[Step]


def type_checked(cluster: Cluster, properties: Properties, words: list[str], interruption: Interruption | None = None) -> Result:
    result = cluster.type(words, interruption)
    properties.check_command(result)
    return result


def type_or_recover(cluster: Cluster, properties: Properties, words: list[str], interruption: Interruption | None = None) -> Result:
    """If one of two voters has lost its disk, a start is refused. The advised recovery from the other must then lose no write."""
    result = type_checked(cluster, properties, words, interruption)
    advice = re.search(r"raft (?:--cluster \S+ )?recover (\S+)", result.err)
    if "No folder was changed" not in result.err or not advice:
        return result
    properties.check_refusal(result)

    # `heal` as a whole is refused, but the survivor may need its disk or its network back.
    for fault in properties.status.get("faults", []):
        type_checked(cluster, properties, ["heal", str(fault["id"])])

    recovered = type_checked(cluster, properties, ["raft", "recover", advice[1], "--yes"])
    need(recovered.code == 0, "not healthy", f"the advised recovery exits with {recovered.code}: {recovered.err}")
    properties.note_lone_voter()
    return type_checked(cluster, properties, words)


# -- Commands. --

@dataclass
class Command(Step):
    """A command that may be refused, and has no effect that the model keeps."""
    words: list[str]
    interruption: Interruption | None = None

    def play(self, cluster: Cluster, properties: Properties) -> None:
        type_checked(cluster, properties, self.words, self.interruption)


@dataclass
class Write(Step):
    key: str  # a phone's number, or the name of a setting
    value: str  # `off` takes a forward away
    node: str | None = None
    interruption: Interruption | None = None

    def play(self, cluster: Cluster, properties: Properties) -> None:
        words = ["forward", self.key, self.value] if self.key.isdigit() else ["config", "set", f"{self.key}={self.value}"]
        if self.node:
            words += ["--node", self.node]
        result = type_checked(cluster, properties, words, self.interruption)
        properties.note_write(self.key, None if self.value == "off" else self.value, result)


@dataclass
class ChangeMember(Step):
    action: str
    node: str
    interruption: Interruption | None = None

    def play(self, cluster: Cluster, properties: Properties) -> None:
        result = cluster.type(["raft", self.action, self.node, "--json"], self.interruption)
        properties.note_member(self.node, result)
        properties.check_command(result)


@dataclass
class Backup(Step):
    interruption: Interruption | None = None
    file: str = "registry.json"

    def play(self, cluster: Cluster, properties: Properties) -> None:
        path = cluster.folder / self.file
        before = path.read_text() if path.exists() else None
        result = type_checked(cluster, properties, ["raft", "backup", self.file, "--json"], self.interruption)

        # Whatever the command answers, a file that it has replaced must hold every write.
        if result.code == 0 or (before is not None and path.read_text() != before):
            properties.check_writes(self.file)


@dataclass
class Scenario(Step):
    """Plays a scenario file that breaks things, changes the membership of `node`, and ends by undoing both."""
    text: str
    node: str | None
    interruption: Interruption | None = None

    def play(self, cluster: Cluster, properties: Properties) -> None:
        cluster.write_file("scenario.yaml", self.text)
        result = cluster.type(["scenario", "run", "./scenario.yaml", "--here"], self.interruption)

        if result.code < 0 or result.code == INTERRUPTED:
            properties.scenario_left = True
        elif self.node:
            properties.members[self.node] = set(MEMBERSHIPS)  # a step may have timed out, and `add` makes a standby a voter

        # Exit codes 1 and 3 are verdicts, not failures.
        properties.check_ends_well(result)
        properties.observe_after_command()


@dataclass
class Up(Step):
    interruption: Interruption | None = None

    def play(self, cluster: Cluster, properties: Properties) -> None:
        words = cluster.up_words()
        result = type_or_recover(cluster, properties, words, self.interruption)
        if result.code == NEEDS_PRIVILEGES:
            raise Unplayable(result.err)

        if result.signalled_s is not None and result.code != 0:
            Down(judged=False).play(cluster, properties)
            result = type_or_recover(cluster, properties, words)
        need(result.code == 0, "not healthy", f"`up` exits with {result.code}: {result.err}")


@dataclass
class Down(Step):
    judged: bool = True
    interruption: Interruption | None = None

    def play(self, cluster: Cluster, properties: Properties) -> None:
        words = ["down", "--json"] if self.judged else ["down", "--no-report"]
        before, outage_s = properties.status, properties.outage_s()

        result = cluster.type(words, self.interruption)
        if result.signalled_s is not None and result.code != 0:
            properties.check_ends_well(result)
            result = cluster.type(words)
        properties.check_command(result)

        need(result.code == 0, "not down", f"`down` exits with {result.code}: {result.err}")
        if "verdict" in result.json():
            properties.check_verdict(result.json(), before, outage_s)


# -- Waits. --

@dataclass
class AwaitLeader(Step):
    """Gives the running nodes the time for an election, which they may be unable or forbidden to win."""

    def play(self, cluster: Cluster, properties: Properties) -> None:
        until = time.monotonic() + ELECTION_S
        while properties.status and not has_leader(properties.status) and time.monotonic() < until:
            time.sleep(POLL_S)
            properties.observe()


@dataclass
class AwaitHomes(Step):
    """A healthy cluster may have a gateway that still drains at its backup. If the run ends just then, HOME-1 is inconclusive."""

    def play(self, cluster: Cluster, properties: Properties) -> None:
        until = time.monotonic() + WAY_HOME_S
        while serving_nodes(properties.status) > 1 and time.monotonic() < until:
            time.sleep(POLL_S)
            properties.observe()


@dataclass
class Linger(Step):
    """Leaves the cluster as it is, so that calls go on, or an outage grows."""
    seconds: float

    def play(self, cluster: Cluster, properties: Properties) -> None:
        until = time.monotonic() + self.seconds
        while (left := until - time.monotonic()) > 0:
            time.sleep(min(left, 1))
            properties.observe()


@dataclass
class OutlastLimit(Step):
    """If there is an outage, lets it grow until it must fail the run."""

    def play(self, cluster: Cluster, properties: Properties) -> None:
        while 0 < properties.outage_s() < OUTAGE_FAILS_S:
            Linger(1).play(cluster, properties)


# -- Folders. --

def has_disk_fault(properties: Properties, process: str) -> bool:
    return any(fault["kind"] == "disk" and fault["target"] == process for fault in properties.status.get("faults", []))


def is_at_rest(properties: Properties, process: str) -> bool:
    """Whether the process is dead and its disk works. The draw expects that, but a command may have been refused."""
    status = properties.status
    if not status:
        return True
    return processes_in(status)[process]["state"] == "down" and not has_disk_fault(properties, process)


@dataclass
class CopyFolder(Step):
    process: str

    def play(self, cluster: Cluster, properties: Properties) -> None:
        if is_at_rest(properties, self.process):
            cluster.copy_folder(self.process)
            properties.ran_since_copy[self.process] = False


@dataclass
class LoseDisk(Step):
    """Deletes the folder. With `old`, puts the copy in its place, if the process has run since that was made."""
    process: str
    old: bool

    def play(self, cluster: Cluster, properties: Properties) -> None:
        if not is_at_rest(properties, self.process):
            return

        properties.note_disk_loss(self.process)
        if self.old and properties.ran_since_copy.get(self.process):
            cluster.put_folder_back(self.process)
        else:
            cluster.delete_folder(self.process)


@dataclass
class CopyFromEarlierCluster(Step):
    """Copies a folder of a cluster that has started more often, has a forward that the model does not know, and is then destroyed."""
    process: str

    def play(self, cluster: Cluster, properties: Properties) -> None:
        earlier = Properties(cluster)
        for step in [Up(), Write(FORWARDED[-1], "1001"), Down(judged=False), Up(), Down(judged=False)]:
            step.play(cluster, earlier)

        cluster.copy_folder(self.process)
        type_checked(cluster, earlier, ["down", "--destroy", "--no-report", "--cluster", cluster.name])


@dataclass
class TakeStranger(Step):
    """Replaces the folder by that of the neighbour, or else by the copy from an earlier cluster."""
    process: str
    neighbour: str | None = None

    def play(self, cluster: Cluster, properties: Properties) -> None:
        if not is_at_rest(properties, self.process) or has_disk_fault(properties, self.neighbour or self.process):
            return

        properties.note_disk_loss(self.process)
        if self.neighbour:
            cluster.seed_folder(self.process, self.neighbour)
        else:
            cluster.put_folder_back(self.process)


@dataclass
class LoseLog(Step):
    process: str

    def play(self, cluster: Cluster, properties: Properties) -> None:
        if is_at_rest(properties, self.process):
            properties.note_disk_loss(self.process)
            cluster.delete_log(self.process)


# -- The end. --

@dataclass
class Mend(Step):
    """Types `heal`, starts every process, and checks all that must hold in a mended cluster."""
    order: list[list[str]]

    def play(self, cluster: Cluster, properties: Properties) -> None:
        healed = type_or_recover(cluster, properties, ["heal"])
        for names in self.order:
            type_or_recover(cluster, properties, ["start", *names])
        if healed.code != 0:
            type_checked(cluster, properties, ["heal"])  # a part of its work may have needed those processes

        properties.check_healthy(type_checked(cluster, properties, ["wait", "healthy", "--timeout", "40s"]))
        properties.check_no_faults(type_checked(cluster, properties, ["faults", "--json"]))
        AwaitLeader().play(cluster, properties)
        properties.check_members()

        backup = type_checked(cluster, properties, ["raft", "backup", "registry.json", "--json"])
        need(backup.json().get("complete"), "not healthy", f"there is no complete backup: {backup.err}")
        properties.check_writes("registry.json")
        properties.check_nothing_left("registry.json")
        properties.check_records()
