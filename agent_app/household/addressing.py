"""Reads what is meant for a person: a message, a list to send, or a reminder. Pure."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from functools import cache
from pathlib import Path

from pydantic import RootModel

from agent_app.intents.formats import Strict, read_file
from agent_app.lists.words import is_list_name
from fleet.base.messages import fold
from fleet.base.times.reading import read
from fleet.home.keys import OWNER

ME = ""
"""The speaker, among the people of a request."""
EVERYONE = ":"
"""No key has a colon in its name."""
_LONGEST = 2_000
_LONGEST_TIME = 60


class _Words(Strict):
    me: str
    owner: str
    everyone: str
    article: str
    joint: str
    polite: str
    closing: str
    lists: tuple[str, ...]
    again: tuple[str, ...]
    inbox: tuple[str, ...]
    messages: tuple[str, ...]
    opening: str
    timed: str
    remind_me: str
    reminders: dict[str, str]
    own_reminder: str
    another_request: str


class _File(RootModel[dict[str, _Words]]):
    pass


class Wish(Enum):
    MESSAGE = auto()
    LIST = auto()
    REMINDER = auto()
    AGAIN = auto()
    """What the last turn sent, or the list that it was about."""
    INBOX = auto()
    UNCLEAR = auto()
    """It lacks its message, names a stranger too, or holds a second request."""


@dataclass(frozen=True)
class Addressed:
    """A request that is meant for other people.

    `text` is the message, the list's name, or the sentence reworded as the speaker's own reminder.
    """

    wish: Wish
    people: Sequence[str]
    text: str
    language: str


def addressed(text: str, names: Collection[str]) -> Addressed | None:
    """What a sentence wants for people with these names; None if it is for nobody."""
    said = " ".join(text.split())
    if len(said) > _LONGEST:
        return None
    grammars = [_Grammar(code, words, names) for code, words in _languages().items()]
    readings = (_Grammar.sent_list, _Grammar.short, _Grammar.message, _Grammar.reminder)
    return next(filter(None, (reading(g, said) for reading in readings for g in grammars)), None)


@cache
def _languages() -> dict[str, _Words]:
    return read_file(Path(__file__).with_suffix(".yaml"), _File).root


@dataclass(frozen=True)
class _Grammar:
    language: str
    words: _Words
    names: Collection[str]

    def sent_list(self, said: str) -> Addressed | None:
        forms = [form + self.words.closing for form in self.words.lists]
        for found in self._whole(forms, said.rstrip(".!?")):
            if is_list_name(found["text"], self.language):
                return Addressed(Wish.LIST, self._people(found), found["text"], self.language)
        return None

    def short(self, said: str) -> Addressed | None:
        for wish, forms in (Wish.AGAIN, self.words.again), (Wish.INBOX, self.words.inbox):
            closed = [form + self.words.closing for form in forms]
            if found := next(self._whole(closed, said.rstrip(".!?")), None):
                people = self._people(found) if wish is Wish.AGAIN else [ME]
                return Addressed(wish, people, "", self.language)
        return None

    def message(self, said: str) -> Addressed | None:
        found = next(self._whole(self.words.messages, said.rstrip(".")), None)
        if found is None or ME in (people := self._people(found)):  # "tell me a joke"
            return None
        text = found["text"] or ""
        has_stranger = re.match(rf"(?i){self.words.joint} ", text)
        if not text or has_stranger or self._pattern(self.words.another_request).search(text):
            return Addressed(Wish.UNCLEAR, people, "", self.language)
        joint = re.search(self.words.timed, text[:_LONGEST_TIME], re.IGNORECASE)
        if joint and joint.start() and read(text[: joint.start()]):
            return Addressed(Wish.REMINDER, people, f"{self.words.remind_me} {text}", self.language)
        text = re.sub(rf"(?i)^{self.words.opening}", "", text)
        return Addressed(Wish.MESSAGE, people, text, self.language)

    def reminder(self, said: str) -> Addressed | None:
        forms = self.words.reminders.items()
        found = [(hit, own) for form, own in forms for hit in self._pattern(form).finditer(said)]
        if not (others := [each for each in found if self._people(each[0]) != [ME]]):
            return None
        hit, own = others[0]
        before, after = said[: hit.start("who")], said[hit.end("who") :]
        if re.search(self.words.own_reminder, said[: hit.start()], re.IGNORECASE):
            is_quoted = not re.search(rf"(?i)(?:\b{self.words.joint}|[.;]) $", said[: hit.start()])
            if is_quoted:  # "remind me to remind Anna"
                return None
        if found[1:] or re.match(rf"(?i) {self.words.joint} ", after):
            return Addressed(Wish.UNCLEAR, self._people(hit), "", self.language)
        return Addressed(Wish.REMINDER, self._people(hit), before + own + after, self.language)

    def _whole(self, forms: Sequence[str], said: str) -> Iterator[re.Match[str]]:
        patterns = (self._pattern(self.words.polite + form) for form in forms)
        return filter(None, (each.fullmatch(said) for each in patterns))

    def _pattern(self, form: str) -> re.Pattern[str]:
        one = f"{self.words.article}{self._anybody}"
        several = f"(?P<people>{one}(?:(?:,|,? {self.words.joint}) {one})*)"
        filled = re.sub("TEXT|LIST", "(?P<text>.+?)", form).replace("WHO", several)
        return re.compile(filled, re.IGNORECASE)

    @property
    def _anybody(self) -> str:
        """A regex for any addressee. It prefers the longest name, and rejects "Anna's mother"."""
        spellings = {each for name in self.names for each in (name, fold(name))}
        names = map(re.escape, sorted(spellings, key=lambda name: (-len(name), name)))
        others = (self.words.me, self.words.owner, self.words.everyone)
        return rf"(?:{'|'.join([*names, *others])})(?![\w'’-])"

    def _people(self, found: re.Match[str]) -> list[str]:
        """The addressees in a match, each once and spelt as in the name of their key."""
        known = {fold(name): name for name in self.names}

        def meant(word: str) -> str:
            if re.fullmatch(self.words.me, word, re.IGNORECASE):
                return ME
            is_owner = re.fullmatch(self.words.owner, word, re.IGNORECASE)
            return known.get(fold(word), OWNER if is_owner else EVERYONE)

        words = re.findall(rf"(?i)(?<!\w){self._anybody}", found["people"])
        return [*dict.fromkeys(map(meant, words))]
