#!/usr/bin/env python3
"""Shows that each property of the sequences can fail. A wrapper makes the command misbehave in one way, and a short sequence
must then violate the property that is named. Prints a line for each, and `N passed, M failed`."""
import os
import shlex
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[2] / "compat"))

from cluster import Backend, Cluster
from crowd import NeighbourArrives, NeighbourIsSpared, Overlap
from habits import Read
from player import play
from releases import CHECKOUT
from sites import SMALL
from steps import Backup, ChangeMember, Command, Down, Linger, Mend, OutlastLimit, Sequence, Step, Up, Write

WRAPPER = """\
#!/bin/sh
rehome() {{ {program} "$@"; }}
# down_with FILTER JQ: `down --json`, with jq's FILTER applied to what it prints, and JQ to the run's verdict.
down_with() {{
    said=$(rehome down --json) && verdict=$(echo "$said" | jq -r .run)/verdict.json && changed=$(jq "$2" "$verdict") &&
        echo "$changed" >"$verdict" && echo "$said" | jq "$1"
}}
case "$*" in
    {words}*) {instead} ;;
    *) rehome "$@" ;;
esac
"""

WRITE = Write("1020", "1005")
MEND = Mend([list(SMALL.processes)])
OUTAGE = Command(["kill", "pga", "pgb", "--no-wait"])
NONE_FAILS = '.checks[].verdict = "pass"'
REG_1_FAILS = '(.checks[] | select(.id == "REG-1")).verdict = "fail"'
DELETE_RECORD = "python3 -c " + shlex.quote(
    "import glob, sqlite3; sqlite3.connect(*glob.glob('home/clusters/*/proc/icma/icm.db'), isolation_level=None)"
    ".execute('DELETE FROM Termination_Call_Detail')")


@dataclass
class Plant:
    violates: str
    words: str  # a command that begins with these...
    instead: str  # ...does this
    steps: list[Step] = field(default_factory=lambda: [MEND])


PLANTS = [
    Plant("lost write", "forward", "true", [WRITE, MEND]),
    Plant("stale read", "forward 1020 1005", "true", [WRITE, Read("1020", "sub2", "linearizable")]),
    Plant("lost record", "heal", DELETE_RECORD, [Linger(5), MEND]),
    Plant("not healthy", "wait", "rehome kill pga --no-wait; rehome wait healthy --timeout 1s"),
    Plant("faults left", "heal", "rehome clock pga --skew +3s --no-wait"),
    Plant("wrong members", "raft remove", """echo '{"member": "spare"}'""", [ChangeMember("remove", "pub"), MEND]),
    Plant("leftover", "heal", "rehome config set note.left=1"),
    Plant("refused write", "forward", 'rehome "$@"; exit 69', [WRITE, MEND]),
    Plant("unsaid change", "kill", 'rehome "$@" --quiet; echo "it did not work" >&2; exit 74', [OUTAGE]),
    Plant("silent failure", "heal", "exit 69"),
    Plant("needless refusal", "heal", 'echo "No folder was changed: rehome raft recover pub" >&2; exit 69'),
    Plant("lost write", "raft backup", 'if [ -e "$3" ]; then jq .forwards={} "$3" >x; mv x "$3"; echo no >&2; exit 69; fi; rehome "$@"',
          [WRITE, Backup(), Backup()]),
    Plant("neighbour harmed", "down --destroy --no-report",
          '[ $# = 3 ] && set -- "$@" --cluster "$(ls home/clusters | tail -n 1)"; rehome "$@"',
          [Down(judged=False), NeighbourArrives(stays_up=False), Up(), NeighbourIsSpared()]),
    Plant("stray daemon", "down --no-report", '[ -e spared ] && rehome "$@"; touch spared', [Overlap(False, ["heal"], ["heal"], 0)]),
    Plant("needless loss", "heal", 'echo "its disk counts as lost" >&2', [Overlap(False, ["heal"], ["status"], 0)]),
    Plant("crash", "heal", "exit 70"),
    Plant("hang", "heal", "sleep 1000"),
    Plant("bad step", "heal", "rehome heal --unknown"),
    Plant("not down", "down --json", 'echo "it did not work" >&2; exit 74', [Down()]),
    Plant("mended run fails", "down --json", f"down_with . '{REG_1_FAILS}'", [Down()]),
    Plant("outage fails another check", "down --json", f"down_with . '{REG_1_FAILS}'", [OUTAGE, Down()]),
    Plant("outage is called a bug", "down --json", f"""down_with '.ending.reasons = ["report a bug"]' '{NONE_FAILS}'""", [OUTAGE, Down()]),
    Plant("outage passes", "down --json", f"""down_with '{{run, verdict: "pass", ending: {{}}}}' '{NONE_FAILS}'""",
          [OUTAGE, Linger(8), Down()]),
    Plant("long outage does not fail", "down --json", f"""down_with '{{run, verdict: "inconclusive", ending: {{}}}}' '{NONE_FAILS}'""",
          [OUTAGE, OutlastLimit(), Down()]),
]


def violation_of(plant: Plant) -> str:
    with tempfile.TemporaryDirectory(prefix="sequence-") as folder:
        wrapper = Path(folder, "rehome")
        wrapper.write_text(WRAPPER.format(program=shlex.quote(str(CHECKOUT / "rehome")), words=shlex.quote(plant.words),
                                          instead=plant.instead))
        wrapper.chmod(0o755)

        cluster = Cluster(wrapper, Path(folder), f"planted-{os.getpid()}", SMALL, Backend("local"))
        if plant.violates == "hang":
            cluster.hang_s = 20
        try:
            return play(cluster, Sequence(cluster.site, cluster.backend, [Up(), *plant.steps])).violation or "no violation"
        finally:
            cluster.destroy()


def main() -> int:
    failed = 0
    with ThreadPoolExecutor(3) as pool:
        for plant, found in zip(PLANTS, pool.map(violation_of, PLANTS)):
            is_caught = found.startswith(f"{plant.violates}:")
            print(f"caught: {found}" if is_caught else f"FAILED to catch '{plant.violates}': {found}", flush=True)
            failed += not is_caught

    print(f"{len(PLANTS) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
