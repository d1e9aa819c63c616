"""Compares what rehome says of a run with tests/sim/truth/naive.py. Each check yields one text for each false claim."""
import re

from naive import RECOVERY, Span, gaps, length, longest

TIME = r"(\d+ ms|\d+\.\d\d s|\d+ min \d\d s)"
CAUSE = r"(?: \((.*?)\))?"
OUT = rf"(?:was|were) out of service(?: for (?:up to )?{TIME}| only during a call|(?=[^.]*still out)){CAUSE}"
STILL = r"(?:; (\d+) (?:was|were) still out at the end)?"

# Every sentence of a summary must be one of these, so a new one fails until it has a check.
SENTENCES = {
    "faults": r"(\d+) faults? of (\d+) kinds?(?:; \d+ more (?:was|were) skipped)?",
    "worst": r"The worst: (.*)",
    "no phone": r"No phone was out of service(?: because of a fault)?",
    "phones": rf"(\d+) (?:phones?|gateways?|phones and gateways) {OUT}(?:; (\d+) kept (?:its|their) call)?{STILL}",
    "no agent": r"No agent was out of service(?: because of a fault)?",
    "agents": rf"(\d+) agents? {OUT}; (\d+|none) (?:was|were) logged out{STILL}",
    "no pause": r"Callers kept reaching agents|No fault kept callers from the agents",
    "pause": rf"For {TIME} no caller reached an agent{CAUSE}(?:; (\d+) such pauses took {TIME} in all)?(; none could at the end)?",
    "disconnected": r"(\d+) callers? (?:was|were) disconnected",
    "cut": r"(\d+) call records? (?:was|were) cut short",
    "split": r"(\d+) call records? (?:was|were) split",
    "numbers": rf"(\d+) dialled numbers? {OUT}{STILL}",
    "homing": rf"Phones that returned to their own server logged (\d+) agents? out(?: for (?:up to )?{TIME})?{STILL}",
    "unexplained": r"No fault explains that (.*)",
    "stalls": rf"Not counted: the machine stalled (?:(\d+) times, for up to|for) {TIME}(?:, so that .*)?",
    "records": r"(?:(\d+) legs? that no surviving PG side saw ha(?:s|ve) no record; )?(?:(\d+) records? (?:was|were) waiting in an outbox at the end; )?"
               r"(?:no other|No) call record is missing or duplicated",
    "only fault": r"((?:The .* of |The (?:\w+ )?network between )?\w[\w,]* (?:was|were|lost|got|and) .*)",
}

# Only a run by hand has these.
BY_HAND = {
    "trimmed": r"The verdict covers the run since \S+|The detail before \S+ was judged and then trimmed, so the figures begin there",
    "no fault": r"No fault began since",
    "wiped": r"\w+ came back with an empty disk",
    "no call": r"No call was routed to an agent after the first fault",
    "by design": r"An outage lasted by design: .*",
    "wrong records": r"(\d+|Some) call records? (?:is|are) missing, duplicated or wrong(?: \(TCD-\d\))?",
}

PHONES, GATEWAYS, AGENTS = 60, 4, 20  # of the topology `small`

SAMPLING = 0.15  # how much a failed probe can add to an outage that it meets at its edge
LULL = 1.3  # the longest time between two customers, and the set-up of a call
QUEUE = 4.0  # the longest wait for one of the agents when all are busy


def seconds(text):
    if text is None:
        return 0
    numbers = [float(word) for word in text.split()[::2]]
    if "min" in text:
        return numbers[0] * 60 + numbers[1]
    return numbers[0] / 1000 if text.endswith("ms") else numbers[0]


def parse(summary):
    """The groups of each sentence, by its name in SENTENCES, and the sentences that have none."""
    said, unknown = {}, []
    for sentence in summary.rstrip(".").split(". "):
        matches = ((name, re.fullmatch(pattern, sentence)) for name, pattern in (BY_HAND | SENTENCES).items())
        name, match = next(((name, match) for name, match in matches if match), (None, None))
        if name is None or (name == "only fault" and said.keys() - {"trimmed"}):
            unknown.append(sentence)
        else:
            said[name] = match.groups()
    return said, unknown


def within(what, claimed, least, most):
    if not least <= claimed <= most:
        yield f"{what} is given as {claimed:g}, but was between {least:g} and {most:g}"


def same_time(what, text, ms):
    """Texts are cut to hundredths of a second."""
    yield from within(what, seconds(text), ms / 1000 - 0.0101, ms / 1000 + 0.0001)


def check_phone_time(run, claimed, hit):
    least = length(longest(run.certainly_out("phone"))) - SAMPLING
    most = length(longest(run.possibly_out("phone")))

    # Devices that make no probe calls may have been at another node than all that do.
    if hit < PHONES + GATEWAYS or len(run.faults) > 1:
        most = max(most, min(length(longest(run.silent_devices())), longest_fault(run) + RECOVERY))
    yield from within("the longest outage of a phone", claimed, least, most + SAMPLING)


def longest_fault(run):
    """The longest time in which some fault was active."""
    calm = gaps([Span(f.begin, f.end) for f in run.faults], run.begin, run.end)
    return length(longest(gaps(calm, run.begin, run.end)))


def check_agent_time(run, claimed, phones_hit):
    """An agent can be out only while its desktop or a phone fails, or while no call is routed."""
    trouble = [span for span in run.possibly_out("agent") if length(span) > 2 * SAMPLING] + run.unnoticed_by_desktops()
    trouble += run.certainly_out("phone") + [span for span in run.pauses() if length(span) > LULL]
    calm = [span for span in gaps(trouble, run.begin, run.end) if length(span) > LULL]

    least = length(longest(run.certainly_out("agent"))) - SAMPLING
    if phones_hit >= PHONES:  # so the agents' phones were out with the others
        least = max(least, length(run.all_phones_out()) - SAMPLING)
    most = length(longest(gaps(calm, run.begin, run.end))) + LULL
    yield from within("the longest outage of an agent", claimed, least, most)


def check_pause_time(run, claimed):
    pause = length(longest(run.pauses_under_traffic()))
    least = pause - 2 * LULL if pause > QUEUE + LULL else 0
    yield from within("the longest pause of routing", claimed, least, length(longest(run.pauses())) + 0.001)


def check_cause(run, what, cause, claimed, spans):
    """The named fault must have been active when an outage of that length began, or shortly before."""
    if claimed == 0 or cause is None:
        return

    names = set(re.findall(r"\w+", cause))
    named = [f for f in run.faults if f.target in names or "cut off" in cause or "network" in cause]
    fits = [span for span in spans if length(span) >= claimed - SAMPLING]
    if not any(f.begin <= span.end - claimed + LULL and span.begin <= f.end + RECOVERY for f in named for span in fits):
        yield f"'{cause}' is given as the cause of {what}, but no such fault was active then"


def cause_of(said, own):
    """The fault that the summary names for one kind of outage."""
    return own or said.get("worst", said.get("only fault", [None]))[0]


def check_faults(run, said, verdict):
    kinds = len({fault.kind for fault in run.faults})
    count, claimed_kinds = said.get("faults", (1, 1))
    yield from within("the number of faults", int(count), len(run.faults), len(run.faults))
    yield from within("the number of kinds", int(claimed_kinds), kinds, kinds)

    for fault, listed in zip(run.faults, verdict["faults"]):
        at_ms, for_ms = (fault.begin - run.begin) * 1000, (fault.end - fault.begin) * 1000
        yield from within(f"the start of the {fault.kind}", listed["at_ms"], at_ms - 1.01, at_ms + 0.01)
        yield from within(f"the length of the {fault.kind}", listed["for_ms"], for_ms - 1.01, for_ms + 0.01)


def check_slow_link(said, verdict):
    """recount.py checks the amounts in the verdict."""
    words = re.search(r"was slowed \((.*)\)", said.get("only fault", [""])[0])
    if words:
        units = (("amount", 1e3, " ms"), ("jitter_us", 1e3, " ms of jitter"), ("loss_ppm", 1e4, "% loss"), ("rate_kbit", 1, " kbit/s"))
        fault = verdict["faults"][0]
        true = ", ".join(f"{fault[key] / divisor:g}{unit}" for key, divisor, unit in units if fault.get(key))
        if words[1] != true:
            yield f"the slow link is given as '{words[1]}', but was '{true}'"


def check_phones(run, said, verdict):
    hit, time, cause, kept, still = said.get("phones", (0, None, None, 0, 0))
    hit, claimed = int(hit), seconds(time)
    preserved = {leg.number for leg in run.legs if leg.preserved and leg.kind == "phone"}
    failing = [probes for probes in run.probes["phone"].values() if run.failed("phone", probes[-1])]

    yield from same_time("phones_cost_ms in the summary", time, verdict["timings"]["phones_cost_ms"])
    yield from within("devices.out_of_service", verdict["devices"]["out_of_service"], hit, hit)
    yield from within("the number of phones hit", hit, len(run.hit("phone")), PHONES + GATEWAYS)
    yield from within("the number of kept calls", int(kept or 0), 0, len(preserved))
    yield from within("the phones out at the end", int(still or 0), len(failing), len(failing) * PHONES)
    yield from check_phone_time(run, claimed, hit)
    yield from check_cause(run, "the phones' outage", cause_of(said, cause), claimed,
                           run.possibly_out("phone") + run.silent_devices())


def check_agents(run, said, verdict, logouts):
    hit, time, cause, logged_out, still = said.get("agents", (0, None, None, 0, 0))
    hit, claimed = int(hit), seconds(time)
    logged_out = 0 if logged_out == "none" else int(logged_out)
    refused = [probes for probes in run.probes["agent"].values() if any(p.reason == "out_of_service" for p in probes)]
    failing = [probes for probes in run.probes["agent"].values() if run.failed("agent", probes[-1])]

    yield from same_time("agents_cost_ms in the summary", time, verdict["timings"]["agents_cost_ms"])
    homing = verdict["agents"]["logged_out_going_home"]
    yield from within("agents.out_of_service", verdict["agents"]["out_of_service"], max(hit, homing), hit + homing)
    yield from within("agents.logged_out", verdict["agents"]["logged_out"], max(logged_out, homing), logged_out + homing)
    yield from within("the number of agents hit", verdict["agents"]["out_of_service"], len(run.hit("agent")), AGENTS)
    yield from within("the number of agents logged out", verdict["agents"]["logged_out"], len(refused), logouts)
    yield from within("the agents out at the end", int(still or 0), len(failing), len(failing) * AGENTS)
    yield from check_agent_time(run, claimed, verdict["devices"]["out_of_service"])
    yield from check_cause(run, "the agents' outage", cause_of(said, cause), claimed, run.silent_devices())


def check_callers(run, said, verdict):
    time, cause, count, total, never = said.get("pause", (None, None, None, None, None))
    pauses = sorted(map(length, run.pauses()), reverse=True)

    yield from same_time("callers_cost_ms in the summary", time, verdict["timings"]["callers_cost_ms"])
    yield from check_pause_time(run, seconds(time))
    yield from check_cause(run, "the pause", cause_of(said, cause), seconds(time), run.pauses())
    if count is not None:
        yield from within("all pauses together", seconds(total), seconds(time), sum(pauses[:int(count)]) + 0.001)
    if never and not run.hit("phone") + run.hit("agent"):
        yield "no caller is said to get through at the end, but no probe failed"

    if "numbers" in said:
        yield from within("the outage of a number", seconds(said["numbers"][1]), seconds(time), longest_fault(run) + RECOVERY)


def check_calls(run, said, verdict):
    preserved = sum(leg.preserved for leg in run.legs)
    dropped = sum(leg.reason == "dropped_in_setup" for leg in run.legs)
    yield from within("calls.preserved", verdict["calls"]["preserved"], preserved, preserved)
    yield from within("calls.dropped_in_setup", verdict["calls"]["dropped_in_setup"], dropped, dropped)

    if "records" in said:
        ledger = verdict["ledger"]
        yield from within("the legs without a record", int(said["records"][0] or 0), ledger["unseen"], ledger["unseen"])
        yield from within("the waiting records", int(said["records"][1] or 0), ledger["waiting"], ledger["waiting"])
        yield from within("the wrong records", 0, ledger["lost"] + ledger["duplicate"], 0)


def check_losses(said, verdict):
    """recount.py checks these numbers of the verdict."""
    true = {"disconnected": verdict["calls"]["callers_disconnected"]}
    if "records" in said:
        true |= {"cut": verdict["ledger"]["truncated"], "split": verdict["ledger"]["split"]}
    for name, count in true.items():
        yield from within(f"'{name}' in the summary", int(said.get(name, [0])[0]), count, count)


def check_other_causes(run, said, verdict):
    """The longest outages of any cause, and what the summary says of those that are no fault's."""
    timings, hit = verdict["timings"], verdict["devices"]["out_of_service"]
    yield from check_phone_time(run, timings["phones_out_ms"] / 1000, hit)
    yield from check_agent_time(run, timings["agents_out_ms"] / 1000, hit)
    yield from check_pause_time(run, timings["callers_out_ms"] / 1000)

    count, time, _ = said.get("homing", (0, None, 0))
    homing = verdict["agents"]["logged_out_going_home"]
    yield from within("the agents whose phones went home", int(count), homing, homing)
    yield from within("the logout when a phone goes home", seconds(time), 0, LULL)

    for time in re.findall(TIME, said.get("unexplained", [""])[0]):
        yield from within("an outage that no fault is said to explain", seconds(time), 0, LULL)
    if "stalls" in said:
        yield "a stall is named in virtual time"


def of_chaos(run, verdict, logouts):
    """`logouts`: how many agents have a row in the controller's table of logouts, or a logout at a PG."""
    if not run.faults:
        if not verdict["summary"].startswith("No fault was made."):
            yield "no fault was made, but the summary does not say so"
        return

    said, unknown = parse(verdict["summary"])
    for sentence in [*unknown, *said.keys() & BY_HAND.keys()]:
        yield f"nothing checks the sentence '{sentence}'"

    yield from check_faults(run, said, verdict)
    yield from check_slow_link(said, verdict)
    yield from check_phones(run, said, verdict)
    yield from check_agents(run, said, verdict, logouts)
    yield from check_callers(run, said, verdict)
    yield from check_calls(run, said, verdict)
    yield from check_losses(said, verdict)
    yield from check_other_causes(run, said, verdict)


def of_impact(run, loss):
    """One row of `rehome impact --seeds 1`, up to the repair."""
    figures = {key: spread["median"] for key, spread in loss["figures"].items()}
    run.end = min(fault.end for fault in run.faults)
    for users in run.probes.values():
        for number, probes in users.items():
            users[number] = [probe._replace(answered=min(probe.answered, run.end)) for probe in probes if probe.sent < run.end]

    for kind, count in (("phone", PHONES), ("agent", AGENTS)):
        stranded = [probes for probes in run.probes[kind].values() if run.failed(kind, probes[-1])]
        yield from within(f"{kind}s_hit", figures[f"{kind}s_hit"], len(run.hit(kind)), count)
        yield from within(f"{kind}s_stranded", figures[f"{kind}s_stranded"], len(stranded), count if stranded else agents_may_wait(kind, figures))
    if not run.hit("phone"):
        yield from within("phones_hit", figures["phones_hit"], 0, 0)

    if figures["phones_stranded"] == 0:
        yield from check_phone_time(run, figures["phones_max_ms"] / 1000, PHONES + GATEWAYS)
    if figures["agents_stranded"] == 0:
        yield from check_agent_time(run, figures["agents_max_ms"] / 1000, figures["phones_hit"])

    yield from check_card(run, loss, figures)

    last_pause = run.pauses()[-1]
    if figures["routing_gap_ms"] is None:
        yield from within("the time since the last routed call", length(last_pause), LULL, float("inf"))
    else:
        yield from check_pause_time(run, figures["routing_gap_ms"] / 1000)
        yield from within("the time since the last routed call", length(last_pause), 0, QUEUE + LULL)


def agents_may_wait(kind, figures):
    """A desktop does not show that its PG side has lost control, but the end of routing does."""
    return AGENTS if kind == "agent" and figures["routing_gap_ms"] is None else 0


# The sentences of a card that have a figure, and the keys of their numbers.
CARD_SENTENCES = (
    (r"pauses routing for ([\d.]+ m?s)", ["routing_gap_ms"]),
    (r"No new call reaches an agent for ([\d.]+ m?s)", ["routing_gap_ms"]),
    (r"dialled numbers reach no agent for up to ([\d.]+ m?s)", ["numbers_max_ms"]),
    (r"(\d+) phones cannot call for up to ([\d.]+ m?s)", ["phones_hit", "phones_max_ms"]),
    (r"(\d+) phones and (\d+) gateways have no CallManager until", ["phones_stranded", "gateways_stranded"]),
    (r"leaves (\d+) phones out of service", ["phones_stranded"]),
    (r"(\d+) agents cannot work for up to ([\d.]+ m?s); half of them are back within ([\d.]+ m?s)",
     ["agents_hit", "agents_max_ms", "agents_p50_ms"]),
    (r"(\d+) agents cannot work until", ["agents_stranded"]),
    (r"momentary logout of (\d+) ", ["agents_logged_out_briefly"]),
    (r"All go on \((\d+)\)", ["calls_go_on"]),
    (r"Undisturbed: (\d+)\. Voice only.*: (\d+)\. Dropped .*: (\d+)", ["calls_go_on", "calls_preserved", "calls_dropped"]),
)


def check_card(run, loss, figures):
    """The card repeats the figures, which are checked above. It rounds times to 0.1 s, and from 10 s on to 1 s."""
    card = " ".join([loss["summary"]] + [part["text"] for part in loss["account"] if part["topic"] != "After the repair"])
    for pattern, keys in CARD_SENTENCES:
        match = re.search(pattern, card)
        for text, key in zip(match.groups() if match else (), keys):
            if key.endswith("_ms"):
                time = figures[key] / 1000
                rounding = 0.051 if time < 10 else 0.51
                yield from within(f"{key} on the card", seconds(text), time - rounding, time + rounding)
            else:
                yield from within(f"{key} on the card", int(text), figures[key], figures[key])

    logouts = sum(map(int, re.findall(r"(?:The PG logs out|momentary logout of) (\d+) ", card)))
    yield from within("the logouts on the card", logouts, figures["agents_logged_out"], figures["agents_logged_out"])

    if "no measurable effect" in card and run.hit("phone") + run.hit("agent"):
        yield "the loss is said to have no effect, but probes failed"
    if ("stops all routing" in card) != (figures["routing_gap_ms"] is None):
        yield "the card and routing_gap_ms disagree on whether routing stops"

    calls = len({leg.call for leg in run.legs if leg.begin <= run.begin < leg.end})
    yield from within("the calls in progress", sum(figures[f"calls_{fate}"] for fate in ("go_on", "preserved", "dropped")), calls, calls)
