"""Find and plan the job that a deploy names."""

from collections.abc import Mapping, Sequence

from catalogue import application_placing as placing
from catalogue.operation import Cluster
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.workload import on_jobs
from fleet.cluster.deployments import Plan
from fleet.configuration import job_files
from fleet.configuration.job_files import JobFile
from fleet.messages import LANGUAGES
from fleet.models import Machine
from fleet.settings import Settings


def job_file(cluster: Cluster, name: str, variables: Mapping[str, object], draft: str) -> JobFile:
    """A draft of the page, or a job of the site folder. Raises InvalidRequest."""
    if draft:
        return job_files.draft(cluster.settings.home, draft)
    file = job_files.load(cluster.fleet, cluster.settings.site, name, variables)
    return cluster.jobs(lambda jobs: jobs.resolve(file)) if file.includes() else file


def review(
    settings: Settings, known: Sequence[Machine], file: JobFile, language: str = "en"
) -> tuple[JobFile, Plan]:
    """Resolve a job, and plan it with a diff that shows no secret. Raises InvalidRequest."""
    cluster = Cluster(settings, list(known))
    if application := file.application:
        place = placing.choose(cluster, application)
        if not place.obstacles:
            application = application.model_copy(update={"machine": place.machine.name})
        plans = {code: placing.plan(cluster, application, place, code) for code in LANGUAGES}
        plan = plans.get(language, plans["en"])
        warnings = (*file.warnings, *plan.warnings)
        plan = plan.model_copy(update={"warnings": warnings, "translations": plans})
        return file.model_copy(update={"application": application}), plan

    def work(jobs: Jobs) -> tuple[JobFile, Plan]:
        resolved = jobs.resolve(file)
        placing.require_apart(cluster, plan := jobs.planned(resolved))
        return resolved, plan

    return on_jobs(settings, known, work)
