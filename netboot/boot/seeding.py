"""Build the seed for a boot from the registry, the settings and the version of the boot assets."""

import socket
import time
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import lru_cache
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from fleet.base.checksums import sha256_of
from fleet.base.host.addresses import is_real
from fleet.home.apt.sources import debian_sources, find_mirrors
from fleet.home.settings import Settings
from fleet.machines.installation import assets, kernel_options
from fleet.machines.installation.assets import AssetsUnusable, Manifest
from fleet.machines.records import DiskSelector, Grant, GrantKind, Machine
from fleet.machines.registry.seeds import Fetched
from netboot.boot.installed_disk import signature_of
from netboot.boot.rendering import boot_base
from netboot.first_boot.installer import machines_url, operator_keys, own_certificate
from netboot.seed import values as seed
from netboot.seed.cpio import write_cpio
from netboot.seed.overlay import HOME, render_inspection_seed, render_seed, render_tar_seed
from netboot.seed.preseed import kernel_arguments, render_preseed
from netboot.seed.values import InspectionValues, ReportValues, SeedValues
from netboot.seed.waiting import WaitingValues, waiting_files
from standalone.base.errors import SetupFailed

REPORT_PATH = "/api/v1/installs/report"
INSPECTION_PATH = "/api/v1/installs/inspection"
PLACEHOLDER = "shown-as-a-placeholder"
ARCHIVE_RESPONSE: dict[int | str, dict[str, Any]] = {
    200: {
        "description": "The file.",
        "content": {"application/octet-stream": {"schema": {"type": "string", "format": "binary"}}},
    }
}
_DEFAULT_PORTS = {"http": 80, "https": 443}
# How long a check of all file sizes stays valid. A whole classroom boots within this time.
_SIZES_SECONDS = 10


@dataclass(frozen=True)
class Tokens:
    """The secrets of a seed. Both are created when the seed is fetched."""

    report: str = PLACEHOLDER
    call_home: str = PLACEHOLDER


def seed_of(settings: Settings, fetched: Fetched) -> bytes:
    """Build the seed archive for a boot grant whose fetch token was just redeemed.

    Raises SetupFailed or InvalidRequest for an invalid value.
    """
    tokens = Tokens(fetched.report_token, fetched.call_home_token)
    return _render(settings, fetched.machine, fetched.grant, tokens)


def tar_seed_of(settings: Settings, fetched: Fetched) -> bytes:
    """Like `seed_of`, for the waiting system. It goes on reporting where it has asked."""
    tokens = Tokens(fetched.report_token, fetched.call_home_token)
    values = _install_values(settings, fetched.machine, fetched.grant, tokens)
    report = replace(values.report, report_url=f"{machines_url(settings)}{REPORT_PATH}")
    return render_tar_seed(replace(values, report=report), _arguments(settings, ""))


def waiting_archive(settings: Settings) -> bytes:
    """The initrd that turns the installer into the waiting system. Raises SetupFailed."""
    url, ca = machines_url(settings), own_certificate(settings)
    values = WaitingValues(url, socket.gethostname(), ca, datetime.now(UTC))
    return write_cpio(waiting_files(values), {HOME: 0o700})


def waiting_arguments(
    settings: Settings, mac: str | None = None, options: Iterable[str] = ()
) -> str:
    """The waiting system's kernel arguments, without `initrd=`. It tries the card `mac` first."""
    return f"loglevel=3 {_arguments(settings, mac or '', options)}"


def preseed_of(
    settings: Settings, machine: Machine, disk: DiskSelector | None, manifest: Manifest
) -> str:
    """The preseed that `machine` would get, with placeholders for secrets.

    Raises SetupFailed or InvalidRequest for an invalid value.
    """
    selector = disk or DiskSelector(by="smallest")
    return render_preseed(seed_values(settings, machine, selector, manifest, Tokens()))


def check_ready(
    settings: Settings, machine: Machine, grant: Grant, kernel: str | None = None
) -> Manifest:
    """Check that all this boot needs is present and intact; return its asset version.

    That is the live one, unless the PC already runs another `kernel`, from an older stick.
    Call this before claiming the boot grant, so that a boot that cannot succeed does not use up the
    grant. Raises SetupFailed or InvalidRequest with the missing part.
    """
    manifest = _version_for(settings, kernel)
    folder = assets.version_dir(settings, manifest.id)
    check_files(settings, manifest, ("linux", "initrd.gz", "modules.cpio.gz"))
    if grant.kind is GrantKind.INSTALL:
        _check_mirror(settings, folder, manifest)
    _render(settings, machine, grant.model_copy(update={"assets_version": manifest.id}), Tokens())
    return manifest


def check_files(settings: Settings, manifest: Manifest, names: Iterable[str]) -> None:
    """Raise AssetsUnusable unless these boot files match their manifest."""
    for name in names:
        wanted = manifest.files.get(f"boot/{name}")
        path = assets.version_dir(settings, manifest.id) / "boot" / name
        _check_whole(path, wanted.sha256 if wanted else "")


def _version_for(settings: Settings, kernel: str | None) -> Manifest:
    version = assets.live_id(settings)
    if version is None:
        raise AssetsUnusable(
            "The boot assets have not been built yet.", remedy="Run ./muster assets build"
        )
    live = _manifest(settings, version)
    if kernel in {None, live.kernel_version}:
        return live
    for manifest in assets.list_versions(settings):
        if manifest.kernel_version == kernel:
            return manifest
    raise AssetsUnusable(
        f"The stick is too old: no boot assets are left for its kernel {kernel}.",
        remedy="Make a new one with `muster stick`, and start the PC from that.",
    )


def arguments(settings: Settings, machine: Machine) -> str:
    """The kernel's command line, the same for installer and inspection."""
    options = kernel_options.of(machine)
    return f"initrd=initrd.magic {_arguments(settings, machine.mac or '', options)}"


def _arguments(settings: Settings, mac: str, options: Iterable[str] = ()) -> str:
    host = urlsplit(boot_base(settings)).hostname or ""
    words = kernel_arguments(
        log_host=host,
        log_port=settings.installer_log_port,
        mac=mac,
        serial_console=settings.install_serial_console,
    )
    # The installer would copy options after the --- to /etc/default/grub, out of Muster's reach.
    return " ".join((*words, *options, "---"))


def seed_values(
    settings: Settings, machine: Machine, disk: DiskSelector, manifest: Manifest, tokens: Tokens
) -> SeedValues:
    """Collect the seed values to install this machine. Raises SetupFailed, InvalidRequest."""
    url, base = urlsplit(boot_base(settings)), manifest.files.get(assets.BASE_SYSTEM)
    boot = assets.version_dir(settings, manifest.id) / "boot"
    return SeedValues(
        hostname=machine.name,
        pxe_host=url.hostname or "",
        pxe_port=url.port or _DEFAULT_PORTS[url.scheme],
        mirror_path=f"{url.path}/assets/{manifest.id}/debian",
        suite=manifest.suite,
        api_url=machines_url(settings),
        report=_report(settings, tokens),
        call_home_token=tokens.call_home,
        authorized_keys=tuple(operator_keys(settings)),
        disk=seed.DiskSelector(disk.by, disk.value),
        firmware="uefi" if machine.firmware == "uefi" else "bios",
        archive_key=_read(boot / "archive-key.gpg"),
        archive_key_armoured=_read(boot / "archive-key.asc"),
        archive_url=f"{boot_base(settings)}/debian",
        made_at=datetime.now(UTC),
        debian_sources=_debian_sources(settings, manifest.suite),
        layout=settings.install_layout,
        label=settings.install_label,
        kernel=settings.install_kernel,
        locale=settings.install_locale,
        keymap=settings.install_keymap,
        timezone=_time_zone(settings),
        packages=settings.install_packages,
        serial_console=settings.install_serial_console,
        base_system=base.sha256 if base else None,
        hashicorp_mirror=_hashicorp_mirror(settings),
        is_laboratory_mirror=_is_laboratory_mirror(settings),
        kernel_options=kernel_options.of(machine),
    )


def _debian_sources(settings: Settings, suite: str) -> str:
    """This host's apt sources for Debian, for the installed system.

    Empty if the host has none, or if their URLs contain a password.
    """
    try:
        mirrors = find_mirrors(settings)
    except SetupFailed:
        return ""
    return "" if "@" in f"{mirrors.debian}{mirrors.security}" else debian_sources(mirrors, suite)


def _time_zone(settings: Settings) -> str:
    """The default of `install_timezone` gives way to the site's time zone."""
    is_default = settings.install_timezone == Settings.model_fields["install_timezone"].default
    return (settings.time_zone if is_default else None) or settings.install_timezone


def _is_laboratory_mirror(settings: Settings) -> bool:
    try:
        return not is_real(
            [urlsplit(settings.hashicorp_mirror).hostname or ""], settings.lab_subnet
        )
    except ValueError:  # a name, which a laboratory's proxy never has
        return False


def _hashicorp_mirror(settings: Settings) -> str:
    """The owner's mirror of HashiCorp's repository. Empty without one, or if it has a password."""
    url = settings.hashicorp_mirror
    return "" if url == Settings.model_fields["hashicorp_mirror"].default or "@" in url else url


def _render(settings: Settings, machine: Machine, grant: Grant, tokens: Tokens) -> bytes:
    if grant.kind is GrantKind.INSPECT:
        url = f"{boot_base(settings)}{INSPECTION_PATH}"
        return render_inspection_seed(InspectionValues(_report(settings, tokens), url))
    return render_seed(_install_values(settings, machine, grant, tokens))


def _install_values(
    settings: Settings, machine: Machine, grant: Grant, tokens: Tokens
) -> SeedValues:
    if grant.disk is None or grant.assets_version is None:
        raise SetupFailed(
            f"The boot grant of {machine.name} lacks a disk or a boot assets version."
        )
    manifest = _manifest(settings, grant.assets_version)
    values = seed_values(settings, machine, grant.disk, manifest, tokens)
    return replace(values, disk_signature=signature_of(grant.id))


def _report(settings: Settings, tokens: Tokens) -> ReportValues:
    return ReportValues(
        report_url=f"{boot_base(settings)}{REPORT_PATH}",
        report_token=tokens.report,
        ca_certificate=own_certificate(settings),
    )


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError as error:
        raise AssetsUnusable(
            f"{path} cannot be read: {error.strerror}.", remedy="./muster assets check"
        ) from error


def _check_mirror(settings: Settings, folder: Path, manifest: Manifest) -> None:
    """Raise AssetsUnusable if the frozen mirror lacks a package that the installation needs.

    Check this early: the installer wipes the disk long before it fetches the last package.
    """
    lacking = [
        name
        for name in settings.install_packages
        if not any(f"/{name}_" in file for file in manifest.files)
    ]
    if lacking:
        raise AssetsUnusable(
            f"The frozen mirror lacks packages of MUSTER_INSTALL_PACKAGES: {', '.join(lacking)}.",
            remedy="Use real package names, not virtual ones, and run ./muster assets build",
        )
    _check_sizes(folder, _changed(folder), int(time.monotonic() / _SIZES_SECONDS))


@lru_cache(maxsize=4)
def _check_sizes(folder: Path, changed: int, moment: int) -> None:
    """Raise AssetsUnusable if a file of the frozen mirror is missing or has the wrong size.

    The arguments are the cache key: calls with the same time slot (`moment`) share one check.
    """
    del moment
    for name, file in _read_manifest(folder, changed).files.items():
        if not name.startswith("debian/"):
            continue
        try:
            size = (folder / name).stat().st_size
        except OSError:
            size = None
        if size != file.size:
            raise AssetsUnusable(
                f"{folder / name} is missing or incomplete.", remedy="Run ./muster assets check"
            )


def _manifest(settings: Settings, version: str) -> Manifest:
    """Return an asset version's manifest, cached until it changes. Raises AssetsUnusable."""
    folder = assets.version_dir(settings, version)
    return _read_manifest(folder, _changed(folder))


@lru_cache(maxsize=4)
def _read_manifest(folder: Path, changed: int) -> Manifest:
    del changed
    return assets.read_manifest(folder)


def _changed(folder: Path) -> int:
    """The modification time of the manifest in `folder`; 0 without one."""
    try:
        return (folder / assets.MANIFEST).stat().st_mtime_ns
    except OSError:
        return 0


def _check_whole(path: Path, sha256: str) -> None:
    try:
        about = path.stat()
        found = _sha256(path, about.st_size, about.st_mtime_ns, about.st_ino)
    except OSError as error:
        raise AssetsUnusable(
            f"{path} cannot be read: {error.strerror}.", remedy="./muster assets check"
        ) from error
    if found != sha256:
        raise AssetsUnusable(
            f"{path} does not match the SHA-256 in its manifest.",
            remedy="Run ./muster assets check",
        )


@lru_cache(maxsize=16)
def _sha256(path: Path, size: int, changed_ns: int, inode: int) -> str:
    """The SHA-256 of a file, cached until its size, modification time or inode changes."""
    del size, changed_ns, inode
    return sha256_of(path)
