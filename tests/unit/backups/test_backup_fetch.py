"""Which repository a restore opens when the first is gone. restic is a fake."""

from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

import pytest

from clients.restic import Snapshot
from fleet.backups.repository import Repository, SftpLogin, write_kit
from standalone.base.errors import BackupFailed
from tasks.backups import fetch


def test_an_old_copy_is_taken_unasked_only_if_the_first_died_with_the_control_node(
    settings, tmp_path, monkeypatch
):
    copy = Repository(address="sftp:cellar:/r", password="made-up")
    login = SftpLogin(host="192.0.2.1", user="backup", host_keys=(), private_key="")
    time = datetime.now(UTC) - timedelta(days=3)
    backup = Snapshot(id="0a1b2c3d", time=time, host="Control.lan", home_id="1")

    def locate(_, repository, *__):
        if repository.address != copy.address:
            raise BackupFailed("It does not answer.")
        return Mock(repository=repository, snapshots=lambda: [backup])

    def opened(keeper):
        first = {"address": f"sftp:{keeper}:/r", "sftp": login, "second": copy}
        write_kit(kit := tmp_path / "kit.json", copy.model_copy(update=first))
        return fetch.opened(settings, kit, second=False).repository.address

    monkeypatch.setattr(fetch, "locate", locate)
    assert copy.address == opened("control")
    with pytest.raises(BackupFailed, match="add --second"):
        opened("loft")
