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

    Single files and the system's own folders are `apart` from the `paths`: each application backs
    them up for itself. A restore never replaces a `protected` path, but fills the volume instead.
    The owner has excluded the `declined` paths.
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
    apart: tuple[str, ...] = ()
    protected: tuple[str, ...] = ()
    declined: tuple[str, ...] = ()

    @property
    def kept(self) -> list[str]:
        """The machine's folders that it backs up."""
        return [each for each in self.joined if each in self.paths]

    @property
    def in_volume(self) -> list[str]:
        """The joined paths that a move or a restore has put into its volume."""
        return [each for each in self.joined if each not in (*self.paths, *self.apart)]

    def without(self, folders: Collection[str]) -> User:
        """The user once these folders have moved into its volume."""
        paths, apart = (
            tuple(x for x in each if not is_in(x, folders)) for each in (self.paths, self.apart)
        )
        return self._replace(paths=paths, apart=apart)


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
    Another application's backup has the `brought` paths. If it stays on its machine, the other
    applications there use the `foreign` paths, the `declined` ones are left out, and of its own
    paths, the `returning` ones go back. The shared folders in `spared` keep their files then,
    because the owner has not asked for their backup.

    Only the `replaceable` paths may be restored where they are. The others go into the volume.
    """

    folders: Sequence[SharedFolder] = ()
    written: Mapping[str, tuple[str, ...]] = {}
    brought: Sequence[str] = ()
    foreign: Sequence[str] = ()
    spared: Sequence[str] = ()
    declined: Sequence[str] = ()
    returning: Sequence[str] = ()
    replaceable: Sequence[str] = ()

    def limited_to(self, only: str) -> Route:
        """For a restore of one path in the volume, or without one of the whole volume."""
        if not only:
            written = {p: names for p, names in self.written.items() if p not in self.spared}
            return self._replace(written=written)
        written = {p: names for p, names in self.written.items() if overlap(only, place_of(p))}
        folders = [x for x in self.folders if any(overlap(x.path, p) for p in written)]
        returning = [x for x in self.returning if is_in(place_of(x), [only])]
        return self._replace(folders=folders, written=written, spared=(), returning=returning)


def user_of(application: Application, machine: str) -> User:
    config = application.config
    mounted = [x for x in privileges.mounts(config) if x.holds_data and x.source.startswith("/")]

    def paths(mounts: Iterable[privileges.Mount]) -> tuple[str, ...]:
        return tuple(sorted({normpath(each.source) for each in mounts}))

    return User(
        application.name,
        machine,
        paths=paths(each for each in mounted if each.is_shareable),
        joined=privileges.joined(config),
        unsaved=privileges.machine_bound(config),
        left_out=left_out.of(config),
        by_default=backup_choices.by_default(config),
        apart=paths(each for each in mounted if not each.is_shareable),
        protected=paths(each for each in mounted if not each.is_replaceable),
        declined=tuple(sorted(backup_choices.unwanted(config))),
    )


def with_version(users: Iterable[User], application: Application, machine: str) -> list[User]:
    """The users once this version runs. What has moved into its volume stays there."""
    others, new = {each.name: each for each in users}, user_of(application, machine)
    old = others.pop(new.name, new)
    return [*others.values(), new.without(old.in_volume)._replace(former=old.former)]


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
    replaceable = [path for path in own.joined if path not in own.protected]
    if target != own.machine:
        return Route(folders, written, brought, replaceable=replaceable)
    foreign = [path for each in there for path in each.paths]
    # A system's folder around a path, such as /, makes no claim to it.
    foreign += [p for p in own.joined if any(is_in(x, [p]) for each in there for x in each.apart)]
    at_home = [path for path in own.joined if path not in own.in_volume]
    returning = [path for path in at_home if not any(overlap(path, each) for each in foreign)]
    spared = [
        path
        for path in at_home
        if path not in returning and (path in own.by_default or path in own.apart)
    ]
    return Route(folders, written, brought, foreign, spared, own.declined, returning, replaceable)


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
