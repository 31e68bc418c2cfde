"""The pages for people: their links, the files they name and the commands they show are real."""

import ast
import re
import subprocess
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import typer
import yaml
from typer.core import TyperGroup

from agent_app.tools.manual.search import manual
from cli.main import app
from standalone.base.product import PRODUCT
from tests.support.manual_site import build_manual

PAGES = [
    *PRODUCT.glob("*.md"),
    *PRODUCT.glob("docs/**/*.md"),
    *PRODUCT.glob("roles/*/README.md"),
]
FILE = re.compile(
    r"`((?:agent_app|cli|clients|fleet|flows|lab|netboot|runtime|standalone|tasks|tests)/[\w./-]+\.\w+)`"
)
MUSTER: Any = typer.main.get_command(app)
COMMAND = re.compile(r"(?:^|`|\./|bin/|&& )muster ([a-z-][^`\n#|;&>]*)", re.M)
# In a message, a command follows a colon, a quote or an indent, and ends with its sentence.
# A list of units and the laboratory proxy's greeting only look like one.
ADVICE = re.compile(
    r"""(?:^\s*|[:=] |[`"'„“>]|sudo |#  +)(?:\./)?muster (?!muster-|lab proxy)"""
    r"""([a-z-][^`"'“”<{\n|;,:.()]*)""",
    re.M,
)
SHOWN = re.compile(r"```.*?```|`[^`\n]+`", re.DOTALL)


def test_links_and_anchors_resolve_and_the_index_lists_every_page(tmp_path: Path) -> None:
    build_manual(tmp_path, "dummy")


def test_pages_have_unique_names() -> None:
    """Mission Control addresses a page by its name alone."""
    names = Counter(page.stem for page in PRODUCT.glob("docs/**/*.md"))
    assert [] == [name for name, count in names.items() if count > 1]


def test_code_and_messages_name_pages_that_exist() -> None:
    # static.yaml is still as in 0.7.0, whose updater refuses a change to a file that was edited.
    search = ["git", "grep", "-IhoE", r"\bdocs/[a-z/-]+\.md(#[a-z0-9-]+)?", "--", ":!tests"]
    search += [":!fleet/applications/compose/known_images.yaml"]  # it cites other projects' manuals
    search += [":!inventory/static.yaml", ":!*.md"]
    for reference in set(subprocess.check_output(search, cwd=PRODUCT, text=True).split()):
        path, _, anchor = reference.partition("#")
        assert (PRODUCT / path).exists()
        assert not anchor or f"{Path(path).stem}#{anchor}" in addresses()


def test_buttons_open_pages_and_sections_that_exist() -> None:
    pattern = r'(\[|view\("manual", )"manual", "[a-z-]+"(, section="[a-z0-9-]+")?'
    found = subprocess.check_output(["git", "grep", "-hoE", pattern, "agent_app"], cwd=PRODUCT)
    links = re.findall(r'"([a-z-]+)"(?:, section="(.+)")?$', found.decode(), re.MULTILINE)
    opened = {f"{page}#{section}" if section else page for page, section in links}
    assert len(opened) > 4
    assert set() == opened - addresses()


def test_the_search_is_measured_on_sections_that_exist() -> None:
    questions = yaml.safe_load((PRODUCT / "tests/data/manual-questions.yaml").read_text("utf-8"))
    assert set() == {each for labels in questions.values() for each in labels} - addresses()


def test_every_file_that_a_page_names_exists() -> None:
    """A file that moves takes its name in the pages along."""
    named = {name for page in PAGES for name in FILE.findall(page.read_text(encoding="utf-8"))}
    assert len(named) > 20
    assert [] == sorted(name for name in named if not (PRODUCT / name).exists())


def test_every_command_that_a_page_shows_exists() -> None:
    """With the options that the page gives it."""
    shown = {
        command
        for page in PAGES
        if page.name != "CHANGELOG.md"  # it names the commands of earlier versions
        for code in SHOWN.findall(page.read_text(encoding="utf-8"))
        for command in COMMAND.findall(code.replace("\\\n", " "))
    }
    assert len(shown) > 50
    assert {} == {command: word for command in sorted(shown) if (word := unknown_word(command))}


def test_every_command_that_a_message_names_exists() -> None:
    named = {command for text in messages() for command in ADVICE.findall(text)}
    assert len(named) > 150
    assert {} == {command: word for command in sorted(named) if (word := unknown_word(command))}


def messages() -> Iterator[str]:
    """Python's strings, and the whole of the product's other files."""
    search = ["git", "grep", "-Ilw", "muster", "--", ":!tests", ":!*.md"]
    for name in subprocess.check_output(search, cwd=PRODUCT, text=True).splitlines():
        text = (PRODUCT / name).read_text(encoding="utf-8")
        if not name.endswith(".py"):
            yield text
            continue
        for node in ast.walk(ast.parse(text)):
            if isinstance(node, ast.Constant) and isinstance(node.value, str):
                yield node.value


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


def addresses() -> set[str]:
    """Each `page` and `page#anchor` that Mission Control serves."""
    pages = manual().pages
    return {*pages, *(f"{name}#{each.anchor}" for name in pages for each in pages[name].sections)}
