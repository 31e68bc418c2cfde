"""Back up Muster's home, its databases, the site folder and jobs' volumes every night."""

from prefect.logging import get_run_logger

from fleet.backup.repository import is_configured
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from tasks.backup import second
from tasks.backup.save import save
from tasks.volumes.backup import save_volumes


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
    # A failed volume or copy has its own entry in TODO.md.
    with second.also_on_failure(lambda: second.copy(run.settings)):
        outcomes = run_step("back up the volumes", lambda: save_volumes(run.settings))
    for outcome in outcomes:
        (log.info if outcome.backup else log.warning)("%s", outcome.sentence())
    sentences = [each.sentence() for each in (saved, *outcomes)]
    if copied := run_step("copy to a second repository", lambda: second.copy(run.settings)):
        (log.info if copied.succeeded else log.warning)("%s", copied.text)
        sentences.append(copied.text)
    return " ".join(sentences)
