"""Graphics cards and microcode: what a PC gets, and what Muster then says about its cards."""

import runpy
import subprocess
from pathlib import Path

import pytest

from cli.commands.machine import _print_machine
from fleet.base.messages import LANGUAGES
from fleet.machines.readings.records import Health
from fleet.machines.readings.table import parse_readings
from fleet.machines.records import Machine
from fleet.models.graphics import NVIDIA_DEVICES, cards_of
from monitor.probe import SCRIPT
from standalone.base.product import PRODUCT
from tests.support.fake_hardware import fake_pc, put
from tests.unit.models.test_model_placement import machine

DRIVERS = runpy.run_path(str(PRODUCT / "roles/common/files/muster_drivers.py"))
FIRMWARE, ALL = "non-free-firmware", "non-free-firmware contrib non-free"
NVIDIA = "linux-headers-amd64 nvidia-kernel-dkms nvidia-driver-libs nvidia-vulkan-icd nvidia-smi"
RX_580, GTX_1060 = f"1002:67df amdgpu {8 << 30}", "10de:1c03"
UNIT = "muster-graphics.service"
FILES = {
    "firmware": ("lib/firmware/amdgpu/polaris10_mc.bin", ""),
    "driver": ("usr/bin/nvidia-smi", "#!/bin/sh\necho '00000000:0A:00.0, 6144'\n"),
    "placed": ("srv/muster/experts/serve", ""),
    "unit": (f"etc/systemd/system/{UNIT}", ""),
    "client": ("proc/net/tcp", "   1: 0100007F:15D2 0100007F:A3F2 01 00000000:00000000\n"),
    "listening": ("proc/net/tcp", "   0: 0100007F:15D2 00000000:0000 0A 00000000:00000000\n"),
    "container": ("run/systemd/container", ""),
}
LINKS = {
    "enabled": f"etc/systemd/system/multi-user.target.wants/{UNIT}",
    "active": f"run/systemd/units/invocation:{UNIT}",
}


@pytest.mark.parametrize(
    ("cards", "kind", "components", "packages", "warning"),
    [
        ("8086:0412", "", FIRMWARE, "intel-microcode", ""),
        ("8086:2e32", "", FIRMWARE, "intel-microcode", ""),
        ("8086:1912", "", FIRMWARE, "intel-microcode firmware-intel-graphics", ""),
        ("1002:67df 1002:67df", "secure", FIRMWARE, "intel-microcode firmware-amd-graphics", ""),
        (GTX_1060, "", ALL, f"intel-microcode {NVIDIA}", ""),
        (GTX_1060, "secure", FIRMWARE, "intel-microcode", "Secure Boot"),
        (GTX_1060, "declined", FIRMWARE, "intel-microcode", ""),
        ("10de:1187", "", FIRMWARE, "intel-microcode", "does not support"),
        ("10de:2b85", "", FIRMWARE, "intel-microcode", "does not support"),
        ("1234:1111", "virtual", "", "", ""),
        ("10de:1eb8", "virtual", ALL, NVIDIA, ""),
    ],
)
def test_what_a_pc_gets(
    tmp_path: Path, *, cards: str, kind: str, components: str, packages: str, warning: str
) -> None:
    flags = "lm hypervisor" if kind == "virtual" else "lm"
    fake_pc(tmp_path, *cards.split(), secure_boot=kind == "secure", flags=flags)
    choice = DRIVERS["choose"](DRIVERS["read_pc"](tmp_path), nvidia=kind != "declined")
    assert components.split() == list(choice.components)
    assert packages.split() == [name for each in choice.sets for name in each]
    assert ([True] if warning else []) == [warning in each for each in choice.warnings]


def test_an_amd_cpu_gets_its_own_microcode() -> None:
    assert (("amd64-microcode",),) == DRIVERS["choose"](DRIVERS["Pc"]("AuthenticAMD")).sets


def test_a_machine_that_muster_did_not_install_gets_nothing(tmp_path: Path) -> None:
    fake_pc(tmp_path, "10de:1187")
    (tmp_path / "usr/share/keyrings/muster-archive.asc").unlink()
    assert [] == list(DRIVERS["configure"](tmp_path, nvidia=True, check=True))


def test_components_are_added_once() -> None:
    sources = "Components: main\n# Components: x\n\nComponents: main non-free-firmware\n"
    wanted = sources.replace("main\n", "main non-free\n").replace("ware\n", "ware non-free\n")
    assert wanted == DRIVERS["with_components"](sources, ["non-free"])
    assert wanted == DRIVERS["with_components"](wanted, ["non-free"])


def test_the_role_and_the_status_agree_on_the_supported_cards() -> None:
    assert NVIDIA_DEVICES == DRIVERS["NVIDIA_DEVICES"]


def probed(root: Path, card: str, has: str) -> Machine:
    """A machine whose readings the real probe took from made-up files."""
    fake_pc(root, card, secure_boot="secure" in has)
    for word in has.split():
        if word in FILES:
            put(root, *FILES[word]).chmod(0o755)
        elif word in LINKS:
            (root / LINKS[word]).parent.mkdir(parents=True)
            (root / LINKS[word]).symlink_to("elsewhere")
    command = ["sh", "-c", f'. {SCRIPT} < /dev/null; graphics "$0"', root]
    said = subprocess.run(command, capture_output=True, text=True, check=False).stdout
    readings = parse_readings(f"{said}muster_reboot_required {int('reboot' in has)}\n")
    health = Health.model_validate_json(Health(readings=readings).model_dump_json())
    return machine("pc", gpus=[{"pci_id": card[:9]}]).model_copy(update={"health": health})


@pytest.mark.parametrize(
    ("card", "has", "state"),
    [
        ("8086:1912 i915", "", "other"),
        ("1002:67df", "reboot", "no-firmware"),
        ("1002:67df", "firmware reboot", "reboot"),
        ("1002:67df", "firmware", "not-loaded"),
        ("1002:6779 radeon", "firmware", "too-old"),
        (f"1002:15d8 amdgpu {512 << 20}", "firmware", "too-small"),
        ("10de:1187 nouveau", "", "too-old"),
        ("10de:2b85", "", "too-new"),
        (f"{GTX_1060} nouveau", "", "no-driver"),
        (f"{GTX_1060} nouveau", "secure", "secure-boot"),
        (f"{GTX_1060} nouveau", "driver reboot", "reboot"),
        (f"{GTX_1060} nvidia", "driver secure", "absent"),
        (RX_580, "placed", "no-build"),
        (RX_580, "placed unit", "off"),
        (RX_580, "placed unit enabled", "failed"),
        (RX_580, "placed unit enabled active listening", "idle"),
        (RX_580, "placed unit enabled active client", "used"),
    ],
)
def test_why_a_card_is_used_or_not(tmp_path: Path, card: str, has: str, state: str) -> None:
    (found,) = cards_of(probed(tmp_path, card, has))
    assert state == found.state
    assert len(LANGUAGES) == len({found.sentence("pc", language) for language in LANGUAGES})


def test_machine_show_has_the_memory_of_an_nvidia_card_and_its_state(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    _print_machine(probed(tmp_path, f"{GTX_1060} nvidia", "driver active client"))
    assert "NVIDIA 10de:1c03, 6 GiB, nvidia, used by a" in capsys.readouterr().out


def test_a_container_does_not_count_the_cards_of_its_host(tmp_path: Path) -> None:
    assert [] == cards_of(probed(tmp_path, RX_580, "container"))
