#!/usr/bin/env python3
"""Simulates scenario files in this build and in the last release. What passes there must pass here.

The files are those that the release supplied, each also with one optional field added, or with --drawn such as users write. A supplied file
that was not changed must keep its exit code. A drawn file must fail no check, even if it does there. One that does, or that differs, is shrunk,
and printed as a script. The only exemptions are in corrected.txt.
The release is built from the clone's history, once, in ~/.cache/rehome."""
import argparse
import os
import random
import re
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path

sys.dont_write_bytecode = True

from chance import seeds_of
from draw_scenario import draw
from drawn import Drawn, failures
from play import VERDICTS
from releases import CHECKOUT, NoHistory, Release, correction_for, last, program_of
from supplied import UNCHANGED, Variant, fields_of, variants_of

# Every sample has the cases that once failed.
ALWAYS = re.compile(r"scenarios/quorum-lost writes|worst-day writes")

# A draw whose files the release itself refuses or fails would find nothing. Fewer files than this may be bad by chance.
ENOUGH_FILES = 20


@dataclass
class Finding:
    release: Release
    difference: str = ""
    remark: str = ""
    passes_there: bool = False  # known only for a drawn file


def compare_supplied(program: Path, variant: Variant) -> Finding:
    here = variant.play(program)
    if here.code == 0 and variant.field != UNCHANGED:
        return Finding(variant.release)

    there = variant.play(variant.release.program)
    did_not_pass = there.code != 0 and there.code in VERDICTS and variant.field != UNCHANGED
    if here.code == there.code or (did_not_pass and here.code in VERDICTS):
        return Finding(variant.release)
    return Finding(variant.release, f"{variant}: ends with {here.code}, not {there.code}\n{here.said}")


def compare_drawn(program: Path, release: Release, seed: int, shrinks: bool) -> Finding:
    drawn = Drawn(program, release, draw(seed, release.version))
    both = drawn.compare()
    finding = Finding(release, passes_there=both.there[0].code == 0)

    if both.differs:
        if shrinks:
            drawn, both = drawn.shrunk(both)
        finding.difference = (f"file {seed}: {both}\n{drawn.ending(both)}\n{drawn.script()}\n"
                              f"again: {sys.argv[0]} --drawn {seed}\n")
    elif failures(both.here):
        lines = [line for line in both.example.said.splitlines() if not line.startswith("{")]
        finding.remark = f"file {seed}: {both}: {lines[0] if lines else both.example.cause}"
    return finding


def supplied_cases(release: Release, options: argparse.Namespace) -> list[Callable[[], Finding]]:
    # A field that only this build has is tried on the release's files too.
    known = fields_of(options.program, release)
    variants = [variant for variant in variants_of(release, known) if re.search(options.pattern, str(variant))]

    if options.sample:
        # Each case has a lot of its own, so a new file or field leaves the others in the sample.
        sample = sorted(variants, key=lambda variant: random.Random(f"{options.seed} {release} {variant}").random())[:options.sample]
        variants = [variant for variant in variants if variant in sample or ALWAYS.search(str(variant))]
    return [partial(compare_supplied, options.program, variant) for variant in variants]


def drawn_cases(release: Release, options: argparse.Namespace) -> list[Callable[[], Finding]]:
    return [partial(compare_drawn, options.program, release, seed, not options.whole) for seeds in options.drawn for seed in seeds]


def play_case(case: Callable[[], Finding]) -> Finding:
    return case()


def report(finding: Finding, is_verbose: bool) -> bool:
    """Returns whether the case failed."""
    if finding.remark and is_verbose:
        print(f"against {finding.release}, {finding.remark}", flush=True)
    if not finding.difference:
        return False

    if correction := correction_for(finding.difference, finding.release):
        first_line = finding.difference.partition("\n")[0]
        print(f"corrected since {finding.release}: {first_line} ({correction})", flush=True)
        return False

    print(f"not ok against {finding.release}, {finding.difference}", flush=True)
    return True


def check(options: argparse.Namespace) -> int:
    cases_of = drawn_cases if options.drawn else supplied_cases
    release = last()
    cases = cases_of(release, options)
    if not cases:
        sys.exit("no case matches; a name is a file and a field, as in 'scenarios/quorum-lost writes'")

    pass_there = 0
    failed = 0
    with ThreadPoolExecutor(options.jobs) as pool:
        for finding in pool.map(play_case, cases):
            pass_there += finding.passes_there
            failed += report(finding, options.verbose)

    if options.drawn:
        print(f"{release} passes {pass_there} of its {len(cases)} files")
        if len(cases) >= ENOUGH_FILES and 2 * pass_there < len(cases):
            print(f"not ok: too few files of {release} are worth comparing; see why with --verbose")
            failed += 1

    print(f"{len(cases) - failed} passed, {failed} failed")
    return int(failed > 0)


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("pattern", nargs="?", default="", help="play only the supplied cases whose name matches; ' -$' is the unchanged files")
    parser.add_argument("--sample", type=int, metavar="N", help="play N of them")
    parser.add_argument("--seed", type=int, default=1, help="of that sample")
    parser.add_argument("--drawn", nargs="+", type=seeds_of, metavar="A[..B]", help="draw a file from each of these seeds instead")
    parser.add_argument("--whole", action="store_true", help="do not shrink a drawn file")
    parser.add_argument("--verbose", action="store_true", help="also list the drawn files that fail here without a difference")
    parser.add_argument("--program", type=program_of, default=os.environ.get("REHOME", str(CHECKOUT)), metavar="PATH",
                        help="a built checkout or a command, in place of this build")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)))
    return parser.parse_args()


def main() -> int:
    try:
        return check(parse())
    except NoHistory as reason:
        print(f"skip: {reason}")
        return 0


if __name__ == "__main__":
    sys.exit(main())
