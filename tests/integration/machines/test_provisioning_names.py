"""Provisionings and machines on the command line, named as people type them."""

from datetime import UTC, datetime, timedelta

import pytest

from cli.provisioning import find
from clients.prefect.client import Prefect
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from fleet.machines.registry.tables import ProvisioningRow
from fleet.machines.states import ProvisioningState
from netboot.dispatch import provisioning_control
from standalone.base.errors import IllegalTransition, UnknownMachine

NOW = datetime(2026, 12, 1, tzinfo=UTC)


@pytest.fixture
def newest(registry: Registry) -> str:
    """The newest of two provisionings of lab-1, which succeeded; lab-2 has had none."""
    with registry.write() as session:
        machine = machines.add(session, "lab-1", now=NOW)
        machines.add(session, "lab-2", now=NOW)
        rows = [
            ProvisioningRow(
                machine_id=machine.id,
                kind="call-home",
                boot_id=f"b{days}",
                state=ProvisioningState.SUCCEEDED,
                created_at=NOW + timedelta(days=days),
            )
            for days in (0, 1)
        ]
        session.add_all(rows)
        session.flush()
        return rows[1].id


def test_a_name_finds_a_provisioning_only_while_its_machine_needs_one(
    registry: Registry, newest: str
):
    """Otherwise `runs retry NAME` means the machine's newest run."""
    assert [newest] * 2 == [find(registry, said).id for said in (newest, newest[:8])]
    assert {None} == {find(registry, said) for said in ("lab-1", "lab-2", "last", newest[:2])}


def test_a_change_wants_the_exact_name(registry: Registry, newest: str):
    """Nothing is retired or wiped by a guess; the right name is offered."""
    with registry.write() as session, pytest.raises(UnknownMachine) as told:
        machines.retire(session, "lab1", now=NOW)
    assert "Did you mean lab-1?" == told.value.remedy


def test_a_provisioning_that_succeeded_is_not_retried(
    registry: Registry, newest: str, settings: Settings
):
    """What the person wants is another run."""
    with pytest.raises(IllegalTransition) as told:
        provisioning_control.retry(registry, Prefect(settings), newest)
    assert "there is nothing to retry" in told.value.detail
    assert './muster chat "provision lab-1"' in told.value.remedy
