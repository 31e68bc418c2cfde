"""Keep known secrets out of all that a run's process writes: logs, errors, results and TODO.md.

A run has a process of its own, so one redactor can serve all its code, and Prefect's too.
"""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from typing import cast

from fleet.applications import known_secrets
from fleet.home.settings import Settings
from standalone.base import redaction
from standalone.base.errors import MusterError

_redact = redaction.Redactor()


def mask_process(settings: Settings) -> None:
    """From now on, every redactor and every log handler of this process masks known secrets."""
    redaction.hide_everywhere(known_secrets.redactor(settings).hide_known)
    for logger in ("", "prefect.flow_runs", "prefect.task_runs"):
        for handler in logging.getLogger(logger).handlers:
            handler.addFilter(_mask_record)


def masked[T](value: T) -> T:
    """A text redacted; any other value as it is."""
    return cast("T", _redact(value)) if type(value) is str else value


@contextmanager
def masked_errors() -> Iterator[None]:
    """Redact an error before Prefect stores its text as a state's message and as the result."""
    try:
        yield
    except MusterError as error:
        error.detail, error.remedy = _redact(error.detail), _redact(error.remedy)
        error.args = (error.detail,)
        raise
    except Exception as error:
        if (text := _redact(str(error))) == str(error):
            raise
        raise RuntimeError(f"{type(error).__name__}: {text}") from error


def _mask_record(record: logging.LogRecord) -> bool:
    record.msg, record.args = _redact(record.getMessage()), ()
    if record.exc_info:
        record.exc_text = _redact(logging.Formatter().formatException(record.exc_info))
        record.exc_info = None
    return True
