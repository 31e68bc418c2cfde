"""Run apt with its own sources, state and keys, separate from the host's.

apt verifies the archive, and its resolver finds the packages that an installation needs.
"""

import re
import shutil
from collections.abc import Iterable, Sequence
from pathlib import Path

from fleet.home.apt.sources import APT_DIR, NEWER_KEYRING, AptSource, apt_options
from standalone.base.errors import SetupFailed
from standalone.base.redaction import Redactor
from tasks.base.commands import output_of
from tasks.machines.assets.debian_packages import PackageIndex

_TIMEOUT = 900.0
_LAST_LINES = 8
_INSTALLED = re.compile(r"Inst (?P<name>[a-z0-9][a-z0-9+.-]*)(?::\S+)? \((?P<version>\S+)")
_ACCESS = re.compile(r"Acquire::https?::(Proxy|CaInfo|CaPath|SslCert|SslKey)", re.IGNORECASE)
_CONFIGURATION = """\
Dir::State "{folder}/state";
Dir::State::status "{folder}/state/status";
Dir::Cache "{folder}/cache";
Dir::Etc "{folder}/etc";
Dir::Etc::sourcelist "{folder}/etc/sources.list";
Dir::Etc::sourceparts "{folder}/etc/sources.list.d";
Dir::Etc::trusted "{folder}/etc/trusted.gpg";
Dir::Etc::trustedparts "{folder}/etc/trusted.gpg.d";
Dir::Etc::main "{folder}/etc/apt.conf";
Dir::Etc::parts "{folder}/etc/apt.conf.d";
Dir::Etc::preferences "{folder}/etc/preferences";
Dir::Etc::preferencesparts "{folder}/etc/preferences.d";
Dir::Etc::netrc "{host}/auth.conf";
Dir::Etc::netrcparts "{host}/auth.conf.d";
Dir::Log "{folder}/log";
APT::Architecture "amd64";
APT::Architectures {{ "amd64"; }};
APT::Install-Recommends "false";
APT::Sandbox::User "";
APT::Get::AllowUnauthenticated "false";
Acquire::AllowInsecureRepositories "false";
Acquire::AllowWeakRepositories "false";
Acquire::Languages "none";
Acquire::Retries "3";
Acquire::http::Timeout "30";
{proxy}"""


class AptFailed(SetupFailed):
    """apt failed; the detail contains apt's output."""

    slug = "apt-failed"
    title = "apt did not do its part"


class PrivateApt:
    """apt with one component of an archive: `suite` for amd64 at `uri`, verified with `keyring`.

    `folder` keeps the state between calls, so that unchanged files are not fetched again. Its path,
    the URI and the keyring's path must not contain blanks or quotes.
    """

    def __init__(
        self, folder: Path, *, uri: str, suite: str, keyring: Path, component: str = "main"
    ) -> None:
        if re.search(r"[\s\"';{}]", f"{folder}{uri}{suite}{keyring}"):
            raise SetupFailed(
                f"apt cannot use {folder}, {uri} or {keyring}: one contains a blank or a quote."
            )
        self.folder = folder
        self._configuration = folder / "apt.conf"
        self._source = AptSource(uri, (suite,), str(keyring), component).to_deb822()

    def update(self) -> None:
        """Fetch and verify the index. Raises AptFailed, with apt's output, for any problem."""
        self._lay_out()
        self._run(["apt-get", "--error-on=any", "update"], "Updating the index")

    def packages(self) -> PackageIndex:
        """Return the verified package index."""
        (index,) = self._targets("Packages")
        return PackageIndex(index.read_text(encoding="utf-8"))

    def release(self) -> str:
        """The text of the verified InRelease file, without its signature."""
        (release,) = sorted((self.folder / "state" / "lists").glob("*_InRelease"))
        return signed_text(release.read_text(encoding="utf-8"))

    def closure(self, names: Iterable[str]) -> dict[str, str]:
        """The packages that an empty system would install for `names`, with their versions.

        Recommended packages are left out. Raises AptFailed if `names` cannot be installed together.
        """
        command = ["apt-get", "--simulate", "install", "--", *sorted(set(names))]
        lines = self._run(command, "Resolving packages")
        matches = (_INSTALLED.match(line) for line in lines)
        return {match["name"]: match["version"] for match in matches if match}

    def _targets(self, kind: str) -> list[Path]:
        command = ["apt-get", "indextargets", "--format", "$(FILENAME)", f"Created-By: {kind}"]
        return [Path(line) for line in self._run(command, "Finding the index")]

    def _lay_out(self) -> None:
        for name in (
            "state/lists/partial",
            "cache/archives/partial",
            "log",
            "etc/sources.list.d",
            "etc/apt.conf.d",
            "etc/preferences.d",
            "etc/trusted.gpg.d",
        ):
            (self.folder / name).mkdir(parents=True, exist_ok=True)
        (self.folder / "state" / "status").write_text("")
        (self.folder / "etc" / "sources.list.d" / "archive.sources").write_text(self._source)
        self._configuration.write_text(
            _CONFIGURATION.format(folder=self.folder, host=APT_DIR, proxy=_host_access())
        )

    def _run(self, command: Sequence[str], what: str) -> list[str]:
        variables = {"APT_CONFIG": str(self._configuration), "LC_ALL": "C.UTF-8"}
        status, lines = output_of(command, what=what, timeout=_TIMEOUT, **variables)
        if status != 0:
            raise _failure(what, lines)
        return lines


def signed_text(text: str) -> str:
    """The signed part of a clear-signed text. Raises AptFailed if the text is not clear-signed."""
    match = re.match(
        r"-----BEGIN PGP SIGNED MESSAGE-----\n(?:[^\n]+\n)*\n(?P<text>.*?)"
        r"\n-----BEGIN PGP SIGNATURE-----\n",
        text,
        re.DOTALL,
    )
    if match is None:
        raise AptFailed("The Release file is not clear-signed.")
    return re.sub(r"^- ", "", match["text"], flags=re.MULTILINE)


def _host_access() -> str:
    """The proxies and certificates of the host's own apt, as lines of configuration."""
    if shutil.which("apt-config") is None:
        raise SetupFailed(
            "apt, which verifies Debian's archive, is not installed here.",
            remedy="Build the assets on a Debian host, or import them: ./muster assets import FILE",
        )
    options = ((name, value) for name, value in apt_options().items() if _ACCESS.match(name))
    return "".join(f'{name} "{value}";\n' for name, value in options if _is_plain(value))


def _is_plain(value: str) -> bool:
    return bool(value) and not re.search(r"[\s\"';{}]", value)


def _failure(what: str, lines: Sequence[str]) -> AptFailed:
    told = [line for line in lines if line.startswith(("E:", "Err:", "W:"))] or list(lines)
    words = Redactor()("\n".join(told[-_LAST_LINES:]))
    text = "\n".join(lines)
    if "NO_PUBKEY" in text or "not signed" in text or "BADSIG" in text or "EXPKEYSIG" in text:
        remedy = f"Nothing was used. Check which mirror this is. {NEWER_KEYRING}"
    elif "Hash Sum mismatch" in text or "unexpected size" in text:
        remedy = "Nothing was used. The mirror may be updating: try again later."
    else:
        remedy = "Check the network and this host's apt sources, or set MUSTER_DEBIAN_MIRROR."
    return AptFailed(f"{what} failed. apt's output:\n{words}", remedy=remedy)
