"""SSH: options, pins, proxies, and what a look at a machine amounts to."""

import json
import os
import stat
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from cli.commands.init import make_site
from clients.ssh.verification import judge
from fleet.cluster.inventory import refresh
from fleet.home.settings import Settings
from fleet.machines import ssh_logins
from fleet.machines.ssh_logins import Login, login
from fleet.machines.ssh_options import proxy_command, ssh_command, ssh_options
from standalone.base.errors import InvalidRequest, SetupFailed, VerificationFailed
from standalone.base.product import PRODUCT
from tasks.machines.ssh import ensure_operator_key, pin_fleet, pin_host_keys
from tests.unit.machines.test_inventory_view import KEY, machine


def test_every_connection_is_pinned(tmp_path: Path) -> None:
    """Strict checking against the machine's own file, under its id, and nobody's agent or keys."""
    options = ssh_options(Settings(home=tmp_path, connect_timeout=7), machine("node-1"))
    assert options[::2] == ["-o"] * (len(options) // 2)
    assert {
        "StrictHostKeyChecking=yes",
        f'UserKnownHostsFile="{tmp_path}/known_hosts/id-of-node-1"',
        "GlobalKnownHostsFile=/dev/null",
        "HostKeyAlias=id-of-node-1",
        "CheckHostIP=no",
        "UpdateHostKeys=no",
        "IdentitiesOnly=yes",
        "BatchMode=yes",
        "ConnectTimeout=7",
        "RemoteCommand=none",
        "RequestTTY=no",
    } == set(options[1::2])


def test_a_home_with_odd_letters_is_quoted() -> None:
    """Blanks and percent signs mean nothing to ssh."""
    options = ssh_options(Settings(home=Path("/a b/100%")), machine("node-1"))
    assert 'UserKnownHostsFile="/a b/100%%/known_hosts/id-of-node-1"' in options


@pytest.mark.parametrize(
    ("proxies", "address", "expected"),
    [
        ((), "10.0.0.3", None),
        (("10.0.0.0/24=nc %h %p",), "10.0.0.3", "nc %h %p"),
        (("10.0.0.0/24=nc %h %p",), "10.0.1.3", None),
        (("10.0.0.0/24=nc %h %p",), "fd00::3", None),
        (("fd00::/8=nc -6 %h %p",), "fd00::3", "nc -6 %h %p"),
        (("10.0.0.0/24=first", "10.0.0.0/8=second"), "10.0.0.3", "first"),
        (("10.0.0.0/24=env A=b nc %h %p",), "10.0.0.3", "env A=b nc %h %p"),
    ],
)
def test_the_first_network_that_holds_the_address_counts(
    proxies: tuple[str, ...], address: str, expected: str | None
) -> None:
    """Addresses outside of every network are reached directly."""
    assert expected == proxy_command(proxies, address)


@pytest.mark.parametrize("entry", ["nonsense", "10.0.0.0/24", "10.0.0.0/24=", "10.0.0.3/24=nc"])
def test_a_damaged_proxy_entry_is_named(entry: str) -> None:
    """The error shows the entry's form."""
    with pytest.raises(SetupFailed, match="MUSTER_SSH_PROXIES"):
        proxy_command((entry,), "10.0.0.3")


@pytest.mark.parametrize(
    ("file", "text", "expected"),
    [
        ("inventory/host_vars/node-1.yml", "ansible_port: 2222", Login(user="root", port=2222)),
        ("inventory/host_vars/node-2.yml", "ansible_port: 2222", Login(user="root")),
        ("inventory/group_vars/media.yml", "ansible_port: '2222'", Login(user="root", port=2222)),
        (
            "inventory/own.ini",
            "[machines]\nnode-1 ansible_port=2222",
            Login(user="root", port=2222),
        ),
        ("host_vars/node-1/ssh.yaml", "ansible_user: admin", Login(user="admin")),
        ("inventory/host_vars/node-1.yml", "ansible_port: '{{ other }}'", Login(user="root")),
        ("inventory/host_vars/node-1.yml", "ansible_port: [", Login(user="root")),
        (
            "inventory/static.yaml",
            "machines: {vars: {ansible_ssh_extra_args: -o ProxyJump=gate}}",
            Login(user="root", options=("-o", "ProxyJump=gate")),
        ),
    ],
)
def test_muster_logs_in_as_ansible_does(
    tmp_path: Path, file: str, text: str, expected: Login
) -> None:
    """Otherwise a machine whose sshd was moved is configured, and then called switched off."""
    node = machine("node-1", labels={"media": ""})
    settings = Settings(home=tmp_path / "home", site=tmp_path, playbook=tmp_path / "playbook.yaml")
    refresh(settings, lambda: [node])
    make_site(tmp_path)
    path = tmp_path / file
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    assert expected == login(settings, node)
    command = ssh_command(settings, node)
    port = [] if expected.port is None else ["-p", str(expected.port)]
    assert ["ssh", *port, "-o"] == command[: len(port) + 2]
    assert expected.user == command[command.index("-l") + 1]
    assert set(expected.options) <= set(command)


def test_an_inventory_without_logins_costs_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Ansible is not started for the inventory that everybody begins with."""
    monkeypatch.setattr(sys, "executable", "/nowhere/python")
    make_site(tmp_path)
    for site in (tmp_path, PRODUCT):
        settings = Settings(home=tmp_path, site=site, playbook=site / "playbook.yaml")
        assert [] == list(ssh_logins._files_with_logins(settings))


def test_host_keys_are_pinned_under_the_machines_id(tmp_path: Path) -> None:
    """One line a key; the second pinning writes nothing; other keys replace the file."""
    settings = Settings(home=tmp_path)
    first = pin_host_keys(settings, machine("node-1"))
    assert first.changed
    assert f"id-of-node-1 {KEY}\n" == first.path.read_text()
    before = first.path.stat().st_ino
    assert not pin_host_keys(settings, machine("node-1", address="10.0.0.9")).changed
    assert before == first.path.stat().st_ino
    assert pin_host_keys(settings, machine("node-1", ssh_host_keys=(KEY, KEY))).changed


def test_pins_and_inventory_survive_a_power_cut(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each is on the disk, whole, before it takes the old one's place."""
    synced: dict[str, str] = {}

    def note(descriptor: int) -> None:
        path = Path(os.readlink(f"/proc/self/fd/{descriptor}"))
        if path.is_file():
            synced[path.parent.name] = path.read_text()

    monkeypatch.setattr(os, "fsync", note)
    settings = Settings(home=tmp_path)
    pins = pin_host_keys(settings, machine("node-1")).path
    view = refresh(settings, lambda: [machine("node-1")]).path
    assert {"known_hosts": pins.read_text(), "inventory": view.read_text()} == synced


def test_a_machine_without_keys_cannot_be_pinned(tmp_path: Path) -> None:
    """There is no first use to trust."""
    with pytest.raises(InvalidRequest, match="node-1 has no SSH host keys"):
        pin_host_keys(Settings(home=tmp_path), machine("node-1", ssh_host_keys=None))


def test_the_operators_key_is_made_once(tmp_path: Path) -> None:
    """ed25519, for nobody else to read; a lost public half comes back."""
    settings = Settings(home=tmp_path)
    path = ensure_operator_key(settings)
    public = path.with_name(f"{path.name}.pub")
    assert 0o600 == stat.S_IMODE(path.stat().st_mode)
    before = (path.read_bytes(), public.read_text().split()[:2])
    public.unlink()
    assert path == ensure_operator_key(settings)
    assert before == (path.read_bytes(), public.read_text().split()[:2])


@pytest.mark.parametrize(
    ("change", "remedy"),
    [
        (lambda key: key.replace(b"\n", b"\r\n"), "sed -i"),
        (bytes.rstrip, "sed -i"),
        (lambda _: b"PuTTY-User-Key-File-3: ssh-ed25519\n", "puttygen"),
        (lambda _: b"ssh-ed25519 AAAA me\n", "the private one"),
    ],
)
def test_a_key_that_ssh_cannot_read_is_refused_at_the_start(
    tmp_path: Path, change: Callable[[bytes], bytes], remedy: str
) -> None:
    """Otherwise each machine would seem to refuse it."""
    settings = Settings(home=tmp_path)
    path = ensure_operator_key(settings)
    path.write_bytes(change(path.read_bytes()))
    with pytest.raises(SetupFailed) as refused:
        ensure_operator_key(settings)
    assert remedy in refused.value.remedy


def test_the_halves_of_the_key_belong_together(tmp_path: Path) -> None:
    """Somebody may bring a key of their own, and leave the old one's public half."""
    path = ensure_operator_key(Settings(home=tmp_path / "a"))
    other = ensure_operator_key(Settings(home=tmp_path / "b"))
    path.write_bytes(other.read_bytes())
    with pytest.raises(SetupFailed, match="does not belong to"):
        ensure_operator_key(Settings(home=tmp_path / "a"))


@pytest.mark.parametrize("suffix", ["", ".pub"])
def test_a_key_that_a_power_cut_emptied_is_made_again(tmp_path: Path, suffix: str) -> None:
    """An empty file opens no machine, and nobody would look for it."""
    settings = Settings(home=tmp_path)
    path = ensure_operator_key(settings)
    path.with_name(f"{path.name}{suffix}").write_bytes(b"")
    ensure_operator_key(settings)
    assert path.read_text().startswith("-----BEGIN OPENSSH PRIVATE KEY-----")
    assert path.with_name(f"{path.name}.pub").read_text().startswith("ssh-ed25519 ")


def facts(**changes: str) -> str:
    return json.dumps(
        {"name": "node-1", "machine_id": "id-of-node-1", "roles": ["common"]} | changes
    )


def test_a_machine_as_it_should_be_is_verified() -> None:
    """Hostname and facts agree with the registry."""
    seen = judge(machine("node-1"), f"node-1\n{facts()}\n")
    assert ("node-1", "id-of-node-1", ("common",)) == (seen.hostname, seen.machine_id, seen.roles)


@pytest.mark.parametrize(
    ("output", "words"),
    [
        (f"debian\n{facts()}", "hostname 'debian'"),
        (f"node-1\n{facts(name='node-2')}", "name in its facts 'node-2'"),
        (f"node-1\n{facts(machine_id='other')}", "another machine: 'other'"),
        ("node-1\n{not json", "damaged"),
        ("node-1\n[]", "damaged"),
        ("node-1\n", "damaged"),
        ("", "damaged"),
        ("x" * 100_000, "damaged"),
    ],
)
def test_a_machine_that_differs_is_refused(output: str, words: str) -> None:
    """The error says what differs and stays short, whatever the machine prints."""
    with pytest.raises(VerificationFailed, match=words) as caught:
        judge(machine("node-1"), output)
    assert len(str(caught.value)) < 400


def test_a_task_can_be_delegated_to_any_machine(tmp_path: Path) -> None:
    """Their keys are pinned; one that never called home has none."""
    fleet = [machine("node-1"), machine("node-2"), machine("new", address=None, ssh_host_keys=None)]
    pin_fleet(Settings(home=tmp_path), fleet)
    pinned = {path.name for path in Settings(home=tmp_path).known_hosts_dir.iterdir()}
    assert {"id-of-node-1", "id-of-node-2"} == pinned
