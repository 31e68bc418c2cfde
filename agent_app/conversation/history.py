"""Fits a conversation into a model's context: recent messages and a summary of older ones."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from agent_app.conversation.guests import own_turns
from agent_app.conversation.prompts import SUMMARY_PROMPT
from agent_app.conversation.turns import Turn
from agent_app.llm.experts import Expert
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.windows import FULL, MESSAGE_OVERHEAD, TOO_FULL, Past, used, window
from agent_app.records import HOME_ONLY
from agent_app.routing.router import Router

# Context size assumed for an expert that does not report one, in tokens.
_SMALL_CONTEXT = 4_096
# The share of the context for the conversation; the rest holds prompt, tools, memories and answer.
_SHARE_OF_CONTEXT = 0.4
# For texts longer than this, in characters, tokens are counted exactly, within the time below.
_LONG = 1_000
_COUNT_SECONDS = 0.5
# Seconds without a new turn before a summary is made, so that it does not delay the next answer.
_IDLE_SECONDS = 1.0
# Above this share of a full window, tokens are counted exactly.
_NEARLY_FULL = 0.5
# In tokens, including the model's thoughts: stops a model that repeats itself.
_LONGEST_SUMMARY = 4_000


@dataclass(frozen=True)
class History:
    """Reads and summarises conversations within their language model's token budget."""

    log: ConversationLog
    router: Router

    async def summarise(self, turn: Turn) -> None:
        """Summarise messages that no longer fit the model, using a model if one is free.

        May be cancelled at any time: the next turn continues the work.
        """
        if self.router.guest(turn.reach):  # a summary covers all turns
            turn = replace(turn, reach=HOME_ONLY)
        expert, budget = self._expert(turn), self._budget(turn)
        tokens, conversation = self.router.tokens, turn.conversation
        await tokens.learn(expert, [turn.text, turn.answer])
        size, added = turn.token_count, tokens.counter(expert)(turn.answer) + MESSAGE_OVERHEAD
        if size is not None and size + added < _NEARLY_FULL * FULL * budget:
            return
        # A small model's summary would take minutes, and evict the planner's cached prompt.
        if size is None or size + added > TOO_FULL * budget or (expert and expert.plans):
            count = tokens.counter(expert)
            await asyncio.shield(self.log.summarise(conversation, budget, count))
            return
        await asyncio.sleep(_IDLE_SECONDS)
        past = await self.log.past(conversation, None)
        await tokens.learn(expert, [line.text for line in past.lines])

        async def ask(question: str) -> str:
            messages = [
                {"role": "system", "content": SUMMARY_PROMPT},
                {"role": "user", "content": question},
            ]
            made = await self.router.complete(
                {"messages": messages, "max_tokens": _LONGEST_SUMMARY},
                # A separate name, so that the summary does not change the conversation's expert.
                conversation=f"{conversation}/summary",
                wanted=expert.name.lower() if expert else None,
                reach=turn.reach,
            )
            return made.text

        await self.log.summarise(conversation, budget, tokens.counter(expert), ask)

    async def past(self, turn: Turn) -> Past:
        """The stored summary and the recent messages."""
        return await self.log.past(turn.conversation, self._budget(turn))

    async def window(self, turn: Turn, past: Past) -> list[dict[str, Any]]:
        """The messages that a model sees for this turn."""
        expert = self._expert(turn)
        if len(turn.text) > _LONG:
            with suppress(TimeoutError):
                async with asyncio.timeout(_COUNT_SECONDS):
                    await self.router.tokens.learn(expert, [turn.text])
        budget, count = self._budget(turn), self.router.tokens.counter(expert)
        turn.token_count = used(past, count) if past.whole else None
        if turn.guest:
            past = Past(None, await own_turns(self.log, turn, turn.guest))
        made = window(past, budget, count, upto=turn.message_id)
        if made and made[0]["role"] == "system":
            note = made.pop(0)["content"]
            return with_note(made, 0, note)
        return made

    def _expert(self, turn: Turn) -> Expert | None:
        return self.router.in_use(turn.conversation, reach=turn.reach)

    def _budget(self, turn: Turn) -> int:
        """Return the token budget for earlier messages: a share of the model's context window."""
        expert = self._expert(turn)
        return int(((expert and expert.context) or _SMALL_CONTEXT) * _SHARE_OF_CONTEXT)


def with_note(messages: Sequence[Any], place: int, note: str) -> list[Any]:
    """The messages with a note prepended to the user message at index `place`. Pure.

    A separate message would break the role alternation that many chat templates require.
    """
    made = list(messages)
    here = made[place] if 0 <= place < len(made) else None
    if isinstance(here, dict) and here.get("role") == "user":
        made[place] = {**here, "content": f"[{note}]\n\n{here['content']}"}
    else:
        made.insert(max(0, place), {"role": "user", "content": f"[{note}]"})
    return made
