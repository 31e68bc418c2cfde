"""Translate between a path in a volume, and the path at which a container sees it. Pure."""

import posixpath
from dataclasses import dataclass
from pathlib import PurePosixPath

from fleet.backups.volume_backups import inner_path


@dataclass(frozen=True, order=True)
class Mount:
    """The container of `service` sees the volume's `source` at `target`."""

    target: str
    source: str
    service: str = ""


@dataclass(frozen=True)
class ContainerPaths:
    """A volume that holds no application has no `mounts`."""

    mounts: tuple[Mount, ...] = ()

    def in_container(self, path: str) -> str | None:
        around = [each for each in self.mounts if _is_inside(path, each.source)]
        mount = max(around, key=lambda each: len(each.source), default=None)
        return _moved(path, mount.source, mount.target) if mount else None

    def meanings(self, typed: str) -> list[list[str]]:
        """The volume's paths that the owner may mean, in groups, the likelier group first.

        Containers may see different folders at one path. Raises InvalidRequest.
        """
        path = inner_path(typed)
        around = (each for each in sorted(self.mounts) if _is_inside(f"/{path}", each.target))
        innermost = {each.service: each for each in around}.values()
        mounted = sorted({_moved(f"/{path}", x.target, x.source) for x in innermost if path})
        return [mounted, [path]] if typed.startswith("/") else [[path], mounted]

    def is_musters(self, path: str) -> bool:
        """An application's data is in folders. The top of its volume has Muster's own files."""
        return bool(self.mounts) and "/" not in path


def _is_inside(path: str, folder: str) -> bool:
    return PurePosixPath(path).is_relative_to(folder)


def _moved(path: str, old: str, new: str) -> str:
    return posixpath.normpath(f"{new}/{PurePosixPath(path).relative_to(old)}")
