"""Hides the output of commands from keys that may not run commands. Pure.

The output is stored in two forms: the fields `stdout` and `stderr` of a `MachineResult`, and the
rest of the line after "Exit code N." in a failure's message. Timelines, run logs, run states and
TODO.md repeat that message. Both forms are removed on reading, which also covers older records.
"""

import json
import re
from typing import Any, TypeVar

from pydantic import BaseModel

from fleet.keys import KeyRole
from fleet.redaction import MASK

M = TypeVar("M", bound=BaseModel)

_STREAMS = frozenset({"stdout", "stderr"})
# After a machine name such as `vault-token:`, redaction masks the word "Exit".
_AFTER_EXIT_CODE = re.compile(rf"((?:Exit|{re.escape(MASK)}) code -?\d+\.) .+")


def visible_to(role: KeyRole, model: M) -> M:
    """The model as a key with this role may see it."""
    if role is KeyRole.OPERATOR:
        return model
    return model.model_validate(_without_output(model.model_dump()))


def json_visible_to(role: KeyRole, document: str) -> str:
    """The JSON document as a key with this role may see it. Raises ValueError if it is invalid."""
    return document if role is KeyRole.OPERATOR else _json_without_output(document)


def _json_without_output(document: str) -> str:
    return json.dumps(_without_output(json.loads(document)), separators=(",", ":"))


def _without_output(value: Any) -> Any:
    if isinstance(value, dict):
        return {k: "" if k in _STREAMS else _without_output(item) for k, item in value.items()}
    if isinstance(value, list | tuple):
        return [_without_output(item) for item in value]
    if not isinstance(value, str):
        return value
    if value.startswith('[{"') and '"stdout"' in value:  # Prefect stores a table as JSON text
        try:
            return _json_without_output(value)
        except ValueError:  # redaction may have removed a closing quote
            return "[]"
    return _AFTER_EXIT_CODE.sub(r"\1 […]", value)
