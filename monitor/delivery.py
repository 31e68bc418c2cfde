"""Send notifications through Apprise. The URLs are secrets: results name only their services."""

import hashlib
import os
import re
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from http import HTTPStatus
from threading import Thread
from typing import TYPE_CHECKING

from catalogue.home.editable.addresses import plugin_of
from fleet.base.messages import language_of, translate
from fleet.health.outbox import Message
from fleet.home.settings import Settings
from fleet.machines.readings.records import TEST_SECONDS, Delivery

if TYPE_CHECKING:
    from apprise import NotifyBase

INVALID = "invalid URL"
# The attributes in which Apprise's plugins list their recipients.
_RECIPIENTS = (
    "targets channels devices events groups phone rooms subreddits topics users "
    "target_contacts target_groups target_phones"
)
# ntfy's default limit is 4,096 bytes, which is below what Apprise assumes.
_MAX_BYTES = 4_000
# For the markup with which Apprise puts the title into the body.
_MARKUP_BYTES = 20
# After Apprise's 4 s, a slow service that has accepted a message would get it again.
_READ_SECONDS = 20.0
# How Apprise's plugins for web services log a failure. ntfy adds two digits to the status.
_STATUS = re.compile(r"error=([1-5]\d\d)")
_NO_CONNECTION = "A Connection error occurred"


@dataclass
class Target:
    """One recipient of the URL with this `number`. `recipient` is 0 if the URL has only one."""

    id: str
    number: int
    recipient: int
    plugin: NotifyBase | None = field(repr=False)
    url: str = field(default="", repr=False)

    @property
    def service(self) -> str:
        return _service(self.plugin)

    def fits(self, message: Message) -> bool:
        """Whether the message is within the service's limits, however it counts the title."""
        from apprise.conversion import convert_between  # noqa: PLC0415 - see `plugin_of`

        if (plugin := self.plugin) is None:
            return True
        text = f"{message.title}\n{message.body}"
        size = len(convert_between("text", plugin.notify_format, text).encode()) + _MARKUP_BYTES
        has_too_many_lines = 0 < plugin.body_max_line_count <= text.count("\n")
        return size <= min(plugin.body_maxlen, _MAX_BYTES) and not has_too_many_lines

    def send(self, message: Message) -> bool:
        """Whether the service accepted the message. Never raises."""
        is_sent = _complaint(self.plugin, message) is None
        # A plugin keeps its login, which may have ended. Otherwise it is worth keeping: it paces
        # its messages, and servers limit logins.
        if self.url and not is_sent:
            self.plugin = _plugins(self.url)[max(self.recipient - 1, 0)]
        return is_sent


def language(settings: Settings) -> str:
    """The language of notifications: `notify_language`, else this computer's."""
    return settings.notify_language or language_of(os.environ)


def targets(settings: Settings) -> list[Target]:
    """One target for each recipient, because Apprise fails a whole URL if one of them fails."""
    found = dict[str, Target]()
    for number, url in enumerate(_urls(settings), 1):
        for target in _targets_of(url, number):
            found.setdefault(target.id, target)
    return list(found.values())


def urls_by_recipient(settings: Settings) -> list[str]:
    """Like `targets`, for another computer's Apprise. Invalid URLs are left out."""
    found = list[str]()
    for url in _urls(settings):
        parts = [each for each in _by_recipient(url) if each is not None]
        found += [each.url() if parts[1:] else url for each in parts]
    return list(dict.fromkeys(found))


def services(settings: Settings) -> tuple[str, ...]:
    """The name of each URL's service, such as ntfy."""
    return tuple(_service(plugin_of(url)) for url in _urls(settings))


def send_test(settings: Settings, only: int | None = None) -> list[Delivery]:
    """Send a test message to every URL, or to one by its number. Failures are never raised.

    All are tried at once, and one that hangs has failed after `TEST_SECONDS`.
    """
    title, body = (translate(key, language(settings)) for key in ("notify-test", "notify-works"))
    message = Message(title=title, body=body)
    urls = {n: url for n, url in enumerate(_urls(settings), 1) if only in {None, n}}
    own = {number: list(_targets_of(url, number)) for number, url in urls.items()}
    complaints = {number: [_NO_CONNECTION] for number in own}

    def send(number: int) -> None:
        found = [_complaint(target.plugin, message) for target in own[number]]
        complaints[number] = [each for each in found if each is not None]

    threads = [Thread(target=send, args=[number], daemon=True) for number in own]
    deadline = time.monotonic() + TEST_SECONDS
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(deadline - time.monotonic(), 0))
    return [_result(first, complaints[number]) for number, (first, *_) in own.items()]


def _result(target: Target, complaints: Sequence[str]) -> Delivery:
    """What Apprise's complaints mean. They may quote the URL, so only a status is passed on."""
    result = Delivery(number=target.number, service=target.service, delivered=not complaints)
    if not complaints:
        return result
    if found := _STATUS.search(complaints[0]):
        status = int(found[1])
        is_login = status in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}
        failure = "credentials" if is_login else "refused"
    else:
        status, failure = None, "unanswered" if _NO_CONNECTION in complaints[0] else "unknown"
    return result.model_copy(update={"failure": failure, "status": status})


def _targets_of(url: str, number: int) -> Iterator[Target]:
    plugins = _plugins(url)
    for recipient, plugin in enumerate(plugins, len(plugins) > 1):
        yield Target(_id_of(url, recipient), number, recipient, plugin, url)


@lru_cache
def _id_of(url: str, recipient: int) -> str:
    """A slow hash, since the URL may contain a password that a person chose."""
    salt = f"muster-target-{recipient}".encode()
    return hashlib.pbkdf2_hmac("sha256", url.encode(), salt, 100_000, 8).hex()


def _plugins(url: str) -> list[NotifyBase | None]:
    plugins = _by_recipient(url)
    for plugin in plugins:
        if plugin is not None and "rto=" not in url:
            plugin.socket_read_timeout = _READ_SECONDS
    return plugins


def _urls(settings: Settings) -> list[str]:
    return settings.notify_urls.get_secret_value().splitlines() if settings.notify_urls else []


def _by_recipient(url: str) -> list[NotifyBase | None]:
    whole = plugin_of(url)
    # DingTalk's recipients are mentions in a single message.
    if whole is None or len(whole) == 1 or whole.service_name == "DingTalk":
        return [whole]
    attributes = {name: getattr(whole, name, None) for name in _RECIPIENTS.split()}
    lists = {name: each for name, each in attributes.items() if isinstance(each, list)}
    parts = list["NotifyBase | None"]()
    for name, recipients in lists.items():
        for recipient in sorted(recipients, key=str):
            parts.append(part := plugin_of(url))
            for other in lists:
                setattr(part, other, [recipient] if other == name else [])
    return parts if parts and all(part and len(part) == 1 for part in parts) else [whole]


def _complaint(plugin: NotifyBase | None, message: Message) -> str | None:
    """Send the message. Returns None if the service accepted it, or else what Apprise logged."""
    from apprise import Apprise  # noqa: PLC0415 - see `plugin_of`

    kind = "warning" if message.is_warning else "info"
    with suppress(Exception):  # its text may quote the URL
        if plugin is not None:
            client = Apprise([plugin])
            with client.notify(message.body, message.title, kind, body_format="text") as result:
                return None if result else "\n".join(each.message for each in result.logs())
    return ""


def _service(plugin: NotifyBase | None) -> str:
    return INVALID if plugin is None else str(plugin.service_name)
