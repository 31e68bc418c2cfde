"""Tags the words of a question, with the vocabulary in `fleet/locales/*/questions.yaml`."""

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cache, lru_cache
from itertools import product
from string import ascii_lowercase

import yaml

from agent_app.intents import selections
from agent_app.intents.normalize import number_words
from agent_app.intents.tokens import Kind, Tokens, clean, split
from agent_app.intents.tokens import Token as Word
from fleet.base.messages import LANGUAGES, LOCALES, fold
from fleet.machines.selection import ALL

Lexicon = Mapping[tuple[str, ...], str]
_APART = re.compile(r"(?<![\w.-])([0-9][0-9.,]*)([gmt]i?b|h)\b|[/:@]", re.IGNORECASE)
_UNSPOKEN = frozenset(".?!:;\"“”„`()'’")
_PATTERNS = {
    "number": re.compile(r"[0-9]{1,6}([.,][0-9]{1,3})?"),
    "since": re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}"),
    "ip": re.compile(r"[0-9]{1,3}(\.[0-9]{1,3}){3}"),
}
_NAMED = {Kind.MACHINE: "name", Kind.GROUP: "group", Kind.EXCLUSION: "excluded"}
_SHARED = {"all": "all", "everything": "all", "conjunctions": "and", "exceptions": "except"}
_LONGEST_PHRASE = 6


@dataclass(eq=False)
class Token:
    """A tagged phrase starting at word index `at`. Unknown words have the tag `word`."""

    tag: str
    value: str
    text: str
    at: int


@cache
def lexicons(section: str) -> tuple[Lexicon, ...]:
    """For each language, the tags of each phrase. `a/b` in a phrase stands for either word."""
    found = []
    for language in LANGUAGES:
        if (path := LOCALES / language / "questions.yaml").exists():
            entries = yaml.safe_load(path.read_text("utf-8"))[section]
            own = [
                (" ".join(variant), tags)
                for tags, phrases in entries.items()
                for phrase in phrases.split(",")
                for variant in product(*(word.split("/") for word in phrase.split()))
            ]
            pairs = [*(_shared(language) if section == "query" else ()), *own, (",", "and")]
            found.append({tuple(w.value for w in _words(text)): tags for text, tags in pairs})
    return tuple(found)


def tokenize(
    text: str, lexicon: Lexicon, names: Collection[str], groups: Collection[str] = ()
) -> list[Token]:
    """Tokenise by longest match. On ties, machine names rank first and group names last."""
    words = _tagged(text, selections.Site(tuple(names), tuple(groups)))
    said = tuple(re.sub("['’]", "", fold(word.raw)) for word in words)
    said = tuple(_unslurred(word, lexicon) for word in said)
    tokens, at = list[Token](), 0
    while at < len(words):
        word, lengths = words[at], range(min(_LONGEST_PHRASE, len(words) - at), 0, -1)
        length = next((n for n in lengths if said[at : at + n] in lexicon), 1)
        phrase, tags = " ".join(said[at : at + length]), lexicon.get(said[at : at + length])
        if word.kind in _NAMED and length == 1 and not (tags and word.kind is Kind.GROUP):
            tags = f"{_NAMED[word.kind]}:{word.value}"
        kind = next((tag for tag, form in _PATTERNS.items() if form.fullmatch(phrase)), "word")
        for each in (tags or f"{'group' if phrase in groups else kind}:{phrase}").split():
            tag, _, value = each.partition(":")
            tokens.append(Token(tag, value, phrase, at))
        at += length
    return tokens


def _unslurred(word: str, lexicon: Lexicon) -> str:
    """The known form of a clipped verb, a contracted preposition or a vendor in the plural."""
    if (word,) in lexicon or not word[1:] or not word.isalpha():
        return word
    forms = [
        (word[:-1], "on"),
        (word.removesuffix("s"), "text:model"),
        *((word + letter, "is") for letter in ascii_lowercase),
    ]
    return next((form for form, tag in forms if form[2:] and lexicon.get((form,)) == tag), word)


def _shared(language: str) -> Iterator[tuple[str, str]]:
    for name, tag in _SHARED.items():
        yield from ((word, tag) for word in sorted(selections.words(name, language=language)))
    for words, digits in number_words(language).items():
        yield " ".join(words), f"number:{digits}"


def _words(text: str) -> Tokens:
    apart = _APART.sub(lambda hit: f"{hit[1]} {hit[2]}" if hit[1] else f" {hit[0]} ", clean(text))
    return tuple(word for word in split(apart) if word.raw not in _UNSPOKEN)


@lru_cache(maxsize=4)
def _tagged(text: str, site: selections.Site) -> Tokens:
    """The words, with machines, groups and exclusions as one each."""
    found: list[Word] = []
    has_all = False
    for token in selections.tag(_words(text), site):
        has_all |= token.kind is Kind.SELECTION and token.value == ALL
        if token.kind is Kind.EXCLUSION and token.value != ALL and (has_all or _is_plain(token)):
            found.append(replace(token, parts=()))
        else:
            found += token.parts if token.kind in {Kind.SELECTION, Kind.EXCLUSION} else [token]
    return tuple(found)


def _is_plain(exclusion: Word) -> bool:
    """Whether it can only be an exception: "but lab-2" may begin a second question."""
    said = f" {' '.join(part.value for part in exclusion.parts)} "
    is_group = any(part.kind is Kind.GROUP for part in exclusion.parts) and " but " not in said
    return is_group or any(f" {word} " in said for word in selections.words("exceptions"))
