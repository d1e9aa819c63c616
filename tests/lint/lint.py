"""What the lints share: the tables, the files of a tree, and the reporting of findings."""
import fnmatch
import os
import sys
from typing import NamedTuple

HERE = os.path.dirname(os.path.abspath(__file__))
SKIPPED = {"build", ".git", "planted", "node_modules"}
GENERATED = {"proto/fields.h", "proto/numbered.h"}


def rows(name):
    """The rows of a table: words of each line, without comments and empty lines."""
    with open(os.path.join(HERE, name), encoding="utf-8") as table:
        for line in table:
            words = line.split("#")[0].split()
            if words:
                yield words


def files(root, *suffixes):
    """Paths below `root` with one of the suffixes, relative to it and sorted."""
    found = []
    for folder, below, names in os.walk(root):
        below[:] = [name for name in below if name not in SKIPPED and not name.startswith("build-")]
        found += [os.path.relpath(os.path.join(folder, name), root) for name in names if name.endswith(suffixes)]
    return sorted(found)


class Row(NamedTuple):
    pattern: str
    layer: int
    kind: str
    includes: list[str]


class Layers:
    """layers.txt: which folder a path belongs to, and what that folder may include."""

    def __init__(self) -> None:
        self.table = [Row(words[0], int(words[1]), words[2], words[3:]) for words in rows("layers.txt")]

    def folder(self, path: str) -> str | None:
        """The folder of the table that holds `path`, or None. Each role is a folder of its own."""
        parts = path.split("/")
        for row in self.table:
            depth = row.pattern.count("/") + 1
            head = "/".join(parts[:depth])
            if len(parts) > depth and fnmatch.fnmatch(head, row.pattern):
                return head
        return None

    def row(self, folder: str) -> Row:
        return next(row for row in self.table if fnmatch.fnmatch(folder, row.pattern))

    def is_pure(self, folder: str) -> bool:
        return self.row(folder).kind == "pure"

    def may_include(self, folder: str, other: str) -> bool:
        """Whether `folder` may include or link another folder."""
        own, below = self.row(folder), self.row(other)
        if self.table.index(below) >= self.table.index(own):
            return False

        for word in own.includes:
            if word.isdigit():
                if below.layer <= int(word) and below.kind != "main":
                    return True
            elif any(fnmatch.fnmatch(other, name) for name in (word, f"{os.path.dirname(folder)}/{word}")):
                return True
        return False


class Findings:
    """Collects findings, then exits: 0 clean, 1 with findings, 2 if there was nothing to check."""

    def __init__(self):
        self.seen = 0
        self.found = 0

    def add(self, path, line, text):
        self.found += 1
        print(f"{path}:{line}: {text}" if line else f"{path}: {text}")

    def end(self, what):
        if self.seen == 0:
            print(f"saw no {what}: a gate that looks at nothing proves nothing")
            sys.exit(2)
        print(f"{self.seen} {what}, {self.found} findings")
        sys.exit(1 if self.found else 0)
