"""The places in a C file that can be mutated, and that file with a switch at each of them (switch.h).

This is no C parser. It relies on the layout that clang-format gives, and on braces around every body.
"""
import hashlib
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

Edit = tuple[int, int, str]  # replace the text from one offset to another; `@` stands for the number of the site

NO_CODE = re.compile(r"""/\*.*?\*/|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|^#(?:\\\n|[^\n])*""", re.S | re.M)
FUNCTION = re.compile(r"^\w[^;{}(]*?(\w+)\([^;{}]*\)\n(\{\n.*?^\})", re.S | re.M)
ASSERTION = re.compile(r"\b(?:ASSERT|ASSERT_SLOW|UNREACHABLE|static_assert)\(")
CONDITION = re.compile(r"\b(?:if|while) \(")
CALL = re.compile(r"(?<=[;{}:])\s*\n +((?:\(void\))?\w+(?:(?:\.|->)\w+)*)\(")
COMPARISON = re.compile(r"(?<= )[<>]=?(?=\s)")
WEAKER_OPERATOR = re.compile(r"[,;?:]|\s(?:&&|\|\||[&|^]|[-+|&=!]?=)\s|\breturn\b")
SHIFTED = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}


@dataclass(frozen=True)
class Site:
    name: str  # a hash that survives edits of other lines
    path: str
    line: int
    function: str
    kind: str
    change: str
    edits: tuple[Edit, ...]


def closing(code: str, start: int, step: int = 1) -> int:
    """The offset of the bracket that ends the level of `start`; with a step of -1, of the one that begins it."""
    depth = 0
    at = start
    while True:
        depth += step * ((code[at] in "([{") - (code[at] in ")]}"))
        if depth < 0:
            return at
        at += step


def only_code(text: str) -> str:
    """The text at the same offsets, without comments, literals, directives and assertions."""
    code = NO_CODE.sub(lambda m: re.sub(r".", "0" if m[0][0] in "'\"" else " ", m[0]), text)
    for m in ASSERTION.finditer(code):
        end = closing(code, m.end()) + 1
        code = code[:m.start()] + " " * (end - m.start()) + code[end:]
    return code


def operands(code: str, at: int) -> tuple[int, int]:
    """Where the comparison whose operator is at `at` begins and ends."""
    begin, end = closing(code, at, -1) + 1, closing(code, at)
    limits = [m for m in WEAKER_OPERATOR.finditer(code, begin, end) if closing(code, m.start()) == end]
    return (max([begin] + [m.end() for m in limits if m.start() < at]),
            min([end] + [m.start() for m in limits if m.start() > at]))


def mutations(text: str, code: str, first: int, last: int) -> Iterator[tuple[str, str, tuple[Edit, ...]]]:
    """The kind, the description and the edits of each mutation of one function body."""
    for m in CONDITION.finditer(code, first, last):
        begin, end = m.end(), closing(code, m.end())
        yield "negate", text[begin:end], ((begin, begin, "MUTANT_NEGATE(@, "), (end, end, ")"))

    for m in CALL.finditer(code, first, last):
        begin, end = m.start(1), closing(code, m.end()) + 1
        if code[end] == ";":
            yield "drop", text[begin:end], ((begin, begin, "MUTANT_DROP(@) "),)

    for m in COMPARISON.finditer(code, first, last):
        begin, end = operands(code, m.start())
        change = f"{text[begin:m.start()]}[{m[0]} to {SHIFTED[m[0]]}]{text[m.end():end]}"
        yield "shift", change, ((begin, begin, " MUTANT_SHIFT(@, ("), (m.start(), m.end(), f"), {m[0]}, ("), (end, end, "))"))


def find(path: str, text: str) -> list[Site]:
    code = only_code(text)
    seen: Counter[str] = Counter()
    sites = []
    for function in FUNCTION.finditer(code):
        for kind, change, edits in mutations(text, code, *function.span(2)):
            # Its negation would switch on a planted bug, for which a judge was made.
            if "PLANTED(" in change:
                continue

            change = " ".join(change.split())
            key = f"{path} {function[1]} {kind} {change}"
            seen[key] += 1
            name = hashlib.sha256(f"{key} {seen[key]}".encode()).hexdigest()[:10]
            sites.append(Site(name, path, text.count("\n", 0, edits[0][0]) + 1, function[1], kind, change, edits))
    return sites


def with_switches(text: str, numbers: dict[Site, int]) -> str:
    """The text with a switch at each site. Lines keep their numbers."""
    edits = [(begin, end, new.replace("@", str(number))) for site, number in numbers.items() for begin, end, new in site.edits]

    # The sort is stable, so a condition opens before the comparison that begins it.
    for begin, end, new in reversed(sorted(edits, key=lambda edit: edit[0])):
        text = text[:begin] + new + text[end:]
    return text
