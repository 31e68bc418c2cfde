"""Runs, schedules and events in words, in each of the page's languages."""

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import lru_cache
from typing import Any

from pydantic import ValidationError

from agent_app.intents.matcher import Matcher
from agent_app.web.api.operations import form_of
from catalogue.entries import operations
from catalogue.requests import arguments_of, title
from fleet.base.messages import LANGUAGES, has_message, translate
from fleet.base.plain_text import one_line
from fleet.machines.operations.results import MachineResult
from fleet.machines.records import Event

Texts = dict[str, str]


def in_all_languages(make: Callable[[str], str]) -> Texts:
    return {language: make(language) for language in LANGUAGES}


@lru_cache(maxsize=256)
def action_titles(deployment: str, matcher: Matcher, *, is_plain: bool = False) -> Texts:
    """A deployment's short title, as on its button. A site's own is named by its words.

    With `is_plain`, it is for a Nomad job or a volume that is no application.
    """
    if is_plain and has_message(plain := f"page-plain_{deployment}"):
        return in_all_languages(lambda code: translate(plain, code))
    if operation := operations().get(deployment):
        return in_all_languages(lambda code: form_of(operation, matcher, code).title)
    key, words = f"page-action_{deployment}", re.sub("[-_]", " ", deployment).capitalize()
    return in_all_languages(lambda code: translate(key, code) if has_message(key) else words)


def request_titles(deployment: str, parameters: Mapping[str, Any]) -> Texts:
    """What a run of an operation was asked to do, such as "Install htop on lab-1"; else empty."""
    if not (operation := operations().get(deployment)):
        return {}
    arguments = arguments_of(operation, parameters)
    return in_all_languages(lambda code: one_line(title(operation, arguments, code), 300))


def result_texts(result: MachineResult) -> Texts:
    """A result as a sentence; empty for an outcome that this version no longer has."""
    try:
        return in_all_languages(result.sentence)
    except KeyError:
        return {}


def event_texts(event: Event, matcher: Matcher) -> Texts:
    """The start or the end of an operation, without its requester; empty for other events."""
    data = event.data or {}
    if event.kind == "operation-finished" and "result" in data:
        with suppress(ValidationError):  # the event's own message is shown instead
            return result_texts(MachineResult.model_validate(data["result"]))
    if event.kind != "operation-started" or "operation" not in data:
        return {}
    subject = event.message.rpartition(", asked by ")[0].removeprefix(data["operation"]).strip()
    titles = action_titles(data["operation"], matcher)
    return {code: f"{text}: {subject}" if subject else text for code, text in titles.items()}
