"""Make udebs from packages that Debian signed."""

import os
import re
import shutil
from collections.abc import Mapping
from pathlib import Path

from fleet.base.checksums import sha256_of
from fleet.base.frozen import Frozen
from standalone.base.programs import run_checked
from tasks.machines.assets.debian_packages import Package, package_of, render_stanza
from tasks.machines.assets.installer_images import unpack

_TIMEOUT = 300.0
# The time of every file that we make, so that the same content gives the same package.
EPOCH = 1_262_304_000
_LIBRARIES = "./usr/lib/x86_64-linux-gnu"


class Recipe(Frozen):
    """How to make a udeb that is missing on the mirror: patterns of files in signed packages.

    The first package determines the version. `depends` has names of udebs.
    """

    sources: dict[str, tuple[str, ...]]
    depends: tuple[str, ...] = ()


RECIPES: Mapping[str, Recipe] = {
    "e2fsprogs-udeb": Recipe(
        sources={
            "e2fsprogs": (
                "./etc/mke2fs.conf",
                "./usr/sbin/badblocks",
                "./usr/sbin/e2fsck",
                "./usr/sbin/fsck.ext*",
                "./usr/sbin/mke2fs",
                "./usr/sbin/mkfs.ext*",
                "./usr/sbin/resize2fs",
                "./usr/sbin/tune2fs",
            ),
            "libext2fs2t64": (f"{_LIBRARIES}/libe2p.so.*", f"{_LIBRARIES}/libext2fs.so.*"),
            "libcom-err2": (f"{_LIBRARIES}/libcom_err.so.*",),
        },
        depends=("libblkid1-udeb", "libc6-udeb", "libuuid1-udeb"),
    ),
    "ntfs-3g-udeb": Recipe(
        sources={
            "ntfs-3g": ("./usr/sbin/ntfsresize",),
            "libntfs-3g89t64": (f"{_LIBRARIES}/libntfs-3g.so.*",),
        },
        depends=("libc6-udeb",),
    ),
}


Built = tuple[Package, Path]
"""A package's stanza and its file."""


def repack(name: str, debs: Mapping[str, Built], folder: Path) -> Built:
    """Make the udeb `name` from its recipe's packages; `folder` is for temporary files.

    Returns its stanza and its file. Raises SetupFailed if a package lacks a file.
    """
    recipe = RECIPES[name]
    root = folder / name
    for source, patterns in recipe.sources.items():
        unpack(debs[source][1], root, list(patterns))
    version = debs[next(iter(recipe.sources))][0].version
    origin = ", ".join(f"{p} ({debs[p][0].version})" for p in recipe.sources)
    fields = {
        "Package": name,
        "Version": version,
        "Priority": "optional",
        "Depends": ", ".join(recipe.depends),
        "Description": f"repacked from {origin}",
    }
    return build_udeb(root, fields, folder)


def build_udeb(root: Path, fields: Mapping[str, str], folder: Path) -> tuple[Package, Path]:
    """Pack the tree `root` as a udeb with these control fields; returns its stanza and its file.

    The same tree always gives the same bytes. Raises SetupFailed with dpkg-deb's output.
    """
    control = {
        "Package": fields["Package"],
        "Version": fields["Version"],
        "Architecture": "amd64",
        "Maintainer": "Muster <root@localhost>",
        "Section": "debian-installer",
        "Installed-Size": str(installed_size(root)),
        **{name: value for name, value in fields.items() if name not in {"Package", "Version"}},
    }
    (root / "DEBIAN").mkdir()
    (root / "DEBIAN" / "control").write_text(render_stanza(control) + "\n")
    _settle(root)
    file = folder / udeb_name(fields["Package"], fields["Version"])
    run_checked(
        ["dpkg-deb", "-Zgzip", "-z1", "--root-owner-group", "--build", str(root), str(file)],
        f"{file.name} could not be packed",
        env={**os.environ, "SOURCE_DATE_EPOCH": str(EPOCH)},
        timeout=_TIMEOUT,
    )
    shutil.rmtree(root)
    return _described(control, file), file


def udeb_name(name: str, version: str) -> str:
    """The file name of a udeb, without the epoch, as in Debian's pool."""
    return f"{name}_{re.sub(r'^[0-9]+:', '', version)}_amd64.udeb"


def installed_size(root: Path) -> int:
    """The size of a tree's files, in KiB, each rounded up."""
    sizes = (path.lstat().st_size for path in root.rglob("*") if path.is_file())
    return sum(-(-size // 1024) for size in sizes)


def _described(control: Mapping[str, str], file: Path) -> Package:
    fields = {
        **control,
        "Filename": f"pool/muster/{file.name}",
        "Size": str(file.stat().st_size),
        "SHA256": sha256_of(file),
    }
    return package_of(render_stanza(fields))


def _settle(root: Path) -> None:
    """Normalise the timestamps and permissions of everything in the tree."""
    for path in [root, *root.rglob("*")]:
        if not path.is_symlink():
            path.chmod(0o755 if path.is_dir() or _is_program(path) else 0o644)
        os.utime(path, (EPOCH, EPOCH), follow_symlinks=False)


def _is_program(path: Path) -> bool:
    return path.parent.name in {"bin", "sbin"}
