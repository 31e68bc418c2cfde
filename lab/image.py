"""Build the laboratory machines' base image: a Debian 13 root folder, from mmdebstrap.

The image is cached under a hash of its build inputs and never changes: machines are copy-on-write
clones of it.
"""

import hashlib
import os
import shutil
import subprocess
from collections import deque
from collections.abc import Callable, Sequence
from pathlib import Path

from fleet.home.apt.sources import NEWER_KEYRING, Mirrors, find_mirrors
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from standalone.base.locks import exclusively
from standalone.base.programs import captured

KEYRINGS_DIR = Path("/usr/share/keyrings")
RECIPE = 1
"""Increment this when `_finish` or the flags change, to rebuild the base image."""

SUITE = "trixie"
PACKAGES = (
    "ca-certificates",
    "containernetworking-plugins",
    "curl",
    "dbus",
    "dnsmasq-base",
    "iproute2",
    "openssh-server",
    "procps",
    "prometheus-node-exporter",
    "prometheus-node-exporter-collectors",
    "python3",
    "python3-apt",
    "sudo",
    "systemd",
    "systemd-sysv",
    "udev",
)
_FLAGS = (
    "--mode=root",
    "--variant=minbase",
    '--aptopt=Acquire::Languages "none"',
    "--dpkgopt=path-exclude=/usr/share/man/*",
    "--dpkgopt=path-exclude=/usr/share/locale/*",
    "--dpkgopt=path-exclude=/usr/share/doc/*",
    "--dpkgopt=path-include=/usr/share/doc/*/copyright",
)
# mmdebstrap starts a Python filter for each essential package if it sees dpkg's exclusions. dpkg
# unpacks these packages again, so deleting the folders in between gives the same image.
_WITHOUT_FILTER = (
    '--setup-hook=mv "$1/etc/dpkg/dpkg.cfg.d" "$1/hidden"',
    '--extract-hook=cd "$1" && mv hidden/* etc/dpkg/dpkg.cfg.d && rmdir hidden',
    '--extract-hook=cd "$1/usr/share" && rm -rf man/* locale/* doc/*',
)
_ENVIRONMENT = {
    "LC_ALL": "C.UTF-8",
    "DEBIAN_FRONTEND": "noninteractive",
    # dpkg's defaults, and no fsync for each file: `_build` syncs the finished image.
    "DPKG_FORCE": "security-mac,downgrade,unsafe-io",
}
INIT = "/usr/lib/muster-lab/init"
_INIT_SCRIPT = """\
#!/bin/sh
# nspawn mounts the version 1 controllers read-only; services such as Docker write there.
for hierarchy in /sys/fs/cgroup/*/; do
    mountpoint -q "$hierarchy" && mount -o remount,bind,rw "$hierarchy"
done
exec /lib/systemd/systemd "$@"
"""
_UNMANAGED = """\
# The laboratory gives the interface its address from outside.
[Match]
Name=eth0

[Link]
Unmanaged=yes
"""
_BUILD_TIMEOUT = 1800.0

Progress = Callable[[str], None]


def ensure_base(settings: Settings, progress: Progress = lambda _: None) -> Path:
    """Return the base image's root folder, building the image if it is missing.

    A build takes less than a minute with a near mirror. Raises SetupFailed, DeadlineExceeded.
    """
    base = base_folder(settings)
    images = base.parent
    if base.is_dir():
        return base
    what = f"The build of the base system in {images}"
    with exclusively(images / ".build.lock", what=what, timeout=_BUILD_TIMEOUT):
        if not base.is_dir():
            _remove_unfinished(images)
            _build(find_mirrors(settings), base, progress)
    return base


def base_folder(settings: Settings) -> Path:
    """The base image's root folder, which exists only once the image is complete."""
    return settings.cache_dir / "lab" / base_name(_architecture())


def base_name(architecture: str) -> str:
    """Return the base image's folder name, which includes a hash of its build inputs."""
    parts = (str(RECIPE), SUITE, architecture, *PACKAGES, *_FLAGS, _INIT_SCRIPT, _UNMANAGED)
    digest = hashlib.sha256("\0".join(parts).encode()).hexdigest()
    return f"debian-{SUITE}-{architecture}-{digest[:12]}"


def find_keyring(keyrings: Path = KEYRINGS_DIR) -> Path:
    """The host's keyring with the keys of Debian 13. Raises SetupFailed if they are missing."""
    has_release = any(keyrings.glob(f"debian-archive-{SUITE}-*"))
    for name in ("debian-archive-keyring.gpg", "debian-archive-keyring.pgp"):
        if has_release and (keyrings / name).exists():
            return keyrings / name
    raise SetupFailed(
        f"{keyrings} has no keys for Debian 13, so its packages cannot be verified.",
        remedy=NEWER_KEYRING,
    )


def source_lines(mirrors: Mirrors, keyring: Path) -> tuple[str, ...]:
    """Return the apt source lines for the release, its updates and its security archive."""
    signed = f"deb [signed-by={keyring}]"
    return (
        f"{signed} {mirrors.debian} {SUITE} main",
        f"{signed} {mirrors.debian} {SUITE}-updates main",
        f"{signed} {mirrors.security} {SUITE}-security main",
    )


def _build(mirrors: Mirrors, base: Path, progress: Progress) -> None:
    unfinished = base.parent / f".building-{base.name}"
    progress(f"building the base of Debian 13 from {mirrors.debian}")
    try:
        _run_mmdebstrap(unfinished, source_lines(mirrors, find_keyring()), progress)
        _finish(unfinished)
        captured(["sync", "--file-system", unfinished], check=True)
        os.rename(unfinished, base)
    finally:
        _remove_unfinished(base.parent)


def _run_mmdebstrap(target: Path, sources: Sequence[str], progress: Progress) -> None:
    """Run mmdebstrap in its own mount and pid namespaces, which end with this process."""
    isolation = "setpriv --pdeathsig KILL unshare --mount --pid --fork --kill-child --mount-proc"
    flags = (*_FLAGS, *_WITHOUT_FILTER, f"--include={','.join(PACKAGES)}")
    command = [*isolation.split(), "mmdebstrap", *flags, SUITE, str(target), *sources]
    log_tail: deque[str] = deque(maxlen=6)
    with subprocess.Popen(
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
        text=True,
        errors="replace",
        env=os.environ | _ENVIRONMENT,
    ) as process:
        assert process.stderr is not None  # noqa: S101 - a pipe was asked for
        try:
            for line in process.stderr:
                log_tail.append(line.strip())
                if line.startswith("I: ") and "-hook" not in line:
                    progress(line.removeprefix("I: ").strip().rstrip("."))
        except BaseException:  # it must stop writing before its folder is removed
            process.kill()
            process.communicate()
            raise
    if process.returncode != 0:
        raise SetupFailed(
            f"mmdebstrap could not build Debian 13: {' / '.join(log_tail)}",
            remedy="Check that `apt-get update` works on this host, or set MUSTER_DEBIAN_MIRROR.",
        )


def _finish(root: Path) -> None:
    """Remove host- and machine-specific files from the image, and add the shared ones."""
    for key in (root / "etc/ssh").glob("ssh_host_*_key*"):
        key.unlink()
    for name in ("etc/resolv.conf", "etc/hostname", "etc/apt/sources.list"):
        (root / name).unlink(missing_ok=True)
    (root / "etc/machine-id").write_text("")
    (root / "etc/systemd/system/console-getty.service").symlink_to("/dev/null")
    # Debian's own unit would open a port; the role `common` adds one that uses a Unix socket.
    (root / "etc/systemd/system/prometheus-node-exporter.service").symlink_to("/dev/null")
    network = root / "etc/systemd/network/10-lab.network"
    network.parent.mkdir(parents=True, exist_ok=True)
    network.write_text(_UNMANAGED)
    init = root / INIT.lstrip("/")
    init.parent.mkdir(parents=True, exist_ok=True)
    init.write_text(_INIT_SCRIPT)
    init.chmod(0o755)


def _remove_unfinished(images: Path) -> None:
    for leftover in images.glob(".building-*"):
        shutil.rmtree(leftover)


def _architecture() -> str:
    command = ["dpkg", "--print-architecture"]
    return captured(command, check=True).stdout.strip()
