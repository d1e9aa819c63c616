#!/usr/bin/env python3
"""Check what `rehome impact` says about random sites.

No sentence contradicts its figures or the site, no loss harms what it cannot reach, every remedy improves the loss that it names,
and no finding rests on a guess. Exits with 1 if one of these fails, or if a planted error goes unnoticed.
"""

import argparse
import copy
import html
import json
import math
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

import sites
from sites import Row

Figures = dict[str, float]
KINDS = ("phones", "gateways", "agents", "numbers")
TIME = r"([\d.]+ (?:s|min))\b"
NOTHING = re.compile(r"\d\sms\b|(?<![\d.,])0\s(s|phones|agents|gateways|dialled|calls?)\b")

# A sentence, and the figure of each of its numbers. `_back` counts those that were hit and did not stay out.
SENTENCES = (
    (rf"pauses routing for {TIME}", "routing_gap_ms"),
    (rf"No new call reaches an agent for {TIME}", "routing_gap_ms"),
    (rf"(\d+) phones? cannot call for up to {TIME}", "phones_back phones_max_ms"),
    (rf"(\d+) agents? cannot work for up to {TIME}", "agents_back agents_max_ms"),
    (r"(\d+) agents? cannot work until", "agents_stranded"),
    (r"stops the calls through (\d+) gateway", "gateways_unrouted"),
    (rf"through some gateways (?:reach no agent )?for {TIME}", "gateways_unrouted_ms"),
    (rf"Control passes to \w+ after {TIME}", "control_gap_ms"),
    (r"(\d+) phones? in SRST", "phones_srst"),
    (r"drops (\d+) call", "calls_dropped"),
    (r"Undisturbed: (\d+)\. Voice only[^:]*: (\d+)\. Dropped[^:]*: (\d+)", "calls_go_on calls_preserved calls_dropped"),
    *((rf"interrupts (\d+) (?:dialled )?{kind}? for up to {TIME}", f"{kind}_back {kind}_max_ms") for kind in KINDS),
    *((rf"leaves (\d+) (?:dialled )?{kind}? out of service", f"{kind}_stranded") for kind in KINDS),
)

# The guess that rules out a kind of finding.
RESTS_ON = {"pg_without_partner": "server", "controller_without_partner": "server", "pg_in_one_place": "place",
            "controller_in_one_place": "place", "one_ctimanager": "ctimanager", "wiring_through_one_place": "ctimanager",
            "one_gateway": "gateways", "gateways_in_one_place": "gateways"}


def figures_of(loss: Row) -> Figures:
    of = {name: math.inf if spread["median"] is None else spread["median"] for name, spread in loss["figures"].items()}
    return {**of, **{f"{kind}_back": of[f"{kind}_hit"] - of[f"{kind}_stranded"] for kind in KINDS}}


def agrees(said: str, figure: float) -> bool:
    number, _, unit = said.partition(" ")
    if not unit:
        return int(number) == figure
    if unit == "min":
        return abs(float(number) * 60000 - figure) <= 30000
    return abs(float(number) * 1000 - figure) <= (51 if figure < 10000 else 501)


def check_words(loss: Row) -> Iterator[str]:
    of = figures_of(loss)
    summary = loss["summary"]
    card = " ".join([summary] + [line["text"] for line in loss["account"]])
    for pattern, names in SENTENCES:
        for match in re.finditer(pattern, card):
            if not all(agrees(said, of[name]) for said, name in zip(match.groups(), names.split())):
                yield f"'{match[0]}' contradicts {names}"

    if nothing := NOTHING.search(card):
        yield f"the card says '{nothing[0]}'"
    only_phones = loss["depends_on"] is None and "callers and agents depends on a guess" in card
    if ("stops all routing" in summary) != (of["routing_gap_ms"] == math.inf and not only_phones):
        yield "the summary and the figures disagree on whether routing stops"
    if (" until " in summary) != ("outage" in loss["effect"]):
        yield "the summary and the effect disagree on whether something stays down"
    if "not all callers get through" in card and "outage" not in loss["effect"]:
        yield "the effect hides a lack of channels"

    longest = max(of["routing_gap_ms"], *(of[f"{kind}_max_ms"] for kind in KINDS))
    if re.search("no measurable|affects only|without a pause", summary) and longest >= 100:
        yield f"the summary hides an interruption of {longest} ms"
    if re.search("no measurable|only call records", summary) and of["calls_dropped"] > 0:
        yield "the summary hides dropped calls"


def branches_of(site: Row) -> dict[str, Row]:
    return {f"{row['name']}{n + 1}": row for row in site.get("branches", []) for n in range(row["count"])}


def phones_of(site: Row) -> list[Row]:
    return [*site["phones"], *({**row, "place": name, "count": row["phones"]} for name, row in branches_of(site).items())]


def links_at(site: Row, place: str) -> int:
    ends = [link["between"] for link in site.get("links", [])]
    ends += [[name, centre] for name, row in branches_of(site).items() for centre in row["links"]]
    return sum(place in pair for pair in ends)


def check_counts(site: Row, loss: Row) -> Iterator[str]:
    kind, _, name = loss["loss"].partition(":")
    card = " ".join([loss["summary"]] + [line["text"] for line in loss["account"]])
    left = [row["channels"] for row in site["gateways"] if name not in (row["name"], row.get("place"))]
    counts = {
        r"one of (\d+) equal branches": branches_of(site).get(name.partition("-")[0], {}).get("count"),
        r"The place takes (\d+) phone": sum(row["count"] for row in phones_of(site) if row.get("place") == name),
        r"(?:of the|all) (\d+) gateways": len(site["gateways"]),
        r"(?:of the|all) (\d+) dialled numbers": len(site["dialled"]),
        r"new calls to (\d+) other gateway": len(left),
        r"(\d+) (?:of the \d+ needed )?channel": sum(left),
    }
    for pattern, count in counts.items():
        yield from (f"'{match[0]}', but the site has {count}" for match in re.finditer(pattern, card) if int(match[1]) != count)

    links = links_at(site, name) if kind == "wan" else 0
    if (links > 1 and "of the link" in card) or (links != 2 and "of both links" in card):
        yield f"it cuts {links} links: {loss['summary']}"


def check_finding(site: Row, finding: Row) -> Iterator[str]:
    group = finding["reason"].partition("'")[2].partition("'")[0]
    place = finding["loss"].removeprefix("place:")
    counts = {
        r"(\d+) phones? [\w ]*of this group": sum(
            row["count"] for row in phones_of(site) if row["group"] == group and row.get("place") != place),
        r"Give (\d+) branch": sum(row["group"] == group and len(row["links"]) == 1 for row in branches_of(site).values()),
    }
    for pattern, count in counts.items():
        if (match := re.search(pattern, f"{finding['harm']} {finding['change']}")) and int(match[1]) != count:
            yield f"'{match[0]}', but the site has {count}"


def check_headline(study: Row, sheet: str) -> Iterator[str]:
    text = html.unescape(re.sub("<[^>]*>", "", sheet.partition("<p class=answer>")[2].partition("</p>")[0]))
    sentences = text.split(". ")
    findings = study["findings"]
    if not text or len(sentences) > 3 or re.search("loss of (both|all|all visible) links|guess", sentences[0]):
        yield f"the headline is too long, or begins with no fact about a single loss: {text}"
    if findings and not re.search(rf" {len(findings)} flaws?: {re.escape(findings[0]['reason'])}", text):
        yield f"the headline lacks the first finding: {text}"


def check_table(site: Row, study: Row, sheet: str) -> Iterator[str]:
    losses = sum(loss["modelled"] and loss["same_as"] is None for loss in study["losses"])
    if f" {losses} losses computed" not in sheet:
        yield f"the header does not count {losses} losses"

    if site["gateways"] and "<th>No routing" not in sheet:
        yield "the table hides what happens to the calls through gateways"
    for words in ("<th>Agents out", "<th>Records missing", "Peripheral Gateway (PG)"):
        if (words in sheet) != bool(site["peripheral_gateways"]):
            yield f"'{words}' belongs on the sheet of a contact centre, and only there"
    if len(re.findall("class='wire (?:mesh|far)", sheet)) != math.comb(len(site["nodes"]), 2):
        yield "the wiring lacks a link between nodes"


def check_reach(site: Row, loss: Row) -> Iterator[str]:
    of = figures_of(loss)
    first, _, second = loss["loss"].partition(":")
    homes = {group["name"]: group["members"][0] for group in site["groups"]}
    servers = site["nodes"] + site["peripheral_gateways"] + site["controllers"]
    place = second if first in ("place", "wan") else None
    lost = {server["name"] for server in servers if server["name"] == first or (place and server.get("place") == place)}
    if second == "ctimanager":
        lost = set()

    phones = sum(row["count"] for row in phones_of(site)
                 if homes[row["group"]] in lost or (place and (row.get("place") == place or row.get("links") == [place])))
    if first not in ("visible", "link") and of["phones_hit"] > phones:
        yield f"it hits {of['phones_hit']} phones, but reaches only {phones}"

    used = {*homes.values(), *(side["ctimanager"] for side in site["peripheral_gateways"][:1])}
    idle = {node["name"] for node in site["nodes"]} - used | {"pgb"}
    if first in idle and loss["effect"] != "none":
        yield f"an idle server has an effect: {loss['summary']}"
    if second == "planned" and (of["calls_dropped"] > 0 or of["routing_gap_ms"] >= 1000):
        yield f"a planned switch harms callers: {loss['summary']}"


def lasting(loss: Row) -> tuple[bool, float]:
    """What stays down, as a user compares it. Without routing, only phones are of any use."""
    of = figures_of(loss)
    if of["routing_gap_ms"] == math.inf:
        return True, of["phones_stranded"] + of["phones_srst"]

    channels = re.search(r"(\d+) of the (\d+) needed", loss["summary"])
    lacking = int(channels[2]) - int(channels[1]) if channels else 0
    return False, sum(of[f"{kind}_stranded"] for kind in KINDS) + of["phones_srst"] + of["gateways_unrouted"] + lacking


def check_remedy(finding: Row, before: Row, after: Row) -> Iterator[str]:
    # A new gateway helps if the loss takes no more than before.
    spared = finding["change"].startswith("Add a gateway") and lasting(after) == lasting(before) and after["effect"] != "outage"
    if lasting(after) >= lasting(before) and not spared:
        yield f"'{finding['change']}' does not help: {after['summary']}"

    result = re.split("the same loss(?:, which still)? ", finding["after"])[1].removesuffix(".")
    result = result.removesuffix(", if the guesses are right")
    if not result.startswith("no longer") and not after["summary"].endswith(f" {result}."):
        yield f"'{finding['after']}', but the mended site says: {after['summary']}"


def check_guesses(site: Row, study: Row) -> Iterator[str]:
    marks = {*site.get("guessed", []), *(word for side in site["peripheral_gateways"] for word in side.get("guessed", []))}
    for finding in study["findings"]:
        if RESTS_ON.get(finding["kind"]) in marks or ("links" in marks and finding["loss"].startswith("wan:")):
            yield f"a finding rests on a guess: {finding['reason']}"

    asked = {question["guess"] for question in study["questions"]}
    # Without a contact centre, there may be nothing to ask about these.
    moot = set() if site["agents"] else {"channels", "links"}
    if all("place" in node for node in site["nodes"]) and not site["agents"]:
        moot.add("places")
    if (asked and not marks) or (marks - moot and not asked) or {loss["depends_on"] for loss in study["losses"]} - asked - {None}:
        yield "the questions are not those of the guesses"


def check_planted(site: Row, study: Row) -> Iterator[str]:
    """Each check must notice an error of its kind."""
    pub = study["losses"][0]
    wrong = copy.deepcopy(pub)
    wrong["summary"] = "The loss of both links pauses routing for 3 s."
    wrong["figures"]["phones_hit"]["median"] = 1
    useless = {"change": "Wait.", "after": "With this change, the same loss no longer matters."}
    miscounted = {"reason": "", "loss": "pub", "harm": "", "change": "Give 99 branches a link."}
    unasked = {**study, "losses": [{"depends_on": "timers"}]}

    for check in (check_words(wrong), check_reach(site, wrong), check_remedy(useless, pub, pub), check_guesses(site, unasked),
                  check_counts(site, wrong), check_finding(site, miscounted), check_headline(study, "<p class=answer>A. B. C. D.")):
        if not list(check):
            yield "a planted error went unnoticed"


def check_allowances(site: Row, study: Row) -> Iterator[str]:
    """Each allowance must cover its own case, and none that differs from it in one point."""
    def loss(effect: str = "partial_outage", note: str = "", **medians: int | None) -> Row:
        return {"effect": effect, "summary": "It stays so until the repair.", "depends_on": None, "account": [{"text": note}],
                "figures": {name: {"median": medians.get(name, 0)} for name in study["losses"][0]["figures"]}}

    def remedy(change: str, after: Row) -> Iterator[str]:
        return check_remedy({"change": change, "after": "the same loss no longer matters."}, loss(gateways_stranded=1), after)

    def guesses(marks: list[str], agents: Sequence[Row] = (), **said: list[Row]) -> Iterator[str]:
        return check_guesses({**site, "nodes": [{}], "agents": agents, "peripheral_gateways": [], "guessed": marks},
                             {"findings": [], "questions": [], "losses": [], **said})

    guessed = loss(note="What happens to callers and agents depends on a guess.", routing_gap_ms=None)
    allowed = {
        "a new gateway with an equal loss": remedy("Add a gateway.", loss(gateways_stranded=1)),
        "no question about channels without agents": guesses(["channels"]),
        "silence about guessed routing": check_words(guessed),
    }
    caught = {
        "a new gateway with a greater loss": remedy("Add a gateway.", loss(gateways_stranded=2)),
        "a new gateway that leaves an outage": remedy("Add a gateway.", loss("outage", gateways_stranded=1)),
        "another change with an equal loss": remedy("Add a node.", loss(gateways_stranded=1)),
        "no question about channels with agents": guesses(["channels"], [{}]),
        "no question about gateways": guesses(["gateways"]),
        "no question about a server without a place": guesses(["places"]),
        "a question without a guess": guesses([], questions=[{"guess": "places"}]),
        "a result that rests on an unasked guess": guesses(["channels"], losses=[{"depends_on": "channels"}]),
        "silence about certain routing": check_words({**guessed, "account": []}),
        "silence in a result that is all a guess": check_words({**guessed, "depends_on": "server"}),
        "guessed routing as a fact": check_words({**guessed, "summary": "It stops all routing until the repair."}),
    }
    yield from (f"{case} was refused" for case, errors in allowed.items() if list(errors))
    yield from (f"{case} went unnoticed" for case, errors in caught.items() if not list(errors))


def check_site(site: Row, folder: Path, profile: str) -> Iterator[str]:
    def impact(*arguments: str) -> Row:
        program = os.environ.get("REHOME", str(Path(__file__).parents[3] / "rehome"))
        command = [program, "impact", *arguments, "--quick", "--quiet", "--json", "--profile", profile]
        return dict(json.loads(subprocess.check_output(command, env={**os.environ, "REHOME_HOME": str(folder)})))

    (folder / "site.yaml").write_text(json.dumps(site), encoding="utf-8")
    study = impact(str(folder / "site.yaml"))
    losses = {loss["loss"]: loss for loss in study["losses"]}
    for name, loss in losses.items():
        yield from (f"{name}: {error}" for error in (*check_words(loss), *check_counts(site, loss), *check_reach(site, loss)))
    for finding in study["findings"]:
        yield from check_finding(site, finding)

    remedies = [finding for finding in study["findings"] if finding["change"]]
    if bool(remedies) != bool(study["mended"]):
        yield "mended.yaml and the findings disagree on whether anything changes"
    for finding in remedies:
        after = impact(study["mended"], "--loss", finding["loss"])["losses"][0]
        yield from check_remedy(finding, losses[finding["loss"]], after)

    sheet = Path(study["page"]).read_text(encoding="utf-8").partition("<main>")[2].partition("<div class=appendix>")[0]
    if nothing := NOTHING.search(re.sub("<[^>]*>", "|", sheet)):
        yield f"the first sheet says '{nothing[0]}'"
    yield from check_headline(study, sheet)
    yield from check_guesses(site, study)
    yield from check_table(site, study, sheet)
    yield from check_planted(site, study)
    yield from check_allowances(site, study)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seeds", metavar="FIRST..LAST")
    parser.add_argument("--profile", default="lab")
    parser.add_argument("--show", action="store_true", help="only print the topologies")
    options = parser.parse_args()
    first, _, last = options.seeds.partition("..")

    failed = False
    for seed in range(int(first), int(last or first) + 1):
        if options.show:
            print(json.dumps(sites.draw(seed)))
            continue
        with tempfile.TemporaryDirectory() as folder:
            errors = list(check_site(sites.draw(seed), Path(folder), options.profile))
        print(f"{'not ok' if errors else 'ok'} {seed}", *errors, sep="\n# ", flush=True)
        failed = failed or bool(errors)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
