"""Finds the values of an intent's slots by their parameters' types, or by their words. Pure."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from itertools import takewhile
from typing import Any

from agent_app.intents.formats import TypedSlot
from agent_app.intents.meaning.catalogue import Catalogue, Intent
from agent_app.intents.selections import words
from agent_app.intents.slots import as_argument, named_values, split_command, text_for
from agent_app.intents.tokens import Kind, Token, Tokens, merged, values
from fleet.base.messages import fold, word_list
from fleet.machines.selection import ALL


def retagged(
    intent: Intent, tokens: Tokens, catalogue: Catalogue, known: Collection[str]
) -> Tokens:
    """Tag what is a value only for this intent. `known` words are never looked up."""
    if "number" in intent.action.required:  # "warn me at 80" names no time
        tokens = tuple(map(_untimed, tokens))
    if "until" in intent.action.slots:
        tokens = _with_end(tokens, catalogue.words["durations"])
    for name, slot in intent.action.typed.items():
        if lookup := slot.parameter.arg.lookup:
            found = dict[str, Tokens]()
            for at, end in ((at, at + n) for n in (1, 2) for at in range(len(tokens) - n + 1)):
                part = tokens[at:end]
                is_new = all(t.kind is Kind.WORD for t in part) and part[-1].value not in known
                if is_new and (value := lookup(" ".join(token.raw for token in part))):
                    found[value] = (*tokens[:at], merged(Kind.NAME, part, value), *tokens[end:])
            tokens = found.popitem()[1] if len(found) == 1 else tokens  # two leave it open
        elif name in {"host", "group"} and slot.parameter.is_required:
            tokens = _with_second_selection(tokens, name, catalogue.words["sources"])
    return tokens


def _untimed(token: Token) -> Token:
    kind = Kind.NUMBER if token.value.isdecimal() else Kind.WORD
    return replace(token, kind=kind) if token.kind is Kind.TIME else token


def _with_end(tokens: Tokens, durations: Collection[str]) -> Tokens:
    """Merge "for the next two hours" or "until Monday" into one time, whose value is the end."""
    markers = set(map(fold, word_list("silencing-until-words")))
    for at in (at for at, token in enumerate(tokens) if token.value in markers):
        rest = tokens[at + 1 :]
        part = [
            *takewhile(lambda t: t.kind in {Kind.TIME, Kind.NUMBER} or t.value in durations, rest)
        ]
        if part[1:] or values(part, Kind.TIME):
            end = merged(Kind.TIME, [tokens[at], *part], " ".join(t.raw for t in part))
            return (*tokens[:at], end, *rest[len(part) :])
    return tokens


def _with_second_selection(tokens: Tokens, slot: str, sources: Collection[str]) -> Tokens:
    """Of two selections, one is the host to reach or the group to join."""
    places = [at for at, token in enumerate(tokens) if token.kind is Kind.SELECTION]
    if slot == "host":
        fitting = [at for at in places if not (at and tokens[at - 1].value in sources)]
        fitting = fitting if places[1:] else []
    else:
        called = [at for at in places if words("groups") & {*values(tokens[at].parts, Kind.WORD)}]
        bare = [n for n in places[1:] if [tokens[n].value] == values(tokens[n].parts, Kind.GROUP)]
        fitting = called or bare
    for at in fitting[-1:]:
        if tokens[at].value != ALL and "," not in tokens[at].value:
            return (*tokens[:at], replace(tokens[at], kind=Kind.NAME), *tokens[at + 1 :])
    return tokens


def named_value(phrases: Mapping[str, Any], tokens: Tokens) -> Any:
    """The value of the longest of these phrases that the sentence has; None without one."""
    numbers = {each: each for each in values(tokens, Kind.NUMBER)}
    said, named = f" {' '.join(token.value for token in tokens)} ", named_values(phrases, numbers)
    found = max((text for text in named if f" {fold(text)} " in said), key=len, default=None)
    return None if found is None else named[found]


def typed_value(slot: TypedSlot, tokens: Tokens) -> Any:
    """A number, a command, a path or a quoted text for a parameter; None if there is none."""
    parameter, quoted = slot.parameter, values(tokens, Kind.COMMAND)
    if parameter.kind is int:
        return next(map(int, reversed(values(tokens, Kind.NUMBER))), None)
    if (parameter.tool_name, parameter.kind) == ("command", list):
        return next(map(split_command, quoted), None)
    if parameter.arg.example.startswith("/"):
        quoted += [token.raw for token in tokens if token.kind is Kind.PATH]
    texts = [text for each in quoted if (text := text_for(parameter, each, is_quoted=True))]
    return as_argument(parameter, texts) if texts and parameter.kind is not bool else None
