"""Whose backups a volume's name stands for: the present volume's, and deleted ones'. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass

from fleet.cluster.volumes import Placement, Volume
from standalone.base.errors import InvalidRequest


@dataclass(frozen=True)
class History:
    """The ids of the volumes of one name. The `others`' backups are never the default."""

    present: Volume | None
    default: tuple[str, ...]
    others: tuple[str, ...] = ()

    @property
    def ids(self) -> tuple[str, ...]:
        return (*self.default, *self.others)

    def is_deleted(self, volume_id: str) -> bool:
        return self.present is None or volume_id != self.present.id

    def volume(self, volume_id: str) -> Volume:
        return self.present if self.present and self.present.id == volume_id else deleted(volume_id)


def deleted(volume_id: str) -> Volume:
    """What its id says about a volume whose record is gone. It has no folder."""
    origin, _, name = volume_id.partition("/")
    return Volume(name=name, machine=origin, origin=origin, path="")


def deleted_among(placement: Placement, ids: Iterable[str]) -> list[Volume]:
    return [deleted(each) for each in sorted({*ids} - {x.id for x in placement.volumes})]


def history_of(
    placement: Placement, ids: Iterable[str], name: str, source: str | None = None
) -> History:
    """`ids` are the volumes with backups. `source` may be a deleted one's first machine.

    Raises InvalidRequest.
    """
    gone = tuple(each.id for each in deleted_among(placement, ids) if each.name == name)
    try:
        present = placement.choose(name, source)
    except InvalidRequest:
        is_taken = any(each.name == name for each in placement.volumes)
        wanted = tuple(each for each in gone if each == f"{source}/{name}")
        if not (default := wanted if source or is_taken else gone):
            raise
        return History(placement.choose(name) if is_taken else None, default)
    return History(present, (present.id,), gone)
