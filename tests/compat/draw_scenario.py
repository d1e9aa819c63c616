"""Draws a scenario and its site as a user might write them from docs/reference/scenarios.md of the last release.

A file is about calls or about replication. Its subject makes the fields and steps likely that a user would combine, which a draw from
everything hardly ever does."""
from collections.abc import Callable

from draw_site import Fields, Site, SiteDraw
from releases import Version

Steps = list[Fields]

SUPPLIED_SITE = Site(["pub", "sub1", "sub2"], ["pga", "pgb"], ["icma"], [str(number) for number in range(1001, 1061)], ["80001"])
ROLES = ["leader", "follower", "publisher", "pg:active", "pg:standby", "pg:ctimanager", "phones:callmanager", "controller:A"]
FAULTS = {"crash": 6, "power": 2, "stop": 2, "hang": 3, "service_crash": 1, "service_stop": 1, "unplug": 2, "partition": 3, "one_way": 1,
          "private": 1, "slow": 3, "disk_slow": 1, "disk_stall": 1, "disk_full": 1, "disk_error": 1, "clock": 1, "remove": 1, "replace": 1}

# The waits of the supplied files, with their usual limits in seconds.
USUAL_S = {"healthy": 30, "heal": 10, "rehomed": 10, "pg_back": 10, "paired": 10, "quorum": 10, "no_quorum": 10, "routed": 10,
           "phones_home": 30, "traffic_off": 5, "home": 20, "quiet": 40, "settled": 10, "restart": 60, "faults": 15}
CALL_ENDINGS = [
    ["phones_home", "routed", "traffic_off", "home", "quiet", "settled"],
    ["traffic_off", "quiet", "settled"],
    ["traffic_off", "quiet"],
    ["healthy", "look_on"],
]
RAFT_ENDINGS = [
    ["quorum", "settled", "look_on"],
    ["quorum", "accepted", "settled", "look_on"],
    ["healthy", "settled", "look_on"],
]
PROMISES = ["same_state", "election_safety", "log_matching", "leader_completeness", "preserved_media", "REG-1", "TCD-1"]


class ScenarioDraw(SiteDraw):
    def __init__(self, seed: int, version: Version) -> None:
        super().__init__(seed, version)
        self.files: dict[str, Fields] = {}
        self.scenario: Fields = {"name": "mine", "title": "A file of my own"}

        self.studies_raft = self.chance(0.4)

        kind = self.weighted({"file": 7, "sizes": 2, "supplied": 1})
        if kind == "file":
            self.files["site.yaml"], self.site = self.topology()
            self.scenario["topology"] = "site.yaml"
        elif kind == "sizes":
            self.scenario["site"], self.site = self.sizes()
        else:
            self.scenario["topology"], self.site = "small", SUPPLIED_SITE

    # -- Steps. --

    def step(self, word: str, within_s: int | None = None, **fields: object) -> Fields:
        if within_s is None:
            within_s = self.within(5, 40) if word == "look_on" else USUAL_S.get(word, 5)
        return {"step": word, **fields, "within": f"{within_s}s", "text": word}

    def outage(self) -> Fields:
        return self.step("look_on", self.within(1, 20) if self.chance(0.5) else self.within(20, 120))

    def ending(self) -> Steps:
        words = self.one_of(RAFT_ENDINGS if self.chance(0.8 if self.studies_raft else 0.1) else CALL_ENDINGS)
        return [self.step(word, 10, write="forward") if word == "accepted" else self.step(word) for word in words]

    def node(self) -> str:
        return self.one_of(self.site.nodes)

    def target(self) -> str:
        return self.one_of(self.site.servers if self.chance(0.6) else ROLES)

    def sides(self) -> str:
        one, other = self.shuffled(self.site.servers)[:2]
        return f"{one} / {'rest' if self.chance(0.6) else other}"

    def how(self) -> str:
        return self.weighted({"crash": 5, "stop": 1, "hang": 2, "power": 1, "unplug": 1})

    def write(self) -> Steps:
        """Any number is forwarded to any other, and calls go on."""
        number = self.one_of(self.site.phones)
        value = self.one_of(self.site.phones if self.chance(0.8) else [*self.site.dialled, "off", "9999"])
        write = {"step": "write", "target": self.node()} | ({"number": number, "value": value} if self.chance(0.7) else {})
        return [write, self.step("look_on")]

    def read(self) -> Steps:
        return [{"step": "read", "target": self.node(), "number": self.one_of(self.site.phones),
                 **self.optional(0.5, read=self.one_of(["local", "linearizable"]))}]

    def steer_raft(self) -> Steps:
        return [self.one_of([self.step("lead", 10, target=self.node()), self.step("snapshot"), {"step": "time_out", "target": "follower"},
                             self.step("entries", 60, count=self.within(1, 200)), {"step": "register"}])]

    def change_member(self) -> Steps:
        node = self.one_of(["pub", *self.site.nodes[3:]])  # the others are most often needed by a PG side
        return [self.step("remove", 10, target=node), self.step("look_on"), self.step("add", 10, target=node), self.step("quorum")]

    def try_service(self) -> Steps:
        return [self.one_of([self.step("accepted", 10, write="forward"), self.step("accepted", 10, write="config"), self.step("routed", 30),
                             self.step("rest", 20, count=1)])]

    def chores(self, at_most: int) -> Steps:
        kinds = self.some_of([self.write, self.write, self.read, self.steer_raft, self.change_member, self.try_service])
        return [step for _ in range(self.random.randint(0, at_most) if kinds else 0) for step in self.one_of(kinds)()]

    # -- Episodes: steps that break something, and steps that watch it. --

    def lose_server(self) -> tuple[Steps, Steps]:
        fields = self.optional(0.5, target=self.target(), how=self.how())
        if self.chance(0.15):
            fields = {"target": self.node(), "how": self.one_of(["crash", "stop"]), "service": self.one_of(["callmanager", "ctimanager"])}
        return [self.step("break", 5, **fields)], [*(self.step(word) for word in self.some_of(["rehomed", "pg_back"])), self.outage()]

    def lose_quorum(self) -> tuple[Steps, Steps]:
        lost = self.shuffled(self.site.nodes)[:(len(self.site.nodes) + 1) // 2]
        return [self.step("break", 5, target=node) for node in lost], [self.step("no_quorum"), self.outage()]

    def lose_pair(self) -> tuple[Steps, Steps]:
        lost = self.one_of([self.site.pgs[:2], self.site.controllers])
        return [self.step("break", 5, target=side, how=self.how()) for side in lost], [self.outage()]

    def cut(self) -> tuple[Steps, Steps]:
        fields = {"sides": "pga / pgb", "net": "private"} if self.chance(0.2) else {"sides": self.sides()}
        fields |= self.optional(0.2, reject=True, one_way=True)
        if self.chance(0.2):
            return [self.step("flap", self.within(4, 30), count=self.within(2, 10), **fields)], [self.step("look_on")]
        return [self.step("cut", 5, **fields)], [self.outage()]

    def restart(self) -> tuple[Steps, Steps]:
        return [self.step("restart")], [self.step("look_on")]

    def phases(self) -> Fields:
        episodes: dict[Callable[[], tuple[Steps, Steps]], int]
        episodes = {self.lose_server: 6, self.lose_quorum: 2, self.lose_pair: 2, self.cut: 3, self.restart: 1}
        if self.studies_raft:
            episodes = {self.lose_server: 2, self.lose_quorum: 5, self.cut: 2}

        when = self.chores(2)
        if self.chance(0.25):
            breaks, watches = self.weighted(episodes)()
            when += [*breaks, *watches, self.step("heal"), self.step("healthy")]

        breaks, watches = self.weighted(episodes)()
        ending = self.ending()
        if self.chance(0.3):
            watches += [self.step("heal"), self.step("quorum"), *self.chores(1)]
        else:
            ending.insert(0, self.step("heal"))

        return {"number": 100, "backends": ["netns", "sim"] if self.chance(0.2) else ["sim"], "target": self.target(),
                "triggers": [{"name": "first", "how": self.how(), "text": "it fails"}],
                "given": self.given(), "when": when + breaks, "then": watches, "finally": ending}

    def given(self) -> Steps:
        waits: list[Steps] = [[], [], [self.step("look_on", 5)], [self.step("traffic", 15, count=self.within(1, 10))]]
        return [self.step("healthy"), *self.one_of(waits)]

    # -- A list of faults. --

    def aim(self, kind: str) -> Fields:
        if kind in ("partition", "one_way"):
            return {"sides": self.sides(), **self.optional(0.2, reject=True)}
        if kind == "private":
            return {"sides": "pga / pgb"}
        if kind == "slow":
            where = {"sides": self.sides()} if self.chance(0.7) else {"target": "all:nodes"}
            return where | {"latency": f"{self.within(2, 400)}ms"} | self.optional(0.3, jitter="2ms", loss=f"{self.within(1, 20)}%")
        if kind.startswith("service_"):
            return {"target": self.node(), "service": self.one_of(["callmanager", "ctimanager"])}
        if kind in ("remove", "replace"):
            return {"target": self.node()}
        if kind == "disk_slow":
            return {"target": self.one_of([*self.site.servers, "all:nodes"]), "latency": f"{self.within(1, 500)}ms"}
        if kind == "clock":
            return {"target": self.target(), "skew": f"{self.one_of('+-')}{self.within(1, 3600)}s"}
        if kind in ("crash", "power") and self.chance(0.2):
            return {"target": self.one_of(self.site.servers), "wipe": True}
        return {"target": self.target()}

    def faults(self) -> Fields:
        # A slow link cannot be combined with a slow network.
        kinds = {kind: weight for kind, weight in FAULTS.items() if kind != "slow" or not {"link_latency", "link_jitter"} & {*self.scenario}}

        faults = []
        at_s = self.one_of([0, 0, 5])
        for _ in range(self.within(1, 4)):
            kind, for_s = self.weighted(kinds), self.within(1, 90)
            faults.append({"at": f"{at_s}s", "for": f"{for_s}s", "fault": kind, **self.aim(kind)})
            at_s += for_s + self.within(1, 15) if self.chance(0.7) else self.within(1, 8)

        fields = {"faults": faults, **self.optional(0.4, lose_quorum=True), **self.optional(0.15, exact=True)}
        if self.chance(0.6):
            fields |= {"given": self.given(), "when": [*self.chores(3), self.step("faults")]}
        if self.chance(0.3):
            fields["finally"] = self.ending()
        return fields

    # -- The file. --

    def options(self) -> Fields:
        latency_ms = self.one_of([10, 20, 30, 40, 50]) if self.chance(0.75) else self.within(1, 1000)
        fields = self.optional(0.7 if self.studies_raft else 0.15, writes=self.one_of([5, 20, 50, self.within(1, 50)]),
                               link_latency=f"{latency_ms}ms")
        fields |= self.optional(0.15, lookups=self.within(1, 100), snapshot_every=self.within(20, 5000), link_jitter=f"{self.within(1, 30)}ms")
        fields |= self.optional(0.06, start_together=True, raft_trace=True, raft_latency=f"{self.within(1, 30)}ms", raft_batch=self.within(1, 32),
                                partition=[self.one_of(["refuse", "islands"])])
        fields |= self.optional(0.2, promises=[{"id": "MINE", "judge": self.one_of(PROMISES), "text": "It holds"}])

        fields |= self.optional(0.25, reads=self.within(1, 50), read=self.one_of(["local", "linearizable"]),
                                client_timeout=f"{self.within(1, 60000)}ms", fickle_percent=self.percent())
        return fields | self.optional(0.2, read_at=self.one_of(["leader", "follower"]))

    def exercise(self) -> Fields:
        servers = [f"S{n + 1}" for n in range(self.within(1, 7))]
        steps = [{"step": "write", "target": self.one_of(servers), "value": str(n)} for n in range(self.within(1, 3))]
        steps += [{"step": self.one_of(["time_out", "break"]), "target": self.one_of(servers)}]
        steps += [{"step": "read", "target": self.one_of(servers), "read": self.one_of(["local", "linearizable"])}]

        raft = self.optional(0.5, pre_vote=True, fast_failover=True, reads="index")
        return {"servers": len(servers), **({"raft": raft} if raft else {}), "when": steps}

    def draw(self) -> dict[str, Fields]:
        if self.chance(0.1):
            return {"mine.yaml": self.exercise()}

        self.scenario |= self.options()
        self.scenario |= self.faults() if self.chance(0.2 if self.studies_raft else 0.5) else self.phases()
        return {**self.files, "mine.yaml": self.scenario}


def draw(seed: int, version: Version) -> dict[str, Fields]:
    """The content of each file, by its name. The scenario is mine.yaml. A seed draws other files for each release."""
    return ScenarioDraw(seed, version).draw()
