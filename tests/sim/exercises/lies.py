"""Shows that the comparison can fail: it falsifies true answers in one place at a time, and notes which kinds of lie are caught.

The lies are made without knowing what the judges look at. Each value of the JSON is changed, and each item of a list left out. Each
name, number and word of a row is changed, and each row left out. A single lie may happen to be true, as when a voter has two reasons
to refuse, so a kind is tried again in later exercises until it is caught."""
import copy
import re
from collections import Counter
from collections.abc import Iterator
from typing import Any

import claims_text
from case import Case, Wrong
from record import Json

Path = tuple[str | int, ...]
LEFT_OUT = object()
FAR = 10 ** 7  # more than any index, and than the microseconds of any step
TRIES_IN_ONE_ANSWER = 3
NAME_OR_NUMBER = re.compile(r"\bS\d\b|\d+")


def other_than(token: str, servers: list[str]) -> list[str]:
    if token in servers:
        return [name for name in servers if name != token]
    return [str(int(token) + 1), str(int(token) + FAR)] if token.isdigit() else [f"un{token}"]


def false_texts(token: re.Match[str], servers: list[str]) -> list[str]:
    return [token.string[:token.start()] + lie + token.string[token.end():] for lie in other_than(token[0], servers)]


def false_values(value: Any, servers: list[str]) -> list[Any]:
    if isinstance(value, bool):
        return [not value]
    if isinstance(value, int):
        return [value + 1, value + FAR]
    if isinstance(value, str):
        return [*other_than(value, servers)]
    return [FAR] if value is None else []


def json_lies(value: Any, path: Path, kind: str, servers: list[str]) -> Iterator[tuple[str, Path, list[Any]]]:
    if isinstance(value, dict):
        sort = " ".join(str(value[key]) for key in ("kind", "what") if key in value)
        for key, inner in value.items():
            yield from json_lies(inner, (*path, key), f"{kind} {sort} .{key}", servers)
    elif isinstance(value, list):
        for nth, inner in enumerate(value):
            sort = " ".join(str(inner[key]) for key in ("kind", "what") if isinstance(inner, dict) and key in inner)
            yield f"{kind} without an item {sort}", (*path, nth), [LEFT_OUT]
            yield from json_lies(inner, (*path, nth), kind, servers)
    else:
        yield kind + (" null" if value is None else ""), path, false_values(value, servers)
        if isinstance(value, str) and " " in value:
            for token in NAME_OR_NUMBER.finditer(value):
                yield f"{kind} after `{form_of(value[:token.start()])}` in `{form_of(value)}`", path, false_texts(token, servers)


def form_of(text: str) -> str:
    """A row without its names and numbers. One form stands for lists of any length, and for any quoted step."""
    return re.sub(r"#(,? ?#)+", "#", NAME_OR_NUMBER.sub("#", re.sub(r"`.*`", "`step`", " ".join(text.split()))))


def row_lies(parts: list[Json], servers: list[str]) -> Iterator[tuple[str, Path, list[Any]]]:
    for p, part in enumerate(parts):
        for r, row in enumerate(part["rows"]):
            path = ("parts", p, "rows", r)
            yield f"a missing row `{form_of(row['text'])}`", path, [LEFT_OUT]
            for key, text in row.items():
                for token in re.finditer(r"\w+", text):
                    kind = f"{form_of(token[0])} after `{form_of(text[:token.start()])}` in part {p + 1}"
                    yield kind, (*path, key), false_texts(token, servers)


def changed(value: Any, path: Path, lie: Any) -> Any:
    """A copy that shares all but the containers on the path."""
    value = copy.copy(value)
    if len(path) > 1:
        value[path[0]] = changed(value[path[0]], path[1:], lie)
    elif lie is LEFT_OUT:
        del value[path[0]]
    else:
        value[path[0]] = lie
    return value


def is_caught(case: Case, answer: Json, items: list[claims_text.Untold], path: Path, lie: Any) -> bool:
    """A lie in the object must be caught by the record, and not because the rows disagree with it."""
    false = changed(answer, path, lie)
    try:
        if path[0] == "raft":
            claims_text.judge_object(case, false["raft"])
        else:
            claims_text.judge_rows(case, false["raft"], false["parts"], items)
    except Wrong:
        return True
    return False


class Lies:
    def __init__(self) -> None:
        self.told: set[str] = set()
        self.caught: set[str] = set()

    def tell(self, case: Case, answer: Json) -> None:
        case = Case(case.exercise, case.record, case.steps)  # so that these comparisons do not count
        servers, items = case.exercise.servers, claims_text.judge_object(case, answer["raft"])
        tries: Counter[str] = Counter()
        for kind, path, lies in [*json_lies(answer["raft"], ("raft",), "raft", servers), *row_lies(answer["parts"], servers)]:
            kind = " ".join(kind.split())
            tries[kind] += 1
            if kind not in self.caught and tries[kind] <= TRIES_IN_ONE_ANSWER:
                self.told.add(kind)
                if any(is_caught(case, answer, items, path, lie) for lie in lies):
                    self.caught.add(kind)

    def uncaught(self) -> list[str]:
        return sorted(self.told - self.caught)
