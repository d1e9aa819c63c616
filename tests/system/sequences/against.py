"""Compares what a sequence achieves in this build and in a release, and shrinks a sequence on which they differ."""
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from player import Outcome, Played, Player
from releases import Release, correction_for
from shrink import shrink

# A seed does not fix the timing of real processes. So a difference counts if it comes again in most of a few more plays, and if the release
# does well in all of them. Each of those plays has other calls: on an idle machine, the same calls would repeat a coincidence, such as
# a command that one build always types just as a call ends.
REPEATS = 3
MUST_RECUR = 2
SHRINK_TRIES = 16


@dataclass
class Comparison:
    player: Player
    program: Path
    release: Release
    here: Played

    def play_there(self, player: Player, only: list[int] | None = None) -> Played:
        """A release may have a bug that is mended now. Its later steps are still worth comparing."""
        return player.play(self.release.program, only, goes_on=True)

    def recurring(self, suspects: list[Outcome]) -> list[Outcome]:
        """The builds take turns, so that a busy minute of the machine does not hit only one."""
        stayed_away: Counter[Outcome] = Counter()
        for turn in range(1, REPEATS + 1):
            player = self.player.with_other_calls(turn)
            if suspects:
                here = player.play(self.program)
                stayed_away.update(outcome for outcome in suspects if not here.outcomes.get(outcome))
                suspects = [outcome for outcome in suspects if stayed_away[outcome] <= REPEATS - MUST_RECUR]

            if suspects:
                there = self.play_there(player)
                suspects = [outcome for outcome in suspects if there.outcomes.get(outcome) == ""]
        return suspects

    def shrunk(self, outcome: Outcome) -> Played:
        """The first step starts the cluster, and the last one that matters has the outcome."""
        smallest = self.here
        last, _ = outcome

        def still_differs(between: list[int]) -> bool:
            nonlocal smallest
            only = [0, *between, last]
            here = self.player.play(self.program, only)
            if not here.outcomes.get(outcome) or self.play_there(self.player, only).outcomes.get(outcome) != "":
                return False

            smallest = here
            return True

        shrink(list(range(1, last)), still_differs, SHRINK_TRIES)
        return smallest

    def words_for(self, outcome: Outcome, here: Played) -> str:
        return f"in {self.release}, {outcome[1]}; here: {here.outcomes[outcome]}"

    def tell(self, shrinks: bool) -> tuple[bool, str]:
        """Returns whether the builds differ, and the lines to print."""
        there = self.play_there(self.player)
        text = ""
        if there.violation:
            text += f"\n  {self.release} has a violation: {' '.join(there.violation.split())[:200]}"

        suspects = []
        for outcome, wrong in self.here.outcomes.items():
            if not wrong or there.outcomes.get(outcome) != "":
                continue
            if correction := correction_for(self.words_for(outcome, self.here), self.release):
                text += f"\n  corrected since {self.release}: {correction}"
            else:
                suspects.append(outcome)

        differences = self.recurring(suspects)
        text += "".join(f"\n  by chance: {self.words_for(outcome, self.here)}" for outcome in suspects if outcome not in differences)
        if not differences:
            return False, text

        smallest = self.shrunk(differences[0]) if shrinks else self.here
        return True, f"{text}\n\n{smallest.script}\ndifference: {self.words_for(differences[0], smallest)}\n"
