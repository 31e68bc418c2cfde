"""Deploy an application, update it, go back, and remove it."""

import asyncio
from collections.abc import Callable, Collection, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, suppress
from contextvars import copy_context
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial

from catalogue.actors import ClusterActor
from catalogue.applications.previews import placing
from catalogue.disturbance import Disturbance
from catalogue.guard import Disturbances
from catalogue.machines.previews.stored_data import refuse_mounts_in
from catalogue.operation import Cluster, refusal
from catalogue.restores import shown_time
from clients.cluster import connection, new_volumes, runner_updates
from clients.cluster.nomad_jobs import Jobs
from clients.errors import NotFound
from clients.ssh.compose import RECORD, Runner
from clients.ssh.shell import Shell
from fleet.applications import activity, adoption, job_secrets, records, versions
from fleet.applications.basis import lock_path
from fleet.applications.compose import left_out
from fleet.applications.compose.application import Application, Closed
from fleet.applications.compose.release import release_of
from fleet.applications.description import Description
from fleet.applications.job import job_of
from fleet.applications.job_files import JobFile
from fleet.applications.records import Record, Version, WayBack
from fleet.backups import volume_status
from fleet.backups.repository import is_configured
from fleet.base.messages import localized, translate
from fleet.cluster import volumes
from fleet.cluster.jobs import names as job_names
from fleet.machines.data_disk import volume_folder
from fleet.machines.records import Machine
from fleet.models.pool_pauses import offer_room
from flows.runtime.runs import Run, machines_held
from flows.runtime.step import run_step
from flows.steps.applications import differences, new_volume
from flows.steps.cluster import pool_pauses
from flows.steps.cluster.jobs import ask_nomad, on_jobs, redactor, waiting_step
from flows.steps.cluster.join import play_again
from standalone.base import locks
from standalone.base.errors import BackupFailed, DeploymentFailed, MusterError, PreviewOutdated
from standalone.base.polling import wait_until
from standalone.base.remote_text import sanitize
from tasks.applications.volumes import certify, complete
from tasks.backups import first_backup, second, work
from tasks.backups.restore_volumes import source_of
from tasks.backups.save_volumes import holder_of, save_volume
from tasks.backups.volumes import shared
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.joining import join_mounts
from tasks.base.retry import Log
from tasks.cluster.deployment import deploy

Guard = Callable[[Disturbances], object]
_RESUME_SECONDS = 60.0
_NOTHING = Description(exists=False, has_started=False)


@dataclass(frozen=True)
class Lifecycle:
    """The changes to the application `name`. Each can be repeated after a failure."""

    run: Run
    log: Log
    actor: ClusterActor
    name: str

    def deploy(
        self,
        file: JobFile,
        newer: Mapping[str, str] = {},
        *,
        detach: bool = False,
        guard: Guard = lambda _: None,
        keeps_nomad: bool = False,
    ) -> None:
        """Deploy a job file. An image keeps its digest unless `newer` has another for it.

        With `keeps_nomad`, the preview has promised a new volume without a restart of Nomad.
        """
        settings, approved = self.run.settings, Version(file=file).application
        # It follows its volume, and only this deployment may overwrite files.
        application = approved.model_copy(update={"machine": "", "overwrite": ()})
        version = Version(file=file.model_copy(update={"application": application}))
        with self._locked():
            machine = self._prepare(approved)
            runner = Runner(Shell(settings, machine), self.log.info)
            volume = placing.volume_of(self._cluster(), self.name)
            there, is_new = runner.describe(volume.path) if volume else _NOTHING, not volume
            if file.awaits_data and there.has_started:
                raise refusal("access-has-started", path=self.name, machine=machine.name)
            lost = runner.compare(volume.path, approved).unmounted if volume else ()
            if lost:
                run_step("guard", lambda: guard({machine.name: Disturbance(abandons=lost)}))
            if volume and not records.read(settings.home, self.name):
                self._adopt(version, runner, volume)
            old = runner.pins(volume.path) if volume else {}
            pins = run_step("look up images", lambda: runner.resolve(application, {**old, **newer}))
            intended = records.read(settings.home, self.name) or Record(present=version)
            before = self._as_it_runs(intended, runner, volume, there) if volume else intended
            with ThreadPoolExecutor(1) as pool:
                pull = partial(run_step, "pull images", lambda: runner.pull(application, pins))
                pulled = pool.submit(copy_context().run, pull)
                volume = volume or self._make_volume(machine, before, guard, keeps_nomad)
                certify(settings, machine, volume, self.log.info)
                release = release_of(approved, pins, pulled.result())
            if old and old != pins:  # no preview could know which volumes a new image declares
                found = runner.compare(volume.path, approved, release).unmounted
                if more := [sanitize(each) for each in found if each not in lost]:
                    raise refusal("change-image-drops-volume", paths=", ".join(more))
            version = version.model_copy(update={"images": tuple(pins.values())})
            is_other = approved.overwrite or there.other_than(before.present)
            if (old, before.present.application) != (pins, application) or is_other:
                # Before the release: a retry must not take the new data for the way back.
                self._keep_changed(before, version)
            revision = runner.write(volume.path, "release.json", release)
            if file.awaits_data:
                return
            version = version.model_copy(update={"revision": revision})
            copy = Record(present=version, way_back=self._record().way_back)
            runner.write(volume.path, RECORD, copy.model_dump_json())
            self._keep(copy)
            differences.refresh(self.run, self.name)
            if is_new:
                new_volume.await_offer(self.run, machine, self.name)
            try:
                self._start(version, detach=detach)
            finally:
                runner.discard((before.images | intended.images) - self._record().images)
            if not detach:
                self._back_up_first(volume)

    def update(self, newer: Mapping[str, str]) -> None:
        with self._locked():
            self._join_mounts()
            self.deploy(self._record().present.file, newer)

    def publish(self, closed: Closed) -> None:
        """Open all but what stays `closed`."""
        with self._locked():
            self._join_mounts()
            self.deploy(self._record().present.file.with_closed(closed))

    def go_back(self) -> None:
        """Restore the backup from before the last change, which pins the images of that time."""
        settings = self.run.settings
        restoring = differences.changing(self.run, self.name, "restoring", self.log.info)
        with self._locked(), work.urgently(settings), restoring:
            record, volume = self._record(), self._volume()
            if not (way := record.way_back):
                raise refusal("job-no-earlier-version", job=self.name)
            machine = holder_of(volume, self.run.records.fleet())
            repository = source_of(settings, volume, way.backup)
            backup = run_step("find the backup", lambda: repository.choose(volume, way.backup))
            folder = RemoteFolder(settings, machine, volume.path)
            shared.check_roll_back(repository, backup, folder, self.name)
            runner_updates.require(settings, self.run.records.fleet(), self.name)
            self._stop()
            try:
                with machines_held(self.run, [machine], self.log):
                    restore = partial(shared.roll_back, repository, backup, folder, self.name)
                    kept = run_step("restore the data", restore)
            except BackupFailed:
                self._start(record.present, detach=True)
                raise
            self.log.info("The replaced files are in %s, until you delete them.", kept)
            run_step("pull images", lambda: complete(settings, machine, volume, self.log.info))
            versions.add(settings.home, record.present, way.version, is_rollback=True)
            self._start(way.version)
            self._keep(Record(present=way.version))
            Runner(Shell(settings, machine)).discard(record.images - set(way.version.images))

    def remove(self, *, delete_data: bool) -> None:
        with self._locked(), activity.during(self.run.settings, self.name, "removing"):
            if delete_data and (volume := placing.volume_of(self._cluster(), self.name)):
                for holder in (m for m in self.run.records.fleet() if m.name == volume.machine):
                    refuse_mounts_in(Shell(self.run.settings, holder), volume.path)
            self._stop()
            run_step("remove the job", lambda: on_jobs(self.run, lambda j: j.purge(self.name)))
            offer_room(self.run.settings, self.run.id)
            if not delete_data and (record := records.read(self.run.settings.home, self.name)):
                self._keep(record.model_copy(update={"is_removed": True}))
            if volume := placing.volume_of(self._cluster(), self.name):
                self._remove_containers(volume)
            if delete_data:
                if volume:
                    self._delete_volume()
                records.forget(self.run.settings.home, self.name)
                versions.forget(self.run.settings.home, self.name)

    def make_room(self) -> None:
        """Stop a pooled model that has the application's memory."""
        if volume := placing.volume_of(self._cluster(), self.name):
            pool_pauses.make_room(self.run, [self.name], volume.machine, self.log)

    def _join_mounts(self) -> None:
        """The version to go back to must know all paths that its backup has."""
        if volume := placing.volume_of(cluster := self._cluster(), self.name):
            join_mounts(cluster.settings, cluster.fleet, holder_of(volume, cluster.fleet), volume)

    def _prepare(self, application: Application) -> Machine:
        choose = partial(placing.choose, self._cluster(), application)
        placing.require_no_obstacles(place := run_step("check the machine", choose, retry=True))
        if not place.is_prepared:
            play_again("compose.yaml", [place.machine])
        self._join_mounts()
        return place.machine

    def _as_it_runs(
        self, record: Record, runner: Runner, volume: volumes.Volume, there: Description
    ) -> Record:
        """The record with the machine's version, after a restore of the volume or of the home."""
        is_started = record.present.file.awaits_data and there.has_started
        if is_started or there.other_than(record.present):
            copy = adoption.parse_copy(self.name, runner.record(volume.path))
            if copy and not there.other_than(copy.present):
                return record.model_copy(update={"present": copy.present})
        return record

    def _adopt(self, version: Version, runner: Runner, volume: volumes.Volume) -> None:
        """Record an application whose record is lost. Its database still has the old password."""
        if names := ", ".join(adoption.changed_secrets(version, runner.release(volume.path))):
            where = {"machine": volume.machine, "path": volume.path}
            raise refusal("adoption-other-secrets", job=self.name, names=names, **where)
        if is_configured(self.run.settings):
            self._back_up(left_out.of(version.application.config))
        self._keep(Record(present=version))
        job_names.remember(self.run.settings.home, self.name)

    def _back_up(self, skipped: Collection[str]) -> str:
        save = partial(save_volume, self.run.settings, self.name, left_out=skipped)
        outcome = run_step("back up the volume", save)
        if not outcome.backup:
            raise BackupFailed(outcome.sentence())
        self.log.info("%s", outcome.sentence())
        if copied := second.copy_volume(self.run.settings, outcome.volume, outcome.machine):
            (self.log.info if copied.succeeded else self.log.warning)("%s", copied.text)
        return outcome.backup

    def _back_up_first(self, volume: volumes.Volume) -> None:
        """Not a step, because no failure here may fail the deployment."""
        try:
            if not volume_status.lacks_first(self.run.settings, volume):
                return
            self.log.info("Making the first backup of %s.", self.name)
            first_backup.make(self.run.settings, volume, self.log)
        except Exception as error:
            remedy = "To try again: muster backup create"
            self.log.warning("The first backup is incomplete. %s %s", error, remedy)
        with suppress(MusterError):  # a container counts as unhealthy just after its pause
            wait_until(self._works, what=self.name, timeout=_RESUME_SECONDS)

    def _make_volume(
        self, machine: Machine, record: Record, guard: Guard, keeps_nomad: bool
    ) -> volumes.Volume:
        self._keep(record)  # marks the volume as an application's
        job_names.remember(self.run.settings.home, self.name)
        private = {"owner": "root", "group": "root", "mode": "0700"}
        path = volume_folder(machine, self.name)
        if not new_volume.add(self.run, machine, self.name, {"path": path} | private, self.log):
            if keeps_nomad:
                words = {"job": self.name, "machine": machine.name}
                raise localized(PreviewOutdated, "preview-outdated-restart", **words)
            run_step("guard", lambda: guard({machine.name: Disturbance(restarts=("nomad",))}))
            self.actor.set_volume(machine, self.name, {"path": path} | private)
        return self._volume()

    def _keep_changed(self, before: Record, version: Version) -> None:
        self._keep(Record(present=version, way_back=self._way_back(before, version.application)))
        versions.add(self.run.settings.home, before.present, version)

    def _way_back(self, record: Record, new: Application) -> WayBack | None:
        """Back up the present data. A version that has never worked is none to go back to.

        It leaves out what the `new` version does: a folder that fills the repository must not block
        the very deployment that leaves it out.
        """
        settings = self.run.settings
        if not (record.present.revision and is_configured(settings)):
            return record.way_back
        has_worked = record.present.was_healthy or self._works()  # the backup pauses it
        backup = self._back_up(skipped := left_out.of(new.config))
        if record.way_back and not has_worked:
            return record.way_back
        time = shown_time(settings, datetime.now(UTC))
        return WayBack(version=record.present, backup=backup, time=time, left_out=skipped)

    def _works(self) -> bool:
        """No run sees a version become healthy after `--detach`, or after a slow start."""
        with suppress(NotFound):
            return on_jobs(self.run, lambda jobs: jobs.report(self.name).containers_work)
        return False

    def _start(self, version: Version, *, detach: bool = False) -> None:
        way = self._record().way_back
        self._keep(Record(present=version, way_back=way))
        self.make_room()

        def start(jobs: Jobs) -> object:
            running = None
            with suppress(NotFound):
                running = jobs.observe(self.name).spec
            job = job_of(version.application, version.revision, running)
            return deploy(jobs, job, redactor(self.run), self.log, detach=detach)

        try:
            waiting_step("deploy and wait until healthy", lambda: on_jobs(self.run, start))
        except DeploymentFailed as error:
            error.remedy = translate("application-unhealthy", "en", job=self.name, way=bool(way))
            raise
        if not detach:
            healthy = version.model_copy(update={"was_healthy": True})
            self._keep(Record(present=healthy, way_back=way))

    def _stop(self) -> None:
        with suppress(NotFound):
            on_jobs(self.run, lambda jobs: jobs.stop(self.name, keep=True))
            self.actor.wait_for_stop(self.name, lambda now: not now.allocations)

    def _remove_containers(self, volume: volumes.Volume) -> None:
        used = (x for x in self.run.records.fleet() if x.name in {volume.machine, *volume.former})
        for machine in used:
            try:
                Runner(Shell(self.run.settings, machine)).remove(self.name)
            except MusterError as error:
                self.log.warning("Stopped containers may remain: %s", error.detail)

    def _delete_volume(self) -> None:
        settings, volume, fleet = self.run.settings, self._volume(), self.run.records.fleet()
        holders = [each for each in fleet if each.name == volume.machine]  # none if it is retired
        with work.locked(settings), machines_held(self.run, holders, self.log):
            for shell in (Shell(settings, each) for each in holders):
                folders = [volume.path, f"{volume.path}.muster-restore"]
                command = ["rm", "-rf", "--one-file-system", "--", *folders]
                run_step("delete the data", partial(shell.output, command, seconds=3600))
                Runner(shell).discard(self._record().images)
            volumes.forget(settings, volume)
            volume_status.record_deletion(settings, volume, datetime.now(UTC))
            for machine in holders:
                self.actor.set_volume(machine, self.name, None)
            asyncio.run(connection.publish_blocked_volumes(settings, fleet, deleted=self.name))
            ask_nomad(self.run, lambda nomad: new_volumes.forget(nomad, self.name))

    def _keep(self, record: Record) -> None:
        """Also keep the secrets: a database takes its password even if the deployment fails."""
        records.write(self.run.settings.home, record)
        job_secrets.keep(self.run.settings.home, self.name, record.present.file.secrets())

    def _record(self) -> Record:
        if record := records.read(self.run.settings.home, self.name):
            return record
        raise refusal("application-unknown", job=self.name)

    def _volume(self) -> volumes.Volume:
        return volumes.read(self.run.settings).choose(self.name)

    def _cluster(self) -> Cluster:
        return Cluster(self.run.settings, self.run.records.fleet())

    def _locked(self) -> AbstractContextManager[None]:
        settings = self.run.settings
        path = lock_path(settings, self.name)
        return locks.hold(
            path, what=self.name, timeout=settings.lock_timeout, waiting=self.log.info
        )
