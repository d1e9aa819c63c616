"""A copy of a program of the release build in which one source file is changed. The sources and the build stay as they are."""
import functools
import re
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build/release"


@functools.cache
def command_of(target: str) -> tuple[str, ...]:
    """The last command with which ninja makes the target."""
    commands = subprocess.run(["ninja", "-C", BUILD, "-t", "commands", target], check=True, capture_output=True, text=True)
    return tuple(shlex.split(commands.stdout.splitlines()[-1].removeprefix(": && ").removesuffix(" && :")))


def relink(program: str, file: str, text: str, folder: Path) -> bool:
    """Link the program into the folder, with the text in place of the file. Returns whether that builds.

    The changed file comes first, so the linker leaves the sound one in its library.
    """
    source = folder / "bug.c"
    source.write_text(text)
    flags = [word for word in command_of(f"{ROOT / file}^") if word.startswith(("-I", "-D", "-std"))]

    linker, *inputs = command_of(program)
    inputs[inputs.index("-o") + 1] = str(folder / Path(program).name)
    return subprocess.run([linker, *flags, source, *inputs, "-O1", "-s"], cwd=BUILD).returncode == 0


class Stale(Exception):
    """A mistake no longer fits the source. The text says what to mend."""


@dataclass(frozen=True)
class Mistake:
    """An entry of a table of mistakes: in `file`, the text `line`, which stands there `times` times, becomes another one."""

    table: Path
    name: str
    file: str
    line: str
    becomes: str
    times: int = 1

    def stale(self, why: str, what: str) -> Stale:
        return Stale(f"{why}; mend {what} of [{self.name}] in {self.table.relative_to(ROOT)}")

    def changed_source(self) -> str:
        """White space between tokens does not count, so that a mistake outlives the formatter."""
        if not (ROOT / self.file).is_file():
            raise self.stale(f"there is no {self.file}", "`file`")

        pattern = r"\s*".join(map(re.escape, re.findall(r"\w+|\S", self.line)))
        text, found = re.subn(pattern, lambda _: self.becomes, (ROOT / self.file).read_text())
        if found != self.times:
            raise self.stale(f"{self.file} has '{self.line}' {found} times, not {self.times}", "`line`")
        return text

    def plant(self, folder: Path) -> Path:
        """A copy of the command with this mistake, in the folder."""
        if not relink("cluster/command/rehome", self.file, self.changed_source(), folder):
            raise self.stale(f"the changed {self.file} does not build", "`becomes`")
        return folder / "rehome"
