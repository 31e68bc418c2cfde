"""Adapts a request to a model server. Pure; the original request is never changed."""

import json
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from agent_app.llm.experts import Expert, split_mark
from agent_app.llm.tool_choice import with_plain_choice
from agent_app.llm.tool_list import listed_names, with_admitted_calls, with_reminder
from fleet.models.trials import CALL_TEMPERATURE

Request = Mapping[str, Any]
# What stands in brackets before what a person said, as memories do.
_NOTE = re.compile(r"\[.*?\]\n\n(?=@)", re.DOTALL)
_THOUGHTS = frozenset({"reasoning", "reasoning_content"})
# The share of an expert's context that descriptions of tools may take.
TOOLS_SHARE = 0.68
# Of JSON, rather too few than too many.
_CHARACTERS_PER_TOKEN = 3
_TOOL_KEYS = frozenset({"tools", "tool_choice", "parallel_tool_calls", "functions"})


def last_text(request: Request) -> str:
    """Return the text of the last user message."""
    for message in reversed(request.get("messages") or ()):
        if message.get("role") == "user":
            return text_of(message.get("content"))
    return ""


def text_of(content: Any) -> str:
    """The text of a message's content, which is a string or a list of parts."""
    if isinstance(content, str):
        return content
    parts = content if isinstance(content, list) else []
    texts = [part.get("text") for part in parts if isinstance(part, dict)]
    return "\n".join(text for text in texts if isinstance(text, str))


def has_pictures(request: Request) -> bool:
    """Whether the current question has an image and needs a vision model."""
    for message in reversed(request.get("messages") or ()):
        if any(_is_picture(part) for part in _parts(message)):
            return True
        if message.get("role") == "user":
            return False
    return False


def has_old_pictures(request: Request) -> bool:
    """Whether any message of the conversation has an image."""
    messages = request.get("messages") or ()
    return any(_is_picture(part) for message in messages for part in _parts(message))


def without_marks(request: Request, experts: Sequence[Expert]) -> dict[str, Any]:
    """Remove mentions such as `@coder` from all user messages."""
    messages = [_unmarked(message, experts) for message in request.get("messages") or ()]
    return {**request, "messages": messages}


def body_for(
    expert: Expert, request: Request, *, said: str = "", guarded: bool = False
) -> dict[str, Any]:
    """Build a streaming request body; `guarded` limits the tools to a share of the context.

    `said` is the partial answer of a failed model server, for this server to continue.
    """
    body = {key: value for key, value in request.items() if value is not None}
    body.pop("n", None)  # one answer is given
    if newer := body.pop("max_completion_tokens", None):  # which Ollama and older servers ignore
        body.setdefault("max_tokens", newer)
    body["messages"] = _understood(body["messages"])
    if expert.llama_cpp:
        body = with_plain_choice(body)
        body["return_progress"] = True
    elif guarded:
        body.pop("logit_bias", None)  # only llama.cpp takes a text in place of a token's number
    if guarded and body.get("tools"):
        body = _for_calls(expert, body)
    if not body.get("tools"):
        body = {key: value for key, value in body.items() if key not in _TOOL_KEYS}
    elif guarded and expert.context:
        # The choice must not depend on the text, or the server could not reuse the prompt.
        body["tools"] = fitting_tools(body["tools"], "", int(expert.context * TOOLS_SHARE))
    if not expert.tools:
        body = without_tools(body)
    if not expert.vision:
        body["messages"] = [_without_pictures(message) for message in body["messages"]]
    if said:
        body["messages"] = continued(body["messages"], said)
    return body | {
        "model": expert.model or expert.name,
        "stream": True,
        "stream_options": {"include_usage": True},
    }


def _for_calls(expert: Expert, body: dict[str, Any]) -> dict[str, Any]:
    """Help a model to call the agent's tools."""
    if expert.llama_cpp and listed_names(body):
        body = with_admitted_calls(body)
    if expert.is_own:  # other servers keep their owner's choice
        body = {"temperature": CALL_TEMPERATURE, **body}
    return with_reminder(body) if expert.is_small else body


def _understood(messages: Sequence[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """Convert messages to the most widely supported form.

    Some servers drop unknown roles or require string content. Reasoning is kept only for a model
    that continues after its own tool calls; many servers reject it elsewhere.
    """
    return [_in_oldest_form(message) for message in messages]


def _in_oldest_form(message: Mapping[str, Any]) -> Mapping[str, Any]:
    if message.get("role") == "developer":
        message = {**message, "role": "system"}
    if not message.get("tool_calls") and not _THOUGHTS.isdisjoint(message):
        message = {key: value for key, value in message.items() if key not in _THOUGHTS}
    return with_text(message)


def with_text(message: Mapping[str, Any]) -> Mapping[str, Any]:
    """Join a message's parts into one string if they are all text."""
    parts = _parts(message)
    is_text = bool(parts) and all(
        isinstance(part, dict) and part.get("type") == "text" for part in parts
    )
    return {**message, "content": text_of(parts)} if is_text else message


def fitting_tools(
    tools: Sequence[Mapping[str, Any]], text: str, most_tokens: int
) -> list[Mapping[str, Any]]:
    """Select the tools most relevant to a text, as many as fit, in their original order.

    Words that occur in fewer tools weigh more.
    """
    words = [stems(json.dumps(tool, ensure_ascii=False)) for tool in tools]
    spread = Counter(word for each in words for word in each)
    wanted = stems(text)
    likely = [sum(1 / spread[word] for word in each & wanted) for each in words]
    kept: list[int] = []
    for number in sorted(range(len(tools)), key=lambda number: (-likely[number], number)):
        most_tokens -= len(json.dumps(tools[number])) // _CHARACTERS_PER_TOKEN + 1
        if most_tokens < 0:
            break
        kept.append(number)
    return [tools[number] for number in sorted(kept)]


def stems(text: str) -> set[str]:
    """The words' beginnings, so that "machines" and "machine" are the same."""
    return set(re.findall(r"([^\W_]{3,6})[^\W_]*", text.casefold()))


def without_tools(body: Request) -> dict[str, Any]:
    """Adapt a request for a server without tool support; earlier tool calls become text."""
    rest = {key: value for key, value in body.items() if key not in _TOOL_KEYS}
    return rest | {"messages": [_in_words(message) for message in body["messages"]]}


def continued(messages: Sequence[Mapping[str, Any]], said: str) -> list[Mapping[str, Any]]:
    """Append the partial answer to the messages, for another model server to continue.

    Some servers (llama.cpp) echo the client's prefill and others do not. The prefill appears once
    either way.
    """
    before = prefilled(messages)
    if not before:
        return [*messages, {"role": "assistant", "content": said}]
    whole = said if said.startswith(before) else before + said
    return [*messages[:-1], {**messages[-1], "content": whole}]


def prefilled(messages: Sequence[Mapping[str, Any]]) -> str:
    """Return the client's prefill: the text of a trailing assistant message."""
    last = messages[-1] if messages else {}
    is_text = last.get("role") == "assistant" and isinstance(last.get("content"), str)
    return last["content"] if is_text else ""


def can_be_continued(request: Request) -> bool:
    """Whether the answer is free text, which another model server can continue."""
    form = request.get("response_format")
    kind = form.get("type") if isinstance(form, Mapping) else None
    return kind in {None, "text"} and not request.get("grammar") and not request.get("json_schema")


def _parts(message: Mapping[str, Any]) -> list[Any]:
    content = message.get("content")
    return content if isinstance(content, list) else []


def _is_picture(part: Any) -> bool:
    return isinstance(part, dict) and part.get("type") == "image_url"


def _without_pictures(message: Mapping[str, Any]) -> Mapping[str, Any]:
    """Remove a message's images, which could make a model server reject the conversation."""
    parts = _parts(message)
    if not any(_is_picture(part) for part in parts):
        return message
    told = {"type": "text", "text": "(a picture)"}
    return {**message, "content": [told if _is_picture(part) else part for part in parts]}


def _unmarked(message: Mapping[str, Any], experts: Sequence[Expert]) -> Mapping[str, Any]:
    content = message.get("content")
    if message.get("role") != "user":
        return message
    if isinstance(content, str):
        note = noted[0] if (noted := _NOTE.match(content)) else ""
        return {**message, "content": note + split_mark(content[len(note) :], experts)[1]}
    if isinstance(content, list) and content and isinstance(content[0], dict):
        first = content[0]
        if isinstance(first.get("text"), str):
            bare = {**first, "text": split_mark(first["text"], experts)[1]}
            return {**message, "content": [bare, *content[1:]]}
    return message


def _in_words(message: Mapping[str, Any]) -> Mapping[str, Any]:
    """Convert a tool call or result to plain text, for chat templates without tools."""
    if message.get("role") == "tool":
        said = text_of(message.get("content"))
        return {"role": "user", "content": f"(The tool answered: {said})"}
    calls = message.get("tool_calls")
    if not calls:
        return message
    named = [call.get("function") or {} for call in calls]
    words = [f"(I call {f.get('name')} with {_short(f.get('arguments'))}.)" for f in named]
    content = "\n".join([text_of(message.get("content")), *words]).strip()
    return {"role": "assistant", "content": content}


def _short(arguments: Any) -> str:
    return arguments if isinstance(arguments, str) else json.dumps(arguments)
