"""Everyday administration on a real machine, through Prefect: each operation twice."""

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from catalogue.entries import operations
from catalogue.machines.previews import logins
from catalogue.requests import examine
from clients.ssh.shell import Shell
from fleet.base.sizes import size_text
from fleet.home.configuration.site import ansible_environment
from fleet.machines import owner_keys
from fleet.machines.operations import units
from fleet.machines.readings.records import Health
from fleet.machines.registry import machines
from fleet.machines.ssh_options import ssh_options
from lab import machine as laboratory
from lab.provision import InjectedFile
from standalone.base.errors import ConfigurationFailed, InvalidRequest
from standalone.base.product import PRODUCT
from tests.support.flows import Stage
from tests.support.laboratory import inside
from tests.support.operations import Operations, enrolled

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]

PC = "pc-admin"
# Three fake kernels of 2 MB, a package in apt's cache, and an old and a new archived journal.
WASTE = r"""
set -e
for version in 5.9.0-1 5.10.0-1 5.11.0-1; do
    root=/tmp/$version; mkdir -p $root/DEBIAN $root/boot
    printf '%s\n' "Package: linux-image-$version-amd64" "Version: $version" 'Architecture: amd64' \
        'Maintainer: a test <root@localhost>' 'Description: fake kernel' > $root/DEBIAN/control
    head --bytes 2M /dev/urandom > $root/boot/vmlinuz-$version-amd64
    dpkg-deb -Znone --build $root /var/cache/apt/archives/$version.deb
done
dpkg --install /var/cache/apt/archives/5.*.deb
apt-mark auto 'linux-image-5*'
mkdir -p /var/log/journal/other; cd /var/log/journal/other
for name in old new; do head --bytes 1M /dev/urandom > system@$name.journal; done
touch --date '8 days ago' system@old.journal
"""
USED = "find /boot /var/cache/apt/archives /var/log/journal/other -type f -printf '%b\n'"


@pytest.fixture(scope="module")
def fleet(stage: Stage) -> Iterator[Operations]:
    with enrolled(stage, PC) as made:
        yield made
    owner_keys.update(stage.settings, lambda _: [])


@pytest.fixture
def key(tmp_path: Path) -> Path:
    """A public key whose comment would be a template."""
    options = ["-q", "-t", "ed25519", "-N", "", "-C", f"{{{{ {tmp_path.name} }}}}"]
    subprocess.run(["ssh-keygen", *options, "-f", tmp_path / "key"], check=True)
    return tmp_path / "key.pub"


def sh(fleet: Operations, script: str) -> str:
    return inside(fleet.settings, PC, "sh", "-c", script)


def twice(fleet: Operations, flow: str, **values: object) -> list[str]:
    """The outcomes of two runs. Only the first has something to undo."""
    results = [fleet.run(flow, PC, **values).results[0] for _ in range(2)]
    assert [True, False] == [each.undo is not None for each in results]
    return [each.outcome for each in results]


def preview(fleet: Operations, flow: str, **values: object) -> str:
    given = {"machine": PC, **values}
    return examine(fleet.settings, [fleet.machine(PC)], operations()[flow], given).preview()


def logs_in(fleet: Operations, key: Path, user: str, command: str = "true") -> bool:
    machine = fleet.machine(PC)
    alone = ["-oControlPath=none", "-oIdentitiesOnly=yes", "-oBatchMode=yes"]
    options = [*alone, *ssh_options(fleet.settings, machine), "-i", key.with_suffix("")]
    ssh = ["ssh", *options, f"{user}@{machine.address}", command]
    return subprocess.run(ssh, capture_output=True, check=False, timeout=60).returncode == 0


def run_role(fleet: Operations) -> str:
    """Run the playbook by hand, and return its output."""
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "playbook.yaml", "--limit", PC],
        cwd=PRODUCT,
        env=ansible_environment(fleet.settings.site, fleet.settings.home, os.environ),
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert 0 == done.returncode, done.stdout + done.stderr
    return done.stdout


def test_timezone(fleet: Operations) -> None:
    with pytest.raises(InvalidRequest, match="no time zone"):
        preview(fleet, "set-timezone", zone="Europe/Atlantis")
    assert "to Asia/Tokyo" in preview(fleet, "set-timezone", zone="tokyo")
    assert ["timezone-set", "timezone-unchanged"] == twice(fleet, "set-timezone", zone="ASIA/tokyo")
    assert "JST" == sh(fleet, "date +%Z")


def test_a_user_comes_and_goes(fleet: Operations, key: Path) -> None:
    added = twice(fleet, "add-user", user="anna", keys=[key.read_text()], sudo=True)
    assert ["user-added", "user-unchanged"] == added
    assert logs_in(fleet, key, "anna", "touch thesis && sudo true")

    sh(fleet, "systemd-run --uid anna sleep infinity")
    for user, reason in (("anna", "has processes"), ("sshd", "system"), ("root", "system")):
        with pytest.raises(InvalidRequest, match=reason):
            preview(fleet, "remove-user", user=user)
    assert "keeps /home/anna" in preview(fleet, "remove-user", user="anna", end_sessions=True)
    removed = [fleet.run("remove-user", PC, user="anna", end_sessions=True) for _ in range(2)]
    assert [["user-removed"], ["user-absent"]] == [each.outcomes for each in removed]
    undo = {"keys": [key.read_text().strip()], "sudo": True}
    assert [undo, None] == [each.results[0].undo for each in removed]
    assert not logs_in(fleet, key, "anna")
    assert "root 700\nthesis" == sh(fleet, "stat --format '%U %a' /home/anna; ls /home/anna")
    assert "anna" not in sh(fleet, "ls /etc/sudoers.d")


@pytest.mark.long
@pytest.mark.parametrize(("given", "user"), [("First.Last", "first.last"), ("CAD", "CAD")])
def test_names_with_dots_and_capitals(fleet: Operations, key: Path, given: str, user: str) -> None:
    """sudo would skip a file `first.last`, and take CAD, which exists already, for an alias."""
    if given == user:
        sh(fleet, f"useradd --create-home {user}")
    fleet.run("add-user", PC, user=given, keys=[key.read_text()], sudo=True)
    assert logs_in(fleet, key, user, "sudo true")
    assert ["user-removed"] == fleet.run("remove-user", PC, user=given, end_sessions=True).outcomes
    assert "" == sh(fleet, f"grep -rF {user} /etc/passwd /etc/sudoers.d; true")


@pytest.mark.long
def test_a_kept_home_is_given_back_and_can_be_deleted(fleet: Operations, key: Path) -> None:
    fleet.run("add-user", PC, user="carl", keys=[key.read_text()])
    assert logs_in(fleet, key, "carl", "touch thesis && ! sudo --non-interactive true")
    assert ["user-changed"] == fleet.run("add-user", PC, user="carl", sudo=True).outcomes
    assert logs_in(fleet, key, "carl", "sudo true")
    fleet.run("remove-user", PC, user="carl", end_sessions=True)
    assert "existing folder /home/carl" in preview(fleet, "add-user", user="carl")
    assert ["user-added"] == fleet.run("add-user", PC, user="carl").outcomes
    assert "carl" == sh(fleet, "stat --format %U /home/carl/thesis")
    assert not logs_in(fleet, key, "carl")
    assert ["user-removed"] == fleet.run("remove-user", PC, user="carl", delete_home=True).outcomes
    assert "carl" not in sh(fleet, "ls /home")


def test_a_home_with_a_share_in_it_is_not_deleted(fleet: Operations) -> None:
    sh(fleet, "useradd --create-home media; mkdir /srv/share /home/media/tv; touch /srv/share/film")
    sh(fleet, "mount --bind /srv/share /home/media/tv")
    with pytest.raises(InvalidRequest, match="mounted at /home/media/tv"):
        preview(fleet, "remove-user", user="media", delete_home=True)
    assert "/home/media/tv" in preview(fleet, "run-command", command=["rm", "-r", "/home/media"])
    [result] = fleet.run("remove-user", PC, user="media", delete_home=True, force=True).results
    assert "mounted at /home/media/tv" in result.detail
    assert "film" == sh(fleet, "umount /home/media/tv; ls /srv/share")
    assert "DELETES" in preview(fleet, "remove-user", user="media", delete_home=True)


@pytest.mark.long
def test_keys_and_sudo_are_tried(fleet: Operations, key: Path) -> None:
    shell, keys = Shell(fleet.settings, fleet.machine(PC)), [key.read_text().strip()]
    sh(fleet, "useradd --create-home dora; mkdir ~dora/.ssh")
    sh(fleet, f"echo '{keys[0]}' >~dora/.ssh/authorized_keys2")
    assert {} == logins.require_accepted(shell, ["dora"], keys)
    with pytest.raises(ConfigurationFailed, match="still logs in as dora"):
        logins.require_refused(shell, ["dora"], keys)

    sh(fleet, "chmod 777 ~dora")
    with pytest.raises(ConfigurationFailed, match="bad ownership or modes"):
        logins.require_accepted(shell, ["dora"], keys)
    sh(
        fleet,
        "chmod 700 ~dora; echo 'AllowUsers root dora@192.0.2.*' >/etc/ssh/sshd_config.d/0.conf",
    )
    try:
        assert {"key-untested": ""} == logins.require_accepted(shell, ["dora"], keys)
    finally:
        sh(fleet, "rm /etc/ssh/sshd_config.d/0.conf")

    sh(fleet, "printf 'dora ALL=(ALL) %s: ALL\\n' NOPASSWD PASSWD >/etc/sudoers.d/dora")
    with pytest.raises(ConfigurationFailed, match="password is required"):
        logins.require_sudo(shell, "dora")


@pytest.mark.long
def test_a_packages_failing_service_is_found(fleet: Operations) -> None:
    shell, unit = Shell(fleet.settings, fleet.machine(PC)), "dpkg-db-backup.service"
    sh(fleet, f"printf '[Service]\\nType=oneshot\\nExecStart=false\\n' >/run/systemd/system/{unit}")
    sh(fleet, f"systemctl daemon-reload; ! systemctl start {unit}")
    assert [unit, ""] == [shell.run(units.failing(name)).stdout for name in ("dpkg", "sed")]
    sh(fleet, f"rm /run/systemd/system/{unit}; systemctl daemon-reload; systemctl reset-failed")


def test_the_owners_key(fleet: Operations, key: Path) -> None:
    added = twice(fleet, "add-ssh-key", key=key.read_text())
    assert ["ssh-key-added", "ssh-key-unchanged"] == added
    assert logs_in(fleet, key, "muster", "sudo true")
    own = fleet.settings.ssh_key_file.with_suffix(".pub").read_text()
    with pytest.raises(InvalidRequest, match="does not come from"):
        preview(fleet, "remove-ssh-key", key=own)
    comment = key.read_text().split(maxsplit=2)[2]
    assert ["ssh-key-removed", "ssh-key-absent"] == twice(fleet, "remove-ssh-key", key=comment)
    assert not logs_in(fleet, key, "root")


def test_clean(fleet: Operations) -> None:
    def used() -> int:
        return 512 * sum(map(int, sh(fleet, USED).split()))

    sh(fleet, WASTE)
    before, promised = used(), preview(fleet, "clean-machines")
    [result] = fleet.run("clean-machines", PC).results
    assert ("cleaned", before - used()) == (result.outcome, result.count)
    assert f"frees {size_text(result.count)}" in promised
    left = sh(fleet, "ls /boot /var/cache/apt/archives /var/log/journal/other")
    assert {"vmlinuz-5.11.0-1-amd64", "system@new.journal"} <= set(left.split())
    assert not any(gone in left for gone in ("5.9.0", ".deb", "@old"))
    assert ["nothing-to-clean"] == fleet.run("clean-machines", PC).outcomes


def test_only_a_disk_that_is_gone_is_forgotten(fleet: Operations) -> None:
    disks = [
        {"device": "sda", "id": "S1", "health": "passed"},
        {"device": "sdb", "id": "S2", "health": "unknown", "state": "gone"},
    ]
    with fleet.registry.write() as session:
        row = machines.locked(session, PC)
        row.stored_health = Health.model_validate({"readings": {"smart": disks}})
    with pytest.raises(InvalidRequest, match="no missing disk"):
        preview(fleet, "forget-disk", disk="S1")
    assert ["disk-forgotten"] == fleet.run("forget-disk", PC, disk="s2").outcomes
    assert ["S1"] == [each.id for each in fleet.machine(PC).health.readings.smart or ()]


def test_groups_of_a_machine_that_is_off(fleet: Operations) -> None:
    laboratory.stop(fleet.settings, PC)
    try:
        assert ["group-added", "group-already-in"] == twice(fleet, "add-to-group", group="Room-1")
        assert "room_1:" in (fleet.settings.inventory_dir / "machines.yaml").read_text()
        assert "leaves" in preview(fleet, "remove-from-group", group="room_1", machine="room-1")
        assert ["group-removed", "group-not-in"] == twice(
            fleet, "remove-from-group", group="room_1"
        )
        assert {} == fleet.machine(PC).labels
    finally:
        laboratory.boot(fleet.settings, PC)


@pytest.mark.long
@pytest.mark.timeout(1800)
def test_all_survives_the_playbook_and_a_reinstallation(fleet: Operations, key: Path) -> None:
    def check() -> None:
        assert "NZ" in sh(fleet, "date +%Z")
        assert logs_in(fleet, key, "bob", "sudo true")
        assert logs_in(fleet, key, "root")
        assert "eve" not in sh(fleet, "cut -d: -f1 /etc/passwd").split()

    for flow, values in (
        ("set-timezone", {"zone": "Auckland"}),
        ("add-user", {"user": "bob", "keys": [key.read_text()], "sudo": True}),
        ("add-user", {"user": "eve"}),
        ("remove-user", {"user": "eve"}),
        ("add-ssh-key", {"key": key.read_text()}),
    ):
        assert "COMPLETED" == fleet.run(flow, PC, **values).state
    run_role(fleet)
    check()
    assert "changed=0" in run_role(fleet)

    # The new system gets the old host key, which saves a call home.
    host_key = "/etc/ssh/ssh_host_ed25519_key"
    own = fleet.settings.ssh_key_file.with_suffix(".pub").read_bytes()
    files = [
        InjectedFile("/root/.ssh/authorized_keys", own, 0o600),
        InjectedFile(host_key, f"{sh(fleet, f'cat {host_key}')}\n".encode(), 0o600),
        InjectedFile(f"{host_key}.pub", sh(fleet, f"cat {host_key}.pub").encode()),
    ]
    laboratory.destroy(fleet.settings, PC)
    assert fleet.machine(PC).address == laboratory.boot(fleet.settings, PC, files).address
    assert "" == sh(fleet, "ls /home")
    run_role(fleet)
    check()
