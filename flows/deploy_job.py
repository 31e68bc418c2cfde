"""Deploy a Nomad job; roll back if the new version is unhealthy."""

from collections.abc import Mapping
from functools import partial

from prefect.logging import get_run_logger

from catalogue.applications.previews.deploying import review
from catalogue.disturbance import Disturbance
from fleet.applications import activity, gate, job_files, job_secrets, records
from fleet.applications.basis import admitted
from fleet.applications.job_files import JobFile
from fleet.backups import kit_copy
from fleet.cluster import drains
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.deployments import Deployment, Plan
from fleet.cluster.jobs.plan_digest import require_approved
from fleet.cluster.jobs.secrets import Secrets
from flows import first_application
from flows.run_playbook import MachineName
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run
from flows.runtime.step import run_step, step
from flows.steps.cluster.jobs import JobName, on_jobs, redactor, report_job
from flows.steps.guarding import check
from flows.steps.operations.cluster_actor import ClusterActor
from flows.steps.operations.wake import wake_until
from standalone.base.errors import InvalidRequest, StillStarting
from tasks.cluster.deployment import deploy


@lifecycle_flow(name="deploy-expert", flow_run_name="{name}")
def deploy_job(
    name: JobName,
    variables: dict[str, str | int | float | bool] = {},  # noqa: B006 - never written
    digest: str | None = None,
    detach: bool = False,
    accept: list[str] | None = None,
    *,
    create_cluster: bool = False,
    backup_on: MachineName | None = None,
    copy_on: MachineName | None = None,
    basis: str | None = None,
    keeps_nomad: bool = False,
) -> str:
    """Deploy or update a Nomad job from the site folder.

    A version that does not become healthy is rolled back. The same input again changes nothing.

    Args:
        name: A job file in the site's folder `nomad`, without its ending, or one of Muster's own.
        variables: Values for the job's HCL variables, and for a template's `[[ ]]` variables.
        digest: Leave this out. Muster sets it to the SHA-256 of the job file that was approved.
        detach: Only register the job, also if it cannot be placed yet.
        accept: Leave this out. Muster sets it to the kinds of loss that were approved.
        create_cluster: For an application: first make the cluster, if there is none.
        backup_on: For an application: first set up backups on this machine, if there are none.
        copy_on: The machine that gets a copy of those backups.
        basis: Leave this out. Muster sets it to the state of the job that the preview saw.
        keeps_nomad: For a new application: fail if its volume would need a restart of Nomad.
    """
    run, log = current_run(), get_run_logger()
    file = _read(run, name, variables, digest)
    if file.application:
        job_secrets.hide(run.settings.home, file.application.name, file.secrets())
        with (
            admitted(run.settings, file.application.name, basis, run.id, log.info),
            activity.during(run.settings, file.application.name, "deploying", log.info),
        ):
            if create_cluster:
                first_application.create_cluster(run)
            if backup_on:
                first_application.set_up_backups(run, backup_on, copy_on)
            # A draft may be older than its application's removal or rollback, or than this rule.
            record = records.read(run.settings.home, file.application.name)
            closed = file.application.closed or gate.closed(file.application, record)
            lifecycle = ClusterActor(run, log).application(file.application.name)
            # The plan names a restart of Nomad, and a cluster without a spare server cannot avoid
            # the interruption.
            guard = partial(check, run, accepted=(*(accept or ()), "only-server"))
            try:
                lifecycle.deploy(
                    file.with_closed(closed), detach=detach, guard=guard, keeps_nomad=keeps_nomad
                )
            except StillStarting as notice:
                log.warning("%s", notice.detail)
        if file.awaits_data:
            return f"{file.application.name} is ready for its data."
        sentence = report_job(run, log, file.application.name).state.sentence
        return f"{sentence} {kit_copy.reminder(run.settings)}".strip() if backup_on else sentence
    plan = _plan(run, file)
    job = plan.job  # need not be its file's name
    # Only for this step: in Nomad, a new version may supersede a deployment that is stuck.
    with admitted(run.settings, job, basis, run.id, log.info):
        run_step("guard", lambda: check(run, {"": Disturbance(interrupts=plan.ends)}, accept or ()))
    home = run.settings.home
    run_step("hide secrets", lambda: job_secrets.hide(home, job, _secrets(run, file)), retry=True)
    job_names.remember(home, job)
    if plan.obstacles:
        wake_until(run, lambda: not _plan(run, file).obstacles)
    deployment = _deploy(run, file, detach=detach)
    run_step("keep secrets", lambda: job_secrets.keep(home, job, _secrets(run, file)), retry=True)
    report = report_job(run, log, job)
    if detach:
        return f"{job} is registered."
    return f"{job} runs. {deployment.sentence}" if deployment else report.state.sentence


@step("render job", retry=True)
def _read(run: Run, name: str, variables: Mapping[str, object], digest: str | None) -> JobFile:
    file = job_files.staged(run.settings.home, digest)
    if file is None:
        if digest and not job_files.exists(run.settings.site, name):
            raise InvalidRequest(
                f"The approved file of {name} is not in Muster's home.",
                remedy="Deploy it again. The agent must share its home with the worker to deploy "
                "an uploaded file; otherwise use: muster job deploy FILE",
            )
        found = job_files.load(run.records.fleet(), run.settings.site, name, variables)
        file = on_jobs(run, lambda jobs: jobs.resolve(found)) if found.includes() else found
    require_approved(file.content, digest, f"muster job deploy {name}")
    return file


@step("validate job", retry=True)
def _plan(run: Run, file: JobFile) -> Plan:
    return review(run.settings, run.records.fleet(), file)[1]


def _secrets(run: Run, file: JobFile) -> Secrets:
    own = file.secrets()
    return on_jobs(run, lambda jobs: jobs.secrets(file)) if own.values else own


@step("deploy and wait until healthy", retry=True)
def _deploy(run: Run, file: JobFile, *, detach: bool) -> Deployment | None:
    """Deploy the Nomad job. A retry safely resumes a deployment that is in progress."""
    redact, log = redactor(run), get_run_logger()
    drained = partial(drains.in_progress, run.settings, run.records.fleet())
    return on_jobs(
        run, lambda jobs: deploy(jobs, file, redact, log, detach=detach, drained=drained)
    )
