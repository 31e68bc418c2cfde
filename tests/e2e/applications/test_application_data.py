"""What an application writes outside of its own folder reaches the backup, with the real Docker.

The tests are steps. The database is a file with SQLite's first bytes, since BusyBox has no SQLite.
"""

from collections.abc import Callable

import pytest

from tests.conftest import free_port
from tests.support.compose_lab import SERVE_IMAGES, ComposeLab, docker_settings, push
from tests.support.muster_up import Stand
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

READER = """\
services:
  web:
    image: busybox
    init: true
    ports: ["8090:8090"]
    volumes: [/mnt/pictures:/pictures]
    environment: {EDITION: "${EDITION:-1}"}
    command: httpd -f -p 8090 -h /pictures
"""
WRITE = """mkdir -p /data/db; cd /data/db; printf "SQLite format 3\\0" >articles
truncate -s 4096 articles; chown -R 1000:1000 /data; echo cat >/pictures/cat"""
CONDITION = "keeps a database inside its container"


@pytest.fixture(scope="module")
def lab(start_stand: Callable[..., Stand], tmp_path_factory: pytest.TempPathFactory) -> ComposeLab:
    # Nothing listens at the mirror, so the laboratory builds its own repository.
    stand = start_stand(1, local_expert=False, hashicorp_mirror=f"http://127.0.0.1:{free_port()}")
    stand.start()
    stand.wait_until_up()
    stand.muster("cluster", "create", "--yes", seconds=1800)
    stand.muster("backup", "setup", str(tmp_path_factory.mktemp("backups") / "repository"))
    (name,) = stand.names
    lab = ComposeLab(stand, name, name)
    lab.shell(SERVE_IMAGES)
    push(stand, name, "busybox", "library/busybox:latest")
    lab.shell(docker_settings(lab.address(name)))
    return lab


def inside(lab: ComposeLab, script: str) -> list[str]:
    return lab.shell(f"docker exec -u 0 muster-reader-web-1 sh -ec '{script}'").split()


def status(lab: ComposeLab) -> str:
    """The output of `muster status`, whose exit code is not 0 while anything needs the owner."""
    with lab.stand.running("status") as output:
        return " ".join(output.read().split())


def test_a_mounted_folder_is_backed_up_without_an_option(lab: ComposeLab) -> None:
    assert "In the backup: /mnt/pictures" in lab.deploy("reader", READER)
    inside(lab, WRITE)
    lab.muster("volume", "backup", "reader")
    lab.shell("rm /mnt/pictures/cat")
    lab.muster("volume", "restore", "reader", "--only", "/pictures/cat", "--yes")
    assert ["cat"] == inside(lab, "cat /pictures/cat")


def test_a_database_in_the_layer_is_a_condition_and_stops_a_change(lab: ComposeLab) -> None:
    wait_for("the condition", lambda: CONDITION in status(lab), 300)
    with pytest.raises(AssertionError, match=r"web:/data/db/articles\s+is\s+DELETED"):
        lab.deploy("reader", READER, "--set=EDITION=2")


def test_a_new_mount_gets_the_database_and_ends_the_condition(lab: ComposeLab) -> None:
    before = inside(lab, look := "md5sum /data/db/articles; stat -c %u:%g /data /data/db/articles")
    lab.deploy("reader", READER.replace("volumes: [", "volumes: [/data, "), "--set=EDITION=2")
    assert [*before, "2"] == inside(lab, f"{look}; echo $EDITION")
    assert lab.shell("ls /srv/reader/volumes/*/db/articles")
    wait_for("the condition to end", lambda: CONDITION not in status(lab), 300)


def test_a_restore_leaves_the_folder_as_it_is(lab: ComposeLab) -> None:
    lab.muster("volume", "backup", "reader")
    inside(lab, "echo dog >/pictures/dog")
    assert "keeps its present files" in lab.muster("volume", "restore", "reader", "--plan")
    lab.muster("volume", "restore", "reader", "--yes")
    assert ["cat", "dog"] == lab.shell("ls /mnt/pictures").split()
    assert "is in backup" in lab.muster("volume", "backup", "reader")
