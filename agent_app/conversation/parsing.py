"""Makes a `Sentence` of a turn: its language, the command that a template matches, its variants."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from typing import Any

from agent_app.conversation.approval_answers import asked_in
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.thread import INSTEAD, Thread
from agent_app.conversation.dialogue.undo import UNDO
from agent_app.conversation.household import CONFIRMING
from agent_app.conversation.sentence import Sentence, Sources, once
from agent_app.conversation.store_wishes import wish_in
from agent_app.conversation.turns import Turn
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.selections import Site
from agent_app.memory.amendments import (
    amended,
    correction_in,
    dictated,
    takes_back,
    topic_of_everything,
)
from agent_app.memory.corrections import contradiction
from agent_app.records import Approval, Origin
from agent_app.tools.memory import is_news

_AMEND = "amend_memory"

Command = Match | Ambiguity | None


async def parse(turn: Turn, thread: Thread, sources: Sources) -> Sentence:
    """Parse a turn, and set its language."""
    turn.language = sources.matcher.language_of(turn.text, thread.language)
    waiting, site = await asyncio.gather(_waiting(turn, sources), sources.site())
    site = site if turn.sees_fleet else Site((), (), ())
    sentence = await _with_command(Sentence(turn, thread, site, waiting, sources))
    if sentence.command:
        # A sentence that fits only one language's templates decides the language.
        turn.language = sources.matcher.language_of(turn.text, sentence.command.language)
    return sentence


@once
async def variants_of(sentence: Sentence) -> Sequence[str]:
    """The text without its chatter, its nicknames or its typing errors, the most complete first."""
    gist, named = await sentence.gist(), (await sentence.named()).single
    texts = dict.fromkeys([*gist.readings(named), gist.respelt(named)])
    return [text for text in texts if phrase(text) != phrase(sentence.text)]


async def as_variant(sentence: Sentence, text: str) -> Sentence:
    turn, site, sources = replace(sentence.turn, text=text), sentence.site, sentence.sources
    variant = Sentence(turn, sentence.thread, site, sentence.waiting, sources, is_variant=True)
    return await _with_command(variant)


def matched(sentence: Sentence, text: str) -> Command:
    """What the templates make of a sentence's text, or of a part of it."""
    return sentence.sources.matcher.match(text, **_context(sentence))


async def _waiting(turn: Turn, sources: Sources) -> Sequence[Approval]:
    waiting = await sources.approval_queue.open() if turn.by_operator else []
    if turn.origin is Origin.MCP:  # these clients see only the approvals made over MCP
        return [each for each in waiting if each.origin is Origin.MCP]
    return waiting


async def _with_command(sentence: Sentence) -> Sentence:
    if answer := _answer(sentence):
        return replace(sentence, command=answer, instead=answer.intent in INSTEAD)
    sentence = replace(sentence, typed=_typed(sentence))
    if found := await _first(WHOLE, sentence):
        return replace(sentence, command=found, instead=found.intent in INSTEAD)
    # Whoever answers it, the machine that it names is the one that "it" means from now on.
    if machine := sentence.sources.matcher.machine_in(sentence.text, sentence.site.machines):
        sentence = replace(sentence, thread=replace(sentence.thread, machine=machine))
    found = await _first(IN_PART, sentence)
    is_correction = found and found.tool and found.intent != _AMEND and contradiction(sentence.text)
    return replace(sentence, command=found, instead=bool(is_correction))


async def _first(finders: dict[str, Finder], sentence: Sentence) -> Command:
    """The first whole command, or else one whose machine is unclear."""
    unclear = None
    for find in finders.values():
        if isinstance(found := await find(sentence), Match):
            return found
        unclear = unclear or found
    return unclear


def _answer(sentence: Sentence) -> Match | None:
    """The command that a name or a number completes, after a template's question for it."""
    if not (asked := sentence.thread.question).text:
        return None
    unclear = {"slot": asked.key, "choices": asked.names, "question": asked.text}
    command = Ambiguity(**dict(asked.steps[0]), **unclear)
    return sentence.sources.matcher.answer(command, sentence.text)


def _typed(sentence: Sentence) -> Approval | None:
    turn, said = sentence.turn, sentence.text.strip(" .!").casefold()
    here = asked_in(turn.conversation, sentence.waiting)
    known = (each for each in here if each.created_at <= turn.said_at)
    return next((a for a in known if a.challenge and a.challenge.casefold() == said), None)


def _context(sentence: Sentence) -> dict[str, Any]:
    """What the matcher needs besides the text."""
    return {
        "machines": sentence.site.machines,
        "groups": sentence.site.groups,
        "first": sentence.language,
        "about": sentence.thread.machine,
    }


async def _about_a_fact(sentence: Sentence) -> Match | None:
    """Match "…, remember that", and a turn that corrects or withdraws the fact just stored."""
    text = sentence.text
    if fact := dictated(text):
        return sentence.call("remember", "remember", text=fact)
    if not sentence.turn.by_operator:
        return None
    fact = _just_stored(sentence.thread)
    if fact and takes_back(text):
        return sentence.call("forget", "forget", text=fact)
    if forgetting := _forgetting(sentence):
        return forgetting
    is_amended = fact and correction_in(text) and amended(fact, text)
    return sentence.call(_AMEND, _AMEND, text=text) if is_amended else None


def _forgetting(sentence: Sentence) -> Match | None:
    """Match "forget it" and "forget everything", unless they withdraw an open request."""
    text, last, question = sentence.text, sentence.thread.last, sentence.thread.question
    is_waiting = bool(asked_in(sentence.turn.conversation, sentence.waiting))
    topic = topic_of_everything(text, needs_verb=True)
    if topic or (topic is not None and not is_waiting):
        return sentence.call("forget", "forget", text=text)
    if is_waiting or question.steps or not takes_back(text):
        return None
    if question.choices and last.steps:
        return sentence.call("no", None)
    is_storing = any(step.tool in CONFIRMING for step in last.steps)
    if is_storing and (last.data.get("changed") or "id" in last.data.get("reminder", {})):
        return sentence.call(UNDO, UNDO)
    return sentence.call("forget", "forget", text=text)


def _just_stored(thread: Thread) -> str | None:
    """The fact that the last turn stored, after the corrections that followed it."""
    fact = None
    for exchange in thread.exchanges:
        step = exchange.steps[-1] if exchange.steps and exchange.has_result else None
        if step and step.tool == _AMEND:
            fact = fact and amended(fact, step.arguments["text"])
        else:
            fact = step.arguments["text"] if step and step.tool == "remember" else None
    return fact


async def _template(sentence: Sentence) -> Command:
    return matched(sentence, sentence.text)


async def _store_wish(sentence: Sentence) -> Match | None:
    return await wish_in(sentence.turn, sentence.sources.gate.settings)


async def _contradiction(sentence: Sentence) -> Command:
    """Match a correction of the previous request or of an older fact: "no, restart lab-2"."""
    text, rest = sentence.text, contradiction(sentence.text)
    if rest and (found := matched(sentence, rest)) and found.tool:
        return found
    is_correction = sentence.turn.by_operator and correction_in(text)
    if is_correction and await is_news(sentence.sources.memory, text):
        return sentence.call(_AMEND, _AMEND, text=text)
    return None


async def _put_off(sentence: Sentence) -> Match | None:
    """Match a request for a deferred change. Unschedulable changes get the intent `later`."""
    found = sentence.sources.matcher.put_off(sentence.text, **_context(sentence))
    if found is None or not is_change(sentence.sources.gate, found):
        return None
    if "when" in found.arguments:
        return found
    return Match(intent="later", tool=None, arguments={}, language=found.language)


Finder = Callable[[Sentence], Awaitable[Command]]
WHOLE: dict[str, Finder] = {"fact": _about_a_fact, "matcher": _template, "store wish": _store_wish}
"""What matches a whole text."""
IN_PART: dict[str, Finder] = {"contradiction": _contradiction, "put off": _put_off}
"""What matches a text without its "no", or without its time."""
