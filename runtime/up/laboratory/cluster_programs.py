"""Download Nomad from conda-forge and Consul from Debian, for the laboratory and the tests.

Both are verified by SHA-256 and unpacked into the cache folder. Nothing is installed on the host.
"""

import subprocess
from pathlib import Path

from clients.conda_forge import cached, from_conda_forge
from fleet.home.apt.sources import find_mirrors
from fleet.home.settings import Settings
from runtime.lab_access import VERSIONS
from tasks.machines.assets.content_store import ContentStore
from tasks.machines.assets.debian_archive import ArchiveFile, DebianArchive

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


def ensure_nomad(settings: Settings, version: str = VERSIONS["nomad"]) -> Path:
    """The path of the `nomad` binary. Raises SetupFailed if it cannot be downloaded."""
    other_way = ", or set `nomad_file`: docs/reference/cluster-rules.md"
    return from_conda_forge(settings, "nomad", version, _NOMAD_SHA256[version], other_way)


def ensure_consul(settings: Settings) -> Path:
    """The path of the `consul` binary. Raises SetupFailed if it cannot be downloaded."""
    return cached(
        settings, "consul", VERSIONS["consul"], lambda scratch: _download_consul(settings, scratch)
    )


def _download_consul(settings: Settings, scratch: Path) -> Path:
    store = ContentStore(scratch / "packages")
    with DebianArchive(find_mirrors(settings).debian) as archive:
        archive.fetch([_CONSUL], store, lambda *_: None)
    extract = ["dpkg-deb", "--extract", store.path(_CONSUL.sha256), scratch / "tree"]
    subprocess.run(extract, check=True, timeout=120)
    return scratch / "tree" / "usr" / "bin" / "consul"
