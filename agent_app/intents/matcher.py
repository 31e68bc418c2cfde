"""Matches sentences to commands, so clear requests need no language model.

A match triggers an action, so the whole sentence must match. Other sentences go to a model.
"""

import re
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any

from hassil import Intents, RecognizeResult, SlotList, TextSlotList, TextSlotValue, recognize_all
from hassil.expression import TextChunk

from agent_app.intents import slots
from agent_app.intents.formats import Action, Wording, slot_of
from agent_app.intents.free_text import match_free_text
from agent_app.intents.language import FOLDER, Language, load
from agent_app.intents.names import Fit, Mention, indexed
from agent_app.intents.narrowing import Narrowing
from agent_app.intents.normalize import Utterance, phrase, tokenize
from agent_app.intents.results import Ambiguity, Match, edited
from agent_app.intents.selections import Site, tag, words
from agent_app.intents.subjects import Entry, built_in, command_action, command_wording
from agent_app.intents.tokens import QUOTED, Kind, Token, split, unquoted, with_spans
from fleet.base.messages import LOCALES, word_list
from fleet.machines.selection import ALL

_KEPT_MISSES = 64
LONGEST_TEXT = 300
_LONGEST_SAMPLE = 2_000
# Decisions and deletions must be typed correctly.
_AS_TYPED = frozenset({"yes", "no", "approve", "deny", "forget"})
# These slots may hold a machine's name.
_ANY_NAME = frozenset({"host", "command"})


@dataclass(frozen=True)
class _Reading:
    """One interpretation of a sentence. `machine` fills the machine slot; a lower `rank` wins."""

    intent: str
    values: Mapping[str, Any]
    machine: Mention | None
    rank: tuple[int, int, int, str]


class Matcher:
    """Matches sentences in all languages; holds no conversation state."""

    def __init__(self, actions: Mapping[str, Action], languages: Sequence[Language]) -> None:
        self._written = actions, languages
        self._signatures = None
        self.set_own(())

    @classmethod
    def load(cls, folder: Path = FOLDER, locales: Path = LOCALES) -> Matcher:
        """Read the data files. Raises SetupFailed, naming file and intent."""
        return cls(*load(folder, locales))

    def set_own(self, own: Sequence[Entry]) -> None:
        """Understand the owner's operations, in place of those of an earlier call.

        An entry without sentences in a language answers to its command words.
        """
        signatures = [(each.tool, each.name, each.help, each.parameters) for each in own]
        if signatures == self._signatures:
            return
        written, languages = self._written
        actions, compiled, entries = dict(written), {}, [*built_in(), *own]
        for language in languages:
            covered = {written[name].tool for name in language.wordings if written[name].risk}
            lacking = {f"tool:{each.tool}": each for each in entries if each.tool not in covered}
            forms, fillers = language.command_forms, language.fillers.anywhere
            wordings = {name: command_wording(one, forms, fillers) for name, one in lacking.items()}
            actions |= {name: command_action(each) for name, each in lacking.items()}
            update = {"wordings": language.wordings | wordings}
            compiled[language.code] = language.model_copy(update=update)
        self._signatures = signatures
        self._misses = deque[int](maxlen=_KEPT_MISSES)
        self.actions: Mapping[str, Action] = actions
        self._languages: dict[str, Language] = compiled
        self._narrowing = {code: Narrowing(one.intents) for code, one in compiled.items()}

    @property
    def languages(self) -> tuple[str, ...]:
        """The codes of the languages, in the order in which they are tried."""
        return tuple(self._languages)

    def language(self, code: str) -> Language:
        """Return the compiled language for a code; English for an unknown one."""
        return self._languages.get(code) or self._languages["en"]

    def language_of(self, text: str, before: str | None = None) -> str:
        """Detect the language by its words and letters; if unclear, `before`, or else English."""
        text, languages = text[:_LONGEST_SAMPLE], self._languages.values()
        said = phrase(re.sub(r"(?<!\S)\S*\d\S*", "", text))  # "node-4" is not English
        owners = [[each.code for each in languages if word in each.speller.words] for word in said]

        def points(code: str) -> tuple[int, bool, int]:
            common = sum(word in self._languages[code].common_words for word in said)
            letters = sum(map(text.casefold().count, word_list("words-letters", code)))
            own = owners.count([code])  # one such word alone may be a package's name
            return common + letters + (own if own > 1 else 0), code == before, own

        return max(self.languages, key=points)

    def match(
        self,
        text: str,
        *,
        machines: Sequence[str],
        first: str | None = None,
        about: str | None = None,
        groups: Sequence[str] = (),
    ) -> Match | Ambiguity | None:
        """Match `text` to a command; None if there is none. Only code may exceed 300 characters.

        `machines` are the registered machine names; `about` is the last mentioned machine.
        `first` is the language to try first. Unambiguous matches rank above ambiguous ones, and
        both rank above matches that need typo correction. A template for free text wins over
        one that takes a word for a program, as in "stop the timer".
        """
        site = Site(tuple(machines), tuple(groups))
        # A long text takes long to fail, and its clauses are tried while it is still being typed.
        if (key := hash((text, site.machines, site.groups, first, about))) in self._misses:
            return None
        if (found := self._match(text, site, first, about)) is None:
            self._misses.append(key)
        return found

    def _match(
        self, text: str, site: Site, first: str | None, about: str | None
    ) -> Match | Ambiguity | None:
        tried = sorted(self._languages.values(), key=lambda one: one.code != first)
        if (free := match_free_text(text, tried, site.machines, LONGEST_TEXT)) is None:
            return self._match_fixed(text, tried, site, first, about)
        found = self._match_fixed(text, tried, site, first, None, respell=False)
        is_literal = isinstance(found, Match) and self._has_no_value(found)
        return found if is_literal else free

    def _has_no_value(self, found: Match) -> bool:
        action = self.actions[found.intent]
        slots = {slot_of(action.arguments.get(key)) for key in found.arguments} - {None}
        defaults = {slot for slot, v in action.defaults.items() if v in found.arguments.values()}
        return bool(found.tool) and not slots - defaults - ({"machine"} - action.implied)

    def _match_fixed(
        self,
        text: str,
        tried: Sequence[Language],
        site: Site,
        first: str | None,
        about: str | None,
        *,
        respell: bool = True,
    ) -> Match | Ambiguity | None:
        if len(text) > LONGEST_TEXT:
            return None

        def as_typed(language: Language) -> Match | Ambiguity | None:
            spoken = tokenize(text, language.fillers)
            found = self._match_in(language, spoken, site.machines, about)
            if isinstance(found, Match):
                return found
            return self._match_selection(language, spoken, site) or found

        def respelt(language: Language) -> Match | Ambiguity | None:
            typed = tokenize(text, language.fillers)
            spoken = tokenize(text, language.fillers, language.speller.corrected)
            if spoken.text == typed.text or _has_foreign_negation(typed, language):
                return None
            found = self._match_in(language, spoken, site.machines, about)
            return found if found and _may_be_guessed(found, language.code, first) else None

        return _clearest(map(as_typed, tried)) or _clearest(map(respelt, tried if respell else ()))

    def put_off(self, text: str, **context: Any) -> Match | None:
        """Like `match`, for a command with a time, which is passed to operations as `when`."""
        if len(text) > LONGEST_TEXT:
            return None
        for language in self._languages.values():
            times, now = list(language.times.finditer(unquoted(text))), text
            for hit in reversed(times):
                now = f"{now[: hit.start()]} {now[hit.end() :]}"
            found = times and self.match(now, **context)
            if isinstance(found, Match) and found.tool and found.intent in self.actions:
                when = " ".join(hit[0] for hit in times)
                return edited(found, when=when) if self.actions[found.intent].schedules else found
        return None

    def answer(self, asked: Ambiguity, text: str) -> Match | None:
        """Complete an ambiguous command with the machine that `text` selects, or return None.

        Accepts "node 13", "13", "the second one", "web", or "yes" for a single choice. Call this
        before `match` while a clarifying question is pending.
        """
        if len(text) > LONGEST_TEXT:
            return None
        language = self.language(asked.language)
        chosen = slots.chosen(tokenize(text, language.fillers), asked.choices, language)
        return edited(asked.step, **{asked.slot: chosen}) if chosen else None

    def which(
        self, command: Match, choices: Sequence[str], said: str = "", *, unknown: bool = False
    ) -> Ambiguity:
        """Build the question that asks the user to pick a machine from `choices`."""
        question = self.language(command.language).replies.question(said, choices, unknown=unknown)
        return Ambiguity(
            **dict(command), said=said, choices=tuple(choices), unknown=unknown, question=question
        )

    def machine_in(self, text: str, machines: Sequence[str]) -> str | None:
        """Return the machine named in a text; None unless exactly one is named."""
        language = self.language("en")
        spoken = tokenize(text[:LONGEST_TEXT], language.fillers)
        mentions = indexed(tuple(machines), language.nouns).mentions(spoken)
        named = {name for each in mentions if each.fit is Fit.NAME for name in each.names}
        return next(iter(named)) if len(named) == 1 else None

    def wording_of(self, entry: Entry, language: str) -> Wording:
        """The first intent of an operation or a fact in the given language, or in English."""
        wordings = self.language(language).wordings
        actions = ((self.actions[name], each) for name, each in wordings.items())
        return next(each for action, each in actions if action.risk and action.tool == entry.tool)

    def _match_in(
        self, language: Language, spoken: Utterance, machines: tuple[str, ...], about: str | None
    ) -> Match | Ambiguity | None:
        """Match a sentence in one language to a command for at most one machine."""
        names = indexed(machines, language.nouns)
        is_short = names.may_be_all(spoken)
        intents = self._narrowing[language.code].fitting(spoken.text, may_be_name=is_short)
        if intents is None or not spoken.words:
            return None
        spoken_of = (about,) if about in machines else machines
        read = partial(self._read, language, intents, spoken)
        mentions = names.mentions(spoken)
        reading = read(mentions)
        if reading is None and (meant := _pronouns(spoken, language, spoken_of)):
            reading = read([*mentions, *meant])
        if (reading := reading or read(names.written(spoken))) is None:
            return None
        machine = reading.machine
        if machine is None and "machine" in self.actions[reading.intent].implied:
            machine = Mention("", "", spoken_of, Fit.NAME)
        if machine is None or (machine.fit is Fit.NAME and len(machine.names) == 1):
            return self._command(language, reading, machine.names[0] if machine else None)
        choices = names.near(machine) if machine.is_unknown else machine.names
        if not choices and (machine.fit is Fit.WORD or machine.text == spoken.text):
            return None  # an ordinary word that resembles no machine's name
        command = self._command(language, reading, None)
        return self.which(command, choices, machine.said, unknown=machine.is_unknown)

    def _match_selection(self, language: Language, spoken: Utterance, site: Site) -> Match | None:
        """Match a sentence to an operation on several machines."""
        names = indexed(site.machines, language.nouns)
        intents = self._narrowing[language.code].fitting(spoken.text, may_be_name=False)
        if intents is None or not any(self.actions[name].selects for name in intents.intents):
            return None
        rest, mentions, exclude = _selected(spoken, site)
        if not (mentions or exclude):
            return None
        # "Add lab-1 to the classroom" and "restart the PCs in the classroom" name no program.
        taken = {each.text for each in names.mentions(spoken) if each.fit is Fit.NAME}
        reading = self._read(language, intents, rest, mentions, words("nouns", "plurals") | taken)
        if reading is None or not (action := self.actions[reading.intent]).selects:
            return None
        if reading.machine is None and "machine" in action.implied:
            return None
        machine = reading.machine.names[0] if reading.machine else None
        match = self._command(language, reading, machine)
        return edited(match, exclude=exclude) if exclude else match

    def _read(
        self,
        language: Language,
        intents: Intents,
        spoken: Utterance,
        mentions: Sequence[Mention],
        taken: frozenset[str] = frozenset(),
    ) -> _Reading | None:
        """The best intent match for a sentence, or None. `taken` are words that name no value."""
        if _has_foreign_negation(spoken, language):
            return None
        heard = {mention.text: mention for mention in sorted(mentions, key=lambda m: -m.fit)}
        machines = {text for text, each in heard.items() if each.fit is Fit.NAME}
        found = slots.found(spoken, language) | {"machine": heard}
        found["program"] = _without_machines(found["program"], heard, taken)
        found["until"] = {
            k: v for k, v in found["until"].items() if all(m not in k for m in machines)
        }
        shared = {name: _listed(name, values) for name, values in found.items()}
        named = taken | {text for text, each in heard.items() if each.names}
        results: list[RecognizeResult] = []
        for name, intent in intents.intents.items():
            lists = dict(shared)
            for key, slot in self.actions[name].typed.items():
                values = slots.typed(slot, spoken, language, named)
                if slot.parameter.kind in {str, list} and key not in _ANY_NAME:
                    values = _without_machines(values, heard, taken)
                lists[key] = _listed(key, values)
            results += recognize_all(spoken.text, replace(intents, intents={name: intent}), lists)
        readings = (self._reading(language, spoken, result) for result in results)
        return min(filter(None, readings), key=lambda each: each.rank, default=None)

    def _reading(
        self, language: Language, spoken: Utterance, result: RecognizeResult
    ) -> _Reading | None:
        values = {name: entity.value for name, entity in result.entities.items()}
        action = self.actions[result.intent.name]
        wild = result.entities["text"].text if "text" in values.keys() - action.typed else ""
        if wild:
            values["text"] = slots.rest(spoken, wild, verbatim=action.tool == "remember")
            if not slots.worth_keeping(wild, language, is_topic=action.tool != "remember"):
                return None
        machine = values.get("machine")
        # A reply such as "approve" must not name an unknown machine.
        if action.required - values.keys() or (machine and machine.is_unknown and not action.tool):
            return None
        fit = machine.fit if machine else Fit.NAME
        rank = (fit, len(wild), -result.text_chunks_matched, result.intent.name)
        return _Reading(result.intent.name, values, machine, rank)

    def _command(self, language: Language, reading: _Reading, machine: str | None) -> Match:
        name, action = reading.intent, self.actions[reading.intent]
        arguments = bind_arguments(action, {**reading.values, "machine": machine})
        return Match(intent=name, tool=action.tool, arguments=arguments, language=language.code)


def _clearest(results: Iterator[Match | Ambiguity | None]) -> Match | Ambiguity | None:
    """The first match, or else a question, preferably about machines that exist."""
    questions = []
    for result in filter(None, results):
        if isinstance(result, Match):
            return result
        questions.append(result)
    return min(questions, key=lambda each: each.unknown) if questions else None


def _has_foreign_negation(spoken: Utterance, language: Language) -> bool:
    """Spelling is forgiven, but such a word turns a command round in any language."""
    foreign = {*word_list("words-negations")} - {*word_list("words-negations", language.code)}
    return not foreign.isdisjoint(spoken.text.split())


def _selected(spoken: Utterance, site: Site) -> tuple[Utterance, list[Mention], str]:
    """A sentence without its exceptions, its selections of several machines, and the exceptions.

    Only known names count, so a misspelt exception matches no template.
    """
    source, known = spoken.source, {*site.machines, *site.groups}
    quoted = with_spans(
        split(source), Kind.COMMAND, source, *(m.span() for m in QUOTED.finditer(source))
    )
    tokens = tag([token for token in quoted if token.kind is not Kind.SIGN], site)
    exclusions = [t for t in tokens if t.kind is Kind.EXCLUSION and known >= {*t.value.split(",")}]
    mentions = []
    for token in (each for each in tokens if each.kind is Kind.SELECTION):
        # "Stop everything" is too vague, unlike "stop all machines" and "everything but lab-1".
        is_all = token.value == ALL and (
            exclusions or token.parts[-1].value in words("nouns", "plurals") - words("vague")
        )
        if is_all or (known >= {*token.value.split(",")} and token.value not in site.machines):
            texts = (spoken.between(*span) for span in _extents(token))
            mentions += [Mention(text, token.value, (token.value,), Fit.NAME) for text in texts]
    kept = (w for w in spoken.words if not any(t.start <= w.start < t.end for t in exclusions))
    return replace(spoken, words=tuple(kept)), mentions, ",".join(t.value for t in exclusions)


def _extents(selection: Token) -> Iterator[tuple[int, int]]:
    """A selection's spans with and without its first articles and last nouns, as in "of lab-1"."""
    names = [part for part in selection.parts if part.kind in {Kind.MACHINE, Kind.GROUP}]
    for part in selection.parts:
        yield from ((part.start, last.end) for last in (*names[-1:], selection))
        if part.value not in words("articles"):
            return


def _without_machines(
    values: Mapping[str, Any], heard: Mapping[str, Mention], taken: frozenset[str]
) -> dict[str, Any]:
    """The candidates that name no machine. Beside a real machine, "python3" is not one."""
    has_machine = any(each.fit is Fit.NAME for each in heard.values())
    return {
        text: value
        for text, value in values.items()
        if text not in taken
        and (text not in heard or (has_machine and not heard[text].names and "-" not in value))
    }


def _may_be_guessed(found: Match | Ambiguity, code: str, first: str | None) -> bool:
    """Whether a match that was found only after typo correction is acceptable."""
    is_free = "text" not in found.arguments or first in {None, code}
    return is_free and found.intent not in _AS_TYPED


def bind_arguments(action: Action, values: Mapping[str, Any]) -> dict[str, Any]:
    """The tool's arguments; those whose slot has no value are left out."""
    given = action.defaults | {slot: value for slot, value in values.items() if value is not None}
    bound = {k: given.get(slot) if (slot := slot_of(v)) else v for k, v in action.arguments.items()}
    return {key: value for key, value in bound.items() if value is not None}


def _pronouns(spoken: Utterance, language: Language, meant: tuple[str, ...]) -> list[Mention]:
    """Find pronouns such as "it" that refer to a machine, unless the sentence is only that word."""
    said = {word.text for word in spoken.words} if len(spoken.words) > 1 else set[str]()
    return [Mention(word, word, meant, Fit.NAME) for word in sorted(said & language.pronouns)]


def _listed(name: str, values: Mapping[str, Any]) -> SlotList:
    return TextSlotList(name, [TextSlotValue(TextChunk(text), values[text]) for text in values])
