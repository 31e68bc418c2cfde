"""Stores tasks as the gate reports its calls, and reads them with their approvals and runs."""

import asyncio
import json
import sqlite3
import uuid
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from agent_app.approvals.gate import EndedCall
from agent_app.approvals.rows import KEPT_FOR, moment
from agent_app.approvals.titles import titles_of
from agent_app.events import redacted
from agent_app.records import Caller, Origin
from agent_app.runs.tasks import UNFINISHED, Diagnosis, State, Task, diagnosis_for
from agent_app.storage.store import Store
from catalogue.operation import Risk

DIAGNOSE = "troubleshoot"
_RECENT = 20
_SELECT = (
    "SELECT task, a.state AS decision, a.result, r.state AS ending, r.notice FROM tasks"
    " LEFT JOIN approvals a ON a.id = tasks.id LEFT JOIN watched_runs r ON r.id = tasks.run WHERE "
)
_OF_APPROVAL: dict[str, State] = {
    "open": "waits",
    "approved": "running",
    "running": "running",
    "denied": "denied",
    "expired": "denied",
}
_OF_RUN: dict[str, State] = {"COMPLETED": "unverified", "CANCELLED": "cancelled"}


@dataclass(frozen=True)
class TaskLog:
    """The table `tasks`. A follow-up makes its calls in a turn that has its task's id."""

    store: Store
    redact: Callable[[str], str] = str
    opened: asyncio.Event = field(default_factory=asyncio.Event)

    async def record(self, call: EndedCall) -> None:
        """Note a diagnosis, a request for approval, or a change. Other calls are no tasks."""
        caller, result = call.caller, call.result
        if caller.approval:
            if task := await self.get(caller.approval):
                await self.save(_after(task, call))
        elif call.asked or call.risk is not Risk.READ:
            task = await self._proposal(call)
            await self.save(task if call.asked else _after(task, call))
        elif call.tool.name == DIAGNOSE and result.ok:
            task = await self._new(caller, "diagnosed")
            if caller.by_model or not task.step:  # else it is the follow-up's own check
                found = Diagnosis(arguments={**call.given}, fault=result.data.get("lead"))
                await self.save(task.having(diagnosis=found))

    async def save(self, task: Task) -> None:
        written = json.dumps(redacted(task.model_dump(mode="json"), self.redact))
        row = (task.id, task.caller.conversation, moment(task.at), task.run, task.is_open, written)

        def write(connection: sqlite3.Connection) -> None:
            connection.execute("REPLACE INTO tasks VALUES (?, ?, ?, ?, ?, ?)", row)
            old = (moment(task.at - KEPT_FOR),)
            connection.execute("DELETE FROM tasks WHERE is_open = 0 AND at < ?", old)

        await self.store.run(write, shares=True)
        if task.is_open:
            self.opened.set()

    async def get(self, task_id: str) -> Task | None:
        return next(iter(await self._select("tasks.id = ?", task_id)), None)

    async def recent(self, caller: Caller) -> list[Task]:
        """The tasks of the caller's conversation, newest first. MCP clients see only MCP's."""
        where = "tasks.conversation = ? ORDER BY at DESC LIMIT ?"
        found = await self._select(where, caller.conversation, _RECENT)
        return [
            t for t in found if caller.origin is not Origin.MCP or t.caller.origin is Origin.MCP
        ]

    async def open(self) -> list[Task]:
        return await self._select("is_open = 1")

    async def due(self) -> list[Task]:
        """The open tasks whose end the conversation has been told."""
        return await self._select("is_open = 1 AND a.told IS NOT 0 AND r.told IS NOT 0")

    async def _select(self, where: str, *values: object) -> list[Task]:
        return [_task(dict(row)) for row in await self.store.execute(_SELECT + where, values)]

    async def _new(self, caller: Caller, state: State) -> Task:
        before = await self.get(caller.turn)
        return Task(
            id=uuid.uuid4().hex,
            at=datetime.now(UTC),
            caller=caller,
            state=state,
            request=before.request if before else caller.turn,
            step=before.step + 1 if before else 0,
        )

    async def _proposal(self, call: EndedCall) -> Task:
        task = await self._new(call.caller, "waits")
        recent = [] if call.risk is Risk.READ else await self.recent(call.caller)
        return task.having(
            id=call.asked or task.id,
            titles=titles_of(call.tool.name, call.tool.titled, call.given),
            diagnosis=diagnosis_for(call.given, recent, task.at),
            # Any other result reaches the model within its turn.
            resumes_model=call.caller.by_model and bool(call.asked or "run" in call.result.data),
        )


def _after(task: Task, call: EndedCall) -> Task:
    """The task once its tool has returned."""
    result = call.result
    if "when" in call.given and result.ok:
        return task.having(state="scheduled", outcome=result.text, is_open=False)
    run = None if call.tool.name == "cancel_run" else result.data.get("run")
    return task.having(
        state="failed" if not result.ok else "running" if run else "unverified",
        run=run,
        outcome=result.text,
        details=result.details if task.resumes_model else None,
        is_open=task.resumes_model or task.diagnosis is not None,
    )


def _task(row: Mapping[str, Any]) -> Task:
    task, decision = Task.model_validate_json(row["task"]), row["decision"]
    if task.state == "waits" or _OF_APPROVAL.get(decision) in UNFINISHED:
        state = _OF_APPROVAL.get(decision, "failed")
        return task.having(state=state, outcome=(row["result"] or "") if state == "failed" else "")
    if task.state != "running":
        return task
    if row["ending"] is None:  # the tool named a run that Muster does not watch
        return task.having(state="unverified")
    if row["notice"] is None:
        return task.having(outcome="")
    return task.having(state=_OF_RUN.get(row["ending"], "failed"), outcome=row["notice"])
