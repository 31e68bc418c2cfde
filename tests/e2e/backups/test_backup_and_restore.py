"""A home is backed up while `up` runs, destroyed, and restored from its recovery kit."""

import json
import os
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest

from clients.prefect.client import Prefect
from fleet.backups import contents
from fleet.base.processes import marked
from fleet.home import todo
from fleet.home.keys import Keyring
from fleet.home.settings import Settings
from runtime.terminal.flow_run import follow, start
from tasks.backups.databases import databases_of
from tests.conftest import forget_settings, free_port
from tests.support.agent_prefect import PrefectStage
from tests.support.backups import muster_json, postgresql_databases, settings_below
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(1800)
MEMORY = "the attic switch is on port 7"
# What `up` makes anew. A new entry of `contents.NOT_SAVED` that a used home has belongs here too.
MADE_AGAIN = ("backup-work/", "locks/", "prefect/ui/", "run/", "tmp/")


@dataclass(frozen=True)
class Restored:
    """A restored home. `files` existed before and after the backup; `overdue` is a run's id."""

    settings: Settings
    files: set[Path]
    key: str
    schedule: str
    overdue: str


@contextmanager
def running(settings: Settings) -> Iterator[subprocess.Popen[bytes]]:
    log, command = settings.home.with_name("up.out"), [sys.executable, "-P", "-m", "cli", "up"]
    with log.open("wb") as output:
        environment = os.environ | settings.to_environment()
        up = subprocess.Popen(command, env=environment, stdout=output, stderr=output)
    try:
        wait_for("`up`", lambda: up.poll() is not None or "Everything runs" in log.read_text(), 900)
        assert up.poll() is None, log.read_text()
        yield up
    finally:
        up.terminate()
        up.wait(120)
        marked.end(marked.marked(marked.HOME_MARK, str(settings.home)), grace=2.0)


def ask(url: str, key: str, **body: object):
    method, headers = "POST" if body else "GET", {"Authorization": f"Bearer {key}"}
    answer = httpx.request(method, url, json=body, headers=headers, trust_env=False, timeout=120)
    return answer.raise_for_status().json()


def paused(settings: Settings) -> set[str]:
    found = PrefectStage(settings, {}).api("POST", "/deployments/filter", {})
    return {each["name"] for each in found if each["paused"]}


def run_flow(settings: Settings, name: str) -> str:
    """The log of a run that must complete."""
    lines: list[str] = []
    with closing(Prefect(settings)) as prefect:
        follow(settings, prefect, start(prefect, f"{name}/{name}", {}), lines.append)
    return "\n".join(lines)


def add_overdue_run(settings: Settings) -> str:
    """No worker takes a run without a deployment, so it is still due at the restore."""
    api, due = PrefectStage(settings, {}).api, datetime.now(UTC) - timedelta(hours=1)
    state = {"type": "SCHEDULED", "state_details": {"scheduled_time": due.isoformat()}}
    flow = api("POST", "/flows/", {"name": "overdue"})
    return api("POST", "/flow_runs/", {"flow_id": flow["id"], "state": state})["id"]


def set_up_backups(settings: Settings, repository: Path) -> str:
    """The kit's path. Not in a fork of the tests: Prefect reads its address when it is imported."""
    command = [sys.executable, "-P", "-m", "cli", "backup", "setup", str(repository), "--json"]
    output = subprocess.check_output(command, env=os.environ | settings.to_environment())
    muster_json(settings, "backup", "kit", "--copied")
    return json.loads(output)["kit"]


def use_and_restore(settings: Settings, folder: Path) -> Restored:
    with running(settings) as up, closing(Prefect(settings)) as prefect:
        assert {"backup-home", "check-backup"} < paused(settings)
        kit = shutil.copy(set_up_backups(settings, folder / "repository"), folder / "kit.json")
        assert {"backup-cluster", "check-cluster"} == paused(settings)

        muster_json(settings, "machine", "add", "pc-1")
        key = muster_json(settings, "key", "create", "anna", "--role", "operator")["key"]
        ask(f"{settings.agent_url}/api/memory", key, text=MEMORY)
        ask(f"{settings.agent_url}/api/state/save", key, name="exam")
        reboot = ("reboot-machines/reboot-machines", {"machines": ["pc-1"]})
        schedule = prefect.create_schedule(*reboot, "0 3 29 2 *", key="leap-day")
        overdue = add_overdue_run(settings)

        files = set(contents.files_below(settings.home))
        assert " are new." in run_flow(settings, "backup-home")
        files &= set(contents.files_below(settings.home))
        assert "the databases registry, prefect, agent" in run_flow(settings, "check-backup")

        muster_json(settings, "backup", "restore", "--yes")
        assert [] == marked.marked(marked.HOME_MARK, str(settings.home))
        assert 0 == up.wait(60)
    shutil.rmtree(settings.home)
    muster_json(settings, "backup", "restore", kit, "--yes")
    return Restored(settings, files, key, schedule.id, overdue)


@pytest.fixture(scope="module")
def restored() -> Iterator[Restored]:
    ports = {name: free_port() for name in ("api_port", "prefect_port", "agent_port")}
    lean = {"local_expert": False, "voice": False, "embedder": "off", "offline": True}
    unset = dict.fromkeys(("backup_repository", "backup_password"))
    # Unix sockets live below it: a short path.
    with (
        tempfile.TemporaryDirectory(prefix="muster-e2e-") as folder,
        pytest.MonkeyPatch.context() as patch,
    ):
        forget_settings(patch)
        settings = settings_below(Path(folder), agent=True, **ports, **lean, **unset)
        yield use_and_restore(settings, Path(folder))


def column(database: Path, query: str) -> list[str]:
    with closing(sqlite3.connect(database)) as connection:
        return [value for (value,) in connection.execute(query)]


def test_every_file_is_saved_or_a_known_exception(restored: Restored) -> None:
    home = restored.settings.home
    journals = {file for each in databases_of(restored.settings) for file in each.files[:-1]}
    lost = [str(n) for n in restored.files if home / n not in journals and not (home / n).exists()]
    assert Path("keys/operator_ed25519") in restored.files
    assert [] == [n for n in lost if not n.startswith(MADE_AGAIN) and not n.endswith(".lock")]


def test_everything_is_back_except_runs_that_would_repeat(restored: Restored) -> None:
    settings = restored.settings
    _, prefect, agent = (each.files[-1] for each in databases_of(settings))
    assert ["pc-1"] == [each["name"] for each in muster_json(settings, "machine", "list")]
    assert "anna" == Keyring(settings).authenticate(restored.key).name
    assert [MEMORY] == column(agent, "SELECT text FROM memories")
    assert zipfile.is_zipfile(settings.agent_dir / "snapshots" / "exam.zip")
    assert restored.schedule in column(prefect, "SELECT id FROM deployment_schedule")
    assert restored.overdue not in column(prefect, "SELECT id FROM flow_run")
    # The run that made the backup would count as crashed.
    assert "RUNNING" not in column(prefect, "SELECT state_type FROM flow_run")


@pytest.mark.long
@pytest.mark.parametrize("engine", ["sqlite", "postgresql"])
def test_the_restored_home_runs(restored: Restored, engine: str, request) -> None:
    """On PostgreSQL, the restore converts the registry and Prefect's database."""
    settings, agent = restored.settings, f"{restored.settings.agent_url}/api"
    if engine == "postgresql":
        urls = postgresql_databases(request.getfixturevalue("postgresql_server"))
        settings = Settings(**settings.model_dump() | urls)
        muster_json(settings, "backup", "restore", "--yes")
    with running(settings), closing(Prefect(settings)) as prefect:
        assert [restored.schedule] == [each.id for each in prefect.schedules()]
        assert ["pc-1"] == [each["name"] for each in muster_json(settings, "machine", "list")]
        assert [MEMORY] == [each["text"] for each in ask(f"{agent}/memory", restored.key)]
        assert ["exam"] == [each["name"] for each in ask(f"{agent}/state", restored.key)]
        assert {"backup-cluster", "check-cluster"} == paused(settings)
        assert " are new." in run_flow(settings, "backup-home")
        assert [] == todo.read(settings.todo_file)
