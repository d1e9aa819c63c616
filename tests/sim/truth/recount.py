"""Counts every number of a verdict again, with SQL on the run's file: its events, the fleet's call log and the call records.

A number gets the values that it may have: mostly one, and a few where overlapping faults leave its cause open. A number that
nothing here counts is an error, so a new key fails until it has a check.
"""
import math
import re
import sqlite3
from collections.abc import Collection, Iterator
from typing import Any

Json = dict[str, Any]
Path = tuple[str | int, ...]
Allowed = dict[str, Collection[int]]

PHONE_LOST = "kind = 'agent_logout' AND value2 = 50003"
IDLE_LOSS = "kind = 'device_lost' AND NOT ifnull(value, 0)"
LOSS_IN_CALL = "kind = 'device_lost' AND value"
NOTICED = "(kind IN ('link_down', 'provider_down', 'node_down', 'lease_lost', 'device_lost') OR kind = 'raft_state' AND value = 2)"
ELECTED = "kind = 'raft_state' AND value = 3"
ANSWER_TO_LOSS = """kind = 'registered' AND (SELECT kind = 'device_lost' AND NOT ifnull(value, 0) FROM e AS o WHERE o.device = e.device
                    AND o.kind IN ('device_lost', 'registered') AND o.id < e.id ORDER BY o.id DESC LIMIT 1)"""
ON_THE_WAY_HOME = """ifnull((SELECT kind = 'fallback' FROM e AS o WHERE o.device = e.device AND o.epoch = e.epoch AND o.at_us <= e.at_us
                     AND o.kind IN ('fallback', 'fallback_ended', 'device_lost') ORDER BY o.at_us DESC, o.id DESC LIMIT 1), 0)"""
AMOUNTS = ("amount", "jitter_us", "loss_ppm", "rate_kbit")
USERS = ("phones", "agents", "callers")


def between(least: int, most: int) -> range:
    return range(least, most + 1)


class Recording:
    """The table `e` has the events up to the shutdown of the cluster."""

    def __init__(self, folder: str, by_hand: bool = False) -> None:
        self.db = sqlite3.connect(f"file:{folder}/run.db?mode=ro", uri=True)
        self.faults = self.column("SELECT min(at_us) FROM event WHERE kind = 'fault' AND epoch GROUP BY epoch ORDER BY 1, epoch")
        self.end: int = self.one("""SELECT min(at_us) FROM event AS s WHERE kind = 'process_stop' AND NOT EXISTS
            (SELECT 1 FROM event WHERE kind = 'process_start' AND process = s.process AND at_us > s.at_us)""")
        self.end = self.end or self.one("SELECT max(at_us) FROM event")
        if by_hand:  # a process that was stopped as a fault may never start again
            self.end = int(self.one("SELECT value FROM meta WHERE key = 'until_us'"))
        self.begin: int = self.faults[0] if self.faults else self.end
        self.db.executescript(f"""CREATE TEMP TABLE e AS SELECT * FROM event WHERE at_us <= {self.end}
            AND kind NOT IN ('looked_up', 'lookup_asked', 'raft_log', 'raft_entry', 'raft_follower', 'state_hash');
            CREATE INDEX temp.by_kind ON e(kind, device, at_us)""")

    def column(self, query: str) -> list[Any]:
        return [row[0] for row in self.db.execute(query)]

    def one(self, query: str) -> Any:
        return self.column(query)[0]

    def times(self, where: str, since: int) -> list[int]:
        """In milliseconds after `since`."""
        return self.column(f"SELECT (at_us - {since}) / 1000 FROM e WHERE {where} AND at_us >= {since} ORDER BY 1")

    def devices(self, where: str, since: int) -> int:
        return int(self.one(f"SELECT count(DISTINCT device) FROM e WHERE {where} AND at_us >= {since}"))

    def records(self, where: str) -> int:
        return int(self.one(f"SELECT count(*) FROM (SELECT DISTINCT PeripheralID, ICRCallKey, Leg, Segment FROM tcd WHERE {where})"))

    def stalled_ms(self, column: str) -> set[int]:
        """Each millisecond since the first fault in which a process was late (`value`), or did not run (`value2`)."""
        late = self.db.execute(f"SELECT at_us - {column}, at_us FROM event WHERE kind = 'loop_late' AND process != 'recorder' AND {column}")
        return {ms for begin, end in late for ms in range(max(begin - self.begin, 0) // 1000, (min(end, self.end) - self.begin) // 1000)}


def of_timings(run: Recording, at: int, said: Json, whole: Json) -> Allowed:
    """A stage ends with an event of its kind. With one fault, it is known with which."""
    moves = run.times(ANSWER_TO_LOSS, at)
    allowed: Allowed = {
        "detect_ms": run.times(NOTICED, at),
        "elect_ms": run.times(ELECTED, at),
        "pg_active_ms": run.times("kind = 'pg_active'", at),
        "client_back_ms": between(0, whole["client_back_ms"] or 0),
    }

    exact = len(run.faults) == 1 and len(moves) == run.devices(IDLE_LOSS, at) > 0
    for key, share in (("first_rehome_ms", 1e-9), ("rehome_p50_ms", 0.5), ("rehome_p99_ms", 0.99), ("last_rehome_ms", 1)):
        allowed[key] = [moves[math.ceil(share * len(moves)) - 1]] if exact else moves

    stages = [said[key] or 0 for key in ("last_rehome_ms", "elect_ms", "pg_active_ms")]
    changes = run.times("kind NOT LIKE 'call%' AND kind NOT LIKE 'media%'", at)
    allowed["steady_ms"] = [ms for ms in changes if ms >= max(stages)]

    for users in USERS:
        allowed[f"{users}_out_ms"] = between(said[f"{users}_cost_ms"], whole[f"{users}_out_ms"])
        allowed[f"{users}_cost_ms"] = between(0, whole[f"{users}_cost_ms"])
    return allowed


def of_fault(run: Recording, at: int, verdict: Json, said: Json) -> Allowed:
    """The faults share the cut records of the database among them. A stall may cut some, too."""
    rest = run.records("Partial = 'Y'") - sum(fault["records_cut"] for fault in verdict["faults"] if fault is not said)
    calm = verdict["stalls"]["count"] == 0
    alone = len(run.faults) == 1 and calm
    moved = run.devices(ANSWER_TO_LOSS, at)
    displaced = run.devices(f"{PHONE_LOST} AND device IN (SELECT device FROM e WHERE kind = 'device_lost') "
                            "AND (device, epoch) NOT IN (SELECT device, epoch FROM e WHERE kind = 'fallback')", at)
    amounts: Allowed = {key: run.column(f"SELECT {key} FROM event WHERE kind = 'fault' AND at_us = {at}") for key in AMOUNTS if key in said}
    return amounts | {
        "at_ms": [(at - run.begin) // 1000],
        "for_ms": run.times("kind = 'heal'", at),
        "moved": between(moved if alone else 0, moved),
        "agents_out": between(displaced if alone else 0, run.devices(PHONE_LOST, at)),
        "records_cut": between(rest if calm else 0, rest),
    }


def of_all_timings(run: Recording, verdict: Json) -> Allowed:
    """The worst of the faults. claims.py and paused.py bound the outages more closely."""
    allowed: Allowed = {key: [max((fault["timings"][key] or 0 for fault in verdict["faults"]), default=0)] for key in verdict["timings"]}
    if verdict["stalls"]["count"] > 0:
        allowed |= of_timings(run, run.begin, verdict["timings"], verdict["timings"])

    allowed["client_back_ms"] = [max((client["back_ms"] or 0 for client in verdict["clients"]), default=0)]
    for users in USERS:
        allowed[f"{users}_out_ms"] = between(verdict["timings"][f"{users}_cost_ms"], (run.end - run.begin) // 1000)
    return allowed


def of_devices(run: Recording, verdict: Json) -> Allowed:
    kept = run.devices(LOSS_IN_CALL, run.begin)
    homeless = run.devices("kind = 'device_lost' AND NOT EXISTS (SELECT 1 FROM e AS o WHERE kind = 'registered' AND o.device = e.device "
                           "AND o.id > e.id)", run.begin)
    return {
        "moved": [sum(fault["moved"] for fault in verdict["faults"])],
        "kept_in_call": between(0 if verdict["stalls"]["count"] else kept, min(kept * len(run.faults), len(run.times(LOSS_IN_CALL, run.begin)))),
        "lost": between(0, homeless),
        "out_of_service": between(run.devices("kind = 'device_lost'", run.begin), run.devices("kind = 'registered'", 0)),
        "still_out": between(0, homeless),
    }


def of_agents(run: Recording, verdict: Json) -> Allowed:
    """A PG side that is cut off logs agents out for itself alone, so with several faults a logout is only an upper bound."""
    said, alone = verdict["agents"], len(run.faults) == 1
    logged_out = run.devices(PHONE_LOST, run.begin)
    went_home = run.devices(f"{PHONE_LOST} AND {ON_THE_WAY_HOME}", run.begin)
    left_out = run.devices("kind = 'agent_state' AND text = '50003' AND NOT EXISTS (SELECT 1 FROM e AS o WHERE kind = 'agent_state' "
                           "AND o.device = e.device AND o.at_us > e.at_us)", run.begin)
    most_by_one = max((fault["agents_out"] for fault in verdict["faults"]), default=0)
    calm = verdict["stalls"]["count"] == 0
    return {
        "logged_out": between(most_by_one, logged_out),
        "logged_out_going_home": [went_home] if alone and calm else between(0, min(logged_out, run.devices("kind = 'fallback'", 0))),
        "longest_out_ms": between(0, verdict["timings"]["agents_out_ms"] if logged_out else 0),
        "together_out_ms": between(said["longest_out_ms"], (said["longest_out_ms"] + 1) * len(run.times(PHONE_LOST, run.begin))),
        "out_of_service": between(said["logged_out"], run.devices("kind = 'agent_state'", 0)),
        "still_out": between(left_out if alone else 0, left_out if calm else said["out_of_service"]),
    }


def of_calls(run: Recording, verdict: Json) -> Allowed:
    gaps = [0, *run.column("SELECT gap_us / 1000 FROM leg WHERE gap_us")]
    return {
        "preserved": run.column("SELECT count(*) FROM leg WHERE preserved"),
        "dropped_in_setup": run.column("SELECT count(*) FROM leg WHERE reason = 'dropped_in_setup'"),
        "callers_disconnected": run.column("""SELECT count(*) FROM leg WHERE device LIKE 'gw%' AND call NOT IN (SELECT call FROM e
            WHERE kind = 'caller_kept') AND reason IN ('dropped_in_setup', 'node_lost', 'service_lost', 'out_of_service')"""),
        "media_gap_max_ms": gaps if verdict.get("backend") == "sim" else between(0, max(gaps)),
    }


def of_stalls(run: Recording, verdict: Json) -> Allowed:
    """In virtual time only a fault makes a process late."""
    if verdict.get("backend") == "sim":
        return {key: [0] for key in ("count", "longest_ms", "total_ms")}

    said, reports = verdict["stalls"], run.one("SELECT count(*) FROM event WHERE kind = 'loop_late'")
    longest = run.one(f"SELECT ifnull(max(value2), 0) / 1000 FROM e WHERE kind = 'loop_late' AND at_us - value2 >= {run.begin} "
                      "AND process NOT IN (SELECT peer FROM e WHERE kind = 'fault' UNION SELECT 'recorder')")
    return {
        "count": between(min(longest, 1), reports),
        "longest_ms": between(longest, said["total_ms"]),
        "total_ms": between(said["longest_ms"], len(run.stalled_ms("value")) + reports),
    }


def of_partition(run: Recording, _: Json) -> Allowed:
    def count(where: str) -> int:
        return len(run.times(where, 0))

    duplicates = count("kind = 'duplicate'")
    return {
        "calls_refused": [count("kind = 'key_refused' AND reason = 'no_quorum' AND call IS NULL")],
        "provisional": [count("kind = 'claimed' AND value2 AND device NOT LIKE 'RP%'")],
        "duplicates": between(duplicates // 2, duplicates),
        "resets": [count("kind = 'reset_sent' AND reason = 'duplicate'")],
    }


def of_ledger(run: Recording, verdict: Json) -> Allowed:
    """The rows that have no leg in the call log are among the excused cases of TCD-1."""
    said = verdict["ledger"]
    excused = next(check["cases"]["excused"] for check in verdict["checks"] if check["id"] == "TCD-1")
    whole, partial = run.records("Partial = 'N'"), run.records("Partial = 'Y'")
    unstored = run.one("""SELECT count(*) FROM (SELECT call, device, value FROM event WHERE kind = 'tcd_written'
                          EXCEPT SELECT call, device, value FROM e WHERE kind = 'tcd_stored')""")
    slack = excused + said["split"] * (2 * len(run.faults) + verdict["stalls"]["count"])
    allowed: Allowed = {key: [sum(leg["class"] == key for leg in said["wrong"])] for key in ("lost", "duplicate", "unexplained")}
    return allowed | {
        "calls": [sum(said[key] for key in ("ok", "truncated", "split", "unseen", *allowed))],
        "ok": between(whole - slack, whole),
        "truncated": between(partial - slack, partial),
        "split": between(0, (whole + partial - said["ok"] - said["truncated"]) // 2),
        "unseen": between(0, excused),
        "waiting": between(0, unstored),
    }


def after_first_leader(run: Recording) -> dict[str, str]:
    first_term = run.one(f"SELECT min(value2) FROM e WHERE {ELECTED}")
    return {
        "elections": f"{ELECTED} AND value2 > {first_term}",
        "terms": f"id IN (SELECT min(id) FROM event WHERE kind = 'raft_state' AND value2 > {first_term} GROUP BY value2)",
    }


def of_exercised(run: Recording, _: Json) -> Allowed:
    """What happened before the first fault or during the shutdown may count, too."""
    restart = "kind = 'process_start' AND incarnation > 1"
    paths = after_first_leader(run) | {
        "leases_lost": "kind = 'lease_lost'",
        "log_truncations": "kind = 'raft_truncated'",
        "node_restarts": """id IN (SELECT min(id) FROM event WHERE kind = 'raft_state' AND incarnation > 1 AND (process, incarnation) NOT IN
            (SELECT process, incarnation FROM e WHERE kind = 'raft_empty') GROUP BY process, incarnation)""",
        "pg_switches": """id IN (SELECT id FROM (SELECT id, process != lag(process) OVER (ORDER BY at_us, id) AS other FROM event
            WHERE kind = 'pg_active') WHERE other)""",
        "pg_restarts": f"{restart} AND process LIKE 'pg%'",
        "controller_restarts": f"{restart} AND process LIKE 'icm%'",
    }
    paths |= {f"snapshots_{how}": f"kind = 'raft_snapshot' AND text = '{how}'" for how in ("taken", "loaded", "installed")}
    return {key: between(len(run.times(where, run.begin)), run.one(f"SELECT count(*) FROM event WHERE {where}")) for key, where in paths.items()}


def lags(run: Recording, node: str, end: int) -> Iterator[tuple[int, int]]:
    """Over time: the newest leader's commit index, less what the node had confirmed."""
    leader, term, confirmed = None, 0, 0
    committed: dict[str | None, int] = {}
    for at, kind, process, value, value2 in run.db.execute(f"""SELECT at_us, kind, process, ifnull(value, 0), ifnull(value2, 0) FROM event
            WHERE (kind = 'raft_log' OR {ELECTED} OR kind = 'raft_follower' AND peer = '{node}' AND value
            OR kind = 'raft_empty' AND process = '{node}') AND at_us < {end} ORDER BY at_us, id"""):
        if kind == "raft_state" and value2 > term:
            leader, term = process, value2
        elif kind == "raft_empty":
            confirmed = 0
        elif kind == "raft_follower" and process == leader:
            confirmed = value
        elif kind == "raft_log":
            committed[process] = value2
            if process == leader == node:
                confirmed = min(value, value2)

        yield at, 0 if node == leader else max(committed.get(leader, 0) - confirmed, 0)


def largest_lag(run: Recording, node: str, begin: int, end: int) -> int:
    largest = 0
    for at, lag in lags(run, node, end):
        largest = lag if at < begin else max(largest, lag)
    return largest


def slowest_lags(run: Recording, nodes: list[str], begin: int, end: int) -> list[int]:
    """The largest lag among the nodes in each millisecond, in ascending order."""
    changes = sorted(((at, node, lag) for node in nodes for at, lag in lags(run, node, end)), key=lambda change: change[0])
    now: dict[str, int] = {}
    slowest, taken = [], 0
    for moment in range(max(begin, changes[0][0]) if changes else end, min(end, run.end), 1000):
        while taken < len(changes) and changes[taken][0] <= moment:
            now[changes[taken][1]] = changes[taken][2]
            taken += 1
        slowest.append(max(now.values()))
    return sorted(slowest) or [0]


def catch_ups(run: Recording, node: str, is_real: bool) -> Iterator[int]:
    """For each start of the node after a fault, each heal that leaves it running, and each waking of a real one: how long until it had
    applied all that was committed."""
    marks = "FROM event WHERE kind = 'raft_log'"
    for kind, at in run.db.execute(f"""SELECT kind, at_us FROM e WHERE at_us >= {run.begin} AND (kind = 'process_start' AND process = '{node}'
            OR {is_real} AND kind = 'loop_late' AND process = '{node}'
            OR kind = 'heal' AND peer = '{node}' AND (text LIKE 'hang%' OR text LIKE 'unplug%' OR text LIKE 'partition%'))""").fetchall():
        committed = run.one(f"SELECT ifnull(max(value2), 0) {marks} AND at_us < {at}")
        since = at if kind == "process_start" else 0
        applied = run.one(f"SELECT min(at_us) {marks} AND process = '{node}' AND at_us >= {since} AND CAST(text AS INTEGER) >= {committed}")
        if applied is not None:
            yield max(applied - at, 0)


def of_writes(run: Recording) -> Allowed:
    """A write lasts from when it was due until its own acknowledgement, or else until the first of a later write."""
    acknowledged = "SELECT min(at_us) FROM event WHERE kind = 'write_answered' AND reason IS NULL AND value"
    waits = sorted(run.column(f"""SELECT coalesce(({acknowledged} = due.value), ({acknowledged} > due.value), {run.end})
        - at_us + ifnull(value2, 0) FROM event AS due WHERE kind = 'write_due'"""))
    if not waits:
        return {}
    return {f"write_{name}_us": [waits[(len(waits) * percent - 1) // 100]] for name, percent in (("p50", 50), ("p99", 99), ("max", 100))}


def of_replication(run: Recording, verdict: Json) -> Iterator[tuple[Path, Allowed]]:
    """From the first fault to the end of the last. The verdict rounds those moments, so a narrow and a wide period bound each figure."""
    said, forever = verdict["replication"], 1 << 62
    ends = [forever if fault["for_ms"] is None else at + fault["for_ms"] * 1000 for at, fault in zip(run.faults, verdict["faults"], strict=True)]
    narrow = (run.begin + 2000, min(max(ends, default=0), run.end) - 2000)
    wide = (run.begin - 2000, max(ends) + 2000) if ends else (0, forever)

    commits = "FROM event WHERE kind = 'raft_commits' AND at_us BETWEEN {} AND {}"
    totals = f"SELECT ifnull(sum(epoch), 0), ifnull(sum(epoch * value), 0), ifnull(max(value2), 0) {commits}"
    (fewest, least_us, shortest), (most, most_us, longest) = (run.db.execute(totals.format(*period)).fetchone() for period in (narrow, wide))
    latencies = set(run.column(f"SELECT ifnull(value, 0) {commits.format(*wide)}"))
    yield (), {
        "commits": between(fewest, most),
        "commit_mean_us": between(least_us // max(most, 1), most_us // max(fewest, 1)),
        "commit_p50_us": [us for us in latencies if us <= (said["commit_p99_us"] or 0)],
        "commit_p99_us": latencies,
        "commit_max_us": between(shortest, longest),
        "lag_max": [max(node["lag_max"] or 0 for node in said["nodes"])],
    }
    yield (), of_writes(run)

    # Overlapping faults leave open which return has counted, and whether a removed node lags.
    is_plain = len(run.faults) == 1 and verdict.get("backend") == "sim"
    members = [node["name"] for node in said["nodes"] if node["lag_max"] is not None]
    slowest = slowest_lags(run, members, *wide)
    returns = [us for node in said["nodes"] for us in catch_ups(run, node["name"], verdict.get("backend") != "sim")]
    yield (), {
        "lag_p50": between(slowest[len(slowest) * 45 // 100] if is_plain else 0, slowest[len(slowest) * 55 // 100]),
        "catch_up_us": [max(returns, default=0)] if is_plain else returns,
        "catch_up_ms": [(said["catch_up_us"] or 0) // 1000],
    }
    yield (), {key: between(len(run.times(where, narrow[0])), run.one(f"SELECT count(*) FROM event WHERE {where} AND at_us >= {wide[0]}"))
               for key, where in after_first_leader(run).items()}

    for index, node in enumerate(said["nodes"]):
        least = largest_lag(run, node["name"], *narrow) if is_plain else 0
        yield ("nodes", index), {"lag_max": between(least, largest_lag(run, node["name"], *wide))}


def of_client(run: Recording, client: Json) -> Iterator[tuple[Path, Allowed]]:
    named = f"text = '{client['client']}'"
    opened, refused = f"kind = 'client_opened' AND {named}", f"kind = 'client_refused' AND {named}"
    asked = f"kind = 'client_snapshot' AND (process, value) IN (SELECT process, value FROM e WHERE {opened})"
    yield (), {
        "pair": run.column("SELECT PeripheralID FROM tcd"),
        "version": run.column(f"SELECT epoch FROM e WHERE {opened}"),
        "sessions": [len(run.times(opened, 0))],
        "refused": between(0, len(run.times(refused, 0))),
        "snapshots": [len(run.times(asked, 0))],
        "back_ms": [max((absence["back_ms"] or 0 for absence in client["absences"]), default=0)],
    }
    yield ("agent",), {"id": run.column(f"SELECT value FROM e WHERE kind = 'agent_state' AND device IN (SELECT device FROM e WHERE {opened})")}

    for index, absence in enumerate(client["absences"]):
        lost = run.begin + absence["at_ms"] * 1000  # up to a millisecond early
        back = run.end if absence["back_ms"] is None else lost + (absence["back_ms"] + 2) * 1000
        attempts = [ms - early for ms in run.times(f"({opened} OR {refused} OR kind IN ('pg_active', 'heal'))", lost) for early in (0, 1)]
        told = f"kind = 'clients_told' AND at_us <= {back}"
        yield ("absences", index), {
            "at_ms": run.times("kind IN ('fault', 'pg_standby', 'client_closed')", run.begin),
            "noticed_ms": attempts,
            "back_ms": attempts,
            "refused": between(0, client["refused"]),
            "snapshots": between(0, client["snapshots"]),
            "missed_call_events": between(0, len(run.times(f"{told} AND value != 30", lost))),
            "missed_agent_events": between(0, len(run.times(f"{told} AND value = 30", lost))),
        }


def of_cases(check: Json) -> Iterator[tuple[Path, Allowed]]:
    """Only a judge knows its cases, so they must just add up, and agree with their sentence."""
    printed = [0, *map(int, re.findall(r"\d+", check["cases_text"]))]
    reasons = check["cases"]["reasons"]
    yield (), {"judged": printed[1:2] or [0], "excused": [sum(reason["cases"] for reason in reasons)]}
    for index in range(len(reasons)):
        yield ("reasons", index), {"cases": printed}


def recount(run: Recording, verdict: Json) -> Iterator[tuple[Path, Allowed]]:
    """The path of each object of the verdict, and what its numbers may be."""
    skipped = re.search(r"(\d+) more (?:was|were) skipped", verdict["summary"])
    yield (), {
        "schema": [1],
        "seed": [int(seed) for seed in run.column("SELECT value FROM meta WHERE key = 'seed'")],
        "clock_margin_us": [0],
        "faults_left_out": [int(skipped[1])] if skipped else between(0, 0 if run.faults else 9),
        "duration_ms": between((run.end - run.begin) // 1000, run.end // 1000 + 1000),
    }
    for key, count in (("timings", of_all_timings), ("devices", of_devices), ("agents", of_agents), ("calls", of_calls),
                       ("stalls", of_stalls), ("partition", of_partition), ("ledger", of_ledger), ("exercised", of_exercised)):
        yield (key,), count(run, verdict)
    yield from ((("replication", *path), allowed) for path, allowed in of_replication(run, verdict))

    checks = [check["verdict"] for check in verdict["checks"] if "same_as" not in check]
    passed = checks.count("pass")
    yield ("ending",), {"passed": [passed], "counted": between(passed + checks.count("fail"), len(checks) - checks.count("does not apply"))}
    for index, reason in enumerate(verdict["ending"]["reasons"]):
        yield ("ending", "reasons", index), {"index": [at for at, check in enumerate(verdict["checks"]) if check["id"] == reason["check"]]}

    for index, (at, fault) in enumerate(zip(run.faults, verdict["faults"], strict=True)):
        yield ("faults", index), of_fault(run, at, verdict, fault)
        yield ("faults", index, "timings"), of_timings(run, at, fault["timings"], verdict["timings"])
    for index, client in enumerate(verdict["clients"]):
        yield from ((("clients", index, *path), allowed) for path, allowed in of_client(run, client))
    for index, check in enumerate(verdict["checks"]):
        yield from ((("checks", index, "cases", *path), allowed) for path, allowed in of_cases(check))


def numbers(value: Any, path: Path = ()) -> Iterator[tuple[Path, int]]:
    if isinstance(value, dict | list):
        for key, member in value.items() if isinstance(value, dict) else enumerate(value):
            yield from numbers(member, (*path, key))
    elif isinstance(value, int) and not isinstance(value, bool):
        yield path, value


def check(run: Recording, verdict: Json) -> Iterator[str]:
    allowed = {(*path, key): values for path, members in recount(run, verdict) for key, values in members.items()}
    for path, value in numbers(verdict):
        name = ".".join(map(str, path))
        if path not in allowed:
            yield f"nothing checks {name}"
        elif value not in allowed[path]:
            yield f"{name} is given as {value}, but was one of {str(allowed[path]):.80}"

    # A call that was transferred has the number that its agent dialled.
    wrong = run.records("""PeripheralCallType = 2 AND Segment = 0 AND CallReferenceID IN (SELECT call FROM leg WHERE direction = 'out')
        AND (CallReferenceID, DigitsDialed) NOT IN (SELECT call, text FROM e WHERE kind = 'route_requested' UNION SELECT call, to_number
        FROM leg WHERE direction = 'out')""")
    if wrong:
        yield f"{wrong} records of routed calls have a DigitsDialed that nobody dialled"
