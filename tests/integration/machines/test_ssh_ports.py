"""A tunnel's local port, with a real ssh and sshd."""

import asyncio
import json
import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Error as BrowserError

from cli.cluster_browser import Target, show
from clients.ssh import tunnel
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from standalone.base.errors import InvalidRequest
from tests.support.browser import browser_page
from tests.support.loopback_member import loopback_member
from tests.support.sample_fleet import add_machine
from tests.support.waiting import wait_for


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

    def take_first(settings, machine, forwards, *others):
        for host, port, *_ in (each.split(":") for each in forwards):
            with suppress(OSError):
                taken.enter_context(socket.socket()).bind((host, int(port)))
        return command(settings, machine, forwards, *others)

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


class CookieEcho(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response_only(200)
        self.send_header("Content-Type", "text/plain")
        self.end_headers()
        self.wfile.write(f"cookies: {self.headers['Cookie']}".encode())


def test_a_forwarded_application_never_sees_the_pages_cookie(settings, machine, capsys):
    def browse(port: int) -> list[str]:
        url = json.loads(wait_for("its address", lambda: capsys.readouterr().out))["url"]
        only_loopback = "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.*"
        with browser_page(flags=[only_loopback]) as page:
            cookie = {"name": "muster_8000", "value": "secret", "url": "http://127.0.0.1:8000"}
            page.context.add_cookies([cookie | {"httpOnly": True, "sameSite": "Strict"}])
            seen = []
            # The last is where an application could redirect the browser.
            for each in f"http://127.0.0.1:{port}", url, f"http://127.0.0.1:{urlsplit(url).port}":
                with suppress(BrowserError):
                    page.goto(each)
                    seen.append(page.inner_text("body"))
            return seen

    async def forward_and_browse(port: int) -> list[str]:
        target = Target("diary", machine, "127.0.0.1", port)
        opened = asyncio.create_task(show(settings, target, None, browser=False, as_json=True))
        try:
            return await asyncio.to_thread(browse, port)
        finally:
            opened.cancel()
            await asyncio.wait([opened])

    with ThreadingHTTPServer(("127.0.0.1", 0), CookieEcho) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            seen = asyncio.run(forward_and_browse(server.server_port))
        finally:
            server.shutdown()
    assert ["cookies: muster_8000=secret", "cookies: None"] == seen
