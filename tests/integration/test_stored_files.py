"""Every file of a home is declared, and its real reader tells damage from absence."""

import asyncio
import os
import shutil
from collections.abc import Callable
from datetime import UTC, datetime
from importlib.metadata import version
from pathlib import Path

import pytest

from agent_app.llm.connected import read_servers
from agent_app.storage.store import Store
from cli.agent_keys import ensure_local_keys
from cli.up.prefect_database import ensure_prepared, is_noted
from cli.up.updates import LastVersion
from clients.cluster import backups
from fleet import active, local_expert, move, owner_keys, todo
from fleet.audit import Requester
from fleet.audit_spool import AuditSpool
from fleet.backup import contents, overview, repository, status, volume_status
from fleet.cluster import credentials, failed_repairs, job_secrets, model_choices, runners, volumes
from fleet.cluster.job_history import history_of
from fleet.compose import records
from fleet.configuration import job_files
from fleet.configuration.secrets import read_secrets
from fleet.editable import store
from fleet.errors import MusterError
from fleet.host import inventory
from fleet.host.ssh_options import write_known_hosts
from fleet.keys import Keyring, KeyRole
from fleet.pki import authority, browser_ca, encryption
from fleet.registry.database import open_registry
from fleet.settings import Settings
from fleet.state.files import FILES, Kind, declaration_of
from fleet.state.formats import MARKER
from fleet.state.survey import damaged_files, empty_files, is_damaged, undeclared_files
from fleet.updater.state import Workplace
from flows.place_experts import last_order
from flows.steps import bootstrap_model, standing_schedules
from tasks.assets import asset_versions
from tasks.assets.archive_key import ArchiveKey
from tasks.assets.asset_pins import read_pins
from tasks.models.own_models import known_models
from tasks.ssh import ensure_operator_key
from tests.support.cluster import ready_machine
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


REFUSE: dict[str, Reader] = {
    "ca/ca.crt": issue,
    "ca/ca.key": issue,
    "keys/operator_ed25519": ensure_operator_key,
    "keys/agent_chat_key": ensure_local_keys,
    "keys/agent_operator_key": ensure_local_keys,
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
    "cluster/experts.json": last_order,
    "cluster/bootstrap-model": bootstrap_model.read_record,
    "cluster/servers": lambda s: credentials.wanted_servers(s, 3),
    "cluster/model-choices.json": model_choices.read,
    "jobs/applications/notes.json": lambda s: records.kept_backups(s.home),
    f"jobs/approved/{APPROVED}.json": lambda s: job_files.staged(s.home, APPROVED),
    "recovery_kit.json": repository.repository_of,
    "volume-backups.json": volume_status.read,
    "settings.json": lambda s: store.read(s.home),
    "secrets.yaml": lambda s: read_secrets(s.secrets_file),
    "models.yaml": known_models,
    "owner_keys.pub": owner_keys.read,
    "agent/keys.json": lambda s: Keyring(s).listing(),
    "agent/servers.json": read_servers,
    "assets/pins.json": read_pins,
    "term.json": active.require_active,
    "backup-work/move.json": move.read,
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
    "ca/browser-ca.crt": certify,
    "cluster/nomad.pending": lambda s: credentials.pending_tokens(s, "nomad"),
    "expert-model": lambda s: local_expert.read_choice(s.home),
    "stick.version": asset_versions.prune,
}
REBUILD: dict[str, Reader] = {
    f"cluster/{MEMBER.id}/node.crt": prepare,
    f"cluster/{MEMBER.id}/node.key": prepare,
    "cluster/failed-repairs.json": lambda s: failed_repairs.write(s, failed_repairs.read(s)),
    "ca/applications/notes.crt": certify,
    "ca/applications/notes.key": certify,
    f"cluster/{MEMBER.id}/runner": lambda s: runners.record(s, MEMBER, is_installed=True),
    f"known_hosts/{MEMBER.id}": lambda s: write_known_hosts(
        s, MEMBER.model_copy(update={"ssh_host_keys": ("key",)})
    ),
    "inventory/machines.yaml": lambda s: inventory.refresh(s, list),
    "version": lambda s: LastVersion(s.home).note(),
}
# Only the survey is tested with these.
SURVEYED = (
    "keys/operator_ed25519.pub",
    "agent/examples.json",
    "cluster/nomad.upgrade",
    "owed-handlers/pc.json",
)
MAY_BE_EMPTY = ("secrets.yaml", "models.yaml", "owner_keys.pub", "cluster/nomad.pending")
WITH_OWN_TEST = ("agent/audit-outbox.jsonl", "backups", "TODO.md", "prefect/prefect.db.version")
UNCHECKED = {
    "another program's": ".ansible ca/acme registry.db-wal prefect/storage prefect/memo_store.toml",
    "of any content": "agent/workspaces installs",
    "never read": "agent/memory owed-handlers/pc.1",
    "rewritten while Muster runs": "expert.json todo-told-until",
}
NAMES = (*REFUSE, *WARN, *REBUILD, *SURVEYED)


@pytest.fixture(scope="module")
def whole(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A stored cluster's files and all others, with an empty registry: no machine is contacted."""
    home = tmp_path_factory.mktemp("whole") / "home"
    ignored = shutil.ignore_patterns("registry.sql", "inventory")
    settings = Settings(home=shutil.copytree(DATA / "cluster-cce39396/home", home, ignore=ignored))
    open_registry(settings.registry_url).close()
    ensure_local_keys(settings)
    ArchiveKey(settings).ensure()
    Keyring(settings).create("phone", KeyRole.VIEWER, by="owner")
    active.take_over(settings)
    move.write(settings, move.Move(machine=MEMBER, run=""), "committing")
    overview.record_download(settings, repository.repository_of(settings), "owner")
    history_of(settings).keep_stopped("notes", {"ID": "notes"})
    model_choices.record(settings, MEMBER.id, model_choices.ModelChoice())
    credentials.want_servers(settings, 3)
    store.write(home, {"machine_watts": 77})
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
    tested = {declaration_of(Path(name)) for name in NAMES}
    assert [] == [each.paths for each in FILES if each.format.check and each not in tested]
    others = (*WITH_OWN_TEST, *" ".join(UNCHECKED.values()).split())
    tested |= {declaration_of(Path(name)) for name in others}
    state = [x for x in FILES if x.format is not MARKER and x.kind not in {Kind.LOG, Kind.WORK}]
    assert [] == [each.paths for each in state if each not in tested]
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
    elif name in WARN:
        WARN[name](used)
        assert f"{file} cannot be read" in caplog.text


@pytest.mark.parametrize("name", ["registry.db", "agent/agent.db", "prefect/prefect.db"])
def test_a_database_that_is_cut_between_pages_is_refused(used: Settings, name: str) -> None:
    os.truncate(used.home / name, 8192)
    with pytest.raises(MusterError, match=name):
        REFUSE[name](used)


@pytest.mark.parametrize("size", [0, 20, 60])
def test_a_truncated_snapshot_is_refused(used: Settings, size: int) -> None:
    file = used.home / "cluster/old.backup"
    file.write_bytes(encryption.seal(bytes(100), encryption.backup_key(used))[:size])
    with pytest.raises(MusterError, match=r"damaged|old\.backup"):
        asyncio.run(backups.restore(used, [], file))


def test_a_truncated_audit_report_is_logged_and_the_rest_is_read(used: Settings, caplog) -> None:
    spool = AuditSpool(used.agent_dir / "audit-outbox.jsonl")
    spool.add(report := Requester(who="owner", entrance="cli").asks("reboot", "Reboot"))
    os.truncate(spool.path, 20)
    spool.add(report)
    assert [report] == [each.report for each in spool.read()]
    assert f"{spool.path} cannot be read" in caplog.text


@pytest.mark.parametrize("size", [0, 1])
def test_truncated_notes_are_read(used: Settings, size: int) -> None:
    used.todo_file.write_bytes("ä".encode()[:size])
    os.truncate(note := used.home / "prefect/prefect.db.version", size)
    assert ([], False) == (todo.read(used.todo_file), is_noted(note))


@pytest.mark.parametrize("use", [todo.read, todo.update])
def test_an_emptied_todo_file_is_reported(used: Settings, use, caplog) -> None:
    used.todo_file.write_text("")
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
    assert job_secrets.Secrets() != before == job_secrets.read(used.home, "notes")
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


def test_an_undeclared_file_is_listed_and_still_saved(used: Settings) -> None:
    (used.home / (name := Path("cluster/new.json"))).touch()
    assert [name] == undeclared_files(used.home)
    assert name in dict(contents.home_entries(used, ()))
