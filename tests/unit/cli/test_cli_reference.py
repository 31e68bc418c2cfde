"""docs/reference/cli.md is generated from the commands' help."""

import inspect
import os
import re

import typer

from cli.main import app
from cli.output.help_text import OVERVIEW
from cli.output.usage import label, meaning
from standalone.base.product import PRODUCT

PAGE = PRODUCT / "docs/reference/cli.md"
UPDATE = "MUSTER_TEST_UPDATE=1 ./muster test unit -k cli_reference"
HEAD = f"""# Command line

Generated from `--help`. To update it: `{UPDATE}`.

```text
{OVERVIEW}```

[Settings](settings.md) come from options, `MUSTER_` variables or `muster.toml`.

## Exit codes

| code | meaning |
|---|---|
| 0 | Done, or previewed with `--plan`. |
| 1 | It failed or was refused, a check found a problem, or you answered no. |
| 2 | The command or an option is wrong. Nothing was started. |
| 3 | `muster status`: something needs you. |
| 130 | Interrupted with Ctrl-C. A run that has started continues. |"""
WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))


def escaped(text):
    """Help as Markdown: angle brackets outside of code are not HTML."""
    return re.sub(r"(`[^`]*`)|<", lambda found: found[1] or "&lt;", text)


def row(parameter):
    cells = (f"`{label(parameter)}`", escaped(meaning(parameter)))
    return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"


def sections(command, path):
    yield f"{'#' * max(2, len(path))} `{' '.join(path)}`"
    yield escaped(inspect.cleandoc(command.help or ""))
    if rows := [row(each) for each in command.params if not each.hidden]:
        yield "\n".join(["| argument | meaning |", "|---|---|", *rows])
    for name, inner in sorted(getattr(command, "commands", {}).items()):
        yield from sections(inner, (*path, name))


def test_the_reference_matches_the_help():
    text = "\n\n".join([HEAD, *sections(typer.main.get_command(app), ("muster",))]) + "\n"
    if WANTS_UPDATE:
        PAGE.write_text(text, encoding="utf-8")
    assert text == PAGE.read_text(encoding="utf-8"), f"Run: {UPDATE}"
