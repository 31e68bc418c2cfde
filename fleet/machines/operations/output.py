"""Hides the text and output of commands from viewers, and logs from those without that right. Pure.

The output is stored in two forms: the fields `stdout` and `stderr` of a `MachineResult`, and the
rest of the line after "Exit code N." in a failure's message. Timelines, run logs, run states and
TODO.md repeat that message. Both forms are removed on reading, which also covers older records.

Its text is the parameter `command` of a run, a schedule or a plan's step, and the titles made of
that. Timelines, TODO.md and conditions have it in the rest of the line after "run-command".

Logs have two forms too: the fields `log`, `evidence` and `details`, and the rest of the line after
" Output: " in the reason why a job fails.
"""

import json
import re
from collections.abc import Sequence
from typing import Any

from pydantic import BaseModel

from fleet.base.messages import translations
from fleet.home.keys import KeyRole
from standalone.base.redaction import MASK

_STREAMS = frozenset({"stdout", "stderr"})
# After a machine name such as `vault-token:`, redaction masks the word "Exit".
_AFTER_EXIT_CODE = re.compile(rf"((?:Exit|{re.escape(MASK)}) code -?\d+\.) .+")
_FLOW, _HIDDEN = "run-command", "[…]"
_AFTER_FLOW = re.compile(rf"{_FLOW}[ :].*")
# The lines in lists of runs, which name only the machines.
_RUN_LINE = re.compile(rf"{_FLOW} [\w,.-]+: [a-z]+ \[[0-9a-f]{{8}}\]")
_AFTER_COMMAND = re.compile(r", asked by \S+( \(\w+\))?$|: Exit code -?\d+\.")
_LOGS = frozenset({"log", "evidence", "details"})
_AFTER_OUTPUT = re.compile(r" Output: .*")


def visible_to[M: BaseModel](role: KeyRole, model: M, *, logs: bool = True) -> M:
    """The model as a key with this role may see it."""
    if role is KeyRole.OPERATOR:
        return model
    return model.model_validate(_visible(model.model_dump(), logs=logs))


def json_visible_to(role: KeyRole, document: str, *, logs: bool = True) -> str:
    """The JSON document as a key with this role may see it. Raises ValueError if it is invalid."""
    return document if role is KeyRole.OPERATOR else _visible_json(document, logs=logs)


def for_anybody(text: str) -> str:
    """A text as a viewer without logs may see it."""
    return _visible(text, logs=False)


def without_logs(value: Any) -> Any:
    """A text or a JSON value without logs, and without the lines that it quotes from them."""
    if isinstance(value, dict):
        return {
            key: item[:0] if key in _LOGS and isinstance(item, Sequence) else without_logs(item)
            for key, item in value.items()
        }
    if isinstance(value, list | tuple):
        return [without_logs(item) for item in value]
    return _AFTER_OUTPUT.sub("", value) if isinstance(value, str) else value


def _visible(value: Any, *, logs: bool) -> Any:
    return _without_commands(_without_output(value if logs else without_logs(value)))


def _visible_json(document: str, *, logs: bool = True) -> str:
    return json.dumps(_visible(json.loads(document), logs=logs), separators=(",", ":"))


def _without_commands(value: Any) -> Any:
    if isinstance(value, dict):
        visible = {key: _without_commands(item) for key, item in value.items()}
        return visible | _replacements(value, visible) | _plain_titles(value, visible)
    if isinstance(value, list | tuple):
        return [_without_commands(item) for item in value]
    return _AFTER_FLOW.sub(_hide_command, value) if isinstance(value, str) else value


def _hide_command(found: re.Match[str]) -> str:
    if _RUN_LINE.fullmatch(found[0]):
        return found[0]
    ending = _AFTER_COMMAND.search(found[0])
    return f"{_FLOW} {_HIDDEN}{ending[0] if ending else ''}"


def _replacements(record: dict[str, Any], visible: dict[str, Any]) -> dict[str, Any]:
    """New values for the fields of a record that hold a command without naming its flow."""
    match record:
        case {"command": list()}:
            return {"command": [_HIDDEN]}
        case {"flow": str(flow), "cause": _, "subject": _} if flow.startswith(f"{_FLOW}:"):
            # The title of an entry in TODO.md is split at a colon, which may be the command's.
            return {"subject": "", "cause": visible["title"].partition(_HIDDEN)[2].lstrip(": ")}
        case {"subject": str(work), "concerns": _} if work.startswith(f"{_FLOW}:"):
            return {"concerns": [record["machine"]] if record["machine"] else []}
        case _:
            return {}


def _plain_titles(record: dict[str, Any], visible: dict[str, Any]) -> dict[str, Any]:
    """Titles without the command, for a run, a schedule or an event."""
    match record:
        case {"deployment": "run-command", "requests": _}:
            field = "requests"
        case {"next_run": _, "parameters": given, "titles": _} if given != visible["parameters"]:
            field = "titles"
        case {"kind": "operation-started", "data": {"operation": "run-command"}, "texts": _}:
            field = "texts"
        case _:
            return {}
    return {field: translations("command-hidden")}


def _without_output(value: Any) -> Any:
    if isinstance(value, dict):
        return {k: "" if k in _STREAMS else _without_output(item) for k, item in value.items()}
    if isinstance(value, list | tuple):
        return [_without_output(item) for item in value]
    if not isinstance(value, str):
        return value
    if value.startswith('[{"') and '"stdout"' in value:  # Prefect stores a table as JSON text
        try:
            return _visible_json(value)
        except ValueError:  # redaction may have removed a closing quote
            return "[]"
    return _AFTER_EXIT_CODE.sub(r"\1 […]", value)
