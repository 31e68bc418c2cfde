"""What is not a cluster backup is refused before anything changes."""

import asyncio
import io
import tarfile
from datetime import UTC, datetime
from pathlib import Path

import pytest

from clients.cluster import backups
from fleet.cluster import credentials
from fleet.home.pki import encryption
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest


def packed(*names: str, content: bytes = b"") -> bytes:
    """A tar archive with these files."""
    memory = io.BytesIO()
    with tarfile.open(fileobj=memory, mode="w") as archive:
        for name in names:
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return memory.getvalue()


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (None, "No such file"),
        (b"", "cannot be read"),
        (b"jobs" * 300, "cannot be read"),
        (packed("notes.txt"), "is not a cluster backup"),
        (packed("nomad.snapshot", "nomad.keys"), "is not a cluster backup"),
        (packed("consul.snapshot", "nomad.snapshot"), "is not a cluster backup"),
    ],
)
def test_another_file_is_refused(tmp_path: Path, content: bytes | None, message: str) -> None:
    """Nobody is asked for anything; the error names the file."""
    file = tmp_path / "copy"
    if content is not None:
        file.write_bytes(content)
    with pytest.raises(InvalidRequest, match=message) as caught:
        asyncio.run(backups.restore(Settings(home=tmp_path), [], file))
    assert str(file) in str(caught.value)


def test_without_a_cluster_there_is_nothing_to_copy(tmp_path: Path) -> None:
    """The error says how to make one."""
    with pytest.raises(InvalidRequest, match="There is no cluster"):
        asyncio.run(backups.save(Settings(home=tmp_path), [], tmp_path / "copy"))
    assert not (tmp_path / "copy").exists()


def test_only_the_key_opens_a_copy(tmp_path: Path) -> None:
    """Another key is refused, and so is a file of which one bit was changed."""
    key = encryption.backup_key(Settings(home=tmp_path / "a"))
    copy = encryption.seal(b"jobs", key)
    assert b"jobs" == encryption.unseal(copy, key)
    assert 0o600 == key.stat().st_mode & 0o777
    other = encryption.backup_key(Settings(home=tmp_path / "b"))
    for content, tried in ((copy, other), (copy[:-1] + bytes([copy[-1] ^ 1]), key), (b"", key)):
        with pytest.raises(InvalidRequest, match="does not open this file"):
            encryption.unseal(content, tried)


def test_restore_without_members_keeps_existing_secrets(tmp_path: Path) -> None:
    """The registry may be lost while the cluster still runs with these tokens."""
    settings = Settings(home=tmp_path)
    credentials.prepare(settings, [], datetime.now(UTC))
    before = credentials.shared(settings)
    names = ("secrets/nomad.token", "secrets/ca.key", "secrets/other", "versions/nomad")
    (tmp_path / "backup").write_bytes(packed("consul.snapshot", *names, content=b"1.11.3"))
    with pytest.raises(InvalidRequest, match="there is no cluster yet"):
        asyncio.run(backups.restore(settings, [], tmp_path / "backup"))
    assert {**before, "ca.key": b"1.11.3"} == credentials.shared(settings)
    assert {"nomad": "1.11.3"} == credentials.versions(settings)


def test_how_many_servers_the_owner_wants_is_kept(tmp_path: Path) -> None:
    """Unless there are too few machines for it, or the choice is Muster's again."""
    settings = Settings(home=tmp_path)
    assert credentials.wanted_servers(settings, 9) is None
    credentials.want_servers(settings, 3)
    assert (3, None) == tuple(credentials.wanted_servers(settings, each) for each in (3, 2))
    credentials.want_servers(settings, None)
    assert credentials.wanted_servers(settings, 9) is None
