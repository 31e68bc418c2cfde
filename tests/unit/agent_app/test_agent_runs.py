"""Watched runs: each end is told, whatever is wrong with the others."""

import asyncio
from collections.abc import Iterable
from pathlib import Path
from typing import Any, cast

import pytest

from agent_app.errors import ToolFailed
from agent_app.events import Hub
from agent_app.runs.run_endings import Ending, ending_text
from agent_app.runs.watched_runs import RunWatcher
from agent_app.storage.store import Store
from clients.prefect.responses import FlowRun
from fleet.home.settings import Settings


def ended(name: str) -> FlowRun:
    state = {"type": "FAILED", "name": "Failed", "timestamp": "2026-11-24T10:00:00Z"}
    values = {"id": f"id-of-{name}", "name": name, "tags": [f"machine:{name}"], "state": state}
    return FlowRun.model_validate(values | {"deployment": "provision-machine"})


class Prefect:
    """Has two runs that failed; what one of them shows cannot be read."""

    async def runs(self, ids: Iterable[str]) -> dict[str, FlowRun]:
        return {run_id: ended(run_id.removeprefix("id-of-")) for run_id in ids}

    async def artifacts(self, run_id: str) -> tuple[()]:
        if run_id == "id-of-lab-1":
            raise ToolFailed("Prefect refused it.")
        return ()


def test_one_run_that_cannot_be_looked_at_hides_no_other(tmp_path: Path) -> None:
    """Nor does a TODO.md that somebody has saved in another encoding."""
    told: list[str] = []

    async def tell(conversation: str, text: str, meta: dict[str, Any]) -> None:
        told.append(text)

    async def go() -> None:
        settings, store = Settings(home=tmp_path), Store(tmp_path / "agent.db")
        settings.todo_file.write_bytes("# TODO\n\nGerät holen\n".encode("latin-1"))
        watcher = RunWatcher(store, Hub(), cast("Any", Prefect()), tell, settings)
        try:
            for name in ("lab-1", "lab-2"):
                await watcher.watch(ended(name), "main")
            with pytest.raises(ToolFailed, match="refused"):
                await watcher.look()
            assert ["lab-1"] == [known.name for known in await watcher.watched()]
        finally:
            store.close()

    asyncio.run(go())
    [text] = told
    assert text.startswith("Configuring lab-2 failed: failed")


def test_runs_that_were_told_of_long_ago_are_forgotten(tmp_path: Path) -> None:
    """What nobody was told of stays, however old it is."""

    async def tell(conversation: str, text: str, meta: dict[str, Any]) -> None: ...

    async def go() -> list[str]:
        store = Store(tmp_path / "agent.db")
        watcher = RunWatcher(store, Hub(), cast("Any", Prefect()), tell, Settings(home=tmp_path))
        try:
            for name in ("told", "untold"):
                await watcher.watch(ended(name), "main")
            old = "UPDATE watched_runs SET watched_at = '2020-01-01', told = name = 'told'"
            await store.run(lambda connection: connection.execute(old))
            await watcher.watch(ended("new"), "main")
            query = "SELECT name FROM watched_runs ORDER BY watched_at"
            return [row["name"] for row in await store.run(lambda c: c.execute(query).fetchall())]
        finally:
            store.close()

    assert ["untold", "new"] == asyncio.run(go())


def test_a_deployment_ends_with_the_name_of_its_application() -> None:
    done = {"type": "COMPLETED", "name": "Completed", "timestamp": "2026-11-24T10:00:00Z"}
    values = {"deployment": "deploy-expert", "parameters": {"name": "guestbook"}, "state": done}
    run = FlowRun.model_validate(values | {"id": "1", "name": "", "tags": ["machine:lab-1"]})
    assert "Deploying “guestbook” is done." == ending_text(Ending(run=run))
