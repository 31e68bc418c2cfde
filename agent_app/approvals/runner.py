"""Runs each approved call exactly once or reports it as not run, even after a crash."""

import asyncio
import logging
import sqlite3
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress
from datetime import timedelta
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.outcomes import outcome_meta, outcome_text, waiting_text
from agent_app.approvals.policy import Verdict
from agent_app.approvals.queue import ApprovalQueue
from agent_app.approvals.tool import Tool
from agent_app.approvals.validation import validate_arguments
from agent_app.errors import AlreadyDecided, ToolRefused, UnknownTool, translated
from agent_app.records import Approval, ApprovalState, Caller, Origin, ToolResult
from catalogue.guard import covers
from catalogue.operation import Risk
from catalogue.plans import is_plan
from clients.errors import ServiceUnreachable
from fleet.base.messages import localized, translate
from fleet.base.processes.async_tasks import cancel_all, wait_at_most
from fleet.home.keys import KeyRole
from standalone.base.errors import MusterError, PreviewOutdated

log = logging.getLogger(__name__)

Tell = Callable[[str, str, dict[str, Any]], Awaitable[None]]
State = ApprovalState
MAY_HAVE_BEGUN = "It may have begun; look before you try again."
TOO_LATE = "The agent was away for too long after that; ask and approve it anew."
_SEVERITY = {Risk.READ: 0, Risk.WRITE: 1, Risk.DESTRUCTIVE: 2}
_STORED_OUTCOMES = {State.DENIED: "denied", State.DONE: "unknown"}
_AGAIN_SECONDS = 2.0
_LOOK_SECONDS = 15.0
# How many seconds an approved call waits for its tool or for Prefect.
_PATIENCE = timedelta(minutes=15)


async def run_approved(
    gate: Gate, approval_queue: ApprovalQueue, approval: Approval, *, again: bool = False
) -> ToolResult:
    """Run an approved call and store its result in the approval.

    `again` also runs a call that a dead process had begun, if its tool is idempotent. Raises
    AlreadyDecided or UnknownTool. If an idempotent tool may be retried, also raises
    ServiceUnreachable or ToolFailed (timeout); the approval then keeps its state.
    """
    approval = await approval_queue.get(approval.id)
    end = State.NOT_RUN
    try:
        tool, risk = may_still_run(gate, approval)
        # What has begun may have changed what its arguments were made of.
        if approval.state is State.APPROVED:
            end = State.VOID
            await check_still_meant(gate, approval)
    except UnknownTool, ServiceUnreachable:
        raise
    except MusterError as error:
        # A row that was changed is void before anything else is said of it.
        taken = await approval_queue.claim(approval.id, again=again)
        said = str(translated(error, approval.language))
        if isinstance(error, PreviewOutdated):
            said = await _offer_again(gate, taken, error)
        if end is State.NOT_RUN:
            said = translate("call-not-run", approval.language, reason=said)
        await approval_queue.finish(taken.id, end, said)
        return ToolResult(ok=False, text=str(error))
    taken = await approval_queue.claim(approval.id, again=again and tool.idempotent)
    try:
        result = await gate.perform(tool, taken.arguments, _caller_of(taken), risk)
    except MusterError as error:
        if tool.idempotent and isinstance(error, ServiceUnreachable):
            raise
        await approval_queue.finish(
            taken.id, State.DONE, translate("call-failed", taken.language, reason=error)
        )
        return ToolResult(ok=False, text=str(error))
    text = f"{result.text}\n{result.link}" if result.link else result.text
    await approval_queue.finish(taken.id, State.DONE, text, result.details)
    return result


async def _offer_again(gate: Gate, approval: Approval, error: PreviewOutdated) -> str:
    """Ask for the same call with a new preview, and say why."""
    why = translated(error, approval.language).detail
    try:
        asked = await gate.ask_again(approval.tool, approval.arguments, _caller_of(approval))
    except MusterError as refusal:
        return f"{why} {translated(refusal, approval.language)}"
    said = f"{why} {translate('preview-outdated-again', approval.language)}\n{asked.text}"
    if approval.origin is Origin.MCP:  # its client has no list of approvals
        said += f"\nApproval {asked.data['approval']}: a person decides it."
    return said


def _caller_of(approval: Approval) -> Caller:
    return Caller(
        conversation=approval.conversation,
        turn=approval.id,
        requester=approval.requester,
        # The gate lets only operators request an approval.
        role=KeyRole.OPERATOR,
        origin=approval.origin,
        approval=approval.id,
        language=approval.language,
    )


def may_still_run(gate: Gate, approval: Approval) -> tuple[Tool, Risk]:
    """Recheck an approved call and return its tool. Raises UnknownTool, or ToolRefused if the call
    is now invalid, riskier or denied.
    """
    tool = gate.tool(approval.tool)
    given = validate_arguments(tool, approval.arguments)
    risk = tool.risk(given)
    if given != approval.arguments or _SEVERITY[risk] > _SEVERITY[approval.risk]:
        raise localized(ToolRefused, "call-changed")
    caller = _caller_of(approval)
    decision = gate.judged(tool, given, risk, caller)
    if decision.verdict is Verdict.DENY:
        raise ToolRefused(decision.why)
    return tool, risk


async def check_still_meant(gate: Gate, approval: Approval) -> None:
    """Raise ToolRefused or ToolFailed if the arguments now resolve differently, because a machine
    name was reused or a run is gone. Raises ServiceUnreachable.
    """
    settled = await gate.settled(gate.tool(approval.tool), approval.arguments)
    _require_same(dict(settled), dict(approval.arguments))


def _require_same(now: dict[str, Any], then: dict[str, Any]) -> None:
    if is_plan(now) and is_plan(then) and len(now["steps"]) == len(then["steps"]):
        for step, approved in zip(now.pop("steps"), then.pop("steps"), strict=True):
            _require_same(*({**s["arguments"], "tool": s["tool"]} for s in (step, approved)))
    subject = now.get("name") or now.get("volume") or now.get("machine")
    if subject and now.get("basis") != then.get("basis"):
        raise localized(PreviewOutdated, "preview-outdated", job=subject)
    losses, accepted = (_kinds(each.pop("accept", None) or ()) for each in (now, then))
    if not covers(accepted, losses):
        raise localized(ToolRefused, "call-costs-more")
    if now | {"force": True} != then | {"force": True}:  # a loss that has passed is no obstacle
        raise localized(ToolRefused, "call-target-gone")


def _kinds(accepted: str | Iterable[str]) -> set[str]:
    """The accepted kinds of loss: an operation's tool has them as text, and a flow's as a list."""
    return set(accepted.split(",") if isinstance(accepted, str) else accepted)


class ApprovalRunner:
    """Runs approved calls, expires undecided approvals, and reports outcomes to conversations.

    `tell(conversation, text, meta)` posts a message. `meta["key"]` identifies the outcome, so that
    a message repeated after a crash is dropped.
    """

    def __init__(self, gate: Gate, approval_queue: ApprovalQueue, tell: Tell) -> None:
        self._gate = gate
        self._approval_queue = approval_queue
        self._tell = tell
        self._busy: set[str] = set()
        self._adopted: set[str] = set()
        self._waiting: set[str] = set()
        self._outcomes: dict[str, str] = {}
        self._unprepared = False
        self._telling = asyncio.Lock()
        self._loop: asyncio.Task[None] | None = None

    async def start(self) -> None:
        """Recover the calls left by the previous process, then start the background loop.

        Calls that were approved long ago but never started are skipped as stale.
        """
        for approval in await self._approval_queue.in_state(State.APPROVED):
            if self._approval_queue.decided_ago(approval) > _PATIENCE:
                await self._approval_queue.finish(approval.id, State.NOT_RUN, TOO_LATE)
        for approval in await self._approval_queue.in_state(State.RUNNING):
            await self._adopt(approval)
        self._loop = asyncio.create_task(self._keep_order())

    async def stop(self) -> None:
        """Stop the background loop. Running tool calls continue in the gate's own tasks."""
        await cancel_all(self._loop)

    async def tend(self) -> None:
        """Expire, preview, run and report the approvals that are due; `start` loops over this."""
        await self._approval_queue.expire()
        await self._gate.previews.cancel_decided()
        unprepared = [a for a in await self._approval_queue.in_state(State.OPEN) if not a.prepared]
        for approval in unprepared:
            self._gate.previews.prepare(approval)
        self._unprepared = bool(unprepared)
        for approval in await self._approval_queue.in_state(State.APPROVED):
            self._run_soon(approval.id)
        for approval_id in tuple(self._adopted):
            self._run_soon(approval_id)
        await self._tell_all()

    async def _adopt(self, approval: Approval) -> None:
        """Recover a call that was running when the previous process died."""
        tool = self._gate.tools.get(approval.tool)
        if tool is not None and not tool.idempotent:
            await self._approval_queue.finish(approval.id, State.NOT_RUN, MAY_HAVE_BEGUN)
        else:
            self._adopted.add(approval.id)

    async def _keep_order(self) -> None:
        while True:
            self._approval_queue.changes.clear()
            try:
                await self.tend()
                await asyncio.to_thread(self._gate.redact.refresh)
                left = await self._approval_queue.seconds_to_expiry()
            except Exception:
                log.exception("keeping the approvals in order failed")
                left = None
            is_short = self._adopted or self._busy or self._unprepared
            waiting = _AGAIN_SECONDS if is_short else _LOOK_SECONDS
            seconds = waiting if left is None else min(left + 0.01, waiting)
            await wait_at_most(self._approval_queue.changes, seconds)

    def _run_soon(self, approval_id: str) -> None:
        if approval_id not in self._busy:
            self._busy.add(approval_id)
            self._gate.begin(self._run(approval_id))

    async def _run(self, approval_id: str) -> None:
        try:
            approval = await self._approval_queue.get(approval_id)
            again = approval_id in self._adopted and approval.state is State.RUNNING
            if again and not self._gate.tool(approval.tool).idempotent:
                await self._approval_queue.finish(approval_id, State.NOT_RUN, MAY_HAVE_BEGUN)
            result = await run_approved(self._gate, self._approval_queue, approval, again=again)
            if approval.origin is Origin.PAGE:
                self._outcomes[approval_id] = "ok" if result.ok else "failed"
            self._adopted.discard(approval_id)
            self._waiting.discard(approval_id)
        except AlreadyDecided:
            self._adopted.discard(approval_id)
        except (UnknownTool, ServiceUnreachable) as error:
            await self._wait_or_give_up(approval_id, error)
        except Exception as error:
            log.exception("an approved call could not be taken up")
            await self._retry_or_fail(approval_id, error)
        finally:
            self._busy.discard(approval_id)
            self._approval_queue.changes.set()

    async def _retry_or_fail(self, approval_id: str, error: Exception) -> None:
        """Retry a database error, such as a full disk, for a while. Any other ends the call."""
        with suppress(sqlite3.OperationalError):
            approval = await self._approval_queue.get(approval_id)
            is_late = self._approval_queue.decided_ago(approval) > _PATIENCE
            if is_late or not isinstance(error, sqlite3.OperationalError):
                kind = type(error).__name__
                said = translate("call-internal-error", approval.language, kind=kind)
                await self._give_up(approval, said)
                return
        # It may be marked as running, and `tend` would then never return to it.
        self._adopted.add(approval_id)
        await asyncio.sleep(_AGAIN_SECONDS)

    async def _wait_or_give_up(self, approval_id: str, error: MusterError) -> None:
        approval = await self._approval_queue.get(approval_id)
        if self._approval_queue.decided_ago(approval) < _PATIENCE:
            if approval.state is State.RUNNING:
                self._adopted.add(approval_id)
            if isinstance(error, ServiceUnreachable) and approval_id not in self._waiting:
                self._waiting.add(approval_id)
                await self._tell_waiting(approval, error)
            await asyncio.sleep(_AGAIN_SECONDS)
            return
        await self._give_up(approval, str(error))

    async def _give_up(self, approval: Approval, reason: str) -> None:
        said = translate("call-not-run", approval.language, reason=reason)
        begun = f" {MAY_HAVE_BEGUN}" if approval.state is State.RUNNING else ""
        await self._approval_queue.finish(approval.id, State.NOT_RUN, said + begun)
        self._adopted.discard(approval.id)
        self._waiting.discard(approval.id)

    async def _tell_waiting(self, approval: Approval, error: MusterError) -> None:
        log.warning("approval %s waits: %s", approval.id, self._gate.redact(str(error)))
        text = waiting_text(approval, _PATIENCE.seconds // 60)
        meta = {"approval": approval.id, "key": f"approval-waits:{approval.id}"}
        await self._tell(approval.conversation, text, meta)

    async def _tell_all(self) -> None:
        async with self._telling:
            for approval in await self._approval_queue.untold():
                if approval.origin is Origin.PAGE and approval.id in self._busy:
                    continue  # until its outcome is known here
                meta = {
                    "approval": approval.id,
                    "key": f"approval:{approval.id}",
                    # A result may quote what a machine said.
                    "untrusted": approval.state is State.DONE,
                } | outcome_meta(approval)
                if approval.origin is Origin.PAGE:
                    stored = _STORED_OUTCOMES.get(approval.state, "failed")
                    outcome = self._outcomes.pop(approval.id, stored)
                    meta |= {"button": outcome, "title": approval.action}
                await self._tell(approval.conversation, outcome_text(approval), meta)
                await self._approval_queue.note_told(approval.id)
