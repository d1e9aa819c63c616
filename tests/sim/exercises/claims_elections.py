"""Judges the lists `elections` and `pre_votes` of an answer: they have one item for each round of requests that a server has sent."""
from case import Case
from record import Ballot, Json, Round

WHY = {"leader": {"leads", "hears_leader", "installing"}, "term": {"later_term"}, "log": {"log_newer", "log_longer"},
       "voted": {"voted_self", "voted_other", "stays_out"}}
CAUSES = {"time_out": {"order"}, "handover": {"handover"}, "timer": {"timer", "lost_leader", "alone"}}


def ballot_of(asked: Round, voter: str) -> Ballot:
    """A request may arrive twice, but a vote is not taken back."""
    ballots = asked.ballots[voter]
    return next((ballot for ballot in ballots if ballot.granted), ballots[-1])


def votes_of(asked: Round) -> set[str]:
    """A grant of a pre-vote does not name its round, so a candidate also counts a late one of the round before."""
    late = asked.arrived & asked.voters if asked.is_pre_vote and asked.end not in (None, "down") else set()
    return {asked.candidate} | late | {voter for voter in asked.ballots if ballot_of(asked, voter).granted}


def reasons_of(asked: Round, voter: str) -> set[str]:
    return {reason for ballot in asked.ballots[voter] for reason in ballot.reasons}


def judge_cause(case: Case, item: Json, asked: Round) -> None:
    cause = item["cause"]
    case.demand("election cause", cause in CAUSES[asked.first_cause], item, asked.first_cause)
    if cause == "lost_leader":
        case.demand("election cause", case.exercise.fields["raft"]["fast_failover"] and (asked.after or asked).has_lost_leader, item)
    if cause == "timer":
        case.demand("election cause", (asked.after or asked).has_waited, item, "that its timer had not run out")
    if cause == "alone":
        case.demand("election cause", asked.voters == {asked.candidate}, item, asked.voters)

    # A leader without a lease hands over by itself.
    handovers = [turn.what for turn in case.record.turns if turn.kind == "handover" and turn.at < asked.at
                 and turn.fields["peer"] == asked.candidate and turn.what in ("order", "again", "leaves", "no_lease")]
    is_unasked = cause in ("timer", "lost_leader") or (cause == "handover" and handovers[-1] == "no_lease")
    case.same("election by", item["by"], "timer" if is_unasked else "step")


def judge_end(case: Case, item: Json, asked: Round) -> None:
    if item["won"] is None:
        case.demand("election won", asked.end is None, item, asked.end)
    else:
        case.same("election won", item["won"], asked.end == "won")

    if item["ended"] == "gave_way" and case.exercise.fields["raft"]["fast_failover"] and asked.end != "won":
        counts = [case.in_order(votes | {asked.candidate}) for votes in asked.when_giving_way]
        case.demand("election counted", item["counted"] in counts, item, counts)
        return

    case.same("election ended", item["ended"], asked.end)
    counted = case.in_order((asked.arrived & asked.voters) | {asked.candidate})
    case.same("election counted", item["counted"], None if asked.end in (None, "down") else counted)


def judge_election(case: Case, item: Json, asked: Round) -> None:
    case.keys("election", item, "term candidate won votes refused silent step by cause ended counted at_us")
    case.same("election candidate", [item["candidate"], item["term"], item["at_us"]], [asked.candidate, asked.term, asked.at[0]])
    case.same("election step", item["step"], case.step_at(asked.at).number)

    votes = votes_of(asked)
    case.same("election votes", item["votes"], case.in_order(votes))
    case.same("election silent", item["silent"], case.in_order(asked.asked - {*asked.ballots} - votes))
    case.same("election refused", [one["node"] for one in item["refused"]], case.in_order({*asked.ballots} - votes))
    for one in item["refused"]:
        reasons = reasons_of(asked, one["node"])
        case.demand("election why", WHY.get(one["why"], set()) & reasons, item, reasons)

    judge_cause(case, item, asked)
    judge_end(case, item, asked)


def judge(case: Case, raft: Json) -> list[tuple[Json, Round]]:
    """Returns each item with its round, in the order of time."""
    pairs: list[tuple[Json, Round]] = []
    for key in ("elections", "pre_votes"):
        rounds = [one for one in case.record.rounds if one.is_pre_vote == (key == "pre_votes")]
        case.same(key, [item["at_us"] for item in raft[key]], [one.at[0] for one in rounds])

        # Servers that stand at one instant may come in any order.
        items = sorted(raft[key], key=lambda item: (item["at_us"], item["candidate"]))
        pairs += zip(items, sorted(rounds, key=lambda one: (one.at[0], one.candidate)))

    for item, asked in pairs:
        judge_election(case, item, asked)
    return sorted(pairs, key=lambda pair: pair[1].at)
