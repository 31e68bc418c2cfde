"""The screen of a laboratory PC: a real QEMU, its control socket, and what goes wrong there."""

import asyncio
import io
import json
import shutil
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from PIL import Image

from clients.errors import NotFound
from clients.muster_api import MusterApi
from fleet.home.settings import Settings
from fleet.machines import qmp
from fleet.machines.qmp import QMP_SOCKET, execute
from fleet.machines.records import Machine
from fleet.machines.screens import find_folder, take_screenshot
from standalone.base.errors import DeadlineExceeded, NoScreen
from tests.unit.machines.test_inventory_view import machine

QEMU = shutil.which("qemu-system-x86_64")
MAC = "52:54:00:12:34:56"
GREETING = (
    b'{"QMP": {"version": {"qemu": {"major": 9, "minor": 0, "micro": 0}, "package": ""},'
    b' "capabilities": []}}\n'
)


@pytest.fixture
def site() -> Iterator[tuple[Settings, Path]]:
    """A home with the folder of one PC, at a path that a socket's name fits in."""
    home = Path(tempfile.mkdtemp(prefix="muster-screen-"))
    folder = home / "lab" / "lab-1"
    folder.mkdir(parents=True)
    (folder / "pc.json").write_text(f'{{"name": "lab-1", "mac": "{MAC}", "number": 2}}')
    yield Settings(home=home), folder
    shutil.rmtree(home)


def pc(**values: object) -> Machine:
    return machine("pc-123456").model_copy(update={"mac": MAC} | values)


@contextmanager
def qemu(folder: Path) -> Iterator[None]:
    """A PC without disks, which says on its screen that it found nothing to boot."""
    command = [
        QEMU or "",
        "-nodefaults",
        "-no-user-config",
        "-machine",
        "pc,accel=tcg",
        "-m",
        "32",
        "-display",
        "none",
        "-vga",
        "std",
        "-qmp",
        f"unix:{QMP_SOCKET},server=on,wait=off",
    ]
    with subprocess.Popen(command, cwd=folder) as process:
        try:
            deadline = time.monotonic() + 30
            while not (folder / QMP_SOCKET).is_socket():
                assert process.poll() is None, "QEMU ended"
                assert time.monotonic() < deadline, "QEMU made no socket in 30 s"
                time.sleep(0.05)
            yield
        finally:
            process.kill()


@contextmanager
def impostor(folder: Path, greeting: bytes, *answers: dict[str, Any]) -> Iterator[None]:
    """A fake QEMU that sends its greeting, answers one command after another, and hangs up."""
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(str(folder / QMP_SOCKET))
        server.listen()

        def serve() -> None:
            connection, _ = server.accept()
            connection.settimeout(10)
            with connection:
                connection.sendall(greeting)
                for answer in answers:
                    request = json.loads(connection.recv(4096))
                    echoed = {"id": request["id"]} if "id" in request else {}
                    connection.sendall(json.dumps(answer | echoed).encode() + b"\n")

        thread = threading.Thread(target=serve)
        thread.start()
        yield
        thread.join(15)


@pytest.mark.skipif(QEMU is None, reason="QEMU is not installed (Debian package qemu-system-x86)")
def test_a_running_pc_shows_its_screen(site: tuple[Settings, Path]) -> None:
    """A whole PNG picture, found by the MAC address whatever the machine's name; nothing stays."""
    settings, folder = site
    with qemu(folder):
        picture = Image.open(io.BytesIO(take_screenshot(settings, pc())))
        picture.load()
        for command in ("system_reset", "system_powerdown", "quit"):
            execute(folder, command)
    assert "PNG" == picture.format
    assert picture.width >= 640
    assert not list(folder.glob(".screen-*"))


@pytest.mark.parametrize(
    ("values", "found"),
    [
        ({}, True),
        ({"mac": MAC.upper()}, True),
        ({"mac": "52:54:00:00:00:00"}, False),
        ({"mac": "52:54:00:00:00:00", "name": "lab-1"}, False),
        ({"mac": None}, False),
        ({"mac": None, "name": "lab-1"}, True),
        ({"mac": None, "name": "../lab-1"}, False),
    ],
)
def test_the_pc_is_the_one_with_the_address(site, values, found) -> None:
    """A name alone counts only where the registry knows no address."""
    settings, folder = site
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(str(folder / QMP_SOCKET))
        assert (folder if found else None) == find_folder(settings, pc(**values))


def test_a_pc_that_is_off_has_no_screen(site: tuple[Settings, Path]) -> None:
    """There is no socket, or one that nobody listens on; both are said as what they are."""
    settings, folder = site
    with pytest.raises(NoScreen, match="cannot see the screen"):
        take_screenshot(settings, pc())
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(str(folder / QMP_SOCKET))
    with pytest.raises(NoScreen, match="is unreachable"):
        take_screenshot(settings, pc())
    (folder / "pc.json").write_text("{")
    assert find_folder(settings, pc()) is None


def test_a_silent_qemu_times_out(site, monkeypatch) -> None:
    monkeypatch.setattr(qmp, "_TIMEOUT", 0.1)
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(str(site[1] / QMP_SOCKET))
        server.listen()
        with pytest.raises(DeadlineExceeded, match="did not respond"):
            execute(site[1], "quit")


@pytest.mark.parametrize(
    ("answers", "said"),
    [
        ((b"",), "is unreachable"),
        ((GREETING, {"return": {}}, {"error": {"class": "X", "desc": "no"}}), "screendump: no"),
        ((GREETING, {"return": {}}, {"return": {}}), "no PNG picture"),
    ],
)
def test_what_is_no_picture_is_not_given_out(site, answers, said) -> None:
    """A QEMU that hangs up, refuses, or writes nothing: the error says so, and nothing stays."""
    settings, folder = site
    with impostor(folder, *answers), pytest.raises(NoScreen, match=said):
        take_screenshot(settings, pc())
    assert not list(folder.glob(".screen-*"))


@pytest.mark.skipif(QEMU is None, reason="QEMU is not installed (Debian package qemu-system-x86)")
def test_operators_and_the_agent_see_it(
    serve_api, make_registry, migrated_sqlite_url, settings: Settings, site: tuple[Settings, Path]
) -> None:
    """The API gives the picture to operators alone; the agent's API client asks as one."""
    home, folder = site[0].home, site[1]
    values: dict[str, Any] = settings.model_dump() | {"home": home}
    api = serve_api(make_registry(migrated_sqlite_url), Settings(**values))
    api.add("lab-1")
    key = home / "keys" / "agent_operator_key"
    key.write_text(api.as_operator["Authorization"].removeprefix("Bearer "))
    path = "/api/v1/machines/lab-1/screen"
    assert 401 == api.http.get(path).status_code
    none = api.http.get(path, headers=api.as_operator)
    assert (404, "/problems/no-screen") == (none.status_code, none.json()["type"])
    with qemu(folder):
        shown = api.http.get(path, headers=api.as_operator)
        assert (200, "image/png") == (shown.status_code, shown.headers["content-type"])
        Image.open(io.BytesIO(shown.content)).load()
        assert asyncio.run(seen_by_agent(Settings(**values))).startswith(b"\x89PNG")
    with pytest.raises(NotFound, match="screenshot of lab-1 failed"):
        asyncio.run(seen_by_agent(Settings(**values)))


async def seen_by_agent(settings: Settings) -> bytes:
    api = MusterApi(settings)
    try:
        return await api.screen("LAB-1")
    finally:
        await api.close()
