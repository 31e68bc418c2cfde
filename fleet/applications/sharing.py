"""The folders that several applications mount on one machine, and what a change does to them.

A shared folder is in the backup of one application, its keeper. Only `read` is not pure.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import PurePosixPath
from posixpath import normpath
from typing import NamedTuple

from fleet.applications.compose import backup_choices, left_out, privileges
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import place_of
from fleet.applications.fit import SET_ASIDE
from fleet.base.messages import Text
from fleet.cluster.volumes import overlap
from standalone.base.remote_text import sanitize


class User(NamedTuple):
    """An application, and the `paths` of its machine that it mounts.

    The `joined` paths are in its backup. One that has moved into its volume is not in `paths`.
    `unsaved` are the paths and volumes that its backups lack. `left_out` are the mounts in its
    volume that they lack: unlike those, they follow a move. Those joined `by_default` were not
    asked for. `in_containers` are the databases in its containers' own layers.
    """

    name: str
    machine: str
    paths: tuple[str, ...] = ()
    joined: tuple[str, ...] = ()
    unsaved: tuple[str, ...] = ()
    former: tuple[str, ...] = ()
    left_out: tuple[str, ...] = ()
    by_default: tuple[str, ...] = ()
    in_containers: tuple[str, ...] = ()

    @property
    def kept(self) -> list[str]:
        """The machine's folders that it backs up."""
        return [each for each in self.joined if each in self.paths]


class SharedFolder(NamedTuple):
    """Each of the `users` mounts the path, a folder in it or one around it."""

    path: str
    users: tuple[str, ...]
    keeper: str = ""

    def text(self, fate: str, **words: object) -> Text:
        """Name it and its users. `fate` is the end of a message's key."""
        words |= {"path": sanitize(self.path, 200), "keeper": self.keeper}
        return Text(
            "sharing-folder",
            users=", ".join(self.users),
            is_saved=bool(self.keeper),
            fate=Text(f"sharing-{fate}", **words),
            **words,
        )


class Route(NamedTuple):
    """What putting an application's backup on a machine does to the `folders` that it shares.

    `written` has the paths that are replaced there, each with the others that use it there.
    Another application's backup has the `brought` paths. `foreign` are the paths of the others
    on its own machine, if it stays there. There, the `spared` paths keep their files: the owner
    has not asked for their backup, and other programs may use them too.
    """

    folders: Sequence[SharedFolder] = ()
    written: Mapping[str, tuple[str, ...]] = {}
    brought: Sequence[str] = ()
    foreign: Sequence[str] = ()
    spared: Sequence[str] = ()

    def limited_to(self, only: str) -> Route:
        """For a restore of one path in the volume, or without one of the whole volume."""
        if not only:
            written = {p: names for p, names in self.written.items() if p not in self.spared}
            return self._replace(written=written)
        written = {p: names for p, names in self.written.items() if overlap(only, place_of(p))}
        folders = [x for x in self.folders if any(overlap(x.path, p) for p in written)]
        return self._replace(folders=folders, written=written, spared=())


def user_of(application: Application, machine: str) -> User:
    config = application.config
    mounted = (x.source for x in privileges.mounts(config) if x.holds_data)
    paths = tuple(sorted({normpath(each) for each in mounted if each.startswith("/")}))
    joined, unsaved = privileges.joined(config), privileges.machine_bound(config)
    choices = left_out.of(config), backup_choices.by_default(config)
    return User(application.name, machine, paths, joined, unsaved, (), *choices)


def with_version(users: Iterable[User], application: Application, machine: str) -> list[User]:
    """The users once this version runs. What has moved into its volume stays there."""
    others, new = {each.name: each for each in users}, user_of(application, machine)
    old = others.pop(new.name, new)
    private = {*old.joined} - {*old.paths}
    paths = tuple(each for each in new.paths if not is_in(each, private))
    return [*others.values(), new._replace(paths=paths, former=old.former)]


def is_in(path: str, folders: Iterable[str]) -> bool:
    return any(PurePosixPath(path).is_relative_to(each) for each in folders)


def users_of(path: str, users: Iterable[User]) -> tuple[str, ...]:
    return tuple(sorted(x.name for x in users if any(overlap(path, each) for each in x.paths)))


def shared_among(users: Sequence[User]) -> list[SharedFolder]:
    """If several back a folder up, the keeper has the outermost path, or else has asked for it."""
    kept = sorted(((p in x.by_default, x.name, p) for x in users for p in x.kept), reverse=True)
    keepers = {path: name for _, name, path in kept}
    common = {
        path
        for one in users
        for path in one.paths
        if any(is_in(path, other.paths) for other in users if other != one)
        if not is_in(path, keepers)
    }
    found = [
        SharedFolder(path, users_of(path, users), keepers.get(path, ""))
        for paths in ({*keepers}, common)
        for path in paths
        if not is_in(path, paths - {path})
    ]
    return sorted(each for each in found if each.users[1:])


def shared_by(users: Sequence[User], name: str) -> list[SharedFolder]:
    return [each for each in shared_among(_beside(users, name)) if name in each.users]


def companions(users: Sequence[User], name: str) -> list[str]:
    """The applications that must change machines with this one for their folders to stay shared.

    A folder without a backup cannot follow, so it ties none.
    """
    group, ties = {name}, [x.users for x in shared_among(_beside(users, name)) if x.keeper]
    for _ in ties:
        group.update(*(each for each in ties if group & {*each}))
    return sorted(group - {name})


def groups(users: Sequence[User], names: Collection[str]) -> list[tuple[str, ...]]:
    """These volumes, split into those that belong on one machine."""
    found = ({name, *companions(users, name)} & {*names} for name in names)
    return sorted({tuple(sorted(each)) for each in found})


def journeys(users: Sequence[User], targets: Mapping[str, str]) -> list[tuple[str, ...]]:
    """The groups among volumes that go to these machines."""
    by_target = ([x for x in targets if targets[x] == each] for each in {*targets.values()})
    return sorted(group for names in by_target for group in groups(users, names))


def route(users: Sequence[User], name: str, target: str, along: Collection[str] = ()) -> Route:
    """`along` go to the target with it. Without them, those that have gone ahead count."""
    if not (own := next((each for each in users if each.name == name), None)):
        return Route()
    there = [each for each in users if each.machine == target and each != own]
    if not along and target != own.machine:
        along = [each.name for each in there if own.machine in each.former]
    circle = [each for each in users if each.machine == own.machine or each.name in along]
    folders = [each for each in shared_among(circle) if name in each.users]
    brought = [each.path for each in folders if each.keeper in {*along} - {name}]
    shared = [path for path in own.kept if users_of(path, circle)[1:]]
    # A former machine still has its joined paths in their places.
    shared += [p for p in own.joined if target in own.former and users_of(p, there)]
    written = {path: users_of(path, there) for path in shared if not is_in(path, brought)}
    foreign = [path for each in there for path in each.paths if target == own.machine]
    spared = [path for path in own.by_default if path in own.kept and target == own.machine]
    return Route(folders, written, brought, foreign, spared)


def left_on(users: Sequence[User], machine: str, name: str) -> dict[str, tuple[str, ...]]:
    """Where a machine may have earlier files of an application's outside paths, and who used them.

    That is the path itself while nothing there uses it, or beside it once the application is back.
    """
    there = [each for each in users if each.machine == machine]
    gone = [x._replace(paths=(*x.paths, *x.joined)) for x in users if machine in x.former]
    found = {x.path + SET_ASIDE: x.users for x in shared_by(there, name) if x.keeper}
    for path in (path for each in gone if each.name == name for path in each.paths):
        if not users_of(path, there):
            found[path] = users_of(path, gone)
    return found


def unsaved_on(users: Sequence[User], machine: str | None) -> dict[str, list[str]]:
    """The paths and volumes of a machine that are in no backup, with their applications."""
    here, found = [each for each in users if each.machine == machine], dict[str, list[str]]()
    saved = [path for each in here for path in each.kept if path not in each.unsaved]
    for user in here:
        for source in (normpath(each) for each in user.unsaved if not is_in(each, saved)):
            found.setdefault(source, []).append(user.name)
        for source in (*user.left_out, *user.in_containers):
            found.setdefault(source, []).append(user.name)
    return dict(sorted(found.items()))


def _beside(users: Sequence[User], name: str) -> list[User]:
    machines = {each.machine for each in users if each.name == name}
    return [each for each in users if each.machine in machines]
