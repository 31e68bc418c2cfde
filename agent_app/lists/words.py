"""Reads the names of lists and items from the owner's words. Pure."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache

from agent_app.intents.normalize import phrase
from agent_app.intents.tokens import QUOTED, clean, unquoted
from fleet.base.messages import fold, translate, word_list, word_pattern

SHOPPING, TODO = "shopping", "todo"
_MOST_NAME_WORDS = 3
_MOST_ITEM_WORDS = 12
_SHORTEST_STEM = 3
_SIGNED = re.compile(r"[A-Za-z][+#]")
_WORD = re.compile(r"[0-9]+|[^\W0-9_]+[+#]*")
# Two names with one possessive. At the start, a capital may only be the sentence's.
_OWNERS = r"\b[A-Z][a-z]+ (?:and|&) [A-Z][a-z]+['’]s\b"
_BRAND = rf"(?<!^){_OWNERS}|{_OWNERS}(?! *\w)"
# "Soap, the green one" is one item.
_WHICH_KIND = r", the \w+ (?:ones?|kind|sort)\b"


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
    if _SIGNED.search(name):  # "C++" is not "C#"
        key += "+" * name.count("+") + "#" * name.count("#")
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


def are_items(said: str, _language: str) -> bool:
    """Whether words name items, and are no pronoun, negation or second request."""
    items = [phrase(unquoted(each)) for each in _parts(said)]
    return bool(items) and not any(
        len(words) > _MOST_ITEM_WORDS
        or (words and ({*words} <= _words("vague") or words[0] in _words("questions")))
        or not (_words("nouns") | _words("clauses")).isdisjoint(words)
        for words in items
    )


def is_noise(name: ListName) -> bool:
    """Whether a list's name has only words such as "out" or "that"."""
    words = phrase(_noun().sub("", name.name))
    return bool(words) and {*words} <= _words("vague") | _words("noise")


def unclear_in(said: str, known: Collection[str] = ()) -> list[str]:
    """The parts that only point to items ("those things"), or that begin another sentence.

    What is in quotes, or among the `known` items, is always an item.
    """

    def is_unclear(part: str) -> bool:
        words = phrase(part)
        if not words or QUOTED.match(part) or any(is_same(part, item) for item in known):
            return False
        openings = _words("questions") | _words("clauses") | _words("openings")
        return {*words} <= _words("vague") | _words("noise") or fold(_first(part)) in openings

    return [*filter(is_unclear, _parts(said, known))]


def _first(part: str) -> str:
    """The first word, so "I" in "I'm out of tea", but "no-name" in "no-name cola"."""
    return re.split(r"[\s'’]", part)[0]


def items_in(said: str, known: Collection[str] = ()) -> list[str]:
    """Split "milk, eggs and some tea".

    Quotes and brackets keep an item whole. So do a pair such as "mac and cheese", a brand such as
    "Ben and Jerry's", and being among the `known` items.
    """
    articles = rf"^{word_pattern('lists-words-articles')} (?=\S)"
    parts = _parts(said, known)
    items = (p[1:-1] if QUOTED.fullmatch(p) else re.sub(articles, "", p) for p in parts)
    return [*filter(None, (" ".join(each.split()) for each in items))]


def _parts(said: str, known: Collection[str] = ()) -> list[str]:
    text = clean(said, keep="\n")
    pairs = sorted([*word_list("lists-words-pairs"), *known], key=len, reverse=True)
    spelt = "|".join(re.sub("['’]", "['’]?", re.escape(pair)) for pair in pairs)
    whole = rf"\([^()]*\)|(?i:(?<!\w)(?:{spelt})(?!\w))|{_BRAND}|{_WHICH_KIND}"
    masked = re.sub(whole, lambda hit: "_" * len(hit[0]), unquoted(text))
    joint = (
        rf"(?i)[;\n]|(?<!\d),|,(?!\d)|(?<=[\s,])(?<!-\s){word_pattern('lists-words-joints')}(?=\s)"
    )
    cuts = [0, *(at for hit in re.finditer(joint, masked) for at in hit.span()), len(text)]
    parts = (text[start:end].strip() for start, end in zip(cuts[::2], cuts[1::2], strict=True))
    return [*filter(None, parts)]


@lru_cache(maxsize=1024)
def _essence(item: str) -> tuple[str, ...]:
    words = tuple(fold(item).rstrip(".!").split())
    return words[1:] if words[1:] and words[0] in _words("articles") else words


def is_same(one: str, other: str) -> bool:
    """Whether two items differ only in case or article."""
    return _essence(one) == _essence(other)


def fitting(said: str, items: Sequence[str], language: str | None = None) -> list[int]:
    """The positions of the items meant: the same, else its plural, else all that have its words.

    With a `language`, only its plurals count, so that "pine" is none of "pin".
    """
    if same := [at for at, item in enumerate(items) if is_same(said, item)]:
        return same
    wanted, plurals = _whole_words(said), word_list("lists-words-plurals", language)

    def has_words(item: str) -> bool:
        own = _whole_words(item)
        return bool(wanted) and all(any(_is_alike(w, x, plurals) for x in own) for w in wanted)

    having = [at for at, item in enumerate(items) if has_words(item)]
    return [at for at in having if len(_whole_words(items[at])) == len(wanted)] or having


def _whole_words(item: str) -> list[str]:
    return _WORD.findall(" ".join(_essence(item)))


def _is_alike(one: str, other: str, plurals: Collection[str]) -> bool:
    short, long = sorted((one, other), key=len)
    is_plural = long.startswith(short) and long[len(short) :] in plurals
    return one == other or (is_plural and len(short) >= _SHORTEST_STEM)
