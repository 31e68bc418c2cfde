"""The pasted line and the role `docker` on a laboratory machine that has settings of its own."""

import json
import subprocess
from collections.abc import Iterator

import pytest

from clients.ssh.owner_login import owner_login
from lab import machine
from lab.proxy_process import ensure_proxy
from netboot.first_boot import adoption, installer
from standalone.base.product import PRODUCT
from tests.integration.machines.test_role_common import (
    NAME,
    PROGRAMS,
    Site,
    ansible_environment,
    boot,
    close_connections,
)
from tests.support.laboratory import laboratory

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1200)]

DAEMON = "/etc/docker/daemon.json"
REPORT = (
    "import sys; sys.path.append('/usr/local/lib/muster'); import muster_first_boot as script; "
    "print(script.report('http://127.0.0.1').get('careful'))"
)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("careful")
    with laboratory(folder / "home") as settings:
        ensure_proxy(settings)
        yield boot(settings, folder)
        close_connections(folder)


def paste(site: Site, fake_release: str) -> subprocess.CompletedProcess[str]:
    """Run the installer while the machine claims to be another system."""
    script = installer.install_script("http://127.0.0.1:9", [site.public_key])
    site.inside("sh", "-c", 'rm /etc/os-release; echo "$0" > /etc/os-release', fake_release)
    command = machine.console_command(site.settings, NAME, ["env", "MUSTER_TOKEN=t", "sh"])
    done = subprocess.run(command, input=script, capture_output=True, text=True, check=False)
    site.inside("ln", "-sf", "../usr/lib/os-release", "/etc/os-release")
    return done


def test_the_pasted_line_refuses_a_system_or_chooses_its_mode(site: Site) -> None:
    ubuntu = "ID=ubuntu\nID_LIKE=debian"
    assert "Nothing was changed" in paste(site, "ID=fedora").stderr
    site.inside("sh", "-c", "echo PermitRootLogin no > /etc/ssh/sshd_config.d/own.conf")
    assert "muster machine add USER@HOST" in paste(site, ubuntu).stderr
    site.inside("sh", "-c", "rm /etc/ssh/sshd_config.d/own.conf; test ! -e /etc/muster")

    assert "never run" in paste(site, ubuntu).stdout
    assert "True\n" == site.inside("python3", "-Bc", REPORT)
    assert 0 == paste(site, "ID=debian\nVERSION_ID=13").returncode
    assert "None\n" == site.inside("python3", "-Bc", REPORT)

    # As an earlier release has left it.
    site.inside("sh", "-c", "echo {} > /etc/ansible/facts.d/muster.fact")
    assert 0 == paste(site, "ID=debian\nVERSION_ID=11").returncode
    site.inside("systemctl", "stop", installer.UNIT_NAME)


def test_root_with_an_ssh_password_and_no_sudo_can_open_a_login(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    """As on Proxmox. ssh asks for the password once, for all commands."""
    prepare = (
        "echo root:correct-horse | chpasswd; apt-get purge --yes sudo; "
        "echo PermitRootLogin yes > /etc/ssh/sshd_config.d/own.conf; systemctl restart ssh"
    )
    site.inside("sh", "-ec", prepare)
    askpass, asked = site.folder / "askpass", site.folder / "asked"
    askpass.write_text(f"#!/bin/sh\necho once >> {asked}\necho correct-horse\n")
    askpass.chmod(0o700)
    monkeypatch.setenv("SSH_ASKPASS", str(askpass))
    monkeypatch.setenv("SSH_ASKPASS_REQUIRE", "force")
    options = [*site.ssh_options[1::2], "PubkeyAuthentication=no"]
    login = ("muster", "/home/muster/.ssh/authorized_keys", [site.public_key], True)
    with owner_login(f"root@{site.address}", options) as owner:
        assert "root" == owner.shell(adoption.first_look()).splitlines()[-2]
        owner.python(adoption.program("muster_login", "open_login", *login))
    assert "root\n" == site.ssh("sudo", "-n", "whoami", user="muster")
    assert "once\n" == asked.read_text()


def docker(site: Site, **variables: object) -> str:
    playbook = site.folder / "docker.yaml"
    playbook.write_text("- {hosts: machines, roles: [docker]}\n")
    done = subprocess.run(
        [PROGRAMS / "ansible-playbook", playbook, "--diff", "-e", json.dumps(variables)],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
        cwd=PRODUCT,
        env=ansible_environment(site.settings.home, site.folder),
    )
    assert 0 == done.returncode, done.stdout + done.stderr
    return done.stdout


def test_dockers_settings_are_kept_or_merged(site: Site) -> None:
    own = {"labels": ["secret=of-the-owner"], "log-opts": {"compress": "false"}}
    write = f'mkdir -p /etc/docker; echo "$0" > {DAEMON}; chmod 600 {DAEMON}'
    site.inside("sh", "-c", write, json.dumps(own))
    docker(site, muster_careful=True)
    assert f"{json.dumps(own)}\n" == site.inside("cat", DAEMON)

    assert "of-the-owner" not in docker(site)
    logs = {"compress": "false", "max-file": "3", "max-size": "10m"}
    merged = own | {"live-restore": True, "log-driver": "local", "log-opts": logs}
    written = json.loads(site.inside("cat", DAEMON))
    assert written.pop("default-address-pools")
    assert merged == written
    assert "600\n" == site.inside("stat", "--format=%a", DAEMON)

    other = {"log-driver": "journald", "live-restore": False}
    other["default-address-pools"] = [{"base": "10.99.0.0/16", "size": 24}]
    site.inside("sh", "-c", f"{write}; systemctl restart docker", json.dumps(other))
    assert "changed=0" in docker(site)

    site.inside("sh", "-c", f"rm {DAEMON}; systemctl reset-failed docker")
    docker(site)
    assert "local" == json.loads(site.inside("cat", DAEMON))["log-driver"]
