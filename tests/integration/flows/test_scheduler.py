"""Prefect's server works as Muster needs it, with the pinned versions of its dependencies."""

import asyncio
from datetime import UTC, datetime
from uuid import uuid4

from prefect.events.clients import PrefectEventSubscriber
from prefect.events.filters import EventFilter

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


def test_a_retry_is_not_told_of_the_cancellation_before_it(prefect: PrefectStage) -> None:
    """The worker subscribes for each attempt, and kills it on any such event."""
    run = f"prefect.flow-run.{uuid4()}"
    wanted = {"resource": {"id": [run]}}

    def cancel() -> str:
        event = {"id": str(uuid4()), "occurred": datetime.now(UTC).isoformat()}
        event |= {"event": "prefect.flow-run.Cancelling", "resource": {"prefect.resource.id": run}}
        prefect.api("POST", "/events", [event])
        return event["id"]

    async def first_heard() -> str:
        url = f"{prefect.settings.prefect_url}/api"
        async with (
            asyncio.timeout(60),
            PrefectEventSubscriber(url, EventFilter(**wanted)) as events,
        ):
            heard = asyncio.ensure_future(anext(events))
            while not heard.done():  # the server does not confirm a subscription
                cancel()
                await asyncio.wait([heard], timeout=1)
            return str(heard.result().id)

    earlier = cancel()
    wait_for(
        "its record", lambda: prefect.api("POST", "/events/filter", {"filter": wanted})["total"]
    )
    assert earlier != asyncio.run(first_heard())
