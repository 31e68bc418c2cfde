"""Records each tool call as an audit log row, a signal and a debug record."""

import asyncio
import logging
from collections.abc import Mapping
from typing import Any

from agent_app.approvals.audit import Audit, Outcome
from agent_app.approvals.tool import Arguments, Tool
from agent_app.events import Hub
from agent_app.records import Approval, Caller, Origin, ToolResult
from agent_app.storage.debug import DebugRecord
from agent_app.storage.secrets import AgentRedactor
from catalogue.operation import Risk
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)


class CallRecord:
    """Records the gate's tool calls; used on the agent's event loop."""

    def __init__(self, audit: Audit, hub: Hub, debug: DebugRecord, redact: AgentRedactor) -> None:
        self._audit = audit
        self._hub = hub
        self._debug = debug
        self._redact = redact
        self._waiting: set[asyncio.Task[int]] = set()

    async def begun(self, tool: Tool, given: Arguments, caller: Caller, risk: Risk) -> int | None:
        """Record a call before it starts, and return its row id.

        Returns None for read-only calls, which are recorded afterwards to save a commit.
        """
        self._signal(tool.name, given, caller, "started")
        if risk is Risk.READ:
            return None
        return await self._audit.add(tool.name, _audited(tool, given), caller, risk=risk)

    async def ended(
        self,
        number: int | None,
        tool: Tool,
        given: Arguments,
        caller: Caller,
        *,
        result: ToolResult | None,
        error: MusterError | None,
        seconds: float,
    ) -> None:
        """Record the result or error of the call with this row id."""
        ok = result is not None and result.ok
        told = str(error) if error else None
        outcome: Outcome = "ok" if ok else "failed"
        if number is not None:
            await self._audit.end(number, outcome, seconds, told)
        else:
            await self._add_read(tool, given, caller, outcome, seconds, told)
        self._signal(tool.name, given, caller, "finished", ok=ok, seconds=round(seconds, 3))
        self._debug.record(
            "tool",
            tool=tool.name,
            arguments=dict(given),
            caller=caller.model_dump(mode="json"),
            result=result.model_dump(mode="json") if result else None,
            error=told,
            seconds=seconds,
        )

    async def asked(
        self, tool: Tool, given: Arguments, caller: Caller, approval: Approval, why: str
    ) -> None:
        """Record that a call is waiting for approval."""
        kept = _audited(tool, given)
        await self._audit.add(
            tool.name, kept, caller, risk=approval.risk, outcome="asked", approval=approval.id
        )
        self._signal(tool.name, given, caller, "asks")
        self._debug.record("asked", tool=tool.name, approval=approval.id, why=why)

    async def refused(
        self, name: str, arguments: Any, caller: Caller, risk: Risk | None, error: MusterError
    ) -> None:
        """Record a refused call."""
        given = arguments if isinstance(arguments, Mapping) else {}
        name, told = self._redact(str(name))[:100], str(error)
        await self._audit.add(name, given, caller, risk=risk, outcome="refused", error=told)
        self._signal(name, given, caller, "refused")
        self._debug.record("refused", tool=name, arguments=dict(given), error=told)

    async def close(self) -> None:
        """Wait until all rows are committed."""
        await asyncio.gather(*self._waiting, return_exceptions=True)

    async def _add_read(
        self,
        tool: Tool,
        given: Arguments,
        caller: Caller,
        outcome: Outcome,
        seconds: float,
        error: str | None,
    ) -> None:
        """Record a read-only tool call. MCP callers wait until the row is committed; in a
        conversation, the row is committed with the agent's answer.
        """
        lazily = caller.origin is not Origin.MCP
        row = self._audit.add(
            tool.name,
            _audited(tool, given),
            caller,
            risk=Risk.READ,
            outcome=outcome,
            seconds=seconds,
            error=error,
            lazily=lazily,
        )
        if not lazily:
            await row
            return
        task = asyncio.create_task(row)
        self._waiting.add(task)
        task.add_done_callback(self._written)
        # Once it has run it has its place among the work of the store, before the answer.
        await asyncio.sleep(0)

    def _written(self, task: asyncio.Task[int]) -> None:
        self._waiting.discard(task)
        if not task.cancelled() and (error := task.exception()) is not None:
            log.error("a call is missing in the audit: %s", type(error).__name__)

    def _signal(self, name: str, given: Arguments, caller: Caller, state: str, **more: Any) -> None:
        shown_arguments = self._redact.value(dict(given))
        self._hub.publish(
            "tool",
            caller.conversation,
            turn=caller.turn,
            tool=name,
            arguments=shown_arguments,
            state=state,
            **more,
        )


def _audited(tool: Tool, given: Arguments) -> Arguments:
    """No mask recognises every secret in a person's words, such as "the code is 8842"."""
    return {} if tool.personal else given
