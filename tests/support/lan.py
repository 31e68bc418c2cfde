"""A home network in a namespace: a router that only gives out addresses, Muster, and PCs."""

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from fleet.base.host.namespaces import run_in_namespace
from fleet.home import lan
from fleet.home.settings import Settings
from lab import network
from lab.addresses import lab_names, lab_subnet
from netboot.stick import PACKAGES
from runtime.packages import ensure_packages
from runtime.terminal.progress import Reporter
from runtime.up.environment import environment
from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.support.pcs import PcStand, link_assets, require_pc_host


class LanStand(PcStand):
    """The PCs' bridge with a plain DHCP server. Nothing there knows about network boots."""

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        self.settings = settings
        self.netns, self.subnet = lab_names(settings.home).netns, lab_subnet(settings)
        self.running = ExitStack()

    def start_router(self) -> None:
        network.up(lab_names(self.settings.home), self.subnet)
        first, last = self.subnet.address(100), self.subnet.address(200)
        self.spawn(
            *(
                "dnsmasq",
                "--keep-in-foreground",
                "--conf-file=/dev/null",
                "--port=0",
                "--pid-file=",
            ),
            *("--user=root", "--leasefile-ro", "--bind-interfaces", "--no-ping"),
            *(f"--interface={network.BRIDGE}", f"--dhcp-range={first},{last}"),
        )

    def take_address(self, address: str) -> None:
        """Give this computer another address on the network."""
        add = ["ip", "-n", self.netns, "addr", "add", f"{address}/{self.subnet.prefix_length}"]
        subprocess.run([*add, "dev", network.BRIDGE], check=True)

    def start_api(self, address: str) -> None:
        """Start the API alone, at a new address of this computer."""
        self.take_address(address)
        self.settings = lan.at_address(self.settings, address)
        variables = environment(self.settings, os.environ) | {"MUSTER_LAN_INTERFACE": address}
        self.spawn(sys.executable, "-m", "netboot.serve", env=variables)
        record = self.settings.home / "run" / "lan-address"
        self.wait(lambda: record.exists() and address in record.read_text(), "the API", 180.0)

    def spawn(self, *command: str, **options: Any) -> None:
        with (self.settings.logs_dir / "api.log").open("ab") as log:
            process = run_in_namespace(
                self.netns,
                lambda: subprocess.Popen(
                    command,
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    cwd=PRODUCT,
                    **options,
                ),
            )
        self.running.callback(process.wait, 30)
        self.running.callback(process.terminate)

    def close(self) -> None:
        self.running.close()
        super().close()


@contextmanager
def lan_stand(*, with_base: bool = True, **values: Any) -> Iterator[LanStand]:
    """A home with assets, and its router running; keyword arguments are settings."""
    require_pc_host()
    ensure_packages(PACKAGES, Reporter())
    home = Path(tempfile.mkdtemp(prefix="muster-lan-"))
    chosen: dict[str, Any] = {
        "api_port": free_port(),
        "agent": False,
        "lab_accelerator": "tcg",
        "install_serial_console": True,
    }
    stand = LanStand(Settings(home=home, **chosen | values))
    try:
        link_assets(stand.settings, with_base=with_base)
        stand.start_router()
        yield stand
    finally:
        stand.close()
        shutil.rmtree(home, ignore_errors=True)
