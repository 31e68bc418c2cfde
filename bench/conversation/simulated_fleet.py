"""The machines of fleet.yaml: their state, and their records in a real registry."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import yaml
from pydantic import BaseModel

from bench.conversation.labels import Step
from fleet.health.stored.checks import record_checks
from fleet.home.settings import Settings
from fleet.machines.hardware import Disk, Gpu, Hardware
from fleet.machines.operations.results import MachineResult
from fleet.machines.readings.check import Check
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.readings.table import Readings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from fleet.machines.registry.tables import Base, MachineRow
from fleet.machines.ssh_options import write_known_hosts
from fleet.machines.states import MachineState

GB = 10**9
_SERVICE_OF = {"docker.io": "docker", "samba": "smbd"}
_VALUES = ("package", "service", "user", "zone", "group")
_OUTCOMES = {
    "install_package": "installed",
    "remove_package": "removed",
    "update_machine": "updated",
    "restart_machine": "rebooted",
    "start_service": "started",
    "stop_service": "stopped",
    "restart_service": "restarted",
    "enable_service": "enabled",
    "disable_service": "disabled",
    "set_timezone": "timezone-set",
    "add_user": "user-added",
    "remove_user": "user-removed",
    "add_to_group": "group-added",
    "remove_from_group": "group-removed",
    "power_off": "off",
    "wake_machine": "woken",
    "free_disk_space": "cleaned",
    "flow_drain_machine": "drained",
    "flow_stop_expert": "job-stopped",
    "start_job": "job-started",
    "flow_scale_expert": "job-scaled",
    "flow_restart_job": "job-restarted",
    "flow_roll_back_expert": "job-rolled-back",
}


class SimulatedPc(BaseModel, extra="forbid"):
    """A machine of fleet.yaml. `services` has systemd's state of each."""

    name: str
    group: str
    vendor: str
    product: str
    address: str
    cores: int
    memory: int
    disk: int
    is_online: bool = True
    is_server: bool = False
    ssd: bool = False
    gpu: str = ""
    memory_used: float = 0
    disk_used: float = 0
    celsius: float = 0
    load: float = 0
    days_up: int = 0
    needs_reboot: bool = False
    zone: str = "Etc/UTC"
    busiest: str = ""
    largest: str = "/usr"
    updates: list[str] = []
    packages: set[str] = set()
    services: dict[str, str] = {}
    disabled: set[str] = set()
    users: set[str] = set()
    logins: list[str] = []

    @property
    def units(self) -> dict[str, str]:
        return dict.fromkeys(("ssh", "cron", "consul", "nomad"), "active") | self.services

    @property
    def free_bytes(self) -> int:
        return int(self.disk * GB * (1 - self.disk_used / 100))

    def row(self, at: datetime) -> MachineRow:
        hardware = Hardware(
            vendor=self.vendor,
            product=self.product,
            cpu_model="Intel Core",
            cores=self.cores,
            memory_bytes=self.memory << 30,
            disks=(Disk(name="sda", size_bytes=self.disk * GB, rotational=not self.ssd),),
            gpus=(Gpu(pci_id=self.gpu),) if self.gpu else (),
        )
        return MachineRow(
            id=f"id-{self.name}",
            name=self.name,
            state=MachineState.READY,
            address=self.address,
            ssh_host_keys=["ssh-ed25519 AAAA"],
            hardware=hardware,
            labels={self.group: "", "cluster": "server" if self.is_server else "client"},
            created_at=at,
            updated_at=at,
            ready_at=at,
        )

    def check(self, at: datetime) -> Check:
        if not self.is_online:
            return Check(f"id-{self.name}", at, error="Connection timed out")
        root = Filesystem(
            mount="/",
            size_bytes=self.disk * GB,
            free_bytes=self.free_bytes,
            used_percent=self.disk_used,
        )
        readings = Readings(
            at=at,
            load=self.load,
            cpu_percent=min(100, 100 * self.load / self.cores),
            cores=self.cores,
            memory_bytes=self.memory << 30,
            memory_percent=self.memory_used,
            disk_percent=self.disk_used,
            filesystems=(root,),
            temperature_celsius=self.celsius,
            os="Debian GNU/Linux 13 (trixie)",
            kernel="6.12.48+deb13-amd64",
            uptime_seconds=self.days_up * 86_400,
            pending_updates=len(self.updates),
            held_updates=0,
            reboot_required=self.needs_reboot,
            failed_units=tuple(f"{n}.service" for n, s in self.units.items() if s == "failed"),
            users=len(self.logins),
        )
        return Check(f"id-{self.name}", at, readings=readings)

    def apply(self, tool: str, value: str) -> dict[str, Any] | None:
        """Make a change. Returns the `undo` of its result."""
        packages, zone = set(self.packages), self.zone
        match tool:
            case "install_package":
                self.packages |= {*value.split(",")}
                self.services |= {_SERVICE_OF.get(n, n): "active" for n in self.packages - packages}
            case "remove_package":
                self.packages -= {*value.split(",")}
            case "start_service" | "restart_service" | "stop_service":
                self.services[value] = "inactive" if tool == "stop_service" else "active"
            case "enable_service":
                self.disabled.discard(value)
            case "disable_service":
                self.disabled.add(value)
            case "add_user":
                self.users.add(value)
            case "remove_user":
                self.users.discard(value)
            case "set_timezone":
                self.zone = value
                return {"zone": zone}
        if tool.endswith("_package"):
            changed = ",".join(sorted(packages ^ self.packages))
            return {"package": changed} if changed else None
        return {}


class SimulatedFleet:
    """`jobs` has the machines of each job's instances; a stopped job has none."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        # No monitor runs, so the last check has to stay valid.
        self._settings = settings.model_copy(update={"health_every": 86_400})
        self._registry = registry
        self._described = yaml.safe_load(Path(__file__).with_name("fleet.yaml").read_bytes())
        self.reset()

    def reset(self) -> None:
        """Undo all changes, and record half an hour of health checks up to now."""
        self.pcs = {each["name"]: SimulatedPc(**each) for each in self._described["machines"]}
        self.jobs: dict[str, list[str]] = dict(self._described["jobs"])
        self.reset_at = now = datetime.now(UTC)
        times = [now - timedelta(minutes=minutes) for minutes in (30, 20, 10, 0)]
        with self._registry.write() as session:
            for table in reversed(Base.metadata.sorted_tables):
                session.execute(table.delete())
            session.add_all(pc.row(now - timedelta(days=200)) for pc in self.pcs.values())
            session.flush()
            checks = [pc.check(at) for at in times for pc in self.pcs.values()]
            record_checks(session, checks, self._settings)
        self.machines = self.listed()
        for machine in self.machines:
            write_known_hosts(self._settings, machine)

    def at(self, address: str) -> SimulatedPc:
        return next(pc for pc in self.pcs.values() if pc.address == address)

    def apply(self, step: Step, number: int) -> Iterator[MachineResult]:
        """Make an approved change, and yield its results. Readings stay as they are."""
        tool, given = step.tool, step.arguments
        value = next((given[key] for key in _VALUES if key in given), "")
        for name in sorted(step.machines or [given.get("name", "")]):
            undo: dict[str, Any] | None = {}
            if tool in {"add_to_group", "remove_from_group"}:
                label = {value: "" if tool == "add_to_group" else None}
                with self._registry.write() as session:
                    machines.label(session, name, label, now=datetime.now(UTC))
                self.machines = self.listed()
            elif tool == "flow_drain_machine":
                undo = {"back": not given.get("back")}
            elif tool == "flow_scale_expert":
                undo = {"count": len(self.jobs[name])}
                self.jobs[name] = self.jobs[name][:1] * given["count"]
            elif tool in {"flow_stop_expert", "start_job"}:
                self.jobs[name] = self._described["jobs"][name] if tool == "start_job" else []
            elif name in self.pcs:
                undo = self.pcs[name].apply(str(tool), value)
            yield MachineResult(
                machine=name,
                status="ok",
                outcome=_OUTCOMES.get(str(tool), "ran"),
                detail=value or "",
                count=1,
                undo=undo,
                step=number,
            )

    def listed(self) -> list[Machine]:
        with self._registry.read() as session:
            return list(machines.listing(session))
