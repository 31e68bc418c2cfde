"""A gate with its queue, store and hub in a folder: the real parts around a test's own tools."""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import Policy
from agent_app.approvals.queue import ApprovalQueue
from agent_app.approvals.runner import ApprovalRunner
from agent_app.approvals.tool import Tool
from agent_app.events import Hub
from agent_app.records import Approval, ApprovalState, Caller, Signal, ToolResult
from agent_app.storage.debug import DebugRecord
from agent_app.storage.secrets import AgentRedactor
from agent_app.storage.store import Store
from catalogue.operation import Risk
from fleet.home.settings import Settings

MACHINE_SCHEMA: dict[str, Any] = {
    "type": "object",
    "properties": {
        "machine": {"type": "string", "minLength": 1, "maxLength": 300},
        "text": {"type": "string"},
        "count": {"type": "integer", "minimum": 1, "default": 1},
    },
    "required": ["machine"],
    "additionalProperties": False,
}
ME = Caller(conversation="main", turn="turn-1", requester="local")
LAB = {"machine": "lab-1"}

Run = Callable[[Mapping[str, Any], Caller], Awaitable[ToolResult]]


def tool(name: str, run: Run, risk: Risk = Risk.READ, **more: Any) -> Tool:
    """A tool about a machine."""
    values: dict[str, Any] = {
        "name": name,
        "description": name,
        "parameters": MACHINE_SCHEMA,
        "run": run,
        "risk": lambda _: risk,
    }
    if risk is Risk.DESTRUCTIVE:
        values["challenge"] = lambda given: given["machine"]
    return Tool(**(values | more))


@dataclass
class Calls:
    """A tool's body that counts how often it was run, and with what."""

    text: str = "done"
    untrusted: bool = False
    made: list[tuple[dict[str, Any], Caller]] = field(default_factory=list)

    async def __call__(self, given: Mapping[str, Any], caller: Caller) -> ToolResult:
        self.made.append((dict(given), caller))
        return ToolResult(ok=True, text=self.text, untrusted=self.untrusted)


class Clock:
    """A clock that a test moves."""

    def __init__(self) -> None:
        self.now = datetime(2026, 11, 24, 12, tzinfo=UTC)

    def __call__(self) -> datetime:
        return self.now


@dataclass
class Room:
    """The parts, and what they said."""

    settings: Settings
    store: Store
    hub: Hub
    redact: AgentRedactor
    debug: DebugRecord
    approval_queue: ApprovalQueue
    gate: Gate
    runner: ApprovalRunner
    told: list[tuple[str, str, dict[str, Any]]]

    def signals(self, kind: str) -> list[Signal]:
        """All signals of a kind so far."""
        return [signal for signal in self.hub._ring if signal.kind == kind]

    async def state(self, approval_id: str, state: ApprovalState) -> Approval:
        """The approval, once it is in that state and, if closed, its outcome was told."""
        return await until(f"approval {state}", lambda: self._in_state(approval_id, state))

    async def _in_state(self, approval_id: str, state: ApprovalState) -> Approval | None:
        approval = await self.approval_queue.get(approval_id)
        return approval if approval.state is state else None

    async def asked(self, name: str, arguments: Any, caller: Caller = ME) -> Approval:
        """The approval that a call makes, with its preview."""
        result = await self.gate.call(name, arguments, caller)
        approval_id = result.data["approval"]

        async def prepared() -> Approval | None:
            approval = await self.approval_queue.get(approval_id)
            return approval if approval.prepared else None

        return await until("the preview", prepared)


async def until(what: str, look: Callable[[], Awaitable[Any]], seconds: float = 60.0) -> Any:
    """The first truthy answer of `look`; fails, naming `what`, after `seconds`."""
    deadline = time.monotonic() + seconds
    while not (seen := await look()):
        assert time.monotonic() < deadline, f"waited {seconds:g} s for {what}"
        await asyncio.sleep(0.01)
    return seen


@asynccontextmanager
async def open_room(
    home: Path,
    tools: Iterable[Tool],
    *,
    policy: Policy | None = None,
    clock: Callable[[], datetime] | None = None,
    running: bool = True,
    **settings: Any,
) -> AsyncIterator[Room]:
    """Make the parts in `home`; with `running` what is approved is run."""
    chosen = Settings(home=home, **settings)
    redact = AgentRedactor(chosen)
    store = Store(chosen.agent_dir / "agent.db")
    hub = Hub(redact)
    timed = {"clock": clock} if clock else {}
    approval_queue = ApprovalQueue(store, hub, chosen, redact=redact, **timed)
    debug = DebugRecord(store, chosen.agent_dir / "debug", redact)
    gate = Gate(tools, policy or Policy(), approval_queue, store, hub, chosen, debug, redact=redact)
    told: list[tuple[str, str, dict[str, Any]]] = []

    async def tell(conversation: str, text: str, meta: dict[str, Any]) -> None:
        told.append((conversation, text, meta))

    runner = ApprovalRunner(gate, approval_queue, tell)
    if running:
        await runner.start()
    try:
        yield Room(chosen, store, hub, redact, debug, approval_queue, gate, runner, told)
    finally:
        await runner.stop()
        await gate.close()
        debug.close()
        store.close()


def with_writer(home: Path, work: Any, calls: Calls | None = None, **more: Any) -> Any:
    """What `work(room, calls)` gives in a room with the tools `write` and `wipe`."""
    counted = calls or Calls()

    async def go() -> Any:
        tools = [
            tool("write", counted, Risk.WRITE, idempotent=more.pop("idempotent", False)),
            tool("wipe", counted, Risk.DESTRUCTIVE),
        ]
        async with open_room(home, tools, **more) as room:
            return await work(room, counted)

    return asyncio.run(go())
