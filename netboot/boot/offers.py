"""Tell dnsmasq which UEFI PCs get shim, through files in its `dhcp-hostsdir`.

dnsmasq reads a new or changed file at once, and the newest line for a MAC address wins. It never
forgets a line, so files are rewritten and not deleted. Without any file, every PC gets iPXE.
"""

import logging
import re
from collections.abc import Iterable, Set
from pathlib import Path

from fleet.base.processes.worker_thread import WorkerThread
from fleet.home.settings import Settings
from fleet.machines.installation import assets
from fleet.machines.registry import loaders
from fleet.machines.registry.database import Registry
from fleet.machines.registry.loaders import Loader
from netboot.services import utc_now
from standalone.base.atomic_files import atomic_write

logger = logging.getLogger(__name__)

ANY_MAC = "*:*:*:*:*:*"
_MAC = re.compile(r"[0-9a-f]{2}(?::[0-9a-f]{2}){5}")
_ANY_NAME = "any"
_SUFFIX = ".loader"
# Shorter than a PC takes from its approval to its next request for a boot file.
_POLL_SECONDS = 1.0


def hosts_dir(settings: Settings) -> Path:
    """The folder that dnsmasq watches. It exists only where Muster has a dnsmasq."""
    return settings.home / "pxe" / "hosts"


def offers(for_ipxe: Set[str], written: Iterable[str], *, has_shim: bool) -> dict[str, Loader]:
    """The loader for each MAC address that needs a file, or has one already. Pure."""
    others: Loader = "shim" if has_shim else "ipxe"
    named = {mac for mac in for_ipxe if _MAC.fullmatch(mac)}
    return {mac: "ipxe" if mac in named else others for mac in (*named, *written, ANY_MAC)}


def write(folder: Path, mac: str, loader: Loader) -> None:
    """Offer this loader to a MAC address. Raises OSError."""
    # dnsmasq uses one line for a client. The two conditions limit this one to UEFI's own request,
    # so that iPXE and every system still get a reserved address.
    line = f"{mac},tag:efi,tag:!ipxe,set:{'shim' if loader == 'shim' else 'no-shim'}\n"
    path = folder / f"{_ANY_NAME if mac == ANY_MAC else mac}{_SUFFIX}"
    if not path.exists() or path.read_text("ascii", errors="replace") != line:
        atomic_write(path, line)


class Offers(WorkerThread):
    """Keeps the files up to date with the registry, which other processes change too."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("boot-offers")
        self._settings = settings
        self._registry = registry
        self._folder = hosts_dir(settings)
        self._written: dict[str, Loader] = {}

    def update(self) -> None:
        """Write the files that differ from the registry. Raises OSError, and its errors."""
        if not self._folder.is_dir():
            return
        with self._registry.read() as session:
            for_ipxe = loaders.macs_for_ipxe(session, now=utc_now())
        live = assets.live_dir(self._settings)
        self._offer(for_ipxe, has_shim=all((live / name).is_file() for name in assets.SHIM_FILES))

    def withdraw(self) -> None:
        """Offer iPXE to all PCs: without the API, each follows its own boot order."""
        if self._folder.is_dir():
            self._offer(set(), has_shim=False)

    def _offer(self, for_ipxe: Set[str], *, has_shim: bool) -> None:
        names = {path.name.removesuffix(_SUFFIX) for path in self._folder.glob(f"*{_SUFFIX}")}
        if _ANY_NAME not in names:
            self._written.clear()  # the folder is new
        on_disk = [name for name in names if _MAC.fullmatch(name)]
        for mac, loader in offers(for_ipxe, on_disk, has_shim=has_shim).items():
            if self._written.get(mac) != loader:
                write(self._folder, mac, loader)
                self._written[mac] = loader

    def _run(self) -> None:
        last_error = ""
        while True:
            try:
                self.update()
                last_error = ""
            except Exception as error:
                if str(error) != last_error:
                    logger.error("cannot update the boot loaders in %s: %s", self._folder, error)
                last_error = str(error)
            if self._stopping.wait(_POLL_SECONDS):
                break
        try:
            self.withdraw()
        except OSError as error:
            logger.error("cannot withdraw shim in %s: %s", self._folder, error)
