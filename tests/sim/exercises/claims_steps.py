"""Judges the list `steps` of an answer: the line of each step by the file, and its result by the faults and orders that followed."""
import re
from collections.abc import Callable

from case import END, FOR_EVER, NAME, Case, Step
from exercise_file import Time, in_ms
from record import Json, Order, is_majority, voters_of

Check = Callable[..., object]
NAMES = rf"{NAME}(?:,{NAME})*"
RESULTS: list[tuple[set[str], str, Check]] = []


def result(words: str, pattern: str) -> Callable[[Check], Check]:
    """Registers the check of a sentence under one of these steps, or under any. It gets the groups of the pattern."""
    def register(check: Check) -> Check:
        RESULTS.append(({*words.split()}, pattern, check))
        return check
    return register


def first_states(case: Case, name: str, step: Step) -> list[Json]:
    """A step may wait for a leader before it acts."""
    return case.record.states(name, step.began, step.began if case.exercise.is_timed else step.ended)


def lists_of_members(case: Case, step: Step) -> list[Json]:
    """What the leaders take for the members; without one, what any server does."""
    states = [state for name in case.record.servers for state in first_states(case, name, step)
              if state["role"] != "down" and not state["hangs"]]
    leaders = [state for state in states if state["role"] == "leader"]
    return [state["members"] for state in leaders or states] + [case.record.committed_members(step.began)]


def is_target(case: Case, step: Step, name: str) -> bool:
    return name in case.record.servers and case.may_be(step.fields["target"], name, step)


# -- Faults. --

@result("break", rf"({NAME}) (is down|is down, and has lost its disk|hangs|is unplugged|has a \w+ disk)")
def is_broken(case: Case, step: Step, name: str, state: str) -> object:
    words = {"hang": "hangs", "unplug": "is unplugged", "disk_slow": "has a slow disk", "disk_stall": "has a stalled disk",
             "disk_full": "has a full disk", "disk_error": "has a failing disk"}
    return is_target(case, step, name) and any(
        state == words.get(fault["how"], "is down, and has lost its disk" if fault["wipe"] else "is down")
        for fault in case.find("fault", step, node=name, how=step.fields.get("how", "crash")))


@result("break", rf"left out: ({NAME}|leader|follower) (is down|hangs)")
def is_broken_already(case: Case, step: Step, target: str, state: str) -> object:
    states = case.states(target, step) if target == step.fields["target"] and target in case.record.servers else []
    return any(one["hangs"] if state == "hangs" else one["role"] == "down" for one in states)


@result("break", rf"left out: ({NAME}|leader|follower) holds a log without which no majority has one")
def is_not_wiped(case: Case, step: Step, target: str) -> object:
    return target == step.fields["target"] and step.fields.get("wipe") and not case.find("fault", step)


def cut_text(fault: Json) -> str:
    some, others = ",".join(fault["from"]), ",".join(fault["to"])
    return f"messages from {some} to {others}" if fault["how"] == "one_way" else f"messages between {some} and {others}"


@result("cut", r"(.*) are lost")
def is_cut(case: Case, step: Step, sides: str) -> object:
    return sides in map(cut_text, case.find("fault", step))


@result("flap", r"(.*) were lost for half of that time")
def has_flapped(case: Case, step: Step, sides: str) -> object:
    cuts, heals = ([fact["at"] for fact in case.find(what, step) if cut_text(fact) == sides] for what in ("fault", "heal"))
    return len(heals) == step.fields["count"] and abs(2 * (sum(heals) - sum(cuts[:len(heals)])) / 1000 / step.fields["within"].ms - 1) < 0.1


@result("heal", r"(left out: there is no active fault for '.*'|there is nothing to heal|(?!left out).*)")
def is_healed(case: Case, step: Step, text: str) -> object:
    def text_of(fault: Json) -> str:
        if fault["from"]:
            return f"{cut_text(fault)} are no longer cut"
        if fault["how"].startswith("disk_"):
            return f"{fault['node']} has a {'fast' if fault['how'] == 'disk_slow' else 'sound'} disk again"
        return f"{fault['node']} is back"

    whom = step.fields.get("target", step.fields.get("sides"))
    healed = "; ".join(text_of(fact) for fact in case.find("heal", step))
    are_back = all(case.states(name, step)[-1]["role"] != "down" or case.find("load", step, node=name)
                   for name in re.findall(rf"({NAME}) is back", text))
    return are_back and text == (healed or (f"left out: there is no active fault for '{whom}'" if whom else "there is nothing to heal"))


@result("drop delay duplicate", r"(1 message is|\d+ messages are) (\w+)")
def is_tampered(case: Case, step: Step, count: str, fate: str) -> object:
    return int(count.split()[0]) == len(case.find("tamper", step, fate=fate))


@result("drop delay duplicate", r"left out: no message is in flight for '(.*)'")
def is_untouched(case: Case, step: Step, sides: str) -> object:
    return sides == step.fields["sides"] and not case.find("tamper", step)


def trapped(case: Case, step: Step) -> list[Json]:
    """The messages of the step's kind that any trap has caught since."""
    kinds = {"reads": ("read_",), "leases": ("lease_",), "writes": ("propose", "not_leader")}[step.fields["of"]]
    return [fact for fact in case.record.by_kind["trap"] if fact["moment"] > step.began and fact["message"].startswith(kinds)]


@result("drop delay duplicate", rf"the next (\w+) from ({NAME}) to ({NAME}) is (\w+)")
def is_trapped(case: Case, step: Step, message: str, sender: str, receiver: str, fate: str) -> object:
    word = step.fields["step"]
    caught = [(fact["message"], fact["node"], fact["peer"], fact["kept"]) for fact in trapped(case, step)]
    fates = {"drop": "dropped", "delay": "delayed", "duplicate": "duplicated"}
    return fate == fates[word] and (message, sender, receiver, word != "duplicate") in caught


@result("drop delay duplicate", r"no such message came")
def is_not_trapped(case: Case, step: Step) -> object:
    others = [other for other in case.steps if other is not step and other.fields.get("of") == step.fields["of"]]
    return len(trapped(case, step)) <= len(others)


@result("", r"(?:left out|given up): (?:no process is (leader|follower) at the moment|there is no (leader)(?: at the moment| to ask)?)")
def has_no_role(case: Case, step: Step, role: str | None, leader: str | None) -> object:
    """Without a leader, nobody follows. A server that hangs, or is unplugged, cannot be asked."""
    def has(name: str, wanted: str | None) -> bool:
        return bool(case.record.reached_by(name, step.began)) and all(
            state["role"] == wanted and name in voters_of(state["members"]) for state in first_states(case, name, step))

    return any(not any(has(name, wanted) for name in case.record.servers) for wanted in ("leader", role or leader))


# -- Leaders. --

@result("time_out", rf"({NAME}) leads, and a leader has no election timer")
@result("lead", rf"({NAME}) leads already")
def leads(case: Case, step: Step, name: str) -> object:
    return is_target(case, step, name) and case.record.state(name, step.began)["role"] == "leader"


@result("lead", rf"given up: ({NAME}) does not lead")
def does_not_lead(case: Case, step: Step, name: str) -> object:
    last = case.record.state(name, step.ended)
    has_majority = is_majority(case.record.reached_by(name, step.ended), voters_of(last["members"]))
    return is_target(case, step, name) and (last["role"] != "leader" or not has_majority)


@result("lead", rf"left out: ({NAME}) reaches no majority of the voters")
def reaches_no_majority(case: Case, step: Step, name: str) -> object:
    reached = case.record.reached_by(name, step.began)
    return is_target(case, step, name) and any(not is_majority(reached, voters_of(members)) for members in lists_of_members(case, step))


@result("lead time_out snapshot", rf"left out: ({NAME}) does not run, or does not answer")
@result("recover time_out snapshot", rf"left out: ({NAME}) does not (?:answer|run)")
def is_silent(case: Case, step: Step, name: str) -> object:
    return is_target(case, step, name) and not case.record.reached_by(name, step.began)


@result("time_out", rf"left out: ({NAME}) is a (spare|standby), and only a voter has an election timer")
@result("lead", rf"left out: ({NAME}) is a (spare|standby), and only a voter can lead")
@result("remove", rf"left out: ({NAME}) is a (spare) already")
def has_membership(case: Case, step: Step, name: str, membership: str) -> object:
    return is_target(case, step, name) and any(members.get(name, "spare") == membership for members in lists_of_members(case, step))


@result("time_out snapshot lead write read", rf"the order waits, because ({NAME}) hangs")
def hangs(case: Case, step: Step, name: str) -> object:
    return any(order.node == name and step.has(order.at) and case.record.state(name, order.at)["hangs"] for order in case.record.orders)


@result("time_out snapshot lead", rf"left out: ({NAME}): .* \((\w+)\)(?:: (.*))?")
def has_refused(case: Case, step: Step, name: str, reason: str, detail: str | None) -> object:
    answers = case.find("answer", step, node=name, reason=reason)
    return any(answer["text"] == (detail or answer["text"]) for answer in answers)


# -- The members. --

@result("add", rf"left out: ({NAME}) is a member already; to add a new server, name one that `servers` and `logs` leave out")
def is_member(case: Case, step: Step, name: str) -> object:
    return has_membership(case, step, name, "voter") or has_membership(case, step, name, "standby")


@result("promote", rf"left out: ({NAME}) is not a standby")
def is_no_standby(case: Case, step: Step, name: str) -> object:
    return has_membership(case, step, name, "voter") or has_membership(case, step, name, "spare")


@result("remove", rf"left out: ({NAME}) cannot be removed: fewer than two voters would be left")
def is_needed(case: Case, step: Step, name: str) -> object:
    return is_target(case, step, name) and any(len(voters_of(members) - {name}) < 2 for members in lists_of_members(case, step))


def requests(case: Case, step: Step) -> list[Order]:
    """The requests for the step's change, also those long after the step."""
    wanted = "spare" if step.fields["step"] == "remove" else "voter"
    return [order for order in case.record.orders if order.at >= step.began and order.fields["verb"] == "membership"
            and (order.fields["text"], order.fields["wanted"]) == (step.fields["target"], wanted)]


def is_finished(case: Case, step: Step) -> bool:
    """Whether a leader has confirmed the change before the file asked for it again."""
    again = [other.began for other in case.steps if other.began > step.began and other.fields.get("target") == step.fields["target"]
             and other.fields["step"] in ("add", "remove", "promote")]
    return any(order.answer and order.answer["reason"] == "none" and order.at < min(again, default=END) for order in requests(case, step))


@result("add remove promote", rf"({NAME}) is a (voter|spare|standby)")
def has_changed(case: Case, step: Step, name: str, membership: str) -> object:
    lists = [case.record.committed_members(order.at) for order in requests(case, step)]
    return is_target(case, step, name) and any(members.get(name, "spare") == membership for members in lists)


@result("add remove promote", rf"refused by ({NAME}): (.*)")
def is_refused(case: Case, step: Step, leader: str, why: str) -> object:
    """The leader has given that answer, and has begun nothing. claims_facts.py judges the reason."""
    return any(order.node == leader and order.answer and order.answered and order.answer["text"] == why
               and not any(order.at < turn.at < order.answered for turn in case.record.turns) for order in requests(case, step))


@result("add remove promote", rf"the change of ({NAME}) is not finished: ({NAME}) has not committed it")
def is_open(case: Case, step: Step, name: str, leader: str) -> object:
    leaders = [one for one in case.record.servers if case.record.state(one, step.began)["role"] == "leader"]
    asked = [order.node for order in requests(case, step)] or leaders
    return is_unfinished(case, step, name) and leader in asked


@result("add remove promote",
        rf"the change of ({NAME}) is not committed; it needs a leader that reaches a majority of the old voters, and of the new ones")
def is_unfinished(case: Case, step: Step, name: str) -> object:
    return is_target(case, step, name) and not is_finished(case, step)


@result("add remove promote", rf"given up: ({NAME}) "
        r"(no longer leads|could not hand over|could not bring it up to date|has begun a later change of that server)")
def is_given_up(case: Case, step: Step, leader: str, why: str) -> object:
    states = case.record.states(leader, step.began, END) if leader in case.record.servers else []
    roles = [state["role"] == "leader" for state in states]
    later = [order for order in case.record.orders if order.at >= step.ended and order.fields["text"] == step.fields["target"]]
    return not is_finished(case, step) and {
        "no longer leads": (True, False) in zip(roles, roles[1:]),
        "could not hand over": leader == step.fields["target"] and any(state["yields_to"] for state in states),
        "could not bring it up to date": any(state["promotes"] == step.fields["target"] for state in states),
        "has begun a later change of that server": any(order.node == leader for order in later)}[why]


@result("recover", rf"the cluster starts again from the log of ({NAME})")
def has_recovered(case: Case, step: Step, name: str) -> object:
    """The servers may start after the next step has begun."""
    starts = case.record.find("restore", step.began[0], FOR_EVER, node=name)
    return is_target(case, step, name) and any(voters_of(fact["members"]) == {name} for fact in starts)


@result("recover", r"left out: a majority of the voters still answers")
def has_majority(case: Case, step: Step) -> object:
    running = {name for name in case.record.servers if case.record.reached_by(name, step.began)}
    return any(is_majority(running, voters_of(members)) for members in lists_of_members(case, step))


# -- Waits. --

@result("look_on", r"that time has passed")
def has_passed(case: Case, step: Step) -> object:
    return step.ended[0] - step.began[0] >= 1000 * step.fields["within"].ms


@result("", rf"({NAME}) does not catch up with the leader ({NAME})")
def is_behind(case: Case, step: Step, name: str, leader: str) -> object:
    if name == leader or not {name, leader} <= {*case.record.servers}:
        return False
    own, other = case.record.state(name, step.ended), case.record.state(leader, step.ended)
    return other["role"] == "leader" and (own["term"] != other["term"] or own["applied"] < other["end"])


@result("entries", r"(1 more entry is|\d+ more entries are) committed")
def has_grown(case: Case, step: Step, count: str) -> object:
    """The workload of a list `faults` commits entries too, also between the looks of the step."""
    since_write, in_step = (sum(since < entry["committed"] < step.ended for entry in case.record.committed.values())
                            for since in (case.orders(step, "forward")[0].at, step.began))
    return int(count.split()[0]) in (range(step.fields["count"], in_step + 1) if "faults" in case.exercise.fields else [since_write])


@result("entries", r"given up: the log is not long enough yet")
def has_not_grown(case: Case, step: Step) -> object:
    first = case.orders(step, "forward")[0].at
    return sum(first < entry["committed"] < step.ended for entry in case.record.committed.values()) < step.fields["count"]


@result("faults", r"1 of 1 fault is made")
def has_made_fault(case: Case, step: Step) -> object:
    return len(case.find("fault", step)) == 1


@result("faults", rf"only 0 of 1 faults? could be made: ({NAME}) "
        r"(?:is needed for the quorum|has another fault|would be one fault too many at a time|is not a member that the site can do without)")
def has_skipped_fault(case: Case, step: Step, name: str) -> object:
    return name == case.exercise.fields["faults"][0]["target"] and not case.find("fault", step)


@result("snapshot", rf"({NAME}(?:,{NAME})*) ha(?:s|ve) a snapshot")
def have_snapshots(case: Case, step: Step, names: str) -> object:
    obeyed = [order for order in case.orders(step, "snapshot") if order.answer and order.answer["reason"] == "none"]
    holders = {name for name in case.record.servers if any(state["snapshot"] > 0 for state in case.states(name, step))}
    return {order.node for order in obeyed} <= {*names.split(",")} <= holders


@result("quorum no_quorum accepted refused healthy settled until", r"that is so")
def has_come_true(case: Case, step: Step) -> object:
    is_led = any(state["role"] == "leader" and not state["hangs"] for name in case.record.servers for state in case.states(name, step))
    is_unled = all(any(state["role"] != "leader" or state["hangs"] for state in case.states(name, step)) for name in case.record.servers)
    reasons = {order.answer["reason"] for order in case.orders(step, "forward") if order.answer}
    return {"no_quorum": is_unled, "accepted": "none" in reasons, "refused": reasons - {"none"}}.get(step.fields["step"], is_led)


@result("accepted refused", rf"({NAME})(?:: (\w+)| did not answer)")
def has_answered_otherwise(case: Case, step: Step, name: str, reason: str | None) -> object:
    return any(order.node == name and (order.answer or {}).get("reason") == reason for order in case.orders(step, "forward"))


# -- The list. --

def line_of(fields: Json) -> str:
    line = f"{fields['step']} {fields.get('target', fields.get('sides', ''))}".strip()
    for key in ("how", "one_way", "wipe", "of", "by", "within", "count", "at"):
        if key in fields and (key != "within" or fields["step"] == "look_on"):
            line += f", {key}: {f'{fields[key].ms}ms' if isinstance(fields[key], Time) else str(fields[key]).lower()}"
    return line


def judge_result(case: Case, step: Step, text: str) -> None:
    """A step that fails has the same reason as one that is left out, without those words."""
    forms = [(check, found) for words, pattern, check in RESULTS if not words or step.fields["step"] in words
             for found in (re.fullmatch(pattern, text), re.fullmatch(pattern, f"left out: {text}")) if found]
    case.demand("result", forms, f"`{text}` of step {step.number}, in a form that the test does not know")
    holds = any(check(case, step, *found.groups()) for check, found in forms)
    case.demand(f"result {forms[0][0].__name__}", holds, f"`{text}` of step {step.number}")


def judge(case: Case, raft: Json) -> None:
    steps = [step for step in case.steps if step.number]
    case.same("steps", [item["step"] for item in raft["steps"]], [step.number for step in steps])
    case.same("steps", sorted({item["step"] for item in raft["steps"]}), [*range(1, (steps[-1].number or 0) + 1)])
    for item, step in zip(raft["steps"], steps):
        case.keys("step", item, "step text result")
        case.same("step text", in_ms(str(item["text"])), line_of(step.fields))
        if item["result"] is not None:
            judge_result(case, step, str(item["result"]))
