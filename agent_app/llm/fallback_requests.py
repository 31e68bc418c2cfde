"""Simplify or shorten a request that a server rejected. Pure."""

import hashlib
import re
from collections.abc import Mapping, Sequence
from itertools import groupby
from typing import Any

from agent_app.llm.chunks import THOUGHTS
from agent_app.llm.messages import fitting_tools, last_text, text_of, with_text, without_tools
from agent_app.llm.tool_list import with_names_only

Body = Mapping[str, Any]
Message = Mapping[str, Any]

# Tokens that the tools may take once a server has found a request too long.
FEW_TOOLS = 1_000
# In the words of llama.cpp, vLLM, Ollama and OpenAI; then of SGLang, TGI, TabbyAPI and Google.
_TOO_LONG = re.compile(
    r"context (size|length|window)|too (long|large)|too many tokens|reduce the length"
    r"|\b(longer|less|greater) than\b.*(length|tokens|seq_len)|(\bexceeds?\b|<=).*(length|tokens)",
    re.I | re.S,
)
_NO_SYSTEM = re.compile(r"system (role|message)|only user\b|\bgot system", re.I)
_NO_CONTENT = re.compile(
    r"\bcontent\b.*(string|required|none|null|empty)|missing content", re.I | re.S
)
_ROLES = re.compile(r"\broles?\b", re.I)
_SHORT_IDS = re.compile(r"tool.?call.?id.* 9\b", re.I | re.S)
_EARLIER = "(We spoke before.)"
_USAGE, _EFFORT = "stream_options", "reasoning_effort"
_NO_EFFORT = re.compile(rf"{_EFFORT}.*\bnone\b", re.S)
_CALL_FIELDS = frozenset({"id", "type", "function"})
# What an answer cannot do without. All else is a wish, such as `top_k` or `parallel_tool_calls`.
_NEEDED = frozenset({"model", "messages", "stream", "tools", "response_format"})
_LONGEST, _NEWER_LONGEST = "max_tokens", "max_completion_tokens"
_GO_ON = {
    "role": "user",
    "content": "Go on exactly where your last message ends. Repeat and explain nothing.",
}


def fallback_request(body: Body, refusal: str) -> dict[str, Any] | None:
    """The next request body to try after this error message; None if none is left."""
    otherwise = _without_what_is_named(body, refusal)
    if otherwise is not None:
        return otherwise
    if is_too_long(refusal):
        return shorter(body)
    plain = plainer(body)
    if plain is None and _NO_SYSTEM.search(refusal):
        plain = _without_system(body)
    if plain is None and _ROLES.search(refusal):  # which may know no tools
        has_calls = any(message.get("role") == "tool" for message in body["messages"])
        plain = without_tools(body) if has_calls else None
    if plain is None and body["messages"][-1].get("role") == "assistant":
        # Not every server goes on with a message that has no end.
        return {**body, "messages": [*body["messages"], _GO_ON]}
    return plain


def _without_what_is_named(body: Body, refusal: str) -> dict[str, Any] | None:
    """Remove or rewrite the part of the body that the error names; None if nothing changes."""
    without_usage = {key: value for key, value in body.items() if key != _USAGE}
    changed: dict[str, Any] = {**body}
    if _USAGE in refusal:  # Mistral's count the tokens unasked
        changed = without_usage
    elif _NEWER_LONGEST in refusal and _LONGEST in body:  # OpenAI's newer models
        changed[_NEWER_LONGEST] = changed.pop(_LONGEST)
    elif _NO_EFFORT.search(refusal) and body.get("tools") and _EFFORT not in body:  # GPT-5.6
        changed[_EFFORT] = "none"
    elif "stream" in refusal and body.get("tools") and body.get("stream"):  # older llama.cpp
        changed = without_usage | {"stream": False}
    elif _SHORT_IDS.search(refusal):
        changed["messages"] = _with_short_ids(body["messages"])
    elif _NO_CONTENT.search(refusal):
        changed["messages"] = [_with_content(message, refusal) for message in body["messages"]]
    elif THOUGHTS in refusal:
        changed["messages"] = [
            {key: value for key, value in message.items() if key != THOUGHTS}
            for message in body["messages"]
        ]
    else:
        changed = {key: value for key, value in body.items() if not _is_refused(key, refusal)}
        changed["messages"] = [_without_call_fields(each, refusal) for each in body["messages"]]
    return None if changed == body else changed


def _without_call_fields(message: Message, refusal: str) -> Message:
    """Remove the refused fields that another provider has added to its tool calls."""
    calls = [
        {key: each for key, each in call.items() if key in _CALL_FIELDS or key not in refusal}
        for call in message.get("tool_calls") or ()
    ]
    return {**message, "tool_calls": calls} if calls else message


def _is_refused(key: str, refusal: str) -> bool:
    """Whether `key` is an optional field that the server's error message names."""
    # No sentence has a word like `top_k` otherwise.
    name = rf"\b{key}\b" if "_" in key else rf"['\"`]{key}['\"`]|: {key}\b"
    return key not in _NEEDED and re.search(name, refusal) is not None


def _with_content(message: Message, refusal: str) -> Message:
    """Replace null content with an empty string, and rejected empty content with "…"."""
    content = message.get("content")
    if content is None:
        return {**message, "content": ""}
    return {**message, "content": "…"} if content == "" and "empty" in refusal else message


def is_too_long(words: str) -> bool:
    """Whether the error means that the request exceeds the model's context."""
    return _TOO_LONG.search(words) is not None


def shorter(body: Body) -> dict[str, Any] | None:
    """Shorten the request: first fewer tools, then half of the history, then no tools."""
    if (abridged := with_names_only(body)) != body:
        return abridged
    tools = body.get("tools") or []
    few = fitting_tools(tools, last_text(body), FEW_TOOLS)
    if len(few) < len(tools):
        return {**body, "tools": few} if few else without_tools(body)
    messages = body["messages"]
    system = [message for message in messages if _is_system(message)]
    said = [message for message in messages if not _is_system(message)]
    asked = max((n for n, message in enumerate(said) if message.get("role") == "user"), default=0)
    if asked > 0:
        kept = said[(asked + 1) // 2 : asked] if asked > 1 else []
        return {**body, "messages": [*system, *kept, *said[asked:]]}
    return without_tools(body) if tools else None


def plainer(body: Body) -> dict[str, Any] | None:
    """Convert messages to the most compatible form: one leading system message, string content, and
    alternating turns that start with the user. None if no change is needed.
    """
    plain = [with_text(message) for message in body["messages"]]
    system = "\n\n".join(text_of(m.get("content")) for m in plain if _is_system(m))
    made: list[Message] = [{"role": "system", "content": system}] if system else []
    said = [message for message in plain if not _is_system(message)]
    if said and said[0].get("role") != "user":
        said.insert(0, {"role": "user", "content": _EARLIER})
    for _, group in groupby(enumerate(said), _kind):
        joined = [message for _, message in group]
        if len(joined) > 1:
            text = "\n\n".join(message["content"] for message in joined)
            joined = [{**joined[0], "content": text}]
        made += joined
    return None if made == list(body["messages"]) else {**body, "messages": made}


def _without_system(body: Body) -> dict[str, Any] | None:
    """Merge the system message into the first user message.

    The templates of Gemma 2 and of early Mistral have no system role.
    """
    system, *said = body["messages"]
    if not _is_system(system) or not said or not isinstance(said[0].get("content"), str):
        return None
    text = f"{text_of(system.get('content'))}\n\n{said[0]['content']}"
    return {**body, "messages": [{**said[0], "content": text}, *said[1:]]}


def _kind(numbered: tuple[int, Message]) -> object:
    """The grouping key for merging adjacent text messages of the same role."""
    number, message = numbered
    is_text = isinstance(message.get("content"), str) and message.keys() <= {"role", "content"}
    return message.get("role") if is_text else number


def _is_system(message: Message) -> bool:
    return message.get("role") in {"system", "developer"}


def _with_short_ids(messages: Sequence[Message]) -> list[Message]:
    """Shorten tool call ids to the nine alphanumeric characters that Mistral requires."""

    def short(name: object) -> str:
        return hashlib.sha256(str(name).encode()).hexdigest()[:9]

    made: list[Message] = []
    for message in messages:
        changed = dict(message)
        if calls := message.get("tool_calls"):
            changed["tool_calls"] = [{**call, "id": short(call.get("id"))} for call in calls]
        if "tool_call_id" in message:
            changed["tool_call_id"] = short(message["tool_call_id"])
        made.append(changed)
    return made
