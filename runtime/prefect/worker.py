"""`python -m runtime.prefect.worker worker start …`: Prefect's worker, quicker to start a run."""

from typing import Any

from prefect.cli import app
from prefect.settings import Settings


def remember_environment() -> None:
    """Convert Prefect's settings to variables only once.

    The worker does it twice for each run, which is half of its work. Prefect changes settings by
    making a copy, so the same object has the same values.
    """
    convert = Settings.to_environment_variables
    last: tuple[Settings, object, dict[str, str]] | None = None

    def remembered(self: Settings, *args: Any, **kwargs: Any) -> dict[str, str]:
        nonlocal last
        if last is None or last[0] is not self or last[1] != (args, kwargs):
            last = (self, (args, kwargs), convert(self, *args, **kwargs))
        return dict(last[2])

    Settings.to_environment_variables = remembered


async def _no_metadata(self: object) -> None:
    """Only Prefect Cloud uses it. Reading all packages for it can outlast the handshake, which a
    busy computer then repeats for ever.
    """


if __name__ == "__main__":
    from prefect.workers.base import BaseWorker

    remember_environment()
    BaseWorker._worker_metadata = _no_metadata
    app()
