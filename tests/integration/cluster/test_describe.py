"""The runner's `describe`, through a real sshd, on a machine that has no runner installed."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications.description import Description
from fleet.applications.records import Version
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from tests.support.loopback_member import WIKI, Member, loopback_member
from tests.support.sample_fleet import add_machine


@pytest.fixture
def member(tmp_path: Path) -> Iterator[Member]:
    settings = Settings(home=tmp_path / "home")
    with closing(open_registry(settings.registry_url)) as registry:
        with registry.write() as session:
            add_machine(session, settings, "attic-3", hours=None)
        with loopback_member(settings, registry, tmp_path) as made:
            yield made


def describe(member: Member, folder: Path) -> Description:
    with member.registry.read() as session:
        machine = machines.get(session, "attic-3")
    return Runner(Shell(member.settings, machine)).describe(str(folder))


def test_the_machine_says_what_it_has(member: Member, tmp_path: Path) -> None:
    assert Description(exists=False, has_started=False) == describe(member, tmp_path / "none")
    films = member.deploy_wiki()
    found = describe(member, member.folder)
    assert (True, False, "") == (found.exists, found.has_started, found.set_aside)
    assert None is found.other_than(Version(file=WIKI))
    mounts = {(x.service, x.target): (x.path, x.is_writable) for x in found.mounts}
    assert (str(films), False) == mounts["web", "/media"]
    assert (f"{member.folder}/volumes/db", True) == mounts["db", "/data"]
    (member.folder / "written.json").touch()
    (aside := Path(f"{member.folder}.muster-restore/before-1")).mkdir(parents=True)
    found = describe(member, member.folder)
    assert (True, str(aside.parent)) == (found.has_started, found.set_aside)
