"""What a small model is told about a turn, what it may name, and what becomes of its call. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from functools import cached_property

from agent_app.conversation.choices import call_of, command_of, label_of
from agent_app.conversation.grammar import WORD, Call, Grammar, Values
from agent_app.conversation.thread import Choice, Thread
from agent_app.conversation.turns import Turn
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.interpreter import Interpretation, Interpreter, Verdict
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.intents.results import Match
from agent_app.tools.troubleshooting.question import parse_complaint
from fleet.conditions.model import Condition
from fleet.selection import ALL

_UNKNOWN = "?"
_MOST_FAULTS = 5
_TYPO = 0.85
_UNIT = re.compile(r"([\w@-]{1,24})\.service")


@dataclass(frozen=True)
class Situation:
    turn: Turn
    meaning: Interpretation | None
    thread: Thread
    site: Site
    conditions: Sequence[Condition]
    words: Interpreter

    def _said(self, *kinds: Kind) -> list[str]:
        return values(self.words.tokens(self.turn.text, self.site), *kinds)

    @cached_property
    def _before(self) -> Match | None:
        return next((step for last in self.thread.exchanges[-1:] for step in last.steps[-1:]), None)

    @cached_property
    def _faults(self) -> list[tuple[str, str]]:
        """Each open condition's machine, with its unit or kind; none if the turn has a target."""
        found = (
            (each.machine, unit[1] if (unit := _UNIT.fullmatch(each.subject)) else each.kind)
            for each in self.conditions
            if each.machine and each.severity != "request"
        )
        return [] if self._said(Kind.SELECTION, Kind.JOB) else [*found][:_MOST_FAULTS]

    @property
    def is_general(self) -> bool:
        """Whether the turn names nothing of the fleet, about which the model would invent facts."""
        return not self._said(Kind.SELECTION, Kind.JOB)

    @cached_property
    def names(self) -> Values:
        """The real names that the sentence or its context refers to, and the sentence's words."""
        site, words = self.site, self._said(Kind.WORD, Kind.SOFTWARE, Kind.MODEL, Kind.PATH)
        earlier = [*map(str, self._before.arguments.values())] if self._before else []
        real = (*site.machines, *site.groups)
        named = self._said(Kind.SELECTION) or [
            name for word in words for name in get_close_matches(word, real, 1, _TYPO)
        ]
        implied = [*filter(None, [self.thread.machine]), ALL]
        jobs = self._said(Kind.JOB) or [job for job in site.jobs if job in earlier]
        suspects = [*implied, *site.jobs, *(machine for machine, _ in self._faults)]
        return {
            "machine": named or [*implied, _UNKNOWN],
            "job": jobs or site.jobs,
            "target": [*named, *self._said(Kind.JOB)] or suspects,
            WORD: [
                *words,
                *(each for each in earlier if each in self.words.catalogue.software),
                "?",
            ],
        }

    def message(self, grammar: Grammar) -> str:
        notes = []
        if self._faults:
            notes.append(f"[faults: {', '.join(map(' '.join, self._faults))}]")
        if (step := self._before) is not None:
            name = grammar.functions.get(step.intent, (step.intent,))[0]
            known = {each for some in self.names.values() for each in some}
            given = [each for each in map(str, step.arguments.values()) if each in known]
            notes.append(f"[before: {name}({', '.join(given)})]")
        return "\n".join([*notes, self.turn.text])

    def judge(self, call: Call) -> Match | Choice | None:
        """A look runs. A change is proposed only if the rules read the sentence the same way."""
        turn, intent = self.turn, call.intent
        given = {key: value for key, value in call.arguments.items() if value != _UNKNOWN}
        where = {"machine": given.get("machine", ALL)}
        if intent == "troubleshoot":
            found = parse_complaint(turn.text, self.site.machines)
            found = {key: found[key] for key in found.keys() & {"symptom"}}
            return call_of(turn, intent, intent, found | (given if given["target"] != ALL else {}))
        own = {
            "overview": ("query_fleet", {}),
            "query": ("query_fleet", where | {"attributes": [given.get("attribute")]}),
            "accounts": ("list_accounts", where),
            "recall": ("recall", {"text": turn.text}),
            "cannot": (None, {}),
        }
        if intent in own:
            return call_of(turn, intent, *own[intent])
        if intent == "remember":
            return None
        read = self.words.bind(intent, turn.text, self.site)
        if "job" in given:
            given[min(read.intent.action.slots & {"name", "program"})] = given.pop("job")
        default = {} if read.intent.is_change or "machine" not in read.missing else where
        meant = replace(read, slots={**default, **given, **read.slots})
        if meant.missing:
            return None
        match = command_of(turn, meant, self.site)
        if meant.intent.is_change and self._is_doubted(meant):
            return Choice(label_of(meant, match), match)
        return match

    def _is_doubted(self, change: Binding) -> bool:
        meaning = self.meaning
        if meaning is None or meaning.verdict is not Verdict.UNSURE:
            return True
        first = meaning.ranking[0]
        is_same = (first.intent, first.arguments) == (change.intent, change.arguments)
        return not (is_same and self.words.is_order(first))
