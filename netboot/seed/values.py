"""The values of a seed, validated so that they are safe in a preseed and in shell scripts.

Every value is a single line of plain characters, or bytes that are copied without being parsed. The
templates also quote them; these checks reject what cannot be quoted, such as a line break in a
preseed.
"""

import hashlib
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import PurePosixPath
from typing import Literal
from urllib.parse import urlsplit

from fleet.base.names import check_name
from fleet.machines.installation import kernel_options
from fleet.machines.installation.assets import BASE_SYSTEM
from standalone.base.errors import InvalidRequest

SelectorKind = Literal["serial", "id", "smallest"]
Firmware = Literal["bios", "uefi"]
Layout = Literal["plain", "lvm"]
Label = Literal["msdos", "gpt"]

LONGEST_SELECTOR = 255
_HTTP_PORT = 80
_TOKEN = re.compile(r"[A-Za-z0-9_-]{16,256}")
_HOST = re.compile(r"[A-Za-z0-9](?:[A-Za-z0-9.-]{0,251}[A-Za-z0-9])?")
_MIRROR_PATH = re.compile(r"(?:/[A-Za-z0-9][A-Za-z0-9._+~-]*)+")
_WORD = {
    "suite": re.compile(r"[a-z][a-z0-9-]{0,63}"),
    "kernel": re.compile(r"linux-image-[a-z0-9][a-z0-9+.-]{0,100}"),
    "locale": re.compile(r"[a-z]{2,3}_[A-Z]{2}(?:\.UTF-8)?(?:@[a-z]+)?"),
    "keymap": re.compile(r"[a-z][a-z0-9_-]{0,31}(?:\([a-z0-9_-]{1,31}\))?"),
    "timezone": re.compile(r"[A-Za-z][A-Za-z0-9_+-]*(?:/[A-Za-z0-9_+-]+){0,2}"),
}
_SHA256 = re.compile(r"[0-9a-f]{64}")
_SIGNATURE = re.compile(r"(?:[0-9a-f]{8})?")
_PACKAGE = re.compile(r"[a-z0-9][a-z0-9+.-]+")
_KEY = re.compile(r"(?:ssh-|ecdsa-|sk-)[a-z0-9@.-]+ [A-Za-z0-9+/=]+(?: [ -~]*)?")
_ARMOUR = re.compile(rb"-----BEGIN PGP PUBLIC KEY BLOCK-----\r?\n[\x20-\x7e\r\n]+\Z")
_CERTIFICATE = re.compile(
    r"(?:-----BEGIN CERTIFICATE-----\n[A-Za-z0-9+/=\n]+-----END CERTIFICATE"
    r"-----\n?)+"
)
_URL = re.compile(r"https?://[A-Za-z0-9.\[\]:_~/-]+")


@dataclass(frozen=True)
class DiskSelector:
    """Which disk may be wiped: by serial, by its name in /dev/disk/by-id, or the smallest one.

    `value` is the serial or name as the disk reports it, without white space at the ends; empty for
    `smallest`. Removable disks are never chosen.
    """

    by: SelectorKind
    value: str = ""

    def __post_init__(self) -> None:
        if self.by not in ("serial", "id", "smallest"):
            raise _refused("disk selector", self.by, "Use serial, id or smallest.")
        if self.by == "smallest":
            if self.value:
                raise _refused(
                    "disk selector", self.value, "The disk selector `smallest` takes no value."
                )
            return
        value = self.value
        plain = value.isprintable() and value.isascii() and value == value.strip()
        if not value or not plain or len(value) > LONGEST_SELECTOR:
            wanted = f"Give the disk's {self.by}: 1 to {LONGEST_SELECTOR} ASCII characters."
            raise _refused(f"disk {self.by}", value, wanted)
        if self.by == "id" and not re.fullmatch(r"[^/\s]+", value):
            raise _refused("disk id", value, "Give a name from /dev/disk/by-id, without folder.")

    @classmethod
    def parse(cls, data: Mapping[str, object]) -> DiskSelector:
        """Parse `{"by": …, "value": …}`, as stored in a boot grant. Raises InvalidRequest."""
        by, value = data.get("by"), data.get("value") or ""
        if by not in ("serial", "id", "smallest") or not isinstance(value, str):
            raise _refused("disk selector", str(data)[:80], "Use serial, id or smallest.")
        return cls(by, value)


@dataclass(frozen=True)
class ReportValues:
    """The URL and the token with which an installer or an inspection reports its progress.

    `ca_certificate` is PEM text. It is needed if Muster's own CA signed the URL's certificate.
    Raises InvalidRequest for an invalid value.
    """

    report_url: str
    report_token: str = field(repr=False)
    ca_certificate: str | None = field(default=None, repr=False)

    def __post_init__(self) -> None:
        _check_url("report_url", self.report_url)
        _check_token("report_token", self.report_token)
        _check_certificate(self.ca_certificate)


@dataclass(frozen=True)
class InspectionValues:
    """The seed values for an inspection, which reports to `inspection_url`.

    Raises InvalidRequest for an invalid value.
    """

    report: ReportValues
    inspection_url: str

    def __post_init__(self) -> None:
        _check_url("inspection_url", self.inspection_url)


@dataclass(frozen=True, kw_only=True)
class SystemValues:
    """The Debian system to install, and where its packages are. None of this is secret.

    `pxe_host`, `pxe_port` and `mirror_path` (without a trailing slash) are the HTTP address of this
    version's frozen mirror. `archive_key` is the public key that signs it (binary), and
    `archive_key_armoured` its ASCII form. `debian_sources` is a `.sources` file for Debian's own
    archives, or empty. `serial_console` gives the installed system a console on ttyS0.
    `base_system` is the SHA-256 of the frozen mirror's base system, or None if it has none. A BIOS
    PC writes `disk_signature` (hexadecimal) to its MBR. Raises InvalidRequest for an invalid value,
    and InvalidName for an invalid hostname.
    """

    hostname: str
    pxe_host: str
    pxe_port: int
    mirror_path: str
    firmware: Firmware
    archive_key: bytes = field(repr=False)
    archive_key_armoured: bytes = field(repr=False)
    made_at: datetime
    debian_sources: str = ""
    suite: str = "trixie"
    layout: Layout = "plain"
    label: Label = "msdos"
    kernel: str = "linux-image-amd64"
    locale: str = "en_US.UTF-8"
    keymap: str = "us"
    timezone: str = "Etc/UTC"
    packages: tuple[str, ...] = ()
    serial_console: bool = False
    base_system: str | None = None
    disk_signature: str = ""
    kernel_options: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        check_name(self.hostname)
        _check_word("pxe_host", self.pxe_host, _HOST)
        if not 1 <= self.pxe_port <= 65535:  # noqa: PLR2004
            raise _refused("pxe_port", str(self.pxe_port), "A port is 1 to 65535.")
        _check_word("mirror_path", self.mirror_path, _MIRROR_PATH)
        for name, pattern in _WORD.items():
            _check_word(name, getattr(self, name), pattern)
        for name, allowed in (
            ("firmware", ("bios", "uefi")),
            ("layout", ("plain", "lvm")),
            ("label", ("msdos", "gpt")),
        ):
            if getattr(self, name) not in allowed:
                raise _refused(name, getattr(self, name), f"Use {' or '.join(allowed)}.")
        _check_archive_key(self.archive_key, self.archive_key_armoured)
        for package in self.packages:
            _check_word("package", package, _PACKAGE)
        if self.base_system is not None:
            _check_word("base_system", self.base_system, _SHA256)
        _check_word("disk_signature", self.disk_signature, _SIGNATURE)
        kernel_options.checked(self.kernel_options)

    @property
    def disk_label(self) -> Label:
        """The type of the partition table. UEFI boots only from GPT."""
        return "gpt" if self.firmware == "uefi" else self.label

    @property
    def mirror_host(self) -> str:
        """The frozen mirror's host, with the port unless it is 80."""
        return self.pxe_host if self.pxe_port == _HTTP_PORT else f"{self.pxe_host}:{self.pxe_port}"

    @property
    def base_url(self) -> str:
        """The URL of the frozen mirror's base system."""
        return f"http://{self.mirror_host}{self.mirror_path}/{PurePosixPath(BASE_SYSTEM).name}"

    @property
    def volume_group(self) -> str:
        return self.hostname


@dataclass(frozen=True, kw_only=True)
class SeedValues(SystemValues):
    """The values for one unattended installation that a Muster has approved.

    `archive_url` always leads to the live version's frozen mirror. The installed machine calls home
    at `api_url` with `call_home_token`. `hashicorp_mirror` is where it gets Consul and Nomad, if
    not from HashiCorp. Raises like SystemValues.
    """

    api_url: str
    report: ReportValues
    call_home_token: str = field(repr=False)
    authorized_keys: tuple[str, ...]
    disk: DiskSelector
    archive_url: str
    hashicorp_mirror: str = ""
    is_laboratory_mirror: bool = False

    def __post_init__(self) -> None:
        super().__post_init__()
        _check_url("api_url", self.api_url)
        _check_url("archive_url", self.archive_url)
        _check_token("call_home_token", self.call_home_token)
        _check_authorized_keys(self.authorized_keys)

    @property
    def volume_group(self) -> str:
        """A unique name, to avoid clashing with an old volume group on another disk."""
        digest = hashlib.sha256(self.report.report_token.encode()).hexdigest()
        return f"{self.hostname}-{digest[:6]}"


def _check_authorized_keys(authorized: tuple[str, ...]) -> None:
    if not authorized:
        raise _refused(
            "authorized_keys", "", "Give at least one SSH public key; otherwise nobody can log in."
        )
    for key in authorized:
        _check_word("authorized key", key, _KEY)


def _check_archive_key(binary: bytes, armoured: bytes) -> None:
    if not binary or binary.startswith(b"-----"):
        raise _refused("archive_key", "…", "Give the binary form: gpg --export.")
    if not _ARMOUR.fullmatch(armoured):
        raise _refused("archive_key_armoured", "…", "Give the ASCII form: gpg --armor --export.")


def _check_certificate(pem: str | None) -> None:
    if pem is not None and not _CERTIFICATE.fullmatch(pem):
        raise _refused("ca_certificate", pem[:40], "Give it as PEM text.")


def _check_token(name: str, token: str) -> None:
    if not _TOKEN.fullmatch(token):
        raise _refused(name, "…", "A token has 16 to 256 characters: A-Z a-z 0-9 - and _.")


def _check_url(name: str, url: str) -> None:
    wanted = "Write http://<host>:<port>/… or https://<host>/…"
    try:
        parts = urlsplit(url)
        _ = parts.port
    except ValueError as error:
        raise _refused(name, url, wanted) from error
    if not _URL.fullmatch(url) or not parts.hostname:
        raise _refused(name, url, wanted)


def _check_word(name: str, value: str, pattern: re.Pattern[str]) -> None:
    if not pattern.fullmatch(value):
        raise _refused(name, value, f"It must match {pattern.pattern}.")


def _refused(name: str, value: str, remedy: str) -> InvalidRequest:
    return InvalidRequest(
        f"{name} {value[:80]!r} is not valid for an installer seed.", remedy=remedy
    )
