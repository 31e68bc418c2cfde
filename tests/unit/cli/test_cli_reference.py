"""docs/reference/cli.md is generated from the commands' help."""

import os
import re
from collections import Counter

import typer

from cli.main import app
from cli.output.usage import label, meaning, summary, synopsis
from standalone.base.product import PRODUCT

PAGE = PRODUCT / "docs/reference/cli.md"
UPDATE = "MUSTER_TEST_UPDATE=1 ./muster test unit -k cli_reference"
HEAD = f"""# Command line

Generated from the commands' help by `{UPDATE}`.
`muster COMMAND -h` says more about each command, with examples.

The exit code is 0 for success or a preview, 1 if the command failed, was refused or declined, 2 for
wrong usage, 3 if something needs you, and 130 after Ctrl-C. A run that has started continues after
Ctrl-C.

## Shared options

Most commands take `--json`. Changes take `--plan` and `--yes`, and those that can lose something
take `--force`. A command for several machines takes `--except`. The other shared options are named
under the commands that have them."""
WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))
USUAL = {"--json", "--plan", "--yes, -y", "--force", "--except MACHINES"}
SHARED_FROM = 6
"""An option that this many commands have is explained only once."""
OBVIOUS_WORDS = 5
"""An argument with so short a help text, such as "The room's name", is only named."""


def escaped(text):
    """Help as Markdown: angle brackets outside of code are not HTML."""
    return re.sub(r"(`[^`]*`)|<", lambda found: found[1] or "&lt;", text)


def commands(command, path):
    yield path, command
    for name, inner in sorted(getattr(command, "commands", {}).items()):
        yield from commands(inner, (*path, name))


def parameters(command):
    """Those that the help shows, without an option that only repeats an argument."""
    return [
        each
        for each in command.params
        if not each.hidden and not (each.help or "").startswith("Another way to give")
    ]


def explained(parameter):
    return f"`{label(parameter)}`: {escaped(meaning(parameter).removesuffix(' Required.'))}"


def is_obvious(parameter):
    is_argument = parameter.param_type_name == "argument"
    return is_argument and len((parameter.help or "").split()) <= OBVIOUS_WORDS


def section(path, command, shared):
    named = [] if hasattr(command, "commands") else synopsis(command)
    own = []
    for each in parameters(command):
        if explained(each) not in shared:
            own += [] if is_obvious(each) else [explained(each)]
        elif not each.required and label(each) not in USUAL:
            named.append(f"[{each.opts[0]}]")
    usage = f" Takes `{' '.join(named)}`." if named else ""
    heading = f"{'#' * max(2, len(path))} `{' '.join(path)}`"
    return "\n\n".join(filter(None, [heading, escaped(summary(command)) + usage, listed(own)]))


def listed(lines):
    return "\n".join(f"- {line}" for line in lines)


def test_the_reference_matches_the_help():
    everything = [*commands(typer.main.get_command(app), ("muster",))]
    uses = Counter(
        explained(each)
        for _, command in everything
        for each in parameters(command)
        if each.param_type_name == "option"
    )
    shared = [line for line, count in uses.most_common() if count >= SHARED_FROM]
    instead = "Where a command takes a machine as its argument, `--on` can give it too."
    sections = [section(path, command, shared) for path, command in everything]
    text = "\n\n".join([HEAD, listed(shared), instead, *sections]) + "\n"
    if WANTS_UPDATE:
        PAGE.write_text(text, encoding="utf-8")
    assert text == PAGE.read_text(encoding="utf-8"), f"Run: {UPDATE}"
