"""Muster's web servers keep an idle connection for longer than their clients do."""

import inspect
import re

import httpx
import uvicorn
from prefect.client import orchestration

from fleet.base.web.server import Server


def test_the_client_ends_an_idle_connection_first() -> None:
    prefects = re.findall(r"keepalive_expiry=(\d+)", inspect.getsource(orchestration))
    longest = max(httpx.Limits().keepalive_expiry or 0, *map(int, prefects))
    server = Server(uvicorn.Config(print, log_config=None))
    assert server.config.timeout_keep_alive >= longest + 5
