"""Split a sentence into tokens, and mark machines, jobs, packages, times and commands. Pure.

The classifier sees placeholders for these values, so its training examples fit any fleet.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import lru_cache

from agent_app.intents.language import Language
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.intents.names import Fit, MachineNames
from agent_app.intents.normalize import clean, phrase, with_digits
from fleet.messages import fold
from fleet.selection import ALL

_TOKEN = re.compile(
    r"(?:(?<!\S)/)?\w+(?:(?:[-.:=/+]|['’](?!s\b))\w+)*\+*|[,;:.!?&–—]|(?<=\s)-(?=\s)"
)
_QUOTED = re.compile(r"`([^`]+)`|[\"“„]([^\"“”]+)[\"“”]|(?<!\w)'([^']+)'(?!\w)")
_NUMBERED = re.compile(r"(\D+?)-?\d+")
_LONGEST_NAME = 4
# Selections are matched on a string with one letter per token: a Kind or one of these classes.
_CLASSES = {
    "all": "a",
    "everything": "e",
    "nouns": "n",
    "plurals": "s",
    "articles": "t",
    "prepositions": "i",
    "conjunctions": "&",
}
_TERM = r"(?:t*(?:a?t*[ns]|[ae])[it]+a?n?G[ns]*|t*a?t*n?G[ns]*|t*n?Mn?)"
_LIST = rf"{_TERM}(?:(?:[,&]+i?{_TERM})|(?<=M)M)*"
_SELECTION = re.compile(
    rf",?x+i*(?P<excluded>{_LIST})|(?P<listed>{_LIST})"
    r"|t*a?e|t*at*#?[ns](?:it*e)?|na|a(?=,?x|,?$)"
)


class Kind(StrEnum):
    WORD = "w"
    COMMA = ","
    NUMBER = "#"
    MACHINE = "M"
    GROUP = "G"
    SELECTION = "S"
    EXCLUSION = "X"
    SOFTWARE = "P"
    JOB = "J"
    MODEL = "L"
    NAME = "N"
    COMMAND = "C"
    TIME = "T"


PLACEHOLDERS = {
    Kind.COMMA: ",",
    Kind.NUMBER: "3",
    Kind.SELECTION: "host",
    Kind.EXCLUSION: "",
    Kind.SOFTWARE: "app",
    Kind.JOB: "job",
    Kind.MODEL: "llm",
    Kind.NAME: "xyz",
    Kind.COMMAND: "shell command",
    Kind.TIME: "",
}


@dataclass(frozen=True)
class Site:
    """The machine, group and job names that a sentence may refer to."""

    machines: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()
    jobs: tuple[str, ...] = ()


@dataclass(frozen=True)
class Token:
    """`raw` is the text as typed, `value` its normalised form or the name that it refers to."""

    kind: Kind
    raw: str
    value: str

    @property
    def masked(self) -> str:
        if self.kind is Kind.SELECTION and self.value == ALL:
            return "all hosts"
        return PLACEHOLDERS.get(self.kind, self.value)


Tokens = tuple[Token, ...]


def values(tokens: Tokens, *kinds: Kind) -> list[str]:
    """The distinct values of the tokens of these kinds, in order."""
    return list(dict.fromkeys(token.value for token in tokens if token.kind in kinds))


class Tokenizer:
    """Tokenises all languages at once, because people mix them."""

    def __init__(self, catalogue: Catalogue, languages: Sequence[Language]) -> None:
        self._catalogue = catalogue
        self._languages = languages
        self._classes = {
            word: letter for name, letter in _CLASSES.items() for word in catalogue.words[name]
        }
        self._commands = [re.compile(each, re.IGNORECASE) for each in catalogue.lists["commands"]]
        self._indexes = lru_cache(maxsize=2)(self._index)

    def __call__(self, text: str, site: Site) -> Tokens:
        text = clean(text)
        if command := self._command(text):
            middle = Token(Kind.COMMAND, command[0], command[0].strip())
            before, after = text[: command[1]], text[command[2] :]
            words = [*self._words(before, site), middle, *self._words(after, site)]
        else:
            words = list(self._words(text, site))
        return tuple(self._selections(self._names(words, site)))

    def masked(self, tokens: Tokens) -> str:
        """The sentence with placeholders, and without polite phrases."""
        text = " ".join(token.masked for token in tokens if token.masked)
        text = " ".join(self._catalogue.patterns["polite"].sub("", text).split())
        text = re.sub(r"\bjob job\b", "job", text)
        conjunction = self._catalogue.patterns["conjunctions"].pattern
        return re.sub(rf"\bapp(?:(?: ,)?(?: {conjunction})? app\b)+", "app", text).strip(" ,")

    def _command(self, text: str) -> tuple[str, int, int] | None:
        """Find a shell command and its span. A lone quoted word usually does not count as one."""
        known = self._catalogue.commands
        if quoted := _QUOTED.search(text):
            line = quoted[quoted.lastindex or 0]
            if " " in line or line in known or "/" in line:
                return line, *quoted.span()
        for pattern in self._commands:
            hit = pattern.search(text)
            if hit and (hit[1].partition(" ")[0] in known or re.match(r"/|\S+ --?\w", hit[1])):
                return hit[1], *hit.span(1)
        return None

    def _words(self, text: str, site: Site) -> Iterator[Token]:
        patterns = self._catalogue.patterns
        text = patterns["ones"].sub("1", patterns["manners"].sub(" ", text))
        times = [
            hit
            for language in self._languages
            for hit in language.times.finditer(text)
            if not patterns["conditions"].match(hit[0]) and not patterns["separators"].match(hit[0])
        ]
        if all(patterns["vague_times"].fullmatch(hit[0]) for hit in times):
            times = []
        for hit in _TOKEN.finditer(text):
            raw, value = hit[0], re.sub("['’]", "", fold(hit[0]))
            if any(time.start() <= hit.start() and hit.end() <= time.end() for time in times):
                yield Token(Kind.TIME, raw, value)
            elif raw in ",;:.!?–—-":
                yield Token(Kind.COMMA, raw, ",")
            elif self._is_compound(value, site):
                yield from (Token(Kind.WORD, part, part) for part in value.rsplit("-", 1))
            else:
                yield Token(Kind.WORD, raw, value)

    def _is_compound(self, word: str, site: Site) -> bool:
        """Whether a name is joined to its noun, as in "web-job"."""
        name, _, noun = word.rpartition("-")
        if word in site.machines or word in site.groups or word in site.jobs:
            return False
        if name in site.groups:
            return noun in self._classes
        return noun in self._catalogue.words["suffixes"] and bool(name)

    def _index(self, machines: tuple[str, ...]) -> list[MachineNames]:
        return [MachineNames(machines, each.code, each.nouns) for each in self._languages]

    def _names(self, words: Sequence[Token], site: Site) -> list[Token]:
        tokens: list[Token] = []
        at = 0
        while at < len(words):
            token, length = self._machine(words[at : at + _LONGEST_NAME], site)
            if token.kind is Kind.WORD:
                token = self._classified(token, site)
            # In "lab 1, 2 and 3", the numbers continue the name.
            if token.kind is Kind.NUMBER and (hit := re.search("M[,&]+$", self._letters(tokens))):
                name = re.sub(r"\d+$", token.value, tokens[hit.start()].value)
                token = Token(Kind.MACHINE, token.raw, name) if name[-1].isdigit() else token
            tokens.append(token)
            self._expand(tokens, site)
            at += length
        return tokens

    def _expand(self, tokens: list[Token], site: Site) -> None:
        """Expand a trailing "lab machines" or "lab-1 through lab-3" to machine names, in place."""
        last = tokens[-3:]
        letters = self._letters(last)
        if letters.endswith("ws"):
            if names := [m for m in site.machines if m.startswith(f"{last[-2].value}-")]:
                tokens[-2] = Token(Kind.GROUP, last[-2].raw, ",".join(names))
        elif letters in {"MwM", "Mw#"} and last[1].value in self._catalogue.words["ranges"]:
            family = last[0].value.rstrip("0123456789")
            members = [m for m in site.machines if m.removeprefix(family).isdecimal()]
            members.sort(key=lambda name: (len(name), name))
            first, end = last[0].value, family + last[2].value.removeprefix(family)
            if first in members and end in members[members.index(first) :]:
                names = members[members.index(first) : members.index(end) + 1]
                tokens[-3:] = [Token(Kind.MACHINE, " ".join(t.raw for t in last), ",".join(names))]

    def _machine(self, words: Sequence[Token], site: Site) -> tuple[Token, int]:
        """Return the longest leading machine name (or else the first word) and its word count."""
        for length in range(len(words), 0, -1):
            if any(word.kind is not Kind.WORD or word.raw == "&" for word in words[:length]):
                continue
            raw = " ".join(word.raw for word in words[:length])
            for index in self._indexes(site.machines):
                fit, names = index.resolve(raw, phrase(raw))
                if fit is Fit.NAME and len(names) == 1:
                    return Token(Kind.MACHINE, raw, names[0]), length
        return words[0], 1

    def _classified(self, token: Token, site: Site) -> Token:
        word = token.value
        if word in self._classes:
            return token
        numbered = _NUMBERED.fullmatch(word)
        kinds = {
            Kind.GROUP: word in site.groups or "=" in word,
            Kind.JOB: word in site.jobs,
            Kind.SOFTWARE: word in self._catalogue.software,
            Kind.MODEL: word.startswith(self._catalogue.model_families),
            # An unknown lab-9 goes to the tool, whose refusal suggests similar names.
            Kind.MACHINE: numbered and any(m.startswith(f"{numbered[1]}-") for m in site.machines),
        }
        if kind := next((kind for kind, fits in kinds.items() if fits), None):
            return replace(token, kind=kind)
        for language in self._languages:
            if re.fullmatch("[0-9]+", digits := with_digits([word], language.code)[0]):
                return Token(Kind.NUMBER, token.raw, digits)
        return token

    def _letters(self, tokens: Sequence[Token]) -> str:
        return "".join(
            self._classes.get(token.value, "w") if token.kind is Kind.WORD else token.kind
            for token in tokens
        )

    def _selections(self, tokens: Sequence[Token]) -> Iterator[Token]:
        """Merge each list of machines, and each list of exceptions, into one token."""
        letters = list(self._letters(tokens))
        text = " ".join(token.value if token.kind is Kind.WORD else "_" for token in tokens)
        for hit in self._catalogue.patterns["exceptions"].finditer(text):
            first, length = text.count(" ", 0, hit.start()), len(hit[0].split())
            letters[first : first + length] = "x" * length
        end = 0
        for hit in _SELECTION.finditer("".join(letters)):
            yield from tokens[end : hit.start()]
            end = hit.end()
            part = tuple(tokens[hit.start() : end])
            yield Token(
                Kind.EXCLUSION if hit["excluded"] else Kind.SELECTION,
                " ".join(token.raw for token in part),
                ",".join(values(part, Kind.MACHINE, Kind.GROUP)) or ALL,
            )
        yield from tokens[end:]
