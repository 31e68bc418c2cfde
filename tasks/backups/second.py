"""The second repository: a copy of all backups, which opens without the first.

It takes the new backups while the first is off, so copies go in both directions.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from functools import partial

from clients.restic import Restic, answers
from clients.restic_errors import NoRepository
from clients.restic_fencing import Fence
from clients.volume_backups import VolumeBackups, VolumeRestic
from fleet.backups import named, status, volume_status
from fleet.backups.choice import Dated
from fleet.backups.repository import Repository, repository_of
from fleet.backups.volume_backups import VolumeBackup, expired
from fleet.backups.volume_repositories import volume_ids
from fleet.backups.volume_status import Latest
from fleet.base.frozen import Frozen
from fleet.base.sizes import size_text
from fleet.cluster import volumes
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed, MusterError
from tasks.backups import kit, prune, work
from tasks.backups.volumes.repository import VolumeRepository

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
        if errors := _Transfer(settings, source, target, is_back=source is second).run([volume_id]):
            raise errors[0]
        return f"The volume {name} has a copy in {target.name}."

    return _recorded(settings, "copy", act, step, "synchronise with", is_partial=True)


def copy_frequent(
    settings: Settings, source: Repository, target: Repository, ids: Sequence[str]
) -> None:
    """Copy these volumes' backups, and record no failure. The caller holds the lock."""
    Fence(settings, target).confirm()
    if errors := _Transfer(settings, source, target, is_back=True).of_volumes(ids):
        raise errors[0]


def check(settings: Settings, step: work.Steps = work.quietly) -> Outcome | None:
    """Check it, and read the next share of its data. None without a second repository."""
    return _recorded(settings, "second_check", _check, step, "check")


def retire(settings: Settings) -> None:
    """Drop a retired machine's repository. If that answers, the other first gets what it lacks."""
    with work.urgently(settings):
        if kit.is_behind(settings):
            copy(settings, prunes=False)
        kit.drop_retired(settings)


def hand_over(settings: Settings, source: Repository, target: Repository) -> None:
    """Copy the backups of a repository that gives way, if it answers. The caller holds the lock."""
    if not answers(settings, source):
        return
    if errors := _Transfer(settings, source, target).run(volume_ids(settings)):
        raise errors[0]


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
    there = _Transfer(settings, first, second)
    errors = there.run(volume_ids(settings))
    try:
        pruned = VolumeRepository(settings, second)
        if prunes:
            pruned.prune(pruned.home_id)
            pruned.prune_volumes()
            prune.set_reserve(settings, second, is_wanted=True)
        else:
            pruned.thin()
    except BackupFailed as error:
        errors.append(error)
    if there.target_has_more:
        errors += _Transfer(settings, second, first, is_back=True).run(volume_ids(settings))
    if errors:
        raise errors[0]
    status.update(settings.home, copied_at=began)
    return f"All backups have a copy in {second.name}."


class _Transfer:
    """One direction of the copy.

    The way back leaves expired backups out: the first may have pruned them to make room.
    """

    def __init__(
        self, settings: Settings, source: Repository, target: Repository, *, is_back: bool = False
    ) -> None:
        self._settings, self._is_back = settings, is_back
        self._source, self._target = (VolumeBackups(settings, each) for each in (source, target))
        self.target_has_more = False

    def run(self, ids: Sequence[str]) -> list[BackupFailed]:
        """Copy the backups of the home and of these volumes; return the volumes' errors."""
        settings = self._settings
        # These fail if a disk is not mounted, before anything is created in its place.
        self._source.probe()
        Fence(settings, self._target.repository).confirm()
        self._fill(self._source, self._target)
        if (home := status.read(settings.home)).repository == self._source.repository.name:
            status.update(settings.home, copy_saved_at=home.saved_at)
        return self.of_volumes(ids)

    def of_volumes(self, ids: Sequence[str]) -> list[BackupFailed]:
        errors = list[BackupFailed]()
        for volume_id in ids:
            try:
                if self._fill(self._source.own(volume_id), self._target.own(volume_id), volume_id):
                    self._record(volume_id)
            except BackupFailed as error:  # one damaged volume must not cost the others
                errors.append(error)
        return errors

    def _fill(self, source: Restic, target: VolumeRestic, volume_id: str = "") -> bool:
        """Copy what the target lacks; return whether the source has any backup."""
        home_id = self._source.home_id
        offered, present = _copyable(source, home_id) or set(), _copyable(target, home_id)
        if offered and volume_id and not present:
            last = volume_status.read(self._settings).get(volume_id, Latest())
            self._target.require_room(last.size or 0)
        if offered and present is None:
            target.create_like(source.repository)
            target.use_quick_key()
        missing = offered.difference(present or ())
        retained = self._retained(offered.union(present or ()), volume_id)
        chosen = [source.snapshot_of(each.id) for each in missing & retained if self._is_back]
        if chosen if self._is_back else missing:
            transfer = partial(target.copy_from, source.repository, home_id, chosen)
            prune.with_room(self._settings, self._target.repository, transfer)
        self.target_has_more |= bool(retained - offered)
        return bool(offered)

    def _retained(self, backups: set[Dated], volume_id: str) -> set[Dated]:
        """The home's backups, which have no `volume_id`, expire by the same rules."""
        settings = self._settings
        last = volume_status.read(settings).get(volume_id, Latest()) if volume_id else Latest()
        dated = [VolumeBackup(machine="", **dict(each)) for each in backups]
        old = {each.id for each in expired(settings, dated, None, last.deleted_at)}
        old -= named.needed(settings) if old and volume_id else set()
        return {each for each in backups if each.id not in old}

    def _record(self, volume_id: str) -> None:
        update = partial(volume_status.update, self._settings, volume_id)
        last = volume_status.read(self._settings).get(volume_id, Latest())
        if last.saved_in != self._target.repository.name:
            update(copied_to=self._target.repository.name)
        if last.saved_in == self._source.repository.name:
            update(copy_saved_at=last.saved_at)


def _copyable(restic: Restic, home_id: str) -> set[Dated] | None:
    """None if the repository does not exist."""
    try:
        return restic.copyable(home_id)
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
