"""An application whose backups leave two mounts out is backed up, restored and moved.

The tests are steps. With `MUSTER_TEST_STAND=<home>`, they use the `up --lab 2` in that home.
"""

import os
import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from clients.cluster.nomad_jobs import Jobs
from clients.cluster.workload import on_jobs
from fleet.backups.repository import is_configured, repository_of
from fleet.cluster import credentials, volumes
from fleet.cluster.servers import is_server
from tests.conftest import free_port
from tests.support.backups import keep_kit
from tests.support.compose_lab import SERVE_IMAGES, ComposeLab, docker_settings, push
from tests.support.muster_up import Stand
from tests.support.page_stand import attached_stand
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

_RUNNING = os.environ.get("MUSTER_TEST_STAND")
CLIPS = "./Aufnähmen [1]"
BOTH = f"{CLIPS}, models of camera"
# It never stops recording, and cannot start unless the folder is its user's.
CAMERA = f"""\
services:
  web:
    image: busybox
    user: "1000:1000"
    init: true
    ports: ["8971:8971"]
    labels: {{muster.skip_backup: /www/models}}
    volumes: ["./config:/www/config", "{CLIPS}:/www/recordings", "models:/www/models"]
    command:
      - sh
      - -ec
      - |
        echo camera >/www/config/index.html
        date >>/www/recordings/live
        httpd -p 8971 -h /www/config
        while date >>/www/recordings/live; do sleep 1; done
volumes:
  models:
"""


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
def lab(stand: Stand, tmp_path_factory: pytest.TempPathFactory) -> ComposeLab:
    if not credentials.is_formed(stand.settings):
        stand.muster("cluster", "create", "--yes", seconds=1800)
    if not is_configured(stand.settings):
        stand.muster("backup", "setup", str(tmp_path_factory.mktemp("backups") / "repository"))
        keep_kit(stand.muster)
    client, server = sorted(stand.machines(), key=is_server)
    lab = ComposeLab(stand, server.name, client.name)
    lab.shell(SERVE_IMAGES, lab.server)
    push(stand, lab.server, "busybox", "library/busybox:latest")
    for name in stand.names:
        lab.shell(docker_settings(lab.address(lab.server)), name)
    return lab


@pytest.fixture
def say(lab: ComposeLab, capsys: pytest.CaptureFixture[str]) -> Callable[..., str]:
    """Run a command, and put what it prints into the entry's log."""

    def run(*arguments: str) -> str:
        said = lab.stand.muster(*arguments, seconds=1800)
        with capsys.disabled():
            print(f"\n$ muster {' '.join(arguments)}\n{said}")  # noqa: T201
        return " ".join(said.split())

    return run


def inside(lab: ComposeLab, script: str) -> list[str]:
    """Run a script as root in /www of the container, on the machine that has the volume."""
    machine = volumes.read(lab.stand.settings).choose("camera").machine
    web = "$(docker ps --quiet --filter name=muster-camera-web)"
    return lab.shell(f"docker exec -u 0 --workdir /www {web} sh -ec '{script}'", machine).split()


def seen(lab: ComposeLab) -> list[str]:
    """The setting, the clips' owner, and the files that are left out, each after its checksum."""
    files = "find recordings models -type f ! -name live | sort | xargs -r md5sum"
    return inside(lab, f"cat config/setting; stat -c %u:%g recordings models; {files}")


def test_the_plan_suggests_it_and_shows_the_machine(lab: ComposeLab, say, tmp_path: Path) -> None:
    (file := tmp_path / "compose.yaml").write_text(CAMERA)
    deploy = ("job", "deploy", str(file), "--name=camera", f"--on={lab.client}")
    said = say(*deploy, "--plan")
    assert f"--skip-backup '{CLIPS}'" in said
    assert "Not backed up: models. A move takes this folder along" in said
    offer = r"has an x86-64-v\d CPU, [\d.]+ [MGT]B free on its system disk, and [\d.]+ [MG]iB of"
    assert re.search(offer, said)
    assert f"Not backed up: {CLIPS}, models." in say(*deploy, "--yes", "--skip-backup", CLIPS)
    assert "camera" == lab.fetch("camera")


def test_a_backup_lacks_their_files_and_needs_no_pause(lab: ComposeLab, say) -> None:
    fill = "for x in recordings/clip models/weights; do head -c 20000000 /dev/urandom >$x; done"
    inside(lab, f"{fill}; echo saved >config/setting")
    say("volume", "backup", "camera")  # it may pause, since the setting has just changed
    said = say("volume", "backup", "camera")
    assert re.search(rf"is in backup \w+: [\d.]+ kB without {re.escape(CLIPS)}, models\.", said)
    assert f"all of {CLIPS} (used by camera), which is in no backup" in say("backup", "list")
    assert f"Not backed up: {CLIPS}, models." in say("job", "status", "camera")


def test_a_restore_in_place_leaves_them_as_they_are(lab: ComposeLab, say) -> None:
    inside(lab, "echo later >config/setting; echo later >recordings/second")
    _, *before = seen(lab)
    said = say("volume", "restore", "camera", "--plan")
    assert f"{BOTH} are not restored" in said
    say("volume", "restore", "camera", "--yes")
    assert ["saved", *before] == seen(lab)


def test_a_move_takes_them_along_past_the_repository(lab: ComposeLab, say) -> None:
    before, move = seen(lab), ("volume", "move", "camera", "--to", lab.server)
    assert {"models/weights", "recordings/clip", "recordings/second"} < {*before}
    assert f"{BOTH} are not backed up, but are copied to {lab.server}" in say(*move, "--plan")
    say(*move, "--yes")
    assert (before, "camera") == (seen(lab), lab.fetch("camera"))
    packs = Path(repository_of(lab.stand.settings).address).glob("**/data/*/*")
    assert 0 < sum(each.stat().st_size for each in packs) < 10_000_000


def test_it_does_not_start_on_its_old_machine(lab: ComposeLab, say) -> None:
    """Not even when that has restarted Docker and Nomad, and is the only one that takes jobs."""

    def is_stranded(jobs: Jobs) -> bool:
        able = [each.machine for each in jobs.capacity()]
        return able == [lab.client] and not jobs.find("camera").state().allocations

    settings, fleet = lab.stand.settings, lab.stand.machines()
    lab.shell("systemctl restart docker nomad")
    say("machine", "drain", lab.server, "--yes", "--force")
    wait_for("only the old machine", lambda: on_jobs(settings, fleet, is_stranded), 180)
    assert on_jobs(settings, fleet, lambda jobs: jobs.plan(jobs.unstopped("camera"))).obstacles
    assert [] == lab.containers("camera")
    say("machine", "drain", lab.server, "--back", "--yes")


def test_a_restore_on_another_machine_gives_empty_folders(lab: ComposeLab, say) -> None:
    restore = ("volume", "restore", "camera", "--to", lab.client)
    said = say(*restore, "--plan")
    assert f"{BOTH} are not in the backup, and start EMPTY on {lab.client}" in said
    assert f"The data in {CLIPS} (camera) stays behind on {lab.server}" in said
    say(*restore, "--yes", "--force")
    assert (["saved", "1000:1000", "0:0"], "camera") == (seen(lab), lab.fetch("camera"))
    assert [] == lab.containers("camera", lab.server)
