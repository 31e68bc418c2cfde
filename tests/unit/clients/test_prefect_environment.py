"""What Prefect's processes are told by variables."""

from pathlib import Path

from clients.prefect.environment import prefect_environment
from fleet.home.settings import Settings


def test_prefect_writes_into_the_home_alone(tmp_path: Path):
    """On a control node the packages' folder is read-only, and its pages are made at the start."""
    variables = prefect_environment(Settings(home=tmp_path))
    written = ("PREFECT_HOME", "PREFECT_LOCAL_STORAGE_PATH", "PREFECT_SERVER_UI_STATIC_DIRECTORY")
    assert all(tmp_path in Path(variables[name]).parents for name in written)
