"""A turn: one user message and all processing until the answer is complete."""

import asyncio
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from pipecat.frames.frames import LLMContextFrame

from agent_app.llm.experts import Expert
from agent_app.records import HOME_ONLY, Caller, Origin, Reach, ToolResult
from fleet.base.error_details import details_last, split_details
from fleet.base.messages import translate
from fleet.home.keys import KeyRole, room_in

UNEXPECTED_ERROR = "The agent failed at this turn; its log says why."


@dataclass
class Turn:
    """The state of a turn in progress; used on the agent's event loop only."""

    conversation: str
    text: str
    requester: str
    origin: Origin = Origin.CHAT
    language: str = "en"
    role: KeyRole = field(default=KeyRole.VIEWER, kw_only=True)
    reach: Reach = field(default=HOME_ONLY, kw_only=True)
    id: str = field(default_factory=lambda: uuid.uuid4().hex[:16])
    said_at: datetime = field(default_factory=lambda: datetime.now(UTC))
    message_id: int | None = None
    read_back: frozenset[str] | None = None
    """The approvals that a voice turn may approve: at most the one just read aloud."""
    guest: Expert | None = None
    """The outside server that may answer, and gets only its own turns; see `guests`."""
    refusal: str = ""
    """The whole answer, if the big model cannot be asked."""
    tainted: bool = False
    """Whether the turn has read untrusted text."""
    doubted: bool = False
    """Whether the rules doubt that it requests a change, so that a model's changes always ask."""
    is_answered_by: Callable[[str], bool] | None = None
    """Whether a message picks one of the choices that are shown while a model thinks."""
    hand_over: Callable[..., None] | None = None
    """Passes the turn to the action lane, given the talk's keyword if any. Call it before the
    answer ends."""
    start_over: Callable[[], None] | None = None
    """Decides the action lane's turn anew. Call it before the answer ends."""
    changes: dict[str, tuple[str | None, ToolResult]] = field(default_factory=dict)
    """For each tool that has changed something, or asked to: the calling expert and the result."""
    may_hand_over: bool = False
    """Whether the action lane has yet to see the turn."""
    lookups: asyncio.Task[Any] | None = None
    token_count: int | None = 0
    """The conversation's token count up to this turn; None if messages were omitted."""

    parts: list[str] = field(default_factory=list)
    meta: dict[str, Any] = field(default_factory=dict)
    error: str | None = None
    failed: bool = False
    """Whether no model could finish the answer."""
    answered: asyncio.Event = field(default_factory=asyncio.Event)

    responding: bool = False
    running_calls: int = 0
    tool_rounds: int = 0
    pending_tool_results: int = 0
    has_results_for_model: bool = False
    followup_pending: bool = False
    """Whether the model will be asked again, with the results of its tool calls."""

    @property
    def by_operator(self) -> bool:
        return self.role is KeyRole.OPERATOR

    @property
    def sees_fleet(self) -> bool:
        """Whether the speaker may learn the names and the conditions of machines."""
        return self.role is not KeyRole.HOUSEHOLD

    @property
    def is_by_ear(self) -> bool:
        """Whether it was spoken in a room, where no screen shows the answer."""
        return room_in(self.requester) is not None

    @property
    def caller(self) -> Caller:
        """The identity used for this turn's tool calls."""
        return Caller(
            conversation=self.conversation,
            turn=self.id,
            requester=self.requester,
            role=self.role,
            reach=self.reach,
            origin=self.origin,
            tainted=self.tainted,
            language=self.language,
            said_at=self.said_at,
        )

    @property
    def answer(self) -> str:
        """The answer so far."""
        return "".join(self.parts).strip()

    def translate(self, key: str, /, **values: object) -> str:
        return translate(key, self.language, **values)

    def settle(self) -> None:
        """Mark the turn as answered if nothing is in progress."""
        if not (self.running_calls or self.followup_pending or self.responding):
            self.answered.set()


@dataclass
class TurnFrame(LLMContextFrame):
    """A turn on its way through the pipeline, with the context that a model would see."""

    turn: Turn = field(kw_only=True)


def fold_details(text: str, meta: dict[str, Any]) -> tuple[str, dict[str, Any]]:
    """Move the raw output of a message's errors from its text to its Details. Pure."""
    plain, output = split_details(text)
    earlier = details_last(meta.get("details") or "")
    details = earlier if output in earlier else f"{output}\n\n{earlier}".strip()
    return plain, meta | {"details": details} if details else meta
