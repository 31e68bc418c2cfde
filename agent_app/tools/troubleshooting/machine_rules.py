"""Findings about a machine, from its records and from the probe's evidence. Pure.

A suggested fix never deletes the owner's files, and takes only validated names from the machine.
"""

import re
import shlex
from collections.abc import Iterator, Sequence
from typing import Any

from agent_app.tools.troubleshooting.evidence import Apt, Evidence, FullFilesystem, Process, Unit
from agent_app.tools.troubleshooting.findings import Finding, call
from fleet.base.messages import Text
from fleet.cluster.aftermath import Aftermath
from fleet.machines.operations.units import SERVICE
from fleet.machines.readings.table import BUSY_PERCENT
from fleet.machines.records import Event, Machine
from fleet.machines.ssh_options import moved_server
from standalone.base.errors import MusterError, Unreachable

_IO_WAIT_PERCENT = 30
_WORTH_CLEANING = 200 * 10**6
_CLEANERS = {"apt": ("apt-get", "clean"), "journal": ("journalctl", "--vacuum-size=100M")}
_EXTRA_SOURCE = re.compile(r"/etc/apt/sources\.list\.d/(?!debian\.)[A-Za-z0-9_.-]+")
# Their child processes are logins and jobs, which a restart of the service does not stop.
_LAUNCHERS = {"ssh.service", "cron.service", "nomad.service"}

Remedy = tuple[Text, dict[str, Any] | None]


def from_records(machine: Machine, events: Sequence[Event]) -> Iterator[Finding]:
    """Findings that need no connection to the machine."""
    name = machine.name
    if machine.state == "failed":
        cause, remedy = Text("why-run", machine=name), Text("why-fix-provision", machine=name)
        yield Finding("run", cause, [machine.reason or ""], remedy, call("provision", machine=name))
    last = next((each for each in reversed(events) if each.kind == "operation-finished"), None)
    if last and last.data and last.data.get("result", {}).get("status") == "failed":
        fix = call("retry_run", run=last.data["flow_run_id"])
        yield Finding(
            "run", Text("why-run", machine=name), [last.message], Text("why-fix-retry"), fix
        )


def from_failure(
    machine: Machine, error: MusterError, last_seen: str, aftermath: Aftermath | None = None
) -> Finding:
    """The finding for a machine that SSH cannot reach or log in to."""
    name, downtime, evidence = machine.name, machine.health.downtime, [error.detail]
    if not isinstance(error, Unreachable) or moved_server(name, error.detail):
        remedy = Text("why-quote", text=error.remedy)
        return Finding("unreachable", Text("why-no-login", machine=name), evidence, remedy)
    if aftermath and name in aftermath.machines:
        cause, step = aftermath.texts
        return Finding("unreachable", cause, evidence, step)
    cause = Text("why-offline", machine=name, seen=last_seen)
    if downtime and machine.health.status != "offline":
        cause = Text("why-downtime", machine=name, kind=downtime.kind, by=downtime.by)
        if downtime.kind == "reboot":
            return Finding("unreachable", cause, evidence, Text("why-fix-wait"))
    remedy = Text("why-fix-wake", machine=name)
    return Finding("unreachable", cause, evidence, remedy, call("wake_machine", machine=name))


class ProbeRules:
    """Derives findings from one machine's probe results."""

    def __init__(self, machine: str, evidence: Evidence) -> None:
        self._machine, self._evidence = machine, evidence

    def findings(self) -> Iterator[Finding]:
        found, name = self._evidence, self._machine
        yield from map(
            self._disk, sorted(found.filesystems, key=lambda f: -max(f.percent, f.inodes))
        )
        for unit in found.units:
            if unit.state not in {"active", "missing"}:
                yield self._unit(unit)
        if found.apt and found.apt.errors:
            yield self._apt(found.apt)
        yield from self._processes()
        if found.oom_kills:
            yield Finding(
                "oom", Text("why-oom", machine=name), found.oom_kills, Text("why-fix-load")
            )
        if found.io_wait >= _IO_WAIT_PERCENT:
            cause = Text("why-io", machine=name, percent=round(found.io_wait))
            yield Finding("io", cause, (), Text("why-fix-load"))

    def _disk(self, full: FullFilesystem) -> Finding:
        cause = Text(
            "why-disk",
            machine=self._machine,
            mount=full.mount,
            inodes=full.inodes > full.percent,
            percent=round(max(full.percent, full.inodes)),
            free=_size(full.free),
        )
        cache = max(_CLEANERS, key=lambda name: full.caches.get(name, 0))
        remedy: Remedy = Text("why-fix-space", machine=self._machine), None
        if full.caches.get(cache, 0) >= _WORTH_CLEANING:
            remedy = self._command(cache, *_CLEANERS[cache])
        largest = [f"{_size(size)} {path}" for path, size in full.largest]
        return Finding("disk", cause, largest, *remedy, subject=full.mount)

    def _unit(self, unit: Unit) -> Finding:
        cause = Text("why-unit", machine=self._machine, unit=unit.name, result=unit.result)
        kind = "asked" if unit.asked else "unit"
        return Finding(kind, cause, unit.journal, *self._restart(unit.name), subject=unit.name)

    def _apt(self, apt: Apt) -> Finding:
        # If no source works, the network is a likelier cause than any one file.
        files = apt.files if apt.working else ()
        cause = Text("why-apt", machine=self._machine, count=len(files), files=", ".join(files))
        remedy: Remedy = Text("why-fix-apt"), None
        if files and _EXTRA_SOURCE.fullmatch(files[0]):
            remedy = self._command("source", "mv", files[0], f"{files[0]}.disabled")
        return Finding("apt", cause, apt.errors, *remedy)

    def _processes(self) -> Iterator[Finding]:
        found, name = self._evidence, self._machine
        # Where several processes compete for a core, none of them reaches a high percentage.
        if busy := [
            p for p in found.processes if p.cpu >= BUSY_PERCENT or (p.never_sleeps and p.cpu)
        ]:
            top = max(busy, key=lambda process: process.cpu)
            cause = Text("why-cpu", machine=name, process=top.name, percent=round(top.cpu))
            yield Finding("cpu", cause, [*dict.fromkeys(map(_process, busy))], *self._stop(top))
        if found.memory_percent >= found.memory_limit and found.processes:
            top = max(found.processes, key=lambda process: process.memory)
            cause = Text(
                "why-memory", machine=name, process=top.name, percent=round(found.memory_percent)
            )
            yield Finding("memory", cause, [_process(top)], *self._stop(top))

    def _stop(self, process: Process) -> Remedy:
        is_system = process.pid <= 1 or not process.memory  # kernel threads have no memory
        if is_system or process.name.startswith(("apt", "dpkg", "unattended-upgr")):
            return Text("why-fix-wait"), None
        if process.unit and process.unit not in _LAUNCHERS:
            return self._restart(process.unit)
        return self._command("kill", "kill", str(process.pid))

    def _restart(self, unit: str) -> Remedy:
        if not re.match(SERVICE, unit):
            return Text("why-fix-log"), None
        arguments = {"machine": self._machine, "service": unit.removesuffix(".service")}
        return Text("why-fix-restart", **arguments), call("restart_service", **arguments)

    def _command(self, purpose: str, *words: str) -> Remedy:
        command = [*self._evidence.sudo, *words]
        text = Text(
            "why-fix-command", purpose=purpose, command=shlex.join(command), machine=self._machine
        )
        return text, call("ssh", machine=self._machine, command=command)


def _process(process: Process) -> str:
    usage = f"CPU {process.cpu:.0f} %, RAM {_size(process.memory)}"
    return f"PID {process.pid} {process.name}: {usage}" + (
        f", {process.unit}" if process.unit else ""
    )


def _size(size: float) -> str:
    gigabytes = size / 10**9
    return f"{gigabytes:.1f} GB" if gigabytes >= 1 else f"{size / 10**6:.0f} MB"
