"""references ROOT: every path, header and unit test that a comment or a page names exists."""
import glob
import os
import re
import sys
from collections.abc import Iterator

import lint

PATH = re.compile(r"(?<![\w/.$-])(?:node|proto|cluster|tests|deploy|docs)/[\w/.*-]*[\w*]")
NAME = re.compile(r"(?<![\w/.<*-])[a-z]\w+\.[ch]\b")
TEST = re.compile(r"\btest_[a-z0-9_]+?__[a-z0-9_]+")
COMMENT = re.compile(r'"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])\'|(/\*.*?\*/|//[^\n]*)', re.DOTALL)
EXAMPLE = re.compile(r"[A-Z]{2}")  # a part in capitals stands for any name


def read(root: str, path: str) -> str:
    with open(os.path.join(root, path), encoding="utf-8") as file:
        return file.read()


def prose(path: str, text: str) -> Iterator[tuple[int, str]]:
    """The lines of a page outside its code blocks, or the comments of a source, with their numbers."""
    if path.endswith(".md"):
        fenced = False
        for number, line in enumerate(text.splitlines(), 1):
            fenced ^= line.lstrip().startswith("```")
            if not fenced:
                yield number, line
    else:
        yield from ((text.count("\n", 0, found.start()) + 1, found[1]) for found in COMMENT.finditer(text) if found[1])


def exists(root: str, path: str) -> bool:
    """Whether the path exists. A module may be named without its suffix, and an ADR by its number."""
    return path in lint.GENERATED or any(glob.glob(path + rest, root_dir=root) for rest in ("", ".*", "-*.md"))


def main(root: str) -> None:
    findings = lint.Findings()
    texts = {path: read(root, path) for path in lint.files(root, ".c", ".h", ".proto", ".md")}
    known = {os.path.basename(path) for path in [*texts, *lint.GENERATED]}
    known.update(test for path, text in texts.items() if path.endswith(".c") for test in TEST.findall(text))
    for path, text in texts.items():
        findings.seen += 1
        for number, words in prose(path, text):
            dead = [name for name in PATH.findall(words) if not exists(root, name)]
            dead += [name for name in NAME.findall(words) + TEST.findall(words) if name not in known]
            for name in dead:
                if not EXAMPLE.search(name.replace("README", "").replace("CMake", "")):
                    findings.add(path, number, f"{name} does not exist")
    findings.end("files")


main(sys.argv[1])
