"""A release's Prefect database keeps its schedule and runs when today's flows are deployed."""

import os
import pkgutil
from contextlib import closing
from pathlib import Path

import pytest

from clients.prefect.client import Prefect
from clients.prefect.environment import prefect_environment
from fleet.home.settings import Settings
from tests.conftest import free_port
from tests.support.agent_prefect import PrefectStage
from tests.support.flows import stage_environment
from tests.support.stored_homes import unpack_home


@pytest.mark.parametrize(
    ("release", "hour", "machines", "install_jq"),
    [
        pytest.param(
            "fb3ab1a9", 4, ("lab-1", "lab-2"), "d8515dcf-9f9f-4b0b-b79b-5fd01902f375", id="fb3ab1a9"
        ),
        pytest.param(
            "2e81fa88", 3, ("lab-1",), "781ee605-504b-466b-b89f-32754180ff32", id="2e81fa88"
        ),
        pytest.param(
            "cce39396", 3, ("lab-1",), "30bde294-c65b-4880-9d46-ca9a182b5dcd", id="cce39396"
        ),
        pytest.param(
            "56902f22", 3, ("lab-1",), "7059ad98-e1b9-418b-8ec2-2d60a76a2154", id="56902f22"
        ),
        pytest.param(
            "d33fccc1", 3, ("lab-1",), "caad881e-8038-4631-bd20-f137c707f235", id="d33fccc1"
        ),
    ],
)
def test_the_schedule_and_the_runs_survive_an_update(
    tmp_path: Path, release: str, hour: int, machines: tuple[str, ...], install_jq: str
) -> None:
    settings = Settings(home=unpack_home(release, tmp_path), prefect_port=free_port())
    environment = os.environ | stage_environment(settings) | prefect_environment(settings)
    # The stored runs grow older than `run_life`.
    environment["PREFECT_SERVER_SERVICES_DB_VACUUM_ENABLED"] = "events"
    server = PrefectStage(settings, environment)
    try:
        server.start()
        server.deploy()
        # A schedule starts the module that its deployment names, and modules move.
        for each in server.api("POST", "/deployments/filter", {}):
            if each["entrypoint"]:
                assert each["name"] == pkgutil.resolve_name(each["entrypoint"]).name
        with closing(Prefect(settings)) as prefect:
            [weekly] = prefect.schedules()
            assert ("update-machines", f"0 {hour} * * 0") == (weekly.deployment, weekly.cron)
            assert (machines, False) == (weekly.machines, weekly.parameters["reboot"])
            assert (6, hour) == (weekly.next_run.weekday(), weekly.next_run.hour)
            # Prefect refuses parameters that do not fit today's flow.
            run = prefect.create_run(
                "update-machines/update-machines", weekly.parameters, idempotency_key="k", name="n"
            )
            assert weekly.parameters == run.parameters

            done = prefect.run(install_jq)
            assert ("install-packages", "COMPLETED") == (done.deployment, done.state_type)
            prefect.cancel_schedule(weekly)
            assert () == prefect.schedules()
    finally:
        server.stop()
