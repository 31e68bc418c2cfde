"""The signing keys that the owner has approved for HashiCorp's packages.

The role `hashicorp` reads the same file.
"""

from pathlib import Path

from fleet.cluster.credentials import folder_of
from fleet.home.settings import Settings
from fleet.home.state.reading import warn_if_damaged
from standalone.base.atomic_files import atomic_write


def read(settings: Settings) -> list[str]:
    """The fingerprints of the approved keys. A damaged file approves none."""
    path = _path(settings)
    if not path.exists() or warn_if_damaged(settings.home, path):
        return []
    return path.read_text(encoding="ascii").split()


def add(settings: Settings, fingerprint: str) -> None:
    lines = [f"{each}\n" for each in sorted({*read(settings), fingerprint})]
    folder_of(settings).mkdir(mode=0o700, parents=True, exist_ok=True)
    atomic_write(_path(settings), "".join(lines), 0o600)


def _path(settings: Settings) -> Path:
    return folder_of(settings) / "signing-keys"
