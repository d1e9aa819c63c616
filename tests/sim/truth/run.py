#!/usr/bin/env python3
"""run.py [FIRST..LAST]: compare every claim of some seeded chaos runs, and of a study of impact, with a naive count.

It plays in virtual time with the build `rehome-probed`, which makes probe calls. It also falsifies each figure of one run, to prove
that the comparison notices.

In that build, every phone without an agent dials every 0.4 s from the first fault on, and every agent asks to be logged in. The probes
and the fleet's call log bound the outages and the counts of calls. SQL on the run's file counts most other numbers again. A sentence or
number that the test does not know fails it.
"""
import copy
import json
import multiprocessing
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True

import claims  # noqa: E402
import naive  # noqa: E402
import pages  # noqa: E402
import recount  # noqa: E402

ROOT = str(Path(__file__).resolve().parents[3])
PROGRAM = os.environ.get("REHOME_PROBED", f"{ROOT}/build/release/cluster/command/rehome-probed")

# A seed takes these in turn: one fault, a few, and overlapping ones that may break the quorum.
LOADS = (["--duration", "5s"], ["--duration", "15s"], ["--duration", "10s", "--rate", "30", "--lose-quorum"])

# Always played: a connection that stays silent after a heal, a node that wakes without its lease, a caller who is turned away,
# a phone whose home stalls while it goes there, or fails it, one that goes home while a fault keeps its agent out, devices
# that two faults move in turn, and phones that give up waiting for a lease.
RARE_SEEDS = {258, 452, 986, 995, 953, 286, 642, 324, 654, 831, 542, 557, 370}

CLIENTS = "cti_server: {drives: [{first: 5018, count: 3}], own_clients: {desktops: true, all_events: 1}}\n"
NEWS_EVERY = 10  # the news of one seed in so many are checked, because they need a replay file


def rehome(folder, *arguments):
    environment = dict(os.environ, REHOME_HOME=f"{folder}/home", REHOME_PROBE_LOG=f"{folder}/probes")
    done = subprocess.run([PROGRAM, *arguments, "--json", "--quiet"], env=environment, capture_output=True, check=False)
    if done.returncode not in (0, 1, 3) or not done.stdout:
        raise RuntimeError(f"rehome {' '.join(arguments)}: exit {done.returncode}: {done.stderr.decode()}")
    return json.loads(done.stdout)


def chaos_arguments(seed):
    return ["chaos", "--backend", "sim", "--topology", "small", "--seed", str(seed), *LOADS[seed % len(LOADS)]]


def play_chaos(folder, arguments):
    """What the probes saw, the run's file, the verdict and the report."""
    verdict = rehome(folder, *arguments)
    return naive.Run(f"{folder}/probes"), recount.Recording(verdict["run"]), verdict, Path(verdict["report"]).read_text(encoding="utf-8")


def news_of(folder, verdict):
    rehome(folder, "report", verdict["run"], "--replay", "-o", f"{folder}/replay.html")
    return pages.news_of(Path(folder, "replay.html").read_text(encoding="utf-8"))


def false_claims_of(run, recording, verdict, page):
    yield from recount.check(recording, verdict)
    yield from claims.of_chaos(run, verdict, recording.devices("kind = 'agent_logout'", 0))
    if run.faults:
        yield from pages.check_report(recording, verdict, page)


def check_chaos(seed):
    arguments = chaos_arguments(seed)
    with tempfile.TemporaryDirectory() as folder:
        run, recording, verdict, page = play_chaos(folder, arguments)
        found = list(false_claims_of(run, recording, verdict, page))
        if seed % NEWS_EVERY == 0:
            found += pages.check_news(recording, news_of(folder, verdict))
    return " ".join(arguments), verdict["summary"], found


def check_clients(_):
    """CTI clients drive three agents, who must count like the others. No probe reaches them."""
    arguments = ["chaos", "--backend", "sim", "--seed", "2", "--faults", "crash", "--duration", "5s", "--rate", "9"]
    with tempfile.TemporaryDirectory() as folder:
        site = Path(folder, "site.yaml")
        site.write_text(Path(ROOT, "deploy/topologies/small.yaml").read_text(encoding="utf-8") + CLIENTS, encoding="utf-8")
        _, recording, verdict, page = play_chaos(folder, [*arguments, "--topology", str(site)])
        found = [*recount.check(recording, verdict), *pages.check_report(recording, verdict, page)]

    desktops = [client for client in verdict["clients"] if client["agent"] and client["agent"]["logged_out"]]
    found += claims.within("the driven agents who were logged out", len(desktops), 3, 3)
    found += claims.within("all agents who were logged out", verdict["agents"]["logged_out"], claims.AGENTS, claims.AGENTS)
    return "with clients: " + " ".join(arguments), verdict["summary"], found


def impact_arguments(*more):
    return ["impact", "small", "--profile", "lab", "--seeds", "1", *more]


def check_impact(name):
    arguments = impact_arguments("--loss", name)
    with tempfile.TemporaryDirectory() as folder:
        study = rehome(folder, *arguments)
        loss = (study["losses"] + study["pairs"])[0]
        return " ".join(arguments), loss["summary"], list(claims.of_impact(naive.Run(f"{folder}/probes"), loss))


def losses():
    servers = ["pub", "sub1", "sub2", "pga", "pgb", "icma"]
    pairs = [f"{one}+{other}" for index, one in enumerate(servers) for other in servers[index + 1:]]
    return servers + pairs + [f"{server}:network" for server in servers] + ["sub1:callmanager", "sub1:ctimanager", "pga:private"]


def falsified(verdict, page, key, ms):
    """The verdict and the page with one wrong time, the same in each place."""
    sentence = {"phones_cost_ms": "gateways were out of service for up to ", "agents_cost_ms": "agents were out of service for up to ",
                "callers_cost_ms": "For "}[key]
    true = re.search(re.escape(sentence) + claims.TIME, verdict["summary"])[1]
    false = f"{ms} ms" if ms < 1000 else f"{ms / 1000:.2f} s"

    verdict = copy.deepcopy(verdict)
    verdict["timings"][key] = ms
    verdict["summary"] = verdict["summary"].replace(sentence + true, sentence + false)
    return verdict, page.replace(sentence + true, sentence + false).replace(f"<b>{true}</b>", f"<b>{false}</b>")


def check_plants(_):
    """A subscriber without a lease refuses every call for seconds, and its devices have no backup."""
    with tempfile.TemporaryDirectory() as folder:
        small = (Path(__file__).parents[3] / "deploy/topologies/small.yaml").read_text()
        site = Path(folder, "no-backup.yaml")
        site.write_text(small.replace("members: [sub1, sub2]", "members: [sub1]"))
        arguments = ["chaos", "--backend", "sim", "--topology", str(site), "--seed", "7", "--duration", "5s"]
        run, recording, verdict, page = play_chaos(folder, arguments)

        missed = list(false_claims_of(run, recording, verdict, page))
        for key in ("phones_cost_ms", "agents_cost_ms", "callers_cost_ms"):
            for ms in (2, verdict["timings"][key] // 2, verdict["timings"][key] * 2):
                found = false_claims_of(run, recording, *falsified(verdict, page, key, ms))
                if not any(text.startswith("the longest") for text in found):
                    missed.append(f"{key} = {ms} was not noticed")
    return "planted figures: " + " ".join(arguments), verdict["summary"], missed


def with_number(value, path, number):
    value = copy.copy(value)
    value[path[0]] = with_number(value[path[0]], path[1:], number) if path[1:] else number
    return value


def check_every_plant(_):
    """A crash of the busy subscriber, with each number of the verdict and of the news made too large in turn."""
    arguments = ["chaos", "--backend", "sim", "--topology", "small", "--seed", "2", "--faults", "crash", "--duration", "5s", "--rate", "9"]
    with tempfile.TemporaryDirectory() as folder:
        run, recording, verdict, page = play_chaos(folder, arguments)

        missed = list(false_claims_of(run, recording, verdict, page))
        for path, number in recount.numbers(verdict):
            if not any(false_claims_of(run, recording, with_number(verdict, path, 100 * number + 1), page)):
                missed.append(f"a false {path} was not noticed")

        for item in news_of(folder, verdict):
            doubled = re.sub(r"\b\d+", lambda number: str(2 * int(number[0])), item["text"])
            if doubled != item["text"] and "setting" not in doubled and not any(pages.check_item(recording, item | {"text": doubled})):
                missed.append(f"'{doubled}' was not noticed")
    return "planted numbers: " + " ".join(arguments), verdict["summary"], missed


def do(job):
    return job[0](job[1])


def main(seeds):
    first, last = map(int, seeds.split(".."))
    jobs = [(check_plants, None), (check_every_plant, None), (check_clients, None)]
    jobs += [(check_impact, name) for name in losses()]
    jobs += [(check_chaos, seed) for seed in sorted(RARE_SEEDS.union(range(first, last + 1)))]

    failed = 0
    with multiprocessing.Pool() as pool:
        for command, summary, false_claims in pool.imap(do, jobs):
            if false_claims:
                failed += 1
                print(f"rehome {command}\n    {summary}", *false_claims, sep="\n    FALSE: ", flush=True)

    print(f"{len(jobs) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1] if len(sys.argv) > 1 else "1..200"))
