"""Select the udebs for the mirror snapshot. Pure.

Kernel modules never come from the index, which may be for another kernel than the netboot image.
The modules are in Muster's own udeb, made from the signed package of the image's kernel.
"""

from collections.abc import Iterable, Mapping, Sequence, Set
from dataclasses import dataclass

from fleet.base.frozen import Frozen
from fleet.machines.installation.assets import Pin
from standalone.base.errors import SetupFailed
from tasks.machines.assets.debian_packages import Package

# The installer loads these, or may load them, in our installations.
WANTED = (
    "apt-mirror-setup",
    "apt-setup-udeb",
    "base-installer",
    "bootstrap-base",
    "clock-setup",
    "di-utils-mapdevfs",
    "disk-detect",
    "finish-install",
    "grub-installer",
    "lvm2-udeb",
    "mdadm-udeb",
    "partman-auto",
    "partman-auto-lvm",
    "partman-base",
    "partman-basicfilesystems",
    "partman-efi",
    "partman-ext3",
    "partman-lvm",
    "partman-md",
    "partman-partitioning",
    "partman-target",
    "partman-utils",
    "pkgsel",
    "tzsetup-udeb",
    "user-setup-udeb",
)
# Virtual packages that our own udeb or the installer itself provides.
OWN_NAMES = (
    "ata-modules",
    "cdrom-core-modules",
    "dm-modules",
    "efi-modules",
    "ext2-modules",
    "ext3-modules",
    "ext4-modules",
    "fat-modules",
    "isofs-modules",
    "loop-modules",
    "md-modules",
    "mmc-modules",
    "pata-modules",
    "sata-modules",
    "scsi-core-modules",
    "scsi-modules",
    "usb-storage-modules",
    "virtio-modules",
)

PIN_COMMAND = "./muster assets pin"
UNSIGNED = "Debian's signature does not cover"


class UnpinnedPackages(SetupFailed):
    """Packages without a signature that no operator has accepted; `pins` lists them."""

    slug = "unpinned-packages"
    title = "Packages wait for an operator's word"

    def __init__(self, pins: Sequence[Pin]) -> None:
        super().__init__(
            f"{UNSIGNED} {len(pins)} of the installer's packages, because "
            "the mirror's index of udebs differs from the signed one. Nothing was changed.",
            remedy=f"Review those packages, and accept them if you trust this mirror: "
            f"{PIN_COMMAND}. Or run the same command with --accept-unsigned.",
        )
        self.pins = tuple(pins)


class Choice(Frozen):
    """The udebs to include in the snapshot, to repack, and to omit (with reasons)."""

    taken: tuple[Package, ...]
    repacked: tuple[str, ...]
    pruned: dict[str, str]


@dataclass(frozen=True)
class _Scene:
    """The inputs for udeb selection: the index, and the package names provided elsewhere."""

    index: Mapping[str, Package]
    providers: Mapping[str, Sequence[str]]
    granted: Set[str]
    absent: Set[str]
    repackable: Set[str]


def candidates(packages: Iterable[Package]) -> dict[str, Package]:
    """Return the packages eligible for the snapshot: all that are not kernel-specific."""
    return {p.name: p for p in packages if not p.kernel_version and "-modules-" not in p.name}


def needed(index: Mapping[str, Package], granted: Set[str]) -> list[Package]:
    """Resolve WANTED and its dependencies, except `granted`, assuming no file is missing."""
    scene = _Scene(index, _providers(index.values()), granted, frozenset(), frozenset())
    names, _ = _close(scene, WANTED)
    return [index[name] for name in sorted(names) if name in index]


def choose(
    index: Mapping[str, Package],
    *,
    granted: Set[str],
    absent: Set[str],
    repackable: Set[str],
    essential: Iterable[str] = WANTED,
) -> Choice:
    """Select the snapshot's udebs.

    The initrd and our own udebs provide the package names in `granted`. The files in `absent` are
    missing on the mirror; those in `repackable` can be made from signed packages instead. Other
    absent udebs are left out, with everything that needs them. Raises SetupFailed if that affects
    `essential` udebs.
    """
    scene = _Scene(index, _providers(index.values()), granted, absent, repackable)
    names, pruned = _close(scene, WANTED)
    lost = sorted(name for name in essential if name in pruned)
    if lost:
        reasons = "; ".join(f"{name}: {pruned[name]}" for name in lost)
        raise SetupFailed(
            f"Packages that the installer needs are missing. {reasons}.",
            remedy="Debian is probably publishing a point release: try again later, or set "
            "MUSTER_DEBIAN_MIRROR to another mirror.",
        )
    repacked = sorted(name for name in names if name in absent)
    taken = [index[name] for name in sorted(names) if name not in absent]
    return Choice(taken=tuple(taken), repacked=tuple(repacked), pruned=pruned)


def unpinned(packages: Iterable[Package], pins: Iterable[Pin]) -> list[Pin]:
    """The pins that are missing for unsigned packages.

    A pin is for one SHA-256: a new file with the same name needs a new pin.
    """
    accepted = {(pin.name, pin.sha256) for pin in pins}
    return [pin_of(p) for p in packages if (p.name, p.sha256) not in accepted]


def pin_of(package: Package) -> Pin:
    return Pin(name=package.name, version=package.version, sha256=package.sha256, size=package.size)


def _close(scene: _Scene, wanted: Iterable[str]) -> tuple[set[str], dict[str, str]]:
    """Compute the dependency closure; return included udebs, and omitted ones with reasons."""
    pruned: dict[str, str] = {}
    while True:
        names, lost = _walk(scene, wanted, pruned)
        if not lost:
            return names, pruned
        pruned |= lost


def _walk(
    scene: _Scene, wanted: Iterable[str], pruned: Mapping[str, str]
) -> tuple[set[str], dict[str, str]]:
    """Follow the dependencies of `wanted` without the `pruned` packages.

    Returns the package names found, and those that must be pruned too, with the reason.
    """
    found: set[str] = set()
    lost: dict[str, str] = {}
    waiting = [name for name in wanted if name not in pruned and name not in scene.granted]
    while waiting:
        name = waiting.pop()
        if name in found:
            continue
        reason = _unusable(scene, name)
        if reason:
            lost[name] = reason
            continue
        found.add(name)
        for group in scene.index[name].depends if name in scene.index else ():
            chosen = _satisfy(scene, group, pruned)
            if chosen is None:
                lost[name] = f"needs {' or '.join(group)}"
            elif chosen not in scene.granted:
                waiting.append(chosen)
    return found - lost.keys(), lost


def _unusable(scene: _Scene, name: str) -> str:
    if name in scene.repackable and name in scene.absent:
        return ""
    if name not in scene.index:
        return "not in the index"
    return "its file is not on the mirror" if name in scene.absent else ""


def _satisfy(scene: _Scene, group: Sequence[str], pruned: Mapping[str, str]) -> str | None:
    """Return the first package name that satisfies a dependency; None if there is none."""
    for name in group:
        if name in scene.granted:
            return name
        for candidate in (name, *scene.providers.get(name, ())):
            if candidate in scene.granted:
                return candidate
            if candidate in scene.index and candidate not in pruned:
                return candidate
    return None


def _providers(packages: Iterable[Package]) -> dict[str, list[str]]:
    """Map each package name to the packages that provide it, wanted ones first."""
    found: dict[str, list[str]] = {}
    for package in sorted(packages, key=lambda p: (p.name not in WANTED, p.name)):
        for name in package.provides:
            found.setdefault(name, []).append(package.name)
    return found
