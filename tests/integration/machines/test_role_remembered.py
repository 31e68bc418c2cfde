"""The role `common` with what an owner or an operation has set, on a laboratory machine."""

from collections.abc import Iterator

import pytest

from lab.proxy_process import ensure_proxy
from tests.integration.machines.test_role_common import Run, Site, boot, close_connections
from tests.support.laboratory import laboratory

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(900)]

FAKE_TIME_DAEMON = r"""
mkdir -p /tmp/fake/DEBIAN
printf '%s\n' 'Package: fake-ntp' 'Provides: time-daemon' 'Conflicts: time-daemon' 'Version: 1' \
    'Architecture: all' 'Maintainer: a test <root@localhost>' 'Description: fake' \
    > /tmp/fake/DEBIAN/control
dpkg-deb --build /tmp/fake /tmp/fake.deb && apt-get install --yes /tmp/fake.deb
"""


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("remembered")
    with laboratory(folder / "home") as settings:
        ensure_proxy(settings)
        yield boot(settings, folder)
        close_connections(folder)


def play(site: Site, tags: str, *arguments: str, **variables: object) -> Run:
    run = site.play("--tags", tags, *arguments, variables=variables)
    assert 0 == run.code, run.output
    return run


def test_another_time_daemon_stays(site: Site) -> None:
    play(site, "packages,time")
    assert "enabled" == site.inside("systemctl", "is-enabled", "systemd-timesyncd").strip()
    site.inside("sh", "-c", FAKE_TIME_DAEMON)
    assert 0 == play(site, "packages,time", common_time_servers=["ntp.example.org"]).changed
    assert "ok installed" in site.inside("dpkg", "--status", "fake-ntp")


def test_the_inventory_is_merged_with_what_operations_have_set(site: Site) -> None:
    variables = {
        "common_timezone": "Asia/Tokyo",
        "common_users": {"anna": {"ssh_keys": [site.public_key]}, "bob": None, "eve": {}},
        "common_services": {"fstrim.timer": {"enabled": False}, "missing": {"running": True}},
        "muster_remembered": {
            "common_timezone": "Europe/Berlin",
            "common_users": {"anna": {"sudo": True}, "eve": False},
            "common_services": {"apt-daily.timer": {"running": False}},
        },
    }
    tags = "timezone,users,services"
    assert play(site, tags, "--check", **variables).changed
    assert "Could not set missing" in play(site, tags, **variables).output
    assert 0 == play(site, tags, **variables).changed
    assert "root\n" == site.ssh("sudo", "whoami", user="anna")
    assert ["anna", "bob", "muster"] == site.inside("ls", "/home").split()
    assert site.inside("readlink", "/etc/localtime").endswith("/Europe/Berlin\n")
    show = ("systemctl", "show", "--value", "--property")
    assert "disabled\n" == site.inside(*show, "UnitFileState", "fstrim.timer")
    assert "inactive\n" == site.inside(*show, "ActiveState", "apt-daily.timer")
