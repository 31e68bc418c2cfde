"""What the report of a restore says about the control node's own volumes."""

import json
import socket
from types import SimpleNamespace

import pytest

from cli.output.restore_report import report
from fleet.cluster import volumes
from tasks.backups.restore import Restored


@pytest.mark.parametrize("taken", [("wiki",), ()])
def test_a_volume_counts_as_restored_only_if_its_backup_was_taken(
    settings, tmp_path, monkeypatch, capsys, taken
):
    monkeypatch.setattr("fleet.home.control_node.addresses", lambda: {"127.0.0.1"})
    monkeypatch.setattr("cli.output.restore_report._to_do", lambda *_: ())
    volumes.folder_of(settings).mkdir(parents=True)
    volumes.set_given(settings, socket.gethostname(), {"wiki": volumes.Folder(path=str(tmp_path))})
    manifest = SimpleNamespace(databases=(), is_partial=False)
    plan = SimpleNamespace(backup=None, manifest=manifest, skipped={})
    done = Restored.model_construct(plan=plan, folder=tmp_path, is_new_disk=True, volumes=taken)

    report(settings, done, as_json=True)

    said = json.loads(capsys.readouterr().out)
    assert bool(taken) == (f"the volume wiki in {tmp_path}" in said["restored"])
    assert (not taken) == any("muster volume restore wiki" in line for line in said["to_do"])
