"""What a backup holds, which one a restore takes, and what it may overwrite."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from sqlalchemy import make_url

from clients import restic
from fleet.backups import contents
from fleet.backups.defaults import propose, propose_second
from fleet.backups.repository import Repository, own_kit, read_kit, repository_of, write_kit
from fleet.base.host.disks import is_on_another_disk, whole_disks
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.readings.records import Health
from fleet.machines.readings.smart import SmartDisk
from fleet.machines.readings.table import Readings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import BackupFailed, InvalidRequest
from tasks.backups import convert, identity, postgresql, work
from tasks.backups.fetch import choose
from tasks.backups.moves import Move
from tasks.backups.plan import check_fit, make_plan

NOW = datetime(2026, 1, 10, tzinfo=UTC)
BACKUP = restic.Snapshot(id="aaaaaaaa", time=NOW, host="laptop", home_id="a")
MANIFEST = contents.Manifest(
    muster="1",
    registry_revision="0001",
    databases={},
    site=None,
    files={},
    cluster_snapshot=None,
    count=0,
)


def write(folder: Path, *names: str) -> None:
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(str(folder))


def test_a_new_file_is_saved_and_generated_links_are_not_followed(settings, tmp_path) -> None:
    saved = ["agent/workspaces/w/uv.lock", "assets/pins.json", "jobs/tmp", "new/thing"]
    write(settings.home, *saved, "assets/v1/linux", "prefect/ui/x", "tmp/x", "TODO.md.lock")
    write(tmp_path, "outside/key")
    for link in ("keys", "agent/workspaces/w/link"):
        (settings.home / link).symlink_to(tmp_path / "outside")
    (settings.home / "new" / "loop").symlink_to(settings.home)
    found = {str(name): source for name, source in contents.home_entries(settings, ())}
    assert {*saved, "keys/key"} == {name for name, source in found.items() if source.is_file()}
    assert found["agent/workspaces/w/link"].is_symlink()


def test_the_backup_of_a_clone_without_a_site_fills_the_site(tmp_path: Path) -> None:
    """An addition to one of Muster's roles would hide it."""
    own = ["muster.toml", "playbook.yaml", "roles/mine/tasks/main.yml"]
    write(folder := tmp_path / "backup", "home/x", "site/roles/common/files/added")
    write(folder / "site", *own)
    write(tmp_path, "home/x")
    settings = Settings(home=tmp_path / "home").model_copy(update={"site": tmp_path / "site"})
    plan = make_plan(settings, BACKUP, MANIFEST, folder)
    for move in plan.moves:
        move.apply(folder)
    assert own == [str(each) for each in contents.files_below(settings.site)]
    assert [Path("site/roles/common")] == list(plan.skipped.values())


def test_a_restore_overwrites_only_its_own_home_and_site(tmp_path: Path) -> None:
    """A restore into a second home must not replace the first one's key, or rewind git."""
    write(tmp_path, "home/x", "site/playbook.yaml", "site/.git/HEAD", "key")
    folder = tmp_path / "backup"
    write(folder, "home/y", "site/playbook.yaml", "site/.git/HEAD", "files/ssh_key", "files/todo")
    files = {"ssh_key": tmp_path / "key", "todo": tmp_path / "TODO.md"}
    settings = Settings(home=tmp_path / "home", site=tmp_path / "site")
    plan = make_plan(settings, BACKUP, MANIFEST.model_copy(update={"files": files}), folder)
    outside = [move.target for move in plan.moves if not move.target.is_relative_to(settings.home)]
    assert [settings.site / "playbook.yaml", tmp_path / "TODO.md"] == outside
    assert [tmp_path / "key"] == list(plan.skipped)


def test_a_move_can_be_repeated(tmp_path: Path) -> None:
    """Between the two attempts, a command has made the folder again."""
    write(tmp_path, "new/saved", "aside/present", "target/stray")
    for _ in range(2):
        Move(source=Path("new"), target=tmp_path / "target", aside=Path("aside")).apply(tmp_path)
    expected = ["aside/present", "aside.~1~/stray", "target/saved"]
    assert expected == list(map(str, contents.files_below(tmp_path)))


def test_a_backup_of_a_newer_muster_is_refused(settings: Settings) -> None:
    with pytest.raises(BackupFailed, match="newer Muster"):
        check_fit(settings, MANIFEST.model_copy(update={"registry_revision": "9999"}))


def test_a_backup_of_another_database_engine_is_refused(settings: Settings) -> None:
    with pytest.raises(BackupFailed, match="Set database_url to a PostgreSQL database"):
        check_fit(settings, MANIFEST.model_copy(update={"databases": {"registry": "postgresql"}}))


@pytest.mark.parametrize(
    ("value", "kind", "expected"),
    [
        ("1970-01-02 00:00:01.500000", "interval", timedelta(days=1, seconds=1.5)),
        ("a\0b", "text", "a\ufffdb"),
        (r'["\u0000", "\\u0000"]', "jsonb", r'["\ufffd", "\\u0000"]'),
        (None, "interval", None),
    ],
)
def test_sqlite_values_that_postgresql_would_refuse(value: object, kind: str, expected) -> None:
    assert expected == convert.converted(value, kind)


def test_host_keys_are_put_back_and_the_replaced_ones_kept(tmp_path: Path) -> None:
    key, root, backup = identity.HOST_KEYS[0], tmp_path / "root", tmp_path / "backup"
    write(root, key)
    write(backup / "identity", key, f"{key}.pub", "etc/passwd")
    for _ in range(2):
        identity.put_back(backup, identity.HOST_KEYS, tmp_path / "previous", root)
    modes = {str(n): (root / n).stat().st_mode & 0o777 for n in contents.files_below(root)}
    assert {key: 0o600, f"{key}.pub": 0o644} == modes
    assert str(backup / "identity") == (root / key).read_text()
    assert str(root) == (tmp_path / "previous" / "identity" / key).read_text()


def test_a_new_empty_home_does_not_hide_the_backups_of_the_old_one() -> None:
    both = [BACKUP, BACKUP.model_copy(update={"id": "bbbbbbbb", "home_id": "b"})]
    assert BACKUP == choose(both, None, "a") == choose(both, "aaaaaaaa", "b")
    for wanted, error in ((None, "several homes"), ("c", "no backup 'c'")):
        with pytest.raises(BackupFailed, match=error):
            choose(both, wanted, None)


def test_errors_and_arguments_hold_no_password(tmp_path: Path) -> None:
    repository = Repository(address="rest:https://me:hunter22@nas/r", password="swordfish")
    error = restic.failure("backup", repository, f"Fatal: {repository.address} swordfish")
    (tmp_path / "kit").write_text('{"password": "swordfish"}')
    with pytest.raises(BackupFailed) as raised:
        read_kit(tmp_path / "kit")
    url = make_url("postgresql+asyncpg://me:hunter22@db/prefect?ssl=require&password=swordfish")
    assert "postgresql://me@db/prefect?sslmode=require" == postgresql._libpq_url(url)
    for text in (str(error), str(raised.value), repr(repository)):
        assert "hunter22" not in text
        assert "swordfish" not in text


def test_a_relative_repository_is_fixed_when_the_settings_are_read() -> None:
    for given, expected in (("usb", str(Path.cwd() / "usb")), ("sftp:nas:r", "sftp:nas:r")):
        assert expected == Settings(backup_repository=given).backup_repository.get_secret_value()


def test_a_backup_resolves_the_entries_of_failed_nightly_runs(settings: Settings) -> None:
    flows = ("backup-home", "check-backup")
    todo.update(
        settings.todo_file, [todo.Entry(NOW, f, "-", "s", "r", f, 1, "", "") for f in flows]
    )
    work.succeeded(settings, "backup", NOW)
    assert [False, True] == [entry.open for entry in todo.read(settings.todo_file)]


def test_two_volumes_of_one_disk_are_not_two_disks(tmp_path: Path) -> None:
    """`tmp_path` is laid out like /sys, with LVM on a partition."""
    write(tmp_path, "sda/sda1/partition", "sda/sda2/partition")
    (tmp_path / "dm-0" / "slaves").mkdir(parents=True)
    (tmp_path / "dm-0" / "slaves" / "sda2").symlink_to(tmp_path / "sda" / "sda2")
    assert {"sda"} == whole_disks(tmp_path / "dm-0") == whole_disks(tmp_path / "sda" / "sda1")
    assert not is_on_another_disk(tmp_path / "sda", tmp_path)
    assert not is_on_another_disk(Path("/dev/shm"), tmp_path)


def test_the_proposed_machine_is_another_healthy_one_with_the_most_room() -> None:
    def machine(name: str, free: int, health: str = "online", disk: str = "passed") -> Machine:
        root = Filesystem(mount="/", size_bytes=100, free_bytes=free, used_percent=0)
        readings = Readings(filesystems=(root,), smart=(SmartDisk(device="sda", health=disk),))
        found = Health(status=health, readings=readings)
        return Machine.model_construct(
            name=name, address=name, state=MachineState.READY, health=found
        )

    unfit = [machine("self", 9), machine("off", 9, "offline"), machine("old", 9, disk="failing")]
    assert "big" == propose([*unfit, machine("small", 1), machine("big", 2)], {"self"}).name
    with pytest.raises(InvalidRequest, match="No other machine"):
        propose(unfit, {"self"})


def test_a_machine_gets_the_copy_before_its_first_health_check() -> None:
    def gets_copy(health: Health) -> bool:
        new = Machine.model_construct(
            name="b", address="b", state=MachineState.READY, health=health, hardware=None
        )
        return propose_second([new], "a", ()) is new

    assert gets_copy(Health())
    assert not gets_copy(Health(status="off"))
    assert not gets_copy(Health(valid_until=datetime.now(UTC))), "it has failed its first check"


@pytest.mark.parametrize(
    ("setting", "is_swapped", "used"),
    [("/a", False, "/a"), ("/b", False, "/b"), ("/a", True, "/b")],
)
def test_a_setting_keeps_the_kits_second_repository(tmp_path, setting, is_swapped, used) -> None:
    settings = Settings(home=tmp_path, backup_repository=setting, backup_password="x")
    kit = Repository(address="/a", password="x", second=Repository(address="/b", password="x"))
    write_kit(own_kit(settings), kit.swapped() if is_swapped else kit)
    assert (used, 2) == (repository_of(settings).address, len(repository_of(settings).both))


def test_a_kit_sets_only_credentials_and_an_older_one_stays_unchanged() -> None:
    variables = {"PATH": "/tmp", "AWS_ACCESS_KEY_ID": "id"}
    kit = Repository(address="s3:host/bucket", password="x", environment=variables)
    assert {"AWS_ACCESS_KEY_ID": "id"} == kit.environment
    released = {"format", "address", "password", "sftp", "home_id"}
    assert released == Repository(address="/a", password="x").model_dump().keys()
