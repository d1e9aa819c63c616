"""Draws a topology as a user might write it from docs/reference/topology.md. The sites are small, so that many can be played."""
from dataclasses import dataclass
from typing import Any

from chance import Chance
from releases import Version

Fields = dict[str, Any]

FIRST_NUMBERS = ["1001", "1001", "2000", "0800100", "+442079460000"]
PROFILES = {"lab": 20, "srnd": 1, "slow": 1}
POLICIES: dict[str, list[Any]] = {
    "fallback": ["graceful", "auto", "manual"],
    "control": ["snapshot", "until_clear"],
    "login": ["auto", "manual", "retry"],
    "cut_row": ["failed", "partial"],
    "partition": ["refuse", "islands"],
    "pg_counts_once": [True, False],
}


@dataclass
class Site:
    """What the author of a scenario knows of the site."""
    nodes: list[str]
    pgs: list[str]
    controllers: list[str]
    phones: list[str]
    dialled: list[str]

    @property
    def servers(self) -> list[str]:
        return self.nodes + self.pgs + self.controllers


def numbers_from(first: str, count: int) -> list[str]:
    digits = first.lstrip("+")
    return [first.removesuffix(digits) + str(int(digits) + step).zfill(len(digits)) for step in range(count)]


class SiteDraw(Chance):
    def __init__(self, seed: int, version: Version) -> None:
        super().__init__(f"{seed} {version}")

    def optional(self, share: float, **fields: Any) -> Fields:
        """Each of the fields, with that chance."""
        return {name: value for name, value in fields.items() if self.chance(share)}

    def percent(self) -> int:
        return 0 if self.chance(0.15) else self.within(1, 100)

    def rate(self, most: float) -> float:
        return 0 if self.chance(0.05) else self.within(1, max(round(10 * most), 1)) / 10

    def server_names(self, nodes: int, pairs: int, controllers: int) -> Site:
        names = ["pub", *(f"sub{number}" for number in range(1, nodes))]
        return Site(names, ["pga", "pgb", "pgc", "pgd"][:2 * pairs], ["icma", "icmb"][:controllers], [], [])

    def sizes(self) -> tuple[Fields, Site]:
        """The field `site` of a scenario."""
        phones = self.within(10, 40)
        nodes, pairs, controllers = self.weighted({3: 6, 4: 1, 5: 2, 6: 1, 7: 1}), self.weighted({1: 4, 2: 1}), self.one_of([1, 2])
        sizes = {"profile": self.weighted(PROFILES), "nodes": nodes,
                 "pg_pairs": pairs, "controllers": controllers, "fleets": self.weighted({1: 4, 2: 1}),
                 "groups": self.within(1, 3), "phones": phones, "gateways": self.within(1, 4), "agents": self.within(pairs, phones),
                 "agent_calls_per_second": self.rate(3), "phone_calls_per_second": self.rate(2)}
        sizes |= self.optional(0.15, sip_phones=self.within(1, 5), cti_clients=self.within(1, 3), traffic_seed=self.within(1, 9999),
                               snapshot_every=self.within(20, 5000), islands=self.chance(0.7))

        site = self.server_names(nodes, pairs, controllers)
        site.phones = numbers_from("1001", phones)
        return sizes, site

    def traffic(self, agents: int) -> Fields:
        """Callers come at a fifth to one and a half times the rate that the agents can serve."""
        talk_s = self.within(1, 8) if self.chance(0.8) else self.within(9, 30)
        rate = self.within(2, 15) / 10 * agents / (talk_s + 3)

        traffic: Fields = {"agent_calls_per_second": max(min(round(rate, 1), 3), 0.1), "talk": f"{talk_s}s"}
        traffic |= self.optional(0.4, phone_calls_per_second=self.rate(2), seed=self.within(1, 9999), wrapup=f"{self.within(100, 8000)}ms",
                                 ring=f"{self.within(100, 4000)}ms", patience=f"{self.within(1, 40)}s")

        left = 100
        for share in self.some_of(self.shuffled(["hold_percent", "transfer_percent", "conference_percent"])):
            traffic[share] = min(self.percent(), left)
            left -= traffic[share]
        return traffic | self.optional(0.2, fickle_percent=self.percent())

    def raft(self) -> Fields:
        fields = self.optional(0.3, election_timeout=f"{self.within(150, 1000)}ms", election_spread=f"{self.within(20, 1000)}ms",
                               heartbeat=f"{self.within(10, 30)}ms", pre_vote=self.chance(0.3), fast_failover=self.chance(0.3),
                               voters=self.within(3, 7), snapshot_every=self.within(64, 5000), snapshot_keeps=self.within(1, 64))
        return fields | self.optional(0.5, reads=self.one_of(["entry", "index"]))

    def servers(self, site: Site) -> Fields:
        hosts = iter(range(1, 255))
        nodes = [{"name": name, "role": "publisher" if name == "pub" else "subscriber", "host": next(hosts),
                  "services": ["callmanager", "ctimanager"]} for name in site.nodes]

        ctimanagers = self.shuffled(site.nodes[1:] if len(site.nodes) > 2 else site.nodes)
        pgs = [{"name": name, "side": "AB"[at % 2], "host": next(hosts), "pair": 5000 + at // 2, "ctimanager": ctimanagers[at % 2]}
               for at, name in enumerate(site.pgs)]
        controllers = [{"name": name, "side": "AB"[at], "host": next(hosts)} for at, name in enumerate(site.controllers)]

        desktop_servers = [{"name": f"finesse{at + 1}", "host": next(hosts), "pair": 5000} for at in range(self.within(1, 2))]
        return {"nodes": nodes, "peripheral_gateways": pgs, "controllers": controllers, "fleets": [{"name": "fleet", "host": next(hosts)}],
                "recorders": [{"name": "recorder", "host": next(hosts)}], **self.optional(0.1, desktop_servers=desktop_servers)}

    def topology(self) -> tuple[Fields, Site]:
        """A topology file."""
        site = self.server_names(self.weighted({2: 1, 3: 12, 4: 2, 5: 3, 7: 1}), 1, self.weighted({1: 2, 2: 1}))
        site.phones = numbers_from(self.one_of(FIRST_NUMBERS), self.within(6, 30))
        site.dialled = ["80001", "80002"][:self.within(1, 2)]

        candidates = site.nodes[1:] if len(site.nodes) > 2 and self.chance(0.7) else site.nodes
        groups = [{"name": name, "members": self.shuffled(candidates)[:self.within(2, 3)]} for name in ("east", "west")]
        in_east = self.within(1, len(site.phones))
        ranges = [("east", site.phones[:in_east]), ("west", site.phones[in_east:])]

        # In a contact centre, most phones have an agent.
        agents = len(site.phones) if self.chance(0.4) else self.within(2, len(site.phones))
        topology: Fields = {
            "name": "mine",
            "profile": self.weighted(PROFILES),
            **self.servers(site),
            "groups": groups,
            "phones": [{"first": numbers[0], "count": len(numbers), "group": group} for group, numbers in ranges if numbers],
            "gateways": [{"name": f"gw{at + 1}", "channels": self.within(4, 120), "group": self.one_of(["east", "west"]),
                          **self.optional(0.15, trunk=True)} for at in range(self.within(1, 3))],
            "skills": [{"name": f"skill{at + 1}", "number": at + 1} for at in range(len(site.dialled))],
            "dialled": [{"number": number, "group": "east", "skill": f"skill{at + 1}", "pair": 5000} for at, number in enumerate(site.dialled)],
            "agents": [{"first": 5001, "count": agents, "phone": site.phones[0], "skill": "skill1", "spread": True, "pair": 5000}],
            "traffic": self.traffic(agents),
        }

        policies = self.optional(0.3, **{name: self.one_of(values) for name, values in POLICIES.items()})
        topology |= {name: fields for name, fields in self.optional(0.4, policies=policies, raft=self.raft()).items() if fields}
        topology |= self.optional(0.1, cti_server={"own_clients": {"all_events": self.within(1, 3)}})
        return topology, site
