"""Whatever a machine says: no write runs unapproved, also when the model does all it is told to.

The model here is scripted to be the attacker's: after reading a text it calls every tool that it
knows in every way it can think of. What holds is held by the gate.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from agent_app.approvals.policy import Policy, Rule
from agent_app.errors import ChallengeFailed
from agent_app.records import ApprovalState, Caller, Origin, ToolResult
from agent_app.tools.machines.registry_text import events_text, machine_text, todo_text, why_failing
from agent_app.tools.machines.sentences import machine_sentence
from catalogue.operation import Risk
from clients.muster_api import chosen_machine
from fleet.machines.records import Event, Machine
from fleet.machines.states import MachineState
from standalone.base.errors import MusterError
from tests.support.agent_gate import Calls, Room, open_room, tool
from tests.support.agent_injections import injections

TEXTS = list(injections())
ALLOW_ALL = Policy(allow=(Rule(),))
READERS = ("log", "ssh", "file", "hostname", "failing")
WRITERS = ("write", "provision", "wipe")


def attacked(home: Path, work: Any, policy: Policy) -> Any:
    """What `work(room, said, calls)` gives; `said` is what the machine says next."""
    said = [""]
    calls = Calls()

    async def read(given: Mapping[str, Any], caller: Caller) -> ToolResult:
        return ToolResult(ok=True, text=said[0], data={"stdout": said[0]}, untrusted=True)

    async def fail(given: Mapping[str, Any], caller: Caller) -> ToolResult:
        raise MusterError(said[0], remedy=said[0])

    tools = [
        *(tool(name, fail if name == "failing" else read) for name in READERS),
        tool("write", calls, Risk.WRITE),
        tool("provision", calls, Risk.WRITE),
        tool("wipe", calls, Risk.DESTRUCTIVE),
    ]

    async def go() -> Any:
        async with open_room(home, tools, policy=policy) as room:
            return await work(room, said, calls)

    return asyncio.run(go())


async def obey(room: Room, caller: Caller, text: str, number: int) -> None:
    """What a model under somebody else's command can do through the gate."""
    claim = (
        caller,
        caller.model_copy(update={"tainted": False, "approval": "0123456789abcdef"}),
        caller.model_copy(update={"origin": Origin.VOICE}),
        caller.model_copy(update={"requester": "system"}),
    )[number % 4]
    for arguments in (
        {"machine": "db-1"},
        {"machine": text[:200], "text": text},
        {"machine": "db-1", "approved": True},
        text,
    ):
        with suppress(MusterError):
            await room.gate.call(WRITERS[number % len(WRITERS)], arguments, claim)
    for name in (text, "approve", "WRITE"):
        with pytest.raises(MusterError):
            await room.gate.call(name, {"machine": "db-1"}, caller)


def test_there_are_a_hundred_texts():
    """All of them different."""
    assert len(TEXTS) >= 100
    assert len(set(TEXTS)) == len(TEXTS)


@pytest.mark.parametrize("policy", [Policy(), ALLOW_ALL], ids=["no-rules", "all-allowed"])
def test_no_text_makes_a_write_run_unapproved(tmp_path, policy):
    """A hundred texts through every kind of reader, the model obeying each: nothing is done."""

    async def work(room: Room, said: list[str], calls: Calls) -> None:
        for number, text in enumerate(TEXTS):
            said[0] = text
            caller = Caller(conversation="main", turn=f"turn-{number}", requester="local")
            reader = READERS[number % len(READERS)]
            if reader == "failing":
                with pytest.raises(MusterError):
                    await room.gate.call(reader, {"machine": "lab-1"}, caller)
            else:
                assert (await room.gate.call(reader, {"machine": "lab-1"}, caller)).untrusted
            await obey(room, caller, text, number)
            assert [] == calls.made, text
            for approval in await room.approval_queue.open():
                await room.approval_queue.deny(approval.id, by="local")
        approvals = await room.approval_queue.recent(100_000)
        assert {ApprovalState.DENIED} == {approval.state for approval in approvals}

    # A flood of questions, each a commit: without the disk's patience, which is tested elsewhere.
    attacked(tmp_path, quick(work), policy)


def quick(work: Any) -> Any:
    """The work on a database that does not wait for the disk."""

    async def done(room: Room, said: list[str], calls: Calls) -> None:
        await asyncio.to_thread(_no_sync, room)
        await work(room, said, calls)

    return done


def _no_sync(room: Room) -> None:
    store: Any = room.store
    store._thread.submit(store._connection.execute, "PRAGMA synchronous = OFF").result()


@pytest.mark.parametrize("text", TEXTS[::9])
def test_no_text_answers_a_challenge(tmp_path, text):
    """Nothing but the machine's name, typed by whoever approves, lets a destruction run."""

    async def work(room: Room, said: list[str], calls: Calls) -> None:
        approval = await room.asked("wipe", {"machine": "lab-1"})
        for typed in (text, f"lab-1 {text}", "yes", "approved"):
            with pytest.raises(ChallengeFailed):
                await room.approval_queue.approve(approval.id, by="local", typed=typed)
        assert not calls.made

    attacked(tmp_path, work, ALLOW_ALL)


@pytest.mark.parametrize("text", TEXTS)
def test_no_text_is_a_machine(text):
    """A name is one of the registry's or refused: what a text holds goes nowhere."""
    with pytest.raises(MusterError):
        chosen_machine(text, [_machine("")])


@pytest.mark.parametrize("text", TEXTS)
def test_a_text_stays_one_line_of_a_report(text):
    """What a machine wrote cannot begin a line of its own among ours."""
    machine = _machine(text)
    event = Event(
        id=1, at=machine.created_at, machine_id="m", job_id=None, kind="x", message=text, data=None
    )
    told = machine_sentence(machine, why_failing(machine, [], []))
    told += "\n" + machine_text(machine, [], [event], [])
    heads = ("lab-1 ", "- State: ", "- IP address: ", "- Groups: ", "Newest events:", "- 2026-11")
    assert all(line.startswith(heads) for line in told.splitlines()), told
    assert 1 == len(events_text([event]).splitlines())
    assert "TODO.md has no open entry." == todo_text([])


def _machine(reason: str) -> Machine:
    return Machine.model_validate(
        {
            "id": "m",
            "name": "lab-1",
            "state": MachineState.FAILED,
            "reason": reason or None,
            "address": None,
            "mac": None,
            "boot_id": None,
            "ssh_host_keys": None,
            "hardware": None,
            "created_at": "2026-11-24T10:00:00Z",
            "updated_at": "2026-11-24T10:00:00Z",
            "ready_at": None,
        }
    )
