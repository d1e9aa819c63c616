#!/usr/bin/env python3
"""conformance.py [--print] ROOT: every row of the checklist on redundancy has a test with a `conforms:` mark.

A comment `conforms: 5, 23` on the line above a test declares that it covers these rows of the checklist (conformance.txt):

    /* conforms: 42 */                                  # conforms: 44
    TEST(test_pg_tcd__…)                                @test "…" {

    /* conforms: 17 */                                  # conforms: 5
    {"REG-4", "…", …},       (cluster/judge/check)            - {id: S1-PHONES, …   (deploy/scenarios)

--print lists the rows with their tests, in Markdown. Each row needs a test or a stated exception:
a "simplified" row has both, a "left out" row has no test, and both kinds name an ADR.
"""
import os
import re
import sys

from lint import Findings, files

ROWS = "tests/lint/conformance.txt"
TAG = re.compile(r"^\s*(?:/\*|#)\s*conforms:\s*([0-9, ]+?)\s*(?:\*/)?\s*$")
SUBJECTS = [  # what may follow a mark: the files, the pattern of the line, and the format of its name on the page
    (re.compile(r"^tests/unit/[\w/]+/test_\w+\.c$"), re.compile(r"^TEST(?:_WITH)?\(\s*(test_\w+__\w+)"), "`{}`"),
    (re.compile(r"^tests/command/\w+\.bats$"), re.compile(r'^@test "(.+)" \{$', re.MULTILINE), "{file}: {}"),
    (re.compile(r"^cluster/judge/check/\w+\.c$"), re.compile(r'^\s*\{"([A-Z0-9-]+)",'), "check {}"),
    (re.compile(r"^deploy/scenarios/[\w-]+\.yaml$"), re.compile(r"^\s*- \{id: ([A-Z0-9-]+),"), "check {}"),
]
HEAD = """# Conformance

Each row is a statement about redundancy, nearly all from Cisco's design guide, with the tests that show it in rehome, or why it is left out.
Unless it says otherwise, a row assumes a backup for what fails, and nodes that keep their quorum.
A name in `code` is a unit test; a check (`rehome explain S1-PHONES`) is judged in all runs or those of its scenario, on
real processes and in the simulation; the others are files of `tests/command`.

| # | behaviour | shown by |
|---|---|---|
"""


def read_rows(root, found):
    """number -> (line, behaviour, how, adr)"""
    rows = {}
    path = os.path.join(root, ROWS)
    if not os.path.exists(path):
        return rows
    with open(path, encoding="utf-8") as table:
        for at, line in enumerate(table, 1):
            if line.startswith("#") or not line.strip():
                continue
            cells = [cell.strip() for cell in line.split("|")]
            if len(cells) != 4 or not cells[0].isdigit() or int(cells[0]) in rows:
                found.add(ROWS, at, "not a row: number | behaviour | how | ADR, each number once")
                continue
            rows[int(cells[0])] = (at, *cells[1:])
    return rows


def read_tags(root, rows, found):
    """row number -> names of the tests that cover it"""
    shown = {number: [] for number in rows}
    for path in files(root, ".c", ".bats", ".yaml"):
        subject = next(((pattern, text) for where, pattern, text in SUBJECTS if where.match(path)), None)
        with open(os.path.join(root, path), encoding="utf-8") as source:
            lines = source.read().split("\n")
        for at, line in enumerate(lines, 1):
            tag = TAG.match(line)
            if not tag:
                continue
            # The name of a unit test may be wrapped to the next line.
            name = subject[0].match("\n".join(lines[at:at + 2])) if subject else None
            if not name:
                found.add(path, at, "a tag without a test or a check on the next line")
                continue
            for number in map(int, re.findall(r"\d+", tag[1])):
                if number in shown:
                    shown[number].append(subject[1].format(name[1], file=os.path.basename(path)))
                else:
                    found.add(path, at, f"there is no row {number}")
    return shown


def adr_of(root, number):
    """The file of an ADR, or None."""
    folder = os.path.join(root, "docs/development/adr")
    names = os.listdir(folder) if os.path.isdir(folder) else []
    return next((name for name in sorted(names) if number and name.startswith(number + "-")), None)


def make_page(root, rows, shown, found):
    text = HEAD
    for number, (at, behaviour, how, adr) in sorted(rows.items()):
        simplified, left_out = how.startswith("simplified: "), how.startswith("left out: ")
        file = adr_of(root, adr)
        if how and not simplified and not left_out:
            found.add(ROWS, at, f"row {number} is neither simplified nor left out")
        if how and not file:
            found.add(ROWS, at, f"row {number} differs, and there is no ADR {adr or 'named'} that says why")
        if left_out and shown[number]:
            found.add(ROWS, at, f"row {number} is left out, and shown by {shown[number][0]}")
        if not left_out and not shown[number]:
            found.add(ROWS, at, f"nothing shows row {number}: {behaviour}")
        cells = [f"**{how.split(':')[0]}:**{how.split(':', 1)[1]} (ADR {adr})"] if how else []
        text += f"| {number} | {behaviour} | {'<br>'.join(cells + shown[number])} |\n"
    return text


def main():
    root = [word for word in sys.argv[1:] if word != "--print"][0]
    found = Findings()
    rows = read_rows(root, found)
    shown = read_tags(root, rows, found)
    found.seen = len(rows)
    text = make_page(root, rows, shown, found)
    if "--print" in sys.argv:
        print(text)
    found.end("rows of the checklist")


main()
