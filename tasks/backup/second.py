"""The second repository: a copy of all backups, which opens without the first.

It takes the new backups while the first is off, so copies go in both directions.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from functools import partial

from clients.restic import NoRepository, Restic
from clients.restic_fencing import Fence
from clients.volume_backups import VolumeBackups, VolumeRestic
from fleet.backup import status, volume_status
from fleet.backup.repository import Repository, repository_of
from fleet.backup.volume_repositories import volume_ids
from fleet.backup.volume_status import Latest
from fleet.cluster import volumes
from fleet.errors import BackupFailed, MusterError
from fleet.models import Frozen
from fleet.settings import Settings
from fleet.sizes import size_text
from tasks.backup import kit, prune, work
from tasks.volumes.repository import VolumeRepository

_CATCHES_UP = "Muster tries the copy again after the next backup."


class Outcome(Frozen):
    """The result of a copy or a check. A failure is a condition until a later success."""

    repository: str
    succeeded: bool
    text: str


def copy(
    settings: Settings, step: work.Steps = work.quietly, *, prunes: bool = True
) -> Outcome | None:
    """Give each repository the backups that it lacks, and prune the second. None without one."""
    return _recorded(settings, "copy", partial(_copy, prunes=prunes), step, "synchronise with")


def copy_volume(
    settings: Settings, name: str, machine: str, step: work.Steps = work.quietly
) -> Outcome | None:
    """Like `copy`, for one volume and the home. It ends no failure, which may be another's."""

    def act(settings: Settings, second: Repository) -> str:
        volume_id = volumes.read(settings).choose(name, machine).id
        last = volume_status.read(settings).get(volume_id, Latest())
        first = repository_of(settings)
        source, target = (second, first) if last.saved_in == second.name else (first, second)
        if errors := _Transfer(settings, source, target).run([volume_id]):
            raise errors[0]
        return f"The volume {name} has a copy in {target.name}."

    return _recorded(settings, "copy", act, step, "synchronise with", is_partial=True)


def check(settings: Settings, step: work.Steps = work.quietly) -> Outcome | None:
    """Check it, and read the next share of its data. None without a second repository."""
    return _recorded(settings, "second_check", _check, step, "check")


def retire(settings: Settings) -> None:
    """Drop a retired machine's repository. If that answers, the other first gets what it lacks."""
    with work.urgently(settings):
        if kit.is_behind(settings):
            copy(settings, prunes=False)
        kit.drop_retired(settings)


@contextmanager
def also_on_failure(then: Callable[[], object]) -> Iterator[None]:
    """The second repository matters most when the first fails, so its work is not skipped."""
    try:
        yield
    except MusterError:
        with suppress(MusterError):
            then()
        raise


def _recorded(
    settings: Settings,
    kind: str,
    act: Callable[[Settings, Repository], str],
    step: work.Steps,
    title: str,
    *,
    is_partial: bool = False,
) -> Outcome | None:
    def attempt() -> Outcome | None:
        if (second := repository_of(settings).second) is None:  # dropped meanwhile
            return None
        try:
            with step(f"{title} {second.name}"):
                text = act(settings, second)
        except MusterError as error:
            status.record(settings.home, kind, error.detail)
            text = f"{error} {_CATCHES_UP}" if kind == "copy" else str(error)
            return Outcome(repository=second.name, succeeded=False, text=text)
        if not is_partial:
            status.record(settings.home, kind, None)
        return Outcome(repository=second.name, succeeded=True, text=text)

    return work.resumable(settings, attempt) if repository_of(settings).second else None


def _copy(settings: Settings, second: Repository, *, prunes: bool) -> str:
    began, first = datetime.now(UTC), repository_of(settings)
    there, back = _Transfer(settings, first, second), _Transfer(settings, second, first)
    errors = there.run(volume_ids(settings))
    try:
        if prunes:  # before the copy back, which would return what the first has pruned
            pruned = VolumeRepository(settings, second)
            pruned.prune(pruned.home_id)
            pruned.prune_volumes()
            prune.set_reserve(settings, second, is_wanted=True)
    except BackupFailed as error:
        errors.append(error)
    if there.target_has_more:
        errors += back.run(volume_ids(settings))
    if errors:
        raise errors[0]
    status.update(settings.home, copied_at=began)
    return f"All backups have a copy in {second.name}."


class _Transfer:
    """One direction of the copy."""

    def __init__(self, settings: Settings, source: Repository, target: Repository) -> None:
        self._settings = settings
        self._source, self._target = (VolumeBackups(settings, each) for each in (source, target))
        self.target_has_more = False

    def run(self, ids: Sequence[str]) -> list[BackupFailed]:
        """Copy the backups of the home and of these volumes; return the volumes' errors."""
        settings, errors = self._settings, list[BackupFailed]()
        # These fail if a disk is not mounted, before anything is created in its place.
        self._source.probe()
        Fence(settings, self._target.repository).confirm()
        self._fill(self._source, self._target)
        if (home := status.read(settings.home)).repository == self._source.repository.name:
            status.update(settings.home, copy_saved_at=home.saved_at)
        for volume_id in ids:
            try:
                if self._fill(self._source.own(volume_id), self._target.own(volume_id)):
                    self._record(volume_id)
            except BackupFailed as error:  # one damaged volume must not cost the others
                errors.append(error)
        return errors

    def _fill(self, source: Restic, target: VolumeRestic) -> bool:
        """Copy what the target lacks; return whether the source has any backup."""
        home_id = self._source.home_id
        offered, present = _backup_ids(source, home_id) or set(), _backup_ids(target, home_id)
        if offered and present is None:
            target.create_like(source.repository)
            target.use_quick_key()
        if offered.difference(present or ()):
            transfer = partial(target.copy_from, source.repository, home_id)
            prune.with_room(self._settings, self._target.repository, transfer)
        self.target_has_more |= not offered.issuperset(present or ())
        return bool(offered)

    def _record(self, volume_id: str) -> None:
        update = partial(volume_status.update, self._settings, volume_id)
        last = volume_status.read(self._settings).get(volume_id, Latest())
        if last.saved_in != self._target.repository.name:
            update(copied_to=self._target.repository.name)
        if last.saved_in == self._source.repository.name:
            update(copy_saved_at=last.saved_at)


def _backup_ids(restic: Restic, home_id: str) -> set[str] | None:
    """None if the repository does not exist."""
    try:
        return restic.backup_ids(home_id)
    except NoRepository:
        return None


def _check(settings: Settings, second: Repository) -> str:
    copies, checks = VolumeBackups(settings, second), status.read(settings.home).second_checks
    latest = volume_status.read(settings)
    parts = [
        copies.own(key) for key, x in latest.items() if second.name in {x.copied_to, x.saved_in}
    ]
    amounts = []
    for each in (copies, *parts):
        each.probe()
        amounts.append(each.check_share(checks))
    status.update(settings.home, second_checks=checks + 1)
    read, stored = (size_text(sum(column)) for column in zip(*amounts, strict=True))
    return f"Read {read} of {stored} in {second.name} without an error."
