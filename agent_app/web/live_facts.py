"""Reads the facts that the page keeps current; used on the web server's event loop.

The policy judges every read. A machine is asked at most once per interval, whoever reads, and over
one SSH session. The audit gets one row an hour for each fact and machine; the chat gets nothing.
"""

import asyncio
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Any

from agent_app.approvals.canonical import canonical
from agent_app.approvals.policy import Decision
from agent_app.records import Caller
from agent_app.tools.machines.ssh import check_pinned
from catalogue.fact import Fact
from catalogue.look import Answer, failed, look
from catalogue.operation import Risk, Values
from catalogue.parameters import as_arguments
from clients.ssh.session import Session, SessionShell
from fleet.base.processes.async_tasks import cancel_all
from fleet.home.keys import KeyRole
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from agent_app.services import Services

# Readers share an answer, so it is read for no single key. The routes admit only operators.
_CALLER = Caller(conversation="page", turn="", requester="Mission Control", role=KeyRole.OPERATOR)
_AUDIT_SECONDS = 3600
_RETRY_SECONDS = 15
_REST = 3
"""A slow fact rests this many times as long as it took."""


@dataclass
class _Read:
    task: asyncio.Task[Answer]
    seq: int
    at: datetime = field(default_factory=lambda: datetime.now(UTC))
    valid_until: float = float("inf")


class LiveFacts:
    def __init__(self, services: Services, clock: Callable[[], float] = time.monotonic) -> None:
        self._services = services
        self._clock = clock
        self._reads: dict[tuple[str, ...], _Read] = {}
        self._sessions: dict[tuple[object, ...], Session] = {}
        self._audited: dict[tuple[str, str], float] = {}

    async def judged(self, fact: Fact, values: Values, machine: Machine) -> Decision:
        """The policy's decision, as for the fact's tool."""
        gate, given = self._services.gate, _arguments(fact, values, machine)

        async def judge() -> Decision:
            tool = gate.tool(fact.tool)
            return gate.judged(tool, given, tool.risk(given), _CALLER)

        return await self._services.on_main(judge())

    async def read(self, fact: Fact, values: Values, machine: Machine) -> tuple[Answer, datetime]:
        """The answer of an allowed read, and its time."""
        now, seq = self._clock(), self._services.hub.seq
        self._reads = {key: each for key, each in self._reads.items() if each.valid_until > now}
        # With the status, so that "is offline" is not shown for a machine that is back.
        key = machine.id, machine.health.status, fact.name, canonical(values)
        read = self._reads.get(key)
        # A signal, such as the end of a run, may mean that the machine has changed.
        if not read or (read.seq != seq and read.task.done() and not _has_failed(read.task)):
            task = asyncio.create_task(self._ask(fact, values, machine))
            read = self._reads[key] = _Read(task, seq)
            task.add_done_callback(partial(self._ended, read, fact, now))
        return await asyncio.shield(read.task), read.at

    async def close(self) -> None:
        await cancel_all(*(each.task for each in self._reads.values()))
        await asyncio.gather(*(asyncio.to_thread(each.close) for each in self._sessions.values()))

    def _ended(self, read: _Read, fact: Fact, began: float, task: asyncio.Task[Answer]) -> None:
        now = self._clock()
        due = max(began + fact.panel.every, now + _REST * (now - began))
        read.valid_until = now + _RETRY_SECONDS if _has_failed(task) else due

    async def _ask(self, fact: Fact, values: Values, machine: Machine) -> Answer:
        settings, redact = self._services.settings, self._services.gate.redact
        try:
            await asyncio.to_thread(check_pinned, settings, machine)
        except MusterError as error:
            return failed(machine.name, error, redact)
        login = machine.id, machine.address, machine.ssh_host_keys, machine.ssh_user
        session = self._sessions.setdefault(login, Session(settings, machine))
        shell = partial(SessionShell, session=session)
        [answer] = await look(fact, values, settings, [machine], [machine], redact, shell=shell)
        if not answer.error:
            await self._audit(fact, values, machine)
        return answer

    async def _audit(self, fact: Fact, values: Values, machine: Machine) -> None:
        key, now = (machine.id, fact.name), self._clock()
        if now >= self._audited.get(key, now):
            self._audited[key] = now + _AUDIT_SECONDS
            given, audit = _arguments(fact, values, machine), self._services.gate.audit
            row = audit.add(fact.tool, given, _CALLER, risk=Risk.READ, outcome="ok")
            await self._services.on_main(row)


def _arguments(fact: Fact, values: Values, machine: Machine) -> dict[str, Any]:
    own = as_arguments(fact.parameters, values)
    return own | {"machine": machine.name, "machine_id": machine.id}


def _has_failed(task: asyncio.Task[Answer]) -> bool:
    return task.cancelled() or bool(task.exception() or task.result().error)
