"""Draws a sequence from a seed. The draw does not look at the cluster, so a seed always gives the same steps.

A sequence is a few panics: some chores, faults that pile up, perhaps the loss of a disk, and then starts in any order.
Each sequence uses only some of the kinds of step, and aims most of them at one tier of servers. That makes the rare
coincidences within a tier far more likely than a draw from everything would ("Swarm Testing", Groce and others, 2012)."""
import signal
from collections.abc import Callable

from chance import Chance
from cluster import Backend, Interruption
from sites import FORWARD_TARGETS, FORWARDED, SITES
from steps import (AwaitLeader, Backup, ChangeMember, Command, CopyFolder, CopyFromEarlierCluster, Down, Linger, LoseDisk, LoseLog, Mend,
                   OutlastLimit, Scenario, Sequence, Step, TakeStranger, Up, Write)

BACKENDS = {Backend("local"): 5, Backend("netns"): 3, Backend("netns", disks=True): 2}
ROLES = ["leader", "follower", "pg:active", "phones:callmanager"]
PAST_LIVE_BOUND_S = 13

SCENARIO = """\
name: drawn
number: 0
title: Drawn steps
backends: [local, netns]
topology: ./site.yaml
target: {target}
triggers: [{{name: drawn, how: {how}, text: it fails}}]
{workload}
given: [{{step: quorum, within: 3s, text: there is a quorum}}]
when: [{when}]
then: [{{step: look_on, within: 1s, text: time passes}}]
finally: [{undo}]
"""


class Draw(Chance):
    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.site = self.random.choice(SITES)
        self.backend = self.weighted(BACKENDS)
        self.steps: list[Step] = []

        # What this sequence favours.
        call_path = self.site.pgs + self.site.controllers
        self.tier = self.weighted({self.site.nodes: 8, call_path: 12 if len(self.site.controllers) > 1 else 1, self.site.processes: 2})
        self.chores = self.some_of([self.change_member, self.steer_raft, self.backup, self.restart_cluster, self.scenario])
        self.faults = self.some_of(self.possible_faults())
        self.interrupts = self.random.choice([0, 0, 0.3])

        # These have a chance of their own, so that a seed keeps its other steps.
        self.extra = Chance(f"extra {seed}")
        self.pauses = self.extra.chance(0.25)  # once, for longer than any check waits

        # What the steps so far should have done.
        self.members = self.site.first_members()
        self.broken: list[str] = []  # in the order of their faults
        self.dead: list[str] = []  # those of them that no longer run
        self.starts: list[tuple[int, str]] = []  # the position of each step that starts a dead process
        self.lost = ""  # the process that has lost its disk
        self.writes = 0
        self.forwarded = FORWARDED  # an edit of the site may remove some

    # -- Chance. --

    def signal(self) -> signal.Signals:
        return self.random.choice([signal.SIGINT, signal.SIGKILL])

    def interruption(self) -> Interruption | None:
        """Most commands do their work within milliseconds and then wait, so the delays go from 5 ms to 1 s on a log scale."""
        if not self.chance(self.interrupts):
            return None
        return Interruption(self.signal(), 0.005 * 200 ** self.random.random())

    def intact(self) -> list[str]:
        return [name for name in self.tier if name not in self.broken]

    def victim(self, among: tuple[str, ...]) -> str:
        favoured = [name for name in self.intact() if name in among and self.members.get(name) != "spare"]
        return self.random.choice(favoured if favoured and self.chance(0.85) else among)

    def type(self, *words: str) -> None:
        """People in a hurry do not wait for the effect."""
        hurry = ["--no-wait"] if self.chance(0.8) else []
        self.steps.append(Command([*words, *hurry], self.interruption()))

    # -- Chores. --

    def write(self) -> None:
        """Most writes have a key of their own, so that a later one cannot hide their loss."""
        self.steps.append(AwaitLeader())
        if "pub" not in self.broken and self.chance(0.3):
            self.steps.append(Write(f"note.n{self.writes}", str(len(self.steps)), None, self.interruption()))
        else:
            node = self.victim(self.site.nodes) if self.chance(0.3) else None
            number = self.forwarded[self.writes % len(self.forwarded)]
            self.steps.append(Write(number, self.random.choice(FORWARD_TARGETS), node, self.interruption()))

        if self.chance(0.85):
            self.writes += 1

    def change_member(self) -> None:
        spares = [node for node, member in self.members.items() if member == "spare"]
        node = self.random.choice(spares if spares and self.chance(0.8) else self.site.nodes)
        action = self.weighted({"voter": {"remove": 1, "demote": 1}, "standby": {"promote": 3, "remove": 1},
                                "spare": {"add": 1}}[self.members[node]])

        self.members[node] = {"remove": "spare", "demote": "standby"}.get(action, "voter")
        self.steps += [AwaitLeader(), ChangeMember(action, node, self.interruption())]

    def steer_raft(self) -> None:
        self.type("raft", self.random.choice(["transfer", "snapshot"]), self.victim(self.site.nodes))

    def backup(self) -> None:
        self.steps.append(Backup(self.interruption()))

    def restart_cluster(self) -> None:
        self.steps.append(Down(self.chance(0.5), self.interruption()))
        self.dead = list(self.site.processes)
        self.lose_disk(0.15)

        self.note_start(self.dead)
        self.steps.append(Up(self.interruption()))

    def scenario(self) -> None:
        node = self.random.choice(self.site.nodes) if self.chance(0.7) else None
        when = self.some_of(["accepted, write: config", "accepted, write: forward", "break"]) or ["traffic_off"]
        undo = ["heal"]
        if node:
            there, back = ("add", "remove") if self.members[node] == "spare" else ("remove", "add")
            when.insert(self.random.randrange(len(when)), f"{there}, target: {node}")
            undo.append(f"{back}, target: {node}")

        def listed(steps: list[str]) -> str:
            return ", ".join(f"{{step: {step}, within: 3s, text: {step.partition(',')[0]}}}" for step in steps)

        text = SCENARIO.format(target=self.victim(self.site.servers), how=self.random.choice(["crash", "hang"]),
                               workload=self.random.choice(["lookups: 10", "writes: 5"]), when=listed(when), undo=listed(undo))
        interruption = Interruption(self.signal(), self.random.uniform(0, 0.1), lines=self.random.randint(2, 3 + len(when)))
        self.steps.append(Scenario(text, node, interruption if self.chance(0.8) else None))

    def do_chores(self, at_most: int) -> None:
        for _ in range(self.random.randint(0, at_most) if self.chores else 0):
            self.random.choice(self.chores)()

    # -- Faults. --

    def possible_faults(self) -> list[Callable[[], None]]:
        faults = [self.kill_service, self.kill_for_a_moment, self.skew_clock, self.break_disk]
        if self.backend.cuts:
            faults += [self.cut, self.cut, self.slow_link]
        return faults

    def kill(self, names: list[str]) -> None:
        ways = {"crash": 5, "stop": 2, "hang": 1}
        if self.backend.cuts:
            ways |= {"power": 3, "unplug": 1}
        how = self.weighted(ways)

        self.type("kill", *names, "--how", how)
        self.broken += [name for name in names if name not in self.broken]
        if how not in ("hang", "unplug"):
            self.dead += [name for name in names if name not in self.dead]

    def kill_service(self) -> None:
        self.type("kill", self.victim(self.site.nodes), "--service", self.random.choice(["callmanager", "ctimanager"]),
                  "--how", self.random.choice(["crash", "stop"]))

    def kill_for_a_moment(self) -> None:
        self.type("kill", self.random.choice(ROLES), "--how", self.random.choice(["crash", "hang"]), "--for", "1s")

    def skew_clock(self) -> None:
        self.type("clock", self.victim(self.site.servers), "--skew", self.random.choice(["+3s", "-1h"]))

    def sides(self) -> str:
        one = self.victim(self.site.servers)
        other = self.random.choice([name for name in self.site.processes if name != one])
        return f"{one} / {'rest' if self.chance(0.7) else other}"

    def cut(self) -> None:
        if self.chance(0.15):
            self.type("partition", "pga / pgb", "--net", "private")
        else:
            self.type("partition", self.sides(), self.random.choice(["--drop", "--drop", "--reject", "--one-way"]))

    def slow_link(self) -> None:
        how = self.random.choice(["--latency 20ms", "--latency 80ms", "--latency 20ms --jitter 10ms", "--latency 80ms --loss 2%"])
        self.type("slow", self.sides(), *how.split())

    def break_disk(self) -> None:
        if self.backend.disks and self.chance(0.85):
            how = self.random.choice(["--slow 50ms", "--slow 200ms", "--stall", "--full", "--error", "--read-only"])
            self.type("disk", self.victim(self.site.servers), *how.split())
        else:
            self.type("disk", self.victim(self.site.nodes), "--rot")

    def lose_disk(self, share: float) -> None:
        """The disk is most often that of a process that has just died, and so had the newest data."""
        candidates = [name for name in self.dead if name in self.tier and self.members.get(name) != "spare"]
        if self.lost or not candidates or not self.chance(share):
            return

        process = self.random.choice(candidates[-2:] if self.chance(0.8) else candidates)
        old = self.chance(0.5)
        if old:
            self.copy_earlier(process)
        loss = LoseDisk(process, old) if old else self.other_loss(process)
        self.steps.append(loss)
        self.lost = process

    def other_loss(self, process: str) -> Step:
        tier = next((tier for tier in (self.site.nodes, self.site.pgs, self.site.controllers) if process in tier), ())
        neighbours = [name for name in tier if name != process]
        has_log = process in self.site.nodes + self.site.controllers

        kind = self.extra.weighted({"folder": 1, "earlier": 1, "neighbour": 1 if neighbours else 0, "log": 1 if has_log else 0})
        if kind == "earlier":
            self.steps.insert(0, CopyFromEarlierCluster(process))
            return TakeStranger(process)
        if kind == "neighbour":
            return TakeStranger(process, self.extra.one_of(neighbours))
        return LoseLog(process) if kind == "log" else LoseDisk(process, old=False)

    def copy_earlier(self, process: str) -> None:
        """Puts a copy of the folder before an earlier start. If there was none, the sequence begins with a restart."""
        positions = [position for position, name in self.starts if name == process]
        if positions:
            position = self.random.choice(positions)
            self.steps.insert(position, CopyFolder(process))
        elif self.chance(0.7):
            self.steps[1:1] = [Command(["kill", process, "--how", "stop", "--no-wait"]), CopyFolder(process), Command(["start", process])]
        else:
            self.steps[1:1] = [Down(judged=False), CopyFolder(process), Up()]

    # -- Panics. --

    def note_start(self, names: list[str]) -> None:
        self.starts += [(len(self.steps), name) for name in names if name in self.dead]
        self.broken = [name for name in self.broken if name not in names]
        self.dead = [name for name in self.dead if name not in names]

    def decline(self) -> None:
        """Things break while the work goes on, most often as many as the tier can bear. Then the rest of it may go down."""
        voters = list(self.members.values()).count("voter")
        bearable = (voters - 1) // 2 if self.tier == self.site.nodes else 1

        for _ in range(bearable if self.chance(0.75) else self.random.randint(0, 2)):
            if self.faults and self.chance(0.4):
                self.random.choice(self.faults)()
            if self.chance(0.9):
                self.kill([self.victim(self.tier)])
            if self.chance(0.9):
                self.write()
            if self.chance(0.2):
                self.do_chores(1)

        if self.intact() and self.chance(0.85):
            rest = self.shuffled(self.intact())
            self.kill(rest if self.chance(0.8) else rest[:2])

    def come_back(self) -> None:
        """Processes are started by hand, one or two at a time. The last ones may be left to `heal`."""
        waiting = self.shuffled(self.broken)
        if self.chance(0.6):
            waiting = sorted(self.broken, key=lambda name: name != self.lost)  # those that know least come first

        while waiting and self.chance(0.95):
            count = self.weighted({1: 6, 2: 1})
            names, waiting = waiting[:count], waiting[count:]
            self.note_start(names)
            self.type("start", *names)

            if waiting and self.chance(0.9):
                self.let_work()
            if waiting and self.pauses and (self.lost in names or self.extra.chance(0.3)):
                self.pauses = False
                self.steps.append(Linger(PAST_LIVE_BOUND_S))
            if self.chance(0.15):
                self.write()
            if self.chance(0.1):
                self.do_chores(1)

        if self.chance(0.5):
            self.note_start(self.broken)
            self.type("heal")

    def let_work(self) -> None:
        """Gives what has started the time to act without the rest: nodes elect, and the others route calls."""
        running = [name for name in self.site.nodes if name not in self.broken]
        if self.tier != self.site.nodes:
            self.steps.append(Linger(self.random.choice([0.5, 3])))
        elif len(running) > 1:
            self.steps.append(AwaitLeader())

    def mend(self) -> None:
        order = self.shuffled(list(self.site.processes))
        cut = self.random.randrange(1, len(order))
        self.steps.append(Mend([order[:cut], order[cut:]]))

    def sequence(self) -> Sequence:
        self.steps.append(Up())
        if self.tier != self.site.nodes:
            self.steps.append(Linger(2))  # until there are records
        if self.site.spares and self.chance(0.85):
            self.change_member()

        for panics_left in reversed(range(self.weighted({1: 3, 2: 1}))):
            self.do_chores(2)
            self.decline()
            self.lose_disk(0.6 if panics_left else 0.9)

            if not panics_left and self.chance(0.2):
                self.steps += [self.random.choice([Linger(0), Linger(7), OutlastLimit()]), Down(), Up()]
            else:
                self.come_back()

        self.mend()
        self.steps.append(Down())
        return Sequence(self.site, self.backend, self.steps)


def draw(seed: int) -> Sequence:
    return Draw(seed).sequence()
