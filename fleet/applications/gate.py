"""Which applications are closed to the network, and until when. Pure.

Whoever first opens an application without an owner becomes its administrator. So it starts closed,
and only `job publish` opens it.
"""

from fleet.applications.compose.application import Application, Closed
from fleet.applications.compose.placeholders import has_example_password
from fleet.applications.compose.release import LIKELY_WEB_PORT, web_port
from fleet.applications.records import Record


def closed(text: str, application: Application, record: Record | None) -> Closed:
    """What is closed in this version of a Compose file. An update opens nothing."""
    deployed = record.present.application if record else None
    was_in_store = f"muster.{LIKELY_WEB_PORT}" in text  # the owner may have edited it since
    if (was_in_store and not record) or _starts_with_example(application, record):
        return "all"
    if deployed and deployed.closed:
        return deployed.closed
    was_published = deployed is not None and has_private_page(deployed)
    return "name" if has_private_page(application) and not was_published else ""


def _starts_with_example(application: Application, record: Record | None) -> bool:
    """Whether an example password first appears before the application was ever healthy.

    That includes an owner who adds it to fix a failed first deployment.
    """
    if record and (record.present.was_healthy or record.way_back):
        return False
    had_one = record and has_example_password(record.present.application.config)
    return has_example_password(application.config) and not had_one


def has_private_page(application: Application) -> bool:
    """Whether its file publishes the web port, but only on loopback."""
    web = web_port(application)
    ports = [x for x in application.ports if (x.service, x.target) == web and x.protocol == "tcp"]
    return bool(ports) and all(each.is_loopback for each in ports)
