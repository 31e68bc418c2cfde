"""The disk space that the role reports to a real Nomad."""

import os
import subprocess
from contextlib import ExitStack

import pytest

from fleet.home.settings import load_settings
from runtime.lab_access import VERSIONS
from runtime.up.laboratory.cluster_programs import ensure_nomad
from standalone.base.product import PRODUCT
from tests.support.backups import small_disk
from tests.support.nomad import DevNomad
from tests.support.waiting import wait_for

pytestmark = pytest.mark.root


@pytest.mark.parametrize("version", ["1.9.7", VERSIONS["nomad"]])
def test_nomad_starts_although_space_was_freed_after_the_measurement(tmp_path, version):
    (tmp_path / "nomad").symlink_to(ensure_nomad(load_settings(), version))
    config = tmp_path / "disk.json"
    with small_disk(tmp_path / "data", "100m") as data, ExitStack() as running:
        (data / "old").write_bytes(bytes(10 << 20))
        subprocess.run(
            ["sh", PRODUCT / "roles/nomad/files/nomad-disk-settings", data, config],
            env={"PATH": f"{tmp_path}:{os.defpath}"},
            check=True,
        )
        (data / "old").unlink()
        nomad = DevNomad(tmp_path, "lab-1", version=version, config_files=[config])
        running.callback(nomad.stop)
        wait_for("Nomad's client to be ready", nomad.is_ready)
        [node] = nomad.api("GET", "nodes?resources=true")
        assert 90 == node["NodeResources"]["Disk"]["DiskMB"]
