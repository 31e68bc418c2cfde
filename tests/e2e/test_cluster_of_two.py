"""Two machines have one server, so the other one must take over before it leaves."""

from pathlib import Path

import pytest

from lab import machine as laboratory
from tests.support.cluster_up import muster_up, settings_of
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]


def test_the_only_server_is_retired(tmp_path: Path) -> None:
    """Its jobs and all that the cluster knows go on. Once the last server is lost, it can be
    retired too, and the next cluster begins anew.
    """
    with settings_of(tmp_path / "home") as settings, muster_up(settings, 2) as muster:
        assert "1 server (lab-1), and 1 other machine" in muster("cluster", "status").stdout
        assert 0 == muster("deploy", "web", "--yes", "--set", "count=1").returncode
        retired = muster("machine", "retire", "lab-1")
        assert 0 == retired.returncode, retired
        assert "The cluster works: 1 server (lab-2)." in muster("cluster", "status").stdout
        wait_for("the job", lambda: "web runs." in muster("cluster", "jobs", "web").stdout)

        laboratory.destroy(settings, "lab-2")
        lost = muster("machine", "retire", "lab-2")
        assert 0 == lost.returncode, lost
        assert "There is no cluster yet." in muster("cluster", "status").stdout
