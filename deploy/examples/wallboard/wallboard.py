#!/usr/bin/env python3
"""A wallboard that shows the calls that are up, from a CTI Server (GED-188). See docs/reference/clients.md.

REHOME_CTI has the addresses of the sides, separated by blanks, and CTI_PASSWORD their password, if any."""
import itertools
import os
import socket
import struct
import time
from collections.abc import Iterator
from datetime import datetime, timezone

VERSION = 24
PERIPHERAL = 5000
ALL_EVENTS = 0x10
EVERY_CALL_EVENT = 0xFFFFFFFF
FAILURE_CONF, FAILURE_EVENT, OPEN_REQ, OPEN_CONF, HEARTBEAT_REQ = 1, 2, 3, 4, 5
CALL_DELIVERED, BEGIN_CALL, END_CALL = 9, 23, 24
CALL_ID_AT = {CALL_DELIVERED: 12, BEGIN_CALL: 20, END_CALL: 12}  # the offset of ConnectionCallID
CLIENT_ID, CLIENT_PASSWORD = 1, 2
TICK = 0  # no message of the protocol

HEARTBEAT_S = 5
SILENCE_S = 3 * HEARTBEAT_S
IDLE_TIMEOUT_S = 4 * HEARTBEAT_S
CONNECT_S = 2
RETRY_S = 0.2
TICK_S = 0.5


def send(server: socket.socket, kind: int, body: bytes) -> None:
    server.sendall(struct.pack(">II", len(body), kind) + body)


def text_field(tag: int, text: str) -> bytes:
    data = text.encode() + b"\0"
    return struct.pack(">HH", tag, len(data)) + data


def open_session(server: socket.socket) -> None:
    fixed = struct.pack(">11I", 1, VERSION, IDLE_TIMEOUT_S, PERIPHERAL, ALL_EVENTS, EVERY_CALL_EVENT, 0, 0, 0, 0, 0)
    password = os.environ.get("CTI_PASSWORD", "")
    send(server, OPEN_REQ, fixed + text_field(CLIENT_ID, "wallboard") + text_field(CLIENT_PASSWORD, password))


def messages(server: socket.socket) -> Iterator[tuple[int, bytes]]:
    """Yield each message, and a TICK twice a second. Raises OSError when the side is lost."""
    buffer = b""
    heard = beat = ticked = time.monotonic()
    server.settimeout(TICK_S)
    while time.monotonic() - heard < SILENCE_S:
        try:
            if not (data := server.recv(65536)):
                raise ConnectionError("it hung up")
            buffer, heard = buffer + data, time.monotonic()
        except socket.timeout:
            pass

        while len(buffer) >= 8 and len(buffer) >= (end := 8 + int.from_bytes(buffer[:4], "big")):
            yield int.from_bytes(buffer[4:8], "big"), buffer[8:end]
            buffer = buffer[end:]

        if time.monotonic() - beat >= HEARTBEAT_S:
            beat = time.monotonic()
            send(server, HEARTBEAT_REQ, struct.pack(">I", 2))
        # A silent side may be dead, so the board is drawn only just after it was heard.
        if heard - ticked >= TICK_S:
            ticked = heard
            yield TICK, b""
    raise TimeoutError("three heartbeats got no answer")


def show_calls(address: str) -> None:
    """Keep the board for as long as this side serves. Each session begins with an empty one."""
    host, port = address.rsplit(":", 1)
    calls: set[int] = set()
    with socket.create_connection((host, int(port)), CONNECT_S) as server:
        open_session(server)
        for kind, body in messages(server):
            call = struct.unpack_from(">I", body, CALL_ID_AT[kind])[0] if kind in CALL_ID_AT else 0
            if kind in (FAILURE_CONF, FAILURE_EVENT):
                raise ConnectionError(f"status {int.from_bytes(body[-4:], 'big')}")
            elif kind == OPEN_CONF:
                print(f"connected to {address}", flush=True)
            elif kind == BEGIN_CALL:  # a new session also gets this for each call that is already up
                calls.add(call)
            elif kind == END_CALL:
                calls.discard(call)
            elif kind == TICK:
                now = datetime.now(timezone.utc).isoformat(timespec="milliseconds")
                print(f"board {now} {len(calls)} calls:", *sorted(calls), flush=True)


def main() -> None:
    for address in itertools.cycle(os.environ["REHOME_CTI"].split()):
        try:
            show_calls(address)
        except OSError as error:
            print(f"no service at {address}: {error}", flush=True)
        time.sleep(RETRY_S)
    raise SystemExit("REHOME_CTI is empty: the topology has no cti_server")


if __name__ == "__main__":
    main()
