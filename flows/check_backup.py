"""Prove every week that the newest backup can be restored."""

from prefect.logging import get_run_logger

from fleet.backups.repository import is_configured
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from tasks.backups import second
from tasks.backups.fetch import check


@lifecycle_flow(name="check-backup")
def check_backup() -> str:
    """Check the backup repository, read the newest backup back, and open its databases."""
    run, log = current_run(), get_run_logger()
    if not is_configured(run.settings):
        return "No backup repository is set."
    with second.also_on_failure(lambda: second.check(run.settings)):
        checked = run_step("check the backup", lambda: check(run.settings))
    log.info("%s", checked.sentence())
    if copies := run_step("check a second repository", lambda: second.check(run.settings)):
        (log.info if copies.succeeded else log.warning)("%s", copies.text)
        return f"{checked.sentence()} {copies.text}"
    return checked.sentence()
