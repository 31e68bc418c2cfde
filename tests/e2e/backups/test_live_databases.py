"""Databases that are written to throughout a backup come back whole on another machine.

The member `a` runs them with Nomad's three drivers, and one in a plain container, as Compose would.
Its network is throttled. The machine `b` keeps the repository, and gets the restores.
"""

import os
import random
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from itertools import product

import pytest
import yaml

from fleet.cluster import volumes
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from lab.machine import console_command
from lab.proxy_process import ensure_proxy
from tasks.backups import setup
from tasks.backups.save_volumes import save_volumes
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.cluster import cluster_of
from tests.support.volume_machines import register
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

SQLITE = ("wal", "journal", "container")
VARIABLES = {
    **dict.fromkeys(("nomad_raw_exec", "cluster_docker", "nomad_docker_volumes"), True),
    "nomad_host_volumes": {"data": "/srv/data"},
}
THROTTLE = "tc qdisc replace dev eth0 root tbf rate 40mbit burst 256kb latency 100ms"
FROZEN = "grep -rqsx -e FROZEN -e 'frozen 1' --include=freezer.state --include=cgroup.events $CG"
PRELUDE = """cd /; PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
export PGHOST=/tmp PGUSER=nobody PGDATABASE=postgres
nobody="setpriv --reuid=nobody --regid=nogroup --clear-groups"
CG=/sys/fs/cgroup/freezer; [ -d $CG ] || CG=/sys/fs/cgroup
"""
# Unpacked without the compiler that the package depends on.
INSTALL = """cd /tmp; apt-get -qq update
apt-get -qqy --no-install-recommends install libpq5 libxml2 libicu76 >/dev/null
apt-get -qq download postgresql-17 postgresql-client-17
for package in *.deb; do dpkg --extract $package /; done"""
LEDGER = """import os, random, sqlite3, sys, time
name = f"/data/{sys.argv[1]}"
db = sqlite3.connect(f"{name}.db")
db.execute(f"pragma journal_mode={sys.argv[2]}")
db.execute("pragma wal_autocheckpoint=100")
db.execute("create table if not exists t(id integer primary key, k blob unique, v blob)")
add = "insert into t(k, v) values (randomblob(16), randomblob(1000))"
db.executemany(add, [()] * 5000)
while True:
    with db:
        last = db.execute(add).lastrowid
        for _ in range(5):
            db.execute("update t set k = randomblob(16) where id = ?", [random.randint(1, last)])
    os.symlink(str(last), f"{name}.new")
    os.rename(f"{name}.new", f"{name}.committed")
    time.sleep(0.1)
"""
PREPARE = """printf %s "$1" >/srv/data/ledger.py
tar --create bin lib lib64 | docker import - localhost/links:1
docker run --detach --network none -v /usr:/usr:ro -v /srv/data:/data localhost/links:1 \
    python3 /data/ledger.py container wal
$nobody initdb --data-checksums --wal-segsize=1 --no-locale --no-sync /srv/data/pg
printf 'max_wal_size=4MB\\nmin_wal_size=2MB\\njit=off\\n' >>/srv/data/pg/postgresql.conf"""
WRITE = """until pg_isready; do sleep 1; done; pgbench --initialize --quiet
echo checkpoint >/run/checkpoint.sql
systemd-run -E PGHOST -E PGUSER -E PGDATABASE $(command -v pgbench) --rate=10 --time=7200 \
    --builtin=tpcb-like@20 --file=/run/checkpoint.sql@1"""
COUNT = "psql -Atc 'select count(*) from pgbench_history'"
# Each prints "ok" and its number of commits, or what is wrong.
CHECK_SQLITE = """import sqlite3, sys
db = sqlite3.connect(sys.argv[1])
for query in "pragma integrity_check(1)", "select count(*) from t":
    print(db.execute(query).fetchone()[0])"""
CHECK_POSTGRESQL = f"""rm /srv/data/pg/postmaster.pid
trap '$nobody pg_ctl -s -D /srv/data/pg -m immediate stop' EXIT
$nobody pg_ctl -s -t 300 -D /srv/data/pg -o '-k /tmp -F' -l /tmp/log start || tail -4 /tmp/log
pg_amcheck --install-missing --heapallindexed --schema=public
psql -Atc "select case (select sum(delta) from pgbench_history) when sum(abalance) then 'ok'
    else 'the balances do not match their history' end from pgbench_accounts"
{COUNT}"""


@dataclass(frozen=True)
class Lab:
    settings: Settings
    other: Machine

    def shell(self, name: str, script: str, *arguments: str, check: bool = True) -> str:
        words = ["sh", "-ec", PRELUDE + script, "sh", *arguments]
        command = console_command(self.settings, name, words)
        done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=900)
        assert not (check and done.returncode), done.stdout + done.stderr
        return (done.stdout + done.stderr).strip()

    def commits(self) -> dict[str, int]:
        links = "".join(f"readlink /srv/data/{name}.committed; " for name in SQLITE)
        counts = self.shell("a", links + COUNT).split()
        return dict(zip((*SQLITE, "postgresql"), map(int, counts), strict=True))

    def await_commits(self) -> None:
        wait_for("the pause to end", lambda: self.shell("a", f"{FROZEN} || echo no"), 120)
        before = self.commits()
        wait_for(
            "commits", lambda: all(n > before[name] for name, n in self.commits().items()), 120
        )

    def faults_of_a_round(self) -> dict[str, str]:
        """Back up, restore on the other machine, and return what is wrong with each database."""
        self.await_commits()
        before, (outcome,) = self.commits(), save_volumes(self.settings)
        assert outcome.backup, outcome.failure
        assert "changed meanwhile" not in outcome.sentence()
        repository = VolumeRepository(self.settings)
        backup = repository.choose(volumes.read(self.settings).choose("data"))
        self.shell("b", "rm -rf /srv/data")
        repository.restore(backup, RemoteFolder(self.settings, self.other, "/srv/data"))
        found = {
            name: self.shell("b", f'python3 -c "$1" /srv/data/{name}.db', CHECK_SQLITE, check=False)
            for name in SQLITE
        } | {"postgresql": self.shell("b", CHECK_POSTGRESQL, check=False)}
        print(outcome.sentence(), before, found)  # noqa: T201 - for pytest
        return {
            name: text
            for name, text in found.items()
            if not (text.startswith("ok\n") and int(text[3:]) >= before[name])
        }


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with cluster_of(tmp_path_factory.mktemp("databases") / "home") as cluster:
        settings = cluster.settings
        (settings.site / "inventory" / "host_vars").mkdir(exist_ok=True)
        (settings.site / "inventory/host_vars/a.yaml").write_text(yaml.safe_dump(VARIABLES))
        cluster.boot("a")
        cluster.choose()
        cluster.boot("b")
        register(cluster)
        ensure_proxy(settings)
        repository = setup.on_machine(settings, cluster.machines["b"])
        cluster.play(setup.PLAYBOOK, only=["b"])
        setup.adopt(settings, repository)
        made = Lab(settings, cluster.machines.pop("b"))
        for name in "ab":
            made.shell(name, INSTALL)
        cluster.join("a")
        made.shell("a", PREPARE, LEDGER)
        cluster.deploy("databases")
        made.shell("a", f"{WRITE}\n{THROTTLE}")
        yield made


def test_ten_backups_of_live_databases_are_whole_and_have_every_commit(lab: Lab) -> None:
    for _ in range(10):
        assert {} == lab.faults_of_a_round()


def test_the_jobs_go_on_when_their_backup_is_killed(lab: Lab) -> None:
    """Muster dies alone, or with its victim: once in the pause, and once at a random moment."""
    program = "/var/cache/muster-backup/*/pid"
    faults = {
        "process": "true",
        "member": f"flock --nonblock {program} true || kill -KILL $(cat {program}) || true",
        "network": "tc qdisc replace dev eth0 root pfifo limit 0",
    }
    command = [sys.executable, "-P", "-m", "cli", "volume", "backup", "data"]
    environment = os.environ | lab.settings.to_environment()
    began = time.monotonic()
    assert save_volumes(lab.settings)[0].backup
    seconds = time.monotonic() - began
    for (victim, fault), is_in_pause in product(faults.items(), (True, False)):
        delay = None if is_in_pause else random.uniform(0, seconds / 2)
        print(f"killing the {victim} after {delay} s")  # noqa: T201 - for pytest
        old = lab.shell("a", f"cat {program}")
        moment = f'[ "$(cat {program})" != {old} ]' if delay else FROZEN
        with subprocess.Popen(command, env=environment, start_new_session=True) as backup:
            try:
                lab.shell("a", f"until {moment}; do sleep 0.05; done; sleep {delay or 0}; {fault}")
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(backup.pid, signal.SIGKILL)
        lab.await_commits()
        lab.shell("a", THROTTLE)
    assert {} == lab.faults_of_a_round()
