"""docs/cli.md is generated from the commands' help."""

import inspect
import os
import re

import typer

from cli.main import app
from fleet.settings import CHECKOUT

PAGE = CHECKOUT / "docs" / "cli.md"
UPDATE = "MUSTER_TEST_UPDATE=1 ./muster test unit -k cli_reference"
HEAD = f"# Command line\n\nGenerated from `--help`. To update it: `{UPDATE}`."
WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))


def escaped(text):
    """Help as Markdown: angle brackets outside of code are not HTML."""
    return re.sub(r"(`[^`]*`)|<", lambda found: found[1] or "&lt;", text)


def row(parameter):
    if parameter.param_type_name == "argument":
        name = parameter.metavar or parameter.name.upper()
    else:
        name = ", ".join([*parameter.opts, *parameter.secondary_opts])
        name += "" if parameter.is_flag else f" {parameter.metavar or parameter.name.upper()}"
    meaning = " ".join((parameter.help or "").split())
    if parameter.required:
        meaning += " Required."
    elif parameter.default and parameter.show_default:
        meaning += f" Default: `{parameter.default}`."
    cells = (f"`{name}`", escaped(meaning))
    return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"


def sections(command, path):
    yield f"{'#' * max(2, len(path))} `{' '.join(path)}`"
    yield escaped(inspect.cleandoc(command.help or ""))
    if rows := [row(each) for each in command.params if not each.hidden]:
        yield "\n".join(["| argument | meaning |", "|---|---|", *rows])
    for name, inner in sorted(getattr(command, "commands", {}).items()):
        if not inner.hidden:
            yield from sections(inner, (*path, name))


def test_the_reference_matches_the_help():
    text = "\n\n".join([HEAD, *sections(typer.main.get_command(app), ("muster",))]) + "\n"
    if WANTS_UPDATE:
        PAGE.write_text(text, encoding="utf-8")
    assert text == PAGE.read_text(encoding="utf-8"), f"Run: {UPDATE}"
