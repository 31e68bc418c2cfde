"""Faults on a laboratory cluster are reported once, in time and with their cause.

Containers have no disks, and share the host's memory: a fake smartctl and /proc/meminfo stand in.
"""

import asyncio
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import httpx
import pytest

from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from clients.prefect.access import PrefectAuth
from lab import machine
from runtime.opening import known_machines, on_jobs
from tests.e2e.drill import Action, Fault, Lab, laboratory, try_faults
from tests.support.disks import FakeDisks, ata
from tests.support.laboratory import inside
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3000)]

DISKS = Path("/var/lib/fake-disks")


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with laboratory(tmp_path_factory.mktemp("drill")) as made:
        pause_schedules(made)
        prepare(made)
        yield made


def pause_schedules(lab: Lab) -> None:
    """The hourly check would repair a fault, and its locks would excuse one as planned work."""
    url = f"{lab.settings.prefect_url}/api/deployments"
    with httpx.Client(auth=PrefectAuth(lab.settings), timeout=60, trust_env=False) as http:
        for each in http.post(f"{url}/filter", json={}).raise_for_status().json():
            if each["schedules"]:
                http.post(f"{url}/{each['id']}/pause_deployment").raise_for_status()


def prepare(lab: Lab) -> None:
    """tmpfs is not a disk, so each small filesystem is an overlay on one."""
    disks = FakeDisks.on_machine(partial(inside, lab.settings, "lab-1"))
    for name in ("sda", "sdb"):
        disks.attach(name, f"SERIAL-{name}", ata())
    lab.shell("lab-1", "systemctl start muster-disks")
    for name, folder in (("lab-1", "mail"), ("lab-2", "photos"), ("lab-3", "music")):
        top, below = f"/mnt/{folder}", f"/mnt/.{folder}"
        layers = f"lowerdir=/media,upperdir={below}/up,workdir={below}/work"
        script = f"""
            mkdir -p {top} {below}
            echo tmpfs {below} tmpfs size=8m,nr_inodes=300 0 0 >>/etc/fstab
            echo {folder} {top} overlay nofail,x-systemd.requires={below},{layers} 0 0 >>/etc/fstab
            mount {below}; mkdir {below}/up {below}/work; mount {top}
        """
        lab.shell(name, script)
    lab.muster("backup", "create")
    # A disk that the monitor has never seen cannot be missed.
    wait_for("the disks", lambda: "SERIAL-sdb" in lab.muster("machine", "show", "lab-1", "--json"))


def on(names: str, script: str) -> Action:
    return lambda lab: [lab.shell(name, script) for name in names.split()]


def signalled(words: str, signal: str) -> Action:
    return lambda lab: [getattr(each, signal)() for each in lab.own_processes(words)]


def renamed(path: str, *, back: bool = False) -> Action:
    """Move a file of the control node away. `path` is relative to the home."""

    def rename(lab: Lab) -> None:
        here = lab.settings.home / path
        away = here.with_suffix(".away")
        away.rename(here) if back else here.rename(away)

    return rename


def disks(lab: Lab) -> FakeDisks:
    return FakeDisks(DISKS, partial(lab.shell, "lab-1"))


def smart(**counts: int) -> Action:
    return lambda lab: disks(lab).report("sda", ata(**counts))


def pool(*, is_paused: bool) -> Action:
    def patch(lab: Lab) -> None:
        url = f"{lab.settings.prefect_url}/api/work_pools/{lab.settings.work_pool}"
        auth = PrefectAuth(lab.settings)
        httpx.patch(url, json={"is_paused": is_paused}, auth=auth, timeout=60).raise_for_status()

    return patch


def eligibility(value: str) -> Action:
    def change(lab: Lab) -> None:
        def post(nomad: Nomad) -> None:
            [node] = (each.id for each in nomad.nodes() if each.name == "lab-2")
            nomad.api.node.eligible_node(node, **{value: True})

        asyncio.run(on_nomad(lab.settings, known_machines(lab.settings), post))

    return change


def peers(verb: str) -> Action:
    """Cut lab-1 off from the other members, but not from the control node."""

    def route(lab: Lab) -> None:
        for other in known_machines(lab.settings)[1:]:
            lab.shell("lab-1", f"ip route {verb} blackhole {other.address}")

    return route


def moved(name: str, path: str) -> tuple[Action, Action]:
    return on(name, f"mv {path} /root/moved"), on(name, f"mv /root/moved {path}")


def stopped(names: str, units: str) -> tuple[Action, Action]:
    return on(names, f"systemctl stop {units}"), on(names, f"systemctl start {units}")


def frozen(name: str, unit: str) -> tuple[Action, Action]:
    return on(name, f"systemctl kill -s STOP --kill-whom=main {unit}"), on(
        name, f"systemctl kill -s CONT --kill-whom=main {unit}"
    )


LOW_MEMORY = (
    "sed 's/^MemAvailable:.*/MemAvailable: 9000 kB/' /proc/meminfo >/run/meminfo;"
    "mount --bind /run/meminfo /proc/meminfo"
)
RELOAD = "systemctl reload ssh"
WEB = "$(pgrep -f '^/usr/bin/python3 -m http.server 8081')"

# The faults of a round are unrelated, and happen together. * marks those that no requirement names.
ROUNDS = {
    "filesystems": [
        Fault(
            "failed unit",
            ["lab-1: broken.service has failed"],
            on("lab-1", "systemd-run --unit broken false"),
            on("lab-1", "systemctl reset-failed broken"),
        ),
        Fault(
            "* unit in a restart loop",
            ["lab-2: looping.service keeps restarting"],
            on("lab-2", "systemd-run --unit looping -p Restart=always -p RestartSec=3 false"),
            on("lab-2", "systemctl stop looping; systemctl reset-failed looping || true"),
        ),
        Fault(
            "* inodes used up",
            ["lab-1: filesystem /mnt/mail has used 100% of its inodes"],
            on("lab-1", "cd /mnt/mail; touch $(seq 400) 2>/dev/null || true"),
            on("lab-1", "rm /mnt/mail/*"),
        ),
        Fault(
            "read-only filesystem",
            ["lab-2: filesystem /mnt/photos has become read-only"],
            on("lab-2", "mount -o remount,bind,ro /mnt/photos"),
            on("lab-2", "mount -o remount,bind,rw /mnt/photos"),
        ),
        Fault(
            "* filesystem unmounted",
            ["lab-3: filesystem /mnt/music is not mounted"],
            on("lab-3", "umount /mnt/music"),
            on("lab-3", "mount /mnt/music"),
        ),
        Fault(
            "pending sectors",
            ["lab-1: disk sda.* has 8 unreadable sectors"],
            smart(pending=8),
            smart(),
        ),
        Fault(
            "disk gone",
            ["lab-1: disk sdb.* is gone"],
            lambda lab: disks(lab).detach("sdb"),
            lambda lab: disks(lab).attach("sdb", "SERIAL-sdb", ata()),
        ),
        Fault(
            "memory exhausted",
            ["lab-3: memory is 100% full"],
            on("lab-3", LOW_MEMORY),
            on("lab-3", "umount -l /proc/meminfo"),
        ),
        Fault(
            "undeliverable notification",
            ["Notifications cannot be delivered to URL 2"],
            lambda lab: setattr(lab.second_receiver, "status", 500),
            lambda lab: setattr(lab.second_receiver, "status", 200),
        ),
    ],
    "access": [
        Fault(
            "SSH server stopped",
            ["lab-1: accepts no new SSH login"],
            *stopped("lab-1", "ssh"),
        ),
        Fault(
            "* host keys replaced",
            ["lab-2: answers with another SSH host key"],
            on("lab-2", f"mkdir /root/k; mv /etc/ssh/ssh_host_* /root/k; ssh-keygen -A; {RELOAD}"),
            on("lab-2", f"mv /root/k/* /etc/ssh; rmdir /root/k; {RELOAD}"),
        ),
        Fault(
            "* exporter stopped",
            ["lab-3: its node exporter does not answer"],
            *stopped("lab-3", "muster-health.socket muster-health"),
        ),
        Fault(
            "worker frozen",
            ["Muster's worker has stopped"],
            signalled("worker start", "suspend"),
            signalled("worker start", "resume"),
        ),
    ],
    "unforeseen": [
        Fault(
            "* dpkg interrupted",
            ["lab-1: a package installation did not finish"],
            on("lab-1", "touch /var/lib/dpkg/updates/0000"),
            on("lab-1", "dpkg --configure -a"),
        ),
        Fault(
            "* /tmp full",
            ["lab-2: filesystem /tmp is 100% full"],
            on("lab-2", "mount -t tmpfs -o size=1m tmpfs /tmp; cat /dev/zero >/tmp/big || true"),
            on("lab-2", "rm /tmp/big"),
        ),
        Fault(
            "* work pool paused",
            ["work pool is paused"],
            pool(is_paused=True),
            pool(is_paused=False),
        ),
        Fault(
            "* backup repository gone",
            ["backup repository .*is missing"],
            renamed("../repository"),
            renamed("../repository", back=True),
        ),
        Fault(
            "* job frozen",
            ["Job web has only 2 of 3 instances; its health check fails on lab-1"],
            on("lab-1", f"kill -STOP {WEB}"),
            on("lab-1", f"kill -CONT {WEB}"),
        ),
    ],
    "machine": [
        Fault(
            "machine dead",
            ["lab-3: offline … notes is down … data … is there"],
            lambda lab: machine.crash(lab.settings, "lab-3"),
            lambda lab: machine.boot(lab.settings, "lab-3"),
        ),
        Fault(
            "Prefect frozen",
            ["Prefect does not answer"],
            signalled("runtime.prefect.server", "suspend"),
            signalled("runtime.prefect.server", "resume"),
        ),
    ],
    "quorum": [
        Fault(
            "Nomad without a quorum",
            [f"lab-{n}: Nomad is not running … , so the cluster has no leader" for n in (1, 2)],
            *stopped("lab-1 lab-2", "nomad"),
        ),
    ],
    "agents": [
        Fault("Consul stopped", ["lab-2: Consul is not running"], *stopped("lab-2", "consul")),
        Fault("* Nomad frozen", ["lab-3: Nomad hangs"], *frozen("lab-3", "nomad")),
        Fault(
            "full filesystem",
            ["lab-1: filesystem /mnt/mail is 100% full"],
            on("lab-1", "cat /dev/zero >/mnt/mail/big || true"),
            on("lab-1", "rm /mnt/mail/big"),
        ),
    ],
    "placement": [
        Fault(
            "service unplaced",
            ["Job web has only 3 of 4 instances; it cannot be placed"],
            lambda lab: on_jobs(lab.settings, lambda jobs: jobs.scale("web", 4)),
            lambda lab: lab.muster("job", "deploy", "probed", "--yes"),
        ),
    ],
    "by hand": [
        Fault(
            "* member made ineligible",
            ["lab-2: gets no jobs"],
            eligibility("ineligible"),
            eligibility("eligible"),
        ),
        Fault(
            "* Muster's key removed from a machine",
            ["lab-3: refuses Muster's SSH key"],
            *moved("lab-3", "/root/.ssh/authorized_keys"),
        ),
    ],
    "network": [
        Fault(
            "* member cut off", ["lab-1: .*cut off from the cluster"], peers("add"), peers("del")
        ),
    ],
}


@pytest.mark.parametrize("name", ROUNDS)
def test_a_fault_is_reported_once_and_until_its_repair(lab: Lab, name: str) -> None:
    assert [] == try_faults(lab, ROUNDS[name])
