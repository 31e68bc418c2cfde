"""systemd services on machines."""

from typing import TYPE_CHECKING, Annotated

from catalogue.operation import Change, Disturbance, Steps, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.messages import Text, translate
from fleet.operations import units
from fleet.operations.units import Unit

if TYPE_CHECKING:
    from fleet.operations.models import MachineResult
    from flows.steps.actors import MachineActor

Service = Annotated[str, Arg("A systemd unit.", example="cron", pattern=units.SERVICE)]

_SECONDS = 300.0


@operation("service restart", disturbs=lambda values: Disturbance(restarts=(values["service"],)))
def restart_service(shell: Shell, service: Service) -> Steps:
    """Restart a service. Consul and Nomad restart on one machine at a time, the leader last."""
    unit = _startable(shell, service)
    disturbs = Disturbance(restarts=unit.names("Id", "Dependents"), stops=unit.names("Conflicts"))
    actor = yield Change(_preview(unit), disturbs)
    return _start(actor, unit, service, "restart")


def _known(shell: Shell, service: str) -> Unit:
    name = units.full_name(service)
    if units.POWER_UNITS.match(name):
        raise refusal("service-powers-off", service=service)
    unit = units.unit_in(shell.output(units.show(name)))
    if unit["LoadState"] == "not-found" and not unit.runs:
        raise refusal("service-unknown", service=service, machine=shell.machine.name)
    return unit


def _startable(shell: Shell, service: str) -> Unit:
    unit = _known(shell, service)
    if unit["SuccessAction"] not in {"", "none"} or units.POWER_UNITS.match(unit["Id"]):
        raise refusal("service-powers-off", service=service)
    cause = "manual" if unit["RefuseManualStart"] == "yes" else unit["LoadState"]
    if cause != "loaded":
        raise refusal(
            "service-impossible", service=service, machine=shell.machine.name, cause=cause
        )
    return unit


def _preview(unit: Unit) -> Text:
    return Text("service-preview", unit=unit["Id"], state=unit["ActiveState"], boot=unit["Enabled"])


def _start(actor: "MachineActor", unit: Unit, service: str, verb: str) -> "MachineResult":
    shell, name = actor.shell, unit["Id"]
    after = actor.step(verb, lambda: shell.output(units.watched(verb, name), seconds=_SECONDS))
    end = units.unit_in(after).after_start
    if end not in {"runs", "finished"}:
        cause = translate("service-not-running", "en", service=service, cause=end)
        log = shell.run(units.last_log_lines(name)).stdout
        return actor.result("failed", "failed", detail=cause, stderr=log)
    if name in {"consul.service", "nomad.service"} and actor.is_member:
        actor.wait_until_rejoined()
    return actor.result(f"{verb}ed" if end == "runs" else "service-finished", detail=service)
