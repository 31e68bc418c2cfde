"""Which applications are closed to the network, and until when. Pure.

Whoever first opens an application without an owner becomes its administrator. So every new one
starts closed, and only `job publish` opens it.
"""

from posixpath import basename

from fleet.applications.compose.application import Application, Closed
from fleet.applications.compose.image_names import repository
from fleet.applications.compose.release import web_port
from fleet.applications.records import Record


def closed(application: Application, record: Record | None) -> Closed:
    """What is closed in this version of a Compose file. An update opens nothing.

    A file that shares no program with the deployed one is a new application under an old name.
    """
    if not (record and _programs(application) & _programs(record.present.application)):
        return "all"
    deployed = record.present.application
    if deployed.closed:
        return deployed.closed
    return "name" if has_private_page(application) and not has_private_page(deployed) else ""


def opened(application: Application) -> Closed:
    """What stays closed after `job publish`.

    An owner may want the ports, but not the page that the file keeps on loopback.
    """
    has_public_port = any(not each.is_loopback for each in application.ports)
    is_first_step = application.closed == "all" and has_public_port
    return "name" if is_first_step and has_private_page(application) else ""


def has_private_page(application: Application) -> bool:
    """Whether its file publishes the web port, but only on loopback."""
    web = web_port(application)
    ports = [x for x in application.ports if (x.service, x.target) == web and x.protocol == "tcp"]
    return bool(ports) and all(each.is_loopback for each in ports)


def _programs(application: Application) -> set[str]:
    """Its images' names, whoever has built them."""
    return {basename(repository(each)) for each in application.images.values()}
