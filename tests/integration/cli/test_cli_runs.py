"""`muster runs` against Prefect. There is no worker, so the tests set the runs' states."""

import json
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from uuid import uuid4

import httpx
import pytest
from typer.testing import CliRunner

from cli.main import app
from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect
from fleet.machines.operations.results import RESULTS
from fleet.machines.registry import provisionings
from fleet.machines.states import ProvisioningState
from runtime.terminal import flow_run
from runtime.terminal.flow_run import RunFailed, follow
from tests.integration.agent_app.tools.test_operation_tools import site
from tests.support import enrolled
from tests.support.waiting import wait_for

__all__ = ["site"]


@pytest.fixture
def runs(site):
    return lambda line, answer="": CliRunner().invoke(
        app, f"runs {line}", input=answer, env=site.to_environment()
    )


def create(prefect, name, /, **parameters):
    deployment = prefect.api("GET", f"/deployments/name/{name}/{name}")["id"]
    body = {"parameters": parameters}
    return prefect.api("POST", f"/deployments/{deployment}/create_flow_run", body)["id"]


def test_a_failed_operation_is_explained_once_and_retried_where_it_failed(site, prefect, runs):
    run = create(prefect, "run-command", machines=["lab-1", "lab-2"], command=["date"])
    rows = [
        {"machine": "lab-1", "status": "ok", "outcome": "ran"},
        {"machine": "lab-2", "status": "failed", "outcome": "failed", "detail": "No space left"},
    ]
    table = {"key": RESULTS, "type": "table", "data": json.dumps(rows), "flow_run_id": run}
    prefect.api("POST", "/artifacts/", table)
    prefect.log(run, "FAILED: lab-2: Copy it: No space left")
    prefect.set_state(run, "FAILED", "Failed on lab-2: No space left")
    assert run == json.loads(runs("list --state failed --on classroom --json").stdout)[0]["id"]
    assert run[-8:] in runs("list").stdout
    assert run not in [each["id"] for each in json.loads(runs("list --on db-1 --json").stdout)]
    assert 1 == runs("show lab-2").stdout.count("No space left")
    assert "Copy it" in runs(f"logs {run[-8:]}").stdout
    assert ["lab-2"] == json.loads(runs("retry failed --plan --json").stdout)["parameters"][
        "machines"
    ]
    told = []
    with closing(Prefect(site)) as client, pytest.raises(RunFailed) as failure:
        follow(site, client, client.run(run), told.append, 0)
    assert ([], "The run ended as failed: Failed on lab-2.") == (told, failure.value.detail)


def test_a_run_is_cancelled_and_resumed_only_with_consent(site, prefect, runs):
    run = create(prefect, "check-cluster")
    assert 1 == runs(f"cancel {run}", "n\n").exit_code
    assert 0 == runs(f"cancel {run} --plan").exit_code
    assert "is waiting" in str(runs(f"retry {run} -y").exception)
    assert "cancelled" == json.loads(runs(f"cancel {run} -y --json").stdout)["state"]
    prefect.log(run, "The first attempt")
    with closing(Prefect(site)) as client, ThreadPoolExecutor() as pool:
        retried = pool.submit(runs, f"retry {run}", "y\n")
        try:
            wait_for("the retry", lambda: retried.done() or not client.run(run).has_ended)
        finally:
            prefect.set_state(run, "COMPLETED", "")
    assert "has completed" in retried.result().stdout
    assert "first attempt" not in retried.result().output
    log = CliRunner().invoke(app, "audit --json", env=site.to_environment())
    assert ["retry_run", "cancel_run"] == [each["action"] for each in json.loads(log.stdout)[:2]]


def test_a_provisioning_without_a_run_is_cancelled_and_retried(sqlite_api, runs):
    registry = sqlite_api.registry
    queued = enrolled.accepted(registry, enrolled.add(registry)[1])

    def state():
        with registry.read() as session:
            return provisionings.get(session, queued).state

    assert "already queued" in str(runs("retry node-1").exception)
    assert (0, "queued") == (runs("cancel node-1 --plan").exit_code, state())
    assert "cancelled" == json.loads(runs("cancel node-1 --json").stdout)["state"] == state()
    for wanted, succeeds, said in [("node-1", False, "It broke."), (queued, True, "is ready")]:
        with ThreadPoolExecutor() as pool:
            retried = pool.submit(runs, f"retry {wanted}")
            wait_for("the retry", lambda retried=retried: retried.done() or state() == "queued")
            run_and_end(registry, queued, succeeds=succeeds)
        assert said in f"{retried.result().stdout} {retried.result().exception}"


def run_and_end(registry, provisioning_id, *, succeeds):
    """As a worker does, but in a run that Prefect does not know."""
    now = datetime.now(UTC)
    with registry.write() as session:
        provisionings.started(session, provisioning_id, str(uuid4()), now=now)
        if succeeds:
            provisionings.succeeded(session, provisioning_id, now=now)
        else:
            failed = ProvisioningState.FAILED
            provisionings.ended(session, provisioning_id, failed, now=now, reason="It broke.")


def test_an_application_is_not_called_an_expert(prefect, runs):
    run = create(prefect, "deploy-expert", name="notes")
    prefect.set_state(run, "COMPLETED", "")
    assert all("deploy notes" in runs(line).stdout for line in ("list", f"show {run}"))
    assert "deploy-expert notes" == json.loads(runs(f"show {run} --json").stdout)["what"]


def test_an_irreversible_run_is_not_simply_resumed(prefect, runs):
    run = create(prefect, "recover-cluster")
    prefect.set_state(run, "FAILED", "No server answers.")
    assert "needs a new preview" in str(runs(f"retry {run} -y").exception)
    assert "No recent run" in str(runs("show nonsense").exception)


def test_a_failed_task_is_still_printed_after_ctrl_c(site, prefect):
    run, told = create(prefect, "check-cluster"), []
    prefect.log(run, "FAILED: lab-2: Copy it: No space left")
    prefect.log(run, "Going on with lab-1")

    def tell(text):
        if "Going on" in text:
            raise KeyboardInterrupt
        told.append(text)

    with closing(Prefect(site)) as client, pytest.raises(KeyboardInterrupt):
        follow(site, client, client.run(run), tell)
    prefect.set_state(run, "CANCELLED")
    assert ["FAILED: lab-2: Copy it: No space left"] == [each.partition(" ")[2] for each in told]


def test_a_run_is_started_once_and_followed_although_responses_time_out(site, prefect, monkeypatch):
    send, asked, created, told = httpx.Client.send, set(), set(), []

    def lose_first_response(client, request):
        response, path = send(client.http, request), request.url.path
        if path.endswith("/create_flow_run") and (run := response.json()["id"]) not in created:
            created.add(run)
            prefect.log(run, "All is well")
            prefect.set_state(run, "COMPLETED", "")
        if path in asked:
            return response
        asked.add(path)
        return httpx.ReadTimeout("")

    monkeypatch.setattr(Prefect, "_sent", lose_first_response)
    monkeypatch.setattr(flow_run, "_SLOWEST_FOLLOW_SECONDS", 0.01)
    flow_run.run_to_end(site, flow_run.CHECK_CLUSTER, {}, tell=told.append)
    assert (1, ["All is well"]) == (len(created), [line.partition(" ")[2] for line in told])


def test_a_stopped_prefect_fails_a_start_at_once_and_a_wait_later(site, monkeypatch, capsys):
    monkeypatch.setattr(flow_run, "_RESTART_SECONDS", 1)
    with closing(Prefect(site)) as client:
        monkeypatch.setattr(client, "_sent", lambda _: httpx.ConnectError(""))
        with pytest.raises(ServiceUnreachable):
            flow_run.start(client, flow_run.CHECK_CLUSTER, {})
        assert "" == capsys.readouterr().err
        with pytest.raises(ServiceUnreachable):
            list(flow_run.lines_until(client, lambda: "a-run", lambda: False))
        assert 1 == capsys.readouterr().err.count("Retrying")
