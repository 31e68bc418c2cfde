"""Hides the output of commands from viewers, and logs from those without that right. Pure.

The output is stored in two forms: the fields `stdout` and `stderr` of a `MachineResult`, and the
rest of the line after "Exit code N." in a failure's message. Timelines, run logs, run states and
TODO.md repeat that message. Both forms are removed on reading, which also covers older records.

Logs have two forms too: the fields `log`, `evidence` and `details`, and the rest of the line after
" Output: " in the reason why a job fails.
"""

import json
import re
from collections.abc import Sequence
from typing import Any, TypeVar

from pydantic import BaseModel

from fleet.keys import KeyRole
from fleet.redaction import MASK

M = TypeVar("M", bound=BaseModel)

_STREAMS = frozenset({"stdout", "stderr"})
# After a machine name such as `vault-token:`, redaction masks the word "Exit".
_AFTER_EXIT_CODE = re.compile(rf"((?:Exit|{re.escape(MASK)}) code -?\d+\.) .+")
_LOGS = frozenset({"log", "evidence", "details"})
_AFTER_OUTPUT = re.compile(r" Output: .*")


def visible_to(role: KeyRole, model: M, *, logs: bool = True) -> M:
    """The model as a key with this role may see it."""
    if role is KeyRole.OPERATOR:
        return model
    return model.model_validate(_visible(model.model_dump(), logs=logs))


def json_visible_to(role: KeyRole, document: str, *, logs: bool = True) -> str:
    """The JSON document as a key with this role may see it. Raises ValueError if it is invalid."""
    return document if role is KeyRole.OPERATOR else _visible_json(document, logs=logs)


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
    return _without_output(value if logs else without_logs(value))


def _visible_json(document: str, *, logs: bool = True) -> str:
    return json.dumps(_visible(json.loads(document), logs=logs), separators=(",", ":"))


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
