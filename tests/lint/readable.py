"""readable ROOT [PATH...]: the rules of docs/development/style.md for `?:` and for blank lines, in C sources.

With PATHs, only the files below them are read.
"""
import os
import re
import sys

import lint

CONDITIONALS_PER_1000_MAX = 20
PARAGRAPH_LINES_MAX = 24

TOKEN = re.compile(r'/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'|\w+|->|[-+*/%&|^!=<>]=|\S', re.S)
OPENING = {"(", "[", "{"}
CLOSING = {")", "]", "}"}
ASSIGNMENTS = {"=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^="}
BOUNDARIES = {";", ",", "?", ":", "return", "else"} | ASSIGNMENTS


def tokenize(text: str) -> tuple[list[str], list[int]]:
    """The tokens without comments and line continuations, and the offset of each."""
    found = [match for match in TOKEN.finditer(text) if not match[0].startswith(("/*", "\\"))]
    return [match[0] for match in found], [match.start() for match in found]


def operand_end(tokens: list[str], start: int) -> int:
    """The index after the operand of `?:` that begins at `start`."""
    depth = nested = 0
    for index in range(start, len(tokens)):
        token = tokens[index]
        if token in OPENING:
            depth += 1
        elif token in CLOSING:
            depth -= 1
            if depth < 0:
                return index
        elif depth == 0 and token == "?":
            nested += 1
        elif depth == 0 and token == ":" and nested > 0:
            nested -= 1
        elif depth == 0 and token in {":", ";", ","}:
            return index
    return len(tokens)


def boundary_before(tokens: list[str], end: int) -> int:
    """The index of the token before the expression that ends at `end`."""
    depth = 0
    for index in range(end - 1, -1, -1):
        token = tokens[index]
        if depth == 0 and (token in BOUNDARIES or token in OPENING or token == "}"):
            return index
        if token in CLOSING:
            depth += 1
        elif token in OPENING:
            depth -= 1
    return 0


def is_conditional(operand: list[str]) -> bool:
    """Whether the operand is a `?:` itself, with or without parentheses."""
    if operand[:1] == ["("] and operand_end(operand, 1) == len(operand) - 1:
        operand = operand[1:-1]

    depth = 0
    for token in operand:
        depth += (token in OPENING) - (token in CLOSING)
        if token == "?" and depth == 0:
            return True
    return False


def misuse(tokens: list[str], mark: int) -> str:
    """What is wrong with the `?:` whose question mark is at `mark`; empty if nothing."""
    colon = operand_end(tokens, mark + 1)
    end = operand_end(tokens, colon + 1)
    operands = [tokens[mark + 1:colon], tokens[colon + 1:end]]
    before = boundary_before(tokens, mark)

    if any(is_conditional(operand) for operand in operands):
        return "a chain of ?:; use if, switch or a table"

    if tokens[before] == "=" and tokens[boundary_before(tokens, before) + 1:before] in operands:
        return "x = c ? y : x; use if, min, max or TRY"

    is_statement = tokens[before] in {";", "{", "}"} and tokens[end:end + 1] == [";"]
    is_callee = tokens[before] == "(" and tokens[end:end + 2] == [")", "("]
    if is_statement or is_callee:
        return "?: chooses an action; use if"
    return ""


def look_at_conditionals(findings: lint.Findings, path: str, text: str) -> int:
    """Report each misuse of `?:`, and return how many `?:` there are."""
    tokens, offsets = tokenize(text)
    marks = [index for index, token in enumerate(tokens) if token == "?"]

    for mark in marks:
        problem = misuse(tokens, mark)
        if problem:
            findings.add(path, text.count("\n", 0, offsets[mark]) + 1, problem)
    return len(marks)


def look_at_paragraphs(findings: lint.Findings, path: str, text: str) -> None:
    """Report long runs of statements in a function. Each case of a switch is a step of its own."""
    inside = False
    statements = 0

    for number, line in enumerate(text.splitlines(), 1):
        if line in {"{", "}"}:
            inside = line == "{"

        if not inside or not line or re.match(r"\s*(case|default)\b", line):
            statements = 0
        elif line.endswith((";", "{", "}")):
            statements += 1
            if statements == PARAGRAPH_LINES_MAX + 1:
                findings.add(path, number, f"over {PARAGRAPH_LINES_MAX} lines without a blank line")


def code_lines(text: str) -> int:
    """How many lines have more than comments."""
    code = re.sub(r"/\*.*?\*/", "", text, flags=re.S)
    return sum(1 for line in code.splitlines() if line.strip())


def main(root: str, below: list[str]) -> None:
    findings = lint.Findings()
    conditionals = lines = 0

    for path in lint.files(root, ".c", ".h"):
        if below and not path.startswith(tuple(below)):
            continue

        findings.seen += 1
        with open(os.path.join(root, path), encoding="utf-8") as source:
            text = source.read()

        count = look_at_conditionals(findings, path, text)
        look_at_paragraphs(findings, path, text)
        if path.endswith(".c") and not path.startswith("tests/"):
            conditionals += count
            lines += code_lines(text)

    density = 1000 * conditionals // max(lines, 1)
    print(f"{conditionals} ?: in {lines} lines of product code, {density} in 1,000")
    if density > CONDITIONALS_PER_1000_MAX:
        findings.add("docs/development/style.md", 0, f"more than {CONDITIONALS_PER_1000_MAX} ?: in 1,000 lines")
    findings.end("files")


main(sys.argv[1], sys.argv[2:])
