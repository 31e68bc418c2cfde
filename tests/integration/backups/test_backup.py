"""`muster backup` and `muster backup restore`, with real restic, SQLite, PostgreSQL and sshd."""

import asyncio
import json
import multiprocessing
import os
import random
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing, nullcontext
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import Mock

import jinja2
import pytest
from sqlalchemy import create_engine, make_url, text

from agent_app.events import Hub
from agent_app.reminders.book import Reminders
from agent_app.storage.store import Store
from clients.prefect.environment import prefect_environment
from clients.restic import Restic
from fleet.backups import contents, overview, problems, recovery, status
from fleet.backups.kit_copy import present_kit
from fleet.backups.repository import kit_text, own_kit, repository_of, write_kit
from fleet.base.host.namespaces import run_in_namespace
from fleet.cluster import credentials
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from fleet.home.state.survey import damaged_files
from fleet.machines.cluster_label import LABEL, SERVER
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.tables import Base, GrantRow
from runtime.claim import claim
from standalone.base.errors import BackupFailed
from standalone.base.product import PRODUCT
from tasks.backups import restore, setup, work
from tasks.backups import second as copies
from tasks.backups.fetch import InRepository, opened
from tasks.backups.prune import set_reserve
from tasks.backups.restore_volumes import source_of
from tasks.backups.save import save
from tasks.backups.volumes.repository import VolumeRepository
from tasks.machines.ssh import ensure_key
from tests.conftest import forget_settings, free_port
from tests.support import s3
from tests.support.backups import (
    PASSWORD,
    FolderWithoutSsh,
    create_cheap_repository,
    failure_of,
    muster,
    muster_json,
    postgresql_databases,
    settings_below,
    small_disk,
    state_of,
    use,
)
from tests.support.cluster import ready_machine
from tests.support.command_line import run_muster
from tests.support.health import add_ready
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)


@pytest.fixture(scope="module")
def template(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, dict]:
    """A folder with a home that was used, backed up and used again; and the backup's state."""
    folder = tmp_path_factory.mktemp("backup")
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        settings = settings_below(folder)
        create_cheap_repository(folder / "repository")
        use(settings, "old")
        save(settings)
    saved = state_of(settings)
    use(settings, "new")
    return folder, saved


@pytest.fixture
def home(template: tuple[Path, dict], tmp_path: Path) -> Settings:
    shutil.copytree(template[0], tmp_path, dirs_exist_ok=True)
    status.update(tmp_path / "home", repository=str(tmp_path / "repository"))
    return settings_below(tmp_path)


@pytest.fixture(autouse=True)
def _no_password_in_the_process_list(monkeypatch: pytest.MonkeyPatch) -> None:
    """The commands are forked from this process, so this sees every program that they start."""
    start = subprocess.Popen.__init__

    def checked(process: subprocess.Popen, command: object, *more: object, **options: object):
        assert PASSWORD not in str(command)
        start(process, command, *more, **options)

    monkeypatch.setattr(subprocess.Popen, "__init__", checked)


def changed(settings: Settings, **values: object) -> Settings:
    return Settings(**settings.model_dump() | values)


def restic(settings: Settings, *arguments: str) -> None:
    given = {"RESTIC_REPOSITORY": repository_of(settings).address, "RESTIC_PASSWORD": PASSWORD}
    subprocess.run(["restic", "--no-cache", "-q", *arguments], env=os.environ | given, check=True)


def add_grant(settings: Settings) -> None:
    """Approve an installation."""
    now = datetime.now(UTC)
    with closing(open_registry(settings.registry_url)) as registry:
        machine, times = add_ready(registry, "pc"), {"created_at": now, "expires_at": now}
        with registry.write() as session:
            session.add(GrantRow(machine_id=machine.id, kind="install", created_by="me", **times))


def open_grants(settings: Settings) -> int:
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        return sum(each.revoked_at is None for each in session.query(GrantRow))


def test_a_restore_keeps_what_it_replaces(home: Settings, template, tmp_path: Path) -> None:
    """The site is on another file system. What a backup leaves out stays in place."""
    (home.assets_dir / "mirror").write_text("large")
    with small_disk(home.site, "1m"):
        (home.site / "playbook.yaml").write_text("edited")
        previous = Path(muster_json(home, "backup", "restore", "--yes")["previous"])
        assert template[1] == state_of(home)
        assert 0o700 == (home.site / "roles" / "old").stat().st_mode & 0o777
    assert "large" == (home.assets_dir / "mirror").read_text()
    assert "edited" == (previous / "site" / "playbook.yaml").read_text()
    kept = state_of(changed(home, home=previous / "home"))
    assert (["new", "old"], "new:") == (kept["machines"], kept["secrets.yaml"][0])


def test_a_reminder_comes_back_with_a_restore(home: Settings) -> None:
    """The backup is taken while the agent has its database open."""
    path, now = home.agent_dir / "agent.db", datetime.now(UTC)
    with closing(Store(path)) as store:
        book, where = Reminders(store, Hub(), lambda: now), {"conversation": "main", "owner": ""}
        added = asyncio.run(book.add("reminder", "daily at 7 am", "pills", language="en", **where))
        save(home)
        asyncio.run(book.cancel(added))
    muster_json(home, "backup", "restore", "--yes")
    with closing(Store(path)) as store:
        book = Reminders(store, Hub(), lambda: now + timedelta(days=1))
        assert [added] == asyncio.run(book.listing("owner"))
        asyncio.run(book.ring_due())
        assert 1 == len(asyncio.run(book.owing("owes_notice")))


def test_a_kit_restores_what_lay_outside_of_the_home(home: Settings, tmp_path: Path) -> None:
    """Also while a program writes to a database, and with a cluster that does not answer."""
    key = ensure_key(tmp_path / "elsewhere" / "key")
    secret = key.read_text()
    used = changed(home, backup_repository=None, ssh_key_path=key)
    add_grant(used)
    with closing(open_registry(used.registry_url)) as registry:
        add_ready(registry, "server", labels={LABEL: SERVER})
    credentials.folder_of(used).mkdir()
    credentials.mark_as_formed(used)
    with closing(sqlite3.connect(used.agent_dir / "agent.db")) as writer:
        writer.executescript("INSERT INTO new VALUES ('in the WAL')")
        writer.execute("INSERT INTO new VALUES ('not committed')")
        made = muster_json(used, "backup", "setup", tmp_path / "repository")
    assert "only the cluster's earlier snapshots" in made["backup"]["warnings"][0]
    assert not made["backup"]["is_on_second_disk"]
    assert 0o600 == Path(made["kit"]).stat().st_mode & 0o777
    kit = shutil.copy(made["kit"], tmp_path / "kit.json")
    for folder in (used.home, used.site, key.parent):
        shutil.rmtree(folder)

    bare = Settings(home=used.home)
    to_do = muster_json(bare, "backup", "restore", kit, "--yes")["to_do"]
    assert f"Start Muster: muster --site {used.site} up" == to_do[0]
    assert (secret, "new") == (key.read_text(), (used.site / "playbook.yaml").read_text())
    assert 0 == open_grants(bare)
    assert own_kit(bare).exists()
    shown = overview.read(bare, overview.Listing())
    assert None not in {shown.backup.succeeded_at, shown.kit_downloaded_at}
    with closing(sqlite3.connect(used.agent_dir / "agent.db")) as database:
        assert [("in the WAL",)] == database.execute("SELECT x FROM new").fetchall()


def test_a_restore_fails_if_the_restored_settings_name_another_home(home, tmp_path) -> None:
    """Muster would otherwise start on an empty home, after a restore that reported success."""
    (home.site / "muster.toml").write_text('database_url = "sqlite:////srv/registry.db"')
    save(home)
    (home.site / "muster.toml").unlink()
    done = run_muster("backup", "restore", "--yes", **home.to_environment() | {"MUSTER_CONFIG": ""})
    assert 1 == done.returncode
    assert "muster.toml changes database_url" in done.stderr


def test_retention_spares_other_homes_and_other_data(home: Settings) -> None:
    ours = f"muster-home,home:{status.read(home.home).home_id}"
    for tags, hour in ((ours, 1), (ours, 2), (ours, 3), ("muster-home,home:other", 1)):
        restic(home, "backup", f"--tag={tags}", f"--time=2020-01-01 0{hour}:00:00", str(home.site))
    newest = muster_json(home, "backup", "create")["id"]
    listed = muster_json(home, "backup", "list")
    old = [(each["home_id"], each["time"][11:13]) for each in listed[:-2]]
    assert newest == listed[-1]["id"]
    assert ("other", "01") in old
    assert ["03"] == [hour for who, hour in old if who != "other" and hour != "01"]
    assert "several homes" in failure_of(home, "backup", "restore", "--yes")


def test_a_backup_from_the_future_is_reported_and_displaces_none(home, tmp_path: Path) -> None:
    home = changed(home, backup_keep_daily=3, backup_keep_weekly=0, backup_keep_monthly=0)
    ours = f"--tag=muster-home,home:{status.read(home.home).home_id}"
    for year in (2020, 2099, 2100, 2101):
        restic(home, "backup", ours, f"--time={year}-01-01 12:00:00", str(home.site))
    ahead = status.update(home.home, saved_at=datetime(2101, 1, 1, tzinfo=UTC))
    found = problems.decide(ahead, needs_copy=False, now=datetime.now(UTC))
    assert ["backup_future"] == [each.kind for each in found]
    before = {each["id"] for each in muster_json(home, "backup", "list")}
    newest = muster_json(home, "backup", "create")["id"]
    assert before | {newest} == {each["id"] for each in muster_json(home, "backup", "list")}
    done = muster(home, "backup", "restore", "--to", tmp_path / "unpacked")
    assert f"Backup {newest} is in" in done.stdout
    assert "dated in the future (2101-01-01)" in done.stderr


def test_a_wrong_password_changes_nothing(home: Settings) -> None:
    wrong, before = changed(home, backup_password="wrong"), state_of(home)
    for command in (("backup", "restore", "--yes"), ("backup", "create")):
        assert "The password does not open" in failure_of(wrong, *command)
    assert before == state_of(home)
    outcomes = {each["action"]: each["outcome"] for each in muster_json(home, "audit")}
    assert "failed" == outcomes["restore_home"]


def test_a_full_repository_is_reported_and_still_restores(home, template, tmp_path: Path) -> None:
    (home.home / "large").write_bytes(random.Random(1).randbytes(2_000_000))
    with small_disk(tmp_path / "disk", "1m") as disk:
        shutil.rmtree(tmp_path / "repository" / "reserve")
        shutil.copytree(tmp_path / "repository", disk, dirs_exist_ok=True)
        full = changed(home, backup_repository=str(disk))
        assert f"{disk} is full" in failure_of(full, "backup", "create")
        shown = muster(full, "status")
        assert 3 == shown.returncode
        assert f"The last backup failed: The backup repository {disk} is full" in shown.stdout
        muster_json(full, "backup", "restore", "--yes")
    assert template[1] == state_of(home)


@pytest.mark.parametrize("command", ["prune", "create"])
def test_a_repository_without_a_free_byte_is_pruned(home, tmp_path: Path, command: str) -> None:
    with small_disk(tmp_path / "disk", "24m") as disk:
        shutil.copytree(tmp_path / "repository", disk, dirs_exist_ok=True)
        full, old = changed(home, backup_repository=str(disk)), tmp_path / "old"
        tags = f"--tag=muster-home,home:{status.read(home.home).home_id}"
        for hour in (1, 2, 3):
            old.write_bytes(random.Random(hour).randbytes(2_000_000))
            restic(full, "backup", tags, f"--time=2020-01-01 0{hour}:00:00", str(old))
        (disk / "filler").write_bytes(bytes(shutil.disk_usage(disk).free))
        muster_json(full, "backup", command)
        assert shutil.disk_usage(disk).free > 1_500_000
        assert any((disk / "reserve").iterdir())
        restic(full, "check", "--read-data")


@pytest.mark.parametrize("has_own_kit", [True, False])
def test_damaged_state_files_change_no_restore(home, tmp_path: Path, has_own_kit: bool) -> None:
    kit = tmp_path / "kit.json"
    kit.write_text(kit_text(present_kit(home)), encoding="utf-16", newline="\r\n")
    if has_own_kit:  # as in a home of an earlier release
        write_kit(own_kit(home), present_kit(home))
        (home.home / "home-id.json").unlink()
    (home.home / "backup.json").write_text("")
    newest, saved = muster_json(home, "backup", "create")["id"], state_of(home)
    contents.unfinished_restore(home).mkdir()
    more = ("settings.json", "volume-backups.json", "backup-work/restoring/plan.json")
    for name in (*contents.files_below(home.home), *more):
        (home.home / name).write_bytes(b"\xff{")
    assert newest == muster_json(home, "backup", "restore", kit, "--yes")["backup"]["id"]
    assert saved == state_of(home)


def test_a_damaged_file_is_reported_and_its_remedy_works(home: Settings, tmp_path: Path) -> None:
    key = credentials.expert_key(home)
    good = muster_json(home, "backup", "create")["id"]
    key.write_text("")
    assert f"{key} cannot be read" in muster_json(home, "backup", "create")["warnings"][0]
    assert "keys/cluster_experts" in failure_of(home, "backup", "check")
    assert "FOLDER/home/keys/cluster_experts" in muster(home, "doctor", "--json").stdout
    muster_json(home, "backup", "restore", "--to", tmp_path / "old", "--backup", good)
    (tmp_path / "old/home/keys/cluster_experts").replace(key)
    muster_json(home, "backup", "create")
    muster_json(home, "backup", "check")


def test_an_empty_file_that_may_be_intended_causes_warnings(home: Settings) -> None:
    home.secrets_file.write_text("")
    assert "secrets.yaml is empty" in muster_json(home, "backup", "create")["warnings"][0]
    assert "secrets.yaml is empty" in muster(home, "doctor", "--json").stdout


def test_a_takeover_repairs_damaged_journals(home: Settings) -> None:
    for name in ("term.json", "backup-work/move.json"):
        (home.home / name).write_text("")
    assert "take-over" in failure_of(home, "backup", "create")
    muster_json(home, "take-over", "--yes")
    assert [] == damaged_files(home.home)


def saved_volume(used: Settings, data: Path) -> tuple[Volume, FolderWithoutSsh]:
    volume = Volume(name="data", machine="a", origin="a", path=str(data))
    folder = FolderWithoutSsh(used, ready_machine("a", "192.0.2.1", ()), str(data))
    data.mkdir()
    (data / "note").write_text("saved")
    VolumeRepository(used).save(volume, folder)
    return volume, folder


def test_a_copy_in_s3_survives_the_loss_of_all_else(home: Settings, tmp_path: Path) -> None:
    """Only the setup has the keys in its environment."""
    used, data = changed(home, backup_repository=None), tmp_path / "data"
    write_kit(own_kit(used), present_kit(home))
    volume, folder = saved_volume(used, data)

    def journey() -> None:
        made = run_muster(
            "backup", "setup", "--second", s3.ADDRESS, **used.to_environment() | s3.KEYS
        )
        assert 0 == made.returncode, made.stderr
        assert muster_json(used, "backup", "check")["second"]["succeeded"]
        kit = shutil.copy(own_kit(used), tmp_path / "kit.json")
        for lost in (tmp_path / "repository", data):
            shutil.rmtree(lost)
        source = source_of(used, volume)
        source.restore(source.choose(volume), folder)
        assert "saved" == (data / "note").read_text()

        shutil.rmtree(used.home)
        assert muster_json(used, "backup", "list", kit, "--second")
        muster_json(used, "backup", "restore", kit, "--yes")
        assert ["new", "old"] == state_of(used)["machines"]
        VolumeRepository(used).save(volume, folder)
        assert "There is no backup repository" in failure_of(used, "backup", "create")
        assert "Some backups are in only one of the two" in muster(used, "status").stdout
        muster_json(used, "backup", "setup", "--no-second")
        assert {} == status.read(used.home).failures

    with s3.closed_namespace() as netns, s3.s3_server(netns, tmp_path / "s3"):
        run_in_namespace(netns, journey)


def test_a_damaged_repository_changes_nothing(home: Settings, tmp_path: Path) -> None:
    before = state_of(home)
    assert ["registry", "agent"] == muster_json(home, "backup", "check")["databases"]
    pack = max((tmp_path / "repository" / "data").glob("*/*"), key=lambda p: p.stat().st_size)
    damaged = bytearray(pack.read_bytes())
    damaged[len(damaged) // 3] ^= 1
    pack.chmod(0o600)
    pack.write_bytes(damaged)
    for command in (("backup", "check"), ("backup", "restore", "--yes")):
        assert "is damaged" in failure_of(home, *command)
    assert before == state_of(home)
    assert ["check"] == list(status.read(home.home).failures)


def test_a_repository_that_has_disappeared_or_lies_in_the_home_is_refused(
    home, tmp_path: Path
) -> None:
    (tmp_path / "repository").rename(home.home / "repository")
    assert "its disk is mounted" in failure_of(home, "backup", "create")
    inside = changed(home, backup_repository=str(home.home / "repository"))
    for command in (("backup", "create"), ("backup", "restore", "--yes")):
        assert "which it backs up" in failure_of(inside, *command)


def test_a_restore_refuses_what_it_cannot_stop(home: Settings) -> None:
    before = state_of(home)
    with closing(sqlite3.connect(home.agent_dir / "agent.db")):
        error = failure_of(changed(home, connect_timeout=1), "backup", "restore", "--yes")
    assert f"process {os.getpid()}" in error
    assert before == state_of(home)


def test_without_root_a_control_node_only_unpacks_a_backup(
    home, tmp_path: Path, monkeypatch
) -> None:
    monkeypatch.setattr("fleet.home.control_node.addresses", lambda: {"127.0.0.1"})
    before, folder = state_of(home), tmp_path / "unpacked"
    assert "sudo muster backup restore" in failure_of(home, "backup", "restore", "--yes")
    assert "services may not write" in failure_of(home, "backup", "setup")
    muster_json(home, "backup", "restore", "--to", folder)
    assert "old:" == (folder / "home" / "secrets.yaml").read_text()
    assert "exists already" in failure_of(home, "backup", "restore", "--to", folder)
    assert before == state_of(home)


def test_a_restore_killed_at_ten_random_moments(home: Settings, template, tmp_path: Path) -> None:
    """Either nothing has changed, or Muster refuses to work until a second run has finished."""
    before, repository = state_of(home), Restic(home, repository_of(home))
    (backup,), forks = repository.snapshots(), multiprocessing.get_context("fork")
    moments = forks.Value("i", 0, lock=False)

    def restore_until(last: int) -> None:
        def count(event: str, _arguments: object) -> None:
            if event in {"os.rename", "os.link", "os.remove", "subprocess.Popen"}:
                moments.value += 1
                if moments.value == last:
                    os.kill(os.getpid(), signal.SIGKILL)

        moments.value = 0
        sys.addaudithook(count)
        restore.restore(home, InRepository(repository, backup), nullcontext, work.quietly)

    def attempt(last: int) -> int | None:
        for name in ("home", "site"):
            shutil.rmtree(tmp_path / name)
            shutil.copytree(template[0] / name, tmp_path / name)
        process = forks.Process(target=restore_until, args=(last,))
        process.start()
        process.join()
        return process.exitcode

    assert 0 == attempt(0)
    outcomes = set()
    for moment in random.Random(39).sample(range(1, moments.value + 1), 10):
        assert -signal.SIGKILL == attempt(moment)
        outcomes.add(is_unfinished := contents.unfinished_restore(home).exists())
        if not is_unfinished:
            assert before == state_of(home), moment
            continue
        assert "Finish it: muster backup restore" in failure_of(home, "machine", "list")
        with pytest.raises(BackupFailed, match="unfinished"), claim(home):
            pytest.fail("`up` would start")
        with pytest.raises(BackupFailed, match="A trial would replace"):
            restore.check_trial(home)
        previous = Path(muster_json(home, "backup", "restore")["previous"])
        assert template[1] == state_of(home), moment
        kept = state_of(changed(home, home=previous / "home", site=previous / "site"))
        assert before == {name: (template[1] | kept).get(name) for name in before}, moment
    assert {False, True} == outcomes


def test_postgresql_is_restored_as_an_ordinary_user(postgresql_server: str, tmp_path: Path) -> None:
    urls = postgresql_databases(postgresql_server)
    home, name = settings_below(tmp_path, **urls), make_url(urls["database_url"]).username
    migrate = [sys.executable, "-m", "prefect", "server", "database", "upgrade", "--yes"]
    variables = prefect_environment(home) | {"PREFECT_HOME": str(tmp_path / "prefect")}
    subprocess.run(migrate, env=os.environ | variables, check=True)
    home.home.mkdir()
    use(home, "old")
    add_grant(home)
    saved, prefect = (
        state_of(home),
        create_engine(urls["prefect_database_url"].replace("asyncpg", "psycopg")),
    )
    with prefect.begin() as connection:
        connection.execute(text("INSERT INTO flow (name) VALUES ('reboot')"))
        add_run = text(
            "INSERT INTO flow_run (flow_id, name, state_type, next_scheduled_start_time) "
            "SELECT id, :name, 'SCHEDULED', :at FROM flow"
        )
        for run, days in (("due", -1), ("later", 1)):
            connection.execute(add_run, {"name": run, "at": datetime.now(UTC) + timedelta(days)})
    muster_json(home, "backup", "create")
    use(home, "new")

    impatient = changed(home, connect_timeout=1)
    assert f"{name}_prefect (connections: 1)" in failure_of(impatient, "backup", "restore", "--yes")
    prefect.dispose()
    previous = Path(muster_json(home, "backup", "restore", "--yes")["previous"])
    assert (saved, 0) == (state_of(home), open_grants(home))
    with prefect.connect() as connection:
        assert ["later"] == list(connection.scalars(text("SELECT name FROM flow_run")))
    prefect.dispose()
    assert b"\tnew\t" in (previous / "databases" / "registry.dump").read_bytes()


def test_a_laptops_backup_moves_to_a_control_node(
    home: Settings, postgresql_server: str, tmp_path: Path, monkeypatch
) -> None:
    """From SQLite to PostgreSQL. The laptop's SSH key lies in its site folder."""
    laptop = changed(home, ssh_key_path=ensure_key(home.site / "key"))
    add_grant(laptop)
    saved = rows_of(laptop, "machines", "events")
    save(laptop)
    url = postgresql_databases(postgresql_server)["database_url"]
    node = settings_below(tmp_path / "node", database_url=url)
    node.home.mkdir()
    use(node, "fresh")
    monkeypatch.setattr("fleet.home.control_node.addresses", lambda: {"127.0.0.1"})
    repository = Restic(laptop, repository_of(laptop))
    source = InRepository(repository, repository.snapshots()[-1])
    restore.restore(node, source, nullcontext, work.quietly)

    assert (saved, 0) == (rows_of(node, "machines", "events"), open_grants(node))
    assert laptop.ssh_key_file.read_text() == node.ssh_key_file.read_text()
    assert "fresh" == (node.site / "playbook.yaml").read_text()
    assert "A restore is unfinished" in muster(node, "status").stdout
    assert "Finish it: muster backup restore" in failure_of(node, "backup", "create")
    recovery.record(node).unlink()
    muster_json(node, "machine", "add", "next")  # its event needs an unused id


def rows_of(settings: Settings, *tables: str) -> list[list]:
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        found = (Base.metadata.tables[name] for name in tables)
        return [list(session.execute(each.select().order_by(each.c.id))) for each in found]


def test_the_files_of_the_timer_are_restored(postgresql_server: str, tmp_path: Path) -> None:
    """The script of Muster 0.7.0 writes them. What they lack stays in place."""
    url = make_url(postgresql_databases(postgresql_server)["database_url"])
    home, files = settings_below(tmp_path, database_url=url.render_as_string(False)), tmp_path / "f"
    for folder in (home.home / "ca", home.agent_dir / "snapshots", files):
        folder.mkdir(parents=True)
    use(home, "old")
    add_grant(home)
    script = jinja2.Template((PRODUCT / "tests/data/nightly-backup-d33fccc1.sh.j2").read_text())
    places = {"provisioning_api_home": home.home, "provisioning_api_backup_dir": files}
    command = script.render(**places, provisioning_api_backup_keep=1)
    libpq = url.set(drivername="postgresql")._replace(password=None)
    subprocess.run(["sh", "-c", command.replace(".part muster", f".part {libpq}")], check=True)
    saved = state_of(home)
    use(home, "new")
    (home.agent_dir / "examples.json").write_text("later")

    (archive,) = files.glob("keys-*.tar")
    whole, before = archive.read_bytes(), state_of(home)
    archive.write_bytes(whole[:1536])
    assert "is damaged" in failure_of(home, "backup", "restore", files, "--yes")
    assert "There is no backup at" in failure_of(home, "backup", "restore", tmp_path, "--yes")
    assert before == state_of(home)
    archive.write_bytes(whole)
    (listed,) = muster_json(home, "backup", "list", files)
    muster_json(home, "backup", "restore", files, "--backup", listed["id"], "--yes")
    replaced = ("machines", "agent", "secrets.yaml", "keys/operator_ed25519")
    assert (before | {name: saved[name] for name in replaced}, 0) == (
        state_of(home),
        open_grants(home),
    )


@pytest.fixture
def sftp_folder() -> Iterator[Path]:
    """A folder as the role backup_target makes it. sshd confines nobody to one below /tmp."""
    with tempfile.TemporaryDirectory(prefix="muster-sftp-", dir="/run") as name:
        os.chmod(name, 0o755)
        os.mkdir(f"{name}/repositories", 0o700)
        shutil.chown(f"{name}/repositories", "nobody")
        yield Path(name)


def start_sshd(request, sftp_folder: Path, port: int, host_key: Path) -> None:
    role = jinja2.Template((PRODUCT / "roles/backup_target/templates/sshd.conf.j2").read_text())
    limits = role.render(backup_target_folder=sftp_folder).replace("muster-backup", "nobody")
    config = host_key.with_name("sshd_config")
    own = f"ListenAddress 127.0.0.1:{port}\nHostKey {host_key}\nPidFile none\n"
    own += "AllowUsers anna\nAllowGroups staff\n"
    config.write_text(f"{own}Subsystem sftp /usr/lib/openssh/sftp-server\n{limits}\n")
    os.makedirs("/run/sshd", exist_ok=True)
    sshd = subprocess.Popen(["/usr/sbin/sshd", "-D", "-f", config])
    request.addfinalizer(lambda: (sshd.terminate(), sshd.wait()))
    wait_for("sshd", lambda: is_listening(port))


def test_a_kit_reaches_another_machine_and_gives_no_shell(
    home: Settings, sftp_folder: Path, tmp_path: Path, request, monkeypatch
) -> None:
    """sshd has the role's settings, for an account that exists here."""
    monkeypatch.setattr(setup, "_USER", "nobody")
    port, host_key = free_port(), ensure_key(tmp_path / "host_key")
    start_sshd(request, sftp_folder, port, host_key)

    used, key = changed(home, backup_repository=None), home.home / "keys" / "backup_ed25519"
    with closing(open_registry(used.registry_url)) as registry:
        pinned = [Path(f"{host_key}.pub").read_text().strip()]
        machine = add_ready(registry, "shelf", address="127.0.0.1", ssh_host_keys=pinned)
    made = setup.on_machine(used, machine)
    assert made.sftp is not None
    # Nothing listens at the kit's address, as after a new lease.
    outdated = made.sftp.model_copy(update={"host": "127.0.0.9", "port": port})
    (sftp_folder / "authorized_keys").write_text(f"restrict {Path(f'{key}.pub').read_text()}")
    setup.adopt(used, made.model_copy(update={"sftp": outdated}))
    second = repository_of(used).model_copy(update={"address": "sftp:other:/repositories/copy"})
    setup.adopt_second(used, second)
    volume, folder = saved_volume(used, tmp_path / "data")
    assert muster_json(used, "backup", "create")["second"]["succeeded"]
    assert 2 == len(list(sftp_folder.glob("repositories/*/reserve/*")))
    set_reserve(used, second, is_wanted=False)
    assert 1 == len(list(sftp_folder.glob("repositories/*/reserve/*")))
    assert 2 == len(list(sftp_folder.glob("repositories/*/volume_*/snapshots/*")))
    later = VolumeRepository(used, second).save(volume, folder)  # as if the first were off
    assert copies.copy(used, prunes=False).succeeded
    shutil.rmtree(folder.path)
    VolumeRepository(used).restore(VolumeRepository(used).choose(volume, later.id), folder)
    assert "saved" == Path(folder.path, "note").read_text()

    options = ["-F", "none", "-i", key, "-o", f"Port={port}", "-o", "StrictHostKeyChecking=no"]
    options += ["-o", "UserKnownHostsFile=/dev/null", "nobody@127.0.0.1"]
    shell = subprocess.run(
        ["ssh", "-n", *options, "id"], capture_output=True, text=True, check=False
    )
    assert "This service allows sftp connections only." == shell.stdout.strip()
    listing = subprocess.check_output(["sftp", "-b", "-", *options], input="ls -1 /", text=True)
    assert ["/authorized_keys", "/repositories"] == listing.splitlines()[1:]

    saved, kit = state_of(used), json.loads(own_kit(used).read_text())
    shutil.rmtree(used.home)
    (tmp_path / "kit.json").write_text(json.dumps(kit))
    assert "--address IP" in failure_of(used, "backup", "list", tmp_path / "kit.json")
    assert opened(
        used, tmp_path / "kit.json", second=False, ask=Mock(side_effect=["127.0.0.8", " 127.0.0.1"])
    )
    muster_json(used, "backup", "restore", tmp_path / "kit.json", "--yes", "--address", "127.0.0.1")
    text, mode = saved["recovery_kit.json"]
    assert saved | {"recovery_kit.json": (text.replace(".0.9", ".0.1", 1), mode)} == state_of(used)
    kit["sftp"] |= {"host": "127.0.0.1", "host_keys": [Path(f"{key}.pub").read_text().strip()]}
    (tmp_path / "kit.json").write_text(json.dumps(kit))
    assert "in sftp:other:" in muster(used, "backup", "list", tmp_path / "kit.json").stderr
    (tmp_path / "kit.json").write_text(json.dumps(kit | {"second": None}))
    assert "unknown SSH host keys" in failure_of(used, "backup", "list", tmp_path / "kit.json")


def test_a_retired_machine_that_answers_hands_over_its_backups_first(
    home: Settings, sftp_folder: Path, tmp_path: Path, request, monkeypatch
) -> None:
    monkeypatch.setattr(setup, "_USER", "nobody")
    port, host_key = free_port(), ensure_key(tmp_path / "host_key")
    start_sshd(request, sftp_folder, port, host_key)
    used, first = changed(home, backup_repository=None), present_kit(home)
    with closing(open_registry(used.registry_url)) as registry:
        pinned = [Path(f"{host_key}.pub").read_text().strip()]
        machine = add_ready(registry, "shelf", address="127.0.0.1", ssh_host_keys=pinned)
        with registry.write() as session:
            machines.retire(session, machine.id, now=datetime.now(UTC))
    shelf, key = setup.on_machine(used, machine), home.home / "keys/backup_ed25519.pub"
    assert shelf.sftp is not None
    shelf = shelf.model_copy(update={"sftp": shelf.sftp.model_copy(update={"port": port})})
    (sftp_folder / "authorized_keys").write_text(f"restrict {key.read_text()}")
    write_kit(own_kit(used), first)
    setup.adopt_second(used, shelf)

    away = (tmp_path / "repository").rename(tmp_path / "away")
    made = save(used, prunes=False)
    copies.retire(used)
    assert repository_of(used).second
    away.rename(tmp_path / "repository")
    copies.retire(used)
    assert repository_of(used).second is None
    assert made.id == Restic(used, first).snapshots()[-1].id


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
