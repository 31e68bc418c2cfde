"""The page's list of tasks."""

import asyncio
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from fastapi import Request, Response

from agent_app.web.api.runs import runs
from clients.prefect.client import AsyncPrefect
from fleet.home.settings import Settings
from tests.conftest import free_port


def test_there_are_no_runs_while_prefect_is_away(tmp_path: Path) -> None:
    """The page keeps those it knows; it is no error that somebody has to read."""

    async def scene() -> list[Any]:
        prefect = AsyncPrefect(Settings(home=tmp_path, prefect_port=free_port()))

        async def on_main(work: Any) -> Any:
            return await work

        services: Any = SimpleNamespace(on_main=on_main, prefect=prefect)
        try:
            request = Request({"type": "http"})
            return await runs(request, Response(), services)
        finally:
            await prefect.close()

    assert [] == asyncio.run(scene())
