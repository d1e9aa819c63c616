#!/usr/bin/env python3
"""cti.py ADDRESS FOLDER: make each kind of call on the running site of cti.yaml, and write what a bridge and the desktops hear.

1001 and 1002 are agents' phones, 2001 is another phone, and 800 is a route point. REHOME names the command.
Each step waits for its last event before the next one begins, so a transcript does not depend on the machine's speed."""
import os
import struct
import subprocess
import sys
import time
from pathlib import Path

from cti_session import INSTRUMENT, NONE, PERIPHERAL, STATES, WAIT_S, Numbering, Session, field

SET_DATA, SET_STATE, ANSWER, CLEAR, CONFERENCE, CONSULT, HOLD, MAKE, RECONNECT, RETRIEVE, TRANSFER = 26, 38, 42, 46, 48, 50, 54, 56, 60, 62, 64
DIALED, VARIABLE_1, VARIABLE_2, DEVICE, ACTIVE_DEVICE, HELD_DEVICE = 11, 13, 14, 25, 50, 53
AGENTS = "1001", "1002"
BOTH_CALLS = field(ACTIVE_DEVICE, "1001") + field(HELD_DEVICE, "1001")


def rehome(*words: str) -> str:
    return subprocess.check_output([os.environ["REHOME"], *words, "--quiet"], text=True)


class Site:
    def __init__(self, address: str) -> None:
        self.calls, self.routes = Numbering(), Numbering()
        self.sessions = {phone: Session(address, phone, self.calls, self.routes) for phone in ("", *AGENTS)}
        self.lines: dict[str, list[str]] = {}

    def step(self, text: str, last: str) -> None:
        self.sessions[""].wait(last)
        for phone, session in self.sessions.items():
            if heard := session.take():
                self.lines.setdefault(phone, []).extend([text, *("    " + line for line in heard)])

    def ask(self, phone: str, kind: int, layout: str, values: tuple[int, ...], rest: bytes) -> None:
        self.sessions[phone].ask(kind, struct.pack(">I" + layout, PERIPHERAL, *values) + rest)

    def set_state(self, phone: str, state: str) -> None:
        self.ask(phone, SET_STATE, "H11x", (STATES.index(state),), field(INSTRUMENT, phone))

    def reset(self) -> None:
        rehome("wait", "calls.active == 0")
        for phone in AGENTS:
            self.set_state(phone, "NOT_READY")
        for session in self.sessions.values():
            session.take()

        self.calls.clear()
        self.routes.clear()
        self.lines.clear()

    def dial(self, number: str, last: str) -> None:
        rehome("phone", "2001", "dial", number)
        self.step(f"2001 dials {number}.", last)

    def hang_up(self, last: str = "END_CALL call=1") -> None:
        rehome("phone", "2001", "hangup")
        self.step("2001 hangs up.", last)

    def ready(self, phone: str, last: str = "DELIVERED") -> None:
        self.set_state(phone, "AVAILABLE")
        self.step(f"{phone} goes ready.", last)

    def answer(self, phone: str) -> None:
        self.ask(phone, ANSWER, "I2x", (NONE,), field(DEVICE, phone))
        self.step(f"{phone} answers.", f"ESTABLISHED at={phone}")

    def clear(self, phone: str, text: str, last: str) -> None:
        self.ask(phone, CLEAR, "I4x", (self.calls[0],), field(DEVICE, phone))
        self.step(f"{phone} {text}.", last)

    def make(self, number: str, last: str) -> None:
        self.ask("1001", MAKE, "24x", (), field(INSTRUMENT, "1001") + field(DIALED, number))
        self.step(f"1001 dials {number}.", last)

    def consult(self) -> None:
        self.ask("1001", CONSULT, "I24x", (self.calls[0],), field(ACTIVE_DEVICE, "1001") + field(DIALED, "1002") + field(VARIABLE_2, "help"))
        self.step("1001 consults 1002, with variable 2.", "DELIVERED")
        self.answer("1002")

    def in_one_step(self, kind: int, number: str) -> None:
        calls = (self.calls[0], NONE) if kind == TRANSFER else (NONE, self.calls[0])
        self.ask("1001", kind, "II24x", calls, field(ACTIVE_DEVICE, "1001") + field(DIALED, number))

    def given_ringing(self) -> None:
        self.dial("800", "QUEUED")
        self.ready("1001")
        self.lines.clear()

    def given_talking(self) -> None:
        self.given_ringing()
        self.answer("1001")
        self.lines.clear()


def routed(s: Site) -> None:
    """A caller waits at the route point, and is routed to an agent."""
    s.dial("800", "QUEUED")
    s.ready("1001")
    s.answer("1001")
    s.hang_up()


def abandoned(s: Site) -> None:
    """A caller gives up in the queue."""
    s.dial("800", "QUEUED")
    s.hang_up()


def abandoned_ringing(s: Site) -> None:
    """A routed call rings at 1001, and the caller gives up."""
    s.given_ringing()
    s.hang_up()


def aborted(s: Site) -> None:
    """A call is routed to an agent who has logged in while the phone was ringing."""
    s.set_state("1001", "LOGOUT")
    rehome("phone", "1002", "dial", "1001")
    s.step("1002 dials 1001.", "DELIVERED")
    s.set_state("1001", "LOGIN")
    s.dial("800", "QUEUED")
    s.lines.clear()

    s.ready("1001", "AGENT_PRE_CALL")
    s.hang_up("END_CALL call=2")
    rehome("phone", "1002", "hangup")
    s.step("1002 hangs up.", "AGENT_PRE_CALL_ABORT")


def forwarded(s: Site) -> None:
    """The phone 1001 is forwarded to 1002. A routed call rings at 1001 all the same."""
    rehome("forward", "1001", "1002")
    s.dial("800", "QUEUED")
    s.ready("1001")
    s.hang_up()
    rehome("forward", "1001", "off")


def refused(s: Site) -> None:
    """A routed call rings at 1001, which refuses it. The caller waits again, and reaches another agent."""
    s.given_ringing()
    s.clear("1001", "refuses", "state=NOT_READY")
    s.ready("1002")
    s.answer("1002")
    s.hang_up()


def unanswered(s: Site) -> None:
    """A routed call rings at 1001 for ring_timeout. The caller waits again."""
    s.given_ringing()
    s.step("Nobody answers.", "state=NOT_READY")
    s.hang_up()


def direct(s: Site) -> None:
    """A caller dials an agent's own number."""
    s.dial("1001", "DELIVERED")
    s.answer("1001")
    s.clear("1001", "hangs up", "END_CALL")


def outbound(s: Site) -> None:
    """An agent calls a phone that the PG does not monitor."""
    s.make("2001", "ORIGINATED")
    deadline = time.monotonic() + WAIT_S
    while "ringing" not in rehome("calls") and time.monotonic() < deadline:
        pass
    rehome("phone", "2001", "answer")
    s.step("2001 answers.", "ESTABLISHED")
    s.hang_up()


def inside(s: Site) -> None:
    """An agent calls another agent."""
    s.make("1002", "DELIVERED")
    s.answer("1002")
    s.clear("1001", "hangs up", "END_CALL")


def failed(s: Site) -> None:
    """An agent dials a number that nobody has."""
    s.make("999", "END_CALL")


def held(s: Site) -> None:
    """1001 talks in a routed call, and holds it."""
    s.given_talking()
    s.ask("1001", HOLD, "I4x", (s.calls[0],), field(DEVICE, "1001"))
    s.step("1001 holds.", "HELD")
    s.ask("1001", RETRIEVE, "I2x", (s.calls[0],), field(HELD_DEVICE, "1001"))
    s.step("1001 retrieves.", "RETRIEVED")
    s.hang_up()


def consultation(s: Site) -> None:
    """1001 talks in a routed call, consults another agent, and returns to the caller."""
    s.given_talking()
    s.ask("1001", SET_DATA, "2xI16x", (s.calls[0],), field(DEVICE, "1001") + field(VARIABLE_1, "gold"))
    s.step("1001 sets variable 1.", "DATA_UPDATE")
    s.consult()
    s.ask("1001", RECONNECT, "II4x", (s.calls[1], s.calls[0]), BOTH_CALLS)
    s.step("1001 reconnects.", "RETRIEVED")
    s.hang_up()


def transfer(s: Site) -> None:
    """1001 talks in a routed call, and transfers it after a consultation."""
    s.given_talking()
    s.consult()
    s.ask("1001", TRANSFER, "II24x", (s.calls[1], s.calls[0]), BOTH_CALLS)
    s.step("1001 completes the transfer.", "ESTABLISHED at=1002")
    s.hang_up()


def transfer_in_one_step(s: Site) -> None:
    """1001 talks in a routed call, and transfers it without a consultation."""
    s.given_talking()
    s.in_one_step(TRANSFER, "1002")
    s.step("1001 transfers to 1002.", "DELIVERED")
    s.answer("1002")
    s.hang_up()


def conference(s: Site) -> None:
    """1001 talks in a routed call, and adds another agent after a consultation."""
    s.given_talking()
    s.consult()
    s.ask("1001", CONFERENCE, "II24x", (s.calls[0], s.calls[1]), BOTH_CALLS)
    s.step("1001 completes the conference.", "ESTABLISHED at=1002")
    s.clear("1001", "leaves", "CONNECTION_CLEARED")
    s.hang_up()


def conference_in_one_step(s: Site) -> None:
    """1001 talks in a routed call, and adds a party with one request."""
    s.given_talking()
    s.in_one_step(CONFERENCE, "999")
    s.step("1001 adds 999, which nobody has.", "RETRIEVED")
    s.in_one_step(CONFERENCE, "1002")
    s.step("1001 adds 1002.", "DELIVERED")
    s.ask("1002", ANSWER, "I2x", (s.calls[2],), field(DEVICE, "1002"))
    s.step("1002 answers.", "ESTABLISHED at=1002 call=1")
    s.clear("1002", "leaves", "CONNECTION_CLEARED")
    s.hang_up()


KINDS = (routed, abandoned, abandoned_ringing, aborted, forwarded, refused, unanswered, direct, outbound, inside, failed, held,
         consultation, transfer, transfer_in_one_step, conference, conference_in_one_step)


def main(address: str, folder: str) -> None:
    site = Site(address)
    for phone in AGENTS:
        site.set_state(phone, "LOGIN")

    for kind in KINDS:
        print(kind.__name__, flush=True)
        site.reset()
        kind(site)

        lines = [f"# {kind.__doc__}"]
        for phone, heard in sorted(site.lines.items()):
            lines += ["", f"## The desktop of {phone}" if phone else "## A bridge", *heard]
        Path(folder, kind.__name__.replace("_", "-") + ".txt").write_text("\n".join(lines) + "\n", encoding="utf-8")
    site.reset()


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2])
