"""A laboratory for one test, and what the host sees of it."""

import glob
import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psutil
import pytest

from fleet.settings import Settings
from lab import machine, network, teardown
from lab.addresses import lab_names
from lab.image import ensure_base
from lab.packages import missing_packages


@contextmanager
def laboratory(home: Path) -> Iterator[Settings]:
    """Settings of a laboratory of one test's own, taken down afterwards."""
    if os.geteuid() != 0:
        pytest.skip("the laboratory needs root")
    if missing_packages():
        pytest.skip(f"Debian packages are missing: {' '.join(missing_packages())}")
    settings = Settings(home=home)
    ensure_base(settings)
    try:
        yield settings
    finally:
        teardown.cleanup_leftovers(settings)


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
