"""A UEFI PC's way through GRUB's route, and the offers that dnsmasq makes from it."""

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from fleet.home.settings import Settings
from fleet.machines.installation import assets
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from netboot.boot import offers
from netboot.boot.rendering import GRUB_LOCAL_BOOT
from tests.support import pxe
from tests.support.boot import Pc, make_assets

SHIM, IPXE = "bootnetx64.efi", "snponly.efi"
NAME = "pc-123456"


@pytest.fixture
def boot_api(
    serve_api: Callable[..., Any],
    make_registry: Callable[[str], Registry],
    sqlite_url: str,
    settings: Settings,
) -> Any:
    """The API with small assets that have shim, and dnsmasq's folder."""
    make_assets(settings)
    for name in assets.SHIM_FILES:
        (assets.live_dir(settings) / name).parent.mkdir(parents=True, exist_ok=True)
        (assets.live_dir(settings) / name).touch()
    offers.hosts_dir(settings).mkdir(parents=True)
    return serve_api(make_registry(sqlite_url), settings)


def ask(api: Any, system: str) -> str:
    answer = api.http.get(f"/boot/grub?{Pc().grub(system)}")
    assert 200 == answer.status_code
    return answer.text


def approve(api: Any) -> None:
    body = {"disk": {"by": "serial", "value": "WD-WCAV5000"}, "wipe": True}
    path = f"/api/v1/machines/{NAME}/approve"
    api.http.post(path, json=body, headers=api.as_operator).raise_for_status()


def test_a_pc_with_empty_disks_waits(boot_api: Any) -> None:
    """It is registered, with its Secure Boot. After an invalid request it boots its own disk."""
    assert "/boot/waiting.cpio" in ask(boot_api, "none")
    with boot_api.registry.read() as session:
        found = machines.get(session, NAME)
    assert ("discovered", "uefi", True) == (found.state, found.firmware, found.secure_boot)
    assert GRUB_LOCAL_BOOT == ask(boot_api, "")


def test_a_pc_with_windows_reboots_once(boot_api: Any) -> None:
    """Even if it is offered shim again."""
    assert ask(boot_api, "other").endswith("\nreboot\n")
    assert GRUB_LOCAL_BOOT == ask(boot_api, "other")


def test_no_reboot_without_a_new_offer(boot_api: Any, settings: Settings) -> None:
    """If dnsmasq's folder cannot be written, GRUB starts the system itself."""
    offers.hosts_dir(settings).rmdir()
    assert GRUB_LOCAL_BOOT == ask(boot_api, "other")


@pytest.mark.parametrize("mode", ["dhcp", "proxy"])
def test_dnsmasq_follows_the_registry(
    boot_api: Any, settings: Settings, tmp_path: Path, mode: str
) -> None:
    """Shim while unknown, iPXE with a system, shim with a grant, iPXE without the API."""
    if os.geteuid() != 0:
        pytest.skip("network namespaces need root")
    mac, full, reserved = Pc().mac, "52:54:00:00:0f:11", "10.214.2.50"
    values = {
        "pxe_server_mode": mode,
        "pxe_server_hosts_dir": str(offers.hosts_dir(settings)),
        "pxe_server_full_ipxe_macs": [full],
        "pxe_server_reservations": [{"mac": mac, "address": reserved}],
        "pxe_server_dnsmasq_log": str(tmp_path / "dnsmasq.log"),
    }
    keeper, uefi = offers.Offers(settings, boot_api.registry), pxe.firmware(pxe.EFI_BC)
    with pxe.wire(tmp_path) as cable, pxe.dnsmasq(cable, **values):
        asks = pxe.discover if mode == "dhcp" else pxe.ask_boot_server

        def offered(to: str = mac) -> str:
            offer = asks(cable, uefi, mac=to)
            assert offer is not None
            return offer.file

        assert IPXE == offered()
        keeper.update()
        assert (SHIM, "ipxe.efi") == (offered(), offered(full))
        assert GRUB_LOCAL_BOOT == ask(boot_api, "linux")
        keeper.update()
        assert IPXE == offered()
        approve(boot_api)
        keeper.update()
        assert SHIM == offered()
        assert "/boot/waiting.cpio" in ask(boot_api, "linux")
        if mode == "dhcp":
            for options in (uefi | {77: b"iPXE"}, {60: b"d-i"}):
                offer = pxe.discover(cable, options, mac=mac)
                assert offer is not None
                assert reserved == offer.address
        keeper.withdraw()
        assert IPXE == offered()
