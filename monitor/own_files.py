"""Look at the files that Muster itself depends on: boot files, certificates, the home's disk."""

import socket
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import datetime
from pathlib import Path

import psutil

from fleet.backups import repository, status
from fleet.base.finding import Finding
from fleet.cluster import credentials
from fleet.health.rules.own_files import registry_failing
from fleet.health.rules.own_state import Certificate, Files
from fleet.home import control_node
from fleet.home.pki import authority, public
from fleet.home.settings import Settings
from fleet.machines.installation import assets
from fleet.machines.readings.records import Watched
from standalone.base.errors import BackupFailed, SetupFailed

_NO_ROOM_BYTES = 2**20


def look(settings: Settings, fleet: Sequence[Watched]) -> Files:
    """Raises OSError if the home cannot be read."""
    usage = psutil.disk_usage(str(settings.home))
    name = socket.gethostname() if control_node.addresses() else None
    return Files(
        is_control_node=name is not None,
        machine=next((each.name for each in fleet if each.name == name), ""),
        mount=_mount_of(settings.home),
        used_percent=usage.percent,
        free_bytes=usage.free,
        missing_boot_files=_missing_boot_files(settings),
        certificates=tuple(_certificates(settings, fleet)),
        missing_repository=_missing_repository(settings),
        public_certificate_failure=public.last_failure(settings),
    )


def full_disk(settings: Settings) -> Finding | None:
    """The finding about a home without any room. The API cannot store it for other processes."""
    with suppress(OSError):
        if psutil.disk_usage(str(settings.home)).free < _NO_ROOM_BYTES:
            values = {"reason": "full", "mount": _mount_of(settings.home)}
            return Finding(kind=registry_failing.kind, severity="critical", values=values)
    return None


def _mount_of(path: Path) -> str:
    real = path.resolve()
    return str(next(each for each in (real, *real.parents) if each.is_mount()))


def _missing_repository(settings: Settings) -> str:
    """A control node's services cannot see every folder; a failed backup reports for those."""
    with suppress(BackupFailed, PermissionError):
        found = repository.repository_of(settings)
        is_used = status.read(settings.home).repository == found.name
        if is_used and found.folder and not repository.is_read_only(settings, found):
            return "" if (found.folder / "config").exists() else found.name
    return ""


def _missing_boot_files(settings: Settings) -> tuple[str, ...]:
    """Compares sizes only; `muster doctor` also compares checksums."""
    live = assets.live_dir(settings)
    is_served = settings.dnsmasq_log_path or settings.nginx_log_path
    if not (is_served or live.is_symlink() or assets.list_versions(settings)):
        return ()  # network boot is not set up
    try:
        manifest = assets.live_manifest(settings)
    except assets.AssetsUnusable:
        manifest = None
    sizes = {name: each.size for name, each in manifest.files.items()} if manifest else {}
    return tuple(
        name
        for name in assets.BOOT_FILES
        if not (live / name).is_file() or (live / name).stat().st_size != sizes.get(name)
    )


def _certificates(settings: Settings, fleet: Sequence[Watched]) -> Iterator[Certificate]:
    own, cluster = authority.authority_of(settings), credentials.folder_of(settings)
    paths = {("cluster-ca", ""): authority.Authority(cluster).certificate}
    if any(url.startswith("https:") for url in (settings.api_url, settings.agent_page_url)):
        paths |= {("ca", ""): own.certificate, ("https", ""): own.server_certificate}
    if settings.agent and authority.phone_host(settings):
        paths |= {("ca", ""): own.certificate, ("agent", ""): own.folder / "agent.crt"}
    # The certificate of a machine that is off on purpose is renewed when it is back.
    running = (each for each in fleet if each.health.status != "off")
    paths |= {("member", each.name): cluster / each.id / "node.crt" for each in running}
    for (role, machine), path in paths.items():
        if path.exists():
            yield Certificate(role, machine, _expiry(path))


def _expiry(path: Path) -> datetime | None:
    try:
        return authority.read_facts(path).ends
    except SetupFailed:
        return None
