"""One played exercise: its file, what the witness saw, and when each step began. The judges of its answer share it."""
import re
from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from exercise_file import Exercise
from record import Json, Moment, Order, Record

FOR_EVER = 2 ** 62
END = (FOR_EVER, FOR_EVER)
NAME = r"S\d"


class Wrong(Exception):
    """A statement is false, is missing, or has a form that the test does not know."""


@dataclass
class Step:
    """It lasts until the next one begins. `number` is None outside `when`."""
    label: str
    number: int | None
    fields: Json
    text: str
    began: Moment
    ended: Moment = END

    def has(self, at: Moment) -> bool:
        return self.began <= at < self.ended


@dataclass
class Case:
    exercise: Exercise
    record: Record
    steps: list[Step]
    compared: Counter[str] = field(default_factory=Counter)  # the true statements, by their kind

    def demand(self, kind: str, holds: object, said: Any, truth: Any = None) -> None:
        if not holds:
            raise Wrong(f"{kind}: the answer says {said}" + ("" if truth is None else f"\n  the witness saw {truth}"))
        self.compared[kind] += 1

    def same(self, kind: str, said: Any, truth: Any) -> None:
        self.demand(kind, said == truth and isinstance(said, bool) == isinstance(truth, bool), said, repr(truth))

    def keys(self, kind: str, item: Json, known: str) -> None:
        if not {*item} <= {*known.split()}:
            raise Wrong(f"{kind}: the test does not know the keys {sorted({*item} - {*known.split()})}")

    def parse(self, kind: str, pattern: str, text: str) -> re.Match[str]:
        found = re.fullmatch(pattern, text)
        if found is None:
            raise Wrong(f"{kind}: the test does not know the form of `{text}`")
        return found

    def in_order(self, names: set[str]) -> list[str]:
        return [name for name in self.exercise.servers if name in names]

    def step_at(self, at: Moment) -> Step:
        return next(step for step in reversed(self.steps) if step.began <= at)

    def find(self, what: str, step: Step, **fields: Any) -> list[Json]:
        return [fact for fact in self.record.find(what, step.began[0], step.ended[0], **fields) if step.has(fact["moment"])]

    def orders(self, step: Step, verb: str) -> list[Order]:
        return [order for order in self.record.orders if order.fields["verb"] == verb and step.has(order.at)]

    def states(self, name: str, step: Step) -> list[Json]:
        return self.record.states(name, step.began, step.ended)

    def may_be(self, target: str, name: str, step: Step) -> bool:
        """Whether a step's target, which may be a role, can mean that server."""
        return target == name or any(state["role"] == target for state in self.states(name, step))


def steps_of(exercise: Exercise, played: list[Json], record: Record) -> list[Step]:
    steps = [Step("", None, {}, "at the start", (0, 0))]
    for one, fact in zip(played, record.by_kind["step"], strict=True):
        number = one["number"] or None
        fields = exercise.steps[number - 1] if number else {}
        if fields.get("step") == "restart":  # it has several parts for each server
            fields = {"step": one["step"], "is_part": True} | ({"target": one["node"]} if one["step"] == "break" else {})

        steps[-1].ended = fact["moment"]
        steps.append(Step(str(number or one["phase"]), number, fields, one["text"], fact["moment"]))
    return steps


def counted(n: int, one: str, many: str) -> str:
    return f"{n} {one if n == 1 else many}"


def span(first: int, last: int) -> str:
    return f"entry {first}" if first == last else f"entries {first}-{last}"
