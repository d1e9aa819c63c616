"""links ROOT: every link of a page leads to a file and a heading, and so does every page that a program or a comment names.

The pages of the package rehome-doc may link only to each other, because an installation has no sources. ROOT may also be the
installed folder of that package."""
import functools
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path

import lint

LINK = re.compile(r'(?:\]\(|\bsrc=")(?!\w+:)([^)"\s]+)')
NAMED = re.compile(r"(?<![\w/.$-])docs/[\w/-]+\.(?:md|html)(?:#[\w-]+)?")
PACKAGED = ("README.md", "CHANGELOG.md", "SECURITY.md", "docs")


def prose(page: Path) -> Iterator[tuple[int, str]]:
    """The lines outside code blocks, with their numbers."""
    fenced = False
    for number, line in enumerate(page.read_text(encoding="utf-8").splitlines(), 1):
        fenced ^= line.lstrip().startswith("```")
        if not fenced:
            yield number, line


@functools.cache
def anchors(page: Path) -> list[str]:
    """The anchor of each heading, as GitHub makes them."""
    headings = [line.lstrip("#").strip() for _, line in prose(page) if re.match(r"#+ ", line)]
    return [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings]


def problem(target: Path, anchor: str) -> str | None:
    if not target.exists():
        return "does not exist"
    if not anchor or target.suffix != ".md":
        return None

    count = anchors(target).count(anchor)
    if count == 0:
        return "names no heading"
    if count > 1:
        return "names several headings"
    return None


def is_packaged(path: str) -> bool:
    return path.split("/")[0] in PACKAGED


def check_page(root: Path, path: str, findings: lint.Findings) -> None:
    for number, line in prose(root / path):
        for link in LINK.findall(line):
            findings.seen += 1
            file, _, anchor = link.partition("#")
            target = os.path.normpath(os.path.join(os.path.dirname(path), file)) if file else path

            if why := problem(root / target, anchor):
                findings.add(path, number, f"{link} {why}")
            elif is_packaged(path) and not is_packaged(target):
                findings.add(path, number, f"{link} is not in the package: write `{target}` without a link")


def check_source(root: Path, path: str, findings: lint.Findings) -> None:
    text = (root / path).read_text(encoding="utf-8", errors="replace")
    for found in NAMED.finditer(text):
        findings.seen += 1
        file, _, anchor = found[0].partition("#")
        if why := problem(root / file, anchor):
            findings.add(path, text.count("\n", 0, found.start()) + 1, f"{found[0]} {why}")


def main(root: Path) -> None:
    findings = lint.Findings()
    for path in lint.files(str(root), ""):
        if path.endswith(".md"):
            check_page(root, path, findings)
        elif not path.startswith(("tests/", ".vagrant/")) and (root / path).is_file():  # tests make up pages
            check_source(root, path, findings)
    findings.end("links")


main(Path(sys.argv[1]))
