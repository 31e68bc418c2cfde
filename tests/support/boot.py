"""What tests of booting share: small assets on disk, PCs that ask, and reading their scripts."""

import base64
import hashlib
import json
import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from urllib.parse import urlencode

from fleet.home.settings import Settings
from fleet.machines.installation import assets
from fleet.machines.installation.assets import AssetFile, Manifest
from netboot.boot.rendering import LOCAL_BOOT, render

UUID = "7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a90"
_ARMOUR = b"-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nAAAA\n-----END PGP PUBLIC KEY BLOCK-----\n"
PACKAGE = "debian/pool/main/h/hello/hello_2.10-5_amd64.deb"
_CONTENT = {
    "boot/linux": b"a kernel",
    "boot/initrd.gz": b"an initrd",
    "boot/modules.cpio.gz": b"modules",
    "boot/archive-key.gpg": b"\x99binary key",
    "boot/archive-key.asc": _ARMOUR,
    PACKAGE: b"a package",
}


def make_assets(settings: Settings, version: str = "20261124t120000z") -> Manifest:
    """A version of the assets with a few bytes for each file, and live."""
    folder = assets.version_dir(settings, version)
    for path, content in _CONTENT.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)
    manifest = Manifest(
        id=version,
        created_at=datetime(2026, 11, 24, tzinfo=UTC),
        suite="trixie",
        debian_version="13.8",
        kernel_version="6.12.1",
        signing_key="0" * 40,
        files={
            path: AssetFile(sha256=hashlib.sha256(content).hexdigest(), size=len(content))
            for path, content in _CONTENT.items()
        },
        packages={},
        udebs={},
    )
    (folder / assets.MANIFEST).write_text(manifest.model_dump_json(), encoding="utf-8")
    live = assets.live_dir(settings)
    live.unlink(missing_ok=True)
    live.symlink_to(f"versions/{version}")
    return manifest


def make_operator_key(settings: Settings) -> None:
    """A well-formed public key where the settings say that the operator's is."""
    blob = b"\0\0\0\x0bssh-ed25519\0\0\0\x20" + b"k" * 32
    public = settings.ssh_key_file.with_name(f"{settings.ssh_key_file.name}.pub")
    public.parent.mkdir(parents=True, exist_ok=True)
    public.write_text(f"ssh-ed25519 {base64.b64encode(blob).decode()} op@control\n", "utf-8")


@dataclass(frozen=True)
class Pc:
    """A PC as it speaks to the boot routes."""

    mac: str = "52:54:00:12:34:56"
    uuid: str = UUID
    platform: str = "pcbios"
    cpu64: str = "1"

    @property
    def query(self) -> str:
        architecture = "i386" if self.platform == "pcbios" else "x86_64"
        return urlencode(
            {
                "mac": self.mac,
                "uuid": self.uuid,
                "platform": self.platform,
                "buildarch": architecture,
                "cpu64": self.cpu64,
                "manufacturer": "Dell Inc.",
                "product": "OptiPlex 760",
                "serial": "4XK2J4J",
            }
        )

    def grub(self, system: str) -> str:
        """GRUB's query with Secure Boot on, after it has found this on the disks."""
        return f"mac={self.mac}&uuid={self.uuid}&system={system}&lockdown=y"


def is_wiping(script: str) -> bool:
    """Whether a script boots an installer (an inspection loads one more archive)."""
    return "/boot/seed/" in script and "modules.cpio.gz" not in script


def boots_own_disk(script: str) -> bool:
    """Whether a script boots a local disk, the first or the installed one, if the PC has any."""
    if waits_if_empty(script):
        return True
    return script == LOCAL_BOOT or script == render("installed", finder=finder_url(script))


def waits_if_empty(script: str) -> bool:
    """Whether a script starts the waiting system if no disk can boot, and does nothing else."""
    found = re.search(
        r"(\S+)/boot/disk/empty .*\necho Muster: (\S+) .*\nkernel (\S+)/linux \S+ (.*) \|\|", script
    )
    if not found:
        return False
    base, name, files, arguments = found.groups()
    return script == render("waiting", base=base, name=name, files=files, arguments=arguments)


def finder_url(script: str) -> str:
    """The URL of the program that finds the installed disk; empty if the script names none."""
    found = re.search(r"http://\S+/boot/disk/[0-9a-f]{8}", script)
    return found[0] if found else ""


def fetch_token(script: str) -> str:
    """The token for the seed that a script names."""
    found = re.search(r"/boot/seed/([A-Za-z0-9_-]+) ", script)
    assert found, script
    return found[1]


def commands(script: str) -> Sequence[str]:
    """The lines of a script that are commands."""
    return [line for line in script.splitlines()[1:] if line and not line.startswith(":")]


def cpio_files(archive: bytes) -> dict[str, bytes]:
    """The files of a newc archive by name."""
    files: dict[str, bytes] = {}
    at = 0
    while archive[at : at + 6] == b"070701":
        size, name_size = (int(archive[at + o : at + o + 8], 16) for o in (54, 94))
        name = archive[at + 110 : at + 110 + name_size - 1].decode()
        start = at + (110 + name_size + 3) // 4 * 4
        if name == "TRAILER!!!":
            break
        files[name] = archive[start : start + size]
        at = start + (size + 3) // 4 * 4
    return files


def report_token(seed: bytes) -> str:
    """The token that an installer reports under, out of its seed."""
    text = next(content for name, content in cpio_files(seed).items() if name.endswith("wgetrc"))
    found = re.search(rb"Bearer ([A-Za-z0-9_-]+)", text)
    assert found
    return found[1].decode()


def call_home_token(seed: bytes) -> str:
    """The token that the installed machine calls home with, out of its seed."""
    files = cpio_files(seed)
    return (
        next(c for name, c in files.items() if name.endswith("etc/muster/token")).decode().strip()
    )


def as_json(value: object) -> bytes:
    return json.dumps(value).encode()
