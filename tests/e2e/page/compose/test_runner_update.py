"""Applications that release 0.5.0 deployed get the new runner with `muster self update`.

That release's runner writes a deployed `-wal` file back at each start, which ruins the database.
Each machine has one application, named after it. The tests run in order.
"""

import shutil
import sqlite3
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from fleet.applications import bundle
from fleet.applications.job import RUNNER
from fleet.home.settings import Settings
from lab import machine as laboratory
from lab.proxy_process import ensure_proxy
from tests.conftest import forget_settings, free_port
from tests.support.cluster import make_site
from tests.support.compose_lab import ComposeLab, compose_lab, push
from tests.support.kernel_machine import INSTALL
from tests.support.laboratory import require_laboratory
from tests.support.muster_up import Stand
from tests.support.updates import git, publish_checkout, publish_release
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

SECONDS = 900.0
LEDGER = "services: {db: {image: sqlite, command: sleep 1d, volumes: ['./data:/data']}}"
ADD = "insert into item select zeroblob(200) from generate_series(1, 1000)"
CHECK, WHOLE = "select count(*) from item; pragma integrity_check", "1003\nok"
FAILING = "[{hosts: machines, gather_facts: false, tasks: [fail: {msg: broken-playbook}]}]"


class ReleasedStand(Stand):
    """Runs a clone of the release. The test must not open its registry, which would migrate it."""

    def __init__(self, folder: Path) -> None:
        publish_release(folder / "source", "cce39396")
        git(folder, "clone", "--quiet", "source", "clone")
        # The release runs only on Debian's Python, and its launcher keeps a .venv that it finds.
        subprocess.run(["/usr/bin/python3", "-m", "venv", folder / "clone/.venv"], check=True)
        make_site(folder / "site", {})
        chosen: dict[str, Any] = {"home": folder / "home", "site": folder / "site", "agent": False}
        chosen |= {"api_port": free_port(), "prefect_port": free_port(), "local_expert": False}
        chosen |= {"embedder": "off", "hashicorp_mirror": f"http://127.0.0.1:{free_port()}"}
        super().__init__(Settings(**chosen, database_url=f"sqlite:///{folder}/x.db"), 2, chosen)
        self.launcher = folder / "clone/muster"
        self._environment = {k: v for k, v in self._environment.items() if "PYTHON" not in k}

    def machines(self) -> list[Any]:
        return [SimpleNamespace(**each) for each in self.muster_json("machine", "list")]

    def detach_machines(self) -> None:
        """Real machines keep running while `up` is stopped, but those of `up --lab` do not."""
        self.stop()
        names, self.names = self.names, ()
        proxies = "MUSTER_SSH_PROXIES"
        self._environment[proxies] = self.settings.to_environment()[proxies]
        self.start()
        ensure_proxy(self.settings)
        for name in names:
            laboratory.boot(self.settings, name)
        self.wait_until_up()


def deploy_with_wal_file(lab: ComposeLab, machine: str, folder: Path) -> None:
    (folder / "live").mkdir(parents=True)
    with closing(sqlite3.connect(folder / "live/db", isolation_level=None)) as database:
        database.executescript("""pragma journal_mode=wal; create table item(x);
            pragma wal_checkpoint(truncate); insert into item values (1), (2), (3)""")
        shutil.copytree(folder / "live", folder / "data")
        shutil.copytree(folder / "live", folder / "data/control")
    (file := folder / "compose.yaml").write_text(LEDGER)
    lab.muster("job", "deploy", str(file), "--yes", f"--name=on-{machine}", f"--on={machine}")
    assert "data/db-wal" in lab.shell(f"cat /srv/on-{machine}/written.json", machine)


def sql(lab: ComposeLab, machine: str, statements: str, origin: str = "", file: str = "db") -> str:
    name = f"on-{origin or machine}"
    wait_for(f"{name} to run", lambda: lab.containers(name, machine), SECONDS)
    return lab.shell(f"docker exec muster-{name}-db-1 sqlite3 /data/{file} '{statements}'", machine)


def started_at(lab: ComposeLab) -> str:
    container = f"muster-on-{lab.server}-db-1"
    return lab.shell(f"docker inspect -f '{{{{.State.StartedAt}}}}' {container}", lab.server)


def has_new_runner(lab: ComposeLab, machine: str) -> bool:
    found = lab.shell(f"cd {RUNNER[-1]}; sha256sum *", machine)
    return [bundle.digest(), "__main__.py"] == found.split()


def put_old_runner_back(lab: ComposeLab) -> None:
    lab.shell(f"cp /root/old-runner/* {RUNNER[-1]}", lab.server)


@pytest.fixture(scope="module")
def lab() -> Iterator[ComposeLab]:
    require_laboratory()
    with pytest.MonkeyPatch.context() as patch, tempfile.TemporaryDirectory() as folder:
        forget_settings(patch)
        with closing(ReleasedStand(Path(folder))) as stand:
            stand.start()
            stand.wait_until_up()
            lab, machines = compose_lab(stand), stand.names
            lab.shell(f"{INSTALL} sqlite3", lab.server)
            push(stand, lab.server, "sqlite", "library/sqlite:latest")
            for machine in machines:
                deploy_with_wal_file(lab, machine, Path(folder, machine))
            lab.shell(f"cp -r {RUNNER[-1]} /root/old-runner", lab.server)
            assert WHOLE == sql(lab, lab.server, f"{ADD}; {CHECK}", file="control/db")
            stand.detach_machines()  # a restart with the old runner
            with pytest.raises(AssertionError, match="malformed"):
                sql(lab, lab.server, CHECK, file="control/db")
            for machine in machines:
                assert WHOLE == sql(lab, machine, f"{ADD}; {CHECK}")
            yield lab


def test_the_update_restarts_nothing_and_needs_no_playbook(lab: ComposeLab) -> None:
    settings, before = lab.stand.settings, started_at(lab)
    laboratory.stop(settings, lab.client)
    (settings.site / "playbook.yaml").write_text(FAILING)
    publish_checkout(settings.home.parent / "source")
    lab.stand.boots += 1
    with pytest.raises(AssertionError, match=r"(?s)Muster is updated.*Not all machines"):
        lab.muster("self", "update", "--yes")
    lab.stand.wait_until_up()
    wait_for("the playbook's failure", lambda: "broken-playbook" in lab.todo())
    assert has_new_runner(lab, lab.server)
    assert before == started_at(lab)


def test_the_rows_survive_a_restart(lab: ComposeLab) -> None:
    before = started_at(lab)
    lab.muster("job", "restart", f"on-{lab.server}", "--yes")
    assert WHOLE == sql(lab, lab.server, CHECK)
    assert before != started_at(lab)


def test_a_member_that_was_off_waits_for_the_runner_which_up_brings(lab: ComposeLab) -> None:
    def is_held() -> bool:
        return f"Error: on-{lab.client} " in lab.shell("journalctl --boot --unit nomad")

    lab.stand.stop()
    laboratory.boot(lab.stand.settings, lab.client)
    wait_for("Nomad's refusal to start", is_held, SECONDS)
    assert not has_new_runner(lab, lab.client)
    lab.stand.start()
    lab.stand.wait_until_up()
    assert WHOLE == sql(lab, lab.client, CHECK)


def test_a_start_fails_rather_than_use_an_old_runner(lab: ComposeLab) -> None:
    job, folder = f"on-{lab.server}", RUNNER[-1]
    lab.muster("job", "stop", job, "--yes")
    put_old_runner_back(lab)
    lab.shell(f"mount --bind -o ro {folder} {folder}", lab.server)
    with pytest.raises(AssertionError, match=r"(?s)cannot\s+be\s+updated.*Read-only"):
        lab.muster("job", "start", job, "--yes")
    lab.shell(f"umount {folder}", lab.server)
    lab.muster("job", "start", job, "--yes")
    assert WHOLE == sql(lab, lab.server, CHECK)


def test_the_hourly_check_replaces_an_old_runner(lab: ComposeLab) -> None:
    put_old_runner_back(lab)
    lab.muster("cluster", "repair")
    assert has_new_runner(lab, lab.server)


def test_a_volume_moves_to_a_member_with_an_old_runner(lab: ComposeLab) -> None:
    put_old_runner_back(lab)
    lab.muster("volume", "move", f"on-{lab.client}", "--to", lab.server, "--yes")
    assert has_new_runner(lab, lab.server)
    assert WHOLE == sql(lab, lab.server, CHECK, lab.client)
