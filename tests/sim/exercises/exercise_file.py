"""Draws an exercise from all the steps that one can have, and writes it with any names and any spelling of its times.

Unlike draw.py, it does not care whether the answer can be predicted, or whether a step can succeed."""
import json
import random
import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]

# Each has a word with a meaning in a step. Their order is not that of the alphabet.
OTHER_NAMES = ["old-leader", "follower1", "leader2", "rest-home", "a-follower", "publisher1"]

# How often each step is drawn, without and with times.
WEIGHTS = {"time_out": (10, 10), "write": (10, 10), "read": (7, 7), "break": (8, 7), "cut": (7, 6), "heal": (10, 9), "lead": (5, 5),
           "snapshot": (3, 3), "add": (4, 4), "remove": (5, 5), "promote": (1, 1), "recover": (1, 1), "drop": (2, 2), "delay": (2, 2),
           "duplicate": (2, 2), "look_on": (4, 0), "entries": (2, 0), "flap": (1, 0), "restart": (0.3, 0), "quorum": (0.5, 0),
           "no_quorum": (0.5, 0), "accepted": (0.3, 0), "refused": (0.5, 0), "healthy": (0.3, 0), "settled": (0.3, 0), "until": (0.3, 0),
           "say": (0.3, 0), "faults": (0.5, 0)}


@dataclass(frozen=True)
class Time:
    ms: int


class Exercise:
    """The servers are S1, S2, and so on. It keeps rough track of the faults, so that most steps can do something."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.servers = [f"S{i + 1}" for i in range(self.random.choice([3, 5]))]
        self.newcomer = f"S{len(self.servers) + 1}"
        self.is_timed = seed % 2 == 0
        self.broken: set[str] = set()
        self.removed: set[str] = set()
        self.cuts: list[str] = []
        self.now_ms = 10
        self.steps: list[Json] = []
        self.fields = self.draw_fields()

        if "logs" in self.fields or self.is_timed:
            self.add("time_out")
            self.now_ms += self.random.choice([0, 150, 150])
        for _ in range(self.random.randint(4, 12)):
            self.add(self.random.choices([*WEIGHTS], [pair[self.is_timed] for pair in WEIGHTS.values()])[0])

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def time(self, *choices_ms: int) -> Time:
        return Time(self.random.choice(choices_ms))

    # -- The cluster. --

    def draw_logs(self) -> list[Json]:
        """Each log is a part of one history, and may end in entries of a term of its own, whose leader had that part."""
        history = [1, *sorted(self.random.choices([1, 2], k=self.random.randint(0, 6)))]
        logs = [history[:self.random.randint(1, len(history))] for _ in self.servers]
        for term, log in enumerate(self.random.sample(logs, len(logs) // 2), 3):
            voters = sum((other[-1], len(other)) <= (log[-1], len(log)) for other in logs)
            if 2 * voters > len(logs) and self.chance(0.6):
                log += [term] * self.random.randint(1, 4)
        return [{"node": name, "terms": log} for name, log in zip(self.servers, logs)]

    def draw_fields(self) -> Json:
        raft: Json = {"pre_vote": self.chance(0.5), "fast_failover": self.chance(0.2), "reads": self.random.choice(["index", "entry"])}
        if self.chance(0.5):
            raft["snapshot_keeps"] = 1
        if self.chance(0.15):
            raft["snapshot_every"] = 4
        if self.chance(0.15):
            raft["voters"] = len(self.servers) - 1

        fields: Json = {"logs": self.draw_logs()} if self.chance(0.6) else {"servers": len(self.servers)}
        if self.chance(0.4):
            fields[self.random.choice(["link_latency", "raft_latency"])] = self.time(1, 5, 20, 35)
        if self.chance(0.15):
            fields["raft_batch"] = 1
        return fields | {"raft": raft}

    # -- The steps. --

    def server(self, likely: set[str] | None = None) -> str:
        sound = [name for name in self.servers if name not in self.broken | self.removed]
        return self.random.choice(self.servers if self.chance(0.15) else sorted(likely or sound) or self.servers)

    def target(self) -> str:
        return self.random.choice(["leader", "follower"]) if self.chance(0.15) else self.server()

    def sides(self) -> str:
        if self.chance(0.15):
            return "leader / rest"
        names = self.random.sample(self.servers, len(self.servers))
        some = self.random.randint(1, len(names) // 2)
        return f"{','.join(sorted(names[:some]))} / {','.join(sorted(names[some:some + self.random.choice([1, 5, 5])]))}"

    def draw_break(self) -> Json:
        how = self.random.choice(["crash", "crash", "power", "stop", "hang", "unplug", "disk_slow",
                                  self.random.choice(["disk_stall", "disk_full", "disk_error"])])
        step: Json = {"target": self.target(), "how": how}
        if how in ("disk_slow", "disk_stall"):
            return step | {"by": self.time(5, 40) if how == "disk_slow" else self.time(100, 300)}

        # Two lost disks could take committed entries with them.
        if how in ("crash", "power") and self.chance(0.15) and not any("wipe" in other for other in self.steps):
            step["wipe"] = True
        self.broken |= {step["target"]} & {*self.servers}
        return step

    def draw_cut(self) -> Json:
        self.cuts.append(self.sides())
        return {"sides": self.cuts[-1]} | ({"one_way": True} if self.chance(0.2) else {})

    def draw_heal(self) -> Json:
        if self.broken and self.chance(0.3):
            target = self.random.choice(sorted(self.broken))
            self.broken.remove(target)
            return {"target": target}
        if self.cuts and self.chance(0.3):
            return {"sides": self.cuts.pop()}

        self.broken, self.cuts = set(), []
        return {}

    def draw_add(self) -> Json:
        if self.newcomer not in self.servers and (not self.removed or self.chance(0.3)):
            self.servers.append(self.newcomer)
            return {"target": self.newcomer}

        target = self.server(self.removed)
        self.removed.discard(target)
        return {"target": target}

    def draw_remove(self) -> Json:
        target = self.server()
        self.removed.add(target)
        return {"target": target}

    def draw_tampering(self, word: str) -> Json:
        """It follows a write, so that messages are in flight, or it waits for a message of another kind."""
        by = {} if word == "drop" else {"by": self.time(20, 100, 400)}
        if self.chance(0.3):
            return {"sides": self.sides(), "of": self.random.choice(["reads", "leases", "writes"])} | by

        sender = self.server()
        self.steps.append(self.when(0) | {"step": "write", "target": sender, "value": 100 + len(self.steps)})
        self.now_ms += 1
        others = [name for name in self.servers if name != sender]
        sides = f"{sender} / {','.join(sorted(self.random.sample(others, self.random.randint(1, len(others)))))}"
        return {"sides": self.random.choice([sides, "leader / rest"])} | by

    def draw_faults(self) -> Json:
        self.fields["faults"] = [{"at": Time(50), "fault": "crash", "target": self.server(), "for": Time(300)}]
        return {"within": Time(1000)}

    def draw_step(self, word: str) -> Json:
        number = {"number": 7} if self.chance(0.2) else {}
        draws: dict[str, Callable[[], Json]] = {
            "write": lambda: {"target": self.target(), "value": "off" if self.chance(0.1) else 100 + len(self.steps)} | number,
            "read": lambda: {"target": self.target(), "read": self.random.choice(["local", "linearizable"])} | number,
            "snapshot": lambda: {"target": self.server()} if self.is_timed or self.chance(0.5) else {},
            "look_on": lambda: {"within": self.time(50, 400, 1000)},
            "entries": lambda: {"count": self.random.choice([2, 5, 15, 40])},
            "flap": lambda: {"sides": self.sides(), "count": 2, "within": Time(1000)},
            "until": lambda: {"text": "leads term", "within": Time(1000)},
            "say": lambda: {"text": "Look at the logs."},
            "break": self.draw_break, "cut": self.draw_cut, "heal": self.draw_heal, "add": self.draw_add, "remove": self.draw_remove,
            "faults": self.draw_faults}

        if word in ("drop", "delay", "duplicate"):
            return self.draw_tampering(word)
        if word in ("time_out", "lead", "promote", "recover"):
            return {"target": self.server()}
        if word in ("accepted", "refused"):
            return {"write": "forward", "within": Time(2000)}
        return draws.get(word, lambda: {"within": Time(2000)})()

    def when(self, pause_ms: int) -> Json:
        self.now_ms += pause_ms
        return {"at": Time(self.now_ms)} if self.is_timed else {}

    def add(self, word: str) -> None:
        """A step that would end the run at once is left out."""
        has_no_majority = 2 * len(self.broken) >= len(self.servers)
        if word in ("no_quorum", "refused", "recover") and not has_no_majority and not self.is_timed:
            for name in self.servers[:len(self.servers) // 2 + 1]:
                if name not in self.broken:
                    self.steps.append({"step": "break", "target": name, "how": "crash"})
                    self.broken.add(name)
        if word in ("healthy", "settled", "quorum", "accepted", "restart") and (self.broken or self.cuts):
            self.broken, self.cuts = set(), []
            self.steps.append({"step": "heal"})
        if word == "faults" and "faults" in self.fields:
            return

        is_tampering = word in ("drop", "delay", "duplicate")
        self.when(self.random.choice([0, 1, 7, 15, 40, 100, 250, 1000 - self.now_ms % 1000]) if self.steps else 0)
        fields = self.draw_step(word)
        self.steps.append(self.when(int(is_tampering)) | {"step": word} | fields)

    # -- The file. --

    def other_names(self) -> dict[str, str]:
        """Only the field `logs` can name the servers."""
        return dict(zip(self.servers, OTHER_NAMES)) if "logs" in self.fields else {}

    def text(self, names: dict[str, str] | None = None, respelt: bool = False) -> str:
        choose = random.Random(len(self.steps)).choice

        def spell(time: Time) -> str:
            """12s is also 12.000s, 12.00s, 12000ms and 12000.0ms."""
            if respelt:
                decimals = choose([2, 3]) if time.ms % 10 == 0 else 3
                return choose([f"{time.ms / 1000:.{decimals}f}s", f"{time.ms}{choose(['', '.0'])}ms"])
            return f"{time.ms // 1000}s" if time.ms % 1000 == 0 else f"{time.ms}ms"

        text = "".join(f"{key}: {json.dumps(value, default=spell)}\n" for key, value in self.fields.items())
        text += "when:\n" + "".join(f"  - {json.dumps(step, default=spell)}\n" for step in self.steps)
        return rename(text, names or {})


def rename(text: str, names: dict[str, str]) -> str:
    return re.sub(r"[A-Za-z][\w-]*", lambda word: names.get(word[0], word[0]), text)


def in_ms(text: str) -> str:
    return re.sub(r"\b(\d[0-9.]*)(m?s)\b", lambda time: f"{round(float(time[1]) * (1000 if time[2] == 's' else 1))}ms", text)
