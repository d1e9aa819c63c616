"""A copy of a program of the release build in which one source file is changed. The sources and the build stay as they are."""
import shlex
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build/release"


def command_of(target: str) -> list[str]:
    """The last command with which ninja makes the target."""
    commands = subprocess.run(["ninja", "-C", BUILD, "-t", "commands", target], check=True, capture_output=True, text=True)
    return shlex.split(commands.stdout.splitlines()[-1].removeprefix(": && ").removesuffix(" && :"))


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
