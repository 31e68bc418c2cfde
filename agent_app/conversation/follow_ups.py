"""After a change has run: repeats its diagnosis, and lets the model that proposed it continue.

A task stays open until both are done, so a restarted agent catches up.
"""

import asyncio
import logging
import time
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.tool import Arguments
from agent_app.conversation.conversations import CONTINUES, Conversations
from agent_app.conversation.turns import Turn
from agent_app.records import Caller, Role, ToolResult, is_author
from agent_app.routing.router import Router
from agent_app.runs.task_log import DIAGNOSE, TaskLog
from agent_app.runs.tasks import UNFINISHED, Fault, Task
from agent_app.tools.troubleshooting.verdict import Verdict, narrowed, unknown, verdict
from clients.errors import ServiceUnreachable
from fleet.base.messages import translate
from fleet.base.processes.async_tasks import cancel_all, wait_at_most
from fleet.home.keys import Keyring
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

MOST_STEPS = 5
"""How often a model continues after one sentence of the owner."""
SETTLE_SECONDS = 3.0
"""A service that crashes just after its start must not count as running."""
LAG_SECONDS = 150.0
"""How long the monitor gets to notice a fix."""
_AGAIN_SECONDS = 30.0
_CONTINUE = (
    "[The call that you proposed has ended:\n{outcome}\nThe owner had said: {said}\n"
    "Continue: if more is needed for that, look or propose the next change. Otherwise check the "
    "result, unless Muster has, and report it in one sentence, in the owner's language.]"
)


@dataclass
class FollowUps:
    """Follows up on open tasks, side by side; used on the agent's event loop."""

    tasks: TaskLog
    gate: Gate
    conversations: Conversations
    router: Router

    def __post_init__(self) -> None:
        self._loop: asyncio.Task[None] | None = None
        self._busy: dict[str, asyncio.Task[None]] = {}

    def start(self) -> None:
        self._loop = asyncio.create_task(self._watch())

    async def stop(self) -> None:
        await cancel_all(self._loop, *self._busy.values())

    async def tell(self, conversation: str, text: str, meta: dict[str, Any]) -> None:
        """Post a notice about an approval or run. If a follow-up comes, `meta["follow_up"]` is the
        key of its last message, for clients that would otherwise leave.
        """
        for task in await self.tasks.open():
            is_its_end = meta.get("run", meta.get("approval", "")) in {task.run, task.id}
            if is_its_end and task.state not in {*UNFINISHED, "cancelled"}:
                meta = meta | {"follow_up": _last_key(task)}
        await self.conversations.tell(conversation, self.gate.redact(text), meta)

    async def _watch(self) -> None:
        while True:
            self.tasks.opened.clear()
            self._busy = {key: work for key, work in self._busy.items() if not work.done()}
            try:
                for task in await self.tasks.due():
                    if task.id not in self._busy:
                        self._busy[task.id] = asyncio.create_task(self._follow(task))
                seconds = 0.5 if await self.tasks.open() else None
            except Exception:
                log.exception("the open tasks could not be read")
                seconds = _AGAIN_SECONDS
            await wait_at_most(self.tasks.opened, seconds)

    async def _follow(self, task: Task) -> None:
        try:
            if task.state != "cancelled":
                task = await self._verified(task)
                if task.resumes_model:
                    await self._resume(task)
            await self.tasks.save(task.having(is_open=False))
        except Exception:
            log.exception("a task's follow-up failed")
            await asyncio.sleep(_AGAIN_SECONDS)

    async def _verified(self, task: Task) -> Task:
        """Repeat the task's diagnosis, if it has one; store the verdict and post it."""
        if task.diagnosis is None or (fault := task.diagnosis.fault) is None:
            return task
        if not task.verdict:
            caller = task.caller.model_copy(update={"turn": task.id, "by_model": False})
            found = await self._check(narrowed(task.diagnosis.arguments, fault), fault, caller)
            state = "failed" if task.state == "failed" else found.state
            task = task.having(state=state, verdict=found.text)
            await self.tasks.save(task)
        key = f"verdict:{task.id}" if task.resumes_model else _last_key(task)
        meta = {"key": key, "task": task.state, "untrusted": True}
        await self.conversations.tell(task.caller.conversation, task.verdict, meta)
        return task

    async def _check(self, arguments: Arguments, fault: Fault, caller: Caller) -> Verdict:
        since, deadline = datetime.now(UTC), time.monotonic() + LAG_SECONDS
        await asyncio.sleep(SETTLE_SECONDS)
        while True:
            try:
                result = await self.gate.call(DIAGNOSE, arguments, caller)
                found = verdict(fault, result.data, since, caller.language)
            except MusterError as error:
                may_lag = isinstance(error, ServiceUnreachable)
                found = unknown(error.detail, caller.language, may_lag=may_lag)
            if not found.may_lag or time.monotonic() >= deadline:
                return found
            await asyncio.sleep(_AGAIN_SECONDS)

    async def _resume(self, task: Task) -> None:
        conversation, meta = task.caller.conversation, {"key": _last_key(task)}
        if task.step < MOST_STEPS and (turn := await self._next_turn(task)):
            outcome = ToolResult(
                ok=True, text=task.text("en"), details=task.details, untrusted=True
            )
            note = _CONTINUE.format(outcome=outcome.marked, said=turn.text)
            turn.meta |= meta | {CONTINUES: note}
            await self.conversations.resume(turn)
        else:
            text = translate("task-paused", task.caller.language)
            await self.conversations.tell(conversation, text, meta)

    async def _next_turn(self, task: Task) -> Turn | None:
        """A turn with the asker's rights; None if their key, their words or the model is gone."""
        caller, reach = task.caller, task.caller.reach
        keys = await asyncio.to_thread(lambda: Keyring(self.router.settings).listing())
        if key := next((each for each in keys if is_author(each, caller.requester, task.at)), None):
            reach = reach.model_copy(update={"outside": reach.outside and key.outside})
        elif caller.requester.startswith(f"{caller.role}:"):
            return None
        messages = await self.conversations.conversation_log.messages(caller.conversation)
        said = next((m.text for m in messages if (m.turn, m.role) == (task.request, Role.USER)), "")
        expert = self.router.in_use(caller.conversation, said, reach)
        if not (said and expert and expert.tools):
            return None
        return Turn(
            caller.conversation,
            said,
            caller.requester,
            caller.origin,
            caller.language,
            role=caller.role,
            reach=reach,
            id=task.id,
            # Nobody has asked for a further change, so no policy allows one without approval.
            doubted=True,
            tainted=True,
        )


def _last_key(task: Task) -> str:
    return f"task:{task.id}"
