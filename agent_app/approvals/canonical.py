"""The canonical form of a tool call and its digest, to which an approval is bound. Pure."""

import hashlib
import json
from collections.abc import Mapping
from typing import Any

from agent_app.errors import ToolRefused

LARGEST = 65_536


def canonical(arguments: Mapping[str, Any]) -> str:
    """Serialise arguments as compact JSON with sorted keys.

    Raises ToolRefused for NaN, invalid Unicode, or more than 64 KiB.
    """
    try:
        text = json.dumps(
            arguments, sort_keys=True, separators=(",", ":"), ensure_ascii=False, allow_nan=False
        )
        size = len(text.encode("utf-8"))
    except (TypeError, ValueError, RecursionError) as error:
        raise ToolRefused(f"The arguments are not valid JSON: {type(error).__name__}.") from error
    if size > LARGEST:
        raise ToolRefused(f"The arguments have {size} bytes; {LARGEST} are allowed.")
    return text


def digest_of(tool: str, arguments: Mapping[str, Any]) -> str:
    """SHA-256, in hexadecimal, over the canonical form of tool and arguments in UTF-8."""
    text = canonical({"tool": tool, "arguments": dict(arguments)})
    return hashlib.sha256(text.encode("utf-8")).hexdigest()
