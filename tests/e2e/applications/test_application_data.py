"""What an application writes outside of its own folder reaches the backup, with the real Docker.

The tests are steps. BusyBox has no SQLite, so the reader's database is a file with its first bytes.
The shop's is a real PostgreSQL.
"""

import shlex
from collections.abc import Callable

import pytest

from lab import machine as laboratory
from tests.conftest import free_port
from tests.support.compose_lab import ComposeLab, compose_lab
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
SHOP = """\
services:
  db:
    image: postgres
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: swordfish, EDITION: "${EDITION:-1}"}
    healthcheck: {test: pg_isready --host 127.0.0.1, interval: 3s, start_period: 2m}
    volumes:
      - /opt/shop/db:/var/lib/postgresql
      - /home/anna/shop.ini:/shop.ini
      - /var/uploads:/uploads
      - /etc/localtime:/etc/localtime
      - /var/run/docker.sock:/docker.sock
"""
SHOPS_PATHS = """mkdir -p /home/anna /mnt/uploads; echo one >/home/anna/shop.ini
echo logo >/mnt/uploads/logo; ln -s /mnt/uploads /var/uploads"""
WRITE = """mkdir -p /data/db; cd /data/db; printf "SQLite format 3\\0" >articles
truncate -s 4096 articles; chown -R 1000:1000 /data; echo cat >/pictures/cat"""
CONDITION = "keeps a database inside its container"


@pytest.fixture(scope="module")
def lab(start_stand: Callable[..., Stand], tmp_path_factory: pytest.TempPathFactory) -> ComposeLab:
    # Nothing listens at the mirror, so the laboratory builds its own repository.
    stand = start_stand(2, local_expert=False, hashicorp_mirror=f"http://127.0.0.1:{free_port()}")
    stand.start()
    stand.wait_until_up()
    stand.muster("cluster", "create", "--yes", seconds=1800)
    stand.muster("backup", "setup", str(tmp_path_factory.mktemp("backups") / "repository"))
    return compose_lab(stand)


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


def test_a_restore_brings_the_folder_back_and_sets_its_files_aside(lab: ComposeLab) -> None:
    lab.muster("volume", "backup", "reader")
    inside(lab, "echo dog >/pictures/dog")
    assert "/mnt/pictures goes back too" in lab.muster("volume", "restore", "reader", "--plan")
    lab.muster("volume", "restore", "reader", "--yes")
    assert ["cat"] == inside(lab, "ls /pictures") == lab.shell("ls /mnt/pictures").split()
    assert "dog" == lab.shell("cat /mnt/pictures.muster-restore/before-*/dog")
    assert "is in backup" in lab.muster("volume", "backup", "reader")
    lab.muster("job", "remove", "reader", "--yes")


def in_shop(lab: ComposeLab, script: str, machine: str = "") -> list[str]:
    command = ["docker", "exec", "--user=0", "muster-shop-db-1", "sh", "-ec", script]
    return lab.shell(shlex.join(command), machine).split()


def sql(statement: str) -> str:
    return shlex.join(["psql", "--username=shop", "-qAtc", statement])


def shop(lab: ComposeLab, machine: str = "") -> list[str]:
    """Its rows, its single file and the names in its linked folder."""
    return in_shop(lab, f"{sql('table orders')}; cat /shop.ini; ls /uploads", machine)


def test_a_database_in_opt_goes_back_with_a_rollback(lab: ComposeLab) -> None:
    lab.shell(SHOPS_PATHS)
    lab.deploy("shop", SHOP, "--force")
    in_shop(lab, sql("create table orders as select 'tea' as item"))
    lab.deploy("shop", SHOP, "--force", "--set=EDITION=2")
    in_shop(lab, sql("alter table orders add price int default 5") + "; echo two >/shop.ini")
    assert ["tea|5", "two", "logo"] == shop(lab)
    assert "/opt/shop/db goes back too" in lab.muster("job", "rollback", "shop", "--yes")
    assert ["tea", "one", "logo"] == shop(lab)
    assert "two" == lab.shell("test -f /opt/shop/db/17/PG_VERSION; cat /home/anna/shop.ini")
    lab.shell("echo new >/mnt/uploads/new")
    assert ["logo", "new"] == in_shop(lab, "ls /uploads"), "an unchanged folder stays in use"


def test_a_database_in_opt_outlives_its_machine(lab: ComposeLab) -> None:
    """The second shop has never gone back, so all its data is at the machine's own paths."""
    lab.muster("job", "remove", "shop", "--delete-data", "--yes", "--force")
    lab.shell("rm -r /opt/shop")
    lab.deploy("shop", SHOP, "--force")
    in_shop(lab, sql("create table orders as select 'milk' as item"))
    assert "is in backup" in lab.muster("volume", "backup", "shop")
    assert "no backup has" not in status(lab)
    laboratory.crash(lab.stand.settings, lab.client)
    laboratory.stop(lab.stand.settings, lab.client)
    lab.muster("volume", "restore", "shop", "--to", lab.server, "--yes")
    assert ["milk", "two", "logo", "new"] == shop(lab, lab.server)
    assert "is in backup" in lab.muster("volume", "backup", "shop")
