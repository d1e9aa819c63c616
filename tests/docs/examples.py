"""examples.py ROOT GROUPS [OPTION...]: type every example of `rehome COMMAND --help` on a sound cluster under traffic.

GROUPS is a regular expression for the headings of `rehome --help`, and the OPTIONs go to `rehome up`. ROOT is a folder as for run.py,
whose ways of typing a command apply here too. Each example must exit with 0. The cluster is then healed and must become healthy, and its
verdict must not be a failure. A new example needs no entry here, unless it cannot be typed just so: see SPECIAL.

With REHOME_WHOLE=1, faults last as long as the examples say.

Exit 0: all is well; 1: something is not; 2: no example was found."""
import os
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import run

SOURCE = Path(__file__).resolve().parents[2]
NO_PRIVILEGES = "77"
BUSY_TRIES = 20

SITE = "examples.yaml"  # the site `default`, for which the examples are written, with a SIP phone
FILES = f"""sed '/^phones:/a\\  - {{number: 7101, group: home, sip: {{}}}}' deploy/topologies/default.yaml >{SITE}
cp deploy/topologies/small.yaml mysite.yaml"""
VERDICT = "./rehome down --destroy --verdict # exit 0 or 3"  # an example may end a run before all can be judged
A_RUN = "./rehome scenario run subscriber-fails --topology small --backend sim"
A_SIP_PHONE = f"""account() {{ ./rehome phone 7101 account --json | jq -r "$1"; }}
sipp "$(account '.servers[0].address'):$(account '.servers[0].port')" -sf {SOURCE}/tests/command/sipp/register.xml -s 7101 \\
    -au "$(account .user)" -ap "$(account .secret)" -i 127.0.0.1 -ci 127.0.0.1 -m 1 -nostdin -timeout 30s -timeout_error"""


@dataclass(frozen=True)
class Special:
    """How to type the examples that match `pattern`, and why. All rows that match apply."""
    pattern: str
    why: str
    before: tuple[str, ...] = ()
    after: tuple[str, ...] = ()
    instead: str | None = None  # replaces the match
    exits: str = ""  # in place of 0
    spends: bool = False  # the example leaves no cluster that the next one could use


SPECIAL = [
    Special(r"^(up|bench)|--backend netns|--confirm", "it starts a cluster of its own", before=(VERDICT,), spends=True),
    Special(r"^down", "it ends the cluster", spends=True),
    Special(r"^wait 'nodes.sub2.phones", "it waits for a failover, after which phones go home one by one",
            before=("./rehome kill sub1",), after=("./rehome start sub1",), spends=True),
    Special(r"--at fault|^(check|report|open) latest|^events --run|^calls --run", "it needs a recorded fault", before=(A_RUN,)),
    Special(r"^shrink", "it needs a run that failed", before=(f"{A_RUN} --at-most pg_active_ms=1 # exit 1",)),
    Special(r"0\.0\.0\.0:8080", "a test opens no port to other machines", instead="127.0.0.1:0"),
    Special(r"^status .*--at fault", "1 means that the cluster was degraded then", exits="1"),
    Special(r"^raft transfer sub2", "sub2 must not lead yet", before=("./rehome raft transfer pub # exit 0 or 73",)),
    Special(r"^raft remove", "the cluster stays smaller", spends=True),
    Special(r"^raft recover sub2$", "it needs a lost majority, and asks on a terminal",
            before=("./rehome kill pub sub1",), instead=r"\g<0> --yes", spends=True),
    Special(r"^pg switch", "for some seconds afterwards, `tcd --check` may call a record lost", spends=True),
    Special(r"^tcd --(call|check)", "it needs a record", before=("./rehome wait 'icm.icma.tcd_rows > 0' --timeout 60s",)),
    Special(r"^phone 1200 dial .* --stay", "the call would last for ever", after=("./rehome phone 1200 hangup",)),
    Special(r"^start sub1$", "it needs a fault", before=("./rehome kill sub1",)),
    Special(r"^start sub1 pga", "it needs faults", before=("./rehome kill sub1 pga",)),
    Special(r"^start sub1 --service", "it needs a fault", before=("./rehome kill sub1 --service callmanager",)),
    Special(r"^heal 2", "it needs the second fault of a cluster", before=(VERDICT, "$UP", "./rehome kill sub1", "./rehome kill pgb")),
    Special(r"^scenario run \./mine", "it needs a file", before=("cp deploy/scenarios/pg-side-fails.yaml mine.yaml",)),
    Special(r"^scenario run all", "on real processes it takes half an hour", instead=r"\g<0> --backend sim --topology small"),
    Special(r"^chaos(?!.*--print)", "on real processes it takes minutes", instead=r"chaos --backend sim"),
    Special(r"^chaos(?!.*--topology)", "a small site takes less time", instead=r"chaos --topology small"),
    Special(r"--seeds 1\.\.\d+", "two seeds take less time", instead="--seeds 1..2"),
    Special(r"^sim --raft --bug", "1 means that the bug has done harm", exits="1"),
    Special(r"^sweep(?!.*--seeds)", "two seeds take less time", instead="sweep --seeds 1..2"),
    Special(r"^sweep.* \./mine", "it needs a file", before=("cp deploy/experiments/packet-loss.yaml mine.yaml",)),
    Special(r"--phones 40000 --agents 5000", "that size needs an idle machine", instead="--phones 400 --agents 50"),
    Special(r"^bench failover", "two rounds take less time", instead=r"\g<0> --rounds 2"),
    Special(r"^topology import", "it needs an export", before=(f"{SOURCE}/tests/data/exports/export export.tar",)),
    Special(r"(?:(?<=--places )|(?<=--ctimanagers )|(?<=[a-z12],))(pub|sub1|sub2)(?=[=,]|$)", "the export has other names",
            instead=r"cucm-\1.voice.example.com"),
    Special(r"^topology new", "it needs a name that is free", before=("rm -f my.yaml",)),
    Special(r"^check$", "3 means that nothing was broken yet", exits="0 or 3"),
    Special(r"^pcap", "it needs SIP messages", before=(A_SIP_PHONE,)),
    Special(r"^pcap latest", "the run must be recorded", before=(VERDICT,), spends=True),
    Special(r"&& sngrep.*", "sngrep needs a terminal, and is not ours", instead=""),
]
if not os.environ.get("REHOME_WHOLE"):
    SPECIAL += [Special(r"--for \d+s", "a short fault takes less time", instead="--for 2s")]


def help_of(root: str, *words: str) -> str:
    return subprocess.run(["./rehome", *words, "--help"], cwd=root, capture_output=True, text=True, check=False).stdout


def find(root: str) -> dict[str, list[str]]:
    """The examples under each heading of `rehome --help`, without the name of the program."""
    groups: dict[str, list[str]] = {}
    for heading, rows in re.findall(r"^(\w.*):\n((?:  .*\n)+)", help_of(root), re.M):
        for command in re.findall(r"^  (\w+)", rows, re.M):
            examples = help_of(root, command).partition("\nfor example:\n")[2]
            groups.setdefault(heading, []).extend(re.findall(r"^  \S+ (.*)", examples, re.M))
    return groups


class Typist:
    """A shell, and the cluster that it keeps up."""

    def __init__(self, shell: subprocess.Popen[str], options: list[str]) -> None:
        self.shell, self.findings = shell, 0
        self.type(f"{FILES}\nexport BROWSER=true UP='./rehome up --topology {SITE} --calls-per-second 4 {' '.join(options)}'")

    def try_typing(self, text: str) -> run.Step:
        """The site's own calls may keep a phone busy for some seconds."""
        step = run.Step("", 0, text)
        for _ in range(BUSY_TRIES):
            run.type_in(self.shell, step)
            if step.ended in step.exits or not any("(busy)" in line for line in step.printed):
                break
            run.type_in(self.shell, run.Step("", 0, "sleep 1"))
        return step

    def type(self, text: str) -> None:
        step = self.try_typing(text)
        if step.ended == NO_PRIVILEGES:
            print(f"cannot run here: {step.command}: {step.printed[0]}")
        elif step.ended not in step.exits:
            self.findings += 1
            print(f"ends with {step.ended}: {step.command}", *step.printed[-run.PRINTED_MAX:], sep="\n    ")

    def is_up(self) -> bool:
        return self.try_typing("./rehome faults").ended == "0"

    def judge(self) -> None:
        self.type(VERDICT if self.is_up() else "./rehome check latest # exit 0 or 3")

    def play(self, example: str) -> None:
        rows = [row for row in SPECIAL if re.search(row.pattern, example)]
        if not self.is_up():
            self.type("$UP")

        print(f"rehome {example}", flush=True)
        for row in rows:
            for text in row.before:
                self.type(text)
            if row.instead is not None:
                example = re.sub(row.pattern, row.instead, example)
        exits = next((row.exits for row in rows if row.exits), "0")
        self.type(f"./rehome {example} # exit {exits}")
        for text in (text for row in rows for text in row.after):
            self.type(text)

        if any(row.spends for row in rows):
            self.judge()
        else:
            self.type("./rehome heal && ./rehome wait healthy --timeout 90s")


def main(root: str, headings: str, options: list[str]) -> int:
    groups = find(root)
    chosen = [example for heading, examples in groups.items() if re.match(headings, heading) for example in examples]
    if not chosen:
        return 2

    stale = [row for row in SPECIAL if not any(re.search(row.pattern, example) for examples in groups.values() for example in examples)]
    for row in stale:
        print(f"no example matches {row.pattern}")

    with run.shell_in(root, len(chosen)) as shell:
        typist = Typist(shell, options)
        for example in chosen:
            typist.play(example)
        typist.judge()

    print(f"{len(chosen)} examples, {typist.findings + len(stale)} findings")
    return 1 if typist.findings or stale else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2], sys.argv[3:]))
