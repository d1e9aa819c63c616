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
# - A second cluster in the home is left alone. Two commands at once lose no disk and leave no daemon. A backup replaces a file only by
#   one with every write (crowd.py).
#
# With --hosts, which needs root, a sequence runs on ssh hosts that also go off, come back, reboot, or lose only ssh. After each step,
# every host that answers has the rules of the listed faults, and after `down --destroy` each is as it was. No folder is lost there.
#
# With --habits, a seed draws the habits of users instead (habits.py), and the last release gets the same commands. What passes there must
# pass here, and what is kept there must be kept here (against.py).
#
# A new kind of step is a class in steps.py and a method in draw.py. It changes what the seeds draw, so choose those of ./check anew.
import argparse
import signal
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[2] / "compat"))

from against import Comparison
from chance import seeds_of
from cluster import Cluster
from crowd import crowded
from draw import draw
from habits import draw_habits
from hosts import HostsCluster, draw_on_hosts
from player import Played, Player, stopping
from releases import CHECKOUT, NoHistory, Release, last, program_of
from steps import Unplayable


def failure_of(seed: int, played: Played, options: argparse.Namespace) -> str:
    again = [sys.argv[0], str(seed)]
    if options.hosts:
        again.append("--hosts")
    if options.habits:
        again.append("--habits")

    # ./check shows the end of a log, so the reason follows the script.
    return f"\n\n{played.script}\n{played.violation}\nagain: {' '.join(again)}"


def try_seed(seed: int, release: Release | None, options: argparse.Namespace) -> tuple[str, str]:
    """Returns passed, failed or skipped, and the text to print."""
    if release:
        sequence = draw_habits(seed)
    else:
        sequence = draw_on_hosts(seed) if options.hosts else crowded(seed, draw(seed))
    player = Player(seed, sequence, HostsCluster if options.hosts else Cluster)
    began = time.monotonic()

    outcome, details = "passed", ""
    try:
        played = player.play(options.program, keep_in=options.keep)
        if played.violation:
            outcome, details = "failed", failure_of(seed, played, options)

        if release:
            differs, text = Comparison(player, options.program, release, played).tell(shrinks=not options.whole)
            details += text
            if differs:
                outcome = "failed"
                details += f"again: {sys.argv[0]} {seed} --habits"
    except Unplayable as reason:
        outcome, details = "skipped", f"\n  {str(reason).strip()}"

    where = " ".join([sequence.site.name, *sequence.backend.options()])
    return outcome, f"seed {seed} {outcome}: {where}, {len(sequence.steps)} steps, {time.monotonic() - began:.0f} s{details}"


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seeds", nargs="+", type=seeds_of, metavar="A[..B]")
    parser.add_argument("--program", type=program_of, default=CHECKOUT / "rehome", metavar="PATH",
                        help="a built checkout or a command")
    parser.add_argument("--jobs", type=int, default=3, metavar="N", help="clusters at a time (default: 3)")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the files of each sequence with a violation in DIR/SEED")
    parser.add_argument("--whole", action="store_true", help="do not shrink a sequence that differs from the release")

    kind = parser.add_mutually_exclusive_group()
    kind.add_argument("--hosts", action="store_true", help="on ssh hosts, which also fail; needs root")
    kind.add_argument("--habits", action="store_true", help="draw users' habits, and type them to the last release too")
    return parser.parse_args()


def main() -> int:
    try:
        options = parse()
        release = last() if options.habits else None
    except NoHistory as reason:
        print(f"skip: {reason}")
        return 0

    # Each sequence ends after its present step, and takes its cluster down.
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: stopping.set())

    counts: Counter[str] = Counter()
    with ThreadPoolExecutor(options.jobs) as pool:
        tries = [pool.submit(try_seed, seed, release, options) for seeds in options.seeds for seed in seeds]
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
