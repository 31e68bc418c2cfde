"""The registry on real databases: who may call home, and how the provisionings end."""

from datetime import timedelta

import pytest
from sqlalchemy import event, text

from fleet.machines.hardware import read_hardware
from fleet.machines.registry import (
    discovery,
    enrolment,
    events,
    machines,
    provisionings,
    reboots,
    tokens,
)
from fleet.machines.registry.database import Registry
from fleet.machines.registry.discovery import BootFacts
from fleet.machines.registry.enrolment import Accepted, Refused
from fleet.machines.registry.reports import CallHome
from fleet.machines.registry.tables import MachineRow, ProvisioningRow
from fleet.machines.states import MachineState, ProvisioningState
from standalone.base.errors import (
    AlreadyEnrolled,
    HostKeysChanged,
    IllegalTransition,
    InvalidRequest,
    NameTaken,
    TokenCopied,
    TokenRevoked,
    TokenSpent,
    TokenUnknown,
    UnknownMachine,
    UnknownProvisioning,
)
from tests.support.discovery import see_pc
from tests.support.enrolled import (
    BOOT,
    NEXT_BOOT,
    NOW,
    accepted,
    add,
    call,
    key,
    kinds,
    report,
    run_to,
    state,
)


def test_the_journey_is_the_timeline(registry: Registry) -> None:
    """Added, called home, configured, ready: each step leaves its event, in order."""
    machine, token = add(registry)
    provisioning = accepted(registry, token)
    run_to(registry, provisioning, "submitted", "started", "succeeded")
    expected = ["added", "call-home", "called-home", "submitted", "configuring", "ready"]
    assert expected == kinds(registry, machine)
    assert MachineState.READY == state(registry)


def test_the_same_boot_has_one_provisioning(registry: Registry) -> None:
    """A repeated call gives the same provisioning, even a failed one; another boot another."""
    _, token = add(registry)
    first = accepted(registry, token)
    assert first == accepted(registry, token)
    run_to(registry, first, "submitted", "started", "failed")
    assert first == accepted(registry, token)
    assert first != accepted(registry, token, report(NEXT_BOOT))


@pytest.mark.parametrize("waiting", [(), ("submitted",), ("submitted", "started")])
def test_a_machine_that_reboots_while_configured_is_ready_once(
    registry: Registry, waiting: tuple[str, ...]
) -> None:
    """The provisioning of its new boot succeeds with the run at work, however far its own run had
    come; that run does nothing, and works only when somebody retries it.
    """
    machine, token = add(registry)
    working = accepted(registry, token)
    run_to(registry, working, "submitted", "started")
    rebooted = accepted(registry, token, report(NEXT_BOOT))
    run_to(registry, rebooted, *waiting)
    run_to(registry, working, "succeeded")
    if "started" not in waiting:
        run_to(registry, rebooted, "started")
    with registry.read() as session:
        assert ProvisioningState.SUCCEEDED == provisionings.get(session, rebooted).state
    assert MachineState.READY == state(registry)
    assert 1 == kinds(registry, machine).count("ready")
    run_to(registry, rebooted, "started")
    assert MachineState.CONFIGURING == state(registry)


def test_reboots_that_lead_from_one_failure_to_the_next_are_counted(registry: Registry) -> None:
    """A playbook that reboots its machine and then fails; a boot after the end begins afresh."""
    _, token = add(registry)
    found: list[int] = []
    previous = None
    for minute in range(5):
        boot = f"{minute}3333333-3333-4333-8333-333333333333"
        provisioning = accepted(registry, token, report(boot))
        with registry.write() as session:
            called = NOW + timedelta(minutes=minute)
            session.get_one(ProvisioningRow, provisioning).created_at = called
            # The run before ends a moment after the boot; the last one had ended long before.
            if previous:
                end = called + timedelta(seconds=9 if minute < 4 else -30)
                provisionings.ended(
                    session, previous, ProvisioningState.FAILED, now=end, reason="no"
                )
            provisionings.started(
                session, provisioning, f"run-{minute}", now=called + timedelta(seconds=10)
            )
            found.append(reboots.failed_boots(session, provisioning))
        previous = provisioning
    assert [0, 1, 2, 3, 0] == found


def test_a_copied_disk_is_told(registry: Registry) -> None:
    """The same token and keys from a PC that shares no network card with the one before: it is
    refused while the first is configured and after it, and accepted as a moved disk otherwise.
    """
    machine, token = add(registry)
    first, second = "52:54:00:00:00:01", "52:54:00:00:00:02"
    accepted(registry, token, report(mac=first))
    moved_cable = report(NEXT_BOOT, mac=second).model_copy(
        update={"hardware": read_hardware({"nics": [{"mac": first}, {"mac": second}]})}
    )
    provisioning = accepted(registry, token, moved_cable)
    assert "other-hardware" not in kinds(registry, machine)
    third = "52:54:00:00:00:03"
    copy = report("33333333-3333-4333-8333-333333333333", mac=third).model_copy(
        update={"hardware": read_hardware({"nics": [{"mac": third}]})}
    )

    def is_refused(called: CallHome) -> bool:
        outcome = call(registry, token, called, peer="10.0.0.9")
        return isinstance(outcome, Refused) and isinstance(outcome.error, TokenCopied)

    assert is_refused(copy)
    assert "call-home-refused" == kinds(registry, machine)[-1]
    with registry.write() as session:
        assert "10.0.0.7" == machines.get(session, machine.id).address
        for active in provisionings.listing(session):
            provisionings.ended(
                session, active.id, ProvisioningState.FAILED, now=NOW, reason="switched off"
            )
    moved = accepted(registry, token, copy)
    assert moved != provisioning
    assert 1 == kinds(registry, machine).count("other-hardware")
    run_to(registry, moved, "submitted", "started", "succeeded")
    assert is_refused(moved_cable)


def test_a_pc_has_one_name(registry: Registry) -> None:
    """Under a second one it is refused until the first is retired. Copies of one disk have the same
    host keys and are machines of their own.
    """
    card = "52:54:00:00:00:01"
    _, token = add(registry)
    accepted(registry, token, report(mac=card))
    second, again = add(registry, "node-2")
    outcome = call(registry, again, report(mac=card))
    assert isinstance(outcome, Refused)
    assert isinstance(outcome.error, AlreadyEnrolled)
    assert "muster machine retire node-1" in outcome.error.remedy
    assert "call-home-refused" == kinds(registry, second)[-1]
    _, of_copy = add(registry, "node-3")
    accepted(registry, of_copy, report(mac="52:54:00:00:00:02"))
    with registry.write() as session:
        machines.retire(session, "node-1", now=NOW)
    accepted(registry, again, report(mac=card))


def test_a_call_home_loads_no_other_machine_with_its_mac(registry: Registry) -> None:
    """Otherwise a thousand machines that report one MAC would load half a million rows."""
    card = "52:54:00:00:00:01"
    with registry.write() as session:
        for name in (f"other-{number}" for number in range(1000)):
            known = {"name": name, "mac": card, "address": "10.0.0.8", "ssh_host_keys": [key(name)]}
            session.add(MachineRow(**known, state="ready", created_at=NOW, updated_at=NOW))
    (_, token), (_, of_known_pc) = add(registry), add(registry, "node-2")
    loaded: set[str] = set()

    def note(row: MachineRow, _: object) -> None:
        loaded.add(row.name)

    event.listen(MachineRow, "load", note)
    try:
        accepted(registry, token, report(mac=card))
        assert isinstance(call(registry, of_known_pc, report(seed="other-7", mac=card)), Refused)
    finally:
        event.remove(MachineRow, "load", note)
    assert {"node-1", "node-2", "other-7"} == loaded


def test_claims_are_recorded_and_not_used(registry: Registry) -> None:
    """The socket's address and the registry's name count; what differs stands in the event."""
    machine, token = add(registry)
    accepted(registry, token, report(hostname="imposter", address="10.9.9.9"))
    with registry.read() as session:
        kept = machines.get(session, machine.id)
        event = events.timeline(session, machine.id)[1]
    assert ("node-1", "10.0.0.7") == (kept.name, kept.address)
    assert {"claimed_address": "10.9.9.9", "claimed_hostname": "imposter"}.items() <= (
        event.data or {}
    ).items()


def test_other_host_keys_are_refused_and_seen(registry: Registry) -> None:
    """The first call's keys bind; a call with others leaves an event and changes nothing."""
    machine, token = add(registry)
    accepted(registry, token)
    outcome = call(registry, token, report(NEXT_BOOT, seed="b"))
    assert isinstance(outcome, Refused)
    assert isinstance(outcome.error, HostKeysChanged)
    assert "call-home-refused" == kinds(registry, machine)[-1]
    with registry.read() as session:
        assert (key("a"),) == machines.get(session, machine.id).ssh_host_keys


def test_a_machine_with_an_old_token_does_not_fill_its_timeline(registry: Registry) -> None:
    """It calls for ever; what it did before stays to be seen, and so does each address that tries,
    but for a flood of them.
    """
    machine, old = add(registry)
    with registry.write() as session:
        tokens.mint(session, machine, now=NOW, life=3600)
    for _ in range(3):
        assert isinstance(call(registry, old), Refused)
    assert ["added", "call-home-refused"] == kinds(registry, machine)
    call(registry, old, peer="10.0.0.8")
    assert 2 == kinds(registry, machine).count("call-home-refused")
    for number in range(50):
        call(registry, old, peer=f"10.0.1.{number}")
    assert 10 == kinds(registry, machine).count("call-home-refused")


def test_ready_spends_the_token(registry: Registry) -> None:
    """After ready the token enrols no more, and still reads the machine's own state."""
    machine, token = add(registry)
    provisioning = accepted(registry, token)
    run_to(registry, provisioning, "started", "succeeded")
    outcome = call(registry, token, report(NEXT_BOOT))
    assert isinstance(outcome, Refused)
    assert isinstance(outcome.error, TokenSpent)
    with registry.read() as session:
        assert machine.id == tokens.machine_of_token(session, token, now=NOW).id


def test_a_new_token_revokes_the_old_and_takes_new_keys(registry: Registry) -> None:
    """A machine reinstalled on purpose enrols again with a fresh token and fresh host keys."""
    machine, old = add(registry)
    provisioning = accepted(registry, old)
    run_to(registry, provisioning, "started", "succeeded")
    with registry.write() as session:
        new = tokens.mint(session, machine, now=NOW, life=3600)
    refused = call(registry, old)
    assert isinstance(refused, Refused)
    assert isinstance(refused.error, TokenRevoked)
    accepted(registry, new, report(NEXT_BOOT, seed="b"))
    assert MachineState.CALLED_HOME == state(registry)


def test_a_machine_that_moved_is_found_at_its_new_address(registry: Registry) -> None:
    """A call of the same boot from elsewhere makes no provisioning, and its address counts."""
    machine, token = add(registry)
    provisioning = accepted(registry, token)
    run_to(registry, provisioning, "started", "failed")
    for _ in range(2):
        moved = call(registry, token, peer="10.0.0.8")
        assert isinstance(moved, Accepted)
        assert (provisioning, False) == (moved.provisioning.id, moved.new)
    with registry.read() as session:
        assert "10.0.0.8" == machines.get(session, machine.id).address
    assert 2 == kinds(registry, machine).count("call-home")


def test_a_machine_is_enrolled_afresh_without_a_reboot(registry: Registry) -> None:
    """A new token begins another enrolment: its own provisioning, and the keys that it brought."""
    machine, token = add(registry)
    old = accepted(registry, token)
    run_to(registry, old, "started", "failed")
    with registry.write() as session:
        token = tokens.mint(session, machine, now=NOW, life=3600)
    new = accepted(registry, token, report(seed="b"))
    assert old != new
    assert new == accepted(registry, token, report(seed="b"))
    assert MachineState.CALLED_HOME == state(registry)
    with registry.read() as session:
        assert (key("b"),) == machines.get(session, machine.id).ssh_host_keys


def test_a_new_token_does_not_double_a_provisioning_under_way(registry: Registry) -> None:
    """The provisioning of this boot that has not ended goes on, with the keys that came last."""
    machine, token = add(registry)
    provisioning = accepted(registry, token)
    run_to(registry, provisioning, "started")
    with registry.write() as session:
        token = tokens.mint(session, machine, now=NOW, life=3600)
    assert provisioning == accepted(registry, token, report(seed="b"))
    run_to(registry, provisioning, "succeeded")
    assert MachineState.READY == state(registry)


def test_a_token_of_ours_alone_counts(registry: Registry) -> None:
    """An unknown token writes nothing at all."""
    machine, token = add(registry)
    with pytest.raises(TokenUnknown):
        call(registry, token + "x")
    assert ["added"] == kinds(registry, machine)


def test_only_the_digest_is_kept(registry: Registry) -> None:
    """No column of the token table holds the token."""
    _, token = add(registry)
    with registry.read() as session:
        rows = session.execute(text("SELECT * FROM tokens")).all()
    assert 1 == len(rows)
    assert token not in str(rows)


def test_labels_are_kept_and_their_groups_are_no_names(registry: Registry) -> None:
    """Each change is in the timeline; a machine and a group never share a name."""
    machine, _ = add(registry)
    with registry.write() as session:
        assert ("server",) == machines.label(session, "node-1", {"server": ""}, now=NOW).groups
        machines.label(session, "node-1", {"server": ""}, now=NOW)
    assert 1 == kinds(registry, machine).count("labelled")
    for name in ("server", "gpu"):
        with pytest.raises(NameTaken, match="group"):
            add(registry, name)
    add(registry, "printer")
    with registry.write() as session, pytest.raises(InvalidRequest, match="name of a machine"):
        machines.label(session, "node-1", {"printer": ""}, now=NOW)
    with registry.write() as session:
        assert () == machines.label(session, "node-1", {"server": None}, now=NOW).groups


def test_names_are_taken_until_retired(registry: Registry) -> None:
    """A living machine keeps its name; a retired one gives it back and stays in the list."""
    machine, token = add(registry)
    with pytest.raises(NameTaken):
        add(registry)
    provisioning = accepted(registry, token)
    with registry.write() as session:
        machines.retire(session, "node-1", now=NOW)
    with registry.read() as session:
        assert ProvisioningState.CANCELLED == provisionings.get(session, provisioning).state
    refused = call(registry, token)
    assert isinstance(refused, Refused)
    assert isinstance(refused.error, TokenRevoked)
    again, _ = add(registry)
    with registry.read() as session:
        assert [again.id] == [m.id for m in machines.listing(session)]
        assert {again.id, machine.id} == {m.id for m in machines.listing(session, retired=True)}
    with registry.write() as session, pytest.raises(IllegalTransition):
        machines.retire(session, machine.id, now=NOW)


def test_no_machine_is_called_by_the_id_of_another(registry: Registry) -> None:
    """What is said of an id, such as which disk to wipe, is said of that machine alone."""
    machine, _ = add(registry)
    with pytest.raises(NameTaken, match="is the id of a machine"):
        add(registry, machine.id)
    other, _ = add(registry, "node-2")
    with pytest.raises(NameTaken), registry.write() as session:
        machines.rename(session, other.id, machine.id, now=NOW)


def test_a_failed_provisioning_fails_its_machine_and_a_retry_heals_it(registry: Registry) -> None:
    """The reason is shown while it failed and gone when it is ready."""
    machine, token = add(registry)
    provisioning = accepted(registry, token)
    run_to(registry, provisioning, "submitted", "started", "failed")
    with registry.read() as session:
        assert ("failed", "because failed") == (
            machines.get(session, machine.id).state,
            machines.get(session, machine.id).reason,
        )
    run_to(registry, provisioning, "started", "succeeded")
    with registry.read() as session:
        assert ("ready", None) == (
            machines.get(session, machine.id).state,
            machines.get(session, machine.id).reason,
        )
        assert 2 == provisionings.get(session, provisioning).attempts


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        (("cancelled",), "failed"),
        (("submitted", "cancelled"), "failed"),
        (("submitted", "started", "cancelled"), "failed"),
        (("submitted", "started", "failed", "failed"), "failed"),
        (("submitted", "failed"), "failed"),
        (("started", "submitted", "succeeded"), "ready"),
        (("started", "succeeded", "failed"), "ready"),
        (("started", "succeeded", "started", "failed"), "failed"),
    ],
)
def test_ends(registry: Registry, steps: tuple[str, ...], expected: str) -> None:
    """A provisioning's end fails its machine, unless that is ready: nobody else will go on."""
    _, token = add(registry)
    run_to(registry, accepted(registry, token), *steps)
    assert expected == state(registry)


def test_the_end_of_an_attempt_that_is_over_changes_nothing(registry: Registry) -> None:
    """Somebody who looked before the retry cannot fail the attempt after it."""
    _, token = add(registry)
    provisioning = accepted(registry, token)
    run_to(registry, provisioning, "started", "failed", "started")
    before = NOW - timedelta(seconds=1)
    with registry.write() as session:
        provisionings.ended(
            session, provisioning, ProvisioningState.FAILED, now=NOW, reason="late", attempt=1
        )
        provisionings.ended(
            session, provisioning, ProvisioningState.FAILED, now=before, reason="late"
        )
    assert MachineState.CONFIGURING == state(registry)


def test_an_attempt_that_began_before_the_clock_was_set_back_can_end(registry: Registry) -> None:
    """Who names the attempt needs no clock to know that it is the present one."""
    _, token = add(registry)
    provisioning = accepted(registry, token)
    run_to(registry, provisioning, "started")
    earlier = NOW - timedelta(hours=2)
    with registry.write() as session:
        provisionings.ended(
            session, provisioning, ProvisioningState.FAILED, now=earlier, reason="lost", attempt=1
        )
    assert MachineState.FAILED == state(registry)


def test_an_older_provisioning_does_not_fail_the_newer_one(registry: Registry) -> None:
    """After a reboot the machine is judged by the run that still works on it."""
    _, token = add(registry)
    old = accepted(registry, token)
    run_to(registry, old, "started")
    new = accepted(registry, token, report(NEXT_BOOT))
    run_to(registry, new, "started")
    run_to(registry, old, "failed")
    assert MachineState.CONFIGURING == state(registry)


def test_a_provisioning_that_nobody_began_fails_no_machine_that_others_work_on(
    registry: Registry,
) -> None:
    """One of many boots is cancelled; the machine is as its other provisionings leave it."""
    _, token = add(registry)
    first = accepted(registry, token)
    second = accepted(registry, token, report(NEXT_BOOT))
    run_to(registry, first, "submitted")
    run_to(registry, second, "submitted", "cancelled")
    assert MachineState.CALLED_HOME == state(registry)
    run_to(registry, first, "cancelled")
    assert MachineState.FAILED == state(registry)


def test_the_running_provisioning_is_not_superseded(registry: Registry) -> None:
    """An old, retried provisioning that waits for a newer, running one is the one superseded."""
    _, token = add(registry)
    boots = [report(), report(NEXT_BOOT), report("33333333-3333-4333-8333-333333333333")]
    old, working, new = (accepted(registry, token, boot) for boot in boots)
    with registry.write() as session:
        for age, provisioning in enumerate((new, working, old)):
            row = session.get_one(ProvisioningRow, provisioning)
            row.created_at -= timedelta(minutes=age)
        for number, (provisioning, minutes) in enumerate(
            [(old, 0), (working, 5), (old, 9), (new, 10)]
        ):
            now = NOW + timedelta(minutes=minutes)
            if provisioning == new:
                provisionings.submitted(session, provisioning, f"run-{number}", now=now)
                continue
            provisionings.started(session, provisioning, f"run-{number}", now=now)
            if minutes == 0:
                provisionings.ended(
                    session, provisioning, ProvisioningState.FAILED, now=now, reason="no"
                )
        assert [old] == [each.id for each in reboots.superseded(provisionings.unfinished(session))]


def test_a_machine_may_move_to_another_address(registry: Registry) -> None:
    """It keeps its state and its host keys; the timeline tells of it once."""
    machine, token = add(registry)
    run_to(registry, accepted(registry, token), "started", "succeeded")
    with registry.write() as session:
        machines.readdress(session, "node-1", " 10.0.0.8 ", now=NOW)
        moved = machines.readdress(session, "node-1", "10.0.0.8", now=NOW)
    assert ("10.0.0.8", MachineState.READY, 1) == (
        moved.address,
        moved.state,
        kinds(registry, machine).count("readdressed"),
    )
    with registry.write() as session, pytest.raises(InvalidRequest, match="not an IP address"):
        machines.readdress(session, "node-1", "node-1.lan", now=NOW)


@pytest.mark.parametrize(("peer", "changes"), [("10.0.0.7", 0), ("10.0.0.8", 1)])
def test_a_new_enrolment_records_a_changed_address(
    registry: Registry, peer: str, changes: int
) -> None:
    machine, token = add(registry)
    run_to(registry, accepted(registry, token), "started", "succeeded")
    with registry.write() as session:
        again = tokens.mint(session, machine, now=NOW, life=60)
    assert isinstance(call(registry, again, report(NEXT_BOOT), peer), Accepted)
    assert changes == kinds(registry, machine).count("readdressed")


def test_a_retired_machines_token_leads_to_no_namesake(registry: Registry) -> None:
    """The remedy would let it take the other's place."""
    _, token = add(registry)
    with registry.write() as session:
        machines.retire(session, "node-1", now=NOW)
    add(registry)
    outcome = call(registry, token)
    assert isinstance(outcome, Refused)
    assert "muster machine add NAME" in outcome.error.remedy


def test_a_discovered_pc_may_be_enrolled_with_the_system_it_has(registry: Registry) -> None:
    """A token is an operator's leave; nothing is installed."""
    facts = BootFacts(
        mac="52:54:00:12:34:56", smbios_uuid="", firmware="bios", architecture="x86_64"
    )
    with registry.write() as session:
        found = see_pc(session, facts, now=NOW)
        assert found is not None
        token = tokens.mint(session, found, now=NOW, life=3600)
    accepted(registry, token)
    assert MachineState.CALLED_HOME == state(registry, found.name)


def test_a_pc_that_only_looks_new_is_told(registry: Registry) -> None:
    """It boots through its second network card: the list says whose it is."""
    cards = "52:54:00:00:00:01", "52:54:00:00:00:02"
    said = {"firmware": "bios", "architecture": "x86_64"}
    first, second, other = (
        BootFacts.model_validate({"mac": mac, "smbios_uuid": uuid} | said)
        for mac, uuid in ((cards[0], BOOT), (cards[1], BOOT), (cards[1], NEXT_BOOT))
    )
    with registry.write() as session:
        found = see_pc(session, first, now=NOW)
        assert found is not None
        token = tokens.mint(session, found, now=NOW, life=3600)
    nics = read_hardware({"nics": [{"mac": mac} for mac in cards]})
    accepted(registry, token, report(mac=cards[0]).model_copy(update={"hardware": nics}))
    with registry.write() as session:
        seen = discovery.seen_together(session, [second, other], now=NOW)
    assert [f"it is {found.name}, which booted another way", None] == [
        machine.reason if machine else "none" for machine in seen
    ]


def test_unknown_things_are_named(registry: Registry) -> None:
    """Errors say what was asked for."""
    with registry.read() as session:
        with pytest.raises(UnknownMachine, match="nobody"):
            machines.get(session, "nobody")
        with pytest.raises(UnknownProvisioning, match="nothing"):
            provisionings.get(session, "nothing")


def test_expiry_counts_from_minting(registry: Registry) -> None:
    """A token's life is in seconds from when it was made."""
    _, token = add(registry)
    with registry.write() as session:
        late = enrolment.call_home(
            session, token, report(), peer="10.0.0.7", now=NOW + timedelta(seconds=3600)
        )
    assert isinstance(late, Refused)
    assert "token-expired" == late.error.slug


def test_a_pc_may_first_start_long_after_its_installation(registry: Registry) -> None:
    """A classroom is installed before the holidays. While it is configured, its token counts on."""
    machine, token = add(registry)
    spring = NOW + timedelta(days=90)
    with registry.write() as session:
        for step in (MachineState.INSTALLING, MachineState.INSTALLED):
            machines.transition(session, machine.id, step, now=NOW, message="as it goes")
        first = enrolment.call_home(session, token, report(), peer="10.0.0.7", now=spring)
        soon, late = spring + timedelta(seconds=3500), spring + timedelta(seconds=3700)
        again = enrolment.call_home(session, token, report(NEXT_BOOT), peer="10.0.0.7", now=soon)
        last = enrolment.call_home(session, token, report(NEXT_BOOT), peer="10.0.0.7", now=late)
    assert isinstance(first, Accepted)
    assert isinstance(again, Accepted)
    assert isinstance(last, Refused)
