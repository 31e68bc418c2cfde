"""Job files for the page: read them, list their variables, and plan them. For operators only.

Nothing here changes the cluster. A plan leaves a draft, which the tool `flow_deploy_expert` takes.
"""

import asyncio
import io
import re
from contextlib import AbstractContextManager, nullcontext
from typing import Annotated

from fastapi import APIRouter, Query, Request

from agent_app.errors import translated
from agent_app.tools.cluster import drafts
from agent_app.tools.cluster.drafts import Definition, Deployed, Planned, Wish
from agent_app.web.api.audit import audited
from agent_app.web.api.cluster import JobName, history
from agent_app.web.context import Requester, Use, UseWeb, Web
from clients.cluster.job_details import JobDetails
from fleet.applications import job_files, job_secrets, records
from fleet.applications import versions as journal
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, in_form, translate
from fleet.cluster.jobs import templates
from fleet.cluster.jobs.details import Version
from fleet.cluster.jobs.variables import Variable
from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT
from standalone.base.remote_text import sanitize

Approved = Annotated[
    str, Query(max_length=64, description="A failed run's `approved`, to read that file instead.")
]

router = APIRouter(tags=["cluster"])
_POSITION = re.compile(r":(\d+),\d+-\d+(,\d+)?:")


class Choices(Frozen):
    """The job files that can be deployed by name."""

    site: list[str]
    muster: list[str]


class Text(Frozen):
    text: str


@router.get("/api/job-files")
async def choices(services: Use) -> Choices:
    """The names of the site's job files, and of Muster's own."""
    site = await asyncio.to_thread(job_files.names, services.settings.site)
    muster = templates.names(PRODUCT)
    return Choices(site=[name for name in site if name not in muster], muster=muster)


@router.post("/api/job-files/text")
async def text(request: Request) -> Text:
    """Decode the bytes of a job file, whatever its encoding and line ends."""
    stream = io.BytesIO(await request.body())
    return Text(text=(await asyncio.to_thread(job_files.from_stream, stream, ())).text)


@router.post("/api/job-files/variables")
async def variables(wish: Wish, web: UseWeb) -> list[Variable]:
    """The variables that a job file declares."""
    if wish.file:
        return await asyncio.to_thread(job_files.variables, web.services.settings.site, wish.file)
    base = await _deployed(web, wish.job, wish.version, wish.approved) if wish.job else None
    try:
        with in_form():
            if wish.store:
                return await asyncio.to_thread(drafts.store_variables, web.services.settings, wish)
            return await asyncio.to_thread(drafts.variables, wish, base)
    except MusterError as error:
        raise translated(error, wish.language) from None


@router.post("/api/job-files/plan")
async def plan(wish: Wish, web: UseWeb, requester: Requester, request: Request) -> Planned:
    """Ask Nomad what the job file would change, and keep it as a draft for a day."""
    settings, redact = web.services.settings, web.services.gate.redact
    base = await _deployed(web, wish.job, wish.version, wish.approved) if wish.job else None
    known = await web.services.on_main(web.services.api.machines())
    edited = ", ".join(x.path for x in wish.files if base and (x.text, x.data) != (None, None))
    with _audited(request, requester, "edit", wish.job, edited) if edited else nullcontext():
        try:
            with in_form():
                return await asyncio.to_thread(drafts.plan, settings, known, wish, base, redact)
        except MusterError as failure:
            error = translated(failure, wish.language)
            error.detail = _POSITION.sub(r", line \1:", error.detail)
            raise web.services.gate.clean(error) from None


@router.get("/api/job-files/attachment")
async def attachment(
    name: JobName,
    path: Annotated[str, Query(max_length=500)],
    web: UseWeb,
    requester: Requester,
    request: Request,
    approved: Approved = "",
) -> Text:
    """A text file that was deployed beside a Compose file, with its secrets masked. Audited."""
    base = await _deployed(web, name, None, approved)
    with _audited(request, requester, "read", name, path):
        return Text(text=await asyncio.to_thread(drafts.attached, base, path))


def _audited(
    request: Request, who: str, verb: str, job: str, paths: str
) -> AbstractContextManager[None]:
    words = {"verb": verb, "job": sanitize(job, 50), "paths": sanitize(paths, 100)}
    titles = {code: translate("compose-audit", code, **words) for code in LANGUAGES}
    return audited(request, who, f"{verb}_attachment", titles)


@router.get("/api/job-files/definition")
async def definition(
    name: JobName,
    web: UseWeb,
    version: Annotated[int | None, Query(ge=0)] = None,
    approved: Approved = "",
) -> Definition:
    """The source of a job's present version, or of an earlier one."""
    return await asyncio.to_thread(drafts.definition, await _deployed(web, name, version, approved))


@router.get("/api/job-files/versions")
async def versions(
    name: JobName, web: UseWeb, language: Annotated[str, Query(max_length=16)] = "en"
) -> list[Version]:
    """A job's versions, each with what it changed. An application's are its deployments."""
    home, redact = web.services.settings.home, web.services.gate.redact
    if record := await asyncio.to_thread(records.read, home, name):
        return [
            Version(
                **each.model_dump(exclude={"changes"}),
                diff=tuple(map(redact, each.changes.get(language, each.changes.get("en", ())))),
            )
            for each in reversed(await asyncio.to_thread(journal.read, home, record.present))
        ]

    def read(jobs: JobDetails) -> list[Version]:
        hide = job_secrets.read(home, jobs.find(name).state().name).hider()
        return jobs.versions(name, lambda line: redact(hide(line)))

    return await web.cluster.on_nomad(lambda nomad: read(JobDetails(nomad, history(web))))


async def _deployed(web: Web, name: str, version: int | None, approved: str) -> Deployed:
    home, redact = web.services.settings.home, web.services.gate.redact
    if approved:
        return await asyncio.to_thread(drafts.attempted, home, approved, redact)
    source = await web.cluster.on_nomad(
        lambda nomad: JobDetails(nomad, history(web)).source(name, version)
    )
    return await asyncio.to_thread(drafts.deployed, home, source, redact)
