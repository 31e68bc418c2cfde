"""A member with Debian 13's own kernel: its jobs, its names, and a second disk.

The tests run in order, so that it boots as seldom as possible.
"""

import json
import re
import uuid
from collections.abc import Iterator

import pytest
from playwright.sync_api import expect

from clients.ssh import data_disk
from clients.ssh.shell import Shell
from fleet.machines.data_disk import BACKUPS, MOUNT
from tests.conftest import forget_settings
from tests.support.browser import browser_page, take_screenshot
from tests.support.compose_lab import ComposeLab, push
from tests.support.kernel_cluster import IMAGE, REGISTRY, KernelCluster, kernel_cluster
from tests.support.kernel_machine import SECONDS, SYSTEM_SERIAL
from tests.support.laboratory import require_laboratory
from tests.support.mission_control import approve, press, row, sign_in, visit
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

DISK = "DATA-1"
EXEC, DOCKER, ON_DISK = 8081, 8082, 8083
KILLED = "137"


@pytest.fixture(scope="module")
def lab() -> Iterator[KernelCluster]:
    require_laboratory()
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        with kernel_cluster() as made:
            made.boot(DISK)
            # Installed PCs have swap.
            made.member.run("fallocate -l 256M /swap; chmod 600 /swap; mkswap /swap; swapon /swap")
            yield made


def assert_names_resolve(lab: KernelCluster, *ports: int) -> None:
    """The router's names and Consul's, on the member and in the jobs on these ports."""
    address = lab.stand.machine(lab.server).address
    servers = lab.member.run("sed -n 's/^nameserver //p' /etc/resolv.conf")
    assert ["169.254.0.53", address] == servers.split()
    for name in (REGISTRY, "consul.service.consul"):
        assert address == lab.member.run(f"getent ahostsv4 {name}").split()[0]
        assert [address] * len(ports) == [lab.ask(port, f"resolve={name}") for port in ports]


def assert_memory_is_limited(lab: KernelCluster, port: int) -> None:
    assert "0" == lab.ask(port, "allocate=20M")
    assert KILLED == lab.ask(port, "allocate=100M")


def refused(lab: KernelCluster, reason: str, *arguments: str) -> None:
    with pytest.raises(AssertionError, match=reason.replace(" ", r"\s+")):
        lab.muster(*arguments, "--yes")


def backups(lab: KernelCluster) -> set[str]:
    return {each["id"] for each in json.loads(lab.muster("backup", "list", "--json"))}


def test_it_has_debians_kernel_cgroups_v2_apparmor_and_a_lease(lab: KernelCluster) -> None:
    attributes = lab.node()["Attributes"]
    assert "+deb13" in attributes["kernel.version"]
    assert "2" == attributes["os.cgroups.version"]
    assert "Yes" == lab.member.run("aa-enabled")
    assert "dynamic" in lab.member.run("ip -4 address show eth0")
    assert_names_resolve(lab)


def test_an_exec_job_runs_behind_a_bridge_within_its_memory(lab: KernelCluster) -> None:
    lab.deploy("bridged", "exec", EXEC, "early")
    assert lab.ask(EXEC, "address").startswith("172.26.")
    assert_memory_is_limited(lab, EXEC)
    assert "before" == lab.ask(EXEC, "write=before")


def test_a_docker_job_is_pulled_and_runs_confined_within_its_memory(lab: KernelCluster) -> None:
    assert "" == lab.member.run("docker images --quiet")
    lab.deploy("contained", "docker", DOCKER, "early")
    assert IMAGE == lab.member.run("docker ps --format '{{.Image}}'")
    assert "docker-default (enforce)" == lab.ask(DOCKER, "profile")
    assert_memory_is_limited(lab, DOCKER)


def test_no_disk_is_erased_without_its_approval(lab: KernelCluster) -> None:
    name, prefect = lab.member.name, lab.stand.prefect
    lab.member.run("mkswap --label precious /dev/sda; udevadm trigger --settle /dev/sda")
    refused(lab, "is in use for /", "disk", "use", SYSTEM_SERIAL, "--on", name, "--wipe")
    refused(lab, "holds precious swap", "disk", "use", DISK, "--on", name)
    parameters = {"machines": [name], "serial": DISK, "wipe": True}
    run = prefect.create_run(
        "use-disk/use-disk", parameters, idempotency_key=uuid.uuid4().hex, name=name
    )

    def ended() -> list[str]:
        return [x.state_type for x in prefect.recent_runs() if x.id == run.id and x.has_ended]

    assert ["FAILED"] == wait_for("the run without an approval to end", ended, SECONDS)
    assert "precious" in lab.member.run("blkid --probe /dev/sda")


def test_the_page_formats_the_disk_and_the_backups_move_there(lab: KernelCluster) -> None:
    before, name, timeout = backups(lab), lab.member.name, SECONDS * 1000
    with browser_page(1440, 900) as page:
        page.set_default_timeout(timeout)
        expect.set_options(timeout=timeout)
        sign_in(page, lab.stand.settings)
        visit(page, f"machines/{name}/disks")
        press(row(page, DISK), "Use for data")
        page.get_by_label("Erase and format the disk").check()
        press(page.get_by_role("dialog"), "Continue")
        expect(page.get_by_label("Approvals")).to_contain_text("it holds: precious swap")
        take_screenshot(page, "views/data-disk")
        approve(page, name)
        expect(
            page.get_by_text(f"keeps new volumes and backups on the disk {DISK}").first
        ).to_be_visible()
        expect(row(page, "Data disk")).to_contain_text(DISK)
    assert "nothing is erased" in lab.muster("disk", "use", DISK, "--on", name, "--wipe", "--yes")
    assert "/dev/sda1" == lab.member.run("findmnt -no SOURCE --target /var/lib/muster-backups/")
    assert lab.member.run(f"findmnt --fstab -no SOURCE {MOUNT}").startswith("UUID=")
    assert set() != before == backups(lab)
    assert "before" == lab.ask(EXEC, "read")


def test_a_backup_pauses_both_tasks_and_lands_on_the_disk(lab: KernelCluster) -> None:
    snapshots = f"ls {BACKUPS}/repositories/*/snapshots"
    before = set(lab.member.run(snapshots).split())
    assert "started" == lab.ask(EXEC, "tick") == lab.ask(DOCKER, "tick")
    try:
        said = " ".join(lab.muster("backup", "create").split())
    finally:
        lab.member.run("cd /srv/early; touch stop; test -s bridged.ticks -a -s contained.ticks")
    assert "with a pause of" in said
    assert "changed meanwhile" not in said
    assert "0" == lab.ask(EXEC, "allocate=1") == lab.ask(DOCKER, "allocate=1")
    assert set(lab.member.run(snapshots).split()) - before


def test_a_new_volume_lands_on_the_disk(lab: KernelCluster) -> None:
    """The role `nomad` takes eight minutes under emulation, so it has run beforehand."""
    assert f"{MOUNT}/volumes/new" in lab.muster("volume", "add", "new", lab.member.name, "--plan")
    lab.member.run(f"mkdir -p {MOUNT}/volumes/late; systemctl start nomad-volumes")
    wait_for("Nomad to offer it", lambda: "late" in lab.node()["HostVolumes"], SECONDS)
    lab.deploy("stored", "docker", ON_DISK, "late")
    assert "kept" == lab.ask(ON_DISK, "write=kept")
    assert "kept" == lab.member.run(f"cat {MOUNT}/volumes/late/stored")
    refused(lab, "holds volumes: late", "disk", "release", lab.member.name)


def test_names_resolve_after_a_reboot(lab: KernelCluster) -> None:
    """It boots without the second disk. Containers are stopped in order."""
    container = lab.member.run("docker ps --quiet --latest")
    lab.member.power_off()
    lab.boot()
    assert_names_resolve(lab, EXEC, DOCKER)
    assert "0" == lab.member.run("systemctl show --value --property=NRestarts consul")
    assert container in lab.member.run("journalctl --boot=-1 --identifier=nomad-stop-tasks")


def test_without_the_disk_other_jobs_run_and_nothing_takes_its_place(lab: KernelCluster) -> None:
    assert "before" == lab.ask(EXEC, "read")
    assert {"early", "experts", "muster-pool"} == lab.node()["HostVolumes"].keys()
    assert "not permitted" in lab.member.attempt(f"mkdir {MOUNT}/volumes")
    refused(lab, "no data disk mounted", "volume", "add", "more", lab.member.name)
    with pytest.raises(AssertionError, match=r"login|denied"):
        backups(lab)
    assert "" == lab.member.run(f"ls -A {MOUNT}")

    def is_reported() -> bool:
        return "filesystem_missing" in lab.stand.machine(lab.member.name).health.model_dump_json()

    wait_for("Muster to report the missing filesystem", is_reported, SECONDS)


def test_its_job_returns_with_the_disk(lab: KernelCluster) -> None:
    lab.member.plug(DISK)
    assert "kept" == lab.ask(ON_DISK, "read")


def test_a_compose_application_runs_confined_and_is_paused_for_its_backup(
    lab: KernelCluster,
) -> None:
    compose = ComposeLab(lab.stand, lab.server, lab.member.name)
    push(lab.stand, lab.server, "busybox", "shop:1")
    script = (
        "httpd -p 8080; while sleep 1; do cat /proc/1/attr/current >new; mv new index.html; done"
    )
    web = {"image": f"{REGISTRY}:5000/shop:1", "ports": ["8086:8080"], "working_dir": "/declared"}
    web |= {"command": ["sh", "-c", script], "mem_limit": "64m"}
    output = compose.deploy("shop", json.dumps({"services": {"web": web}}))
    assert re.search(r"web: healthy, \d+ MiB", output)
    assert "docker-default (enforce)" == compose.fetch("shop")
    lookup = "docker exec muster-shop-web-1 nslookup -type=a consul.service.consul"
    assert compose.address(lab.server) in lab.member.run(lookup)
    assert "with a pause" in compose.muster("volume", "backup", "shop")
    compose.muster("job", "remove", "shop", "--delete-data", "--yes")
    assert "" == lab.member.run("docker ps --all --quiet --filter name=shop")


def test_it_is_mounted_at_boot(lab: KernelCluster) -> None:
    lab.member.power_off()
    units = [f"{name}.service" for name in ("consul", "containerd", "docker", "nomad")]
    lab.member.power_on(DISK, without=units)
    lab.member.attempt("systemctl is-system-running --wait")
    assert "kept" == lab.member.run(f"cat {MOUNT}/volumes/late/stored")


def test_the_playbook_mounts_it_after_a_reinstallation(lab: KernelCluster) -> None:
    """No installer runs: the system disk loses all traces of it, and the account gets a new id."""
    before, name = backups(lab), lab.member.name
    data_disk.change(Shell(lab.stand.settings, lab.stand.machine(name)), "release")
    assert MOUNT not in lab.member.run(f"rmdir {MOUNT}; cat /etc/fstab; ls -l /var/lib")
    lab.member.run("sed -Ei 's/^(muster-backup:x):[0-9]+/\\1:777/' /etc/passwd")
    lab.muster("ansible", "playbook", "playbook.yaml", "--limit", name, "--tags", "data_disk")
    assert "kept" == lab.member.run(f"cat {MOUNT}/volumes/late/stored")
    lab.muster("ansible", "playbook", "backup_target.yaml", "--limit", name)
    assert before == backups(lab)


def release(lab: KernelCluster) -> None:
    """While the disk is mounted, its volume and backups prevent this."""
    lab.member.run(f"sed -i s/nofail/noauto/ /etc/fstab; systemctl daemon-reload; umount {MOUNT}")
    lab.muster("disk", "release", lab.member.name, "--yes")


def test_a_released_disk_is_used_again_with_its_files(lab: KernelCluster) -> None:
    name = lab.member.name
    release(lab)
    assert lab.stand.machine(name).data_disk is None
    lab.member.run(f"touch {MOUNT}/stray")
    refused(lab, "would hide", "disk", "use", DISK, "--on", name)
    lab.member.run(f"rm {MOUNT}/stray")
    assert "files are kept" in lab.muster("disk", "use", DISK, "--on", name, "--yes")
    assert "kept" == lab.member.run(f"cat {MOUNT}/volumes/late/stored")


@pytest.mark.parametrize(("filesystem", "bus"), [("xfs", "usb"), ("btrfs", "scsi")])
def test_another_computers_disk_keeps_its_files_and_takes_the_backups(
    lab: KernelCluster, filesystem: str, bus: str
) -> None:
    """The member has no programs for these filesystems, not even their fsck."""
    before, member, serial = backups(lab), lab.member, f"OLD-{filesystem.upper()}"
    member.run(f"cp -a {BACKUPS} /var/lib/copy")
    release(lab)
    member.run("mv -T /var/lib/copy /var/lib/muster-backups")
    member.plug(serial, bus, filesystem)
    disk = f"/dev/disk/by-label/{serial}"
    member.run(f"udevadm wait {disk}; mount {disk} /mnt; echo old >/mnt/photo")
    member.run("chown 1000 /mnt; umount /mnt")
    assert "files are kept" in lab.muster("disk", "use", serial, "--on", member.name, "--yes")
    # Mount it from /etc/fstab, as a boot does.
    member.run(f"systemctl stop {MOUNT}; systemctl start {MOUNT}")
    assert filesystem == member.run("findmnt -no FSTYPE --target /var/lib/muster-backups/")
    assert "old" == member.run(f"cat {MOUNT}/photo")
    assert before == backups(lab)
