"""The sites and the faults of run.py. Only servers that have a backup get a fault, so no single fault may stop the service."""
import functools
import itertools
import os
import random
import re
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PROGRAM = os.environ.get("REHOME", ROOT / "rehome")
TOPOLOGIES = ROOT / "deploy/topologies"

OF_A_SERVER = ("crash", "stop", "power", "hang", "unplug", "slow latency=250ms", "slow loss=30%",
               "disk_slow latency=500ms", "disk_stall", "disk_full")
SERVICES = ("callmanager", "ctimanager")


@dataclass(frozen=True)
class Site:
    name: str
    topology: str
    policy: str = "refuse"
    sip: bool = False  # it has enough SIP phones to count their calls

    def __str__(self) -> str:
        return self.name

    def rows(self, section: str) -> list[str]:
        found = re.search(rf"^{section}:.*\n((?: .*\n)*)", self.topology, re.MULTILINE)
        return re.findall(r"- \{.*\}", found[1]) if found else []

    def names(self, section: str, having: str = "") -> list[str]:
        return [field(row, "name") for row in self.rows(section) if having in row]

    def nodes(self) -> list[str]:
        return self.names("nodes")

    def homes(self) -> set[str]:
        """The first members of the groups."""
        return {re.findall(r"\w+", row.partition("members")[2])[0] for row in self.rows("groups")}

    def busy_nodes(self) -> set[str]:
        """Those that calls pass if nothing is broken."""
        return self.homes() | {field(row, "ctimanager") for row in self.rows("peripheral_gateways") if "side: A" in row}

    def pairs(self) -> list[list[str]]:
        """The sides of each PG, and of the controller if it has two."""
        ids = dict.fromkeys(field(row, "pair") for row in self.rows("peripheral_gateways"))
        sides = [self.names("peripheral_gateways", f"pair: {pair}") for pair in ids] + [self.names("controllers")]
        return [pair for pair in sides if len(pair) == 2]


def field(row: str, key: str) -> str:
    return re.findall(rf'\b{key}: "?([\w-]+)', row)[0]


def variant(size: int, policy: str, sip: bool) -> Site:
    """`small`, with a second controller side."""
    rows = [("controllers", "name: icmb, side: B, host: 32")]
    rows += [("nodes", f"name: sub{n}, role: subscriber, host: {n + 1}, services: [callmanager, ctimanager]") for n in range(3, size)]
    if sip:
        rows.append(("phones", "first: 7101, count: 30, group: home, sip: {}"))

    text = (TOPOLOGIES / "small.yaml").read_text(encoding="utf-8")
    for section, row in rows:
        end = text.index("\n\n", text.index(f"\n{section}:"))
        text = f"{text[:end]}\n  - {{{row}}}{text[end:]}"
    return Site(f"{size}-{policy}" + ("-sip" if sip else ""), f"{text}\npolicies: {{partition: {policy}}}\n", policy, sip)


def supplied() -> Iterator[Site]:
    """Those that have callers, and a backup for their PG."""
    for path in sorted(TOPOLOGIES.glob("*.yaml")):
        # With fewer calls between phones, chance alone would make pauses of ten seconds.
        text = re.sub(r"(phone_calls_per_second:) [01](\.\d+)?$", r"\1 2", path.read_text(encoding="utf-8"), flags=re.MULTILINE)
        site = Site(path.stem, text)
        if site.pairs() and re.search(r"agent_calls_per_second: [0.]*[1-9]", site.topology):
            yield site


def made(servers: int) -> Site:
    """What `rehome topology new` makes."""
    names = ",".join(["pub", *(f"sub{n}" for n in range(1, servers))])
    with tempfile.TemporaryDirectory() as scratch:
        path = Path(scratch, "site.yaml")
        subprocess.run([PROGRAM, "topology", "new", path, "--servers", names, "--phones", "120", "--agents", "40"], capture_output=True, check=True)
        return Site(f"new-{servers}", path.read_text(encoding="utf-8"))


@functools.cache
def sites() -> list[Site]:
    variants = [variant(size, policy, sip) for sip in (False, True) for size in (3, 5) for policy in ("refuse", "islands")]
    return [*variants, *supplied(), made(3), made(5)]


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


def links_of(site: Site) -> Iterator[tuple[str, str]]:
    """The pairs of processes that talk over the visible network."""
    members = {name for row in site.rows("groups") for name in re.findall(r"\w+", row.partition("members")[2])}
    pgs, controllers = site.names("peripheral_gateways"), site.names("controllers")

    yield from itertools.combinations(site.nodes(), 2)
    yield from itertools.product(site.names("fleets"), [*(node for node in site.nodes() if node in members), *pgs])
    yield from ((field(row, "name"), field(row, "ctimanager")) for row in site.rows("peripheral_gateways"))
    yield from ((a, b) for a, b in site.pairs())
    yield from itertools.product(pgs, controllers)


def faults_of(site: Site) -> Iterator[Fault]:
    for a, b in links_of(site):
        yield from [Fault("partition", f"{a}/{b}"), Fault("one_way", f"{a}/{b}"), Fault("one_way", f"{b}/{a}")]
    yield from (Fault("private", "/".join(pair)) for pair in site.pairs())

    for node in site.nodes():
        yield Fault("partition", f"{node}/" + ",".join(other for other in site.nodes() if other != node))
        yield from (Fault(f"service_crash service={service}", node) for service in SERVICES if node in site.names("nodes", service))
    for server in itertools.chain(site.nodes(), *site.pairs()):
        yield Fault("partition", f"{server}/rest")
        yield from (Fault(how, server) for how in OF_A_SERVER)


def singles() -> Iterator[Case]:
    """The leader matters only to a fault that touches a node."""
    for site in sites():
        for fault in faults_of(site):
            leaders = site.nodes() if fault.processes() & set(site.nodes()) else ["pub"]
            yield from (Case(site, leader, (fault,)) for leader in leaders)


def pairs(draw: random.Random) -> Iterator[Case]:
    """Endless. A process takes only one fault at a time, apart from cuts."""
    while True:
        site = draw.choice(sites())
        first, second = draw.sample(list(faults_of(site)), 2)
        if "/" in second.where or not ({second.where, "rest"} & first.processes()):
            yield Case(site, draw.choice(site.nodes()), (first, second))


def control(site: Site) -> Case:
    """A fault without an effect on calls, which shows how many the site answers."""
    return Case(site, "pub", (Fault("clock skew=+1s", "pub"),))
