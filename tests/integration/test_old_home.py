"""A home that commit 37685d7 stored opens completely, and can be used."""

import asyncio
import json
import shutil
import tarfile
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml
from sqlalchemy import MetaData, create_engine, select

from agent_app.approvals.queue import ApprovalQueue
from agent_app.events import Hub
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.embedder import LazyEmbedder
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.storage.store import Store
from fleet import todo
from fleet.hardware import Disk, Nic
from fleet.redaction import Redactor
from fleet.registry import events, jobs, machines
from fleet.registry.database import Registry
from fleet.registry.tables import TokenRow
from fleet.settings import Settings
from fleet.states import JobState, MachineState
from tasks import inventory, ssh
from tests.integration.fleet.test_registry_upgrade import migrate

HOME = Path(__file__).parent.parent / "data" / "home-37685d7.tgz"
FACT = "lab-1 stands under the stairs"


@pytest.fixture(scope="module")
def unpacked(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("old")
    with tarfile.open(HOME) as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)  # not in Python 3.11.2
        archive.extractall(folder)
    return folder / "var"


@pytest.fixture
def old(unpacked: Path, tmp_path: Path) -> Settings:
    """Settings over a copy of the home."""
    return Settings(home=shutil.copytree(unpacked, tmp_path / "home"))


@pytest.fixture(params=["sqlite", "postgresql"])
def registry(
    old: Settings, request: pytest.FixtureRequest, make_registry: Callable[[str], Registry]
) -> Registry:
    """The old registry, and its rows on PostgreSQL, each opened by today's code."""
    url = f"sqlite:///{old.home / 'registry.db'}"
    if request.param == "postgresql":
        url, source = request.getfixturevalue("postgresql_url"), create_engine(url)
        migrate(url, "0002")
        target, tables = create_engine(url), MetaData()
        tables.reflect(source)
        with source.connect() as rows, target.begin() as copy:
            for table in tables.sorted_tables:
                found = [dict(row) for row in rows.execute(select(table)).mappings()]
                if table.name == "events":  # PostgreSQL counts them itself
                    found = [{name: row[name] for name in row if name != "id"} for row in found]
                if found and table.name != "alembic_version":
                    copy.execute(table.insert(), found)
        source.dispose()
        target.dispose()
    return make_registry(url)


def test_machines_jobs_events_and_tokens_are_there(registry: Registry) -> None:
    """With the hardware in today's form, and every token with its state."""
    with registry.read() as session:
        lab, node = machines.listing(session)
        [job] = jobs.listing(session)
        timeline = events.timeline(session, lab.id)
        spent = session.scalars(select(TokenRow.spent_at).order_by(TokenRow.created_at)).all()
    assert ("lab-1", MachineState.READY, "10.213.0.98") == (lab.name, lab.state, lab.address)
    assert ("node-2", MachineState.APPROVED, None) == (node.name, node.state, node.hardware)
    assert lab.hardware is not None
    assert (2, 25_276_178_432, 4) == (
        lab.hardware.cores,
        lab.hardware.memory_bytes,
        lab.hardware.x86_64_level,
    )
    disk = Disk(
        name="vda",
        size_bytes=274_877_906_944,
        serial="overlayblk",
        rotational=True,
        removable=False,
    )
    assert (disk,) == lab.hardware.disks
    assert (Nic(name="eth0", mac="ea:15:84:22:77:3b", speed_mbit=10_000),) == lab.hardware.nics
    assert (lab.id, JobState.SUCCEEDED) == (job.machine_id, job.state)
    assert ["added", "call-home", "called-home"] == [event.kind for event in timeline[:3]]
    assert [True, False] == [moment is not None for moment in spent]


def test_the_registry_goes_on(registry: Registry) -> None:
    """New rows fit beside the old ones."""
    now = datetime.now(UTC)
    with registry.write() as session:
        new = machines.add(session, "node-3", now=now)
        machines.retire(session, "lab-1", now=now)
    with registry.read() as session:
        assert ["node-2", "node-3"] == [each.name for each in machines.listing(session)]
        assert ["added"] == [event.kind for event in events.timeline(session, new.id)]


def test_the_inventory_and_the_keys_stay(
    old: Settings, make_registry: Callable[..., Registry]
) -> None:
    """Ansible reaches the old machine with the key and the host keys that it knows."""
    key = old.ssh_key_file.read_bytes()
    before = yaml.safe_load((old.inventory_dir / inventory.FILE_NAME).read_text())
    with make_registry(f"sqlite:///{old.home / 'registry.db'}").read() as session:
        fleet = machines.listing(session)
    assert ("lab-1",) == inventory.refresh(old, lambda: fleet).machines
    after = yaml.safe_load((old.inventory_dir / inventory.FILE_NAME).read_text())
    [was], [now] = (view["machines"]["hosts"].values() for view in (before, after))
    same = {"ansible_host", "ansible_user", "muster_machine_id", "ansible_host_key_checking"}
    assert {name: was[name] for name in same} == {name: now[name] for name in same}
    assert set(was) <= set(now)
    assert old.ssh_key_file == ssh.ensure_operator_key(old)
    assert key == old.ssh_key_file.read_bytes()
    assert not ssh.pin_host_keys(old, fleet[0]).changed
    assert old.operator_key_file.read_text().strip()


def test_todo_and_the_local_experts_state_are_read(old: Settings) -> None:
    """The open entry is there, and a later run ticks it."""
    [entry] = todo.read(old.todo_file)
    assert entry.open
    assert "lab-1 did not answer" in entry.title
    assert todo.tick_retired(old.todo_file, machine="lab-1", at=datetime.now(UTC))
    assert not todo.read(old.todo_file)[0].open
    assert "smollm2-135m" == json.loads((old.home / "expert.json").read_text())["model"]


def test_the_agents_records_are_there(old: Settings) -> None:
    """Conversations, memories and approvals; and the old snapshot loads."""

    async def look() -> None:
        store = Store(old.agent_dir / "agent.db")
        log, approval_queue = ConversationLog(store), ApprovalQueue(store, Hub(Redactor()), old)
        memory = Memory(
            store, LazyEmbedder("off", old.cache_dir, old.agent_dir), old.agent_dir / "memory"
        )
        await memory.start()
        try:
            said = [message.text for message in await log.messages("main")]
            assert (8, "hello, who are you?") == (len(said), said[0])
            assert [FACT] == [each.text for each in await memory.listing()]
            assert [FACT] == [found.text for found in await memory.recall("stairs")]
            [approval] = await approval_queue.recent()
            assert ("provision", {"machine": "lab-1"}) == (approval.tool, approval.arguments)
            await approval_queue.expire()
            snapshots = Snapshots(
                store,
                old.agent_dir / "snapshots",
                open_approvals=approval_queue.open,
                loaded=memory.start,
            )
            await memory.forget(1)
            await snapshots.load("first")
            assert [FACT] == [each.text for each in await memory.listing()]
        finally:
            await memory.close()
            store.close()

    asyncio.run(look())
