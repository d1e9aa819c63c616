"""A GED-188 session that turns each event into a line of text. It follows Cisco's guide, and shares no code with the server."""
import socket
import struct
from collections.abc import Iterator

VERSION, PERIPHERAL, NONE, WAIT_S = 25, 5000, 0xFFFFFFFF, 60
FAILURE, OPEN, HEARTBEAT, SYSTEM_EVENT, CONTROL_FAILURE = 1, 3, 5, 31, 35
DESKTOP_SERVICES, BRIDGE_SERVICES, CALL_EVENTS, AGENT_EVENTS = 0x7, 0x10, 0x1FFFFF, 0x3FF
CLIENT_ID, PASSWORD, INSTRUMENT, ROUTER_KEY = 1, 2, 6, 73

# Each event's name, the layout of its fixed part, and the names of the fields that the layout does not skip.
EVENTS = {
    9: ("DELIVERED", "12xI12xI16xH4x", "call skill cause"),
    10: ("ESTABLISHED", "12xI32xH", "call cause"),
    11: ("HELD", "12xI4xH", "call cause"),
    12: ("RETRIEVED", "12xI4xH", "call cause"),
    13: ("CLEARED", "12xI2xH", "call cause"),
    14: ("CONNECTION_CLEARED", "12xI4xH", "call cause"),
    15: ("ORIGINATED", "12xI28xH", "call cause"),
    16: ("FAILED", "12xI6xH", "call cause"),
    17: ("CONFERENCED", "12xI18xI6xH", "call secondary cause"),
    18: ("TRANSFERRED", "12xI18xI6xH", "call secondary cause"),
    19: ("DIVERTED", "12xI14xH", "call cause"),
    20: ("SERVICE_INITIATED", "12xI26xH", "call cause"),
    21: ("QUEUED", "12xI16xH4xH", "call queued cause"),
    23: ("BEGIN_CALL", "16xH2xI2x", "type call"),
    24: ("END_CALL", "12xI", "call"),
    25: ("DATA_UPDATE", "20xI16x", "call"),
    30: ("AGENT_STATE", "30xHH28x", "state reason"),
    86: ("DEQUEUED", "12xI10xH6x", "call queued"),
    105: ("AGENT_PRE_CALL", "16xI10xI", "skill agent"),
    106: ("AGENT_PRE_CALL_ABORT", "8x", ""),
}
TEXTS = {6: "at", 25: "at", 35: "at", 8: "from", 27: "from", 11: "to", 28: "to", 29: "via", 41: "party", 13: "variable1", 14: "variable2"}
STATES = ["LOGIN", "LOGOUT", "NOT_READY", "AVAILABLE", "TALKING", "WORK_NOT_READY", "WORK_READY", "BUSY_OTHER", "RESERVED", "UNKNOWN", "HOLD"]
WORDS = {
    "state": dict(enumerate(STATES)),
    "type": {2: "PREROUTE_ACD_IN", 6: "OTHER_IN", 9: "OUT", 10: "AGENT_INSIDE", 12: "CONSULT", 15: "CONFERENCE"},
    "cause": {3: "BUSY", 10: "CALL_NOT_ANSWERED", 13: "DEST_NOT_OBTAINABLE", 28: "REDIRECTED", 32: "TRANSFER"},
}
UNSET = {"cause": 0xFFFF, "reason": 0, "skill": NONE, "secondary": NONE}


def field(tag: int, text: str) -> bytes:
    data = text.encode() + b"\0"
    return struct.pack(">HH", tag, len(data)) + data


def floating(data: bytes) -> Iterator[tuple[int, bytes]]:
    while data:
        tag, length = struct.unpack_from(">HH", data)
        yield tag, data[4:4 + length]
        data = data[4 + length:]


class Numbering(list[int]):
    """Counts IDs from 1 as they appear, so that a transcript does not depend on the calls before it."""

    def of(self, value: int) -> int:
        if value not in self:
            self.append(value)
        return self.index(value) + 1


class Session:
    """The desktop of a phone, or a bridge if `phone` is empty."""

    def __init__(self, address: str, phone: str, calls: Numbering, routes: Numbering) -> None:
        host, port = address.rsplit(":", 1)
        self.server = socket.create_connection((host, int(port)), WAIT_S)
        self.stream = self.server.makefile("rb")
        self.phone, self.calls, self.routes = phone, calls, routes
        self.heard: list[str] = []

        services = DESKTOP_SERVICES if phone else BRIDGE_SERVICES
        fixed = struct.pack(">6I16x", VERSION, NONE, PERIPHERAL, services, CALL_EVENTS, AGENT_EVENTS)
        self.ask(OPEN, fixed + field(CLIENT_ID, "transcript") + field(PASSWORD, "") + field(INSTRUMENT, phone))

    def describe(self, kind: int, body: bytes) -> str:
        event, layout, names = EVENTS[kind]
        facts: list[tuple[str, int | str]] = []
        for name, value in zip(names.split(), struct.unpack_from(">" + layout, body), strict=True):
            if value == UNSET.get(name):
                continue
            facts.append((name, self.calls.of(value) if name in ("call", "secondary") else WORDS.get(name, {}).get(value, value)))

        for tag, data in floating(body[struct.calcsize(">" + layout):]):
            if tag == ROUTER_KEY:
                facts.append(("route", self.routes.of(int.from_bytes(data, "big"))))
            elif tag in TEXTS:
                facts.append((TEXTS[tag], data[:-1].decode()))

        facts = sorted(dict.fromkeys(facts), key=lambda fact: (fact[0] != "at", fact[0] != "call"))
        return f"{event:21}" + " ".join(f"{name}={value}" for name, value in facts)

    def read(self) -> int:
        length, kind = struct.unpack(">II", self.stream.read(8))
        body = self.stream.read(length)
        if kind in (FAILURE, CONTROL_FAILURE):
            raise ConnectionError(f"a request got message {kind}: {body.hex()}")
        if kind in EVENTS:
            self.heard.append(self.describe(kind, body))
        return int(kind)

    def ask(self, kind: int, body: bytes) -> None:
        self.server.sendall(struct.pack(">III", 4 + len(body), kind, 1) + body)
        while (got := self.read()) != kind + 1:
            if got not in EVENTS and got != SYSTEM_EVENT:
                self.heard.append(f"message {got}")

    def wait(self, words: str) -> None:
        """Read until a line that is not taken yet has all these words."""
        while not any(set(words.split()) <= set(line.split()) for line in self.heard):
            try:
                self.read()
            except TimeoutError:
                raise SystemExit("\n".join([f"never heard: {words}; only:", *self.heard])) from None

    def take(self) -> list[str]:
        """All that the server has sent by now. It answers in order, so a heartbeat marks the end."""
        self.ask(HEARTBEAT, b"")
        heard, self.heard = self.heard, []
        return heard
