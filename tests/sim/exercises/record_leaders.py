"""What each leader has done for the other servers, from the messages and orders that it got: handovers, repairs and catch-ups."""
from dataclasses import dataclass, field

from record import Json, Record, Turn, voters_of

SILENCE_US = 152_000  # an election timeout, by a clock that is slow and counts milliseconds
IN_FLIGHT = 2  # node/replica/replica_progress.h


@dataclass
class Follower:
    """As its leader can know it in one term."""
    match: int = 0
    refusals: list[int] = field(default_factory=list)  # the indexes, in the repair that is under way
    begun: Turn | None = None
    resent: list[int] = field(default_factory=list)  # the first index of each message since
    got_snapshot: bool = False
    heard_us: int | None = None
    is_behind: bool = False  # it has returned from a silence, and lacked more than may be in flight


class Leaders:
    def __init__(self, record: Record) -> None:
        self.record = record
        self.followers: dict[tuple[str, int, str], Follower] = {}
        self.told: set[str] = set()  # the leaders that have sent TimeoutNow in their present handover

    def turn(self, fact: Json, kind: str, what: str, **fields: object) -> Turn:
        self.record.turns.append(Turn(fact["moment"], fact["node"], kind, what, fields))
        return self.record.turns[-1]

    def follower(self, fact: Json) -> Follower:
        return self.followers.setdefault((fact["node"], fact["state"]["term"], fact["peer"]), Follower())

    # -- Handovers. --

    def cause_of_handover(self, fact: Json) -> str:
        for order in reversed(self.record.orders):
            is_answered = order.answered is not None and order.answered[0] < fact["at"]
            is_open = order.node == fact["node"] and order.at < fact["moment"] and not is_answered
            if is_open and (order.fields["verb"], order.fields["text"]) == ("transfer", fact["yields_to"]):
                begun = [one for one in self.record.turns if one.kind == "handover" and one.node == order.node and one.at > order.at]
                return "again" if any(one.what == "order" for one in begun) else "order"
            if is_open and (order.fields["verb"], order.fields["text"]) == ("membership", order.node):
                return "leaves"
        return "no_lease"

    def is_promoted(self, fact: Json, name: str) -> bool:
        return name in voters_of(self.record.state(fact["node"], (fact["at"], len(self.record.facts)))["members"])

    def take_state(self, fact: Json) -> None:
        old, new = fact["state"].get("yields_to"), fact["yields_to"]
        if old and old != new and fact["state"]["role"] == "leader":
            message = fact["handles"] or {}
            end = "taken_up" if (message.get("type"), message.get("peer")) == ("ask", old) else "deposed"
            self.turn(fact, "handover", "timed_out" if fact["role"] == "leader" else end, peer=old, term=fact["state"]["term"])
        if new and old != new:
            self.told.discard(fact["node"])
            self.turn(fact, "handover", self.cause_of_handover(fact), peer=new, term=fact["term"])

        old, new = fact["state"].get("promotes"), fact["promotes"]
        if old and old != new and fact["state"]["role"] == "leader" and not self.is_promoted(fact, old):
            self.turn(fact, "change", "given_up", peer=old, to="voter")
        if new and old != new:
            self.turn(fact, "change", "catching_up", peer=new, to="voter")

        for name in {*fact["state"]["members"]} - {*fact["members"]}:
            self.followers.pop((fact["node"], fact["term"], name), None)

    # -- Repairs. --

    def take_send(self, fact: Json) -> None:
        follower = self.follower(fact)
        if fact["type"] == "timeout_now":
            self.turn(fact, "handover", "told", peer=fact["peer"], term=fact["term"]).is_optional = fact["node"] in self.told
            self.told.add(fact["node"])
        elif fact["type"] == "append" and follower.begun:
            follower.resent.append(fact["index"] + 1)
        elif fact["type"] == "snapshot" and follower.begun:
            follower.got_snapshot = True

    def take_receive(self, fact: Json) -> None:
        if fact["type"] != "appended" or fact["term"] != fact["state"]["term"] or fact["peer"] not in fact["state"]["members"]:
            return

        follower = self.follower(fact)
        fact["match"], commit = follower.match, fact["state"]["commit"]
        was_silent = follower.heard_us is None or fact["at"] - follower.heard_us > SILENCE_US
        follower.is_behind |= was_silent and commit - fact["index"] > IN_FLIGHT
        follower.heard_us = fact["at"]

        if fact["rejected"] > follower.match:
            follower.refusals.append(fact["rejected"])
            follower.begun = follower.begun or self.turn(fact, "repair", "begun", peer=fact["peer"], index=fact["rejected"], refusals=1)
        elif fact["rejected"] == 0:
            follower.match = max(follower.match, min(fact["index"], fact["last"]))

        if follower.begun and follower.match >= follower.refusals[0]:
            self.record.turns.remove(follower.begun)
            how = {"index": min(follower.resent)} if follower.resent and not follower.got_snapshot else {}
            what = "by_snapshot" if follower.got_snapshot else "repaired"
            self.turn(fact, "repair", what, peer=fact["peer"], refusals=len(follower.refusals), **how)
            follower.refusals, follower.begun, follower.resent, follower.got_snapshot = [], None, [], False

    def take_handled(self, fact: Json) -> None:
        """The answer may have raised the commit index too."""
        follower = self.followers.get((fact["node"], fact["state"]["term"], fact["handles"]["peer"]))
        if follower and follower.is_behind and follower.match >= fact["state"]["commit"]:
            follower.is_behind = False
            self.record.catch_ups.append((fact["node"], fact["at"]))


def add_turns(record: Record) -> None:
    leaders = Leaders(record)
    for fact in record.facts:
        if fact["what"] == "state":
            leaders.take_state(fact)
        elif fact["what"] in ("send", "receive", "handled") and fact["state"]["role"] == "leader":
            getattr(leaders, f"take_{fact['what']}")(fact)
    record.turns.sort(key=lambda turn: turn.at)
