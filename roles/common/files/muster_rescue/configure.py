"""Switch on the features that the arguments name, and the others off. Prints what it changes."""

import hashlib
import os
import re
import sys
from collections.abc import Collection
from pathlib import Path

from . import boot, host, kernel

_HERE = Path(__file__).parent
_UNITS = "/etc/systemd/system"
_APPLIED = f"{host.STATE}/applied"
_SYSCTL = "/etc/sysctl.d/50-muster-panic.conf"
_HEADER = "# Installed by Muster's role common; changes here are lost.\n"
_START = f"WorkingDirectory={_HERE.parent}\nExecStart=/usr/bin/python3 -B -m muster_rescue"
_WANTED = "\n[Install]\nWantedBy=multi-user.target\n"
_SULOGIN = "[Service]\nEnvironment=SYSTEMD_SULOGIN_FORCE=1\n"

_BOOT_UNIT = f"""[Unit]
Description=Record unplanned restarts and repairs for Muster
After=systemd-pstore.service systemd-journal-flush.service

[Service]
RemainAfterExit=yes
{_START}.boot
ExecStopPost=/bin/rm -f {boot.RUNNING}
ExecStopPost=/bin/sync {host.STATE}
{_WANTED}"""
_NETWORK_UNIT = f"""[Unit]
Description=Keep a network card working
After=network.target

[Service]
{_START}.network {{}}
Restart=always
RestartSec=30
{_WANTED}"""
_SOFTDOG_UNIT = f"""[Unit]
Description=Load the software watchdog if the PC has no other

[Service]
RemainAfterExit=yes
# systemd uses the first watchdog, so the hardware's drivers must come first.
ExecStart=-/bin/sh -c 'udevadm settle; [ -e /dev/watchdog0 ] || modprobe softdog'
{_WANTED}"""
_KERNEL_UNIT = f"""[Unit]
Description=Keep a new kernel only if it reaches the network
# It must also end a trial that got no further than emergency mode.
DefaultDependencies=no
IgnoreOnIsolate=yes
After=systemd-remount-fs.service
Conflicts=shutdown.target
Before=shutdown.target

[Service]
RemainAfterExit=yes
{_START}.kernel
{_WANTED}"""
_FILES = {
    "watchdog": {
        "/etc/systemd/system.conf.d/50-muster.conf": "[Manager]\nRuntimeWatchdogSec=120\n",
        # Intel AMT's watchdog resets nothing, but may become the first.
        "/etc/modprobe.d/muster-watchdog.conf": "blacklist mei_wdt\n",
        f"{_UNITS}/muster-softdog.service": _SOFTDOG_UNIT,
    },
    # Not panic= on the command line, which would turn the initramfs shell into a reboot loop.
    "panic_reboot": {_SYSCTL: "kernel.panic = 30\nkernel.panic_on_oops = 1\n"},
    "fsck_repair": {
        "/etc/default/grub.d/muster-fsck.cfg": (
            'GRUB_CMDLINE_LINUX="$GRUB_CMDLINE_LINUX fsck.repair=yes"\n'
        )
    },
    "keyboard_login": {
        f"{_UNITS}/emergency.service.d/50-muster.conf": _SULOGIN,
        f"{_UNITS}/rescue.service.d/50-muster.conf": _SULOGIN,
        "/etc/issue.d/muster.issue": (
            "Address: \\4\nFor a root shell, press Ctrl-Alt-Del, then choose Advanced options "
            "and recovery mode.\n\n"
        ),
    },
    "kernel_fallback": {
        "/etc/default/grub.d/muster-good-kernel.cfg": (
            f"muster_good=/boot/vmlinuz-$(cat {kernel.GOOD} || true)\n"
            '[ ! -f "$muster_good" ] || GRUB_TOP_LEVEL=$muster_good\n'
        ),
        "/etc/grub.d/42_muster_trial": (_HERE / "grub.sh").read_text("utf-8"),
        f"{_UNITS}/muster-kernel-trial.service": _KERNEL_UNIT,
    },
}


def wanted_files(features: Collection[str], fstab: str) -> dict[str, str]:
    """The text of every file; empty for one that must not exist. Pure."""
    cards = " ".join(sorted({"e1000e_workaround", "network_failover"}.intersection(features)))
    files = {
        f"{_UNITS}/muster-boot-report.service": _BOOT_UNIT,
        # These replace the installer's, which only has to get the PC through its first boot.
        f"{_UNITS}/muster-network-card.service": cards and _NETWORK_UNIT.format(cards),
        "/usr/local/lib/muster/network_card.sh": "",
    }
    for feature, own in _FILES.items():
        files |= own if feature in features else dict.fromkeys(own, "")
    for name, text in files.items():
        if text and name.endswith((".service", ".conf", ".cfg")):
            files[name] = _HEADER + text
    if "kernel_fallback" not in features:
        files |= dict.fromkeys((kernel.GOOD, kernel.PROTECTION, f"{host.RUNTIME}/kernel.prom"), "")
    if "keyboard_login" in features:
        efi = r"^[^#\s]+[ \t]+/boot/efi[ \t]+\S+[ \t]+(?!\S*nofail)\S+"
        files["/etc/fstab"] = re.sub(efi, r"\g<0>,nofail", fstab, flags=re.M)
    return files


def configure(features: Collection[str], *, check: bool = False) -> list[str]:
    """Return what has changed. The next run finishes one that was interrupted."""
    files = wanted_files(features, host.read("/etc/fstab"))
    changed = [name for name, text in files.items() if host.read(name) != text]
    code = b"".join(each.read_bytes() for each in sorted(_HERE.glob("*.py")))
    version = hashlib.sha256(code).hexdigest()
    if host.read(_APPLIED) != version:
        changed.append(_APPLIED)
    if check or not changed:
        return changed
    host.write(_APPLIED, "")
    if "kernel_fallback" in features and not host.read(kernel.GOOD):
        kernel.remember(os.uname().release)
    for name in filter(changed.__contains__, files):
        if not files[name] and name.endswith(".service"):
            host.run("systemctl", "disable", "--now", Path(name).name)
        if not files[name] and name == _SYSCTL:
            host.run("sysctl", "kernel.panic=0", "kernel.panic_on_oops=0")
        host.write(name, files[name])
    kernel.update_grub()
    # Only these keys, but with the values of the owner's later files.
    keys = ("--prefix=kernel.panic", "--prefix=kernel.panic_on_oops")
    host.run("/usr/lib/systemd/systemd-sysctl", *keys, check=True)
    units = [Path(name).name for name, text in files.items() if text and name.endswith(".service")]
    host.run("systemctl", "enable", *units, check=True)  # also reloads systemd's own settings
    host.run("systemctl", "restart", *units, check=True)
    host.write(_APPLIED, version)
    return changed


if __name__ == "__main__":
    os.umask(0o022)
    sys.stdout.write("\n".join(configure(sys.argv[1:], check="--check" in sys.argv)))
