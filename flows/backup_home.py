"""Back up Muster's home, its databases and the site folder every night."""

from prefect.logging import get_run_logger

from fleet.backup.repository import is_configured
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from tasks.backup.save import save


@lifecycle_flow(name="backup-home")
def backup_home() -> str:
    """Store an encrypted backup in the backup repository, and delete those past their retention."""
    run, log = current_run(), get_run_logger()
    if not is_configured(run.settings):
        return "No backup repository is set."
    saved = run_step("back up", lambda: save(run.settings))
    for warning in saved.warnings:
        log.warning("%s", warning)
    log.info("%s", saved.sentence())
    return saved.sentence()
