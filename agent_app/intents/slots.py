"""Extracts slots other than machines: numbers, runs, playbooks, tags, free text. Pure.

Values are found in the original text and passed to the templates as the corresponding words.
"""

import re
import shlex
from collections.abc import Container, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import pairwise
from typing import Any

from agent_app.intents import selections
from agent_app.intents.formats import TypedSlot
from agent_app.intents.language import Language
from agent_app.intents.names import Fit, MachineNames
from agent_app.intents.normalize import Utterance, phrase, tokenize, with_digits
from agent_app.intents.tokens import QUOTED
from catalogue.parameters import Arg, Parameter
from fleet.base.messages import fold, word_list
from standalone.base.errors import InvalidRequest

_RUN = re.compile(r"(?<![\w-])[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}(?![\w-])", re.IGNORECASE)
_PLAYBOOK = re.compile(
    r"(?<![\w./\\-])(?:[a-z0-9][a-z0-9_-]{0,60}/){0,4}[a-z0-9][a-z0-9_-]{0,60}\.ya?ml(?![\w./\\-])",
    re.IGNORECASE,
)
_TAG = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]{0,40}")
_UNQUOTED = re.compile(r"[^\s,]*[^\s,.!?:;]")
_SHELL_SYNTAX = re.compile(r"[|&;<>$*?`~]")
_SCHEDULE = re.compile(r"(?<![\w-])[0-9a-f]{8}(?![\w-])", re.IGNORECASE)
_MOST_TAGS = 6
# A package, program or service as Debian names it, and a machine's name, each a whole word.
_PROGRAM = re.compile(
    r"(?<![^\s\"'“„])[a-z0-9][a-z0-9.+-]{0,62}[a-z0-9+](?=[\s\"'”“.,!?]|$)", re.IGNORECASE
)
_NAME = re.compile(
    r"(?<![^\s\"'“„])[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?(?=[\s\"'”“.,!?]|$)", re.IGNORECASE
)
# An application, unlike the command in "run df", has capitals or is a wish: "I want to run immich".
_PRODUCT = re.compile(
    r"(?<= )[A-Z][a-z][\w-]{1,30}( [A-Z][\w-]{1,30})?|^[A-Z][\w-]+|(?<=to run )[\w-]{5,31}"
)
_IN_LOWER_CASE = {"run": _RUN, "schedule": _SCHEDULE, "program": _PROGRAM, "name": _NAME}
_AROUND_TEXT = " \t\n,;:-–—\"“”„'"
_LONGEST_TIME = 6


def found(spoken: Utterance, language: Language) -> dict[str, dict[str, Any]]:
    """Find each slot's candidates, as a mapping from matched words to value."""
    found: dict[str, dict[str, Any]] = {
        "number": dict(_numbers(spoken, language)),
        "playbook": _written(spoken, _PLAYBOOK),
        "tags": dict(_tags(spoken, language)),
        "product": _written(spoken, _PRODUCT, but=language.speller.words),
        "until": dict(_ends(spoken, language)),
    }
    for slot, pattern in _IN_LOWER_CASE.items():
        written = _written(spoken, pattern, but=language.never_programs)
        found[slot] = {text: raw.lower() for text, raw in written.items()}
    return found


def typed(
    slot: TypedSlot, spoken: Utterance, language: Language, machines: Container[str]
) -> dict[str, Any]:
    """Find the candidates for a parameter of the catalogue, as in `found`. `machines` are
    words that cannot be part of a list.
    """
    parameter = slot.parameter
    numbers = dict(_numbers(spoken, language, digits=9))
    named = named_values({each: each for each in parameter.choices} | {**slot.words}, numbers)
    values = {tokenize(text, language.fillers).text: value for text, value in named.items()}
    if parameter.kind is int:
        return numbers | values
    if (parameter.tool_name, parameter.kind) == ("command", list):
        quoted = _written(spoken, QUOTED).items()
        return {text: argv for text, raw in quoted if (argv := split_command(raw[1:-1]))}
    if parameter.kind in {str, list} and not parameter.choices:
        return dict(_texts(parameter, spoken, language, machines)) | values
    return values


def named_values(words: Mapping[str, Any], numbers: Mapping[str, object]) -> dict[str, Any]:
    """Phrases and their values. In both, "#" stands for each of a sentence's numbers."""
    return {text: value for text, value in words.items() if "#" not in text} | {
        text.replace("#", said): value.replace("#", str(number))
        for text, value in words.items()
        for said, number in (numbers.items() if "#" in text else ())
    }


def text_for(parameter: Parameter, raw: str, *, is_quoted: bool = False) -> str | None:
    """A text as the parameter's value or list item; None if it does not fit."""
    if not is_quoted and parameter.arg.pattern == Arg.pattern:
        return None  # free text needs quotes
    if parameter.arg.lookup and (known := parameter.arg.lookup(raw)):
        return known
    # Speech recognition and German capitalise "nginx", but "NetworkManager" is meant that way.
    is_capitalised = raw.isupper() or raw[1:] == raw[1:].lower()
    lower_first = is_capitalised and not is_quoted and parameter.arg.example.islower()
    for text in (raw.lower(), raw) if lower_first else (raw, raw.lower()):
        if parameter.rules_out(text):  # an error's translations take long
            continue
        with suppress(InvalidRequest):
            is_list = parameter.kind is list
            return parameter.checked([text])[0] if is_list else parameter.checked(text)
    return None


def as_argument(parameter: Parameter, items: Sequence[str]) -> str | list[str]:
    """The tool's argument for a text parameter's values."""
    if parameter.kind is not list:
        return items[0]
    return ",".join(items) if parameter.arg.joined_as else list(items)


def _texts(
    parameter: Parameter, spoken: Utterance, language: Language, machines: Container[str]
) -> Iterator[tuple[str, str | list[str]]]:
    """Each word or quoted text that fits, and for a list also "a, b and c"."""
    items: list[tuple[int, int, str]] = []
    for hit in re.finditer(f"({QUOTED.pattern})|{_UNQUOTED.pattern}", spoken.source):
        words, is_quoted = spoken.between(*hit.span()), bool(hit[1])
        value = text_for(parameter, hit[0][1:-1] if is_quoted else hit[0], is_quoted=is_quoted)
        if words and value and (is_quoted or words not in language.never_programs):
            yield words, as_argument(parameter, [value])
            # "Install htop and reboot" names one package.
            if is_quoted or not (words in language.common_words or words in machines):
                items.append((*hit.span(), value))
    if parameter.kind is list:
        for words, values in _lists(items, spoken, language):
            yield words, as_argument(parameter, values)


def _lists(
    items: Sequence[tuple[int, int, str]], spoken: Utterance, language: Language
) -> Iterator[tuple[str, list[str]]]:
    """Each run of the (start, end, value) items that only commas and "and" separate."""
    ands = selections.words("conjunctions", language=language.code)
    joints = {",", *ands, *(f", {word}" for word in ands)}
    for first, (start, _, _) in enumerate(items):
        values, previous = [], start
        for begin, end, value in items[first:]:
            if values and fold(spoken.source[previous:begin]).strip() not in joints:
                break
            values, previous = [*values, value], end
            yield spoken.between(start, end), values


def rest(spoken: Utterance, text: str, *, verbatim: bool = False) -> str:
    """Return the original spelling of `text`, the last words of the sentence.

    Leading fillers are kept: "remember the fan is loud" → "the fan is loud".
    A `verbatim` text keeps its last signs too, which may belong to a password.
    """
    before = len(spoken.words) - len(text.split())
    start = spoken.words[before - 1].end if before else 0
    if verbatim:
        said = spoken.source[start:].lstrip(" \t\n,;:–—").removeprefix("- ").strip()
        return said[1:-1] if QUOTED.fullmatch(said) else said
    return spoken.source[start:].strip(_AROUND_TEXT).rstrip(".?!").rstrip()


def worth_keeping(text: str, language: Language, *, is_topic: bool = False) -> bool:
    """Whether words are specific enough to store or search: "12" is, and so is "pantry" in a
    question; "it" and "when we met" are not.
    """
    words = text.split()
    if len(words) == 1:
        empty = language.never_first | language.never_programs | language.pronouns
        return words[0].isdigit() or (is_topic and words[0] not in empty)
    return bool(words) and words[0] not in language.never_first


def chosen(spoken: Utterance, choices: Sequence[str], language: Language) -> str | None:
    """Select from `choices` by a short reply: a name, partial name, number or position."""
    words = [word.text for word in spoken.words if word.text not in language.answer_words]
    if not words:
        return None
    if len(choices) == 1 and len(words) == 1 and words[0] in language.agreeing:
        return choices[0]
    if len(words) == 1 and words[0] in language.ordinals[: len(choices)]:
        return choices[language.ordinals.index(words[0])]
    raw = spoken.raw(0, len(spoken.words) - 1)
    fit, names = MachineNames(choices, language.nouns).resolve(raw, words)
    if fit is Fit.NAME:
        return names[0] if len(names) == 1 else None
    said = set(with_digits(words, language.code)) - language.nouns.generic
    having = [c for c in choices if said and said <= {*with_digits(phrase(c), language.code)}]
    return having[0] if len(having) == 1 else None


def _numbers(spoken: Utterance, language: Language, digits: int = 3) -> Iterator[tuple[str, int]]:
    words = [word.text for word in spoken.words]
    for run in (*zip(words), *pairwise(words)):
        number = " ".join(with_digits(run, language.code))
        if re.fullmatch(rf"[0-9]{{1,{digits}}}", number):
            yield " ".join(run), int(number)


def _ends(spoken: Utterance, language: Language) -> Iterator[tuple[str, str]]:
    """The words after "until" or "for", which the tool reads as a time or a duration."""
    markers = {fold(word) for word in word_list("silencing-until-words", language.code)}
    for at, marker in enumerate(spoken.words):
        following = spoken.words[at + 1 : at + 1 + _LONGEST_TIME] if marker.text in markers else ()
        for last in following:
            text = spoken.source[marker.end : last.end].strip()
            yield spoken.between(marker.end, last.end), text


def _written(
    spoken: Utterance, pattern: re.Pattern[str], but: Container[str] = ()
) -> dict[str, str]:
    """The pattern's matches as they were typed, by their words."""
    hits = {spoken.between(*hit.span()): hit[0] for hit in pattern.finditer(spoken.source)}
    return {text: raw for text, raw in hits.items() if text and text not in but}


def split_command(line: str) -> list[str] | None:
    """A command as an argument list. One with pipes, globs or variables gets a shell."""
    try:
        argv = shlex.split(line)
    except ValueError:
        return None
    return ["sh", "-c", line] if _SHELL_SYNTAX.search(line) else argv


def _tags(spoken: Utterance, language: Language) -> Iterator[tuple[str, list[str]]]:
    """Find tag lists after the tag keyword: "firewall", "docker, nomad and consul"."""
    keywords = (word.end for word in spoken.words if word.text in language.tag_words)
    hits = _TAG.finditer(spoken.source, next(keywords, len(spoken.source)))
    tags = [(*hit.span(), hit[0]) for hit in hits if fold(hit[0]) not in language.nouns.never]
    return _lists(tags[:_MOST_TAGS], spoken, language)
