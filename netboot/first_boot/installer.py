"""The files that make a machine call home when it first boots.

They reach a machine in one of two ways: written into its image (`first_boot_files`), or installed
by a script that an operator pipes into a shell on the machine (`install_script`).
"""

import hashlib
import ipaddress
import json
import shlex
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path, PurePosixPath
from urllib.parse import urlsplit

from fleet.home.pki.authority import authority_of
from fleet.home.settings import Settings
from netboot.templating import environment_of
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT

UNIT_NAME = "muster-first-boot.service"
SCRIPT_PATH = "/usr/local/lib/muster/muster_first_boot.py"
UNIT_PATH = f"/etc/systemd/system/{UNIT_NAME}"
CONFIG_PATH = "/etc/muster/first-boot.json"
TOKEN_PATH = "/etc/muster/token"  # noqa: S105 - a path, not a secret
CA_PATH = "/etc/muster/ca.pem"
AUTHORIZED_KEYS_PATH = "/root/.ssh/authorized_keys"
INSTALL_PATH = "/first-boot/install.sh"

_TEMPLATES = Path(__file__).resolve().parent / "templates"
_DELIMITER = "END_OF_MUSTER_FILE"
_KEY_TYPES = ("ssh-", "ecdsa-", "sk-")


@dataclass(frozen=True)
class RenderedFile:
    """A file to write on a machine: absolute path, content and mode bits."""

    path: str
    content: bytes
    mode: int

    @property
    def text(self) -> str:
        return self.content.decode()


def first_boot_files(
    api_url: str, token: str, authorized_keys: Sequence[str], ca: str | None = None
) -> list[RenderedFile]:
    """All files that make a machine call `api_url` when it boots, including root's SSH keys.

    `ca` is Muster's CA certificate, if that CA signed the API's certificate. The caller must also
    enable the unit UNIT_NAME. Raises SetupFailed for an invalid key or URL.
    """
    keys = "".join(f"{_one_key(key)}\n" for key in authorized_keys)
    return [
        *_public_files(api_url, ca),
        RenderedFile(TOKEN_PATH, f"{token}\n".encode(), 0o600),
        RenderedFile(AUTHORIZED_KEYS_PATH, keys.encode(), 0o600),
    ]


def calls_home_at(config: bytes, api_url: str) -> bool:
    """Whether `config`, read from CONFIG_PATH of a machine, makes it call `api_url`."""
    try:
        values = json.loads(config)
    except ValueError:
        return False
    return isinstance(values, dict) and values.get("api_url") == api_url


def installer(settings: Settings) -> str:
    """The installer script for this Muster's URL and keys. Raises SetupFailed."""
    return install_script(
        machines_url(settings), operator_keys(settings), own_certificate(settings)
    )


def install_script(api_url: str, authorized_keys: Sequence[str], ca: str | None = None) -> str:
    """A POSIX shell script that installs and starts the first-boot unit.

    The script contains no secret: it reads the enrolment token from the environment variable
    MUSTER_TOKEN. `ca` is as in `first_boot_files`. Raises SetupFailed for an invalid key or URL.
    """
    files = _public_files(api_url, ca)
    environment = environment_of(_TEMPLATES)
    return environment.get_template("install.sh.j2").render(
        api_url=_checked_url(api_url),
        authorized_keys=[_one_key(key) for key in authorized_keys],
        delimiter=_DELIMITER,
        files=files,
        folders=sorted({str(PurePosixPath(file.path).parent) for file in files}),
        system_check=system_check(),
        token_path=TOKEN_PATH,
        unit=UNIT_NAME,
    )


def system_check() -> str:
    """The shell functions that accept or refuse a machine's system, for both ways to enrol it."""
    return (_TEMPLATES / "system.sh").read_text(encoding="utf-8")


def install_command(
    api_url: str, token: str, sha256: str | None = None, *, careful: bool = False
) -> str:
    """The command that an operator runs as root on a machine; it works with curl or wget.

    Give the installer's `sha256` when the machine does not have Muster's CA certificate yet: the
    command then skips TLS verification and checks the script's hash instead.
    """
    url = shlex.quote(f"{api_url}{INSTALL_PATH}")
    run = f"{'MUSTER_CAREFUL=1 ' if careful else ''}MUSTER_TOKEN={shlex.quote(token)} sh"
    # No proxy: the API is on the local network, and the first-boot script ignores proxies too.
    curl, wget = "curl --noproxy '*' -fsS", "wget --no-proxy -qO-"
    if sha256 is None:
        return f"s=$({curl} {url} || {wget} {url}) && printf '%s\\n' \"$s\" | {run}"
    return (
        f"s=$({curl} -k {url} || {wget} --no-check-certificate {url}); "
        f"printf '%s\\n' \"$s\" | sha256sum | grep -q ^{sha256} "
        "|| { echo 'muster: the installer has changed; create a new command' >&2; false; } "
        f"&& printf '%s\\n' \"$s\" | {run}"
    )


def enrolling(settings: Settings) -> Callable[..., str]:
    """Return a function that builds the enrolment command for a token. Raises SetupFailed."""
    url, sha256 = machines_url(settings), None
    if own_certificate(settings) is not None:
        sha256 = hashlib.sha256(installer(settings).encode()).hexdigest()
    return partial(install_command, url, sha256=sha256)


def own_certificate(settings: Settings) -> str | None:
    """Return Muster's CA certificate, if it exists and the API uses HTTPS."""
    if not settings.api_url.startswith("https:"):
        return None
    try:
        return authority_of(settings).certificate.read_text(encoding="ascii")
    except FileNotFoundError:
        return None


def machines_url(settings: Settings) -> str:
    """The URL at which machines reach the API. Raises SetupFailed when no setting names it."""
    url = _checked_url(settings.api_url)
    try:
        anywhere = ipaddress.ip_address(urlsplit(url).hostname or "").is_unspecified
    except ValueError:
        anywhere = False
    if anywhere:
        raise SetupFailed(
            f"The API listens on all addresses ({settings.api_host}), and no setting names the one "
            "that machines should use.",
            remedy="Set MUSTER_PUBLIC_URL, for instance to "
            f"http://<this host's address>:{settings.api_port}.",
        )
    return url


def operator_keys(settings: Settings) -> list[str]:
    """The public keys that may log in as root on a machine. Raises SetupFailed without one."""
    path = settings.ssh_key_file.with_name(f"{settings.ssh_key_file.name}.pub")
    try:
        lines = path.read_text(encoding="utf-8").splitlines()
    except (OSError, UnicodeDecodeError) as error:
        raise SetupFailed(
            f"The operator's public key {path.name} cannot be read: {type(error).__name__}.",
            remedy="Run `./muster up` to create it, or set MUSTER_SSH_KEY_PATH to another private "
            "key.",
        ) from error
    return [_one_key(line) for line in lines if line.strip()]


def _public_files(api_url: str, ca: str | None = None) -> list[RenderedFile]:
    """The files without secrets."""
    values = {"api_url": _checked_url(api_url), **({"ca_file": CA_PATH} if ca else {})}
    config = json.dumps(values) + "\n"
    script = (PRODUCT / "standalone/member/muster_first_boot.py").read_bytes()
    unit = (_TEMPLATES / UNIT_NAME).read_bytes()
    return [
        RenderedFile(CONFIG_PATH, config.encode(), 0o644),
        RenderedFile(SCRIPT_PATH, script, 0o755),
        RenderedFile(UNIT_PATH, unit, 0o644),
        *([RenderedFile(CA_PATH, ca.encode(), 0o644)] if ca else []),
    ]


def _checked_url(url: str) -> str:
    """`url` without a trailing slash. Raises SetupFailed for user names, queries or fragments."""
    wanted = "Write http://<host>:<port> or https://<host>."
    try:
        parts = urlsplit(url)
        _ = parts.port
    except ValueError as error:
        raise SetupFailed(f"{url!r} is not a URL: {error}.", remedy=wanted) from error
    plain = url.isascii() and url.isprintable() and not set(url) & set(" '\"`$\\<>#?@")
    if parts.scheme not in {"http", "https"} or not parts.hostname or not plain:
        raise SetupFailed(f"{url!r} is not a plain http or https URL.", remedy=wanted)
    return url.rstrip("/")


def _one_key(line: str) -> str:
    key = line.strip()
    words = key.split(" ")
    if len(words) < 2 or not words[0].startswith(_KEY_TYPES) or not key.isprintable():  # noqa: PLR2004
        raise SetupFailed(
            "The operator's public key is not a line of the form `type key comment`.",
            remedy="Create a key pair: ssh-keygen -t ed25519",
        )
    return key
