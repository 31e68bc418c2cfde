"""Add the home's facts and states to applications, for all views alike."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from typing import cast

from fleet.applications import activity, records
from fleet.applications.compose import addresses, checks, left_out
from fleet.applications.compose.release import web_port
from fleet.applications.job_history import History
from fleet.applications.state import Absence, explained
from fleet.applications.store import listing
from fleet.backups import volume_status
from fleet.backups.repository import is_configured
from fleet.base.host.addresses import is_real
from fleet.cluster import credentials, drains, volumes
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.application_facts import ApplicationFacts
from fleet.cluster.jobs.deployments import EXPLAINED, Health, JobReport, JobState
from fleet.home.settings import Settings
from fleet.machines.readings.records import MachineHealth
from fleet.machines.records import Machine
from fleet.machines.ssh_options import proxy_command
from standalone.base.errors import MusterError

Fleet = Sequence[Machine | MachineHealth]


def listed(settings: Settings, fleet: Fleet, jobs: Sequence[JobState]) -> list[JobState]:
    """Nomad's jobs, and the applications that it lacks because Muster is working on them."""
    doing, applications = activity.current(settings), job_names.applications(settings.home)
    coming = {name for name, what in doing.items() if what == "deploying" or name in applications}
    present = {each.name for each in jobs}
    for name, record in _records(settings, set(applications) - present):
        if record.present.file.awaits_data and not record.is_removed:
            coming.add(name)
    added = [_absent(name, "setting_up") for name in sorted(coming - present)]
    return [_completed(settings, fleet, each, doing.get(each.name)) for each in (*added, *jobs)]


def reported(settings: Settings, fleet: Fleet, report: JobReport) -> JobReport:
    doing = activity.current(settings).get(report.state.name)
    state = _completed(settings, fleet, report.state, doing)
    if state.health in EXPLAINED:
        return JobReport(state=state)
    return report.model_copy(update={"state": state})


def removed(settings: Settings, fleet: Fleet, name: str) -> JobState | None:
    """An application of which only the data is left. No list has it, but its page is still open."""
    if not any(record.is_removed for _, record in _records(settings, [name])):
        return None
    return _completed(settings, fleet, _absent(name, "removed"), None)


def deployed(settings: Settings) -> list[JobState]:
    """The applications that should have a job, for when Nomad is not asked."""
    stopped = {each.get("ID") for each in History(settings.home, str).stopped()}
    return [
        _absent(name, "dead" if name in stopped else "unknown")
        for name, record in _records(settings, job_names.applications(settings.home))
        if record.present.revision and not record.is_removed
    ]


def not_running(settings: Settings, fleet: Fleet) -> list[JobState]:
    """The applications whose state is known without Nomad."""
    return [x for x in listed(settings, fleet, deployed(settings)) if x.health in EXPLAINED]


def _completed(
    settings: Settings, fleet: Fleet, job: JobState, doing: activity.Activity | None
) -> JobState:
    """A missing or damaged record must not hide a state; `doctor` reports it."""
    if not job.is_application:
        return job
    facts = None
    with suppress(MusterError):
        if record := records.read(settings.home, job.name):
            facts = _facts(settings, fleet, record.present, job)
    own = next((each for each in fleet if facts and each.name == facts.machine), None)
    absence = _absence(settings, own) if own else None
    return explained(job.model_copy(update={"application": facts}), doing, absence)


def _absence(settings: Settings, machine: Machine | MachineHealth) -> Absence | None:
    if machine.health.status in {"off", "offline"}:
        return "machine_off"
    requester = drains.requester(settings, machine.id)
    return requester and ("machine_drained" if requester == "owner" else "machine_busy")


def _absent(name: str, health: Health) -> JobState:
    is_stopped = health in {"dead", "removed"}
    status = "dead" if is_stopped else "pending"
    job = JobState(name=name, status=status, running=0, waiting=0, is_application=True)
    return job.model_copy(update={"health": health, "is_stopped": is_stopped})


def _records(settings: Settings, names: Iterable[str]) -> Iterator[tuple[str, records.Record]]:
    for name in sorted(names):
        with suppress(MusterError):
            if record := records.read(settings.home, name):
                yield name, record


def _facts(
    settings: Settings, fleet: Fleet, present: records.Version, job: JobState
) -> ApplicationFacts:
    volume = volumes.read(settings).choose(present.application.name)
    last = volume_status.read(settings).get(volume.id, volume_status.Latest())
    known = checks.read(settings.home).get(volume.name, checks.Checks())
    check = known.of_images(present.images) if settings.check_images else None
    sizes = ((last.whole_at, last.size), (known.measured_at, known.size))
    newest = max(((at, size) for at, size in sizes if at and size is not None), default=None)
    backup = {
        "unset": not is_configured(settings),
        "excluded": not volume_status.is_wanted(settings, volume),
        "failed": last.failure or last.damage,
        "waiting": not last.saved_at,
    }
    images = {
        "off": not settings.check_images,
        "waiting": not check,
        "newer": check and check.newer,
        "failed": check and check.error,
    }
    origin = present.file.origin
    has_page = web_port(present.application)
    machine = next((each for each in fleet if each.name == volume.machine), None)
    address = machine and machine.address
    is_given_up = machine and credentials.is_given_up(settings, cast("Machine", machine))  # by id
    return ApplicationFacts.model_validate(
        {
            "machine": volume.machine,
            "is_in_laboratory": bool(address and proxy_command(settings.ssh_proxies, address))
            and not is_real([address or ""], settings.lab_subnet),
            "must_stay_off": bool(is_given_up),
            "url": addresses.url(volume.name, settings.domain) if has_page else "",
            "plain_url": addresses.plain_url(present.application, address or ""),
            "is_closed": bool(present.application.closed) or job.runs_closed,
            "size_bytes": newest and newest[1],
            "backup": next(filter(backup.get, backup), "saved"),
            "left_out": left_out.of(present.application.config),
            "backed_up_at": last.saved_at and last.saved_at.astimezone(settings.zone),
            "images": next(filter(images.get, images), "current"),
            "newer_images": check.newer if check else (),
            "store": origin and listing.facts_of(settings, volume.name, origin),
            "images_error": check.error if check else "",
            "images_checked_at": check and check.at.astimezone(settings.zone),
        }
    )
