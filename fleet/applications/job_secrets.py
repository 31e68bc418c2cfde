"""Keep the values of jobs' secret variables in the home."""

import hashlib
from functools import lru_cache
from pathlib import Path

from fleet.applications import records
from fleet.cluster.jobs.secrets import _DISTINCT, Hide, Secrets
from fleet.home.state.reading import DamagedFile, read_json, read_or_warn, warn_once
from standalone.base.atomic_files import atomic_write
from standalone.base.redaction import MASK


def read(home: Path, job: str) -> Secrets:
    """A job's stored secrets. Raises DamagedFile, so that no new password replaces one in use.

    An application's record also has its secrets, so for an application the damage is only logged.
    """
    try:
        return read_json(home, _path(home, job), Secrets) or Secrets()
    except DamagedFile as error:
        if (deployed := records.deployed(home, job)) is None:
            raise
        warn_once(str(error))
        return deployed.secrets()


def keep(home: Path, job: str, secrets: Secrets) -> None:
    """Record the secrets of the deployed version. Earlier secrets stay masked."""
    if texts := read(home, job).then(secrets).texts:
        path = _path(home, job)
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        atomic_write(path, Secrets(values=secrets.values, texts=texts).model_dump_json(), 0o600)


def hide(home: Path, job: str, secrets: Secrets) -> None:
    """Mask the secrets of a version that may yet be rolled back, without changing stored values."""
    keep(home, job, Secrets(values=read(home, job).values, texts=secrets.texts))


def hide_in_output(home: Path, text: str) -> str:
    """Mask all jobs' secrets in a job's output, or the whole output if some are unreadable."""
    try:
        return _hider_of_all(home, changed_at(home))(text)
    except DamagedFile as error:
        return text and f"{MASK} {error.detail}"


def has_any(home: Path, job: str) -> bool:
    return _path(home, job).exists()


def changed_at(home: Path) -> int:
    """When any job's secrets last changed, in nanoseconds; 0 if there are none."""
    try:
        return _folder(home).stat().st_mtime_ns
    except FileNotFoundError:
        return 0


def read_all(home: Path) -> tuple[list[Secrets], bool]:
    """The secrets in the readable files, and whether those are all."""
    found = [read_or_warn(home, each, Secrets) for each in _folder(home).glob("*.json")]
    return [each for each in found if each], all(found)


@lru_cache(maxsize=1)
def _hider_of_all(home: Path, _changed: int) -> Hide:
    found = filter(None, (read_json(home, each, Secrets) for each in _folder(home).glob("*.json")))
    texts = (text for each in found for text in each.texts if len(text) >= _DISTINCT)
    return Secrets(texts=tuple(texts)).hider()


def _folder(home: Path) -> Path:
    return home / "jobs" / "secrets"


def _path(home: Path, job: str) -> Path:
    name = hashlib.sha256(job.encode(errors="replace")).hexdigest()[:32]
    return _folder(home) / f"{name}.json"
