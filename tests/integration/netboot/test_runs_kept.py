"""What Prefect's server keeps: runs, as long as a setting says, and what its owner chose."""

import sqlite3
from contextlib import closing
from datetime import UTC, datetime, timedelta
from typing import Any

import yaml
from prefect.settings import PREFECT_API_URL, temporary_settings

from fleet.cluster import credentials
from fleet.home.settings import Settings
from flows.runtime import deployments, standing_schedules
from tests.support.agent_prefect import PrefectStage
from tests.support.waiting import wait_for


def ended_run(stage: PrefectStage) -> str:
    """A run that is over, and has a log; its id."""
    flow = stage.api("POST", "/flows/", {"name": "run-playbook"})
    run = stage.api("POST", "/flow_runs/", {"flow_id": flow["id"]})
    stage.set_state(run["id"], "COMPLETED")
    stage.log(run["id"], "a line")
    return run["id"]


def lines_of(stage: PrefectStage, run_id: str) -> int:
    return len(stage.api("POST", "/logs/filter", {"logs": {"flow_run_id": {"any_": [run_id]}}}))


def test_runs_older_than_the_setting_go_with_their_logs(prefect: PrefectStage) -> None:
    """At the server's start, and each hour from then on."""
    old, young = ended_run(prefect), ended_run(prefect)
    prefect.stop()
    life = timedelta(seconds=prefect.settings.run_life)
    with closing(sqlite3.connect(prefect.settings.home / "prefect" / "prefect.db")) as database:
        for run_id, age in ((old, life + timedelta(days=1)), (young, life - timedelta(days=1))):
            ended = f"{datetime.now(UTC) - age:%F %T.%f}"
            where = ("UPDATE flow_run SET end_time = ? WHERE id = ?", (ended, run_id))
            assert 1 == database.execute(*where).rowcount
        database.commit()
    prefect.start()
    wait_for("the end of the old run", lambda: not prefect.runs(id={"any_": [old]}), 60)
    wait_for("the end of its log", lambda: not lines_of(prefect, old), 60)
    assert 1 == lines_of(prefect, young)
    assert [young] == [run["id"] for run in prefect.runs(id={"any_": [old, young]})]


def test_deploying_repairs_deployments_and_keeps_the_owners_choices(prefect: PrefectStage) -> None:
    """Deleted and outdated deployments are restored, and the others are not written at all."""

    def read(name: str) -> dict[str, Any]:
        return prefect.api("GET", f"/deployments/name/{name}/{name}")

    def path(name: str) -> str:
        return f"/deployments/{read(name)['id']}"

    def crons(name: str) -> set[str]:
        return {each["schedule"]["cron"] for each in read(name)["schedules"]}

    before = {each["name"]: each for each in prefect.api("POST", "/deployments/filter", {})}
    chosen = {"paused": True, "parameters": {"limit": "node-3"}}
    prefect.api("PATCH", path("run-playbook"), chosen | {"tags": ["old"], "concurrency_limit": 2})
    invalid = {"parameter_openapi_schema": {"type": "object"}, "parameters": {"machine": []}}
    prefect.api("PATCH", path("provision-machine"), invalid)
    prefect.api("DELETE", path("check-backup"))
    schedules = f"{path('backup-cluster')}/schedules"
    [added] = prefect.api("POST", schedules, [{"schedule": {"cron": "0 3 1 1 *"}}])
    try:
        prefect.deploy()
        found = read("run-playbook")
        assert chosen == {name: found[name] for name in chosen}
        assert (["agent:write"], 2) == (found["tags"], found["global_concurrency_limit"]["limit"])
        assert {} == read("provision-machine")["parameters"]
        assert (True, {"17 4 * * 0"}) == (read("check-backup")["paused"], crons("check-backup"))
        assert {"37 2 * * *", "0 3 1 1 *"} == crons("backup-cluster")
        written = {
            name
            for name in deployments.recorded()
            if read(name)["updated"] != before[name]["updated"]
        }
        assert {"run-playbook", "provision-machine", "check-backup"} == written
    finally:
        undone = {"paused": False, "parameters": {}, "concurrency_limit": None}
        prefect.api("PATCH", path("run-playbook"), undone)
        prefect.api("DELETE", f"{schedules}/{added['id']}")


def test_muster_ends_only_its_own_pauses(prefect: PrefectStage, settings: Settings) -> None:
    """A home with a cluster is restored over an empty one, in which the schedules were paused."""
    names = ("backup-cluster", "check-cluster")
    ids = {name: prefect.api("GET", f"/deployments/name/{name}/{name}")["id"] for name in names}

    def pause_both() -> None:
        for each in ids.values():
            prefect.api("PATCH", f"/deployments/{each}", {"paused": True})

    def paused_after_update() -> list[str]:
        with temporary_settings({PREFECT_API_URL: f"{prefect.settings.prefect_url}/api"}):
            standing_schedules.update(settings)
        return [name for name in names if prefect.api("GET", f"/deployments/{ids[name]}")["paused"]]

    try:
        assert list(names) == paused_after_update()
        credentials.folder_of(settings).mkdir()
        credentials.mark_as_formed(settings)
        assert [] == paused_after_update()
        pause_both()
        assert list(names) == paused_after_update()

        # An older version's home has no list. A deployment that has run was paused by its owner.
        (settings.home / "prefect" / "paused.json").unlink()
        create = f"/deployments/{ids['check-cluster']}/create_flow_run"
        run = prefect.api("POST", create, {"tags": ["auto-scheduled"]})
        prefect.set_state(run["id"], "RUNNING")
        assert ["check-cluster"] == paused_after_update()
        prefect.api("DELETE", f"/flow_runs/{run['id']}")
    finally:
        pause_both()


def test_an_owners_entry_may_use_all_of_prefects_format(prefect, tmp_path, monkeypatch) -> None:
    entry = {
        "name": "yearly",
        "entrypoint": "flows/check_cluster.py:check_cluster",
        "description": "In {{ $MUSTER_WORK_POOL }}",
        "work_pool": {"name": "{{ $MUSTER_WORK_POOL }}"},
        "schedules": [{"interval": 3e7, "active": False}, {"cron": "0 3 1 1 *", "active": False}],
    }
    (tmp_path / "prefect.yaml").write_text(yaml.safe_dump({"pull": [], "deployments": [entry]}))
    monkeypatch.setenv("PREFECT_API_URL", url := f"{prefect.settings.prefect_url}/api")
    flow = prefect.api("GET", "/flows/name/check-cluster")
    old = {"name": "yearly", "flow_id": flow["id"], "paused": True}
    path = f"/deployments/{prefect.api('POST', '/deployments/', old)['id']}"
    try:
        with temporary_settings({PREFECT_API_URL: url}):
            deployments.deploy(prefect.settings.model_copy(update={"site": tmp_path}))
        found = prefect.api("GET", path)
        assert f"In {prefect.settings.work_pool}" == found["description"]
        assert (True, 2) == (found["paused"], len(found["schedules"]))
    finally:
        prefect.api("DELETE", path)


def test_a_poll_writes_only_the_deployments_that_were_not_ready(prefect: PrefectStage) -> None:
    flow = prefect.api("POST", "/flows/", {"name": "polled"})
    prefect.api("POST", "/work_pools/", {"name": "polled", "type": "process"})

    def polled(name: str) -> dict[str, Any]:
        """A new queue makes the server record this poll, and a new run answer it at once."""
        place = {"work_pool_name": "polled", "work_queue_name": name}
        made = prefect.api("POST", "/deployments/", {"name": name, "flow_id": flow["id"], **place})
        prefect.api("POST", "/flow_runs/", {"flow_id": flow["id"]})
        prefect.api("POST", "/work_pools/polled/get_scheduled_flow_runs", {})
        path = f"/deployments/{made['id']}"
        wait_for("its readiness", lambda: prefect.api("GET", path)["status"] == "READY", 60)
        return prefect.api("GET", path)

    try:
        first, _ = polled("first"), polled("second")
        now = prefect.api("GET", f"/deployments/{first['id']}")
        assert first["last_polled"] == now["last_polled"]
    finally:
        prefect.api("DELETE", f"/flows/{flow['id']}")
        prefect.api("DELETE", "/work_pools/polled")
