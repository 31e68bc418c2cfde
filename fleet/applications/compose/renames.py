"""Which service of a new Compose file continues which one of the deployed file. Pure."""

from collections.abc import Callable, Mapping
from typing import Any

from fleet.applications.compose import image_names

Service = Mapping[str, Any]


def _image(service: Service) -> object:
    return image_names.repository(str(service.get("image")))


def _command(service: Service) -> object:
    return _image(service), service.get("command")


def _mounts(service: Service) -> object:
    return service.get("volumes")


def _variables(service: Service) -> object:
    return sorted(service.get("environment") or ())


_LIKENESSES: tuple[Callable[[Service], object], ...] = (_image, _command, _mounts, _variables)


def renamed(old: Mapping[str, Service], new: Mapping[str, Service]) -> dict[str, str]:
    """The new name of each service that is gone, if exactly one new service resembles it."""
    gone = {name: each for name, each in old.items() if name not in new}
    come = {name: each for name, each in new.items() if name not in old}
    found = dict[str, str]()
    for likeness in _LIKENESSES:
        for name, service in list(gone.items()):
            mark = likeness(service)
            before, after = ([n for n in x if likeness(x[n]) == mark] for x in (gone, come))
            if mark and len(before) == len(after) == 1:
                found[name] = after[0]
                del gone[name], come[after[0]]
    return found
