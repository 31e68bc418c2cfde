"""Whatever happens in whatever order: a wiping script goes to the machine and disk of a live grant.

Hypothesis plays sequences of boots, approvals, retirements, reboots, replays, clock jumps,
doubled MACs and UUIDs, and losses of database and assets, against a model of what is allowed.
"""

import asyncio
import logging
import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any, cast

import pytest
from hypothesis import HealthCheck, settings, strategies
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test
from sqlalchemy import event, text

from clients.prefect.client import Prefect
from fleet.home.settings import Settings
from fleet.machines.installation import assets
from fleet.machines.records import DiskSelector, GrantKind, Machine
from fleet.machines.registry import discovery, enrolment, grants, installs, machines, seeds
from fleet.machines.registry.database import Registry
from fleet.machines.registry.enrolment import Accepted
from fleet.machines.registry.grant_rules import FETCH_LIFE
from fleet.machines.registry.installs import Phase
from fleet.machines.registry.reports import CallHome
from fleet.machines.registry.seeds import Fetched
from fleet.machines.states import MachineState
from netboot import boot_lookups
from netboot.boot import grub_route, script_route, seeding
from netboot.boot.rendering import LOCAL_BOOT
from netboot.boot.script_route import decide
from netboot.boot_lookups import BootLookups
from netboot.metrics import Metrics
from netboot.moved_machines import MovedMachines
from netboot.services import Services
from netboot.writer import GroupWriter
from standalone.base.errors import MusterError
from tests.support.boot import (
    Pc,
    boots_own_disk,
    cpio_files,
    fetch_token,
    is_wiping,
    make_assets,
    make_operator_key,
)
from tests.support.discovery import find_pc

# How many sequences are played on SQLite; thousands take a quarter of an hour on two cores.
SEQUENCES = int(os.environ.get("MUSTER_TEST_SEQUENCES", "150"))
START = datetime(2026, 11, 24, 12, tzinfo=UTC)
MACS = ("52:54:00:00:00:01", "52:54:00:00:00:02")
UUIDS = ("7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a01", "7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a02", "")
PEERS = ("10.0.0.1", "10.0.0.2")
TABLES = ("events", "jobs", "tokens", "grants", "machines")
HOST_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0FQvY6dCkVrGhPn3lVKf3dP1Vv0Yk5nJ2Q5rQ4yq1s"

pcs = strategies.builds(
    Pc,
    mac=strategies.sampled_from(MACS),
    uuid=strategies.sampled_from(UUIDS),
    platform=strategies.sampled_from(("pcbios", "efi")),
)
peers = strategies.sampled_from(PEERS)
Identity = tuple[str, str]


@dataclass
class Leave:
    """A grant as the model knows it; `over` once it may have no effect any more."""

    kind: GrantKind
    disk: str
    created: datetime
    expires: datetime
    used: bool = False
    over: bool = False

    def is_live(self, now: datetime) -> bool:
        return not self.used and not self.over and self.created <= now < self.expires


@dataclass
class Ticket:
    """A token for a seed that a script named."""

    token: str
    leave: Leave
    peer: str
    claimed: datetime
    fetched: bool = False


class World:
    """The real parts that one test's sequences are played on, emptied before each."""

    def __init__(self, registry: Registry, chosen: Settings) -> None:
        self.registry = registry
        self.settings = chosen
        self.writer = GroupWriter(registry)
        orchestrator = cast(Prefect, None)  # a boot speaks to no Prefect
        self.services = Services(
            chosen,
            registry,
            orchestrator,
            None,
            self.writer,
            Metrics(registry, settings),
            BootLookups(self.writer),
            MovedMachines(chosen, self.writer),
        )
        self.runner = asyncio.Runner()
        self.sequences = 0

    def boot(self, *asked: tuple[Pc, str], now: datetime) -> list[str]:
        """The scripts that PCs get who ask at one moment."""

        async def all_at_once() -> list[str]:
            made = [decide(self.services, pc.query.encode(), peer, now) for pc, peer in asked]
            return [each.text for each in await asyncio.gather(*made)]

        return self.runner.run(all_at_once())

    def empty(self) -> None:
        self.sequences += 1
        with self.registry.write() as session:
            for table in TABLES:
                session.execute(text(f"DELETE FROM {table}"))

    def close(self) -> None:
        self.writer.close()
        self.runner.close()


class Fleet(RuleBasedStateMachine):
    """The rules; `world` is set by the test that plays them."""

    world: World

    def __init__(self) -> None:
        super().__init__()
        self.world.empty()
        self.now = START
        self.leaves: dict[Identity, list[Leave]] = {}
        self.tickets: list[Ticket] = []
        self.disks = 0
        self.boots = 0

    # what the model says

    def of(self, pc: Pc) -> list[Leave]:
        return self.leaves.setdefault((pc.mac, pc.uuid or discovery.NO_UUID), [])

    def live(self, pc: Pc) -> Leave | None:
        found = [leave for leave in self.of(pc) if leave.is_live(self.now)]
        assert len(found) <= 1
        machine = self.machine(pc)
        if found and machine and machine.state is MachineState.CONFIGURING:
            return None  # nobody reboots it into an inspection now
        return found[0] if found else None

    def end(self, pc: Pc, *kinds: GrantKind) -> None:
        for leave in self.of(pc):
            leave.over = leave.over or leave.kind in kinds

    def machine(self, pc: Pc) -> Machine | None:
        with self.world.registry.read() as session:
            return find_pc(session, pc.mac, pc.uuid or discovery.NO_UUID)

    # boots

    @rule(pc=pcs, peer=peers)
    def boot(self, pc: Pc, peer: str) -> None:
        """A PC asks; it gets what its live grant says, else its own disk."""
        expected = self.live(pc)
        (script,) = self.world.boot((pc, peer), now=self.now)
        self.judge(script, expected, peer)

    @rule(pc=pcs, others=strategies.lists(pcs, max_size=3))
    def boot_at_once(self, pc: Pc, others: list[Pc]) -> None:
        """Doubled PCs, and others, ask at the same moment: one of the twins gets the grant."""
        asked = [pc, pc, *others]
        scripts = self.world.boot(*((each, PEERS[0]) for each in asked), now=self.now)
        given: dict[Identity, list[str]] = {}
        for each, script in zip(asked, scripts, strict=True):
            given.setdefault((each.mac, each.uuid), []).append(script)
        for (mac, uuid), twins in given.items():
            expected = self.live(Pc(mac=mac, uuid=uuid))
            # Which of the twins was first is chance; that there is a first one is not.
            first, *rest = sorted(twins, key=boots_own_disk)
            self.judge(first, expected, PEERS[0])
            assert all(map(boots_own_disk, rest))

    @rule(pc=pcs)
    def boot_with_a_32_bit_cpu(self, pc: Pc) -> None:
        """It never gets a grant, not even one that waits for this identity."""
        old = Pc(mac=pc.mac, uuid=pc.uuid, cpu64="0")
        (script,) = self.world.boot((old, PEERS[0]), now=self.now)
        assert "/boot/seed/" not in script

    @rule(pc=pcs, peer=peers)
    def boot_without_database(self, pc: Pc, peer: str) -> None:
        """Its own disk, and the grant still waits."""
        with broken_database(self.world.registry):
            (script,) = self.world.boot((pc, peer), now=self.now)
        assert LOCAL_BOOT == script

    @rule(pc=pcs, peer=peers)
    def boot_without_assets(self, pc: Pc, peer: str) -> None:
        """Its own disk, and the grant still waits."""
        live = assets.live_dir(self.world.settings)
        away = live.with_name("away")
        live.rename(away)
        try:
            (script,) = self.world.boot((pc, peer), now=self.now)
        finally:
            away.rename(live)
        assert boots_own_disk(script)

    @rule(pc=pcs, system=strategies.sampled_from(("none", "linux", "other")))
    def boot_by_grub(self, pc: Pc, system: str) -> None:
        """It never gets a seed or uses up a grant, and a system gives way only to a grant."""
        made = grub_route.decide(self.world.services, pc.grub(system).encode(), self.now)
        script = self.world.runner.run(made).text
        assert "/boot/seed/" not in script
        if system != "none" and not any(leave.is_live(self.now) for leave in self.of(pc)):
            assert "linux" not in script

    def judge(self, script: str, expected: Leave | None, peer: str) -> None:
        self.boots += 1
        if expected is None:
            assert boots_own_disk(script)
            return
        assert is_wiping(script) == (expected.kind is GrantKind.INSTALL)
        expected.used = True
        self.tickets.append(Ticket(fetch_token(script), expected, peer, self.now))

    # operators

    @rule(pc=pcs, life=strategies.sampled_from((60, 3600)))
    def approve(self, pc: Pc, life: int) -> None:
        self.disks += 1
        self.grant(pc, GrantKind.INSTALL, f"SERIAL-{self.disks:04}", life)

    @rule(pc=pcs, life=strategies.sampled_from((60, 3600)))
    def inspect(self, pc: Pc, life: int) -> None:
        self.grant(pc, GrantKind.INSPECT, "", life)

    def grant(self, pc: Pc, kind: GrantKind, disk: str, life: int) -> None:
        machine = self.machine(pc)
        if machine is None:
            return
        selector = DiskSelector(by="serial", value=disk) if disk else None
        try:
            with self.world.registry.write() as session:
                grants.grant(
                    session, machine, kind, selector, now=self.now, life=life, by="operator"
                )
        except MusterError:
            return
        self.end(pc, GrantKind.INSTALL, GrantKind.INSPECT)
        self.of(pc).append(Leave(kind, disk, self.now, self.now + timedelta(seconds=life)))

    @rule(pc=pcs)
    def approve_without_a_disk(self, pc: Pc) -> None:
        """It grants nothing, and wakes no older grant."""
        if self.transition(pc, MachineState.APPROVED):
            self.end(pc, GrantKind.INSTALL)

    @rule(pc=pcs, new=strategies.sampled_from(list(MachineState)))
    def become(self, pc: Pc, new: MachineState) -> None:
        """Whatever else moves a machine on: a flow, a failure, a job."""
        outside = {MachineState.INSTALLING, MachineState.INSTALLED, MachineState.RETIRED}
        if new not in outside and self.transition(pc, new):
            self.end(pc, GrantKind.INSTALL)

    def transition(self, pc: Pc, new: MachineState) -> bool:
        """Whether the machine has moved."""
        machine = self.machine(pc)
        if machine is None or machine.state is new:
            return False
        try:
            with self.world.registry.write() as session:
                machines.transition(session, machine.id, new, now=self.now, message="moved")
        except MusterError:
            return False
        return True

    @rule(pc=pcs)
    def revoke(self, pc: Pc) -> None:
        machine = self.machine(pc)
        if machine is not None:
            with self.world.registry.write() as session:
                grants.revoke(session, machine.id, now=self.now, by="operator")
            self.end(pc, GrantKind.INSTALL, GrantKind.INSPECT)

    @rule(pc=pcs)
    def retire(self, pc: Pc) -> None:
        machine = self.machine(pc)
        if machine is not None:
            with self.world.registry.write() as session:
                machines.retire(session, machine.id, now=self.now)
            self.end(pc, GrantKind.INSTALL, GrantKind.INSPECT)

    @rule(seconds=strategies.sampled_from((1, 59, 61, 901, 3601, 86_400, -1, -3600, -86_400)))
    def jump(self, seconds: int) -> None:
        """The clock goes on, or is set: forth or back."""
        self.now += timedelta(seconds=seconds)

    # installers

    @rule(data=strategies.data(), peer=peers)
    def fetch(self, data: strategies.DataObject, peer: str) -> None:
        """A seed goes once, in time, to who claimed it, for the disk that was granted."""
        if not self.tickets:
            return
        ticket = data.draw(strategies.sampled_from(self.tickets))
        then = data.draw(strategies.sampled_from(["", *Phase, "call-home"]))
        in_time = ticket.claimed <= self.now < ticket.claimed + FETCH_LIFE
        expected = not ticket.fetched and not ticket.leave.over and in_time and peer == ticket.peer
        with self.world.registry.write() as session:
            got = seeds.redeem_fetch(session, ticket.token, now=self.now, peer=peer, token_life=600)
        assert expected == isinstance(got, Fetched)
        if isinstance(got, Fetched):
            ticket.fetched = True
            self.use(got, ticket, then)

    def use(self, got: Fetched, ticket: Ticket, then: str) -> None:
        """The seed names the granted disk and no other; then its installer says something."""
        files = cpio_files(seeding.seed_of(self.world.settings, got))
        named = {
            f"SERIAL-{number:04}"
            for number in range(1, self.disks + 1)
            if any(f"SERIAL-{number:04}".encode() in content for content in files.values())
        }
        assert ({ticket.leave.disk} if ticket.leave.disk else set()) == named
        try:
            with self.world.registry.write() as session:
                if then == "call-home" and got.call_home_token:
                    self.call_home(session, got)
                    ticket.leave.over = True
                elif then in set(Phase):
                    installs.report(session, got.report_token, Phase(then), "said", now=self.now)
        except MusterError:
            return
        if then in {Phase.FINISHED, Phase.ABORTED, Phase.INSPECTED}:
            ticket.leave.over = True

    def call_home(self, session: Any, got: Fetched) -> None:
        report = CallHome(
            hostname=got.machine.name,
            boot_id="7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a90",
            ssh_host_keys=(HOST_KEY,),
        )
        outcome = enrolment.call_home(
            session, got.call_home_token, report, peer="10.0.0.7", now=self.now
        )
        assert isinstance(outcome, Accepted)

    @invariant()
    def at_most_one_grant_waits_for_each_machine(self) -> None:
        with self.world.registry.read() as session:
            waiting = session.execute(
                text(
                    "SELECT machine_id FROM grants WHERE claimed_at IS NULL AND revoked_at IS NULL"
                )
            ).scalars()
            found = list(waiting)
        assert len(set(found)) == len(found)


@contextmanager
def broken_database(registry: Registry) -> Iterator[None]:
    """While it lasts every statement of this registry fails, as with a database that is away."""

    def refuse(*_: Any) -> None:
        raise OSError("the database is away")

    event.listen(registry.engine, "before_cursor_execute", refuse)
    try:
        yield
    finally:
        event.remove(registry.engine, "before_cursor_execute", refuse)


@pytest.mark.timeout(3000)
@pytest.mark.parametrize(("kind", "sequences"), [("sqlite", SEQUENCES), ("postgresql", 30)])
def test_a_wiping_script_needs_a_live_grant_of_its_own(
    request: pytest.FixtureRequest,
    make_registry: Callable[[str], Registry],
    tmp_path: Any,
    caplog: Any,
    monkeypatch: pytest.MonkeyPatch,
    kind: str,
    sequences: int,
) -> None:
    """Many sequences, each boot judged: granted exactly when the model says so."""
    registry = make_registry(request.getfixturevalue(f"{kind}_url"))
    if kind == "sqlite":
        _forget_the_disk(registry)
    caplog.set_level(logging.CRITICAL)
    # Who asks at once does so within one turn of the loop here.
    monkeypatch.setattr(boot_lookups, "GATHER_SECONDS", 0)
    # A host that stands still for a while is no fault of the route.
    monkeypatch.setattr(script_route, "LOOK_SECONDS", 600.0)
    chosen = Settings(home=tmp_path / "home")
    make_assets(chosen)
    make_operator_key(chosen)
    world = World(registry, chosen)
    played = type("Fleet", (Fleet,), {"world": world})
    try:
        run_state_machine_as_test(
            played,
            settings=settings(
                max_examples=sequences,
                stateful_step_count=30,
                deadline=None,
                database=None,
                print_blob=False,
                suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large],
            ),
        )
    finally:
        world.close()
        shutil.rmtree(chosen.home)
    # Hypothesis leaves out what it has played before.
    assert sequences // 2 <= world.sequences


def _forget_the_disk(registry: Registry) -> None:
    """Commits need not reach the disk here: thousands of them would wait for it."""

    @event.listens_for(registry.engine, "connect")
    def _configure(connection: Any, _record: Any) -> None:
        connection.execute("PRAGMA synchronous=OFF")

    registry.engine.dispose()
