"""snippets.py ROOT SEEDS PAGE...: play every piece of a scenario that the pages show, with seeds such as 1..5. No seed may fail.

A piece is a fence of the kind `yaml` or `text`, or code in a sentence, that has an entry such as `{step: …}`, `{at: …, fault: …}` or
`{id: …, judge: …}`. What it lacks of a whole file is added. With SEEDS `real`, each runs once on real processes, but for
lessons and given logs. A piece that names its `seed` is always simulated with that one.

Exit 0: all pass; 1: some do not, each with page and line; 2: the pages show none."""
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ENTRY = r"\{[^}\n]*\b(step|fault|judge): [^}\n…]*\}"
LIST_OF = {"step": "when", "fault": "faults", "judge": "promises"}
PLAYS = ("when", "faults", "actions")
AROUND_STEPS = """number: 100
backends: [local, sim]
target: leader
triggers: [{name: crash, how: crash, text: it dies}]
given: [{step: healthy, within: 30s, text: it is healthy}, {step: traffic, within: 15s, count: 10, text: calls are up}]
then: [{step: look_on, within: 10s, text: calls go on}, {step: break, within: 5s, text: a pass needs a fault}]
finally: [{step: heal, within: 10s, text: all is back}, {step: healthy, within: 30s, text: it is healthy}]
"""

# The site that a piece needs if it names this target; any other gets `small`.
SMALL = "cat deploy/topologies/small.yaml"
SITES = {"cvp1": "cat deploy/topologies/cvp.yaml", "client": SMALL + " | sed '/^fleets:/a\\  - {name: client, host: 42}'"}


def find(page: str) -> Iterator[tuple[int, str]]:
    """The pieces of a page, each with its line."""
    text = Path(page).read_text(encoding="utf-8")
    for match in re.finditer(r"^```(\w*)\n(.*?)^```|`(\{[^`\n]*\})`", text, re.M | re.S):
        piece = match[2] if match[3] is None else f"- {match[3]}\n"
        if match[1] in ("yaml", "text", None) and re.search(ENTRY, piece):
            yield text.count("\n", 0, match.start()) + 1, piece


def has(piece: str, *fields: str) -> bool:
    return any(re.search(rf"^{field}:", piece, re.M) for field in fields)


def complete(piece: str, root: str) -> str:
    """A whole scenario file."""
    if piece.lstrip().startswith("- "):
        piece = f"{LIST_OF[re.findall(ENTRY, piece)[0]]}:\n{piece}"
    if not has(piece, *PLAYS):
        piece += "faults: [{at: 0s, for: 5s, fault: crash, target: \"phones:callmanager\"}]\n"
    if has(piece, "name", "servers", "logs"):
        return piece

    site = next((command for target, command in SITES.items() if re.search(rf"\b{target}\b", piece)), SMALL)
    subprocess.run(f"{site} >site.yaml", shell=True, cwd=root, check=True)
    if has(piece, "when"):
        piece += AROUND_STEPS
    return f"name: piece\ntitle: A piece of the manual\ntopology: site.yaml\n{piece}"


def play(root: str, seeds: str, piece: str) -> str | None:
    """What the run printed, unless it passed."""
    Path(root, "piece.yaml").write_text(complete(piece, root), encoding="utf-8")
    if has(piece, "seed") or (seeds == "real" and has(piece, "lesson", "logs")):
        command = ["scenario", "run", "./piece.yaml", "--backend", "sim"]
    elif seeds == "real":
        command = ["scenario", "run", "./piece.yaml"]
    else:
        command = ["sim", "--scenario", "./piece.yaml", "--seeds", seeds]

    done = subprocess.run(["./rehome", *command], cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    passed = done.returncode == 0 and re.search(r" 0 failed|: pass", done.stdout)
    return None if passed else done.stdout


def main(root: str, seeds: str, pages: list[str]) -> int:
    pieces = [(page, line, piece) for page in pages for line, piece in find(page)]
    wrong = 0
    for page, line, piece in pieces:
        if (printed := play(root, seeds, piece)) is not None:
            wrong += 1
            print(f"{os.path.relpath(page)}:{line}: does not pass", *printed.splitlines(), sep="\n    ", flush=True)

    print(f"{len(pieces)} pieces, {wrong} findings")
    return 1 if wrong else 0 if pieces else 2


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2], sys.argv[3:]))
