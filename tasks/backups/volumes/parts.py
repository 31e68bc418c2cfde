"""Split a restore by file system, so that each disk in a volume gets its own files back. Pure."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from pathlib import PurePosixPath

from tasks.backups.volumes.folder import RemoteFolder


@dataclass(frozen=True)
class Part:
    """The file system at the path `at` in a volume. `only` and `without` start there.

    `to` is the machine's folder that gets its files, if that is outside of the volume.
    """

    at: str = ""
    only: str = ""
    without: tuple[str, ...] = ()
    to: str = ""

    def folder(self, volume: RemoteFolder) -> RemoteFolder:
        return replace(volume, path=self.to or f"{volume.path}/{self.at}") if self.at else volume

    def among(self, paths: Collection[str]) -> list[str]:
        """Those of these paths in the volume that lie in this part, starting at it."""
        return [_from(self.at, each) for each in _below(self.at, paths)]


def split(mounts: Collection[str], only: str, outside: Mapping[str, str] = {}) -> list[Part]:
    """The part that has the path `only`, and then one for each mount point below that path.

    `outside` maps further paths in the volume to their folders, or to "" to leave them out.
    """
    mounts = {*mounts, *outside}
    first = max((at for at in mounts if PurePosixPath(only).is_relative_to(at)), default="")
    return [
        Part(
            at,
            _from(at, only) if at == first else "",
            tuple(_from(at, m) for m in _below(at, mounts)),
            _folder_for(at, outside),
        )
        for at in (first, *_below(only, mounts))
        if at == first
        or all(to for x, to in outside.items() if PurePosixPath(at).is_relative_to(x))
    ]


def _folder_for(at: str, outside: Mapping[str, str]) -> str:
    around = (x for x, to in outside.items() if to and PurePosixPath(at).is_relative_to(x))
    return next((outside[place] + at.removeprefix(place) for place in around), "")


def _below(folder: str, paths: Collection[str]) -> list[str]:
    return sorted(each for each in paths if PurePosixPath(folder) in PurePosixPath(each).parents)


def _from(folder: str, path: str) -> str:
    return path.removeprefix(folder).lstrip("/")
