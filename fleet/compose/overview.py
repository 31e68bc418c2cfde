"""Add the home's facts to applications, for the page, the command line and the chat alike."""

from collections.abc import Sequence
from contextlib import suppress

from fleet.backup import volume_status
from fleet.backup.repository import is_configured
from fleet.cluster import volumes
from fleet.cluster.deployments import JobReport, JobState
from fleet.compose import addresses, checks, records
from fleet.compose.facts import ApplicationFacts
from fleet.compose.release import web_port
from fleet.errors import MusterError
from fleet.models import Machine
from fleet.settings import Settings


def listed(
    settings: Settings, fleet: Sequence[Machine], jobs: Sequence[JobState]
) -> list[JobState]:
    """A missing or damaged record must not hide a state; `doctor` reports it."""

    def with_facts(job: JobState) -> JobState:
        with suppress(MusterError):
            if job.is_application and (record := records.read(settings.home, job.name)):
                facts = _facts(settings, fleet, record.present)
                return job.model_copy(update={"application": facts})
        return job

    return list(map(with_facts, jobs))


def reported(settings: Settings, fleet: Sequence[Machine], report: JobReport) -> JobReport:
    return report.model_copy(update={"state": listed(settings, fleet, [report.state])[0]})


def _facts(
    settings: Settings, fleet: Sequence[Machine], present: records.Version
) -> ApplicationFacts:
    volume = volumes.read(settings).choose(present.application.name)
    last = volume_status.read(settings).get(volume.id, volume_status.Latest())
    known = checks.read(settings.home).get(volume.name, checks.Checks())
    check = known.of_images(present.images) if settings.check_images else None
    sizes = ((last.saved_at, last.size), (known.measured_at, known.size))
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
    has_page = web_port(present.application)
    address = next((each.address for each in fleet if each.name == volume.machine), None)
    return ApplicationFacts.model_validate(
        {
            "machine": volume.machine,
            "url": addresses.url(volume.name, settings.domain) if has_page else "",
            "plain_url": addresses.plain_url(present.application, address or ""),
            "size_bytes": newest and newest[1],
            "backup": next(filter(backup.get, backup), "saved"),
            "backed_up_at": last.saved_at and last.saved_at.astimezone(settings.zone),
            "images": next(filter(images.get, images), "current"),
            "newer_images": check.newer if check else (),
            "images_error": check.error if check else "",
            "images_checked_at": check and check.at.astimezone(settings.zone),
        }
    )
