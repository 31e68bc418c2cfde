"""Closing a tunnel, with a fake ssh."""

import asyncio
import signal

import pytest

from clients.ssh import tunnel
from fleet.base.processes.children import wait_gone
from fleet.home.settings import Settings


@pytest.mark.parametrize(
    ("trap", "ended_by"), [("trap - TERM", signal.SIGTERM), ("trap '' TERM", signal.SIGKILL)]
)
def test_ssh_is_killed_only_if_it_misses_sigterm(monkeypatch, tmp_path, trap, ended_by):
    fake_ssh = ["sh", "-c", f"{trap}; echo ready; exec sleep 30"]
    monkeypatch.setattr(tunnel, "_command", lambda *_: fake_ssh)
    monkeypatch.setattr(tunnel, "_GRACE_SECONDS", 2.0)

    async def open_and_close():
        async with tunnel._opened(Settings(home=tmp_path), None, []) as ssh:
            assert not ssh.exited.is_set()
        return ssh.transport.get_returncode()

    assert -ended_by == asyncio.run(open_and_close())


def test_a_proxy_that_still_connects_ends_with_ssh(monkeypatch, tmp_path):
    fake_ssh = ["sh", "-c", "sleep 600 > /dev/null & echo $!; exec sleep 60"]
    proxies = []

    async def time_out(ssh, *_):
        while not ssh.output:
            await asyncio.sleep(0.01)
        proxies.append(int(ssh.output))
        raise TimeoutError

    monkeypatch.setattr(tunnel, "_command", lambda *_: fake_ssh)
    monkeypatch.setattr(tunnel, "_until_open", time_out)
    with pytest.raises(TimeoutError):
        asyncio.run(tunnel.tunnel(Settings(home=tmp_path), None).__aenter__())
    assert asyncio.run(wait_gone(proxies[0], timeout=30))
