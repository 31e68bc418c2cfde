"""What a rollback keeps, when this version restores the data and when 0.7.0's own code does."""

import json
import os
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest
from typer.testing import CliRunner

from agent_app.storage.store import Store
from catalogue.audit_log import AuditLog
from catalogue.home.self_update import roll_back_muster
from cli.commands.self_update import app
from cli.operation_run import submit
from clients import sqlite
from fleet.applications import job_secrets
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.cluster import credentials, volumes
from fleet.cluster.jobs.secrets import Secrets
from fleet.home.audit import Requester
from fleet.home.configuration import editable_store
from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings
from fleet.machines import owner_keys
from fleet.machines.registry.database import open_registry
from standalone.base.errors import BackupFailed
from standalone.base.product import PRODUCT
from standalone.updater.state import Attempt, now
from tasks.backups import before_update, postgresql
from tasks.backups.databases import databases_of
from tests.support.backups import postgresql_databases
from tests.support.health import add_ready
from tests.support.stored_homes import DATA
from tests.support.updates import export_release

SAVE = """
from fleet.home.settings import load_settings
from tasks.backups import before_update
before_update.save(load_settings(), "1")
"""
FAKE_PREFECT = [
    "CREATE TABLE alembic_version AS SELECT 'first' AS version_num",
    "CREATE TABLE flow_run (state_type TEXT, next_scheduled_start_time TIMESTAMP)",
    "CREATE TABLE schedule AS SELECT 'deleted' AS name",
]
RESTORE_TWICE_AND_READ = """
import json, types
from catalogue.audit_log import AuditLog
from fleet.backups.repository import repository_of
from fleet.cluster import volumes
from fleet.applications import job_secrets
from fleet.applications import records
from fleet.home.keys import Keyring
from fleet.machines.registry import database, machines
from fleet.home.settings import load_settings
from tasks.backups import before_update
before_update.restore(s := load_settings(), "1")
before_update.restore(s, "1")
registry = database.open_registry(s.registry_url)
log = AuditLog(s, registry).read(fake_prefect := types.SimpleNamespace(runs=lambda ids: {}))
with registry.read() as session:
    print(json.dumps({
        "machines": [each.name for each in machines.listing(session)],
        "volumes": [str(each) for each in volumes.read(s).volumes],
        "application": records.read(s.home, "notes").present.application.name,
        "secrets": job_secrets.read(s.home, "notes").values,
        "keys": [each.name for each in Keyring(s).listing()],
        "kit": repository_of(s).address,
        "watts": s.machine_watts,
        "audit": [f"{each.action} {each.outcome}" for each in log],
    }))
"""
IMPORTS_OF_RELEASE = {
    "fleet.home.settings": "fleet.settings",
    "fleet.home.keys": "fleet.keys",
    "fleet.backups": "fleet.backup",
    "tasks.backups": "tasks.backup",
    "fleet.machines.registry": "fleet.registry",
    "fleet.applications import job_secrets": "fleet.cluster import job_secrets",
    "fleet.applications import records": "fleet.compose import records",
}


@pytest.fixture(scope="module")
def released(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return export_release(tmp_path_factory.mktemp("released"), "d33fccc1")


def write(home: Path, name: str, text: str) -> None:
    (home / name).parent.mkdir(parents=True, exist_ok=True)
    (home / name).write_text(text)


def record(settings: Settings, machine: str, action: str, outcome: str) -> None:
    with closing(open_registry(settings.registry_url)) as registry:
        add_ready(registry, machine)
        report = Requester(who="owner", entrance="cli").asks(action, action)
        AuditLog(settings, registry).store(report.ended(outcome))


@pytest.mark.parametrize(
    ("version", "engine", "migrated"),
    [
        ("0.7.0", "sqlite", None),
        ("0.7.0", "postgresql", "registry"),
        ("this", "sqlite", "registry"),
        ("this", "postgresql", "prefect"),
    ],
)
def test_a_rollback_keeps_all_but_a_migrated_database(tmp_path, request, version, engine, migrated):
    def run(script: str) -> bytes:
        code = PRODUCT
        if version != "this":
            code = request.getfixturevalue("released")
            for present, former in IMPORTS_OF_RELEASE.items():
                script = script.replace(present, former)
        variables = os.environ | {f"MUSTER_{k.upper()}": str(v) for k, v in values.items()}
        return subprocess.check_output([sys.executable, "-c", script], cwd=code, env=variables)

    values = {"home": (home := tmp_path / "home")}
    if engine == "postgresql":
        values |= postgresql_databases(request.getfixturevalue("postgresql_server"))
    settings = Settings(**values)
    write(home, "cluster/pc-1.volumes", '{"photos": {"path": "/srv/photos"}}')
    Keyring(settings).create("lost-phone", KeyRole.OPERATOR, by="owner")
    record(settings, "pc-1", "create_key", "ok")
    databases = {each.name: each for each in databases_of(settings)}
    if (prefect := databases["prefect"]).files:
        write(home, "prefect/prefect.db", "")
    prefect.execute(FAKE_PREFECT)
    Store(settings.agent_dir / "agent.db").close()
    run(SAVE)

    placement, notes = volumes.read(settings), "jobs/applications/notes.json"
    volumes.record_move(settings, placement.destination(placement.choose("photos"), "pc-2"))
    write(home, "cluster/pc-1.volumes", '{"notes": {"path": "/srv/notes"}}')
    write(home, notes, (DATA / "cluster-cce39396/home" / notes).read_text())
    job_secrets.keep(home, "notes", Secrets(values={"A": "b"}, texts=("b",)))
    Keyring(settings).revoke("lost-phone")
    Keyring(settings).create("new-phone", KeyRole.VIEWER, by="owner")
    for name in "laptop", "tablet":
        Keyring(settings).create(name, KeyRole.OPERATOR, by="owner")
    for name in "new-phone", "laptop":
        Keyring(settings).set_outside(name, allowed=True)
    write_kit(own_kit(settings), Repository(address="/srv/backups", password="example"))
    editable_store.write(home, {"machine_watts": 77})
    record(settings, "pc-2", "revoke_key", "ok")
    record(settings, "pc-3", "roll_back_muster", "started")
    write(home, "known_hosts/pc-2", "key")
    prefect.execute(
        ["UPDATE schedule SET name = 'made'", "INSERT INTO flow_run VALUES ('RUNNING', NULL)"]
    )
    if migrated:
        databases[migrated].execute(["UPDATE alembic_version SET version_num = 'next'"])
    kept = {each.name for each in before_update.kept_databases(settings, "1")}
    assert databases.keys() - {migrated} == kept
    before_update.prepare_rollback(settings, "1")

    assert {
        "machines": ["pc-1", "pc-2", "pc-3"] if "registry" in kept else ["pc-1"],
        "volumes": ["notes on pc-1", "photos on pc-2"],
        "application": "notes",
        "secrets": {"A": "b"},
        # 0.7.0 would show a new viewer commands, so it does not get that key.
        "keys": ["laptop", "tablet"] if version == "0.7.0" else ["new-phone", "laptop", "tablet"],
        "kit": "/srv/backups",
        "watts": 77,
        "audit": ["roll_back_muster ok", "revoke_key ok", "create_key ok"],
    } == json.loads(run(RESTORE_TWICE_AND_READ))
    assert 0o600 == own_kit(settings).stat().st_mode & 0o777
    assert ("registry" in kept) == (home / "known_hosts/pc-2").exists()
    assert [{"made" if "prefect" in kept else "deleted"}, set()] == [
        sqlite.values(prefect.files[-1], x) if prefect.files else postgresql.values(prefect.url, x)
        for x in ("schedule", "flow_run")
    ]


def test_a_version_that_carries_nothing_over_is_no_target(settings: Settings) -> None:
    record(settings, "pc-1", "add_machine", "ok")
    before_update.save(settings, "1")
    (settings.home / "before-update/1/carries-over").unlink()
    with pytest.raises(BackupFailed, match="too old for a rollback"):
        before_update.prepare_rollback(settings, "1")


@pytest.mark.parametrize("size", [0, 8192])
def test_a_damaged_database_is_rewound(settings: Settings, size: int) -> None:
    record(settings, "pc-1", "add_machine", "ok")
    before_update.save(settings, "1")
    os.truncate(settings.home / "registry.db", size)
    assert [] == before_update.kept_databases(settings, "1")
    before_update.restore(settings, "1")
    assert 1 == len(sqlite.values(settings.home / "registry.db", "machines"))


def test_a_damaged_list_of_keys_revives_none(settings: Settings) -> None:
    lost = Keyring(settings).create("lost-phone", KeyRole.OPERATOR, by="owner")
    public = (DATA / "cluster-cce39396/home/keys/operator_ed25519.pub").read_text()
    write(settings.home, "owner_keys.pub", public)
    before_update.save(settings, "1")
    for name in ("agent/keys.json", "owner_keys.pub"):
        os.truncate(settings.home / name, 30)
    before_update.restore(settings, "1")
    assert (None, []) == (Keyring(settings).authenticate(lost.key), owner_keys.read(settings))


@pytest.mark.parametrize(("has_served", "servers"), [(True, 5), (False, 3)])
def test_damage_is_always_undone_and_a_failed_update_keeps_nothing(tmp_path, has_served, servers):
    settings = Settings(home=(home := tmp_path / "home"))
    key = credentials.expert_key(settings).read_text()
    credentials.want_servers(settings, 3)
    editable_store.write(home, {"machine_watts": 77})
    write(home, "drained/pc-1", "")
    before_update.save(settings, "1")

    credentials.expert_key(settings).unlink()
    credentials.want_servers(settings, 5)
    editable_store.write(home, {"machine_watts": "many"})
    (home / "drained/pc-1").unlink()
    before_update.restore(settings, "1", has_served=has_served)

    assert (key, 77) == (credentials.expert_key(settings).read_text(), settings.machine_watts)
    assert servers == credentials.wanted_servers(settings, 9)
    assert has_served != (home / "drained/pc-1").exists()


@pytest.mark.parametrize(
    ("outcome", "kept"), [("updated", ["registry"]), ("updated", ["prefect"]), ("unfinished", [])]
)
def test_the_preview_promises_only_what_is_kept(tmp_path, monkeypatch, outcome, kept) -> None:
    monkeypatch.setenv("MUSTER_HOME", str(home := tmp_path / "home"))
    given = {"update": Attempt("1", "a", "b", now(), outcome=outcome), "home": home, "work": None}
    given |= {"kept": kept, "aside": {"letters": 2} if "registry" in kept else None}
    record(Settings(home=home), "latecomer", "add_machine", "ok")
    write(home, "agent/keys.json", "")
    shown = list[str]()
    submit(roll_back_muster, given, plan=True, show=lambda each: shown.append(each.preview()))
    assert ("registry" in kept) != ("will be forgotten: latecomer" in shown[0])
    assert ("prefect" in kept) != ("Schedules and runs go back" in shown[0])
    assert ("registry" in kept) == (
        f"{home}/agent/set-aside" in shown[0] and "letters: 2" in shown[0]
    )
    for words in ("Muster keeps", "agent/keys.json is damaged, so Muster withdraws all"):
        assert (outcome == "updated") == (words in shown[0])


def test_the_command_previews_an_intact_and_a_damaged_registry(settings, monkeypatch) -> None:
    def preview() -> str:
        words, variables = ["rollback", "--plan"], settings.to_environment()
        return CliRunner().invoke(app, words, env=variables, catch_exceptions=False).output

    fake_update = Attempt("1", "a", "b", now(), outcome="updated")
    fake_installation = SimpleNamespace(home=settings.home)
    monkeypatch.setattr("standalone.updater.launch.undoable", lambda _: fake_update)
    monkeypatch.setattr("standalone.updater.engine.installation_of", lambda *_: fake_installation)
    record(settings, "pc-1", "add_machine", "ok")
    before_update.save(settings, "1")
    assert "readings stay as they are" in preview()
    os.truncate(settings.home / "registry.db", 8192)
    assert "readings go back" in preview()
