"""`python3 -m standalone.first_boot.setup`: the first boot of a PC that the generic stick has
installed.

It makes the PC a control node, from the copy of Muster that holds this file. It runs with Debian's
Python before any package is there, so it needs only the standard library.
"""

import os
import shutil
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from standalone.base.product import COMMAND, INSTALLER, PRODUCT
from standalone.base.programs import captured
from standalone.first_boot import clock
from standalone.first_boot.progress import Progress, Step, Stuck
from standalone.first_boot.terminal import Terminal

FOLDER = Path("/var/lib/muster-setup")
BOOT_FILES = FOLDER / "boot-files.tar"
_UNIT = "muster-setup.service"
_SITE = Path("/etc/muster/site")
_SYNCHRONISED = Path("/run/systemd/timesync/synchronized")
_NETWORK_ASKED = Path("/run/muster-setup-network")
_ROUTES = Path("/proc/net/route")
_LEASE_SECONDS, _NTP_SECONDS, _DHCP_SECONDS, _NOTICE_SECONDS = 20, 30, 120, 120
_GATEWAY = 0x2
_APT = ("apt-get", "--quiet", "--yes", "--option=DPkg::Lock::Timeout=300")
_UNASKED = {"DEBIAN_FRONTEND": "noninteractive"}


def has_router(routes: str) -> bool:
    """Whether /proc/net/route has a default route; a link-local one has no gateway. Pure."""
    rows = (line.split() for line in routes.splitlines()[1:])
    return any(row[1] == row[7] == "00000000" and int(row[3], 16) & _GATEWAY for row in rows)


def _happens(condition: Callable[[], bool], seconds: float) -> bool:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() >= end:
            return False
        time.sleep(0.5)
    return True


def _find_router(progress: Progress) -> None:
    # DHCP is often slower than the boot, which is no reason to send the owner to the cable.
    is_first = not _NETWORK_ASKED.exists()
    if _happens(lambda: has_router(_ROUTES.read_text()), _LEASE_SECONDS if is_first else 0):
        return
    if is_first:
        _NETWORK_ASKED.touch()
    elif abs(time.time() - _NETWORK_ASKED.stat().st_mtime) > _DHCP_SECONDS:
        # A DHCP client that got no answer at the boot may have given up.
        _NETWORK_ASKED.touch()
        progress.run("systemctl", "--no-block", "restart", "ifup@*.service")
    raise Stuck(
        "Waiting for the network. Connect this PC to your router with a cable, and switch the "
        "router on.",
        is_waiting=True,
    )


def _set_clock(progress: Progress) -> None:
    """If nobody tells the time, there is no Internet either, which the next step reports."""
    if _SYNCHRONISED.exists() or Path("/run/systemd/container").exists():
        return
    is_asking = progress.run("systemctl", "restart", "systemd-timesyncd.service")
    if is_asking and _happens(_SYNCHRONISED.exists, _NTP_SECONDS):
        return
    listed = captured([*_APT, "update", "--print-uris"])
    clock.follow(
        clock.archives(listed.stdout), lambda now: time.clock_settime(time.CLOCK_REALTIME, now)
    )


def _install_debian_packages(progress: Progress) -> None:
    """In each attempt, since a power cut may have interrupted the packages of a later step."""
    is_clean = progress.run("dpkg", "--configure", "--pending", environment=_UNASKED)
    if not progress.run(*_APT, "update", "--error-on=any"):
        raise Stuck(
            "Waiting for the Internet: Debian's packages cannot be fetched. Check that your "
            "router is online.",
            is_waiting=True,
        )
    states = ["dpkg-query", "--show", "--showformat=${db:Status-Abbrev}${binary:Package}\n"]
    listed = captured(states).stdout
    install = (*_APT, "install", "--no-install-recommends", "--fix-broken")
    half = half_installed(listed)
    if half or not is_clean:
        progress.run(*install, "--reinstall", *half, environment=_UNASKED)
    if not progress.run(*install, "ca-certificates", "python3-venv", environment=_UNASKED):
        raise Stuck("Debian's packages could not be installed. The reason is below.")


def half_installed(statuses: str) -> list[str]:
    """The packages that dpkg can only repair by unpacking them again. Pure."""
    return [line[3:] for line in statuses.splitlines() if line[1:2] == "H" or line[2:3] == "R"]


def _install_python_packages(progress: Progress) -> None:
    # After a power cut, files that look installed may be empty.
    for folder in (PRODUCT / ".venv", Path.home() / ".cache/muster/uv"):
        shutil.rmtree(folder, ignore_errors=True)
    if not progress.run("sh", "-c", '"$0" --help >/dev/null', str(INSTALLER)):
        raise Stuck("Muster's Python packages could not be installed. The reason is below.")


def _install_control_node(progress: Progress) -> None:
    _SITE.parent.mkdir(exist_ok=True)
    _SITE.mkdir(mode=0o700, exist_ok=True)
    # Unasked, Muster must never give out addresses: a second card may lead to the household too.
    options = ("--mode=beside-router", "--first-pc", "--console", "--no-boot-files", "--yes")
    command = (str(INSTALLER), "control-node", "install", *options)
    if not progress.run(*command, environment={"MUSTER_SITE": str(_SITE)}):
        raise Stuck("Muster could not be installed. The reason is below.")


def _import_boot_files(progress: Progress) -> None:
    """Without them Muster works, so a damaged file must not keep the owner out."""
    if not BOOT_FILES.exists():
        return
    if not progress.run(str(COMMAND), "assets", "import", str(BOOT_FILES), "--yes"):
        why = "The stick's boot files could not be used. To add PCs, build new ones on the page."
        progress.pause(why, _NOTICE_SECONDS, "Going on")


STEPS = (
    Step("Find the router", _find_router),
    Step("Set the clock", _set_clock),
    Step("Install Debian's packages", _install_debian_packages),
    Step("Install Python's packages", _install_python_packages, "python"),
    Step("Install and start Muster (the longest step)", _install_control_node, "control-node"),
    Step("Keep the boot files for more PCs", _import_boot_files, "boot-files"),
)


def main() -> None:
    """When this ends, systemd starts the control node's screen."""
    os.umask(0o022)
    Progress(Terminal(), STEPS, FOLDER).complete()
    BOOT_FILES.unlink(missing_ok=True)
    subprocess.run(["systemctl", "disable", _UNIT], stdout=subprocess.DEVNULL, check=True)


if __name__ == "__main__":
    main()
