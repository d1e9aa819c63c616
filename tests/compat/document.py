"""A drawn file as a tree of fields: its YAML, and the parts that it can do without."""
import json
import re
from typing import Any

Place = tuple[str | int, ...]  # the keys and positions that lead to a part

# Without one of these, a file or its item is refused, so the shrinker need not try.
NEEDED = {"name", "title", "text", "step", "within", "at", "for", "fault", "id", "judge", "number", "backends", "triggers", "topology", "site",
          "nodes", "peripheral_gateways", "controllers", "fleets", "recorders", "groups", "phones", "skills", "dialled", "agents", "channels",
          "group"}


def in_one_line(value: Any) -> str:
    if isinstance(value, dict):
        return "{" + ", ".join(f"{name}: {in_one_line(field)}" for name, field in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(in_one_line, value)) + "]"
    if isinstance(value, str) and re.fullmatch(r"\w[\w ./%-]*", value):
        return value
    return json.dumps(value)


def yaml_of(fields: dict[str, Any]) -> str:
    lines = []
    for name, value in fields.items():
        if isinstance(value, list) and value and isinstance(value[0], dict):
            lines += [f"{name}:", *(f"  - {in_one_line(item)}" for item in value)]
        else:
            lines.append(f"{name}: {in_one_line(value)}")
    return "".join(f"{line}\n" for line in lines)


def parts_of(value: Any, place: Place = ()) -> list[Place]:
    """The optional fields and the items of lists. A part comes before those that it holds."""
    children: list[tuple[str | int, Any]] = []
    if isinstance(value, dict):
        children = [(name, field) for name, field in value.items() if name not in NEEDED]
    elif isinstance(value, list):
        children = [(position, item) for position, item in enumerate(value) if isinstance(item, dict)]
    return [part for key, child in children for part in [(*place, key), *parts_of(child, (*place, key))]]


def without(value: Any, left_out: set[Place], place: Place = ()) -> Any:
    if isinstance(value, dict):
        return {name: without(field, left_out, (*place, name)) for name, field in value.items() if (*place, name) not in left_out}
    if isinstance(value, list):
        return [without(item, left_out, (*place, at)) for at, item in enumerate(value) if (*place, at) not in left_out]
    return value
