"""Which loader a UEFI PC is offered, and what GRUB is told."""

import pytest

from fleet.machines.registry.loaders import choose, is_member
from netboot.boot.asking import System, grub_report_of
from netboot.boot.grub_route import next_step
from netboot.boot.offers import ANY_MAC, offers
from tests.support.boot import Pc

ONE, OTHER = "52:54:00:00:00:01", "52:54:00:00:00:02"


@pytest.mark.parametrize(
    ("has_system", "is_granted", "secure_boot", "expected"),
    [
        (False, False, None, "shim"),
        (False, False, False, "shim"),
        (True, False, True, "ipxe"),
        (True, False, None, "ipxe"),
        (True, True, True, "shim"),
        (True, True, None, "shim"),
        (True, True, False, "ipxe"),
        (False, True, False, "ipxe"),
    ],
)
def test_the_loader_of_a_pc(
    has_system: bool, is_granted: bool, secure_boot: bool | None, expected: str
) -> None:
    """With a system it gets iPXE; with a grant, iPXE only if that is known to start."""
    assert expected == choose(has_system=has_system, is_granted=is_granted, secure_boot=secure_boot)


def test_a_failed_machine_is_a_member_if_it_has_called_home() -> None:
    """After a failed installation a PC may wait again; after a failed configuration it may not."""
    assert is_member("failed", has_called_home=True)
    assert not is_member("failed", has_called_home=False)
    assert is_member("installing", has_called_home=False)


@pytest.mark.parametrize(
    ("system", "holds", "expected"),
    [
        ("none", "", "wait"),
        ("none", "member", "local"),
        ("linux", "new", "local"),
        ("other", "new", "reboot"),
        ("other", "", "local"),
        ("other", "granted member new", "wait"),
    ],
)
def test_what_grub_does(system: System, holds: str, expected: str) -> None:
    """A system is started unless the PC has a grant, and a reboot is never repeated."""
    facts = {f"is_{name}": name in holds for name in ("granted", "member", "new")}
    assert expected == next_step(system, **facts)


def test_a_line_that_dnsmasq_has_read_is_replaced() -> None:
    """dnsmasq forgets nothing. Without shim among the boot files, all PCs get iPXE."""
    with_shim = offers({ONE, "../no-mac"}, [ONE, OTHER], has_shim=True)
    assert {ONE: "ipxe", OTHER: "shim", ANY_MAC: "shim"} == with_shim
    assert {"ipxe"} == set(offers({ONE}, [OTHER], has_shim=False).values())


@pytest.mark.parametrize(
    "query",
    ["", f"mac={ONE}", f"mac={ONE}&system=", "mac=x&system=none", f"{Pc().grub('none')}&system=x"],
)
def test_an_invalid_report_of_grub_is_not_read(query: str) -> None:
    """Above all, it never counts as empty disks."""
    assert grub_report_of(query.encode()) is None
