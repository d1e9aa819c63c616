"""Raft as "Predict the answer" in docs/exercises.md tells it: each step happens whole, and no timer expires by itself.

A step raises Unpredictable if the guide does not decide it: a timer would choose the leader, or two messages would race."""
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]


class Unpredictable(Exception):
    pass


@dataclass(frozen=True)
class Entry:
    term: int
    value: str | None = None
    members: tuple[frozenset[str], frozenset[str]] | None = None  # the voters and the standbys


@dataclass
class Server:
    name: str
    log: list[Entry]
    term: int = 1
    voted: str | None = None
    leads: bool = False
    follows: str | None = None
    commit: int = 1
    snapshot: int = 1
    runs: bool = True
    is_fresh: bool = False  # it has restarted, and has heard no leader since
    overwritten: set[int] = field(default_factory=set)

    @property
    def members(self) -> tuple[frozenset[str], frozenset[str]]:
        return next(entry.members for entry in reversed(self.log) if entry.members)

    @property
    def log_end(self) -> tuple[int, int]:
        return self.log[-1].term, len(self.log)

    def is_majority(self, names: list[str]) -> bool:
        voters = self.members[0]
        return 2 * len(voters & {*names}) > len(voters)

    def enter(self, term: int) -> None:
        if term > self.term:
            self.term, self.voted, self.leads, self.follows = term, None, False, None

    def value(self) -> str | None:
        return next((entry.value for entry in reversed(self.log[:self.commit]) if entry.value), None)


class Cluster:
    def __init__(self, n: int, pre_vote: bool) -> None:
        names = [f"S{i + 1}" for i in range(n)]
        self.servers = {name: Server(name, [Entry(1, members=(frozenset(names), frozenset()))]) for name in names}
        self.pre_vote = pre_vote
        self.cuts: set[frozenset[str]] = set()
        self.spares: set[str] = set()
        self.step: int | None = None
        self.elections: list[Json] = []
        self.operations: list[Json] = []

    # -- Who reaches whom. --

    def reached_by(self, one: Server) -> list[Server]:
        return [other for other in self.servers.values() if one.runs and other.runs and other.name not in self.spares
                and frozenset({one.name, other.name}) not in self.cuts]

    def has_majority(self, one: Server) -> bool:
        return one.is_majority([other.name for other in self.reached_by(one)])

    def leaders(self) -> list[Server]:
        return sorted((one for one in self.servers.values() if one.leads), key=lambda one: -one.term)

    def true_leader(self) -> Server | None:
        return next((one for one in self.leaders()
                     if one.is_majority([other.name for other in self.reached_by(one) if other.term == one.term])), None)

    def needs_timers(self, near: list[Server]) -> bool:
        return self.true_leader() is None and any(self.has_majority(one) for one in near if one.name not in self.spares)

    # -- Replication. --

    def copy_log(self, leader: Server, to: Server) -> None:
        conflict = next((i for i, (own, other) in enumerate(zip(to.log, leader.log)) if own.term != other.term), None)
        if conflict is not None:
            to.overwritten |= {*range(conflict + 1, len(to.log) + 1)}
        if conflict is not None or len(to.log) < len(leader.log):
            to.log = [*leader.log]

    def replicate(self, leader: Server) -> None:
        reached = self.reached_by(leader)
        for other in reached:
            other.enter(leader.term)
            other.follows, other.is_fresh = leader.name, False
            self.copy_log(leader, other)

        if self.has_majority(leader):
            leader.commit = len(leader.log)
        for other in reached:
            other.commit = max(other.commit, leader.commit)

    def rest(self) -> None:
        """A leader that reaches a later term steps down. Whether it repairs another server first is a race."""
        for leader in self.leaders():
            reached = self.reached_by(leader)
            later = {other.term for other in reached if other.term > leader.term}
            behind = [other for other in reached if other.term <= leader.term and
                      (other.log, other.commit, other.term) != (leader.log, leader.commit, leader.term)]
            if (later or leader is not self.leaders()[0]) and (behind or len(later) > 1):
                raise Unpredictable

        for leader in self.leaders():
            latest = max(other.term for other in self.reached_by(leader))
            leader.enter(latest)
            if leader.leads:
                self.replicate(leader)

    # -- Elections. --

    def hears_leader(self, voter: Server) -> bool:
        return voter.leads or any(leader.name == voter.follows and voter in self.reached_by(leader) for leader in self.leaders())

    def refusal(self, voter: Server, candidate: Server, term: int, is_trial: bool, hands_over: bool) -> str | None:
        if self.hears_leader(voter) and not hands_over:
            return "leader"
        if voter.term > term:
            return "term"

        if not is_trial:
            voter.enter(term)
            if voter.voted not in (None, candidate.name):
                return "voted"
        return "log" if voter.log_end > candidate.log_end else None

    def ballot(self, candidate: Server, is_trial: bool, hands_over: bool = False) -> bool:
        term = candidate.term + 1
        voters = [one for one in self.reached_by(candidate) if one is not candidate and one.name in candidate.members[0]]
        if any(one.term > candidate.term + (0 if is_trial else 1) for one in voters):
            raise Unpredictable  # the candidate gives up at that answer, whenever it comes

        refusals = {one.name: self.refusal(one, candidate, term, is_trial, hands_over) for one in voters}
        votes = sorted([candidate.name, *(name for name, why in refusals.items() if why is None)])
        won = candidate.is_majority(votes)
        if is_trial:
            return won

        candidate.enter(term)
        for name in votes:
            self.servers[name].voted = candidate.name
        self.elections.append({"term": term, "candidate": candidate.name, "won": won, "votes": votes, "step": self.step, "by": "step",
                               "refused": [{"node": name, "why": why} for name, why in refusals.items() if why]})
        return won

    def stand(self, candidate: Server, hands_over: bool = False) -> None:
        candidate.follows = None
        may_stand = hands_over or not self.pre_vote or self.ballot(candidate, True)
        if may_stand and self.ballot(candidate, False, hands_over):
            candidate.leads = True
            candidate.log += [Entry(candidate.term)] * (2 if candidate.commit < len(candidate.log) else 1)
        self.rest()

    # -- The steps. --

    def time_out(self, one: Server) -> None:
        if not one.runs or one.leads or one.name in self.spares or one.members != self.newest_members():
            raise Unpredictable
        self.stand(one)

    def lead(self, one: Server) -> None:
        leader = self.true_leader()
        if leader is None or one not in self.reached_by(leader) or not self.has_majority(one):
            raise Unpredictable
        if one is not leader:
            self.stand(one, hands_over=True)
        if not one.leads:
            raise Unpredictable

    def crash(self, one: Server) -> None:
        if not one.runs:
            raise Unpredictable
        one.runs, one.leads, one.follows = False, False, None

    def cut(self, some: list[str], others: list[str]) -> None:
        self.cuts |= {frozenset({one, other}) for one in some for other in others}

    def start(self, one: Server) -> None:
        one.runs, one.is_fresh, one.commit = True, True, one.snapshot

    def heal(self, only: Server | None) -> None:
        if only is not None and only.runs:
            raise Unpredictable
        if only is None:
            self.cuts.clear()

        for one in self.servers.values():
            if not one.runs and only in (None, one):
                self.start(one)
        self.rest()

    def take_snapshot(self, one: Server) -> None:
        if not one.runs or one.is_fresh or one.name in self.spares:
            raise Unpredictable
        one.snapshot = one.commit

    def leader_for(self, one: Server) -> Server | None:
        if self.needs_timers(self.reached_by(one)):
            raise Unpredictable
        if one.name in self.spares:
            return None
        return next((leader for leader in self.leaders() if leader.name == one.follows and one in self.reached_by(leader)), None)

    def note(self, kind: str, one: Server, succeeds: bool, value: str | None) -> None:
        self.operations.append({"kind": kind, "node": one.name, "step": self.step, "ok": succeeds, "value": value})

    def append(self, one: Server, value: str) -> Server | None:
        """Returns the leader that has taken the write."""
        leader = self.leader_for(one)
        if leader is not None and leader.commit < len(leader.log):
            raise Unpredictable  # it keeps the write back until its last entry is committed
        if leader is not None:
            leader.log.append(Entry(leader.term, value))
        return leader

    def write(self, one: Server, value: str) -> None:
        leader = self.append(one, value)
        self.rest()
        self.note("write", one, leader is not None and leader.commit == len(leader.log), value)

    def write_and_die(self, leader: Server, value: str, deprived: list[str]) -> None:
        """The steps `write`, `drop` and `break`: the entry reaches the others, and is not committed."""
        reached = self.reached_by(leader)
        if leader is not self.true_leader() or not {*deprived} <= {one.name for one in reached if one is not leader}:
            raise Unpredictable

        self.append(leader, value)
        for other in reached:
            if other.name not in deprived:
                self.copy_log(leader, other)
        self.note("write", leader, False, value)
        self.crash(leader)

    def read(self, one: Server, is_local: bool) -> None:
        if one.is_fresh:
            raise Unpredictable
        if is_local:
            succeeds = one.runs and one.name not in self.spares
        else:
            leader = self.leader_for(one)
            succeeds = leader is not None and self.has_majority(leader)
        self.note("read", one, succeeds, one.value() if succeeds else None)

    def newest_members(self) -> tuple[frozenset[str], frozenset[str]]:
        return frozenset(self.servers) - self.spares, frozenset()

    def change(self, one: Server, joins: bool) -> None:
        """A server leaves in two entries, as a standby first. It joins in three."""
        leader = self.true_leader()
        members = [other for other in self.servers.values() if other.name not in self.spares]
        if leader in (None, one) or self.cuts or not all(other.runs for other in [one, *members]):
            raise Unpredictable
        if (one.name in self.spares) != joins or (len(members) <= 3 and not joins):
            raise Unpredictable

        assert leader is not None
        rest, own = leader.members[0] - {one.name}, frozenset({one.name})
        stages = [(rest, frozenset()), (rest, own), (rest | own, frozenset())] if joins else [(rest, own), (rest, frozenset())]
        for voters, standbys in stages:
            self.spares = {*self.servers} - voters - standbys
            leader.log.append(Entry(leader.term, members=(voters, standbys)))
            self.rest()

    # -- The answer. --

    def logs(self) -> list[Json]:
        return [{"node": one.name, "terms": [entry.term for entry in one.log], "overwritten": sorted(one.overwritten),
                 "leads": one.leads, "is_spare": one.runs and one.name in self.spares} for one in self.servers.values()]
