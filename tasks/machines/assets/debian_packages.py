"""Read and write Debian's package indices.

Dependencies are names without versions, like in the installer's own small resolver.
"""

import re
from collections.abc import Iterable, Iterator, Mapping

from pydantic import Field, ValidationError

from fleet.base.checksums import Sha256
from fleet.base.frozen import Frozen
from fleet.home.apt.sources import fields_of, stanzas
from fleet.machines.installation.assets import PlainPath
from standalone.base.errors import SetupFailed

_NAME = re.compile(r"[a-z0-9][a-z0-9+.-]*")


class IndexUnreadable(SetupFailed):
    """An index of packages has an invalid format."""

    slug = "index-unreadable"
    title = "An index of packages cannot be read"


class Package(Frozen):
    """One stanza of an index. `path` is below the archive, `size` in bytes.

    `depends` has the alternatives of each dependency, `provides` the virtual packages; both without
    versions.
    """

    name: str = Field(pattern=r"^[a-z0-9][a-z0-9+.-]*$", max_length=128)
    version: str = Field(pattern=r"^[A-Za-z0-9.+:~-]+$", max_length=128)
    architecture: str
    priority: str
    path: PlainPath = Field(pattern=r"^pool/")
    size: int = Field(gt=0)
    sha256: Sha256
    depends: tuple[tuple[str, ...], ...] = ()
    provides: tuple[str, ...] = ()
    kernel_version: str = ""
    stanza: str

    def __str__(self) -> str:
        return f"{self.name} {self.version}"


def parse_packages(text: str) -> Iterator[Package]:
    """The packages of an index. Raises IndexUnreadable naming the first bad stanza."""
    for stanza in stanzas(text):
        yield package_of(stanza)


class PackageIndex:
    """A large index that parses only the stanzas it is asked for; Debian's main has 68,000."""

    def __init__(self, text: str) -> None:
        self._stanzas: dict[str, list[str]] = {}
        self.base: list[str] = []
        """Names of packages with priority required or important."""
        for stanza in text.split("\n\n"):
            name = stanza.strip("\n").partition("\n")[0].removeprefix("Package: ")
            if name:
                self._stanzas.setdefault(name, []).append(stanza.strip("\n"))
            if "\nPriority: required\n" in stanza or "\nPriority: important\n" in stanza:
                self.base.append(name)

    def find(self, name: str, version: str | None = None) -> Package | None:
        """The package with this name and version; without a version, the last one listed.

        Raises IndexUnreadable for an invalid stanza.
        """
        found = [package_of(stanza) for stanza in self._stanzas.get(name, ())]
        fitting = [package for package in found if version in {None, package.version}]
        return fitting[-1] if fitting else None

    def get(self, name: str, version: str | None = None) -> Package:
        """Like `find`, but raises IndexUnreadable if the package is missing."""
        found = self.find(name, version)
        if found is None:
            raise IndexUnreadable(
                f"The archive has no package {name} {version or ''}".rstrip() + ".",
                remedy="The mirror may be updating: try again later.",
            )
        return found


def package_of(stanza: str) -> Package:
    """The package of one stanza. Raises IndexUnreadable."""
    fields = fields_of(stanza)
    try:
        return Package(
            name=fields.get("Package", ""),
            version=fields.get("Version", ""),
            architecture=fields.get("Architecture", ""),
            priority=fields.get("Priority", "optional"),
            path=fields.get("Filename", ""),
            size=int(fields.get("Size", "0")),
            sha256=fields.get("SHA256", ""),
            depends=_depends(fields),
            provides=tuple(_names(fields.get("Provides", ""))),
            kernel_version=fields.get("Kernel-Version", ""),
            stanza=stanza,
        )
    except (ValidationError, ValueError) as error:
        raise IndexUnreadable(
            f"The stanza of {fields.get('Package', 'a package')!r} is invalid: {error}"
        ) from error


def render_index(packages: Iterable[Package]) -> str:
    """The text of an index, sorted by name and version.

    The text must end with a blank line, or debootstrap loses the last stanza and hangs.
    """
    ordered = sorted(packages, key=lambda package: (package.name, package.version))
    return "".join(f"{package.stanza}\n\n" for package in ordered)


def render_stanza(fields: Mapping[str, str]) -> str:
    """A stanza of single-line fields, in the order given; empty ones are left out."""
    return "\n".join(f"{name}: {value}" for name, value in fields.items() if value)


def _depends(fields: Mapping[str, str]) -> tuple[tuple[str, ...], ...]:
    text = ",".join(fields.get(field, "") for field in ("Pre-Depends", "Depends"))
    groups = (tuple(_names(part.replace("|", ","))) for part in text.split(","))
    return tuple(group for group in groups if group)


def _names(text: str) -> Iterator[str]:
    for part in text.split(","):
        found = _NAME.match(part.strip())
        if found:
            yield found.group()
