"""Output of commands: tables for people, and JSON for programs. Importing this is cheap."""

import sys
from collections.abc import Sequence
from datetime import datetime
from typing import Any

import typer

from fleet.base.durations import duration

# From this many rows on, a table is made without rich.
_LONG = 100
_GAP = "  "


def print_json(value: Any) -> None:
    """Print models, or lists and dicts of plain values, as indented JSON."""
    from pydantic_core import to_json

    sys.stdout.write(to_json(value, indent=2, by_alias=False).decode() + "\n")


def print_result(value: Any, text: str, as_json: bool) -> None:
    """Print `value` for a program, or else `text` for a person."""
    if as_json:
        print_json(value)
    else:
        typer.echo(text)


def print_table(
    columns: Sequence[str], rows: Sequence[Sequence[object]], *, title: str = ""
) -> None:
    """Print a table. Texts are printed literally, never read as markup."""
    from rich.table import Table
    from rich.text import Text

    from runtime.terminal.progress import open_console

    console = open_console()
    if not title and (lines := table_lines(columns, rows, console.width)):
        console.print(Text(lines[0], style="bold"))
        console.out("\n".join(lines[1:]), highlight=False)
        return
    table = Table(title=title or None, title_justify="left", box=None, pad_edge=False)
    for column in columns:
        table.add_column(column, overflow="fold", header_style="bold")
    for row in rows:
        table.add_row(*(cell if isinstance(cell, Text) else Text(_in_words(cell)) for cell in row))
    console.print(table)


def table_lines(
    columns: Sequence[str], rows: Sequence[Sequence[object]], width: int
) -> list[str] | None:
    """Format a long, plain table quickly; None if it is short or too wide.

    Rich takes a second per 1000 rows, but is still used for colours and wide characters.
    """
    from rich.cells import cell_len
    from rich.text import Text

    if len(rows) < _LONG or any(isinstance(cell, Text) for row in rows for cell in row):
        return None
    texts = [list(columns), *([_in_words(cell) for cell in row] for row in rows)]
    if not all(
        text.isprintable() and (text.isascii() or cell_len(text) == len(text))
        for row in texts
        for text in row
    ):
        return None
    widths = [max(map(len, column)) for column in zip(*texts, strict=True)]
    if sum(widths) + len(_GAP) * (len(widths) - 1) > width:
        return None
    return [_GAP.join(map(str.ljust, row, widths, strict=False)) for row in texts]


def _in_words(value: object) -> str:
    """Format a table cell: a dash for no value, times in the local time zone."""
    if value is None or value == "":
        return "–"
    return f"{value.astimezone():%F %T}" if isinstance(value, datetime) else str(value)


def since(moment: datetime | None, now: datetime) -> str:
    """How long ago, roughly: `42 sec`, `5 min`, `3 hr`, `12 days`."""
    if moment is None:
        return "–"
    return duration((now - moment).total_seconds(), length="short")
