"""The laboratory's part of `up --lab-kind pc`: PCs in QEMU that boot from the network.

`up` switches the PCs on and waits until they are in the registry. As with any PC, nothing is
installed without an operator's approval.
"""

import time

from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from lab import pc, pxe
from lab.packages import HOST_PACKAGES, PC_PACKAGES
from lab.pc_store import PcRecord, find_pc
from lab.qemu import Firmware
from runtime.terminal.progress import Reporter
from runtime.up import control_plane
from runtime.up.control_plane import BOOT_SERVERS
from runtime.up.laboratory.machines import laboratory_settings
from runtime.up.laboratory.preparation import BaseLaboratory
from runtime.up.supervisor import Supervisor

_POLL_SECONDS = 0.5


class PcLaboratory(BaseLaboratory):
    """The PCs pc-1 … pc-N of one home, and the settings that let them reach the API."""

    packages = (*HOST_PACKAGES, *PC_PACKAGES)
    programs = BOOT_SERVERS
    needs_boot_files = True
    remedy = "Find out why: ./muster doctor, and ./muster lab screen NAME for its screen"

    def __init__(
        self, settings: Settings, count: int, firmware: Firmware, reporter: Reporter
    ) -> None:
        super().__init__(pxe.pc_settings(laboratory_settings(settings)), pc_names(count), reporter)
        self._firmware: Firmware = firmware
        self._found: dict[str, Machine] = {}

    def boot(self, running: Supervisor) -> None:
        """Wait for the boot servers, then switch every PC on. Raises SetupFailed."""
        with self._reporter.step("dnsmasq and nginx") as step:
            control_plane.wait_for(
                lambda: pxe.answers(self.settings), running, "nginx", self.settings, step
            )
        with self._reporter.step(f"switched on {', '.join(self.names)}"):
            for record in ensure_pcs(self.settings, self.names, self._firmware):
                pc.power_on(self.settings, record.name)

    def wait_until_ready(self, running: Supervisor) -> list[str]:
        """Wait until every PC is registered; return a message for each PC that times out."""
        deadline = time.monotonic() + self.settings.ready_timeout
        problems: list[str] = []
        for record in pc_records(self.settings, self.names):
            with self._reporter.step(f"{record.name} boots from the network") as step:
                while (found := self._find(record)) is None and time.monotonic() < deadline:
                    control_plane.raise_if_failed(running)
                    step.detail(self._last_line(record))
                    time.sleep(_POLL_SECONDS)
                if found is None:
                    step.failed(f"{record.name} did not ask for its boot script")
                    problems.append(self._problem(record))
                else:
                    self._found[record.name] = found
                    step.what = f"{record.name} is {found.name}, {found.state}"
        return problems

    def run_lines(self) -> list[str]:
        """Commands that install each PC."""
        lines: list[str] = []
        for record in pc_records(self.settings, self.names):
            machine = self._found.get(record.name)
            if machine is not None and record.disks:
                command = f"./muster machine approve {machine.name}"
                lines.append(
                    f"{record.name:<9} install it (erases its disk): "
                    f"{command} --disk {record.disks[0].serial} --wipe"
                )
                lines.append(f"{'':<9} then: ./muster lab reset {record.name}")
        return lines

    def stop_machines(self) -> None:
        """Cut the PCs' power."""
        with self._reporter.step(f"stopped {', '.join(self.names)}"):
            for record in pc_records(self.settings, self.names):
                pc.cut_power(self.settings, record.name)

    def _find(self, record: PcRecord) -> Machine | None:
        with self._registry() as registry, registry.read() as session:
            return find_by_mac(machines.listing(session), record.mac)

    def _last_line(self, record: PcRecord) -> str:
        lines = pc.last_lines(pc.serial_output(self.settings, record.name), 1)
        return lines[-1].strip()[-100:] if lines else "nothing"

    def _problem(self, record: PcRecord) -> str:
        return (
            f"{record.name} has not booted from the network within "
            f"{self.settings.ready_timeout:.0f} s (MUSTER_READY_TIMEOUT). Its last line: "
            f"{self._last_line(record)}"
        )


def pc_names(count: int) -> tuple[str, ...]:
    """Return the names pc-1 … pc-N."""
    return tuple(f"pc-{number}" for number in range(1, count + 1))


def ensure_pcs(settings: Settings, names: tuple[str, ...], firmware: Firmware) -> list[PcRecord]:
    """Return the named PCs, creating any that do not exist."""
    return [
        find_pc(settings, name) or pc.create(settings, name, firmware=firmware) for name in names
    ]


def pc_records(settings: Settings, names: tuple[str, ...]) -> list[PcRecord]:
    """The named PCs that exist."""
    found = (find_pc(settings, name) for name in names)
    return [record for record in found if record is not None]


def find_by_mac(known: list[Machine], mac: str) -> Machine | None:
    """The machine with this MAC address. Pure."""
    return next((machine for machine in known if (machine.mac or "").lower() == mac), None)
