"""Fills an intent's slots from a sentence; reports missing slots and unused words. Pure."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

from agent_app.intents.formats import Action, TypedSlot
from agent_app.intents.matcher import bind_arguments
from agent_app.intents.meaning.catalogue import NONE, Catalogue, Intent
from agent_app.intents.meaning.sentence import PLACEHOLDERS, mask
from agent_app.intents.meaning.typed_values import named_value, retagged, typed_value
from agent_app.intents.slots import as_argument, text_for
from agent_app.intents.tokens import Kind, Token, Tokens, values
from agent_app.intents.typos import Speller
from catalogue.operation import Risk
from fleet.base.messages import fold
from fleet.machines.selection import ALL

_NAME = re.compile(r"[a-z0-9][a-z0-9._+-]{1,62}")
_OPEN_SLOTS = {Kind.SOFTWARE: "program", Kind.JOB: "program", Kind.NAME: "name"}
# Any noun has these neighbours, so they are no evidence of a slot.
_WEAK_CONTEXTS = frozenset({"_ ,", ", _", "the _"})


@dataclass(frozen=True)
class Binding:
    """A sentence parsed as one intent, with its slot values.

    `is_guess`: a package or job was recognised by its position alone. `unused` are machines, jobs,
    packages and times that fit no slot. `unknown` are words that no similar example has.
    """

    intent: Intent
    tokens: Tokens
    slots: Mapping[str, Any]
    is_guess: bool
    unused: Tokens
    unknown: tuple[str, ...]
    score: float = 0
    topics: tuple[str, ...] = ("",)
    """The intent's topics, likeliest first."""
    topic_score: float = 0

    @property
    def topic(self) -> str:
        return self.topics[0]

    @property
    def missing(self) -> frozenset[str]:
        action = self.intent.action
        return action.slots - action.optional - self.slots.keys()

    @property
    def arguments(self) -> dict[str, Any]:
        extra = {name: self.slots[name] for name in ("exclude", "when") if name in self.slots}
        return bind_arguments(self.intent.action, self.slots) | extra


class Binder:
    """Learns from the examples which words are ordinary, and which words surround each slot."""

    def __init__(self, catalogue: Catalogue, examples: Sequence[tuple[str, Tokens]]) -> None:
        self._catalogue = catalogue
        self._kinds: dict[str, Kind] = {}
        self._contexts: set[tuple[Kind, str]] = set()
        self._own_words: dict[str, set[str]] = {name: set() for name in catalogue.intents}
        for name, tokens in examples:
            self._own_words[name].update(values(tokens, Kind.WORD))
            for at, token in enumerate(tokens):
                kind = Kind.NAME if token.value == PLACEHOLDERS[Kind.NAME] else token.kind
                if _open_slot(catalogue.intents[name].action, kind):
                    self._kinds[name] = kind
                    self._contexts.update((kind, side) for side in _context(tokens, at))
        for name, intent in catalogue.intents.items():
            phrases = (text for each in intent.words.values() for text in each)
            self._own_words[name].update(fold(" ".join(phrases)).split())
        self._on_topic = set[str]().union(*(v for k, v in self._own_words.items() if k != NONE))
        changes = (name for name, intent in catalogue.intents.items() if intent.is_change)
        uses = Counter(word for name in changes for word in self._own_words[name])
        self._ordinary = frozenset[str]().union(*catalogue.words.values())
        self._known = self._ordinary.union(*self._own_words.values())
        requests = (v for k, v in self._own_words.items() if k not in {NONE, "troubleshoot"})
        self._of_requests = self._ordinary.union(*requests)
        is_wish = catalogue.patterns["wishes"].fullmatch
        self._of_changes = self._ordinary | {w for w in uses if uses[w] > 1 or is_wish(w)}
        self._speller = Speller(self._ordinary | self._on_topic | catalogue.software)

    def corrected(self, tokens: Tokens) -> Tokens:
        return tuple(
            replace(t, value=self.respelt(t.value)) if t.kind is Kind.WORD else t for t in tokens
        )

    def respelt(self, word: str) -> str:
        """Correct a typo in a word that no example has."""
        return word if word in self._known else self._speller.slipped(word)

    def knows(self, word: str, intent: str = "") -> bool:
        """Whether a normalised word is ordinary vocabulary, and so probably not a name."""
        return word in (self._own_words[intent] if intent else self._known)

    def bind(self, intent: Intent, tokens: Tokens, text: str, about: str | None) -> Binding:
        """Fill the intent's slots from the tokens. Pronouns refer to the machine `about`."""
        action, kind = intent.action, self._kinds.get(intent.name)
        slots: dict[str, Any] = {"text": text}
        is_guess = False
        tokens = retagged(intent, tokens, self._catalogue, self._ordinary | self._on_topic)
        needs_machine = "machine" in action.slots - action.optional
        if about and needs_machine and not values(tokens, Kind.SELECTION):
            pronouns = self._catalogue.words["pronouns"]
            tokens = tuple(
                replace(t, kind=Kind.SELECTION, value=about) if t.value in pronouns else t
                for t in tokens
            )
        found: list[str] = []
        slot = _open_slot(action, kind) if kind else ""
        if kind is not None:
            is_guess = kind is not Kind.NAME and not values(tokens, kind)
            if not is_guess or slot not in action.optional or slot in action.typed:
                tokens = self._with_open_slot(intent, kind, tokens)
            found = values(tokens, kind) or (
                values(tokens, Kind.MODEL) if "model" in action.arguments else []
            )
            typed = action.typed.get(slot)
            found = found if typed and typed.parameter.kind is list else found[:1]
            slots[slot] = _open_value(typed, tokens, found) if typed else "".join(found)
            is_guess = is_guess and bool(found)
        slots |= self._closed_slots(intent, tokens)
        if needs_machine and not (intent.is_change or is_guess):
            slots["machine"] = slots["machine"] or about
        for name, phrases in intent.words.items():
            slots[name] = slots.get(name) or named_value(phrases, tokens)
        for name, typed in action.typed.items():
            slots[name] = slots[name] or typed_value(typed, tokens)
        slots = action.defaults | {name: v for name, v in slots.items() if v or v == 0}
        polite = {
            w for hit in self._catalogue.patterns["polite"].finditer(text) for w in hit[0].split()
        }
        unknown = tuple(
            t.raw for t in tokens if self._is_foreign(t, intent) and t.raw not in polite
        )
        unused = tuple(_unused(tokens, slots, found))
        return Binding(intent, tokens, slots, is_guess, unused, unknown)

    def _closed_slots(self, intent: Intent, tokens: Tokens) -> dict[str, Any]:
        action = intent.action
        slots: dict[str, Any] = {}
        if "machine" in action.slots:
            # "Everything" in "update everything on lab-1" is no second selection.
            found = sorted(values(tokens, Kind.SELECTION), key=lambda value: value == ALL)
            if "machine" in action.optional:
                found = [value for value in found if value != ALL]
            said = " ".join(map(mask, tokens))
            is_survey = action.risk is Risk.READ and self._catalogue.patterns["anywhere"].search(
                said
            )
            slots["machine"] = next(iter(found), ALL if is_survey else None)
        if "until" in action.slots:
            slots["until"] = " ".join(values(tokens, Kind.TIME))
        if action.selects:
            slots["exclude"] = ",".join(values(tokens, Kind.EXCLUSION))
        if action.schedules:
            slots["when"] = " ".join(t.raw for t in tokens if t.kind is Kind.TIME)
        if "number" in action.slots:
            slots["number"] = next(map(int, reversed(values(tokens, Kind.NUMBER))), None)
        return slots

    def _with_open_slot(self, intent: Intent, kind: Kind, tokens: Tokens) -> Tokens:
        """Mark the likeliest word, and unknown words in the same list, as the slot's values."""
        marked = list(tokens)
        if not values(tokens, kind, Kind.MODEL):
            fits = [(self._fit(intent, kind, tokens, at), at) for at in range(len(tokens))]
            fit, at = max(fits, default=(0, 0))
            # Two pieces of evidence, or three for a value that the intent can do without.
            slot = _open_slot(intent.action, kind)
            if fit < 2 + (slot in intent.action.optional and slot not in intent.labels["en"]):
                return tokens
            marked[at] = _as(kind, tokens[at])
        joints = self._catalogue.words["conjunctions"] | {","}
        places = [at for at, token in enumerate(tokens) if token.value not in joints]
        neighbours = [(a, b) for a, b in pairwise(places) if b > a + 1]
        for source, target in [*neighbours, *(pair[::-1] for pair in reversed(neighbours))]:
            if marked[source].kind is Kind.SOFTWARE and self._is_unknown(marked[target], intent):
                marked[target] = _as(Kind.SOFTWARE, marked[target])
        return tuple(marked)

    def _fit(self, intent: Intent, kind: Kind, tokens: Tokens, at: int) -> float:
        """Score a token as the slot's value by its neighbours; unknown words score higher."""
        token = tokens[at]
        typed = intent.action.typed.get(_open_slot(intent.action, kind))
        fits = (
            text_for(typed.parameter, token.raw)
            if typed and kind is Kind.NAME
            else _NAME.fullmatch(token.raw.lower())
        )
        is_ordinary = token.value in self._ordinary or self._is_common_noun(kind, tokens, at)
        is_ordinary |= bool(self._catalogue.patterns["negations"].fullmatch(token.value))
        if not fits or is_ordinary or (typed and not self._may_guess(typed, token, tokens)):
            return 0
        sides = [side for side in _context(tokens, at) if (kind, side) in self._contexts]
        if _WEAK_CONTEXTS.issuperset(sides) and (kind is not Kind.NAME or token.value.isalpha()):
            return 0
        context = len(sides)
        if self._is_unknown(token, intent):
            return context + (1 if token.value.isalpha() else 1.5)
        if kind is not Kind.NAME or token.value in self._own_words[intent.name]:
            return 0
        if typed:  # people's and groups' names are often ordinary words
            return context + (token.value not in self._on_topic)
        is_subject = token.kind is Kind.SELECTION and not values(tokens[:at], Kind.SELECTION)
        return (
            0
            if token.value == ALL or (is_subject and "machine" in intent.action.slots)
            else context
        )

    def _may_guess(self, slot: TypedSlot, token: Token, tokens: Tokens) -> bool:
        """A new group must be called one: "put lab-1 in standby" names none."""
        said, parameter = values(tokens, Kind.WORD), slot.parameter
        is_unnamed = parameter.name == "group" and self._catalogue.words["groups"].isdisjoint(said)
        is_taken = token.kind in {Kind.SELECTION, Kind.EXCLUSION, Kind.TIME, Kind.NUMBER}
        return not (is_unnamed or is_taken or parameter.arg.lookup)

    def _is_common_noun(self, kind: Kind, tokens: Tokens, at: int) -> bool:
        """Whether a word is "the fan", rather than "fan" or "the fan service"."""
        words, (before, after) = self._catalogue.words, _context(tokens, at)
        is_qualified = after[2:] in words["suffixes"] or self._catalogue.patterns[
            "explicit"
        ].search(" ".join(map(mask, tokens)))
        return kind is Kind.SOFTWARE and before[:-2] in words["articles"] and not is_qualified

    def _is_unknown(self, token: Token, intent: Intent) -> bool:
        is_new = token.kind is Kind.WORD and token.value not in self._known
        return is_new and not (intent.cue and intent.cue.fullmatch(token.value))

    def _is_foreign(self, token: Token, intent: Intent) -> bool:
        """Whether a word is neither the intent's own, nor common to requests of its kind."""
        common = self._of_changes if intent.is_change else self._of_requests
        is_known = token.value in common or self.knows(token.value, intent.name)
        is_cue = intent.cue and intent.cue.fullmatch(token.value)
        return token.kind is Kind.WORD and not (is_known or is_cue)


def _open_slot(action: Action, kind: Kind) -> str:
    """The slot that a package, job or name fills; of an entry's parameters, the first text."""
    if kind not in _OPEN_SLOTS:
        return ""
    texts = (
        name
        for name, slot in action.typed.items()
        if slot.parameter.kind in {str, list} and not slot.parameter.choices and name != "command"
    )
    return next(texts, _OPEN_SLOTS[kind] if _OPEN_SLOTS[kind] in action.slots else "")


def _open_value(slot: TypedSlot, tokens: Tokens, found: Sequence[str]) -> Any:
    """The argument for these tokens' values, in the spelling that the parameter takes."""
    typed = {token.value: token.raw for token in tokens if token.raw.lower() == token.value}
    items = [text_for(slot.parameter, typed.get(each, each)) or each for each in found]
    return as_argument(slot.parameter, items) if items else None


def _as(kind: Kind, token: Token) -> Token:
    return replace(token, kind=kind, value=token.raw.lower())


def _context(tokens: Tokens, at: int) -> tuple[str, str]:
    before = mask(tokens[at - 1]) if at else ","
    after = mask(tokens[at + 1]) if at + 1 < len(tokens) else ","
    return f"{before} _", f"_ {after}"


def _unused(tokens: Tokens, slots: Mapping[str, Any], programs: Sequence[str]) -> Iterator[Token]:
    given = [value for name, value in slots.items() if name != "text"]
    for token in tokens:
        is_used = {
            Kind.SELECTION: token.value in {slots.get("machine"), ALL},
            Kind.EXCLUSION: "exclude" in slots,
            Kind.TIME: not {"when", "until", "since"}.isdisjoint(slots),
            Kind.PATH: token.raw in given,
            Kind.SOFTWARE: token.value in programs,
            Kind.JOB: token.value in programs,
            Kind.COMMAND: "command" in slots or token.value in given or [token.value] in given,
        }
        if not is_used.get(token.kind, True):
            yield token
