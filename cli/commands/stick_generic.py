"""Build the generic stick: Debian's installer, its packages and Muster's source, for any owner."""

import os
import tarfile
import tempfile
from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path

from cli.commands.assets_build import ask_about_unsigned
from fleet.base.checksums import sha256_of
from fleet.base.frozen import Frozen
from fleet.home.apt.sources import Mirrors, choose_mirror, debian_sources, parse_deb822
from fleet.home.settings import Settings
from fleet.machines.installation import assets
from netboot import stick
from netboot.seed import generic
from netboot.seed.cpio import CpioFile, write_cpio
from netboot.seed.overlay import HOME
from runtime.packages import ensure_assets_packages, ensure_packages
from runtime.terminal.progress import Reporter
from standalone.base.errors import SetupFailed
from tasks.home.public_source import pack_source, public_source
from tasks.machines.assets import asset_pins
from tasks.machines.assets.installer_images import extract
from tasks.machines.assets.netboot_build import build_assets
from tasks.machines.assets.udebs import UnpinnedPackages

# The settings that say where this host gets packages. No other one may shape the image.
_KEPT_SETTINGS = ("cache_dir", "debian_mirror", "debian_security_mirror")


class GenericStick(Frozen):
    """An image that was written. `source` is where its control node updates from, or empty."""

    file: Path
    size_bytes: int
    sha256: str
    commit: str
    source: str


def make_generic_stick(
    settings: Settings,
    target: Path,
    *,
    url: str | None = None,
    accept_unsigned: bool = False,
    additions: Sequence[CpioFile] = (),
) -> GenericStick:
    """Write the image to `target`. Raises MusterError.

    `additions` are added to the initrd, or replace its files: a laboratory has its own mirror.
    """
    source, reporter = public_source(url), Reporter()
    if not os.access(target.parent, os.W_OK):
        raise SetupFailed(
            f"{target} cannot be written.",
            remedy="Choose a folder that you may write to, with 1 GB free.",
        )
    ensure_packages(stick.PACKAGES, reporter)
    stick.check_programs()
    ensure_assets_packages(reporter)
    settings.cache_dir.mkdir(parents=True, exist_ok=True)
    # A home of its own, whose key for the mirror is thrown away: nobody can sign for these PCs.
    with tempfile.TemporaryDirectory(dir=settings.cache_dir, prefix="generic-stick-") as name:
        home = Path(name)
        pack_source(source, packed := home / "source.tar.gz")
        _check_source(packed, source.commit)
        kept = {each: getattr(settings, each) for each in _KEPT_SETTINGS}
        own = Settings.model_construct(home=home, **kept)
        asset_pins.accept(own, asset_pins.read_pins(settings))
        try:
            version = _build(own, reporter)
        except UnpinnedPackages as unsigned:
            ask_about_unsigned(unsigned.pins, accept_unsigned=accept_unsigned)
            asset_pins.accept(own, unsigned.pins)
            version = _build(own, reporter)
        with reporter.step("the image"):
            _write(version, packed, target, additions)
            digest = sha256_of(target)
    size = target.stat().st_size
    return GenericStick(
        file=target, size_bytes=size, sha256=digest, commit=source.commit, source=source.url
    )


def _check_source(packed: Path, commit: str) -> None:
    with tarfile.open(packed) as archive:
        if generic.ENABLE not in archive.getnames():
            raise SetupFailed(
                f"Commit {commit[:8]} cannot set up a control node at its first boot. The image "
                "takes the last commit that this clone shares with its upstream branch.",
                remedy="Update that branch, or check out a newer commit.",
            )


def _build(settings: Settings, reporter: Reporter) -> Path:
    """Build boot assets, and return their folder."""
    with reporter.step("boot assets") as step:
        try:
            outcome = build_assets(settings, lambda what, _: step.detail(what))
        except UnpinnedPackages as error:
            step.what, outcome = "read the mirror's lists of packages", error
    if isinstance(outcome, UnpinnedPackages):
        raise outcome
    for line in outcome.notes:
        reporter.say(f"  {line}")
    return assets.version_dir(settings, outcome.id)


def _write(version: Path, source: Path, target: Path, additions: Sequence[CpioFile]) -> None:
    manifest, scratch = assets.read_manifest(version), source.parent

    def packaged(package: str, path: str) -> bytes:
        [deb] = version.glob(f"debian/pool/main/*/*/{package}_*.deb")
        return extract(deb, {"file": path}, scratch / package)["file"].read_bytes()

    example = packaged("apt", "./usr/share/doc/apt/examples/debian.sources").decode()
    values = generic.GenericValues(
        manifest=manifest,
        manifest_sha256=sha256_of(version / assets.MANIFEST),
        source_sha256=sha256_of(source),
        archive_key=(version / "boot/archive-key.gpg").read_bytes(),
        archive_key_armoured=(version / assets.ARCHIVE_KEY).read_bytes(),
        busybox=packaged("busybox", "./usr/bin/busybox"),
        debian_sources=debian_sources(official_mirrors(example), manifest.suite),
        made_at=datetime.now(UTC),
    )
    files = {file.path: file for file in (*generic.generic_files(values), *additions)}
    (checksums := scratch / "payload.sha256").write_bytes(generic.checksums(values))
    payload = {"boot-files": version, source.name: source, checksums.name: checksums}
    stick.write_image(
        target,
        version / "boot",
        generic.ARGUMENTS,
        write_cpio(files.values(), {HOME: 0o700}),
        {f"payload/{name}": path for name, path in payload.items()},
    )


def official_mirrors(example: str) -> Mirrors:
    """Debian's own archives, from the example in its package apt. Pure. Raises SetupFailed."""
    sources = parse_deb822(example)
    debian, security = (choose_mirror(sources, security=each) for each in (False, True))
    if not (debian and security):
        raise SetupFailed("The example in Debian's package apt names no official mirrors.")
    return Mirrors(debian, security)
