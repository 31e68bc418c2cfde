"""The host's clock jumps: what is over stays over, and nothing runs by itself."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.errors import AlreadyDecided
from agent_app.records import ApprovalState
from fleet.machines.registry.tokens import TokenFacts, judge
from standalone.base.errors import TokenExpired, TokenRevoked, TokenSpent
from tests.support.agent_gate import LAB, Calls, Clock, Room, with_writer

NOON = datetime(2026, 11, 24, 12, tzinfo=UTC)
YEARS = st.integers(-20 * 365 * 86400, 20 * 365 * 86400).map(lambda s: timedelta(seconds=s))


def token(**changes: datetime) -> TokenFacts:
    values = {"expires_at": NOON, "spent_at": None, "revoked_at": None} | changes
    return TokenFacts(
        "node-1", values["expires_at"], values["spent_at"], values["revoked_at"], None
    )


@given(YEARS)
def test_no_clock_revives_a_token_that_has_done_its_work(jump: timedelta) -> None:
    """Spent and revoked are facts, not times: they hold whatever the clock says."""
    assert isinstance(judge(token(spent_at=NOON), ("k",), NOON + jump), TokenSpent)
    assert isinstance(judge(token(revoked_at=NOON), ("k",), NOON + jump), TokenRevoked)


@given(YEARS)
def test_a_token_is_judged_by_the_clock_of_the_moment(jump: timedelta) -> None:
    """A clock that ran ahead refuses and, once it is set right, accepts: nothing was written."""
    refused = judge(token(), ("k",), NOON + jump)
    assert isinstance(refused, TokenExpired) == (jump >= timedelta())
    assert None is judge(token(), ("k",), NOON - timedelta(seconds=1))


@pytest.mark.parametrize("back", [timedelta(seconds=1), timedelta(days=400)])
def test_an_approval_that_expired_stays_expired(tmp_path, back: timedelta) -> None:
    """A clock that ran ahead costs the approval; setting it back opens nothing again."""
    clock = Clock()

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        clock.now += timedelta(days=365)
        assert [approval.id] == [each.id for each in await room.approval_queue.expire()]
        clock.now -= timedelta(days=365) + back
        assert [] == await room.approval_queue.open()
        with pytest.raises(AlreadyDecided, match="expired"):
            await room.approval_queue.approve(approval.id, by="local")
        assert ApprovalState.EXPIRED is (await room.approval_queue.get(approval.id)).state
        assert not calls.made

    with_writer(tmp_path, work, clock=clock, running=False)


def test_a_clock_set_back_runs_nothing_by_itself(tmp_path) -> None:
    """A question stays open until somebody decides it, and the wait for its end stays bounded."""
    clock = Clock()

    async def work(room: Room, calls: Calls) -> None:
        approval = await room.asked("write", LAB)
        clock.now -= timedelta(days=2)
        assert [] == await room.approval_queue.expire()
        assert [approval.id] == [each.id for each in await room.approval_queue.open()]
        left = await room.approval_queue.seconds_to_expiry()
        assert left is not None
        assert 2 * 86400 < left < 3 * 86400
        assert not calls.made
        clock.now += timedelta(days=3)
        assert 0.0 == await room.approval_queue.seconds_to_expiry()

    with_writer(tmp_path, work, clock=clock, running=False)
