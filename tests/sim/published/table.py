"""The table of published failures: reads rows.toml, and writes its part of docs/development/published.md."""

import re
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

import tomllib

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
PAGE = ROOT / "docs" / "development" / "published.md"
GENERATED = re.compile(r"(?<=<!-- begin: tests/sim/published/run --write -->\n).*(?=<!-- end -->\n)", re.DOTALL)


class TableError(Exception):
    """rows.toml or the page is malformed."""


@dataclass(frozen=True)
class Row:
    """One published failure. README.md describes the fields."""

    id: str
    source: str
    failure: str
    outcome: str
    design: str = ""
    append: str = ""
    loss: str = ""
    options: list[str] = field(default_factory=list)
    expect: list[str] = field(default_factory=list)
    long: bool = False
    differs: str = ""
    cannot: str = ""

    @property
    def design_path(self) -> Path:
        return HERE / "designs" / f"{self.design}.yaml"

    @property
    def mark(self) -> str:
        if self.cannot:
            return "cannot be expressed"
        return "differs" if self.differs else "agrees"


@dataclass(frozen=True)
class Table:
    sources: dict[str, str]
    rows: list[Row]


def check_row(row: Row, sources: dict[str, str]) -> None:
    for citation in row.source.split("; "):
        if citation.split(" ")[0] not in sources:
            raise TableError(f"row {row.id}: '{citation}' does not begin with a key of [sources]")

    if row.cannot and (row.design or row.loss or row.expect or row.differs):
        raise TableError(f"row {row.id}: remove `cannot` from a row that has a test")
    if not row.cannot and not (row.loss and row.expect and row.design_path.is_file()):
        raise TableError(f"row {row.id}: give `loss`, `expect` and a `design` of the folder designs, or else `cannot`")


def read() -> Table:
    try:
        data = tomllib.loads((HERE / "rows.toml").read_text(encoding="utf-8"))
        rows = [Row(id=key, **fields) for key, fields in data["rows"].items()]
    except (tomllib.TOMLDecodeError, TypeError) as error:
        raise TableError(f"rows.toml: {error}") from error

    for row in rows:
        check_row(row, data["sources"])
    return Table(data["sources"], sorted(rows, key=lambda row: row.id))


def score(table: Table) -> str:
    marks = Counter(row.mark for row in table.rows)
    return (
        f"Of {len(table.rows)} rows, rehome agrees with {marks['agrees']} and differs from {marks['differs']}; "
        f"{marks['cannot be expressed']} cannot be expressed."
    )


def section(title: str, columns: list[str], lines: list[list[str]]) -> str:
    if not lines:
        return ""
    rows = "".join(f"| {' | '.join(line)} |\n" for line in [columns, *lines]).splitlines(keepends=True)
    return f"\n## {title}\n\n{rows[0]}{'|---' * len(columns)}|\n{''.join(rows[1:])}"


def markdown(table: Table) -> str:
    def facts(row: Row) -> list[str]:
        return [row.id, row.failure, row.outcome, row.source]

    def test(row: Row) -> str:
        return f"{row.design}, `{row.loss}`"

    columns = ["row", "what fails", "published outcome", "source"]
    differing = [[*facts(row), test(row), row.differs] for row in table.rows if row.differs]
    missing = [[*facts(row), row.cannot] for row in table.rows if row.cannot]
    cited = {part.split(" ")[0] for row in table.rows if row.mark != "agrees" for part in row.source.split("; ")}
    return (
        f"\n{score(table)}\n"
        + section("Where rehome differs", [*columns, "design and loss", "in rehome"], differing)
        + section("What cannot be expressed", [*columns, "why"], missing)
        + section("Sources", ["short", "document"], [[key, title] for key, title in table.sources.items() if key in cited])
        + "\n"
    )


def page_text(table: Table) -> str:
    """The page as it should be."""
    text, found = GENERATED.subn(lambda _: markdown(table), PAGE.read_text(encoding="utf-8"))
    if not found:
        raise TableError(f"{PAGE} has lost the comments around its generated part")
    return text
