"""cmake ROOT: each library agrees with layers.txt in its kind and in what it links, and lists its sources by name."""
import os
import re
import sys
from collections.abc import Iterator
from typing import NamedTuple

import lint

LIBRARY = re.compile(r"^\s*rehome_library\(\s*(\w+)([^)]*)\)", re.MULTILINE)
USES = re.compile(r"\bUSES((?:\s+[a-z]\w*)*)")


class Library(NamedTuple):
    name: str
    path: str
    line: int
    pure: bool
    uses: list[str]


def libraries_in(path: str, code: str) -> Iterator[Library]:
    for found in LIBRARY.finditer(code):
        line = code.count("\n", 0, found.start(1)) + 1
        yield Library(found[1], path, line, "PURE" in found[2].split(), " ".join(USES.findall(found[2])).split())


def complaints(library: Library, layers: lint.Layers, folders: dict[str, str | None]) -> Iterator[str]:
    folder = folders[library.name]
    if folder is None:
        yield "is in no layer"
        return

    if library.pure != layers.is_pure(folder):
        yield "must not be PURE" if library.pure else "must be PURE"
    for name in library.uses:
        other = folders.get(name)
        if other is None or not layers.may_include(folder, other):
            yield f"uses {name}, which is not below {folder}"


def main(root: str) -> None:
    layers = lint.Layers()
    findings = lint.Findings()
    libraries: list[Library] = []
    for path in lint.files(root, "CMakeLists.txt", ".cmake"):
        findings.seen += 1
        with open(os.path.join(root, path), encoding="utf-8") as source:
            code = re.sub(r"#.*", "", source.read())

        libraries += libraries_in(path, code)
        for number, line in enumerate(code.splitlines(), 1):
            if re.search(r"\bGLOB(_RECURSE)?\b", line):
                findings.add(path, number, "name the sources, no GLOB")

    folders = {library.name: layers.folder(library.path) for library in libraries}
    for library in libraries:
        for text in complaints(library, layers, folders):
            findings.add(library.path, library.line, f"{library.name} {text} (tests/lint/layers.txt)")
    findings.end("files")


main(sys.argv[1])
