"""Compares the report with the verdict, which recount.py checks, and the news of the live page with the events."""
import base64
import html
import json
import re
import zlib
from collections.abc import Iterator
from typing import Any

from claims import same_time, within
from recount import ELECTED, IDLE_LOSS, LOSS_IN_CALL, PHONE_LOST, Json, Recording

FAULT_COLUMNS = ("for_ms", "detect_ms", "elect_ms", "rehome_p50_ms", "last_rehome_ms", "pg_active_ms", "phones_cost_ms",
                 "agents_cost_ms", "callers_cost_ms", "moved", "agents_out", "records_cut")
STAGES = {
    "the failure is noticed": "detect_ms",
    "the registry has a new leader": "elect_ms",
    "the first phone has another server": "first_rehome_ms",
    "the last idle phone has one": "last_rehome_ms",
    "a PG side controls all phones": "pg_active_ms",
    "phones, leader and PG in place": "steady_ms",
}
EXERCISED = ("re-elections", "new terms", "lost leases", "log truncations", "snapshots", "snapshot loads", "snapshot installs",
             "node restarts from disk", "PG switches", "PG restarts", "controller restarts")

NOUNS = {"phone": "device LIKE 'SEP%'", "voice gateway": "device LIKE 'gw%'", "agent": "1"}
WAVES = {
    "registered with": "kind = 'registered' AND epoch = 1",
    "came home to": "kind = 'registered' AND epoch > 1",
    "moved to the backup": "kind = 'registered' AND epoch > 1",
    "lost the connection to": IDLE_LOSS,
    "kept talking without": LOSS_IN_CALL,
    "got logged out when the phone left its server": PHONE_LOST,
}


def check_tiles(verdict: Json, page: str) -> Iterator[str]:
    tiles = {html.unescape(what): value for value, what in re.findall(r"<div class=card><b>(.*?)</b><span>(.*?)</span>", page)}
    times = {
        "the longest that a fault kept all callers from the agents": verdict["timings"]["callers_cost_ms"],
        "the longest that a fault kept a phone or gateway out": verdict["timings"]["phones_cost_ms"],
        "the longest that a fault kept an agent out": verdict["timings"]["agents_cost_ms"],
        "the longest silence in a judged call": verdict["calls"]["media_gap_max_ms"],
    }
    counts = {
        "moves of idle phones and gateways": verdict["devices"]["moved"],
        "found no server": verdict["devices"]["lost"],
        "parties kept their call without a CallManager": verdict["calls"]["preserved"],
        "parties were cut off while a call was set up or changed": verdict["calls"]["dropped_in_setup"],
    }
    counts |= dict(zip(EXERCISED, verdict["exercised"].values(), strict=True))

    if set(tiles) != set(times) | set(counts):
        yield f"the report has other tiles than those that are checked: {sorted(tiles)}"
        return
    for what, ms in times.items():
        yield from same_time(f"the tile '{what}'", tiles[what], ms)
    for what, count in counts.items():
        yield from within(f"the tile '{what}'", int(tiles[what]), count, count)


def check_faults(verdict: Json, page: str) -> Iterator[str]:
    """A list of faults has a table, and a single fault its stages."""
    rows = re.findall(r"<tr id=fault-.*?</tr>", page)
    for row, fault in zip(rows, verdict["faults"], strict=bool(rows)):
        figures = fault | fault["timings"]
        for key, cell in zip(FAULT_COLUMNS, re.findall(r"<td class=n>([\d.]*)", row)[2:], strict=True):
            yield from within(f"{key} in the table of faults", int(cell or 0), figures[key] or 0, figures[key] or 0)

    stages = dict(re.findall(r"<dt>([^<]*)<dd class=track>.*?<dd class=\w+>([^<]*)", page))
    for text, key in STAGES.items():
        if not rows and verdict["timings"][key] is not None:
            yield from same_time(f"the stage '{text}'", stages[text], verdict["timings"][key])


def check_report(run: Recording, verdict: Json, page: str) -> Iterator[str]:
    yield from check_tiles(verdict, page)
    yield from check_faults(verdict, page)

    texts = [verdict["summary"], *(check[key] for check in verdict["checks"] if "same_as" not in check for key in ("observed", "cases_text"))]
    texts += [f"</i>{count} {word}</span>" for word, count in verdict["ledger"].items() if word not in ("calls", "wrong", "inconclusive")]
    texts += [f">{verdict['calls']['preserved']} leg", f" media, {verdict['calls']['dropped_in_setup']} w"]

    # The live page gives the nth process the nth colour.
    texts += [f'var(--n{index})"></i>{name}<' for index, name in enumerate(("pub", "sub1", "sub2"))]
    plain = html.unescape(page)
    yield from (f"the report lacks '{text}'" for text in texts if text not in plain)

    deaths = run.one("SELECT count(*) FROM event WHERE kind = 'node_down' AND process != peer")
    yield from within("the deaths among the key moments", page.count("<span class=obs>node_down"), 0, deaths)


def patched(old: Any, patch: Any) -> Any:
    """As cluster/live/json_patch.h."""
    if isinstance(patch, list):
        return patch[0]
    if isinstance(old, list):
        return [patched(member, patch[str(index)]) if str(index) in patch else member for index, member in enumerate(old)]
    return old | {key: patched(old.get(key), change) for key, change in patch.items() if change != 0}


def news_of(replay: str) -> list[Json]:
    """Every item of a replay file, as it stood last."""
    items, news = {}, None
    for part in re.findall(r"id=frames-\d+>(.*?)<", replay):
        for _, patch in json.loads(zlib.decompress(base64.b64decode(part))):
            if isinstance(patch, list) or "news" in patch:
                news = patch[0]["news"] if isinstance(patch, list) else patched(news, patch["news"])
                items |= {(item["at_us"], re.sub(r"\b\d+|s\b", "", item["text"])): item for item in news}
    return list(items.values())


def check_item(run: Recording, item: Json) -> Iterator[str]:
    text, then = item["text"], f"at_us BETWEEN {item['at_us']} AND {item['last_us']}"

    if wave := re.fullmatch(rf"(\d+) ({'|'.join(NOUNS)})s? ({'|'.join(WAVES)}) ?(\w*)", text):
        count = run.devices(f"{then} AND {NOUNS[wave[2]]} AND {WAVES[wave[3]]} AND ifnull(peer, '') = '{wave[4]}'", 0)
        yield from within(f"'{text}'", int(wave[1]), count, count)
    elif logins := re.fullmatch(r"(\d+) agents? logged in", text):
        yield from within(f"'{text}'", int(logins[1]), 1, run.devices(f"{then} AND kind = 'agent_state' AND value2", 0))
    elif elected := re.fullmatch(r"(\w+) was elected Raft leader \(term (\d+)\)", text):
        term = run.one(f"SELECT value2 FROM e WHERE {then} AND {ELECTED} AND process = '{elected[1]}'")
        yield from within(f"'{text}'", int(elected[2]), term, term)
    elif still := re.fullmatch(r"(\w+) stood still for ([\d.]+) s", text):
        late = run.one(f"SELECT value / 1e6 FROM e WHERE {then} AND kind = 'loop_late' AND process = '{still[1]}'")
        yield from within(f"'{text}'", float(still[2]), late - 0.051, late + 0.051)
    elif re.search(r"\b\d", text) and item["tone"] != "fault" and " the setting " not in text:
        yield f"nothing checks the news '{text}'"


def check_news(run: Recording, news: list[Json]) -> Iterator[str]:
    if not any(re.match(r"\d+ phones registered", item["text"]) for item in news):
        yield "the news lack the first registrations"
    for item in news:
        if item["last_us"] <= run.end:
            yield from check_item(run, item)
