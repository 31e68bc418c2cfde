"""Programs that the tests need in a newer version than Debian 12 has."""

from pathlib import Path

from clients.conda_forge import from_conda_forge
from fleet.settings import Settings

_RESTIC = ("0.18.1", "1e2d4fe6361205cc1e40282284fe616f504999368f5bed1a5791b670a63f451c")
_RCLONE = ("1.73.3", "62d4238a154f04d6c925a80912dc4c7622e7366c8395f6ed819466c99c778dd1")


def restic_folder(settings: Settings) -> Path:
    """A folder for PATH, with the release of restic that Debian 13 has. Raises SetupFailed."""
    binary = from_conda_forge(settings, "restic", *_RESTIC)
    link = binary.parent / _RESTIC[0] / "restic"
    if not link.is_symlink():
        link.parent.mkdir(exist_ok=True)
        link.symlink_to(Path("..", binary.name))
    return link.parent


def ensure_rclone(settings: Settings) -> Path:
    """An rclone that can be an S3 server. Raises SetupFailed."""
    return from_conda_forge(settings, "rclone", *_RCLONE)
