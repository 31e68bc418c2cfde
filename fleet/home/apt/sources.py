"""Find the Debian mirrors that this host uses, so that Muster uses the same ones.

The host's release does not matter, because every mirror has all releases. A host that runs another
distribution, such as Ubuntu, usually has no Debian mirror, and gets the official one that its
package python-apt-common names.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from urllib.request import getproxies

from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from standalone.base.programs import output_or_nothing

APT_DIR = Path("/etc/apt")
_TEMPLATES = "usr/share/python-apt/templates/Debian.info"
DEBIAN_KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"
# Ubuntu 24.04's own package has the keys of Debian 12, but not those of Debian 13.
NEWER_KEYRING = (
    "Update the package debian-archive-keyring. On Ubuntu or Mint, install Debian's own: "
    "https://packages.debian.org/trixie/all/debian-archive-keyring/download"
)
_RELEASES = frozenset(
    {"stable", "oldstable", "testing", "unstable", "sid"}
    | {"bullseye", "bookworm", "trixie", "forky", "duke"}
)
_SECURITY_SUITES = frozenset(f"{name}-security" for name in _RELEASES)
_UPDATES_SUITES = frozenset(f"{name}-updates" for name in _RELEASES)
_ONE_LINE = re.compile(r"deb\s+(?:\[(?P<options>[^]]*)\]\s+)?(?P<uri>\S+)\s+(?P<suite>\S+)")


@dataclass(frozen=True)
class Mirrors:
    """HTTP(S) URIs of Debian's main and security archives, without a trailing slash."""

    debian: str
    security: str


@dataclass(frozen=True)
class AptSource:
    """One apt source: URI, suites, signing key and component."""

    uri: str
    suites: tuple[str, ...]
    signed_by: str = ""
    component: str = "main"

    def to_deb822(self) -> str:
        """The source as a paragraph of a `.sources` file."""
        return (
            f"Types: deb\nURIs: {self.uri}\nSuites: {' '.join(self.suites)}\n"
            f"Components: {self.component}\nSigned-By: {self.signed_by}\n"
        )


def apt_proxy() -> str | None:
    """The proxy from this host's apt configuration, where Debian's installer writes it.

    None if apt has no proxy, or if the environment names one, which takes precedence.
    """
    if getproxies().get("http"):
        return None  # httpx uses the environment's proxy by itself
    general = apt_options().get("acquire::http::proxy", "")
    return general if general.startswith("http") else None


def apt_options() -> dict[str, str]:
    """apt's own configuration, with names in lower case; empty without apt."""
    output = output_or_nothing(["apt-config", "dump", "--format", "%f %v%n"])
    pairs = (line.partition(" ") for line in output.splitlines())
    return {name.lower(): value.strip() for name, _, value in pairs}


def find_mirrors(settings: Settings, apt_dir: Path = APT_DIR) -> Mirrors:
    """The mirrors from the settings, else those from the host's apt sources.

    Other distributions fall back to the official ones. Debian does not, since its owner may have
    removed a mirror on purpose. Without a mirror, this raises SetupFailed with the setting to use.
    """
    sources, is_debian = read_sources(apt_dir), _is_debian(apt_dir.with_name("os-release"))
    debian = settings.debian_mirror or choose_mirror(sources, security=False, strict=not is_debian)
    security = settings.debian_security_mirror or choose_mirror(sources, security=True)
    if not is_debian:
        official = _official(apt_dir.parent.parent / _TEMPLATES)
        debian = debian or official.get("{series}")
        security = security or official.get("{series}-security")
    if not debian:
        raise _no_mirror("Debian mirror", "MUSTER_DEBIAN_MIRROR", apt_dir)
    if not security:
        raise _no_mirror(
            "mirror of Debian's security archive", "MUSTER_DEBIAN_SECURITY_MIRROR", apt_dir
        )
    return Mirrors(debian.rstrip("/"), security.rstrip("/"))


def _official(templates: Path) -> dict[str, str]:
    """The archive's URI by suite, from python-apt's templates; empty without them."""
    text = templates.read_text("utf-8", "replace") if templates.is_file() else ""
    return dict(re.findall(r"^Suite: (\S+)\n(?:.+\n)*?BaseURI: (\S+)", text, re.MULTILINE))


def debian_sources(mirrors: Mirrors, suite: str) -> str:
    """A `.sources` file for `suite`, its updates and its security updates."""
    sources = (
        AptSource(mirrors.debian, (suite, f"{suite}-updates"), DEBIAN_KEYRING),
        AptSource(mirrors.security, (f"{suite}-security",), DEBIAN_KEYRING),
    )
    return "\n".join(source.to_deb822() for source in sources)


def read_sources(apt_dir: Path = APT_DIR) -> tuple[AptSource, ...]:
    """All enabled binary sources in `sources.list` and `sources.list.d`, in apt's order."""
    files = [apt_dir / "sources.list", *sorted((apt_dir / "sources.list.d").glob("*"))]
    found: list[AptSource] = []
    for file in files:
        if file.is_file() and file.suffix in {".list", ".sources"}:
            text = file.read_text(encoding="utf-8", errors="replace")
            parse = parse_deb822 if file.suffix == ".sources" else parse_one_line
            found.extend(parse(text))
    return tuple(_follow_mirror_list(source) for source in found)


def parse_one_line(text: str) -> tuple[AptSource, ...]:
    """The sources in a `sources.list` file: `deb [options] uri suite component…`."""
    matches = (_ONE_LINE.match(line.strip()) for line in text.splitlines())
    return tuple(
        AptSource(match["uri"], (match["suite"],), _signer(match["options"] or ""))
        for match in matches
        if match
    )


def parse_deb822(text: str) -> tuple[AptSource, ...]:
    """The sources in a `.sources` file, whose format deb822(5) describes."""
    sources: list[AptSource] = []
    for stanza in stanzas(text):
        fields = {name.strip().lower(): value.strip() for name, value in fields_of(stanza).items()}
        if "deb" in fields.get("types", "").split() and fields.get("enabled", "yes") != "no":
            suites = tuple(fields.get("suites", "").split())
            uris = fields.get("uris", "").split()
            sources += [AptSource(uri, suites, fields.get("signed-by", "")) for uri in uris]
    return tuple(sources)


def stanzas(text: str) -> Iterator[str]:
    """The paragraphs of a control file, without blank lines around them."""
    for paragraph in re.split(r"\n(?:[ \t]*\n)+", text):
        if paragraph.strip():
            yield paragraph.strip("\n")


def fields_of(stanza: str) -> dict[str, str]:
    """The fields of a stanza; folded lines keep their line breaks."""
    fields: dict[str, str] = {}
    name = ""
    for line in stanza.split("\n"):
        if line[:1] in {" ", "\t"}:
            if name:
                fields[name] += f"\n{line.strip()}"
        elif line and not line.startswith("#"):
            name, _, value = line.partition(":")
            fields[name] = value.strip()
    return fields


def choose_mirror(
    sources: Iterable[AptSource], *, security: bool, strict: bool = False
) -> str | None:
    """The URI of Debian's main or security archive among `sources`, or None.

    Third-party archives also use Debian's release names, but have other signing keys and no
    `<release>-updates` suite. `strict` requires that suite: on Ubuntu, a lone `stable` belongs to a
    vendor, such as a browser's.
    """
    wanted = _SECURITY_SUITES if security else _RELEASES
    candidates: dict[str, set[str]] = {}
    for source in sources:
        if source.uri.startswith(("http://", "https://")) and _signed_by_debian(source):
            suites = {suite.strip("/") for suite in source.suites}
            candidates.setdefault(source.uri.rstrip("/"), set()).update(suites)
    fitting = [(uri, suites) for uri, suites in candidates.items() if suites & wanted]
    complete = [uri for uri, suites in fitting if suites & _UPDATES_SUITES]
    return next(iter(complete if strict else [*complete, *(uri for uri, _ in fitting)]), None)


def _is_debian(os_release: Path) -> bool:
    """False only if this os-release(5) file names another distribution."""
    try:
        text = os_release.read_text(encoding="utf-8", errors="replace")
    except OSError:
        return True
    found = re.search(r"""(?m)^ID=["']?([^"'\s]+)""", text)
    return found is None or found[1] == "debian"


def _signed_by_debian(source: AptSource) -> bool:
    return not source.signed_by or "debian-archive" in source.signed_by


def _signer(options: str) -> str:
    return next(
        (part.partition("=")[2] for part in options.split() if part.startswith("signed-by=")), ""
    )


def _follow_mirror_list(source: AptSource) -> AptSource:
    """Replace a `mirror+file:` list, as cloud images have, by the first mirror in it."""
    if not source.uri.startswith("mirror+file:"):
        return source
    path = Path("/" + source.uri.removeprefix("mirror+file:").lstrip("/"))
    lines = path.read_text(encoding="utf-8").splitlines() if path.is_file() else []
    uris: Sequence[str] = [line.split()[0] for line in lines if line.startswith("http")]
    return AptSource(uris[0] if uris else source.uri, source.suites, source.signed_by)


def _no_mirror(what: str, setting: str, apt_dir: Path) -> SetupFailed:
    return SetupFailed(
        f"No {what} was found in the apt sources below {apt_dir}.",
        remedy=f"Set {setting} to its URI.",
    )
