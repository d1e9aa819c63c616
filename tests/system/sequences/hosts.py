"""Sequences on ssh hosts (tests/machines/hosts). Hosts also go off, come back, reboot, or lose only ssh.

After each step, every host that answers has the rules that the list of faults gives it. In the end, each is as it was."""
import json
import shlex
import subprocess
from dataclasses import dataclass, replace
from pathlib import Path

from cluster import Backend, Cluster, Json
from draw import Draw
from properties import Properties, need
from sites import Site
from steps import Down, Mend, Sequence, Step, Unplayable, Up, type_checked

HOSTS = Path(__file__).resolve().parents[2] / "machines" / "hosts"
NETWORKS = "networks: {visible: 192.168.56.0/24, private: 192.168.57.0/24}"
BUILT = "build/release/cluster/command/rehome"


class HostsCluster(Cluster):
    hang_s = 300  # a command may wait for several silent hosts in turn

    def __init__(self, program: Path, folder: Path, name: str, site: Site, backend: Backend) -> None:
        super().__init__(folder / "rehome", folder, name, site, backend)
        self.command = program.parent / BUILT if (program.parent / BUILT).exists() else program
        self.first_state = ""

    def do(self, *words: str) -> None:
        self.shell(shlex.join([str(HOSTS), *words]))

    def ask(self, word: str) -> str:
        return subprocess.run([HOSTS, word], cwd=self.folder, check=True, stdout=subprocess.PIPE, text=True).stdout

    def read(self, file: str) -> Json:
        path = self.folder / "home" / "clusters" / self.name / file
        return dict(json.loads(path.read_text())) if path.exists() else {}

    def folder_of(self, process: str) -> str:
        return f"m/disk/{process}/var/lib/rehome/{process}"

    def script(self) -> str:
        head = ["#!/bin/sh", "rehome=./rehome", 'cd "$(mktemp -d)" && export REHOME_HOME="$PWD/home"',
                f"trap '$rehome down --destroy --no-report; {HOSTS} remove' EXIT"]
        return "\n".join(head + self.lines) + "\n"

    def destroy(self) -> None:
        if self.program.exists():
            super().destroy()
        self.ask("remove")


def rules_wanted(fault: Json) -> set[str]:
    """A receiver drops, and a sender rejects."""
    if fault["how"] == "unplug":
        return {f"{fault['target']} unplug 0"}
    if "sides" not in fault:
        return set()

    senders, receivers = fault["sides"]
    hosts = senders + receivers
    if fault["one_way"]:
        hosts = senders if fault["reject"] else receivers
    return {f"{host} {'slow' if fault['kind'] == 'slow' else 'cut'} {fault['id']}" for host in hosts}


def check_rules(cluster: HostsCluster) -> None:
    """Reads the list from its file, because `rehome faults` would put missing rules back first."""
    faults = cluster.read("faults.json").get("faults", [])
    if any("step" in fault for fault in faults):
        return  # a command was killed, and no process has answered the next one

    lines = set(cluster.ask("rules").splitlines())
    switched_off = {fault["target"] for fault in faults if fault["how"] == "power"}
    answering = {line.split()[0] for line in lines if line.endswith(" answers")} - switched_off

    def of_answering(rules: set[str]) -> set[str]:
        return {rule for rule in rules if rule.split()[0] in answering and not rule.endswith(" answers")}

    found = of_answering(lines)
    wanted = of_answering(set().union(*map(rules_wanted, faults)))
    need(found == wanted, "wrong rules", f"missing: {sorted(wanted - found)}; not listed: {sorted(found - wanted)}")


# -- Steps. --

class HostStep(Step):
    def play(self, cluster: Cluster, properties: Properties) -> None:
        assert isinstance(cluster, HostsCluster)
        self.play_on_hosts(cluster, properties)

    def play_on_hosts(self, cluster: HostsCluster, properties: Properties) -> None:
        raise NotImplementedError


class MakeHosts(HostStep):
    def play_on_hosts(self, cluster: HostsCluster, properties: Properties) -> None:
        cluster.shell(f"echo {shlex.quote(NETWORKS)} >>site.yaml")
        try:
            cluster.do("make", str(cluster.command))
        except subprocess.CalledProcessError as error:
            raise Unplayable("ssh hosts need root, sshd, nft and loop devices") from error
        cluster.first_state = cluster.ask("state")


@dataclass
class ChangeHosts(HostStep):
    """Does something to hosts behind rehome's back. The user then looks at the faults, if the cluster is up."""
    actions: list[tuple[str, str]]

    def play_on_hosts(self, cluster: HostsCluster, properties: Properties) -> None:
        for action, host in self.actions:
            cluster.do(action, host)

        properties.observe()
        if cluster.read("cluster.json").get("up"):
            type_checked(cluster, properties, ["faults"])
            check_rules(cluster)


@dataclass
class Checked(HostStep):
    step: Step

    def play_on_hosts(self, cluster: HostsCluster, properties: Properties) -> None:
        self.step.play(cluster, properties)
        check_rules(cluster)


class Destroy(HostStep):
    def play_on_hosts(self, cluster: HostsCluster, properties: Properties) -> None:
        type_checked(cluster, properties, ["down", "--destroy", "--no-report"])

        changed = set(cluster.ask("state").splitlines()) ^ set(cluster.first_state.splitlines())
        need(not changed, "host changed", "\n".join(sorted(changed)))


# -- The draw. --

class HostsDraw(Draw):
    """Takes a sequence that can cut networks, and puts changes of hosts between its steps."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.backend = Backend("ssh")
        self.faults = self.some_of(self.possible_faults()) + [self.cut, self.slow_link]
        self.away: dict[str, str] = {}  # for each host that does not answer, the action that brings it back

    def lose_disk(self, share: float) -> None:
        """A power cut would undo a change of a folder that the test has not synced."""

    def decline(self) -> None:
        self.random.choice([self.cut, self.slow_link])()
        super().decline()

    def change_host(self) -> ChangeHosts:
        if self.away and self.chance(0.6):
            return self.bring_back([self.random.choice(list(self.away))])

        host = self.random.choice([name for name in self.site.servers if name not in self.away] or ["recorder"])
        actions = self.random.choice([["off"], ["off", "on"], ["lose-ssh"]])
        if len(actions) == 1:
            self.away[host] = "on" if actions == ["off"] else "regain-ssh"
        return ChangeHosts([(action, host) for action in actions])

    def bring_back(self, hosts: list[str]) -> ChangeHosts:
        return ChangeHosts([(self.away.pop(host), host) for host in hosts])

    def before(self, step: Step) -> list[Step]:
        if isinstance(step, Up):
            # `up` needs all hosts, and `down` does not switch on those whose power rehome has cut.
            back = self.bring_back(list(self.away))
            return [ChangeHosts(back.actions + [("on", host) for host in self.site.processes])]
        if isinstance(step, Mend):
            return [self.bring_back(list(self.away))]
        if isinstance(step, Down):
            # `down` fails while a process that it cannot stop still answers.
            return [self.bring_back([host for host, action in self.away.items() if action == "regain-ssh"])]
        return [self.change_host()] if self.chance(0.3) else []

    def sequence(self) -> Sequence:
        plain = super().sequence()
        steps: list[Step] = [MakeHosts(), Checked(plain.steps[0])]
        for step in plain.steps[1:]:
            steps += [*self.before(step), Checked(step)]
        return replace(plain, steps=[*steps, Destroy()])


def draw_on_hosts(seed: int) -> Sequence:
    return HostsDraw(seed).sequence()
