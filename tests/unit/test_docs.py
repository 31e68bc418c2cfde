"""The pages for people: their links, the files they name and the commands they show are real."""

import re
from pathlib import Path
from typing import Any

import pytest
import typer
from typer.core import TyperGroup

from cli.main import app
from fleet.settings import CHECKOUT

PAGES = [
    *CHECKOUT.glob("*.md"),
    *CHECKOUT.glob("docs/**/*.md"),
    *CHECKOUT.glob("roles/*/README.md"),
]
FILE = re.compile(
    r"`((?:agent_app|cli|clients|fleet|flows|lab|netboot|tasks|tests)/[\w./-]+\.\w+)`"
)
MUSTER: Any = typer.main.get_command(app)
COMMAND = re.compile(r"(?:^|`|\./|bin/|&& )muster ([a-z-][^`\n#|;&>]*)", re.M)
SHOWN = re.compile(r"```.*?```|`[^`\n]+`", re.DOTALL)
LINK = re.compile(r"\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)")


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(CHECKOUT)))
def test_every_link_leads_somewhere(page: Path) -> None:
    """Files exist, and so do the headings that a link names."""
    for name, anchor in LINK.findall(page.read_text(encoding="utf-8")):
        target = page.parent / name if name else page
        assert target.exists(), f"{name} does not exist"
        if anchor:
            assert anchor in anchors(target.read_text(encoding="utf-8")), f"{name}#{anchor}"


def test_every_file_that_a_page_names_exists() -> None:
    """A file that moves takes its name in the pages along."""
    named = {name for page in PAGES for name in FILE.findall(page.read_text(encoding="utf-8"))}
    assert len(named) > 20
    assert [] == sorted(name for name in named if not (CHECKOUT / name).exists())


def test_every_command_that_a_page_shows_exists() -> None:
    """With the options that the page gives it."""
    shown = {
        command
        for page in PAGES
        for code in SHOWN.findall(page.read_text(encoding="utf-8"))
        for command in COMMAND.findall(code.replace("\\\n", " "))
    }
    assert len(shown) > 50
    assert {} == {command: word for command in sorted(shown) if (word := unknown_word(command))}


def unknown_word(command: str) -> str | None:
    """The first subcommand or option of a muster command that does not exist."""
    at = MUSTER
    options = {"--help", "-h", *option_names(at)}
    for word in command.partition(" -- ")[0].split():
        if word.startswith("-") and word != "-":
            if word.partition("=")[0] not in options:
                return word
        elif isinstance(at, TyperGroup) and re.fullmatch("[a-z-]+", word):
            if word not in at.commands:
                return word
            at = at.commands[word]
            options |= option_names(at)
            if at.context_settings.get("ignore_unknown_options"):
                return None
    return None


def option_names(command: Any) -> set[str]:
    """The options of one command, without those of its group."""
    return {name for option in command.params for name in (*option.opts, *option.secondary_opts)}


def anchors(text: str) -> set[str]:
    """The anchors that GitHub gives to the headings of a page."""
    headings = re.findall(r"^#+ (.+)$", re.sub(r"```.*?```", "", text, flags=re.DOTALL), re.M)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}
