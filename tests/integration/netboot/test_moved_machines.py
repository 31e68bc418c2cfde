"""A machine that boots at a new address is followed there, if it is that machine."""

import asyncio
import getpass
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner

from cli.main import app
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines, tokens
from fleet.machines.registry.database import Registry
from netboot import moved_machines
from netboot.moved_machines import MovedMachines
from netboot.writer import GroupWriter
from tests.conftest import free_port
from tests.integration.agent_app.tools.test_agent_ssh import SSHD, keygen, pin, sshd
from tests.support.boot import Pc
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(SSHD is None, reason="there is no sshd")
NOW, GONE, OTHER_CARD = "127.0.0.1", "127.0.0.9", "127.0.0.8"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Settings, str]]:
    """An sshd that answers at NOW and OTHER_CARD, and its host key."""
    folder = tmp_path_factory.mktemp("moved")
    port = free_port()
    ways = [f"{address}/32=nc 127.0.0.1 {port}" for address in (NOW, OTHER_CARD)]
    settings = Settings(
        home=folder / "home",
        ssh_user=getpass.getuser(),
        ssh_proxies=(*ways, f"{GONE}/32=false"),
        connect_timeout=5,
    )
    settings.ssh_key_file.parent.mkdir(parents=True)
    with sshd(folder / "sshd", keygen(settings.ssh_key_file), port) as key:
        yield settings, key


@pytest.fixture
def api(
    serve_api: Callable[..., Any],
    make_registry: Callable[[str], Registry],
    sqlite_url: str,
    server: tuple[Settings, str],
) -> Any:
    """The API with the key that the sshd lets in."""
    settings = server[0]
    public = settings.ssh_key_file.with_name(f"{settings.ssh_key_file.name}.pub")
    text = public.read_text()
    made = serve_api(make_registry(sqlite_url), settings, api_port=free_port())
    public.write_text(text)
    return made


def enrolled(api: Any, key: str, address: str) -> Machine:
    """The PC, enrolled with the host key `key` and reached at `address` since."""
    api.http.get(f"/boot/ipxe?{Pc().query}")
    at = datetime.now(UTC)
    with api.registry.write() as session:
        token = tokens.mint(session, machines.get(session, "pc-123456"), now=at, life=3600)
    said = api.report("pc-123456", ssh_host_keys=[key])
    assert 202 == api.call_home(token, said).status_code
    with api.registry.write() as session:
        return machines.readdress(session, "pc-123456", address, now=at)


def address(api: Any) -> str | None:
    with api.registry.read() as session:
        return machines.get(session, "pc-123456").address


def test_a_machine_is_followed_to_its_new_address(api: Any, server: tuple[Settings, str]) -> None:
    """Its next network boot shows where it is, and its host key that it is there."""
    pin(server[0], enrolled(api, server[1], GONE))
    api.http.get(f"/boot/ipxe?{Pc().query}")
    wait_for("the new address", lambda: address(api) == NOW, 60)


@pytest.mark.parametrize("case", ["the old address answers", "another machine answers"])
def test_a_machine_is_not_moved_by_a_question(
    api: Any,
    server: tuple[Settings, str],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    case: str,
) -> None:
    """Anybody can ask for its boot script, and it may have two cards."""
    monkeypatch.setattr(moved_machines, "FOLLOW_SECONDS", 3.0)
    settings, key = server
    is_other = case == "another machine answers"
    before = GONE if is_other else OTHER_CARD
    machine = enrolled(api, keygen(tmp_path / "other") if is_other else key, before)
    pin(settings, machine)
    writer = GroupWriter(api.registry)

    async def ask() -> None:
        MovedMachines(settings, writer, every=0.2).seen(machine, NOW)
        await asyncio.gather(*asyncio.all_tasks() - {asyncio.current_task()})

    asyncio.run(ask())
    writer.close()
    assert before == address(api)


def test_an_address_from_the_owner_is_stored_and_checked(api, server, sqlite_url):
    def run(new):
        env = settings.to_environment() | {"MUSTER_DATABASE_URL": sqlite_url}
        done = CliRunner().invoke(
            app, f"machine address pc-123456 {new}", env=env, catch_exceptions=False
        )
        assert (0, new) == (done.exit_code, address(api))
        return done.stdout

    settings, key = server
    pin(settings, enrolled(api, key, OTHER_CARD))
    assert f"did not answer over SSH at {GONE}" in run(GONE)
    assert f"It answers at {NOW}." in run(NOW)
