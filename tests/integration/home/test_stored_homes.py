"""The home that each release stored opens completely, and can be used."""

import asyncio
import json
import sqlite3
import zipfile
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml
from prefect.serializers import JSONSerializer
from sqlalchemy import MetaData, create_engine, select

from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.thread_store import ThreadStore
from agent_app.events import Hub
from agent_app.lists.store import Lists
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.embedder import LazyEmbedder
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.reminders.book import Reminders
from agent_app.runs.task_log import TaskLog
from agent_app.storage.store import Store
from clients.prefect.environment import results_dir
from fleet.backups import status
from fleet.cluster import inventory
from fleet.home import todo
from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings, load_settings
from fleet.machines.hardware import Disk, Nic
from fleet.machines.registry import audit, events, health_history, limits, machines, provisionings
from fleet.machines.registry.database import Registry
from fleet.machines.registry.tables import TokenRow
from fleet.machines.states import MachineState, ProvisioningState
from standalone.base.redaction import Redactor
from tasks.machines import provisioning, ssh
from tests.integration.machines.test_registry_upgrade import migrate
from tests.support.agent_memory import conversations_in
from tests.support.stored_homes import NAMED_KEY, RELEASES, unpack_home


@dataclass(frozen=True)
class Contents:
    """What a release's home holds. `node-2` was added to each and never called home."""

    ready: tuple[str, ...]
    address: str
    events: int
    results: int
    approvals: int
    memories: tuple[str, ...]


CONTENTS = {
    "37685d7": Contents(("lab-1",), "10.213.0.98", 11, 3, 1, ("lab-1 stands under the stairs",)),
    "2e1a0c9": Contents(("lab-1",), "10.213.0.98", 11, 4, 5, ("lab-1 is under the stairs",)),
    "fb3ab1a9": Contents(
        ("lab-1", "lab-2"),
        "10.218.0.98",
        20,
        6,
        8,
        ("lab-1 is the old Dell under the desk", "the switch is under the stairs"),
    ),
    "2e81fa88": Contents(("lab-1",), "10.213.0.98", 19, 3, 0, ("the router is under the stairs",)),
    "cce39396": Contents(("lab-1",), "10.213.0.98", 14, 3, 0, ("the router is under the stairs",)),
    "56902f22": Contents(
        ("lab-1",), "10.213.0.98", 16, 3, 1, ("the spare cable is under the stairs",)
    ),
    "d33fccc1": Contents(
        ("lab-1",), "10.213.0.98", 16, 3, 1, ("the spare router is under the stairs",)
    ),
}
every_release = pytest.mark.parametrize("release", RELEASES)


@pytest.fixture
def old(release: str, tmp_path: Path) -> Settings:
    """Settings over a copy of the release's home."""
    return Settings(home=unpack_home(release, tmp_path))


@pytest.fixture
def on_sqlite(old: Settings, make_registry: Callable[[str], Registry]) -> Registry:
    """The stored registry, opened by today's code."""
    return make_registry(old.registry_url)


@pytest.fixture(params=["sqlite", "postgresql"])
def registry(
    old: Settings, request: pytest.FixtureRequest, make_registry: Callable[[str], Registry]
) -> Registry:
    """The stored registry, and its rows on PostgreSQL, each opened by today's code."""
    url = old.registry_url
    if request.param == "postgresql":
        [[revision]] = rows(old.home / "registry.db", "SELECT * FROM alembic_version")
        url, source = request.getfixturevalue("postgresql_url"), create_engine(url)
        migrate(url, revision)
        target, tables = create_engine(url), MetaData()
        tables.reflect(source)
        with source.connect() as stored, target.begin() as copy:
            for table in tables.sorted_tables:
                found = [dict(row) for row in stored.execute(select(table)).mappings()]
                if table.name == "events":  # PostgreSQL counts them itself
                    found = [{name: row[name] for name in row if name != "id"} for row in found]
                if found and table.name != "alembic_version":
                    copy.execute(table.insert(), found)
        source.dispose()
        target.dispose()
    return make_registry(url)


def inventory_in(text: str) -> dict:
    return yaml.safe_load(text.replace(" !unsafe", ""))["machines"]


def rows(database: Path, query: str) -> list[tuple]:
    with closing(sqlite3.connect(database)) as connection:
        return connection.execute(query).fetchall()


@every_release
def test_the_registry_is_read_and_takes_new_rows(release: str, registry: Registry) -> None:
    """Machines, provisionings, events and every token with its state."""
    expected, now = CONTENTS[release], datetime.now(UTC)
    with registry.read() as session:
        *ready, added = machines.listing(session)
        done = [(each.machine_id, each.state) for each in provisionings.listing(session)]
        timelines = [events.timeline(session, each.id) for each in (*ready, added)]
        spent = session.execute(select(TokenRow.machine_id, TokenRow.spent_at)).all()
    assert [(name, MachineState.READY, 2) for name in expected.ready] == [
        (each.name, each.state, each.hardware.cores) for each in ready
    ]
    assert expected.address == ready[0].address
    assert ("node-2", MachineState.APPROVED, None) == (added.name, added.state, added.hardware)
    assert sorted((each.id, ProvisioningState.SUCCEEDED) for each in ready) == sorted(done)
    assert expected.events == sum(map(len, timelines))
    assert ["added", "call-home", "called-home"] == [event.kind for event in timelines[0][:3]]
    assert {added.id: False} | {each.id: True for each in ready} == {
        machine: moment is not None for machine, moment in spent
    }

    with registry.write() as session:
        new = machines.add(session, "node-3", now=now)
        machines.retire(session, "lab-1", now=now)
    with registry.read() as session:
        names = [each.name for each in machines.listing(session)]
        assert [*expected.ready[1:], "node-2", "node-3"] == names
        assert ["added"] == [event.kind for event in events.timeline(session, new.id)]


@every_release
def test_the_inventory_and_the_pinned_host_keys_stay(
    release: str, old: Settings, on_sqlite: Registry
) -> None:
    """Every host keeps its groups and its variables, apart from paths into the moved home."""
    file = old.inventory_dir / inventory.FILE_NAME
    before = inventory_in(file.read_text())
    with on_sqlite.read() as session:
        fleet = machines.listing(session)
    assert CONTENTS[release].ready == inventory.refresh(old, lambda: fleet).machines
    after = inventory_in(file.read_text())
    assert before.get("children", {}).items() <= after["children"].items()
    for machine in fleet[:-1]:
        was, now = before["hosts"][machine.name], after["hosts"][machine.name]
        assert set(was) <= set(now)
        assert {name: was[name] for name in was if "/" not in str(was[name])}.items() <= now.items()
        assert not ssh.pin_host_keys(old, machine).changed


@every_release
def test_stored_results_of_moved_classes_stop_no_retry(release: str, old: Settings) -> None:
    """A step's result expires, so the step runs again. A playbook's is read, and counts as done."""
    stored = [path for path in results_dir(old).iterdir() if "__class__" in path.read_text()]
    assert CONTENTS[release].results == len(stored)
    for path in stored:
        if "storage_key" in path.read_text():
            provisioning._expire_unless_loadable(path)
            assert not path.exists()
        else:
            assert "successful" == JSONSerializer().loads(path.read_bytes())["data"]["end"]


@every_release
def test_the_agents_records_are_read_and_the_snapshot_loads(release: str, old: Settings) -> None:
    """Every message, memory and approval; the snapshot brings back what was erased."""
    expected, database = CONTENTS[release], old.agent_dir / "agent.db"
    messages = rows(database, "SELECT id, text FROM messages ORDER BY id")
    calls = rows(database, "SELECT id, tool, arguments FROM approvals")
    vectors = rows(database, "SELECT * FROM embeddings")
    with zipfile.ZipFile(old.agent_dir / "snapshots" / "first.zip") as archive:
        saved = [json.loads(line) for line in archive.read("messages.jsonl").splitlines()]

    async def check(store: Store) -> None:
        log, approvals = ConversationLog(store), ApprovalQueue(store, Hub(Redactor()), old)
        embedder = LazyEmbedder("off", old.cache_dir, old.agent_dir)
        memory = Memory(store, embedder, old.agent_dir / "memory")

        async def assert_holds(said: list[tuple]) -> None:
            found = [
                (message.id, message.text)
                for conversation in await conversations_in(store)
                for message in await log.messages(conversation, limit=500)
            ]
            assert found
            assert said == sorted(found)
            assert {*expected.memories} == {each.text for each in await memory.listing()}
            assert [expected.memories[-1]] == [each.text for each in await memory.recall("stairs")]
            assert vectors == rows(database, "SELECT * FROM embeddings")

        await memory.start()
        try:
            await assert_holds(messages)
            recent = await approvals.recent()
            assert expected.approvals == len(recent)
            assert {key: (tool, json.loads(given)) for key, tool, given in calls} == {
                each.id: (each.tool, each.arguments) for each in recent
            }
            await approvals.expire()
            await memory.forget(1)
            await store.run(lambda connection: connection.execute("DELETE FROM messages").close())
            folder = old.agent_dir / "snapshots"
            snapshots = Snapshots(store, folder, open_approvals=approvals.open, loaded=memory.start)
            await snapshots.load("first")
            await assert_holds([(each["id"], each["text"]) for each in saved])
        finally:
            await memory.close()

    with closing(Store(database)) as store:
        asyncio.run(check(store))


@pytest.mark.parametrize("release", ["37685d7"])
def test_the_first_form_of_hardware_is_converted(registry: Registry) -> None:
    with registry.read() as session:
        hardware = machines.listing(session)[0].hardware
    assert (25_276_178_432, 4) == (hardware.memory_bytes, hardware.x86_64_level)
    disk = Disk(
        name="vda",
        size_bytes=274_877_906_944,
        serial="overlayblk",
        rotational=True,
        removable=False,
    )
    assert (disk,) == hardware.disks
    assert (Nic(name="eth0", mac="ea:15:84:22:77:3b", speed_mbit=10_000),) == hardware.nics


@pytest.mark.parametrize("release", ["37685d7"])
def test_the_operators_keys_stay(old: Settings) -> None:
    """Machines accept no other SSH key."""
    key = old.ssh_key_file.read_bytes()
    assert old.ssh_key_file == ssh.ensure_operator_key(old)
    assert key == old.ssh_key_file.read_bytes()
    assert old.operator_key_file.read_text().strip()


@pytest.mark.parametrize("release", ["37685d7"])
def test_todo_and_the_local_experts_state_are_read(old: Settings) -> None:
    """The open entry is there, and a later run ticks it."""
    [entry] = todo.read(old.todo_file)
    assert entry.open
    assert "lab-1 did not answer" in entry.title
    assert todo.tick_retired(old.todo_file, machine="lab-1", at=datetime.now(UTC))
    assert not todo.read(old.todo_file)[0].open
    assert "smollm2-135m" == json.loads((old.home / "expert.json").read_text())["model"]


@pytest.mark.parametrize("release", ["fb3ab1a9"])
def test_a_label_and_a_remembered_package_reach_ansible(old: Settings, registry: Registry) -> None:
    with registry.read() as session:
        fleet = machines.listing(session)
    view = inventory_in(inventory.render(fleet, old))
    assert {"hosts": {"lab-1": None}} == view["children"]["attic"]
    assert [({"attic": ""}, ["jq"]), (None, None)] == [
        (host.get("muster_labels"), host.get("muster_packages")) for host in view["hosts"].values()
    ]


@pytest.mark.parametrize("release", ["fb3ab1a9"])
def test_health_readings_and_their_history_are_read(registry: Registry) -> None:
    with registry.read() as session:
        lab = machines.listing(session)[0]
        seconds_on = health_history.seconds_on(session, lab.health.last_seen)
    assert (34.0, 18.3) == (lab.health.readings.disk_percent, lab.health.readings.memory_percent)
    assert 278 == round(seconds_on[lab.id])


@pytest.mark.parametrize(
    ("release", "key_id"),
    [
        ("fb3ab1a9", "e2626bed7d59"),
        ("2e81fa88", "c2ae7b16ce88"),
        ("cce39396", "a1d780face4c"),
        ("56902f22", "ee1934dfff3f"),
        ("d33fccc1", "5f58f655be92"),
    ],
)
def test_a_named_key_signs_in_with_its_role_and_can_be_revoked(old: Settings, key_id: str) -> None:
    keys = Keyring(old)
    keys.create("another", KeyRole.OPERATOR, by="test")  # rewrites the file
    key = keys.authenticate(NAMED_KEY)
    assert (key_id, "wall-screen", KeyRole.VIEWER) == (key.id, key.name, key.role)
    keys.revoke("wall-screen")
    assert keys.authenticate(NAMED_KEY) is None


@pytest.mark.parametrize("release", ["2e81fa88"])
def test_remembered_variables_and_limits_are_read(old: Settings, registry: Registry) -> None:
    with registry.read() as session:
        fleet, [limit] = machines.listing(session), limits.listing(session)
    assert ("disk_used", 71) == (limit.reading, limit.value)
    assert {"common_timezone": "Europe/Berlin", "common_users": {"backupop": {"ssh_keys": []}}} == (
        inventory_in(inventory.render(fleet, old))["hosts"]["lab-1"]["muster_remembered"]
    )


@pytest.mark.parametrize("release", ["2e81fa88", "cce39396", "56902f22", "d33fccc1"])
def test_a_setting_from_the_page_applies(old: Settings, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MUSTER_HOME", str(old.home))
    assert 55 == load_settings().machine_watts


@pytest.mark.parametrize("release", ["cce39396"])
def test_the_audit_log_and_the_latest_backup_are_read(old: Settings, registry: Registry) -> None:
    with registry.read() as session:
        entries = audit.listing(session)
    assert ["ok"] * 6 + ["scheduled"] + ["ok"] * 3 == [each.outcome for each in entries]
    assert ["group-added"] == [each.outcome for each in entries[4].results]
    backup = status.read(old.home)
    assert ("203511bba4c8", "2026-12-31 02:45") == (backup.home_id, f"{backup.saved_at:%F %R}")


@pytest.mark.parametrize("release", ["56902f22"])
def test_a_task_and_its_conversations_thread_are_read(old: Settings) -> None:
    with closing(Store(old.agent_dir / "agent.db")) as store:
        task = asyncio.run(TaskLog(store).get("b5ddf8b837bd4384ada31c175c69a888"))
        asyncio.run((threads := ThreadStore(store)).load())
    assert ("Install htop on lab-1", "unverified") == (task.titles["en"], task.state)
    assert "install htop on lab-1" == threads.threads["main"].exchanges[0].text


@pytest.mark.parametrize("release", ["56902f22"])
def test_a_key_stays_limited_to_the_house(old: Settings) -> None:
    assert not Keyring(old).authenticate(NAMED_KEY).outside


@pytest.mark.parametrize("release", ["d33fccc1"])
def test_reminders_and_lists_are_read(old: Settings) -> None:
    with closing(Store(old.agent_dir / "agent.db")) as store:
        hub = Hub(Redactor())
        reminders = asyncio.run(Reminders(store, hub, lambda: datetime.now(UTC)).listing("owner"))
        [shopping] = asyncio.run(Lists(store, hub).all()).values()
    assert [
        ("put the bins out", "0 19 * * 2"),
        ("renew the passport", datetime(2027, 12, 1, 9, tzinfo=UTC)),
    ] == [(each.text, each.cron or each.due_at) for each in reminders]
    assert ["oat milk", "candles"] == [each.text for each in shopping]
