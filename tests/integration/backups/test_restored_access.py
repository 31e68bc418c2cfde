"""What was withdrawn after a backup stays withdrawn after its restore. With real restic."""

import asyncio
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Awaitable, Callable
from contextlib import closing, nullcontext
from pathlib import Path

import pytest

from agent_app.storage.store import Store
from agent_app.web.auth.sign_ins import SignIns
from clients import sqlite
from clients.restic import Restic
from fleet.backups.repository import repository_of
from fleet.home import active
from fleet.home.keys import Keyring, KeyRole
from fleet.home.local_keys import ensure_local_keys
from fleet.home.settings import Settings
from fleet.machines import owner_keys
from fleet.machines.registry.database import open_registry
from fleet.rooms import records as rooms
from fleet.rooms.records import Room
from standalone.base.product import PRODUCT
from tasks.backups import before_update, restore, work
from tasks.backups.fetch import InRepository
from tasks.backups.save import save
from tests.support.backups import create_cheap_repository, settings_below

KEPT, LOST = (f"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI{letter * 43}" for letter in "AB")
GRANTED = {"keys": {"lost": False, "tv": True}, "muted": [], "cameras": ["den"]}
SCRIPT, RETIRED_SCRIPT = "a" * 64, "b" * 64
GRANTED |= {"ssh": [KEPT, LOST], "configured": [SCRIPT, RETIRED_SCRIPT]}
WITHDRAWN = {"keys": {"tv": False}, "muted": ["kitchen", "hall"], "cameras": [], "ssh": [KEPT]}
WITHDRAWN |= {"configured": [SCRIPT, "0" * 64]}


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


@pytest.fixture
def home(tmp_path: Path) -> Settings:
    settings = settings_below(tmp_path)
    open_registry(settings.registry_url).close()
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
    known = rooms.read(settings)
    return {
        "keys": {key.name: key.outside for key in Keyring(settings).listing()},
        "muted": [name for name, room in known.items() if room.muted],
        "cameras": [name for name, room in known.items() if room.camera],
        "ssh": owner_keys.read(settings),
        "configured": tomllib.loads((settings.site / "muster.toml").read_text())["agent_keys"],
    }


def test_a_restore_keeps_the_revocations_of_the_present_home(home, withdraw, restore_first):
    withdraw()
    owners_key = home.chat_key_file.read_text()
    restore_first()
    assert (WITHDRAWN, ["laptop"]) == (access(home), signed_in(home))
    assert owners_key == home.chat_key_file.read_text()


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


def test_a_rollback_signs_nobody_in_again_and_mutes_what_it_cannot_read(home, withdraw):
    before_update.save(home, "1")
    withdraw()
    (home.home / "rooms.json").write_text("[{")
    sqlite.execute(home.agent_dir / "agent.db", ["DELETE FROM schema_scripts"])  # so it is rewound
    before_update.restore(home, "1")
    assert (["kitchen", "hall", "den"], ["laptop"]) == (access(home)["muted"], signed_in(home))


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
