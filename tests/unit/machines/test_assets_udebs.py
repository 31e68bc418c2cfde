"""Which udebs are frozen, repacked or left out."""

import pytest

from fleet.machines.installation.assets import Pin
from standalone.base.errors import SetupFailed
from tasks.machines.assets.debian_packages import Package, package_of
from tasks.machines.assets.udebs import candidates, choose, needed, unpinned

STANZA = """\
Package: {name}
Version: 1
Architecture: all
Priority: optional
Depends: {depends}
Provides: {provides}
Filename: pool/main/{name}.udeb
Size: 1
SHA256: {sha256}"""


def udeb(name: str, depends: str = "", provides: str = "", extra: str = "") -> Package:
    """A udeb of an index."""
    sha256 = name.encode().hex().ljust(64, "0")[:64]
    text = STANZA.format(name=name, depends=depends, provides=provides, sha256=sha256)
    return package_of(text + extra)


def index(*packages: Package) -> dict[str, Package]:
    return {package.name: package for package in packages}


SCENE = index(
    udeb("partman-base", "libc6-udeb (>= 2), parted-lib"),
    udeb("parted-lib", "libc6-udeb"),
    udeb("partman-ext3", "e2fsprogs-udeb, ext3-modules"),
    udeb("e2fsprogs-udeb", "libc6-udeb"),
    udeb("partman-lvm", "lost-udeb | parted-lib"),
    udeb("partman-md", "storage"),
    udeb("mdadm-udeb", "", "storage"),
)
GRANTED = frozenset({"libc6-udeb", "ext3-modules"})
ESSENTIAL = ("partman-base", "partman-ext3")


def test_what_is_needed_follows_names_that_others_stand_for() -> None:
    """Alternatives and virtual names are followed; what the initrd grants needs no udeb."""
    assert [
        "e2fsprogs-udeb",
        "mdadm-udeb",
        "parted-lib",
        "partman-base",
        "partman-ext3",
        "partman-lvm",
        "partman-md",
    ] == [package.name for package in needed(SCENE, GRANTED)]


def test_a_missing_file_takes_along_what_needs_it() -> None:
    """Both are left out, each with its reason."""
    choice = choose(
        SCENE,
        granted=GRANTED,
        absent={"mdadm-udeb"},
        repackable=frozenset(),
        essential=ESSENTIAL,
    )
    assert "its file is not on the mirror" == choice.pruned["mdadm-udeb"]
    assert "needs storage" == choice.pruned["partman-md"]
    assert "partman-md" not in {package.name for package in choice.taken}


def test_a_missing_file_that_can_be_made_is_repacked() -> None:
    """It is not taken from the index, so nothing unsigned of it is used."""
    choice = choose(
        SCENE,
        granted=GRANTED,
        absent={"e2fsprogs-udeb"},
        repackable={"e2fsprogs-udeb"},
        essential=ESSENTIAL,
    )
    assert ("e2fsprogs-udeb",) == choice.repacked
    assert "e2fsprogs-udeb" not in {package.name for package in choice.taken}
    assert "partman-ext3" in {package.name for package in choice.taken}


def test_an_installer_that_would_lack_something_is_not_built() -> None:
    """The refusal names what would be lost and why."""
    with pytest.raises(SetupFailed, match="partman-ext3: needs e2fsprogs-udeb"):
        choose(
            SCENE,
            granted=GRANTED,
            absent={"e2fsprogs-udeb"},
            repackable=frozenset(),
            essential=ESSENTIAL,
        )


def test_what_is_taken_has_all_that_it_needs() -> None:
    """Every dependency of every udeb taken is taken, repacked or granted."""
    choice = choose(
        SCENE,
        granted=GRANTED,
        absent={"mdadm-udeb", "e2fsprogs-udeb"},
        repackable={"e2fsprogs-udeb"},
        essential=ESSENTIAL,
    )
    names = {package.name for package in choice.taken} | set(choice.repacked) | GRANTED
    assert all(names & set(group) for package in choice.taken for group in package.depends)


def test_no_udeb_of_a_kernel_is_a_candidate() -> None:
    """The index may be of another kernel than the image."""
    packages = [
        udeb("ext4-modules-6.12.0-di"),
        udeb("kernel-image", extra="\nKernel-Version: 6.12.0"),
        udeb("anna"),
    ]
    assert ["anna"] == list(candidates(packages))


def test_a_pin_is_for_one_content() -> None:
    """The same name with another content waits for an operator again."""
    package = udeb("anna")
    right = Pin(name="anna", version="1", sha256=package.sha256, size=1)
    wrong = right.model_copy(update={"sha256": "f" * 64})
    assert [[], [right], [right]] == [unpinned([package], pins) for pins in ([right], [wrong], [])]
