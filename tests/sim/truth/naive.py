"""What users experienced in one simulation, counted from the log of tests/sim/truth/probe_calls.c.

Nothing here reads an event or shares code with cluster/judge/figures. Probes are samples, so each length comes as a pair of bounds.
All times are in seconds.
"""
from collections import defaultdict, namedtuple

Probe = namedtuple("Probe", "sent answered reason")
Leg = namedtuple("Leg", "call kind number agent incoming begin answer end preserved reason")
Fault = namedtuple("Fault", "kind target begin end")
Span = namedtuple("Span", "begin end")

PROMPT = 0.05  # a later answer had to wait for something
RECOVERY = 4.0  # how long after its end a fault may still keep somebody out of service
BACKLOG = 1.0  # how long after a slow link is repaired a message may wait behind retransmissions
TURN = 0.4  # from one probe of a phone to the next
SERVED = {"phone": "unknown_number", "agent": "none"}
NO_NEWS = {"busy", "full"}

# Under these faults a server that works answers late.
DELAYS = {"slow", "starve_cpu", "disk_slow", "disk_stall"}
# Under these a server falls silent, and its peers notice only after TIMEOUT.
SILENCES = {"hang", "unplug", "power", "partition", "one_way"}
TIMEOUT = 3.0


def length(span):
    return span.end - span.begin


def longest(spans):
    return max(spans, key=length, default=Span(0, 0))


def gaps(spans, begin, end):
    """The parts of begin..end that no span covers."""
    found = []
    for span in sorted(spans):
        if span.begin > begin:
            found.append(Span(begin, min(span.begin, end)))
        begin = max(begin, span.end)
    found.append(Span(begin, end))
    return [gap for gap in found if length(gap) > 0]


class Run:
    def __init__(self, path):
        self.probes = {"phone": defaultdict(list), "agent": defaultdict(list)}
        self.legs = []
        self.faults = []
        with open(path, encoding="ascii") as log:
            for line in log:
                self.read(*line.split())

        self.begin = self.faults[0].begin if self.faults else 0
        answers = [probes[-1].answered for users in self.probes.values() for probes in users.values()]
        self.end = max(answers, default=0)

    def read(self, word, *rest):
        if word == "leg":
            call, kind, number, agent, incoming, begin, answer, end, preserved, reason = rest
            times = (int(time) / 1e6 for time in (begin, answer, end))
            self.legs.append(Leg(call, kind, number, agent != "0", incoming == "1", *times, preserved == "1", reason))
        elif word == "fault":
            self.faults.append(Fault(rest[1], rest[2], int(rest[0]) / 1e6, float("inf")))
        elif word == "heal":
            for index, fault in enumerate(self.faults):
                if fault == (rest[1], rest[2], fault.begin, float("inf")):
                    self.faults[index] = fault._replace(end=int(rest[0]) / 1e6)
                    break
        else:
            self.probes[word][rest[0]].append(Probe(int(rest[1]) / 1e6, int(rest[2]) / 1e6, rest[3]))

    def conversations(self, number):
        return [Span(leg.answer, leg.end) for leg in self.legs if leg.number == number and leg.answer > 0]

    def legs_of(self, number):
        """Each with the time until the phone's next probe."""
        return [Span(leg.begin - TURN, leg.end + TURN) for leg in self.legs if leg.number == number and leg.reason != SERVED["phone"]]

    def is_delayed(self, probe):
        delays = [Span(f.begin, f.end + BACKLOG if f.kind == "slow" else f.end) for f in self.faults if f.kind in DELAYS]
        return any(delay.begin <= probe.answered and probe.sent <= delay.end for delay in delays)

    def failed(self, kind, probe):
        if probe.reason == "timeout":  # also of a probe that the end of the run cut short
            return probe.answered - probe.sent > PROMPT
        if probe.reason != SERVED[kind]:
            return probe.reason not in NO_NEWS
        return probe.answered - probe.sent > PROMPT and not self.is_delayed(probe)

    def failures(self, kind, number):
        """The times from the first to the last of a user's consecutive failed probes."""
        spans = []
        going_on = False
        for probe in self.probes[kind][number]:
            failed = self.failed(kind, probe)

            # A delayed refusal proves only one moment somewhere on its round trip.
            begin, end = (probe.answered, probe.sent) if self.is_delayed(probe) else (probe.sent, probe.answered)

            # A user may have been served for a moment between two faults.
            if failed and going_on and not any(spans[-1].end <= f.begin <= probe.sent for f in self.faults):
                spans[-1] = Span(spans[-1].begin, max(spans[-1].end, end))
            elif failed:
                spans.append(Span(begin, max(begin, end)))
            going_on = failed
        return spans

    def hit(self, kind):
        """The users of whom a probe failed."""
        return [number for number in self.probes[kind] if self.failures(kind, number)]

    def certainly_out(self, kind):
        """The failures of all users, without their conversations."""
        spans = []
        for number in self.probes[kind]:
            talks = self.conversations(number)
            for failure in self.failures(kind, number):
                spans += gaps(talks, *failure)
        return spans

    def all_phones_out(self):
        """The longest time in which the probes of all idle phones failed, without the agents' conversations."""
        served = [gap for number in self.probes["phone"]
                  for gap in gaps(self.failures("phone", number) + self.legs_of(number), self.begin, self.end)]
        failures = [span for number in self.probes["phone"] for span in self.failures("phone", number)]

        # While all phones are in calls, none is idle, and nothing is known.
        common = longest(gap for gap in gaps(served, self.begin, self.end)
                         if any(span.begin <= gap.end and gap.begin <= span.end for span in failures))
        return longest(gap for number in self.probes["agent"] for gap in gaps(self.conversations(number), *common))

    def possibly_out(self, kind):
        """For all users, the times between two proofs of service: a prompt answer, a call, or one that rang out."""
        spans = []
        for number, probes in self.probes[kind].items():
            served = [p for p in probes if p.reason == SERVED[kind] and p.answered - p.sent <= PROMPT]
            proofs = [Span(p.sent, p.answered) for p in served] + self.conversations(number)
            proofs += [Span(leg.begin, leg.end) for leg in self.legs if leg.number == number and leg.reason == "no_answer"]
            spans += gaps(proofs, self.begin, self.end)
        return spans

    def unnoticed_by_desktops(self):
        """The times in which a PG side was silent. A desktop answers its probes itself until it notices."""
        silences = [f for f in self.faults if f.kind in SILENCES and f.target.startswith("pg")]
        return [Span(f.begin, f.begin + TIMEOUT) for f in silences]

    def silent_devices(self):
        """For the gateways and the agents' phones, which make no probe calls, the times without a new call."""
        proofs = defaultdict(list)
        for leg in self.legs:
            if leg.kind == "gateway" or leg.agent:
                proofs[leg.number].append(Span(leg.begin, leg.begin))
        return [gap for spans in proofs.values() for gap in gaps(spans, self.begin, self.end)]

    def customer_calls(self):
        return [leg for leg in self.legs if leg.kind == "gateway"]

    def rings(self):
        """When a customer's call first rang at an agent's phone."""
        calls = {leg.call for leg in self.customer_calls()}
        first = {}
        for leg in sorted(self.legs, key=lambda leg: leg.begin):
            if leg.agent and leg.incoming and leg.call in calls:
                first.setdefault(leg.call, leg.begin)
        return sorted(first.values())

    def pauses(self):
        """The times since the first fault in which no customer's call rang at an agent's phone, until the run was calm."""
        last = max([leg.begin for leg in self.customer_calls()] + [fault.end + RECOVERY for fault in self.faults])
        return gaps([Span(ring, ring) for ring in self.rings()], self.begin, min(last, self.end))

    def pauses_under_traffic(self):
        """Likewise, but only while customers called; a call that was passed on counts, too."""
        rings = [Span(leg.begin, leg.begin) for leg in self.legs if leg.agent and leg.incoming]
        return gaps(rings, self.begin, max(leg.begin for leg in self.customer_calls()))
