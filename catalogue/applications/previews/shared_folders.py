"""What previews and the guard say about the folders that applications share."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from catalogue.disturbance import Disturbance
from catalogue.operation import refusal
from fleet.applications import sharing
from fleet.applications.compose import backup_choices, left_out
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import joined
from fleet.applications.sharing import Route, User
from fleet.backups import folder_users
from fleet.base.messages import Text
from fleet.cluster.volumes import Volume, overlap
from fleet.home.settings import Settings
from fleet.machines import data_disk
from fleet.machines.records import Machine
from standalone.base.remote_text import sanitize


def of_deployment(users: Sequence[User], application: Application, machine: str) -> list[Text]:
    after = sharing.with_version(users, application, machine)
    return [each.text("used") for each in sharing.shared_by(after, application.name)]


def require_one_backup(users: Sequence[User], application: Application, machine: str) -> None:
    """Raise InvalidRequest if it newly backs up a folder that another application backs up.

    A folder that has joined by default is no obstacle, on either side.
    """
    name = application.name
    before = {path for each in users if each.name == name for path in each.joined}
    for path in sorted({*backup_choices.backed_up(application.config)} - before):
        for other in (each for each in users if each.machine == machine and each.name != name):
            chosen = (each for each in other.kept if each not in other.by_default)
            if kept := next((each for each in chosen if overlap(path, each)), None):
                words = {"path": path, "kept": kept, "keeper": other.name, "job": name}
                raise refusal("sharing-has-backup", **words)


def of_rollback(users: Sequence[User], earlier: Application) -> Iterator[Text]:
    """A rollback leaves the files of shared folders alone. It may end their backup."""
    name = earlier.name
    machine = next((each.machine for each in users if each.name == name), "")
    after = sharing.with_version(users, earlier, machine)
    both = {x.path: x for each in (after, users) for x in sharing.shared_by(each, name)}
    for each in both.values():
        is_kept = any(sharing.is_in(each.path, x.kept) for x in after if x.machine == machine)
        yield each.text("loses-backup" if each.keeper and not is_kept else "untouched")
    route = sharing.route(users, name, machine)
    saved = [each for each in route.returning if each in joined(earlier.config)]
    yield from _of_outside(name, route._replace(returning=saved))
    for path in (each for each in route.returning if each not in saved):
        yield Text("outside-not-in-backup", path=sanitize(path, 200))


def _of_outside(name: str, route: Route) -> Iterator[Text]:
    for path in (each for each in route.returning if each in route.replaceable):
        yield Text("outside-goes-back", path=sanitize(path, 200))
    if copied := [each for each in route.returning if each not in route.replaceable]:
        yield from (Text("outside-goes-into-volume", path=sanitize(x, 200)) for x in copied)
        yield Text("outside-copy-is-used", job=name)
    for path in (x for x in route.spared if not any(overlap(x, y.path) for y in route.folders)):
        yield Text("outside-stays", path=sanitize(path, 200))


def of_removal(users: Sequence[User], name: str, *, delete_data: bool) -> Iterator[Text]:
    for each in sharing.shared_by(users, name):
        others = (x for x in users if x.name in each.users and x.name != name)
        is_kept = not delete_data or any(sharing.is_in(each.path, x.kept) for x in others)
        yield each.text("loses-backup" if each.keeper and not is_kept else "untouched")


@dataclass(frozen=True)
class Placing:
    """The volumes `names` are put on `target` together, from their backups or by a move."""

    users: Sequence[User]
    names: Sequence[str]
    source: str
    target: str
    only: str = ""
    is_move: bool = False
    lacking: Collection[str] | None = None
    """The mounts that the first volume's backup lacks, if that backup is known."""

    @classmethod
    def of(
        cls, settings: Settings, volume: Volume, target: str, *, only: str, is_move: bool
    ) -> Placing:
        """A move takes the volume's companions along."""
        users = folder_users.read(settings)
        companions = sharing.companions(users, volume.name) if is_move else ()
        names = (volume.name, *companions)
        return cls(users, names, volume.machine, target, only, is_move)

    def route(self, name: str) -> Route:
        along = self.names if self.is_move else {*self.names} - {name}
        return sharing.route(self.users, name, self.target, along).limited_to(self.only)

    @property
    def disturbed(self) -> list[str]:
        """The other applications on the target whose files it replaces. They must stop for it."""
        return sorted({name for _, name in self._replaces()})

    def lines(self) -> list[Text]:
        """For the preview."""
        lines, where = dict[str, list[Text]](), {"source": self.source, "target": self.target}
        behind = {x.name for x in self.users if x.machine == self.source} - {*self.names}
        for route in map(self.route, self.names):
            for each in route.folders:
                is_written = any(overlap(each.path, x) for x in (*route.written, *route.brought))
                if self.source == self.target:
                    lines[each.path] = [each.text("replaced" if is_written else "untouched")]
                elif is_written:
                    left = (Text("sharing-left", job=x, **where) for x in each.users if x in behind)
                    lines[each.path] = [each.text("goes", **where), *left]
                else:
                    lines[each.path] = [each.text("stays", **where)]
        for path in (each for each in self._abandons() if not sharing.is_in(each, lines)):
            names = [x.name for x in self.users if x.name in self.names and path in x.unsaved]
            words = {"path": sanitize(path, 200), "users": ", ".join(names)}
            lines[path] = [Text("sharing-not-saved", **words, **where)]
        along = [Text("sharing-along", names=", ".join(self.names[1:]))]
        found = [line for path in sorted(lines) for line in lines[path]]
        found += [line for name in self.names for line in _of_outside(name, self.route(name))]
        moves_several = self.is_move and len(self.names) > 1
        return [*found, *(along if moves_several else ()), *self._of_left_out()]

    def _of_left_out(self) -> Iterator[Text]:
        for user in (each for each in self.users if each.name in self.names):
            present = {*user.left_out}
            is_known = self.lacking is not None and user.name == self.names[0]
            lacking = {*(self.lacking or ())} if is_known else present
            if self.is_move:
                fates = {"moves": present}
            elif self.source == self.target:
                folders = {x: f"{left_out.folder_of(x)}/" for x in present | lacking}
                within = f"{self.only}/" if self.only else ""
                fates = {
                    "stays": {
                        x for x, at in folders.items() if within != at and at.startswith(within)
                    }
                }
            else:
                fates = {"starts-empty": lacking, "is-in-backup": present - lacking}
            for fate, sources in fates.items():
                yield from left_out.lines(fate, user.name, sources, target=self.target)

    def disturbances(self, jobs: Collection[str] = ()) -> dict[str, Disturbance]:
        """For the guard, by machine. `jobs` use the volumes."""
        is_restored_elsewhere = self.source != self.target and not self.is_move
        going = (x for x in self.users if x.name in self.names and is_restored_elsewhere)
        lost = (*self._abandons(), *(f"{x} ({each.name})" for each in going for x in each.left_out))
        whole = (x for x in self.users if x.name in self.names and not self.only)
        discards = tuple(database for each in whole for database in each.in_containers)
        found = {self.source: Disturbance(interrupts=tuple(jobs), abandons=lost, discards=discards)}
        if replaces := self._replaces():
            stops = {*self.disturbed, *(jobs if self.source == self.target else ())}
            there = found.get(self.target, Disturbance())
            found[self.target] = replace(there, interrupts=tuple(sorted(stops)), replaces=replaces)
        return {machine: replace(each, machine=machine) for machine, each in found.items()}

    def _replaces(self) -> tuple[tuple[str, str], ...]:
        written = (each for name in self.names for each in self.route(name).written.items())
        return tuple(sorted({(path, name) for path, names in written for name in names}))

    def _abandons(self) -> tuple[str, ...]:
        """A move begins with a backup, which also takes a folder that has only just joined."""
        left = set[str]()
        for each in (x for x in self.users if x.name in self.names and self.source != self.target):
            follow = (*self.route(each.name).brought, *(each.joined if self.is_move else ()))
            left.update(path for path in each.unsaved if not sharing.is_in(path, follow))
        return tuple(sorted(left))


def drawbacks(users: Sequence[User], source: str, names: Sequence[str], target: Machine) -> int:
    """How much speaks against restoring these volumes on this machine; lower is better."""
    placing = Placing(users, names, source, target.name)
    paths = (path for name in names for path in placing.route(name).written)
    lacks_disk = not target.data_disk and any(map(data_disk.holds, paths))
    losses = (len(x.abandons) + 2 * len(x.replaces) for x in placing.disturbances().values())
    return sum(losses) + lacks_disk


def of_replacement(
    users: Sequence[User], source: str, targets: Mapping[str, str]
) -> tuple[list[Text], dict[str, Disturbance]]:
    """The preview's lines and the disturbances of restoring volumes on their `targets`."""
    lines, found = list[Text](), {source: Disturbance(machine=source)}
    for names in sharing.journeys(users, targets):
        placing = Placing(users, names, source, targets[names[0]])
        lines += placing.lines()
        for machine, new in placing.disturbances().items():
            old = found.get(machine, new)
            kinds = ("abandons", "discards", "interrupts", "replaces")
            both: Any = {k: tuple(sorted({*getattr(old, k), *getattr(new, k)})) for k in kinds}
            found[machine] = replace(new, **both)
    return list({each.to("en"): each for each in lines}.values()), found
