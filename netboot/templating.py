"""Jinja2 for scripts and preseeds: a missing value raises."""

import shlex
from pathlib import Path

from jinja2 import DictLoader, Environment, StrictUndefined


def read_templates(folder: Path) -> DictLoader:
    """All templates of a folder, read once.

    An upgrade replaces the files while the API runs, and a PC must not get a mix of two versions.
    """
    return DictLoader({path.name: path.read_text("utf-8") for path in folder.glob("*.j2")})


def environment_of(folder: Path) -> Environment:
    """The templates of a folder's scripts and preseeds, with the filter `quote`."""
    made = Environment(  # noqa: S701 - shell and preseeds: `quote` and checked values
        loader=read_templates(folder),
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
        # Jinja's usual `{#` is also in the shell's ${#name}.
        comment_start_string="<#",
        comment_end_string="#>",
    )
    made.filters["quote"] = shlex.quote
    return made
