"""Two machines have one server, so the other one must take over before it leaves."""

from pathlib import Path

import pytest

from lab import machine as laboratory
from tests.support.cluster_up import muster_up, settings_of
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]


def test_the_only_server_is_retired(tmp_path: Path) -> None:
    """Its jobs and all that the cluster knows go on. Once the last server is lost, it can be
    retired too, and the next cluster begins anew.
    """
    with settings_of(tmp_path / "home") as settings, muster_up(settings, 2) as muster:
        # Of equal machines, the one that was ready first is the server.
        status = muster("cluster", "status").stdout
        first, second = ("lab-1", "lab-2") if "(lab-1)" in status else ("lab-2", "lab-1")
        assert f"1 server ({first}), and 1 other machine" in status
        assert 0 == muster("deploy", "web", "--yes", "--set", "count=1").returncode
        retired = muster("machine", "retire", first, "--force")
        assert 0 == retired.returncode, retired
        assert f"The cluster works: 1 server ({second})." in muster("cluster", "status").stdout
        wait_for("the job", lambda: "web runs." in muster("cluster", "jobs", "web").stdout)

        laboratory.destroy(settings, second)
        lost = muster("machine", "retire", second)
        assert 0 == lost.returncode, lost
        assert "There is no cluster yet." in muster("cluster", "status").stdout
