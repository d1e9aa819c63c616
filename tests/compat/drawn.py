"""Compares two builds on a drawn file, and shrinks a file on which they differ, or on which this build fails a check."""
from collections import Counter
from dataclasses import dataclass, replace
from math import comb
from pathlib import Path

from document import Place, parts_of, without, yaml_of
from draw_site import Fields
from play import VERDICTS, Play, run
from releases import Release
from shrink import shrink

# One seed gives two builds different histories, so a step with a tight limit may fail in either by chance. While this build does worse
# than a release that nearly always passes, both play more seeds, until chance cannot explain it. For example, 7 of 12 failed seeds
# against none is a difference, and so is 8 of 48.
STAGES = (3, 12, 48)
BY_CHANCE = 0.003
NEARLY_ALWAYS = 0.9

SHRINK_SEEDS = 4
SHRINK_TRIES = 80


def chance_of(failed_here: int, failed_there: int, seeds: int) -> float:
    """How often two equal builds would divide their failures so unevenly, or worse (Fisher's exact test, one-sided)."""
    failed = failed_here + failed_there
    ways = sum(comb(seeds, here) * comb(seeds, failed - here) for here in range(failed_here, failed + 1))
    return ways / comb(2 * seeds, failed)


def failures(plays: list[Play]) -> list[Play]:
    return [play for play in plays if play.code != 0]


@dataclass
class Comparison:
    here: list[Play]
    there: list[Play]

    @property
    def is_broken(self) -> bool:
        """Whether this build refuses the file or crashes, where the release gives a verdict. No chance explains that."""
        def judges(play: Play) -> bool:
            return play.code in VERDICTS and play.cause != "crash"

        return all(map(judges, self.there)) and not all(map(judges, self.here))

    @property
    def passes_there(self) -> bool:
        return len(failures(self.there)) <= (1 - NEARLY_ALWAYS) * len(self.there)

    @property
    def is_worse(self) -> bool:
        return len(failures(self.here)) > len(failures(self.there))

    @property
    def failed_check(self) -> Play | None:
        """A check has no tight limit, so it must not fail at all, whatever the release does. Either it or the cluster has a bug."""
        return next((play for play in self.here if play.fails_a_check), None)

    @property
    def differs(self) -> bool:
        if self.is_broken or self.failed_check:
            return True
        return self.is_worse and chance_of(len(failures(self.here)), len(failures(self.there)), len(self.here)) < BY_CHANCE

    @property
    def example(self) -> Play:
        """A failed check, or else a failure with the cause that this build has most in excess of the release."""
        if self.failed_check:
            return self.failed_check

        causes = Counter(play.cause for play in failures(self.here))
        causes.subtract(play.cause for play in failures(self.there))
        return max(failures(self.here), key=lambda play: causes[play.cause])

    @property
    def seed(self) -> int:
        """That of the example."""
        return self.here.index(self.example) + 1

    def __str__(self) -> str:
        passed_here, passed_there = (len(plays) - len(failures(plays)) for plays in (self.here, self.there))
        return f"{passed_here} of {len(self.here)} seeds pass here, and {passed_there} of {len(self.there)} there"


@dataclass(frozen=True)
class Drawn:
    program: Path
    release: Release
    files: dict[str, Fields]

    def simulate(self, program: Path, seed: int, *options: str) -> Play:
        texts = {name: yaml_of(fields) for name, fields in self.files.items()}
        return run(program, self.release, texts, "sim", "--quiet", "--jobs", "1", "--seeds", str(seed), *options, "--scenario")

    def play(self, program: Path, seed: int) -> Play:
        """With --json, the command saves no run and writes no report, which would take twice as long as the simulation."""
        return self.simulate(program, seed, "--json")

    def ending(self, found: Comparison) -> str:
        """What this build tells a user about the difference."""
        return self.simulate(self.program, found.seed).said

    def compare(self) -> Comparison:
        """If this build passes the first stage, the release plays only one seed, which shows whether the file was worth drawing."""
        both = Comparison([], [self.play(self.release.program, 1)])
        for seeds in STAGES:
            both.here += [self.play(self.program, seed) for seed in range(len(both.here) + 1, seeds + 1)]
            if not failures(both.here):
                break

            both.there += [self.play(self.release.program, seed) for seed in range(len(both.there) + 1, seeds + 1)]
            if both.differs or not (both.is_worse and both.passes_there):
                break
        return both

    def shrunk(self, found: Comparison) -> tuple["Drawn", Comparison]:
        """Leaves out steps and fields while the cause stays. If chance has misled it, the file stays whole."""
        parts = parts_of(self.files)
        seeds = [found.seed] if found.failed_check else list(range(1, SHRINK_SEEDS + 1))

        def with_only(kept: list[Place]) -> Drawn:
            return replace(self, files=without(self.files, {*parts} - {*kept}))

        def still_differs(kept: list[Place]) -> bool:
            smaller = with_only(kept)
            if not found.failed_check and not all(smaller.play(self.release.program, seed).code == 0 for seed in seeds):
                return False
            return any(play.code != 0 and play.cause == found.example.cause for play in (smaller.play(self.program, seed) for seed in seeds))

        smallest = with_only(shrink(parts, still_differs, SHRINK_TRIES))
        again = smallest.compare()
        return (smallest, again) if again.differs else (self, found)

    def script(self) -> str:
        files = "".join(f"cat >{name} <<'END'\n{yaml_of(fields)}END\n" for name, fields in self.files.items())
        return f"{files}rehome sim --scenario ./mine.yaml --seeds 1..{STAGES[-1]}"
