"""`python3 -m standalone.launcher.locked_python FOLDER`: install Python from conda-forge.

The launcher runs this with the host's older Python and the pinned py-rattler. A lock lists the
packages with their SHA-256, so nothing is solved.
"""

import asyncio
import hashlib
import os
import platform
import shutil
import sys
import tempfile
from pathlib import Path

import rattler
from rattler.package_streaming import download_to_path

from standalone.base.errors import SetupFailed
from standalone.base.redaction import Redactor

LOCK = Path(__file__).with_name(f"python-{platform.machine()}.lock")
CARRIED = Path("/var/cache/muster-python")
"""Packages in this folder are not downloaded."""
_DOWNLOAD_SECONDS = 1800
# Debian keeps these up to date, and they include the owner's own CAs.
_DEBIANS = {
    "ssl/cacert.pem": "/etc/ssl/certs/ca-certificates.crt",
    "ssl/certs": "/etc/ssl/certs",
    "share/zoneinfo": "/usr/share/zoneinfo",
}


async def fetch(folder: Path, lock: Path = LOCK, carried: Path = CARRIED) -> list[Path]:
    """Put the lock's packages into the folder. Raises SetupFailed."""
    packages = []
    for sha256, name in map(str.split, lock.read_text().splitlines()):
        package = folder / Path(name).name
        if (carried / package.name).exists():
            shutil.copyfile(carried / package.name, package)
        else:
            await _download(name, package)
        if hashlib.sha256(package.read_bytes()).hexdigest() != sha256:
            raise SetupFailed(f"{package.name} does not have the SHA-256 of {lock.name}.")
        packages.append(package)
    return packages


async def install(prefix: Path) -> None:
    """Install the lock's packages. They contain their path, so the folder cannot move."""
    with tempfile.TemporaryDirectory(dir=prefix) as scratch:
        packages = await fetch(Path(scratch))
        records = [await rattler.RepoDataRecord.from_package_archive(each) for each in packages]
        await rattler.install(records, prefix, Path(scratch, "unpacked"), show_progress=False)
    for name, debians in _DEBIANS.items():
        if os.path.exists(debians):
            _replace_with_link(prefix / name, debians)


async def _download(name: str, target: Path) -> None:
    mirror = os.environ.get("CONDA_CHANNEL_ALIAS", "").rstrip("/")
    config = rattler.ChannelConfig(f"{mirror}/") if mirror else rattler.ChannelConfig()
    url = f"{rattler.Channel('conda-forge', config).base_url}{name}"
    try:
        async with asyncio.timeout(_DOWNLOAD_SECONDS):
            await download_to_path(rattler.Client.default_client(), url, target)
    except Exception as error:  # rattler's errors have no common base class
        reason = Redactor()(str(error) or "timeout")
        raise SetupFailed(f"{target.name} cannot be downloaded: {reason}") from None


def _replace_with_link(path: Path, target: str) -> None:
    if path.is_dir():
        shutil.rmtree(path)
    path.unlink(missing_ok=True)
    path.symlink_to(target)


if __name__ == "__main__":
    try:
        asyncio.run(install(Path(sys.argv[1])))
    except (SetupFailed, OSError) as failure:
        sys.exit(str(failure))
