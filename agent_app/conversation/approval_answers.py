"""Decides approvals from chat replies: a yes, a list number or a machine name."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from agent_app.approvals.outcomes import outcome_text
from agent_app.approvals.policy import scope_of
from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.turns import Turn
from agent_app.errors import ToolRefused, UnknownApproval, translated
from agent_app.intents.results import Ambiguity, Match
from agent_app.records import Approval, ApprovalState, Message, Role

_PREVIEW_LINES = 12
NOT_DONE = frozenset(
    {ApprovalState.DENIED, ApprovalState.EXPIRED, ApprovalState.VOID, ApprovalState.NOT_RUN}
)


@dataclass(frozen=True)
class ApprovalAnswer:
    """Approves or denies a pending tool call based on one chat reply.

    `told` are the agent's last answer and its notices since, the newest first. `shown` are the ids
    in the list that was shown last. A number refers to those, so nothing is approved by mistake.
    """

    queue: ApprovalQueue
    turn: Turn
    told: Sequence[Message]
    shown: list[str]

    @property
    def last(self) -> Message | None:
        return next((message for message in self.told if message.role is Role.ASSISTANT), None)

    @property
    def requested(self) -> str | None:
        """The id of the approval that the last answer was about."""
        return self.last.meta.get("approval") if self.last else None

    @property
    def answers_a_model(self) -> bool:
        """Whether the last answer came from a model and requested no approval."""
        meta = self.last.meta if self.last else {}
        return bool(meta.get("expert") or meta.get("interrupted")) and "approval" not in meta

    async def answer(self, match: Match, waiting: Sequence[Approval]) -> str | Ambiguity | None:
        """Act on the turn; return the reply or a question, or None to defer to the model."""
        # "Sure?" and "approved?" ask, and decide nothing.
        asks = "?" in self.turn.text
        here = asked_in(self.turn.conversation, waiting)
        if match.intent in {"yes", "no"}:
            was_asked = self.last is not None and "?" in self.last.text
            if asks or (self.answers_a_model and (was_asked or not here)):
                return None
            # The last message may have shown an approval from another conversation.
            if not here and not any(map(self._is_newest, waiting)):
                return await self._too_late(match) if self.told else None
        if not waiting:
            self.shown.clear()
            return self.turn.translate("answer-nothing")
        if match.intent == "approvals" or asks:
            return self._list(here or waiting)
        meant = self._meant(match, waiting)
        return await self._decide(match, meant) if isinstance(meant, Approval) else meant

    async def by_name(self, approval: Approval) -> str | None:
        """Approve if the message is exactly the machine name required as confirmation. Returns None
        if the agent's last answer was not about this approval.
        """
        if self.last and self.requested != approval.id:
            return None
        is_exact = self.turn.text == approval.challenge
        return await self._approve(approval, typed=self.turn.text if is_exact else None)

    async def deny(self, approval: Approval) -> str:
        """Deny an approval; return the reply."""
        await self.queue.deny(approval.id, by=self.turn.requester, told=True)
        return self._decided("answer-denied", approval)

    def _is_newest(self, approval: Approval) -> bool:
        """Whether the last message, which may be a notice, was about this approval."""
        return any(message.meta.get("approval") == approval.id for message in self.told[:1])

    async def _too_late(self, match: Match) -> str:
        """The reply to a yes or no without a pending approval.

        Left to a language model, the reply would falsely claim that an action was taken.
        """
        if match.intent == "no":
            return self.turn.translate("answer-no-longer")
        with suppress(UnknownApproval):
            asked = await self.queue.get(str(self.told[0].meta.get("approval")))
            if asked.state in NOT_DONE:
                return outcome_text(asked)
        return self.turn.translate("answer-fine")

    def _list(self, approvals: Sequence[Approval]) -> str:
        """Number the approvals, each with the start of its preview, until the next list."""
        self.shown[:] = [approval.id for approval in approvals]
        if len(approvals) == 1:
            self.turn.meta["approval"] = approvals[0].id
        lines = []
        for number, approval in enumerate(approvals, 1):
            preview = approval.previews.get(self.turn.language) or approval.preview
            lines.append(f"{number}. {approval.titles.get(self.turn.language, approval.title)}")
            lines += [f"   {line}" for line in preview.strip().splitlines()[:_PREVIEW_LINES]]
        return "\n".join(lines)

    async def _decide(self, match: Match, approval: Approval) -> str:
        if why := self._not_meant(match, approval):
            return f"{self.turn.translate(why)}\n{self._list([approval])}"
        self.turn.meta["approval"] = approval.id
        if match.intent in {"deny", "no"}:
            return await self.deny(approval)
        # A fuzzy match of the name does not count as typed.
        machine = match.arguments.get("machine")
        typed = machine if machine is not None and machine in self.turn.text else None
        return await self._approve(approval, typed=typed)

    def _not_meant(self, match: Match, approval: Approval) -> str | None:
        """Return a message key for why the user probably did not mean this approval, or None."""
        # A sentence may wait for its turn, and the question may have come up meanwhile.
        if approval.created_at > self.turn.said_at:
            return "answer-later"
        if approval.id in (self.turn.read_back or ()) or match.arguments or not self.told:
            return None
        if match.intent in {"yes", "no"}:
            return None if self._is_newest(approval) else "answer-other"
        return None if self.requested in {None, approval.id} else "answer-other"

    def _meant(self, match: Match, waiting: Sequence[Approval]) -> Approval | Ambiguity | str:
        """The approval that the user means, or else a question, or the reply that none fits."""
        number, machine = match.arguments.get("number"), match.arguments.get("machine")
        here = asked_in(self.turn.conversation, waiting)
        about = here or waiting
        just_read = [a for a in waiting if a.id in (self.turn.read_back or ())]
        if just_read and not match.arguments:
            return just_read[0]
        # A single approval is number 1 even if no list was shown.
        numbers = self.shown or ([here[0].id] if len(here) == 1 else [])
        if number is not None and numbers:
            wanted = numbers[max(0, int(number) - 1) : int(number)]
            chosen = next((a for a in waiting if a.id in wanted), None)
            return chosen or self._which(match, "answer-no-number", about)
        if machine is not None:
            about = [a for a in about if machine in scope_of(a.arguments).names]
            if not about:
                return self.turn.translate("answer-no-machine", machine=machine)
        elif not here:
            return self._which(match, "answer-elsewhere", about)
        return about[0] if len(about) == 1 else self._which(match, "answer-which", about)

    def _which(self, match: Match, key: str, approvals: Sequence[Approval]) -> Ambiguity:
        """Ask which listed approval the user means; a bare number is a valid reply."""
        return Ambiguity(
            intent="deny" if match.intent in {"deny", "no"} else "approve",
            tool=None,
            arguments={},
            language=self.turn.language,
            slot="number",
            choices=tuple(str(number) for number in range(1, len(approvals) + 1)),
            question=f"{self.turn.translate(key, **match.arguments)}\n{self._list(approvals)}",
        )

    async def _approve(self, approval: Approval, *, typed: str | None) -> str:
        """Grant an approval; `typed` is the machine name entered as confirmation, if any."""
        turn = self.turn
        if approval.challenge is not None and typed is None:
            turn.meta["approval"] = approval.id
            return turn.translate("answer-typed", challenge=approval.challenge)
        if turn.read_back is not None and approval.id not in turn.read_back:
            turn.meta["approval"] = approval.id
            return turn.translate("call-not-read-back", what=approval.action)
        try:
            await self.queue.approve(
                approval.id,
                by=turn.requester,
                typed=typed,
                origin=turn.origin,
                digest=approval.digest,
                said_at=turn.said_at,
            )
        except ToolRefused as error:
            raise translated(error, turn.language) from None
        return self._decided("answer-approved", approval)

    def _decided(self, key: str, approval: Approval) -> str:
        return self.turn.translate(
            key, what=approval.actions.get(self.turn.language, approval.action)
        )


def asked_in(conversation: str, approvals: Sequence[Approval]) -> list[Approval]:
    """The approvals that were asked for in a conversation. Pure."""
    return [approval for approval in approvals if approval.conversation == conversation]
