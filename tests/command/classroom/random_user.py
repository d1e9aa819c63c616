#!/usr/bin/env python3
"""random_user.py PROGRAM FIRST..LAST [WORD...]: for each seed, a user of `rehome open --sim WORD...` who acts at random.

After each session these must hold:
- an action that was refused has changed no frame, and an action in the past has changed no earlier one;
- no check of safety fails, unless the scenario has a planted bug;
- each rule that the page would show as broken fails in the verdict;
- the saved file plays to the digest of the session;
- the server ends well.

It prints what does not hold, and then `N passed, M failed`."""
import json
import random
import subprocess
import sys
import tempfile
import urllib.error
import urllib.parse
import urllib.request
from typing import Any

ACTIONS = 60
# A user may leave the cluster without a majority, and these checks then fail with good reason.
LIVENESS = {"LIVE-1", "HOME-1"}
# These keys describe the whole run, and not the moment of the frame.
OF_THE_RUN = ("read_us", "end_us", "course", "revision")


class Page:
    def __init__(self, url: str) -> None:
        self.base, _, fragment = url.partition("#")
        self.token = urllib.parse.parse_qs(fragment)["token"][0]
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def ask(self, path: str, body: Any = None) -> Any:
        """None: the server has refused the request."""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.base}api/v1/{path}", data, {"Authorization": f"Bearer {self.token}"})
        try:
            return json.load(self.opener.open(request))
        except urllib.error.HTTPError as error:
            if error.code != 400:
                raise
            return None

    def moment(self, at_us: int) -> Any:
        return {key: value for key, value in self.ask(f"frame?at_us={at_us}").items() if key not in OF_THE_RUN}


def draw_action(draw: random.Random, nodes: list[str], messages: list[int]) -> dict[str, Any]:
    node, other = draw.sample(nodes, 2)
    message = draw.choice(messages or [1])
    choices: list[dict[str, Any]] = [
        {"step": "break", "target": node, "how": draw.choice(["crash", "unplug", "hang", "stop", "power"])},
        {"step": "cut", "sides": f"{node} / {other}", "one_way": draw.random() < 0.5},
        {"step": "heal"},
        {"step": "register"},
        {"step": "drop", "message": message},
        {"step": draw.choice(["delay", "duplicate"]), "message": message, "by": draw.choice(["30ms", "450ms"])},
    ]
    choices += [{"step": step, "target": node} for step in ("heal", "time_out", "write", "snapshot", "add", "remove")]
    return draw.choice(choices)


def act(page: Page, draw: random.Random, nodes: list[str], now_us: int) -> None:
    at_us = now_us if draw.random() < 0.8 else max(0, now_us - draw.choice([1000, 100_000, 1_000_000]))
    # If nothing was sent near that moment, the list has the ballots that were only logged, without numbers.
    messages = [m["number"] for m in page.ask(f"messages?from_us={at_us}&until_us={at_us}")["messages"] if "number" in m]
    before = [page.moment(at_us), page.moment(now_us)]

    action = draw_action(draw, nodes, messages)
    if page.ask("sim/act", {"after_us": at_us, "action": action}) is None:
        assert page.moment(now_us) == before[1], f"{action} was refused, and changed the newest frame"
    assert page.moment(at_us) == before[0], f"{action} changed the frame before it"


def use(page: Page, draw: random.Random) -> Any:
    nodes = [p["name"] for p in page.ask("site")["processes"] if p["kind"] == "node"][:4]
    for _ in range(ACTIONS):
        now_us = page.ask("frame")["at_us"]
        what = draw.random()
        if what < 0.25:
            page.ask("sim/run", {"to": "message"})
        elif what < 0.45:
            page.ask("sim/run", {"until_us": now_us + draw.choice([1000, 10_000, 50_000, 500_000])})
        else:
            act(page, draw, nodes, now_us)

    assert page.ask("sim")["actions"] > 0, "every action was refused"
    breaches = page.ask("sim/review")["breaches"]
    saved = page.ask("sim/save", {})

    failed = {check["id"] for check in saved["checks"] if check["verdict"] == "fail"}
    assert {breach["check"] for breach in breaches} <= failed, f"the verdict lacks a breach: {breaches}"
    return saved


def play(program: str, seed: int, words: list[str]) -> None:
    command = [program, "open", "--sim", "--print", "--quiet", "--listen", "0", *words]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as server:
        try:
            url = server.stdout.readline().strip() if server.stdout else ""
            assert url, "the server printed no address"
            saved = use(Page(url), random.Random(seed))
        finally:
            server.terminate()
            said = server.communicate()[1]
            assert server.returncode == 0, f"the server ended with {server.returncode}: {said}"

    failed = [c for c in saved["checks"] if c["verdict"] == "fail" and c["id"] not in LIVENESS]
    assert not failed or "raft_bug" in saved["scenario"], failed

    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(saved["scenario"])
        file.flush()
        again = subprocess.run([program, "sim", "--scenario", file.name, "--json"], capture_output=True, check=False)
    assert json.loads(again.stdout)["digest"] == saved["digest"], "the saved file plays to another digest"


def main() -> int:
    first, last = (int(number) for number in sys.argv[2].split(".."))
    failed = 0
    for seed in range(first, last + 1):
        try:
            play(sys.argv[1], seed, sys.argv[3:])
        except (AssertionError, OSError, ValueError) as error:
            print(f"seed {seed}: {error!r}")
            failed += 1

    print(f"{last - first + 1 - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
