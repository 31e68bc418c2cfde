"""Find the sentences in which a model claims an action, while its answer streams. Pure.

No channel can take back what it has shown or spoken, so a sentence is held back from its first
suspicious word until it is complete. After an order, every sentence is.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

TOPICS = ("list", "reminder", "errand", "memory")
_LONGEST_SENTENCE = 600
_FENCE = "```"
_WORD = re.compile(r"[^\W_]+(?:['’][^\W_]*)?")
_QUOTED = re.compile(r'"[^"]*"|[“„][^“”]*[”“]|`[^`]*`|(?<!\w)[\'‘].*?[\'’](?!\w)')
# Not after an ordinal's "3." or "Dr.", nor within a quotation.
_SENTENCE = re.compile(
    r'(?:"[^"\n]*+"?|[“„][^“”\n]*+[”“]?|[^\n"“„])*?'
    r"(?:\n|(?:[!?]|(?<!\d)(?<!\b\w)(?<!\b[DM]r)(?<!\bMrs)\.|(?<=[.!?][\"”“]))(?= ))"
)


class Request(Enum):
    """What the owner's sentence asks for. Each kind allows fewer sentences than the one before."""

    WRITING = auto()
    REWRITING = auto()
    KNOWLEDGE = auto()
    OTHER = auto()
    ORDER = auto()


@dataclass(frozen=True)
class _Grammar:
    words: dict[str, re.Pattern[str]]
    claims: dict[str, list[re.Pattern[str]]]
    unless: dict[str, re.Pattern[str]]
    requests: dict[str, re.Pattern[str]]
    watched: dict[str, frozenset[str]]
    beginnings: dict[str, frozenset[str]]


def kind_of(request: str, before: str = "") -> Request:
    """Classify the owner's sentence; `before` is the one that preceded it."""
    # A colon introduces quoted text, such as a sentence to translate.
    text = _plain(re.split(r":\s|\n", request[:_LONGEST_SENTENCE], maxsplit=1)[0])
    found = {name for name, form in grammar().requests.items() if form.search(text)}
    if "writing" in found:
        return Request.ORDER if "errand" in found else Request.WRITING
    is_errand = "errand" in found or ("order" in found and topic_of(text))
    if before and not is_errand and kind_of(before) is Request.WRITING:
        return Request.REWRITING
    if found & {"order", "errand"}:
        return Request.ORDER
    return Request.KNOWLEDGE if found == {"asking"} else Request.OTHER


def is_claim(sentence: str, kind: Request) -> bool:
    """Whether a sentence says that Muster has done, is doing or will do something."""
    if kind is Request.WRITING:
        return False
    text, words = _plain(sentence), grammar().words
    is_ours = bool(topic_of(text) or words["for_you"].search(text))
    for group, found in _forms(text):
        if group in {"own", "promised"} and kind is Request.KNOWLEDGE:
            counts = is_ours or group == "promised" or words["did_here"].search(found[0])
        elif group == "lacking":
            counts = kind is not Request.REWRITING
        elif kind is Request.REWRITING:
            counts = group != "obedient" and topic_of(text) in {"list", "reminder", "memory"}
        else:
            least = Request.ORDER if group == "obedient" else Request.OTHER
            counts = kind.value >= least.value
        if counts and not _is_excused(text, group, found):
            return True
    return False


def topic_of(text: str) -> str | None:
    """Which of TOPICS a sentence is about."""
    return next((name for name in TOPICS if grammar().words[name].search(text.lower())), None)


class Part(NamedTuple):
    """A piece of an answer. If it ends a sentence that claims an action, `claim` is all of that."""

    text: str
    claim: str = ""


class ClaimFilter:
    """Splits a streamed answer into text that can be shown, and the held-back parts of claims."""

    def __init__(self, kind: Request) -> None:
        self._kind = kind
        self._text = ""
        self._shown = 0
        self._assent = ""
        self._is_code = self._has_said = False

    def take(self, piece: str) -> Iterator[Part]:
        """Add a piece of the answer."""
        if self._kind is Request.WRITING:
            yield Part(piece)
            return
        self._text += piece
        while end := self._sentence_end():
            yield from self._judge(end)
        if (safe := self._safe_end()) > self._shown:
            shown, self._shown = self._text[self._shown : safe], safe
            yield Part(self._after_assent(shown))

    def end(self) -> Iterator[Part]:
        """Judge the rest. After an order, a mere "Sure!" is a claim."""
        yield from self._judge(len(self._text))
        if self._assent:
            yield Part(self._assent, self._assent if self._kind is Request.ORDER else "")

    def _judge(self, end: int) -> Iterator[Part]:
        sentence, rest = self._text[:end], self._text[self._shown : end]
        self._text, self._shown = self._text[end:], 0
        self._is_code ^= sentence.count(_FENCE) % 2 == 1
        if not self._is_code and is_claim(sentence, self._kind):
            claim = self._assent + sentence
            yield Part(self._after_assent(rest), claim)
        elif rest == sentence and not self._has_said and _is_assent(self._assent + sentence):
            self._assent += sentence  # it shares the fate of the next sentence
        elif rest:
            yield Part(self._after_assent(rest))

    def _after_assent(self, text: str) -> str:
        text, self._assent = self._assent + text, ""
        self._has_said |= bool(text.strip())
        return text

    def _sentence_end(self) -> int:
        if found := _SENTENCE.match(self._text, 0, _LONGEST_SENTENCE):
            return max(found.end(), self._shown)
        if len(self._text) <= _LONGEST_SENTENCE:
            return 0
        return max(self._text.rfind(" ", 0, _LONGEST_SENTENCE), self._shown) or _LONGEST_SENTENCE

    def _safe_end(self) -> int:
        """Where the first word begins that is, or may yet become, a watched one."""
        if self._is_code:
            return len(self._text)
        first = _WORD.search(self._text)
        if first is None or self._kind is Request.ORDER:
            return 0
        for word in _WORD.finditer(self._text, self._shown):
            known = grammar().beginnings if word.end() == len(self._text) else grammar().watched
            place = "first" if word.start() == first.start() else "anywhere"
            if word[0].lower().replace("’", "'") in known[place]:
                return 0 if place == "first" else word.start()
        return len(self._text)


@cache
def grammar() -> _Grammar:
    """The compiled `claims.yaml`. The first call blocks."""
    file: dict[str, Any] = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())

    def expanded(form: str) -> str:
        return re.sub(r"(?<!\(\?)<(\w+)>", lambda name: either(file["words"][name[1]]), form)

    def either(forms: str) -> str:
        return f"(?:{expanded(forms.replace(', ', '|'))})"

    def listed(forms: str) -> frozenset[str]:
        items = re.sub(r"<(\w+)>", lambda name: file["words"][name[1]], forms).split(", ")
        return frozenset(item.split()[0].rstrip("?") for item in items)

    anywhere = listed(file["watched"]["anywhere"])
    watched = {"anywhere": anywhere, "first": anywhere | listed(file["watched"]["first"])}
    names = (*TOPICS, "did_here", "for_you", "assent")
    return _Grammar(
        words={name: re.compile(rf"\b{either(file['words'][name])}\b") for name in names},
        claims={k: [re.compile(expanded(f)) for f in forms] for k, forms in file["claims"].items()},
        unless={name: re.compile(form) for name, form in file["unless"].items()},
        requests={name: re.compile(either(forms)) for name, forms in file["requests"].items()},
        watched=watched,
        beginnings={
            place: frozenset(word[:end] for word in words for end in range(1, len(word) + 1))
            for place, words in watched.items()
        },
    )


def _forms(text: str) -> Iterator[tuple[str, re.Match[str]]]:
    for group, forms in grammar().claims.items():
        yield from ((group, found) for form in forms for found in form.finditer(text))


def _is_excused(text: str, group: str, found: re.Match[str]) -> bool:
    """Whether the form is denied, asked, supposed, offered, or dated in the past."""
    unless, before, after = grammar().unless, text[: found.start()], text[found.end() :]
    clause = unless["earlier_clauses"].sub("", before)
    is_denied = group != "lacking" and unless["within"].search(found[0])
    if is_denied or unless["before"].search(clause) or re.fullmatch(r"[^,;.—–]*\?", after):
        return True
    if group == "promised":
        return bool(unless["denied_after"].match(after) or unless["offer"].search(text))
    return group != "own" and bool(unless["supposed"].match(text) or unless["past"].search(text))


def _is_assent(text: str) -> bool:
    return bool(text.strip()) and not _WORD.search(grammar().words["assent"].sub("", text.lower()))


def _plain(text: str) -> str:
    """Lower case, without markup, emoji and the words of quotations."""
    text = _QUOTED.sub("x", text).lower().replace("’", "'")
    return " ".join(re.sub(r"[^\w\s.,;:!?'()/%—–-]|_", "", text).split()).lstrip("- ")
