#!/usr/bin/env python3
"""Shows that the comparison with a release finds a difference, shrinks it, and is not misled by chance. Both builds are stand-ins."""
import os
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1] / "system" / "sequences"))

import releases
from against import Comparison
from document import yaml_of
from drawn import Drawn
from player import Played
from releases import Release, correction_for

RELEASE = Release((1, 3, 0), "stand-in")
FILES = {"mine.yaml": {"name": "mine", "lookups": 5, "writes": 50, "when": [{"step": "heal"}, {"step": "settled"}, {"step": "quiet"}]}}
KEPT = (9, "1005 is kept")


def fails(cause, condition):
    return f'if {condition}; then echo "seed $seed: {cause}: it went wrong"; exit 1; fi'


class Files(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.folder)))

    def drawn(self, here, there="true"):
        RELEASE.checkout.mkdir(parents=True)
        for program, script in ((self.folder / "here", here), (RELEASE.program, there)):
            program.write_text(f'#!/bin/sh\nseed=$6\n{script}\n')
            program.chmod(0o755)
        return Drawn(self.folder / "here", RELEASE, FILES)

    def test_a_difference_is_shrunk_to_its_cause(self):
        drawn = self.drawn(fails("STEP: settled", "grep -q writes mine.yaml && grep -q settled mine.yaml"))
        found = drawn.compare()
        self.assertTrue(found.differs)

        smallest, _ = drawn.shrunk(found)
        self.assertEqual(yaml_of(smallest.files["mine.yaml"]), "name: mine\nwrites: 50\nwhen:\n  - {step: settled}\n")

    def test_a_file_that_is_now_refused_differs_even_if_it_failed(self):
        self.assertTrue(self.drawn("exit 78", there=fails("LIVE-1", "true")).compare().differs)

    def test_a_check_that_fails_now_and_then_differs(self):
        self.assertTrue(self.drawn(fails("CALL-4", "[ $((seed % 16)) = 2 ]")).compare().differs)

    def test_a_check_that_the_release_fails_too_is_found_and_shrunk(self):
        fails_check = fails("TCD-1", "[ $seed = 2 ] && grep -q lookups mine.yaml")
        drawn = self.drawn(fails_check, there=fails_check)
        found = drawn.compare()
        self.assertTrue(found.differs)

        smallest, again = drawn.shrunk(found)
        self.assertEqual(yaml_of(smallest.files["mine.yaml"]), "name: mine\nlookups: 5\n")
        self.assertEqual(again.example.cause, "TCD-1")

    def test_a_tight_limit_that_both_builds_miss_is_no_difference(self):
        drawn = self.drawn(fails("STEP: home", "[ $((seed % 8)) = 1 ]"), there=fails("STEP: home", "[ $((seed % 16)) = 0 ]"))
        self.assertFalse(drawn.compare().differs)


class StandIn:
    """A player whose builds lose a write if `loses` says so for the steps that are played."""
    def __init__(self, loses_here, loses_there):
        self.loses = {Path("here"): loses_here, RELEASE.program: loses_there}

    def with_other_calls(self, turn):
        return self

    def play(self, program, only=None, goes_on=False):
        steps = only or list(range(10))
        return Played({KEPT: "it is None" if self.loses[program](steps) else ""}, script=str(steps))


class Habits(unittest.TestCase):
    def tell(self, loses_here, loses_there=lambda steps: False):
        player = StandIn(loses_here, loses_there)
        return Comparison(player, Path("here"), RELEASE, player.play(Path("here"))).tell(shrinks=True)

    def test_what_only_the_release_keeps_is_a_difference_and_is_shrunk(self):
        differs, text = self.tell(lambda steps: {3, 6} <= {*steps})
        self.assertTrue(differs)
        self.assertIn("[0, 3, 6, 9]\ndifference: in 1.3.0, 1005 is kept; here: it is None", text)

    def test_what_both_lose_is_no_difference(self):
        self.assertEqual(self.tell(lambda steps: True, lambda steps: True), (False, ""))

    def test_what_does_not_come_again_is_told_as_chance(self):
        losses = iter([True, False, False])
        self.assertEqual(self.tell(lambda steps: next(losses)), (False, "\n  by chance: in 1.3.0, 1005 is kept; here: it is None"))


class Exemptions(unittest.TestCase):
    def correction(self, changelog):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "CHANGELOG.md").write_text(changelog)
        (folder / "corrected.txt").write_text("A dead side passed. => LIVE-1: pg\n")
        with mock.patch.multiple(releases, CHECKOUT=folder, HERE=folder):
            return correction_for("seed 1: LIVE-1: pga is dead", RELEASE), correction_for("seed 1: TCD-1: lost", RELEASE)

    def test_a_corrected_result_excuses_its_own_difference(self):
        self.assertEqual(self.correction("## 1.4.0\n### Corrected results\n- A dead side\n  passed.\n"), ("A dead side passed.", None))

    def test_so_does_an_upgrade_step(self):
        self.assertEqual(self.correction("## 1.4.0\n### Upgrade steps\n- A dead side passed.\n"), ("A dead side passed.", None))

    def test_another_heading_or_an_earlier_release_excuses_nothing(self):
        self.assertEqual(self.correction("## 1.4.0\n### Fixed\n- A dead side passed.\n"), (None, None))
        self.assertEqual(self.correction("## 1.3.0\n### Corrected results\n- A dead side passed.\n"), (None, None))


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    failed = len(result.failures) + len(result.errors)
    print(f"{result.testsRun - failed} passed, {failed} failed")
    sys.exit(int(failed > 0))
