"""A laboratory for one test, and what the host sees of it."""

import glob
import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

import psutil
import pytest

from fleet.home.settings import Settings
from lab import image, machine, network, provision, teardown
from lab.addresses import lab_names
from lab.cgroups import CGROUP_ROOT
from lab.image import ensure_base
from lab.packages import missing_packages

# What a machine needs from the kernel, and what a container without privileges is denied.
_PROBE = """
cd "$0" && mkdir lower upper work root
mount -t overlay overlay -o lowerdir=lower,upperdir=upper,workdir=work root
ip link add br0 type bridge
ip link add one type veth peer name other
"""


def require_laboratory() -> None:
    """Skip the test, with the reason, if laboratory machines cannot run on this host."""
    if obstacle := _obstacle():
        pytest.skip(obstacle)


@cache
def _obstacle() -> str | None:
    if os.geteuid() != 0:
        return "the laboratory needs root"
    if shutil.which("dpkg-query") is None:
        return "the laboratory needs a Debian host"
    if missing := missing_packages():
        return f"Debian packages are missing: {' '.join(missing)}"
    if not os.access(CGROUP_ROOT / "cgroup.procs", os.W_OK) and not any(
        os.access(each, os.W_OK) for each in CGROUP_ROOT.glob("*/cgroup.procs")
    ):
        return f"the laboratory cannot run: {CGROUP_ROOT} is read-only"
    with tempfile.TemporaryDirectory() as folder:
        command = ["unshare", "--mount", "--net", "--pid", "--fork", "sh", "-ec", _PROBE, folder]
        probe = subprocess.run(command, capture_output=True, text=True, check=False)
    return f"the laboratory cannot run: {probe.stderr.strip()}" if probe.returncode else None


@contextmanager
def laboratory(home: Path) -> Iterator[Settings]:
    """Settings of a laboratory of one test's own, taken down afterwards."""
    require_laboratory()
    settings = Settings(home=home)
    ensure_base(settings)
    try:
        yield settings
    finally:
        teardown.cleanup_leftovers(settings)


@contextmanager
def debian(suite: str) -> Iterator[None]:
    """Meanwhile, new machines get this release of Debian."""
    with pytest.MonkeyPatch.context() as patch:
        for module in (image, provision):
            patch.setattr(module, "SUITE", suite)
        yield


def inside(settings: Settings, name: str, *command: str) -> str:
    """Run a command in a machine and return what it prints."""
    result = subprocess.run(
        machine.console_command(settings, name, command),
        capture_output=True,
        text=True,
        check=False,
        timeout=120,
    )
    assert 0 == result.returncode, result.stdout + result.stderr
    return result.stdout.strip()


def traces(settings: Settings) -> list[str]:
    """Everything of a laboratory that the host can see while it runs."""
    names = lab_names(settings.home)
    found = [f"namespace {netns}" for netns in network.namespaces_of(names)]
    mounts = Path("/proc/self/mountinfo").read_text().splitlines()
    found += [line for line in mounts if names.netns in line or str(settings.home) in line]
    # Folders of other laboratories vanish meanwhile, which Path.glob does not forgive.
    groups = glob.glob(f"/sys/fs/cgroup/**/{names.netns}*", recursive=True)
    found += [f"group {path}" for path in groups]
    folders = glob.glob(f"/run/systemd/*/*/{names.netns}*")
    found += [f"folder {path}" for path in folders]
    for process in psutil.process_iter(["cmdline", "environ"]):
        words = [
            *(process.info["cmdline"] or []),
            (process.info["environ"] or {}).get("MUSTER_HOME"),
        ]
        if any(names.netns in word or str(settings.home) in word for word in words if word):
            found.append(f"process {process.pid} {words}")
    return found


def host_network() -> dict[str, object]:
    """The host's links, addresses, routes and forwarding, without counters and lifetimes."""

    def ask(*arguments: str) -> list[dict[str, object]]:
        result = subprocess.run(["ip", "-j", *arguments], capture_output=True, check=True)
        return json.loads(result.stdout or "[]")

    return {
        "links": sorted(str(link["ifname"]) for link in ask("link")),
        "addresses": sorted(
            str(address["local"])
            for link in ask("addr")
            for address in link["addr_info"]  # type: ignore[attr-defined]
        ),
        "routes": ask("route") + ask("-6", "route"),
        "forwarding": Path("/proc/sys/net/ipv4/ip_forward").read_text(),
    }
