"""The word classes of `words/<language>.yaml`, as regular expressions."""

import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path

from agent_app.intents.formats import Strict, read_file
from agent_app.intents.tokens import unquoted
from fleet.base.messages import fold

_FOLDER = Path(__file__).with_name("words")
_CLASS = re.compile(r"(?<!\?P)<(\w+)>")
_NOTHING = "(?!)"
PUNCTUATION = " ,;:.!?–—-"


class _File(Strict):
    forms: dict[str, str]
    classes: dict[str, str]


@cache
def _files() -> Mapping[str, _File]:
    paths = sorted(_FOLDER.glob("*.yaml"), key=lambda path: path.stem != "en")
    return {path.stem: read_file(path, _File) for path in paths}


def languages(first: str = "en") -> list[str]:
    return sorted(_files(), key=lambda code: code != first)


@cache
def vocabulary() -> frozenset[str]:
    texts = (text for file in _files().values() for text in file.classes.values())
    return frozenset(re.findall(r"\w+", fold(" ".join(texts)).replace("'", "")))


def form(name: str, language: str, *values: str) -> str:
    """A phrase that completes a clause, such as "on lab-1"."""
    return _files().get(language, _files()["en"]).forms[name].format(*values)


@cache
def pattern(expression: str, language: str | None = None) -> re.Pattern[str]:
    """Compile an expression for whole words. `<name>` is a class, in one or all languages."""
    files = [_files()[language]] if language else _files().values()

    def expanded(text: str) -> str:
        def members(hit: re.Match[str]) -> str:
            items = [item for file in files for item in file.classes[hit[1]].split(", ") if item]
            longest_first = "|".join(sorted(items, key=len, reverse=True))
            return f"(?:{expanded(longest_first) or _NOTHING})"

        return _CLASS.sub(members, text)

    text = re.sub(r"(?<=\w)'|(?<=\()'", "['’]?", expanded(expression).replace("'?", "'"))
    text = re.sub(r"(?![\x00-\x7f])\w", lambda hit: f"(?:{hit[0]}|{fold(hit[0])})", text)
    return re.compile(rf"(?<![\w/'’-])(?:{text})(?![\w/'’-])", re.IGNORECASE)


def has(expression: str, text: str, language: str | None = None) -> bool:
    return bool(pattern(expression, language).search(unquoted(text)))


def without(expression: str, text: str, language: str | None = None) -> str:
    """The text without these words, and without punctuation at its ends."""
    for hit in reversed([*pattern(expression, language).finditer(unquoted(text))]):
        text = f"{text[: hit.start()].rstrip()} {text[hit.end() :].lstrip()}"
    return text.strip(PUNCTUATION)


def is_only(expression: str, text: str, *, beside: str = "<padding>") -> bool:
    """Whether the text has these words, and otherwise only those `beside`."""
    text = without("<padding>", text)
    return has(expression, text) and not without(beside, without(expression, text))
