"""A home that the tests of one file use in turn, so that `up` deploys the flows only once."""

import shutil
from pathlib import Path

from fleet.home.settings import Settings
from tests.conftest import free_port


def reused_home(home: Path) -> Settings:
    """Empty `home` except for Prefect's data, and return settings with it and with new ports."""
    kept = {home / "prefect", home / "run", home / "run" / "deployed"}
    for path in {*home.glob("*"), *home.glob("run/*")} - kept:
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()
    return Settings(home=home, api_port=free_port(), prefect_port=free_port())
