"""Download a pinned program from conda-forge into the cache folder."""

import asyncio
import os
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from fleet.base.processes.async_tasks import run_blocking
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.errors import SetupFailed
from standalone.base.redaction import Redactor

if TYPE_CHECKING:
    from rattler import RepoDataRecord

_DOWNLOAD_SECONDS = 600


def from_conda_forge(
    settings: Settings, name: str, version: str, sha256: str, other_way: str = "."
) -> Path:
    """The path of a program that needs only the C library. Raises SetupFailed."""
    remedy = f"Check the Internet connection{other_way}"
    download = partial(_download_package, name, version, sha256, remedy)
    return cached(settings, name, version, lambda scratch: run_blocking(download(scratch)))


def cache_path(settings: Settings, name: str, version: str) -> Path:
    return settings.cache_dir / name / f"{name}-{version}"


def cached(settings: Settings, name: str, version: str, download: Callable[[Path], Path]) -> Path:
    binary = cache_path(settings, name, version)
    folder = binary.parent
    what = f"the download of {name.capitalize()}"
    with locks.exclusively(folder / "fetch.lock", what=what, timeout=_DOWNLOAD_SECONDS):
        if not binary.exists():
            with tempfile.TemporaryDirectory(dir=folder) as scratch:
                download(Path(scratch)).rename(binary)
    return binary


async def find_package(name: str, version: str, sha256: str, index: Path) -> list[RepoDataRecord]:
    """Asks the mirror from which the launcher installs Python, if there is one."""
    import rattler  # noqa: PLC0415 - slow

    mirror = os.environ.get("CONDA_CHANNEL_ALIAS", "").rstrip("/")
    config = rattler.ChannelConfig(f"{mirror}/") if mirror else rattler.ChannelConfig()
    channel, spec = rattler.Channel("conda-forge", config), f"{name}=={version}[sha256={sha256}]"
    gateway = rattler.Gateway(cache_dir=index)
    return (await gateway.query([channel], ["linux-64"], [spec], recursive=False))[0]


async def _download_package(
    name: str, version: str, sha256: str, remedy: str, scratch: Path
) -> Path:
    import rattler  # noqa: PLC0415 - slow

    wanted = f"{name.capitalize()} {version}"
    prefix = scratch / "prefix"
    try:
        async with asyncio.timeout(_DOWNLOAD_SECONDS):
            found = await find_package(name, version, sha256, scratch / "index")
            await rattler.install(found, prefix, scratch / "packages", show_progress=False)
    except Exception as error:  # rattler's errors have no common base class
        reason = Redactor()(str(error) or "timeout")  # a mirror's URL may have a password
        raise SetupFailed(
            f"{wanted} cannot be downloaded from conda-forge: {reason}.", remedy=remedy
        ) from None
    if not found:
        raise SetupFailed(f"conda-forge has no {wanted} with the expected SHA-256.", remedy=remedy)
    return prefix / "bin" / name
