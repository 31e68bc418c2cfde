"""Show a deployed job without its secrets, and plan a new version. For the page and for tools."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path

from pydantic import Base64Bytes, BaseModel, Field

from agent_app.sandbox import store_file
from agent_app.sandbox.compose import read_compose
from agent_app.storage.secrets import AgentRedactor
from catalogue.applications.previews.deploying import review
from catalogue.applications.previews.first_application import offer
from catalogue.applications.previews.placing import summary
from catalogue.operation import Cluster
from clients import app_store
from fleet.applications import environment, job_files, job_secrets, records
from fleet.applications.compose import backup_choices, left_out, portable, privileges
from fleet.applications.compose import source as compose
from fleet.applications.compose.addresses import substitutes
from fleet.applications.compose.application import Application
from fleet.applications.compose.origin import Origin
from fleet.applications.job_files import JobFile
from fleet.applications.store.notes import Notes, notes_of
from fleet.base import written
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.cluster.jobs import variables as job_variables
from fleet.cluster.jobs.deployments import SetUp, is_musters
from fleet.cluster.jobs.details import Source
from fleet.cluster.jobs.secrets import Hide, Secrets, masked, unmasked
from fleet.cluster.jobs.variables import Variable
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest

_PORT_FIELDS = 20
_NO_VOLUME = "missing compatible host volumes"


class Definition(Frozen):
    """A version's source without its secrets. Unless `is_original`, it is Nomad's JSON."""

    version: int
    text: str
    is_original: bool
    variables: list[Variable]
    files: list[str]
    choices: portable.ComposeChoices


class Attachment(BaseModel, extra="forbid"):
    """A file beside a Compose file. Without `data` or `text`, it is the deployed one.

    A `text` gets the secrets that were masked in the deployed one.
    """

    path: str = Field(max_length=500)
    data: Base64Bytes | None = None
    text: str | None = Field(default=None, max_length=compose.MAX_BYTES)


class Wish(BaseModel, extra="forbid"):
    """A job file: `file` of the site, an application of the `store`, or else `text`.

    A text that began as the definition of `job` gets the secrets that the definition left out.
    With `approved`, that was the file of a deployment which has failed.
    """

    file: str = Field(default="", max_length=200)
    store: str = Field(default="", max_length=200)
    text: str = ""
    job: str = Field(default="", max_length=200)
    version: int | None = Field(default=None, ge=0)
    approved: str = Field(default="", max_length=64)
    values: dict[str, str] = Field(default_factory=dict, max_length=1000)
    secrets: list[str] = Field(default_factory=list, max_length=1000)
    """Variables to treat as secrets, besides those whose names suggest it."""
    files: list[Attachment] = Field(default_factory=list, max_length=compose.MAX_FILES)
    choices: portable.ComposeChoices = Field(default_factory=portable.ComposeChoices)
    language: str = "en"
    declines_backup: bool = False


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
    set_up: SetUp
    summary: dict[str, list[str]]
    is_root: bool
    ports: list[int]
    conflicts: list[str]
    outside: list[str]
    """The machine's paths that can join the backup."""
    mounts: dict[str, str]
    """What can be left out of the backup, with `cache`, `models` or `recordings` if it looks so."""
    too_large: Sequence[str] = ()
    """Those of the `outside` paths for which the owner must choose."""
    kept: portable.ComposeChoices | None = None
    """The choices in force, also those of earlier deployments and the default ones."""
    notes: Notes | None = None
    kept_secrets: Sequence[str] = ()
    """The secret variables whose deployed values stay."""


@dataclass(frozen=True)
class Deployed:
    """A deployed version: as it is, and as it may be shown.

    `unkept` are the secrets that only its `file` has, because its deployment has failed.
    """

    source: Source
    shown: str
    values: Mapping[str, str]
    secrets: Secrets
    mask: Hide
    application: Application | None
    origin: Origin | None = None
    file: JobFile | None = None
    unkept: Mapping[str, str] = field(default_factory=dict)


def deployed(home: Path, source: Source, redact: AgentRedactor) -> Deployed:
    return _version(home, source, records.deployed(home, source.job), redact)


def attempted(home: Path, digest: str, redact: AgentRedactor) -> Deployed:
    """An approved Compose file, whether or not it was deployed. Raises InvalidRequest."""
    file = job_files.staged(home, digest)
    if not (file and file.application):
        raise compose.refusal("approved-file-gone")
    name = file.application.name
    own, kept = file.secrets().values, job_secrets.read(home, name).values
    unkept = {key: job_variables.plain(own[key]) for key in own.keys() - kept.keys()}
    found = _version(home, Source(job=name, version=0, text=""), file, redact)
    return replace(found, unkept=unkept)


def _version(home: Path, source: Source, file: JobFile | None, redact: AgentRedactor) -> Deployed:
    if file:
        original = {"text": file.text, "variables": file.variables, "is_original": True}
        source = source.model_copy(update=original)
    # A job that Nomad's own tools have deployed has its secrets among its variables.
    own = (file or JobFile(text=source.text, variables=source.variables)).secrets()
    secrets = own.then(job_secrets.read(home, source.job))
    mask = partial(masked, hide=secrets.hider(), redact=redact)
    values = job_variables.expressions(source.variables)
    kept = (file.application, file.origin) if file else (None, None)
    return Deployed(source, mask(source.text), values, secrets, mask, *kept, file)


def unchanged(base: Deployed) -> Wish:
    """The deployed text, files and choices."""
    if not (app := base.application):
        return Wish(text=base.shown)
    files = [Attachment(path=each) for each in app.files]
    return Wish(text=base.shown, files=files, choices=_choices_of(app))


def _choices_of(app: Application) -> portable.ComposeChoices:
    return portable.ComposeChoices(
        name=app.name,
        memory=app.memory,
        ports=dict(app.moved_ports),
        back_up=backup_choices.backed_up(app.config),
        skip_backup=backup_choices.skipped(app.config),
        ignores_gone=True,
    )


def definition(base: Deployed) -> Definition:
    wish = unchanged(base)
    return Definition(
        version=base.source.version,
        text=base.shown,
        is_original=base.source.is_original,
        variables=variables(wish, base),
        files=[each.path for each in wish.files],
        choices=wish.choices,
    )


def attached(base: Deployed, path: str) -> str:
    """A file that was deployed with a Compose file, without its secrets. Raises InvalidRequest."""
    if not (base.application and path in base.application.files):
        raise compose.refusal("compose-not-attached", file=path)
    return base.mask(_decoded(path, base.application.files[path]))


def _decoded(path: str, data: bytes) -> str:
    try:
        return written.decoded(data)
    except written.UndecodableText as error:
        raise compose.refusal("compose-unreadable", file=path, cause=error) from None


def _content(file: Attachment, kept: bytes, mask: Hide) -> bytes:
    if file.text is None:
        return kept if file.data is None else file.data
    before = _decoded(file.path, kept) if file.data is None else ""
    text = unmasked(file.text, mask(before), before, mask)
    # A browser's text box has only \n.
    return (text.replace("\n", "\r\n") if b"\r\n" in kept else text).encode(errors="replace")


def plan(
    settings: Settings,
    known: Sequence[Machine],
    wish: Wish,
    base: Deployed | None,
    redact: AgentRedactor,
    *,
    generate: Collection[str] = (),
) -> Planned:
    """Say what deploying would change, and keep a draft for a day. Blocks. Raises MusterError."""
    if wish.file:
        file = job_files.load(known, settings.site, wish.file, wish.values)
    elif wish.store:
        entry = store_file.find(app_store.current(settings), wish.store)
        file = store_file.read_store(
            settings, entry, wish.values, wish.choices, marked=wish.secrets, language=wish.language
        )
    elif job_files.is_compose(job_files.pasted(wish.text)):
        unkept = _unkept(wish, base)
        given = _compose(wish, base), unkept | wish.values, wish.choices
        file = read_compose(
            settings,
            *given,
            marked=[*wish.secrets, *unkept],
            generate=generate,
            language=wish.language,
        )
        file = file.model_copy(update={"origin": base and base.origin})
    else:
        file = _uploaded(wish, base)
    app = file.application
    file = file if app else file.with_secrets(wish.values, wish.secrets)
    set_up = offer(Cluster(settings, list(known)), backup=False if wish.declines_backup else None)
    file, found = review(settings, known, file, wish.language, set_up)
    own = {new: old for old, new in substitutes(app.name).items()} if app else {}
    published = {own.get(x.published, x.published) for x in app.ports} if app else set()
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
        set_up=found.set_up,
        lacks_volume=bool(found.causes) and not others,
        summary=dict(summary(settings, app).rows(wish.language)) if app else {},
        is_root=bool(app and app.is_root),
        ports=sorted(published - {0, *(app.moved_ports.values() if app else ())})[:_PORT_FIELDS],
        conflicts=list(found.conflicts),
        outside=privileges.joinable(app.config) if app else [],
        mounts=_skippable(app, found.too_large) if app else {},
        too_large=found.too_large,
        kept=_in_force(app) if app else None,
        notes=notes_of(file, settings.domain, wish.language) if wish.store else None,
        kept_secrets=_kept_secrets(settings.home, file),
    )


def _kept_secrets(home: Path, file: JobFile) -> list[str]:
    before = file.application and records.deployed(home, file.application.name)
    old = before.secrets().values if before else {}
    return [name for name, value in file.secrets().values.items() if old.get(name) == value]


def _skippable(app: Application, asked: Sequence[str]) -> dict[str, str]:
    """The mounts in its volume, and those outside that are in no backup and not `asked` about."""
    unsaved = (each for each in backup_choices.undecided(app.config) if each not in asked)
    return left_out.offered(app) | dict.fromkeys(unsaved, "")


def _in_force(app: Application) -> portable.ComposeChoices:
    return _choices_of(app).model_copy(update={"back_up": privileges.joined(app.config)})


def _unkept(wish: Wish, base: Deployed | None) -> dict[str, str]:
    """Those secrets of a failed deployment that the edited file still has."""
    if not (base and base.unkept):
        return {}
    names = {each.name for each in variables(wish, base)} - {*wish.choices.unset}
    return {name: value for name, value in base.unkept.items() if name in names}


def _refuse_musters(job: str, volumes: Iterable[str]) -> None:
    """Muster's own volumes, and the Nomad variables of its own jobs, hold the fleet's keys."""
    if is_musters(job):
        raise localized(InvalidRequest, "job-file-reserved-name", job=job)
    if own := [each for each in volumes if each.startswith("muster-")]:
        raise localized(InvalidRequest, "job-file-reserved-volume", volume=own[0])


def variables(wish: Wish, base: Deployed | None) -> list[Variable]:
    """The form's fields. For a Compose file, each name in `values` is one."""
    if job_files.is_compose(wish.text):
        source = _compose(wish, base)
        added = environment.still_added(base.file if base else None, source.services)
        found = environment.with_added(source.variables, [*added, *wish.values])
    else:
        found = job_variables.described(wish.text)
    if base is None:
        return found
    masked = (each.model_copy(update={"default": base.mask(each.default)}) for each in found)
    return [each.set_to(base.values, base.secrets.values) for each in masked]


def store_variables(settings: Settings, wish: Wish) -> list[Variable]:
    entry = store_file.find(app_store.current(settings), wish.store)
    found = store_file.variables(settings, entry, wish.choices.name or entry.name, wish.language)
    return environment.with_added(found, wish.values)


def _unmasked(wish: Wish, base: Deployed | None) -> str:
    shown, source, mask = (base.shown, base.source.text, base.mask) if base else ("", "", str)
    return unmasked(job_files.pasted(wish.text), shown, source, mask)


def _compose(wish: Wish, base: Deployed | None) -> compose.Source:
    kept = base.application.files if base and base.application else {}
    mask = base.mask if base else str
    files = {each.path: _content(each, kept.get(each.path, b""), mask) for each in wish.files}
    entries = base.application.entries if base and base.application else {}
    known = {path: each for path, each in entries.items() if path in files or path not in kept}
    return compose.Source(
        _unmasked(wish, base), compose.uploaded(files, known), language=wish.language
    )


def _uploaded(wish: Wish, base: Deployed | None) -> JobFile:
    file = job_files.uploaded(_unmasked(wish, base))
    declared, secrets = job_variables.described(file.text), base.secrets.values if base else {}
    kept = {name: value for name, value in secrets.items() if name not in wish.choices.unset}
    unset = [v.name for v in declared if v.is_required and v.name not in {*wish.values, *kept}]
    if unset:
        raise localized(InvalidRequest, "job-file-unset", names=", ".join(unset))
    file = job_files.with_variables(file, wish.values, (), {})
    names = [each.name for each in declared if each.name in kept]
    again = "".join(f"{name} = {kept[name]}\n" for name in names if name not in wish.values)
    return file.model_copy(update={"variables": file.variables + again, "marked": tuple(names)})
