"""Each patch changes what Prefect does. If a `stock` assertion fails, delete that patch."""

import json
import os
import subprocess
import sys

import pytest

from standalone.base.product import PRODUCT

# One new process observes Prefect before and after the patches, which cannot be undone.
OBSERVE = """
import gc
gc.disable()
import asyncio, json, sqlite3, sys
from contextlib import closing
import docket, httpx
from prefect.server.api import background_workers, collections
from prefect.server.database import provide_database_interface
from prefect.server.orchestration.core_policy import MinimalFlowPolicy
from prefect.server.schemas.states import StateType
from prefect.workers import base
from prefect.workers.process import ProcessWorker
from sqlalchemy import text
from runtime.prefect import patches

async def has_write_lock():
    async with provide_database_interface().session_context(begin_transaction=True) as session:
        await session.execute(text("SELECT * FROM sqlite_master"))
        with closing(sqlite3.connect(sys.argv[1], timeout=0)) as other:
            try:
                other.execute("BEGIN IMMEDIATE")
            except sqlite3.OperationalError as error:
                return error.sqlite_errorname == "SQLITE_BUSY"
    return False

async def hosts_asked():
    hosts = []
    async def fake_network(_client, request, **_):
        hosts.append(request.url.host)
        raise httpx.ConnectError("no network")
    httpx.AsyncClient.send = fake_network
    collections.GLOBAL_COLLECTIONS_VIEW_CACHE.clear()
    view = await collections.read_view_content("aggregate-worker-metadata")
    assert "process" in view["prefect"]
    return [*filter(None, hosts)]

async def reads_packages():
    reads = []
    base.distributions = lambda: reads.append(True) or []
    worker = ProcessWorker(work_pool_name="pool")
    await worker._worker_metadata()
    return bool(reads)

async def poll_seconds():
    async def fake_start(worker):
        raise LookupError(min(worker.minimum_check_interval, worker.scheduling_resolution))
    docket.Worker.__aenter__ = fake_start
    try:
        async with background_workers.background_worker(docket.Docket(url="memory://")):
            pass
    except LookupError as stop:
        return stop.args[0].total_seconds()

async def cancellation_rules():
    cancelling = (StateType.RUNNING, StateType.CANCELLING)
    return [each.__name__ for each in MinimalFlowPolicy.compile_transition_rules(*cancelling)]

async def observe():
    looks = (has_write_lock, hosts_asked, reads_packages, poll_seconds, cancellation_rules)
    return {look.__name__: await look() for look in looks}

async def main():
    stock = await observe()
    patches.lock_sqlite_at_begin()
    patches.poll_background_tasks_less_often()
    patches.use_bundled_collections()
    patches.skip_worker_metadata()
    patches.let_machines_finish()
    print(json.dumps([stock, await observe()]))

asyncio.run(main())
"""


@pytest.fixture(scope="module")
def observed(tmp_path_factory: pytest.TempPathFactory) -> list[dict[str, object]]:
    home = tmp_path_factory.mktemp("prefect")
    environment = {k: v for k, v in os.environ.items() if not k.startswith("PREFECT_")}
    environment |= {"PREFECT_HOME": str(home), "DO_NOT_TRACK": "1"}
    command = [sys.executable, "-c", OBSERVE, str(home / "prefect.db")]
    return json.loads(subprocess.check_output(command, env=environment, cwd=PRODUCT))


def test_a_transaction_holds_the_write_lock_from_its_beginning(observed):
    stock, patched = observed
    assert not stock["has_write_lock"]
    assert patched["has_write_lock"]


def test_background_tasks_are_polled_less_often(observed):
    stock, patched = observed
    assert 0.25 == stock["poll_seconds"]
    assert 0.75 == patched["poll_seconds"]


def test_the_catalogue_of_workers_is_not_fetched(observed):
    stock, patched = observed
    assert stock["hosts_asked"]
    assert [] == patched["hosts_asked"]


def test_the_workers_handshake_reads_no_packages(observed):
    stock, patched = observed
    assert stock["reads_packages"]
    assert not patched["reads_packages"]


def test_a_forced_cancellation_passes_a_rule_that_can_delay_it(observed):
    stock, patched = observed
    assert not [name for name in stock["cancellation_rules"] if "Cancel" in name]
    assert ["LetMachinesFinish", *stock["cancellation_rules"]] == patched["cancellation_rules"]
