"""Find and plan the job that a deploy names."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress

from catalogue.applications.previews import first_application, outside_folders, placing
from catalogue.operation import Cluster, refusal
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.workload import control_node, on_jobs
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import advice, changes, job_files, layers, records
from fleet.applications.compose import backup_choices
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import joinable, joined
from fleet.applications.job_files import JobFile
from fleet.base.messages import LANGUAGES, Text
from fleet.cluster import servers, standby
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.deployments import NO_SET_UP, Plan, SetUp
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import SetupFailed


def job_file(cluster: Cluster, name: str, variables: Mapping[str, object], draft: str) -> JobFile:
    """A draft of the page, or a job of the site folder. Raises InvalidRequest."""
    if draft:
        return job_files.draft(cluster.settings.home, draft)
    file = job_files.load(cluster.fleet, cluster.settings.site, name, variables)
    return cluster.jobs(lambda jobs: jobs.resolve(file)) if file.includes() else file


def review(
    settings: Settings,
    known: Sequence[Machine],
    file: JobFile,
    language: str = "en",
    set_up: SetUp = NO_SET_UP,
) -> tuple[JobFile, Plan]:
    """Resolve a job, and plan it with a diff that shows no secret. Raises InvalidRequest."""
    cluster = Cluster(settings, list(known))
    if application := file.application:
        _require_joined_apart(settings, application)
        _require_whole_data(cluster, application.name, file)
        if application.is_root and _is_for_control_node(cluster, application):
            application = application.model_copy(update={"on_control_node": True})
        set_up = first_application.missing(cluster, set_up)
        place = placing.choose(cluster, application, set_up)
        too_large = tuple[str, ...]()
        if not place.obstacles:
            application = application.model_copy(update={"machine": place.machine.name})
            application, folders = outside_folders.decide(
                cluster, application, place.machine, set_up
            )
            _require_data(application)
            too_large, drawbacks = tuple(folders.questions), (*place.drawbacks, *folders.notes)
            place = place._replace(obstacles=[*folders.questions.values()], drawbacks=drawbacks)
        file = file.model_copy(update={"application": application})
        plans = {x: placing.plan(cluster, application, place, x, set_up) for x in LANGUAGES}
        if not place.obstacles:
            plans = _with_changes(cluster, records.Version(file=file), place, plans)
            plans = _with_advice(settings, file, application, place.machine, plans)
        plan = plans.get(language, plans["en"])
        warnings = (*file.warnings, *plan.warnings)
        more = {"warnings": warnings, "translations": plans, "too_large": too_large}
        return file, plan.model_copy(update=more)

    def work(jobs: Jobs) -> tuple[JobFile, Plan]:
        resolved = jobs.resolve(file)
        placing.require_apart(cluster, plan := jobs.planned(resolved))
        return resolved, plan

    return on_jobs(settings, known, work)


def _is_for_control_node(cluster: Cluster, application: Application) -> bool:
    """Whether it has no other machine. It never goes there just because the others are busy.

    The standby has the same keys, but counts only if the owner names it.
    """
    volume = placing.volume_of(cluster, application.name)
    wanted = volume.machine if volume else application.machine
    machines = [cluster.machine(wanted)] if wanted else servers.members(cluster.fleet)
    if wanted and standby.chosen(cluster.settings, machines):
        return True
    return [each.name for each in machines or cluster.fleet] == [control_node(cluster.fleet)]


def _require_joined_apart(settings: Settings, application: Application) -> None:
    """Restoring the application must replace neither another volume nor the backups."""
    for path in joined(application.config):
        if reached := placing.summary(settings, application).reaches.get(path):
            owner = Text("compose-owner", **dict(reached[0]))
            raise refusal("compose-joins-other-data", path=path, owner=owner)


def _require_data(application: Application) -> None:
    """Only the machine can tell that the owner has asked for the backup of a socket or a device."""
    possible = joinable(application.config)
    for path in backup_choices.backed_up(application.config):
        if path not in possible:
            raise refusal("compose-cannot-join", path=path, known=", ".join(possible) or "-")


def awaits_data(cluster: Cluster, name: str) -> bool:
    """Whether an application's first copy has begun, and it has not started since.

    Only its machine knows the latter: the home may have been restored to the time of that copy.
    """
    present, volume = (
        records.deployed(cluster.settings.home, name),
        placing.volume_of(cluster, name),
    )
    if not (present and present.awaits_data and volume):
        return False
    runner = Runner(Shell(cluster.settings, cluster.named(volume.machine)))
    return not runner.describe(volume.path).has_started


def _require_whole_data(cluster: Cluster, name: str, file: JobFile) -> None:
    """After an interrupted first copy, only a deployment that resumes it may go ahead."""
    if not file.awaits_data and awaits_data(cluster, name):
        raise refusal("access-incomplete", job=name)


def _with_advice(
    settings: Settings, file: JobFile, new: Application, machine: Machine, plans: dict[str, Plan]
) -> dict[str, Plan]:
    """Add the warnings that depend on its machine, and on what is deployed."""
    said, secrets = list(advice.plain_addresses(new, machine.address or "")), file.secrets()
    if record := records.read(settings.home, new.name):
        said += advice.databases_since(record, new)
        secrets = record.present.file.secrets().then(secrets)
    else:
        said += advice.namesakes(new, _applications(settings))
    hide = secrets.hider()
    return {
        code: x.model_copy(update={"warnings": (*(hide(t.to(code)) for t in said), *x.warnings)})
        for code, x in plans.items()
    }


def _applications(settings: Settings) -> Iterator[Application]:
    for name in sorted(job_names.applications(settings.home)):
        with suppress(SetupFailed):  # another application's damaged record stops no deployment
            if record := records.read(settings.home, name):
                yield record.present.application


def _with_changes(
    cluster: Cluster, new: records.Version, place: placing.Place, plans: dict[str, Plan]
) -> dict[str, Plan]:
    """Add how an application differs from its machine's version, to the plan in each language."""
    name = new.application.name
    record, volume = records.read(cluster.settings.home, name), placing.volume_of(cluster, name)
    if not (record and volume):
        return plans
    found, warnings = changes.Comparison(), list[Text]()
    runner, old = Runner(Shell(cluster.settings, place.machine, is_preview=True)), record.present
    if other := runner.describe(volume.path).other_than(old):
        lines = list(other.changes_to(new.application))
        warnings.append(Text("change-other-version", job=name, machine=place.machine.name))
    else:
        lines = list(changes.of_configs(old.application.config, new.application.config))
    lines += changes.of_options(old.application, new.application)
    if place.is_prepared:
        found = runner.compare(volume.path, new.application)
        lines += found.changes()
        warnings += found.warnings(volume.path)
    else:  # the flow asks the guard again, once the machine can answer
        warnings.append(Text("change-not-compared", machine=place.machine.name))
    databases = layers.of(cluster.settings.home, name)
    discards = layers.lost_by(databases, old.application, new.application)
    warnings += [Text("loss-discarded", database=each) for each in discards]
    if not (lines or warnings):
        lines.append(Text("change-none"))
    lines += changes.kept_options(old, new)
    hide = record.present.file.secrets().then(new.file.secrets()).hider()

    def extended(language: str, plan: Plan) -> Plan:
        diff = (*plan.diff, *(hide(each.to(language)) for each in lines))
        notes = (*plan.warnings, *(hide(each.to(language)) for each in warnings))
        parts = {"unmounted": found.unmounted, "conflicts": found.conflicts, "discards": discards}
        return plan.model_copy(update=parts | {"changes": diff, "diff": diff, "warnings": notes})

    return {language: extended(language, plan) for language, plan in plans.items()}
