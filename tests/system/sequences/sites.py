"""The sites that sequences are played on: the servers of `small` and its variants, with few phones and short calls."""
from dataclasses import dataclass

# A write forwards one of these phones to one of the targets. None of them has an agent. The first is also the one of a scenario's trial writes.
FORWARDED = [str(number) for number in range(1020, 1006, -1)]
FORWARD_TARGETS = ["1005", "1006"]

TOPOLOGY = """\
name: {name}
profile: lab
policies: {{partition: {partition}}}
nodes:
{nodes}
peripheral_gateways:
  - {{name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}}
  - {{name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}}
controllers:
{controllers}
fleets: [{{name: fleet, host: 41}}]
recorders: [{{name: recorder, host: 51}}]
groups: [{{name: home, members: [{subscribers}]}}]
phones: [{{first: 1001, count: 20, group: home, fleet: fleet}}]
gateways: [{{name: gw1, channels: 20, group: home, fleet: fleet}}]
skills: [{{name: sales, number: 5101}}]
dialled: [{{number: "80001", group: home, skill: sales, pair: 5000}}]
agents: [{{first: 5001, count: {agents}, phone: 1001, skill: sales, pair: 5000}}]
traffic: {{seed: {traffic_seed}, {traffic}, wrapup: 200ms, ring: 200ms, patience: 3s}}
"""


@dataclass(frozen=True)
class Site:
    name: str
    nodes: tuple[str, ...] = ("pub", "sub1", "sub2")
    spares: tuple[str, ...] = ()
    controllers: tuple[str, ...] = ("icma",)
    partition: str = "refuse"
    agents: int = 4
    traffic: str = "agent_calls_per_second: 2, phone_calls_per_second: 0.5, talk: 600ms"
    traffic_seed: int = 7

    pgs = ("pga", "pgb")

    @property
    def servers(self) -> tuple[str, ...]:
        return self.nodes + self.pgs + self.controllers

    @property
    def processes(self) -> tuple[str, ...]:
        return (*self.servers, "fleet", "recorder")

    def first_members(self) -> dict[str, str]:
        return {node: "spare" if node in self.spares else "voter" for node in self.nodes}

    def topology(self, cluster: str) -> str:
        nodes = []
        for host, node in enumerate(self.nodes, 1):
            role = "publisher" if node == "pub" else "subscriber"
            member = ", member: false" if node in self.spares else ""
            nodes.append(f"  - {{name: {node}, role: {role}, host: {host}, services: [callmanager, ctimanager]{member}}}")

        controllers = [f"  - {{name: {name}, side: {name[-1].upper()}, host: {host}}}" for host, name in enumerate(self.controllers, 31)]
        return TOPOLOGY.format(name=cluster, partition=self.partition, nodes="\n".join(nodes), controllers="\n".join(controllers),
                               subscribers=", ".join(self.nodes[1:4]), agents=self.agents, traffic=self.traffic,
                               traffic_seed=self.traffic_seed)


SMALL = Site("small")
DUPLEX = Site("duplex", controllers=("icma", "icmb"))
SITES = [
    SMALL,
    DUPLEX,
    Site("five-nodes", nodes=("pub", "sub1", "sub2", "sub3", "sub4")),
    Site("spares", nodes=("pub", "sub1", "sub2", "sub3"), spares=("sub2", "sub3")),
    Site("islands", partition="islands"),
]
