#!/usr/bin/env python3
"""run.py [FIRST..LAST]: compare every claim of some seeded chaos runs, and of a study of impact, with a naive count.

It plays in virtual time with the build `rehome-probed`, which makes probe calls. It also falsifies each figure of one run, to prove
that the comparison notices.
"""
import copy
import json
import multiprocessing
import os
import re
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True

import claims  # noqa: E402
import naive  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
PROGRAM = os.environ.get("REHOME_PROBED", f"{ROOT}/build/release/cluster/control/rehome-probed")

# A seed takes these in turn: one fault, a few, and overlapping ones that may break the quorum.
LOADS = (["--duration", "5s"], ["--duration", "15s"], ["--duration", "10s", "--rate", "30", "--lose-quorum"])

# Always played: a connection that stays silent after a heal, a node that wakes without its lease, a caller who is turned away.
RARE_SEEDS = {258, 452, 986, 995, 953}


def rehome(folder, *arguments):
    environment = dict(os.environ, REHOME_HOME=f"{folder}/home", REHOME_PROBE_LOG=f"{folder}/probes")
    done = subprocess.run([PROGRAM, *arguments, "--json", "--quiet"], env=environment, capture_output=True, check=False)
    if done.returncode not in (0, 1, 3) or not done.stdout:
        raise RuntimeError(f"rehome {' '.join(arguments)}: exit {done.returncode}: {done.stderr.decode()}")
    return json.loads(done.stdout)


def chaos_arguments(seed):
    return ["chaos", "--backend", "sim", "--topology", "small", "--seed", str(seed), *LOADS[seed % len(LOADS)]]


def play_chaos(arguments):
    """The arguments of claims.of_chaos."""
    with tempfile.TemporaryDirectory() as folder:
        verdict = rehome(folder, *arguments)
        events = rehome(folder, "events", "--run", verdict["run"], "--kind", "agent_logout")["events"]
        with open(verdict["report"], encoding="utf-8") as page:
            return naive.Run(f"{folder}/probes"), verdict, page.read(), len({event["value"] for event in events})


def check_chaos(seed):
    arguments = chaos_arguments(seed)
    played = play_chaos(arguments)
    return " ".join(arguments), played[1]["summary"], list(claims.of_chaos(*played))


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
    sentence = {"phones_out_ms": "gateways were out of service for up to ", "agents_out_ms": "agents were out of service for up to ",
                "callers_out_ms": "For "}[key]
    true = re.search(re.escape(sentence) + claims.TIME, verdict["summary"])[1]
    false = f"{ms} ms" if ms < 1000 else f"{ms / 1000:.2f} s"

    verdict = copy.deepcopy(verdict)
    verdict["timings"][key] = ms
    verdict["summary"] = verdict["summary"].replace(sentence + true, sentence + false)
    return verdict, page.replace(sentence + true, sentence + false).replace(f"<b>{true}</b>", f"<b>{false}</b>")


def check_plants(_):
    """A subscriber without a lease refuses every call for seconds."""
    arguments = ["chaos", "--backend", "sim", "--topology", "small", "--seed", "7", "--duration", "5s"]
    run, verdict, page, logouts = play_chaos(arguments)

    missed = list(claims.of_chaos(run, verdict, page, logouts))
    for key in ("phones_out_ms", "agents_out_ms", "callers_out_ms"):
        for ms in (2, verdict["timings"][key] // 2, verdict["timings"][key] * 2):
            found = claims.of_chaos(run, *falsified(verdict, page, key, ms), logouts)
            if not any(text.startswith("the longest") for text in found):
                missed.append(f"{key} = {ms} was not noticed")
    return "planted figures: " + " ".join(arguments), verdict["summary"], missed


def do(job):
    return job[0](job[1])


def main(seeds):
    first, last = map(int, seeds.split(".."))
    jobs = [(check_plants, None)] + [(check_impact, name) for name in losses()]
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
