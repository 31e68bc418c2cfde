"""Matches sentences to commands, so clear requests need no language model.

A match triggers an action, so the whole sentence must match. Other sentences go to a model.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from pathlib import Path
from typing import Any

from hassil import Intents, RecognizeResult, SlotList, TextSlotList, TextSlotValue, recognize_all
from hassil.expression import TextChunk

from agent_app.intents import replies, slots
from agent_app.intents.formats import Action, Wording, slot_of
from agent_app.intents.language import FOLDER, SLOTS, WILDCARDS, Language, load, with_intents
from agent_app.intents.language_detection import language_of
from agent_app.intents.names import Fit, MachineNames, Mention
from agent_app.intents.narrowing import Narrowing
from agent_app.intents.normalize import Utterance, tokenize
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.selections import Site, tag, words
from agent_app.intents.subjects import Entry, built_in, command_action, command_wording
from agent_app.intents.tokens import QUOTED, Kind, Token, split, with_spans
from fleet.messages import LOCALES, word_list
from fleet.selection import ALL

LONGEST_TEXT = 300
_REGISTRIES_KEPT = 8
# Decisions and deletions must be typed correctly.
_AS_TYPED = frozenset({"yes", "no", "approve", "deny", "forget"})
# These slots may hold a machine's name.
_ANY_NAME = frozenset({"host", "command"})


@dataclass(frozen=True)
class _Reading:
    """One interpretation of a sentence: an intent and its slot values.

    `machine` is the mention that fills the machine slot; `alone` means that mention is the whole
    sentence. A lower `rank` is better.
    """

    intent: str
    values: Mapping[str, Any]
    machine: Mention | None
    alone: bool
    rank: tuple[int, int, int, str]


class Matcher:
    """Matches sentences in all languages; holds no conversation state."""

    def __init__(self, actions: Mapping[str, Action], languages: Sequence[Language]) -> None:
        self._written = actions, languages
        self._built_in = built_in()
        self._compile(self._built_in)
        self._own: Sequence[Entry] = ()
        negations = frozenset(word_list("words-negations"))
        self._foreign_negations = {
            code: negations - {*word_list("words-negations", code)} for code in self._languages
        }
        self._names = lru_cache(maxsize=_REGISTRIES_KEPT)(self._heard_in)

    @classmethod
    def load(cls, folder: Path = FOLDER, locales: Path = LOCALES) -> "Matcher":
        """Read the data files. Raises SetupFailed, naming file and intent."""
        return cls(*load(folder, locales))

    def set_own(self, entries: Sequence[Entry]) -> None:
        """Understand the owner's operations, in place of those of an earlier call."""
        if _signatures(entries) != _signatures(self._own):
            self._compile([*self._built_in, *entries])
            self._own = entries

    def _compile(self, entries: Sequence[Entry]) -> None:
        """Add the command words of each entry to the languages that have no sentences for it."""
        written, languages = self._written
        actions, compiled = dict(written), {}
        for language in languages:
            covered = {written[name].tool for name in language.wordings if written[name].risk}
            lacking = {f"tool:{each.tool}": each for each in entries if each.tool not in covered}
            forms, fillers = language.command_forms, language.fillers.anywhere
            wordings = {name: command_wording(one, forms, fillers) for name, one in lacking.items()}
            actions |= {name: command_action(each) for name, each in lacking.items()}
            compiled[language.code] = with_intents(language, wordings)
        self.actions: Mapping[str, Action] = actions
        self._languages: dict[str, Language] = compiled
        self._narrowing = {code: Narrowing(one.intents) for code, one in compiled.items()}

    @property
    def languages(self) -> tuple[str, ...]:
        """The codes of the languages, in the order in which they are tried."""
        return tuple(self._languages)

    def language(self, code: str) -> Language:
        """Return the compiled language for a code in `languages`."""
        return self._languages[code]

    def language_of(self, text: str, before: str | None = None) -> str:
        """Detect the language of `text`; if unclear, return `before`, or else English."""
        return language_of(text, self._languages.values(), before)

    def match(
        self,
        text: str,
        *,
        machines: Sequence[str],
        language: str | None = None,
        first: str | None = None,
        about: str | None = None,
        groups: Sequence[str] = (),
    ) -> Match | Ambiguity | None:
        """Match `text` to a command; None if there is no match or it exceeds 300 characters.

        `machines` are the registered machine names; `about` is the last mentioned machine. A
        supported `language` restricts matching to that language; `first` is the language to try
        first. Unambiguous matches rank above ambiguous ones, and both rank above matches that need
        typo correction.
        """
        if len(text) > LONGEST_TEXT:
            return None
        tried = (
            [self._languages[language]]
            if language and language in self._languages
            else sorted(self._languages.values(), key=lambda one: one.code != first)
        )
        names = tuple(machines)
        for spelt in (False, True):
            asks: list[Ambiguity] = []
            for each in tried:
                result = self._match_in(each, text, names, about, spelt=spelt)
                if not spelt and not isinstance(result, Match):
                    result = self._match_selection(each, text, names, groups) or result
                if spelt and result is not None and not _may_be_guessed(result, each.code, first):
                    continue
                if isinstance(result, Match):
                    return result
                asks += [result] if result is not None else []
            if asks:
                return min(asks, key=lambda asked: asked.unknown)
        return None

    def put_off(
        self,
        text: str,
        *,
        machines: Sequence[str],
        first: str,
        about: str | None,
        groups: Sequence[str] = (),
    ) -> Match | None:
        """Match a command with a time expression, which is passed to operations as `when`."""
        if len(text) > LONGEST_TEXT:
            return None
        unquoted = QUOTED.sub(lambda hit: "_" * len(hit[0]), text)
        for language in self._languages.values():
            times, now = list(language.times.finditer(unquoted)), text
            for hit in reversed(times):
                now = f"{now[: hit.start()]} {now[hit.end() :]}"
            found = times and self.match(
                now, machines=machines, first=first, about=about, groups=groups
            )
            if isinstance(found, Match) and found.tool:
                when = " ".join(hit[0] for hit in times)
                return _with(found, when=when) if self.actions[found.intent].schedules else found
        return None

    def answer(self, asked: Ambiguity, text: str) -> Match | None:
        """Complete an ambiguous command with the machine that `text` selects, or return None.

        Accepts "node 13", "13", "the second one", "web", or "yes" for a single choice. Call this
        before `match` while a clarifying question is pending.
        """
        if len(text) > LONGEST_TEXT or asked.language not in self._languages:
            return None
        language = self._languages[asked.language]
        spoken = tokenize(text, language.fillers)
        chosen = slots.chosen(spoken, asked.choices, language)
        if chosen is None:
            return None
        return Match(
            intent=asked.intent,
            tool=asked.tool,
            arguments={**asked.arguments, asked.slot: chosen},
            language=asked.language,
        )

    def which(self, command: Match, choices: Sequence[str]) -> Ambiguity:
        """Build the question that asks the user to pick a machine from `choices`."""
        spoken = self._languages[command.language].replies
        return Ambiguity(
            **command.model_dump(),
            slot="machine",
            said="",
            choices=tuple(choices),
            unknown=False,
            question=replies.question("", choices, spoken, unknown=False),
        )

    def machine_in(self, text: str, machines: Sequence[str]) -> str | None:
        """Return the machine named in a text; None unless exactly one is named."""
        code = next(iter(self._languages))
        spoken = tokenize(text[:LONGEST_TEXT], self._languages[code].fillers)
        mentions = self._names(code, tuple(machines)).mentions(spoken)
        named = {name for each in mentions if each.fit is Fit.NAME for name in each.names}
        return next(iter(named)) if len(named) == 1 else None

    def help(self, language: str = "en") -> str:
        """Return the help text as Markdown in the given language, falling back to English."""
        return replies.help_text(self._languages.get(language) or self._languages["en"])

    def reply(
        self, intent: str, language: str, machines: Sequence[str], machine: str | None = None
    ) -> str | None:
        """The reply to small talk; None for an intent that needs more than a fixed text.

        `machine` appears in examples, such as the machine mentioned last.
        """
        spoken = self._languages.get(language) or self._languages["en"]
        return replies.small_talk(spoken.wordings[intent], machines, machine)

    def wording_of(self, entry: Entry, language: str) -> Wording:
        """The first intent of an operation or a fact in the given language, or in English."""
        wordings = (self._languages.get(language) or self._languages["en"]).wordings
        actions = ((self.actions[name], each) for name, each in wordings.items())
        return next(each for action, each in actions if action.risk and action.tool == entry.tool)

    def wordings(self, language: str) -> Mapping[str, Wording]:
        """Return each intent's description, examples and templates in the given language."""
        return self._languages[language].wordings

    def _match_in(
        self,
        language: Language,
        text: str,
        machines: tuple[str, ...],
        about: str | None,
        *,
        spelt: bool,
    ) -> Match | Ambiguity | None:
        """Match a text in one language; with `spelt`, correct its typos first."""
        spoken = tokenize(text, language.fillers)
        # Spelling is forgiven, but such a word turns a command round in any language.
        if not self._foreign_negations[language.code].isdisjoint(spoken.text.split()):
            return None
        if spelt:
            typed = spoken.text
            spoken = tokenize(text, language.fillers, language.speller.corrected)
            if spoken.text == typed:
                return None
        if not spoken.words:
            return None
        names = self._names(language.code, machines)
        is_short = names.may_be_all(spoken)
        intents = self._narrowing[language.code].fitting(spoken.text, may_be_name=is_short)
        if intents is None:
            return None
        spoken_of = (about,) if about in machines else machines
        read = partial(self._read, language, intents, spoken)
        mentions = names.mentions(spoken)
        reading = read(mentions)
        if reading is None and (meant := _pronouns(spoken, language, spoken_of)):
            reading = read([*mentions, *meant])
        if reading is None and (written := names.written(spoken)) != mentions:
            reading = read(written)
        return None if reading is None else self._bind(language, reading, names, spoken_of)

    def _match_selection(
        self, language: Language, text: str, machines: tuple[str, ...], groups: Sequence[str]
    ) -> Match | None:
        """Match a text to an operation on several machines."""
        spoken, names = tokenize(text, language.fillers), self._names(language.code, machines)
        intents = self._narrowing[language.code].fitting(spoken.text, may_be_name=False)
        if intents is None or not any(self.actions[name].selects for name in intents.intents):
            return None
        rest, mentions, exclude = _selected(spoken, Site(machines, tuple(groups)))
        negated = self._foreign_negations[language.code].intersection(rest.text.split())
        if negated or not (mentions or exclude):
            return None
        # "Add lab-1 to the classroom" and "restart the PCs in the classroom" name no program.
        taken = {each.text for each in names.mentions(spoken) if each.fit is Fit.NAME}
        reading = self._read(language, intents, rest, mentions, words("nouns", "plurals") | taken)
        if reading is None or not self.actions[reading.intent].selects:
            return None
        match = self._bind(language, reading, names, ())
        if not isinstance(match, Match):
            return None
        return _with(match, exclude=exclude) if exclude else match

    def _heard_in(self, code: str, machines: tuple[str, ...]) -> MachineNames:
        return MachineNames(machines, code, self._languages[code].nouns)

    def _read(
        self,
        language: Language,
        intents: Intents,
        spoken: Utterance,
        mentions: Sequence[Mention],
        taken: frozenset[str] = frozenset(),
    ) -> _Reading | None:
        """The best intent match for a sentence, or None. `taken` are words that name no value."""
        heard = {mention.text: mention for mention in sorted(mentions, key=lambda m: -m.fit)}
        results = self._recognized(language, intents, spoken, heard, taken)
        readings = (self._reading(language, spoken, result) for result in results)
        return min((r for r in readings if r is not None), key=lambda r: r.rank, default=None)

    def _recognized(
        self,
        language: Language,
        intents: Intents,
        spoken: Utterance,
        heard: Mapping[str, Mention],
        taken: frozenset[str],
    ) -> Iterator[RecognizeResult]:
        """All matches. An intent with typed slots is tried alone, with candidates of its own."""
        found = slots.found(spoken, language)
        lists = {name: _listed(name, found.get(name, {})) for name in SLOTS - WILDCARDS}
        lists["machine"] = _listed("machine", heard)
        lists["program"] = _listed("program", _without_machines(found["program"], heard, taken))
        machines = {text for text, each in heard.items() if each.fit is Fit.NAME}
        lists["until"] = _listed(
            "until",
            {k: v for k, v in found["until"].items() if not any(m in k for m in machines)},
        )
        plain, named = {}, taken | {text for text, each in heard.items() if each.names}
        for name, intent in intents.intents.items():
            own = {}
            for key, slot in self.actions[name].typed.items():
                values = slots.typed(slot, spoken, language, named)
                is_word = slot.parameter.kind in {str, list} and key not in _ANY_NAME
                own[key] = _listed(
                    key, _without_machines(values, heard, taken) if is_word else values
                )
            if own:
                alone = replace(intents, intents={name: intent})
                yield from recognize_all(spoken.text, alone, slot_lists=lists | own)
            else:
                plain[name] = intent
        yield from recognize_all(spoken.text, replace(intents, intents=plain), slot_lists=lists)

    def _reading(
        self, language: Language, spoken: Utterance, result: RecognizeResult
    ) -> _Reading | None:
        values = {name: entity.value for name, entity in result.entities.items()}
        action = self.actions[result.intent.name]
        is_wild = "text" in values and "text" not in action.typed
        if is_wild:
            values["text"] = slots.rest(spoken, result.entities["text"].text)
            asks = result.intent.name in {"recall", "forget"}
            if not slots.worth_keeping(result.entities["text"].text, language, is_topic=asks):
                return None
        machine = values.get("machine")
        if action.required - values.keys() or _names_nobody(action, machine):
            return None
        fit = machine.fit if machine is not None else Fit.NAME
        wild = len(result.entities["text"].text) if is_wild else 0
        rank = (int(fit), wild, -result.text_chunks_matched, result.intent.name)
        alone = machine is not None and machine.text == spoken.text
        return _Reading(result.intent.name, values, machine, alone, rank)

    def _bind(
        self,
        language: Language,
        reading: _Reading,
        names: MachineNames,
        spoken_of: tuple[str, ...],
    ) -> Match | Ambiguity | None:
        """Resolve the match's machine; None if an ordinary word resembles no machine name."""
        action = self.actions[reading.intent]
        machine = reading.machine
        if machine is None and "machine" in action.implied:
            machine = Mention("", "", spoken_of, Fit.NAME)
        bound: dict[str, Any] = {"intent": reading.intent, "tool": action.tool}
        bound["language"] = language.code
        if machine is None or (machine.fit is Fit.NAME and len(machine.names) == 1):
            values = {**reading.values, "machine": machine.names[0] if machine else None}
            return Match(arguments=bind_arguments(action, values), **bound)
        unknown = machine.fit in {Fit.NONE, Fit.WORD}
        choices = names.near(machine) if unknown else machine.names
        if not choices and (machine.fit is Fit.WORD or reading.alone):
            return None
        return Ambiguity(
            arguments=bind_arguments(action, {**reading.values, "machine": None}),
            slot=_argument_of(action, "machine"),
            said=machine.said,
            choices=choices,
            unknown=unknown,
            question=replies.question(machine.said, choices, language.replies, unknown=unknown),
            **bound,
        )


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


def _signatures(entries: Sequence[Entry]) -> list[object]:
    return [(each.tool, each.name, each.help, each.parameters) for each in entries]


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


def _with(match: Match, **arguments: str) -> Match:
    return match.model_copy(update={"arguments": match.arguments | arguments})


def _may_be_guessed(found: Match | Ambiguity, code: str, first: str | None) -> bool:
    """Whether a match that was found only after typo correction is acceptable."""
    is_free = "text" not in found.arguments or first in {None, code}
    return is_free and found.intent not in _AS_TYPED


def bind_arguments(action: Action, values: Mapping[str, Any]) -> dict[str, Any]:
    """The tool's arguments; those whose slot has no value are left out."""
    bound: dict[str, Any] = {}
    for argument, value in action.arguments.items():
        slot = slot_of(value)
        given = _filled(value, values) if slot is None else values.get(slot)
        if given is None and slot is not None:
            given = action.defaults.get(slot)
        if given is not None:
            bound[argument] = given
    return bound


def _filled(value: Any, values: Mapping[str, Any]) -> Any:
    """Substitute slot values into the list items of an argument from the data file."""
    if not isinstance(value, list):
        return value
    return [values.get(slot, item) if (slot := slot_of(item)) else item for item in value]


def _pronouns(spoken: Utterance, language: Language, meant: tuple[str, ...]) -> list[Mention]:
    """Find pronouns such as "it" that refer to a machine, unless the sentence is only that word."""
    said = {word.text for word in spoken.words} if len(spoken.words) > 1 else set[str]()
    return [Mention(word, word, meant, Fit.NAME) for word in sorted(said & language.pronouns)]


def _argument_of(action: Action, slot: str) -> str:
    return next(name for name, value in action.arguments.items() if slot_of(value) == slot)


def _names_nobody(action: Action, machine: Mention | None) -> bool:
    """Whether a reply such as "approve" names an unknown machine."""
    return action.tool is None and machine is not None and machine.fit in {Fit.NONE, Fit.WORD}


def _listed(name: str, values: Mapping[str, Any]) -> SlotList:
    return TextSlotList(
        name=name,
        values=[TextSlotValue(TextChunk(text), value) for text, value in values.items()],
    )
