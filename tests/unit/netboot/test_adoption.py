"""Which systems are enrolled, and which login Muster chooses on a machine that is in use."""

import subprocess
from pathlib import Path

import pytest

from netboot.first_boot import installer
from netboot.first_boot.adoption import Access, Account, choose_access
from standalone.base.errors import SetupFailed

CLIENT = "192.0.2.7"
UBUNTU = "ID=ubuntu\nID_LIKE=debian"


@pytest.mark.parametrize(
    ("release", "files", "verdict"),
    [
        ('ID=debian\nVERSION_ID="12"', {}, "supported"),
        ('ID=debian\nVERSION_ID="13"', {}, "supported"),
        (UBUNTU, {"etc/debian_version": "trixie/sid"}, "derivative"),
        ('ID=linuxmint\nID_LIKE="ubuntu debian"', {}, "derivative"),
        ("ID=raspbian\nID_LIKE=debian", {"etc/debian_version": "12.5"}, "derivative"),
        ("ID=debian\nVERSION_ID=12", {"etc/rpi-issue": ""}, "derivative"),
        ("ID=debian\nVERSION_ID=13", {"usr/bin/pveversion": ""}, "derivative"),
        (UBUNTU, {"etc/debian_version": "bullseye/sid"}, "refused"),
        ("ID=debian\nVERSION_ID=11", {"usr/bin/pveversion": ""}, "refused"),
        ("ID=debian", {}, "refused"),
        ("ID=fedora\nVERSION_ID=13", {}, "refused"),
        (None, {}, "refused"),
    ],
)
def test_only_debian_and_its_derivatives_are_accepted(
    tmp_path: Path, release: str | None, files: dict[str, str], verdict: str
) -> None:
    for name, text in (files | ({"etc/os-release": release} if release else {})).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    script = (
        f'set -eu; fail() {{ echo refused; exit; }}\n{installer.system_check()}check_system "$0"\n'
        'echo "$support"'
    )
    done = subprocess.run(["sh", "-c", script, tmp_path], capture_output=True, check=True)
    assert verdict == done.stdout.decode().strip()


def accounts(**sshd: str) -> dict[str, Account]:
    settings = {"authorizedkeysfile": ".ssh/authorized_keys .ssh/authorized_keys2"} | sshd
    values = {key: tuple(value.split()) for key, value in settings.items()}
    return {
        "muster": Account(sshd=values, home="/home/muster", groups=("muster",), exists=False),
        "root": Account(sshd=values, home="/root", groups=("root",), exists=True),
        "anna": Account(sshd=values, home="/home/anna", groups=("anna", "sudo"), exists=True),
    }


def chosen(found: dict[str, Account], *, has_sudo: bool = True, allow: bool = False) -> Access:
    return choose_access(found, "anna", CLIENT, has_sudo=has_sudo, allow_sudo=allow)


@pytest.mark.parametrize(
    ("sshd", "user"),
    [
        ({"permitrootlogin": "no"}, "muster"),
        ({"allowusers": "anna m*@192.0.2.0/24"}, "muster"),
        ({"allowusers": "anna muster@10.*"}, "anna"),
        ({"allowusers": "anna muster@*,!192.0.2.7"}, "anna"),
        ({"allowusers": "anna root"}, "root"),
        ({"allowusers": "anna root", "permitrootlogin": "no"}, "anna"),
        ({"allowgroups": "sudo"}, "anna"),
        ({"denyusers": "muster", "denygroups": "root"}, "anna"),
        ({"authenticationmethods": "password publickey"}, "muster"),
    ],
)
def test_the_first_account_that_sshd_admits_is_chosen(sshd: dict[str, str], user: str) -> None:
    access = chosen(accounts(**sshd))
    assert (user, user == "muster") == (access.user, access.sudo)


@pytest.mark.parametrize(
    ("sshd", "reason"),
    [
        ({"pubkeyauthentication": "no"}, "PubkeyAuthentication no"),
        ({"authenticationmethods": "publickey,password"}, "AuthenticationMethods"),
        ({"authorizedkeysfile": "none"}, "AuthorizedKeysFile none"),
        ({"authorizedkeysfile": "/etc/ssh/keys_of_all"}, "for muster alone"),
        ({"allowusers": "anna"}, "--allow-sudo"),
    ],
)
def test_a_refusal_names_the_setting(sshd: dict[str, str], reason: str) -> None:
    with pytest.raises(SetupFailed) as refused:
        chosen(accounts(**sshd), has_sudo=False)
    assert reason in f"{refused.value.detail} {refused.value.remedy}"


def test_sudo_without_a_password_for_the_owner_is_in_the_preview() -> None:
    access = chosen(accounts(allowusers="anna"), has_sudo=False, allow=True)
    assert "Let anna use sudo WITHOUT A PASSWORD from now on" in access.changes


def test_the_key_goes_where_sshd_reads_it() -> None:
    assert "/home/muster/.ssh/authorized_keys" == chosen(accounts()).keys_file
    assert "/etc/keys/muster" == chosen(accounts(authorizedkeysfile="/etc/keys/%u")).keys_file


def test_a_persons_account_called_muster_is_not_taken_over() -> None:
    found = accounts()
    found["muster"] = found["muster"].model_copy(update={"exists": True, "comment": "Max"})
    with pytest.raises(SetupFailed, match="not Muster's"):
        chosen(found)
