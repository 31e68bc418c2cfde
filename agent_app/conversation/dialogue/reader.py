"""Reads one clause or phrase as steps whose machines may still be placeholders."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

from agent_app.conversation.dialogue.amendments import (
    MARKERS,
    Amender,
    Phrase,
    asked_about,
    phrase_of,
)
from agent_app.conversation.dialogue.references import HERE, THOSE, Reference, rewritings
from agent_app.conversation.dialogue.steps import QUERY, Abilities, Subject, on, selection_of
from agent_app.conversation.dialogue.words import form, has, languages, pattern, without
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.interpreter import Interpreter
from agent_app.intents.results import Match, edited
from agent_app.intents.selections import Site
from agent_app.intents.subjects import takes_text
from agent_app.intents.tokens import QUOTED, Kind, unquoted, values
from agent_app.tools.query.question import parse_question
from agent_app.tools.troubleshooting.question import parse_complaint
from fleet.base.messages import fold

BLANK = "zqc"
"""Stands for a value that the sentence lacks."""
_PRONOUN_KINDS = ("package", "service", "job", "user", "updates")


@dataclass(frozen=True)
class Draft:
    """A clause's steps. `is_guess`: a word was taken for a value."""

    steps: tuple[Match, ...]
    text: str
    reference: Reference | None = None
    is_amendment: bool = False
    is_guess: bool = False


@dataclass(frozen=True)
class Reader:
    """Reads one turn. `named` is what the placeholder stands for if the text has it already."""

    matcher: Matcher
    model: MeaningModel
    words: Interpreter
    abilities: Abilities
    is_change: Callable[[Match], bool]
    site: Site
    language: str
    named: Reference | None = None
    last_subject: tuple[str, str] | None = None

    @property
    def with_placeholders(self) -> Site:
        return replace(self.site, machines=(*self.site.machines, THOSE, HERE))

    async def clause(self, text: str, before: Sequence[Match], *, by_meaning: bool) -> Draft | None:
        """Read one request. "It" may be the package, service or job of the steps `before`."""
        subject = self._subject(before)
        for rewritten, reference in self._readings(text):
            for said, meant in self._with_subject(rewritten, subject, reference):
                step = await self._by_meaning(said) if by_meaning else self.exactly(said)
                if step and _has_used(step, said, meant) and self._takes(step, reference):
                    draft = Draft((step,), text, reference)
                    is_open = subject and subject.kind in {"service", "job"} and not meant
                    if is_open and not by_meaning and self.is_change(step):
                        # The classifier may still read "it" as the service or job.
                        is_it = has("<things>", text) and not has("<machine_verbs>", text)
                        return (is_it and await self.clause(text, before, by_meaning=True)) or draft
                    return draft
        return None

    def _takes(self, step: Match, reference: Reference | None) -> bool:
        """Whether a condition is about machines; in "abort whatever is running" it is not."""
        if reference is None or reference.kind not in {"condition", "needing", "unclear"}:
            return True
        return self.abilities.selects(step) or has("<nouns>|<plurals>", reference.said)

    def amendment(
        self, text: str, steps: Sequence[Match], *, is_clause: bool = False, extends: bool = False
    ) -> Draft | None:
        """Read a phrase without a verb as a change to `steps`, or as a question about them."""
        if not steps or (has("<particles>$", text) and not has("<leaving>", text)):
            return None  # "… and lab-2 on" is another verb
        readings = [*self._readings(text)]
        # "How much memory does it have" is about one machine, but "make it lab-2" is not.
        for said, reference in sorted(readings, key=lambda each: each[1] is None):
            phrase = phrase_of(said, lambda part: self.words.tokens(part, self.with_placeholders))
            if phrase is None or (is_clause and reference and reference.tool and not phrase.words):
                continue
            is_it = reference and reference.kind == "one" and has("<things>", reference.said)
            if question := self._question(steps[-1], phrase, is_clause=is_clause):
                return Draft((question,), text, reference, is_amendment=True)
            unknown = [token.value for token in phrase.words if token.kind is Kind.WORD]
            is_guess = any(map(str.isalpha, unknown)) and not has("<naming>", text)
            is_placed = has("<prepositions> .+", text)
            # Unknown words side by side are a remark, and no list: "the kids prefer krita".
            is_remark = any(
                has(f"{re.escape(first)} {re.escape(second)}", text)
                for first, second in pairwise(phrase.names)
            )
            if (
                is_it
                or (is_remark and unknown)
                or any(self._is_no_value(word, steps) for word in unknown)
                or (is_guess and is_clause and not is_placed)
            ):
                continue
            amended = Amender(self.abilities, extends).amended(steps, phrase)
            if amended is not None and (amended != [*steps] or not is_clause):
                is_guess &= not is_clause
                return Draft(tuple(amended), text, reference, is_amendment=True, is_guess=is_guess)
        return None

    def _is_no_value(self, word: str, steps: Sequence[Match]) -> bool:
        """Whether a word is ordinary. A user or a group may have one as its name, but no verb."""
        kinds = {each.kind for step in steps for each in self.abilities.subjects(step)}
        if not kinds & {"user", "group", "name"}:
            return self.words.knows(word) or has("<naming>", word)
        cues = [each.cue for each in self.words.catalogue.intents.values() if each.cue]
        cues.append(pattern("<naming>"))
        return self._is_ordinary(word) or any(c.fullmatch(word) for c in cues)

    def _question(self, last: Match, phrase: Phrase, *, is_clause: bool) -> Match | None:
        """Read "and memory?" or "and the logs?" as a question about the same machines."""
        has_topic = phrase.when or any(token.kind is Kind.WORD for token in phrase.words)
        if not has_topic or phrase.rejected or (is_clause and self.is_change(last)):
            return None
        if has("<plurals>|<fleetwide>|<question_words> .*<logins>", phrase.text):
            return None
        if query := asked_about(last, phrase):
            return query
        selection = phrase.selection or selection_of(last)
        topic = without("<imperatives>|<asking>|<glue>", phrase.text)
        for code in languages(self.language) if selection and topic and not phrase.when else ():
            step = self.exactly(form("show", code, topic, HERE))
            if step and step.tool != QUERY and HERE in selection_of(step):
                if step.tool == "read_journal" and not step.arguments.keys() - {"machine"}:
                    step = edited(step, unit=last.arguments.get("service"))
                return None if self.is_change(step) else on(step, selection)
        return None

    def exactly(self, text: str) -> Match | None:
        """The step of a template or of the query parser; both account for every word."""
        site = self.with_placeholders
        given = {"machines": site.machines, "first": self.language, "groups": site.groups}
        found = self.matcher.match(text, about=HERE, **given)
        if not isinstance(found, Match):
            later = self.matcher.put_off(text, about=HERE, **given)
            found = later if later and "when" in later.arguments else None
        if found and found.tool and not takes_text(found.tool) and found.intent != "named":
            jobs = [each.value for each in self.abilities.subjects(found) if each.kind == "job"]
            is_word = self.words.knows(found.arguments.get("service", ""), "troubleshoot")
            if not is_word and all(job in site.jobs or job == BLANK for job in jobs):
                return found.model_copy(update={"language": self.language})
        query = parse_question(text, site.machines, site.groups)
        return None if query is None else self._step("query", QUERY, query)

    async def _by_meaning(self, text: str) -> Match | None:
        meaning = await self.model.interpret(text, self.with_placeholders, HERE)
        if meaning is None or not (best := meaning.sure) or meaning.ignored:
            return None
        name, tool = best.intent.name, best.intent.action.tool
        if name == "troubleshoot" and has("<why>", text) and not best.unknown[1:]:
            return self._step(name, tool, parse_complaint(text, self.with_placeholders.machines))
        if best.missing - {"machine"} or tool in {None, QUERY, "troubleshoot"} or takes_text(tool):
            return None
        return self._step(name, tool, best.arguments | dict.fromkeys(best.missing, HERE))

    def value(self, text: str, steps: Sequence[Match], key: str) -> Draft | None:
        """Read the answer to a question for the argument `key`."""
        quoted = QUOTED.fullmatch(text.strip())
        said = [quoted[0][1:-1]] if quoted else without(f"{MARKERS}|<glue>|,", text).split()
        if not quoted and any(map(self._is_ordinary, said)):
            return None
        numbers = values(self.words.tokens(text, self.site), Kind.NUMBER)
        completed = []
        for step in steps:
            if step.arguments.get(key) in (BLANK, [BLANK]):
                value = self.abilities.value(step, key, said) or self.abilities.value(
                    step, key, numbers
                )
                if value is None:
                    return None
                step = edited(step, **{key: value})  # noqa: PLW2901
            completed.append(step)
        return Draft(tuple(completed), "")

    def _is_ordinary(self, word: str) -> bool:
        tokens = self.words.tokens(word, self.site)
        is_word = any(t.kind is Kind.WORD and self.words.knows(t.value) for t in tokens)
        return is_word and fold(word) in self.matcher.language(self.language).common_words

    def incomplete(self, text: str) -> Draft | None:
        """Read a change that lacks its value or machine: "add a user on lab-1"."""
        wholes = list(_completed(text, self.language))
        if has("<blanks>|<daemons>", text):
            wholes.append(text)
        if has("^<wanting>", text) and (noun := without("^<wanting>|<padding>", text)).isalpha():
            wholes.append(f"{noun.removesuffix('s')} {HERE}")  # "time for some updates"
        for rewritten, reference in (each for whole in wholes for each in self._readings(whole)):
            for said in self._placed(rewritten, "on", "of"):
                step = self.exactly(said)
                if step and self.is_change(step) and _has_used(step, said, None):
                    return Draft((step,), text, reference)
        return None

    def _placed(self, text: str, *forms: str) -> Iterator[str]:
        """The clause as it is, then with an implied machine beside its last or first word."""
        yield text
        words = text.rstrip(" .!?").split()
        for at in (
            sorted({len(words), len(words) - 1, 1, 0}, reverse=True) if THOSE not in text else ()
        ):
            for name in forms:
                yield " ".join([*words[:at], form(name, self.language, HERE), *words[at:]])

    def _readings(self, text: str) -> Iterator[tuple[str, Reference | None]]:
        if THOSE in text:
            yield text, self.named
            return
        pronouns = []
        for said, reference in rewritings(text, self.site, self.language):
            if not self._names_a_program(reference):
                continue
            if reference.kind == "one":
                pronouns.append((said, reference))
            elif reference.kind != "several" or not pattern("<plural_things>").fullmatch(
                reference.said
            ):
                yield said, reference
            else:
                pronouns.insert(0, (said, reference))
        yield text, None
        yield from pronouns

    def _names_a_program(self, reference: Reference) -> bool:
        """Whether a condition's word may be looked for; "that are not important" has no package."""
        name = reference.arguments.get("package") or reference.arguments.get("service")
        tokens = self.words.tokens(name or "", self.site)
        unknown = [token.value for token in tokens if token.kind is not Kind.SOFTWARE]
        is_stated = has("<installed>|<running>", reference.said)
        return not unknown or (is_stated and not any(map(self.words.knows, unknown)))

    def _subject(self, before: Sequence[Match]) -> Subject | None:
        kind, name = self.last_subject or ("", "")
        for step in reversed(before):
            conditions = [each["attribute"] for each in step.arguments.get("where", ())]
            if step.tool == "list_updates" or "updates" in (
                *step.arguments.get("attributes", ()),
                *conditions,
            ):
                return Subject("updates", "", "updates,")
            subjects = self.abilities.subjects(step)
            if found := next((each for each in subjects if each.kind in _PRONOUN_KINDS), None):
                return found
        return (
            Subject(kind, "", name) if name and before and not self.is_change(before[-1]) else None
        )

    def _with_subject(
        self, text: str, subject: Subject | None, reference: Reference | None
    ) -> Iterator[tuple[str, Subject | None]]:
        """The clause with its pronoun replaced by the subject, then as it is."""
        is_other = has("<machine_verbs>", text) and not (subject and subject.kind == "job")
        is_other = is_other or (reference and reference.kind == "one")
        for code in languages(self.language) if subject and not is_other else ():
            assert subject is not None  # noqa: S101 - the loop is empty otherwise
            pronouns = "<plural_things>" if "," in subject.value else "<things>"
            pronouns += "|<personal>" if subject.kind in {"service", "job", "user"} else ""
            pronouns += "|<plural_things>" if subject.kind == "user" else ""
            if hit := pattern(pronouns, code).search(unquoted(text)):
                names = f" {form('and', code)} ".join(filter(None, subject.value.split(",")))
                name, here = form(subject.kind, code, names), form("on", code, HERE)
                head, tail = text[: hit.start()], text[hit.end() :].strip()
                if subject.kind != "job":  # to bring a job back is not to deploy it
                    tail = without("<again>", tail)
                yield f"{head}{name} {tail}", subject
                yield f"{head}{name} {here} {tail}", subject
                yield f"{head}{name} {tail} {here}", subject
        yield text, None

    def _step(self, intent: str, tool: str | None, arguments: dict[str, Any]) -> Match:
        return Match(intent=intent, tool=tool, arguments=arguments, language=self.language)


def _completed(text: str, language: str) -> Iterator[str]:
    """The clause with a placeholder wherever it may lack a value."""
    if hit := pattern("<somethings>").search(unquoted(text)):
        yield text[: hit.start()] + BLANK + text[hit.end() :]
    for hit in pattern("<blanks>").finditer(unquoted(text)):
        head, tail = text[: hit.end()], text[hit.end() :].rstrip(" .!?")
        yield f"{head} {BLANK}{tail}"
        yield f"{without('<indefinite>', head)} {BLANK}{tail}"
        yield f"{head}{tail} {form('to', language, BLANK)}"


def _has_used(step: Match, said: str, subject: Subject | None) -> bool:
    """Whether the step holds the placeholder and the subject that were put into the clause."""
    places = [*selection_of(step), *str(step.arguments.get("exclude", "")).split(",")]
    others = [
        str(v) for k, v in step.arguments.items() if k not in {"machine", "target", "exclude"}
    ]
    if (THOSE in said and THOSE not in places) or any(THOSE in v or HERE in v for v in others):
        return False
    if subject is None:
        return True
    if subject.kind == "updates":
        return step.tool == "update_machine"
    if subject.kind == "service" and not subject.key and step.tool == "stop_service":
        return False  # "lab-2 is broken, turn it off"
    others = [step.arguments.get("user")] if subject.kind == "user" else others
    is_daemon = subject.kind != "package" or has("<daemons>", subject.value)
    return subject.value in others and (is_daemon or step.tool != "restart_service")
