"""Job files for the page: read them, list their variables, and plan them. For operators only.

Nothing here changes the cluster. A plan leaves a draft, which the tool `flow_deploy_expert` takes.
"""

import asyncio
import io
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Annotated

from fastapi import APIRouter, Query, Request
from pydantic import Base64Bytes, Field

from agent_app.errors import translated
from agent_app.sandbox.compose import read_compose
from agent_app.web.api.cluster import JobName, history
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Use, UseWeb, Web
from catalogue.application_placing import summary
from catalogue.deploying import review
from clients.cluster.job_details import JobDetails
from fleet.cluster import job_secrets
from fleet.cluster.deployments import is_musters
from fleet.cluster.job_details import Source, Version
from fleet.cluster.job_secrets import Secrets
from fleet.compose import portable, records
from fleet.compose import source as compose
from fleet.compose.application import Application
from fleet.configuration import job_files, job_templates, job_variables
from fleet.configuration.job_files import JobFile
from fleet.configuration.job_variables import Variable
from fleet.configuration.product import PRODUCT
from fleet.errors import InvalidRequest, MusterError
from fleet.messages import localized
from fleet.models import Frozen

router = APIRouter(tags=["cluster"])
_POSITION = re.compile(r":(\d+),\d+-\d+(,\d+)?:")
_PORT_FIELDS = 20
_NO_VOLUME = "missing compatible host volumes"


class Choices(Frozen):
    """The job files that can be deployed by name."""

    site: list[str]
    muster: list[str]


class Text(Frozen):
    text: str


class Definition(Frozen):
    """A version's source without its secrets. Unless `is_original`, it is Nomad's JSON."""

    version: int
    text: str
    is_original: bool
    variables: list[Variable]
    files: list[str]
    choices: portable.ComposeChoices


class Attachment(StrictBody):
    """A file beside a Compose file. Without `data`, it is the deployed one."""

    path: str = Field(max_length=500)
    data: Base64Bytes | None = None


class Wish(StrictBody):
    """A job file: `file` of the site, or else `text`.

    A text that began as the definition of `job` gets the secrets that the definition left out.
    """

    file: str = Field(default="", max_length=200)
    text: str = ""
    job: str = Field(default="", max_length=200)
    version: int | None = Field(default=None, ge=0)
    values: dict[str, str] = Field(default_factory=dict, max_length=1000)
    secrets: list[str] = Field(default_factory=list, max_length=1000)
    """Variables to treat as secrets, besides those whose names suggest it."""
    files: list[Attachment] = Field(default_factory=list, max_length=compose.MAX_FILES)
    choices: portable.ComposeChoices = Field(default_factory=portable.ComposeChoices)
    language: str = "en"


class Planned(Frozen):
    """What deploying would do. `volumes` are the host volumes that the job asks for.

    Only a Compose file has a `summary`, and `ports` that can be published under other numbers.
    """

    draft: str
    job: str
    is_new: bool
    diff: list[str]
    updates: dict[str, int]
    volumes: list[str]
    warnings: list[str]
    obstacles: list[str]
    lacks_volume: bool
    summary: dict[str, list[str]]
    is_root: bool
    ports: list[int]
    conflicts: list[str]


@dataclass(frozen=True)
class _Deployed:
    """A deployed version: as it is, and as it may be shown."""

    source: Source
    shown: str
    values: Mapping[str, str]
    secrets: Secrets
    mask: job_secrets.Hide
    application: Application | None


@router.get("/api/job-files")
async def choices(services: Use) -> Choices:
    """The names of the site's job files, and of Muster's own."""
    site = await asyncio.to_thread(job_files.names, services.settings.site)
    muster = job_templates.names(PRODUCT)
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
    base = await _deployed(web, wish.job, wish.version) if wish.job else None
    try:
        return await asyncio.to_thread(_variables, wish, base)
    except MusterError as error:
        raise translated(error, wish.language) from None


@router.post("/api/job-files/plan")
async def plan(wish: Wish, web: UseWeb) -> Planned:
    """Ask Nomad what the job file would change, and keep it as a draft for a day."""
    settings, redact = web.services.settings, web.services.gate.redact
    base = await _deployed(web, wish.job, wish.version) if wish.job else None
    known = await web.services.on_main(web.services.api.machines())

    def work() -> Planned:
        if wish.file:
            file = job_files.load(known, settings.site, wish.file, wish.values)
        elif job_files.is_compose(job_files.pasted(wish.text)):
            given = _compose(wish, base), wish.values, wish.choices
            file = read_compose(settings, *given, marked=wish.secrets, language=wish.language)
        else:
            file = _uploaded(wish, base)
        app = file.application
        file = file if app else file.with_secrets(wish.values, wish.secrets)
        file, found = review(settings, known, file, wish.language)
        published = {each.published for each in app.ports} if app else set()
        if not wish.file:
            _refuse_musters(found.job, found.volumes)
        others = [cause for cause in found.causes if cause.nomad != _NO_VOLUME]
        return Planned(
            draft=job_files.keep_draft(settings.home, file),
            job=found.job,
            is_new=not found.index,
            diff=redact.value(found.diff),
            updates=dict(found.updates),
            volumes=[] if app else list(found.volumes),
            warnings=redact.value(found.warnings),
            obstacles=redact.value(found.obstacles),
            lacks_volume=bool(found.causes) and not others,
            summary=dict(summary(settings, app).rows(wish.language)) if app else {},
            is_root=bool(app and app.is_root),
            ports=sorted(published - {0, *wish.choices.ports.values()})[:_PORT_FIELDS],
            conflicts=list(found.conflicts),
        )

    try:
        return await asyncio.to_thread(work)
    except MusterError as failure:
        error = translated(failure, wish.language)
        error.detail = _POSITION.sub(r", line \1:", error.detail)
        raise web.services.gate.clean(error) from None


@router.get("/api/job-files/definition")
async def definition(
    name: JobName, web: UseWeb, version: Annotated[int | None, Query(ge=0)] = None
) -> Definition:
    """The source of a job's present version, or of an earlier one."""
    found = await _deployed(web, name, version)
    wish = Wish(text=found.shown)
    if app := found.application:
        chosen = portable.ComposeChoices(
            name=app.name, memory=app.memory, ports=dict(app.moved_ports)
        )
        wish = Wish(text=found.shown, files=[Attachment(path=p) for p in app.files], choices=chosen)
    return Definition(
        version=found.source.version,
        text=found.shown,
        is_original=found.source.is_original,
        variables=await asyncio.to_thread(_variables, wish, found),
        files=[each.path for each in wish.files],
        choices=wish.choices,
    )


@router.get("/api/job-files/versions")
async def versions(name: JobName, web: UseWeb) -> list[Version]:
    """A job's versions, each with what it changed."""
    home, redact = web.services.settings.home, web.services.gate.redact

    def read(jobs: JobDetails) -> list[Version]:
        hide = job_secrets.read(home, jobs.find(name).state().name).hider()
        return jobs.versions(name, lambda line: redact(hide(line)))

    return await web.cluster.on_nomad(lambda nomad: read(JobDetails(nomad, history(web))))


async def _deployed(web: Web, name: str, version: int | None) -> _Deployed:
    def read(jobs: JobDetails) -> _Deployed:
        source = jobs.source(name, version)
        if file := records.deployed(web.services.settings.home, source.job):
            written = {"text": file.text, "variables": file.variables, "is_original": True}
            source = source.model_copy(update=written)
        # A job that Nomad's own tools have deployed has its secrets among its variables.
        own = (file or JobFile(text=source.text, variables=source.variables)).secrets()
        secrets = own.then(job_secrets.read(web.services.settings.home, source.job))
        mask = partial(job_secrets.masked, hide=secrets.hider(), redact=web.services.gate.redact)
        values = job_variables.expressions(source.variables)
        return _Deployed(
            source, mask(source.text), values, secrets, mask, file.application if file else None
        )

    return await web.cluster.on_nomad(lambda nomad: read(JobDetails(nomad, history(web))))


def _refuse_musters(job: str, volumes: Iterable[str]) -> None:
    """Muster's own volumes, and the Nomad variables of its own jobs, hold the fleet's keys."""
    if is_musters(job):
        raise localized(InvalidRequest, "job-file-reserved-name", job=job)
    if own := [each for each in volumes if each.startswith("muster-")]:
        raise localized(InvalidRequest, "job-file-reserved-volume", volume=own[0])


def _variables(wish: Wish, base: _Deployed | None) -> list[Variable]:
    is_compose = job_files.is_compose(wish.text)
    found = _compose(wish, base).variables if is_compose else job_variables.described(wish.text)
    if base is None:
        return found
    found = (each.model_copy(update={"default": base.mask(each.default)}) for each in found)
    return [each.set_to(base.values, base.secrets.values) for each in found]


def _unmasked(wish: Wish, base: _Deployed | None) -> str:
    shown, source, mask = (base.shown, base.source.text, base.mask) if base else ("", "", str)
    return job_secrets.unmasked(job_files.pasted(wish.text), shown, source, mask)


def _compose(wish: Wish, base: _Deployed | None) -> compose.Source:
    kept = base.application.files if base and base.application else {}
    files = {e.path: kept.get(e.path, b"") if e.data is None else e.data for e in wish.files}
    entries = base.application.entries if base and base.application else {}
    known = {path: each for path, each in entries.items() if path in files or path not in kept}
    return compose.Source(_unmasked(wish, base), compose.uploaded(files, known))


def _uploaded(wish: Wish, base: _Deployed | None) -> JobFile:
    file = job_files.uploaded(_unmasked(wish, base))
    declared, kept = job_variables.described(file.text), base.secrets.values if base else {}
    unset = [v.name for v in declared if v.is_required and v.name not in {*wish.values, *kept}]
    if unset:
        raise localized(InvalidRequest, "job-file-unset", names=", ".join(unset))
    file = job_files.with_variables(file, wish.values, (), {})
    names = [each.name for each in declared if each.name in kept]
    again = "".join(f"{name} = {kept[name]}\n" for name in names if name not in wish.values)
    return file.model_copy(update={"variables": file.variables + again, "marked": tuple(names)})
