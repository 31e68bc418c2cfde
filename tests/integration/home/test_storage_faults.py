"""A full disk, and another process that holds the database: told, and nothing is half-written."""

import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import httpx
import pytest

from agent_app.storage import store
from fleet.home.settings import Settings
from fleet.machines.registry import database as registry
from fleet.machines.registry import provisionings
from tests.conftest import free_port
from tests.support.agent_web import WebStage, web_stage
from tests.support.command_line import run_muster

BYTES = 4 << 20
HOLD = """
import sqlite3, sys
held = sqlite3.connect(sys.argv[1], isolation_level=None)
held.execute("BEGIN IMMEDIATE")
print("held", flush=True)
sys.stdin.read()
"""


@pytest.fixture
def small_disk(tmp_path: Path) -> Iterator[Path]:
    """A file system of its own with a few megabytes."""
    folder = tmp_path / "disk"
    folder.mkdir()
    options = ["-t", "tmpfs", "-o", f"size={BYTES},mode=700", "tmpfs"]
    subprocess.run(["mount", *options, str(folder)], check=True)
    yield folder
    subprocess.run(["umount", "--lazy", str(folder)], check=True)


@contextmanager
def full(disk: Path) -> Iterator[None]:
    """While this is entered, the disk has no room at all."""
    filler = disk / "filler"
    with filler.open("wb", buffering=0) as file, suppress(OSError):
        while True:
            file.write(b"x" * 4096)
    assert 0 == os.statvfs(disk).f_bavail
    try:
        yield
    finally:
        filler.unlink()


@contextmanager
def held(database: Path) -> Iterator[None]:
    """While this is entered, another process writes to the database and does not end."""
    with subprocess.Popen(
        [sys.executable, "-c", HOLD, str(database)],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as holder:
        assert holder.stdout is not None
        assert "held" == holder.stdout.readline().strip()
        try:
            yield
        finally:
            holder.communicate(timeout=60)


def see_problem(answer: httpx.Response, slug: str) -> None:
    document = answer.json()
    assert (503, f"/problems/{slug}") == (answer.status_code, document["type"])
    assert document["remedy"]
    for internal in ("INSERT", "sqlite", "Traceback"):
        assert internal not in answer.text


def call_until_refused(api: Any, token: str) -> httpx.Response:
    """The first answer to calls home that is no 202; a page of the file may have room left."""
    for number in range(2000):
        answer = api.call_home(token, api.report("node-3", boot_id=boot_id(number)))
        if answer.status_code != httpx.codes.ACCEPTED:
            return answer
    raise AssertionError("the disk never filled")


def boot_id(number: int) -> str:
    return f"00000000-0000-4000-8000-{number:012d}"


@pytest.mark.root
def test_a_full_disk_refuses_calls_home_and_loses_none(
    small_disk: Path, settings: Settings, serve_api: Callable[..., Any], make_registry: Any
) -> None:
    """A call is 202 and kept, or 503 and not kept; with room again the same one is taken."""
    opened = make_registry(f"sqlite:///{small_disk / 'registry.db'}")
    api = serve_api(opened, settings)
    token = api.add("node-3")["token"]
    with full(small_disk):
        refused = call_until_refused(api, token)
        see_problem(refused, "disk-full")
        with opened.read() as session:
            kept = {each.boot_id for each in provisionings.listing(session)}
        assert 200 == api.http.get("/api/v1/machines", headers=api.as_operator).status_code
    again = boot_id(len(kept))
    assert again not in kept
    assert 202 == api.call_home(token, api.report("node-3", boot_id=again)).status_code
    with opened.read() as session:
        assert kept | {again} == {each.boot_id for each in provisionings.listing(session)}
        assert "ok" == session.connection().exec_driver_sql("PRAGMA integrity_check").scalar()


def test_a_registry_that_another_process_holds_is_told(
    tmp_path: Path,
    settings: Settings,
    serve_api: Callable[..., Any],
    make_registry: Any,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """After the deadline a writer is refused, reading goes on, and afterwards all is well."""
    monkeypatch.setattr(registry, "BUSY_TIMEOUT_MS", 500)
    database = tmp_path / "registry.db"
    api = serve_api(make_registry(f"sqlite:///{database}"), settings)
    token = api.add("node-3")["token"]
    with held(database):
        see_problem(api.call_home(token, api.report("node-3")), "database-busy")
        assert [] == api.http.get("/api/v1/jobs", headers=api.as_operator).json()
    assert 202 == api.call_home(token, api.report("node-3")).status_code


def remember(client: httpx.Client, text: str) -> httpx.Response:
    return client.post("/api/memory", json={"kind": "fact", "text": text})


def remember_until_refused(client: httpx.Client) -> tuple[list[str], httpx.Response]:
    """What was remembered, and the first answer that says no."""
    kept = []
    for number in range(2000):
        text = f"fact {number} " + "x" * 900
        answer = remember(client, text)
        if not answer.is_success:
            return kept, answer
        kept.append(text)
    raise AssertionError("the disk never filled")


def remembered(client: httpx.Client) -> set[str]:
    found = client.get("/api/memory", params={"limit": 200}).raise_for_status().json()
    return {each["text"] for each in found}


@pytest.mark.root
def test_a_full_disk_refuses_what_the_agent_would_keep(small_disk: Path) -> None:
    """A fact is kept or refused with a 503, and with room again the agent goes on."""
    with web_stage(small_disk) as stage, stage.client() as client:
        with full(small_disk):
            kept, refused = remember_until_refused(client)
            see_problem(refused, "disk-full")
            assert set(kept) == remembered(client)
        remember(client, "there is room again").raise_for_status()
        assert {*kept, "there is room again"} == remembered(client)
        assert "ok" == integrity(stage)


def integrity(stage: WebStage) -> str:
    def check(connection: Any) -> str:
        return connection.execute("PRAGMA integrity_check").fetchone()[0]

    return stage.do(stage.store.run(check))


def test_an_agents_database_that_another_process_holds_is_told(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After the deadline what would be written is refused, and afterwards all is well."""
    monkeypatch.setattr(store, "_BUSY_SECONDS", 0.5)
    with web_stage(tmp_path) as stage, stage.client() as client:
        remember(client, "before").raise_for_status()
        with held(stage.settings.agent_dir / "agent.db"):
            see_problem(remember(client, "meanwhile"), "database-busy")
        remember(client, "after").raise_for_status()
        assert {"before", "after"} == remembered(client)


@pytest.mark.root
@pytest.mark.parametrize("is_open", [True, False], ids=["registry in use", "Muster stopped"])
def test_status_names_the_full_disk_without_the_api(small_disk: Path, is_open: bool) -> None:
    opened = registry.open_registry(Settings(home=small_disk).registry_url)
    if not is_open:
        opened.close()
    with full(small_disk):
        done = run_muster("status", MUSTER_HOME=str(small_disk), MUSTER_API_PORT=str(free_port()))
    opened.close()
    assert f"Muster's own disk ({small_disk}) is full" in done.stdout + done.stderr
    assert (3 if is_open else 1) == done.returncode
