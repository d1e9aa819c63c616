"""run.py ROOT PAGE...: every command that the pages show, run; every line that they show, found again.
run.py --demo OUTPUT PAGE: the page's transcript of ./demo, found again in the file OUTPUT.

A fence of the kind `console` is a transcript: a line with `$ ` is a command, what follows it is what one sees (both
streams). It is found again if some line of the real output is the same but for numbers, and the words that follow them
("1 caller waits", "2 callers wait"), spaces, and what stands for an ellipsis. A fence of the kind `sh` is a list of commands. A command ends well, unless a comment says ` # exit N` or ` # exit N or M`. The
commands of one page are run in order by one shell, in a folder that looks like the root of the repository. A reader takes seconds between
two commands, so a command that only looks at the cluster is repeated until it shows its lines, for ten seconds at most.

The transcript of a simulation, of `impact` or of `topology` must have the very figures (transcript.py). With REHOME_WRITE=1 they are
written into the page instead. A fence of the kind `yaml` whose first line is `# NAME.yaml` is saved under that name.

Some are run in another way: a scenario whose output is not shown runs in virtual time, because each takes a minute; `watch`, `--follow` and
an `open` that serves for a moment; ./demo and ./check not at all. A fence of any other kind is not looked at, but a
`rehome` command in the text itself has to exist, with its options.

tests/system/scenario/run runs the command of ./demo, and gives its output to --demo. There the unit of a time is masked as well, and a
paragraph may be wrapped differently, because its numbers have other lengths.

Exit 0: all is true; 1: something is not, each with page and line; 2: the pages show nothing."""
import difflib
import itertools
import os
import re
import subprocess
import sys
import textwrap
import time
from pathlib import Path

import transcript

MARK = "@@@ "
COMMAND_S = 120
READER_S = 0 if os.environ.get("REHOME_STUB") else 10  # the stub of tests/meta/stub/run never changes its answer
AGAIN_S = 0.2
LOOKS = re.compile(r"(\./|vagrant ssh \w+ -c \")rehome (status|calls|agents|pg|tcd|events|registrations|raft( log| trace| members|$))\b[^;&]*$")
EXACT = re.compile(r"\./rehome (sim|sweep(?!.* --backend)|impact(?!.* --confirm)|topology|.* --backend sim)\b")
FILE = re.compile(r"^```yaml\n(# ([\w-]+\.yaml)\n.*?)^```", re.M | re.S)
WRITE = bool(os.environ.get("REHOME_WRITE"))
WIDTH = 110
PRINTED_MAX = 30
INLINE = re.compile(r"`(?:\./)?rehome ([a-z]+)((?: [^`]*)?)`")
PLURAL = re.compile(r'plural_of\([^"]*"([^"]+)",\s*"([^"]+)"')


def plurals():
    """The singular and plural forms that the command prints, longest first."""
    source = Path(__file__).resolve().parents[2] / "cluster"
    pairs = {pair for file in source.rglob("*.c") for pair in PLURAL.findall(file.read_text(encoding="utf-8"))}
    return [(re.compile(rf"\b{re.escape(one)}\b"), many) for one, many in sorted(pairs, key=lambda p: (-len(p[0]), p))]


PLURALS = plurals()


def shape(line):
    """Mask the values that differ from run to run, and split the line at ellipses."""
    line = re.sub(r"[0-9a-f]{16}", "#", line)
    line = re.sub(r"[0-9]+([.:][0-9]+)*", "#", line)
    line = line.replace("for up to #", "for #")  # one outage or several
    for one, many in PLURALS:
        line = one.sub(many, line)
    return [" ".join(part.split()) for part in line.split("…")]


def like(parts, line):
    """Whether the parts stand in the line, in order, nothing before the first or after the last."""
    line = shape(line)[0]
    if not line.startswith(parts[0]) or not line.endswith(parts[-1]):
        return False
    at = 0
    for part in parts:
        at = line.find(part, at)
        if at < 0:
            return False
        at += len(part)
    return True


class Step:
    """A command of a page, how it has to end, and what it has to print."""

    def __init__(self, page, number, text):
        self.page, self.number, self.shown = page, number, []
        command, _, comment = text.partition(" # ")
        self.command = command.strip()
        wanted = re.match(r"\s*exit (\d+(?: or \d+)*)", comment)
        self.exits = wanted[1].split(" or ") if wanted else ["0"]
        self.printed, self.ended = [], None

    def to_run(self):
        """The command as it is run here."""
        command = self.command
        if re.match(r"\./(demo|check)\b", command):
            return "true"
        if command.startswith("./rehome scenario run") and not self.shown and not EXACT.match(command):
            command = command.replace("scenario run", "sim --seeds 1 --scenario")
            return re.sub(r" --here\b", "", command)
        if re.match(r"\./rehome watch\b", command):
            return f"printf q | TERM=xterm script -qec '{command}' /dev/null >/dev/null"
        if "--follow" in command or re.match(r"\./rehome open.* --(sim|listen)", command):
            return f"timeout --preserve-status -s INT 2 {command} >/dev/null || [ $? = 130 ]"
        return command

    def to_type(self):
        """to_run, on a terminal if the command needs one: only there does `down` wait for a recovery."""
        if not (self.shown and re.fullmatch(r"\./rehome down( --destroy)?", self.command)):
            return self.to_run()
        return f"( set -o pipefail; script -qec 'stty cols 1000; {self.command}' /dev/null | sed 's/\\r$//; s/.*\\x1b\\[K//' )"

    def texts(self):
        """What the page shows, and what was printed."""
        wrapped = [textwrap.fill(line, WIDTH, break_long_words=False, break_on_hyphens=False) for line in self.printed]
        return "\n".join(line for _, line in self.shown), "\n".join(wrapped)

    def complaints(self):
        """Yield each difference between the page and the real result."""
        if self.ended is None:
            yield "was never reached"
            return
        if self.ended not in self.exits:
            yield f"ends with {self.ended}, not {' or '.join(self.exits)}: {' / '.join(self.printed[-3:])}"
        if self.to_run() != self.command:
            return  # what it prints then is another matter
        if EXACT.match(self.command):
            if line := transcript.first_difference(*self.texts()):
                yield f"does not print: {line} (tests/docs/renew transcripts)"
            return

        # A page wraps the long sentences that a pipe gets as one line.
        lines = [line for paragraph in paragraphs(self.shown) if not is_among(unwrapped(paragraph), self.printed) for line in paragraph]
        for number, line in lines:
            if not is_among(line, self.printed):
                near = difflib.get_close_matches(line, self.printed, 1, 0.4)
                yield f"line {number} is not what it prints: {line.strip()}" + "".join(f" (but: {other.strip()})" for other in near)


def read(page):
    """The steps of a page, and the commands that its sentences name."""
    steps, named, kind = [], [], None
    with open(page, encoding="utf-8") as lines:
        for number, line in enumerate(lines, 1):
            line = line.rstrip("\n")
            fence = re.match(r"\s*```(\w*)", line)
            if fence:
                kind = fence[1] or "plain" if kind is None else None
            elif kind is None:
                named += [(number, word, rest) for word, rest in INLINE.findall(line)]
            elif kind == "console" and line.startswith("$ "):
                steps.append(Step(page, number, line[2:]))
            elif kind == "console" and steps:
                steps[-1].shown.append((number, line))
            elif kind == "sh" and line.strip() and not line.startswith("#"):
                steps.append(Step(page, number, line))
    return steps, named


def type_in(shell, step):
    """Run one step in the shell of its page, and keep what it prints."""
    shell.stdin.write(f"( exit ${{status:-0}} ); {{ {step.to_type()}\n}} </dev/null\nstatus=$?\necho; echo '{MARK}'$status\n")
    shell.stdin.flush()
    step.printed, step.ended = [], None
    for line in shell.stdout:
        if line.startswith(MARK):
            step.ended = line[len(MARK):].strip()
            return
        step.printed.append(line.rstrip("\n"))


def shell_in(root: str, commands: int) -> subprocess.Popen[str]:
    """A shell for type_in, which is ended when so many commands must be over."""
    return subprocess.Popen(["timeout", str(COMMAND_S * commands), "bash"], cwd=root, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                            stderr=subprocess.STDOUT, text=True, errors="replace")


def play(root, steps):
    """Run the steps of a page."""
    with shell_in(root, len(steps)) as shell:
        for step in steps:
            end = time.monotonic() + READER_S
            type_in(shell, step)
            while step.ended and LOOKS.match(step.command) and any(step.complaints()) and time.monotonic() < end:
                time.sleep(AGAIN_S)
                type_in(shell, step)
            if step.ended is None:
                return


def renew(page, steps):
    """Write the real figures into the exact transcripts of a page."""
    lines = Path(page).read_text(encoding="utf-8").split("\n")
    for step in reversed(steps):
        if not step.shown or not EXACT.match(step.command) or step.ended not in step.exits:
            continue
        if text := transcript.renewed(*step.texts()):
            lines[step.number:step.shown[-1][0]] = text.split("\n")
            step.shown = list(enumerate(text.split("\n"), step.number + 1))
    Path(page).write_text("\n".join(lines), encoding="utf-8")


def unknown(root, named):
    """Commands and options in sentences that do not exist."""
    for number, word, rest in named:
        done = subprocess.run(["./rehome", word, "--help"], cwd=root, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            yield number, f"there is no `rehome {word}`"
            continue
        for option in re.findall(r"--[a-z-]+", rest):
            if not re.search(rf"{option}\b", done.stdout):
                yield number, f"`rehome {word}` has no {option}"


def paragraphs(lines):
    """The runs of numbered lines between empty ones."""
    return [list(run) for filled, run in itertools.groupby(lines, lambda line: bool(line[1].strip())) if filled]


def is_among(shown, printed):
    """Whether a text is like one of the printed ones, whatever the units of its times."""
    def in_seconds(text):
        return re.sub(r"(?<=[0-9…]) ms\b", " s", text)

    parts = shape(in_seconds(shown))
    return not any(parts) or any(like(parts, in_seconds(real)) for real in printed)


def unwrapped(paragraph):
    """A paragraph as one line."""
    return " ".join(line.strip() for _, line in paragraph)


def compare_demo(output, page):
    """Find each paragraph of the transcript in the output, as a whole or line by line."""
    printed = Path(output).read_text(encoding="utf-8", errors="replace").splitlines()
    whole = [unwrapped(paragraph) for paragraph in paragraphs(enumerate(printed))]
    shown = [paragraph for step in read(page)[0] if step.command == "./demo" for paragraph in paragraphs(step.shown)]

    wrong = [(number, line) for paragraph in shown if not is_among(unwrapped(paragraph), whole)
             for number, line in paragraph if not is_among(line, printed)]
    for number, line in wrong:
        print(f"{os.path.relpath(page)}:{number}: ./demo does not print: {line.strip()}")
    print(f"{os.path.relpath(page)}: {sum(map(len, shown))} lines of ./demo, {len(wrong)} findings")
    sys.exit(1 if wrong else 0 if shown else 2)


def main(root, pages):
    """Check all pages, and exit with the result."""
    seen, wrong = 0, 0
    for page in pages:
        steps, named = read(page)
        seen += len(steps) + len(named)
        if WRITE and not any(step.shown and EXACT.match(step.command) for step in steps):
            continue

        for text, name in FILE.findall(Path(page).read_text(encoding="utf-8")):
            Path(root, name).write_text(text, encoding="utf-8")
        play(root, steps)
        if WRITE:
            renew(page, steps)

        found = [(step.number, f"{step.command}: {text}") for step in steps for text in step.complaints()]
        found += unknown(root, named)
        wrong += len(found)
        for number, text in sorted(found):
            print(f"{os.path.relpath(page)}:{number}: {text}")
        for step in steps:
            if any(step.complaints()):
                print(textwrap.indent("\n".join([f"$ {step.command}", *step.printed[-PRINTED_MAX:]]), "    "))
        print(f"{os.path.relpath(page)}: {len(steps)} commands, {len(named)} in sentences, {len(found)} findings")
    sys.exit(1 if wrong else 0 if seen else 2)


if __name__ == "__main__":
    if sys.argv[1] == "--demo":
        compare_demo(*sys.argv[2:])
    else:
        main(sys.argv[1], sys.argv[2:])
