"""Biases recognition towards the fleet's names, and corrects their spelling afterwards. Pure."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from itertools import cycle, islice

from agent_app.intents.normalize import phrase, with_digits
from agent_app.intents.results import Match
from agent_app.speech.language import SpeechLanguage

_WORD = re.compile(r"[^\W\d_]+|\d+")
_SPOKEN_NAME = re.compile(r"\w+(?:(?:[,.]? |-)\w+)*")
_JOINED = re.compile(r"[-._:/]?\w")
_UNVOICED = str.maketrans("bdgcvz", "ptkkfs")
_PROMPT_NAMES = 12
_MAX_NAME_WORDS = 5


def recognition_prompt(
    language: SpeechLanguage, machines: Sequence[str], names: Sequence[str]
) -> str:
    """Build Whisper's prompt from names and sample commands, one name per numbered series."""
    kinds = list(
        {re.sub(r"\d+", "", name): name for name in sorted(machines, reverse=True)}.values()
    )
    examples = list(islice(cycle(dict.fromkeys([*kinds, *machines] or ["lab-1"])), 3))
    others = [name for name in (*kinds, *names) if name not in examples][:_PROMPT_NAMES]
    commands = language.prompt.format(*examples)
    return f"{', '.join(others)}. {commands}" if others else commands


def correct_names(text: str, language: SpeechLanguage, names: Sequence[str]) -> str:
    """The transcript with known names in their written form: "Lab, too" becomes "lab-2".

    Words that sound like several names stay as they are, and so does an unknown number.
    """
    for heard, meant in language.misheard.items():
        pattern = "[ ,-]+".join(map(re.escape, heard.split()))
        text = re.sub(rf"(?<![\w-]){pattern}(?![\w-])", meant, text, flags=re.IGNORECASE)
    by_sound: defaultdict[str, set[str]] = defaultdict(set)
    for name in names:
        by_sound[_sound(phrase(name), language)].add(name)
    words = list(_WORD.finditer(text))
    corrected, position = "", 0
    for first, word in enumerate(words):
        if word.start() < position:
            continue
        for last in reversed(words[first + 1 : first + _MAX_NAME_WORDS]):
            candidate = _as_name(text, word.start(), last.end(), language)
            if candidate and len(found := by_sound[_sound(candidate, language)]) == 1:
                corrected += text[position : word.start()] + next(iter(found))
                position = last.end()
                break
    return corrected + text[position:]


def prefer_command(
    text: str, readings: Iterable[str], match: Callable[[str], object], language: SpeechLanguage
) -> str:
    """Return the first alternative transcript that matches a tool command, else `text`.

    "Yes" is not a tool command, so is never chosen. Alternatives must keep negations and numbers.
    """
    kept = {word for word in phrase(text) if word.isdigit() or word in language.never_corrected}
    for reading in readings:
        found = match(reading)
        if isinstance(found, Match) and found.tool and kept <= set(phrase(reading)):
            return reading
    return text


def _as_name(text: str, start: int, end: int, language: SpeechLanguage) -> Sequence[str]:
    """Return the words of `text[start:end]` if they could be a complete name, else ()."""
    head, span, tail = text[:start], text[start:end], text[end:]
    if not _SPOKEN_NAME.fullmatch(span) or _JOINED.match(tail) or _JOINED.match(head[::-1]):
        return ()
    words = phrase(span)
    before, after = phrase(head[-20:])[-1:], phrase(tail[:20])[:1]
    number_follows = "".join(with_digits(after, language.code)).isdigit()
    if not words or number_follows or not language.never_corrected.isdisjoint(words):
        return ()
    if words[-1] in language.homophones and language.articles.isdisjoint(before + after):
        return (*words[:-1], language.homophones[words[-1]])
    return words


def _sound(words: Sequence[str], language: SpeechLanguage) -> str:
    """Return a phonetic key that is equal for "node-04" and "note four".

    Names without a number may differ only in spaces; otherwise too many plain words would match.
    """
    parts = with_digits(words, language.code)
    key = "".join(f"<{part.lstrip('0')}>" if part.isdigit() else part for part in parts)
    if "<" not in key:
        return key
    return re.sub(r"([a-z])\1|e(?=<)", r"\1", key.translate(_UNVOICED))
