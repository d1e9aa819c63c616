"""What happened in one simulation, rebuilt from the file of witness.c: from messages, disks and orders, and from no event.

A time is (microseconds, line of the file), so that no two facts have the same."""
import json
from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]
Moment = tuple[int, int]

FROM_LEADER = ("append", "snapshot", "timeout_now")
ELECTION_TIMEOUT_US = 148_000  # that of an exercise, by a clock that is fast and counts milliseconds
WORKLOAD_IDS = 2 ** 60  # the least; node/process/workload_request.h
TIME_OUT_AT_ONCE = (0, 2)  # proto/time_out.h


@dataclass
class Ballot:
    """One answer to a request for a vote. `reasons` has all that would justify a refusal."""
    at: Moment
    granted: bool
    reasons: set[str]


@dataclass
class Round:
    """A candidate asks all voters once. `cause` is time_out, handover, pre_vote or timer."""
    at: Moment
    candidate: str
    term: int
    is_pre_vote: bool
    cause: str
    voters: set[str]
    after: "Round | None"  # the pre-vote that it has won
    asked: set[str] = field(default_factory=set)
    ballots: dict[str, list[Ballot]] = field(default_factory=dict)
    arrived: set[str] = field(default_factory=set)  # the votes that reached it while it stood
    late: set[str] = field(default_factory=set)  # and those that came during its next pre-vote
    when_giving_way: list[set[str]] = field(default_factory=list)  # its votes whenever it granted another candidate's pre-vote
    end: str | None = None  # in the words of the answer's `ended`
    has_waited: bool = False  # for an election timeout
    has_lost_leader: bool = False  # the connection to the last one that it followed may have closed

    @property
    def first_cause(self) -> str:
        return self.after.cause if self.after else self.cause


@dataclass
class Turn:
    """Something that a server has done, in the words of the answer's list `facts`. `fields` must be in its item, and `extras` may."""
    at: Moment
    node: str
    kind: str
    what: str
    fields: Json
    extras: Json = field(default_factory=dict)
    is_optional: bool = False  # it need not be told


@dataclass
class Order:
    at: Moment
    node: str
    fields: Json
    answer: Json | None = None
    answered: Moment | None = None


@dataclass
class Server:
    name: str
    runs: bool = False
    hangs: bool = False
    was_lost: bool = False  # it has gone down, or a fault has hit its connections
    state: Json = field(default_factory=lambda: {"role": "follower", "term": 0, "commit": 0, "stored": 0, "members": {}, "installs": False})
    states: list[Json] = field(default_factory=list)  # all that it has had; the role is `down` between its lives
    log: dict[int, Json] = field(default_factory=dict)  # also what it has compacted
    last: int = 0
    last_term: int = 0
    disk: Json = field(default_factory=dict)
    overwritten: set[int] = field(default_factory=set)
    covered: int = 0  # by a snapshot that it has loaded or installed
    stands: Round | None = None
    stood: Round | None = None  # its last round of real votes
    leader: str | None = None  # the last that it followed
    quiet_since_us: int = 0
    is_ordered: bool = False  # to stand, which libraft puts off while it writes
    handles: Json | None = None  # the message that libraft is working on
    before: Json = field(default_factory=dict)  # its state when that arrived

    def members_before(self, index: int) -> Json:
        return next((entry["members"] for at, entry in sorted(self.log.items(), reverse=True) if at < index and "members" in entry), {})


def voters_of(members: Json) -> set[str]:
    return {name for name, role in members.items() if role == "voter"}


def is_majority(names: set[str], voters: set[str]) -> bool:
    return 2 * len(names & voters) > len(voters)


def change_between(old: Json, new: Json) -> Json:
    """libraft announces a new member as a spare, and removes one by leaving it out."""
    for name in {*old, *new}:
        if old.get(name) != new.get(name):
            return {"peer": name, "to": {"spare": "announced", None: "spare"}.get(new.get(name), new.get(name))}
    return {}


class Record:
    def __init__(self, text: str) -> None:
        self.servers: dict[str, Server] = {}
        self.rounds: list[Round] = []
        self.turns: list[Turn] = []
        self.orders: list[Order] = []
        self.catch_ups: list[tuple[str, int]] = []  # the leader and the time of those that it must tell
        self.committed: dict[int, Json] = {}
        self.facts: list[Json] = json.loads(f"[{','.join(text.splitlines())}]")
        self.by_kind: dict[str, list[Json]] = defaultdict(list)
        self.now: Moment = (0, 0)

        for line, fact in enumerate(self.facts):
            self.now = fact["moment"] = (fact["at"], line)
            server = self.servers.get(fact["node"]) or self.servers.setdefault(fact["node"], Server(fact["node"]))
            fact["state"], fact["handles"], fact["last"] = server.state, server.handles, server.last
            self.by_kind[fact["what"]].append(fact)
            if fact["what"] not in ("step", "heal", "tamper", "trap"):
                getattr(self, f"take_{fact['what']}")(server, fact)

    def turn(self, server: Server, kind: str, what: str, **fields: Any) -> None:
        self.turns.append(Turn(self.now, server.name, kind, what, fields))

    # -- Lives. --

    def note_state(self, server: Server) -> None:
        server.states.append(server.state | {"at": self.now[0], "moment": self.now, "hangs": server.hangs})

    def take_restore(self, _: Server, fact: Json) -> None:
        """The snapshot with which a recovery begins an era is of an index that no log has had."""
        self.committed.setdefault(fact["index"], {"term": fact["index_term"], "members": fact["members"], "committed": self.now})

    def take_load(self, server: Server, fact: Json) -> None:
        server.runs, server.hangs, server.covered, server.quiet_since_us = True, False, fact["snapshot"], fact["at"]
        server.log = {index: entry for index, entry in self.committed.items() if index <= fact["snapshot"]}
        server.last = fact["first"] - 1
        self.take_append(server, fact)
        server.last = max(server.last, fact["snapshot"])
        server.last_term = server.log.get(server.last, {"term": 0})["term"]

    def undo_last_turn(self, server: Server) -> None:
        """A server whose disk fails to store a term ends at once, and that term has had no effect."""
        earlier = [state for state in server.states if state["at"] < self.now[0]]
        if earlier and earlier[-1]["term"] < server.state["term"]:
            server.state = server.state | {"term": earlier[-1]["term"]}
            for turn in self.turns:
                turn.is_optional |= (turn.node, turn.at[0]) == (server.name, self.now[0])
            if earlier[-1]["role"] == "candidate":
                server.stands = next(one for one in reversed(self.rounds) if one.candidate == server.name)

    def take_down(self, server: Server, _: Json) -> None:
        if not self.by_kind["step"] or self.by_kind["step"][-1]["at"] < self.now[0]:
            self.undo_last_turn(server)

        self.end_round(server, "down")
        server.was_lost, server.stood = True, None
        server.runs, server.hangs, server.is_ordered = False, False, False
        server.state = server.state | {"role": "down", "installs": False}
        self.note_state(server)

    def take_fault(self, server: Server, fact: Json) -> None:
        for name in fact["from"] + fact["to"] + [server.name] * (fact["how"] in ("unplug", "hang")):
            self.servers[name].was_lost = True
        if fact["wipe"]:
            server.log, server.last, server.covered = {}, 0, 0
            server.state = server.state | {"term": 0, "commit": 0}

    def take_hang(self, server: Server, _: Json) -> None:
        server.hangs = True
        self.note_state(server)

    def take_wake(self, server: Server, _: Json) -> None:
        server.hangs = False
        self.note_state(server)

    def take_disk(self, server: Server, fact: Json) -> None:
        server.disk = fact

    def take_state(self, server: Server, fact: Json) -> None:
        old, server.state = server.state, {key: value for key, value in fact.items() if key not in ("state", "handles")}
        self.note_state(server)
        if old["role"] == "leader" and fact["role"] != "leader":
            self.turn(server, "step_down", "later_term" if fact["term"] > old["term"] else "no_majority", term=fact["term"])
            self.turns[-1].extras = {"peer": server.handles["peer"]} if server.handles else {}
        if fact["role"] == "leader" and old["role"] != "leader":
            self.take_victory(server)
        elif fact["role"] == "follower":
            self.end_round(server, "follows" if (server.handles or {}).get("type") in FROM_LEADER else "later_term")
        server.leader = fact["follows"] or server.leader

        if old["installs"] and not fact["installs"]:
            self.turn(server, "snapshot", "installed", index=server.covered)
        for index in range(min(old["commit"], fact["commit"]), fact["commit"] + 1):
            if index in server.log and index not in self.committed:
                entry = self.committed[index] = server.log[index] | {"committed": self.now}
                if "change" in entry:
                    self.turn(server, "change", "committed", index=index, term=entry["term"], **entry["change"])

    # -- Logs. --

    def take_append(self, server: Server, fact: Json) -> None:
        for entry in fact["entries"]:
            if "members" in entry and server.last > 0:
                entry["change"] = change_between(server.members_before(server.last + 1), entry["members"])
            server.last, server.last_term = server.last + 1, entry["term"]
            server.log[server.last] = entry
            if server.state["role"] == "leader" and "change" in entry:
                self.turn(server, "change", "appended", index=server.last, term=entry["term"], **entry["change"])

    def lose(self, server: Server, first: int, to: str) -> None:
        server.overwritten |= {*range(first, server.last + 1)}
        by = {"peer": server.handles["peer"]} if to == "log" and server.handles else {}
        self.turn(server, "loss", to, index=first, entries=server.last - first + 1, **by)
        for index, entry in server.log.items():
            if index >= first and "change" in entry:
                self.turn(server, "change", "overwritten", index=index, term=entry["term"], **entry["change"])

    def take_truncate(self, server: Server, fact: Json) -> None:
        if fact["index"] <= server.last:
            self.lose(server, fact["index"], "log")
            server.log = {index: entry for index, entry in server.log.items() if index < fact["index"]}
            server.last = fact["index"] - 1

    def take_snapshot(self, server: Server, fact: Json) -> None:
        self.turn(server, "snapshot", "taken", index=fact["index"])

    def take_install(self, server: Server, fact: Json) -> None:
        log = {index: entry for index, entry in self.committed.items() if index <= fact["index"]}
        conflicts = [index for index, entry in server.log.items() if index in log and entry["term"] != log[index]["term"]]
        if conflicts:
            self.lose(server, min(conflicts), "snapshot")

        server.log, server.last, server.last_term, server.covered = log, fact["index"], fact["index_term"], fact["index"]

    # -- Elections. --

    def end_round(self, server: Server, end: str) -> None:
        if server.stands:
            server.stands.end, server.stands = end, None

    def begin_round(self, server: Server, term: int, is_pre_vote: bool) -> Round:
        message, trial = server.handles or {}, server.stands
        has_won_trial = bool(trial and trial.is_pre_vote and not is_pre_vote and message.get("type") == "vote")
        cause = "time_out" if server.is_ordered else "timer"
        if has_won_trial:
            cause = "pre_vote"
        elif message.get("type") == "timeout_now":
            cause = "handover"

        self.end_round(server, "won" if has_won_trial else "stood_again")
        voters = voters_of(server.state["members"])
        server.stands = Round(self.now, server.name, term, is_pre_vote, cause, voters, trial if has_won_trial else None)
        server.stands.has_waited = self.now[0] - server.quiet_since_us >= ELECTION_TIMEOUT_US
        server.stands.has_lost_leader = server.leader is not None and self.servers[server.leader].was_lost
        server.stood = server.stood if is_pre_vote else server.stands
        server.is_ordered, server.quiet_since_us = False, self.now[0]
        self.rounds.append(server.stands)
        return server.stands

    def take_victory(self, server: Server) -> None:
        """A sole voter leads without asking. Late votes can win an election while the next pre-vote is under way."""
        won = server.stood
        if won is None or won.term != server.state["term"]:
            won = self.begin_round(server, server.state["term"], False)
        assert is_majority(won.arrived | won.late | {server.name}, won.voters), f"{server.name} leads without a majority"
        self.end_round(server, "late_votes")
        won.end, won.arrived = "won", won.arrived | won.late

    def reasons_to_refuse(self, server: Server, ask: Json) -> set[str]:
        before, voted = server.before, None if ask["pre_vote"] else server.state["voted"]
        was_removed = any(entry["members"].get(server.name, "spare") == "spare" for entry in self.committed.values() if "members" in entry)
        reasons = {"leads": before["role"] == "leader",
                   "hears_leader": before["follows"] is not None,
                   "later_term": before["term"] > ask["term"],
                   "installing": before["installs"],
                   "stays_out": before["members"].get(server.name, "spare") == "spare" or was_removed or before["abstains"],
                   "voted_self": voted == server.name,
                   "voted_other": voted not in (None, server.name, ask["peer"]),
                   "log_newer": server.last_term > ask["index_term"],
                   "log_longer": server.last_term == ask["index_term"] and server.last > ask["index"]}
        return {reason for reason, holds in reasons.items() if holds}

    def take_ask(self, server: Server, ask: Json) -> None:
        stands = server.stands
        if not stands or (stands.term, stands.is_pre_vote) != (ask["term"], ask["pre_vote"]) or ask["peer"] in stands.asked:
            stands = self.begin_round(server, ask["term"], ask["pre_vote"])
        stands.asked.add(ask["peer"])

    def take_vote(self, server: Server, vote: Json) -> None:
        ask = server.handles
        assert ask is not None
        asked_in = next(one for one in reversed(self.rounds)
                        if (one.candidate, one.term, one.is_pre_vote) == (ask["peer"], ask["term"], ask["pre_vote"]))
        if ask["pre_vote"] and vote["granted"] and server.stands and server.stands.is_pre_vote:
            server.stands.when_giving_way.append({*server.stands.arrived})
        asked_in.ballots.setdefault(server.name, []).append(Ballot(self.now, vote["granted"], self.reasons_to_refuse(server, ask)))

    # -- Messages. --

    def take_send(self, server: Server, fact: Json) -> None:
        if fact["type"] == "ask":
            self.take_ask(server, fact)
        elif fact["type"] == "vote":
            self.take_vote(server, fact)
        elif fact["type"] == "snapshot":
            self.turn(server, "snapshot", "sent", peer=fact["peer"], index=fact["index"])

    def take_receive(self, server: Server, fact: Json) -> None:
        server.handles, server.before = fact, server.state
        if fact["type"] == "append" and fact["term"] >= server.state["term"]:
            server.quiet_since_us = fact["at"]
        if fact["type"] == "vote" and fact["granted"] and server.stands:
            asked = server.stands if fact["pre_vote"] else server.stood
            if asked and asked.is_pre_vote == fact["pre_vote"] and server.state["term"] <= fact["term"] <= asked.term:
                (asked.arrived if asked is server.stands else asked.late).add(fact["peer"])

    def take_handled(self, server: Server, _: Json) -> None:
        server.handles = None

    # -- Orders. --

    def take_order(self, server: Server, fact: Json) -> None:
        if fact["id"] < WORKLOAD_IDS:
            self.orders.append(Order(self.now, server.name, fact))

    def take_answer(self, server: Server, fact: Json) -> None:
        order = next((one for one in reversed(self.orders) if (one.node, one.fields["id"]) == (server.name, fact["id"])), None)
        if order is None:
            return
        order.answer, order.answered = fact, self.now

        if order.fields["verb"] == "time_out" and order.fields["value"] in TIME_OUT_AT_ONCE and fact["reason"] == "none":
            caused = [one for one in self.rounds if one.candidate == server.name and one.at > order.at and one.at[0] == fact["at"]]
            if caused:
                caused[-1].cause = "time_out"
            else:
                server.is_ordered = server.state["role"] != "leader" and server.state["members"].get(server.name) == "voter"

    # -- Questions. --

    def states(self, name: str, began: Moment, ended: Moment) -> list[Json]:
        """All states that the server had in that time."""
        states = self.servers[name].states
        before = [state for state in states if state["moment"] < began]
        return before[-1:] + [state for state in states if began <= state["moment"] <= ended]

    def state(self, name: str, at: Moment) -> Json:
        return self.states(name, at, at)[-1]

    def find(self, what: str, began_us: int, ended_us: int, **fields: Any) -> list[Json]:
        return [fact for fact in self.by_kind[what]
                if began_us <= fact["at"] <= ended_us and all(fact.get(key) == value for key, value in fields.items())]

    def heard_by(self, leader: str, at_us: int, within_us: int) -> set[str]:
        """The leader, and those whose answers in its term have reached it in that time."""
        answers = self.find("receive", at_us - within_us, at_us, node=leader, type="appended")
        return {leader} | {fact["peer"] for fact in answers if fact["term"] == fact["state"]["term"]}

    def reached_by(self, name: str, at: Moment) -> set[str]:
        """The servers that run, and that no fault parts from it."""
        faults: list[tuple[str, str, list[str], list[str]]] = []
        for fact in (fact for fact in self.facts[:at[1]] if fact["what"] in ("fault", "heal")):
            fault = (fact["how"], fact["node"], fact["from"], fact["to"])
            if fact["what"] == "fault":
                faults.append(fault)
            elif fault in faults:
                faults.remove(fault)

        def is_up(one: str) -> bool:
            state = self.state(one, at)
            return state["role"] != "down" and not state["hangs"] and ("unplug", one, [], []) not in faults

        return {one for one in self.servers if is_up(one) and is_up(name)
                and not any({one, name} & {*some} and {one, name} & {*others} for _, _, some, others in faults)}

    def committed_members(self, at: Moment) -> Json:
        entries = [entry for _, entry in sorted(self.committed.items()) if "members" in entry and entry["committed"] <= at]
        return dict(entries[-1]["members"]) if entries else {}

    def changing(self, leader: str, at: Moment) -> str | None:
        """The server of the last change that the leader has appended, unless it has committed that."""
        changes = [turn for turn in self.turns if (turn.node, turn.kind, turn.what) == (leader, "change", "appended") and turn.at < at]
        return changes[-1].fields["peer"] if changes and self.state(leader, at)["changing"] else None

    def value_at(self, number: str, index: int) -> str | None:
        """A batch that was sent again is in the log twice, and takes effect once."""
        value, seen = None, set()
        for entry in (self.committed[at] for at in sorted(self.committed) if at <= index):
            commands = [one for one in entry.get("commands", []) if (one["origin"], one["life"], one["batch"]) not in seen]
            seen |= {(one["origin"], one["life"], one["batch"]) for one in commands}
            for command in commands:
                if command["kind"] == "forward" and command["number"] == number:
                    value = command["value"] or None
        return value
