"""Download Nomad from conda-forge and Consul from Debian, for the laboratory and the tests.

Both are verified by SHA-256 and unpacked into the cache folder. Nothing is installed on the host.
"""

import asyncio
import subprocess
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

from fleet.errors import SetupFailed
from fleet.host import locks
from fleet.host.apt_sources import find_mirrors
from fleet.settings import Settings
from tasks.assets.content_store import ContentStore
from tasks.assets.debian_archive import ArchiveFile, DebianArchive

VERSIONS = {"consul": "1.8.7", "nomad": "1.11.3"}

# Upgrades are tested from the older version.
_NOMAD_SHA256 = {
    "1.9.7": "e33a73102dd9ff67b90b0bb3ce223d36b6875b63eb11af743c7964c9ed364933",
    "1.11.3": "c74ba7ce3b5a9c420276cadcc49cd996f628b513d950450cf798ddc1852f7dc1",
}
# As in the signed index of Debian 11, the last release that has Consul.
_CONSUL = ArchiveFile(
    path="pool/main/c/consul/consul_1.8.7+dfsg1-2+b3_amd64.deb",
    size=14473816,
    sha256="e4e888bba104daba1d9161f49bfc52649a7e4efd45b1a7ead5bc54f2cb9c89d9",
)
_DOWNLOAD_SECONDS = 600


def ensure_nomad(settings: Settings, version: str = VERSIONS["nomad"]) -> Path:
    """The path of the `nomad` binary. Raises SetupFailed if it cannot be downloaded."""
    other_way = ", or set `nomad_file`: docs/cluster.md"
    return from_conda_forge(settings, "nomad", version, _NOMAD_SHA256[version], other_way)


def from_conda_forge(
    settings: Settings, name: str, version: str, sha256: str, other_way: str = "."
) -> Path:
    """The path of a program that needs only the C library. Raises SetupFailed."""
    remedy = f"Check the Internet connection{other_way}"
    download = partial(_download_package, name, version, sha256, remedy)
    return _cached(settings, name, version, lambda scratch: asyncio.run(download(scratch)))


def ensure_consul(settings: Settings) -> Path:
    """The path of the `consul` binary. Raises SetupFailed if it cannot be downloaded."""
    return _cached(
        settings, "consul", VERSIONS["consul"], lambda scratch: _download_consul(settings, scratch)
    )


def _cached(settings: Settings, name: str, version: str, download: Callable[[Path], Path]) -> Path:
    folder = settings.cache_dir / name
    binary = folder / f"{name}-{version}"
    what = f"the download of {name.capitalize()}"
    with locks.hold(folder / "fetch.lock", what=what, timeout=_DOWNLOAD_SECONDS):
        if not binary.exists():
            with tempfile.TemporaryDirectory(dir=folder) as scratch:
                download(Path(scratch)).rename(binary)
    return binary


async def _download_package(
    name: str, version: str, sha256: str, remedy: str, scratch: Path
) -> Path:
    import rattler

    wanted = f"{name.capitalize()} {version}"
    spec = f"{name}=={version}[sha256={sha256}]"
    prefix, gateway = scratch / "prefix", rattler.Gateway(cache_dir=scratch / "index")
    try:
        async with asyncio.timeout(_DOWNLOAD_SECONDS):
            found = await gateway.query(["conda-forge"], ["linux-64"], [spec], recursive=False)
            await rattler.install(found[0], prefix, scratch / "packages", show_progress=False)
    except Exception as error:  # rattler's errors have no common base class
        raise SetupFailed(
            f"{wanted} cannot be downloaded from conda-forge: {str(error) or 'timeout'}.",
            remedy=remedy,
        ) from error
    if not found[0]:
        raise SetupFailed(f"conda-forge has no {wanted} with the expected SHA-256.", remedy=remedy)
    return prefix / "bin" / name


def _download_consul(settings: Settings, scratch: Path) -> Path:
    store = ContentStore(scratch / "packages")
    with DebianArchive(find_mirrors(settings).debian) as archive:
        archive.fetch([_CONSUL], store, lambda *_: None)
    extract = ["dpkg-deb", "--extract", store.path(_CONSUL.sha256), scratch / "tree"]
    subprocess.run(extract, check=True, timeout=120)
    return scratch / "tree" / "usr" / "bin" / "consul"
