"""The notification address of a person's key, and sending to it through Apprise. All block."""

from contextlib import suppress

from catalogue.home.editable.addresses import check_target, masked, plugin_of
from fleet.base.messages import localized, translate
from fleet.home.connections import Connection, read_connections, remove_connection, store_connection
from fleet.home.keys import Key, KeyRole
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest

_KIND = "person"
# After Apprise's 4 s, a slow service that has accepted a message would get it again.
_READ_SECONDS = 20.0


def addresses(settings: Settings) -> dict[str, str]:
    """The masked addresses by key id. Raises DamagedFile."""
    return {each.name: each.url for each in read_connections(settings, _KIND)}


def require_person(key: Key) -> None:
    """Raises InvalidRequest unless it is a household key, or an operator's named one."""
    if not (key.revocable and key.role in {KeyRole.HOUSEHOLD, KeyRole.OPERATOR}):
        raise localized(InvalidRequest, "people-no-household-key", name=key.name)


def connect(settings: Settings, key: Key, url: str, language: str) -> str:
    """Store an address once it has accepted a test message, and return it masked.

    Raises InvalidRequest.
    """
    require_person(key)
    check_target(url := url.strip())
    if not _send(url, translate("people-test-message", language)):
        raise localized(InvalidRequest, "people-address-failed", address=masked(url))
    # By id, so that a later key of this name does not inherit it.
    store_connection(settings, Connection(kind=_KIND, name=key.id, url=masked(url), secret=url))
    return masked(url)


def disconnect(settings: Settings, key: Key) -> None:
    if key.id in addresses(settings):
        remove_connection(settings, _KIND, key.id)


def send(settings: Settings, key_id: str, text: str) -> bool:
    """Whether the key has an address, and its service has accepted the text."""
    found = (each for each in read_connections(settings, _KIND) if each.name == key_id)
    return any(_send(each.secret, text) for each in found)


def _send(url: str, text: str) -> bool:
    from apprise import Apprise  # noqa: PLC0415 - see `plugin_of`

    with suppress(Exception):  # its text may quote the URL
        if (plugin := plugin_of(url)) is not None:
            plugin.socket_read_timeout = _READ_SECONDS
            return bool(Apprise([plugin]).notify(text, "Muster", body_format="text"))
    return False
