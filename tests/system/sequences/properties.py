"""What must hold in every sequence, and the model of the cluster that this needs."""
import json
import re
import signal
import time
from collections import defaultdict

from cluster import Cluster, Json, Record, Result
from sites import FORWARDED

USAGE = 64
NOT_REACHED = 69
BUG = 70
EXISTS = 73
TIMED_OUT = 75
CONFIGURATION = 78
INTERRUPTED = 130
MEMBERSHIPS = {"voter", "standby", "spare"}
OUTAGE_NOTICED_S = 6  # an outage that lasts so long after the last command must keep a run from passing
OUTAGE_FAILS_S = 20  # and one of this length must fail it
RECORDS_ARRIVE_S = 20
KEYS = ("phone", "agent")  # whether these commands succeed depends on the calls that are up


class Violation(Exception):
    def __init__(self, name: str, detail: str) -> None:
        super().__init__(f"{name}: {detail}")
        self.name = name


def need(holds: object, name: str, otherwise: str) -> None:
    if not holds:
        raise Violation(name, otherwise)


def processes_in(status: Json) -> dict[str, Json]:
    return {process["name"]: process for kind in ("nodes", "pg", "icm", "others") for process in status.get(kind, [])}


def has_leader(status: Json) -> bool:
    return any(node["raft"]["state"] == "leader" and node["raft"]["lease"] for node in status.get("nodes", []))


def members_in(status: Json) -> dict[str, str]:
    return {node["name"]: node["raft"]["member"] for node in status["nodes"]}


def serving_nodes(status: Json) -> int:
    """Each site has one group, so its devices are at one node when all are at home."""
    return sum(count > 0 for count in status.get("devices", {}).get("by_node", {}).values())


def can_route(status: Json) -> bool:
    """A side that does not answer may still serve, so it counts unless it is known to be dead."""
    return any(side["state"] not in ("up", "down") or (side["active"] and side["provider_up"] and side["controller_up"])
               for side in status.get("pg", []))


def is_in_doubt(result: Result) -> bool:
    """Whether a change that failed may still take effect (docs/reference/failing.md)."""
    return result.code < 0 or result.code in (TIMED_OUT, INTERRUPTED) or "unknown whether it was done" in result.said


class Properties:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.status: Json = {}  # after the last step; empty if no process answered
        self.outage_since: float | None = None

        # A command that was killed or timed out leaves several possibilities. None stands for a key without a value.
        self.values: dict[str, set[str | None]] = defaultdict(lambda: {None})
        self.members = {node: {member} for node, member in cluster.site.first_members().items()}
        self.scenario_left = False  # a scenario was killed, so a later command may undo its change of members

        self.records: dict[str, set[Record]] = {side: set() for side in cluster.site.controllers}
        self.only_copies = 0  # the records that only the lost disk held
        self.ran_since_copy: dict[str, bool] = {}  # for each process whose folder was copied

        self.ever_held: dict[str, set[str | None]] = defaultdict(lambda: {None})
        self.acknowledged: dict[str, str | None] = {}  # the last value of each key, even if a recovery may give it up

        # What the present step achieved that no property demands, for the comparison with a release: "" or else what went wrong.
        self.outcomes: dict[str, str] = {}

    # -- The model. --

    def observe(self) -> None:
        result = self.cluster.run(["status", "--json"])
        self.check_ends_well(result)
        self.status = result.json()

        if not self.status or can_route(self.status):
            self.outage_since = None
        elif self.outage_since is None:
            self.outage_since = time.monotonic()

        for side, seen in self.records.items():
            seen |= self.cluster.records(side)
        for name, process in processes_in(self.status).items():
            if name in self.ran_since_copy and process["state"] == "up":
                self.ran_since_copy[name] = True

    def observe_after_command(self) -> None:
        self.outage_since = None  # the command may have begun a recovery
        self.observe()

    def outage_s(self) -> float:
        return 0 if self.outage_since is None else time.monotonic() - self.outage_since

    def note_outcome(self, what: str, holds: object, otherwise: str) -> None:
        self.outcomes[what] = "" if holds else otherwise.strip() or "no reason was given"

    def note_verdict(self, what: str, verdict: Json) -> None:
        reasons = json.dumps(verdict.get("ending", {}).get("reasons", []))
        self.note_outcome(f"{what} passes", verdict["verdict"] == "pass", f"{verdict['verdict']}: {reasons}")
        self.note_outcome(f"{what} does not fail", verdict["verdict"] != "fail", reasons)

    def note_write(self, key: str, value: str | None, result: Result) -> None:
        self.ever_held[key].add(value)
        if result.code == 0:
            self.values[key] = {value}
            self.acknowledged[key] = value
        elif is_in_doubt(result):
            self.values[key].add(value)
            self.acknowledged.pop(key, None)

    def note_restore(self, backup_file: str, result: Result) -> None:
        stored = self.stored_in(backup_file)
        for key in {*self.values, *stored}:
            self.note_write(key, stored.get(key), result)

    def note_recovery(self) -> None:
        """The survivor's log may lack any write, and any change of members."""
        for key in self.values:
            self.values[key] |= self.ever_held[key]
        self.note_lone_voter()

    def note_lone_voter(self) -> None:
        self.members = {node: set(MEMBERSHIPS) for node in self.members}

    def note_removal(self, number: str) -> None:
        """An edit of the topology has removed this phone, and with it its forward."""
        self.values[number] = {None}
        self.acknowledged.pop(number, None)

    def note_member(self, node: str, result: Result) -> None:
        if result.code == 0:
            self.members[node] = {result.json()["member"]}
        elif is_in_doubt(result) or (result.code == NOT_REACHED and "did not become" in result.said):
            self.members[node] = set(MEMBERSHIPS)

    def note_disk_loss(self, process: str) -> None:
        if process in self.cluster.site.pgs:
            self.only_copies = len(self.cluster.outbox(process))
        elif process in self.records:
            lost = self.records[process] | self.cluster.records(process)
            self.records[process] = set()
            self.only_copies = len(lost.difference(*self.records.values()))

    # -- Each command. --

    def check_ends_well(self, result: Result) -> None:
        typed = " ".join(result.words)
        need(not result.hung, "hang", f"`{typed}` does not end")

        by_our_signal = result.signalled_s is not None and -result.code in (signal.SIGINT, signal.SIGKILL)
        need(result.code != BUG and (result.code >= 0 or by_our_signal), "crash", f"`{typed}` ends with {result.code}: {result.err}")

        # A step that the command never accepts would test nothing.
        need(result.code not in (USAGE, CONFIGURATION) or "does not apply" in result.said, "bad step", f"`{typed}`: {result.err}")

    def changes_since(self, before: Json) -> set[str]:
        """The processes and cuts that have a new or undone fault, a new pid or another membership."""
        # The next command completes or withdraws the fault that a killed one left half done.
        half_done = {fault["id"] for fault in before["faults"] if "step" in fault}
        listed = [{(fault["id"], fault["target"]) for fault in status["faults"]} for status in (before, self.status)]
        changed = {target for number, target in listed[0] ^ listed[1] if number not in half_done}

        earlier = processes_in(before)
        changed |= {name for name, process in processes_in(self.status).items()
                    if process["pid"] not in (None, earlier[name]["pid"])}

        if has_leader(before) and has_leader(self.status) and not self.scenario_left:
            then, now = members_in(before), members_in(self.status)
            changed |= {node for node in now if now[node] != then[node] and len(self.members[node]) == 1}
        return changed

    def check_command(self, result: Result) -> None:
        """Also observes the cluster after the command."""
        self.check_ends_well(result)
        before = self.status
        self.observe_after_command()

        typed = " ".join(result.words).removesuffix(" --yes")  # only one of two builds may get it
        if before.get("healthy") and not before["faults"] and result.words[0] not in KEYS:
            # Whether a node "leads already" depends on the last election.
            succeeds = result.code == 0 or (result.code == EXISTS and "already" in result.err)
            self.note_outcome(f"`{typed}` succeeds on a healthy cluster", succeeds, f"exit {result.code}: {result.err}")
        if result.code <= 0:
            return

        need(result.err.strip(), "silent failure", f"`{typed}` exits with {result.code}, and gives no reason")
        if before and self.status:
            # Advice may name a process without saying what became of it.
            told = re.sub(r"(?m)^next:.*", "", result.said)
            unsaid = sorted(name for name in self.changes_since(before) if name not in told)
            need(not unsaid, "unsaid change",
                 f"`{typed}` exits with {result.code}, and does not say that it changed {', '.join(unsaid)}: {result.err}")

    def check_refusal(self, result: Result) -> None:
        """A sequence loses one disk, which leaves a majority unless there are only two voters."""
        sure_voters = sum(possible == {"voter"} for possible in self.members.values())
        sure_voters -= self.scenario_left  # a killed scenario may have removed one
        need(sure_voters <= 2, "needless refusal", f"`{' '.join(result.words)}`: {result.err}")

    # -- A mended cluster. --

    def check_healthy(self, waited: Result) -> None:
        need(waited.code == 0, "not healthy", self.status.get("why", waited.err))

    def check_no_faults(self, listed: Result) -> None:
        need(listed.json().get("faults") == [], "faults left", listed.said)

    def check_members(self) -> None:
        for node, member in members_in(self.status).items():
            need(member in self.members[node], "wrong members", f"{node} is a {member}, not a {' or '.join(self.members[node])}")

    def stored_in(self, backup_file: str) -> dict[str, str]:
        backup = json.loads((self.cluster.folder / backup_file).read_text())
        return {**backup["settings"], **backup["forwards"]}

    def check_value(self, key: str, found: str | None, name: str) -> None:
        possible = self.values[key]
        need(found in possible, name, f"{key} is {found}, not {' or '.join(sorted(map(str, possible)))}")

    def check_writes(self, backup_file: str) -> None:
        """The backup must be complete."""
        stored = self.stored_in(backup_file)
        for key, value in self.acknowledged.items():
            self.note_outcome(f"{key} is kept", stored.get(key) == value, f"it is {stored.get(key)}, not {value}")

        for key in sorted({*self.values, *FORWARDED}):
            self.check_value(key, stored.get(key), "refused write" if self.values[key] == {None} else "lost write")

    def check_nothing_left(self, backup_file: str) -> None:
        left = sorted({*self.stored_in(backup_file)} - {*self.values})
        need(not left, "leftover", f"nobody typed {', '.join(left)}")

    def check_records(self) -> None:
        """Every controller side gets each record that was seen on a disk that is not lost."""
        held = set().union(*self.records.values())
        until = time.monotonic() + RECORDS_ARRIVE_S

        for side in self.records:
            while (missing := held - self.cluster.records(side)) and time.monotonic() < until:
                time.sleep(0.2)
            need(not missing, "lost record", f"{side} lacks {len(missing)} of {len(held)} records, such as {min(missing, default='')}")

    # -- Verdicts. --

    def check_verdict(self, down: Json, before: Json, outage_s: float) -> None:
        """`before` is the status before `down`, at which no call could be routed for `outage_s`."""
        self.note_verdict("the run", down)

        verdict = json.loads((self.cluster.folder / down["run"] / "verdict.json").read_text())
        failed = {check["id"]: check["observed"] for check in verdict["checks"] if check["verdict"] == "fail"}
        if self.only_copies > 0 and verdict["ledger"]["lost"] <= self.only_copies:
            failed = {check: observed for check, observed in failed.items() if not check.startswith("TCD-")}

        is_mended = bool(before) and not before["faults"] and all(process["state"] == "up" for process in processes_in(before).values())
        if is_mended:
            need(not failed, "mended run fails", str(failed))
            return

        need(set(failed) <= {"LIVE-1"}, "outage fails another check", str(failed))
        need(self.only_copies > 0 or "report a bug" not in json.dumps(down["ending"]), "outage is called a bug", str(failed))
        need(outage_s < OUTAGE_NOTICED_S or down["verdict"] != "pass", "outage passes", f"it lasted {outage_s:.0f} s")
        need(outage_s < OUTAGE_FAILS_S or failed, "long outage does not fail", f"it lasted {outage_s:.0f} s")
