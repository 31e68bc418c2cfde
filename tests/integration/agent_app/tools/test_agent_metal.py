"""PCs by conversation's tools: the gate, a real API over a real registry, and a screen."""

import asyncio
import secrets
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from agent_app.approvals.policy import Policy, Rule
from agent_app.errors import ChallengeFailed, ToolFailed, ToolRefused
from agent_app.records import Approval, ApprovalState
from agent_app.tools.provisioning.installation import NEW, InstallationTools
from agent_app.tools.provisioning.new_pcs import NewPcTools
from clients.errors import Refused
from clients.muster_api import MusterApi
from fleet.home.settings import Settings
from fleet.machines.hardware import read_hardware
from fleet.machines.installation.disk_choice import InstallRequest
from fleet.machines.records import Grant, GrantKind, Machine
from fleet.machines.registry import grants, installs, machines
from fleet.machines.registry.database import Registry
from tests.integration.conftest import Api
from tests.support.agent_gate import ME, Room, open_room

State = ApprovalState
MAC, UUID = "52:54:00:1a:2b:3c", "4c4c4544-0042-4810-8052-b4c04f4e3432"
DISKS = [
    {"name": "sda", "model": "WDC WD800JD", "serial": "WD-SMALL", "size_bytes": 80_026_361_856},
    {"name": "sdb", "model": "ST1000", "serial": "ST-BIG", "size_bytes": 1_000_204_886_016},
]


class Site:
    """An API with one PC that has booted from the network."""

    def __init__(self, api: Api, settings: Settings) -> None:
        self.registry: Registry = api.registry
        key = settings.operator_key_file
        key.parent.mkdir(parents=True, exist_ok=True)
        key.write_text(api.as_operator["Authorization"].removeprefix("Bearer "))
        self.settings = settings
        self.pc = self.discover(MAC, UUID)

    def discover(self, mac: str, uuid: str) -> Machine:
        answer = self.boot(mac, uuid)
        assert "#!ipxe" in answer
        with self.registry.read() as session:
            return next(m for m in machines.listing(session) if m.mac == mac)

    def boot(self, mac: str, uuid: str) -> str:
        import httpx  # noqa: PLC0415

        query = {
            "mac": mac,
            "uuid": uuid,
            "platform": "pcbios",
            "buildarch": "x86_64",
            "cpu64": "1",
            "manufacturer": "Dell Inc.",
            "product": "OptiPlex 780",
            "serial": "S1",
        }
        base = f"http://{self.settings.api_host}:{self.settings.api_port}"
        return httpx.get(f"{base}/boot/ipxe", params=query, trust_env=False, timeout=30).text

    def inspected(self, disks: list[dict[str, Any]], pc: Machine | None = None) -> None:
        """Play an inspection that has found these disks."""
        now = datetime.now(UTC)
        with self.registry.write() as session:
            machine = machines.get(session, (pc or self.pc).id)
            grants.grant(session, machine, GrantKind.INSPECT, None, now=now, life=600, by="a test")
            row = session.get(installs.MachineRow, machine.id)
            assert row is not None
            row.inspection, row.inspected_at = read_hardware({"disks": disks}), now
            grants.revoke(session, machine.id, now=now, by="a test")

    def grant(self) -> Grant | None:
        with self.registry.read() as session:
            found = grants.newest(session, self.pc.id)
        return found if found and found.revoked_at is None else None


@pytest.fixture
def site(sqlite_api: Api, settings: Settings) -> Site:
    return Site(sqlite_api, settings)


def within(site: Site, home: Path, work: Callable[[Room], Awaitable[Any]]) -> Any:
    async def go() -> Any:
        api = MusterApi(site.settings)
        try:
            sets = InstallationTools(api, site.settings), NewPcTools(api, site.settings)
            async with open_room(home, [tool for each in sets for tool in each.tools()]) as room:
                return await work(room)
        finally:
            await api.close()

    return asyncio.run(go())


def test_the_new_pc_is_installed_on_its_small_disk(site: Site, tmp_path: Path) -> None:
    """Shown with model, serial number and size; only the typed name approves; then one grant."""
    site.inspected(DISKS)

    async def work(room: Room) -> Approval:
        waiting = await room.gate.call("waiting_pcs", {}, ME)
        assert "pc-1a2b3c: Dell Inc. OptiPlex 780" in waiting.text
        approval = await room.asked("approve_install", {"machine": NEW, "disk": "smallest"})
        assert ("pc-1a2b3c", "WD-SMALL") == (approval.challenge, approval.arguments["disk"])
        assert "Disk: WDC WD800JD, serial WD-SMALL, 80 GB, sda" in approval.preview
        assert "EVERYTHING ON THIS DISK IS LOST." in approval.preview
        for typed in (None, "yes", "pc-1a2b3d"):
            with pytest.raises(ChallengeFailed):
                await room.approval_queue.approve(approval.id, by="local", typed=typed)
        assert site.grant() is None
        await room.approval_queue.approve(approval.id, by="local", typed="pc-1a2b3c")
        return await room.state(approval.id, State.DONE)

    done = within(site, tmp_path, work)
    assert "Switch pc-1a2b3c on, or restart it." in (done.result or "")
    grant = site.grant()
    assert grant is not None
    assert grant.disk is not None
    assert (GrantKind.INSTALL, "serial", "WD-SMALL") == (
        grant.kind,
        grant.disk.by,
        grant.disk.value,
    )


def test_other_disks_than_those_shown_make_it_void(site: Site, tmp_path: Path) -> None:
    """An inspection between asking and approving that finds other disks: nothing is granted."""
    site.inspected(DISKS)

    async def work(room: Room) -> Approval:
        approval = await room.asked("approve_install", {"machine": "pc-1a2b3c"})
        await asyncio.to_thread(site.inspected, DISKS[1:])
        await room.approval_queue.approve(approval.id, by="local", typed="pc-1a2b3c")
        return await room.state(approval.id, State.VOID)

    assert "saw no disk" in (within(site, tmp_path, work).result or "")
    assert site.grant() is None


def test_a_disk_that_was_never_seen_is_told_as_that(site: Site, tmp_path: Path) -> None:
    """Without an inspection the owner may still say: the smallest."""

    async def work(room: Room) -> Approval:
        unknown = await room.gate.call("inspection", {"machine": NEW}, ME)
        assert "was not inspected yet" in unknown.text
        approval = await room.asked("approve_install", {"machine": NEW})
        assert "no inspection has seen its disks" in approval.preview
        await room.approval_queue.approve(approval.id, by="local", typed="pc-1a2b3c")
        return await room.state(approval.id, State.DONE)

    within(site, tmp_path, work)
    grant = site.grant()
    assert grant is not None
    assert grant.disk is not None
    assert "smallest" == grant.disk.by


def test_an_inspection_is_asked_for_and_granted(site: Site, tmp_path: Path) -> None:
    """It writes to no disk, so approving needs no name; what it found is untrusted."""

    async def work(room: Room) -> None:
        approval = await room.asked("inspect_machine", {"machine": "pc-1a2b3c"})
        assert approval.challenge is None
        assert "Nothing is written to any disk" in approval.preview
        await room.approval_queue.approve(approval.id, by="local")
        await room.state(approval.id, State.DONE)
        grant = await asyncio.to_thread(site.grant)
        assert grant is not None
        assert grant.kind is GrantKind.INSPECT
        await asyncio.to_thread(site.inspected, DISKS)
        found = await room.gate.call("inspection", {"machine": "pc-1a2b3c"}, ME)
        assert found.untrusted
        assert "WDC WD800JD, serial WD-SMALL, 80 GB, sda" in found.text

    within(site, tmp_path, work)


def test_what_is_no_single_pc_is_asked_back(site: Site, tmp_path: Path) -> None:
    """Two that wait are named; one that never booted from the network cannot be installed."""
    site.discover("52:54:00:00:00:02", "4c4c4544-0042-4810-8052-b4c04f4e3433")
    with site.registry.write() as session:
        machines.add(session, "node-9", now=datetime.now(UTC))

    async def work(room: Room) -> None:
        with pytest.raises(ToolFailed, match="2 PCs are waiting") as caught:
            await room.gate.call("approve_install", {"machine": NEW}, ME)
        assert "pc-1a2b3c" in caught.value.remedy
        with pytest.raises(ToolRefused, match="never booted from the network"):
            await room.gate.call("approve_install", {"machine": "node-9"}, ME)
        assert [] == await room.approval_queue.open()

    within(site, tmp_path, work)


def test_a_renamed_machine_gets_a_name_that_is_one(site: Site, tmp_path: Path) -> None:
    """A bad new name is refused before anybody is asked; a good one is the machine's afterwards."""
    site.inspected(DISKS)
    name = f"node-{secrets.randbelow(100)}"

    async def work(room: Room) -> None:
        with pytest.raises(Exception, match="name"):
            await room.gate.call("approve_install", {"machine": NEW, "name": "../etc"}, ME)
        approval = await room.asked("approve_install", {"machine": NEW, "name": name})
        await room.approval_queue.approve(approval.id, by="local", typed="pc-1a2b3c")
        await room.state(approval.id, State.DONE)

    within(site, tmp_path, work)
    with site.registry.read() as session:
        assert name == machines.get(session, site.pc.id).name


NO_SERIAL = {"name": "vda", "by_id": ["virtio-one"], "size_bytes": 20 * 10**9, "health": "failing"}
BOTH = {
    "pcs": [
        {"machine": "pc-1a2b3c", "disk": "ST-BIG", "name": "node-1"},
        {"machine": "pc-000002", "disk": "virtio-one"},
    ]
}


def second_pc(site: Site) -> Machine:
    site.inspected(DISKS)
    other = site.discover("52:54:00:00:00:02", "4c4c4544-0042-4810-8052-b4c04f4e3433")
    site.inspected([NO_SERIAL], other)
    return other


def test_several_pcs_are_approved_with_one_confirmation(site: Site, tmp_path: Path) -> None:
    """It lists each PC and disk. A rule against one PC's `approve_install` covers it."""
    other = second_pc(site)

    async def work(room: Room) -> Approval:
        room.gate.policy = Policy(deny=(Rule(tool="approve_install", machine="pc-000002"),))
        with pytest.raises(ToolRefused, match="policy denies"):
            await room.gate.call("approve_installs", BOTH | {"machines": ["pc-1a2b3c"]}, ME)
        room.gate.policy = Policy()
        with pytest.raises(ToolRefused, match="named twice"):
            await room.gate.call("approve_installs", {"pcs": BOTH["pcs"][:1] * 2}, ME)
        approval = await room.asked("approve_installs", BOTH)
        for text in ("Erased: ST1000, serial ST-BIG", "Not touched: WDC", "expects to fail soon"):
            assert text in approval.preview
        assert "without a serial number, virtio-one" in approval.preview
        assert "disks_seen" not in approval.preview
        with pytest.raises(ChallengeFailed):
            await room.approval_queue.approve(approval.id, by="local", typed="pc-1a2b3c")
        await room.approval_queue.approve(approval.id, by="local", typed="2 PCs")
        return await room.state(approval.id, State.DONE)

    assert "Switch node-1 on, or restart it." in (within(site, tmp_path, work).result or "")
    with site.registry.read() as session:
        disks = [grants.newest(session, pc.id).disk for pc in (site.pc, other)]
    assert [("serial", "ST-BIG"), ("id", "virtio-one")] == [(d.by, d.value) for d in disks]


def test_no_pc_is_approved_if_the_disks_of_one_have_changed(site: Site, tmp_path: Path) -> None:
    """The same disk with other contents is a change, for the agent and for the API itself."""
    other = second_pc(site)

    async def work(room: Room) -> Approval:
        api = MusterApi(site.settings)
        shown = [
            InstallRequest(
                machine=pc.machine.id, disk=pc.choices[0].selector, disks_seen=pc.disks_seen
            )
            for pc in reversed(await api.new_pcs())
        ]
        approval = await room.asked("approve_installs", BOTH)
        await asyncio.to_thread(site.inspected, [NO_SERIAL | {"filesystem": "ext4"}], other)
        with pytest.raises(Refused, match="disks of pc-000002 have changed"):
            await api.approve_installs(shown)
        await api.close()
        await room.approval_queue.approve(approval.id, by="local", typed="2 PCs")
        return await room.state(approval.id, State.VOID)

    assert "have changed since they were shown" in (within(site, tmp_path, work).result or "")
    assert site.grant() is None
