"""A signed apt repository that replaces HashiCorp's where the laboratory cannot reach it."""

import shutil
import tempfile
from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

from fleet.base.checksums import sha256_of
from fleet.cluster import credentials
from fleet.home.settings import Settings
from lab.store import fallback_folder
from runtime.lab_access import VERSIONS
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from standalone.base.errors import SetupFailed
from standalone.base.programs import captured
from tasks.machines.assets.archive_key import ArchiveKey
from tasks.machines.assets.debian_packages import Package, package_of
from tasks.machines.assets.frozen_mirror import write_indices

_CONTROL = """\
Package: {name}
Version: {version}-1
Architecture: amd64
Maintainer: Muster <muster@muster.invalid>
Description: {name} for Muster's laboratory
"""


class Binary(NamedTuple):
    """A file to package as /usr/bin/`name`."""

    name: str
    version: str
    path: Path


def build(settings: Settings) -> None:
    """Download both binaries and write the laboratory's repository.

    Raises SetupFailed if a download fails, or if the cluster runs other versions.
    """
    recorded = credentials.versions(settings)
    if recorded.items() - VERSIONS.items() or (credentials.is_formed(settings) and not recorded):
        raise SetupFailed("The cluster's versions are only available from HashiCorp's repository.")
    paths = {"consul": ensure_consul(settings), "nomad": ensure_nomad(settings)}
    binaries = [Binary(name, VERSIONS[name], path) for name, path in paths.items()]
    write_repository(fallback_folder(settings), binaries, ArchiveKey(settings))


def write_repository(folder: Path, binaries: Iterable[Binary], key: ArchiveKey) -> None:
    """Write a repository laid out like HashiCorp's. `folder` appears only when it is complete."""
    folder.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
        root = Path(scratch) / "repository"
        (root / "pool").mkdir(parents=True)
        (root / "gpg").write_bytes(key.ensure().armoured)
        debs = [_package(root, binary) for binary in binaries]
        write_indices(root, debs=debs, udebs=(), version="1", date=datetime.now(UTC), key=key)
        root.rename(folder)


def _package(root: Path, binary: Binary) -> Package:
    tree = root.parent / f"{binary.name}_{binary.version}"
    for folder in (tree, tree / "DEBIAN", tree / "usr", tree / "usr/bin"):
        folder.mkdir()
        folder.chmod(0o755)  # dpkg-deb rejects the modes of a strict umask
    control = _CONTROL.format(name=binary.name, version=binary.version)
    (tree / "DEBIAN/control").write_text(control, encoding="utf-8")
    shutil.copyfile(binary.path, tree / "usr/bin" / binary.name)
    (tree / "usr/bin" / binary.name).chmod(0o755)
    path = f"pool/{tree.name}-1_amd64.deb"
    command = ["dpkg-deb", "--root-owner-group", "-Znone", "--build", tree, root / path]
    captured(command, check=True, timeout=300)
    size, digest = (root / path).stat().st_size, sha256_of(root / path)
    return package_of(f"{control}Filename: {path}\nSize: {size}\nSHA256: {digest}\n")
