"""The sites and the faults of run.py. Every server of these sites has a backup, so no single fault may stop the service."""
import itertools
import random
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

SMALL = Path(__file__).resolve().parents[2] / "deploy/topologies/small.yaml"
SIDES = ("pga", "pgb", "icma", "icmb")

OF_A_SERVER = ("crash", "stop", "power", "hang", "unplug", "slow latency=250ms", "slow loss=30%",
               "disk_slow latency=500ms", "disk_stall", "disk_full")
OF_A_NODE = ("service_crash service=callmanager", "service_crash service=ctimanager")


@dataclass(frozen=True)
class Site:
    size: int
    policy: str
    sip: bool

    def __str__(self) -> str:
        return f"{self.size}-{self.policy}" + ("-sip" if self.sip else "")

    def nodes(self) -> list[str]:
        return ["pub", *(f"sub{n}" for n in range(1, self.size))]

    def topology(self) -> str:
        """`small`, with a second controller side."""
        rows = [("controllers", "name: icmb, side: B, host: 32")]
        rows += [("nodes", f"name: sub{n}, role: subscriber, host: {n + 1}, services: [callmanager, ctimanager]") for n in range(3, self.size)]
        if self.sip:
            rows.append(("phones", "first: 7101, count: 30, group: home, sip: {}"))

        text = SMALL.read_text(encoding="utf-8")
        for section, row in rows:
            end = text.index("\n\n", text.index(f"\n{section}:"))
            text = f"{text[:end]}\n  - {{{row}}}{text[end:]}"
        return f"{text}\npolicies: {{partition: {self.policy}}}\n"


@dataclass(frozen=True)
class Fault:
    how: str  # the kind, and further fields as key=value
    where: str  # a target, or two sides

    def __str__(self) -> str:
        return f"{self.how} {self.where}"

    def processes(self) -> set[str]:
        return set(self.where.replace("/", ",").split(","))

    def fields(self) -> str:
        kind, *more = self.how.split()
        key = "sides" if "/" in self.where else "target"
        return ", ".join([f"fault: {kind}", *more, f'{key}: "{self.where.replace("/", " / ")}"']).replace("=", ": ")


@dataclass(frozen=True)
class Case:
    site: Site
    leader: str
    faults: tuple[Fault, ...]

    def __str__(self) -> str:
        return f"{self.site} {self.leader} leads: " + " + ".join(map(str, self.faults))

    def scenario(self, topology: Path, seconds: int) -> str:
        """The faults begin a second apart, and end together."""
        faults = "".join(f"  - {{at: {n}s, for: {seconds - n}s, {fault.fields()}}}\n" for n, fault in enumerate(self.faults))
        return f"""name: lasting
title: Faults that last
topology: {topology}
lose_quorum: true
exact: {str(len(self.faults) > 1).lower()}
lookups: 1
given:
  - {{step: healthy, within: 20s, text: the cluster is healthy}}
  - {{step: lead, target: {self.leader}, within: 5s, text: {self.leader} leads}}
  - {{step: look_on, within: 6s, text: calls begin}}
faults:
{faults}"""


SITES = [Site(size, policy, sip) for sip in (False, True) for size in (3, 5) for policy in ("refuse", "islands")]


def links_of(site: Site) -> Iterator[tuple[str, str]]:
    """The pairs of processes that talk over the visible network."""
    yield from itertools.combinations(site.nodes(), 2)
    yield from itertools.product(["fleet"], ["sub1", "sub2", "pga", "pgb"])
    yield from [("pga", "sub1"), ("pgb", "sub2")]
    yield from itertools.combinations(SIDES, 2)


def faults_of(site: Site) -> Iterator[Fault]:
    for a, b in links_of(site):
        yield from [Fault("partition", f"{a}/{b}"), Fault("one_way", f"{a}/{b}"), Fault("one_way", f"{b}/{a}")]
    yield from [Fault("private", "pga/pgb"), Fault("private", "icma/icmb")]

    for node in site.nodes():
        yield Fault("partition", f"{node}/" + ",".join(other for other in site.nodes() if other != node))
        yield from (Fault(how, node) for how in OF_A_NODE)
    for server in (*site.nodes(), *SIDES):
        yield Fault("partition", f"{server}/rest")
        yield from (Fault(how, server) for how in OF_A_SERVER)


def singles() -> Iterator[Case]:
    """The leader matters only to a fault that touches a node."""
    for site in SITES:
        for fault in faults_of(site):
            leaders = site.nodes() if fault.processes() & set(site.nodes()) else ["pub"]
            yield from (Case(site, leader, (fault,)) for leader in leaders)


def pairs(draw: random.Random) -> Iterator[Case]:
    """Endless. A process takes only one fault at a time, apart from cuts."""
    while True:
        site = draw.choice(SITES)
        first, second = draw.sample(list(faults_of(site)), 2)
        if "/" in second.where or not ({second.where, "rest"} & first.processes()):
            yield Case(site, draw.choice(site.nodes()), (first, second))


def control(site: Site) -> Case:
    """A fault without an effect on calls, which shows how many the site answers."""
    return Case(site, "pub", (Fault("clock skew=+1s", "pub"),))
