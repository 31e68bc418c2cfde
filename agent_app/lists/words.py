"""Reads the names of lists and items from the owner's words. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache

from agent_app.intents.normalize import phrase
from agent_app.intents.tokens import QUOTED, clean, unquoted
from fleet.base.messages import fold, translate, word_list, word_pattern

SHOPPING, TODO = "shopping", "todo"
_MOST_NAME_WORDS = 3
_MOST_ITEM_WORDS = 12
_SHORTEST_STEM = 3


@dataclass(frozen=True)
class ListName:
    """`key` identifies a list, and `name` is how the owner first wrote it."""

    key: str
    name: str = ""

    def title(self, language: str) -> str:
        """Its name with the word "list", which follows a feminine article in German."""
        if self.key in {SHOPPING, TODO}:
            return translate(f"lists-name-{self.key}", language)
        if _noun().search(self.name):
            return self.name
        return translate("lists-name-other", language, name=self.name)


@cache
def _words(kind: str) -> frozenset[str]:
    return frozenset(map(fold, word_list(f"lists-words-{kind}")))


@cache
def _noun() -> re.Pattern[str]:
    """The word "list" at the end of a name, but not that of "specialist"."""
    endings = word_pattern("lists-words-endings")
    return re.compile(rf"(?:\b{word_pattern('lists-words-nouns')}|{endings})$", re.IGNORECASE)


def list_named(said: str) -> ListName | None:
    """The list that words such as "my shopping list" name; None for a mere "the list"."""
    words = clean(said).strip(" .!?\"“”„'").split()
    while words and fold(words[0]) in _words("definite") | _words("indefinite"):
        del words[0]
    name = " ".join(words)
    stem = _noun().sub("", name)
    key = "".join(phrase(stem)) or stem.strip(" -")
    if not key and fold(name) not in _words("nouns"):
        key = fold(name)  # "wishlist"
    for known in (SHOPPING, TODO):
        if _undoubled(key) in map(_undoubled, _words(known)):
            return ListName(known)
    return ListName(key, name) if key else None


def _undoubled(word: str) -> str:
    """Forgives "shoping", but keeps "shipping" apart."""
    return re.sub(r"(.)\1", r"\1", word)


def is_list_name(said: str, _language: str) -> bool:
    """Whether a template may take words for a list. "A packing list" is a wish for advice, and
    "the package list" is the fleet's.
    """
    words, named = phrase(said), list_named(said)
    if not _noun().search(said) or re.search(r"[,;:]", said):
        return False
    is_new = bool(words[2:]) and {*words[:2]} <= _words("indefinite")
    is_definite = is_new or words[0] in _words("definite") or words[1:2] == ("s",)
    if named is None:
        return is_definite or not words[1:]
    if named.key in {SHOPPING, TODO}:
        return True
    stem = phrase(_noun().sub("", named.name))
    is_common = named.key in _words("common") and words[0] not in _words("indefinite")
    is_plain = _words("foreign").isdisjoint(stem) and len(stem) <= _MOST_NAME_WORDS
    return is_plain and (is_definite or not words[1:] or is_common)


def is_new_list(said: str, language: str) -> bool:
    """Whether words name a list that is to be made. With its items, "a packing list" is one."""
    article, _, name = said.partition(" ")
    is_new = fold(article) in _words("indefinite")
    return is_list_name(f"the {name}" if is_new else said, language)


def is_whole_request(said: str, language: str) -> bool:
    """Whether a list's name alone asks to see it."""
    named = list_named(said)
    is_own = not _words("possessive").isdisjoint(phrase(said)[:1])
    return is_list_name(said, language) and (is_own or bool(named and named.key == SHOPPING))


def are_items(said: str, _language: str) -> bool:
    """Whether words name items, and are no pronoun, negation or second request."""
    items = [phrase(unquoted(each)) for each in _parts(said)]
    return bool(items) and not any(
        len(words) > _MOST_ITEM_WORDS
        or (words and ({*words} <= _words("vague") or words[0] in _words("questions")))
        or not (_words("nouns") | _words("clauses")).isdisjoint(words)
        for words in items
    )


def items_in(said: str) -> list[str]:
    """Split "milk, eggs and some tea". Quotes, brackets and "mac and cheese" keep an item whole."""
    articles = rf"^{word_pattern('lists-words-articles')} (?=\S)"
    items = (p[1:-1] if QUOTED.fullmatch(p) else re.sub(articles, "", p) for p in _parts(said))
    return [*filter(None, (" ".join(each.split()) for each in items))]


def _parts(said: str) -> list[str]:
    text = clean(said, keep="\n")
    whole = rf"(?i)\([^()]*\)|\b{word_pattern('lists-words-pairs')}\b"
    masked = re.sub(whole, lambda hit: "_" * len(hit[0]), unquoted(text))
    joint = (
        rf"(?i)[;\n]|(?<!\d),|,(?!\d)|(?<=[\s,])(?<!-\s){word_pattern('lists-words-joints')}(?=\s)"
    )
    cuts = [0, *(at for hit in re.finditer(joint, masked) for at in hit.span()), len(text)]
    parts = (text[start:end].strip() for start, end in zip(cuts[::2], cuts[1::2], strict=True))
    return [*filter(None, parts)]


def _essence(item: str) -> tuple[str, ...]:
    words = tuple(fold(item).rstrip(".!").split())
    return words[1:] if words[1:] and words[0] in _words("articles") else words


def is_same(one: str, other: str) -> bool:
    """Whether two items differ only in case or article."""
    return _essence(one) == _essence(other)


def fitting(said: str, items: Sequence[str]) -> list[int]:
    """The positions of the items meant: the same, else its plural, else all that have its words."""
    wanted = phrase(" ".join(_essence(said)))

    def has_words(item: str) -> bool:
        return bool(wanted) and all(any(_is_alike(w, x) for x in phrase(item)) for w in wanted)

    having = [at for at, item in enumerate(items) if has_words(item)]
    same = [at for at, item in enumerate(items) if is_same(said, item)]
    return same or [at for at in having if len(phrase(items[at])) == len(wanted)] or having


def _is_alike(one: str, other: str) -> bool:
    short, long = sorted((one, other), key=len)
    is_plural = long.startswith(short) and long[len(short) :] in _words("plurals")
    return one == other or (is_plural and len(short) >= _SHORTEST_STEM)
