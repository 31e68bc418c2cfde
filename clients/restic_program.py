"""Find restic on this computer, or download it. That needs no root."""

import os
import platform
import shutil
from pathlib import Path

from clients.conda_forge import cache_path, from_conda_forge
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

VERSION = "0.18.1"  # as in Debian 13
_SHA256 = "1e2d4fe6361205cc1e40282284fe616f504999368f5bed1a5791b670a63f451c"
_INSTALL = "as root: apt-get install restic"


def is_present(settings: Settings) -> bool:
    return bool(shutil.which("restic")) or os.path.exists(cache_path(settings, "restic", VERSION))


def can_download() -> bool:
    return platform.machine() == "x86_64"


def ensure_restic(settings: Settings) -> Path:
    """The installed restic, else the pinned one. Raises SetupFailed."""
    installed = shutil.which("restic")
    return Path(installed) if installed else pinned_restic(settings)


def pinned_restic(settings: Settings) -> Path:
    """The path of the pinned restic, downloaded on first use. Raises SetupFailed."""
    if not can_download():
        raise SetupFailed("Backups need restic, which is missing.", remedy=f"Run {_INSTALL}")
    return from_conda_forge(settings, "restic", VERSION, _SHA256, f", or run {_INSTALL}")
