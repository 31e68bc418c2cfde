"""What an application's volume needs besides its data: a certificate, and the images."""

from collections.abc import Callable
from datetime import UTC, datetime

from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.cluster.volumes import Volume
from fleet.compose import records
from fleet.models import Machine
from fleet.pki.authority import Pair, authority_of, ensure
from fleet.pki.browser_ca import ensure_chain
from fleet.settings import Settings


def certify(settings: Settings, machine: Machine, volume: Volume) -> None:
    """Put a valid certificate for NAME.local into the volume. A running task picks it up."""
    authority, name = authority_of(settings), volume.name
    folder = authority.folder / "applications"
    pair = Pair(folder / f"{name}.crt", folder / f"{name}.key", f"Muster application {name}")
    ensure(authority, [f"{name}.local"], datetime.now(UTC), pair)
    ensure_chain(authority, pair)
    text = pair.certificate.read_text("ascii") + pair.key.read_text("ascii")
    Runner(Shell(settings, machine)).write(volume.path, "tls.pem", text)


def complete(
    settings: Settings, machine: Machine, volume: Volume, log: Callable[..., None]
) -> None:
    """After a restore: renew the backup's certificate, and pull the images that it pins."""
    if record := records.read(settings.home, volume.name):
        certify(settings, machine, volume)
        runner = Runner(Shell(settings, machine), log)
        runner.pull(record.present.application, runner.pins(volume.path))
