"""Tells a user's words from what a chat client adds: background requests and sources. Pure.

A request for a title, tags or follow-ups quotes earlier messages, which the agent must not execute
again. Nor may it take commands from an attachment.
"""

import re
from collections.abc import Mapping
from typing import Any

from agent_app.llm.messages import text_of as content_text

# How Open WebUI's prompts begin: most tasks, the emoji in a call, and the merging of answers.
_TASK = re.compile(
    r"#+ *task:|your task is to\b[^\n]{0,200}\bemoji"
    r"|you have been provided with a set of responses",
    re.IGNORECASE,
)
# It puts sources before the user's words, by default below the heading of a task. They are not
# escaped, so only the last closing tag is sure to be its own.
_SOURCES = re.compile(r'<source id="\d+"|<attached_files>\n')
_SOURCES_END = re.compile(r"</(?:source|context|user_query|attached_files)>")
_QUOTED_CHAT = "<chat_history>"
# Its choice of tools: the instruction, and the message that quotes the chat.
_TOOL_LIST, _TOOL_QUERY = "Available Tools:", ("Query:", "History:")
# "Write a short title for this conversation", at the beginning of a request or as its instruction.
_ORDER = re.compile(
    r"\b(?:generate|provide|create|write|give|suggest|summari[sz]e|name)\b", re.IGNORECASE
)
_TITLE = re.compile(r"\b(?:title|tags|keywords|name)\b", re.IGNORECASE)
_TALK = re.compile(r"\b(?:conversation|chat|dialogue?)\b", re.IGNORECASE)
_BEGINNING = 300
# Longer instructions are about much, titles perhaps among it.
_LONGEST_INSTRUCTION = 800


def text_of(message: Mapping[str, Any]) -> str:
    """A message's text without its pictures."""
    return content_text(message.get("content")).strip()


def own_words(message: Mapping[str, Any]) -> str:
    """A message's text without the sources that Open WebUI has put before it."""
    text = text_of(message)
    return _SOURCES_END.split(text)[-1].strip() if _SOURCES.search(text) else text


def is_background_request(messages: list[Mapping[str, Any]]) -> bool:
    """Whether this is a chat client's background request rather than a user's message."""
    said = text_of(messages[-1])
    if said.startswith("#") and _SOURCES.search(said.partition(_QUOTED_CHAT)[0]):
        said = own_words(messages[-1])
    told = text_of(messages[0]) if messages[0].get("role") in {"system", "developer"} else ""
    begun = said[:_BEGINNING]
    return (
        _TASK.match(said) is not None
        or (told.startswith(_TOOL_LIST) and said.startswith(_TOOL_QUERY))
        or (len(said) > len(begun) and _wants_title(begun))
        or (len(told) <= _LONGEST_INSTRUCTION and _wants_title(told))
    )


def _wants_title(text: str) -> bool:
    return all(pattern.search(text) for pattern in (_ORDER, _TITLE, _TALK))
