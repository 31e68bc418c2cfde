"""`python -m cli.up.prefect_worker worker start …`: Prefect's worker, quicker to start a run."""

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


if __name__ == "__main__":
    remember_environment()
    app()
