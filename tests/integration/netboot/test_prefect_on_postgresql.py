"""Prefect's PostgreSQL goes away in the middle of a run: nothing is lost, nothing is made twice."""

import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest
from pydantic import SecretStr
from sqlalchemy import create_engine, text

import clients.prefect.client
import netboot.dispatch.reconciler
from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.records import Provisioning
from fleet.machines.registry import machines, provisionings
from fleet.machines.registry.database import Registry
from fleet.machines.states import MachineState, ProvisioningState
from netboot.dispatch.outbox import Outbox
from netboot.dispatch.reconciler import Reconciler
from standalone.base import locks
from tests.conftest import free_port
from tests.integration.conftest import Api
from tests.support.agent_prefect import PrefectStage
from tests.support.flows import stage_environment
from tests.support.postgresql import Server, postgresql
from tests.support.waiting import wait_for

DEPLOYMENT = "handle-call-home"


@dataclass(frozen=True)
class Site:
    """The API, its outbox and reconciler before a Prefect whose database can be taken away."""

    api: Api
    database: Server
    prefect: PrefectStage
    outbox: Outbox
    reconciler: Reconciler
    orchestrator: Prefect

    def call_home(self, name: str) -> str:
        """The id of a new machine's provisioning."""
        answer = self.api.call_home(self.api.add(name)["token"], self.api.report(name))
        assert 202 == answer.status_code, answer.text
        self.outbox.wake()
        return answer.json()["job_id"]

    def provisioning(self, provisioning_id: str) -> Provisioning:
        with self.api.registry.read() as session:
            return provisionings.get(session, provisioning_id)

    def submitted(self, provisioning_id: str) -> Provisioning:
        """The provisioning once the outbox has handed it over."""
        wait_for(
            "the hand-over", lambda: self.provisioning(provisioning_id).flow_run_id is not None, 120
        )
        return self.provisioning(provisioning_id)

    def state(self, run_id: str) -> str:
        return self.orchestrator.runs([run_id])[run_id].state_type

    def reconciled(self) -> bool:
        try:
            self.reconciler.reconcile()
        except ServiceUnreachable:
            return False
        return True

    @contextmanager
    def without_database(self) -> Iterator[None]:
        """While this is entered, PostgreSQL does not run; afterwards Prefect answers again."""
        self.database.stop()
        try:
            yield
        finally:
            self.database.start()
        wait_for("Prefect to read again", self._reads, 120)

    def _reads(self) -> bool:
        try:
            self.orchestrator.ended_runs()
        except ServiceUnreachable:
            return False
        return True


@pytest.fixture(scope="module")
def prefect(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[PrefectStage, Server]]:
    """A Prefect server on a PostgreSQL of its own, with the deployment that the outbox wants."""
    with postgresql(free_port()) as database:
        engine = create_engine(f"{database.url()}/postgres", isolation_level="AUTOCOMMIT")
        with engine.connect() as connection:
            connection.execute(text("CREATE DATABASE prefect"))
        engine.dispose()
        settings = Settings(
            home=Path(tmp_path_factory.mktemp("prefect")),
            prefect_port=free_port(),
            prefect_database_url=SecretStr(f"{database.url('asyncpg')}/prefect"),
        )
        stage = PrefectStage(settings, stage_environment(settings))
        stage.start()
        try:
            pool = settings.work_pool
            stage.api("POST", "/work_pools/", {"name": pool, "type": "process"})
            flow = stage.api("POST", "/flows/", {"name": DEPLOYMENT})
            made = {"name": DEPLOYMENT, "flow_id": flow["id"], "work_pool_name": pool}
            stage.api("POST", "/deployments/", made)
            yield stage, database
        finally:
            stage.stop()


@pytest.fixture
def site(
    prefect: tuple[PrefectStage, Server], serve_api, registry: Registry, settings: Settings
) -> Iterator[Site]:
    """The site, its outbox at work, on each kind of registry."""
    stage, database = prefect
    api = serve_api(
        registry, settings, prefect_port=stage.settings.prefect_port, lost_run_grace=1.0
    )
    orchestrator = Prefect(api.settings)
    outbox = Outbox(api.settings, registry, orchestrator)
    reconciler = Reconciler(api.settings, registry, orchestrator)
    outbox.start()
    yield Site(api, database, stage, outbox, reconciler, orchestrator)
    outbox.stop()
    orchestrator.close()


def test_a_run_that_ended_meanwhile_comes_to_its_true_state(site: Site) -> None:
    """While the database is away the run stays what it was; then what became of it is told."""
    provisioning = site.submitted(site.call_home(f"node-{uuid.uuid4().hex[:6]}"))
    assert provisioning.flow_run_id is not None
    site.prefect.set_state(provisioning.flow_run_id, "RUNNING")
    path = locks.run_lock_path(site.api.settings.locks_dir, provisioning.flow_run_id)
    with locks.hold(path, what="run", timeout=60):
        with site.without_database():
            assert not site.reconciled()
            assert site.provisioning(provisioning.id).state not in {
                ProvisioningState.FAILED,
                ProvisioningState.SUCCEEDED,
            }
        wait_for("a pass of the reconciler", site.reconciled)
        assert "RUNNING" == site.state(provisioning.flow_run_id)
    # Its process is gone, and could not tell Prefect.
    wait_for(
        "the run's end",
        lambda: site.reconciled() and site.provisioning(provisioning.id).finished_at,
        120,
    )
    assert "CRASHED" == site.state(provisioning.flow_run_id)
    assert ProvisioningState.FAILED is site.provisioning(provisioning.id).state
    with site.api.registry.read() as session:
        assert MachineState.FAILED is machines.get(session, provisioning.machine_id).state


def test_a_call_home_meanwhile_is_kept_and_handed_over_once(site: Site) -> None:
    """It is answered 202, waits in the outbox, and becomes one run once Prefect can make it."""
    with site.without_database():
        ids = [site.call_home(f"node-{uuid.uuid4().hex[:6]}") for _ in range(3)]
        with pytest.raises(ServiceUnreachable):
            site.outbox.hand_over(site.provisioning(ids[0]))
        assert {ProvisioningState.QUEUED} == {
            site.provisioning(provisioning_id).state for provisioning_id in ids
        }
        assert 503 == site.api.http.get("/readyz").status_code
    runs = [site.submitted(provisioning_id).flow_run_id for provisioning_id in ids]
    assert 3 == len(set(runs))
    names = [site.prefect.run(str(run))["idempotency_key"] for run in runs]
    assert ids == names
    assert 3 == len(site.prefect.runs(idempotency_key={"any_": ids}))


def test_a_failure_is_told_however_many_runs_wait(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The runs of a classroom that wait for their turn hide none that failed without a hook."""
    monkeypatch.setattr(clients.prefect.client, "PAGE", 2)
    monkeypatch.setattr(netboot.dispatch.reconciler, "_HOOK_SECONDS", 0)
    ids = [site.call_home(f"node-{uuid.uuid4().hex[:6]}") for _ in range(4)]
    failed, *_ = [site.submitted(provisioning_id).flow_run_id for provisioning_id in ids]
    site.prefect.set_state(str(failed), "FAILED")
    wait_for("a pass of the reconciler", site.reconciled)
    assert failed in {entry.flow_run_id for entry in todo.read(site.api.settings.todo_file)}


def test_what_waits_for_a_retired_machine_is_cancelled(site: Site) -> None:
    """Its run would begin only to fail, and leave an entry that nothing heals."""
    name = f"node-{uuid.uuid4().hex[:6]}"
    provisioning = site.submitted(site.call_home(name))
    url = f"/api/v1/machines/{name}/retire"
    assert 200 == site.api.http.post(url, headers=site.api.as_operator).status_code
    wait_for("a pass of the reconciler", site.reconciled)
    assert "CANCELLED" == site.state(str(provisioning.flow_run_id))
    assert ProvisioningState.CANCELLED is site.provisioning(provisioning.id).state
