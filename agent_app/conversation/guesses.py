"""Ranks what an unclear turn may mean, and the open conditions that it may be about. Pure."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from functools import cached_property

from agent_app.approvals.gate import Gate
from agent_app.approvals.rights import may_call
from agent_app.conversation.dialogue.choices import call_of, command_of, label_of, subjects_of
from agent_app.conversation.dialogue.clauses import MOST_CLAUSES, Clauses
from agent_app.conversation.dialogue.steps import joined, terms
from agent_app.conversation.dialogue.thread import Choice, Thread
from agent_app.conversation.dialogue.words import form, has, without
from agent_app.conversation.household import is_household
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.catalogue import NONE
from agent_app.intents.meaning.interpreter import Interpretation, Interpreter, Verdict
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Match, edited
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Kind, Tokens, values
from agent_app.records import Recalled
from agent_app.tools.query.question import read_question
from fleet.base.messages import translate
from fleet.health.conditions import Condition
from fleet.machines.selection import ALL

# On the classifier's scale, chosen on the development sets.
_LEAST, _PRIOR, _OTHER, _NEXT_STEP = 0.03, 0.1, 0.25, 0.3
_SHARE_OF_BEST, _SHARE_OF_OTHER = 0.1, 0.3
_IN_CONTEXT, ALIKE = 0.8, 0.8
NOTE = r"<noting>|<reminders>|\w+(?=: \w)|<particles> <things> <declaratives>"
# The kinds of condition that can cause each symptom.
CAUSES = {
    "slow": ("memory_full", "over_limit", "network_errors", "disk_failing"),
    "disk": ("disk_full", "disk_filling", "inodes_full", "filesystem_", "volume_unmounted"),
    "heat": ("overheating", "disk_hot"),
    "unit": ("unit_failed", "job_"),
    "down": ("offline", "ssh_login_failing", "job_", "no_leader"),
    "updates": ("dpkg_interrupted", "updates_unknown", "disk_full"),
}


def is_question(text: str) -> bool:
    """Whether a text asks something. "Could you restart it?" does not."""
    is_asking = text.rstrip().endswith("?") or has("^<question_words>", text)
    return is_asking and not has("<requests>", text)


@dataclass(frozen=True)
class Guesser:
    turn: Turn
    tokens: Tokens
    meaning: Interpretation
    thread: Thread
    site: Site
    words: Interpreter
    gate: Gate
    conditions: Sequence[Condition]
    facts: Sequence[Recalled] = ()
    vetoed: Match | None = None
    fuller: Sequence[Interpretation] = ()
    """The readings of `completions`."""
    is_at_home: bool = False
    """The turn is about the household, so a reading for the fleet must know its every word."""

    def completions(self) -> list[str]:
        """The turn's orders, or the turn with its names corrected or the last subject added."""
        said = self.turn.text[:LONGEST_TEXT]
        if (text := re.sub(r"[\w-]{4,}", self._name_like, said)).lower() != said.lower():
            return [text]
        clauses = Clauses.of(said, self.site)
        parts = [clauses.part(at, at + 1) for at in range(min(len(clauses), MOST_CLAUSES))]
        orders = [p for p in parts if self.words.has_verb(self.words.tokens(p, self.site))]
        if parts[1:] and orders and (self._is_named or orders[1:]):
            return orders
        new = [t.raw for t in self.tokens[:2] if t.raw in self._reading("query").unknown]
        if self._is_named and new and not self.words.knows(new[0].lower()):  # perhaps a user
            return [said.replace(new[0], form("user", self.turn.language, new[0]), 1)]
        given = self.thread.last.steps[-1].arguments if self.thread.last.steps else {}
        known = {*self.site.jobs, *self.words.catalogue.software}
        named = [*map(str, given.values()), *phrase(self.thread.last.text)]
        things = [each for each in named if each in known][:1]
        things = [] if values(self.tokens, Kind.JOB, Kind.SOFTWARE) else things
        machines = ", ".join(self.thread.last.found or ()) or self.thread.machine
        machines = machines or ("all machines" if has("<quantifiers>", said) else "")
        place = [machines] if machines and not self._is_named else []
        return [*dict.fromkeys(" ".join([said, *e]) for e in (things + place, place) if e)]

    def choices(self) -> list[Choice]:
        """The readings of the turn and of its completions, likeliest first."""
        if self.meaning.verdict is Verdict.SEVERAL:
            firsts = (self._weighed(each.ranking[0]) for each in self.fuller)
            return [choice for score, choice in firsts if score]
        scored = [*map(self._weighed, self.meaning.ranking)]
        query = self._reading("query")
        scored.append(self._weighed(replace(query, topics=query.topics[1:], score=query.score / 2)))
        for reading in (each for meaning in self.fuller for each in meaning.ranking):
            if reading.intent.action.slots - {"text"} or reading.topics[1:]:
                score, choice = self._weighed(reading)
                scored.append((score * _IN_CONTEXT, replace(choice, example=None)))
        scored += self._others() if self.turn.by_operator else ()
        best = self.meaning.ranking[0]
        share = _SHARE_OF_OTHER if best.intent.name == NONE else _SHARE_OF_BEST
        least = max(_LEAST, share * min(best.score, 1))
        scored.sort(key=lambda pair: -pair[0])
        return [choice for score, choice in scored if score >= least]

    def titled(self, calls: Sequence[Match]) -> Iterator[Choice]:
        for call in calls:
            if tool := self.gate.tools.get(call.tool or ""):
                yield Choice(tool.title(call.arguments, self.turn.language), call)

    @cached_property
    def fitting(self) -> list[Condition]:
        """The conditions of what the turn names, or else those that can cause its symptom."""
        said = {name for token in self.tokens for name in terms(token.value)}
        said |= {f"{name}.service" for name in said}
        named = [each for each in self.conditions if said & {each.machine, each.subject}]
        if named or said & {*self.site.machines, *self.site.jobs}:
            return named
        complaint = self._reading("troubleshoot")
        is_likely = complaint.score >= max(_PRIOR, self.meaning.ranking[0].score / 3)
        kinds = CAUSES.get(complaint.topic, "") if is_likely else ()
        return [each for each in self.conditions if each.kind.startswith(kinds)]

    @property
    def is_recalled(self) -> bool:
        """Whether a question names no attribute, but a rare word of a memory, or only its words."""
        query, known = self._reading("query"), {*phrase(" ".join(f.text for f in self.facts))}
        text, best = self.turn.text, self.meaning.ranking[0]
        attributes = subjects_of(read_question(text, ()).arguments or {})
        is_told = best.intent.name in {NONE, "query", "recall"}
        is_told &= not known.isdisjoint(phrase(" ".join(query.unknown)))
        is_told |= set() < {*phrase(without("<question_words>|<glue>", text))} <= known
        return has("^<question_words>", text) and not attributes and is_told

    @property
    def is_question(self) -> bool:
        return self.turn.text.rstrip().endswith("?") and is_question(self.turn.text)

    @property
    def exceeds_one_call(self) -> bool:
        """Whether no single call on the fleet can stand for the turn."""
        return self.meaning.verdict in {Verdict.SEVERAL, Verdict.PARTIAL, Verdict.NO_REQUEST}

    @property
    def is_beyond_us(self) -> bool:
        """Whether an order is most like those that no tool serves, with or without its context."""
        firsts = [each.ranking[0] for each in (self.meaning, *self.fuller)]
        is_other = all(each.intent.name == NONE and each.score >= _OTHER for each in firsts)
        is_said = has(f"^<declaratives>|(?:^|(?<=, ))<question_words>|{NOTE}", self.turn.text)
        is_order = self.is_imperative or not (is_said or values(self.tokens[:1], Kind.SELECTION))
        is_order = is_order and not self.is_question
        is_reply = self.thread.last.next_steps and not self._is_named
        return is_other and is_order and not (self.facts or is_reply or self.vetoed)

    def _reading(self, intent: str) -> Binding:
        return next(each for each in self.meaning.ranking if each.intent.name == intent)

    @property
    def _is_named(self) -> bool:
        return bool(values(self.tokens, Kind.SELECTION, Kind.JOB))

    @cached_property
    def _is_statement(self) -> bool:
        text = self.turn.text
        is_asking = "?" in text or has("^<question_words>|^<imperatives>|<requests>", text)
        return not (is_asking or self.is_imperative)

    @property
    def is_imperative(self) -> bool:
        return self.words.is_command(self.tokens) or self.words.is_imperative(self.tokens)

    def _name_like(self, word: re.Match[str]) -> str:
        said, site = word[0].lower(), self.site
        names = [*site.machines, *site.groups, *site.jobs, *self.words.catalogue.software]
        near = [] if self.words.knows(said) else get_close_matches(said, names, 1, ALIKE)
        return [*near, *filter(said.startswith, site.jobs), word[0]][0]

    def _others(self) -> Iterator[tuple[float, Choice]]:
        """The last result's next steps or the conditions' fixes, and remembering a statement."""
        turn = self.turn
        is_order = not (self._is_statement or self.words.has_reservation(self.tokens))
        fixes = [c.fix for c in self.fitting if c.fix and is_order]
        steps = self.thread.last.next_steps or [
            call_of(turn, "fix", f.tool, f.arguments) for f in fixes
        ]
        for choice in self.titled(steps):
            yield (
                _NEXT_STEP if self.thread.last.next_steps and not self._is_named else _PRIOR,
                choice,
            )
        is_note = self._is_statement or has(NOTE, turn.text)
        if is_note and self.tokens[3:]:
            label = translate("doubt-choice", turn.language, intent="remember")
            other = self._reading(NONE).score
            score = _PRIOR + max(other, _PRIOR if self.meaning.verdict is Verdict.UNKNOWN else 0)
            yield score, Choice(label, call_of(turn, "remember", "remember", {"text": turn.text}))

    def _weighed(self, reading: Binding) -> tuple[float, Choice]:
        intent, slots, score = reading.intent, dict(reading.slots), reading.score
        is_for_all = intent.is_change and slots.get("machine") == ALL
        if is_for_all and self.words.dropped(reading):
            del slots["machine"]  # to be asked for
        elif "machine" in reading.missing and not intent.is_change and intent.action.selects:
            slots["machine"], score = self.thread.machine or ALL, 2 * score
        elif intent.name == "forget":
            slots["text"], score = (self.facts[0].text, 2 * score) if self.facts else ("", 0)
        reading = replace(reading, slots=slots)
        call = command_of(self.turn, reading, self.site)
        if intent.name == "troubleshoot":
            if self._is_named and self._is_statement:
                score += _PRIOR
            if reading.topic and "target" not in call.arguments:
                call = edited(call, target=joined([c.machine for c in self.fitting if c.machine]))
        is_allowed = self.turn.by_operator or not (intent.is_change or intent.name == "recall")
        is_allowed &= self.turn.sees_fleet or not call.tool or may_call(self.turn.role, call.tool)
        is_complaint = intent.name == "troubleshoot" and self._is_statement
        is_far = self.is_at_home and reading.unknown and not is_complaint
        is_allowed &= is_household(call.tool) or not is_far
        is_allowed &= not has("<vague>", str(slots.get("package", slots.get("service"))))
        is_allowed &= slots.get("name") not in self.site.machines
        if intent.name == NONE or not (is_allowed and self.words.may_offer(reading)):
            score = 0
        # An unknown word may narrow "all", so that is asked again next time.
        is_broad = intent.name == "query" or slots.get("machine") == ALL
        is_lesson = self.meaning.verdict is Verdict.UNSURE and not (is_broad and reading.unknown)
        is_lesson &= not self.gate.redact.holds_secret(self.turn.text)
        example = (self.words.masked(reading.tokens), intent.name) if is_lesson else None
        return score, Choice(label_of(reading, call), call, example)
