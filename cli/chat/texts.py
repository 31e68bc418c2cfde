"""The user-facing strings of `./muster chat`. Pure."""

from collections.abc import Mapping
from typing import Any

from fleet.base.messages import word_list


def is_yes(typed: str) -> bool:
    """Whether an answer approves; anything else denies."""
    return typed.strip().lower() in word_list("words-yes")


def is_sentence(typed: str, challenge: str | None) -> bool:
    """Whether the input at an approval prompt is a new message for the agent rather than an
    answer."""
    said = typed.strip().lower()
    return (
        " " in said
        if challenge
        else said not in ("", *word_list("words-yes"), *word_list("words-no"))
    )


def not_streamed(answer: str, streamed: str) -> str:
    """What a stored answer has after its streamed text, whose white space may differ."""
    for sign in "".join(streamed.split()):
        answer = answer.lstrip()
        if not answer.startswith(sign):
            return ""
        answer = answer[1:]
    return answer.lstrip() if streamed[-1:].isspace() else answer


def title_of(approval: Mapping[str, Any], language: str) -> str:
    """An approval's title as a sentence."""
    return str(approval["titles"].get(language) or approval["title"] or approval["tool"]).rstrip(
        "."
    )
