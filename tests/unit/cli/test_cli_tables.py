"""Tables that commands print."""

import pytest

from runtime.terminal import render

COLUMNS = ("name", "state", "reason")


@pytest.mark.parametrize(
    "odd", [("node-x", None, ""), ("größer", "–", 5), ("宽", "wide", "x"), ("long", "x" * 300, "y")]
)
def test_a_long_table_looks_like_any_other(
    odd: tuple[object, ...], monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """It is made in another way, where that is possible: a thousand rows took a second."""
    rows = [*((f"node-{number}", "ready", None) for number in range(render._LONG)), odd]
    render.print_table(COLUMNS, rows)
    printed = capsys.readouterr().out
    monkeypatch.setattr(render, "_LONG", len(rows) + 1)
    render.print_table(COLUMNS, rows)
    assert capsys.readouterr().out == printed


def test_what_rich_must_print_is_left_to_it() -> None:
    few, many = [("a",)] * 9, [("a",)] * render._LONG
    assert render.table_lines(("name",), few, 80) is None
    assert ["name", "a   "] == (render.table_lines(("name",), many, 80) or [])[:2]
    assert render.table_lines(("name",), many, 3) is None
