"""The data of Mission Control's views, from a real API and a real Prefect server."""

import uuid
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from fleet.health.stored.checks import record_checks
from fleet.home import todo
from fleet.machines.readings.check import Check
from fleet.machines.readings.table import Readings
from fleet.models.offer import Offer
from tests.conftest import free_port
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.agent_prefect import PrefectStage, entry_of, unique
from tests.support.agent_web import WebStage, web_stage
from tests.support.live_socket import open_socket, receive_until, watch
from tests.support.waiting import wait_for


@pytest.fixture
def web(sqlite_api: Api, tmp_path: Path) -> Iterator[WebStage]:
    """An agent whose API runs, while Prefect and Nomad are down."""
    nomad = f"http://127.0.0.1:{free_port()}"
    with web_stage(tmp_path / "web", api_port=sqlite_api.settings.api_port, nomad_url=nomad) as web:
        web.settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
        web.settings.operator_key_file.write_text(OPERATOR_KEY)
        yield web


def test_a_source_that_is_down_fails_only_its_own_data(web: WebStage, sqlite_api: Api) -> None:
    sqlite_api.add("lab-1")
    parts = ("", "/history?hours=1", "/timeline", "/inspection", "/diagnosis", "/installation")
    expected = {
        **{f"machines/lab-1{part}": 200 for part in parts},
        **dict.fromkeys(("fleet", "cluster", "cluster/templates", "models", "todo", "keys"), 200),
        "conditions?language=de": 200,
        **dict.fromkeys(("runs?strict=true", "schedules", "models/plan", "cluster/jobs"), 503),
        **dict.fromkeys(("machines/nobody", "conversations"), 404),
    }
    with open_socket(web.url, web.key) as socket:
        first = watch(socket, *(f"/api/{path}" for path in expected))
    assert expected == {
        path.removeprefix("/api/"): 200 if "data" in message else message["problem"]["status"]
        for path, message in first.items()
    }
    with web.client() as client:
        assert [] == client.post("/api/notifications/test").json()
        assert 0 == client.get("/api/status").json()["needs_you"]


def test_two_clients_see_a_change_and_polling_ends_with_them(
    web: WebStage, sqlite_api: Api
) -> None:
    added = sqlite_api.add("lab-1")
    sqlite_api.call_home(added["token"], sqlite_api.report("lab-1"))
    with open_socket(web.url, web.key) as one, open_socket(web.url, web.key) as two:
        for socket in (one, two):
            [row] = watch(socket, "/api/fleet")["/api/fleet"]["data"]
            assert ("lab-1", "unknown", None) == (row["name"], row["status"], row["load"])
        now = datetime.now(UTC)
        check = Check(added["machine_id"], now, readings=Readings(at=now, load=1.5))
        with sqlite_api.registry.write() as session:
            record_checks(session, [check], sqlite_api.settings)
        for socket in (one, two):
            changed = receive_until(
                socket, lambda m: m["kind"] == "data" and "data" in m and m["data"][0]["load"]
            )
            assert 1.5 == changed[-1]["data"][0]["load"]
    wait_for("polling to end", lambda: not web.server.app.state.web.feeds.paths)


def test_the_page_gets_its_thresholds_from_the_api(tmp_path: Path) -> None:
    with web_stage(tmp_path, disk_full_percent=77) as web, web.client() as client:
        kinds = client.get("/api/readings").json()
    fields = ("disk_percent", "memory_percent", "temperature_celsius", "kernel")
    assert [77, 90, 85, None] == [kinds[field]["threshold"] for field in fields]
    assert "Temperatur" == kinds["temperature_celsius"]["label"]["de"]


def test_without_the_api_the_conditions_are_unknown(tmp_path: Path) -> None:
    with web_stage(tmp_path) as web, web.client() as client:
        assert 503 == client.get("/api/conditions").status_code
        assert client.get("/api/status").json()["needs_you"] is None


def test_a_button_runs_nothing_before_its_approval(web: WebStage) -> None:
    with web.client() as client:
        assert 422 == client.post("/api/tools/wipe").status_code
        body = {"arguments": {"machine": "lab-1"}, "language": "de-AT"}
        asked = client.post("/api/tools/wipe", json=body).json()["data"]["approval"]
        assert 403 == client.post(f"/api/approvals/{asked}/approve").status_code
        assert [] == web.tools.ran
        approved = client.post(f"/api/approvals/{asked}/approve", json={"typed": "lab-1"}).json()
    assert "de" == approved["language"]
    assert ["wiped lab-1"] == wait_for("the tool to run", lambda: web.tools.ran)


def test_a_failed_run_has_its_cause_log_and_plan(prefect: PrefectStage, tmp_path: Path) -> None:
    machine = unique("lab")
    deployment = prefect.api("GET", "/deployments/name/place-experts/place-experts")["id"]
    run = prefect.api(
        "POST", f"/deployments/{deployment}/create_flow_run", {"tags": [f"machine:{machine}"]}
    )["id"]
    prefect.log(run, "TASK [Copy the model]", "Authorization: Bearer abcdefghijklmnopqrstuvwxyz")
    prefect.show(run, "plan", "- lab-1: it fits.\n- lab-2: too little memory.", "")
    offer = Offer(model="big", title="Big", parts=(), talk_seconds=5, action_seconds=10)
    prefect.show(run, "offer", offer.model_dump_json(), "")
    prefect.set_state(run, "FAILED", "Flow run encountered an exception: The disk is full.")
    with (
        web_stage(tmp_path, prefect_port=prefect.settings.prefect_port) as web,
        web.client() as http,
    ):
        web.settings.todo_file.write_text(entry_of(run, "apt: no space"))
        [listed] = http.get("/api/runs", params={"machine": machine, "strict": True}).json()
        log = wait_for("the log", lambda: http.get(f"/api/runs/{run}").json()["log"])
        plan, [entry] = http.get("/api/models/plan").json(), http.get("/api/todo").json()
        assert 200 == http.get("/api/schedules").status_code
        assert offer.model_dump(mode="json") == http.get("/api/models/offer").json()["offer"]
    prefect.api("DELETE", f"/flow_runs/{run}")
    assert ("The disk is full.", True) == (listed["cause"], listed["retryable"])
    assert "TASK [Copy the model]" in str(log)
    assert "abcdefgh" not in str(log)
    assert (False, "lab-2: too little memory.") == (plan["applied"], plan["reasons"][1])
    assert ("Install packages", "apt: no space", run) == (
        entry["step"],
        entry["cause"],
        entry["run"],
    )


def test_a_failed_operation_has_a_subject_and_a_retry_only_if_its_run_has_failed(
    prefect: PrefectStage, tmp_path: Path, monkeypatch
) -> None:
    monkeypatch.setattr("agent_app.web.api.todo._PREFECT_SECONDS", 60)  # for a busy host

    def failed(flow: str, subject: str, state: str = "FAILED", **given: object) -> todo.Entry:
        deployment = prefect.api("GET", f"/deployments/name/{flow}/{flow}")["id"]
        body = {"parameters": {"machines": ["lab-1"], **given}}
        run = prefect.api("POST", f"/deployments/{deployment}/create_flow_run", body)["id"]
        prefect.set_state(run, state, "")
        title = f"{flow} {subject}"
        key = title.replace(" ", ":")
        return todo.Entry(
            datetime.now(UTC), key, "lab-1", f"{title} (start)", "No.", run, 1, "", ""
        )

    written = [
        failed("install-packages", "sudo-ldap", packages=["sudo-ldap"]),
        failed("install-packages", "vlc", "PENDING", packages=["vlc"]),
        failed("run-command", "sh -c 'sleep 7 & (true)'", command=["true"]),
    ]
    deleted = replace(written[0], flow="reboot-machines", flow_run_id=str(uuid.uuid4()))
    with (
        web_stage(tmp_path, prefect_port=prefect.settings.prefect_port) as web,
        web.client() as http,
    ):
        todo.update(web.settings.todo_file, [*written, deleted])
        listed = http.get("/api/todo").json()
    for each in written:
        prefect.api("DELETE", f"/flow_runs/{each.flow_run_id}")
    assert {"sudo-ldap": True, "vlc": False, "sh -c 'sleep 7 & (true)'": True, "": False} == {
        each["subject"]: each["retryable"] for each in listed
    }
