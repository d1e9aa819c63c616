"""stale TOOL RULES...: the sources of build/tidy that TOOL has not found clean yet, each with the stamp to create when it does.

A stamp is named after all that the result depends on: the tool's version, the RULES, the source and its headers. The stamps lie in the
user's cache, so a new clone finds them. The source that changed last comes first."""
import functools
import hashlib
import json
import os
import re
import subprocess
import sys
from pathlib import Path


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


@functools.cache
def digest(name: str) -> bytes:
    """Of a file with all that it includes; the floors rule out cycles."""
    text = (Path(name) if Path(name).exists() else Path("build/tidy", name)).read_bytes()
    headers = re.findall(rb'^#include "(.+)"', text, re.MULTILINE)
    return hashlib.sha256(text + b"".join(digest(header.decode()) for header in headers)).digest()


def main(tool: str, rules: list[str]) -> None:
    stamps = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "rehome", tool)
    stamps.mkdir(parents=True, exist_ok=True)
    common = output(tool, "--version").encode() + b"".join(map(digest, [*rules, "deploy/cmake/rehome.cmake"]))
    built = {os.path.relpath(entry["file"]) for entry in json.loads(Path("build/tidy/compile_commands.json").read_bytes())}
    built = {source for source in built if not source.startswith("build/") and "/planted/" not in source}
    if not built:
        sys.exit("saw no files: a gate that looks at nothing proves nothing")
    recent = output("git", "diff", "--name-only", "HEAD") + output("git", "log", "--format=", "--name-only", "-n", "500")
    for source in dict.fromkeys([*(name for name in recent.split() if name in built), *sorted(built)]):
        stamp = stamps / hashlib.sha256(common + digest(source)).hexdigest()
        if not stamp.exists():
            print(source, stamp, sep="\n")


main(sys.argv[1], sys.argv[2:])
