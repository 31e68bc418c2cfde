"""A used home with a site folder, and the commands that back it up."""

import asyncio
import json
import os
import sqlite3
import subprocess
import uuid
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sqlalchemy import create_engine, text

from agent_app.storage.store import Store
from clients.restic_keys import quick_key
from fleet.backups import contents, volume_status
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from standalone.base import locks
from tasks.backups import restore, setup  # noqa: F401 - imported once, not by each forked command
from tasks.backups.volumes.folder import SCRIPT, RemoteFolder
from tests.support.command_line import run_muster
from tests.support.health import add_ready
from tests.support.waiting import wait_for

_OF_BACKUPS = ("kit-download.json", "home-id.json", "backup.json", "volume-backups.json")
PASSWORD = "made-up-password-4711"


@dataclass(frozen=True)
class FolderWithoutSsh(RemoteFolder):
    """`shell` wraps the script's command line, to inject a fault."""

    shell: str = '"$@"'

    @property
    def cache(self) -> str:
        return str(self.settings.home.with_name("member-cache"))

    def command(self, action: str, *arguments: str) -> list[str]:
        return ["sh", "-c", self.shell, "sh", "sh", str(SCRIPT), action, self.path, *arguments]


def settings_below(folder: Path, **values: Any) -> Settings:
    """Settings whose home, site and repository are in this folder."""
    (folder / "site").mkdir(parents=True, exist_ok=True)
    usual = {"backup_repository": str(folder / "repository"), "backup_password": PASSWORD}
    return Settings(**{"home": folder / "home", "site": folder / "site"} | usual | values)


def postgresql_databases(server: str) -> dict[str, str]:
    """Settings for two new databases. As on a control node, their owner may not create others."""
    name = f"owner_{uuid.uuid4().hex}"
    admin = create_engine(f"{server}/postgres", isolation_level="AUTOCOMMIT")
    with admin.connect() as connection:
        connection.execute(text(f"CREATE ROLE {name} LOGIN"))
        for each in ("registry", "prefect"):
            connection.execute(text(f"CREATE DATABASE {name}_{each} OWNER {name}"))
    admin.dispose()
    url = f"{server.replace('muster@', f'{name}:{PASSWORD}@')}/{name}"
    prefect_url = f"{url}_prefect".replace("psycopg", "asyncpg")
    return {"database_url": f"{url}_registry", "prefect_database_url": prefect_url}


def create_cheap_repository(folder: Path) -> None:
    """Create a repository that opens at once. restic's own keys cost half a second each time."""
    command = ["restic", "--no-cache", "--quiet", f"--repo={folder}"]
    environment = os.environ | {"RESTIC_PASSWORD": PASSWORD}
    subprocess.run([*command, "init"], env=environment, check=True)
    master = subprocess.check_output([*command, "cat", "masterkey"], env=environment)
    name, file = quick_key(master, PASSWORD)
    (own,) = (folder / "keys").iterdir()
    own.unlink()
    (folder / "keys" / name).write_bytes(file)


def use(settings: Settings, word: str) -> None:
    """Leave `word` in the registry, the agent's database, the home's files and the site's."""
    with closing(open_registry(settings.registry_url)) as registry:
        add_ready(registry, word)
    with closing(Store(settings.agent_dir / "agent.db")) as store:
        asyncio.run(store.run(lambda database: database.execute(f"CREATE TABLE {word} (x)")))
    (settings.site / "roles" / word).mkdir(mode=0o700, parents=True)
    (settings.site / "roles" / "README.md").write_text("mine")
    files = {
        settings.home / "keys/operator_ed25519": f"{word}\n-----END FAKE KEY-----",
        settings.home / "secrets.yaml": f"{word}:",
        settings.home / f"{word}.txt": word,
        settings.home / "assets/pins.json": json.dumps([{"fake": word}]),
        settings.site / "playbook.yaml": word,
    }
    for path, content in files.items():
        path.parent.mkdir(exist_ok=True)
        path.write_text(content)
        path.chmod(0o600)


def state_of(settings: Settings) -> dict[str, Any]:
    """What `use` has left."""
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        state: dict[str, Any] = {"machines": [each.name for each in machines.listing(session)]}
    with closing(sqlite3.connect(settings.agent_dir / "agent.db")) as database:
        state["agent"] = database.execute("SELECT name FROM sqlite_master").fetchall()
    for folder in (settings.home, settings.site):
        for name in contents.files_below(folder):
            if contents.is_saved(name) and ".db" not in name.name and name.name not in _OF_BACKUPS:
                state[str(name)] = (folder / name).read_text(), (folder / name).stat().st_mode
    return state


def muster(settings: Settings, *arguments: object) -> subprocess.CompletedProcess[str]:
    return run_muster(*map(str, arguments), **settings.to_environment())


def muster_json(settings: Settings, *arguments: object) -> Any:
    """The output of a command that must succeed."""
    done = muster(settings, *arguments, "--json")
    assert 0 == done.returncode, done.stderr
    return json.loads(done.stdout)


def failure_of(settings: Settings, *arguments: object) -> str:
    """The error of a command that must fail."""
    done = muster(settings, *arguments)
    assert 1 == done.returncode, done.stdout + done.stderr
    assert "Traceback" not in done.stderr
    assert PASSWORD not in done.stdout + done.stderr
    return done.stderr


@contextmanager
def small_disk(folder: Path, size: str) -> Iterator[Path]:
    """Mount a file system of this size. Needs root."""
    os.makedirs(folder, exist_ok=True)
    subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={size}", "tmpfs", folder], check=True)
    try:
        yield folder
    finally:
        subprocess.run(["umount", folder], check=True)


def keep_kit(muster: Callable[..., object]) -> None:
    """The last step of a set-up. Without it, a critical condition is open."""
    muster("backup", "kit", "--copied")


def stop_hourly_backups(muster: Callable[..., object]) -> None:
    """They would come between the steps of a test that counts or orders backups."""
    muster("settings", "set", "backup_interval_hours", "24", "--yes")


def await_first_backup(settings: Settings, volume_id: str, seconds: float) -> None:
    """A running Muster makes it once a healthy job uses the volume."""

    def is_made() -> bool:
        last = volume_status.read(settings).get(volume_id)
        return bool(last and last.saved_at) and not locks.is_held(contents.lock_path(settings))

    wait_for(f"the first backup of {volume_id}", is_made, seconds)
