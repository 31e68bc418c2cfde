"""A home that commit 2e1a0c9 stored opens completely.

The fixture is that home as text: its databases dumped, its snapshot unpacked, without its keys.
"""

import asyncio
import json
import shutil
import sqlite3
from contextlib import closing

import pytest
from prefect.serializers import JSONSerializer
from pydantic import BaseModel

from agent_app.approvals.queue import ApprovalQueue
from agent_app.events import Hub
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.embedder import LazyEmbedder
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.storage.store import Store
from fleet.redaction import Redactor
from fleet.registry import events, jobs, machines
from fleet.settings import Settings
from fleet.states import JobState, MachineState
from tasks import ssh
from tests.support.released import DATA

HOME = DATA / "home-2e1a0c9"
FACT = "lab-1 is under the stairs"


@pytest.fixture
def old(tmp_path):
    home = shutil.copytree(HOME, tmp_path / "home")
    for dump in home.rglob("*.sql"):
        with closing(sqlite3.connect(dump.with_suffix(".db"))) as database:
            database.executescript(dump.read_text(encoding="utf-8"))
    snapshot = home / "agent" / "snapshots" / "first"
    shutil.make_archive(str(snapshot), "zip", snapshot)
    shutil.rmtree(snapshot)
    return Settings(home=home, embedder="off")


def test_the_registry_and_the_pinned_host_keys_are_read(old, make_registry):
    with make_registry(f"sqlite:///{old.home / 'registry.db'}").read() as session:
        lab, other = machines.listing(session)
        [job] = jobs.listing(session)
        timelines = [*events.timeline(session, lab.id), *events.timeline(session, other.id)]
    assert ("lab-1", MachineState.READY, 2) == (lab.name, lab.state, lab.hardware.cores)
    assert (lab.id, JobState.SUCCEEDED) == (job.machine_id, job.state)
    assert 11 == len(timelines)
    assert not ssh.pin_host_keys(old, lab).changed


def test_prefects_stored_results_are_read():
    """They name their classes by module path, and a retried run loads them."""
    stored = [path.read_text() for path in (HOME / "prefect" / "storage").iterdir()]
    results = [json.loads(text).get("result", text) for text in stored if "__class__" in text]
    assert 4 == len(results)
    for result in results:
        loaded = JSONSerializer().loads(result.encode())
        assert isinstance(loaded, BaseModel)
        assert json.loads(result)["data"].items() <= loaded.model_dump(mode="json").items()


def test_conversations_memories_approvals_and_the_snapshot_are_read(old):
    async def check(store):
        approvals = ApprovalQueue(store, Hub(Redactor()), old)
        memory = Memory(
            store, LazyEmbedder("off", old.cache_dir, old.agent_dir), old.agent_dir / "memory"
        )
        await memory.start()
        try:
            said = [message.text for message in await ConversationLog(store).messages("a1")]
            assert ["is vlc installed on lab-1", "vlc is not installed on lab-1."] == said
            assert [FACT] == [found.text for found in await memory.recall("stairs")]
            recent = await approvals.recent()
            assert 5 == len(recent)
            assert "update_machine" in {each.tool for each in recent}
            await approvals.expire()
            await memory.forget(1)
            folder = old.agent_dir / "snapshots"
            snapshots = Snapshots(store, folder, open_approvals=approvals.open, loaded=memory.start)
            await snapshots.load("first")
            assert [FACT] == [each.text for each in await memory.listing()]
        finally:
            await memory.close()

    with closing(Store(old.agent_dir / "agent.db")) as store:
        asyncio.run(check(store))
