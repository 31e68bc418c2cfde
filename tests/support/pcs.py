"""PCs in QEMU and what they boot from: API, dnsmasq and nginx, in a home of the test's own."""

import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch

import httpx
import pytest
from filelock import FileLock

from fleet.base.processes import marked
from fleet.home.settings import Settings
from fleet.machines import qmp
from fleet.machines.records import DiskSelector, Event, Machine
from fleet.machines.registry import approval, events, installs, machines
from fleet.machines.registry.database import Registry, open_registry
from lab import network, pc, pxe
from lab.addresses import lab_names, lab_subnet
from lab.packages import HOST_PACKAGES, PC_PACKAGES
from lab.pc_store import PcRecord, load_pc, save_pc
from lab.store import machine_folder
from lab.teardown import cleanup_leftovers
from runtime.packages import ensure_packages
from runtime.terminal.progress import Reporter
from runtime.up.environment import environment
from runtime.up.laboratory.machines import laboratory_settings
from runtime.up.laboratory.pcs import find_by_mac
from runtime.up.migrate_registry import make_registry
from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT
from tasks.machines.assets.asset_pins import accept
from tasks.machines.assets.netboot_build import build_assets, find_unpinned
from tasks.machines.assets.udebs import UnpinnedPackages
from tasks.machines.ssh import ensure_operator_key
from tests.conftest import free_port

ASSETS_SECONDS = 1800.0
TEST_PACKAGES = ("dosfstools", "fdisk", "mtools")
_POLL_SECONDS = 0.5
_TELL_EVERY = 20.0
_TAIL = 30
_BAR = "1*installer"  # the installer's status bar, renewed every minute


class PcStand:
    """API, dnsmasq and nginx of one laboratory, and the PCs that a test plugs in."""

    def __init__(self, settings: Settings) -> None:
        self.settings = pxe.pc_settings(laboratory_settings(settings))
        self._api: subprocess.Popen[bytes] | None = None
        self.settings.logs_dir.mkdir(parents=True, exist_ok=True)
        ensure_operator_key(self.settings)
        make_registry(self.settings)
        self.registry: Registry = open_registry(self.settings.registry_url)

    def start(self) -> None:
        """Start everything but PCs, and wait until it answers."""
        network.up(lab_names(self.settings.home), lab_subnet(self.settings))
        with (self.settings.logs_dir / "api.log").open("ab") as log:
            self._api = subprocess.Popen(
                [sys.executable, "-m", "netboot.serve"],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                cwd=PRODUCT,
                env=environment(self.settings, os.environ),
            )
        pxe.ensure_running(self.settings)
        url = f"http://{self.settings.api_host}:{self.settings.api_port}/healthz"
        self.wait(lambda: _answers(url), "the API", 60.0)

    def stop_api(self) -> None:
        if self._api is not None:
            self._api.terminate()
            self._api.wait(20)

    def close(self) -> None:
        """End and remove all of it, also after a failed test."""
        self.stop_api()
        self.registry.close()
        marked.end(marked.marked(marked.HOME_MARK, str(self.settings.home)), grace=2.0)
        cleanup_leftovers(self.settings)

    def machine(self, name: str) -> Machine | None:
        """What the registry has on the PC of this name; None before it was discovered."""
        with self.registry.read() as session:
            return find_by_mac(machines.listing(session), load_pc(self.settings, name).mac)

    def timeline(self, name: str) -> list[Event]:
        found = self.machine(name)
        if found is None:
            return []
        with self.registry.read() as session:
            return events.timeline(session, found.id)

    def kinds(self, name: str) -> list[str]:
        """The kinds of the events of a PC, oldest first."""
        return [event.kind for event in self.timeline(name)]

    def inspection(self, name: str) -> dict[str, Any] | None:
        found = self.machine(name)
        assert found is not None
        with self.registry.read() as session:
            facts = installs.inspection_of(session, found.id)
        return facts.model_dump(mode="json") if facts else None

    def allow_inspection(self, name: str) -> None:
        found = self.machine(name)
        assert found is not None
        with self.registry.write() as session:
            approval.approve_inspection(session, self.settings, found.id, by="the test")

    def allow_install(self, name: str, serial: str) -> None:
        """Grant an installation on the disk of this serial, as `machine approve` does."""
        found = self.machine(name)
        assert found is not None
        selector = DiskSelector(by="serial", value=serial)
        with self.registry.write() as session:
            approval.approve_install(session, self.settings, found.id, selector, by="the test")

    def serial(self, name: str) -> str:
        """The PC's serial output, without the cursor movements that a BIOS puts into words."""
        return "\n".join(pc.last_lines(pc.serial_output(self.settings, name), sys.maxsize))

    def disk_hash(self, name: str, number: int = 0) -> str:
        """SHA-256 of a disk's file: as long as nothing is written, not one of its bytes changes."""
        record = load_pc(self.settings, name)
        file = self.settings.home / "lab" / name / record.disks[number].file
        with file.open("rb") as stream:
            return hashlib.file_digest(stream, "sha256").hexdigest()

    def wait(self, condition: Callable[[], Any], what: str, timeout: float, name: str = "") -> None:
        """Wait until `condition` holds, telling how things stand meanwhile; else fail with logs.

        `name` is the PC that is waited for: one that switches itself off fails the wait at once.
        """
        began = told = time.monotonic()
        while not condition():
            now = time.monotonic()
            if now - told > _TELL_EVERY:
                told = now
                tell(f"{now - began:5.0f} s  waiting for {what}: {self.last_line(name)}")
            if now - began > timeout:
                raise AssertionError(f"waited {timeout:.0f} s for {what}\n{self.explain(name)}")
            time.sleep(_POLL_SECONDS)
        tell(f"{time.monotonic() - began:5.0f} s  {what}")

    def last_line(self, name: str) -> str:
        if not name:
            return ""
        lines = [line for line in pc.last_lines(self.serial(name), 9) if _BAR not in line]
        return lines[-1].strip()[-90:] if lines else "(nothing said)"

    def explain(self, name: str) -> str:
        """How things stand, for a test that failed."""
        lines: list[str] = []
        if name:
            lines += [f"--- serial console of {name}", *pc.last_lines(self.serial(name), _TAIL)]
            lines += [
                "--- processor",
                *self._processor(name),
                "--- timeline",
                *(f"{e.at:%T} {e.kind} {e.message}" for e in self.timeline(name)),
            ]
        logs = (self.settings.logs_dir / "api.log", self.settings.nginx_log)
        for log in (*logs, *self.settings.installs_dir.glob("*/*.log")):
            tail = log.read_text(errors="replace").splitlines()[-12:] if log.exists() else []
            lines += [f"--- {log.name}", *tail]
        return "\n".join(lines)

    def _processor(self, name: str) -> list[str]:
        """Shows whether a silent PC is paused, or hangs in its kernel or in its firmware."""
        folder = machine_folder(self.settings, name)
        try:
            return [
                str(qmp.execute(folder, "human-monitor-command", **{"command-line": line}))[:1200]
                for line in ("info status", "info registers", "x/8i $pc", "info lapic")
            ]
        except MusterError as error:
            return [error.detail]

    def rename_disk(self, name: str, serial: str) -> None:
        """Let the disk of a PC that is off tell another serial: to the PC it is another disk."""
        record = self.record(name)
        [disk] = record.disks
        disks = (disk.model_copy(update={"serial": serial}),)
        save_pc(self.settings, record.model_copy(update={"disks": disks}))

    def record(self, name: str) -> PcRecord:
        return load_pc(self.settings, name)


def tell(text: str) -> None:
    """Say something to whoever watches the tests run."""
    sys.__stderr__.write(f"{time.strftime('%T')} {text}\n") if sys.__stderr__ else None


@contextmanager
def pc_stand(**values: Any) -> Iterator[PcStand]:
    """A stand that runs, with assets; keyword arguments are settings."""
    require_pc_host()
    home = Path(tempfile.mkdtemp(prefix="muster-pc-"))
    chosen: dict[str, Any] = {"api_port": free_port(), "agent": False, "lab_accelerator": "tcg"}
    chosen |= values
    settings = Settings(home=home, **chosen)
    stand = PcStand(settings)
    try:
        link_assets(settings)
        stand.start()
        yield stand
    finally:
        stand.close()
        shutil.rmtree(home, ignore_errors=True)


def require_pc_host() -> None:
    """Skip without root; install what PCs take."""
    if os.geteuid() != 0:
        pytest.skip("the laboratory needs root")
    ensure_packages((*HOST_PACKAGES, *PC_PACKAGES, *TEST_PACKAGES), Reporter())


def link_assets(settings: Settings, *, with_base: bool = True) -> None:
    """Give a home boot files and frozen mirror, which all tests share and none changes.

    Without the base system, which a short boot does not need, they are built minutes sooner.
    """
    if with_base:
        shared = built_assets(settings)
    else:
        with patch("tasks.machines.assets.base_system.wanted", return_value=None):
            shared = built_assets(settings, "test-assets-short")
    (settings.home / "assets").symlink_to(shared / "assets")


def built_assets(settings: Settings, name: str = "test-assets") -> Path:
    """The home in the cache folder whose assets all tests use, built by the first that asks."""
    home = settings.cache_dir / name
    home.mkdir(parents=True, exist_ok=True)
    mine = Settings(home=home, cache_dir=settings.cache_dir)
    with FileLock(home / ".lock", timeout=ASSETS_SECONDS):
        try:
            build_assets(mine, _quiet)
        except UnpinnedPackages:
            # Around a point release a mirror may serve an index of udebs that nobody signed.
            accept(mine, find_unpinned(mine, _quiet))
            build_assets(mine, _quiet)
    return home


def _quiet(what: str, percent: int | None) -> None:
    del what, percent


def _answers(url: str) -> bool:
    try:
        return httpx.get(url, timeout=2.0, trust_env=False).is_success
    except httpx.HTTPError:
        return False
