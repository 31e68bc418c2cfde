"""HTTPS for phones, with a certificate from Muster's CA."""

import asyncio
import json
import socket
import ssl
from contextlib import closing
from pathlib import Path
from typing import Any

import httpx
import pytest

from cli.chat.link import Link
from cli.chat.websocket import WebSocket
from clients.voice.connection import Endpoint
from clients.voice.session import talk_from_files
from runtime.up.phone import https_lines
from standalone.base.errors import SetupFailed
from tests.conftest import free_port
from tests.support.agent_web import web_stage


def for_phones(tls_port: int) -> dict[str, Any]:
    port = free_port()
    url = f"http://127.0.0.1:{port}"
    return {"agent": True, "agent_port": port, "agent_public_url": url, "agent_tls_port": tls_port}


def test_https_works_with_the_downloaded_ca_and_still_needs_a_key(tmp_path: Path) -> None:
    port = free_port()
    url = f"https://127.0.0.1:{port}"
    with web_stage(tmp_path, **for_phones(port)) as stage:
        assert [] == https_lines(stage.settings)
        assert stage.sign_in_link().startswith(f"{url}/#sign-in=")
        key = {"Authorization": f"Bearer {stage.key}"}
        ca = httpx.get(f"{stage.url}/ca.crt", headers=key, trust_env=False).text
        with httpx.Client(verify=ssl.create_default_context(cadata=ca), trust_env=False) as phone:
            assert 200 == phone.get(f"{url}/api/conversations", headers=key).status_code
        for ca_file, error in ((None, "--ca-file"), (tmp_path / "ca/ca.crt", "HTTP 401")):
            with pytest.raises(SetupFailed, match=error):
                asyncio.run(talk_from_files(Endpoint(url, "wrong", ca_file), [], None))
        with pytest.raises(SetupFailed, match="--ca-file"), Link(url, stage.key, "main"):
            pass
        with Link(url, stage.key, "main", tmp_path / "ca/ca.crt") as link:
            link.say("help", "first")
            assert link.signals.get(timeout=30)


def test_the_terminal_connects_over_tls_every_time(tmp_path: Path, monkeypatch) -> None:
    """A client that reads and writes from two threads loses about one handshake in fifty."""
    port = free_port()
    with web_stage(tmp_path, **for_phones(port)) as stage:
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "ca/ca.crt"))
        url, key = f"wss://127.0.0.1:{port}/ws", {"Authorization": f"Bearer {stage.key}"}
        for _ in range(150):
            with closing(WebSocket(url, additional_headers=key)) as opened:
                assert "epoch" in json.loads(opened.recv(30))


def test_http_keeps_working_if_the_https_port_is_taken(tmp_path: Path) -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        with web_stage(tmp_path, **for_phones(taken.getsockname()[1])) as stage:
            assert 200 == httpx.get(stage.url, trust_env=False).status_code
            assert "MUSTER_AGENT_TLS_PORT" in https_lines(stage.settings)[-1]
