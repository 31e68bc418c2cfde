"""Split a restore by file system, so that each disk in a volume gets its own files back. Pure."""

from collections.abc import Collection
from dataclasses import dataclass
from pathlib import PurePosixPath


@dataclass(frozen=True)
class Part:
    """The file system at the path `at` in a volume. `only` and `without` start there."""

    at: str = ""
    only: str = ""
    without: tuple[str, ...] = ()


def split(mounts: Collection[str], only: str) -> list[Part]:
    """The part that has the path `only`, and then one for each mount point below that path."""
    first = max((at for at in mounts if PurePosixPath(only).is_relative_to(at)), default="")
    return [
        Part(
            at,
            _from(at, only) if at == first else "",
            tuple(_from(at, m) for m in _below(at, mounts)),
        )
        for at in (first, *_below(only, mounts))
    ]


def _below(folder: str, paths: Collection[str]) -> list[str]:
    return sorted(each for each in paths if PurePosixPath(folder) in PurePosixPath(each).parents)


def _from(folder: str, path: str) -> str:
    return path.removeprefix(folder).lstrip("/")
