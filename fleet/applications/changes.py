"""What deploying an application again would change. Pure."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from fleet.applications.compose import backup_choices, left_out
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import joined
from fleet.applications.records import Version
from fleet.base.frozen import Frozen
from fleet.base.messages import Text
from fleet.cluster.jobs import variables
from standalone.base.remote_text import sanitize

# The values of other keys can hold secrets.
_SHOWN = ("image", "user", "restart", "network_mode", "mem_limit", "ports", "volumes")
_MOST_NAMES = 10


class Comparison(Frozen):
    """What the machine would do to its files, and the data that it would no longer mount.

    Both sides have changed the `conflicts`, so the owner's version of `held` is not written.
    `overwrite` has the conflicts that the owner wins.
    """

    write: tuple[str, ...] = ()
    delete: tuple[str, ...] = ()
    overwrite: tuple[str, ...] = ()
    conflicts: tuple[str, ...] = ()
    held: tuple[str, ...] = ()
    unmounted: tuple[str, ...] = ()

    def changes(self) -> Iterator[Text]:
        for key, paths in {"writes": self.write, "deletes": self.delete}.items():
            if paths:
                yield Text(f"change-{key}", paths=_listed(paths))

    def warnings(self, folder: str) -> Iterator[Text]:
        if self.unmounted:
            yield Text("change-unmounts", paths=_listed(self.unmounted))
        for path in self.overwrite:
            yield Text("change-overwrites", path=sanitize(path), folder=folder)
        for path in self.conflicts:
            yield Text("change-conflict", path=sanitize(path))
        if self.held != self.conflicts:
            yield Text("change-held", paths=_listed(self.held))


def of_configs(old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[Text]:
    """One line for each changed key of the Compose file."""
    for kind in ("services", "volumes", "networks", "configs", "secrets"):
        before, after = old.get(kind, {}), new.get(kind, {})
        for name in _changed(before, after):
            if name in before and name in after:
                yield from _of_keys(f"{kind}.{name}", before[name] or {}, after[name] or {})
            else:
                yield _presence(f"{kind}.{name}", name in before, name in after)


def differences(old: Application, new: Application) -> Iterator[Text]:
    yield from of_configs(old.config, new.config)
    yield from of_options(old, new)


def of_options(old: Application, new: Application) -> Iterator[Text]:
    """The changes that are not in the Compose file."""
    if paths := [
        path for path, x in new.entries.items() if old.entries.get(path, x) != x and not x.link
    ]:
        yield Text("change-modes", paths=_listed([f"./{path}" for path in paths]))
    if (was := joined(old.config)) != (now := joined(new.config)):
        yield Text("change-joined", old=_listed(was), new=_listed(now))
    if (was := left_out.of(old.config)) != (now := left_out.of(new.config)):
        yield Text("change-left-out", old=_listed(was), new=_listed(now))
    if old.memory_mb != new.memory_mb:
        yield Text("change-memory", old=str(old.memory_mb), new=str(new.memory_mb))


def kept_options(old: Version, new: Version) -> list[Text]:
    """One line with the options that stay as they were. Muster's own passwords are none."""
    origin = new.file.origin
    generated = (*origin.passwords, *origin.secrets) if origin else ()
    before = _options(old, generated)
    kept = [shown for key, shown in _options(new, generated).items() if key in before]
    return [Text("change-keeps-options", options=" ".join(map(sanitize, kept)))] if kept else []


def _options(version: Version, without: Collection[str]) -> dict[object, str]:
    """Each option as a plan shows it, by all that it says."""
    file, application = version.file, version.application
    options = [f"--port {old}={new}" for old, new in application.moved_ports.items()]
    options += [f"--memory {application.memory}"] if application.memory else []
    options += [f"--back-up {each}" for each in backup_choices.backed_up(application.config)]
    options += [f"--skip-backup {each}" for each in backup_choices.skipped(application.config)]
    secrets = file.secrets().values
    return {
        (name, value): f"--set {name}={'***' if name in secrets else variables.plain(value)}"
        for name, value in variables.expressions(file.variables).items()
        if name not in without
    } | {each: each for each in options}


def _of_keys(where: str, before: Mapping[str, Any], after: Mapping[str, Any]) -> Iterator[Text]:
    for key in _changed(before, after):
        old, new = before.get(key), after.get(key)
        if key in _SHOWN and (was := _values(old)) != (now := _values(new)):
            gone, come = sorted(was - now), sorted(now - was)
            yield Text("change-value", key=f"{where}.{key}", old=_listed(gone), new=_listed(come))
        elif key in {"environment", "labels"}:
            for name in _changed(old := old or {}, new := new or {}):
                yield _presence(f"{where}.{key}.{name}", name in old, name in new)
        else:
            yield _presence(f"{where}.{key}", key in before, key in after)


def _changed(before: Mapping[str, Any], after: Mapping[str, Any]) -> list[str]:
    return sorted(key for key in {*before, *after} if before.get(key, ...) != after.get(key, ...))


def _presence(key: str, was_there: bool, is_there: bool) -> Text:
    how = "changed" if was_there and is_there else "added" if is_there else "removed"
    return Text(f"change-{how}", key=sanitize(key))


def _values(value: Any) -> set[str]:
    """Ports and mounts come in Compose's short syntax."""
    if not isinstance(value, list):
        return set() if value is None else {str(value)}
    return {
        ":".join(str(x[key]) for key in ("host_ip", "published", "source", "target") if x.get(key))
        + (":ro" if x.get("read_only") else "")
        + ("/udp" if x.get("protocol") == "udp" else "")
        for x in value
    }


def _listed(names: Sequence[str]) -> str:
    more = f", … (+{len(names) - _MOST_NAMES})" * (len(names) > _MOST_NAMES)
    return (", ".join(map(sanitize, names[:_MOST_NAMES])) or "–") + more
