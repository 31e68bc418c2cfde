"""Loads this package's data: the intents' examples and the classes of words, in all languages."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from pydantic import RootModel

from agent_app.intents.formats import Strict, read_file
from fleet.base.messages import fold

_FOLDER = Path(__file__).parent


class _Examples(Strict):
    cue: str = ""
    examples: str


class _ExamplesFile(RootModel[dict[str, _Examples]]):
    pass


class _WordsFile(RootModel[dict[str, str | tuple[str, ...]]]):
    pass


@dataclass(frozen=True)
class Intent:
    """A kind of request. A sentence without its `cue` is not one."""

    examples: Sequence[str]
    cue: re.Pattern[str] | None


@cache
def intents() -> Mapping[str, Intent]:
    """Raises SetupFailed for a bad file."""
    examples, cues = defaultdict(list), defaultdict(list)
    for path in sorted(_FOLDER.glob("examples/*.yaml")):
        for name, each in read_file(path, _ExamplesFile).root.items():
            examples[name] += map(str.strip, each.examples.split("|"))
            cues[name] += _entries(each.cue)
    return {
        name: Intent(texts, _any_of(cues[name]) if cues[name] else None)
        for name, texts in examples.items()
    }


@cache
def expressions(kind: str) -> Sequence[str]:
    """The entries of a class of words, with umlauts spelt as in a sentence's words."""
    return [
        _spelt(entry) for file in _word_files().values() for entry in _entries(file.get(kind, ()))
    ]


@cache
def pattern(*kinds: str) -> re.Pattern[str]:
    """Finds the words of these classes."""
    return _any_of(entry for kind in kinds for entry in expressions(kind))


def is_a(words: str, *kinds: str) -> bool:
    return pattern(*kinds).fullmatch(words) is not None


def has(words: str, *kinds: str) -> bool:
    return pattern(*kinds).search(words) is not None


def has_in(language: str, words: str, kind: str) -> bool:
    """Like `has`, for words that mean something else in another language, as "was" does."""
    entries = _entries(_word_files().get(language, {}).get(kind, ()))
    return bool(entries) and _any_of(entries).search(words) is not None


@cache
def _word_files() -> Mapping[str, Mapping[str, str | Sequence[str]]]:
    paths = sorted(_FOLDER.glob("words/*.yaml"))
    return {path.stem: read_file(path, _WordsFile).root for path in paths}


def _entries(listed: str | Sequence[str]) -> Sequence[str]:
    return [*filter(None, listed.split(", "))] if isinstance(listed, str) else listed


def _any_of(entries: Iterable[str]) -> re.Pattern[str]:
    return re.compile(rf"(?<!\w)(?:{'|'.join(map(_spelt, entries))})(?!\w)")


def _spelt(expression: str) -> str:
    """Fold only non-ASCII letters; folding everything would turn placeholders into words."""
    return re.sub(r"[^\x00-\x7f]", lambda letter: fold(letter[0]), expression)
