#!/usr/bin/env python3
"""Types random sequences of commands on real processes, and checks what must hold in every one.

Prints a line for each sequence, a script that repeats each failed one, and `N passed, M failed, K skipped`."""
# The simulation never runs the command, so this does. A seed picks a site and a backend, and draws one or two panics: chores, faults
# that pile up, and starts in any order. Some commands get Ctrl-C or SIGKILL. At most one folder is deleted, or put back from an
# earlier start. A seed fixes the steps but not their timing. What must hold (planted.py shows that each property can fail):
#
# - No acknowledged write is lost, and no record that another disk held.
# - After `heal` and `start`, the cluster is healthy with its members. No fault is left, and nothing that a scenario wrote.
# - A command that fails has changed nothing, or says what it changed. None hangs or exits with 70.
# - A mended run does not fail, except for records that only the lost disk held. An outage that is left in place does not pass, and
#   fails only LIVE-1.
#
# With --hosts, which needs root, a sequence runs on ssh hosts that also go off, come back, reboot, or lose only ssh. After each step,
# every host that answers has the rules of the listed faults, and after `down --destroy` each is as it was. No folder is lost there.
#
# A new kind of step is a class in steps.py and a method in draw.py. It changes what the seeds draw, so choose those of ./check anew.
import argparse
import os
import shutil
import signal
import sys
import tempfile
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

sys.dont_write_bytecode = True

from cluster import Cluster
from draw import draw
from hosts import HostsCluster, draw_on_hosts
from properties import Properties, Violation
from steps import Sequence, Unplayable

CHECKOUT = Path(__file__).resolve().parents[3]
stopping = threading.Event()


def play(cluster: Cluster, sequence: Sequence) -> None:
    """Raises the first violation."""
    properties = Properties(cluster)
    cluster.write_file("site.yaml", sequence.site.topology(cluster.name))

    for step in sequence.steps:
        if stopping.is_set():
            raise Unplayable("interrupted")
        step.play(cluster, properties)


def keep(cluster: Cluster, folder: Path) -> None:
    """Keeps the script, what the commands said, the recorded runs, and the state of the stopped cluster."""
    cluster.run(["down"])
    (cluster.folder / "repeat.sh").write_text(cluster.script())

    def sockets(parent: str, names: list[str]) -> list[str]:
        return [name for name in names if Path(parent, name).is_socket()]

    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(cluster.folder, folder, symlinks=True, ignore=sockets)


def try_seed(seed: int, options: argparse.Namespace) -> tuple[str, str]:
    """Returns passed, failed or skipped, and the text to print."""
    sequence = draw_on_hosts(seed) if options.hosts else draw(seed)
    began = time.monotonic()

    with tempfile.TemporaryDirectory(prefix="sequence-") as folder:
        # Network namespaces are named after the cluster, so its name is unique on this machine.
        kind = HostsCluster if options.hosts else Cluster
        cluster = kind(options.program, Path(folder), f"s{seed}-{os.getpid()}", sequence.site, sequence.backend)
        outcome, details = "passed", ""
        try:
            play(cluster, sequence)
        except Unplayable as reason:
            outcome, details = "skipped", f"\n  {str(reason).strip()}"
        except Violation as violation:
            outcome, details = "failed", f"\n{str(violation).strip()}\n\n{cluster.script()}\nagain: {sys.argv[0]} {seed}"
            details += " --hosts" if options.hosts else ""
            if options.keep:
                keep(cluster, options.keep / str(seed))
        finally:
            cluster.destroy()

    where = " ".join([sequence.site.name, *sequence.backend.options()])
    return outcome, f"seed {seed} {outcome}: {where}, {len(sequence.steps)} steps, {time.monotonic() - began:.0f} s{details}"


def seeds_of(word: str) -> range:
    first, _, last = word.partition("..")
    return range(int(first), int(last or first) + 1)


def program_of(word: str) -> Path:
    path = Path(word).resolve()
    return path / "rehome" if path.is_dir() else path


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seeds", nargs="+", type=seeds_of, metavar="A[..B]")
    parser.add_argument("--program", type=program_of, default=CHECKOUT / "rehome", metavar="PATH", help="a built checkout, or a command")
    parser.add_argument("--jobs", type=int, default=3, metavar="N", help="clusters at a time (default: 3)")
    parser.add_argument("--hosts", action="store_true", help="on ssh hosts, which also fail; needs root")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the files of each failed sequence in DIR/SEED")
    options = parser.parse_args()

    # Each sequence ends after its present step, and takes its cluster down.
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: stopping.set())

    counts: Counter[str] = Counter()
    with ThreadPoolExecutor(options.jobs) as pool:
        tries = [pool.submit(try_seed, seed, options) for seeds in options.seeds for seed in seeds]
        for done in as_completed(tries):
            outcome, text = done.result()
            counts[outcome] += 1
            print(text, flush=True)
            if stopping.is_set():
                pool.shutdown(cancel_futures=True)
                return 130

    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped")
    return 1 if counts["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
