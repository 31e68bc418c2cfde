"""An application with backups, on a loopback member. Real restic reads and writes its volume."""

import shutil
from pathlib import Path

from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of
from fleet.applications.job_files import JobFile
from fleet.backups import status, volume_status
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.cluster.volumes import Volume
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backups import FolderWithoutSsh
from tests.support.cluster import ready_machine
from tests.support.loopback_member import Member

_WEB = {"image": "i", "volumes": [{"type": "volume", "source": "entries", "target": "/data"}]}
_CONFIG = {"services": {"web": _WEB}, "volumes": {"entries": {}}}
WIKI = JobFile(text="services:", application=Application(name="wiki", config=_CONFIG))
ENTRIES = "volumes/entries"


def install_programs(member: Member) -> None:
    """Give it the programs of a restore."""
    shell = "setpriv cat head realpath findmnt mountpoint find mkdir stat rm mv sync restic"
    for name in shell.split():
        (member.programs / name).symlink_to(shutil.which(name) or name)


def deploy(member: Member, files: dict[str, str]) -> Path:
    """Return the folder behind the container's /data."""
    member.hold(WIKI)
    _fill(member.folder, files)
    return member.folder / ENTRIES


def back_up(member: Member, volume: Volume | None = None) -> str:
    settings = member.settings
    volume = volume or volumes.read(settings).choose("wiki")
    status.update(settings.home)
    folder = FolderWithoutSsh(settings, ready_machine(volume.machine, "127.0.0.1", ()), volume.path)
    return VolumeRepository(settings).save(volume, folder, as_is=True).id


def deleted_by_0_6_0(member: Member, folder: Path, files: dict[str, str]) -> str:
    """Leave what that release left of a wiki that began on attic-1; return its last backup."""
    volume = Volume(name="wiki", machine="attic-2", origin="attic-1", path=str(folder))
    folder_of(member.settings).mkdir(exist_ok=True)
    _fill(folder, files)
    backup = back_up(member, volume)
    shutil.rmtree(folder)
    volume_status.record(member.settings, volume, volume_status.Latest(size=0, files=0))
    return backup


def _fill(folder: Path, files: dict[str, str]) -> None:
    assert WIKI.application
    (folder / "files").mkdir(parents=True, exist_ok=True)
    (folder / "release.json").write_text(release_of(WIKI.application, {"i": "i"}, {"i": ()}))
    record = records.Record(present=records.Version(file=WIKI, revision=1))
    (folder / "record.json").write_text(record.model_dump_json())
    for name, text in files.items():
        (file := folder / ENTRIES / name).parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
