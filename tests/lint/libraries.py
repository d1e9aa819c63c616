"""libraries ROOT BUILD: every library that deploy/packages.txt asks users to install is used by the product.

A program of BUILD must call a function of the package. To be linked is not enough. A package of headers alone must be included."""
import functools
import os
import re
import subprocess
import sys
from pathlib import Path

import lint

LIST = "deploy/packages.txt"


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def symbols(path: str, which: str) -> set[str]:
    """The dynamic symbols of a file, without their versions. A linker script has none."""
    return {line.split()[-1].split("@")[0] for line in output("nm", "--dynamic", which, path).splitlines()}


def libraries(root: str) -> list[tuple[int, str]]:
    """The packages below the heading `# libraries`, each with its line."""
    path = Path(root, LIST)
    lines = path.read_text(encoding="utf-8").splitlines() if path.exists() else []
    if "# libraries" not in lines:
        return []

    first = lines.index("# libraries") + 1
    return [(number, line.split()[0]) for number, line in enumerate(lines[first:], first + 1) if line[:1].isalnum()]


@functools.cache
def called(build: str) -> set[str]:
    programs = [*Path(build, "node/main").glob("rehome-*"), Path(build, "cluster/command/rehome")]
    return set().union(*(symbols(str(program), "--undefined-only") for program in programs))


@functools.cache
def included(root: str) -> set[str]:
    sources = [path for path in lint.files(root, ".c", ".h") if not path.startswith("tests/")]
    text = "".join(Path(root, path).read_text(encoding="utf-8") for path in sources)
    return {os.path.basename(header) for header in re.findall(r"^#include <(.+)>", text, re.MULTILINE)}


def objection(package: str, root: str, build: str) -> str | None:
    files = output("dpkg-query", "--listfiles", package).splitlines()
    if not files:
        return f"{package} is not installed"

    shared = [path for path in files if path.endswith(".so")]
    if shared:
        offered = set().union(*(symbols(path, "--defined-only") for path in shared))
        return None if offered & called(build) else f"no program calls {package}"

    headers = {os.path.basename(path) for path in files if path.endswith(".h")}
    return None if headers & included(root) else f"no source includes {package}"


def main(root: str, build: str) -> None:
    findings = lint.Findings()
    for line, package in libraries(root):
        findings.seen += 1
        text = objection(package, root, build)
        if text is not None:
            findings.add(LIST, line, text)
    findings.end("libraries")


main(sys.argv[1], sys.argv[2])
