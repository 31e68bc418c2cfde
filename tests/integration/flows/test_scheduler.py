"""Prefect's scheduler works with the pinned versions of its dependencies."""

from tests.support.agent_prefect import PrefectStage
from tests.support.flows import wait_for


def test_a_cron_schedule_creates_runs(prefect: PrefectStage) -> None:
    flow = prefect.api("POST", "/flows/", {"name": "nightly"})["id"]
    body = {"name": "nightly", "flow_id": flow, "schedules": [{"schedule": {"cron": "0 3 * * *"}}]}
    deployment = prefect.api("POST", "/deployments/", body)["id"]
    wanted = {"any_": [deployment]}
    try:
        wait_for("the scheduler", lambda: bool(prefect.runs(deployment_id=wanted)), 180)
        assert {"SCHEDULED"} == {run["state"]["type"] for run in prefect.runs(deployment_id=wanted)}
    finally:
        prefect.api("DELETE", f"/deployments/{deployment}")
