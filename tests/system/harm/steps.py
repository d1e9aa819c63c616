"""Finds the steps at which a command touches files, and makes one of them go wrong, both with strace."""
import re
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

CALLS = "/^(openat|write|pwrite64|f(data)?sync|fallocate|ftruncate|(rename|mkdir|unlink|symlink)(at2?)?|rmdir|kill)$"
# SQLite writes a file in hundreds of pages. Of one call on one file, the first and the last few are tried.
REPEATS_MAX = 6
# The name of a run has its time and pid, and that of a draft is random. The runs that a case prepares are of midnight.
FRESH = re.compile(r"\d{8}T(?!000000)\d{6}Z-|latest\.\d+|\.import-")
# These names have an index of the Raft log, which differs from run to run.
INDEXED = re.compile(r"before-\d+|\d{16}-\d{16}|snapshot-")


@dataclass
class Step:
    harm: str  # "fail", "kill" or "unreadable"
    call: str
    path: str
    nth: str  # as strace counts
    by_path: bool  # only the calls on this path count

    def options(self) -> list[str]:
        effect = {"fail": "error=ENOSPC", "kill": "signal=KILL", "unreadable": "error=EIO"}[self.harm]
        only = ["-P", self.path] if self.by_path else []
        return [*only, "-e", f"trace={self.call}", "-e", f"inject={self.call}:{effect}:when={self.nth}"]

    def has_hit(self, trace: str, root: Path) -> bool:
        """A command does not make the same calls each time, so a count may lead to a socket, or to nothing."""
        if self.harm == "kill":
            return "killed by SIGKILL" in trace
        return any("(INJECTED)" in line and str(root) in line for line in trace.splitlines())

    def __str__(self) -> str:
        return f"{self.harm} at {self.call} {self.nth} of {self.path}"


def steps_in(trace: str, root: Path) -> list[Step]:
    """Each write below `root` fails, and is the moment of a kill. Each file that is read becomes unreadable."""
    counts: Counter[tuple[str, str]] = Counter()
    writes: dict[tuple[str, str], list[tuple[str, bool]]] = {}
    reads: list[str] = []

    for line in trace.splitlines():
        call = line.partition("(")[0]
        found = re.search(rf'(?:\(\d+<|")({re.escape(str(root))}[^">]*)', line)
        path = found[1] if found else ""
        counts.update({(call, ""), (call, path)})

        if call == "kill" and "SIGTERM" in line:
            writes.setdefault((call, "a process"), []).append((str(counts[call, ""]), False))
        elif not path or " = -1 " in line or re.match(r"write\(\d+<pipe", line):
            continue
        elif call == "openat" and "O_CREAT" not in line:
            if "O_DIRECTORY" not in line and path not in reads and not FRESH.search(path):
                reads.append(path)
        else:
            by_path = call in ("openat", "write") and not FRESH.search(path) and not INDEXED.search(path)
            writes.setdefault((call, path), []).append((str(counts[call, path if by_path else ""]), by_path))

    steps = [Step("unreadable", "openat", path, "1+", True) for path in reads]
    for (call, path), repeats in writes.items():
        if len(repeats) > REPEATS_MAX and "write" in call:
            repeats = repeats[:REPEATS_MAX // 2] + repeats[-REPEATS_MAX // 2:]
        for nth, by_path in repeats:
            harms = ["kill"] if call == "kill" else ["fail", "kill"]
            steps += [Step(harm, call, path, nth, by_path) for harm in harms]
    return steps
