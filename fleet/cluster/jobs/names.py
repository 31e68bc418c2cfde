"""The names of deployed jobs, so that the chat knows one that has no file in the site folder."""

import re
from pathlib import Path

AGENT_JOB = "pipecatapp"

_PLAIN = re.compile(r"\w[\w.-]{0,99}", re.ASCII)


def remember(home: Path, job: str) -> None:
    """Record a job's name, unless it is too unusual to be said."""
    if _PLAIN.fullmatch(job):
        _folder(home).mkdir(mode=0o700, parents=True, exist_ok=True)
        (_folder(home) / job).touch()


def deployed(home: Path) -> list[str]:
    return [each.name for each in _folder(home).glob("*")]


def applications(home: Path) -> list[str]:
    """The jobs that fleet/applications/records.py has a record of."""
    return sorted(each.stem for each in (home / "jobs" / "applications").glob("*.json"))


def _folder(home: Path) -> Path:
    return home / "jobs" / "names"
