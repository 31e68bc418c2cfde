"""The check before Nomad starts fails closed. tests/e2e/backups/test_volumes.py runs it against
Consul.
"""

import runpy

import pytest

from fleet.cluster.volumes import MOVED_KEY
from standalone.base.product import PRODUCT
from tests.conftest import free_port

SCRIPT = PRODUCT / "roles" / "nomad" / "files" / "check_volumes.py"


def test_nomad_does_not_start_without_consuls_answer(monkeypatch):
    monkeypatch.setenv("CONSUL_HTTP_TOKEN", "made-up")
    with pytest.raises(SystemExit, match="cannot ask Consul"):
        runpy.run_path(str(SCRIPT))["moved"](free_port(), 0)


def test_it_reads_the_key_that_muster_writes():
    assert f"/v1/kv/{MOVED_KEY}?raw" == runpy.run_path(str(SCRIPT))["_KEY"]
