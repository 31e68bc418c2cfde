"""docs/reference/catalogue.md is generated from the catalogue and its English sentences."""

import os

from agent_app.intents.subjects import Entry, built_in, command_of
from catalogue.operation import Operation
from catalogue.parameters import Parameter
from standalone.base.product import PRODUCT
from tests.support.agent_matcher import MATCHER

PAGE = PRODUCT / "docs/reference/catalogue.md"
UPDATE = "MUSTER_TEST_UPDATE=1 ./muster test unit -k catalogue_reference"
WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))
HEAD = f"""\
# Operations and facts

Generated from the catalogue. To update it: `{UPDATE}`.

Each has a [command](cli.md), a tool for models and [MCP clients](agent-api.md), and sentences for
chat and voice. Parameters have the tool's names."""
SECTIONS = {
    "Operations on machines": "These also take `machine`, `exclude` and `when`, and have a form on "
    "the page. [Operations](../guides/operations.md) explains selections, previews and schedules.",
    "Operations on the cluster": "These also take `when`.",
    "Facts": "These change nothing, and also take `machine` and `exclude`. [Facts](facts.md) has "
    "their limits.",
}
COLUMNS = "| command | what it does | tool | say | parameters |\n|---|---|---|---|---|"


def section_of(entry: Entry) -> str:
    if not isinstance(entry, Operation):
        return "Facts"
    return "Operations on the cluster" if entry.on_cluster else "Operations on machines"


def described(parameter: Parameter) -> str:
    text = f"`{parameter.tool_name}`{'' if parameter.is_required else ' (optional)'}: "
    text += parameter.arg.help
    if parameter.choices:
        text += f" One of {', '.join(f'`{each}`' for each in parameter.choices if each)}."
    if not parameter.is_required and parameter.default:
        text += f" Default: `{parameter.default}`."
    return text


def row(entry: Entry) -> str:
    wording = MATCHER.wording_of(entry, "en")
    cells = (
        f"`muster {command_of(entry)}`",
        entry.summary,
        f"`{entry.tool}`",
        f"“{wording.examples[0]}”",
        " ".join(described(each) for each in entry.parameters if not each.arg.internal) or "–",
    )
    return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"


def test_the_reference_matches_the_catalogue():
    parts = [HEAD]
    for title, introduction in SECTIONS.items():
        if rows := sorted(row(each) for each in built_in() if section_of(each) == title):
            parts += [f"## {title}", introduction, "\n".join([COLUMNS, *rows])]
    text = "\n\n".join(parts) + "\n"
    if WANTS_UPDATE:
        PAGE.write_text(text, encoding="utf-8")
    assert text == PAGE.read_text(encoding="utf-8"), f"Run: {UPDATE}"
