"""Look at the backup that an uploaded kit leads to. Changes nothing."""

import socket
import ssl
from collections.abc import Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import ip_address
from pathlib import Path
from tempfile import TemporaryDirectory

from cryptography import x509

from clients.restic import Restic
from fleet.backups.page_restore import Found
from fleet.backups.repository import KIT, Repository, write_kit
from fleet.base.host.addresses import own_addresses
from fleet.base.messages import localized
from fleet.home.privileges import as_root
from fleet.home.settings import Settings
from fleet.machines.registry.database import newest_revision
from standalone.base.errors import BackupFailed, InvalidRequest
from standalone.base.remote_text import sanitize
from tasks.backups import fetch
from tasks.backups.plan import check_fit
from tasks.home.control_node import backup_disk
from tasks.home.control_node.backup_disk import Filesystem

_CONNECT_SECONDS = 3.0
_MOST_ADDRESSES = 8


@dataclass(frozen=True)
class Preview:
    """`kit` has the repository that answered first. `disk` is the UUID of its filesystem here."""

    found: Found
    kit: Repository
    disk: str = ""


def preview(
    settings: Settings,
    kit: Repository,
    address: str,
    filesystems: Sequence[Filesystem],
    ports: Collection[int],
) -> Preview:
    """Raises MusterError, also if the backup's Muster still answers on one of these ports."""
    try:
        with as_root(), backup_disk.holding(kit, filesystems) as held:
            if held:
                filesystem, on_disk, folder = held
                local = Repository(address=str(folder), password=on_disk.password)
                found = _found(settings, Restic(settings, local), on_disk, ports)
                found = found.model_copy(update={"is_on_disk": True})
                return Preview(found, on_disk, filesystem.uuid)
        restic = _opened(settings, kit, address)
        return Preview(_found(settings, restic, restic.repository, ports), restic.repository)
    except BackupFailed as error:
        raise localized(InvalidRequest, "kit-restore-unreadable", cause=error.detail) from None


def _opened(settings: Settings, kit: Repository, address: str) -> Restic:
    """Any repository that answers will do, since the owner sees the backup's date."""
    with TemporaryDirectory(prefix="muster-kit-") as private:
        write_kit(file := Path(private, KIT), kit)
        try:
            return fetch.opened(settings, file, second=False, address=address or None)
        except BackupFailed:
            if kit.second:
                with suppress(BackupFailed, InvalidRequest):
                    return fetch.opened(settings, file, second=True, address=address or None)
            raise


def _found(settings: Settings, restic: Restic, kit: Repository, ports: Collection[int]) -> Found:
    backup = fetch.choose(restic.snapshots(), None, kit.home_id)
    manifest, host = restic.manifest(backup.id), sanitize(backup.host, 64)
    if manifest.registry_revision > newest_revision():  # the stick may be years old
        raise localized(InvalidRequest, "kit-restore-newer", version=sanitize(manifest.muster, 40))
    check_fit(settings, manifest)
    if address := _predecessor(restic, backup.id, ports):
        raise localized(InvalidRequest, "kit-restore-alive", host=host, address=address)
    volumes = {each.volume for each in restic.of_home(backup.home_id) if each.volume}
    return Found(
        backup=backup.id,
        time=backup.time,
        host=host,
        own_host=socket.gethostname(),
        repository=sanitize(kit.name),
        muster=sanitize(manifest.muster, 40),
        volumes=tuple(sorted({sanitize(each.rpartition("/")[2], 64) for each in volumes})),
    )


def _predecessor(restic: Restic, backup: str, ports: Collection[int]) -> str | None:
    """A private address of the backup's certificate at which a server still has its CA's."""
    try:
        authority = restic.text_of(backup, "home/ca/ca.crt")
        context = ssl.create_default_context(cadata=authority)
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # a pedantic refusal would hide it
        server = restic.text_of(backup, "home/ca/server.crt").encode()
        extensions = x509.load_pem_x509_certificate(server).extensions
        names = extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except BackupFailed, ValueError, ssl.SSLError, x509.ExtensionNotFound:
        return None  # it has never served the network
    listed = {str(each) for each in names.get_values_for_type(x509.IPAddress)} - own_addresses()
    addresses = sorted(each for each in listed if ip_address(each).is_private)[:_MOST_ADDRESSES]

    def answering(place: tuple[str, int]) -> str | None:
        with (
            suppress(OSError),
            socket.create_connection(place, _CONNECT_SECONDS) as connection,
            context.wrap_socket(connection, server_hostname=place[0]),
        ):
            return place[0]
        return None

    with ThreadPoolExecutor(_MOST_ADDRESSES) as pool:
        answers = pool.map(answering, [(each, port) for each in addresses for port in ports])
        return next(filter(None, answers), None)
