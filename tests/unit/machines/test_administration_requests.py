"""Requests of everyday administration that are decided without a machine."""

from pathlib import Path

import pytest

from catalogue.entries import operations
from catalogue.machines.users import account_in
from catalogue.parameters import values_in
from catalogue.requests import examine, title
from cli.commands.operations import arguments_in
from fleet.home.configuration.choices import zone_named
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest
from tests.unit.machines.test_inventory_view import KEY, machine

FLEET = [
    machine("pc-1", labels={"rack": "attic", "cluster": "server"}, inventory_groups=["school"]),
    machine("nas"),
]


@pytest.mark.parametrize(
    ("said", "zone"),
    [
        ("EUROPE/berlin", "Europe/Berlin"),
        ("new york", "America/New_York"),
        ("utc", "UTC"),
        ("buenos aires", "America/Argentina/Buenos_Aires"),
        ("localtime", ""),
        ("Europe", ""),
    ],
)
def test_time_zones(said: str, zone: str) -> None:
    assert zone == zone_named(said)


@pytest.mark.parametrize(
    ("flow", "group", "reason"),
    [
        ("add-to-group", "all", "manages"),
        ("add-to-group", "cluster-server", "manages"),
        ("remove-from-group", "cluster", "manages"),
        ("add-to-group", "NAS", "name of a machine"),
        ("add-to-group", "rack", "rack=attic"),
        ("remove-from-group", "school", "your inventory"),
    ],
)
def test_groups_that_cannot_be_set(tmp_path: Path, flow: str, group: str, reason: str) -> None:
    given = {"machine": "pc-1", "group": group}
    with pytest.raises(InvalidRequest, match=reason):
        examine(Settings(home=tmp_path), FLEET, operations()[flow], given)


def test_only_the_command_line_reads_a_key_from_a_file(tmp_path: Path) -> None:
    (file := tmp_path / "anna.pub").write_text(KEY)
    add, typed = operations()["add-user"], {"user": "anna", "keys": [str(file)], "sudo": True}
    assert [KEY] == arguments_in(add.public, typed)["keys"]
    with pytest.raises(InvalidRequest, match="not a public SSH key"):
        examine(Settings(home=tmp_path), FLEET, add, typed | {"machine": "nas"})
    assert "Add the user anna on nas, with sudo" == title(add, typed | {"machine": "nas"})


@pytest.mark.parametrize("flow", ["add-ssh-key", "remove-ssh-key", "add-user"])
def test_a_private_key_is_refused_and_dropped(tmp_path: Path, flow: str) -> None:
    private = "PuTTY-User-Key-File-3: ssh-ed25519\nPrivate-Lines: 1\nsecret"
    operation = operations()[flow]
    given = {"machine": "nas", "user": "anna", "key": private, "keys": [KEY, private]}
    assert "secret" not in str(values_in(operation.parameters, given))
    with pytest.raises(InvalidRequest, match="private key"):
        examine(Settings(home=tmp_path), FLEET, operation, given)


@pytest.mark.parametrize(
    ("output", "is_reserved", "has_own_home"),
    [
        ("uid 1001\nhome /home/anna\ndisk ext2/ext3", False, True),
        ("uid 1001\nhome /home/anna\ndisk nfs", False, False),
        ("uid 1001\nhome /srv\ndisk xfs\nkey foreign", False, False),
        ("uid 1001\nhome /home/anna\nforeign", True, False),
        ("uid 999\nhome /", True, False),
        ("uid 65534\nhome /nonexistent", True, False),
    ],
)
def test_accounts(output: str, is_reserved: bool, has_own_home: bool) -> None:
    account = account_in("anna", output)
    assert (is_reserved, has_own_home) == (account.is_reserved, account.has_own_home)
