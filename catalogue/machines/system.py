"""Facts about what runs on a machine: services, processes and logins."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Annotated, Literal

from catalogue.fact import Bytes, Call, Rows, State, fact, output, some
from catalogue.machines.probes import probe
from catalogue.operation import Values
from catalogue.panel import Button, Panel, Tone
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.base.sizes import size_text
from fleet.machines.operations.units import RULE, SERVICE

_PROPERTIES = "--property=Id,LoadState,ActiveState,SubState,UnitFileState,Description"
_UNITS = ("*.service", "*.mount", "*.automount", "*.swap", "*.socket", "*.timer", "*.path")
_DISABLED = ("systemctl", "list-unit-files", "--type=service", "--state=disabled", "--no-legend")
_TOP = 15


@dataclass(frozen=True)
class Service:
    """`state` is running, stopped, failed, missing, or another of systemd's states."""

    name: str
    state: State
    at_boot: str
    description: str

    @property
    def is_failing(self) -> bool:
        return self.state in {"failed", "restarting"}

    @property
    def is_idle(self) -> bool:
        return self.state in {"stopped", "failed"}

    @property
    def tone(self) -> Tone:
        return "bad" if self.is_failing else "good" if self.state == "running" else ""


_SERVICE = {"service": "name"}


def _repairs(rows: Sequence[Service], values: Values) -> list[Call]:
    if values.get("service") and rows[0].state == "stopped":
        return [("start_service", {"service": rows[0].name})]
    return [("restart_service", {"service": row.name}) for row in rows if row.is_failing]


def _singled_out(rows: Sequence[Service]) -> list[tuple[str, str]]:
    found = [row for row in rows if row.is_failing] if rows[1:] else rows
    return [("service", row.name) for row in found if row.state != "missing"]


@fact(
    Service,
    tool="list_services",
    subject=_singled_out,
    next_steps=_repairs,
    panel=Panel(
        "services",
        presets={"stopped": True},
        buttons=[
            Button("read_journal", {"unit": "name"}),
            Button("start_service", _SERVICE, lambda row: row.is_idle),
            Button("restart_service", _SERVICE, lambda row: not row.is_idle),
            Button("stop_service", _SERVICE, lambda row: not row.is_idle),
            Button("enable_service", _SERVICE, lambda row: row.at_boot == "disabled"),
            Button("disable_service", _SERVICE, lambda row: row.at_boot == "enabled"),
        ],
        tone=lambda row: row.tone,
        main=["name", "state"],
    ),
)
def services(
    shell: Shell,
    service: Annotated[str, Arg("Only this systemd unit.", "cron", SERVICE, rule=RULE)] = "",
    stopped: Annotated[bool, Arg("Also the services that neither run nor start at boot.")] = False,
) -> Rows:
    """Which services run or have failed, or the state of one."""
    names = [service] if service else _UNITS
    # systemd forgets a stopped service that nothing refers to, so a pattern does not find it.
    if stopped and not service:
        listing = output(shell, *_DISABLED, good=(0, 1))
        names = [*names, *re.findall(r"(?m)^(\S*[^@\s]\.service)\s", listing)]
    units = _units(shell, names)
    if not service:
        return Rows(notable(units, stopped=stopped), _services_summary)
    if units[0].state == "missing":  # people name the package: samba's service is smbd
        files = output(shell, "dpkg-query", "--listfiles", "--", service, good=(0, 1, 2))
        if shipped := re.findall(r"(?m)/systemd/system/([\w.-]+\.service)$", files):
            units = _units(shell, shipped)
            units = [each for each in units if each.state != "stopped"] or units
    return Rows(units, _service_summary)


def _units(shell: Shell, names: Sequence[str]) -> list[Service]:
    return parse_units(output(shell, "systemctl", "show", "--all", _PROPERTIES, "--", *names))


def parse_units(text: str) -> list[Service]:
    """Parse `systemctl show`, which has no JSON output."""
    found = []
    for block in text.split("\n\n"):
        unit = dict(re.findall(r"(?m)^(\w+)=(.*)", block))
        if "Id" in unit:
            at_boot, description = unit.get("UnitFileState", ""), unit.get("Description", "")
            name = unit["Id"].removesuffix(".service")
            # A transient unit is described by its command line, which may hold secrets.
            shown = "" if at_boot == "transient" else description
            found.append(Service(name, _state(unit), at_boot, shown))
    return found


def _state(unit: dict[str, str]) -> str:
    active, detail = unit.get("ActiveState", "unknown"), unit.get("SubState", "")
    if detail.startswith("auto-restart"):
        return "restarting"
    if active == "inactive":
        return "missing" if unit.get("LoadState") == "not-found" else "stopped"
    is_running = active == "active" and detail == "running" and unit["Id"].endswith(".service")
    return "running" if is_running else active


def notable(units: Sequence[Service], *, stopped: bool = False) -> list[Service]:
    """Failed units of any type first, then the services that run or start at boot."""
    other_types = tuple(each[1:] for each in _UNITS)
    at_boot = {"enabled", "disabled"} if stopped else {"enabled"}
    # systemd reads a unit twice if both a pattern and its name were given.
    shown = [
        each
        for each in {unit.name: unit for unit in units}.values()
        if each.is_failing
        or each.state == "running"
        or (each.at_boot in at_boot and not each.name.endswith(other_types))
    ]
    return sorted(shown, key=lambda each: (not each.is_failing, each.name))


def _services_summary(machine: str, rows: Sequence[Service]) -> Text:
    failed = [each.name for each in rows if each.is_failing]
    running = [each.name for each in rows if each.state == "running"]
    running.sort(key=lambda name: "@" in name or name.startswith("systemd-"))
    return Text(
        "services-summary",
        machine=machine,
        count=len(failed),
        names=some(failed),
        running=some(running, _TOP) or "–",
    )


def _service_summary(machine: str, rows: Sequence[Service]) -> Text:
    state = min(rows, key=lambda each: (not each.is_failing, each.state != "running")).state
    names = "/".join(each.name for each in rows if each.state == state)
    return Text("services-one", machine=machine, name=names, state=state)


@dataclass(frozen=True)
class Process:
    """`cpu` is in percent of one core. Command lines are left out: they may hold secrets."""

    pid: int
    name: str
    user: str
    cpu: float
    memory: Bytes
    unit: str | None


@fact(
    Process,
    tool="list_processes",
    panel=Panel(
        "processes",
        every=5,
        filters={"by": ()},
        buttons=[Button("read_journal", {"unit": "unit"})],
        main=["name", "cpu", "memory"],
    ),
)
def processes(
    shell: Shell, by: Annotated[Literal["cpu", "memory"], Arg("What to sort by.")] = "cpu"
) -> Rows:
    """The processes that use the most CPU or memory right now."""
    found = sorted(probe(shell, "system", "processes"), key=lambda p: (-p[by], -p["memory"]))
    return Rows(found[:_TOP], partial(_processes_summary, by))


def _processes_summary(by: str, machine: str, rows: Sequence[Process]) -> Text:
    top = [f"{p.name} ({round(p.cpu)} % CPU, {size_text(p.memory)})" for p in rows[:3]]
    return Text("processes-summary", machine=machine, by=by, names=", ".join(top))


@dataclass(frozen=True)
class Login:
    user: str
    terminal: str
    since: datetime


@fact(
    Login,
    tool="list_logins",
    subject=lambda rows: [("user", row.user) for row in rows],
    panel=Panel("users", every=15),
)
def logins(shell: Shell) -> Rows:
    """Who is logged in, at a terminal or a desktop."""
    return Rows(probe(shell, "system", "logins"), _logins_summary)


def _logins_summary(machine: str, rows: Sequence[Login]) -> Text:
    names = some(sorted(each.user for each in rows))
    return Text("logins-summary", machine=machine, count=len(rows), names=names)
