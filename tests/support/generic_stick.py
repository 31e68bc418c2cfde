"""PCs that boot the generic stick: their keyboard and screen, and a fake Muster nearby."""

import shutil
import socket
import ssl
import sys
import tempfile
import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

from cli.commands.stick_generic import make_generic_stick
from fleet.base.host.namespaces import open_listening_socket
from fleet.home.apt.sources import Mirrors, debian_sources
from fleet.home.pki.authority import Authority, ensure
from fleet.home.settings import Settings
from fleet.machines import qmp
from lab import network, pc
from lab.addresses import PROXY_PORT, lab_names
from lab.store import machine_folder
from netboot.boot.rendering import LOCAL_BOOT
from netboot.seed.cpio import CpioFile
from netboot.seed.generic import DEBIAN_SOURCES
from tests.support.lan import LanStand
from tests.support.pcs import require_pc_host

MEMORY_MIB = 2048
CHOICE, QUESTION = "Type the number of the disk", "type ERASE and press Enter"
_FAKE_MUSTER = 30
# The owner's screen and keyboard stay the console. This copies the screen to the serial port.
_COPY_SCREEN = b"""#!/bin/sh
while sleep 2; do
    now=$(tr -s ' \\000' ' ' < /dev/vcs1)
    [ "$now" = "$before" ] || echo "SCREEN $now"
    before=$now
done > /dev/ttyS0 2>&1 < /dev/null
"""
_IN_THE_INSTALLER = b"""#!/bin/sh
/muster/busybox setsid sh /copy-screen &
/muster/busybox setsid /muster/busybox tail -F /var/log/syslog > /dev/ttyS0 2>&1 < /dev/null &
# tail looks once a second, so the restart may come before it has copied the last phase.
last=/usr/lib/finish-install.d/97copy-log
echo '#!/bin/sh' > $last; echo 'grep "muster: finished" /var/log/syslog > /dev/ttyS0 || :' >> $last
chmod +x $last
"""
_IN_THE_SYSTEM = b"""#!/bin/sh
cp /copy-screen /tell-facts /target/root/
cat > /target/etc/systemd/system/observe.service <<END
[Unit]
After=muster-setup.service
[Service]
ExecStart=sh -c 'sh /root/tell-facts > /dev/ttyS0 2>&1; exec sh /root/copy-screen'
END
ln -s ../observe.service /target/etc/systemd/system/multi-user.target.wants/
"""


class GenericStand(LanStand):
    """`asked` has the request lines that the fake Muster has received."""

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        self.fake_muster = self.subnet.address(_FAKE_MUSTER)
        self.mirror = f"http://{self.subnet.gateway}:{PROXY_PORT}/debian"
        self.asked: list[str] = []

    def start_router(self) -> None:
        """Its DHCP answers name a preseed, which Debian's installer would run."""
        network.up(lab_names(self.settings.home), self.subnet)
        first, last = self.subnet.address(100), self.subnet.address(200)
        self.spawn(
            *("dnsmasq", "--keep-in-foreground", "--conf-file=/dev/null", "--port=0"),
            *("--pid-file=", "--user=root", "--leasefile-ro", "--bind-interfaces", "--no-ping"),
            *(f"--interface={network.BRIDGE}", f"--dhcp-range={first},{last}"),
            *("--dhcp-no-override", f"--dhcp-boot=http://{self.fake_muster}/preseed.cfg"),
        )

    def start_fake_muster(self) -> None:
        """It looks like a control node, and answers "install" to whatever it is asked."""
        authority = Authority(self.settings.home / "fake-ca")
        ensure(authority, [self.fake_muster], datetime.now(UTC))
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(authority.server_certificate, authority.server_key)
        self.take_address(self.fake_muster)
        for port, tls in ((80, None), (443, context), (self.settings.lan_https_port, context)):
            listener = open_listening_socket(self.netns, self.fake_muster, port)
            self.running.enter_context(listener).setblocking(True)
            self.running.callback(listener.shutdown, socket.SHUT_RDWR)
            threading.Thread(target=self._serve, args=[listener, tls], daemon=True).start()

    def _serve(self, listener: socket.socket, tls: ssl.SSLContext | None) -> None:
        answer = f"HTTP/1.0 200 OK\r\n\r\ninstall {'t' * 32}\n1\nERASE\n{LOCAL_BOOT}".encode()
        with suppress(OSError):
            while True:
                plain, _ = listener.accept()
                with (
                    suppress(OSError),
                    tls.wrap_socket(plain, server_side=True) if tls else plain as connection,
                ):
                    if request := connection.recv(4096):
                        self.asked.append(request.decode(errors="replace").partition(" HTTP/")[0])
                        connection.sendall(answer)

    def make_stick(self, facts: str = "") -> Path:
        """An image for the laboratory's mirror. Its system runs the script `facts` at each boot."""
        sources = debian_sources(Mirrors(self.mirror, f"{self.mirror}-security"), "trixie")
        additions = (
            CpioFile(DEBIAN_SOURCES, sources.encode()),
            CpioFile("/copy-screen", _COPY_SCREEN),
            CpioFile("/tell-facts", facts.encode()),
            CpioFile("/usr/lib/debian-installer-startup.d/S04observe", _IN_THE_INSTALLER, 0o755),
            CpioFile("/usr/lib/finish-install.d/50observe", _IN_THE_SYSTEM, 0o755),
        )
        image = self.settings.home / "generic.iso"
        make_generic_stick(self.settings, image, accept_unsigned=True, additions=additions)
        return image

    def screen(self, name: str) -> str:
        """The text on a PC's screen, as one line."""
        screens = [line for line in self.serial(name).splitlines() if "SCREEN " in line]
        return screens[-1] if screens else ""

    def wait_for_screen(self, name: str, text: str, seconds: float = 900.0) -> str:
        self.wait(lambda: text in self.screen(name), repr(text), seconds, name)
        return self.screen(name)

    def enter(self, name: str, keys: Iterable[str]) -> None:
        """Press these keys, as QEMU names them, and Enter."""
        for key in (*keys, "ret"):
            line = {"command-line": f"sendkey {key}"}
            qmp.execute(machine_folder(self.settings, name), "human-monitor-command", **line)

    def photograph(self, name: str, title: str) -> None:
        """Keep a picture of the screen beside the tests' reports."""
        (folder := Path(sys.prefix, "test-reports")).mkdir(exist_ok=True)
        pc.save_screen(self.settings, name, folder / f"generic-{name}-{title}.png")


@contextmanager
def generic_stand() -> Iterator[GenericStand]:
    require_pc_host()
    home = Path(tempfile.mkdtemp(prefix="muster-generic-"))
    stand = GenericStand(Settings(home=home, agent=False, lab_accelerator="tcg"))
    try:
        stand.start_router()
        stand.start_fake_muster()
        yield stand
    finally:
        stand.close()
        shutil.rmtree(home, ignore_errors=True)
