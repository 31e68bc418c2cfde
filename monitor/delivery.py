"""Send notifications through Apprise. The URLs are secrets: results name only their services."""

import logging
from contextlib import suppress
from typing import TYPE_CHECKING

from fleet.health.models import Delivery
from fleet.settings import Settings

if TYPE_CHECKING:
    from apprise import Apprise

INVALID = "invalid URL"


def services(settings: Settings) -> tuple[str, ...]:
    """The name of each URL's service, such as ntfy."""
    return tuple(map(_service, _targets(settings)))


def send(settings: Settings, title: str, body: str, *, is_warning: bool = False) -> list[Delivery]:
    """Send plain text to every URL. Failures are returned, never raised."""
    results = []
    kind = "warning" if is_warning else "info"
    for number, target in enumerate(_targets(settings), 1):
        delivered = False
        with suppress(Exception):  # its text may quote the URL
            delivered = bool(target.notify(body, title, notify_type=kind, body_format="text"))
        results.append(Delivery(number=number, service=_service(target), delivered=delivered))
    return results


def send_test(settings: Settings) -> list[Delivery]:
    """Send a test message to every URL."""
    return send(settings, "Muster: test", "Notifications from Muster reach you here.")


def _targets(settings: Settings) -> "list[Apprise]":
    if settings.notify_urls is None:
        return []
    from apprise import Apprise  # noqa: PLC0415 - large, and rarely needed

    logging.getLogger("apprise").disabled = True  # it logs parts of URLs
    targets = []
    for url in settings.notify_urls.get_secret_value().splitlines():
        targets.append(Apprise())
        with suppress(Exception):  # an empty target is reported as an invalid URL
            targets[-1].add(url)
    return targets


def _service(target: "Apprise") -> str:
    return ", ".join(str(each.service_name) for each in target) or INVALID
