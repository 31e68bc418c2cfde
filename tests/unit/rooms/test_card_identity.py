"""Finding a card again, and its firmware. The samples have the shapes of published reports."""

import runpy
from pathlib import Path

import pytest

from fleet.rooms.card_identity import identities, present_name
from standalone.base.product import PRODUCT


def usb(number: int, name: str, port: int, usb_id: str = "0d8c:013c") -> str:
    return (
        f"{number:2} [{name:15}]: USB-Audio - USB PnP Sound Device\n"
        f"{'':22}C-Media USB PnP Sound Device at usb-0000:00:14.0-{port}, full speed\n"
        f"/proc/asound/card{number}/usbid:{usb_id}\n"
    )


def onboard(number: int, name: str, address: str, irq: int) -> str:
    return (
        f"{number:2} [{name:15}]: HDA-Intel - HD-Audio Generic\n"
        f"{'':22}HD-Audio Generic at {address} irq {irq}\n"
    )


@pytest.mark.parametrize(
    ("now", "name"),
    [
        (usb(1, "Device", 3, "1b3f:2008") + usb(10, "Device_1", 4), "Device_1,DEV=1"),
        (usb(1, "Device", 3) + usb(2, "Device_1", 2), "Device_1,DEV=1"),
        (usb(1, "Device_1", 3) + usb(2, "Device", 4), "Device,DEV=1"),
        (usb(1, "Device", 2, "1b3f:2008"), None),
        ("--- no soundcards ---\n", None),
    ],
)
def test_a_usb_card_is_found_by_its_product_and_then_by_its_port(now: str, name: str | None):
    stored = identities(usb(1, "Device", 2))["Device"]
    assert name == present_name("Device,DEV=1", stored, identities(now))


def test_onboard_cards_are_told_apart_by_address_whatever_their_interrupt():
    stored = identities(onboard(1, "Generic_1", "0xfd3c0000", 80))["Generic_1"]
    now = onboard(0, "Generic", "0xfd3c0000", 91) + onboard(1, "Generic_1", "0xfd3c8000", 80)
    assert "Generic" == present_name("Generic_1", stored, identities(now))


@pytest.mark.parametrize(
    ("vendor", "kind", "driver", "is_needed"),
    [
        ("0x8086", "0x040380", "sof-audio-pci-intel-cnl", True),
        ("0x8086", "0x040100", None, True),
        ("0x8086", "0x040380", "snd_hda_intel", False),
        ("0x8086", "0x040300", None, False),
        ("0x1102", "0x040100", None, False),
    ],
)
def test_only_intels_dsp_gets_firmware(tmp_path: Path, vendor, kind, driver, is_needed):
    drivers = runpy.run_path(str(PRODUCT / "roles/common/files/muster_drivers.py"))
    (device := tmp_path / "sys/bus/pci/devices/0000:00:1f.3").mkdir(parents=True)
    (device / "vendor").write_text(vendor)
    (device / "class").write_text(kind)
    if driver:
        (device / "driver").symlink_to(f"../../drivers/{driver}")
    sets = drivers["choose"](drivers["read_pc"](tmp_path)).sets
    assert is_needed == (("firmware-sof-signed",) in sets)
