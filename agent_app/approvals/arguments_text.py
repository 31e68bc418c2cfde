"""Words the arguments that a call's title leaves out, so that nobody approves them unseen. Pure."""

import re
from typing import Any

from agent_app.approvals.canonical import canonical
from agent_app.approvals.tool import FILLED_IN, Arguments, Tool
from agent_app.approvals.validation import truncated
from catalogue.plans import is_plan
from fleet.base.messages import has_message, join_and, translate
from fleet.base.plain_text import written_out
from fleet.machines.selection import ALL
from standalone.base.remote_text import show_command

_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_LONGEST = 2_000
# The previews of installations describe each PC and disk in full, and those of settings each value.
_IN_PREVIEW = frozenset({"changes", "disk_by", "pcs"})


def beyond_title(tool: Tool, given: Arguments, language: str) -> str:
    """A line for each argument that neither the title nor the tool's preview describes."""
    title = tool.title(given, language)
    return "\n".join(
        _line(name, value, language)
        for name, value in given.items()
        if not _is_internal(tool, given, name)
        and not _is_in_title(tool, given, name, title, language)
    )


def plain_preview(tool: Tool, given: Arguments, language: str) -> str:
    """The preview of a tool that has none of its own."""
    return beyond_title(tool, given, language) or f"{tool.title(given, language)}."


def _is_internal(tool: Tool, given: Arguments, name: str) -> bool:
    """Whether the argument is off or empty, or only pins down what the preview describes."""
    value, schema = given[name], tool.parameters.get("properties", {}).get(name)
    if value is False or value in (None, {}) or name == "digest":
        return True
    if name == "machine_id" and "machine" in given:
        return True
    is_filled = isinstance(schema, dict) and schema.get("description") == FILLED_IN["description"]
    is_filled = is_filled or (name == "steps" and is_plan(given))
    return tool.preview is not None and (
        is_filled or name in _IN_PREVIEW or bool(_UUID.fullmatch(str(value)))
    )


def _is_in_title(tool: Tool, given: Arguments, name: str, title: str, language: str) -> bool:
    value = given[name]
    if isinstance(value, int | float) or name == "when":
        # A title may have words for these, or contain the same digits by chance.
        other = {**given, name: "" if isinstance(value, str) else not value}
        return not title.endswith("…") and tool.title(other, language) != title
    forms = _forms(value, language)
    if name == "reading":
        forms = [translate("query-label", language, attribute=value)]
    elif (name, value) == ("machine", ALL):
        forms = [translate("titles-all-machines", language)]
    return any(
        re.search(rf"(?<![\w-]){re.escape(written_out(form))}(?![\w-])", title) for form in forms
    )


def _forms(value: Any, language: str) -> list[str]:
    """The ways in which a title may quote a value."""
    if isinstance(value, str):
        return [value, join_and(value.split(","), language)]
    if isinstance(value, list) and all(isinstance(each, str) for each in value):
        return [show_command(value), join_and(value, language)]
    return [canonical({"v": value})[5:-1]]


def _line(name: str, value: Any, language: str) -> str:
    key, label = f"argument-label-{name}", written_out(name).replace("_", " ").capitalize()
    label = translate(key, language) if has_message(key) else label
    if value is True:
        return translate("argument-on", language, label=label)
    text = _forms(value, language)[-1 if name in {"machine", "limit"} else 0]
    return f"{label}: {truncated(written_out(text), _LONGEST)}"
