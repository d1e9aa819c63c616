"""source ROOT: the rules for C that no other tool checks: comment style, sizes, include guards, first lines."""
import fnmatch
import os
import re
import sys

import lint

COLUMNS_MAX = 100
SOURCE_LINES_MAX = 800
SOURCE_LINES_GOOD = 500
HEADER_LINES_GOOD = 150
TOLERANCES = "cluster/judge/check/history/tolerance.h"
HISTORY = "cluster/judge/check/history/"
OUTAGE_READERS = [(f"cluster/{words[0]}", words[1]) for words in lint.rows("outages.txt")]
READS_OUTAGES = re.compile(r"\b(HISTORY_OUTAGES|history_outage\(|outages_n\b|outages_all_n\b)|\b(h|history)(->|\.)outages\b")
TOKEN = re.compile(r'/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'|//[^\n]*', re.S)
AUDIT = "cluster/sim/audit/"
AUDITS_OF_RAFT = {f"{AUDIT}audit_{topic}.c" for topic in "commit entries followers hooks log member node paper raft replica".split()}
RULE = re.compile(r"\baudit_rule_(?:safety|always|when|soon|eventually)\(.*?\);$", re.S | re.M)
RULE_VALUES = re.compile(r'"[^"\n]*: "\s*"[^"]*%')
RULE_SERVER = re.compile(r"\bn->name\b|\baudit_rule_name\(")


def slash_comments(text):
    """The lines that hold a // comment, strings and block comments left out."""
    for token in TOKEN.finditer(text):
        if token[0].startswith("//"):
            yield text.count("\n", 0, token.start()) + 1


def look_at_check(findings, path, lines):
    for number, line in enumerate(lines, 1):
        if re.search(r"(->|\.)value2?\b", line):
            findings.add(path, number, "a check reads an event by the accessors of node/base/event_values.h")
        if re.match(r"#define \w+_(US|MS)\s", line) and path != TOLERANCES:
            findings.add(path, number, f"a time of a check belongs in {TOLERANCES}")


def look_at_outages(findings: lint.Findings, path: str, lines: list[str]) -> None:
    """Only history/ and the functions of outages.txt read the list of outages, and each of those still does."""
    patterns = {pattern for file, pattern in OUTAGE_READERS if file == path}
    unused = set(patterns)
    function = ""
    for number, line in enumerate(lines, 1):
        if start := re.match(r"[a-z].*?(\w+)\(", line):
            function = start[1]
        if READS_OUTAGES.search(line):
            allowed = {pattern for pattern in patterns if fnmatch.fnmatch(function, pattern)}
            unused -= allowed
            if not allowed:
                findings.add(path, number, f"{function} reads the list of outages; ask {HISTORY}disturbance.h")
    for pattern in sorted(unused):
        findings.add(path, 1, f"{pattern} no longer reads the outages; delete its row in tests/lint/outages.txt")


def look_at_rules(findings: lint.Findings, path: str, text: str) -> None:
    """A student of Raft reads these rules. Without values, the audit would print their C condition."""
    for rule in RULE.finditer(text):
        number = text.count("\n", 0, rule.start()) + 1
        if not RULE_VALUES.search(rule[0]):
            findings.add(path, number, 'a rule around Raft needs values: write "the rule: ", and then a sentence with them')
        elif not RULE_SERVER.search(rule[0]):
            findings.add(path, number, "a rule around Raft names its server: pass n->name or audit_rule_name(c)")


def look(findings, path, text):
    lines = text.splitlines()
    for number in slash_comments(text):
        findings.add(path, number, "// is for scratch; write /* */")
    for number, line in enumerate(lines, 1):
        if len(line) > COLUMNS_MAX:
            findings.add(path, number, f"longer than {COLUMNS_MAX} columns")
        if re.match(r"\s*typedef\s+(struct|enum|union)\b", line):
            findings.add(path, number, "no typedef of a struct, an enum or a union")
        if re.search(r"\bpragma_\w+\s*\(", line, re.I):
            findings.add(path, number, "a PRAGMA with an argument is no table: SQLite versions read it differently")
    if path.startswith("cluster/judge/check/"):
        look_at_check(findings, path, lines)
    if path.startswith("cluster/") and not path.startswith(HISTORY):
        look_at_outages(findings, path, lines)
    if path in AUDITS_OF_RAFT:
        look_at_rules(findings, path, text)
    header = path.endswith(".h")
    if not header and len(lines) > SOURCE_LINES_MAX:
        findings.add(path, 1, f"{len(lines)} lines, more than {SOURCE_LINES_MAX}: two modules")
    elif len(lines) > (HEADER_LINES_GOOD if header else SOURCE_LINES_GOOD):
        print(f"{path}:1: warning: {len(lines)} lines")
    if header:
        stem = os.path.basename(path)[:-2]
        guard = re.sub(r"[^A-Z0-9]", "_", path.upper())
        if not lines or not lines[0].startswith(f"/* {stem}: "):
            findings.add(path, 1, f"a header begins with `/* {stem}: ` and one sentence about it")
        if f"#ifndef {guard}" not in lines or f"#define {guard}" not in lines:
            findings.add(path, 1, f"the include guard is {guard}")


def main(root):
    findings = lint.Findings()
    for path in lint.files(root, ".c", ".h"):
        findings.seen += 1
        with open(os.path.join(root, path), encoding="utf-8") as source:
            look(findings, path, source.read())
    findings.end("files")


main(sys.argv[1])
