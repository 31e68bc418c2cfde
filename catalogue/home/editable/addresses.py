"""Secret addresses: their masked names, and which of them may be set without a shell.

Some addresses make Apprise or restic run a program or read a file. An operator's key must not be
enough for that, so only muster.toml, the environment and `muster backup setup` accept those.
"""

import logging
import os
import re
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import unquote

from fleet.backups.repository import Repository, is_read_only
from fleet.base.messages import localized
from fleet.base.values import restic_address
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest

if TYPE_CHECKING:
    from apprise import NotifyBase

# Schemes, without the "s" for TLS, in which the host is a server. Others have a token there.
_WITH_SERVER = (
    "apprise bark form gotify hassio http json mailto matrix mmost ncloud nctalk ntfy rocket "
    "signal xml"
)
# These only use the network, unless they have one of the options below.
_SERVICES = (
    f"{_WITH_SERVER} discord gchat opsgenie pagerduty pbul pover slack tgram twilio workflow zulip"
)
_FILE_OPTION = re.compile(r"[?&;]\W*(template|attach|\w*file\w*|pgp\w*|wkd)\W*=")
_SERVER = re.compile(
    r"\w+://(?:[^/@?#]*@)?(?P<host>localhost|[\w-]+(?:\.[\w-]+)+)(?P<port>:\d{1,5})?"
    r"(?:/[^@?]*)?(?:\?[^@]*)?",
    re.ASCII,
)
_REST = re.compile(r"rest:https?://[^\s/]\S*")


def plugin_of(url: str) -> NotifyBase | None:
    """Apprise's sender for a URL; None if the URL is invalid."""
    from apprise import Apprise, AppriseAsset  # noqa: PLC0415 - large, and rarely needed

    logging.getLogger("apprise").propagate = False  # it logs parts of URLs
    with suppress(Exception):  # its text may quote the URL
        # With a timeout, a thread would send on after the failure, and a retry would send twice.
        return Apprise.instantiate(url, AppriseAsset(service_timeout=0))
    return None


def masked(url: str) -> str:
    """The scheme, and the server's domain if there is one. A subdomain may be a token. Pure."""
    scheme = url.partition("://")[0].lower()
    found = _SERVER.fullmatch(url) if _is_among(scheme, _WITH_SERVER) else None
    if found is None:
        return f"{scheme}://…"
    *rest, last = labels = found["host"].split(".")
    host = found["host"] if last.isdecimal() or not rest[1:] else f"*.{'.'.join(labels[-2:])}"
    return f"{scheme}://{host}{found['port'] or ''}/…"


def masked_repository(address: str) -> str:
    """A folder or a machine's repository in full, and other addresses masked. Pure."""
    if address.startswith("rest:") and "://" in address:
        return f"rest:{masked(address.removeprefix('rest:'))}"
    is_plain = address.startswith("/") or re.fullmatch(r"sftp:[\w.@-]+:[^@]*", address)
    return address if is_plain else f"{address.partition(':')[0]}:…"


def check_target(url: str) -> None:
    """Raise InvalidRequest unless this is a valid URL of a service that only uses the network."""
    scheme = re.match(r"([a-zA-Z0-9]{2,20})://\S+\Z", url)
    if scheme is None:
        raise localized(InvalidRequest, "setting-invalid-target")
    if not _is_among(scheme[1].lower(), _SERVICES):
        raise localized(InvalidRequest, "setting-refused-service")
    if _FILE_OPTION.search(unquote(unquote(url)).lower()):
        raise localized(InvalidRequest, "setting-refused-option")
    if (plugin := plugin_of(url)) is None:
        is_web = scheme[1].lower() in {"http", "https"}
        raise localized(InvalidRequest, f"setting-{'web' if is_web else 'invalid'}-target")
    # Apprise finds the service of an https:// webhook by its host.
    if not _is_among(plugin.url(privacy=True).partition(":")[0], _SERVICES):
        raise localized(InvalidRequest, "setting-refused-service")


def checked_repository(settings: Settings, text: str) -> str:
    """The address of a REST server, or of a folder that backups may use. Raises InvalidRequest."""
    if _REST.fullmatch(text):
        if re.search(r"[/?#].*@", text.partition("://")[2]):  # restic would print the password
            raise localized(InvalidRequest, "setting-unescaped-password")
        return text
    if not (text.startswith("/") and text.isprintable()):
        raise localized(InvalidRequest, "setting-invalid-repository")
    folder = Path(os.path.realpath(restic_address(text)))
    if any(folder.is_relative_to(each.resolve()) for each in (settings.home, settings.site)):
        raise localized(InvalidRequest, "setting-folder-nested")
    if is_read_only(settings, Repository(address=str(folder), password="")):
        raise localized(InvalidRequest, "setting-folder-read-only", folder=settings.cache_dir)
    try:
        names = set(os.listdir(folder)) - {"lost+found"}
    except FileNotFoundError:
        names = set()
    except OSError as error:
        raise localized(InvalidRequest, "setting-folder-unusable", reason=error.strerror) from None
    if names and not {"config", "keys", "data"} <= names:
        raise localized(InvalidRequest, "setting-folder-in-use")
    return str(folder)


def _is_among(scheme: str, known: str) -> bool:
    return not {scheme, scheme.removesuffix("s")}.isdisjoint(known.split())
