"""Prefect's database of fb3ab1a9 keeps its schedule and runs when today's flows are deployed."""

import os
from contextlib import closing
from pathlib import Path

from clients.prefect.client import Prefect
from clients.prefect.environment import prefect_environment
from fleet.settings import Settings
from tests.conftest import free_port
from tests.support.agent_prefect import PrefectStage
from tests.support.flows import stage_environment
from tests.support.stored_homes import unpack_home

INSTALL_JQ = "d8515dcf-9f9f-4b0b-b79b-5fd01902f375"


def test_the_schedule_and_the_runs_survive_an_update(tmp_path: Path) -> None:
    settings = Settings(home=unpack_home("fb3ab1a9", tmp_path), prefect_port=free_port())
    environment = os.environ | stage_environment(settings) | prefect_environment(settings)
    # The stored runs grow older than `run_life`.
    environment["PREFECT_SERVER_SERVICES_DB_VACUUM_ENABLED"] = "events"
    server = PrefectStage(settings, environment)
    try:
        server.start()
        server.deploy()
        with closing(Prefect(settings)) as prefect:
            [weekly] = prefect.schedules()
            assert ("update-machines", "0 4 * * 0") == (weekly.deployment, weekly.cron)
            assert (("lab-1", "lab-2"), False) == (weekly.machines, weekly.parameters["reboot"])
            assert (6, 4) == (weekly.next_run.weekday(), weekly.next_run.hour)
            # Prefect refuses parameters that do not fit today's flow.
            run = prefect.create_run(
                "update-machines/update-machines", weekly.parameters, idempotency_key="k", name="n"
            )
            assert weekly.parameters == run.parameters

            done = prefect.run(INSTALL_JQ)
            assert ("install-packages", "COMPLETED") == (done.deployment, done.state_type)
            prefect.cancel_schedule(weekly)
            assert () == prefect.schedules()
    finally:
        server.stop()
