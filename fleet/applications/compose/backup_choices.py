"""Which mounts of an application are in its backup. Pure.

`--back-up` and `--skip-backup` are opposite answers about one mount, and the last answer stays.
"""

import posixpath
from collections.abc import Collection, Mapping

from fleet.applications.compose import left_out
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import (
    BY_DEFAULT,
    DECLINED,
    FOUND,
    JOINED,
    Config,
    found_at,
    joinable,
    joined,
    mounts,
)
from fleet.applications.compose.source import refusal


def declined(config: Config) -> tuple[str, ...]:
    """The machine's paths and Docker's volumes that the owner has excluded, without a label."""
    return tuple(config.get(DECLINED, ()))


def by_default(config: Config) -> tuple[str, ...]:
    """The paths that were added to the backup by default, without the owner asking."""
    return tuple(config.get(BY_DEFAULT, ()))


def backed_up(config: Config) -> tuple[str, ...]:
    """The paths that `--back-up` has added to the backup."""
    return tuple(each for each in joined(config) if each not in by_default(config))


def skipped(config: Config) -> tuple[str, ...]:
    """What `--skip-backup` has left out."""
    return (*left_out.chosen(config), *declined(config))


def unwanted(config: Config) -> set[str]:
    """The mounts outside of the volume that the owner has left out, by choice or by label."""
    return {*declined(config), *left_out.labelled_outside(config)}


def undecided(config: Config) -> list[str]:
    """The mounts with data that the application writes, but neither backs up nor excludes."""
    written = (each for each in mounts(config) if each.is_writable and each.holds_data)
    return sorted({each.source for each in written if not each.is_backed_up} - unwanted(config))


def expected(application: Application) -> Application:
    """The application as it is backed up if all that it writes turns out to be data."""
    config = application.config
    return with_defaults(application, {*undecided(config)} & {*joinable(config)})


def with_choices(
    application: Application,
    back_up: Collection[str],
    skip: Collection[str],
    deployed: Application | None = None,
    *,
    ignores_gone: bool = False,
) -> Application:
    """Add these answers to those of the `deployed` version. Raises InvalidRequest.

    An empty text in `skip` withdraws all earlier ones. With `ignores_gone`, an answer about a mount
    that the file lacks is no error.
    """
    config, before = application.config, deployed.config if deployed else {}
    outside = joinable(config)
    inside = left_out.possible(application)
    known = {*outside, *inside, *(x.source for x in mounts(config) if not x.is_backed_up)}
    if ignores_gone:
        back_up, skip = ([x for x in each if x in known or not x] for each in (back_up, skip))
    wanted, possible = set[str](), {*outside, *inside}
    for typed in back_up:
        path = posixpath.normpath(typed)
        if not (source := path if path in outside else left_out.meant(typed, config, possible)):
            raise refusal("compose-cannot-join", path=path, known=", ".join(outside) or "-")
        wanted.add(source)
    excluded = {left_out.require_meant(each, config, known) for each in skip if each}
    if "" not in skip:
        excluded |= known & {*skipped(before)}
    excluded -= wanted
    keepable = {*outside} - excluded - left_out.labelled_outside(config)
    paths = wanted.intersection(outside) | keepable.intersection(backed_up(before))
    chosen = _with(application, {JOINED: outermost(paths), DECLINED: excluded - {*inside}})
    chosen = left_out.with_choices(chosen, excluded & {*inside})
    chosen = with_found(chosen, found_at(before))
    return with_defaults(chosen, keepable.intersection(by_default(before)))


def with_found(application: Application, found: Mapping[str, str]) -> Application:
    """The application with what its machine has at the paths that it mounts."""
    by_kind = dict[str, list[str]]()
    for path in sorted(found.keys() & {each.source for each in mounts(application.config)}):
        by_kind.setdefault(found[path], []).append(path)
    config = {key: each for key, each in application.config.items() if key != FOUND}
    return application.model_copy(update={"config": config | ({FOUND: by_kind} if by_kind else {})})


def with_defaults(application: Application, paths: Collection[str]) -> Application:
    """The application with these paths in its backup, although the owner has not asked."""
    config = application.config
    every = outermost({*joined(config), *paths})
    return _with(application, {JOINED: every, BY_DEFAULT: {*every} - {*backed_up(config)}})


def _with(application: Application, lists: dict[str, Collection[str]]) -> Application:
    """The application with these lists in its config.

    Empty lists are omitted, since any change of the config causes a restart.
    """
    config = {key: each for key, each in application.config.items() if key not in lists}
    config |= {key: sorted(each) for key, each in lists.items() if each}
    return application.model_copy(update={"config": config})


def outermost(paths: Collection[str]) -> list[str]:
    folders = tuple(f"{each}/" for each in paths)
    return sorted(each for each in paths if not each.startswith(folders))
