"""The gate: the only way to call a tool. It checks arguments and policy, asks for approval, runs
the tool with a timeout, redacts what machines printed and logs the call.

A call that has begun continues even if its caller is cancelled, unless its tool is `stoppable`.
"""

import asyncio
import logging
import sqlite3
import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Coroutine, Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any

from agent_app.approvals.arguments_text import beyond_title, plain_preview
from agent_app.approvals.audit import Audit
from agent_app.approvals.audit_outbox import AuditOutbox, requester_of
from agent_app.approvals.call_log import CallRecord
from agent_app.approvals.canonical import canonical
from agent_app.approvals.outcomes import asking_text
from agent_app.approvals.policy import (
    CHANGES,
    PLAIN_REASONS,
    TAINTED,
    Decision,
    Policy,
    Verdict,
    judge,
    strictest,
)
from agent_app.approvals.policy_file import PolicyFile
from agent_app.approvals.previews import Previews
from agent_app.approvals.queue import PREPARING, ApprovalQueue
from agent_app.approvals.rights import MEMORY_TOOLS, may_call
from agent_app.approvals.titles import titles_of
from agent_app.approvals.tool import Arguments, Tool
from agent_app.approvals.validation import shown, truncated, validate_arguments
from agent_app.errors import ToolFailed, ToolRefused, UnknownTool, translated
from agent_app.events import Hub
from agent_app.records import Caller, Origin, ToolResult
from agent_app.storage.debug import DebugRecord
from agent_app.storage.secrets import AgentRedactor
from agent_app.storage.store import Store
from catalogue.confirmation import Harm, Need, Source, needed
from catalogue.operation import Risk
from catalogue.plans import PLAN_TOOL
from clients.muster_api import on_behalf_of
from fleet.base.database_errors import failure_of
from fleet.base.messages import localized, translate
from fleet.base.processes.async_tasks import cancel_all
from fleet.home.keys import Forbidden, Keyring, KeyRole, logs_denied
from fleet.home.settings import Settings
from fleet.machines.operations.output import visible_to
from standalone.base.errors import MusterError
from standalone.base.redaction import MASK

log = logging.getLogger(__name__)

MOST_OPEN = 50
_KEPT_TAINTS = 1_000
_LONGEST_ERROR = 4_000
_MAY_HAVE_BEGUN = "It may have begun; look before you try again."


@dataclass(frozen=True)
class EndedCall:
    """A call that has returned or failed, or has `asked` for the approval with that id."""

    tool: Tool
    given: Arguments
    caller: Caller
    risk: Risk
    result: ToolResult
    asked: str | None = None


class Gate:
    """All tools of the agent, by name in `tools`; used on the agent's event loop only.

    If there is a `policy_file`, its current rules apply to each call.
    """

    def __init__(
        self,
        tools: Iterable[Tool],
        policy: Policy,
        approval_queue: ApprovalQueue,
        store: Store,
        hub: Hub,
        settings: Settings,
        debug: DebugRecord,
        *,
        redact: AgentRedactor | None = None,
        policy_file: PolicyFile | None = None,
    ) -> None:
        self.tools: dict[str, Tool] = {tool.name: tool for tool in tools}
        self.policy = policy
        self.policy_file = policy_file
        self.redact = redact or AgentRedactor(settings)
        self._keys = Keyring(settings)
        self.audit = Audit(store, self.redact)
        self.outbox = AuditOutbox(self.redact, settings.agent_dir / "audit-outbox.jsonl")
        approval_queue.on_change = self.outbox.decided
        self.on_call: Callable[[EndedCall], Awaitable[None]] | None = None
        self._approval_queue = approval_queue
        self.settings = settings
        self._record = CallRecord(self.audit, hub, debug, self.redact)
        self._groups: dict[str, set[str]] = {}
        self._tasks: set[asyncio.Task[Any]] = set()
        self.previews = Previews(
            self.tools,
            approval_queue,
            begin=self.begin,
            limited=self._limited,
            redact=self.redact,
            longest=settings.tool_output_limit,
        )
        self._tainted: OrderedDict[tuple[str, str], None] = OrderedDict()

    def offer(self, group: str, tools: Iterable[Tool]) -> None:
        """Replace the tools registered under `group`, skipping names that are already taken."""
        for name in self._groups.pop(group, set()):
            self.tools.pop(name, None)
        new = {tool.name: tool for tool in tools if tool.name not in self.tools}
        self.tools |= new
        self._groups[group] = set(new)

    def tools_for(self, role: KeyRole) -> list[Tool]:
        """The tools that this role may call, by name. Safe from any thread."""
        tools = sorted(self.tools.copy().items())
        return [tool for name, tool in tools if may_call(role, name)]

    def tool(self, name: str) -> Tool:
        """Look up a tool by name. Raises UnknownTool, which lists the available tools."""
        tool = self.tools.get(name)
        if tool is None:
            raise UnknownTool(
                f"There is no tool {self.redact(str(name))[:80]!r}.",
                remedy=f"There are: {', '.join(sorted(self.tools))}.",
            )
        return tool

    async def call(self, name: str, arguments: Any, caller: Caller) -> ToolResult:
        """Run the tool, or ask the owner first and return the approval's id at once.

        Raises UnknownTool, ToolRefused (arguments, policy), ToolFailed (also for a timeout), and
        any other MusterError of the tool. Errors contain no secrets.
        """
        risk: Risk | None = None
        caller = caller.model_copy(update={"approval": None, "tainted": self.is_tainted(caller)})
        try:
            tool = self.tool(name)
            if not may_call(caller.role, name, in_room=caller.room is not None):
                _require_operator(caller, name)
            if name == "cluster_logs" and not self._reads_logs(caller):
                raise localized(Forbidden, "room-talk-read-only") if caller.room else logs_denied()
            if tool.by_hand and caller.room:  # or a guest could switch on another room's microphone
                raise localized(ToolRefused, "room-talk-by-hand")
            if tool.by_hand and (caller.by_model or caller.origin is Origin.MCP):
                raise localized(ToolRefused, "call-by-hand")
            given = await self.settled(tool, validate_arguments(tool, arguments))
            _refuse_masks(tool, given, caller)
            risk = tool.risk(given)
            decision = self.judged(tool, given, risk, caller)
            if risk is not Risk.READ or decision.verdict is Verdict.ASK:
                _require_operator(caller)
            if decision.verdict is not Verdict.ALLOW:
                await self._check_may_ask(tool, given, decision)
        except MusterError as error:
            if name in self.tools:
                self.outbox.refused(caller, self.tools[name], arguments, error)
            await self._record.refused(name, arguments, caller, risk, error)
            raise self.clean(translated(error, caller.language)) from None
        if decision.verdict is Verdict.ASK:
            return await self.own(self._ask(tool, given, caller, risk, decision.why))
        work = self.perform(tool, given, caller, risk)
        return await (work if tool.stoppable else self.own(work))

    async def ask_again(self, name: str, arguments: Arguments, caller: Caller) -> ToolResult:
        """Ask for an outdated approval's call as it resolves now, even if the policy allows it."""
        tool, caller = self.tool(name), caller.model_copy(update={"approval": None})
        given = await self.settled(tool, arguments)
        await self._check_may_ask(tool, given, self.judged(tool, given, tool.risk(given), caller))
        return await self._ask(tool, given, caller, tool.risk(given), CHANGES)

    def judged(self, tool: Tool, given: Arguments, risk: Risk, caller: Caller) -> Decision:
        """Return the policy's decision on a tool call whose arguments are already validated."""
        if self.policy_file is not None:
            self.policy = self.policy_file.current(self.tools)
        policy = self.policy.model_copy(update={"allow": ()}) if caller.doubted else self.policy
        decide = partial(judge, policy, tainted=self.is_tainted(caller))
        own = decide(tool=tool.name, risk=risk, arguments=given)
        if (tool.by_hand or tool.always_asks) and own.verdict is Verdict.ALLOW:
            return Decision(verdict=Verdict.ASK, why=CHANGES)
        if own.why == CHANGES and _need(tool, given, risk, caller) is Need.NOTHING:
            return Decision(verdict=Verdict.ALLOW, why="It is harmless, and was asked for by hand.")
        if PLAN_TOOL not in {tool.name, tool.name == "retry_run" and given.get("action")}:
            return own
        steps = [
            decide(tool=step.name, risk=step.risk(arguments), arguments=arguments)
            for step, arguments in self.steps_in(given)
        ]
        # A plan needs no allow rule of its own, and such a rule allows none of its steps.
        is_silent = tool.name == PLAN_TOOL and own.why == CHANGES
        return strictest(steps if is_silent and steps else [own, *steps])

    def steps_in(self, plan: Arguments) -> list[tuple[Tool, Arguments]]:
        """A plan's steps as valid calls, each with the plan's `when` if it takes one.

        Raises UnknownTool or ToolRefused.
        """
        calls: list[tuple[Tool, Arguments]] = []
        for step in plan.get("steps", ()):
            tool = self.tool(step["tool"])
            if tool.name == PLAN_TOOL or tool.by_hand:
                raise localized(ToolRefused, "plan-unknown-step", tool=tool.name)
            is_timed = "when" in plan and "when" in tool.parameters.get("properties", ())
            given = validate_arguments(tool, step.get("arguments", {}))
            calls.append((tool, given | ({"when": plan["when"]} if is_timed else {})))
        return calls

    def is_tainted(self, caller: Caller) -> bool:
        """Whether the caller's turn has read untrusted text."""
        return caller.tainted or (caller.conversation, caller.turn) in self._tainted

    async def settled(self, tool: Tool, given: Arguments) -> Arguments:
        """Resolve valid arguments to their exact form with the tool's `settle`. Raises its errors,
        ToolRefused for invalid arguments, and ToolFailed on a timeout.
        """
        if tool.settle is None:
            return given
        seconds = self.settings.tool_timeout
        return validate_arguments(
            tool, await self._limited(tool.settle(given), seconds, "The action", "")
        )

    async def perform(self, tool: Tool, given: Arguments, caller: Caller, risk: Risk) -> ToolResult:
        """Run an allowed call, log it and sanitise its result. Raises the same errors as `call`."""
        begun = time.perf_counter()
        number = await self._record.begun(tool, given, caller, risk)
        error: MusterError | None = None
        result, requester = None, requester_of(caller)
        try:
            with on_behalf_of(requester):
                ran = await self._within(tool, given, caller)
            visible = visible_to(caller.role, ran, logs=self._reads_logs(caller))
            redact = str if tool.personal else self.redact
            result = shown(visible, redact, self.settings.tool_output_limit)
        except MusterError as failure:
            error = self.clean(translated(failure, caller.language))
        if risk is not Risk.READ and (end := result or error):
            self.outbox.ended(requester, tool, given, end)
        self._note_taint(caller, tainted=result is None or result.untrusted)
        await self._record.ended(
            number,
            tool,
            given,
            caller,
            result=result,
            error=error,
            seconds=time.perf_counter() - begun,
        )
        outcome = result or ToolResult(ok=False, text=str(error))
        await self._report(EndedCall(tool, given, caller, risk, outcome))
        if result is None:
            raise error or ToolFailed("The action gave no result.")
        return result

    def _reads_logs(self, caller: Caller) -> bool:
        return caller.role is KeyRole.OPERATOR or self._keys.reads_logs(caller.requester)

    async def own[T](self, work: Coroutine[Any, Any, T]) -> T:
        """Run `work` in the gate's own task, which continues if the caller is cancelled."""
        return await asyncio.shield(self.begin(work))

    def begin[T](self, work: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        """Start `work` in a background task owned by the gate."""
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._ended)
        return task

    async def close(self, seconds: float = 5.0) -> None:
        """Give running calls a grace period in seconds, then cancel them.

        Approval previews are cancelled immediately and regenerated after a restart.
        """
        self.previews.cancel()
        if self._tasks:
            await asyncio.wait(self._tasks, timeout=seconds)
        await cancel_all(*self._tasks)
        await self._record.close()

    def clean(self, error: MusterError) -> MusterError:
        """Return the error with its message redacted and truncated."""
        error.detail = truncated(self.redact(error.detail), _LONGEST_ERROR)
        error.remedy = truncated(self.redact(error.remedy), _LONGEST_ERROR)
        error.args = (error.detail,)
        return error

    async def _check_may_ask(self, tool: Tool, given: Arguments, decision: Decision) -> None:
        """Raise ToolRefused if this tool call must be refused instead of queued for approval."""
        if decision.verdict is Verdict.DENY:
            raise ToolRefused(
                decision.why, remedy="The setting agent_policy names the policy file."
            )
        if self.redact.holds_secret(canonical(given)):
            raise ToolRefused(
                "The arguments hold a secret, which would be stored on disk with the approval "
                "request.",
                remedy="Let the playbook read it from the secrets file instead.",
            )
        if tool.risk(given) is Risk.DESTRUCTIVE and not tool.challenge(given):
            raise ToolRefused("This action destroys something and names no machine.")
        if len(await self._approval_queue.open()) >= MOST_OPEN:
            raise ToolRefused(
                f"{MOST_OPEN} approvals are open.", remedy="Approve or deny some of them first."
            )

    async def _ask(
        self, tool: Tool, given: Arguments, caller: Caller, risk: Risk, why: str
    ) -> ToolResult:
        needs_name = _need(tool, given, risk, caller) is Need.NAME
        approval = await self._approval_queue.ask(
            tool.name,
            given,
            risk=risk,
            caller=caller,
            preview=PREPARING if tool.preview else plain_preview(tool, given, caller.language),
            actions=titles_of(tool.name, tool.titled, given),
            challenge=tool.challenge(given) if needs_name else None,
            prepared=tool.preview is None,
        )
        waits = ToolResult(ok=True, text="")
        await self._report(EndedCall(tool, given, caller, risk, waits, asked=approval.id))
        await self._record.asked(tool, given, caller, approval, why)
        if not approval.prepared:
            self.previews.prepare(approval)
        # The title already says that it changes something.
        why = "" if why in PLAIN_REASONS else why
        why = translate("call-tainted", caller.language) if why == TAINTED else why
        said = asking_text(approval, why)
        text = self.redact(f"{said}\n{beyond_title(tool, given, caller.language)}".strip())
        return ToolResult(ok=True, text=text, data={"approval": approval.id})

    async def _report(self, call: EndedCall) -> None:
        try:
            if self.on_call is not None:
                await self.on_call(call)
        except sqlite3.Error:  # a full disk must not hide the result, least of all a diagnosis
            log.exception("a task could not be stored")

    async def _within(self, tool: Tool, given: Arguments, caller: Caller) -> ToolResult:
        """Run a tool's work with a timeout, converting every failure to a MusterError."""
        remedy = "" if tool.risk(given) is Risk.READ else _MAY_HAVE_BEGUN
        seconds = tool.timeout or self.settings.tool_timeout
        return await self._limited(tool.run(given, caller), seconds, "The action", remedy)

    async def _limited[T](self, work: Awaitable[T], seconds: float, what: str, remedy: str) -> T:
        task = asyncio.ensure_future(work)
        try:
            # Not asyncio.timeout: a tool that swallows its cancellation would hold us up.
            done, _ = await asyncio.wait({task}, timeout=seconds)
        finally:
            if not task.done():
                task.cancel()
                # It may have something to end elsewhere; closing waits for that.
                self._tasks.add(task)
                task.add_done_callback(self._ended)
        if not done:
            raise ToolFailed(f"{what} did not end within {seconds:g} s.", remedy=remedy)
        try:
            return task.result()
        except MusterError:
            raise
        except (Exception, asyncio.CancelledError) as error:  # the work's cancellation, not ours
            if failure := failure_of(error):
                raise failure from None
            # Not the traceback: it may hold secrets.
            told = self.redact(str(error))[:500]
            log.error("%s failed unexpectedly: %s: %s", what, type(error).__name__, told)
            raise ToolFailed(
                f"{what} failed unexpectedly: {type(error).__name__}.",
                remedy=remedy or "The agent's log says more.",
            ) from None

    def _note_taint(self, caller: Caller, *, tainted: bool) -> None:
        """Mark a turn as having read untrusted text from a tool's result or error message."""
        if tainted:
            self._tainted[caller.conversation, caller.turn] = None
        while len(self._tainted) > _KEPT_TAINTS:
            self._tainted.popitem(last=False)

    def _ended(self, task: asyncio.Task[Any]) -> None:
        self._tasks.discard(task)
        if not task.cancelled():
            task.exception()  # retrieved, so that asyncio does not warn about it


def _need(tool: Tool, given: Arguments, risk: Risk, caller: Caller) -> Need:
    is_click = caller.origin is Origin.PAGE and not caller.by_model
    return needed(Harm(risk, tool.is_harmless(given)), Source.CLICK if is_click else Source.AGENT)


def _refuse_masks(tool: Tool, given: Arguments, caller: Caller) -> None:
    """A model outside the house must not store the mask that it saw in place of the words."""
    if tool.personal and caller.by_model and MASK in canonical(given):
        raise localized(ToolRefused, "call-masked")


def _require_operator(caller: Caller, tool: str = "") -> None:
    if caller.role is KeyRole.HOUSEHOLD:
        subject = "memory" if tool in MEMORY_TOOLS else "fleet"
        raise Forbidden(translate(f"people-not-the-{subject}", caller.language))
    if caller.role is not KeyRole.OPERATOR and caller.room:
        raise Forbidden(translate("room-talk-read-only", caller.language))
    if caller.role is not KeyRole.OPERATOR:
        raise Forbidden(
            translate("role-read-only", caller.language),
            remedy=translate("role-read-only-remedy", caller.language),
        )
