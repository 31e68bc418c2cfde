"""Lets a small language model choose a sentence's plan, or answer a general question.

Every request starts with the same messages, so the server reads only the last one. A JSON schema
admits only the plans that the rules allow, so the model cannot invent a step, machine or value.
"""

import asyncio
import json
import logging
import re
from collections.abc import Mapping, Sequence
from typing import Any

from agent_app.conversation.choices import label_of
from agent_app.conversation.turns import Turn
from agent_app.intents.meaning.binding import Binding
from agent_app.llm.experts import Expert
from agent_app.memory.facts import Memory
from agent_app.plain_text import one_line
from agent_app.routing.router import Router
from fleet.errors import MusterError
from fleet.messages import translate, word_pattern

log = logging.getLogger(__name__)

NOTHING = "nothing"
_INSTRUCTION = """\
The user owns some Linux computers. Reply in JSON.
If the message has options, copy the option that does what the user wants, or "nothing".
Otherwise answer the question in one or two short sentences."""
# A sentence, its options, and the index of the right one; one past the end means "nothing".
_EXAMPLES = (
    (
        "what is chewing up the cpu on pc-7",
        ["Restart pc-7", "Show the busiest processes on pc-7"],
        1,
    ),
    ("we could do with gimp on attic", ["Install gimp on attic", "Remove gimp from attic"], 0),
    ("polish the case of pc-2", ["Update pc-2", "Show the system log of pc-2"], 2),
    (
        "pc-4 keeps freezing",
        ["Look it up in the machines' data", "Find the cause of the problem"],
        1,
    ),
)
_GENERAL_EXAMPLE = ("How many legs does a spider have?", "A spider has eight legs.")
# A sentence with its options, in characters: at most about 100 tokens.
_LONGEST_MESSAGE = 300
_MOST_OPTIONS = 4
_LONGEST_ANSWER = 400
_MOST_NOTES, _LONGEST_NOTE = 2, 120
# The classifier's choices are ready, so waiting for the model any longer would not pay.
_PLAN_SECONDS = 60.0
_QUESTION = re.compile(rf"\W*{word_pattern('planner-question-words')}\b\S* \S+ \S", re.IGNORECASE)
_OWN = re.compile(rf"\b{word_pattern('planner-own-words')}\b", re.IGNORECASE)
_CONTEXT = re.compile(rf"\b{word_pattern('planner-context-words')}\b", re.IGNORECASE)


def _message(text: str, options: Sequence[str]) -> str:
    return "\n".join([text, "Options:", *options])


def _prefix() -> list[dict[str, str]]:
    question, answer = _GENERAL_EXAMPLE
    pairs = [(question, {"answer": answer})]
    pairs += [
        (_message(text, some), {"plan": [*some, NOTHING][at]}) for text, some, at in _EXAMPLES
    ]
    messages = [{"role": "system", "content": _INSTRUCTION}]
    for said, reply in pairs:
        messages.append({"role": "user", "content": said})
        messages.append({"role": "assistant", "content": json.dumps(reply)})
    return messages


def _request(message: str, key: str, value: Mapping[str, Any]) -> dict[str, Any]:
    schema = {"properties": {key: value}, "required": [key], "additionalProperties": False}
    form = {"name": key, "strict": True, "schema": {"type": "object", **schema}}
    return {
        "messages": [*_prefix(), {"role": "user", "content": message}],
        "response_format": {"type": "json_schema", "json_schema": form},
        "temperature": 0,
        "max_tokens": _LONGEST_ANSWER // 2,
    }


def options_of(text: str, readings: Sequence[Binding]) -> dict[str, Binding]:
    """Name the first few readings in English, the model's best language. Pure.

    They are sorted by name, because small models tend to choose the first option.
    """
    options: dict[str, Binding] = {}
    for reading in readings[:_MOST_OPTIONS]:
        name = label_of(reading, "en")
        if len(_message(text, [*options, name])) <= _LONGEST_MESSAGE:
            options.setdefault(name, reading)
    return dict(sorted(options.items()))


def plan_request(text: str, options: Sequence[str]) -> dict[str, Any]:
    """The request for one of the options, or "nothing". Pure."""
    choice = {"type": "string", "enum": [*options, NOTHING]}
    return _request(_message(text, options), "plan", choice)


def answer_request(text: str, notes: Sequence[str] = ()) -> dict[str, Any]:
    """The request for the answer to a general question; `notes` are the user's. Pure."""
    message = "\n".join([*(f"I told you: {note}" for note in notes), text])
    return _request(message, "answer", {"type": "string", "maxLength": _LONGEST_ANSWER})


class Planner:
    """Asks the small models among the router's experts. A model's failure counts as no answer."""

    def __init__(self, router: Router, memory: Memory) -> None:
        self._router = router
        self._memory = memory

    @property
    def is_in_charge(self) -> bool:
        """Whether a small model is usable, and none that calls tools freely."""
        usable = self._usable()
        return any(each.plans for each in usable) and not any(each.calls_tools for each in usable)

    async def choose(self, turn: Turn, readings: Sequence[Binding]) -> Binding | None:
        """Return the reading that the model chooses, if any.

        Where a change is at stake, the model must agree with the classifier's first reading.
        """
        if not (options := options_of(turn.text, readings)):
            return None
        able = [expert for expert in self._usable() if expert.plans]
        request = plan_request(turn.text, list(options))
        name, routed = await self._ask(turn, request, able, _PLAN_SECONDS)
        chosen, first = options.get(name), readings[0]
        if chosen is None or chosen.intent.name == "query":
            return None  # the query parser has already failed at this sentence
        if chosen is not first and (chosen.intent.is_change or first.intent.is_change):
            return None
        turn.meta |= routed
        return chosen

    async def answer(self, turn: Turn) -> str | None:
        """Return a model's answer to an off-topic question, marked as the model's."""
        able = [expert for expert in self._usable() if expert.answers_questions]
        if not (able and _QUESTION.match(turn.text)):
            return None
        notes = await self._notes(turn)
        if _CONTEXT.search(turn.text) or (_OWN.search(turn.text) and not notes):
            return None  # the model cannot know, and would make something up
        text, routed = await self._ask(turn, answer_request(turn.text, notes), able, None)
        if not text:
            return None
        turn.meta |= routed
        expert = next(each for each in able if each.name == turn.meta["expert"])
        model = expert.model or expert.name
        return translate("planner-answer", turn.language, model=model, text=text)

    async def _notes(self, turn: Turn) -> list[str]:
        if not (turn.by_operator and _OWN.search(turn.text)):
            return []
        found = await self._memory.recall(turn.text, limit=_MOST_NOTES, kinds=["fact"])
        turn.meta["recalled"] = [memory.model_dump(mode="json") for memory in found]
        return [one_line(memory.text, _LONGEST_NOTE) for memory in found]

    def _usable(self) -> list[Expert]:
        return [status.expert for status in self._router.experts() if status.usable]

    async def _ask(
        self, turn: Turn, request: dict[str, Any], able: Sequence[Expert], seconds: float | None
    ) -> tuple[str, dict[str, Any]]:
        """The value that a model gives, and which expert gave it and why."""
        others = {each.expert.name for each in self._router.experts()} - {e.name for e in able}
        try:
            async with asyncio.timeout(seconds):
                made = await self._router.complete(
                    request, conversation=turn.conversation, excluded=frozenset(others)
                )
            value = json.loads(made.text)[request["response_format"]["json_schema"]["name"]]
        except (MusterError, TimeoutError, ValueError, LookupError, TypeError) as error:
            log.warning("The small model gave no usable answer (%s).", type(error).__name__)
            return "", {}
        if made.record is None or not isinstance(value, str):
            return "", {}
        return value.strip(), {"expert": made.record.expert, "why": made.record.why}
