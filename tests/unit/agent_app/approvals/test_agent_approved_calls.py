"""Approved calls: run once, if they still mean the same, and their outcome is told."""

import asyncio
import sqlite3
from datetime import timedelta
from typing import Any

import pytest

from agent_app.approvals.policy import Policy, Rule
from agent_app.errors import (
    ToolFailed,
    ToolRefused,
)
from agent_app.records import Approval, ApprovalState, ToolResult
from catalogue.operation import Risk
from clients.errors import ServiceUnreachable
from standalone.base.errors import MusterError, UnknownMachine
from tests.support.agent_gate import (
    LAB,
    ME,
    Calls,
    Clock,
    Room,
    open_room,
    tool,
    until,
    with_writer,
)

State = ApprovalState


def test_the_outcome_is_told_once_also_by_a_second_agent(tmp_path):
    """What one process has told the next does not tell again; what it did not, the next tells."""

    async def work(room: Room, calls: Calls) -> None:
        first = await room.asked("write", LAB)
        await room.approval_queue.deny(first.id, by="local")
        await until("the telling", lambda: asyncio.sleep(0, room.told))

    async def later(room: Room, calls: Calls) -> None:
        second = await room.asked("write", LAB)
        await room.approval_queue.deny(second.id, by="local")

    async def last(room: Room, calls: Calls) -> None:
        await until("the telling", lambda: asyncio.sleep(0, room.told))
        assert 1 == len(room.told)

    with_writer(tmp_path, work)
    with_writer(tmp_path, later, running=False)
    with_writer(tmp_path, last)


def test_what_failed_is_done_and_says_so(tmp_path):
    """A call that ran and failed is not run again; its failure is the outcome."""

    async def fail(given: Any, caller: Any) -> ToolResult:
        raise MusterError("The disk is full.")

    async def go() -> None:
        async with open_room(tmp_path, [tool("write", fail, Risk.WRITE)]) as room:
            approval = await room.asked("write", LAB)
            await room.approval_queue.approve(approval.id, by="local")
            done = await room.state(approval.id, State.DONE)
            assert "It failed: The disk is full." == done.result

    asyncio.run(go())


def test_what_policy_or_tool_no_longer_allow_is_not_run(tmp_path):
    """Between approval and run the policy may deny, and the tool may have become riskier."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        await room.approval_queue.approve(approval.id, by="local")
        room.gate.policy = Policy(deny=(Rule(tool="write"),))
        await room.runner.start()
        ended = await room.state(approval.id, State.NOT_RUN)
        assert "The policy denies it" in (ended.result or "")
        room.gate.policy = Policy()
        other = await room.asked("write", LAB)
        room.gate.tools["write"] = tool("write", calls, Risk.DESTRUCTIVE)
        await room.approval_queue.approve(other.id, by="local")
        await room.state(other.id, State.NOT_RUN)
        assert not calls.made

    with_writer(tmp_path, work, running=False)


@pytest.mark.parametrize("now", ["another machine", "no machine", "unknown"])
def test_what_was_settled_when_asking_must_still_be_meant(tmp_path, now):
    """A name that became another machine's, or nobody's, makes an approved call void."""
    ids = {"lab-1": "one"}

    async def settle(given: Any) -> Any:
        if "lab-1" not in ids:
            raise (UnknownMachine if now == "unknown" else ToolFailed)("There is no 'lab-1'.")
        if given.get("text") not in {None, ids["lab-1"]}:
            raise ToolRefused("Another one has its name now.")
        return {**given, "text": ids["lab-1"]}

    async def go() -> None:
        calls = Calls()
        async with open_room(tmp_path, [tool("write", calls, Risk.WRITE, settle=settle)]) as room:
            approval = await room.asked("write", LAB)
            assert "one" == approval.arguments["text"]
            if now == "another machine":
                ids["lab-1"] = "two"
            else:
                ids.clear()
            await room.approval_queue.approve(approval.id, by="local")
            void = await room.state(approval.id, State.VOID)
            await until("the telling", lambda: asyncio.sleep(0, room.told))
            assert [] == calls.made
            assert (
                f"Run “write” for lab-1: no longer valid. {void.result} Nothing was done."
                == room.told[0][1]
            )

    asyncio.run(go())


@pytest.mark.parametrize("form", [list, ",".join])
@pytest.mark.parametrize(("later", "state"), [(["job"], State.DONE), (["quorum"], State.VOID)])
def test_only_the_accepted_losses_may_occur(tmp_path, form, later, state):
    losses = ["job", "agent"]

    async def settle(given: Any) -> Any:
        return {**given, "accept": form(losses)}

    async def go() -> None:
        write = tool("write", Calls(), Risk.WRITE, settle=settle, parameters={"type": "object"})
        async with open_room(tmp_path, [write]) as room:
            approval = await room.asked("write", LAB)
            losses[:] = later
            await room.approval_queue.approve(approval.id, by="local")
            await room.state(approval.id, state)

    asyncio.run(go())


def test_a_full_disk_is_not_asked_without_a_pause(tmp_path, monkeypatch, caplog):
    """An approved call that cannot be noted is tried now and then, is logged, and runs once."""

    async def work(room: Room, calls: Calls) -> None:
        claim, full = room.approval_queue.claim, asyncio.Event()
        tried: list[str] = []

        async def fails(approval_id: str, *, again: bool = False) -> Approval:
            tried.append(approval_id)
            if full.is_set():
                raise sqlite3.OperationalError("database or disk is full")
            return await claim(approval_id, again=again)

        monkeypatch.setattr(room.approval_queue, "claim", fails)
        full.set()
        approval = await room.asked("write", LAB)
        await room.approval_queue.approve(approval.id, by="local")
        await until("the first try", lambda: asyncio.sleep(0, tried))
        await asyncio.sleep(0.5)
        assert 1 == len(tried)
        assert "could not be taken up" in caplog.text
        full.clear()
        await room.state(approval.id, State.DONE)
        assert 1 == len(calls.made)

    with_writer(tmp_path, work)


def test_an_approved_call_waits_for_who_can_say_what_it_means(tmp_path):
    """A registry that does not answer makes nothing void; the call runs once it does, and who
    approved it is told meanwhile why nothing happens.
    """
    down = [True]

    async def settle(given: Any) -> Any:
        if down and len(asked) > 0:
            down.pop()
            raise ServiceUnreachable("The API does not answer.")
        return given

    async def go() -> None:
        calls = Calls()
        async with open_room(tmp_path, [tool("write", calls, Risk.WRITE, settle=settle)]) as room:
            asked.append(await room.asked("write", LAB))
            await room.approval_queue.approve(asked[0].id, by="local")
            await room.state(asked[0].id, State.DONE)
            assert 1 == len(calls.made)
            assert "Muster keeps trying" in room.told[0][1]
            assert "waiting to start" in room.told[0][1]
            assert "The API" not in room.told[0][1]

    asked: list[Any] = []
    asyncio.run(go())


@pytest.mark.parametrize(
    ("away", "end", "runs"),
    [(timedelta(minutes=14), State.DONE, 1), (timedelta(days=3), State.NOT_RUN, 0)],
)
def test_nobody_is_surprised_by_what_they_approved_days_ago(tmp_path, away, end, runs):
    """An agent that comes back soon runs it; one that was away for long reports it as not run."""
    clock, calls = Clock(), Calls()

    async def go() -> None:
        tools = [tool("write", calls, Risk.WRITE)]
        async with open_room(tmp_path, tools, clock=clock, running=False) as room:
            approval = await room.asked("write", LAB)
            await room.approval_queue.approve(approval.id, by="local")
        clock.now += away
        async with open_room(tmp_path, tools, clock=clock) as room:
            ended = await room.state(approval.id, end)
            assert (end is State.NOT_RUN) == ("approve it anew" in (ended.result or ""))
        assert runs == len(calls.made)

    asyncio.run(go())


@pytest.mark.parametrize(
    ("step", "error", "said", "runs"),
    [
        ("claim", TypeError("a secret"), "internal error (TypeError)", 0),
        ("finish", sqlite3.OperationalError("database or disk is full"), "may have begun", 1),
    ],
)
def test_an_error_of_the_runner_is_reported(tmp_path, monkeypatch, step, error, said, runs):
    async def work(room: Room, calls: Calls) -> None:
        async def fails_once(*_: Any, **__: Any) -> None:
            monkeypatch.undo()
            raise error

        approval = await room.asked("write", LAB)
        monkeypatch.setattr(room.approval_queue, step, fails_once)
        await room.approval_queue.approve(approval.id, by="local")
        [(_, text, _)] = await until("the outcome", lambda: asyncio.sleep(0, room.told))
        assert (True, False, runs) == (said in text, "secret" in text, len(calls.made)), text

    with_writer(tmp_path, work)


async def _outcome(room: Room) -> str:
    def outcomes() -> list[str]:
        return [text for _, text, meta in room.told if meta["key"].startswith("approval:")]

    return (await until("the outcome", lambda: asyncio.sleep(0, outcomes()), 15))[0]


def test_a_call_that_is_cancelled_from_inside_ends(tmp_path):
    async def cancelled(*_: Any) -> ToolResult:
        raise asyncio.CancelledError

    async def go() -> None:
        async with open_room(tmp_path, [tool("write", cancelled, Risk.WRITE)]) as room:
            await room.approval_queue.approve((await room.asked("write", LAB)).id, by="local")
            assert "failed unexpectedly: CancelledError" in await _outcome(room)

    asyncio.run(go())


def test_an_approval_whose_preview_has_a_bug_ends(tmp_path):
    async def go() -> None:
        broken = tool("write", Calls(), Risk.WRITE, preview=lambda _: asyncio.sleep(0, None))
        async with open_room(tmp_path, [broken]) as room:
            await room.gate.call("write", LAB, ME)
            assert "internal error" in await _outcome(room)

    asyncio.run(go())


def test_a_database_error_that_lasts_ends_the_call(tmp_path, monkeypatch):
    clock = Clock()

    async def fails(*_: Any, **__: Any) -> None:
        clock.now += timedelta(minutes=16)
        raise sqlite3.OperationalError

    async def work(room: Room, calls: Calls) -> None:
        monkeypatch.setattr(room.approval_queue, "claim", fails)
        await room.approval_queue.approve((await room.asked("write", LAB)).id, by="local")
        assert "internal error (OperationalError)" in await _outcome(room)

    with_writer(tmp_path, work, clock=clock)
