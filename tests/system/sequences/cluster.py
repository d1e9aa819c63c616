"""A cluster on this machine: runs commands in it, reads its state, and keeps a script of what was done.

Only this class knows where the processes run and keep their folders, so another backend is a subclass."""
import json
import os
import shlex
import signal
import sqlite3
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Any

from sites import Site

LINES_S = 8  # how long an interruption waits for its lines of output
GAP_S = 0.2  # the script leaves shorter pauses out

Json = dict[str, Any]
Record = tuple[Any, ...]


@dataclass(frozen=True)
class Backend:
    name: str
    disks: bool = False

    @property
    def cuts(self) -> bool:
        return self.name != "local"

    def options(self) -> list[str]:
        return ["--backend", self.name] + (["--disks"] if self.disks else [])


@dataclass(frozen=True)
class Interruption:
    """A signal that is sent `after_s` seconds after the command has printed so many lines."""
    signal: signal.Signals
    after_s: float
    lines: int = 0


@dataclass
class Result:
    words: list[str]
    code: int  # negative: the signal that ended it
    out: str
    err: str
    signalled_s: float | None = None
    hung: bool = False

    @property
    def said(self) -> str:
        return self.err + self.out

    def json(self) -> Json:
        """Empty if the command printed no object."""
        try:
            return dict(json.loads(self.out))
        except ValueError:
            return {}


def text_of(file: IO[bytes]) -> str:
    return os.pread(file.fileno(), 1 << 24, 0).decode(errors="replace")


def has_ended(process: subprocess.Popen[bytes], within_s: float) -> bool:
    try:
        process.wait(within_s)
        return True
    except subprocess.TimeoutExpired:
        return False


def interrupt(process: subprocess.Popen[bytes], err: IO[bytes], how: Interruption) -> bool:
    """Returns whether the command still ran."""
    until = time.monotonic() + LINES_S
    while text_of(err).count("\n") < how.lines and time.monotonic() < until:
        if has_ended(process, 0.01):
            return False
    if has_ended(process, how.after_s):
        return False

    # A terminal sends Ctrl-C to the command's children too.
    if how.signal == signal.SIGINT:
        os.killpg(process.pid, how.signal)
    else:
        process.send_signal(how.signal)
    return True


class Cluster:
    hang_s = 120  # longer than any time limit of a command

    def __init__(self, program: Path, folder: Path, name: str, site: Site, backend: Backend) -> None:
        self.program = program
        self.folder = folder
        self.name = name
        self.site = site
        self.backend = backend
        self.environment = {**os.environ, "REHOME_HOME": str(folder / "home"), "NO_COLOR": "1"}
        self.neighbour = ""  # the name of a second cluster in the same home
        self.neighbour_state = ""
        self.lines: list[str] = []
        self.idle_since = time.monotonic()

    # -- What the script repeats. --

    def note(self, line: str, began: float) -> None:
        if began - self.idle_since >= GAP_S:
            self.lines.append(f"sleep {began - self.idle_since:.1f}")
        self.lines.append(line)
        self.idle_since = time.monotonic()

    def type(self, words: list[str], interruption: Interruption | None = None) -> Result:
        began = time.monotonic()
        result = self.run(words, interruption)

        line = f'"$rehome" {shlex.join(words)}'
        if interruption and result.signalled_s is not None:
            alone = "--foreground " if interruption.signal == signal.SIGKILL else ""
            line = f"timeout {alone}--signal {interruption.signal.name} {result.signalled_s:.3f} {line}"
        if result.code > 0:
            line += f" # exit {result.code}"
        self.note(line, began)

        with (self.folder / "said.txt").open("a") as said:
            said.write(f"$ {line}\n{result.said}")
        return result

    def type_both(self, first: list[str], second: list[str], after_s: float) -> list[Result]:
        """Types the second command while the first may still run."""
        began = time.monotonic()
        with ThreadPoolExecutor(1) as pool:
            early = pool.submit(self.run, first)
            time.sleep(after_s)
            late = self.run(second)
        results = [early.result(), late]

        line = f'"$rehome" {shlex.join(first)} & sleep {after_s:.3f}; "$rehome" {shlex.join(second)}; wait'
        self.note(f"{line} # exit {results[0].code} and {results[1].code}", began)
        with (self.folder / "said.txt").open("a") as said:
            said.write(f"$ {line}\n{results[0].said}{results[1].said}")
        return results

    def up_words(self) -> list[str]:
        """Beside a cluster that is up, only one that is named may start."""
        return ["up", "--topology", "./site.yaml", *self.backend.options(), *(["--cluster", self.name] if self.neighbour else [])]

    def shell(self, line: str) -> None:
        began = time.monotonic()
        subprocess.run(["sh", "-c", line], cwd=self.folder, check=True)
        self.note(line, began)

    def write_file(self, name: str, text: str) -> None:
        self.shell(f"cat >{name} <<'END'\n{text}END")

    def script(self) -> str:
        head = ["#!/bin/sh", f"rehome=${{1:-{shlex.quote(str(self.program))}}}", 'cd "$(mktemp -d)" && export REHOME_HOME="$PWD/home"',
                """trap 'for name in $(ls home/clusters); do "$rehome" down --destroy --no-report --cluster "$name"; done' EXIT"""]
        return "\n".join(head + self.lines) + "\n"

    # -- The folders of the processes. --

    def folder_of(self, process: str) -> str:
        return f"home/clusters/{self.name}/proc/{process}"

    def copy_folder(self, process: str) -> None:
        self.shell(f"cp -a {self.folder_of(process)} copy-of-{process}")

    def delete_folder(self, process: str) -> None:
        folder = self.folder_of(process)
        if os.path.ismount(self.folder / folder):
            self.shell(f"find {folder} -mindepth 1 -delete")
        else:
            self.shell(f"rm -r {folder}")

    def put_folder_back(self, process: str) -> None:
        self.delete_folder(process)
        self.shell(f"cp -a copy-of-{process}/. {self.folder_of(process)}")

    def seed_folder(self, process: str, neighbour: str) -> None:
        """The neighbour may run, and its files then come and go."""
        self.delete_folder(process)
        self.shell(f"cp -a {self.folder_of(neighbour)}/. {self.folder_of(process)} 2>/dev/null || true")

    def delete_log(self, process: str) -> None:
        """Deletes the Raft log of a node, or the database of a controller side."""
        self.shell(f"(cd {self.folder_of(process)} && rm -rf raft joined icm.db*)")

    def query(self, process: str, file: str, sql: str) -> set[Record]:
        """Empty if the database cannot be read now."""
        address = (self.folder / self.folder_of(process) / file).as_uri() + "?mode=ro"
        try:
            with closing(sqlite3.connect(address, uri=True, timeout=0.5)) as database:
                return set(database.execute(sql))
        except sqlite3.Error:
            return set()

    def records(self, controller: str) -> set[Record]:
        """Two calls may wrongly share an ICRCallKey, so a record also has the id of its call at the node."""
        return self.query(controller, "icm.db", "SELECT ICRCallKey, Leg, Segment, CallReferenceID FROM Termination_Call_Detail")

    def outbox(self, pg: str) -> set[Record]:
        return self.query(pg, "outbox.db", "SELECT Number FROM Outbox")

    # -- What the script leaves out. --

    def run(self, words: list[str], interruption: Interruption | None = None) -> Result:
        # Files, because a daemon that inherits a pipe would keep it open.
        with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
            began = time.monotonic()
            process = subprocess.Popen([self.program, *words], cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL,
                                       stdout=out, stderr=err, start_new_session=True)

            signalled_s = None
            if interruption and interrupt(process, err, interruption):
                signalled_s = time.monotonic() - began

            hung = not has_ended(process, self.hang_s)
            if hung:
                os.killpg(process.pid, signal.SIGKILL)
            return Result(words, process.wait(), text_of(out), text_of(err), signalled_s, hung)

    def daemons(self) -> list[str]:
        """The pids of the processes that run in the cluster's folders, whether or not the command knows of them."""
        pattern = f"--state {self.folder}/home/clusters/{self.name}/proc/"
        return subprocess.run(["pgrep", "--full", "--", pattern], capture_output=True, text=True, check=False).stdout.split()

    def destroy(self) -> None:
        for name in filter(None, [self.name, self.neighbour]):
            self.run(["down", "--destroy", "--no-report", "--cluster", name])
