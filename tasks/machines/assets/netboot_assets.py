"""Build the assets: read Debian's archive, select packages, build a version.

`observe` fetches and verifies the index, `decide` chooses the packages and the version's id,
`build` makes the files. The same archive and settings give the same id, so an unnecessary build is
noticed before it starts.
"""

import hashlib
import shutil
from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.machines.installation.assets import GRUB_CONFIG, Manifest, Pin
from fleet.machines.installation.cpio import Entry
from fleet.machines.installation.firmware import BY_DRIVER
from standalone.base.locks import exclusively
from tasks.base.cache import Progress
from tasks.machines.assets import (
    apt_index,
    asset_versions,
    base_system,
    frozen_mirror,
    kernel_modules,
    udebs,
)
from tasks.machines.assets.apt_index import SUITE, SignedRelease
from tasks.machines.assets.archive_key import ArchiveKey, PublicKey
from tasks.machines.assets.base_system import BaseSystem
from tasks.machines.assets.content_store import ContentStore
from tasks.machines.assets.debian_archive import ArchiveFile, DebianArchive
from tasks.machines.assets.debian_packages import Package, PackageIndex, parse_packages
from tasks.machines.assets.inspection_files import (
    SMARTCTL_PACKAGES,
    card_firmware,
    pack,
    smartctl,
)
from tasks.machines.assets.installer_images import (
    GRUB_STUB,
    INSTALLER,
    INSTALLER_FILES,
    IPXE,
    IPXE_FILES,
    SIGNED_LOADERS,
    Initrd,
    extract,
    read_initrd,
)
from tasks.machines.assets.own_udebs import RECIPES, Built, repack

_INDEX_SECONDS = 1800.0
_NO_FIRMWARE = (
    "The mirror has no non-free-firmware, which some network cards need "
    "(docs/reference/installation.md)."
)
RECIPE = 5
"""Increment this to force a rebuild of the assets from unchanged packages."""


class Observed(Frozen):
    """The relevant part of the archive, verified except for the udebs if `udebs_signed` is false.

    `debs` are the packages for the mirror snapshot, `tools` those that the build itself needs, and
    `udebs` those that an installation needs. `absent` names the udebs whose files are missing on
    the mirror. `base` is the base system that can be made on this host.
    """

    release: SignedRelease
    initrd: Initrd
    debs: tuple[Package, ...]
    tools: dict[str, Package]
    udebs: dict[str, Package]
    absent: frozenset[str]
    udebs_signed: bool
    base: BaseSystem | None


class Plan(Frozen):
    """The inputs of an assets version; `id` is derived from the other fields."""

    id: str
    release: SignedRelease
    kernel: Package
    kernel_version: str
    debs: tuple[Package, ...]
    tools: dict[str, Package]
    udebs: tuple[Package, ...]
    repacked: tuple[str, ...]
    base: BaseSystem | None
    pins: tuple[Pin, ...]
    notes: tuple[str, ...]


def store_of(settings: Settings) -> ContentStore:
    """Return the package store, shared by all Muster homes on this host."""
    return ContentStore(settings.cache_dir / "packages")


def observe(settings: Settings, mirror: str, folder: Path, progress: Progress) -> Observed:
    """Read the archive's index from the mirror. `folder` is for temporary files.

    Raises AptFailed, MirrorFailed, SetupFailed.
    """
    store = store_of(settings)
    name = hashlib.sha256(f"{mirror} None".encode()).hexdigest()[:16]  # as in existing caches
    state = settings.cache_dir / "apt" / name
    # A build for another home may use the same cache.
    with exclusively(
        state.with_name(f"{name}.lock"),
        what="The index of packages",
        timeout=_INDEX_SECONDS,
        waiting=lambda: progress("waiting for the build of another home", None),
    ):
        progress("verifying the index of packages", None)
        apt = apt_index.refresh(state, mirror)
        index, release = apt.packages(), apt_index.read_release(apt.release())
        progress("resolving what installations need", None)
        debs = apt_index.resolve(apt, index, settings.install_packages)
        known = {package.name for package in debs}
        extra = apt_index.firmware(state.with_name(f"{name}-firmware"), mirror)
        debs += [package for package in extra if package.name not in known]
    with DebianArchive(mirror) as archive:
        tools = {name: index.get(name) for name in (INSTALLER, IPXE, *_tool_names(index))}
        archive.fetch(_files([tools[INSTALLER]]), store, progress)
        initrd, _ = _initrd(store, tools[INSTALLER], folder)
        text, signed = apt_index.read_udeb_index(release, archive.read)
        found = udebs.candidates(parse_packages(text))
        wanted = udebs.needed(found, _granted(initrd))
        progress("asking the mirror for the installer's udebs", None)
        unseen = [udeb for udeb in wanted if not store.has(udeb.sha256)]
        lacking = archive.lacking(_files(unseen))
    kernel = apt_index.kernel_package(initrd.kernel_version, index)
    return Observed(
        release=release,
        initrd=initrd,
        debs=tuple(debs),
        tools=tools | {kernel.name: kernel},
        udebs={udeb.name: udeb for udeb in wanted},
        absent=frozenset(udeb.name for udeb in wanted if udeb.path in lacking),
        udebs_signed=signed,
        base=base_system.wanted(settings),
    )


def decide(seen: Observed, key: PublicKey, pins: Iterable[Pin]) -> Plan:
    """Plan the snapshot. Pure. Raises UnpinnedPackages; SetupFailed if a udeb is missing."""
    choice = choose_udebs(seen)
    unsigned = () if seen.udebs_signed else choice.taken
    missing = udebs.unpinned(unsigned, pins)
    if missing:
        raise udebs.UnpinnedPackages(missing)
    kernel = seen.tools[f"linux-image-{seen.initrd.kernel_version}"]
    parts = [
        f"recipe {RECIPE}",
        f"key {key.fingerprint}",
        f"release {seen.release.version} {seen.release.date.isoformat()}",
        *(f"deb {p.name} {p.sha256}" for p in seen.debs),
        *(f"tool {p.name} {p.sha256}" for p in seen.tools.values()),
        *(f"udeb {p.name} {p.sha256}" for p in choice.taken),
        *(f"repacked {name}" for name in choice.repacked),
        f"base system {seen.base}",
    ]
    digest = hashlib.sha256("\n".join(sorted(parts)).encode()).hexdigest()
    return Plan(
        id=f"{seen.release.version}-{digest[:12]}",
        release=seen.release,
        kernel=kernel,
        kernel_version=seen.initrd.kernel_version,
        debs=seen.debs,
        tools=seen.tools,
        udebs=choice.taken,
        repacked=choice.repacked,
        base=seen.base,
        pins=tuple(udebs.pin_of(package) for package in unsigned),
        notes=(
            *describe_trust(choice, kernel, signed=seen.udebs_signed),
            *(() if seen.base else (base_system.NOT_MADE,)),
            *(() if _firmware_of(seen.debs) else (_NO_FIRMWARE,)),
        ),
    )


def choose_udebs(seen: Observed) -> udebs.Choice:
    """Select the mirror snapshot's udebs. Raises SetupFailed if a required one is missing."""
    return udebs.choose(
        seen.udebs,
        granted=_granted(seen.initrd),
        absent=seen.absent,
        repackable=RECIPES.keys(),
    )


def describe_trust(choice: udebs.Choice, kernel: Package, *, signed: bool) -> list[str]:
    """What Debian's signature covers, as sentences for the manifest, the log and the timeline."""
    notes = [
        "Packages, kernel, initrd and iPXE are covered by Debian's signature.",
        f"The installer's kernel modules are our own udeb of {kernel}, covered by Debian's "
        "signature.",
    ]
    if signed:
        notes.append(f"{len(choice.taken)} udebs are covered by Debian's signature.")
    else:
        notes.append(
            f"{len(choice.taken)} udebs are not covered by Debian's signature: the mirror's index "
            "of them is not the one that its Release file signs. An operator pinned each by its "
            "SHA-256."
        )
    if choice.repacked:
        notes.append(
            f"Made of signed packages, since the mirror lacks them: {', '.join(choice.repacked)}."
        )
    notes += [f"Left out: {name} ({reason})." for name, reason in sorted(choice.pruned.items())]
    return notes


def fetch(settings: Settings, plan: Plan, mirror: str, progress: Progress) -> int:
    """Download the plan's packages that are missing in the store; returns the number of bytes."""
    wanted = _files([*plan.debs, *plan.tools.values(), *plan.udebs])
    with DebianArchive(mirror) as archive:
        return archive.fetch(wanted, store_of(settings), progress)


def build(
    settings: Settings, plan: Plan, staged: Path, scratch: Path, progress: Progress
) -> Manifest:
    """Build the asset version in `staged` from stored packages, and verify it with apt.

    Changes nothing that is being served. Raises SetupFailed and its subclasses.
    """
    store, key = store_of(settings), ArchiveKey(settings)
    public = key.ensure()
    progress("making kernel, initrd and modules", None)
    own = _make_boot(store, plan, staged / "boot", scratch, public)
    progress("making the frozen mirror", None)
    debian = staged / "debian"
    for package in (*plan.debs, *plan.udebs):
        store.link(package.sha256, debian / package.path)
    for package, file in own:
        target = debian / package.path
        target.parent.mkdir(parents=True, exist_ok=True)
        file.replace(target)
    all_udebs = [*plan.udebs, *(package for package, _ in own)]
    frozen_mirror.write_indices(
        debian,
        debs=plan.debs,
        udebs=all_udebs,
        version=plan.release.version,
        date=frozen_mirror.release_date(plan.release.date),
        key=key,
    )
    progress("verifying the frozen mirror with apt", None)
    frozen_mirror.verify_with_apt(staged, scratch / "apt", [package.name for package in plan.debs])
    if plan.base:
        base_system.provide(plan.base, plan.debs, store, staged, scratch / "base", progress)
    manifest = Manifest(
        id=plan.id,
        created_at=datetime.now(UTC).replace(microsecond=0),
        suite=SUITE,
        debian_version=plan.release.version,
        kernel_version=plan.kernel_version,
        signing_key=public.fingerprint,
        files=asset_versions.describe_files(staged),
        packages={p.name: p.version for p in (*plan.debs, *plan.tools.values())},
        udebs={p.name: p.version for p in all_udebs},
        pins=plan.pins,
        notes=plan.notes,
    )
    asset_versions.write_manifest(staged, manifest)
    return manifest


def _make_boot(
    store: ContentStore, plan: Plan, boot: Path, scratch: Path, public: PublicKey
) -> list[Built]:
    """Fill `boot/`, and return Muster's own udebs, built from the same packages."""
    boot.mkdir(parents=True)
    initrd, entries = _initrd(store, plan.tools[INSTALLER], scratch)
    _add_loaders(store, plan, boot, scratch)
    for name in INSTALLER_FILES:
        (scratch / "installer" / name).replace(boot / name)
    firmware = {name: store.path(p.sha256) for name, p in _firmware_of(plan.debs).items()}
    with (boot / "initrd.gz").open("ab") as initrd_file:
        initrd_file.write(pack(card_firmware(firmware, scratch / "firmware")))
    (boot / "archive-key.gpg").write_bytes(public.binary)
    (boot / "archive-key.asc").write_bytes(public.armoured)
    modules, chosen, tools = _modules(store, plan, initrd, boot / "linux", scratch)
    udeb = kernel_modules.build_module_udeb(
        modules, chosen, plan.kernel, plan.kernel_version, scratch
    )
    seen = kernel_modules.files_for_inspection(
        modules, chosen, entries, tools, scratch, plan.kernel_version
    )
    debs = {name: store.path(plan.tools[name].sha256) for name in SMARTCTL_PACKAGES}
    (boot / "modules.cpio.gz").write_bytes(pack([*seen, *smartctl(debs, scratch / "smartctl")]))
    sources = {name: plan.tools[name] for r in plan.repacked for name in RECIPES[r].sources}
    files = {name: (p, store.path(p.sha256)) for name, p in sources.items()}
    return [udeb, *(repack(name, files, scratch) for name in plan.repacked)]


def _add_loaders(store: ContentStore, plan: Plan, boot: Path, scratch: Path) -> None:
    """Put iPXE, shim, GRUB and GRUB's configuration into `boot/`."""
    packages = {package.name: package for package in plan.debs} | plan.tools
    for package, files in {IPXE: IPXE_FILES, **SIGNED_LOADERS}.items():
        deb = store.path(packages[package].sha256)
        for name, file in extract(deb, files, scratch / "loaders" / package).items():
            file.replace(boot / name)
    config = boot.parent / GRUB_CONFIG
    config.parent.mkdir(parents=True)
    shutil.copyfile(GRUB_STUB, config)


def _modules(
    store: ContentStore, plan: Plan, initrd: Initrd, image: Path, scratch: Path
) -> tuple[Path, list[str], Path]:
    """The folder with the kernel's modules, the modules to add, and the folder with depmod."""
    tools, root = scratch / "tools", scratch / "kernel"
    for name in kernel_modules.DEPMOD_PACKAGES:
        kernel_modules.unpack(store.path(plan.tools[name].sha256), tools, ["./usr/*"])
    kernel_deb = store.path(plan.kernel.sha256)
    modules = kernel_modules.unpack_kernel(kernel_deb, plan.kernel_version, root)
    kernel_modules.check_same_kernel(image, root / f"boot/vmlinuz-{plan.kernel_version}")
    kernel_modules.run_depmod(tools, root, plan.kernel_version)
    needs = kernel_modules.parse_dependencies((modules / "modules.dep").read_text())
    return modules, kernel_modules.choose_modules(needs, initrd.modules), tools


def _initrd(store: ContentStore, installer: Package, scratch: Path) -> tuple[Initrd, list[Entry]]:
    files = extract(store.path(installer.sha256), INSTALLER_FILES, scratch / "installer")
    return read_initrd(files["initrd.gz"])


def _firmware_of(debs: Iterable[Package]) -> dict[str, Package]:
    """The packages with firmware for wired network cards."""
    wanted = {each.package for each in BY_DRIVER.values()}
    return {package.name: package for package in debs if package.name in wanted}


def _granted(initrd: Initrd) -> frozenset[str]:
    """Return the package names that the initrd or Muster's own udeb already provides."""
    return frozenset(initrd.udebs) | initrd.provides | frozenset(udebs.OWN_NAMES)


def _tool_names(index: PackageIndex) -> list[str]:
    """Return the package names needed to repack udebs and to provide depmod and smartctl."""
    names = {name for recipe in RECIPES.values() for name in recipe.sources}
    names |= {*kernel_modules.DEPMOD_PACKAGES, *SMARTCTL_PACKAGES}
    return sorted(name for name in names if index.find(name))


def _files(packages: Iterable[Package]) -> list[ArchiveFile]:
    return [ArchiveFile(path=p.path, size=p.size, sha256=p.sha256) for p in packages]
