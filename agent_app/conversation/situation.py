"""What a small model is told about a turn, what it may answer, and what becomes of that."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path

from agent_app.approvals.tool import Tool
from agent_app.conversation.briefing import fault_of
from agent_app.conversation.dialogue.choices import CANNOT, call_of, command_of
from agent_app.conversation.dialogue.thread import Choice
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.guesses import CAUSES, NOTE, Guesser, is_question
from agent_app.conversation.household import (
    CONFIRMING,
    DISCARDING,
    KEYWORDS,
    NOTATIONS,
    grammar_of,
    has_number,
    is_fragment,
    is_named,
    names_for,
    quoted,
    read_call,
    written,
)
from agent_app.conversation.prompts import FixedPrompt
from agent_app.conversation.talk import OWN_COMPUTERS, Talk
from agent_app.intents.formats import read_file
from agent_app.intents.meaning.catalogue import NONE, TALK
from agent_app.intents.meaning.interpreter import Verdict
from agent_app.intents.results import Match
from agent_app.intents.tokens import Kind, values
from fleet.base.plain_text import one_line
from fleet.machines.selection import ALL

CHAT = "chat()"
_EXPRESSION = r"[0-9.+*/^() -]+"
_ARITHMETIC = (
    'sum ::= term (" "? [-+*/^] " "? term)*',
    'term ::= "-"? ([0-9]+ ("." [0-9]+)? | "(" sum ")")',
)
_MOST_READINGS, _MOST_FAULTS, _LONGEST_NOTE = 4, 5, 80
_LIKELY, _CLEAR = 0.05, 0.3
_NAME = re.compile(r"[\w@.,+-]{1,24}")
_OF_THE_FLEET = frozenset({"query", "troubleshoot"})
_ALWAYS = frozenset({"manual", "remember"})


class Prompt(FixedPrompt):
    """The fixed prompt, and the notation of the calls."""

    names: dict[str, str]
    attributes: tuple[str, ...]

    def name(self, own: str) -> str:
        return self.names.get(own, own)


@cache
def prompt() -> Prompt:
    read = read_file(Path(__file__).with_name("planner.yaml"), Prompt)
    instruction = read.instruction.format(attributes=", ".join(read.attributes))
    return read.model_copy(update={"instruction": instruction})


@dataclass(frozen=True)
class Situation:
    guess: Guesser
    keyword: str = ""

    @property
    def message(self) -> str:
        """The turn, after notes on its context. Each token takes a CPU about 0.1 s to read."""
        guess = self.guess
        faults = [
            fault_of(each)
            for each in guess.conditions
            if each.machine and self._is_likely("troubleshoot") and {*self._subjects} <= {ALL}
        ]
        others = (text for text, each in self._readings.items() if each.match.intent not in _ALWAYS)
        before = [_written(step) for step in guess.thread.last.steps[-1:]]
        notes = {
            "faults": faults[:_MOST_FAULTS],
            "note": [one_line(each.text, _LONGEST_NOTE) for each in guess.facts[:1]],
            "before": before or ([CHAT] if guess.thread.is_talking else []),
            "maybe": dict.fromkeys(text.partition("(")[0] for text in others),
        }
        if self.keyword in KEYWORDS.values():
            names = (
                name for each in (self._last_keyword, self.keyword) for name in names_for(each)
            )
            usable = (n for n in names if n not in NOTATIONS or NOTATIONS[n].tool in self._tools)
            notes |= {"faults": [], "maybe": dict.fromkeys(usable)}
        lines = (f"[{name}: {', '.join(items)}]" for name, items in notes.items() if items)
        return "\n".join([*lines, guess.turn.text])

    @cached_property
    def calls(self) -> dict[str, Match | Choice | Talk | None]:
        """Each admitted reply, with what it leads to. None leaves it to the owner."""
        turn, best = self.guess.turn, self.guess.meaning.ranking[0]
        is_of_muster = best.intent.name == "manual" and best.score >= _CLEAR
        is_own = self.keyword == OWN_COMPUTERS
        talk = Talk(from_manual=is_of_muster, is_final=True)
        calls: dict[str, Match | Choice | Talk | None] = {
            CHAT: talk if self._may_talk and (is_of_muster or not is_own) else None,
            "cannot()": call_of(turn, CANNOT, None, {}),
        }
        for text, choice in self._readings.items():
            calls[text] = choice if self._is_doubted(choice.match) else choice.match
        calls["note()"] = self._note(calls.get("note()")) if "remember" in self._tools else None
        is_noted = self.guess.facts or (best.topic == TALK and not is_own)
        calls["search_notes()"] = Talk(stands_alone=True, is_final=True) if is_noted else None
        if self.guess.is_question:  # it orders nothing that could be refused
            calls["cannot()"] = calls[CHAT] or calls["cannot()"]
        calls["manual()"] = Talk(from_manual=True, is_final=True)
        looks = dict(self._queries()) | dict(self._diagnoses())
        is_barred = self.guess.is_beyond_us or self.guess.exceeds_one_call
        return calls | (dict.fromkeys(looks) if is_barred else looks)

    @property
    def grammar(self) -> str:
        """A llama.cpp grammar that admits exactly these calls, the household's and arithmetic."""
        household, rules = grammar_of(self._tools, self.guess.turn.text)
        root = [*map(quoted, self.calls), *household, '"math(" sum ")"']
        return "\n".join([f"root ::= {' | '.join(root)}", *rules, *_ARITHMETIC])

    def meant_by(self, reply: str) -> Match | Choice | Talk | None:
        turn = self.guess.turn
        if reply in self.calls:
            return self.calls[reply]
        if found := re.fullmatch(rf"math\(({_EXPRESSION})\)", reply):
            has_operand = has_number(turn.text, turn.language) or self._last_keyword == "NUMBER"
            is_sum = has_operand and re.search(r"\d\W*[-+*/^]", found[1])
            given = {"expression": found[1]}
            return call_of(turn, "calculate", "calculate", given) if is_sum else self.calls[CHAT]
        call = read_call(reply, self._tools, turn.text)
        if call and call[0] in DISCARDING and not (call[1] or self._last_keyword):
            return None  # "cancel the update" must not take the only reminder
        return call and call_of(turn, call[0], call[0], {**call[1]})

    @cached_property
    def _tools(self) -> dict[str, Tool]:
        """The gate's tools, without the household's that nothing in the turn points to."""
        text, subjects = self.guess.turn.text, {self.keyword}
        subjects |= {each for each in {*KEYWORDS.values()} if is_named(each, text)}
        if self.keyword in KEYWORDS.values():  # what stores needs both lanes to agree
            subjects -= {KEYWORDS[tool] for tool in CONFIRMING} - {self.keyword, self._last_keyword}
        subjects |= {self._last_keyword} if is_fragment(text) else set()
        barred = {name for name, keyword in KEYWORDS.items() if keyword not in subjects}
        barred -= set() if self.keyword else {"remember"}  # then the rules read the fact
        barred |= DISCARDING if self._may_refuse else set()
        barred |= set() if self._last_keyword == KEYWORDS["remember"] else {"amend_memory"}
        return {name: tool for name, tool in self.guess.gate.tools.items() if name not in barred}

    @property
    def _may_refuse(self) -> bool:
        """Whether the turn may only ask about a removal, or forbid it: "don't cancel the timer"."""
        guess, negations = self.guess, self.guess.words.catalogue.patterns["negations"]
        is_negated = negations.search(guess.words.masked(guess.tokens))
        return is_question(guess.turn.text) or bool(is_negated)

    @property
    def _last_keyword(self) -> str:
        """The subject of the household action just before, which the turn may continue."""
        steps = self.guess.thread.last.steps
        return KEYWORDS.get(steps[-1].tool or "", "") if steps else ""

    def _note(self, read: Match | Choice | Talk | None) -> Match | Choice | Talk | None:
        """After a hand-over, a fact is stored only if the owner asks: talk is full of facts."""
        turn = self.guess.turn
        if not self.keyword:
            return read
        is_asked = has(NOTE, turn.text) and "?" not in turn.text
        if is_asked and turn.by_operator and not self.guess.gate.redact.holds_secret(turn.text):
            return call_of(turn, "remember", "remember", {"text": turn.text})
        return None

    @property
    def _may_talk(self) -> bool:
        """About the fleet, the model would invent facts, or the cause of a complaint."""
        best = self.guess.meaning.ranking[0]
        is_unnamed = not self._named and (
            self.guess.thread.is_talking or best.intent.name not in _OF_THE_FLEET
        )
        return is_unnamed or best.topic == TALK

    def _is_likely(self, intent: str) -> bool:
        meanings = (self.guess.meaning, *self.guess.fuller)
        first = (each for meaning in meanings for each in meaning.ranking[:_MOST_READINGS])
        return any(each.intent.name == intent and each.score >= _LIKELY for each in first)

    @cached_property
    def _readings(self) -> dict[str, Choice]:
        found: dict[str, Choice] = {}
        for each in () if self.guess.exceeds_one_call else self.guess.choices():
            if each.match.intent not in _OF_THE_FLEET and len(found) < _MOST_READINGS:
                found.setdefault(_written(each.match), each)
        return found

    @cached_property
    def _named(self) -> list[str]:
        return values(self.guess.tokens, Kind.SELECTION, Kind.JOB)

    @cached_property
    def _subjects(self) -> list[str]:
        """The machines and jobs that the turn names, misspells, or takes from the last one."""
        fuller = (token for each in self.guess.fuller for token in each.ranking[0].tokens)
        return self._named or values(fuller, Kind.SELECTION, Kind.JOB)

    def _queries(self) -> Iterator[tuple[str, Match]]:
        turn, site = self.guess.turn, self.guess.site
        best = self.guess.meaning.ranking[0]
        topic = best.intent.name == "query" and best.topic
        for name in self._named or [*self._subjects, ALL]:
            if name in site.jobs:
                status = call_of(turn, "cluster_jobs", "cluster_jobs", {"job": name})
                yield f"overview({name})", status
                yield f"get(status, {name})", status
                continue
            where = {} if name == ALL else {"machine": name}
            is_list = topic and name not in site.machines
            overview = where | ({"attributes": ["status"]} if is_list else {})
            yield f"overview({name})", call_of(turn, "query", "query_fleet", overview)
            for each in prompt().attributes if self._is_likely("query") else ():
                query = where | {"attributes": [each]}
                yield f"get({each}, {name})", call_of(turn, "query", "query_fleet", query)

    def _diagnoses(self) -> Iterator[tuple[str, Match]]:
        """Without a name, the target may be a machine whose condition can cause the symptom."""
        guess = self.guess
        other = {} if guess.meaning.ranking[0].topic in CAUSES else {"failing": ()}
        for symptom, kinds in (CAUSES | other).items():
            suspects = [
                c.machine for c in guess.conditions if c.machine and c.kind.startswith(kinds)
            ]
            for name in self._named or [*self._subjects, *(suspects or [ALL]), *guess.site.jobs]:
                given = {"symptom": symptom} | ({} if name == ALL else {"target": name})
                call = call_of(guess.turn, "troubleshoot", "troubleshoot", given)
                yield f"diagnose({prompt().name(symptom)}, {name})", call

    def _is_doubted(self, call: Match) -> bool:
        """A change must be the rules' first reading, and an order. A look must not answer one."""
        guess = self.guess
        if call.intent == "remember":  # it changes no machine, and the reply shows the note
            return guess.meaning.verdict is not Verdict.UNKNOWN
        intent = guess.words.catalogue.intents.get(call.intent)
        firsts = [each.ranking[0] for each in (guess.meaning, *guess.fuller)]
        if intent and not intent.is_change:
            is_order = all(each.intent.is_change or each.intent.name == NONE for each in firsts)
            return is_order and not (
                "?" in guess.turn.text or has("^<question_words>", guess.turn.text)
            )
        return call.arguments.get("machine") == ALL or not any(
            command_of(guess.turn, each, guess.site) == call and guess.words.is_order(each)
            for each in firsts
            if each.slots["text"].startswith(guess.turn.text)  # no name was corrected
        )


def _written(call: Match) -> str:
    """A call in the model's notation, with its short arguments and the machine last."""
    if call.tool == "calculate":
        return f"math({call.arguments['expression']})"
    if call.tool == "remember":
        return "note()"
    if household := written(call.tool, call.arguments):
        return one_line(household, _LONGEST_NOTE)
    name = str(call.tool) if call.intent == "fix" else call.intent
    given = [call.arguments[key] for key in sorted(call.arguments, key="machine".__eq__)]
    flat = (str(each[0] if isinstance(each, list) and each else each) for each in given)
    return f"{prompt().name(name)}({', '.join(filter(_NAME.fullmatch, flat))})"
