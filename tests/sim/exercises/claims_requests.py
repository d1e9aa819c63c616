"""Judges the list `operations` of an answer by what the servers told their client, and by the committed log."""
from case import Case, Step
from record import Json, Order

NEVER_SENT = ("no_quorum", "not_member", "full")  # the reasons with which a server promises that a write will not happen


def has_write(entry: Json, item: Json) -> bool:
    return any((one["kind"], one["origin"], one["number"], one["value"] or None) == ("forward", item["node"], item["number"], item["value"])
               for one in entry.get("commands", []))


def outcome_of(order: Order) -> str:
    if order.answer is None:
        return "unknown"
    if order.answer["reason"] == "none":
        return "ok"
    return "refused" if order.fields["verb"] == "read" or order.answer["reason"] in NEVER_SENT else "unknown"


def is_stale(case: Case, read: Order) -> bool:
    """Whether it has missed a write that was acknowledged before it began."""
    assert read.answer is not None
    return any(write.fields["verb"] == "forward" and write.fields["number"] == read.fields["number"] and outcome_of(write) == "ok"
               and write.answer and write.answered and write.answered < read.at and write.answer["value"] > read.answer["value"]
               for write in case.record.orders)


def judge_write(case: Case, item: Json, step: Step, order: Order | None) -> None:
    case.same("write value", item["value"], None if step.fields["value"] == "off" else str(step.fields["value"]))
    case.same("write", [item["stale"], item.get("read")], [False, None])
    if item["outcome"] == "ok":
        entry = case.record.committed.get(item["index"], {})
        case.demand("write index", has_write(entry, item) and order and order.answered and entry["committed"] < order.answered, item, entry)
    elif item["outcome"] == "refused" and item["value"] is not None:
        case.demand("write refused", not any(has_write(entry, item) for entry in case.record.committed.values()), item, "its commit")


def judge_read(case: Case, item: Json, step: Step, order: Order | None) -> None:
    case.same("read kind", item["read"], step.fields["read"])
    if item["outcome"] != "ok":
        case.same("read value", [item["value"], item["stale"]], [None, False])
        return

    assert order is not None and order.answer is not None
    case.same("read value", item["value"], order.answer["text"] or None)
    case.same("read value", item["value"], case.record.value_at(item["number"], item["index"]))
    case.same("read stale", item["stale"], is_stale(case, order))


def judge_operation(case: Case, item: Json, step: Step, order: Order | None) -> None:
    case.keys("operation", item, "kind node number read outcome value stale index step")
    case.same("operation", [item["kind"], item["step"]], [step.fields["step"], step.number])
    case.demand("operation node", case.may_be(step.fields["target"], item["node"], step), item, step)
    case.same("operation number", item["number"], order.fields["number"] if order else str(step.fields.get("number", item["number"])))

    if order is None:
        is_down = any(state["role"] == "down" for state in case.states(item["node"], step))
        case.demand("operation outcome", item["outcome"] == "refused" and is_down, item, "no such request")
    else:
        case.same("operation outcome", item["outcome"], outcome_of(order))
    case.same("operation index", item.get("index"), order.answer["value"] if order and order.answer and item["outcome"] == "ok" else None)
    (judge_write if item["kind"] == "write" else judge_read)(case, item, step, order)


def judge(case: Case, raft: Json) -> list[tuple[Json, Order | None]]:
    """Returns each item with its order; a server that is down gets none. A step whose role nobody has makes no request."""
    items, pairs = [*raft["operations"]], []
    for step in (step for step in case.steps if step.fields.get("step") in ("write", "read")):
        verb = "forward" if step.fields["step"] == "write" else "read"
        item = items.pop(0) if items and items[0]["step"] == step.number else None
        order = next(iter(case.orders(step, verb)), None)
        if item is None:
            case.demand("operation", order is None and step.fields["target"] not in case.exercise.servers, f"nothing of step {step.number}")
            continue

        case.demand("operation node", order is None or order.node == item["node"], item, order)
        judge_operation(case, item, step, order)
        pairs.append((item, order))

    case.demand("operations", not items, items, "no such step")
    return pairs
