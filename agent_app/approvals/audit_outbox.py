"""The agent's reports for Muster's audit log. They wait on disk while the API is away."""

import asyncio
import re
import threading
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from agent_app.approvals.titles import titles_of
from agent_app.approvals.tool import Arguments, Tool
from agent_app.records import Approval, ApprovalState, Caller, ToolResult
from agent_app.storage.secrets import masked
from catalogue.operation import Risk
from clients.muster_api import MusterApi
from fleet.home.audit import RUN_ID, AuditReport, Outcome, Requester, english
from fleet.home.audit_spool import AuditSpool
from fleet.home.state.reading import warn_of_loss
from fleet.home.state.survey import is_empty
from standalone.base.errors import MusterError

_MOST_WAITING = 10_000
_LAST_SECONDS = 2.0
_OUTCOMES: dict[ApprovalState, Outcome] = {
    ApprovalState.RUNNING: "started",
    ApprovalState.DENIED: "denied",
    ApprovalState.EXPIRED: "denied",
    ApprovalState.VOID: "refused",
    ApprovalState.NOT_RUN: "failed",
}
# What a tool's own functions raise for arguments that were refused.
_UNFIT = (MusterError, LookupError, TypeError, ValueError, AttributeError)


def requester_of(caller: Caller) -> Requester:
    """The caller, for one change."""
    new = Requester(who=caller.requester, entrance=caller.origin.value)
    return new.model_copy(update={"change": caller.approval}) if caller.approval else new


class AuditOutbox:
    def __init__(self, redact: Callable[[str], str], file: Path) -> None:
        self._redact = redact
        self._waiting: deque[AuditReport] = deque(maxlen=_MOST_WAITING)
        self._sending = asyncio.Lock()
        self._spool, self._writing = AuditSpool(file), threading.Lock()
        # Once the file has been written, an empty one means damage.
        self._used = file.with_suffix(".used")
        with suppress(OSError):
            if self._used.exists() and is_empty(file):
                warn_of_loss(file)
                self._spool.clear()
            self._waiting.extend(each.report for each in self._spool.read())

    def add(self, report: AuditReport) -> None:
        """Safe from any thread."""
        report = report.cleaned(self._redact)
        with self._writing, suppress(OSError):  # with a full disk, it still waits in memory
            self._waiting.append(report)
            if len(self._waiting) < _MOST_WAITING:
                self._spool.add(report)
                self._used.touch(0o600)

    def ended(
        self, by: Requester, tool: Tool, given: Arguments, end: ToolResult | MusterError
    ) -> None:
        report = self._report(by, tool, given)
        if isinstance(end, MusterError):
            self.add(report.ended_by(end))
        elif re.fullmatch(RUN_ID, run := str(end.data.get("run"))):
            self.add(report.ended("started", run=run))
        elif end.ok:
            self.add(report.ended("scheduled" if "when" in given else "ok"))
        else:
            self.add(report.ended("failed", "" if end.untrusted else end.text))

    def refused(self, caller: Caller, tool: Tool, given: Any, error: MusterError) -> None:
        with suppress(*_UNFIT):
            if tool.risk(given) is Risk.READ:
                return
        self.add(self._report(requester_of(caller), tool, given).ended("refused", english(error)))

    def decided(self, approval: Approval) -> None:
        if approval.risk is Risk.READ or not (outcome := _OUTCOMES.get(approval.state)):
            return
        by = Requester(who=approval.requester, entrance=approval.origin.value, change=approval.id)
        report = by.asks(approval.tool, {"en": approval.tool} | approval.actions)
        if approval.state is ApprovalState.DENIED:
            self.add(report.ended(outcome, f"Denied by {approval.decided_by}."))
        else:
            approver = approval.decided_by or ""
            self.add(report.ended(outcome, approval.result or "", approved_by=approver))

    async def send(self, api: MusterApi) -> None:
        """Deliver the reports in order. Raises MusterError, and keeps the rest."""
        async with self._sending:
            while self._waiting:
                await api.report_change(self._waiting[0])
                with self._writing, suppress(OSError):
                    self._waiting.popleft()
                    if not self._waiting:
                        self._spool.clear()

    async def close(self, api: MusterApi) -> None:
        with suppress(MusterError, TimeoutError):
            await asyncio.wait_for(self.send(api), _LAST_SECONDS)

    def _report(self, by: Requester, tool: Tool, given: Any) -> AuditReport:
        try:
            titles = titles_of(tool.name, tool.titled, masked(dict(given), self._redact))
        except _UNFIT:
            return by.asks(tool.name, tool.description.partition("\n")[0])
        return by.asks(tool.name, titles)
