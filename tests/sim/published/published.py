"""Compare `rehome impact` with the failures in rows.toml, and docs/development/published.md with that table.

A row passes if the result is what its mark says: a row with `differs` fails when it agrees, so that the page stays true.
Exits with 0 if all pass, 1 if one fails, and 2 if the table is malformed.
"""

import argparse
import json
import math
import os
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

import table
from table import Row

Facts = dict[str, object]


class PlayError(Exception):
    """rehome gave no result."""


class Player:
    """Computes the loss of a row. Rows with the same design and loss share one run."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.played: dict[tuple[str, ...], Facts] = {}

    def facts(self, row: Row) -> Facts:
        key = (row.design, row.append, row.loss, *row.options)
        if key not in self.played:
            self.played[key] = self.play(row)
        return self.played[key]

    def play(self, row: Row) -> Facts:
        site = self.folder / row.design_path.name
        site.write_text(f"{row.design_path.read_text(encoding='utf-8')}{row.append}\n", encoding="utf-8")

        program = os.environ.get("REHOME", str(table.ROOT / "rehome"))
        command = [program, "impact", str(site), "--loss", row.loss, "--quick", "--quiet", "--json", *row.options]
        environment = {**os.environ, "REHOME_HOME": str(self.folder / "home")}
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        if done.returncode != 0 or not done.stdout:
            raise PlayError(f"rehome exits with {done.returncode}: {done.stderr.strip()}")

        loss = json.loads(done.stdout)["losses"][0]
        card = " ".join(line["text"] for line in loss["account"])
        facts: Facts = {"effect": loss["effect"], "moves": loss["phones_move_to"]}
        for name, figure in loss["figures"].items():
            facts[name] = math.inf if figure["median"] is None else figure["median"]
        return {**facts, "card": card}


def unmet(row: Row, facts: Facts) -> list[str]:
    """The conditions of the row that do not hold, each with the values that it reads."""
    names = {**facts, "NEVER": math.inf, "says": lambda words: words in str(facts["card"]), "__builtins__": {}}
    found = []
    for condition in row.expect:
        code = compile(condition, f"row {row.id}", "eval")
        if not eval(code, names):  # the conditions are the project's own source
            read = [name.replace("says", "card") for name in code.co_names]
            values = ", ".join(f"{name} is {facts[name]}" for name in read if name in facts)
            found.append(f"{condition} ({values})")
    return found


def judge(row: Row, player: Player) -> str:
    """Why the row fails; empty if it passes."""
    try:
        conditions = unmet(row, player.facts(row))
    except (PlayError, NameError, SyntaxError) as error:
        return str(error)

    if row.differs:
        return "" if conditions else "it agrees now: remove `differs`, and run tests/sim/published/run --write"
    return "; ".join(conditions)


def run_rows(rows: list[Row]) -> Counter[str]:
    results: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as folder:
        player = Player(Path(folder))
        for row in rows:
            why = judge(row, player)
            results["failed" if why else "passed"] += 1
            print(f"{'not ok' if why else 'ok'} {row.id} {row.mark}: {row.design}, {row.loss}: {row.outcome}")
            print(f"# {why}\n" if why else "", end="", flush=True)
    return results


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/sim/published/run", description=__doc__)
    parser.add_argument("ids", metavar="ID", nargs="*", help="only these rows")
    parser.add_argument("--long", action="store_true", help="also the rows that take long")
    parser.add_argument("--write", action="store_true", help="only write the tables of docs/development/published.md")
    options = parser.parse_args()

    published = table.read()
    page = table.page_text(published)
    if options.write:
        table.PAGE.write_text(page, encoding="utf-8")
        return 0

    testable = {row.id: row for row in published.rows if not row.cannot}
    if unknown := [name for name in options.ids if name not in testable]:
        parser.error(f"no row with a test has the id {unknown[0]}")

    chosen = options.ids or [name for name, row in testable.items() if options.long or not row.long]
    results = run_rows([testable[name] for name in chosen])
    if page != table.PAGE.read_text(encoding="utf-8"):
        print("not ok page: docs/development/published.md is not what rows.toml says: run tests/sim/published/run --write")
        results["failed"] += 1

    print(table.score(published))
    print(f"{results['passed']} passed, {results['failed']} failed")
    return 1 if results["failed"] else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except table.TableError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
