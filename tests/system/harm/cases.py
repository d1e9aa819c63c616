"""The commands that change stored state: how each is prepared, and how its effect is seen."""
import json
import os
import shutil
import signal
import subprocess
from pathlib import Path
from typing import Any

CHECKOUT = Path(__file__).resolve().parents[3]
SMALL = "up --topology small --calls-per-second 0 --listen 0"
TIMEOUT_S = 180


class Wrong(Exception):
    pass


class Case:
    words = ""
    done_already = 0  # the exit code if the effect is there before
    undo = ""  # the label of the undo that the command must print
    piecemeal = False  # it may stop between its pieces
    commit = ""  # a pattern for the steps that the short form always tries

    def __init__(self, program: Path, folder: Path) -> None:
        self.folder = folder
        self.root = folder / "root"
        self.home = self.root / "home"
        self.cluster = self.home / "clusters/small"
        self.orphans = 0  # processes that `down` did not know of
        self.root.mkdir()
        (folder / "rehome").symlink_to(program)
        self.environment = {**os.environ, "REHOME_HOME": str(self.home), "PATH": f"{folder}:{os.environ['PATH']}"}

    def run(self, argv: list[str]) -> subprocess.CompletedProcess[str]:
        return subprocess.run(argv, env=self.environment, cwd=self.folder, stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, timeout=TIMEOUT_S)

    def argv(self, words: str) -> list[str]:
        return ["rehome", *(word.format(root=self.root, checkout=CHECKOUT) for word in words.split())]

    def do(self, *commands: str) -> str:
        for words in commands:
            result = self.run(self.argv(words))
            if result.returncode != 0:
                raise Wrong(f"`{words}` ended with {result.returncode}: {result.stderr}")
        return result.stdout

    def pids(self) -> list[int]:
        return [int(pid) for pid in self.run(["pgrep", "-f", f"rehome-.*{self.home}"]).stdout.split()]

    def stop(self) -> None:
        self.run(self.argv("down --no-report --cluster small"))
        for pid in self.pids():
            os.kill(pid, signal.SIGKILL)
            self.orphans += 1

    def forwards(self) -> Any:
        """Also those of a backup that is incomplete, as before a recovery."""
        seen = self.folder / "seen.backup"
        seen.unlink(missing_ok=True)
        result = self.run(self.argv("raft backup seen.backup"))
        if not seen.exists():
            raise Wrong(f"`raft backup` ended with {result.returncode}: {result.stderr}")
        return json.loads(seen.read_text())["forwards"]

    def prepare(self) -> None:
        pass

    def reset(self) -> None:
        """Bring back the state that `prepare` left."""
        self.stop()
        pristine = self.folder / "pristine"
        if not pristine.exists():
            shutil.copytree(self.root, pristine, symlinks=True)
        shutil.rmtree(self.root)
        shutil.copytree(pristine, self.root, symlinks=True)

    def state(self) -> Any:
        raise NotImplementedError


class Kept(Case):
    """A cluster that is down. Its forward is newer than its backup."""

    def prepare(self) -> None:
        self.do(SMALL, "raft backup {root}/old.backup", "forward 1060 1001", "down --no-report")


class Backup(Kept):
    words = "raft backup {root}/latest.backup"
    commit = r"at write.*backup"

    def prepare(self) -> None:
        super().prepare()
        (self.root / "latest.backup").symlink_to("old.backup")

    def state(self) -> Any:
        return json.loads((self.root / "old.backup").read_text())["forwards"], self.forwards()


class Restore(Kept):
    words = "raft restore {root}/old.backup --yes"
    undo = "undo:"
    commit = r"rename.*(carried|before)|fsync.*small$|unreadable.*joined"

    def state(self) -> Any:
        return self.forwards()


class Recover(Kept):
    words = "raft recover pub --yes"
    done_already = 1
    commit = r"rename.*carried|fsync.*small$|unreadable.*pub/raft/stamp"

    def prepare(self) -> None:
        super().prepare()
        for node in ("sub1", "sub2"):
            shutil.rmtree(self.cluster / "proc" / node / "raft")

    def state(self) -> Any:
        return self.forwards(), (self.cluster / "carried").exists()


class Edit(Kept):
    words = f"{SMALL} --phones 50"
    undo = "undo the edit:"
    commit = r"rename.*cluster.json|unreadable.*small/topology"

    def state(self) -> Any:
        self.stop()
        return (self.cluster / "topology.yaml").read_text(), self.forwards()


class FirstUp(Case):
    words = SMALL

    def state(self) -> Any:
        running = self.run(self.argv("status")).returncode in (0, 1)
        self.stop()
        return running


class Down(Case):
    words = "down"
    piecemeal = True
    commit = r"at kill 8 |(fail at write|unreadable).*cluster.json"

    def reset(self) -> None:
        super().reset()
        self.do(SMALL)

    def state(self) -> Any:
        verdicts = [json.loads(path.read_text()) for path in self.home.glob("runs/*/verdict.json")]
        return bool(self.pids()), {verdict["verdict"] == "fail" for verdict in verdicts}


class Destroy(Kept):
    words = "down --destroy --no-report"
    done_already = 69
    piecemeal = True
    commit = r"rename|rmdir.*keys"

    def state(self) -> Any:
        if self.cluster.exists() and not self.forwards():
            raise Wrong("the cluster is half removed")
        return os.listdir(self.home / "clusters")


class Trim(Kept):
    words = "runs trim"
    done_already = 69
    piecemeal = True
    commit = r"rename|fallocate.*sub1"

    def prepare(self) -> None:
        super().prepare()
        self.do(f"{SMALL} --budget 16MB", "down --no-report")
        (self.cluster / "proc/pub/sip.jsonl").write_bytes(b"\n" * 14_000_000)

    def state(self) -> Any:
        events = (self.cluster / "proc/sub1/events.jsonl").read_bytes()
        noted = (self.cluster / "proc/trimmed.jsonl").exists()
        if events[0] == 0 and not noted:
            raise Wrong("events are gone, and nothing says so")
        return noted, len(events.lstrip(b"\0"))


class Kill(Case):
    words = "kill sub2 --how hang --no-wait"
    done_already = 73
    commit = r"at write.*events|unreadable.*(sub2/pid|operator/events)"

    def prepare(self) -> None:
        self.do(SMALL, Kill.words)

    def reset(self) -> None:
        self.do("heal --no-wait")

    def state(self) -> Any:
        """The list of faults, the process, and the events for the judges."""
        listed = len(json.loads(self.do("faults --json"))["faults"])
        pid = (self.cluster / "proc/sub2/pid").read_text().split()[0]
        events = (self.cluster / "proc/operator/events.jsonl").read_text()
        return listed, ") T " in Path(f"/proc/{pid}/stat").read_text(), events.count('"fault"') - events.count('"heal"')


class Heal(Kill):
    words = "heal --no-wait"
    done_already = 0

    def reset(self) -> None:
        self.do(self.words, Kill.words)


class Start(Heal):
    words = "start sub2 --no-wait"


class RestoreRunning(Restore):
    commit = r"fail at rename.*carried|unreadable.*pub/pid"

    def reset(self) -> None:
        super().reset()
        self.do(SMALL)


class Files(Case):
    """The effect is in the files that match a pattern."""
    pattern = ""

    def state(self) -> Any:
        return {str(path): hash(path.read_bytes()) for path in self.root.glob(self.pattern)}


class Prune(Files):
    words = "runs prune --keep 1"
    pattern = "home/runs/*/*"
    piecemeal = True
    commit = "unreadable"

    def prepare(self) -> None:
        for day, verdict in enumerate(["pass", "fail", "pass"], 1):
            run = self.home / f"runs/2026010{day}T000000Z-small-99999999"
            run.mkdir(parents=True)
            (run / "run.db").write_text(verdict)
            (run / "verdict.json").write_text(json.dumps({"verdict": verdict}))


class Check(Files):
    words = "check {root}/run"
    pattern = "run/*.[jh]???"
    commit = r"at write .*verdict"

    def prepare(self) -> None:
        self.do("chaos --backend sim --topology small --duration 2s --seed 1 --report {root}/run", Check.words)


class Report(Check):
    words = "report {root}/run -o {root}/mine.html"
    pattern = "mine.html"
    commit = r"write 1 .*mine"

    def prepare(self) -> None:
        super().prepare()
        (self.root / "mine.html").write_text("an earlier report")


class Campaign(Case):
    words = "chaos --backend sim --topology small --duration 2s --seeds 1..1 --report {root}/out"
    commit = r"rename.*seed-1"

    def state(self) -> Any:
        return [json.loads(path.read_text())["verdict"] for path in self.root.glob("out/seed-*.json")]


class New(Files):
    words = "topology new {root}/site.yaml"
    pattern = "site.yaml"
    done_already = 73


class Import(New):
    words = ("topology import {checkout}/docs/example-export -o {root}/site.yaml --publisher cucm-pub --pg-user pguser"
             " --ctimanagers cucm-sub1,cucm-sub2")
    commit = "renameat2"


class ImportAgain(Files):
    words = Import.words + " --places Leeds"
    pattern = "site*"
    commit = r"rename.*site.yaml"

    def prepare(self) -> None:
        self.do(Import.words)
        with open(self.root / "site.yaml", "a", encoding="utf-8") as file:
            file.write("# an edit\nprofile: slow\n")


class Keys(Case):
    words = "topology keys {checkout}/deploy/topologies/small.yaml {root}/keys"
    piecemeal = True

    def state(self) -> Any:
        return {path.name: path.stat().st_size for path in self.root.glob("keys/*t")}


CASES: dict[str, type[Case]] = {
    "backup": Backup, "restore": Restore, "recover": Recover, "edit": Edit, "up": FirstUp, "down": Down, "destroy": Destroy,
    "trim": Trim, "kill": Kill, "heal": Heal, "start": Start, "restore-running": RestoreRunning, "prune": Prune, "check": Check,
    "report": Report, "campaign": Campaign, "new": New, "import": Import, "import-again": ImportAgain, "keys": Keys,
}
