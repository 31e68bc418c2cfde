"""Back up Muster's home, its databases, the site folder and jobs' volumes."""

from datetime import UTC, datetime
from functools import partial

from prefect.logging import get_run_logger
from prefect.runtime import flow_run

from fleet.backups import contents, schedule, status
from fleet.backups.local import is_standard
from fleet.backups.repository import is_configured
from fleet.home import backup_wanted
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from tasks.backups import local, second
from tasks.backups.save import save
from tasks.backups.save_volumes import save_volumes


@lifecycle_flow(name="backup-home")
def backup_home() -> str:
    """Store an encrypted backup in the backup repository, and delete those past their retention."""
    run, log = current_run(), get_run_logger()
    if not is_configured(run.settings):
        if not is_standard():
            return "No backup repository is set."
        run_step("create the local repository", lambda: local.start(run.settings))
    is_scheduled = bool({"auto-scheduled", schedule.MISSED_TAG} & {*flow_run.tags})
    adapts = is_scheduled and run.settings.backup_adaptive
    if adapts and contents.keeps_awake(run.settings):
        return "Another backup or a restore is running. This backup is made up afterwards."
    last, now = status.read(run.settings.home).saved_at, datetime.now(UTC)
    # If a scheduled backup is due, this one stands in for it.
    is_extra = backup_wanted.TAG in flow_run.tags and not schedule.is_due(run.settings, last, now)
    prunes = not is_extra and (
        not adapts or schedule.is_due(run.settings, last, now, schedule.DAILY)
    )
    copy = partial(second.copy, run.settings, prunes=prunes)
    saved = run_step("back up", lambda: save(run.settings, prunes=prunes))
    for warning in saved.warnings:
        log.warning("%s", warning)
    log.info("%s", saved.sentence())
    # A failed volume or copy has its own entry in TODO.md.
    with second.also_on_failure(copy):
        outcomes = run_step(
            "back up the volumes",
            lambda: [] if is_extra else save_volumes(run.settings, only_due=adapts, prunes=prunes),
        )
    for outcome in outcomes:
        (log.info if outcome.backup else log.warning)("%s", outcome.sentence())
    sentences = [each.sentence() for each in (saved, *outcomes)]
    if copied := run_step("copy to a second repository", copy):
        (log.info if copied.succeeded else log.warning)("%s", copied.text)
        sentences.append(copied.text)
    return " ".join(sentences)
