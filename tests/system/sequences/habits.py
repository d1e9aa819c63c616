"""Draws what users type on an ordinary day, under traffic: forwards, keys, reads, backups, edits and scenarios, around one bad hour.

These sequences are typed to the last release too, so no command is interrupted."""
from collections.abc import Callable
from dataclasses import dataclass, replace

from cluster import Cluster
from draw import Draw
from properties import Properties, need
from steps import AwaitHomes, AwaitLeader, Backup, Command, CopyFolder, Down, Linger, LoseDisk, Sequence, Step, Up, Write, type_checked

PHONES = [str(number) for number in range(1001, 1021)]
AGENTS = [str(number) for number in range(5001, 5011)]
DIALLED = "80001"

# The supplied scenarios wait for ten legs, some of them on hold.
TRAFFIC = "agent_calls_per_second: 3, phone_calls_per_second: 1, talk: 2s, hold_percent: 30, transfer_percent: 10"

SETTINGS = [("fallback", "graceful"), ("fallback", "auto"), (f"recovery.{DIALLED}", "1005"), (f"recovery.{DIALLED}", "1001")]
BUTTONS = ["hold", "retrieve", "transfer", "complete", "blind", "conference", "join", "register"]
LOOKS = ["registrations --read linearizable", "registrations --read local --node sub2", "calls", "agents", "pg", "tcd", "raft log",
         "raft members", "events --kind fault"]
SCENARIOS = ["subscriber-fails", "pg-side-fails", "callmanager-fails", "ctimanager-fails"]

# What sed changes in the topology of sites.py, and the phones that go with it.
EDITS: dict[str, list[str]] = {
    "s/first: 1001, count: 20/first: 1001, count: 24/": [],
    "s/first: 1001, count: 2[04]/first: 1001, count: 18/": PHONES[18:],
    "s/first: 5001, count: 10/first: 5001, count: 12/": [],
    "s/talk: 2s/talk: 1s/": [],
    "s/channels: 20/channels: 8/": [],
    "s/members: \\[sub1, sub2/members: [sub2, sub1/": [],
    "s/^policies: {partition/policies: {cut_row: partial, partition/": [],
}


# -- Steps. --

@dataclass
class Read(Step):
    """Reads a forward or a setting."""
    key: str
    node: str
    kind: str

    def play(self, cluster: Cluster, properties: Properties) -> None:
        words = ["forward", self.key] if self.key.isdigit() else ["config", "get", self.key]
        result = type_checked(cluster, properties, [*words, "--node", self.node, "--read", self.kind, "--json"])
        if result.code == 0 and self.kind == "linearizable":
            found = result.json()["forwards" if self.key.isdigit() else "settings"].get(self.key)
            properties.check_value(self.key, found, "stale read")


@dataclass
class Restore(Step):
    file: str

    def play(self, cluster: Cluster, properties: Properties) -> None:
        if (cluster.folder / self.file).exists():
            # 2.0.0 refuses --yes here.
            yes = ["--yes"] if "recover or restore" in cluster.run(["raft", "--help"]).out else []
            properties.note_restore(self.file, type_checked(cluster, properties, ["raft", "restore", self.file, *yes]))


@dataclass
class Recover(Step):
    node: str

    def play(self, cluster: Cluster, properties: Properties) -> None:
        properties.note_recovery()
        result = type_checked(cluster, properties, ["raft", "recover", self.node, "--yes"])
        properties.note_outcome("the recovery succeeds", result.code == 0, result.err)


@dataclass
class Edit(Step):
    script: str

    def play(self, cluster: Cluster, properties: Properties) -> None:
        cluster.shell(f"sed -i '{self.script}' site.yaml")
        for number in EDITS[self.script]:
            properties.note_removal(number)


@dataclass
class SuppliedScenario(Step):
    name: str

    def play(self, cluster: Cluster, properties: Properties) -> None:
        result = cluster.type(["scenario", "run", self.name, "--here", "--json"])
        properties.check_ends_well(result)
        properties.observe_after_command()

        if "verdict" in result.json():
            properties.note_verdict(self.name, result.json())
        else:
            need(result.err.strip(), "silent failure", f"{self.name} ends with {result.code}, and gives no reason")


# -- The draw. --

def hang_up(number: str) -> list[Step]:
    """A phone with two calls needs the key twice."""
    return [Command(["phone", number, "hangup"])] * 2


class HabitsDraw(Draw):
    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.site = replace(self.site, agents=len(AGENTS), traffic=TRAFFIC)
        self.interrupts = 0
        self.phones = PHONES
        self.written = [PHONES[0]]
        self.backups: list[str] = []
        self.loose_ends: list[Step] = []
        self.off_hook: set[str] = set()

        optional = [self.configure, self.call, self.be_agent, self.read, self.look, self.save_and_restore, self.edit, self.play_scenario]
        self.habits: list[Callable[[], None]] = [self.forward, *self.some_of(optional), *self.some_of([self.forward, self.steer_raft])]

    def command(self, *words: str) -> None:
        self.steps.append(Command(list(words)))

    def number(self) -> str:
        return self.one_of(self.phones)

    def serving_node(self) -> str:
        return self.one_of([node for node, member in self.members.items() if member != "spare"])

    # -- Habits. --

    def forward(self) -> None:
        number = self.number() if self.chance(0.9) else DIALLED
        target = self.number() if self.chance(0.8) else self.one_of([DIALLED, "9999", "off"])

        self.steps += [Write(number, target, self.serving_node() if self.chance(0.3) else None), Linger(self.one_of([0, 2, 6]))]
        self.written.append(number)

    def configure(self) -> None:
        name, value = self.one_of(SETTINGS)
        self.steps.append(Write(name, value))
        self.written.append(name)

    def call(self) -> None:
        """The call may be left up, and a button may be pressed at the wrong time."""
        caller, called = self.number(), self.number() if self.chance(0.7) else DIALLED
        self.command("phone", caller, "dial", called, *(["--stay"] if self.chance(0.3) else []))
        if called != DIALLED and self.chance(0.7):
            self.command("phone", called, "answer")

        for button in [button for button in BUTTONS if self.chance(0.25)]:
            third = [self.number()] if button in ("transfer", "blind", "conference") else []
            self.command("phone", caller, button, *third)

            # These two may talk on after the caller has left.
            if third:
                self.off_hook |= {called, *third} - {DIALLED}

        if self.chance(0.7):
            self.steps += [Linger(self.one_of([0, 1])), *hang_up(caller)]
        else:
            self.off_hook.add(caller)

    def be_agent(self) -> None:
        agent = self.one_of(AGENTS)
        for key in self.one_of([["notready"], ["notready", "ready"], ["notready", "logout"], ["logout", "login", "ready"], ["wrapup"]]):
            self.command("agent", agent, key)
            self.steps.append(Linger(self.one_of([0, 1])))
        self.loose_ends.append(Command(["agent", agent, "login"]))

    def read(self) -> None:
        key = self.one_of([key for key in self.written if key not in PHONES or key in self.phones])
        self.steps.append(Read(key, self.serving_node(), self.one_of(["local", "linearizable"])))

    def look(self) -> None:
        self.command(*self.one_of(LOOKS).split())

    def save_and_restore(self) -> None:
        if not self.backups or self.chance(0.3):
            self.backups.append(f"backup-{len(self.backups) + 1}.json")
            self.steps.append(Backup(file=self.backups[-1]))
            self.forward()

        self.steps += [Restore(self.one_of(self.backups)), AwaitLeader()]

    def edit(self) -> None:
        script = self.one_of([script for script in EDITS if self.phones == PHONES or "first: 1001" not in script])
        if EDITS[script]:
            self.phones = [number for number in PHONES if number not in EDITS[script]]
            self.forwarded = [number for number in self.forwarded if number in self.phones]
            self.backups = []  # they may hold forwards of the removed phones
        self.steps += [Down(self.chance(0.5)), Edit(script), Up()]
        self.off_hook.clear()

    def play_scenario(self) -> None:
        """A supplied scenario takes half a minute, so a sequence has at most one."""
        self.habits.remove(self.play_scenario)
        self.steps.append(SuppliedScenario(self.one_of(SCENARIOS)))
        self.command("traffic", "on")

    # -- The bad hour. --

    def fail_over(self) -> None:
        server = self.one_of(self.site.servers)
        self.command("kill", server, "--how", self.weighted({"crash": 4, "stop": 1, "hang": 1}))
        self.steps.append(Linger(self.one_of([0, 2])))
        self.command("start", server)

    def panic(self) -> None:
        self.decline()
        self.come_back()

    def worst_day(self) -> None:
        """All nodes but one are gone. The survivor may itself come back from a copy of its folder."""
        survivor = self.serving_node()
        others = [node for node in self.site.nodes if node != survivor]

        from_copy = self.chance(0.5)
        if from_copy:
            self.steps += [Command(["kill", survivor, "--how", "stop", "--no-wait"]), CopyFolder(survivor), Command(["start", survivor])]
        self.command("kill", *others, "--no-wait")
        if from_copy:
            self.steps += [Command(["kill", survivor, "--no-wait"]), LoseDisk(survivor, old=True), Command(["start", survivor, "--no-wait"])]

        self.steps += [AwaitLeader(), Recover(survivor)]
        for node in others:
            self.command("start", node)
            if self.members[node] == "voter":
                self.command("raft", "promote", node)

    def mend(self) -> None:
        """A cluster is rightly not healthy while an agent is logged out by hand, or a preserved call keeps its phone from registering."""
        self.loose_ends += [step for number in sorted(self.off_hook) for step in hang_up(number)]
        if self.loose_ends:
            self.steps += [Command(["heal"]), *self.loose_ends]
            self.loose_ends = []
            self.off_hook.clear()
        super().mend()

    def sequence(self) -> Sequence:
        self.steps += [Up(), Linger(1)]
        for _ in range(self.random.randint(2, 6)):
            self.one_of(self.habits)()

        self.weighted({self.fail_over: 2, self.panic: 1, self.worst_day: 1})()
        self.mend()
        if self.chance(0.4):
            self.one_of(self.habits)()
            self.mend()

        self.steps += [AwaitHomes(), Linger(2), Down()]
        return Sequence(self.site, self.backend, self.steps)


def draw_habits(seed: int) -> Sequence:
    return HabitsDraw(seed).sequence()
