"""The secrets that a home knows: the operator's, and those of its applications and other jobs."""

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

from fleet.applications import job_secrets
from fleet.cluster.jobs import names as job_names
from fleet.home.ansible_secrets import forms_of, read_secrets
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from standalone.base.redaction import Redactor

# A password like `root` or `1234` is also a part of other words and numbers.
WORD = re.compile(r"[a-z]{1,9}|\d{1,7}")


def redactor(settings: Settings) -> Redactor:
    """A redactor for all known secrets, also those of jobs that are deployed later.

    An unreadable secrets file is ignored, so that the failure it caused can still be recorded.
    """
    secrets = {}
    with suppress(SetupFailed, OSError):
        secrets = read_secrets(settings.secrets_file)
    return Redactor(forms_of(secrets), first=_hider(settings.home))


def _hider(home: Path) -> Callable[[str], str]:
    """A function that masks the secrets that the jobs have when it is called."""
    return lambda text: _of_jobs(home, job_secrets.changed_at(home)).hide_known(text)


def of_jobs(home: Path) -> Iterator[str]:
    """Each line of the jobs' secrets. An application's record stands in for a damaged file.

    A password that is a job's name is left out: its mask would hide the name, and give it away.
    """
    readable, is_complete = job_secrets.read_all(home)
    if not is_complete:
        with suppress(SetupFailed):
            for name in job_names.applications(home):
                with suppress(SetupFailed):
                    readable.append(job_secrets.read(home, name))
    lines = (line.strip() for each in readable for text in each.texts for line in text.splitlines())
    names = set(job_names.deployed(home))
    return (line for line in lines if line not in names and not job_secrets.has_any(home, line))


@lru_cache(maxsize=1)
def _of_jobs(home: Path, _changed: int) -> Redactor:
    texts = set(of_jobs(home))
    words = set(filter(WORD.fullmatch, texts))
    return Redactor(forms_of([*texts - words]), words=words)
