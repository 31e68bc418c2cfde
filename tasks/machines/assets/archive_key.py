"""Create and use the frozen mirror's signing key, stored with the Muster home's keys.

Key and signatures have dates of 2010: the clock of a PC with an empty CMOS battery may say 2015,
and apt refuses a signature from the future. Each call uses a temporary keyring, and ends its
gpg-agent.
"""

import os
import shutil
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.home.state.reading import intact
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.base.programs import captured
from tasks.base.commands import environment

BORN = datetime(2010, 1, 1, tzinfo=UTC)
_NAME = "Muster frozen mirror <mirror@muster.invalid>"
_TIMEOUT = 120.0


class PublicKey(Frozen):
    """The public key: its fingerprint, a binary keyring, and an armoured copy."""

    fingerprint: str
    binary: bytes
    armoured: bytes


class ArchiveKey:
    """The frozen mirror's signing key, one per Muster home. The private key has mode 0600."""

    def __init__(self, settings: Settings) -> None:
        self._home = settings.home
        self.file = settings.home / "keys" / "frozen_mirror.asc"

    def ensure(self) -> PublicKey:
        """Return the public key; make the key if there is none. Raises SetupFailed."""
        if not self.file.exists():
            self._make()
        with self._keyring() as home:
            return _public_half(home)

    def sign(self, text: bytes, at: datetime) -> tuple[bytes, bytes]:
        """A clear-signed copy of the text and a detached signature, dated `at`.

        The same text and date give the same bytes. Raises SetupFailed.
        """
        with self._keyring() as home:
            clear = _gpg(home, ["--clear-sign"], at=at, stdin=text)
            detached = _gpg(home, ["--armor", "--detach-sign"], at=at, stdin=text)
        return clear, detached

    def _make(self) -> None:
        folder = self.file.parent
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with _home() as home:
            _gpg(home, ["--passphrase", "", "--quick-gen-key", _NAME, "ed25519", "sign", "0"])
            secret = _gpg(home, ["--armor", "--export-secret-keys"])
        atomic_write(self.file, secret, 0o600)

    @contextmanager
    def _keyring(self) -> Iterator[Path]:
        try:
            secret = intact(self._home, self.file).read_bytes()
        except OSError as error:
            raise SetupFailed(
                f"The key of the frozen mirror cannot be read: {error}.",
                remedy="Restore the key from a backup, or remove it so that Muster generates a "
                "new one.",
            ) from error
        with _home() as home:
            _gpg(home, ["--import"], stdin=secret)
            yield home


def _public_half(home: Path) -> PublicKey:
    listing = _gpg(home, ["--with-colons", "--list-keys"]).decode()
    prints = [line.split(":")[9] for line in listing.splitlines() if line.startswith("fpr:")]
    if len(prints) != 1:
        raise SetupFailed(f"The key file of the frozen mirror has {len(prints)} keys, not one.")
    return PublicKey(
        fingerprint=prints[0],
        binary=_gpg(home, ["--export"]),
        armoured=_gpg(home, ["--armor", "--export"]),
    )


@contextmanager
def _home() -> Iterator[Path]:
    """Provide a GnuPG home folder with a path short enough for gpg-agent's socket."""
    home = Path(tempfile.mkdtemp(prefix="muster-gpg-", dir=_short_folder()))
    try:
        yield home
    finally:
        captured(["gpgconf", "--homedir", str(home), "--kill", "all"], timeout=_TIMEOUT)
        shutil.rmtree(home, ignore_errors=True)


def _short_folder() -> str:
    return next((f for f in ("/dev/shm", "/tmp") if os.access(f, os.W_OK)), tempfile.gettempdir())  # noqa: S108


def _gpg(home: Path, arguments: Sequence[str], *, at: datetime = BORN, stdin: bytes = b"") -> bytes:
    command = [
        "gpg",
        "--homedir",
        str(home),
        "--batch",
        "--no-tty",
        "--yes",
        "--pinentry-mode=loopback",
        "--digest-algo=SHA512",
        "--faked-system-time",
        f"{at:%Y%m%dT%H%M%S}!",
        *arguments,
    ]
    try:
        result = captured(
            command,
            input=stdin,
            timeout=_TIMEOUT,
            env=environment() | {"LC_ALL": "C.UTF-8"},
            text=False,
        )
    except FileNotFoundError as error:
        raise SetupFailed(
            "gpg, which signs the frozen mirror, is missing.",
            remedy="Install the Debian package gnupg.",
        ) from error
    if result.returncode != 0:
        words = result.stderr.decode(errors="replace").strip()[-500:]
        raise SetupFailed(f"gpg failed with the key of the frozen mirror: {words}")
    return result.stdout
