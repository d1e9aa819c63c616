"""Gives files to a build of the command."""
import os
import re
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

from releases import Release

VERDICTS = (0, 1, 3)  # the exit codes of pass, fail and inconclusive


@dataclass(frozen=True)
class Play:
    code: int
    said: str

    @property
    def cause(self) -> str:
        """The first check that failed, and for a step its word. Without one, the exit code."""
        found = re.search(r"^seed \d+: (STEP: \w+|[\w-]+):", self.said, re.M)
        return found[1] if found else f"exit {self.code}"

    @property
    def fails_a_check(self) -> bool:
        return self.code == 1 and not self.cause.startswith("STEP")


def run(program: Path, release: Release, files: dict[str, str], *words: str) -> Play:
    """Runs a command whose last argument is mine.yaml, one of `files`. The names of topologies mean those of the release."""
    with tempfile.TemporaryDirectory() as home:
        for name, text in files.items():
            Path(home, name).write_text(text, encoding="utf-8")

        environment = {**os.environ, "REHOME_HOME": home, "REHOME_SHARE": str(release.checkout / "deploy"), "REHOME_CALLED": "rehome"}
        done = subprocess.run([program, *words, "./mine.yaml"], cwd=home, env=environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        return Play(done.returncode, done.stdout)
