"""Install microcode, firmware and graphics drivers on a PC that Muster installed.

The role `common` runs this on the machine, with the standard library only. It prints one line for
each thing that it changed ("changed: …") or could not do ("warning: …").
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

_AMD, _INTEL, _NVIDIA = 0x1002, 0x8086, 0x10DE
# Maxwell to Ada: the span of nvidia.ids in Debian 13's nvidia-detect 550.163.01.
NVIDIA_DEVICES = range(0x1340, 0x2900)
# Intel's graphics before Skylake load no firmware.
_OLD_INTEL = (range(0x1900), range(0x2200, 0x3000), range(0x3500, 0x3600), range(0xA000, 0xA100))
# The PCI classes of Intel's sound devices that have a DSP.
_WITH_DSP = ("0x040100", "0x040380")
_MICROCODE = {"GenuineIntel": "intel-microcode", "AuthenticAMD": "amd64-microcode"}
# nvidia-driver would add an X server.
_DRIVER = ("nvidia-kernel-dkms", "nvidia-driver-libs", "nvidia-vulkan-icd", "nvidia-smi")
_FIRMWARE = "non-free-firmware"
# Every release's installation has left this file.
_INSTALLED_BY_MUSTER = "usr/share/keyrings/muster-archive.asc"
_SOURCES = Path("/etc/apt/sources.list.d/debian.sources")
_REBOOT = Path("/run/reboot-required")
_COMPONENTS = re.compile(r"^Components:(.*)$", re.MULTILINE)
_APT = ("apt-get", "--yes", "--no-install-recommends", "--option=DPkg::Lock::Timeout=120")


class Pc(NamedTuple):
    """`cards` are PCI vendors and devices; `kernel` is a flavour, such as amd64."""

    cpu: str
    cards: Sequence[tuple[int, int]] = ()
    is_virtual: bool = False
    secure_boot: bool = False
    kernel: str = "amd64"
    has_sof_sound: bool = False


class Choice(NamedTuple):
    """Each set of packages is installed whole or not at all."""

    components: tuple[str, ...]
    sets: tuple[tuple[str, ...], ...]
    warnings: tuple[str, ...]


def choose(pc: Pc, *, nvidia: bool = True) -> Choice:
    """What this PC needs. Pure."""
    sets: list[tuple[str, ...]] = []
    warnings, needs_nvidia = [], False
    if not pc.is_virtual and pc.cpu in _MICROCODE:
        sets.append((_MICROCODE[pc.cpu],))
    if pc.has_sof_sound:
        sets.append(("firmware-sof-signed",))
    for vendor, device in pc.cards:
        if vendor == _AMD:
            sets.append(("firmware-amd-graphics",))
        elif vendor == _INTEL and not any(device in old for old in _OLD_INTEL):
            sets.append(("firmware-intel-graphics",))
        elif vendor == _NVIDIA and nvidia:
            unused = f"The NVIDIA card 10de:{device:04x} gets no driver"
            if device not in NVIDIA_DEVICES:
                warnings.append(f"{unused}: Debian 13's version 550 does not support it.")
            elif pc.secure_boot:
                warnings.append(
                    f"{unused}: Secure Boot would refuse it. See docs/reference/models.md."
                )
            else:
                needs_nvidia = True
    components = (_FIRMWARE,) if sets or needs_nvidia or not pc.is_virtual else ()
    if needs_nvidia:
        sets.append((f"linux-headers-{pc.kernel}", *_DRIVER))
        components += ("contrib", "non-free")
    return Choice(components, tuple(dict.fromkeys(sets)), tuple(warnings))


def with_components(sources: str, wanted: Sequence[str]) -> str:
    """A `.sources` file in which every paragraph has these components. Pure."""
    return _COMPONENTS.sub(
        lambda line: " ".join([line[0], *(new for new in wanted if new not in line[1].split())]),
        sources,
    )


def read_pc(root: Path) -> Pc:
    cpuinfo = _read(root / "proc/cpuinfo")
    vendor = re.search(r"^vendor_id\s*: (\S+)", cpuinfo, re.MULTILINE)
    flavour = re.search(r"(cloud-|rt-)?amd64$", _read(root / "proc/sys/kernel/osrelease"))
    variables = root.glob("sys/firmware/efi/efivars/SecureBoot-*")
    return Pc(
        cpu=vendor[1] if vendor else "",
        cards=[
            (int(_read(device / "vendor"), 16), int(_read(device / "device"), 16))
            for device in sorted(root.glob("sys/bus/pci/devices/*"))
            if _read(device / "class").startswith("0x03")
        ],
        is_virtual="hypervisor" in cpuinfo.split(),
        # Four bytes of attributes come before the value.
        secure_boot=any(_read(file).endswith("\x01") for file in variables),
        kernel=flavour[0] if flavour else "amd64",
        has_sof_sound=any(map(_is_sof_sound, root.glob("sys/bus/pci/devices/*"))),
    )


def _is_sof_sound(device: Path) -> bool:
    """Whether a device needs Sound Open Firmware. Without it, the driver may have let go."""
    if _read(device / "class") not in _WITH_DSP or int(_read(device / "vendor"), 16) != _INTEL:
        return False
    driver = device / "driver"
    return not driver.is_symlink() or driver.readlink().name.startswith("sof-audio")


def add_components(wanted: Sequence[str], *, check: bool) -> Iterator[str]:
    """Add components to Debian's archives, if the mirror has them."""
    old = _read(_SOURCES)
    new = with_components(old, wanted)
    if new == old:
        return
    names = ", ".join(wanted)
    if not check:
        # A source that fails would make every later `apt-get update` fail, so it is tried first.
        with tempfile.TemporaryDirectory(dir=_SOURCES.parent.parent) as folder:
            trial = Path(folder, _SOURCES.name)
            with trial.open("w", encoding="utf-8") as file:
                file.write(new + "\n")
                file.flush()
                os.fsync(file.fileno())
            trial.chmod(0o644)
            done = _update(f"Dir::Etc::SourceList={trial}", "Dir::Etc::SourceParts=-")
            if done.returncode or "Skipping acquire" in done.stdout:
                yield f"warning: The mirror does not give {names}: {_complaint(done)}"
                return
            trial.replace(_SOURCES)
    yield f"changed: apt's sources get {names}."


def install(packages: Sequence[str], *, check: bool) -> Iterator[str]:
    """Install the missing ones of these packages, and ask for a reboot."""
    there = _run("dpkg-query", "--show", "--showformat=${db:Status-Abbrev}${Package}\n", *packages)
    installed = re.findall(r"^.i (\S+)$", there.stdout, re.MULTILINE)
    missing = [name for name in packages if name not in installed]
    if not missing:
        return
    names, command = ", ".join(missing), (*_APT, "--no-remove", "install", *missing)
    if not check:
        _update()
    done = trial = _run(*command, "--simulate")
    if check and (trial.returncode == 0 or _SOURCES.exists()):
        yield f"changed: A real run installs {names}."
        return
    if trial.returncode == 0:
        done = _run(*command)
    if done.returncode == 0:
        _REBOOT.touch()
        with _REBOOT.with_suffix(".pkgs").open("a", encoding="utf-8") as file:
            file.writelines(f"{name}\n" for name in missing)
        yield f"changed: Installed {names}. The machine needs a reboot."
        return
    # A module that does not compile stays half configured, which blocks all later installations.
    added = re.findall(r"^Inst (\S+) \(", trial.stdout, re.MULTILINE)
    if undone := [name for name in added if "nvidia" in name or name in missing]:
        _run(*_APT, "purge", *undone)
    frozen = "" if _SOURCES.exists() else " The machine does not have Debian's own archives."
    yield f"warning: Could not install {names}: {_complaint(done)}{frozen}"


def _update(*options: str) -> "subprocess.CompletedProcess[str]":
    quick = ("APT::Get::List-Cleanup=0", "Acquire::Retries=0", "Acquire::http::Timeout=15")
    given = (f"--option={option}" for option in (*quick, *options))
    return _run("apt-get", "update", "--error-on=any", *given)


def _run(*command: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env=os.environ | {"DEBIAN_FRONTEND": "noninteractive", "LC_ALL": "C.UTF-8"},
        text=True,
        errors="replace",
        check=False,
    )


def _complaint(done: "subprocess.CompletedProcess[str]") -> str:
    said = re.search(r"^(?:[EW]:|Error!) (.*)", done.stdout, re.MULTILINE)
    return f"{said[1].rstrip('.')}." if said else f"apt ended with status {done.returncode}."


def _read(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8", errors="replace").strip()
    except OSError:
        return ""


def configure(root: Path, *, nvidia: bool, check: bool) -> Iterator[str]:
    if not (root / _INSTALLED_BY_MUSTER).exists():
        return
    choice = choose(read_pc(root), nvidia=nvidia)
    yield from (f"warning: {each}" for each in choice.warnings)
    # Separately, because a mirror may have the firmware without the others.
    for components in (choice.components[:1], choice.components[1:]):
        yield from add_components(components, check=check)
    for packages in choice.sets:
        yield from install(packages, check=check)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="change nothing")
    parser.add_argument("--no-nvidia", action="store_true", help="leave NVIDIA's cards alone")
    parser.add_argument("--root", type=Path, default=Path("/"), help="where the hardware is read")
    given = parser.parse_args()
    os.umask(0o022)
    for line in configure(given.root, nvidia=not given.no_nvidia, check=given.check):
        sys.stdout.write(f"{line}\n")


if __name__ == "__main__":
    main()
