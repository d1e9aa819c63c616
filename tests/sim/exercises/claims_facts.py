"""Judges the list `facts` of an answer: leaders that step down or hand over, changes of the members, snapshots, repairs and losses.

Most items must match a turn of the record at its very microsecond, and each turn must be told. A refusal must match an order, and its
reason must hold."""
from collections import Counter
from collections.abc import Callable

from case import FOR_EVER, Case, Step, counted, span
from record import ELECTION_TIMEOUT_US, TIME_OUT_AT_ONCE, Json, Order, Record, is_majority, voters_of

TICK_US = 31_000
ROUNDING_US = 1_000  # a node counts milliseconds


def change_text(item: Json) -> str:
    return f"announces {item['peer']}" if item["to"] == "announced" else f"makes {item['peer']} a {item['to']}"


def entry_text(item: Json) -> str:
    return f"entry {item['index']} of term {item['term']}, which {change_text(item)}"


def repair_text(item: Json) -> str:
    return f"has repaired the log of {item['peer']} after {counted(item['refusals'], 'refusal', 'refusals')}"


def loss_text(item: Json) -> str:
    return f"loses {span(item['index'], item['index'] + item['entries'] - 1)} to the leader's {item['what']}"


SENTENCES: dict[str, str | Callable[[Json], str]] = {
    "step_down later_term": "steps down: it has seen term {term}",
    "step_down no_majority": "steps down: it has lost contact with the majority",
    "handover order": "begins to hand over to {peer}, by order",
    "handover again": "begins to hand over to {peer} again, for the same order",
    "handover leaves": "begins to hand over to {peer}, as it is to give up its vote",
    "handover no_lease": "begins to hand over to {peer}, as it has no lease",
    "handover told": "tells {peer} to stand at once",
    "handover taken_up": "ends the handover: {peer} stands",
    "handover timed_out": "gives up the handover: {peer} has not taken over in an election timeout",
    "handover deposed": "gives up the handover to {peer}: it no longer leads",
    "handover refused": "refuses to hand over to {peer}: {why}",
    "change refused": "refuses to make {peer} a {to}: {why}",
    "change catching_up": "waits for {peer} to catch up before it makes it a voter",
    "change given_up": "gives up making {peer} a voter",
    "change appended": lambda item: f"has appended {entry_text(item)}",
    "change committed": lambda item: f"has committed {entry_text(item)}",
    "change overwritten": lambda item: f"undoes {entry_text(item)}: it is overwritten",
    "snapshot taken": "has taken a snapshot of the state at entry {index}, {because}",
    "snapshot sent": "has sent {peer} its snapshot of the state at entry {index}",
    "snapshot installed": "has installed a snapshot of the state at entry {index}",
    "repair begun": "is refused by {peer}, whose log does not match at entry {index}",
    "repair repaired": lambda item: repair_text(item) + (f", going back to entry {item['index']}" if "index" in item else ""),
    "repair by_snapshot": lambda item: f"{repair_text(item)}, with its snapshot",
    "catch_up done": lambda item: (f"has brought {item['peer']} up to date: "
                                   f"{counted(item['entries'], 'entry', 'entries')} in {item['took_us'] // 1000} ms"),
    "loss log": loss_text,
    "loss snapshot": loss_text,
    "declined refused": "{why}"}


def states_at(case: Case, item: Json) -> list[Json]:
    return case.record.states(item["node"], (item["at_us"], 0), (item["at_us"], FOR_EVER))


def answered(case: Case, item: Json, verb: str) -> list[Order]:
    """The orders that the server has answered at the time of the item."""
    return [order for order in case.record.orders
            if (order.node, order.fields["verb"]) == (item["node"], verb) and order.answered and order.answered[0] == item["at_us"]]


# -- Refusals. --

def reasons_against_change(case: Case, item: Json, state: Json) -> dict[str, bool]:
    node, peer, at_us = item["node"], item["peer"], item["at_us"]
    voters, surely_heard = voters_of(state["members"]), case.record.heard_by(node, at_us, ELECTION_TIMEOUT_US)
    has_own_commit = case.record.committed.get(state["commit"], {}).get("term") == state["term"]
    serves = state["role"] == "leader" and has_own_commit and state["commit"] == state["end"]
    return {"no leader is ready": not serves or state["yields_to"] is not None,
            "a change of the members is under way": state["changing"] or state["promotes"] is not None,
            "the leader hears no majority": not is_majority(surely_heard, voters),
            "fewer than two voters would be left": len(voters - {peer}) < 2,
            "raft.voters allows no further voter": len(voters) >= case.exercise.fields["raft"].get("voters", len(case.exercise.servers)),
            "it does not answer the leader": peer not in surely_heard,
            "too few of the remaining voters answer to be a majority":
                not is_majority(surely_heard, voters | {peer} if item["to"] == "voter" else voters - {peer})}


def is_refused_change(case: Case, item: Json) -> bool:
    is_asked = any(order.answer and order.answer["text"] == item["why"]
                   and (order.fields["text"], order.fields["wanted"]) == (item["peer"], item["to"])
                   for order in answered(case, item, "membership"))
    return is_asked and any(reasons_against_change(case, item, state).get(item["why"]) for state in states_at(case, item))


def is_refused_handover(case: Case, item: Json) -> bool:
    is_asked = any(order.fields["text"] == item["peer"] and order.answer and order.answer["reason"] != "none"
                   for order in answered(case, item, "transfer"))
    return is_asked and any(state["term"] == item["term"] and {
        "it does not lead": state["role"] != "leader",
        "it is handing over already": state["yields_to"] is not None,
        "it leads already": item["peer"] == item["node"],
        "only a voter can lead": item["peer"] not in voters_of(state["members"])}.get(item["why"]) for state in states_at(case, item))


def is_declined(case: Case, item: Json) -> bool:
    node, at_us = item["node"], item["at_us"]
    stands = any(one.candidate == node and one.at[0] == at_us and one.cause != "timer" for one in case.record.rounds)
    told = case.record.find("receive", at_us, at_us, node=node, type="timeout_now", peer=item.get("peer")) if not stands else []
    ignores = "ignores the order to stand: "

    def holds(state: Json) -> dict[str, object]:
        writes = state["stored"] < state["end"] or state["installs"]
        follows = all((one["peer"], one["term"]) == (state["follows"], state["term"]) for one in told)
        return {"does not stand: it is still writing to its disk":
                    not stands and "peer" not in item and answered(case, item, "time_out") and writes,
                "takes no snapshot: it has applied nothing new":
                    "peer" not in item and answered(case, item, "snapshot") and state["snapshot"] >= state["applied"],
                ignores + "its disk lacks some of the log": any(writes or one["index"] > state["stored"] for one in told),
                ignores + "it does not follow that leader": not follows,
                ignores + "it has no vote": told and node not in voters_of(state["members"])}

    return any(holds(state).get(item["why"]) for state in states_at(case, item))


def is_caught_up(case: Case, item: Json) -> bool:
    """The time runs from a message of the leader, and the entries are those that the answer to it showed to be missing."""
    began_us = item["at_us"] - item["took_us"] - ROUNDING_US
    received = case.record.find("receive", began_us, item["at_us"], node=item["node"], peer=item["peer"], type="appended")
    answers = [one for one in received if "match" in one]  # those of the leader's term
    asked = case.record.find("send", began_us, began_us + 2 * ROUNDING_US, node=item["node"], peer=item["peer"])
    if not answers or not asked or answers[-1]["at"] != item["at_us"] or answers[-1]["index"] < answers[-1]["state"]["commit"]:
        return False

    committed = [index for index in case.record.committed if index <= answers[0]["state"]["commit"]]
    lacked = {sum(index > has for index in committed) for has in (answers[0]["index"], answers[0]["match"])}
    return item["entries"] in lacked


CHECKS: dict[str, tuple[str, Callable[[Case, Json], bool]]] = {
    "change refused": ("peer to why", is_refused_change), "handover refused": ("peer term why", is_refused_handover),
    "declined refused": ("peer why", is_declined), "catch_up done": ("peer entries took_us", is_caught_up)}


# -- The list. --

def cause_of_snapshot(case: Case, item: Json) -> str:
    """An order counts until the next snapshot of that life, unless there was nothing new to take."""
    record = case.record
    earlier = record.find("load", 0, item["at_us"], node=item["node"]) + record.find("snapshot", 0, item["at_us"] - 1, node=item["node"])
    since_us = max(fact["at"] for fact in earlier)
    orders = [order for order in record.orders if (order.node, order.fields["verb"]) == (item["node"], "snapshot") and order.answered
              and since_us <= order.answered[0] <= item["at_us"] and order.answer and order.answer["reason"] == "none"
              and order.answer["value"] > order.answer["state"]["snapshot"]]
    return "by order" if orders else "as its log has grown"


def judge_sentence(case: Case, item: Json, sort: str) -> None:
    sentence = SENTENCES[sort]
    because = cause_of_snapshot(case, item) if sort == "snapshot taken" else ""
    case.same(f"{sort} text", item["text"], sentence.format(because=because, **item) if isinstance(sentence, str) else sentence(item))

    if sort == "step_down no_majority":
        heard = case.record.heard_by(item["node"], item["at_us"] - 1, ELECTION_TIMEOUT_US - TICK_US)
        case.demand(sort, not is_majority(heard, voters_of(states_at(case, item)[0]["members"])), item, heard)


def sort_of_refusal(order: Order, record: Record) -> str | None:
    """What the answer must say of an order that had no effect. A leader that is busy with a change also says so to whoever began it."""
    if order.answer is None or order.answered is None or order.answer["reason"] == "not_member":
        return None

    verb, is_done = order.fields["verb"], order.answer["reason"] == "none"
    if verb == "transfer" and order.answer["reason"] in ("bad_state", "bad_request"):
        return "handover refused"
    if verb == "membership" and not is_done and not any(order.at < turn.at < order.answered for turn in record.turns):
        is_under_way = order.fields["text"] in (order.answer["state"]["promotes"], record.changing(order.node, order.at))
        return None if is_under_way else "change refused"
    if verb == "time_out" and is_done and order.fields["value"] in TIME_OUT_AT_ONCE:
        stands = any(one.candidate == order.node and order.at < one.at < order.answered for one in record.rounds)
        return None if stands else "declined refused"
    return "declined refused" if verb == "snapshot" and is_done and order.answer["value"] <= order.answer["state"]["snapshot"] else None


def ignored_handovers(record: Record) -> list[Json]:
    """A leader repeats TimeoutNow, so only the first that a server gets in a term must be told."""
    firsts = {(fact["node"], fact["term"]): fact for fact in reversed(record.find("receive", 0, FOR_EVER, type="timeout_now"))}
    obeyed = {(one.candidate, one.at[0]) for one in record.rounds if one.cause == "handover"}
    return [fact for fact in firsts.values() if (fact["node"], fact["at"]) not in obeyed and not fact["state"]["abstains"]]


def judge_silence(case: Case, facts: list[Json]) -> None:
    told = Counter((f"{item['kind']} {item['what']}", item["node"], item["at_us"]) for item in facts)
    due = Counter((sort, order.node, order.answered[0]) for order in case.record.orders
                  if order.answered and (sort := sort_of_refusal(order, case.record)))
    due.update(("declined refused", fact["node"], fact["at"]) for fact in ignored_handovers(case.record))
    due.update(("catch_up done", leader, at_us) for leader, at_us in case.record.catch_ups)
    case.demand("untold fact", not due - told, "nothing of it", [*(due - told)])


def judge(case: Case, raft: Json) -> list[tuple[Json, Step]]:
    """Returns each item with its step."""
    untold, pairs = [*case.record.turns], []
    for item in raft["facts"]:
        sort = f"{item['kind']} {item['what']}"
        case.demand("fact", sort in SENTENCES and item["node"] in case.record.servers, item, "no such kind")
        fields = {key: value for key, value in item.items() if key not in ("step", "at_us", "node", "kind", "what", "text")}

        if sort in CHECKS:
            case.keys(sort, fields, CHECKS[sort][0])
            case.demand(sort, CHECKS[sort][1](case, item), item, states_at(case, item))
            steps = [step for step in case.steps if step.began[0] <= item["at_us"] <= step.ended[0]]
        else:
            alike = [turn for turn in untold if (turn.node, turn.kind, turn.what) == (item["node"], item["kind"], item["what"])]
            turn = next((one for one in alike if one.at[0] == item["at_us"] and fields in (one.fields, one.fields | one.extras)), None)
            case.demand(sort, turn, item, alike or [turn for turn in untold if turn.at[0] == item["at_us"]])
            untold = [other for other in untold if other is not turn]
            steps = [case.step_at(turn.at)] if turn else []

        pairs += [(item, step) for step in steps if step.number == item["step"]][-1:]
        case.demand("fact step", pairs and pairs[-1][0] is item, item, steps)
        judge_sentence(case, item, sort)

    case.same("facts", [item["at_us"] for item in raft["facts"]], sorted(item["at_us"] for item in raft["facts"]))
    judge_silence(case, raft["facts"])
    for turn in untold:
        case.demand(f"untold {turn.kind} {turn.what}", turn.is_optional, "nothing of it", turn)
    return pairs
