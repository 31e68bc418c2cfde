"""Schedules made in Prefect's UI keep their meaning when a default changes."""

import pytest
from prefect.client.orchestration import SyncPrefectClient

from flows.runtime.former_defaults import keep_former_defaults
from tests.support.agent_prefect import PrefectStage, unique


def test_update_machines_does_not_reboot_unless_asked(prefect: PrefectStage) -> None:
    deployment = prefect.api("GET", "/deployments/name/update-machines/update-machines")
    assert deployment["parameter_openapi_schema"]["properties"]["reboot"]["default"] is False


@pytest.mark.parametrize(
    ("default", "own", "expected"),
    [(True, {}, True), (True, {"reboot": False}, False), (False, {}, None)],
    ids=["old deployment", "old deployment that never reboots", "new deployment"],
)
def test_schedules_that_rebooted_by_default_still_do(
    prefect: PrefectStage, default: bool, own: dict[str, bool], expected: bool | None
) -> None:
    flow = prefect.api("POST", "/flows/", {"name": unique("update")})["id"]
    given = {"silent": {"machines": ["a"]}, "explicit": {"machines": ["a"], "reboot": False}}
    new = {} if default else {"accept": {"default": None}}
    body = {
        "name": "update-machines",
        "flow_id": flow,
        "parameters": own,
        "parameter_openapi_schema": {"properties": {"reboot": {"default": default}} | new},
        "schedules": [
            {"schedule": {"cron": "0 3 * * *"}, "active": False, "slug": slug, "parameters": values}
            for slug, values in given.items()
        ],
    }
    made = prefect.api("POST", "/deployments/", body)["id"]
    later = {"type": "SCHEDULED", "state_details": {"scheduled_time": "2100-01-01T00:00:00Z"}}
    run = prefect.api("POST", f"/deployments/{made}/create_flow_run", {"state": later})["id"]
    try:
        with SyncPrefectClient(f"{prefect.settings.prefect_url}/api") as client:
            keep_former_defaults(client, client.read_deployment(made))
        schedules = {s["slug"]: s for s in prefect.api("GET", f"/deployments/{made}/schedules")}
        assert expected is (own | schedules["silent"]["parameters"]).get("reboot")
        assert ["a"] == schedules["silent"]["parameters"]["machines"]
        assert not schedules["silent"]["active"]
        accepted = {"accept": ["muster", "only-server", "job"]} if default else {}
        assert given["explicit"] | accepted == schedules["explicit"]["parameters"]
        assert expected is prefect.run(run)["parameters"].get("reboot")
    finally:
        prefect.api("DELETE", f"/flow_runs/{run}")
        prefect.api("DELETE", f"/deployments/{made}")
