"""Other operations must not take a running machine down."""

import pytest

from catalogue.machines.services import restart_service
from fleet.machines.operations.power import seems_powered
from standalone.base.errors import InvalidRequest
from tests.support.meaning import ready_machine


@pytest.mark.parametrize("service", ["systemd-poweroff", "systemd-reboot.service"])
def test_a_service_restart_cannot_shut_down(service):
    with pytest.raises(InvalidRequest, match="take the machine down"):
        next(restart_service.steps(None, service))


@pytest.mark.parametrize(
    ("status", "detail", "expected"),
    [("online", "", True), ("offline", "Connection refused", True), ("offline", "No route", False)],
)
def test_a_machine_that_refuses_connections_has_power(status, detail, expected):
    machine = ready_machine("lab-1")
    health = machine.health.model_copy(update={"status": status, "detail": detail})
    assert expected == seems_powered(machine.model_copy(update={"health": health}))
