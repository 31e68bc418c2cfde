"""Makes the agent's own requests work on every server. Pure."""

from collections.abc import Mapping
from typing import Any

from agent_app.llm.experts import Expert
from fleet.home.settings import Settings

_REASONING_TOKENS = 8_192
_CONTEXT_SHARE = 0.25


def portable(body: Mapping[str, Any], expert: Expert, answer_tokens: int) -> dict[str, Any]:
    """Give a body an output limit, unless it has one, and remove its tools' patterns."""
    tools = {"tools": _without_patterns(body["tools"])} if "tools" in body else {}
    return {"max_tokens": _output_limit(expert, answer_tokens), **body, **tools}


def _output_limit(expert: Expert, answer_tokens: int) -> int:
    """Hidden reasoning counts as output. Muster's own servers have it switched off."""
    if expert.is_own or answer_tokens != Settings.model_fields["answer_tokens"].default:
        return answer_tokens
    room = int(expert.context * _CONTEXT_SHARE) if expert.context else _REASONING_TOKENS
    return max(answer_tokens, min(room, _REASONING_TOKENS))


def _without_patterns(schema: Any) -> Any:
    """Servers refuse regular expressions outside their dialect, and the gate validates anyway."""
    if isinstance(schema, list | tuple):
        return [_without_patterns(each) for each in schema]
    if not isinstance(schema, Mapping):
        return schema
    return {
        key: _without_patterns(value)
        for key, value in schema.items()
        if not (key == "pattern" and isinstance(value, str))  # else an argument of that name
    }
