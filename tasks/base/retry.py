"""Retry transient errors only."""

import logging
from typing import Any

from tenacity import RetryCallState, Retrying, retry_if_exception_type, wait_exponential

from clients import errors
from fleet.home.settings import Settings
from standalone.base.errors import MirrorUnreachable, PackagesLocked, Unreachable

TRANSIENT = (Unreachable, errors.ServiceUnreachable, PackagesLocked, MirrorUnreachable)
LONGEST_DELAY = 300.0

Log = logging.Logger | logging.LoggerAdapter[Any]


def retry_transient(settings: Settings, log: Log) -> Retrying:
    """Retry after TRANSIENT errors, up to `settings.transient_retries` times; log each wait.

    The delay starts at `settings.transient_retry_delay` seconds and doubles. A locked package
    database is retried for `settings.lock_timeout` seconds, because an unattended upgrade takes
    long on an old PC. The last error is raised unchanged.
    """
    return Retrying(
        retry=retry_if_exception_type(TRANSIENT),
        stop=lambda state: _has_waited_enough(state, settings),
        wait=wait_exponential(multiplier=settings.transient_retry_delay, max=LONGEST_DELAY),
        before_sleep=lambda state: _tell(state, settings.transient_retries, log),
        reraise=True,
    )


def _has_waited_enough(state: RetryCallState, settings: Settings) -> bool:
    error = state.outcome.exception() if state.outcome else None
    if isinstance(error, PackagesLocked) and settings.transient_retries:
        return (state.seconds_since_start or 0.0) >= settings.lock_timeout
    return state.attempt_number > settings.transient_retries


def _tell(state: RetryCallState, retries: int, log: Log) -> None:
    error = state.outcome.exception() if state.outcome else None
    wait = state.next_action.sleep if state.next_action else 0.0
    number = f"{state.attempt_number}"
    number += "" if isinstance(error, PackagesLocked) else f" of {retries}"
    log.warning("%s Automatic retry %s in %.0f s.", error, number, wait)
