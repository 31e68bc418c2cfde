"""Convert the chunk dialects of LocalAI, Ollama, Gemini and others to OpenAI's format. Unknown
deviations are left for validation to reject.
"""

import json
from typing import Any

from openai.types.chat import ChatCompletionChunk
from openai.types.chat.chat_completion_chunk import (
    ChoiceDeltaToolCall,
    ChoiceDeltaToolCallFunction,
)

# In OpenAI's format a reason is one of a few words, and null until the end.
_REASONS = {
    "": None,
    "eos": "stop",
    "eos_token": "stop",
    "end_turn": "stop",
    "stop_sequence": "stop",
    "max_tokens": "length",
    "function_call": "tool_calls",
}
_KNOWN = frozenset({"stop", "length", "tool_calls", "content_filter"})
_NO_INDEX = -1
_TOP = frozenset({"id", "created", "object", "model"})
_DELTA = frozenset({"content", "tool_calls", "reasoning", "reasoning_content"})


def normalize_chunk(chunk: dict[str, Any]) -> None:
    """Convert a raw chunk and its choices from a known dialect."""
    chunk.pop("service_tier", None)  # of each provider's own making
    whole = chunk.get("object") == "chat.completion"  # from a server that does not stream
    if "usage" in chunk:
        chunk["usage"] = _usage(chunk["usage"])
    for place, choice in enumerate(chunk["choices"]):
        if not isinstance(choice, dict):
            continue
        choice["index"] = choice.get("index") or place
        is_message = whole or "delta" not in choice
        choice["delta"] = choice.get("delta") or (is_message and choice.pop("message", None)) or {}
        if not choice["delta"] and isinstance(choice.get("text"), str):  # a plain completion's
            choice["delta"] = {"content": choice["text"]}
        if (reason := choice.get("finish_reason")) is not None:
            reason = str(reason).lower()
            choice["finish_reason"] = _REASONS.get(reason, reason if reason in _KNOWN else "stop")
        if not choice.get("logprobs"):
            choice.pop("logprobs", None)
        if isinstance(choice["delta"], dict):
            _mend_delta(choice["delta"])


def essentials(chunk: dict[str, Any]) -> dict[str, Any]:
    """Keep only the fields that make up an answer, so that unused ones cannot fail validation."""
    choices = [
        {
            "index": place,
            "delta": _only(choice["delta"], _DELTA),
            "finish_reason": choice.get("finish_reason"),
        }
        for place, choice in enumerate(chunk["choices"])
        if isinstance(choice, dict) and isinstance(choice["delta"], dict)
    ]
    return _only(chunk, _TOP) | {"choices": choices}


class CallNumbers:
    """Assigns an index to each streamed tool call of an answer.

    Some servers omit the index, and others always send 0. A function name starts a new call if its
    delta has a new id, has no index, or follows a complete call. Repeated fields are removed, and a
    call without arguments gets empty arguments at the end.
    """

    def __init__(self) -> None:
        self._count = 0
        self._by_id: dict[str, int] = {}
        self._by_index: dict[int, int] = {}
        self._said: dict[int, tuple[str, str]] = {}

    def set(self, chunk: ChatCompletionChunk) -> None:
        """Set the index of each tool call delta in the chunk."""
        if not chunk.choices:
            return
        choice = chunk.choices[0]
        for piece in choice.delta.tool_calls or ():
            told = piece.index
            is_named = piece.function is not None and bool(piece.function.name)
            is_new = bool(piece.id) or told == _NO_INDEX or self._is_over(told, piece.function)
            if piece.id in self._by_id:
                number = self._by_id[piece.id]
            elif is_named and is_new:
                number, self._count = self._count, self._count + 1
            else:
                number = self._by_index.get(told, max(0, self._count - 1))
            if piece.id:
                self._by_id[piece.id] = number
            self._by_index[told] = piece.index = number
            if piece.function is not None:
                self._take(number, piece.function)
        empty = [number for number, (_, said) in self._said.items() if not said]
        if empty and choice.finish_reason and choice.finish_reason != "length":
            nothing = ChoiceDeltaToolCallFunction(arguments="{}")
            pieces = [ChoiceDeltaToolCall(index=each, function=nothing) for each in empty]
            choice.delta.tool_calls = [*(choice.delta.tool_calls or ()), *pieces]

    def _is_over(self, told: int, function: ChoiceDeltaToolCallFunction | None) -> bool:
        """Whether the call with this index is complete, and the delta does not repeat it."""
        name, said = self._said.get(self._by_index.get(told, _NO_INDEX), ("", ""))
        repeats = function is None or (function.name, function.arguments or said) == (name, said)
        return told not in self._by_index or (_is_object(said) and not repeats)

    def _take(self, number: int, function: ChoiceDeltaToolCallFunction) -> None:
        name, said = self._said.get(number, ("", ""))
        if function.name == name:
            function.name = None
        # Some say {} first and the arguments later.
        if _is_object(said) or (not said and (function.arguments or "").strip() == "{}"):
            function.arguments = ""
        self._said[number] = name + (function.name or ""), said + (function.arguments or "")


def _is_object(text: str) -> bool:
    try:
        return text.rstrip().endswith("}") and isinstance(json.loads(text), dict)
    except ValueError, RecursionError:
        return False


def _only(value: dict[str, Any], keys: frozenset[str]) -> dict[str, Any]:
    return {key: part for key, part in value.items() if key in keys}


def _mend_delta(delta: dict[str, Any]) -> None:
    if delta.get("role") != "assistant":
        delta.pop("role", None)
    content = delta.get("content")
    if isinstance(content, dict) and "type" in content:
        content = [content]
    if isinstance(content, list):
        _convert_parts(delta, content)
    refusal = delta.pop("refusal", None)  # a text that no client of ours shows
    if isinstance(refusal, str):
        delta["content"] = delta.get("content") or refusal
    older = delta.pop("function_call", None)
    if isinstance(older, dict):
        delta["tool_calls"] = {"index": 0, "function": older}
    if isinstance(delta.get("tool_calls"), dict):
        delta["tool_calls"] = [delta["tool_calls"]]
    calls = delta.get("tool_calls")
    for call in calls if isinstance(calls, list) else ():
        if isinstance(call, dict):
            _mend_call(call)


def _mend_call(call: dict[str, Any]) -> None:
    if call.get("index") is None:
        call["index"] = _NO_INDEX
    if isinstance(call.get("id"), int):
        call["id"] = str(call["id"])
    call["type"] = "function"
    if "function" not in call and "name" in call:
        call["function"] = {"name": call.pop("name"), "arguments": call.pop("arguments", None)}
    function = call.get("function")
    if not isinstance(function, dict):
        return
    if isinstance(name := function.get("name"), str):
        function["name"] = name.removeprefix("functions.")  # gpt-oss's and Kimi's
    if isinstance(arguments := function.get("arguments"), dict | list):
        function["arguments"] = json.dumps(arguments or {}, ensure_ascii=False)


def _convert_parts(delta: dict[str, Any], parts: list[Any]) -> None:
    """Convert Mistral's content parts to the usual text and reasoning fields."""
    told = [part for part in parts if isinstance(part, dict)]
    thoughts = [part["thinking"] for part in told if isinstance(part.get("thinking"), list)]
    delta["content"] = "".join(_texts(told)) or None
    if thought := "".join(text for parts in thoughts for text in _texts(parts)):
        delta["reasoning_content"] = thought


def _texts(parts: list[Any]) -> list[str]:
    texts = [part.get("text") for part in parts if isinstance(part, dict)]
    return [text for text in texts if isinstance(text, str)]


def _usage(usage: Any) -> Any:
    """Token usage, with the total added if missing; None without counts."""
    if not isinstance(usage, dict) or not usage:
        return None
    asked, said = usage.get("prompt_tokens") or 0, usage.get("completion_tokens") or 0
    if not isinstance(asked, int) or not isinstance(said, int):
        return None
    sums = {"prompt_tokens": asked, "completion_tokens": said, "total_tokens": asked + said}
    return sums | {key: value for key, value in usage.items() if value is not None}
