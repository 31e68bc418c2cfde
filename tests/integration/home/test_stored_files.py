"""Every file of a home is declared, and its real reader tells damage from absence."""

import asyncio
import hashlib
import os
import shutil
import sqlite3
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from datetime import UTC, datetime
from importlib.metadata import version
from pathlib import Path
from unittest.mock import AsyncMock, Mock

import pytest
import yaml
from prefect import settings as prefect_settings
from prefect.filesystems import LocalFileSystem
from prefect.results import ResultStore

from agent_app.approvals.audit_outbox import AuditOutbox
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.llm.connected import read_servers
from agent_app.memory.embedder import choose_embedder
from agent_app.memory.probe import Package, Probe
from agent_app.memory.snapshots import Snapshots
from agent_app.sandbox.workspaces import Workspace
from agent_app.storage.store import Store
from agent_app.tools.drawer.store import Drawer
from clients import app_store, sqlite
from clients.calendars.copies import Calendars, Copy
from clients.cluster import backups
from fleet.applications import job_files, job_secrets, pauses, records, runners, versions
from fleet.applications.compose import checks
from fleet.applications.job_history import history_of
from fleet.backups import (
    contents,
    control_node_move,
    kit_copy,
    overview,
    replacement,
    repository,
    status,
    volume_status,
)
from fleet.cluster import (
    approved_keys,
    credentials,
    drains,
    inventory,
    stale_addresses,
    standby,
    volumes,
)
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.secrets import Secrets
from fleet.health import failed_repairs
from fleet.home import active, backup_wanted, console_link, lan, sleep, todo
from fleet.home.ansible_secrets import read_secrets
from fleet.home.audit import Requester
from fleet.home.audit_spool import AuditSpool
from fleet.home.configuration import editable_store
from fleet.home.connections import Connection, read_connections
from fleet.home.keys import Keyring, KeyRole
from fleet.home.local_keys import ensure_local_keys, ensure_prefect_password
from fleet.home.pki import authority, browser_ca, encryption, public
from fleet.home.settings import Settings
from fleet.home.state.files import ACCESS, FILES, declaration_of
from fleet.home.state.formats import YAML_END, YAML_START
from fleet.home.state.reading import warn_once
from fleet.home.state.survey import damaged_files, empty_files, is_damaged, undeclared_files
from fleet.machines import owner_keys
from fleet.machines.installation import assets
from fleet.machines.registry.database import open_registry
from fleet.machines.ssh_options import write_known_hosts
from fleet.models import choices, local_expert, trials
from fleet.models import offer as model_offer
from fleet.models.choices import last_order
from fleet.rooms import records as rooms
from flows.runtime import standing_schedules
from flows.steps.models import bootstrap_model
from lab import pc_store
from lab import store as lab_store
from monitor import watcher
from netboot.boot import log_files, offers
from netboot.dispatch.reconciler import Reconciler
from runtime.claim import claim, holder
from runtime.prefect.database import ensure_prepared, is_noted
from runtime.up import migrate_registry
from runtime.up.supervisor import tail
from runtime.up.updates import LastVersion
from standalone.base import locks
from standalone.base.errors import MusterError
from standalone.updater.state import Workplace
from tasks.backups import before_update, work
from tasks.machines import provisioning as steps
from tasks.machines.assets import asset_versions
from tasks.machines.assets.archive_key import ArchiveKey
from tasks.machines.assets.asset_pins import read_pins
from tasks.machines.ssh import Pinned, ensure_operator_key
from tasks.models import download_policy
from tasks.models.own_models import known_models, remember
from tests.support.app_store import plain_application, write_store
from tests.support.cluster import ready_machine
from tests.support.documents import LETTER
from tests.support.standby import take_over_from
from tests.support.stored_homes import DATA, RELEASES, unpack_home

Reader = Callable[[Settings], object]
MEMBER = ready_machine("lab-1", "192.0.2.1", ()).model_copy(
    update={"id": "cc31bd56-31a5-49e2-8041-4c6905ac9730"}
)
NOTES = "ab5aa97074c454a0632057e704220d9a.json"
APPROVED = "149b7ecc75ab1f89b83c0076cb6452b8d0758c301eb264d905345c0e7b13077c"


def prepare(settings: Settings) -> None:
    credentials.prepare(settings, [MEMBER.model_copy(update={"name": "new"})], datetime.now(UTC))


def issue(settings: Settings) -> None:
    authority.ensure(authority.authority_of(settings), ["new.local"], datetime.now(UTC))


def certify(settings: Settings) -> None:
    ca = authority.authority_of(settings)
    pair = authority.Pair(*(ca.folder / f"applications/notes.{end}" for end in ("crt", "key")))
    authority.ensure(ca, ["notes.local"], datetime.now(UTC), pair)
    browser_ca.ensure_chain(ca, pair)


def notes_version(settings: Settings) -> records.Version:
    return records.read(settings.home, "notes").present


REFUSE: dict[str, Reader] = {
    "ca/ca.crt": issue,
    "ca/ca.key": issue,
    "keys/operator_ed25519": ensure_operator_key,
    "keys/agent_chat_key": ensure_local_keys,
    "keys/agent_operator_key": ensure_local_keys,
    "keys/prefect_password": ensure_prefect_password,
    "keys/cluster_experts": credentials.expert_key,
    "keys/backup_key": encryption.backup_key,
    "keys/frozen_mirror.asc": lambda s: ArchiveKey(s).ensure(),
    "cluster/ca.crt": prepare,
    "cluster/ca.key": prepare,
    "cluster/consul.gossip": prepare,
    "cluster/nomad.token": lambda s: credentials.token_of(s, "nomad"),
    f"cluster/{MEMBER.id}/node.token": prepare,
    "cluster/nomad.version": credentials.versions,
    "cluster/lab-1.volumes": volumes.read,
    "cluster/lab-2.added": volumes.read,
    "cluster/volume-moves.json": volumes.read,
    "cluster/rebuilds": credentials.rebuilds,
    f"cluster/{MEMBER.id}/replacement.json": lambda s: replacement.read(s, MEMBER),
    "cluster/experts.json": last_order,
    "cluster/bootstrap-model": bootstrap_model.read_record,
    "cluster/servers": lambda s: credentials.wanted_servers(s, 3),
    "cluster/model-choices.json": choices.read,
    "cluster/model-pool": model_offer.read_answer,
    "jobs/applications/notes.json": lambda s: records.kept_backups(s.home),
    f"jobs/approved/{APPROVED}.json": lambda s: job_files.staged(s.home, APPROVED),
    "recovery_kit.json": repository.repository_of,
    "volume-backups.json": volume_status.read,
    "settings.json": lambda s: editable_store.read(s.home),
    "secrets.yaml": lambda s: read_secrets(s.secrets_file),
    "models.yaml": known_models,
    "owner_keys.pub": owner_keys.read,
    "agent/keys.json": lambda s: Keyring(s).listing(),
    "agent/servers.json": read_servers,
    "agent/connections.json": read_connections,
    "rooms.json": rooms.read,
    "assets/pins.json": read_pins,
    "term.json": active.require_active,
    "standby.json": lambda s: standby.chosen(s, [MEMBER]),
    "backup-work/move.json": control_node_move.read,
    "registry.db": lambda s: open_registry(s.registry_url).close(),
    "agent/agent.db": lambda s: Store(s.agent_dir / "agent.db").close(),
    "prefect/prefect.db": lambda s: ensure_prepared({"PREFECT_HOME": str(s.home / "prefect")}),
    f"cluster/{MEMBER.id}/nomad.offer": lambda s: credentials.offers(s, MEMBER),
}
WARN: dict[str, Reader] = {
    "home-id.json": lambda s: status.read(s.home),
    "backup.json": lambda s: status.read(s.home),
    "kit-download.json": lambda s: overview.read(s, overview.Listing()),
    f"jobs/stopped/{NOTES}": lambda s: history_of(s).stopped(),
    "prefect/paused.json": standing_schedules.noted_pauses,
    f"jobs/history/{NOTES}": lambda s: history_of(s).read("notes"),
    f"jobs/secrets/{NOTES}": lambda s: job_secrets.read(s.home, "notes"),
    "jobs/versions/notes.json": lambda s: versions.read(s.home, notes_version(s)),
    "ca/browser-ca.crt": certify,
    "cluster/nomad.pending": lambda s: credentials.pending_tokens(s, "nomad"),
    "cluster/model-trials.json": trials.read,
    "cluster/model-offers.json": model_offer.read_told,
    "cluster/signing-keys": approved_keys.read,
    "expert-model": lambda s: local_expert.read_choice(s.home),
    "stick.version": asset_versions.prune,
    "takeover.json": standby.last_takeover,
}
REBUILD: dict[str, Reader] = {
    f"cluster/{MEMBER.id}/node.crt": prepare,
    f"cluster/{MEMBER.id}/node.key": prepare,
    "jobs/checks.json": lambda s: checks.write(s.home, checks.read(s.home)),
    "cluster/failed-repairs.json": lambda s: failed_repairs.write(s, failed_repairs.read(s)),
    "ca/applications/notes.crt": certify,
    "ca/applications/notes.key": certify,
    f"cluster/{MEMBER.id}/runner": lambda s: runners.record(s, MEMBER, is_installed=True),
    f"known_hosts/{MEMBER.id}": lambda s: write_known_hosts(
        s, MEMBER.model_copy(update={"ssh_host_keys": ("key",)})
    ),
    "inventory/machines.yaml": lambda s: inventory.refresh(s, list),
    "cluster/nomad.upgrade": lambda s: credentials.stage_version(s, "nomad", "1.11.3"),
    "version": lambda s: LastVersion(s.home).note(),
}
# Only their presence counts.


def _wants_backup(settings: Settings) -> bool:
    for each in ACCESS:  # their times count too
        for path in (found for pattern in each.patterns for found in settings.home.glob(pattern)):
            os.utime(path, (0, 0))
    return bool((asked := backup_wanted.since(settings.home)) and asked.timestamp())


MARKERS: dict[str, Reader] = {
    "cluster/formed": credentials.is_formed,
    f"cluster/{MEMBER.id}/given-up": lambda s: credentials.is_given_up(s, MEMBER),
    f"cluster/{MEMBER.id}/pinned": lambda s: credentials.is_up_to_date(s, MEMBER),
    f"drained/{MEMBER.id}": lambda s: drains.is_marked(s, MEMBER),
    f"stale-addresses/{MEMBER.id}.awaited": lambda s: stale_addresses.awaits_server(s, [MEMBER]),
    f"watchers/{MEMBER.id}.chosen": lambda s: MEMBER.id in watcher.recorded(s),
    f"former-standbys/{MEMBER.id}": lambda s: MEMBER.id in standby.former(s),
    "jobs/names/web": lambda s: "web" in job_names.deployed(s.home),
    "backup-wanted": _wants_backup,
    "hub-downloads": lambda s: not download_policy._has_old_rule(s.home),
}
MAY_BE_EMPTY = ("secrets.yaml", "models.yaml", "owner_keys.pub", "cluster/nomad.pending")
NAMES = (*REFUSE, *WARN, *REBUILD)
TESTED = list(NAMES)
Cut = Callable[[], None]


def case(*names: str) -> pytest.MarkDecorator:
    """Run a test with each of these as its `file`."""
    TESTED.extend(names)
    return pytest.mark.parametrize("name", names)


@pytest.fixture
def file(used: Settings, name: str) -> Path:
    (used.home / name).parent.mkdir(parents=True, exist_ok=True)
    return used.home / name


@pytest.fixture(params=[0, 0.37])
def cut(file: Path, request: pytest.FixtureRequest) -> Cut:
    return lambda: os.truncate(file, int(file.stat().st_size * request.param))


@pytest.fixture(scope="module")
def whole(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A stored cluster's files and all others, with an empty registry: no machine is contacted."""
    home = tmp_path_factory.mktemp("whole") / "home"
    ignored = shutil.ignore_patterns("registry.sql", "inventory")
    settings = Settings(home=shutil.copytree(DATA / "cluster-cce39396/home", home, ignore=ignored))
    open_registry(settings.registry_url).close()
    ensure_local_keys(settings)
    ensure_prefect_password(settings)
    ArchiveKey(settings).ensure()
    Keyring(settings).create("phone", KeyRole.VIEWER, by="owner")
    active.take_over(settings)
    standby.choose(settings, MEMBER)
    take_over_from(settings, "cellar", datetime.now(UTC))
    control_node_move.write(settings, control_node_move.Move(machine=MEMBER, run=""), "committing")
    kit_copy.record(settings.home, repository.repository_of(settings), "owner")
    history_of(settings).keep_stopped("notes", {"ID": "notes"})
    choices.record(settings, MEMBER.id, choices.ModelChoice())
    versions.add(home, notes_version(settings), notes_version(settings), is_rollback=True)
    trials.record(settings)
    with rooms.editing(settings) as stored:
        stored["kitchen"] = rooms.Room(name="kitchen")
    model_offer.record_answer(settings, is_wanted=True)
    model_offer.record_told(settings, model_offer.Told())
    credentials.want_servers(settings, 3)
    credentials.count_rebuild(settings)
    approved_keys.add(settings, "AB12" * 10)
    replacement.write(settings, MEMBER, replacement.Record(volumes=("notes",)))
    editable_store.write(home, {"machine_watts": 77})
    credentials.stage_token(settings, "nomad", MEMBER.id)
    credentials.stage_version(settings, "nomad", "1.11.3")
    runners.record(settings, MEMBER, is_installed=True)
    inventory.refresh(settings, list)
    Store(settings.agent_dir / "agent.db").close()
    texts = {
        f"cluster/{MEMBER.id}/nomad.offer": "{}\n",
        "owed-handlers/pc.json": "{}\n",
        "expert-model": "smollm2-135m\n",
        "stick.version": "13.1-abcdef\n",
        "jobs/checks.json": "{}\n",
        "agent/connections.json": "[]\n",
        "prefect/prefect.db.version": version("prefect"),
        **dict.fromkeys(
            ("agent/servers.json", "assets/pins.json", "cluster/failed-repairs.json"), "[]\n"
        ),
        **dict.fromkeys(
            ("agent/examples.json", "cluster/experts.json", "prefect/paused.json"), "{}\n"
        ),
        "cluster/bootstrap-model": "done auto",
        "secrets.yaml": "password: example",
        "models.yaml": "models: []",
        "owner_keys.pub": (home / "keys/operator_ed25519.pub").read_text(),
    }
    for name, text in texts.items():
        (home / name).parent.mkdir(exist_ok=True)
        (home / name).write_text(text)
        (home / name).chmod(0o600)
    shutil.copy(home / "registry.db", home / "prefect/prefect.db")
    return home


@pytest.fixture
def used(whole: Path, tmp_path: Path) -> Settings:
    return Settings(home=shutil.copytree(whole, tmp_path / "home"))


def test_every_file_has_a_case_and_is_readable_while_intact(used: Settings, caplog) -> None:
    tested = {declaration_of(Path(name)) for name in TESTED}
    assert [] == [each.paths for each in FILES if each not in tested]
    for read in (REFUSE | WARN | REBUILD).values():
        read(used)
    assert ([], []) == (damaged_files(used.home), undeclared_files(used.home))
    assert not any(words in caplog.text for words in ("cannot be read", "is empty"))


@pytest.mark.parametrize("share", [0, 0.37])
@pytest.mark.parametrize("name", NAMES)
def test_an_emptied_or_truncated_file_is_noticed(used: Settings, name: str, share, caplog) -> None:
    file = used.home / name
    os.truncate(file, int(file.stat().st_size * share))
    left = file.read_bytes()
    if name in REBUILD:
        REBUILD[name](used)
        assert left != file.read_bytes()
        return
    if name in MAY_BE_EMPTY and not share:
        (REFUSE | WARN)[name](used)
        assert f"{file} is empty" in caplog.text
        assert ([Path(name)], []) == (empty_files(used.home), damaged_files(used.home))
        return
    assert is_damaged(used.home, Path(name))
    if name in REFUSE:
        with pytest.raises(MusterError, match=file.name) as raised:
            REFUSE[name](used)
        assert (True, left) == (bool(raised.value.remedy), file.read_bytes())
    else:
        WARN[name](used)
        assert f"{file} cannot be read" in caplog.text


@pytest.mark.parametrize("name", ["registry.db", "agent/agent.db", "prefect/prefect.db"])
def test_a_database_that_is_cut_between_pages_is_refused(used: Settings, name: str) -> None:
    os.truncate(used.home / name, 8192)
    with pytest.raises(MusterError, match=name):
        REFUSE[name](used)


@pytest.mark.parametrize("size", [0, 20, 60])
@case("cluster/old.backup")
def test_a_truncated_snapshot_is_refused(used: Settings, file: Path, size: int) -> None:
    file.write_bytes(encryption.seal(bytes(100), encryption.backup_key(used))[:size])
    with pytest.raises(MusterError, match=r"damaged|old\.backup"):
        asyncio.run(backups.restore(used, [], file))


@case("console.json")
def test_a_damaged_state_of_the_console_gives_no_link(used: Settings, cut: Cut) -> None:
    console_link.write(used.home, console_link.BEFORE_FIRST_SIGN_IN)
    cut()
    assert console_link.ConsoleLink(phase="closed") == console_link.read(used.home)


@case("agent/calendars/2c906f035dfb1bd7835171fd93cb4ab2.json")
def test_a_truncated_copy_of_a_calendar_is_due(used: Settings, file: Path, cut: Cut) -> None:
    calendars, now = Calendars(used), datetime.now(UTC)
    family = Connection(kind="calendar", name="Family", url="http://localhost/a.ics")
    file.write_text(Copy(read_at=now, tried_at=now).model_dump_json())
    assert not calendars.copy_of(family).is_due(now)
    cut()
    assert calendars.copy_of(family).is_due(now)


@case("store/listing.json")
def test_a_truncated_copy_of_the_store_is_read_again(used: Settings, cut: Cut, tmp_path) -> None:
    source = write_store(tmp_path / "store", {"notes": plain_application("notes")})
    settings = used.model_copy(update={"app_store": str(source)})
    app_store.current(settings)
    cut()
    assert ["notes"] == [each.name for each in app_store.current(settings).entries]


def test_a_truncated_audit_report_is_logged_and_the_rest_is_read(used: Settings, caplog) -> None:
    spool = AuditSpool(used.agent_dir / "audit-outbox.jsonl")
    spool.add(report := Requester(who="owner", entrance="cli").asks("reboot", "Reboot"))
    os.truncate(spool.path, 20)
    spool.add(report)
    assert [report] == [each.report for each in spool.read()]
    assert f"{spool.path} cannot be read" in caplog.text


@pytest.mark.parametrize("size", [0, 1])
@case("prefect/prefect.db.version")
def test_truncated_notes_are_read(used: Settings, file: Path, size: int) -> None:
    used.todo_file.write_bytes("ä".encode()[:size])
    os.truncate(file, size)
    assert ([], False) == (todo.read(used.todo_file), is_noted(file))


@pytest.mark.parametrize("use", [todo.read, todo.update])
@case("TODO.md")
def test_an_emptied_todo_file_is_reported(used: Settings, file: Path, use, caplog) -> None:
    file.write_text("")
    use(used.todo_file)
    assert f"{used.todo_file} is empty" in caplog.text
    assert [Path("TODO.md")] == empty_files(used.home)


def test_removing_the_last_key_leaves_no_empty_file(used: Settings) -> None:
    assert owner_keys.update(used, lambda _: [])
    assert ([], []) == (owner_keys.read(used), empty_files(used.home))


def test_a_plain_list_of_models_is_no_damage(used: Settings) -> None:
    (used.home / "models.yaml").write_text("[]")
    assert known_models(used)
    assert [] == damaged_files(used.home)


def test_a_damaged_term_stays_inactive_whatever_the_fleet_reports(used: Settings) -> None:
    own = active.read(used).term
    (used.home / active.FILE).write_text("")
    assert not any(active.observe(used, seen).is_active for seen in (active.Term(), own))


def test_damaged_secrets_come_from_the_applications_record_or_are_refused(used: Settings) -> None:
    before = job_secrets.read(used.home, "notes")
    (used.home / "jobs/secrets" / NOTES).write_text("")
    assert Secrets() != before == job_secrets.read(used.home, "notes")
    (used.home / "jobs/applications/notes.json").unlink()
    with pytest.raises(MusterError, match=NOTES):
        job_secrets.read(used.home, "notes")


def test_a_jobs_output_is_withheld_until_its_secrets_are_repaired(used: Settings) -> None:
    before = (file := used.home / "jobs/secrets" / NOTES).read_text()
    file.write_text("")
    assert "hello" not in job_secrets.hide_in_output(used.home, "hello")
    file.write_text(before)
    assert "hello" == job_secrets.hide_in_output(used.home, "hello")


@pytest.mark.parametrize("text", ["", '{"latest": {', '{"latest": {"id": "1"}}', "[]"])
def test_a_damaged_update_journal_is_explained(tmp_path: Path, text: str) -> None:
    (tmp_path / "update-status.json").write_text(text)
    with pytest.raises(MusterError, match=r"update-status\.json is damaged.*Delete"):
        Workplace(tmp_path).read()


@pytest.mark.parametrize("release", RELEASES)
def test_a_releases_files_are_declared_and_intact(release: str, tmp_path: Path) -> None:
    home = unpack_home(release, tmp_path)
    assert ([], []) == (undeclared_files(home), damaged_files(home))


def test_the_markers_of_role_changes_are_declared(used: Settings) -> None:
    credentials.mark_as_up_to_date(used, MEMBER)
    assert [] == undeclared_files(used.home)


def test_an_undeclared_file_is_listed_and_still_saved(used: Settings) -> None:
    (used.home / (name := Path("cluster/new.json"))).touch()
    assert [name] == undeclared_files(used.home)
    assert name in dict(contents.home_entries(used, ()))


@case(*MARKERS)
def test_a_markers_content_does_not_matter(used: Settings, name: str, file: Path, cut: Cut) -> None:
    credentials.mark_as_up_to_date(used, MEMBER)
    file.write_text("anything")
    cut()
    assert MARKERS[name](used)
    file.unlink()
    assert not MARKERS[name](used)


@case("locks/backup.lock", "cluster/.lock")
def test_a_lock_still_holds(file: Path, cut: Cut) -> None:
    with locks.exclusively(file, what="it", timeout=0):
        file.write_text("anything")
        cut()
        assert locks.is_held(file)
    assert not locks.is_held(file)


@case("models.yaml", "secrets.yaml")
def test_yaml_with_its_comments_is_noticed_wherever_it_is_cut(used, name, file, caplog) -> None:
    remember(used, known_models(used)[0])
    used.secrets_file.write_text(f"{YAML_START}a: one\nb: two{YAML_END}\n")
    assert [] == empty_files(used.home)
    assert ["models"] == list(yaml.safe_load((used.home / "models.yaml").read_text()))
    for size in reversed(range(file.stat().st_size - 1)):
        os.truncate(file, size)
        assert [Path(name)] == empty_files(used.home)
        if size % 20 == 0:
            caplog.clear()
            warn_once.cache_clear()
            with suppress(MusterError):
                REFUSE[name](used)
                assert f"{file} {'lacks the line' if size else 'is empty'}" in caplog.text


@pytest.mark.parametrize("text", ["a: b", "# mine\na: b\n", f"{YAML_START}{YAML_END}\na: b"])
def test_edited_yaml_is_no_damage(used: Settings, text: str, caplog) -> None:
    used.secrets_file.write_text(text, "utf-16", newline="\r\n")
    assert ({"a": "b"}, "") == (read_secrets(used.secrets_file), caplog.text)


@case("agent/audit-outbox.jsonl")
def test_lost_audit_reports_differ_from_delivered_ones(file: Path, cut: Cut, caplog) -> None:
    file.write_text("")  # as 0.5.0 leaves it
    report = Requester(who="owner", entrance="cli").asks("reboot", "Reboot")
    AuditOutbox(str, file).add(report)
    asyncio.run(AuditOutbox(str, file).send(AsyncMock()))
    AuditOutbox(str, file).add(report)
    assert not caplog.text
    cut()
    AuditOutbox(str, file)
    assert f"{file} cannot be read" in caplog.text


@case("agent/audit-outbox.used")
def test_the_outboxs_marker_counts_until_a_rollback(used, file: Path, cut: Cut, caplog) -> None:
    (used.home / "prefect/prefect.db").unlink()
    before_update.save(used, "1")
    file.write_text("anything")
    cut()
    (outbox := file.with_suffix(".jsonl")).write_text("")
    AuditOutbox(str, outbox)
    assert f"{outbox} cannot be read" in caplog.text
    before_update.restore(used, "1")
    assert (True, False) == (outbox.exists(), file.exists())


@pytest.mark.parametrize(
    ("name", "size"), [("registry.db", 0), ("registry.db", 1), ("keys/operator_ed25519", 0)]
)
def test_before_the_first_machine_only_a_loss_is_reported(tmp_path, name, size, caplog) -> None:
    settings = Settings(home=tmp_path)
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(REFUSE[name], [settings] * 4))
    assert "cannot be read" not in caplog.text
    os.truncate(tmp_path / name, size)
    REFUSE[name](settings)
    assert f"{tmp_path / name} cannot be read" in caplog.text
    assert [] == damaged_files(tmp_path)


def test_up_shows_that_it_replaces_an_emptied_registry(tmp_path: Path, capsys) -> None:
    (tmp_path / "registry.db").touch()
    migrate_registry.make_registry(Settings(home=tmp_path))
    (line,) = capsys.readouterr().err.splitlines()
    assert "registry.db cannot be read" in line


@case("keys/operator_ed25519.pub")
def test_a_public_key_is_rebuilt_or_refused(used: Settings, name, file: Path, cut: Cut) -> None:
    before = file.read_text().split()[:2]
    cut()
    assert [Path(name)] == damaged_files(used.home)
    if file.read_text():
        with pytest.raises(MusterError, match=file.name):
            ensure_operator_key(used)
        file.unlink()
    ensure_operator_key(used)
    assert before == file.read_text().split()[:2]


@case("agent/examples.json")
def test_lost_examples_are_reported(used: Settings, name, file: Path, cut: Cut, caplog) -> None:
    cut()
    MeaningModel(Mock(), Mock(), used.cache_dir, file)._read_learned()
    assert f"{file} is unreadable" in caplog.text
    assert [Path(name)] == damaged_files(used.home)


@case("owed-handlers/pc.json", "owed-handlers/pc.1", ".ansible/tmp/left/AnsiballZ_ping.py")
def test_ansible_reports_lost_handlers_and_ignores_leftovers(used, file: Path, cut: Cut) -> None:
    file.write_text('{"task": ["restart"]}')
    cut()
    (play := used.home.parent / "play.yaml").write_text(
        "[{hosts: pc, gather_facts: no, tasks: [{ping: , notify: x}], "
        "handlers: [{name: x, ping: }]}]"
    )
    variables = {
        "MUSTER_HOME": str(used.home),
        "ANSIBLE_HOME": str(used.home / ".ansible"),
        "ANSIBLE_REMOTE_TMP": str(used.home / ".ansible/tmp"),
        "ANSIBLE_CALLBACK_PLUGINS": str(Path(steps.__file__).parent / "ansible/plugins"),
        "ANSIBLE_PYTHON_INTERPRETER": sys.executable,
    }
    command = [sys.executable, "-m", "ansible", "playbook", "-clocal", "-ipc,", str(play)]
    done = subprocess.run(
        command,
        env=os.environ | variables,
        cwd=play.parent,
        input="",
        capture_output=True,
        text=True,
        check=True,
    )
    is_read = file.suffix == ".json"
    assert is_read == ("cannot be read" in done.stderr) == bool(damaged_files(used.home))


@case("ca/acme/e3b0c442/certificates/example.org.pem")
def test_a_public_certificate_becomes_due(used: Settings, file: Path, cut: Cut) -> None:
    settings = used.model_copy(update={"domain": "example.org"})
    file.write_text("".join((used.home / f"ca/ca.{end}").read_text() for end in ("crt", "key")))
    assert public.current(settings, datetime.now(UTC))
    cut()
    assert public.current(settings, datetime.now(UTC)) is None


@case("registry.db-wal")
def test_a_cut_journal_leaves_an_earlier_consistent_state(used, file: Path, cut: Cut) -> None:
    """SQLite cannot tell this from a power cut before the commit."""
    with closing(sqlite3.connect(database := used.home / "registry.db")) as connection:
        connection.execute("CREATE TABLE later (x)")
        crashed = {each: each.read_bytes() for each in (database, file)}
    for each, content in crashed.items():
        each.write_bytes(content)
    cut()
    REFUSE["registry.db"](used)
    sqlite.verify(database)
    with pytest.raises(MusterError, match="no such table"):
        sqlite.values(database, "later")


@pytest.mark.parametrize("size", [0, 30])
@case("prefect/storage")
def test_a_step_with_a_damaged_result_counts_as_not_done(used, file: Path, size: int) -> None:
    context = Mock(**{"task_run.flow_run_id": "run", "task.name": "step"})
    given = {"settings": used, "machine": MEMBER}
    results = ResultStore(result_storage=LocalFileSystem(basepath=str(file)))
    results.write(
        key=(key := steps._done_once(context, given)), obj=Pinned(path=file, changed=True)
    )
    assert results.exists(steps._done_once(context, given))
    os.truncate(file / key, size)
    assert not results.exists(steps._done_once(context, given))
    assert not (file / key).exists()


@case("prefect/memo_store.toml")
def test_an_earlier_prefects_note_is_no_damage(used: Settings, file: Path, cut: Cut) -> None:
    file.write_text('block_auto_registration = "5f0c"\n')
    cut()
    assert ([], []) == (damaged_files(used.home), undeclared_files(used.home))


@case("prefect/ui/v2/UI_SERVE_BASE")
def test_prefect_rebuilds_its_notes(used: Settings, file: Path, cut: Cut) -> None:
    from prefect.server.api import server  # noqa: PLC0415 - slow

    def start() -> bytes:
        server.create_ui_app(ephemeral=False)
        return file.read_bytes()

    places = {
        prefect_settings.PREFECT_UI_STATIC_DIRECTORY: str(used.home / "prefect/ui"),
        prefect_settings.PREFECT_UI_ENABLED: True,
    }
    with prefect_settings.temporary_settings(places):
        before = start()
        cut()
        assert before == start()


@case("agent/snapshots/monday.zip")
def test_a_snapshot_of_conversations_is_refused(used: Settings, file: Path, cut: Cut) -> None:
    with closing(Store(used.agent_dir / "agent.db")) as opened:
        saved = Snapshots(
            opened, file.parent, open_approvals=AsyncMock(return_value=[]), loaded=AsyncMock()
        )
        asyncio.run(saved.save("monday"))
        cut()
        with pytest.raises(MusterError, match="cannot be read"):
            asyncio.run(saved.load("monday"))


@case("agent/set-aside/0-1.db")
def test_damaged_rows_from_a_rollback_stay_aside(used: Settings, file: Path, cut: Cut, caplog):
    shutil.copy(used.agent_dir / "agent.db", file)
    cut()
    Store(used.agent_dir / "agent.db").close()
    assert (True, True) == (file.exists(), "stays set aside" in caplog.text)


@case(f"agent/workspaces/{hashlib.sha256(b'main').hexdigest()[:32]}/note.txt")
def test_a_conversations_file_shows_what_is_left(used: Settings, file: Path, cut: Cut) -> None:
    file.write_text("A note.")
    cut()
    assert file.read_bytes() == Workspace(used, "main").read("note.txt")


@case(f"agent/drawer/{hashlib.sha256(LETTER.encode()).hexdigest()}")
def test_a_damaged_letter_is_refused_until_it_is_added_again(used: Settings, cut: Cut) -> None:
    async def scene(drawer: Drawer) -> None:
        letter, _ = await drawer.keep("bill.txt", LETTER.encode())
        cut()
        with pytest.raises(MusterError, match="missing or damaged"):
            await drawer.file(letter.id)
        await drawer.keep("again.txt", LETTER.encode())
        assert LETTER.encode() == await drawer.file(letter.id)
        await drawer.meaning.close()

    with closing(Store(used.agent_dir / "agent.db")) as opened:
        embedder = choose_embedder(used.model_copy(update={"embedder": "off"}))
        asyncio.run(scene(Drawer(opened, embedder, used)))


WRITERS: dict[str, Reader] = {
    "agent/memory/loads.json": lambda s: Probe(s.agent_dir / "memory").try_package(
        Package("pytest", "pass")
    ),
    f"pxe/hosts/02:00:00:00:00:01{offers._SUFFIX}": lambda s: offers.write(
        offers.hosts_dir(s), "02:00:00:00:00:01", "ipxe"
    ),
}


@case(*WRITERS)
def test_a_derived_file_is_rebuilt(used: Settings, name: str, file: Path, cut: Cut) -> None:
    WRITERS[name](used)
    before = file.read_bytes()
    cut()
    WRITERS[name](used)
    assert before == file.read_bytes()


@case("expert.json")
def test_a_running_servers_lost_status_is_reported(used, file: Path, cut: Cut, caplog) -> None:
    state = local_expert.LocalExpertState.SERVING
    told = local_expert.LocalExpertStatus(state=state, model="m", since=datetime.now(UTC))
    local_expert.write_status(used.home, told)
    with locks.exclusively(local_expert.lock_path(used.home), what="it", timeout=0):
        assert told == local_expert.read_status(used.home)
        cut()
        assert local_expert.read_status(used.home) is None
    assert f"{file} cannot be read" in caplog.text


@pytest.mark.parametrize("size", [0, 11, 19])
@case("todo-told-until")
def test_the_reconcilers_time_is_reported_and_rebuilt(used, file: Path, size: int, caplog) -> None:
    file.write_text(datetime.now(UTC).isoformat()[:size])
    Reconciler(used, Mock(), Mock())._write_told()
    assert f"{file} cannot be read" in caplog.text
    assert datetime.fromisoformat(file.read_text()).tzinfo


@case("logs/api.log", "installs/pc/1.log")
def test_a_log_shows_what_is_left(used: Settings, name: str, file: Path, cut: Cut) -> None:
    file.write_text("ääää\n", "utf-8")
    cut()
    grant = Mock(machine_id="pc", id="1")
    shown = tail(file, 5) if name.startswith("logs") else log_files.part(used, grant)[0]
    assert shown == ("ä\ufffd" if file.read_bytes() else "")


RECORDS: dict[str, list[Reader]] = {
    "lab/pc/machine.json": [lab_store.list_records, lambda s: lab_store.find_record(s, "pc")],
    "lab/pc/pc.json": [pc_store.list_pcs, lab_store.taken_numbers],
    f"assets/pc/{assets.MANIFEST}": [lambda s: assets.read_manifest(s.assets_dir / "pc")],
}


@case(*RECORDS)
def test_a_working_record_is_refused(used: Settings, name: str, file: Path, cut: Cut) -> None:
    file.write_text('{"name": "pc", "number": 11}')
    cut()
    for read in RECORDS[name]:
        with pytest.raises(MusterError, match=r"/pc\S* cannot be read"):
            read(used)


@pytest.mark.parametrize("size", [0, len("10.0.0.1")])
@case("run/paused-jobs.json", "run/awake.json", "run/lan-address")
def test_a_running_musters_lost_note_is_reported(used, file: Path, size: int, caplog) -> None:
    pauses.announce(used, ["wiki"], 60)
    sleep.write_wakefulness(used.home, sleep.Wakefulness(host="laptop"))
    lan.record_address(lan.at_address(used, "10.0.0.17"))
    os.truncate(file, size)
    found = (pauses.paused_jobs(used), sleep.read_wakefulness(used.home), lan.as_served(used).lan)
    assert 2 == sum(map(bool, found))
    assert f"{file} cannot be read" in caplog.text


@case("run/up.json")
def test_a_damaged_claim_still_shows_a_crash_and_is_rebuilt(used: Settings, cut: Cut) -> None:
    with pytest.raises(InterruptedError), claim(used):
        raise InterruptedError
    cut()
    with claim(used) as crashed:
        assert (True, True) == (crashed, bool(holder(used)))


@case("backup-work/check/registry.db")
def test_a_backups_leftovers_are_discarded(used: Settings, file: Path, cut: Cut) -> None:
    shutil.copy(used.home / "registry.db", file)
    cut()
    with work.scratch(used, "check"):
        assert not file.exists()


@case("before-update/1/databases/registry.db")
def test_a_rollback_to_a_damaged_database_changes_nothing(used, file: Path, cut: Cut) -> None:
    before_update.save(used, "1")
    cut()
    with pytest.raises(MusterError, match=r"databases/registry\.db"):
        before_update.restore(used, "1")
    assert sqlite.values(used.home / "registry.db", "alembic_version")


@case("lost+found/registry.db", "before-restore-1/previous/registry.db")
def test_what_is_set_aside_is_neither_checked_nor_saved(used, name, file: Path, cut: Cut) -> None:
    shutil.copy(used.home / "registry.db", file)
    cut()
    assert ([], []) == (damaged_files(used.home), undeclared_files(used.home))
    assert Path(name) not in dict(contents.home_entries(used, ()))
