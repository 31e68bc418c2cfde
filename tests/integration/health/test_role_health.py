"""The role's node exporter on a laboratory machine, read by the collector over SSH."""

import asyncio
import subprocess
from collections.abc import Callable, Iterator

import pytest

from fleet.home.settings import Settings
from fleet.machines.readings.records import Health, Refusal
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from lab import machine
from lab.addresses import ssh_proxy_entry
from lab.proxy_process import ensure_proxy
from monitor.collector import Collector
from monitor.logins import LoginCheck
from tasks.machines.ssh import pin_host_keys
from tests.integration.machines.test_role_common import NAME, Site, boot, close_connections
from tests.support.disks import FakeDisks, ata
from tests.support.enrolled import key
from tests.support.health import add_ready
from tests.support.laboratory import laboratory, traces
from tests.support.waiting import until, wait_for
from tests.unit.machines.test_inventory_view import machine as example_machine

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]
Look = Callable[..., Health]


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("health")
    with laboratory(folder / "home") as settings:
        ensure_proxy(settings)
        yield boot(settings, folder)
        close_connections(folder)


@pytest.fixture
def health(site: Site, make_registry: Callable[[str], Registry], sqlite_url: str) -> Iterator[Look]:
    """Runs the collector for the machine, and for `former`, which had its address before."""
    settings = Settings(
        home=site.settings.home,
        ssh_key_path=site.key,
        ssh_proxies=(ssh_proxy_entry(site.settings),),
        health_every=0.5,
        offline_after=0,
    )
    registry = make_registry(sqlite_url)
    own = " ".join((site.folder / "host.pub").read_text().split()[:2])
    for name, host_key in ((NAME, own), ("former", key("a"))):
        added = add_ready(registry, name, address=site.address, ssh_host_keys=[host_key])
        pin_host_keys(settings, added)

    def look(name: str = NAME) -> Health:
        with registry.read() as session:
            return machines.get(session, name).health

    collector = Collector(settings, registry)
    collector.start()
    yield look
    collector.stop()
    assert [] == [trace for trace in traces(settings) if "muster: end" in trace]


def play(site: Site, tags: str, *arguments: str, **variables: object) -> int:
    run = site.play("--tags", tags, *arguments, variables=variables)
    assert 0 == run.code, run.output
    return run.changed


def test_the_playbook_adds_readings_and_no_port(site: Site, health: Look):
    wait_for("the hint", lambda: "Run the playbook" in (health().detail or ""))
    assert health().readings.load is None
    site.inside("sh", "-c", "touch /run/reboot-required; systemd-run --unit broken false")
    play(site, "health,upgrades", common_upgrades_reboot=True)

    def complete():
        readings = health().readings
        return readings.pending_updates is not None and readings.failed_units and readings

    readings = wait_for("the readings", complete)
    assert "broken.service" in readings.failed_units
    assert readings.os.startswith("Debian GNU/Linux 13")
    assert "/" == readings.filesystems[0].mount
    assert (True, "04:00") == (readings.reboot_required, readings.auto_reboot_at)
    assert 'Automatic-Reboot "false"' in site.inside("apt-config", "dump")
    listening = site.inside("ss", "-Hltn").splitlines()
    assert {"22"} == {line.split()[3].rpartition(":")[2] for line in listening}


def test_a_person_counts_as_logged_in_and_muster_does_not(site: Site, health: Look):
    wait_for("nobody", lambda: 0 == health().readings.users)
    command = ["ssh", "-tt", *site.ssh_command("cat")[1:]]
    with subprocess.Popen(command, stdin=subprocess.PIPE) as person:
        try:
            assert 1 == wait_for("the login", lambda: health().readings.users)
        finally:
            person.terminate()


def test_no_machine_reports_for_another(health: Look):
    wait_for("the refusal", lambda: "other SSH host keys" in (health("former").detail or ""))
    former = health("former")
    assert ("unknown", None) == (former.status, former.readings.at)
    assert ["answers with another SSH host key"] == [each.text for each in former.problems]


def findings(health: Look) -> dict[str, str]:
    """The texts of the findings that have no cause, without waiting for their holds."""
    now = health()
    return {each.kind: each.text for each in (*now.problems, *now.pending) if not each.causes}


def test_faults_are_found_and_end_with_their_repair(site: Site, health: Look):
    def expect(script: str, **expected: str) -> None:
        site.inside("sh", "-ec", script)
        # The host's disk, which the machine shares, may be nearly full.
        wait_for(expected or "the repair", lambda: expected == without_root(findings(health)))

    def without_root(found: dict[str, str]) -> dict[str, str]:
        return {kind: text for kind, text in found.items() if " / " not in text}

    expect("systemctl reset-failed")
    full = "filesystem /mnt/photos is 100% full"
    expect(
        """mkdir -p /mnt/disk /mnt/photos; mount -t tmpfs -o size=1m tmpfs /mnt/disk
        cd /mnt/disk; mkdir lower upper work
        mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work photos /mnt/photos
        head -c 2m /dev/zero > /mnt/photos/all || true""",
        disk_full=full,
    )
    expect(
        "mount -o remount,bind,ro /mnt/photos",
        disk_full=full,
        filesystem_read_only="filesystem /mnt/photos has become read-only",
    )
    expect(
        """systemctl reset-failed; umount /mnt/photos /mnt/disk
        echo 'photos /mnt/photos overlay nofail 0 0' >> /etc/fstab""",
        filesystem_missing="filesystem /mnt/photos is not mounted",
    )
    expect(
        """sed -i /photos/d /etc/fstab
        systemd-run --unit loop -p Restart=always -p RestartSec=0.3 -p StartLimitBurst=0 false""",
        unit_failed="loop.service keeps restarting",
    )
    expect("systemctl stop loop; systemctl reset-failed")
    expect(
        "systemctl stop muster-health.socket",
        readings_missing="its node exporter does not answer, "
        "so disks, memory and services are not watched",
    )
    expect(
        "systemctl start muster-health.socket; mv /root/.ssh /root/.ssh.gone",
        ssh_login_failing="refuses Muster's SSH key",
    )
    assert "online" == health().status
    expect("mv /root/.ssh.gone /root/.ssh")
    expect("systemctl stop ssh", ssh_login_failing="accepts no new SSH login")
    expect("systemctl start ssh")


@pytest.mark.long
def test_a_login_without_sudo_is_a_refusal(site: Site):
    settings = Settings(
        home=site.settings.home,
        ssh_key_path=site.key,
        ssh_proxies=(ssh_proxy_entry(site.settings),),
        ssh_user="guest",
    )
    site.inside(
        "sh", "-ec", "useradd -mp '*' guest; cp -r ~root/.ssh ~guest; chown -R guest ~guest"
    )
    own = " ".join((site.folder / "host.pub").read_text().split()[:2])
    target = example_machine(NAME, address=site.address, ssh_host_keys=[own])
    pin_host_keys(settings, target)

    async def refusal() -> Refusal:
        check = LoginCheck(settings, target, asyncio.Semaphore())
        check.consider('muster_login_state{uid="1000"} 1', bans_logins=False)
        return await until("the refusal", lambda: check.refusal)

    assert "sudo" == asyncio.run(refusal()).reason


@pytest.mark.long
def test_the_role_as_on_a_real_pc(site: Site):
    """From bare packages on: no port, no failed unit, Wake-on-LAN at boot, and no second change."""
    site.inside("apt-get", "purge", "--yes", "prometheus-node-exporter")
    site.inside("sh", "-c", "systemctl unmask prometheus-node-exporter; systemctl reset-failed")
    real = {"__common_is_container": False}
    assert play(site, "health", "--check", **real)
    assert play(site, "health", **real)
    assert 0 == play(site, "health", **real)
    assert ":9100" not in site.inside("ss", "-Hltn")
    assert "" == site.inside("systemctl", "--failed", "--no-legend")
    assert "enabled" == site.inside("systemctl", "is-enabled", "muster-wake-on-lan").strip()
    assert 1 == play(site, "health", common_wake_on_lan=False, **real)
    assert "muster_disks " in site.inside("/usr/local/sbin/muster-disks", "list")
    timers = site.inside("systemctl", "list-unit-files", "--state=enabled", "*.timer")
    assert ("muster-disks" in timers, "smartmon" in timers) == (True, False)


def test_a_failing_disk_and_its_loss_reach_the_monitor(site: Site, health: Look):
    def found() -> set[str]:
        return {each.kind for each in health().problems if each.subject == "S1"}

    disks = FakeDisks.on_machine(site.inside)
    disks.attach("sda", "S1", ata(passed=False))
    site.inside("systemctl", "start", "muster-disks.service")
    site.inside("systemctl", "start", "muster-disks.service")  # the first may join a running one
    wait_for("the verdict", lambda: {"disk_failing"} == found())
    disks.detach("sda")
    wait_for("the loss", lambda: "disk_gone" in found())


@pytest.mark.long
def test_remembered_packages_are_installed(site: Site):
    play(site, "packages", muster_packages=["hello"])
    assert "Hello" in site.inside("hello")
    run = site.play("--tags", "packages", variables={"muster_packages": ["not-frozen"]})
    assert (0, True) == (run.code, "Could not restore not-frozen" in run.output), run.output


@pytest.mark.long
def test_a_mirror_without_the_packages_only_warns(site: Site):
    run = site.play("--tags", "health", variables={"__common_optional_packages": ["not-frozen"]})
    assert 0 == run.code, run.output
    assert "could not install not-frozen" in run.output


def test_a_killed_machine_is_offline_until_it_is_back(site: Site, health: Look):
    wait_for("online", lambda: "online" == health().status)
    machine.crash(site.settings, NAME)
    wait_for("offline", lambda: "offline" == health().status)
    assert health().last_seen is not None
    machine.boot(site.settings, NAME)
    wait_for("online again", lambda: "online" == health().status)
