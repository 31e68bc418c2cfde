"""The approval queue: decided once, in time, by whom, and only what was asked."""

import asyncio
import json
from collections import Counter
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from agent_app.approvals.canonical import digest_of
from agent_app.errors import (
    AlreadyDecided,
    ChallengeFailed,
    ToolRefused,
    UnknownApproval,
)
from agent_app.records import ApprovalState, Origin
from catalogue.operation import Risk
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


async def tamper(room: Room, approval_id: str, **values: Any) -> None:
    """Change a row behind the queue's back."""
    pairs = ", ".join(f"{name} = :{name}" for name in values)
    query = f"UPDATE approvals SET {pairs} WHERE id = :id"
    await room.store.run(lambda c: c.execute(query, values | {"id": approval_id}))


def test_an_approved_call_runs_and_its_outcome_is_reported(tmp_path):
    """Each of OPEN, APPROVED, RUNNING and DONE is signalled; the conversation gets the result."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        assert (State.OPEN, None) == (approval.state, approval.decided_by)
        assert digest_of("write", {"machine": "lab-1", "count": 1}) == approval.digest
        assert [approval] == await room.approval_queue.open()
        approved = await room.approval_queue.approve(
            approval.id, by="local", digest=approval.digest
        )
        assert (State.APPROVED, "local") == (approved.state, approved.decided_by)
        done = await room.state(approval.id, State.DONE)
        assert "done" == done.result
        (made,) = calls.made
        assert ({"machine": "lab-1", "count": 1}, approval.id) == (made[0], made[1].approval)
        await until("the telling", lambda: asyncio.sleep(0, room.told))
        assert [("main", "Run “write” for lab-1: done")] == [t[:2] for t in room.told]
        states = [s.data["state"] for s in room.signals("approval")]
        assert ["open", "approved", "running", "done"] == states

    with_writer(tmp_path, work)


def test_a_denied_call_never_runs(tmp_path):
    """A denial is final, and is reported."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        denied = await room.approval_queue.deny(approval.id, by="key 1a2b3c4d")
        assert (State.DENIED, "key 1a2b3c4d") == (denied.state, denied.decided_by)
        for decide in (room.approval_queue.approve, room.approval_queue.deny):
            with pytest.raises(AlreadyDecided, match="denied by key 1a2b3c4d"):
                await decide(approval.id, by="local")
        await until("the telling", lambda: asyncio.sleep(0, room.told))
        assert "denied. Nothing was done" in room.told[0][1]
        await room.runner.tend()
        assert ([], 1) == (calls.made, len(room.told))

    with_writer(tmp_path, work)


def test_time_out_is_a_denial(tmp_path):
    """An undecided approval expires by itself, is reported, and never runs."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        await room.state(approval.id, State.EXPIRED)
        await until("the telling", lambda: asyncio.sleep(0, room.told))
        assert "nobody approved this in time" in room.told[0][1]
        with pytest.raises(AlreadyDecided, match="expired"):
            await room.approval_queue.approve(approval.id, by="local")
        assert not calls.made

    with_writer(tmp_path, work, approval_life=0.2)


def test_expiry_is_judged_when_it_is_decided(tmp_path):
    """An approval that nobody has marked as expired yet is refused all the same."""
    clock = Clock()

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        clock.now += timedelta(seconds=900)
        assert [] == await room.approval_queue.open()
        with pytest.raises(AlreadyDecided, match="expired"):
            await room.approval_queue.approve(approval.id, by="local")
        assert State.EXPIRED is (await room.approval_queue.get(approval.id)).state
        other = await room.asked("write", {"machine": "lab-2"})
        clock.now += timedelta(seconds=899)
        await room.approval_queue.approve(other.id, by="local")
        assert not calls.made

    with_writer(tmp_path, work, clock=clock, running=False)


@pytest.mark.parametrize("when", ["open", "approved"])
@pytest.mark.parametrize(
    "change",
    [
        {"arguments": json.dumps({"machine": "db-1", "count": 1}, separators=(",", ":"))},
        {"arguments": '{"machine":"lab-1","count":1}'},
        {"arguments": "no json"},
        {"arguments": "[]"},
        {"tool": "wipe"},
        {"digest": "0" * 64},
    ],
    ids=["arguments", "order", "no-json", "no-object", "tool", "digest"],
)
def test_an_approval_whose_row_was_changed_is_void(tmp_path, when, change):
    """A row that is not what was asked never runs, whether changed before or after approval."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        if when == "approved":
            await room.approval_queue.approve(approval.id, by="local")
        await tamper(room, approval.id, **change)
        if when == "open":
            with pytest.raises(AlreadyDecided, match="void"):
                await room.approval_queue.approve(approval.id, by="local")
        await room.runner.start()
        await room.state(approval.id, State.VOID)
        await until("the telling", lambda: asyncio.sleep(0, room.told))
        assert ([], 1) == (calls.made, len(room.told))
        assert "no longer valid" in room.told[0][1]

    with_writer(tmp_path, work, running=False)


@pytest.mark.parametrize("typed", [None, "", "lab-", "LAB-1", "lab-1 ", "lab-2"])
def test_a_destructive_call_wants_the_name_exactly(tmp_path, typed):
    """Anything but the machine's name leaves it open; the name lets it run."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("wipe", LAB)
        assert "lab-1" == approval.challenge
        with pytest.raises(ChallengeFailed, match="'lab-1'"):
            await room.approval_queue.approve(approval.id, by="local", typed=typed)
        assert State.OPEN is (await room.approval_queue.get(approval.id)).state
        await room.approval_queue.approve(approval.id, by="local", typed="lab-1")
        await room.state(approval.id, State.DONE)
        assert 1 == len(calls.made)

    with_writer(tmp_path, work)


def test_voice_approves_a_write_but_nothing_destructive(tmp_path):
    """Also not with the name said."""

    async def work(room: Room, calls: Calls) -> None:
        wipe, write = await room.asked("wipe", LAB), await room.asked("write", LAB)
        with pytest.raises(ToolRefused, match="Voice alone"):
            await room.approval_queue.approve(
                wipe.id, by="local", typed="lab-1", origin=Origin.VOICE
            )
        await room.approval_queue.approve(write.id, by="local", origin=Origin.VOICE)
        await room.state(write.id, State.DONE)
        assert State.OPEN is (await room.approval_queue.get(wipe.id)).state
        assert 1 == len(calls.made)

    with_writer(tmp_path, work)


def test_another_digest_than_the_one_shown_is_refused(tmp_path):
    """An approval is valid only for the digest that the owner was shown."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        with pytest.raises(ToolRefused, match="differs from what was shown"):
            await room.approval_queue.approve(approval.id, by="local", digest="1" * 64)
        with pytest.raises(UnknownApproval):
            await room.approval_queue.approve("nothing", by="local")
        assert not calls.made

    with_writer(tmp_path, work)


def test_twenty_simultaneous_approvals_run_the_call_once(tmp_path):
    """One of them decides, the others learn that it is decided; the call is made once."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)

        async def decide(number: int) -> str:
            try:
                act = room.approval_queue.deny if number % 5 == 4 else room.approval_queue.approve
                await act(approval.id, by=f"key {number}")
            except AlreadyDecided:
                return "late"
            return "decided"

        outcomes = await asyncio.gather(*(decide(number) for number in range(20)))
        assert Counter(late=19, decided=1) == Counter(outcomes)
        done = await room.state(approval.id, State.DONE)
        assert "key 0" == done.decided_by
        assert 1 == len(calls.made)

    with_writer(tmp_path, work)


def test_of_many_claims_one_is_granted(tmp_path):
    """Of several simultaneous attempts to run an approved call, exactly one succeeds."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        await room.approval_queue.approve(approval.id, by="local")
        claims = [room.approval_queue.claim(approval.id) for _ in range(20)]
        got = await asyncio.gather(*claims, return_exceptions=True)
        assert 19 == sum(isinstance(each, AlreadyDecided) for each in got)

    with_writer(tmp_path, work, running=False)


def test_nothing_is_approved_before_its_preview_is_there(tmp_path):
    """The question waits for its preview, its time begins with it, and a yes that was said before
    and had to wait counts no more than one that was heard at once.
    """
    shown = asyncio.Event()

    async def preview(given: Any) -> str:
        await shown.wait()
        return "+ one line"

    async def go() -> None:
        calls = Calls()
        tools = [tool("write", calls, Risk.WRITE, preview=preview)]
        async with open_room(tmp_path, tools) as room:
            result = await room.gate.call("write", LAB, ME)
            approval_id = result.data["approval"]
            with pytest.raises(ToolRefused, match="not known yet"):
                await room.approval_queue.approve(approval_id, by="local")
            early = datetime.now(UTC)
            shown.set()
            await until("the preview", lambda: _prepared(room, approval_id))
            approval = await room.approval_queue.get(approval_id)
            assert "Number: 1\n\n+ one line" == approval.preview
            with pytest.raises(ToolRefused, match="before the preview"):
                await room.approval_queue.approve(approval_id, by="local", said_at=early)
            await room.approval_queue.approve(approval_id, by="local")
            await room.state(approval_id, State.DONE)

    asyncio.run(go())


async def _prepared(room: Room, approval_id: str) -> bool:
    return (await room.approval_queue.get(approval_id)).prepared


@pytest.mark.parametrize("end", ["denied", "expired", "stopped"])
def test_a_preview_is_cancelled_when_its_approval_ends(tmp_path, end):
    """Denial, expiry and a stop each cancel the running preview; later previews still work."""
    begun, ended, clock = asyncio.Event(), asyncio.Event(), Clock()

    async def preview(given: Any) -> str:
        if given["machine"] == "lab-2":
            return "a diff"
        begun.set()
        try:
            await asyncio.Event().wait()
        finally:
            ended.set()
        return "never"

    async def go() -> None:
        tools = [tool("write", Calls(), Risk.WRITE, preview=preview)]
        async with open_room(tmp_path, tools, clock=clock) as room:
            asked = (await room.gate.call("write", LAB, ME)).data["approval"]
            await begun.wait()
            if end == "denied":
                await room.approval_queue.deny(asked, by="local")
            elif end == "stopped":
                await room.approval_queue.deny_unprepared("elsewhere", by="local")
                assert not ended.is_set()
                await room.approval_queue.deny_unprepared("main", by="local")
            else:
                clock.now += timedelta(hours=1)
                await room.approval_queue.expire()
            async with asyncio.timeout(5):
                await ended.wait()
            assert "a diff" in (await room.asked("write", {"machine": "lab-2"})).preview
            assert "a diff" not in (await room.approval_queue.get(asked)).preview

    asyncio.run(go())


def test_a_preview_that_fails_says_so_and_leaves_the_decision(tmp_path):
    """The approval says why it has no preview, and can still be decided."""

    async def preview(given: Any) -> str:
        raise RuntimeError("no")

    async def go() -> None:
        tools = [tool("write", Calls(), Risk.WRITE, preview=preview)]
        async with open_room(tmp_path, tools) as room:
            approval = await room.asked("write", LAB)
            assert "could not check what this would change" in approval.preview
            assert "RuntimeError" in approval.preview

    asyncio.run(go())


def test_secret_arguments_are_masked_once_the_approval_ends(tmp_path):
    """A password in the arguments is kept while the call may run, and masked from then on."""

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB | {"text": "password=hunter2hunter2"})
        shown = room.signals("approval")[-1].data["arguments"]
        assert "password=[redacted]" == shown["text"]
        await room.approval_queue.approve(approval.id, by="local")
        done = await room.state(approval.id, State.DONE)
        assert "password=hunter2hunter2" == calls.made[0][0]["text"]
        assert "password=[redacted]" == done.arguments["text"]

    with_writer(tmp_path, work)


def test_an_approvals_timeout_starts_with_its_preview(tmp_path):
    """However short the timeout, an approval does not expire before it can be decided."""
    released = asyncio.Event()

    async def preview(given: Any) -> str:
        await released.wait()
        return "a diff"

    async def go() -> None:
        clock = Clock()
        tools = [tool("write", Calls(), Risk.WRITE, preview=preview)]
        async with open_room(tmp_path, tools, clock=clock, approval_life=5.0) as room:
            asked = (await room.gate.call("write", LAB, ME)).data["approval"]
            clock.now += timedelta(seconds=60)
            assert [] == await room.approval_queue.expire()
            released.set()

            async def prepared() -> bool:
                return (await room.approval_queue.get(asked)).prepared

            await until("the preview", prepared)
            assert (
                clock.now + timedelta(seconds=5)
                == (await room.approval_queue.get(asked)).expires_at
            )
            clock.now += timedelta(seconds=6)
            await room.approval_queue.expire()
            assert State.EXPIRED == (await room.approval_queue.get(asked)).state

    asyncio.run(go())


def test_approvals_of_long_ago_are_forgotten(tmp_path):
    """An old approval is kept only if its outcome has not been reported yet."""
    clock = Clock()

    async def work(room: Room, calls: Calls) -> None:
        asked = [await room.asked("write", LAB) for _ in range(2)]
        for approval in asked:
            await room.approval_queue.deny(approval.id, by="local")
        await room.approval_queue.note_told(asked[0].id)
        clock.now += timedelta(days=366)
        new = await room.asked("write", LAB)
        assert [new.id, asked[1].id] == [
            approval.id for approval in await room.approval_queue.recent()
        ]

    with_writer(tmp_path, work, clock=clock, running=False)
