"""stale [--changed] TOOL RULES...: the sources of build/tidy that TOOL has not found clean yet, each with the stamp to create when it does.

A stamp is named after all that the result depends on: the tool's version, the RULES, the source and its headers. The stamps lie in the
user's cache, so a new clone finds them.

--changed: only the sources that changed since the last release, and one that includes each changed header. Without the history, or
after a change of the RULES, that is all of them. A file that was only moved, or includes one that was, has not changed."""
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
def read(name: str) -> tuple[bytes, list[str]]:
    """The text of a file, and the headers that it names."""
    text = (Path(name) if Path(name).exists() else Path("build/tidy", name)).read_bytes()
    return text, [header.decode() for header in re.findall(rb'^#include "(.+)"', text, re.MULTILINE)]


@functools.cache
def digest(name: str) -> bytes:
    """Of a file with all that it includes; the layers rule out cycles."""
    text, headers = read(name)
    return hashlib.sha256(text + b"".join(map(digest, headers))).digest()


@functools.cache
def included(name: str) -> frozenset[str]:
    headers = read(name)[1]
    return frozenset(headers).union(*map(included, headers))


def without_paths(text: str) -> tuple[list[str], list[str]]:
    """The includes and the other words of a file, apart from what a move changes: folders, guards, and the order of includes."""
    text = re.sub(r"\b(?:\w+/)+(\w+\.[ch])\b", r"\1", text)
    text = re.sub(r"^#ifndef (\w+_H)\n#define \1$", "", text, flags=re.MULTILINE)
    include = re.compile(r'^#include ".+"', re.MULTILINE)
    return sorted(include.findall(text)), include.sub("", text).split()


def changed_since(commit: str) -> set[str]:
    changed = set(output("git", "ls-files", "--others", "--exclude-standard").splitlines())

    # A line is a status and a name. That of a renamed file has the old name and the new one.
    for line in output("git", "diff", "--name-status", "--find-renames", "-l0", "--diff-filter=d", commit).splitlines():
        names = line.split("\t")[1:]
        old, new = names[0], names[-1]
        if not new.endswith((".c", ".h")):
            changed.add(new)
        elif without_paths(output("git", "show", f"{commit}:{old}")) != without_paths(Path(new).read_text(encoding="utf-8")):
            changed.add(new)
    return changed


def changed_sources(built: set[str], rules: list[str]) -> set[str]:
    releases = tuple(folder.name for folder in Path("tests/compat").iterdir() if folder.is_dir())
    last = next((commit for commit in output("git", "rev-list", "HEAD").split() if commit.startswith(releases)), None)
    if last is None:
        return built

    changed = changed_since(last)
    if changed & set(rules):
        return built

    sources = changed & built
    for header in sorted(name for name in changed if name.endswith(".h")):
        if not any(header in included(source) for source in sources):
            sources.update([source for source in sorted(built) if header in included(source)][:1])
    return sources


def main(only_changed: bool, tool: str, rules: list[str]) -> None:
    stamps = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "rehome", tool)
    stamps.mkdir(parents=True, exist_ok=True)
    common = output(tool, "--version").encode() + b"".join(map(digest, [*rules, "deploy/cmake/rehome.cmake"]))
    built = {os.path.relpath(entry["file"]) for entry in json.loads(Path("build/tidy/compile_commands.json").read_bytes())}
    built = {source for source in built if not source.startswith("build/") and "/planted/" not in source}
    if not built:
        sys.exit("saw no files: a gate that looks at nothing proves nothing")
    for source in sorted(changed_sources(built, rules) if only_changed else built):
        stamp = stamps / hashlib.sha256(common + digest(source)).hexdigest()
        if not stamp.exists():
            print(source, stamp, sep="\n")


words = [word for word in sys.argv[1:] if word != "--changed"]
main("--changed" in sys.argv, words[0], words[1:])
