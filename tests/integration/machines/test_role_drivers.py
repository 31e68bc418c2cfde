"""Microcode, firmware and drivers on a Debian 13 with made-up hardware, and foreign programs."""

import json
import shutil
import sys
from pathlib import Path

import pytest

from fleet.home.apt.sources import debian_sources, find_mirrors
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.integration.machines.test_role_common_faults import CONSUL, Debian, debian, digest
from tests.support.fake_hardware import fake_pc, put
from tests.unit.models.test_graphics import NVIDIA

__all__ = ["debian"]
pytestmark = [pytest.mark.root, pytest.mark.timeout(600)]

SOURCES = "/etc/apt/sources.list.d/debian.sources"
# A mirror of empty packages with these components. NVIDIA's module does not compile.
FAKE_MIRROR = r"""
set -e
: > /etc/apt/sources.list
mkdir -p /mirror/dists/trixie && cd /mirror
printf '%s\n' 'Suite: trixie' 'Date: Wed, 01 Jan 2020 00:00:00 UTC' \
    "Components: $*" 'SHA256:' > dists/trixie/Release
for component; do
    list=$component/binary-amd64/Packages
    mkdir -p "dists/trixie/${list%/*}"
    case $component in
        main) names=linux-headers-amd64 ;;
        contrib) names=nvidia-support ;;
        non-free) names='nvidia-kernel-dkms nvidia-driver-libs nvidia-vulkan-icd nvidia-smi' ;;
        *) names='intel-microcode firmware-amd-graphics' ;;
    esac
    for name in $names; do
        mkdir -p "/tmp/$name/DEBIAN"
        printf '%s\n' "Package: $name" 'Version: 1' 'Architecture: all' \
            'Maintainer: a test <root@localhost>' 'Description: fake' |
            tee "/tmp/$name/DEBIAN/control"
        printf '%s\n' '#!/bin/sh' "[ $name != nvidia-kernel-dkms ]" > "/tmp/$name/DEBIAN/postinst"
        chmod 755 "/tmp/$name/DEBIAN/postinst"
        dpkg-deb -Znone --build "/tmp/$name" "$name.deb" > /dev/null
        stat --printf 'Filename: %n\nSize: %s\n' "$name.deb"
        printf 'SHA256: %s\n\n' "$(sha256sum "$name.deb" | cut -c -64)"
    done > "dists/trixie/$list"
    (cd dists/trixie; echo " $(sha256sum "$list" | cut -c -64) $(stat -c %s "$list") $list") \
        >> dists/trixie/Release
done
printf '%s\n' 'Types: deb' 'URIs: file:/mirror' 'Suites: trixie' 'Components: main' 'Trusted: yes' \
    > /etc/apt/sources.list.d/debian.sources
"""


def prepared(debian: Debian, components: str, *cards: str) -> str:
    """Give the Debian these cards and a fake mirror; return the command that the role runs."""
    sent = debian.room / "sent"
    fake_pc(sent, *cards)
    shutil.copy(PRODUCT / "roles/common/files/muster_drivers.py", sent)
    mirror = put(sent, "mirror.sh", FAKE_MIRROR)
    assert "made" == debian.run(f"sh {mirror} {components} && echo made")
    return f"python3 {sent}/muster_drivers.py --root {sent}"


def test_a_pc_gets_its_firmware_once_and_asks_for_a_reboot(debian: Debian) -> None:
    """The mirror lacks NVIDIA's components, which costs only that driver."""
    command = prepared(debian, "main non-free-firmware", "1002:67df", "10de:1c03")
    before = debian.run(f"cat {SOURCES} /run/reboot-required")
    assert "A real run installs intel-microcode" in debian.run(f"{command} --check")
    assert before == debian.run(f"cat {SOURCES} /run/reboot-required")
    assert 1 == debian.play("drivers", __common_hardware_root=str(debian.room / "sent"))
    assert "The mirror does not give contrib, non-free" in debian.output()
    assert "Components: main non-free-firmware" == debian.run(f"grep Components {SOURCES}")
    asking = debian.run("cat /run/reboot-required /run/reboot-required.pkgs")
    assert ["intel-microcode", "firmware-amd-graphics"] == asking.split()
    assert "" == debian.run(f"{command} --no-nvidia")


def test_a_driver_that_does_not_compile_is_rolled_back(debian: Debian) -> None:
    said = debian.run(prepared(debian, "main non-free-firmware contrib non-free", "10de:1c03"))
    assert "warning: Could not install linux-headers-amd64, nvidia-kernel-dkms" in said
    assert "" == debian.run("dpkg --audit; dpkg --get-selections | grep nvidia")


def test_a_pc_with_only_the_frozen_mirror_gets_a_warning(debian: Debian) -> None:
    command = prepared(debian, "main")
    said = debian.run(f"mv {SOURCES} /etc/apt/sources.list.d/muster.sources; {command}; echo $?")
    assert said.endswith("does not have Debian's own archives.\n0")


def test_an_arm_machine_is_not_given_an_x86_consul(debian: Debian) -> None:
    (debian.room / "python").symlink_to(sys.executable)
    file = debian.room / "consul"
    file.write_bytes(b"\x7fELF\x02\x01\x01" + bytes(9) + b"\x02\x00\x3e\x00")
    with pytest.raises(AssertionError, match=r"is not a program for localhost \(aarch64\)"):
        debian.play(
            "file",
            f"--extra-vars={json.dumps({'ansible_facts': {'architecture': 'aarch64'}})}",
            **CONSUL | {"with_facts": False},
            ansible_python_interpreter=str(debian.room / "python"),
            hashicorp_file=str(file),
            hashicorp_file_sha256=digest(file),
        )


@pytest.mark.long
def test_debian_has_the_packages(debian: Debian, tmp_path: Path) -> None:
    """Microcode and firmware are installed; NVIDIA's driver is only simulated."""
    command, sent = prepared(debian, "main", "1002:67df", "8086:1912"), debian.room / "sent"
    put(sent, "sources", debian_sources(find_mirrors(Settings(home=tmp_path)), "trixie"))
    for name in ("resolv.conf", "hosts"):
        shutil.copy(f"/etc/{name}", sent)
        debian.run(f"cp --remove-destination {sent}/{name} /etc")
    debian.run(f"cp {sent}/sources {SOURCES}")
    assert 1 == debian.play("drivers", __common_hardware_root=str(sent))
    assert "warning:" not in debian.output()
    assert "" == debian.run(f"{command}; ls /lib/firmware/amdgpu /lib/firmware/i915 > /dev/null")
    debian.run(f"sed -i '/^Components/s/$/ contrib non-free/' {SOURCES}; apt-get update")
    simulate = "apt-get --simulate --no-remove --no-install-recommends install"
    said = debian.run(f"{simulate} {NVIDIA} amd64-microcode")
    assert "Inst nvidia-kernel-dkms (550." in said
    assert "Inst nvidia-modprobe" in said
    assert "Inst xserver-xorg" not in said
