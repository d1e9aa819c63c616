"""Judges a whole answer: first the object `raft` by the record, and then each row of the ending by that object and the record.

Each row must tell an item of its step that no other row has told, and each item must be told."""
import re
from dataclasses import dataclass, field

import claims_elections
import claims_facts
import claims_logs
import claims_requests
import claims_steps
from case import NAME, Case, span
from claims_elections import ballot_of, reasons_of, votes_of
from record import Json, Moment, Order, Round, is_majority

TITLES = ["Step by step", "Logs at the end (the term of each entry; a new leader adds one or two empty ones)", "Entries", "Reads"]
GAP = r"\((\d+) more; --json has them\)"
NAMES = rf"{NAME}(?:, {NAME})*"
ELECTION = (rf"(?:term (\d+)|terms (\d+)-(\d+)) ({NAME}) (wins|loses|still stands)( (?:in )?the pre-vote)?( each time)?"
            rf"(?:, as it reaches no majority| with (\d+) of (\d+) votes?: ({NAMES}))(?: \((.*)\))?")
CAUSES = {"timer": "by its timer", "order": "by order", "handover": "as the leader hands over", "alone": "as the only voter",
          "lost_leader": "as its leader's connection has closed"}
ENDS = {"stood_again": "stands again", "follows": "hears of a leader", "later_term": "hears of a later term", "down": "goes down",
        "gave_way": "gives way to another candidate", "late_votes": "wins its earlier election after all"}
REFUSALS = {"I lead": "leads", "I hear a leader": "hears_leader", "my term is later": "later_term",
            "I am installing a snapshot": "installing", "I am a spare, or have lost my log": "stays_out",
            "I voted for myself": "voted_self", "I voted for another node": "voted_other",
            "my log ends in a later term": "log_newer", "my log is longer": "log_longer"}
LATE = rf"({NAME}) answers only during the later step `(.*)`"
HEARTBEAT_US = 30_000


@dataclass
class Row:
    text: str
    details: list[str] = field(default_factory=list)


@dataclass
class Untold:
    """The items of one step."""
    elections: list[tuple[Json, Round]]
    operations: list[tuple[Json, Order | None]]
    facts: list[Json]
    results: list[str]


def lateness(case: Case, name: str, asked: Moment, answered: Moment) -> list[str]:
    later = case.step_at(answered)
    is_late = later is not case.step_at(asked) and answered[0] - asked[0] > HEARTBEAT_US
    return [f"{name} answers only during the later step `{later.text}`"] if is_late else []


# -- Elections. --

def judge_details(case: Case, details: list[str], item: Json, asked: Round, is_brief: bool, is_first: bool) -> None:
    refusing: list[str] = []
    rest = []
    for detail in details:
        found = re.fullmatch(rf"({NAMES}) (says|say) no: (.*)", detail)
        if not found:
            rest.append(detail)
            continue

        names = found[1].split(", ")
        refusing += names
        case.demand("row refusal", (found[2] == "says") == (len(names) == 1) and
                    all(name in asked.ballots and REFUSALS.get(found[3]) in reasons_of(asked, name) for name in names), detail, asked)

    wanted = [f"no answer from {', '.join(item['silent'])}"] if item["silent"] else []
    if not is_brief:
        case.same("row refusals", sorted(refusing), sorted(one["node"] for one in item["refused"]))
        if item["won"] is False and is_majority(votes_of(asked), asked.voters):
            wanted.append("but too few of them reach it" + (f" before it {ENDS[item['ended']]}" if item["ended"] else ""))
        if is_first:
            wanted += [line for name in asked.ballots for line in lateness(case, name, asked.at, ballot_of(asked, name).at)]
    case.same("row details", sorted(line for line in rest if is_first or not re.fullmatch(LATE, line)), sorted(wanted))


def judge_round(case: Case, found: re.Match[str], details: list[str], item: Json, asked: Round, is_first: bool = True) -> None:
    verb, in_pre_vote, _, votes, voters, names, cause = found.groups()[4:]
    outcome = {True: "wins", False: "loses", None: "still stands"}[item["won"]]
    stage = " in the pre-vote" if item["won"] is None else " the pre-vote"
    case.same("row election", [verb, in_pre_vote], [outcome, stage if asked.is_pre_vote else None])

    # Under the step that gave the order, the row need not say so.
    step = case.step_at(asked.at)
    is_own = item["cause"] == "order" and (step.number is None or case.may_be(step.fields.get("target", ""), asked.candidate, step))
    case.demand("row cause", cause == CAUSES[item["cause"]] or (is_own and cause is None), found[0], item["cause"])

    if names is None:
        case.demand("row no majority", not is_majority({asked.candidate, *asked.ballots}, asked.voters), found[0], asked)
    else:
        case.same("row votes", [int(votes), int(voters), names], [len(item["votes"]), len(asked.voters), ", ".join(item["votes"])])
    judge_details(case, details, item, asked, names is None, is_first)


def judge_election(case: Case, found: re.Match[str], details: list[str], untold: Untold) -> None:
    """A row with `each time` stands for the candidate's next rounds too, as far as it is true of them."""
    own = [pair for pair in untold.elections if pair[1].candidate == found[4]]
    case.demand("row election", own and own[0][1].at[0] == untold.elections[0][1].at[0], found[0], untold.elections[:1])
    judge_round(case, found, details, *own[0])

    told = own[:1]
    for item, asked in own[1:] if found[7] else []:
        if asked.term > int(found[3] or found[1]) or not is_alike(item, own[0][0], found[10] is None):
            break
        judge_round(case, found, details, item, asked, is_first=False)
        told.append((item, asked))

    terms = (told[0][1].term, told[-1][1].term)
    case.same("row terms", [int(found[1] or found[2]), int(found[1] or found[3]), bool(found[7])], [*terms, len(told) > 1])
    untold.elections = [pair for pair in untold.elections if not any(pair[1] is one[1] for one in told)]


def is_alike(item: Json, first: Json, is_brief: bool) -> bool:
    return all(item[key] == first[key] for key in ("won", "cause", "silent", "counted") + (() if is_brief else ("votes", "refused")))


# -- Writes and reads. --

def answer_of(item: Json, order: Order | None) -> str:
    writes = item["kind"] == "write"
    if order is None:
        return "refused, as the server is down"
    if order.answer is None:
        return "no answer, so it may or may not happen" if writes else "no answer"
    if item["outcome"] == "unknown":
        return "not confirmed, so it may or may not happen"
    if item["outcome"] == "refused":
        reasons = {"not_member": "as the server is a spare", "no_quorum": "as it reaches no leader with a majority"}
        return f"refused, {reasons.get(order.answer['reason'], order.answer['reason'])}"
    return f"committed as entry {item['index']}" if writes else f"{item['value'] or 'nothing'}{', which is stale' if item['stale'] else ''}"


def judge_operation(case: Case, row: Row, item: Json, order: Order | None) -> None:
    request = f"{item.get('read')} read of {item['number']}"
    if item["kind"] == "write":
        request = f"write of {item['number']} = {item['value'] or 'off'}"
    case.same(f"row {item['kind']}", row.text, f"{item['node']} {request}: {answer_of(item, order)}")

    late = lateness(case, order.node, order.at, order.answered) if order and order.answered and item["outcome"] == "ok" else []
    case.same("row lateness", row.details, late)


# -- Step by step. --

def repeats(result: str, refusal: Json) -> bool:
    """Whether a step's result only passes on a server's refusal. It then has no row."""
    if refusal["kind"] == "handover":
        return result.startswith(f"left out: {refusal['node']}: ")
    return result == f"refused by {refusal['node']}: {refusal['why']}"


def judge_row(case: Case, row: Row, untold: Untold) -> None:
    found = re.fullmatch(ELECTION, row.text)
    if found:
        judge_election(case, found, row.details, untold)
    elif untold.operations and re.match(rf"{NAME} (write|\w+ read) of", row.text):
        judge_operation(case, row, *untold.operations.pop(0))
    elif untold.facts:
        fact = untold.facts.pop(0)
        case.same("row fact", [row.text, row.details], [f"{fact['node']} {fact['text']}", []])
        if fact["what"] == "refused" and fact["kind"] != "declined":
            untold.results = [text for text in untold.results if not repeats(text, fact)]
            untold.facts = [other for other in untold.facts if (other["node"], other["text"]) != (fact["node"], fact["text"])]
    else:
        case.same("row result", [row.text, *row.details], untold.results)
        untold.results = []


def nest(case: Case, rows: list[Json]) -> list[tuple[str, Row, list[Row]]]:
    """The label and the row of each step, with the rows below it. Details are indented further than those."""
    steps: list[tuple[str, Row, list[Row]]] = []
    for row in rows:
        text, indent = " ".join(row["text"].split()), len(row["text"]) - len(row["text"].lstrip())
        if indent == 0:
            steps.append((row["label"], Row(text), []))
            continue

        case.demand("row", steps and row["label"] == "" and (indent == 2 or steps[-1][2]), row, "no step above it")
        if indent == 2:
            steps[-1][2].append(Row(text))
        else:
            steps[-1][2][-1].details.append(text)
    return steps


def judge_steps(case: Case, rows: list[Json], untold: list[Untold]) -> None:
    told = nest(case, rows)
    for step, its in zip(case.steps, untold):
        items = Untold([*its.elections], [*its.operations], [*its.facts], [*its.results])
        if step.number is None and not (items.elections or items.facts):
            continue

        label, head, below = told.pop(0) if told else ("", Row(""), [])
        case.same("row step", [label, head.text], [step.label, step.text])
        if items == Untold([], [], [], []) and below == [Row("no effect shows before the next step")]:
            continue

        case.demand("outcome", below, f"nothing under step {step.label}, `{step.text}`")
        if items.results and step.fields["step"] in ("break", "cut", "heal") and not items.results[0].startswith("left out"):
            case.same("row result", [below[0].text, *below[0].details], items.results)
            below, items.results = below[1:], []
        for row in below:
            judge_row(case, row, items)
        case.demand("rows", items == Untold([], [], [], []), f"too little under step {step.label}", items)
    case.demand("rows", not told, told, "no such step")


# -- The logs. --

def runs_of(numbers: list[int]) -> list[tuple[int, int]]:
    return [*zip((n for n in numbers if n - 1 not in numbers), (n for n in numbers if n + 1 not in numbers))]


def judge_log(case: Case, row: Json, item: Json) -> None:
    server = case.record.servers[item["node"]]
    found = case.parse("row log", r"\[(?:a snapshot up to entry (\d+)(?:; )?)?((?:\d+(?: of term \d+)?(?:, )?)*)\] (.*)", row["text"])
    runs = [(min(int(count or 1), server.last + 1), int(term)) for count, term in re.findall(r"(?:(\d+) of term )?(\d+)", found[2])]
    terms = [term for count, term in runs for _ in range(count)]
    first = int(found[1] or 0) + 1
    held = [server.log.get(index, {}).get("term") for index in range(first, server.last + 1)]
    case.same("row log", [row["label"], first + len(terms) - 1, terms], [f"{item['node']} {item['state']}", server.last, held])

    case.demand("row log", first - 1 <= max(server.disk["snapshot"], server.covered), row, server.disk)

    rest = f"commit {item['commit']}"
    if item["overwritten"]:
        spans = ", ".join(span(*run).split()[1] for run in runs_of(item["overwritten"]))
        rest += f", {'entry' if len(item['overwritten']) == 1 else 'entries'} {spans} overwritten"
    if max(item["stored"] + 1, first) <= server.last:
        rest += f", {span(max(item['stored'] + 1, first), server.last)} not on disk"
    case.same("row log", found[3], rest)


def judge_entries(case: Case, rows: list[Json], entries: list[Json]) -> None:
    places = {"on_disk": "on disk at", "not_on_disk": "not on disk at", "in_snapshot": "in the snapshot of"}
    for row in rows:
        found = case.parse("row entry", r"(\d+)(?:-(\d+))?", row["label"])
        indexes = range(int(found[1]), int(found[2] or found[1]) + 1)
        told, entries = entries[:len(indexes)], entries[len(indexes):]
        case.demand("row entry", told and len(told) == len(indexes) and [item["index"] for item in told] == [*indexes], row, told)

        for item in told:
            what = item["text"] if len(told) == 1 else item["kind"].replace("write", "writes")
            holders = "".join(f"; {words} {', '.join(item[key])}" for key, words in places.items() if item[key])
            case.same("row entry", row["text"], f"term {item['term']}, {what}{holders}")
    case.demand("row entry", not entries, "nothing of them", entries)


def judge_reads(case: Case, rows: list[Json], operations: list[Json]) -> None:
    """The sum in the ending's summary. With a list `faults`, it also counts the reads of the workload."""
    reads = [item for item in operations if item["kind"] == "read"]
    refused, unanswered = (sum(item["outcome"] == outcome for item in reads) for outcome in ("refused", "unknown"))
    text = f"Reads: {sum(item['stale'] for item in reads)} of {len(reads)} stale, {refused} refused"
    if "faults" not in case.exercise.fields:
        wanted = [f"{text}, {unanswered} unanswered." if unanswered else f"{text}."] if reads else []
        case.same("row reads", [row["text"] for row in rows], wanted)


def judge_object(case: Case, raft: Json) -> list[Untold]:
    """Returns the items of each step."""
    case.keys("raft", raft, "elections pre_votes operations logs entries facts steps complete")
    case.same("complete", raft["complete"], True)
    elections, operations = claims_elections.judge(case, raft), claims_requests.judge(case, raft)
    facts = claims_facts.judge(case, raft)
    claims_steps.judge(case, raft)
    claims_logs.judge(case, raft)

    results = [*zip(raft["steps"], (step for step in case.steps if step.number))]
    return [Untold([pair for pair in elections if step.has(pair[1].at)],
                   [pair for pair in operations if step.number and pair[0]["step"] == step.number],
                   [fact for fact, its in facts if its is step],
                   [item["result"] for item, its in results if its is step and item["result"]])
            for step in case.steps]


def judge_rows(case: Case, raft: Json, parts: list[Json], items: list[Untold]) -> None:
    case.same("titles", [part["title"] for part in parts], TITLES)
    if not any(re.fullmatch(GAP, row["text"]) for row in parts[0]["rows"]):
        judge_steps(case, parts[0]["rows"], items)

    case.same("row logs", len(parts[1]["rows"]), len(raft["logs"]))
    for row, item in zip(parts[1]["rows"], raft["logs"]):
        judge_log(case, row, item)
    judge_entries(case, parts[2]["rows"], raft["entries"])
    judge_reads(case, parts[3]["rows"], raft["operations"])
