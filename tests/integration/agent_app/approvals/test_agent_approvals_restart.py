"""An approval outlives kill -9 of the agent: it runs exactly once, or is reported as not run."""

import asyncio
import os
import random
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from agent_app.records import Approval, ApprovalState
from standalone.base.product import PRODUCT
from tests.support.agent_crash import effects, write_tool
from tests.support.agent_gate import open_room, until

State = ApprovalState


@contextmanager
def agent(home: Path, how: str, kind: str = "plain") -> Iterator[subprocess.Popen[str]]:
    """The process to be killed; dead on leaving."""
    command = [sys.executable, "-m", "tests.support.agent_crash", str(home), how, kind]
    child = subprocess.Popen(
        command,
        cwd=PRODUCT,
        stdout=subprocess.PIPE,
        text=True,
        env={**os.environ, "PYTHONPATH": str(PRODUCT)},
    )
    try:
        yield child
    finally:
        child.kill()
        child.wait(60)
        assert child.stdout is not None
        child.stdout.close()


def heard(child: subprocess.Popen[str], *until_words: str) -> str:
    """The approval's id, once the process has said the words."""
    assert child.stdout is not None
    first = child.stdout.readline().strip()
    for word in until_words:
        assert word == child.stdout.readline().strip()
    return first


def restarted(home: Path, approval_id: str, kind: str = "plain") -> tuple[Approval, list[str]]:
    """How the approval ends under a new agent, and what the conversation is told."""

    async def go() -> tuple[Approval, list[str]]:
        tools = [write_tool(home, hang=False, idempotent=kind == "idempotent")]
        async with open_room(home, tools) as room:

            async def ended() -> Approval | None:
                approval = await room.approval_queue.get(approval_id)
                return approval if approval.state in {State.DONE, State.NOT_RUN} else None

            approval = await until("the end", ended)

            async def all_told() -> bool:
                return not await room.approval_queue.untold()

            await until("the telling", all_told)
            return approval, [text for _, text, _ in room.told]

    return asyncio.run(go())


def lines(home: Path) -> list[str]:
    return effects(home).read_text().splitlines() if effects(home).exists() else []


def test_killed_between_approval_and_run_it_runs_exactly_once(tmp_path):
    """The next agent runs it, the one after that does not run it again."""
    with agent(tmp_path, "approved") as child:
        approval_id = heard(child, "approved")
        child.send_signal(signal.SIGKILL)
        child.wait(60)
    assert [] == lines(tmp_path)
    for _ in range(2):
        approval, _ = restarted(tmp_path, approval_id)
        assert (State.DONE, [approval_id]) == (approval.state, lines(tmp_path))


def test_killed_in_the_middle_it_is_reported_as_not_run(tmp_path):
    """It may have begun, so it is not run again, and the conversation is told once."""
    with agent(tmp_path, "begun") as child:
        approval_id = heard(child, "approved", "begun")
        child.send_signal(signal.SIGKILL)
        child.wait(60)
    approval, told = restarted(tmp_path, approval_id)
    assert (State.NOT_RUN, [approval_id]) == (approval.state, lines(tmp_path))
    assert 1 == len(told)
    assert "It may have begun; look before you try again." in told[0]
    assert [] == restarted(tmp_path, approval_id)[1]


def test_killed_in_the_middle_an_idempotent_tool_runs_on(tmp_path):
    """It is run again with the same key, which gives the same work and not a second one."""
    with agent(tmp_path, "begun", "idempotent") as child:
        approval_id = heard(child, "approved", "begun")
        child.send_signal(signal.SIGKILL)
        child.wait(60)
    approval, told = restarted(tmp_path, approval_id, "idempotent")
    assert (State.DONE, {approval_id}) == (approval.state, set(lines(tmp_path)))
    assert 1 == len(told)


@pytest.mark.parametrize("seed", range(12))
def test_killed_at_any_instant_it_never_runs_twice(tmp_path, seed):
    """Done exactly once, or not run and said so; never twice, never forgotten."""
    wait = random.Random(seed).uniform(0, 0.03)
    with agent(tmp_path, "free") as child:
        approval_id = heard(child, "approved")
        try:
            child.wait(wait)
        except subprocess.TimeoutExpired:
            child.send_signal(signal.SIGKILL)
        child.wait(60)
    approval, told = restarted(tmp_path, approval_id)
    assert len(lines(tmp_path)) <= 1
    if approval.state is State.DONE:
        assert [approval_id] == lines(tmp_path)
    else:
        assert "may have begun" in told[0]
