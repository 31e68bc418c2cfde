"""Installers' log lines over UDP: whose they are, what of them is kept, and how much."""

import os
import socket
import subprocess
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from fleet.base.host.namespaces import run_in_namespace
from fleet.home.settings import Settings
from fleet.machines.records import DiskSelector, Grant, GrantKind
from fleet.machines.registry import grants, seeds
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.registry.discovery import BootFacts
from fleet.machines.registry.seeds import Fetched
from netboot.boot import log_files, syslog
from tests.support.discovery import see_pc
from tests.support.waiting import wait_for

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
SENDER = "127.0.0.21"


def install_from(registry: Registry, address: str, mac: str = "52:54:00:12:34:56") -> Grant:
    """A grant whose seed was fetched from `address`."""
    facts = BootFacts(mac=mac, smbios_uuid="", firmware="bios", architecture="x86_64")
    now = datetime.now(UTC)
    with registry.write() as session:
        machine = see_pc(session, facts, now=now)
        assert machine is not None
        selector = DiskSelector(by="smallest")
        grants.grant(session, machine, GrantKind.INSTALL, selector, now=now, life=600, by="a test")
        claim = grants.claim(session, machine.id, now=now, peer=address, assets_version="v1")
        assert claim is not None
        fetched = seeds.redeem_fetch(
            session, claim.fetch_token, now=now, peer=address, token_life=600
        )
    assert isinstance(fetched, Fetched)
    return fetched.grant


@pytest.fixture
def listener(
    settings: Settings, migrated_sqlite_url: str, make_registry: Callable[[str], Registry]
) -> Any:
    """A listener on a free loopback port: its registry, settings and port."""
    registry = make_registry(migrated_sqlite_url)
    opened = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    opened.bind(("127.0.0.1", 0))
    port = opened.getsockname()[1]
    log = syslog.InstallerLog(settings, registry, [opened])
    log.start()
    yield registry, settings, port
    log.stop()


def send(port: int, *lines: bytes, source: str = SENDER) -> None:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sender:
        sender.bind((source, 0))
        for line in lines:
            sender.sendto(line, ("127.0.0.1", port))


def test_lines_of_an_installer_are_kept_as_data(listener: Any) -> None:
    """A line stands in the file of its grant, inert; the newest is what `show` tells."""
    registry, settings, port = listener
    grant = install_from(registry, SENDER)
    send(port, b"<30>Nov 24 12:00:00 main-menu[1]: a\x1b[2J\x00line\nNov {{ 7*7 }}\xff")
    path = log_files.log_path(settings, grant)
    wait_for("the log", lambda: path.exists() and path.stat().st_size > 0)
    (line,) = path.read_text(encoding="utf-8").splitlines()
    assert line.endswith("Z Nov 24 12:00:00 main-menu[1]: a [2J line Nov {{ 7*7 }}\ufffd")
    assert "0o600" == oct(path.stat().st_mode & 0o777)

    def last_line() -> str | None:
        with registry.read() as session:
            newest = grants.newest(session, grant.machine_id)
        return newest.last_line if newest else None

    wait_for("the last line", lambda: "main-menu[1]" in (last_line() or ""))


def test_lines_of_strangers_are_dropped(listener: Any) -> None:
    """An address that fetched no seed writes nothing; neither does one whose grant has ended."""
    registry, settings, port = listener
    ended = install_from(registry, "127.0.0.22")
    with registry.write() as session:
        grants.revoke(session, ended.machine_id, now=datetime.now(UTC), by="a test")
    known = install_from(registry, SENDER, mac="52:54:00:12:34:57")
    send(port, b"a stranger's", source="127.0.0.23")
    send(port, b"an ended one's", source="127.0.0.22")
    send(port, b"a known one's")
    path = log_files.log_path(settings, known)
    wait_for("the log", lambda: path.exists() and path.stat().st_size > 0)
    assert [path] == [p for p in settings.installs_dir.rglob("*") if p.is_file()]


def test_a_log_is_bounded(settings: Settings, tmp_path: Path, monkeypatch: Any) -> None:
    """A file that is full says so once and grows no more."""
    monkeypatch.setattr(log_files, "LARGEST_LOG", 2000)
    path = tmp_path / "m" / "g.log"
    for _ in range(500):
        log_files.append(path, "x" * 100, NOW)
    assert 2000 >= path.stat().st_size
    assert 1 == path.read_bytes().count(b"the log is full")


def test_a_long_log_is_read_in_parts(settings: Settings, tmp_path: Path) -> None:
    """Its last lines first; together the parts are the whole, and none begins within a line."""
    grant = install_from(open_registry(f"sqlite:///{tmp_path}/registry.db"), SENDER)
    path = log_files.log_path(settings, grant)
    for number in range(100):
        log_files.append(path, f"line {number}", NOW)
    parts, start = [], None
    while start != 0:
        text, start = log_files.part(settings, grant, before=start, most=1000)
        parts.append(text)
    assert path.read_text() == "".join(reversed(parts))
    assert all(part.endswith("\n") for part in parts)
    assert 2 < len(parts)


def test_only_the_newest_logs_of_a_machine_are_kept(tmp_path: Path) -> None:
    """A PC that is installed again and again fills no disk; another one's logs are its own."""
    log_files.append(tmp_path / "other" / "g.log", "a line", NOW)
    for number in range(9):
        path = tmp_path / "m" / f"{number}.log"
        log_files.append(path, "a line", NOW)
        os.utime(path, (number, number))
    assert ["4", "5", "6", "7", "8"] == sorted(p.stem for p in (tmp_path / "m").iterdir())
    assert (tmp_path / "other" / "g.log").exists()


def test_a_secret_in_a_line_is_masked() -> None:
    """What looks like a token does not reach the disk."""
    assert "hunter2" not in log_files.readable(b"<6>wget: Authorization token=hunter2")


def test_a_broken_registry_loses_lines_and_nothing_else(listener: Any) -> None:
    """While the database does not answer lines are lost; afterwards they are kept again."""
    registry, settings, port = listener
    grant = install_from(registry, SENDER)
    with registry.write() as session:
        session.connection().exec_driver_sql("ALTER TABLE grants RENAME TO away")
    send(port, *[b"lost"] * 5)
    with registry.write() as session:
        session.connection().exec_driver_sql("ALTER TABLE away RENAME TO grants")
    path = log_files.log_path(settings, grant)

    def kept() -> bool:
        send(port, b"kept")
        return path.exists() and b"kept" in path.read_bytes()

    wait_for("a line after the failure", kept)


def test_a_port_that_is_taken_keeps_nobody_from_serving(settings: Settings, caplog: Any) -> None:
    """The API starts without the log lines, and says which setting moves the port."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as other:
        other.bind(("127.0.0.1", 0))
        taken = settings.model_copy(update={"installer_log_port": other.getsockname()[1]})
        assert [] == syslog.open_sockets(taken)
    assert "MUSTER_INSTALLER_LOG_PORT" in caplog.text


@pytest.mark.parametrize("address", ["192.0.2.1", "2001:db8::1"])
def test_it_waits_for_an_address_that_comes_later(settings: Settings, address: str) -> None:
    """A control node that has just started may have no address yet on the PCs' network."""
    host = f"[{address}]" if ":" in address else address
    (opened,) = syslog.open_sockets(settings.model_copy(update={"boot_url": f"http://{host}"}))
    with opened:
        assert address == opened.getsockname()[0]


@pytest.fixture
def namespace() -> Iterator[str]:
    name = f"muster-log-{os.getpid()}"
    subprocess.run(["ip", "netns", "add", name], check=True)
    try:
        subprocess.run(["ip", "-n", name, "link", "set", "lo", "up"], check=True)
        yield name
    finally:
        subprocess.run(["ip", "netns", "delete", name], check=True)


@pytest.mark.root
@pytest.mark.skipif(os.geteuid() != 0, reason="needs root: enters a network namespace")
def test_it_listens_in_a_namespace(
    settings: Settings,
    namespace: str,
    migrated_sqlite_url: str,
    make_registry: Callable[[str], Registry],
) -> None:
    """A bind of the API in a namespace takes the log lines of the PCs there, too."""
    registry = make_registry(migrated_sqlite_url)
    there = settings.model_copy(
        update={
            "api_namespace_binds": (f"{namespace}=127.0.0.1:8311",),
            "boot_url": "http://192.0.2.1:8311",
            "installer_log_port": 5599,
        }
    )
    log = syslog.InstallerLog(there, registry, syslog.open_sockets(there))
    log.start()
    try:
        grant = install_from(registry, SENDER)
        run_in_namespace(namespace, lambda: send(5599, b"from within"))
        path = log_files.log_path(there, grant)
        wait_for("the log", lambda: path.exists() and b"from within" in path.read_bytes())
    finally:
        log.stop()
