#!/usr/bin/env python3
"""draw.py FIRST LAST: draws an exercise from each seed, plays it, and compares its answer with that of model.py.

The exercise names its elections, so it must also have one answer for two seeds of the simulation. Some get a tail of steps that let the
timers run. The model then predicts only what comes before the tail. REHOME is the command. Exit 1: an answer is wrong."""
import copy
import json
import os
import random
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

sys.dont_write_bytecode = True

from model import Cluster, Json, Server, Unpredictable

REHOME = os.environ.get("REHOME", str(Path(__file__).resolve().parents[3] / "rehome"))
TRIES = 40
TAILS: list[list[Json]] = [
    [{"step": "restart"}],
    [{"step": "look_on", "within": "1s"}, {"step": "entries", "count": 3}, {"step": "snapshot"}],
    [{"step": "flap", "sides": "leader / rest", "count": 2, "within": "2s"}, {"step": "quorum"}],
    [{"step": "write", "target": "leader"}, {"step": "delay", "sides": "leader / follower", "by": "100ms"}],
    [{"step": "write", "target": "leader"}, {"step": "duplicate", "sides": "leader / follower", "by": "50ms"}],
    [{"step": "break", "target": "leader", "how": "hang"}, {"step": "write", "target": "follower"}, {"step": "heal"}],
]


class Exercise:
    """Each method plays some steps on the model, and returns them."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.model = Cluster(self.random.randint(3, 5), pre_vote=self.random.random() < 0.3)
        self.steps: list[Json] = []

    def server(self) -> Server:
        return self.random.choice([*self.model.servers.values()])

    def some(self, names: list[str]) -> list[str]:
        return sorted(self.random.sample(names, self.random.randint(1, len(names) - 1)))

    def time_out(self) -> list[Json]:
        acts = [step["step"] for step in self.steps if step.get("read") != "local"]
        if acts[-1] == "time_out":
            raise Unpredictable  # the two would be simultaneous
        return self.on_server("time_out", self.model.time_out)

    def on_server(self, word: str, play: Callable[[Server], None]) -> list[Json]:
        one = self.server()
        play(one)
        return [{"step": word, "target": one.name}]

    def lead(self) -> list[Json]:
        return self.on_server("lead", self.model.lead)

    def crash(self) -> list[Json]:
        return self.on_server("break", self.model.crash)

    def start(self) -> list[Json]:
        return self.on_server("heal", self.model.heal)

    def snapshot(self) -> list[Json]:
        return self.on_server("snapshot", self.model.take_snapshot)

    def add(self) -> list[Json]:
        return self.on_server("add", lambda one: self.model.change(one, True))

    def remove(self) -> list[Json]:
        return self.on_server("remove", lambda one: self.model.change(one, False))

    def heal(self) -> list[Json]:
        self.model.heal(None)
        return [{"step": "heal"}]

    def cut(self) -> list[Json]:
        names = [*self.model.servers]
        some = self.some(names)
        others = [name for name in names if name not in some][:self.random.choice([1, 5, 5])]
        self.model.cut(some, others)
        return [{"step": "cut", "sides": f"{','.join(some)} / {','.join(others)}"}]

    def write(self) -> list[Json]:
        one, value = self.server(), str(100 + len(self.steps))
        self.model.write(one, value)
        return [{"step": "write", "target": one.name, "value": value}]

    def read(self) -> list[Json]:
        one, is_local = self.server(), self.random.random() < 0.5
        acts = [step["step"] for step in self.steps if step.get("read") != "local"]
        if is_local and acts[-1] == "write":
            raise Unpredictable  # it may come before the commit is known, which the model leaves out
        self.model.read(one, is_local)
        return [{"step": "read", "target": one.name, "read": "local" if is_local else "linearizable"}]

    def drop(self) -> list[Json]:
        """A read between the loss and the crash must change nothing."""
        leader, value = self.server(), str(100 + len(self.steps))
        deprived = [name for name in self.some([*self.model.servers]) if name != leader.name]
        if not deprived:
            raise Unpredictable

        before = leader.value()
        self.model.write_and_die(leader, value, deprived)
        steps = [{"step": "write", "target": leader.name, "value": value}, {"step": "drop", "sides": f"{leader.name} / {','.join(deprived)}"}]
        if self.random.random() < 0.5:
            self.model.step = len(self.steps) + 3
            self.model.note("read", leader, True, before)
            steps.append({"step": "read", "target": leader.name, "read": "local"})
        return [*steps, {"step": "break", "target": leader.name}]

    def attempt(self, draw: Callable[[], list[Json]]) -> None:
        before = copy.deepcopy(self.model)
        self.model.step = len(self.steps) + 1
        try:
            self.steps += draw()
        except Unpredictable:
            self.model = before

    def needs_timers(self) -> bool:
        return self.model.needs_timers([*self.model.servers.values()])

    def draw(self) -> None:
        weights = {self.time_out: 6, self.write: 5, self.read: 4, self.crash: 2, self.cut: 2, self.heal: 2, self.start: 3, self.lead: 1,
                   self.drop: 4, self.snapshot: 1, self.add: 6, self.remove: 3}
        self.attempt(lambda: self.on_server("time_out", self.model.time_out))

        length = self.random.randint(4, 14)
        for _ in range(TRIES):
            if len(self.steps) < length or self.needs_timers():
                self.attempt(self.random.choices([*weights], [*weights.values()])[0])


def play(folder: str, seed: int) -> Json:
    done = subprocess.run([REHOME, "scenario", "run", "./mine.yaml", "--backend", "sim", "--seed", str(seed), "--quiet", "--json"],
                          cwd=folder, env={**os.environ, "REHOME_HOME": folder}, capture_output=True, text=True, check=False)
    return json.loads(done.stdout) if done.stdout else {"verdict": done.stderr}


def differences(model: Cluster, raft: Json, last_step: int, is_whole: bool) -> list[str]:
    def predicted(items: list[Json]) -> list[Json]:
        return items if is_whole else [item for item in items if (item["step"] or last_step + 1) <= last_step]

    found = {
        "elections": [{key: one[key] for key in model.elections[0]} for one in predicted(raft["elections"])],
        "operations": [{"kind": one["kind"], "node": one["node"], "step": one["step"], "ok": one["outcome"] == "ok", "value": one["value"]}
                       for one in predicted(raft["operations"])],
        "logs": [{"node": one["node"], "terms": one["terms"], "overwritten": one["overwritten"], "leads": one["state"] == "leader",
                  "is_spare": one["state"] == "spare"} for one in raft["logs"]]}
    wanted = {"elections": model.elections, "operations": model.operations} | ({"logs": model.logs()} if is_whole else {})
    return [f"{part}:\n  model  {items}\n  rehome {found[part]}" for part, items in wanted.items() if items != found[part]]


def judge(seed: int) -> bool:
    exercise = Exercise(seed)
    exercise.draw()
    model = exercise.model
    tail = [{"step": "heal"}, *exercise.random.choice(TAILS)] if exercise.random.random() < 0.2 and not model.spares else []
    is_whole = not tail and not exercise.needs_timers()

    text = f"servers: {len(model.servers)}\nraft: {json.dumps({'pre_vote': model.pre_vote, 'reads': 'index'})}\nwhen:\n"
    text += "".join(f"  - {json.dumps(step)}\n" for step in exercise.steps + tail)
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "mine.yaml").write_text(text, encoding="utf-8")
        first = play(folder, 1)
        if first["verdict"] != "pass":
            wrong = [f"{first['verdict']}: {first.get('ending', {}).get('reasons')}"]
        else:
            wrong = differences(model, first["raft"], len(exercise.steps), is_whole)
        if is_whole and first.get("raft") != play(folder, 2 + seed).get("raft"):
            wrong.append(f"the seeds 1 and {2 + seed} give different answers")

    if wrong:
        print(f"exercise {seed}:\n{text}" + "\n".join(wrong), flush=True)
    return not wrong


if __name__ == "__main__":
    seeds = range(int(sys.argv[1]), int(sys.argv[2]) + 1)
    failed = [seed for seed in seeds if not judge(seed)]
    print(f"{len(seeds)} drawn exercises, {len(failed)} wrong")
    sys.exit(1 if failed else 0)
