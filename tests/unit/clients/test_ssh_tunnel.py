"""Closing a tunnel, with a fake ssh."""

import asyncio
import signal

import pytest

from clients.ssh import tunnel
from fleet.settings import Settings


@pytest.mark.parametrize(
    ("trap", "ended_by"), [("trap - TERM", signal.SIGTERM), ("trap '' TERM", signal.SIGKILL)]
)
def test_ssh_is_killed_only_if_it_misses_sigterm(monkeypatch, tmp_path, trap, ended_by):
    fake_ssh = ["sh", "-c", f"{trap}; echo ready; exec sleep 30"]
    monkeypatch.setattr(tunnel, "_command", lambda *_: fake_ssh)
    monkeypatch.setattr(tunnel, "_GRACE_SECONDS", 2.0)

    async def open_and_close():
        async with tunnel._opened(Settings(home=tmp_path), None, [], []) as process:
            assert process.returncode is None
        return await process.wait()

    assert -ended_by == asyncio.run(open_and_close())
