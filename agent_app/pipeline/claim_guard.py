"""Keeps a model's claims of an action out of its answer, before any channel gets the text.

A claim of the talk lane hands the turn over to the action lane. Elsewhere it is left out, and the
answer ends with what really happened.
"""

import re
from collections.abc import Iterable, Sequence

from agent_app.conversation.claims import ClaimFilter, Part, kind_of, topic_of
from agent_app.conversation.dialogue.thread import Thread
from agent_app.conversation.talk import is_hand_over
from agent_app.conversation.turns import Turn
from agent_app.intents.meaning.catalogue import TALK
from agent_app.llm.thoughts import split_thoughts
from agent_app.runs.task_log import TaskLog
from agent_app.runs.tasks import Task

_LONGEST_TAG = 20
_SUCCEEDED = frozenset({"unverified", "verified", "scheduled"})
# The tools whose results report on a topic.
_TOOLS = {"list": "_list|tick", "reminder": "reminder|timer", "memory": "remember|amend|forget"}


class ClaimGuard:
    """Checks one response of a model. `has_changed` is whether the turn has changed a machine."""

    def __init__(
        self, turn: Turn, thread: Thread, tasks: TaskLog, before: str, *, has_changed: bool
    ) -> None:
        self._turn, self._thread, self._tasks = turn, thread, tasks
        self._has_changed = has_changed
        self._filter = ClaimFilter(kind_of(turn.text, before))
        self._is_talk = turn.meta.get("intent") == TALK
        # The start of the talk, until it is known not to be the marker of a hand-over.
        self._start: str | None = "" if self._is_talk else None
        self._is_marked = False
        self._shown = ""
        self.claims: list[str] = []

    @classmethod
    async def of(cls, turn: Turn, thread: Thread, tasks: TaskLog, before: str) -> ClaimGuard:
        """`before` is the owner's previous sentence."""
        is_talk = turn.meta.get("intent") == TALK
        own = [] if is_talk else _own(turn, await _changes(tasks, turn))
        has_changed = any(each.state in _SUCCEEDED for each in own)
        return cls(turn, thread, tasks, before, has_changed=has_changed)

    @property
    def is_over(self) -> bool:
        """Whether the rest is of no use. A model with tools may still make its call."""
        return self._is_talk and (self._is_marked or bool(self.claims))

    def take(self, piece: str) -> str:
        """Add a piece of the model's text; return what may be shown now."""
        if self._start is not None:
            self._start += piece
            verdict = is_hand_over(self._start)
            self._is_marked = bool(verdict)
            if verdict is not False:
                return ""
            piece, self._start = self._start, None
        return self._without_claims(self._filter.take(piece))

    async def end(self, *, calls_tools: bool, has_failed: bool) -> str:
        """Return the rest of the text, with a statement in place of its claims, or hand over."""
        turn, rest = self._turn, ""
        if not self.is_over:
            rest = self._without_claims(
                [*self._filter.take(self._start or ""), *self._filter.end()]
            )
        gap = "\n\n" if self._shown.strip() else ""
        if calls_tools or (has_failed and not self.claims):
            return rest  # the results, or the error, say what happened
        if self.is_over and turn.hand_over and not has_failed:
            turn.hand_over(self._start or "")
            return rest + gap
        is_claimed = bool(self.claims or self._is_marked)
        changes = await _changes(self._tasks, turn) if is_claimed or not self._is_talk else []
        if not _own(turn, changes):
            turn.meta["effect"] = turn.translate("talk-no-change")
        statement = self._statement(changes) if is_claimed else ""
        return rest + (gap + statement if statement else "")

    def _without_claims(self, parts: Iterable[Part]) -> str:
        shown = ""
        for text, claim in parts:
            if claim and not self._is_true(claim):
                self.claims.append(claim)
                is_begun = bool(claim.removesuffix(text).strip())
                if is_begun:
                    shown += "…"
                if text.endswith("\n") and not self._is_talk:
                    shown += "\n"
            else:
                shown += text
            if self.is_over:
                break
        self._shown += shown
        if (
            shown and split_thoughts(self._shown[-len(shown) - _LONGEST_TAG :])[1]
        ):  # it was only thinking aloud
            self._shown, self.claims = "", []
        return shown

    def _is_true(self, claim: str) -> bool:
        """A change to a machine backs any claim, but for one about a household's request."""
        topic = topic_of(claim)
        return self._has_changed and (topic is None or topic != topic_of(self._turn.text))

    def _statement(self, changes: Sequence[Task]) -> str:
        """What happened instead; nothing if a tool's result has already said it."""
        turn, own = self._turn, _own(self._turn, changes)
        steps = (s for each in self._thread.exchanges if each.turn == turn.id for s in each.steps)
        called = " ".join(step.tool or "" for step in steps)
        reported = [topic for topic, names in _TOOLS.items() if re.search(names, called)]
        topics = [*filter(None, map(topic_of, self.claims))] or [topic_of(turn.text), *reported]
        if any(topics) and (self._has_changed or not own):
            keys = (f"claim-{each}" for each in topics if each and each not in reported)
            return " ".join(map(turn.translate, dict.fromkeys(keys)))
        nothing = "claim-other" if self._is_talk else "task-nothing-ran"
        notes = [] if own else [turn.translate(nothing)]
        # The model may be speaking of an earlier change, rightly or not.
        for task in (own or changes)[:1]:
            notes += [turn.translate("task-on-record"), task.having(outcome="").text(turn.language)]
            turn.tainted |= bool(task.verdict)
        return " ".join(notes)


async def _changes(tasks: TaskLog, turn: Turn) -> list[Task]:
    return [each for each in await tasks.recent(turn.caller) if each.state != "diagnosed"]


def _own(turn: Turn, changes: Sequence[Task]) -> list[Task]:
    return [each for each in changes if turn.id in {each.id, each.caller.turn}]
