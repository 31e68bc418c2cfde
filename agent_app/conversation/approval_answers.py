"""Decides approvals from chat replies: a yes, a list number or a machine name."""

from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress

from agent_app.approvals.outcomes import outcome_text
from agent_app.approvals.policy import scope_of
from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.turns import Turn
from agent_app.errors import ToolRefused, UnknownApproval, translated
from agent_app.intents.results import Ambiguity, Match
from agent_app.models import Approval, ApprovalState, Message, Origin, Role
from fleet.messages import translate

_PREVIEW_LINES = 12
_UNDONE = frozenset(
    {ApprovalState.DENIED, ApprovalState.EXPIRED, ApprovalState.VOID, ApprovalState.NOT_RUN}
)
Told = Callable[[str], Awaitable[Sequence[Message]]]
"""Returns the agent's last answer in a conversation and its notices since, the newest first."""


class ApprovalAnswers:
    """Approves or denies pending tool calls based on the user's chat replies.

    A number refers to the list that was shown last, so nothing is approved by mistake.
    """

    def __init__(self, approval_queue: ApprovalQueue, told: Told) -> None:
        self._approval_queue = approval_queue
        self._told = told
        self._listed: dict[str, tuple[str, ...]] = {}

    async def answer(
        self, turn: Turn, match: Match, waiting: Sequence[Approval]
    ) -> str | Ambiguity | None:
        """Act on a turn about approvals and return the reply or a clarifying question. Returns None
        to defer to the model.
        """
        # "Sure?" and "approved?" ask, and decide nothing.
        asks = "?" in turn.text
        here = asked_in(turn.conversation, waiting)
        if match.intent in {"yes", "no"}:
            if asks or await self._answers_a_question(turn, here):
                return None
            if not here and not await self._was_shown(turn, waiting):
                return await self._too_late(turn, match)
        if not waiting:
            self._listed.pop(turn.conversation, None)
            return translate("answer-nothing", turn.language)
        if match.intent == "approvals" or asks:
            return self._list(turn, here or waiting)
        return await self._decide(turn, match, waiting)

    async def answers_a_model(self, turn: Turn) -> bool:
        """Whether the conversation's last answer came from a model and requested no approval."""
        last = answer_in(await self._told(turn.conversation))
        meta = last.meta if last is not None else {}
        spoke = meta.get("expert") or meta.get("interrupted")
        return bool(spoke) and "approval" not in meta

    async def _answers_a_question(self, turn: Turn, here: Sequence[Approval]) -> bool:
        """Whether yes or no answers the model's question rather than a pending approval."""
        last = answer_in(await self._told(turn.conversation))
        asked = last is not None and "?" in last.text
        return (asked or not here) and await self.answers_a_model(turn)

    async def by_name(self, turn: Turn, approval: Approval) -> str | None:
        """Approve if the message is exactly the machine name required as confirmation. Returns None
        if the agent's last answer was not about this approval.
        """
        last = answer_in(await self._told(turn.conversation))
        if last is not None and last.meta.get("approval") != approval.id:
            return None
        if turn.text == approval.challenge:
            return await self.approve(turn, approval, typed=turn.text)
        turn.meta["approval"] = approval.id
        return translate("answer-typed", turn.language, challenge=approval.challenge)

    async def _was_shown(self, turn: Turn, waiting: Sequence[Approval]) -> bool:
        """Whether the last message showed a pending approval from another conversation."""
        told = await self._told(turn.conversation)
        return bool(told) and told[0].meta.get("approval") in {each.id for each in waiting}

    async def _too_late(self, turn: Turn, match: Match) -> str | None:
        """The reply to a yes or no without a pending approval; None in a new conversation.

        Left to a language model, the reply would falsely claim that an action was taken.
        """
        told = await self._told(turn.conversation)
        if not told:
            return None
        if match.intent == "no":
            return translate("answer-no-longer", turn.language)
        with suppress(UnknownApproval):
            asked = await self._approval_queue.get(str(told[0].meta.get("approval")))
            if asked.state in _UNDONE:
                return outcome_text(asked)
        return translate("answer-fine", turn.language)

    def _list(self, turn: Turn, approvals: Sequence[Approval]) -> str:
        """The open approvals as a numbered list; the numbers stay valid until the next list."""
        self._listed[turn.conversation] = tuple(approval.id for approval in approvals)
        if len(approvals) == 1:
            turn.meta["approval"] = approvals[0].id
        return listed(approvals, turn.language)

    async def _decide(
        self, turn: Turn, match: Match, waiting: Sequence[Approval]
    ) -> str | Ambiguity:
        approval = self._meant(turn, match, waiting)
        if not isinstance(approval, Approval):
            return approval
        if why := await self._not_meant(turn, match, approval):
            return f"{translate(why, turn.language)}\n{self._list(turn, [approval])}"
        turn.meta["approval"] = approval.id
        if match.intent in {"deny", "no"}:
            return await self.deny(turn, approval)
        # A fuzzy match of the name does not count as typed.
        machine = match.arguments.get("machine")
        typed = machine if machine is not None and machine in turn.text else None
        if approval.challenge is not None and typed is None:
            return translate("answer-typed", turn.language, challenge=approval.challenge)
        return await self.approve(turn, approval, typed=typed)

    async def take_back(self, turn: Turn, waiting: Sequence[Approval]) -> str | None:
        """Deny the approval requested in the last answer, if still pending; return the reply."""
        last = answer_in(await self._told(turn.conversation))
        asked = last.meta.get("approval") if last is not None else None
        approval = next((a for a in waiting if a.id == asked), None)
        return None if approval is None else await self.deny(turn, approval)

    async def deny(self, turn: Turn, approval: Approval) -> str:
        """Deny an approval; return the reply."""
        await self._approval_queue.deny(approval.id, by=turn.requester, told=True)
        return translate(
            "answer-denied",
            turn.language,
            what=approval.actions.get(turn.language, approval.action),
        )

    async def _not_meant(self, turn: Turn, match: Match, approval: Approval) -> str | None:
        """Return a message key for why the user probably did not mean this approval, or None."""
        # A sentence may wait for its turn, and the question may have come up meanwhile.
        if approval.created_at > turn.said_at:
            return "answer-later"
        if approval.id in (turn.read_back or ()):
            return None
        told = [] if match.arguments else await self._told(turn.conversation)
        if match.intent in {"yes", "no"}:  # refers to the last message, which may be a notice
            is_other = bool(told) and told[0].meta.get("approval") != approval.id
        else:
            last = answer_in(told)
            is_other = last is not None and last.meta.get("approval") not in {None, approval.id}
        return "answer-other" if is_other else None

    def _meant(
        self, turn: Turn, match: Match, waiting: Sequence[Approval]
    ) -> Approval | Ambiguity | str:
        """Return the approval that the user means, or else a clarifying question or a reply that no
        such approval exists.
        """
        number, machine = match.arguments.get("number"), match.arguments.get("machine")
        here = asked_in(turn.conversation, waiting)
        about = here or waiting
        just_read = [a for a in waiting if a.id in (turn.read_back or ())]
        if just_read and not match.arguments:
            return just_read[0]
        # A single approval is number 1 even if no list was shown.
        alone = (here[0].id,) if len(here) == 1 else ()
        numbers = self._listed.get(turn.conversation, alone)
        if number is not None and numbers:
            wanted = numbers[max(0, int(number) - 1) : int(number)]
            if chosen := next((a for a in waiting if a.id in wanted), None):
                return chosen
            return self._which(
                turn, match, translate("answer-no-number", turn.language, number=number), about
            )
        if machine is not None:
            about = [a for a in about if machine in scope_of(a.arguments).names]
            if not about:
                return translate("answer-no-machine", turn.language, machine=machine)
        elif not here:
            return self._which(turn, match, translate("answer-elsewhere", turn.language), about)
        return (
            about[0]
            if len(about) == 1
            else self._which(turn, match, translate("answer-which", turn.language), about)
        )

    def _which(
        self, turn: Turn, match: Match, question: str, approvals: Sequence[Approval]
    ) -> Ambiguity:
        """Ask which listed approval the user means; a bare number is a valid reply."""
        return Ambiguity(
            intent="deny" if match.intent in {"deny", "no"} else "approve",
            tool=None,
            arguments={},
            language=turn.language,
            slot="number",
            said="",
            choices=tuple(str(number) for number in range(1, len(approvals) + 1)),
            unknown=False,
            question=f"{question}\n{self._list(turn, approvals)}",
        )

    async def approve(self, turn: Turn, approval: Approval, *, typed: str | None) -> str:
        """Grant an approval; `typed` is the machine name entered as confirmation, if any."""
        if turn.read_back is not None and approval.id not in turn.read_back:
            turn.meta["approval"] = approval.id
            return translate("call-not-read-back", turn.language, what=approval.action)
        try:
            await self._approval_queue.approve(
                approval.id,
                by=turn.requester,
                typed=typed,
                origin=turn.origin,
                digest=approval.digest,
                said_at=turn.said_at,
            )
        except ToolRefused as error:
            raise translated(error, turn.language) from None
        return translate(
            "answer-approved",
            turn.language,
            what=approval.actions.get(turn.language, approval.action),
        )


def answer_in(told: Sequence[Message]) -> Message | None:
    """The newest assistant message. Pure."""
    return next((message for message in told if message.role is Role.ASSISTANT), None)


def known_to(origin: Origin, approvals: Sequence[Approval]) -> Sequence[Approval]:
    """The approvals visible to an origin: MCP clients see only those made over MCP. Pure."""
    if origin is not Origin.MCP:
        return approvals
    return [approval for approval in approvals if approval.origin is Origin.MCP]


def asked_in(conversation: str, approvals: Sequence[Approval]) -> list[Approval]:
    """The approvals that were asked for in a conversation. Pure."""
    return [approval for approval in approvals if approval.conversation == conversation]


def listed(approvals: Sequence[Approval], language: str) -> str:
    """Open approvals as numbered lines with the beginning of their previews. Pure."""
    lines = []
    for number, approval in enumerate(approvals, 1):
        preview = approval.previews.get(language) or approval.preview
        lines.append(f"{number}. {approval.titles.get(language, approval.title)}")
        lines += [f"   {line}" for line in preview.strip().splitlines()[:_PREVIEW_LINES]]
    return "\n".join(lines)
