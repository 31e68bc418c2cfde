"""Install the Debian packages that a command needs, or list them if not running as root."""

import os
import shutil
from collections.abc import Sequence

from clients.host_programs import PROGRAMS
from fleet.home.apt.packages import install_packages, missing_packages
from fleet.machines.installation.assets import STICK_PACKAGES
from fleet.models.toolchain import DEBIAN_PACKAGES, find_toolchain
from runtime.terminal.next_command import UP, UpFailed, as_root
from runtime.terminal.progress import Reporter
from standalone.base.errors import SetupFailed

# Ansible connects with ssh.
CONTROL_PLANE = ("openssh-client",)
# Optional: without the package, Muster downloads restic when it first needs it.
BACKUPS = PROGRAMS["restic"].packages

# For running code in a sandbox and reading text in pictures and scans; the agent refuses without.
AGENT = ("bubblewrap", "libseccomp2", "tesseract-ocr", "tesseract-ocr-deu", "poppler-utils")

ASSETS = PROGRAMS["gpg"].packages
# As root, the base system of all PCs is built too.
ASSETS_AS_ROOT = (*ASSETS, "mmdebstrap")

# All that the way to real PCs needs: `up --lan`, the stick and backups. The launcher repeats them.
FOR_REAL_PCS = (*CONTROL_PLANE, *ASSETS, *AGENT, *STICK_PACKAGES, *BACKUPS)


def ensure_packages(wanted: Sequence[str], reporter: Reporter, later: Sequence[str] = ()) -> None:
    """Install missing Debian packages. Raises SetupFailed with the command to run if not root.

    That command includes what is needed `later`, so that one is enough. Does nothing on a host
    that is not Debian.
    """
    if shutil.which("dpkg-query") is None:
        return
    missing = missing_packages(wanted)
    if not missing:
        return
    if os.geteuid() != 0:
        missing = missing_packages([*dict.fromkeys([*missing, *later])])
        install = f"apt-get install {' '.join(missing)}"
        raise UpFailed(
            f"Debian packages are missing: {', '.join(missing)}.",
            remedy=f"Run as root: {install}",
            command=f"{as_root(install)} && {UP}",
        )
    reporter.say(f"Debian packages to install: {', '.join(missing)}")
    with reporter.step("Debian packages"):
        install_packages(missing)


def ensure_assets_packages(reporter: Reporter, later: Sequence[str] = ()) -> None:
    """Install the Debian packages needed to build the assets. Raises SetupFailed."""
    ensure_packages(ASSETS if os.geteuid() != 0 else ASSETS_AS_ROOT, reporter, later)


def ensure_toolchain(reporter: Reporter) -> None:
    """Install compiler, cmake and ninja as root on Debian; elsewhere do nothing.

    Elsewhere, the build reports missing tools. Raises SetupFailed with the end of apt's output.
    """
    if find_toolchain() is None and os.geteuid() == 0:
        ensure_packages(DEBIAN_PACKAGES, reporter)


def offer_packages(wanted: Sequence[str], reporter: Reporter) -> None:
    """Install optional packages; report any that cannot be installed, without raising."""
    try:
        ensure_packages(wanted, reporter)
    except SetupFailed as error:
        reporter.say(str(error), "yellow")
