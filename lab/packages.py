"""The Debian packages that a laboratory needs. As a program, it installs the named packages."""

import os
import sys
from collections.abc import Sequence

from fleet.home.apt import packages
from standalone.base.errors import SetupFailed

HOST_PACKAGES = (
    "ca-certificates",
    "debian-archive-keyring",
    "gpg",
    "gpg-agent",
    "gpgv",
    "iproute2",
    "mmdebstrap",
    "netcat-openbsd",
    "openssh-client",
    "systemd-container",
    "util-linux",
)

# For machines with a memory limit.
MEMORY_PACKAGES = ("lxcfs",)

# For emulated PCs, and for the servers that they boot from.
PC_PACKAGES = (
    "dnsmasq-base",
    "ipxe-qemu",
    "nginx",
    "ovmf",
    "qemu-system-x86",
    "qemu-utils",
)


def missing_packages(wanted: Sequence[str] = HOST_PACKAGES) -> tuple[str, ...]:
    """The packages in `wanted` that are not installed; by default, of those for a laboratory."""
    return packages.missing_packages(wanted)


def require_host(more: Sequence[str] = ()) -> None:
    """Raise SetupFailed unless running as root with the lab's packages and `more` installed."""
    if os.geteuid() != 0:
        raise SetupFailed(
            "The laboratory needs root, because it makes namespaces and mounts.",
            remedy="Run the same command as root.",
        )
    missing = missing_packages((*HOST_PACKAGES, *more))
    if missing:
        raise SetupFailed(
            f"The laboratory needs Debian packages that are missing: {', '.join(missing)}.",
            remedy=f"Run: apt-get install {' '.join(missing)}",
        )


if __name__ == "__main__":
    sys.exit(packages.main(sys.argv[1:]))
