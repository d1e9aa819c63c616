#!/usr/bin/env python3
"""by_hand.py [NAME | SEED | FIRST..LAST | 'STEP; STEP']...: break a cluster of real processes as a person would, and compare all that rehome says of it.

At each `look`, the views of the running cluster must come to agree. After `down`, the replay must show what they showed, and summary,
verdict, report and ledger must agree with each other and with the devices' own events. Every bound comes from the run itself, so a
busy machine does not fail the test. A seed fixes the steps, but not their timing. The folder of a walk that fails is kept.
"""
import os
import random
import shutil
import sqlite3
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from datetime import UTC, datetime

sys.dont_write_bytecode = True

import pages  # noqa: E402
import recount  # noqa: E402
import views  # noqa: E402
from claims import parse, same_time, within  # noqa: E402
from recount import Json, Recording  # noqa: E402

# A step is a method of Walk, or else a command. `down` follows the last one at once.
WALKS = {
    "outage": "records; traffic off; kill sub1; look 20; kill sub2; look 0",
    "outages": "records; kill sub1; look; kill sub2; look 0; heal; look 20; kill icma; kill pga; kill pgb; look 0; kill sub1; kill sub2; look 0",
    "quiet": "records; kill pga; kill pgb; look 0; traffic off; heal; look 20; pause 25; kill sub1; look 20",
    "wiped": "records; kill sub1; look; wipe sub1; start sub1; look 20; kill sub2; look",
    "trimmed-loss": "records; lose_records; trim; look 20",
    "trimmed-outage": "records; kill sub1; kill sub2; look 0; trim; look 0",
}
SERVERS = ("pub", "sub1", "sub2", "pga", "pgb", "icma")
PATIENCE_S = 120


def drawn(seed: int) -> str:
    draw = random.Random(seed)
    steps = ["records"] * (draw.random() < 0.8)
    broken: list[str] = []
    for _ in range(draw.randint(2, 6)):
        if len(broken) == 4 or (broken and draw.random() < 0.35):
            steps.append(f"start {broken.pop(draw.randrange(len(broken)))}")
        else:
            target = draw.choice([name for name in (*SERVERS, "sub1", "sub2") if name not in broken])
            services = ["--service callmanager", "--service ctimanager"] if "sub" in target else []
            steps.append(f"kill {target} {draw.choice(['--how crash', '--how crash', '--how stop', '--how hang', *services])}")
            broken.append(target)
        steps.append(draw.choice(["look", "pause 4; look", f"pause {draw.uniform(0, 2):.1f}"]))

    return "; ".join([*steps, draw.choice(["pause 0", "heal", "heal; look 20", "traffic off; look"])])


def until(what: str, holds: Callable[[], object]) -> None:
    deadline = time.monotonic() + 300
    while not holds():
        if time.monotonic() > deadline:
            raise TimeoutError(f"{what} did not come")
        time.sleep(0.5)


class Walk:
    def __init__(self, home: views.Home, *options: str) -> None:
        self.home = home
        self.procs = home.folder / "clusters/small/proc"
        self.page = home.json("up", "--topology", "small", "--backend", "local", "--listen", "0", *options)["page"]
        self.looks: list[tuple[float, float, views.Views]] = []
        self.found: list[str] = []
        self.lost = False

    def step(self, word: str, *arguments: str) -> None:
        if hasattr(self, word):
            getattr(self, word)(*arguments)
        else:
            self.home.text(word, *arguments, "--no-wait", exits=(0,))

    def pause(self, seconds: str) -> None:
        time.sleep(float(seconds))

    def records(self) -> None:
        self.home.text("wait", "icm.icma.tcd_rows >= 3", "--timeout", "120s", exits=(0,))

    def wipe(self, name: str) -> None:
        shutil.rmtree(self.procs / name)

    def lose_records(self) -> None:
        with closing(sqlite3.connect(self.procs / "icma/icm.db", timeout=60)) as db, db:
            self.lost = db.execute("DELETE FROM Termination_Call_Detail").rowcount > 0

    def trim(self) -> None:
        """Have all that happened so far trimmed. A SIP log counts for the budget, and so stands for a long run."""
        now, ballast = stamp(time.time() + 1), self.procs / "pub/sip.older.jsonl"
        ballast.write_bytes(os.urandom(14_000_000))
        until("the trim", lambda: (self.home.json("status")["disk"]["trimmed_before"] or "") > now)
        ballast.unlink()

    def look(self, agents: str = "") -> None:
        """The views are read in turn while the cluster moves, so wait until they agree twice, and on that number of agents."""
        expected = {"the walk": {"agents": int(agents)}} if agents else {}
        deadline = time.monotonic() + PATIENCE_S
        before, began = {}, 0.0
        while True:
            now, seen = time.time(), views.of_cluster(self.home, self.page)
            wrong = list(views.differences(seen | expected)) if seen else ["a view does not answer"]
            if not wrong and seen == before:
                self.looks.append((began, time.time(), seen))
                return
            if time.monotonic() > deadline:
                self.found += wrong or ["the cluster did not settle"]
                return

            before, began = seen, now
            time.sleep(0.5)


def stamp(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def check_replay(walk: Walk, verdict: Json) -> Iterator[str]:
    """The cluster may have changed and changed back during a look, so the replay need only agree at some moment of it."""
    for began, ended, seen in walk.looks:
        if stamp(began) < verdict["span"]["detail_from"]:
            continue

        for tenth in (5, 2, 8, 1, 9, 3, 7, 4, 6, 0):
            moment = stamp(began + (ended - began) * tenth / 10)
            replay = views.of_status(walk.home, "--run", "latest", "--at", moment)
            wrong = list(views.differences(seen | {f"{view} --at {moment}": shown for view, shown in replay.items()}))
            if not wrong:
                break
        yield from wrong


def check_summary(verdict: Json) -> Iterator[str]:
    """The summary tells the part of the faults. Without a stall or another cause, that is all."""
    said, unknown = parse(verdict["summary"])
    yield from (f"nothing checks the sentence '{sentence}'" for sentence in unknown)

    for users, key in (("phones", "devices"), ("agents", "agents")):
        hit, length, _, _, still = said.get(users, (0, None, None, 0, 0))
        yield from same_time(f"the {users}' outage in the summary", length, verdict["timings"][f"{users}_cost_ms"] or 0)
        yield from within(f"the {users} in the summary", int(hit), int(still or 0), verdict[key]["out_of_service"])

        least = 0 if said.keys() & {"stalls", "homing", "unexplained"} else verdict[key]["still_out"]
        yield from within(f"the {users} still out in the summary", int(still or 0), least, verdict[key]["still_out"])
    yield from same_time("the pause in the summary", said.get("pause", [None])[0], verdict["timings"]["callers_cost_ms"] or 0)


def check_devices(run: Recording, verdict: Json, begin: int, end: int) -> Iterator[str]:
    """A device that lost its server while idle was out at least until its next registration."""
    spans = run.db.execute(f"""SELECT device, max(at_us, {begin}), (SELECT min(at_us) FROM e AS o WHERE kind = 'registered' AND o.device = e.device
        AND o.at_us BETWEEN e.at_us AND {end}) AS back FROM e WHERE {recount.IDLE_LOSS} AND device LIKE 'SEP%' AND at_us BETWEEN {run.begin} AND {end}
        AND ifnull(back, {end}) > {begin}""").fetchall()
    said = verdict["devices"]
    homeless = len({device for device, _, back in spans if back is None})
    longest_ms = max(((back or end) - lost for _, lost, back in spans), default=0) // 1000

    yield from within("devices.out_of_service", said["out_of_service"], len({span[0] for span in spans}), 64)
    yield from within("devices.still_out", said["still_out"], homeless, said["out_of_service"])
    yield from within("devices.lost", said["lost"], 0 if "stalled" in verdict["summary"] else homeless, said["still_out"])
    yield from within("devices.moved", said["moved"], sum(fault["moved"] for fault in verdict["faults"][:1]), len(run.times(recount.ANSWER_TO_LOSS, 0)))
    yield from within("phones_out_ms", verdict["timings"]["phones_out_ms"] or 0, longest_ms - 2, (end - begin) // 1000 + 2)


def check_callers(run: Recording, verdict: Json, begin: int, end: int) -> Iterator[str]:
    """No pause spans the moment at which a caller reached an agent, or a long time without a fault and without a caller."""
    marks = run.column("""SELECT max(e.at_us, r.at_us) FROM e JOIN e AS r USING (call, device) WHERE e.kind = 'call_begin' AND r.kind = 'routed'
        GROUP BY call, device HAVING count(*) = 1""")
    marks += [at for at in range(begin, end, 1_000_000) if verdict["stalls"]["count"] == 0 and not run.one(f"""SELECT
        (SELECT total(kind = 'fault') - total(kind = 'heal' AND at_us < {at} - 10e6) FROM e WHERE kind IN ('fault', 'heal') AND at_us < {at} + 2e6)
        + (SELECT count(*) FROM leg WHERE begin_us < {at} + 2e6 AND end_us > {at} - 2e6)""")]
    marks = sorted([begin, end, *(at for at in marks if begin < at < end)])
    longest_ms = max(later - earlier for earlier, later in zip(marks, marks[1:])) // 1000
    yield from within("callers_out_ms", verdict["timings"]["callers_out_ms"] or 0, verdict["timings"]["callers_cost_ms"] or 0, longest_ms + 2)


def check_end(walk: Walk, verdict: Json) -> Iterator[str]:
    """Whom `status` shows without service at the end, the verdict counts as still out."""
    words = views.of_status(walk.home, "--run", "latest")["status"]["without service"].replace(",", "").split()
    out = {noun.rstrip("s"): int(count) for count, noun in zip(words, words[1:]) if count.isdigit()}
    yield from within("devices.still_out, beside status,", verdict["devices"]["still_out"], out.get("phone", 0), out.get("phone", 0) + 4)
    yield from within("agents.still_out, beside status,", verdict["agents"]["still_out"], out.get("agent", 0), out.get("agent", 0))
    if "all" in words and "Callers kept reaching agents" in verdict["summary"]:
        yield "the summary denies that callers had no service at the end"


def check_records(walk: Walk, run: Recording, verdict: Json) -> Iterator[str]:
    failed = [check["id"] for check in verdict["checks"] if check["id"].startswith("TCD") and check["verdict"] == "fail"]
    if walk.lost != bool(failed) or (failed and "duplicated or wrong" not in verdict["summary"]):
        yield f"records were {'' if walk.lost else 'not '}deleted, {failed} failed, and the summary must say so"

    listed = walk.home.json("tcd", "--check", "--run", "latest")
    if "TCD-1" in failed and walk.home.exit != 1:
        yield f"TCD-1 failed, but tcd --check exits with {walk.home.exit}"
    if listed["ledger"] != verdict["ledger"]:
        yield f"tcd --check has the ledger {listed['ledger']}, and the verdict {verdict['ledger']}"
    yield from within("the rows of tcd", len(listed["rows"]), *[run.one("SELECT count(DISTINCT RecoveryKey) FROM tcd")] * 2)

    absent = run.one("""SELECT count(*) FROM e WHERE kind = 'tcd_written' AND value >> 16 NOT IN (SELECT ICRCallKey FROM tcd)
        AND process NOT IN (SELECT peer FROM e WHERE kind = 'fault')""")
    if absent and "No call record is missing" in verdict["summary"]:
        yield f"{absent} records were written and not stored, but none is said to be missing"


def check_run(walk: Walk, verdict: Json) -> Iterator[str]:
    folder = walk.home.folder / "runs/latest"
    run = Recording(str(folder), by_hand=True)
    detail = datetime.fromisoformat(verdict["span"]["until"]) - datetime.fromisoformat(verdict["span"]["detail_from"])
    begin = max(run.begin, run.end - int(detail.total_seconds() * 1e6))

    yield from walk.found
    yield from check_replay(walk, verdict)
    yield from check_summary(verdict)
    yield from check_records(walk, run, verdict)
    if run.faults:
        yield from check_devices(run, verdict, begin, run.end)
        yield from check_callers(run, verdict, begin, run.end)
        yield from check_end(walk, verdict)
        yield from pages.check_report(run, verdict, (folder / "report.html").read_text())


def play(name: str) -> bool:
    steps = drawn(int(name)) if name.isdigit() else WALKS.get(name, name)
    home = views.Home(tempfile.mkdtemp(prefix="rehome-truth-"))
    print(f"{name}: {steps}", flush=True)
    try:
        walk = Walk(home, *(["--budget", "16MB"] if "trim" in steps else []))
        for step in steps.split("; "):
            walk.step(*step.split())
        home.text("down")
    finally:
        home.text("down", "--destroy", "--no-report", exits=(0, 69))

    verdict = home.json("check", "latest")
    false_claims = list(check_run(walk, verdict))
    print(f"    {verdict['verdict']}: {verdict['summary']}", *false_claims, sep="\n    FALSE: ", flush=True)
    if false_claims:
        print(f"    kept: {home.folder}")
    else:
        shutil.rmtree(home.folder)
    return not false_claims


def main(words: list[str]) -> int:
    names: list[str] = []
    for word in words:
        first, _, last = word.partition("..")
        names += map(str, range(int(first), int(last) + 1)) if last else [word]

    passed = sum(map(play, names))
    print(f"{passed} passed, {len(names) - passed} failed")
    return 0 if passed == len(names) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] or list(WALKS)))
