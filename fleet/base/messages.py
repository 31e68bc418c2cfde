"""The message catalogue: Fluent files in `fleet/locales/<language>/`.

Each file is parsed on first use, so a message can refer only to others in its own file.
"""

import re
import sys
import unicodedata
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import date
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT

if TYPE_CHECKING:
    from fluent.runtime import FluentBundle

LOCALES = PRODUCT / "fleet/locales"
LANGUAGES = ("en", *sorted({path.parent.name for path in LOCALES.glob("*/*.ftl")} - {"en"}))
_KEY = re.compile(r"^([a-zA-Z][\w-]*) *=", re.MULTILINE)
_IN_FORM = ContextVar("in_form", default=False)


@dataclass(init=False)
class Text:
    """A lazily translated message. It can be an argument of another message."""

    key: str
    values: dict[str, Any]

    def __init__(self, key: str, /, **values: object) -> None:
        self.key, self.values = key, values

    def to(self, language: str) -> str:
        return translate(self.key, language, **self.values)


class Worded(Text):
    """A text that a function words for each language."""

    def __init__(self, word: Callable[[str], str]) -> None:
        super().__init__("", word=word)

    def to(self, language: str) -> str:
        return self.values["word"](language)


def paragraphs(lines: Sequence[Text | str]) -> Text:
    """Several texts, each on a line of its own."""
    return Worded(lambda code: "\n".join(x if isinstance(x, str) else x.to(code) for x in lines))


@dataclass(frozen=True)
class Detail:
    """As an argument of a message: an error's detail in that message's language."""

    error: MusterError


def translate(key: str, language: str, /, **values: object) -> str:
    """The message in a language, or in English if untranslated. Raises KeyError if unknown."""
    if _IN_FORM.get() and has_message(f"in-form-{key}"):
        key = f"in-form-{key}"
    files = _index(language if language in LANGUAGES else "en")
    bundle = _bundle(files.get(key) or _index("en")[key])
    if not bundle.has_message(key):  # a syntax error in the translation
        bundle = _bundle(_index("en")[key])
    arguments = {name: _argument(value, language) for name, value in values.items()}
    pattern = bundle.get_message(key).value
    return str(bundle.format_pattern(pattern, arguments)[0]) if pattern else key


@contextmanager
def in_form() -> Iterator[None]:
    """In this block, a message that names a command's option gives way to `in-form-KEY`."""
    with _IN_FORM.set(True):
        yield


def translations(key: str, /, **values: object) -> dict[str, str]:
    """The message in every language."""
    return {language: translate(key, language, **values) for language in LANGUAGES}


def localized(kind: type[MusterError], key: str, /, **values: object) -> MusterError:
    """Build a translated error from the message `key` and, if it exists, `key-remedy`."""
    details = translations(key, **values)
    remedies = translations(f"{key}-remedy", **values) if has_message(f"{key}-remedy") else {}
    error = kind(details["en"], remedy=remedies.get("en", ""))
    error.translations = {code: (text, remedies.get(code, "")) for code, text in details.items()}
    return error


def language_of(environment: Mapping[str, str]) -> str:
    """The language that the usual locale variables name, else English."""
    chosen = (environment.get(name) for name in ("LC_ALL", "LC_MESSAGES", "LANG"))
    code = next(filter(None, chosen), "")[:2].lower()
    return code if code in LANGUAGES else "en"


def has_message(key: str) -> bool:
    return key in _index("en")


def join_and(items: Sequence[str], language: str) -> str:
    """Join items as in "a, b and c"."""
    if not items[1:]:
        return "".join(items)
    return translate("list-and", language, first=", ".join(items[:-1]), last=items[-1])


def either(items: Sequence[Text | str]) -> Text | str:
    """Join items as in "a or b or c"."""
    if items[1:]:
        return Text("list-or", first=items[0], last=either(items[1:]))
    return items[0] if items else ""


@cache
def word_list(key: str, language: str | None = None) -> tuple[str, ...]:
    """The items of a comma-separated message, in one language or in all of them."""
    text = translate(key, language) if language else ",".join(translations(key).values())
    return tuple(filter(None, map(str.strip, text.split(","))))


def word_pattern(key: str) -> str:
    """A regular expression for any item of a word list, in any language."""
    return f"(?:{'|'.join(map(re.escape, word_list(key)))})"


def fold(text: str) -> str:
    """Normalise text for comparison: NFKC, lower case, and umlauts as two letters."""
    return unicodedata.normalize("NFKC", text).casefold().translate(_spellings())


@cache
def _spellings() -> dict[int, str]:
    return {ord(item[0]): item.partition("=")[2] for item in word_list("words-spellings")}


def _argument(value: object, language: str) -> object:
    from fluent.runtime.types import fluent_number  # noqa: PLC0415 - see `_bundle`

    match value:
        case Text():
            return value.to(language)
        case Detail(error):
            return error.translations.get(language, (error.detail,))[0]
        case MusterError() if language in value.translations:
            return " ".join(value.translations[language]).rstrip()
        case int() | float() if abs(value) <= sys.maxsize:  # Babel fails on larger numbers
            return fluent_number(value, useGrouping=False)  # a port must not become "8,000"
        case date():
            return value
    return "" if value is None else str(value)


@cache
def _index(language: str) -> dict[str, Path]:
    paths = sorted((LOCALES / language).glob("*.ftl"))
    return {key: path for path in paths for key in _KEY.findall(path.read_text("utf-8-sig"))}


@cache
def _bundle(path: Path) -> FluentBundle:
    # Imported on use: it takes 60 ms, and most commands and flow runs translate nothing.
    from fluent.runtime import FluentBundle, FluentResource, resolver  # noqa: PLC0415

    # The only patch of Fluent: one value over 2,500 characters would turn a message into "{???}".
    limit = max(resolver.MAX_PART_LENGTH, sys.maxsize)  # reading it raises if the name has moved
    resolver.MAX_PART_LENGTH = limit  # pyrefly: ignore[bad-assignment]
    bundle = FluentBundle([path.parent.name, "en"], use_isolating=False)
    bundle.add_resource(FluentResource(path.read_text("utf-8-sig")))
    return bundle
