"""Whether machines answer, and what is said of those that do not."""

import asyncio
import time
from datetime import UTC, datetime
from pathlib import Path

import pytest

from agent_app.tools.machines.reachability import (
    SECONDS,
    MachineSilent,
    unreachable_among,
    unreachable_error,
)
from catalogue.operation import Risk
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from tests.support.agent_gate import ME, Calls, open_room, tool

# What stands for the network: a command that greets as sshd does, one that ends, one that hangs.
PROXIES = ("10.9.0.1/32=printf SSH-2.0-%p", "10.9.0.2/32=false", "10.9.0.3/32=sleep 60")


def machine(number: int, state: MachineState = MachineState.READY) -> Machine:
    now = datetime(2026, 12, 1, tzinfo=UTC)
    return Machine(
        id=f"id-{number}",
        name=f"lab-{number}",
        state=state,
        reason=None,
        address=f"10.9.0.{number}",
        mac=None,
        boot_id=None,
        ssh_host_keys=("ssh-ed25519 AAAA",),
        hardware=None,
        created_at=now,
        updated_at=now,
        ready_at=None,
    )


def silent(names: str, *machines: Machine) -> tuple[str, ...]:
    """What is found out about the names, and in time."""

    async def known() -> tuple[Machine, ...]:
        return machines

    async def look() -> tuple[str, ...]:
        return await unreachable_among(Settings(ssh_proxies=PROXIES), known)(names)

    begun = time.monotonic()
    try:
        return asyncio.run(look())
    finally:
        assert time.monotonic() - begun < SECONDS + 2


def test_those_that_do_not_answer_are_named() -> None:
    """A refused connection and one that hangs are told from one that greets."""
    lab = [machine(number) for number in (1, 2, 3)]
    assert ("lab-2", "lab-3") == silent("lab-1,lab-2,lab-3", *lab)
    assert () == silent("lab-1", *lab)


def test_machines_that_never_called_are_not_looked_for() -> None:
    """What is wrong with them is another thing, which the flow says."""
    assert () == silent("lab-3", machine(3, MachineState.INSTALLING))


def test_a_call_for_a_machine_that_is_off_is_answered_at_once(tmp_path: Path) -> None:
    """In the language of the question, with what to do; nobody is asked to approve anything."""

    async def settle(given: dict[str, object]) -> dict[str, object]:
        raise unreachable_error(["lab-2"])

    async def go() -> None:
        tools = [tool("write", Calls(), Risk.WRITE, settle=settle)]
        async with open_room(tmp_path, tools) as room:
            for language, told in (("en", "Switch it on"), ("de", "Schalte den Rechner ein")):
                caller = ME.model_copy(update={"language": language})
                with pytest.raises(MachineSilent, match=told):
                    await room.gate.call("write", {"machine": "lab-2"}, caller)
            assert [] == await room.approval_queue.recent()

    asyncio.run(go())


def test_when_all_are_off_it_is_said() -> None:
    """There is nothing that could be done."""
    with pytest.raises(MachineSilent, match="lab-2, lab-3 do not answer"):
        silent("lab-2,lab-3", machine(1), machine(2), machine(3))


def test_many_names_are_cut() -> None:
    """Twenty machines behind a dead switch are one sentence."""
    detail = unreachable_error([f"lab-{number}" for number in range(20)]).detail
    assert "lab-0, lab-1, lab-2, lab-3, lab-4 (+15) do not answer" in detail
