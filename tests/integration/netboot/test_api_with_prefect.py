"""What the API answers from Prefect, asked of a real Prefect server without a worker."""

import time
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from datetime import UTC, datetime
from typing import Any

import pytest

from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect
from fleet.home.settings import Settings
from fleet.machines.records import Provisioning
from fleet.machines.registry import machines, provisionings
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.states import ProvisioningState
from monitor.address_watch import AddressWatch
from netboot.dispatch import provisioning_control
from netboot.dispatch.outbox import HANDLE_CALL_HOME, Outbox
from standalone.base.errors import IllegalTransition
from tests.conftest import free_port
from tests.support.agent_prefect import PrefectStage
from tests.support.health import add_ready


@pytest.fixture
def handed_over(
    serve_api: Callable[..., Any], sqlite_url: str, settings: Settings, prefect: PrefectStage
) -> Iterator[tuple[Any, Provisioning]]:
    """An API before that Prefect, and a provisioning that the outbox has handed over."""
    registry = open_registry(sqlite_url)
    api = serve_api(registry, settings, prefect_port=prefect.settings.prefect_port)
    token = api.add("node-3")["token"]
    provisioning_id = api.call_home(token, api.report("node-3")).json()["job_id"]
    orchestrator = Prefect(api.settings)
    with registry.read() as session:
        queued = provisionings.get(session, provisioning_id)
    outbox, deadline = Outbox(api.settings, registry, orchestrator), time.monotonic() + 60
    while _provisioning(registry, provisioning_id).flow_run_id is None:
        assert time.monotonic() < deadline, "Prefect took no run in 60 s"
        # Its SQLite may be busy, and then the outbox would come again.
        with suppress(ServiceUnreachable):
            outbox.hand_over(queued)
    orchestrator.close()
    yield api, _provisioning(registry, provisioning_id)
    registry.close()


def _provisioning(registry: Registry, provisioning_id: str) -> Provisioning:
    with registry.read() as session:
        return provisionings.get(session, provisioning_id)


def _run_state(prefect: PrefectStage, provisioning: Provisioning) -> tuple[str, str]:
    state = prefect.run(str(provisioning.flow_run_id))["state"]
    return state["type"], state["name"]


def test_with_prefect_up_muster_is_ready(handed_over) -> None:
    """/readyz is 200 once the database and Prefect answer."""
    api, _ = handed_over
    assert (200, {"status": "ok"}) == (
        api.http.get("/readyz").status_code,
        api.http.get("/readyz").json(),
    )


def test_the_log_is_prefects_without_secrets(handed_over, prefect: PrefectStage) -> None:
    """A provisioning's log holds its run's lines in order, as plain text, with secrets masked."""
    api, provisioning = handed_over
    url = f"/api/v1/jobs/{provisioning.id}/log"
    empty = api.http.get(url, headers=api.as_operator)
    assert (200, "") == (empty.status_code, empty.text)
    lines = [
        {
            "name": "test",
            "level": 20,
            "message": message,
            "flow_run_id": provisioning.flow_run_id,
            "timestamp": f"2026-11-24T10:00:0{number}Z",
        }
        for number, message in enumerate(["first", "password=hunter2 <b>"])
    ]
    prefect.api("POST", "/logs/", lines)
    answer = api.http.get(url, headers=api.as_operator)
    assert "text/plain; charset=utf-8" == answer.headers["content-type"]
    assert "2026-11-24 10:00:00 first\n2026-11-24 10:00:01 password=[redacted] <b>\n" == answer.text


def test_cancel_reaches_the_run(handed_over, prefect: PrefectStage) -> None:
    """Cancelling a provisioning that Prefect has asks Prefect to end its run."""
    api, provisioning = handed_over
    answer = api.http.post(f"/api/v1/jobs/{provisioning.id}/cancel", headers=api.as_operator)
    assert (200, "submitted") == (answer.status_code, answer.json()["state"])
    assert _run_state(prefect, provisioning)[0] in {"CANCELLING", "CANCELLED"}


def test_a_provisioning_that_is_cancelled_while_it_is_submitted_does_nothing(
    handed_over, prefect: PrefectStage
) -> None:
    """Prefect made a run, but its answer came too late; a retry finds that run."""
    api, _ = handed_over
    token = api.add("node-4")["token"]
    provisioning = _provisioning(
        api.registry, api.call_home(token, api.report("node-4")).json()["job_id"]
    )
    orchestrator = Prefect(api.settings)
    parameters = {"machine_id": provisioning.machine_id, "job_id": provisioning.id}
    run = orchestrator.create_run(
        HANDLE_CALL_HOME, parameters, idempotency_key=provisioning.id, name="late"
    )
    url = f"/api/v1/jobs/{provisioning.id}"
    assert "cancelled" == api.http.post(f"{url}/cancel", headers=api.as_operator).json()["state"]
    with pytest.raises(IllegalTransition), api.registry.write() as session:
        provisionings.started(session, provisioning.id, run.id, now=datetime.now(UTC))
    provisioning_control.cancel_late_runs(api.registry, orchestrator)
    provisioning = _provisioning(api.registry, provisioning.id)
    assert (ProvisioningState.CANCELLED, run.id) == (provisioning.state, provisioning.flow_run_id)
    assert _run_state(prefect, provisioning)[0] in {"CANCELLING", "CANCELLED"}
    assert 200 == api.http.post(f"{url}/retry", headers=api.as_operator).status_code
    orchestrator.close()


def test_retry_awakes_the_same_run(handed_over, prefect: PrefectStage) -> None:
    """Retrying a failed provisioning lets its own run run again, as the UI's Retry does."""
    api, provisioning = handed_over
    failed = {"state": {"type": "FAILED", "name": "Failed"}, "force": True}
    prefect.api("POST", f"/flow_runs/{provisioning.flow_run_id}/set_state", failed)
    with api.registry.write() as session:
        provisionings.ended(
            session,
            provisioning.id,
            ProvisioningState.FAILED,
            now=datetime.now(UTC),
            reason="the role",
        )
    answer = api.http.post(f"/api/v1/jobs/{provisioning.id}/retry", headers=api.as_operator)
    assert 200 == answer.status_code, answer.text
    assert ("SCHEDULED", "AwaitingRetry") == _run_state(prefect, provisioning)
    assert provisioning.flow_run_id == _provisioning(api.registry, provisioning.id).flow_run_id


@pytest.mark.parametrize("state", ["PENDING", "RUNNING"])
def test_retry_does_not_begin_a_run_twice(handed_over, prefect: PrefectStage, state: str) -> None:
    """A retry that was asked for twice, or too early, leaves a run alone that is under way."""
    api, provisioning = handed_over
    begun = {"state": {"type": state, "name": state.title()}, "force": True}
    prefect.api("POST", f"/flow_runs/{provisioning.flow_run_id}/set_state", begun)
    answer = api.http.post(f"/api/v1/jobs/{provisioning.id}/retry", headers=api.as_operator)
    assert (409, "illegal-transition") == (answer.status_code, answer.json()["type"][10:])
    assert (state, state.title()) == _run_state(prefect, provisioning)


def test_retry_of_a_run_that_is_gone_makes_another(handed_over, prefect: PrefectStage) -> None:
    """A provisioning whose run was deleted from Prefect goes back into the outbox."""
    api, provisioning = handed_over
    prefect.api("DELETE", f"/flow_runs/{provisioning.flow_run_id}")
    with api.registry.write() as session:
        provisionings.ended(
            session, provisioning.id, ProvisioningState.FAILED, now=datetime.now(UTC), reason="gone"
        )
    answer = api.http.post(f"/api/v1/jobs/{provisioning.id}/retry", headers=api.as_operator)
    assert (200, "queued") == (answer.status_code, answer.json()["state"])
    assert _provisioning(api.registry, provisioning.id).flow_run_id is None


def test_each_new_address_starts_one_run_despite_outages_and_restarts(
    make_registry, sqlite_url: str, settings: Settings, prefect: PrefectStage
) -> None:
    registry = make_registry(sqlite_url)
    add_ready(registry, "pc-1", address="127.0.0.7")

    def move(address: str) -> None:
        with registry.write() as session:
            machines.readdress(session, "pc-1", address, now=datetime.now(UTC))

    def runs_after(watch: AddressWatch) -> int:
        watch.start_flow()
        named = {"flow_runs": {"name": {"any_": ["new addresses"]}}}
        return prefect.api("POST", "/flow_runs/count", named)

    stopped = Settings(home=settings.home, prefect_port=free_port())
    with closing(Prefect(prefect.settings)) as up, closing(Prefect(stopped)) as down:
        watch, waiting = (AddressWatch(settings, registry, each) for each in (up, down))
        assert 0 == runs_after(watch)
        move("127.0.0.8")
        for _ in range(2):
            with pytest.raises(ServiceUnreachable):
                waiting.start_flow()
        assert [1, 1] == [runs_after(AddressWatch(settings, registry, up)), runs_after(watch)]
        move("127.0.0.7")
        assert 2 == runs_after(watch)
