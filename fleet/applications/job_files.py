"""Find and read Nomad job files: plain HCL and JSON as they are, `.j2` templates rendered."""

import io
import json
import re
import time
import uuid
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from operator import not_
from pathlib import Path
from typing import Any, BinaryIO

from pydantic import Field

from fleet.applications.compose.application import Application, Closed
from fleet.applications.compose.origin import Origin
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.base.names import near_names
from fleet.base.written import UndecodableText, decoded, read_written
from fleet.cluster.jobs import hcl, templates
from fleet.cluster.jobs import variables as job_variables
from fleet.cluster.jobs.includes import Includes, first_file_function
from fleet.cluster.jobs.plan_digest import digest_of
from fleet.cluster.jobs.secrets import Secrets
from fleet.cluster.jobs.variables import Variable
from fleet.home.state.reading import read_json
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.base.product import PRODUCT

# Windows appends and hides the last part.
_PLAIN = re.compile(
    r"(?P<name>.+?)(?P<ending>\.nomad(\.hcl|\.json)?|\.hcl|\.json|\.job)(\.txt)?", re.IGNORECASE
)
_HAS_JOB = re.compile(r'^[ \t]*job\s+"|"(job|taskgroups)"\s*:', re.IGNORECASE | re.MULTILINE)
_DOCKER_RUN = re.compile(
    r"^[ \t\xa0$>`]*(sudo +)?(docker|podman) +(container +)?(run|create)\b", re.MULTILINE
)
_HAS_SERVICES = re.compile(r"""^[ \t\xa0{]*["']?(services|include)["']?\s*:""", re.MULTILINE)
_YAML = re.compile(r".*\.ya?ml(\.txt)?", re.IGNORECASE)
_MAX_BYTES = 4 << 20
_STAGED_DAYS = 30
_DRAFT_DAYS = 1
_NO_SECRETS = {"", "null", "true", "false", "[]", "{}"}


class JobFile(Frozen):
    """A job's text, and an HCL variable file for it.

    Its file functions look in `folders`, and with `root` only below that folder. `marked` names
    variables that are secrets, whatever they are called. `hidden` has the secrets of a template.
    With `application`, the text is a Compose file. With `awaits_data`, it is not started.
    An `origin` is the entry of a store that the text was made from.
    `added` names the variables that the owner has given to its containers, beyond its own fields.
    """

    text: str
    variables: str = ""
    source: str = "the job file"
    folders: tuple[Path, ...] = ()
    root: Path | None = None
    warnings: tuple[str, ...] = ()
    marked: tuple[str, ...] = ()
    hidden: tuple[str, ...] = ()
    has_included: bool = False
    application: Application | None = None
    awaits_data: bool = Field(default=False, exclude_if=not_)
    origin: Origin | None = Field(default=None, exclude_if=not_)
    added: tuple[str, ...] = Field(default=(), exclude_if=not_)

    @property
    def content(self) -> str:
        """What an approval covers; that includes other files once they are resolved."""
        parsed = self.application.model_dump_json() if self.application else ""
        return self.text + self.variables + parsed + ("awaits data" if self.awaits_data else "")

    @property
    def digest(self) -> str:
        return digest_of(self.content)

    def includes(self) -> Includes | None:
        """The job's file functions, unless it has none or they are resolved."""
        return Includes(self.text, self.folders, self.root) or None if self.folders else None

    def with_secrets(self, values: Mapping[str, str], marked: Collection[str]) -> JobFile:
        """Treat the `marked` ones of the `values` that the job was given as secrets too."""
        marked = (*self.marked, *marked)
        hidden = tuple(_secret(values, marked).values())
        return self.model_copy(update={"marked": marked, "hidden": hidden})

    def secrets(self) -> Secrets:
        """The values of the secret variables, and the texts of those and of their defaults."""
        given = _secret(job_variables.expressions(self.variables), self.marked)
        every = (*given.values(), *_secret(job_variables.defaults(self.text), self.marked).values())
        texts = (text for each in every for text in job_variables.texts_in(each))
        return Secrets(values=given, texts=(*self.hidden, *texts))

    def public_variables(self) -> str:
        """The variable file without the secrets."""
        secrets, every = self.secrets().values, job_variables.expressions(self.variables)
        return "".join(
            f"{name} = {value}\n" for name, value in every.items() if name not in secrets
        )

    def with_closed(self, closed: Closed) -> JobFile:
        """A copy of the job file with its application's `closed` set."""
        application = self.application and self.application.model_copy(update={"closed": closed})
        return self.model_copy(update={"application": application})

    def with_values(self, values: Mapping[str, object]) -> JobFile:
        """The job with these values in place of its own."""
        every = job_variables.expressions(self.variables)
        every |= {name: hcl.literal(value) for name, value in values.items()}
        return self.model_copy(
            update={"variables": "".join(f"{n} = {v}\n" for n, v in every.items())}
        )

    def api_job(self) -> dict[str, Any] | None:
        """The job if it is in the JSON format of Nomad's API; None for HCL, also in JSON syntax."""
        if not self.text.lstrip().startswith("{"):
            return None
        try:
            found = json.loads(self.text)
        except (ValueError, RecursionError) as error:
            raise InvalidRequest(f"{self.source} is not valid JSON: {error}.") from None
        for job in (*(value for key, value in found.items() if key.lower() == "job"), found):
            if isinstance(job, dict) and "taskgroups" in map(str.lower, job):
                return job
        return None


def _secret(values: Mapping[str, str], marked: Collection[str]) -> dict[str, str]:
    return {
        name: value
        for name, value in values.items()
        if (name in marked or job_variables.is_secret_name(name))
        and job_variables.plain(value) not in _NO_SECRETS
    }


def is_compose(text: str, name: str = "") -> bool:
    """Whether a file is for Compose rather than for Nomad. Pure."""
    return bool(_YAML.fullmatch(name) or (_HAS_SERVICES.search(text) and not _HAS_JOB.search(text)))


def names(site: Path) -> list[str]:
    """The names of the jobs in the site's folder `nomad`."""
    return sorted({*templates.names(site), *(name for name, _ in _plain_files(site))})


def exists(site: Path, name: str) -> bool:
    """Whether `load` finds a file for this name."""
    with suppress(InvalidRequest):
        return bool(_find(site, name, None))
    return False


def load(
    machines: Sequence[Machine],
    site: Path,
    name: str,
    values: Mapping[str, object],
    *,
    files: Sequence[Path] = (),
    environment: Mapping[str, str] = {},
    cwd: Path | None = None,
) -> JobFile:
    """Read a job of the site, or one of Muster's own. Raises InvalidRequest.

    `cwd` is for the command line: with it, `name` may be a path, and the job may read any file.
    It may then be a Compose file too, which is returned unparsed.
    """
    try:
        path, others = _find(site, name, cwd)
        is_template = templates.is_template(path)
        if path.is_file() and path.stat().st_size > _MAX_BYTES:
            raise InvalidRequest(f"{path} is larger than {_MAX_BYTES >> 20} MiB, the limit.")
        if is_template:
            text = templates.render_file(path, templates.with_members(machines, values))
        else:
            text = read_written(path)
            _refuse_command(text)
        # Like `nomad job run`, a job that is given by its path starts at the current folder.
        folders = (cwd, path.parent) if cwd and path == cwd / name else (path.parent, site)
        job = JobFile(
            text=text,
            source=path.name,
            folders=tuple(dict.fromkeys(folders)),
            root=None if cwd else site,
            warnings=tuple(f"Using {path.name}, not {other.name}." for other in others),
        )
        if cwd and is_compose(text, path.name):
            return job.model_copy(update={"folders": (path.parent,)})
        return with_variables(job, values, files, environment, strict=not is_template)
    except SetupFailed as error:
        raise InvalidRequest(error.detail, remedy=error.remedy) from error


def variables(site: Path, name: str) -> list[Variable]:
    """The variables of a job of the site, or of one of Muster's own. Raises MusterError."""
    path, _ = _find(site, name, None)
    found = {each.name: each for each in job_variables.described(read_written(path))}
    for each in templates.names_used(path) if templates.is_template(path) else ():
        found.setdefault(each, Variable(name=each, is_secret=job_variables.is_secret_name(each)))
    return list(found.values())


def pasted(text: str) -> str:
    """A pasted job's text, as if it had been read from a file. Raises InvalidRequest."""
    return from_stream(io.BytesIO(text.encode(errors="replace")), ()).text


def uploaded(text: str) -> JobFile:
    """A job from a browser. It is no template, and reads no file. Raises InvalidRequest."""
    if not text.strip():
        raise localized(InvalidRequest, "job-file-empty")
    if call := first_file_function(text):
        raise localized(InvalidRequest, "job-file-reads-files", function=call[0], line=str(call[1]))
    return JobFile(text=text, source="The job file")


def from_stream(stream: BinaryIO, folders: Sequence[Path]) -> JobFile:
    """Read a plain job from standard input, or an upload. Raises InvalidRequest."""
    data = stream.read(_MAX_BYTES + 1)
    if len(data) > _MAX_BYTES:
        raise InvalidRequest(f"The job is larger than {_MAX_BYTES >> 20} MiB, the limit.")
    try:
        text = decoded(data)
    except UndecodableText as error:
        raise InvalidRequest(f"The job cannot be read: {error}.") from None
    _refuse_command(text)
    return JobFile(text=text, source="stdin", folders=tuple(folders))


def _refuse_command(text: str) -> None:
    """Refuse a pasted `docker run` command, which Nomad would otherwise try to parse."""
    if _DOCKER_RUN.search(text) and not (_HAS_SERVICES.search(text) or _HAS_JOB.search(text)):
        raise localized(InvalidRequest, "job-file-is-command")


def with_variables(
    job: JobFile,
    values: Mapping[str, object],
    files: Sequence[Path],
    environment: Mapping[str, str],
    *,
    strict: bool = True,
) -> JobFile:
    """Set a job's HCL variables. With `strict`, a value for an undeclared one is refused."""
    known = job_variables.declared(job.text)
    if strict:
        job_variables.require_declared(known, values)
    variables, warnings = job_variables.assignments(known, values, files, environment)
    return job.model_copy(update={"variables": variables, "warnings": (*job.warnings, *warnings)})


def stage(home: Path, job: JobFile) -> None:
    """Store an approved, resolved job for the flow, which gets only its digest.

    Variables and included files may hold secrets, and Prefect shows a run's parameters.
    """
    _store(_staged_path(home, job.digest), job, _STAGED_DAYS)


def keep_draft(home: Path, job: JobFile) -> str:
    """Store a resolved job that has been planned; return the id by which it can be deployed."""
    identifier = uuid.uuid4().hex
    _store(_draft_path(home, identifier), job, _DRAFT_DAYS)
    return identifier


def draft(home: Path, identifier: str) -> JobFile:
    """The draft with this id. Raises InvalidRequest."""
    is_id = re.fullmatch("[0-9a-f]{32}", identifier)
    if is_id and (found := read_json(home, _draft_path(home, identifier), JobFile)):
        return found
    raise localized(InvalidRequest, "job-draft-gone")


def _draft_path(home: Path, identifier: str) -> Path:
    return home / "jobs" / "drafts" / f"{identifier}.json"


def _store(path: Path, job: JobFile, days: int) -> None:
    """Write a job for its owner alone, and delete the older ones beside it."""
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    for old in path.parent.iterdir():
        with suppress(FileNotFoundError):
            if time.time() - old.stat().st_mtime > days * 86400:
                old.unlink()
    atomic_write(path, job.model_dump_json(), 0o600)


def staged(home: Path, digest: str | None) -> JobFile | None:
    """The stored job with this digest, if there is one."""
    if digest is None or not re.fullmatch("[0-9a-f]{64}", digest):
        return None
    return read_json(home, _staged_path(home, digest), JobFile)


def _staged_path(home: Path, digest: str) -> Path:
    return home / "jobs" / "approved" / f"{digest}.json"


def _find(site: Path, name: str, cwd: Path | None) -> tuple[Path, list[Path]]:
    """Return a job's file, and the other files that have the job's name."""
    folder = site / "nomad"
    plain = [path for each, path in _plain_files(site) if each == name]
    if name in templates.names(site):
        return templates.path_of(site, name), plain
    if len(plain) > 1:
        raise InvalidRequest(
            f"{folder} has several files for {name}: {', '.join(each.name for each in plain)}.",
            remedy=f"Keep one of them, or name it: muster job deploy {plain[0].name}",
        )
    if plain:
        return plain[0], []
    if name in templates.names(PRODUCT):
        return templates.path_of(PRODUCT, name), []
    for base in (cwd, folder, site) if cwd else (folder, site):
        with suppress(OSError, ValueError):
            path = base / name
            if path.is_file() and (cwd or _is_job_of(folder, path)):
                return path, []
    raise _not_found(site, name)


def _is_job_of(folder: Path, path: Path) -> bool:
    is_job = _PLAIN.fullmatch(path.name) or templates.is_template(path)
    return bool(is_job) and path.resolve().is_relative_to(folder.resolve())


def _not_found(site: Path, name: str) -> InvalidRequest:
    known = names(site)
    if "://" in name:
        remedy = "Download it first, and read it. `muster job deploy -` takes a job from a pipe."
    elif near := near_names(name.lower(), [*known, *templates.names(PRODUCT)]):
        remedy = f"Did you mean {' or '.join(near)}?"
    else:
        remedy = f"Give the path of a job file, or put it into {site / 'nomad'}."
        remedy += f" That folder has: {', '.join(known)}" if known else ""
        remedy += (
            "\nFor a new application, paste its Compose file on the page: Cluster, Deploy job."
        )
    return InvalidRequest(f"There is no job {name[:200]!r}.", remedy=remedy)


def _plain_files(site: Path) -> list[tuple[str, Path]]:
    """The names and paths of the site's job files, other than templates."""
    found = ((_PLAIN.fullmatch(path.name), path) for path in sorted((site / "nomad").glob("*")))
    return [
        (match["name"], path)
        for match, path in found
        if match and path.is_file() and ("nomad" in match["ending"].lower() or _has_job(path))
    ]


def _has_job(path: Path) -> bool:
    """Whether a file holds a job, rather than variables or a part of a template."""
    with suppress(SetupFailed, OSError):
        return path.stat().st_size <= _MAX_BYTES and bool(_HAS_JOB.search(read_written(path)))
    return False
