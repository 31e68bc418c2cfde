"""Each of two machines dies in turn, and one command brings both applications back.

The tests are steps. They keep their state in the laboratory, so with `MUSTER_TEST_STAND=<home>`
one can be repeated on the `up --lab 2` that runs in that home.
"""

import os
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from fleet.backups.overview import cluster_backups
from fleet.backups.repository import is_configured, repository_of
from fleet.cluster import credentials, volumes
from fleet.cluster.servers import is_server
from fleet.home.pki.authority import Authority, authority_of, excluded_names
from lab import machine as laboratory
from tests.conftest import free_port
from tests.support.backups import keep_kit
from tests.support.compose_lab import SERVE_IMAGES, ComposeLab, docker_settings, push
from tests.support.household.client import APPLICATION
from tests.support.muster_up import Stand
from tests.support.page_stand import attached_stand
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

_RUNNING = os.environ.get("MUSTER_TEST_STAND")
NAMES = ("notes", "wiki")


@pytest.fixture(scope="module")
def stand(start_stand: Callable[..., Stand]) -> Iterator[Stand]:
    if _RUNNING:
        with attached_stand(Path(_RUNNING)) as stand:
            yield stand
        return
    # Nothing listens at the mirror, so the laboratory builds its own repository.
    stand = start_stand(2, local_expert=False, hashicorp_mirror=f"http://127.0.0.1:{free_port()}")
    stand.start()
    stand.wait_until_up()
    yield stand


@pytest.fixture(scope="module")
def lab(stand: Stand) -> ComposeLab:
    """`server` and `client` are the machines' first roles."""
    if not credentials.is_formed(stand.settings):
        stand.muster("cluster", "create", "--yes", seconds=1800)
    origins = [x.origin for x in volumes.read(stand.settings).volumes if x.name == "notes"]
    (server,) = origins or [each.name for each in stand.machines() if is_server(each)]
    (client,) = {*stand.names} - {server}
    return ComposeLab(stand, server, client)


def volume(lab: ComposeLab, name: str) -> volumes.Volume:
    return volumes.read(lab.stand.settings).choose(name)


def get(lab: ComposeLab, name: str, path: str) -> list[str]:
    """The words of a page at NAME.local, which only its volume's machine may claim."""
    address = lab.address(machine := volume(lab, name).machine)
    wait_for(f"{name}.local at {machine}", lambda: {address} == lab.resolve(name), 120)
    ca = authority_of(lab.stand.settings).browser_certificate.read_text()
    curl = "curl -fsS --retry 5 --retry-all-errors --noproxy '*' --cacert /run/ca"
    url = f"--resolve {name}.local:443:{address} 'https://{name}.local/{path}'"
    return lab.shell(f"echo '{ca}' >/run/ca; {curl} {url}", machine).split()


def add(lab: ComposeLab, record: str) -> None:
    for name in NAMES:
        assert "stored" in get(lab, name, f"cgi-bin/add?{record}")


def kill(lab: ComposeLab, machine: str) -> None:
    if laboratory.get_machine(lab.stand.settings, machine).leader_pid:
        laboratory.crash(lab.stand.settings, machine)
    laboratory.stop(lab.stand.settings, machine)  # otherwise the kernel answers at its address


def replace(lab: ComposeLab, dead: str, survivor: str, capsys: pytest.CaptureFixture[str]) -> None:
    began = time.monotonic()
    said = lab.stand.muster("machine", "replace", dead, "--yes", seconds=1800)
    with capsys.disabled():
        print(f"\n{said}\nReplacing {dead} took {time.monotonic() - began:.0f} s.")  # noqa: T201
    assert {survivor} == {volume(lab, name).machine for name in NAMES}
    assert [survivor] == [each.name for each in lab.stand.machines() if is_server(each)]


def test_backups_are_set_up(lab: ComposeLab) -> None:
    if not is_configured(lab.stand.settings):
        lab.muster("backup", "setup", "--yes")
        keep_kit(lab.muster)
    assert repository_of(lab.stand.settings).second


def test_each_machine_gets_an_application(lab: ComposeLab, tmp_path: Path) -> None:
    """Both have the same image, so no restore needs the registry."""
    lab.shell(SERVE_IMAGES, lab.server)
    push(lab.stand, lab.server, "busybox", "library/busybox:latest")
    (file := tmp_path / "compose.yaml").write_text(APPLICATION)
    for name, machine, port in ("notes", lab.server, 8081), ("wiki", lab.client, 8082):
        lab.shell(docker_settings(lab.address(lab.server)), machine)
        values = (f"--set=PORT={port}", "--set=EDITION=1", "--generate=PASSWORD", "--memory=128")
        lab.muster(
            "job", "deploy", str(file), f"--name={name}", f"--on={machine}", "--yes", *values
        )
        lab.publish(name)


def test_records_are_written_around_a_backup(lab: ComposeLab) -> None:
    add(lab, "first")
    lab.muster("backup", "create", "--yes")
    add(lab, "late")
    assert cluster_backups(lab.stand.settings)


def test_a_living_machine_is_refused(lab: ComposeLab) -> None:
    with pytest.raises(AssertionError, match="still answers"):
        lab.muster("machine", "replace", lab.server, "--plan")


def test_the_only_server_is_replaced(lab: ComposeLab, capsys: pytest.CaptureFixture[str]) -> None:
    kill(lab, lab.server)
    replace(lab, lab.server, lab.client, capsys)
    assert lab.server in excluded_names(Authority(credentials.folder_of(lab.stand.settings)))
    assert "first" in get(lab, "notes", "records")
    assert {"first", "late"} <= {*get(lab, "wiki", "records")}


def test_it_returns_and_stays_out(lab: ComposeLab) -> None:
    laboratory.boot(lab.stand.settings, lab.server)
    marker = "find /var/lib/consul -name 'replaced-*'"
    wait_for("it to learn of its replacement", lambda: lab.shell(marker, lab.server), 120)


def test_it_rejoins_and_its_newer_data_is_named(lab: ComposeLab) -> None:
    lab.muster("cluster", "repair", "--yes")
    assert f"1 server ({lab.client}), and 1 other machine" in lab.muster("cluster", "status")
    assert "active" == lab.shell("systemctl is-active nomad", lab.server)
    # Any start of the application since the boot would have left this file.
    lab.shell("test ! -e /run/muster-compose/notes.allocation", lab.server)
    assert [] == lab.containers("notes", lab.server)
    old = volume(lab, "notes").former[lab.server]
    assert old in lab.todo()
    lab.shell(f"grep -rx --include=records late {old}", lab.server)


def test_more_records_are_backed_up(lab: ComposeLab) -> None:
    add(lab, "second")
    lab.muster("backup", "create", "--yes")


def test_the_other_is_replaced(lab: ComposeLab, capsys: pytest.CaptureFixture[str]) -> None:
    kill(lab, lab.client)
    replace(lab, lab.client, lab.server, capsys)
    assert {"first", "second"} <= {*get(lab, "notes", "records")}
    assert {"first", "late", "second"} <= {*get(lab, "wiki", "records")}
    aside = f"{volume(lab, 'notes').path}.muster-restore"
    lab.shell(f"grep -rx --include=records late {aside}", lab.server)
