#!/usr/bin/env python3
"""Writes made-up CDR files as Unified CM 14 does, and prints the true busy hour as JSON.

Each node writes a file for each minute in which a call ended. The columns that rehome reads have their real names and
positions. The others are fillers of a realistic kind and width. The agents' phones are SEP000000000001 and onwards.
"""
import argparse
import json
import random
from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

START = 1772409600  # Monday, 2026-03-02 00:00 UTC
COLUMNS = 133
PHONES = 20000
TRANSFERRED = 0.2  # of the answered calls; each has a second record, in the file of another node
ANSWERED = 0.8
BY_HOUR = [1, 1, 1, 1, 1, 1, 2, 4, 8, 12, 14, 12, 9, 10, 12, 11, 9, 6, 4, 3, 2, 2, 1, 1]

# Position from 1: the heading, and the cell as a format.
NAMED = {
    1: ("cdrRecordType", "1"),
    2: ("globalCallID_callManagerId", "%(manager)d"),
    3: ("globalCallID_callId", "%(call)d"),
    4: ("origLegCallIdentifier", "%(leg)d"),
    5: ("dateTimeOrigination", "%(begin)d"),
    8: ("origIpAddr", "-787806198"),
    9: ("callingPartyNumber", '"+442079460%(caller)03d"'),
    29: ("destIpAddr", "-771028982"),
    30: ("originalCalledPartyNumber", '"08081570000"'),
    31: ("finalCalledPartyNumber", '"08081570000"'),
    48: ("dateTimeConnect", "%(answer)d"),
    49: ("dateTimeDisconnect", "%(end)d"),
    51: ("pkid", '"%(leg)08x-5e1f-4c0d-9a7b-0123456789ab"'),
    56: ("duration", "%(duration)d"),
    57: ("origDeviceName", '"TRUNK-PSTN-1"'),
    58: ("destDeviceName", '"SEP%(phone)012X"'),
    66: ("globalCallId_ClusterID", '"StandAloneCluster"'),
    132: ("origDeviceSessionID", '"%(leg)032x"'),
    133: ("destDeviceSessionID", '"%(leg)032x"'),
}
FILLERS = ["0", '""', "0", "16384", '""', "0", '"PT-Internal"', "0", '""', "20", "0", '"+442079460000"']

CELLS = [NAMED.get(n, (f"anotherColumnNumber{n}", FILLERS[n % len(FILLERS)])) for n in range(1, COLUMNS + 1)]
RECORD = ",".join(cell for _, cell in CELLS) + "\n"
HEADING = (",".join(f'"{name}"' for name, _ in CELLS) + "\n"
           + ",".join("VARCHAR(50)" if cell.startswith('"') else "INTEGER" for _, cell in CELLS) + "\n")


@dataclass
class Hour:
    calls: int = 0  # answered
    agent_calls: int = 0
    ring_s: int = 0
    talk_s: int = 0


class Cluster:
    def __init__(self, folder: Path, nodes: int, agents: int, seed: int) -> None:
        self.folder = folder
        self.nodes = nodes
        self.agents = agents
        self.random = random.Random(seed)
        self.calls = self.records = self.files = 0
        self.hours: dict[int, Hour] = defaultdict(Hour)
        self.unwritten: dict[tuple[int, int], list[str]] = defaultdict(list)  # by minute and node

    def record(self, node: int, begin: int, answer: int, end: int) -> bool:
        """Adds a record of the current call, and returns whether it went to an agent."""
        phone = self.random.randint(1, self.agents if self.random.random() < 0.6 else PHONES)
        self.records += 1
        self.unwritten[end // 60, node].append(RECORD % {
            "manager": self.calls % self.nodes + 1, "call": self.calls // self.nodes + 1, "leg": (1 << 24) + self.records,
            "caller": self.calls % 1000, "phone": phone,
            "begin": begin, "answer": answer, "end": end, "duration": end - answer if answer else 0})
        return phone <= self.agents

    def call(self, begin: int) -> None:
        self.calls += 1
        node = self.calls % self.nodes
        answer = begin + self.random.randint(1, 10)
        if self.random.random() > ANSWERED:
            self.record(node, begin, 0, answer)
            return

        end = answer + int(self.random.expovariate(1 / 150))
        to_agent = self.record(node, begin, answer, end)
        if self.random.random() < TRANSFERRED:
            transfer, end = end, end + int(self.random.expovariate(1 / 150))
            to_agent |= self.record((node + 1) % self.nodes, transfer, transfer, end)

        hour = self.hours[begin - begin % 3600]
        hour.calls += 1
        hour.agent_calls += to_agent
        hour.ring_s += answer - begin
        hour.talk_s += end - answer

    def write(self, before: float) -> None:
        for minute, node in sorted(key for key in self.unwritten if key[0] * 60 < before):
            self.files += 1
            stamp = datetime.fromtimestamp(minute * 60, timezone.utc).strftime("%Y%m%d%H%M")
            path = self.folder / f"cdr_StandAloneCluster_{node + 1:02}_{stamp}_{self.files}"
            path.write_text(HEADING + "".join(self.unwritten.pop((minute, node))))

    def truth(self) -> dict[str, int]:
        begin, hour = max(sorted(self.hours.items()), key=lambda item: item[1].calls)
        return {"files": self.files, "records": self.records, "calls": self.calls, "hour_unix_s": begin,
                "agent_calls": hour.agent_calls, "other_calls": hour.calls - hour.agent_calls,
                "talk_ms": (hour.talk_s * 1000 + hour.calls // 2) // hour.calls,
                "ring_ms": (hour.ring_s * 1000 + hour.calls // 2) // hour.calls}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--records", type=int, default=5_000_000, help="about how many; 5 million take 4.5 GB")
    parser.add_argument("--days", type=int, default=30)
    parser.add_argument("--nodes", type=int, default=4)
    parser.add_argument("--agents", type=int, default=2000)
    parser.add_argument("--seed", type=int, default=1)
    args = parser.parse_args()

    args.folder.mkdir(parents=True, exist_ok=True)
    cluster = Cluster(args.folder, args.nodes, args.agents, args.seed)
    calls_per_weight = args.records / (1 + ANSWERED * TRANSFERRED) / args.days / sum(BY_HOUR)

    for hour in range(args.days * 24):
        begin = START + hour * 3600
        for _ in range(round(calls_per_weight * BY_HOUR[hour % 24] * cluster.random.uniform(0.9, 1.1))):
            cluster.call(begin + cluster.random.randrange(3600))
        cluster.write(before=begin + 3600)

    cluster.write(before=float("inf"))
    print(json.dumps(cluster.truth()))


if __name__ == "__main__":
    main()
