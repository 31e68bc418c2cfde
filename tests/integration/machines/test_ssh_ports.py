"""A tunnel's local port, with a real ssh and sshd."""

import asyncio
import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from pathlib import Path

import pytest

from clients.ssh import tunnel
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from standalone.base.errors import InvalidRequest
from tests.support.loopback_member import loopback_member
from tests.support.sample_fleet import add_machine


@pytest.fixture
def machine(settings: Settings, tmp_path: Path) -> Iterator[Machine]:
    with closing(open_registry(settings.registry_url)) as registry:
        with registry.write() as session:
            add_machine(session, settings, "attic-3", hours=None)
        with loopback_member(settings, registry, tmp_path):
            with registry.read() as session:
                found = machines.get(session, "attic-3")
            yield found
            tunnel.close_kept(settings)


@pytest.fixture
def rival(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Takes each chosen port before ssh starts, if the kernel still counts it as free."""
    command = tunnel._command

    def take_first(settings, machine, near, *others):
        for port in near:
            with suppress(OSError):
                taken.enter_context(socket.socket()).bind(("127.0.0.1", port))
        return command(settings, machine, near, *others)

    monkeypatch.setattr(tunnel, "_command", take_first)
    with ExitStack() as taken:
        yield


def greeting(port: int) -> bytes:
    with socket.create_connection(("127.0.0.1", port), timeout=30) as connection:
        return connection.recv(4)


@pytest.mark.usefixtures("rival")
def test_no_other_process_gets_the_port_during_the_login(settings: Settings, machine: Machine):
    async def greetings() -> list[bytes]:
        async with (
            tunnel.tunnel(settings, machine, machine.ssh_port) as (first,),
            tunnel.forward(settings, machine, "127.0.0.1", machine.ssh_port) as second,
        ):
            (kept,) = await tunnel.keep_open(settings, machine, machine.ssh_port)
            return [greeting(port) for port in (first, second.port, kept)]

    assert [b"SSH-"] * 3 == asyncio.run(greetings())


def test_a_named_port_that_is_taken_is_refused(settings: Settings, machine: Machine):
    opening = tunnel.forward(settings, machine, "127.0.0.1", 80, local=machine.ssh_port)
    with pytest.raises(InvalidRequest, match="Address already in use"):
        asyncio.run(opening.__aenter__())
