"""`muster machine add USER@HOST` on a machine that is in use, with the API on loopback only."""

import json
import os
import subprocess
from fnmatch import fnmatchcase

import pytest

from fleet.machines import careful
from fleet.machines.states import MachineState
from lab import machine as lab_machine
from lab.proxy_process import ensure_proxy
from standalone.base.product import PRODUCT
from tasks.machines.ssh import ensure_key
from tests.e2e.conftest import StartStand
from tests.support.muster_up import Stand

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]

PC, NAME, PORT = "lab-9", "attic", "2222"
PASSWORD = "anna's sudo pass phrase"
SET_UP = f"""set -e
export DEBIAN_FRONTEND=noninteractive
apt-get update; apt-get install --yes chrony
hostname Family-NAS; echo Family-NAS > /etc/hostname; echo '127.0.1.1 Family-NAS' >> /etc/hosts
useradd --create-home --groups sudo anna
printf '%s\\n' root:correct-horse "anna:{PASSWORD}" | chpasswd
install -d -o anna /home/anna/.ssh; echo "$1" > /home/anna/.ssh/authorized_keys
mkdir -p /etc/docker; echo '{{"data-root": "/srv/docker"}}' > /etc/docker/daemon.json
printf '%s\\n' 'Port {PORT}' 'PermitRootLogin no' 'PasswordAuthentication yes' \\
    > /etc/ssh/sshd_config.d/own.conf
systemctl disable --now ssh.socket; systemctl restart ssh.service
"""
OWNERS = """hostname; grep -E '^(root|anna):' /etc/shadow; sshd -T
dpkg-query --show --showformat '${Status}\\n' chrony; systemctl is-enabled chrony
cat /etc/hostname /etc/hosts /etc/docker/daemon.json /home/anna/.ssh/* /root/.ssh/*
sudo --list --other-user anna
"""
# sudo leaves a mark in the home of whoever uses it first.
FILES = """find /etc /usr/local /root/.ssh /home -type f ! -name ".sudo_as_*" -exec sha256sum {} +
find /etc /usr/local -type l -printf '%l  %p\\n'
"""
# What `useradd` and the package database write for what the preview names.
BY_THE_WAY = ("/etc/passwd*", "/etc/shadow*", "/etc/g*", "/etc/sub?id*", "/etc/*.wants/*")


@pytest.fixture(scope="module")
def stand(start_stand: StartStand) -> Stand:
    stand = start_stand(0)
    stand.start()
    stand.wait_until_up()
    ensure_proxy(stand.settings)
    lab_machine.boot(stand.settings, PC)
    key = ensure_key(stand.settings.home / "annas_key").with_suffix(".pub").read_text()
    command = lab_machine.console_command(stand.settings, PC, ["sh", "-c", SET_UP, "sh", key])
    subprocess.run(command, stdin=subprocess.DEVNULL, check=True, timeout=600)
    return stand


def add(
    stand: Stand, *arguments: str, typed: str = f"{PASSWORD}\n"
) -> subprocess.CompletedProcess[str]:
    home = stand.settings.home
    options = (
        f"ProxyCommand={stand.settings.ssh_proxies[0].partition('=')[2]}",
        f"IdentityFile={home}/annas_key",
        f"UserKnownHostsFile={home}/annas_known_hosts",
        "StrictHostKeyChecking=accept-new",
    )
    target = f"anna@{lab_machine.get_machine(stand.settings, PC).address}"
    command = [str(PRODUCT / "muster"), "machine", "add", target, "--port", PORT, "--name", NAME]
    done = subprocess.run(
        [*command, *(part for option in options for part in ("-o", option)), *arguments],
        input=typed,
        capture_output=True,
        text=True,
        env=os.environ | stand.settings.to_environment() | {"MUSTER_CONFIG": os.devnull},
        timeout=900,
        check=False,
    )
    assert PASSWORD not in done.stdout + done.stderr
    return done


def shell(stand: Stand, script: str) -> str:
    return stand.on_machine(PC, "sh", "-c", script)


def files(stand: Stand) -> set[str]:
    return set(shell(stand, FILES).splitlines())


def test_nothing_changes_without_a_confirmation(stand: Stand) -> None:
    before = files(stand)
    plan = add(stand, "--plan", "--json")
    assert 0 == plan.returncode, plan.stderr
    shown = json.loads(plan.stdout)
    assert (NAME, "muster", 2222) == (shown["name"], shown["user"], shown["port"])
    declined = add(stand, typed=f"wrong\n{PASSWORD}\nn\n")
    assert (1, True) == (declined.returncode, "Go ahead?" in declined.stderr), declined.stderr
    assert (set(), []) == (before ^ files(stand), stand.machines())


def test_a_login_that_does_not_work_is_rolled_back(stand: Stand) -> None:
    """PAM refuses what sshd's settings allow, which only a real login shows."""
    rule = "account requisite pam_succeed_if.so user != muster"
    shell(stand, f"sed -i '1i {rule}' /etc/pam.d/sshd")
    refused = add(stand, "--yes")
    shell(stand, "sed -i 1d /etc/pam.d/sshd")
    assert "Muster's login was removed again" in " ".join(refused.stderr.split())
    assert "PAM account configuration" in " ".join(refused.stderr.split())
    assert "" == shell(stand, "id -u muster; ls -d /home/muster /etc/sudoers.d/*muster*")
    assert [] == stand.machines()


def test_it_keeps_its_settings_when_added_and_configured_twice(stand: Stand) -> None:
    assert "127.0.0.1" == stand.settings.api_host
    owners, before = shell(stand, OWNERS), files(stand)
    assert {"Family-NAS", "install ok installed", "permitrootlogin no"} <= set(owners.splitlines())

    first = add(stand, "--yes", "--json")
    assert 0 == first.returncode, first.stderr + stand.explain()
    once = files(stand)
    second = add(stand, "--yes", "--json")
    assert 0 == second.returncode, second.stderr + stand.explain()

    assert json.loads(first.stdout)["job_id"] != json.loads(second.stdout)["job_id"]
    assert [(NAME, MachineState.READY)] == [(m.name, m.state) for m in stand.machines()]
    assert owners == shell(stand, OWNERS)
    assert set() == once ^ files(stand)
    assert PASSWORD not in shell(stand, "journalctl --no-pager")
    previewed = [f"{path}*" for paths in careful.CHANGES.values() for path in paths]
    changed = {line.partition("  ")[2] for line in before ^ once}
    told = (*previewed, *BY_THE_WAY)
    assert [] == [path for path in changed if not any(fnmatchcase(path, each) for each in told)]


def test_a_run_by_hand_keeps_them_too(stand: Stand) -> None:
    said = stand.muster("ansible", "playbook", "playbook.yaml", "--limit", NAME, seconds=600)
    assert "changed=0" in said


def test_with_allow_users_it_logs_in_as_the_owner_if_that_is_allowed(stand: Stand) -> None:
    shell(stand, "echo AllowUsers anna >> /etc/ssh/sshd_config.d/own.conf; systemctl reload ssh")
    before, sshd = files(stand), shell(stand, "sshd -T")
    refused = add(stand, "--yes")
    assert ("--allow-sudo" in refused.stderr, before) == (True, files(stand)), refused.stderr

    added = add(stand, "--yes", "--allow-sudo", "--allow", "hostname", "--no-cluster")
    assert 0 == added.returncode, added.stderr + stand.explain()
    assert "no_cluster keeps it out of the cluster" in added.stdout
    assert ("anna", NAME) == (stand.machine(NAME).ssh_user, shell(stand, "hostname"))
    assert sshd == shell(stand, "sshd -T")
