"""What is left to do after a recovery or a replacement. Every view takes its advice here. Pure."""

from collections.abc import Iterable

from fleet.base.frozen import Frozen
from fleet.base.messages import Text


class Absent(Frozen):
    """A member that does not answer. Its `restorable` volumes have a backup on another machine."""

    name: str
    is_given_up: bool = False
    is_replaced: bool = False
    restorable: tuple[str, ...] = ()
    unsaved: tuple[str, ...] = ()

    @property
    def is_lost(self) -> bool:
        """Whether the cluster has gone on without it."""
        return self.is_given_up or self.is_replaced


class Aftermath(Frozen):
    """The absent members, of which at least one is lost."""

    absent: tuple[Absent, ...]

    @property
    def next(self) -> Absent:
        """The machine to deal with next: applications come back before anything is retired."""
        return min(self.absent, key=lambda x: (not x.restorable, not x.is_lost, x.name))

    @property
    def machines(self) -> list[str]:
        """The machines for which this replaces the usual advice."""
        return [each.name for each in self.absent if each.is_lost or each.restorable]

    @property
    def values(self) -> dict[str, str | int]:
        """The arguments of its messages, besides the next `machine`."""
        absent = [each for each in self.absent if each.name in self.machines]
        return {
            "verb": "replace" if self.next.restorable else "retire",
            **_listed("lost", (x.name for x in absent if x.is_lost)),
            **_listed("off", (x.name for x in absent if x.is_given_up)),
            **_listed("down", (f"{name} ({x.name})" for x in absent for name in x.restorable)),
            **_listed("unsaved", (f"{name} ({x.name})" for x in absent for name in x.unsaved)),
        }

    @property
    def texts(self) -> tuple[Text, Text]:
        """The situation, and the one next step."""
        values = {"machine": self.next.name, **self.values}
        return Text("cluster-aftermath", **values), Text("cluster-next-step", **values)


def _listed(key: str, names: Iterable[str]) -> dict[str, str | int]:
    found = sorted(names)
    return {key: ", ".join(found), f"{key}_count": len(found)}
