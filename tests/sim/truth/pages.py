"""Compares the report with the verdict, which recount.py checks, and the news of the live page with the events."""
import base64
import html
import json
import math
import re
import zlib
from collections.abc import Iterator, Sequence
from typing import Any

from claims import TIME, parse, same_time, seconds, within
from recount import ELECTED, IDLE_LOSS, LOSS_IN_CALL, PHONE_LOST, Json, Recording

FAULT_COLUMNS = ("for_ms", "detect_ms", "elect_ms", "rehome_p50_ms", "last_rehome_ms", "pg_active_ms", "phones_cost_ms",
                 "agents_cost_ms", "callers_cost_ms", "moved", "agents_out", "records_cut")
STAGES = {
    "the failure is noticed": "detect_ms",
    "the registry has a new leader": "elect_ms",
    "the first phone has a server again": "first_rehome_ms",
    "the last idle phone has a server": "last_rehome_ms",
    "a PG side controls all phones": "pg_active_ms",
    "phones, leader and PG in place": "steady_ms",
}
ROUTED = "callers reach agents again"
ANATOMIES = 8
EXERCISED = ("re-elections", "new terms", "lost leases", "log truncations", "snapshots", "snapshot loads", "snapshot installs",
             "node restarts from disk", "PG switches", "PG restarts", "controller restarts")

NOUNS = {"phone": "device LIKE 'SEP%'", "voice gateway": "device LIKE 'gw%'", "agent": "1"}
WAVES = {
    "registered with": "kind = 'registered' AND epoch = 1",
    "came home to": "kind = 'registered' AND epoch > 1",
    "moved to the backup": "kind = 'registered' AND epoch > 1",
    "lost the connection to": f"{IDLE_LOSS} AND reason IS NOT 'no_quorum'",
    "gave up waiting for the lease of": f"{IDLE_LOSS} AND reason = 'no_quorum'",
    "kept talking without": LOSS_IN_CALL,
    "got logged out when the phone left its server": PHONE_LOST,
}


def outage_tile(groups: Sequence[str | None] | None, detail: str) -> Json:
    if groups is None:
        return {"because of a fault": "no outage"}
    hit, longest, _, count, still = groups
    return {"not all back at the end" if still else "longest outage": longest or "0 ms", "out of service": hit, detail: count, "still out": still}


def callers_tile(said: Json, summary: str) -> Json:
    tile = {"routed after the first fault": "no call"} if "No call was routed" in summary else {"of all routing by a fault": "no pause"}
    if "pause" in said:
        longest, _, count, together, lasts = said["pause"]
        tile = {"no routing at the end" if lasts else "longest routing pause": longest, "pauses": count or "1", "together": together}
    if "numbers" in said:
        hit, longest, _, still = said["numbers"]
        tile |= {"dialled numbers out": hit, "for up to": longest, "still out": still}
    return tile | {"disconnected": said.get("disconnected", [0])[0]}


def records_tile(verdict: Json) -> Json:
    ledger, summary = verdict["ledger"], verdict["summary"]
    wrong = ledger["lost"] + ledger["duplicate"] + ledger["unexplained"]
    if "Some call records are" in summary:
        return {"lost, doubled or wrong": "some"}
    if "call record" not in summary or ledger["calls"] + ledger["waiting"] + wrong == 0:
        return {"in this run": "not judged"}
    return {"lost, doubled or wrong": str(wrong), "whole": ledger["ok"], "cut short": ledger["truncated"], "split": ledger["split"],
            "unseen, no record": ledger["unseen"], "waiting in an outbox": ledger["waiting"]}


def check_tiles(verdict: Json, page: str) -> Iterator[str]:
    """The tiles have the figures of the summary, which claims.py checks, and no others."""
    said, _ = parse(verdict["summary"])
    tiles = dict(re.findall(r'<div class="tile[^>]*><h2>([\w ]+)(.*?)</div>', page))
    expected = {"Phones": outage_tile(said.get("phones"), "kept their call"), "Agents": outage_tile(said.get("agents"), "logged out"),
                "Callers": callers_tile(said, verdict["summary"]), "Call records": records_tile(verdict)}
    if not said.keys() & {"phones", "no phone"}:
        expected = {}
    if list(tiles) != list(expected):
        yield f"the report has other tiles than those that are checked: {list(tiles)}"
        return

    for title, tile in tiles.items():
        shown = {what: value for value, what in re.findall(r"<b>(.*?)</b>([^<]*)", tile)} | dict(re.findall(r"<dt>(.*?)<dd>([^<]*)", tile))
        true = {what: str(value) for what, value in expected[title].items() if value not in (None, 0, "none")}
        if shown != true:
            yield f"the tile '{title}' shows {shown}, and not {true}"
        yield from check_line(verdict["ending"]["lines"][title.split()[-1].lower()], shown)

        key = f"{title.lower()}_cost_ms"
        for time in re.findall(r"<b>(\d[^<]*s)</b>", tile):
            yield from same_time(f"the tile '{title}'", time, verdict["timings"][key])
        for number in map(int, re.findall(r"after fault (\d+)", tile)):
            if number <= len(verdict["faults"]) and verdict["faults"][number - 1]["timings"][key] != verdict["timings"][key]:
                yield f"the tile '{title}' blames the wrong fault"


# Each part of a line of the terminal, and the rows of the tile that have its figures.
LINE_PARTS = {
    rf"(\d+) (?:out of service|gateways? out|phones and gateways out)(?: for (?:up to )?{TIME}| only during a call)?": ("out of service", "time"),
    rf"none (?:reached an agent|routed) for (?:up to )?{TIME}(?:, nor at the end)?": ("time",),
    rf"(\d+) dialled numbers? out(?: for (?:up to )?{TIME})?": ("dialled numbers out", "for up to"),
    r"(\d+) kept (?:its|their) call": ("kept their call",),
    r"(\d+) never written": ("unseen, no record",),
    r"(\d+) waiting": ("waiting in an outbox",),
    r"(\d+|some) lost, doubled or wrong(?: \(TCD-\d\))?": ("lost, doubled or wrong",),
    r"no outage because of a fault|no fault paused all routing|none routed after the first fault|none lost or doubled|not judged in this run": (),
} | {rf"(\d+) {row}": (row,) for row in ("still out", "logged out", "disconnected", "cut short", "split")}


def check_line(line: str, tile: Json) -> Iterator[str]:
    """A line of the terminal has the figures of its tile, and omits no loss."""
    rows = tile | {"time": next(iter(tile.values()))}
    told = {}
    for part in line.split("; "):
        match = next(filter(None, (re.fullmatch(pattern, part) for pattern in LINE_PARTS)), None)
        if match is None:
            yield f"nothing checks '{part}' in a line of the ending"
        else:
            told |= {row: value for row, value in zip(LINE_PARTS[match.re.pattern], match.groups()) if value}

    omitted = tile.keys() & {"out of service", "still out", "logged out", "disconnected", "cut short", "split"} - told.keys()
    if omitted or not told.items() <= rows.items():
        yield f"the line '{line}' differs from its tile, {tile}"


def check_cards(verdict: Json, page: str) -> Iterator[str]:
    cards = {what: int(value) for value, what in re.findall(r"<div class=card><b>(.*?)</b><span>(.*?)</span>", page)}
    if cards != dict(zip(EXERCISED, verdict["exercised"].values(), strict=True)):
        yield f"the report says that the run exercised {cards}"

    silence = re.search(r"silence in a judged call was (.*?s)\.", page)
    yield from same_time("the longest silence", silence and silence[1], verdict["calls"]["media_gap_max_ms"] or 0)


def check_anatomy(fault: Json, article: str) -> Iterator[str]:
    timings = fault["timings"]
    stages = dict(re.findall(r"<dt>([^<]*)<dd class=.?track.*?<dd class=\w+>([^<]*)", article))
    yield from (f"nothing checks the stage '{text}'" for text in stages.keys() - STAGES.keys() - {ROUTED})

    for text, key in STAGES.items():
        if stages.get(text) != "not yet":
            yield from same_time(f"the stage '{text}'", stages.get(text), timings[key] or 0)
    if any(stages.get(text) == "not yet" for text in STAGES) != (timings["steady_ms"] is None):
        yield "the anatomy and the verdict disagree on whether a recovery ended"
    if stages.get(ROUTED) != "not yet":
        yield from within(f"the stage '{ROUTED}'", seconds(stages.get(ROUTED)), timings["callers_cost_ms"] / 1000 - 0.0101, math.inf)

    at, lasted, moved = re.findall(r"<small>(?:at \+(.*?s) · )?(?:for (.*?s)|until the end)(?: · (\d+) idle)?", article)[0]
    yield from same_time("the start of a fault", at or None, fault["at_ms"])
    yield from same_time("the length of a fault", lasted or None, fault["for_ms"] or 0)
    yield from within("the devices that a fault moved", int(moved or 0), fault["moved"], fault["moved"])


def check_legends(page: str, trimmed: bool) -> Iterator[str]:
    for chart, legend in re.findall(r'aria-label="(?:devices|faults) (.*?)</svg></div>(.*?)</div>', page):
        drawn = set(re.findall(r'fill="(.*?)"', chart))
        drawn |= {colour for line, colour in (("mark", "var(--fail)"), ("heal", "var(--ink)")) if f"<line class={line} " in chart}
        if odd := drawn ^ set(re.findall(r'"color:(.*?)"', legend)):
            yield f"a chart and its legend differ in {odd}"

    # The live page gives the nth process the nth colour. In what a trim has left, no node need have served.
    colours = set(re.findall(r'var\(--n(\d)\)"></i>(pub|sub\d)<', page))
    if not (colours or trimmed) or colours - {("0", "pub"), ("1", "sub1"), ("2", "sub2")}:
        yield f"the nodes have the colours {colours}"


def check_faults(verdict: Json, page: str) -> Iterator[str]:
    """Several faults have a table, and each has its anatomy."""
    rows = re.findall(r"<tr id=fault-.*?</tr>", page)
    for row, fault in zip(rows, verdict["faults"], strict=bool(rows)):
        figures = fault | fault["timings"]
        for key, cell in zip(FAULT_COLUMNS, re.findall(r"<td class=n>([\d.]*)", row)[2:], strict=True):
            yield from within(f"{key} in the table of faults", int(cell or 0), figures[key] or 0, figures[key] or 0)

    articles = dict(re.findall(r"id=anatomy-(\d+)>(.*?)</article>", page))
    yield from within("the number of anatomies", len(articles), min(len(verdict["faults"]), ANATOMIES), ANATOMIES)
    for number, fault in enumerate(verdict["faults"], 1):
        if str(number) in articles:
            yield from check_anatomy(fault, articles[str(number)])


def check_report(run: Recording, verdict: Json, page: str) -> Iterator[str]:
    yield from check_tiles(verdict, page)
    yield from check_cards(verdict, page)
    yield from check_faults(verdict, page)
    yield from check_legends(page, verdict["span"]["trimmed"])

    texts = [verdict["summary"], *(check[key] for check in verdict["checks"] if "same_as" not in check for key in ("observed", "cases_text"))]
    texts += [f"</i>{count} {word}</span>" for word, count in verdict["ledger"].items()
              if word not in ("calls", "waiting") and isinstance(count, int) and count]
    texts += [f">{verdict['calls']['preserved']} leg", f" media, {verdict['calls']['dropped_in_setup']} w"]

    plain = html.unescape(page)
    yield from (f"the report lacks '{text}'" for text in texts if text not in plain)

    deaths = run.one("SELECT count(*) FROM event WHERE kind = 'node_down' AND process != peer")
    yield from within("the deaths among the key moments", page.count("<span class=obs>node_down"), 0, deaths)


def patched(old: Any, patch: Any) -> Any:
    """As cluster/web/live/json_patch.h."""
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
