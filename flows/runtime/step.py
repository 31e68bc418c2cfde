"""Run the steps of a flow as named Prefect tasks, so that its UI and TODO.md show them."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps
from typing import Any

from prefect import task
from prefect.client.schemas.objects import State
from prefect.logging import get_run_logger
from tenacity import stop_after_attempt

from clients.prefect.failures import STEP_FAILED
from fleet.home import active
from flows.runtime.masking import masked_errors
from flows.runtime.runs import current_run
from standalone.base import progress
from tasks.base.retry import LONGEST_DELAY, TRANSIENT, retry_transient

_MAX_DELAYS = 50  # Prefect's limit; later retries use the last one


def run_step[R](
    name: str, call: Callable[[], R], *, retry: bool = False, as_task: bool = True
) -> R:
    """Run `call`, by default as a task. With `retry`, transient errors are retried with backoff.

    The result is not stored: it may hold secrets, and a retried run must check the state again.
    """
    settings, log = current_run().settings, get_run_logger()
    active.require_active(settings)
    retries = settings.transient_retries if retry else 0
    if not as_task:
        with logged_as_step(name):
            return retry_transient(settings, log).copy(stop=stop_after_attempt(retries + 1))(call)
    delays = [settings.transient_retry_delay * 2**n for n in range(min(retries, _MAX_DELAYS))]

    def is_transient(task: Any, task_run: Any, state: State[Any]) -> bool:  # noqa: ARG001
        again = isinstance(state.data, TRANSIENT) and task_run.run_count <= retries
        if again:
            log.warning("%s Automatic retry %d of %d.", state.data, task_run.run_count, retries)
        return again

    @task(
        name=name,
        task_run_name=name,
        persist_result=False,
        retries=retries,
        retry_delay_seconds=[min(delay, LONGEST_DELAY) for delay in delays] or None,
        retry_condition_fn=is_transient,
    )
    def body() -> R:
        with masked_errors():
            return call()

    with logged_as_step(name):
        return body()


@contextmanager
def logged_as_step(name: str) -> Iterator[None]:
    """Track a step's progress. Log its name on failure: task states reach TODO.md too late."""
    try:
        with progress.tracked(name):
            yield
    except Exception:
        get_run_logger().error("%s%s", STEP_FAILED, name)
        raise


def step[**P, R](name: str, *, retry: bool = False) -> Callable[[Callable[P, R]], Callable[P, R]]:
    """Decorate a function so that each call of it is a step."""

    def decorate(function: Callable[P, R]) -> Callable[P, R]:
        @wraps(function)
        def run(*args: P.args, **kwargs: P.kwargs) -> R:
            return run_step(name, lambda: function(*args, **kwargs), retry=retry)

        return run

    return decorate
