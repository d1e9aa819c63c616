"""The quick commands of a release's manual, as a test of later builds. $REHOME is the command to run.

manual.py record CHECKOUT FOLDER   runs the commands of the checkout's pages, and saves them with their results in
                                   FOLDER/manual.jsonl, and the example files in FOLDER/manual.tar.xz
manual.py check FOLDER             runs them again; exit 1 if one ends with another code, or its JSON lacks a key

Only commands that need no cluster are kept. Scenarios and chaos run in virtual time, and for one seed."""
import itertools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "docs"))
import run as docs

EXAMPLES = ("docs/example-*", "deploy/topologies", "deploy/scenarios")
EDITS = re.compile(r"(sed -i|echo) .*\.yaml$")
QUICK = re.compile(r"""\./rehome\ (
    sim | chaos | topology | explain | check | report | scenario\ (list|show) | .*\ --run
    | scenario\ run\ (\./\S+ | .*--topology\ [\w-]+\.yaml)  # of the reader's own files
    | impact\ .*--loss
)\b""", re.X)
LEFT_OUT = re.compile(r"""
    --(with|here|confirm|backend\ (?!sim)) | \blatest\b  # needs a cluster
    | --(shrink|hard) | chaos\ .*--seeds                 # slow
    | --scenario\ [\w-]+\ --seeds\ \S+$                  # sim.bats plays the supplied scenarios
    | rehome\ watch | [$;&]                              # needs a terminal, or the shell of its page
""", re.X)
PLAYS = re.compile(r"^\./rehome (chaos|scenario run)(?!.* --(backend|print))")
EXIT_USAGE = 64


def quick_form(command: str) -> str | None:
    """The command as it is kept, or None."""
    if EDITS.match(command):
        return command
    if not QUICK.match(command) or LEFT_OUT.search(command):
        return None

    command = command.partition(" | ")[0]
    command = re.sub(r"(--seeds \d+)\.\.\d+", r"\1", command)
    return PLAYS.sub(r"\g<0> --backend sim", command)


def keys_of(output: str) -> list[str]:
    """The keys of the first two levels. Deeper ones depend on the history of a seed, which a release may change."""
    if not output.startswith("{"):
        return []

    top = json.loads(output)
    inner = [f"{key}.{name}" for key, value in top.items() if isinstance(value, dict) for name in value]
    return sorted([*top, *inner])


def enter(files: Path, page: str) -> Path:
    """Make the folder of a page look like a clone of the release, but with the command under test."""
    place = files / "pages" / page
    place.mkdir(parents=True, exist_ok=True)
    (place / "rehome").symlink_to(os.path.abspath(os.environ["REHOME"]))
    for name in "docs", "deploy":
        (place / name).symlink_to(files / name)
    return place


def run(place: Path, command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["bash", "-c", command], cwd=place, env={**os.environ, "REHOME_HOME": str(place / "home")},
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


def run_with_json(place: Path, command: str) -> subprocess.CompletedProcess[str]:
    """Run a command with --json if it has that option, and its output is not saved."""
    if command.startswith("./rehome") and ">" not in command:
        done = run(place, f"{command} --json")
        if done.returncode != EXIT_USAGE:
            return done
    return run(place, command)


def copy_examples(checkout: Path, pages: list[str], files: Path) -> None:
    for source in itertools.chain(*map(checkout.glob, EXAMPLES)):
        copy = files / source.relative_to(checkout)
        copy.parent.mkdir(exist_ok=True)
        if source.is_dir():
            shutil.copytree(source, copy)
        else:
            shutil.copy(source, copy)

    for page in pages:
        for text, name in docs.FILE.findall((checkout / page).read_text(encoding="utf-8")):
            (files / "pages" / page).mkdir(parents=True, exist_ok=True)
            (files / "pages" / page / name).write_text(text, encoding="utf-8")


def record(checkout: Path, folder: Path, files: Path) -> None:
    pages = ["README.md", *sorted(str(page.relative_to(checkout)) for page in checkout.glob("docs/**/*.md"))]
    copy_examples(checkout, pages, files)
    subprocess.run(["tar", "-C", files, "--owner=0", "--group=0", "--numeric-owner", "-cJf", folder / "manual.tar.xz", "."], check=True)

    lines = []
    for page in pages:
        place = enter(files, page)
        for step in docs.read(checkout / page)[0]:
            command = quick_form(step.command)
            if command is None:
                continue

            # A command fails here if it needs the result of one that was left out.
            done = run_with_json(place, command)
            if str(done.returncode) not in step.exits:
                print(f"{page}: {command}: left out, because it ends with {done.returncode}")
                continue
            lines.append(json.dumps({"page": page, "command": done.args[-1], "exit": done.returncode, "keys": keys_of(done.stdout)}))
    (folder / "manual.jsonl").write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")


def check(folder: Path, files: Path) -> bool:
    subprocess.run(["tar", "-C", files, "-xJf", folder / "manual.tar.xz"], check=True)
    rows = [json.loads(line) for line in (folder / "manual.jsonl").read_text(encoding="utf-8").splitlines()]

    breaks = []
    for page, of_page in itertools.groupby(rows, lambda row: row["page"]):
        place = enter(files, page)
        for row in of_page:
            done = run(place, row["command"])
            if done.returncode != row["exit"]:
                breaks.append(f"{page}: {row['command']}: ends with {done.returncode}, not {row['exit']}\n{done.stderr}")
            elif lost := sorted(set(row["keys"]) - set(keys_of(done.stdout))):
                breaks.append(f"{page}: {row['command']}: lacks {' '.join(lost)}")

    print(*breaks, f"{folder}: {len(rows)} commands, {len(breaks)} broken", sep="\n")
    return bool(rows) and not breaks


def main(words: list[str]) -> None:
    with tempfile.TemporaryDirectory() as files:
        if len(words) == 3 and words[0] == "record":
            record(Path(words[1]), Path(words[2]), Path(files))
        elif len(words) == 2 and words[0] == "check":
            sys.exit(0 if check(Path(words[1]), Path(files)) else 1)
        else:
            sys.exit(__doc__)


main(sys.argv[1:])
