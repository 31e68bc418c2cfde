"""systemd services on machines."""

from functools import partial
from typing import TYPE_CHECKING, Annotated

from catalogue.disturbance import Disturbance
from catalogue.operation import Change, Steps, Values, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text, translate
from fleet.machines.operations import units
from fleet.machines.operations.units import Unit
from standalone.base.errors import ConfigurationFailed

if TYPE_CHECKING:
    from catalogue.actors import MachineActor
    from fleet.machines.operations.results import MachineResult

Service = Annotated[
    str, Arg("A systemd unit.", example="cron", pattern=units.SERVICE, rule=units.RULE)
]

_SECONDS = 300.0
_AGENTS = ("consul.service", "nomad.service")


def _stops(values: Values) -> Disturbance:
    return Disturbance(stops=(values["service"],))


@operation("service restart", disturbs=lambda values: Disturbance(restarts=(values["service"],)))
def restart_service(shell: Shell, service: Service) -> Steps:
    """Restart a service. Consul and Nomad restart on one machine at a time, the leader last."""
    unit = _startable(shell, service)
    disturbs = Disturbance(restarts=unit.names("Id", "Dependents"), stops=unit.names("Conflicts"))
    actor = yield Change(_preview(unit), disturbs)
    return _start(actor, unit, service, "restart")


@operation("service start", sets="service {service}", inverse="stop_service")
def start_service(shell: Shell, service: Service) -> Steps:
    """Start a service. The playbook starts it too, from now on."""
    unit = _startable(shell, service)
    actor = yield Change(
        _preview(unit), Disturbance(stops=() if unit.runs else unit.names("Conflicts"))
    )
    result = actor.result("already-running", detail=service)
    if not unit.runs:
        result = _start(actor, unit, service, "start")
    if result.ok:  # a unit that ends by itself must not run again with every playbook
        _remember(actor, unit, running=None if result.outcome == "service-finished" else True)
    return result


@operation(
    "service stop",
    disturbs=_stops,
    sets="service {service}",
    inverse="start_service",
    enables=("user remove",),
)
def stop_service(shell: Shell, service: Service) -> Steps:
    """Stop a service, until the next boot if it is enabled. The playbook stops it too."""
    unit = _known(shell, service)
    _require(shell, service, "manual" if unit["RefuseManualStop"] == "yes" else "")
    stops = () if unit.is_stopped else unit.names("Id", "Dependents")
    actor = yield Change(_preview(unit), Disturbance(stops=stops))
    if stops and not (unit := _command(actor, "stop", unit)).is_stopped:
        raise ConfigurationFailed(f"{service} is {unit['ActiveState']} again after its stop.")
    _remember(actor, unit, running=False)
    notes = {"starts-at-boot": ""} if unit["Enabled"] == "enabled" else {}
    notes |= {"triggered": ", ".join(unit.names("TriggeredBy"))} if unit["TriggeredBy"] else {}
    outcome, undo = ("stopped", {}) if stops else ("already-stopped", None)
    return actor.result(outcome, detail=service, notes=notes, undo=undo)


@operation("service enable", sets="boot of {service}", inverse="disable_service")
def enable_service(shell: Shell, service: Service) -> Steps:
    """Let a service start at boot. It is not started now."""
    return _set_enabled(shell, service, enabled=True)


@operation("service disable", disturbs=_stops, sets="boot of {service}", inverse="enable_service")
def disable_service(shell: Shell, service: Service) -> Steps:
    """Keep a service from starting at boot. It is not stopped now."""
    return _set_enabled(shell, service, enabled=False)


def _set_enabled(shell: Shell, service: str, *, enabled: bool) -> Steps:
    unit, verb = _known(shell, service), "enable" if enabled else "disable"
    is_so = unit.starts_at_boot == enabled and unit["Enabled"] != "enabled-runtime"
    _require(shell, service, unit.cannot_be(enabled=enabled))
    disturbs = Disturbance(stops=() if enabled or is_so else (unit["Id"],))
    actor = yield Change(_preview(unit), disturbs)
    if not is_so and (unit := _command(actor, verb, unit)).starts_at_boot != enabled:
        raise ConfigurationFailed(f"After `systemctl {verb}`, {service} is {unit['Enabled']}.")
    _remember(actor, unit, enabled=enabled)
    if is_so:
        return actor.result(f"already-{verb}d", detail=service, undo=None)
    return actor.result(f"{verb}d", detail=service, undo={})


def _command(actor: MachineActor, verb: str, unit: Unit) -> Unit:
    """Run systemctl, and return the unit as it is afterwards."""
    command = units.changed(verb, unit["Id"])
    return _systemctl(actor, verb, command)


def _systemctl(actor: MachineActor, verb: str, command: list[str], watch: int = 0) -> Unit:
    run = partial(actor.shell.output, command, seconds=_SECONDS + watch)
    return units.unit_in(actor.step(verb, run, finishes=True))


def _remember(actor: MachineActor, unit: Unit, **state: bool | None) -> None:
    """The cluster's agents follow their own roles, and a transient unit does not come back."""
    if (
        unit["Id"] not in _AGENTS
        and unit["Enabled"] != "transient"
        and unit["LoadState"] == "loaded"
    ):
        before = actor.machine.variables.get("common_services", {}).get(unit["Id"], {})
        after = {key: value for key, value in (before | state).items() if value is not None}
        actor.remember("common_services", after or None, unit["Id"])


def _require(shell: Shell, service: str, obstacle: str) -> None:
    if obstacle:
        machine = shell.machine.name
        raise refusal("service-impossible", service=service, machine=machine, cause=obstacle)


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
    _require(shell, service, "" if cause == "loaded" else cause)
    return unit


def _preview(unit: Unit) -> Text:
    return Text("service-preview", unit=unit["Id"], state=unit["ActiveState"], boot=unit["Enabled"])


def _start(actor: MachineActor, unit: Unit, service: str, verb: str) -> MachineResult:
    shell, name = actor.shell, unit["Id"]
    reported = {x.subject for x in actor.machine.health.problems if x.kind == "unit_failed"}
    is_troubled = unit.has_failed or name in reported
    seconds = unit.watch_seconds(is_troubled=is_troubled)
    end = _systemctl(actor, verb, units.watched(verb, name, seconds), seconds).after_start
    if is_troubled:
        actor.run.records.record_unit_restart(actor.machine.id, name)
    if end not in {"runs", "finished"}:
        cause = translate("service-not-running", "en", service=service, cause=end)
        if is_troubled and end != "condition":
            cause += " " + translate("service-restart-no-help", "en")
        log = shell.run(units.last_log_lines(name)).stdout
        return actor.result("failed", "failed", detail=cause, stderr=log)
    if name in _AGENTS and actor.is_member:
        actor.wait_until_rejoined()
    if end != "runs":
        return actor.result("service-finished", detail=service)
    return actor.result(f"{verb}ed", detail=service, undo={} if verb == "start" else None)
