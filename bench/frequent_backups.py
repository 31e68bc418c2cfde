"""What the backups between the hourly ones cost, for an idle application and one that writes.

Both have 200 files of 100 kB on a laboratory machine, and the repository is on its neighbour. The
writer adds a line to a log each second. Muster itself starts the first round. The others are
started here, with the record of the last backup set back by ten minutes.

A machine's CPU time and writes are those of sshd with its children, systemd, logind and journald,
so they include the health checks that fall into a round. With `MUSTER_TEST_STAND=<home>` it uses
the `up --lab 2` that runs in that home.
"""

import os
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import NamedTuple

import psutil

from bench.figures import Figure
from bench.usage import Tree
from fleet.backups import frequent, volume_status
from fleet.home.settings import Settings
from lab.machine import list_machines
from monitor.frequent_backups import COMMAND
from tasks.backups import work
from tests.support.compose_lab import ComposeLab, compose_lab
from tests.support.page_stand import attached_stand, started_stand
from tests.support.waiting import wait_for

RUNS = 3
ROUNDS_A_DAY = 24 * 5
_SERVICES = {"sshd", "systemd-journal", "systemd-logind"}
_APPLICATION = """services:
  app:
    image: busybox
    user: root
    volumes: ["data:/data"]
    command:
      - sh
      - -c
      - |
        for n in $$(seq 200); do [ -e /data/$$n ] || head -c 100000 /dev/urandom >/data/$$n; done
        touch /data/filled
        %s
volumes: {data: {}}
"""
_COMMANDS = {"idle": "sleep 1d", "writer": "while sleep 1; do date +%s >>/data/log; done"}


class Cost(NamedTuple):
    cpu_seconds: float
    written_bytes: float
    mebibytes: float


def measure() -> list[Figure]:
    running = os.environ.get("MUSTER_TEST_STAND")
    with attached_stand(Path(running)) if running else started_stand() as stand:
        lab = compose_lab(stand)
        lab.muster("backup", "setup", "--on", lab.server, "--yes")
        return compare(lab)


def compare(lab: ComposeLab) -> list[Figure]:
    for name, command in _COMMANDS.items():
        lab.deploy(name, _APPLICATION % command)
        wait_for("its files", lambda name=name: lab.shell(f"find /srv/{name} -name filled"))
        lab.muster("volume", "backup", name)
    figures = [*_by_muster(lab)]
    lab.muster("settings", "set", "backup_frequent", "false", "--yes")
    figures += [figure for name in _COMMANDS for figure in _rounds(lab, name)]
    lab.muster("settings", "set", "backup_frequent", "true", "--yes")
    return figures


def _by_muster(lab: ComposeLab) -> Iterator[Figure]:
    """Let a round begin, and restore what it has saved."""
    settings, writer = lab.stand.settings, f"{lab.client}/writer"

    def history() -> int:
        return len(lab.stand.prefect.recent_runs()) + len(lab.stand.muster_json("audit"))

    begins = datetime.now(settings.zone) + timedelta(minutes=2)
    lab.muster("settings", "set", "backup_time", f"{begins - frequent.ROUND:%H:%M}", "--yes")
    before, earlier = history(), volume_status.read(settings)[writer].frequent_at
    for name in _COMMANDS:
        _set_back(settings, f"{lab.client}/{name}")
    wait_for("a round", lambda: volume_status.read(settings)[writer].frequent_at != earlier, 900)
    yield Figure("a round: new Prefect runs and audit rows", (history() - before,), "", "0", 0)
    for name in _COMMANDS:
        made = sum(each["is_frequent"] for each in lab.stand.muster_json("volume", "list", name))
        yield Figure(f"{name}: its frequent backups so far", (made,), "", "–", 0)
    saved_at = volume_status.read(settings)[writer].saved_at or datetime.now(UTC)
    lab.shell("mv /srv/writer/volumes/data/log /srv/writer/volumes/data/lost")
    lab.muster("volume", "restore", "writer", "--only", "/data/log", "--yes")
    lines = map(int, lab.shell("cat /srv/writer/volumes/data/log").split())
    paused_at = saved_at.timestamp()
    gap = min(abs(paused_at - each) for each in lines)
    yield Figure("restored log: from its nearest line to the stated time", (gap,), "s", "≤ 2 s", 1)


def _rounds(lab: ComposeLab, name: str) -> Iterator[Figure]:
    settings, volume_id = lab.stand.settings, f"{lab.client}/{name}"
    others = ",".join(each for each in volume_status.read(settings) if each != volume_id)
    environment = os.environ | settings.to_environment() | {"MUSTER_BACKUP_SKIPPED_VOLUMES": others}
    machines = [_services(settings, each) for each in (lab.client, lab.server)]
    rounds, pauses, added = list[list[Cost]](), list[float](), list[float]()
    for _ in range(RUNS):
        _set_back(settings, volume_id)
        wait_for("both machines", lambda: all(map(frequent.is_awake, lab.stand.machines())))
        before = volume_status.read(settings)[volume_id]
        rounds.append(_round(environment, machines))
        last = volume_status.read(settings)[volume_id]
        pauses.append(0 if last == before else last.pause_seconds or 0)
        added.append(0 if last == before else (last.added_bytes or 0) * ROUNDS_A_DAY / 1e6)
    note = f"load {os.getloadavg()[0]:.0f}"
    yield Figure(f"{name}: pause of a round", tuple(pauses), "s", "–", 2, note)
    yield Figure(f"{name}: added to the repository", tuple(added), "MB a day", "–", 1)
    places = ("Muster's computer", "its machine", "the repository's machine")
    for place, costs in zip(places, zip(*rounds, strict=True), strict=True):
        cpu = tuple(each.cpu_seconds * ROUNDS_A_DAY / 864 for each in costs)
        written = tuple(each.written_bytes * ROUNDS_A_DAY / 1e6 for each in costs)
        memory = tuple(each.mebibytes for each in costs)
        yield Figure(f"{name}: CPU of {place}", cpu, "% of a core", "–", 2, note)
        yield Figure(f"{name}: written on {place}", written, "MB a day", "–", 1)
        yield Figure(f"{name}: memory during a round on {place}", memory, "MiB", "–", 0, "PSS")


def _set_back(settings: Settings, volume_id: str) -> None:
    """Also forget the last cost, which a busy host may have driven beyond the limits."""
    with work.locked(settings):
        cost = {"seconds": None, "pause_seconds": None, "has_frequent_failed": False}
        earlier = datetime.now(UTC) - frequent.ROUND
        volume_status.update(settings, volume_id, saved_at=earlier, interval_hours=1, **cost)


def _services(settings: Settings, machine: str) -> tuple[psutil.Process, Tree]:
    (leader,) = (each.leader_pid for each in list_machines(settings) if each.name == machine)
    init = psutil.Process(leader)
    roots = [each.pid for each in init.children() if each.name() in _SERVICES]
    return init, Tree(roots, lambda _: "")


def _totals(init: psutil.Process, tree: Tree) -> Cost:
    counters = tree.counters().values()
    cpu = sum(init.cpu_times()[:4]) + sum(each.cpu_seconds for each in counters)
    written = init.io_counters().write_bytes + sum(each.written_bytes for each in counters)
    return Cost(cpu, written, sum(tree.mebibytes().values()))


def _round(
    environment: dict[str, str], machines: Sequence[tuple[psutil.Process, Tree]]
) -> list[Cost]:
    """The cost on this computer, and then on each machine."""
    before = [_totals(*each) for each in machines]
    peaks = [0.0, *(each.mebibytes for each in before)]
    child = os.posix_spawn(COMMAND[0], COMMAND, environment)
    trees = [Tree([child], lambda _: ""), *(tree for _, tree in machines)]
    while not (ended := os.wait4(child, os.WNOHANG))[0]:
        with suppress(psutil.Error):
            peaks = [max(p, sum(x.mebibytes().values())) for p, x in zip(peaks, trees, strict=True)]
        time.sleep(0.05)
    if code := os.waitstatus_to_exitcode(ended[1]):
        raise subprocess.CalledProcessError(code, COMMAND)
    time.sleep(1)  # for sshd to collect its sessions
    used = ended[2]
    own = Cost(used.ru_utime + used.ru_stime, used.ru_oublock * 512, peaks[0])
    after = (_totals(*each) for each in machines)
    return [own] + [
        Cost(
            new.cpu_seconds - old.cpu_seconds,
            new.written_bytes - old.written_bytes,
            peak - old.mebibytes,
        )
        for old, new, peak in zip(before, after, peaks[1:], strict=True)
    ]
