#!/usr/bin/env python3
"""paused.py: the README's walk on real processes, in which the machine seems to hold up the active PG side, twice.

One pause is shorter than a second, and one so long that it looks like a hang. Neither may become the cost of the crash, or change the
sentences that the README shows. Every bound comes from the run's own events, so a busy machine does not fail the test.
"""
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True

import pages  # noqa: E402
import recount  # noqa: E402
from claims import TIME, parse, same_time, within  # noqa: E402

ROOT = Path(__file__).resolve().parents[3]
PROGRAM = os.environ.get("REHOME", ROOT / "rehome")
PAUSES_S = (0.9, 2.5)
AS_IN_README = (rf"sub1 was killed\. 64 phones and gateways were out of service for up to {TIME}; \d+ kept \w+ call\. "
                rf"20 agents were out of service for up to {TIME}; 20 were logged out\. For {TIME} no caller reached an agent[.;]")


def rehome(*arguments: str, exits: tuple[int, ...] = (0,)) -> str:
    done = subprocess.run([PROGRAM, *arguments, "--quiet"], capture_output=True, text=True, check=False)
    if done.returncode not in exits:
        raise RuntimeError(f"rehome {' '.join(arguments)}: exit {done.returncode}: {done.stderr}")
    return done.stdout


def wait(*conditions: str) -> None:
    for condition in conditions:
        rehome("wait", condition, "--timeout", "120s")


def pause(seconds: float) -> None:
    """Pause pgb, and wait until records arrive again."""
    pid = json.loads(rehome("status", "--json", exits=(0, 1)))["pg"][1]["pid"]
    os.kill(pid, signal.SIGSTOP)
    try:
        time.sleep(seconds)
    finally:
        os.kill(pid, signal.SIGCONT)

    rows = json.loads(rehome("status", "--json", exits=(0, 1)))["icm"][0].get("tcd_rows", 0)
    wait(f"icm.icma.tcd_rows >= {rows + 5}", "agents.logged_in == 20")


def walk() -> None:
    rehome("up", "--topology", "small", "--backend", "local", "--calls-per-second", "5")
    wait("calls.media_flowing >= 4")
    rehome("kill", "sub1")
    wait("devices.by_node.sub2 == 64", "calls.preserved == 0", "agents.logged_in == 20")
    for seconds in PAUSES_S:
        pause(seconds)

    rehome("start", "sub1")
    rehome("down", exits=(0, 1, 3))


def outages(run: recount.Recording, users: str, *returns: str) -> list[range]:
    """For each user, the milliseconds from the crash, or the end of the call that it kept, until it has had each of these events."""
    back = ", ".join(f"(SELECT min(at_us) FROM e WHERE {event} AND device = u.device AND at_us > {run.begin})" for event in returns)
    spans = run.db.execute(f"""SELECT ifnull((SELECT max(end_us) FROM leg WHERE device = u.device AND device LIKE 'SEP%' AND preserved
        AND begin_us < {run.begin}), {run.begin}), max(0, {back}) FROM (SELECT DISTINCT device FROM e WHERE {users}) AS u""")
    return [range((begin - run.begin) // 1000, (end - run.begin) // 1000) for begin, end in spans]


def check_costs(run: recount.Recording, verdict: recount.Json) -> Iterator[str]:
    """Of a run with one crash of the node that serves all phones."""
    logged_in = f"kind = 'agent_state' AND value2 AND at_us > (SELECT min(at_us) FROM e WHERE {recount.PHONE_LOST} AND device = u.device)"
    reopened = ["kind = 'desktop_open'"] if verdict["timings"]["pg_active_ms"] else []
    agents = outages(run, "kind = 'agent_state'", logged_in, *reopened)
    phones = outages(run, "kind = 'registered'", "kind = 'registered'")

    stalled, timings = run.stalled_ms("value"), verdict["timings"]
    for key, spans in (("phones_cost_ms", phones), ("agents_cost_ms", agents)):
        rounding = 2 + verdict["stalls"]["count"]
        yield from within(key, timings[key], max(len(set(span) - stalled) for span in spans) - rounding, max(map(len, spans)) + rounding)

    # While agents are out, callers may also queue because of the crash.
    rings = [0, *run.column(f"""SELECT (min(begin_us) - {run.begin}) / 1000 AS ms FROM leg WHERE agent AND direction = 'in' AND call IN
        (SELECT call FROM e WHERE kind = 'routed') GROUP BY call HAVING ms > 0 ORDER BY 1""")]
    recovered = max(span.stop for span in agents)
    most = max(end - begin for begin, end in zip(rings, rings[1:]) if begin <= recovered)
    yield from within("callers_cost_ms", timings["callers_cost_ms"], 0 if stalled else 1, most + 1)


def check_summary(verdict: recount.Json) -> Iterator[str]:
    said, unknown = parse(verdict["summary"])
    yield from (f"nothing checks the sentence '{sentence}'" for sentence in unknown)

    start = re.match(AS_IN_README, verdict["summary"])
    if start is None or "stalls" not in said:
        yield "the summary is not that of the README, with the stalls after it"
        return

    for users, text in zip(recount.USERS, start.groups()):
        yield from same_time(f"{users}_cost_ms in the summary", text, verdict["timings"][f"{users}_cost_ms"])
    yield from within("the stalls in the summary", int(said["stalls"][0] or 1), verdict["stalls"]["count"], verdict["stalls"]["count"])
    yield from same_time("the longest stall in the summary", said["stalls"][1], verdict["stalls"]["longest_ms"])
    yield from same_time("the longest stall in its line", re.search(TIME, verdict["ending"]["lines"]["stalls"])[1], verdict["stalls"]["longest_ms"])
    yield from within("agents_out_ms, which includes the pause,", verdict["timings"]["agents_out_ms"], 1000, float("inf"))


def main() -> int:
    with tempfile.TemporaryDirectory() as home:
        os.environ["REHOME_HOME"] = home
        try:
            walk()
        finally:
            rehome("down", "--destroy", "--no-report", exits=(0, 69))

        folder = Path(home, "runs/latest")
        verdict, run = json.loads((folder / "verdict.json").read_text()), recount.Recording(str(folder))
        rehome("report", "latest", "--replay", "-o", f"{home}/replay.html")
        false_claims = [*check_summary(verdict), *check_costs(run, verdict), *recount.check(run, verdict),
                        *pages.check_report(run, verdict, (folder / "report.html").read_text()),
                        *pages.check_news(run, pages.news_of(Path(home, "replay.html").read_text()))]

    print(verdict["summary"], *false_claims, sep="\n    FALSE: ")
    return 1 if false_claims else 0


if __name__ == "__main__":
    sys.exit(main())
