"""What a laboratory must not leave behind."""

import os

from fleet.base.processes.marked import HOME_MARK, marked
from fleet.home.settings import Settings
from lab.addresses import lab_names
from lab.network import namespaces_of
from lab.teardown import mounts_below


def leftovers(settings: Settings) -> list[object]:
    """Processes, namespaces and mounts that bear this home's marks and names."""
    return [
        *marked(HOME_MARK, str(settings.home)),
        *namespaces_of(lab_names(settings.home)),
        *mounts_below(settings.home),
    ]


def interfaces() -> set[str]:
    return set(os.listdir("/sys/class/net"))
