"""What was withdrawn after a backup stays withdrawn after its restore. With real restic."""

import asyncio
import json
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Awaitable, Callable
from contextlib import closing, nullcontext, suppress
from datetime import UTC, datetime
from pathlib import Path

import pytest
from sqlalchemy import delete, update

from agent_app.storage.store import Store
from agent_app.web.auth.sign_ins import SignIns
from clients import sqlite
from clients.restic import Restic
from fleet.backups.repository import repository_of
from fleet.home import active
from fleet.home.configuration import editable_store
from fleet.home.connections import Connection, read_connections, remove_connection, store_connection
from fleet.home.keys import Keyring, KeyRole
from fleet.home.local_keys import ensure_local_keys
from fleet.home.settings import Settings
from fleet.machines import owner_keys
from fleet.machines.registry import machines, variables
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.tables import TokenRow
from fleet.rooms import records as rooms
from fleet.rooms.records import Room
from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT
from tasks.backups import before_update, restore, work
from tasks.backups.databases import databases_of
from tasks.backups.fetch import InRepository
from tasks.backups.save import save
from tests.support.backups import create_cheap_repository, postgresql_databases, settings_below
from tests.support.health import add_ready

KEPT, LOST = (f"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI{letter * 43}" for letter in "AB")
SCRIPT, RETIRED_SCRIPT = "a" * 64, "b" * 64
ANNA = {"ssh_keys": [LOST + " anna's\\laptop"], "sudo": True}
GRANTED = {
    "keys": {"lost": False, "tv": True},
    "rooms": ["kitchen", "hall", "den with camera"],
    "ssh": [KEPT, LOST],
    "configured": [SCRIPT, RETIRED_SCRIPT],
    "connections": ["phone anna", "calendar Work, shared"],
    "servers": [{"name": "provider"}],
    "settings": {"notify_urls": "ntfy://localhost/former"},
    "policy": "{}",
    "users": {"anna": ANNA},
    "tokens": 1,
}
WITHDRAWN = {
    "keys": {"tv": False, "new": False},
    "rooms": ["kitchen muted", "den"],
    "ssh": [KEPT],
    "configured": [SCRIPT],
    "connections": ["calendar Work"],
    "servers": [],
    "settings": {},
    "policy": "deny: [ssh]",
    "users": {"anna": False},
    "tokens": 0,
}


def with_sessions[T](settings: Settings, act: Callable[[SignIns], Awaitable[T]]) -> T:
    async def run(store: Store) -> T:
        await (sessions := SignIns(store, 3600)).load()
        return await act(sessions)

    with closing(Store(settings.agent_dir / "agent.db")) as store:
        return asyncio.run(run(store))


def signed_in(settings: Settings) -> list[str]:
    async def holders(sessions: SignIns) -> list[str]:
        digests = sqlite.values(settings.agent_dir / "agent.db", "sign_ins")
        return sorted(filter(None, map(sessions.holder_of_digest, digests)))

    return with_sessions(settings, holders)


def remember_anna(settings: Settings, entry: object) -> None:
    with closing(open_registry(settings.registry_url)) as registry, registry.write() as session:
        variables.remember(session, "pc-1", "common_users", entry, "anna")


def connect(settings: Settings, kind: str, name: str, *, shared: bool = False) -> None:
    store_connection(settings, Connection(kind=kind, name=name, url="http://x", shared=shared))


@pytest.fixture
def home(tmp_path: Path, request: pytest.FixtureRequest) -> Settings:
    is_postgresql = getattr(request, "param", "") == "postgresql"
    urls = is_postgresql and postgresql_databases(request.getfixturevalue("postgresql_server"))
    settings = settings_below(tmp_path, **({"database_url": urls["database_url"]} if urls else {}))
    with closing(open_registry(settings.registry_url)) as registry:
        machine = add_ready(registry, "pc-1")
        with registry.write() as session:
            session.execute(delete(TokenRow))
            now = datetime.now(UTC)
            session.add(TokenRow(machine_id=machine.id, digest="0", created_at=now, expires_at=now))
    remember_anna(settings, ANNA)
    connect(settings, "phone", "anna")
    connect(settings, "calendar", "Work", shared=True)
    (settings.agent_dir / "servers.json").write_text(json.dumps(GRANTED["servers"]))
    editable_store.write(settings.home, GRANTED["settings"])
    (settings.site / "policy.yaml").write_text(GRANTED["policy"])
    (keys := Keyring(settings)).create("lost", KeyRole.OPERATOR, by="owner")
    keys.create("tv", KeyRole.VIEWER, by="owner")
    keys.set_outside("tv", allowed=True)
    owner_keys.update(settings, lambda _: [KEPT, LOST])
    with rooms.editing(settings) as stored:
        stored |= {n: Room(name=n, camera=n == "den") for n in ("kitchen", "hall", "den")}
    with_sessions(settings, lambda sessions: sessions.sign_in("laptop"))
    ensure_local_keys(settings)
    (settings.site / "muster.toml").write_text(f"agent_keys = {[SCRIPT, RETIRED_SCRIPT]}")
    return settings


@pytest.fixture
def withdraw(home: Settings) -> Callable[[], None]:
    cookie = with_sessions(home, lambda sessions: sessions.sign_in("library")).token

    def withdraw() -> None:
        Keyring(home).revoke("lost")
        Keyring(home).create("new", KeyRole.VIEWER, by="owner")
        remember_anna(home, False)
        with closing(open_registry(home.registry_url)) as registry, registry.write() as session:
            session.execute(update(TokenRow).values(revoked_at=datetime.now(UTC)))
        remove_connection(home, "phone", "anna")
        connect(home, "calendar", "Work")
        (home.agent_dir / "servers.json").write_text("[]")
        editable_store.write(home.home, {})
        (home.site / "policy.yaml").write_text(WITHDRAWN["policy"])
        home.chat_key_file.unlink()
        ensure_local_keys(home)
        (home.site / "muster.toml").write_text(f"agent_keys = {[SCRIPT]}")
        Keyring(home).set_outside("tv", allowed=False)
        owner_keys.update(home, lambda _: [KEPT])
        with rooms.editing(home) as stored:
            stored |= {"kitchen": Room(name="kitchen", muted=True), "den": Room(name="den")}
            del stored["hall"]
        with_sessions(home, lambda sessions: sessions.sign_out(cookie))

    return withdraw


@pytest.fixture
def restore_first(home: Settings, withdraw: object, tmp_path: Path) -> Callable[[], None]:
    create_cheap_repository(tmp_path / "repository")
    active.take_over(home)
    save(home, prunes=False)
    restic = Restic(home, repository_of(home))
    source = InRepository(restic, restic.snapshots()[0])

    def restore_it() -> None:
        restore.restore(home, source, nullcontext, work.quietly)

    return restore_it


def access(settings: Settings) -> dict[str, object]:
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        (machine,) = machines.listing(session)
        tokens = sum(each.revoked_at is None for each in session.query(TokenRow))
    return {
        "keys": {key.name: key.outside for key in Keyring(settings).listing()},
        "rooms": [
            name + " muted" * room.muted + " with camera" * room.camera
            for name, room in rooms.read(settings).items()
        ],
        "ssh": owner_keys.read(settings),
        "configured": tomllib.loads((settings.site / "muster.toml").read_text())["agent_keys"],
        "connections": [
            f"{each.kind} {each.name}" + ", shared" * each.shared
            for each in read_connections(settings)
        ],
        "servers": json.loads((settings.agent_dir / "servers.json").read_text()),
        "settings": editable_store.read(settings.home),
        "policy": (settings.site / "policy.yaml").read_text(),
        "users": machine.variables["common_users"],
        "tokens": tokens,
    }


@pytest.mark.parametrize("home", ["sqlite", "postgresql"], indirect=True)
def test_a_restore_keeps_the_revocations_of_the_present_home(home, withdraw, restore_first):
    withdraw()
    owners_key = home.chat_key_file.read_text()
    restore_first()
    assert (WITHDRAWN, ["laptop"]) == (access(home), signed_in(home))
    assert owners_key == home.chat_key_file.read_text()
    (aside,) = home.home.glob("before-restore-*/superseded/home/agent/servers.json")
    assert GRANTED["servers"] == json.loads(aside.read_text())


def test_a_damaged_or_missing_file_comes_from_the_newest_backup_that_has_it(
    home, withdraw, restore_first
):
    withdraw()
    save(home, prunes=False)
    (home.agent_dir / "connections.json").write_text("[{")
    (home.agent_dir / "keys.json").unlink()
    with suppress(MusterError):  # it is stored, and then reported as damaged
        save(home, prunes=False)
    restore_first()
    assert WITHDRAWN == access(home)


@pytest.mark.parametrize("home", ["sqlite", "postgresql"], indirect=True)
def test_after_a_dead_disk_the_newest_backup_supplies_the_revocations(
    home, withdraw, restore_first
):
    withdraw()
    save(home, prunes=False)
    shutil.rmtree(home.home)
    restore_first()
    assert (WITHDRAWN, []) == (access(home), signed_in(home))


@pytest.mark.parametrize("present", ["a new installation", "a former computer"])
def test_another_home_revokes_nothing(home, withdraw, restore_first, present):
    withdraw()
    (home.home / active.FILE).unlink()
    if present == "a new installation":
        shutil.rmtree(home.home)
        Keyring(home).create("guest", KeyRole.VIEWER, by="owner")
        active.take_over(home)
    restore_first()
    assert (GRANTED, ["laptop", "library"]) == (access(home), signed_in(home))


@pytest.mark.parametrize("home", ["sqlite", "postgresql"], indirect=True)
def test_a_rollback_keeps_the_newest_access_even_in_rewound_databases(home, withdraw):
    before_update.save(home, "1")
    withdraw()
    sqlite.execute(home.agent_dir / "agent.db", ["DELETE FROM schema_scripts"])
    databases_of(home)[0].execute(["UPDATE alembic_version SET version_num = 'next'"])
    before_update.restore(home, "1")
    assert (WITHDRAWN, ["laptop"]) == (access(home), signed_in(home))


def test_a_rollback_grants_nothing_from_a_file_that_is_damaged_now(home):
    editable_store.write(home.home, GRANTED["settings"] | {"machine_watts": 77})
    before_update.save(home, "1")
    for name in ("rooms.json", "settings.json", "agent/connections.json"):
        (home.home / name).write_text("[{")
    before_update.restore(home, "1")
    withdrawn = {"rooms": ["kitchen muted", "hall muted", "den muted"], "connections": []}
    assert GRANTED | withdrawn | {"settings": {"machine_watts": 77}} == access(home)


def test_an_older_version_ignores_a_key_whose_limits_it_would_not_enforce(home, tmp_path):
    packed = subprocess.check_output(["git", "-C", PRODUCT, "archive", "d33fccc1", "fleet"])
    subprocess.run(["tar", "-x", "-C", tmp_path], input=packed, check=True)
    script = (
        "import sys; from fleet.keys import Keyring, Settings; "
        "print(*(key.name for key in Keyring(Settings(home=sys.argv[1])).listing()))"
    )
    known = subprocess.check_output([sys.executable, "-c", script, home.home], cwd=tmp_path)
    assert [b"lost"] == known.split()


def test_the_last_ssh_key_stays_removed(home, restore_first):
    owner_keys.update(home, lambda _: [])
    save(home, prunes=False)
    shutil.rmtree(home.home)
    restore_first()
    assert [] == owner_keys.read(home)
