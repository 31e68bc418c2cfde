"""What the services of a release mount. Pure."""

import hashlib
from collections.abc import Callable, Collection, Iterator
from posixpath import normpath
from typing import Any, NamedTuple

from merge import is_inside

FOREIGN = "volume:"


class Use(NamedTuple):
    """`path` is absolute, in the application's folder, or FOREIGN and a volume's name."""

    path: str
    is_writable: bool
    service: str
    target: str = ""

    @property
    def is_anonymous(self) -> bool:
        """Whether `release_of` has named the volume."""
        short = hashlib.sha256(self.target.encode()).hexdigest()[:8]
        return self.path == f"volumes/{self.service}-{short}"

    @property
    def shown(self) -> str:
        """As the owner knows it from the Compose file."""
        if self.is_anonymous:
            return f"{self.service}:{self.target}"
        if is_inside(self.path, "files"):
            return self.path.replace("files", ".", 1)
        return self.path.removeprefix("volumes/").removeprefix(FOREIGN)


def uses(compose: Any) -> Iterator[Use]:
    for name, service in compose["services"].items():
        for kind in ("configs", "secrets"):
            files = (compose[kind][each["source"]].get("file") for each in service.get(kind, ()))
            yield from (Use(_path(each), False, name) for each in files if each)
        for mount in service.get("volumes", ()):
            if source := mount.get("source"):
                path = _path(source) if mount["type"] == "bind" else _volume(compose, source)
                yield Use(path, not mount.get("read_only"), name, normpath(mount["target"]))


def dropped(old: Any, new: Any, declared: Callable[[str], Collection[str]]) -> Iterator[Use]:
    """The writable mounts that `new` no longer has, or has at another place than before.

    If `new` lacks the volumes that its images declare, `declared` gives those of an old image.
    """
    kept = list(uses(new))
    for use in (each for each in uses(old) if each.is_writable):
        instead = [x.path for x in kept if (x.service, x.target) == (use.service, use.target)]
        if instead:
            is_kept = use.path in instead
        elif use.is_anonymous and use.service in new["services"]:
            is_kept = use.target in map(normpath, declared(old["services"][use.service]["image"]))
        else:
            is_kept = any(is_inside(use.path, each.path) for each in kept)
        if not is_kept:
            yield use


def _volume(compose: Any, name: str) -> str:
    volume = compose["volumes"].get(name) or {}
    options = volume.get("driver_opts") or {}
    if options.get("o") == "bind" and "device" in options:
        return _path(options["device"].removeprefix("${MUSTER_FOLDER}/"))
    return FOREIGN + volume.get("name", name)


def _path(source: str) -> str:
    return normpath(f"files/{source}" if source.startswith(".") else source).replace("$$", "$")
