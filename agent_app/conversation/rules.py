"""Answers what templates, dialogue rules and the classifier are sure of."""

import re
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace

from agent_app.conversation.calls import Calls, call_of, command_of, quoted
from agent_app.conversation.choices import (
    label_of,
)
from agent_app.conversation.commands import Understood
from agent_app.conversation.dialogue.clauses import other_requests, unexplained
from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.nicknames import is_note
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.dialogue.reader import BLANK
from agent_app.conversation.dialogue.references import AFTERTHOUGHT, HERE, restriction
from agent_app.conversation.dialogue.steps import edited, terms
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.thread import Choice
from agent_app.conversation.turns import Turn
from agent_app.intents.formats import slot_of
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpretation, Verdict
from agent_app.intents.meaning.sentence import Site
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Ambiguity, Match, Plan
from agent_app.memory.facts import Memory
from agent_app.tools.query.question import parse_question
from catalogue.entries import is_like_ssh
from fleet.errors import MusterError
from fleet.messages import has_message, translate, word_pattern
from fleet.selection import ALL

_COMPLAINT = re.compile(rf"\b{word_pattern('meaning-complaint-words')}\b", re.IGNORECASE)


@dataclass(frozen=True)
class Rules:
    """Reads turns without a language model."""

    calls: Calls
    memory: Memory
    site: Callable[[], Awaitable[Site]]
    dialogue: Dialogue | None = None

    async def is_exact(self, turn: Turn, understood: Understood) -> bool:
        """Whether a turn answers our question, or a template or the query parser has every word."""
        if understood.typed or self.calls.commands.thread(turn.conversation).pending:
            return True
        if understood.found and not await self.is_loose(turn, understood.found):
            return True
        return _parsed(turn, await self.site()) is not None

    async def answer(self, turn: Turn, understood: Understood) -> str | Interpretation | None:
        """Return the reply, or else the classifier's doubtful readings, if it has any."""
        if understood.typed or len(turn.text) > LONGEST_TEXT:
            return await self.calls.run(turn, understood, understood.found)
        if AFTERTHOUGHT.search(turn.text):
            turn.restriction = restriction(turn.text, await self.site())
        found = None if await self.is_loose(turn, understood.found) else understood.found
        # The templates take "when you can" for a time.
        is_chatty = found is None or has("<when_free>", turn.text)
        reply = await self._by_gist(turn, understood) if is_chatty else None
        reply = reply or await self._in_dialogue(turn, understood, found, by_meaning=found is None)
        reply = reply or await self.calls.run(turn, understood, found)
        if reply or found:
            return reply
        site = await self.site()
        if query := _parsed(turn, site):
            return await self.calls.run(turn, understood, query)
        about = self.calls.commands.thread(turn.conversation).machine
        meaning = await self.calls.model.interpret(turn.text, site, about)
        if meaning is not None and self._is_no_small_talk(turn, understood, meaning):
            meaning = Interpretation(Verdict.UNKNOWN)
        if meaning is not None and meaning.verdict is Verdict.SURE:
            reply = await self._act(turn, understood, meaning, site)
        if not reply and understood.found:
            reply = await self.calls.run(turn, understood, understood.found)
        return reply or meaning

    async def _in_dialogue(
        self,
        turn: Turn,
        understood: Understood,
        found: Match | Ambiguity | None,
        *,
        by_meaning: bool = False,
    ) -> str | None:
        """Answer several requests, or a turn that refers to earlier ones."""
        if self.dialogue is None:
            return None
        thread = self.calls.commands.thread(turn.conversation)
        move = await self.dialogue.move(
            turn, thread, found, self.site, understood.waiting, by_meaning=by_meaning
        )
        if move is None:
            return None
        thread.asked, turn.meta["intent"] = None, "dialogue"
        # Withdraw first: the old request must not wait on if the new one is refused.
        replies = [move.withdraws and await self.calls.commands.withdraw(turn, move.withdraws)]
        waiting = [each for each in understood.waiting if each is not move.withdraws]
        try:
            replies.append(await self._make(turn, Understood(waiting), move))
        except MusterError as error:
            replies.append(str(error))
        return "\n".join(filter(None, [*replies, move.text]))

    async def _by_gist(self, turn: Turn, understood: Understood) -> str | None:
        """Answer a note, or a request that is clear without the chatter around it."""
        # "Yes, restart it" answers an approval.
        if self.dialogue is None or (understood.waiting and has("^<agreeing>", turn.text)):
            return None
        site, thread = await self.site(), self.calls.commands.thread(turn.conversation)
        if turn.by_operator and is_note(turn.text, site.machines):
            note = call_of(turn, "remember", "remember", {"text": turn.text})
            return await self.calls.run(turn, understood, note)
        steps = thread.exchanges[-1].steps if self.calls.last_approval(turn, understood) else ()
        request = [term for step in steps for v in step.arguments.values() for term in terms(v)]
        gist = Gist(await self.calls.model.interpreter(), site, turn.language, request)
        readings = gist.readings(await self.dialogue.with_names(turn, site))
        for text in dict.fromkeys(readings):
            if phrase(text) == phrase(turn.text):
                continue
            short, before = replace(turn, text=text), (thread.pending, thread.machine)
            try:
                if reply := await self._if_clear(short, site):
                    return reply
            finally:
                turn.tainted, thread.language = short.tainted, turn.language
            thread.pending, thread.machine = before
        return None

    async def _if_clear(self, turn: Turn, site: Site) -> str | None:
        """Answer a shortened turn if all of it is understood. It never approves anything."""
        language = turn.language
        understood = replace(await self.calls.commands.understand(turn), typed=None)
        turn.language = language
        found = None if await self.is_loose(turn, understood.found) else understood.found
        if reply := await self._in_dialogue(turn, understood, found):
            return reply
        if isinstance(found, Match) and found.tool and found.intent not in {"named", "remember"}:
            return await self.calls.carry_out(
                turn, understood, Plan(steps=(found,), is_inferred=True)
            )
        if understood.found is not None:
            return None
        if query := parse_question(turn.text, site.machines, site.groups):
            return await self.calls.run(
                turn, understood, call_of(turn, "query", "query_fleet", query)
            )
        about = self.calls.commands.thread(turn.conversation).machine
        meaning = await self.calls.model.interpret(turn.text, site, about)
        if meaning is None or meaning.verdict is not Verdict.SURE or meaning.ignored:
            return None
        needs_every_word = meaning.options[0].intent.name in {*SMALL_TALK, "troubleshoot", "manual"}
        return None if needs_every_word else await self._act(turn, understood, meaning, site)

    async def _make(self, turn: Turn, understood: Understood, move: Move) -> str | None:
        if move.plan is None:
            return None
        if move.is_guess:
            return self.calls.offer_call(turn, move.plan.as_call())
        return await self.calls.carry_out(turn, understood, move.plan)

    async def is_loose(self, turn: Turn, found: Match | Ambiguity | None) -> bool:
        """Whether a template matched, but would give no useful answer."""
        if found is None:
            return False
        if isinstance(found, Ambiguity):
            return found.unknown and not re.fullmatch(r"\w+-\d+", found.said)
        if found.intent == "recall":
            topic = found.arguments["text"]
            return not (turn.by_operator and await self.memory.recall(topic, limit=1))
        if found.intent.endswith(("_job", "_logs")):
            job = found.arguments.get("job") or found.arguments.get("name")
            if job not in (await self.site()).jobs:
                return True
        if found.intent in {"restart", "update"} and turn.text.rstrip().endswith("?"):
            # "lab-1 needs a reboot?" asks for a fact.
            return turn.text.lower().startswith(str(found.arguments.get("machine")))
        is_status = found.intent in {"machine", "processes", "uptime", "cluster_job"}
        is_forbidden = is_like_ssh(found.tool or "") and not turn.by_operator
        return is_forbidden or (is_status and bool(_COMPLAINT.search(turn.text)))

    def _is_no_small_talk(
        self, turn: Turn, understood: Understood, meaning: Interpretation
    ) -> bool:
        """Whether apparent small talk objects to a request: "sorry, not so"."""
        names = {each.intent.name for each in meaning.options} & SMALL_TALK
        may_object = names - {"thanks"} and self.calls.last_approval(turn, understood)
        return bool(names and may_object)

    async def _act(
        self, turn: Turn, understood: Understood, meaning: Interpretation, site: Site
    ) -> str | None:
        [best], language = meaning.options, turn.language
        if has_message(key := f"meaning-reply-{best.intent.name}"):
            turn.meta["intent"] = best.intent.name
            return translate(key, language)
        match = command_of(turn, best, site)
        if match is None:
            return None
        if best.missing and understood.is_command:
            return None
        if missing := sorted(best.missing - {"machine"}):
            turn.meta["intent"] = match.intent
            return self._ask_for(turn, match, best, missing[0])
        if best.intent.is_change:
            selection = best.slots.get("machine")
            is_for_all = selection == ALL or (
                selection in site.groups and has("<restrictions>|(?!<plurals>)<nouns>", turn.text)
            )
            ignored = other_requests(turn.text, best, await self.calls.model.interpreter())
            ignored = ignored or unexplained(turn.text, meaning.ignored, is_for_all=is_for_all)
            if best.intent.action.includes:  # its second verb may come from the remark
                ignored = meaning.ignored
            if ignored:
                return self._hold_back(turn, match, best, ignored)
            meaning = replace(meaning, ignored=())
        return await self._call(turn, understood, match, meaning, site)

    def _hold_back(self, turn: Turn, match: Match, binding: Binding, ignored: Sequence[str]) -> str:
        """Name the words that may restrict a change, and offer the change without them."""
        words, language = quoted(turn, ignored), turn.language
        if binding.missing:
            return translate("meaning-partial", language, words=words)
        offer = self.calls.offer(
            turn, "meaning-choose", [Choice(label_of(binding, language), match)]
        )
        return f"{translate('dialogue-unknown-words', language, words=words)} {offer}"

    async def _call(
        self, turn: Turn, understood: Understood, match: Match, meaning: Interpretation, site: Site
    ) -> str | None:
        [best], language = meaning.options, turn.language
        about = self.calls.commands.thread(turn.conversation).machine
        if best.missing and about in site.machines and not best.intent.is_change:
            reply = await self.calls.run(turn, understood, edited(match, machine=about))
        elif best.missing:
            reply = await self.calls.run(
                turn, understood, self.calls.matcher.which(match, site.machines)
            )
            if reply and best.intent.is_change:
                reply = f"{label_of(best, language)}\n{reply}"
        elif best.intent.is_change and await self.calls.needs_no_approval(turn, match):
            # A policy allows changes that were asked for. This one is inferred.
            reply = self.calls.offer(
                turn, "meaning-choose", [Choice(label_of(best, language), match)]
            )
        else:
            reply = await self.calls.run(turn, understood, match)
        if reply and meaning.ignored:
            reply += "\n" + translate(
                "meaning-ignored", language, words=quoted(turn, meaning.ignored)
            )
        return reply

    def _ask_for(self, turn: Turn, match: Match, binding: Binding, slot: str) -> str:
        """Ask for the value of a slot; the next turn completes the command."""
        arguments = binding.intent.action.arguments
        key = next(name for name, value in arguments.items() if slot_of(value) == slot)
        blanks = {key: BLANK} | ({"machine": HERE} if "machine" in binding.missing else {})
        thread = self.calls.commands.thread(turn.conversation)
        return thread.ask_for([edited(match, **blanks)], key, turn.language)


def _parsed(turn: Turn, site: Site) -> Match | None:
    """The query for a question whose every word the parser knows."""
    is_readable = site.machines and len(turn.text) <= LONGEST_TEXT
    query = parse_question(turn.text, site.machines, site.groups) if is_readable else None
    return None if query is None else call_of(turn, "query", "query_fleet", query)
