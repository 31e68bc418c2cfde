"""Deploy a model server or other Nomad job; roll back if the new version is unhealthy."""

from collections.abc import Mapping

from prefect.logging import get_run_logger

from fleet.cluster.deployments import Deployment
from fleet.cluster.plan_digest import require_approved
from fleet.configuration import job_templates
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run
from flows.runtime.step import step
from flows.steps.cluster_jobs import JobName, on_jobs, redactor
from flows.steps.wake import wake_until
from tasks.nomad.deployment import deploy


@lifecycle_flow(name="deploy-expert", flow_run_name="{name}")
def deploy_expert(
    name: JobName,
    variables: dict[str, str | int | float | bool] = {},  # noqa: B006 - never written
    digest: str | None = None,
) -> str:
    """Deploy or update a Nomad job from the site folder.

    A version that does not become healthy is rolled back. The same input again changes nothing.

    Args:
        name: The template `nomad/<name>.nomad.j2` of the site folder, or one of Muster's own.
        variables: Values for the template's `[[ ]]` variables. `members` is always set: the
            addresses of the cluster's machines by name.
        digest: Leave this out. Muster sets it to the SHA-256 of the job file that was approved.
    """
    run = current_run()
    text = _render(run, name, variables, digest)
    _validate(run, text)
    wake_until(run, lambda: _fits(run, text))
    deployment = _deploy(run, text)
    summary = f"{name} runs. {deployment.sentence}" if deployment else f"{name} is registered."
    get_run_logger().info(summary)
    _report(run, text)
    return summary


@step("render job")
def _render(run: Run, name: str, variables: Mapping[str, object], digest: str | None) -> str:
    text = job_templates.render_for(run.records.fleet(), run.settings.site, name, variables)
    require_approved(text, digest, f"muster deploy {name}")
    return text


@step("validate job", retry=True)
def _validate(run: Run, text: str) -> None:
    on_jobs(run, lambda jobs: jobs.parse(text))


@step("look for room", retry=True)
def _fits(run: Run, text: str) -> bool:
    return not on_jobs(run, lambda jobs: jobs.planned(text)).obstacles


@step("report where it runs", retry=True)
def _report(run: Run, text: str) -> None:
    for sentence in on_jobs(run, lambda jobs: jobs.report(jobs.parse(text).name)).sentences:
        get_run_logger().info("%s", redactor(run)(sentence))


@step("deploy and wait until healthy", retry=True)
def _deploy(run: Run, text: str) -> Deployment | None:
    """Deploy the Nomad job. A retry safely resumes a deployment that is in progress."""
    redact, log = redactor(run), get_run_logger()
    return on_jobs(run, lambda jobs: deploy(jobs, text, redact, log))
