"""`up --lab-kind control-node`: simulate a home network with its own control node.

The playbook turns plain Debian 13 into a control node, and QEMU PCs boot from it. The PCs are in
that node's registry, so its agent and CLI manage them.
"""

import json
import time
from pathlib import Path
from typing import Any

from fleet.home.settings import Settings
from fleet.machines.installation.assets import live_id
from lab import control_node, machine, pc
from lab.machine import LabMachine
from lab.packages import HOST_PACKAGES, PC_PACKAGES
from lab.proxy_process import answers
from lab.qemu import Firmware
from lab.store import find_record
from lab.wheels import bring_wheels
from runtime.terminal.progress import Reporter
from runtime.up.background import BackgroundCommand
from runtime.up.control_plane import PROXY, raise_if_failed, wait_for
from runtime.up.laboratory import control_agent
from runtime.up.laboratory.pcs import ensure_pcs, pc_names, pc_records
from runtime.up.laboratory.preparation import BaseLaboratory
from runtime.up.supervisor import Supervisor
from standalone.base.errors import MusterError
from tasks.machines.assets.asset_transfer import export_version

_POLL_SECONDS = 3.0
_PLAY_SECONDS = 1800.0
_COMMAND_SECONDS = 600.0
_STOP_SECONDS = 30.0
_ARCHIVE = "/var/tmp/assets.tar"  # noqa: S108 - in the machine, whose root alone writes it


class ControlNodeLaboratory(BaseLaboratory):
    """A laboratory with the control node control-1 and PCs pc-1 … pc-N that boot from it."""

    packages = (*HOST_PACKAGES, *PC_PACKAGES)
    remedy = f"See why: ./muster lab console {control_node.NAME} -- muster doctor"
    has_control_node = True
    needs_boot_files = True

    def __init__(
        self, settings: Settings, count: int, firmware: Firmware, reporter: Reporter
    ) -> None:
        alone = settings.model_copy(update={"agent": False})
        super().__init__(alone, pc_names(count), reporter)
        # The agent runs on the control node; this host only shows its page.
        self._wished = settings
        self.programs = (PROXY, control_agent.PAGE) if settings.agent else (PROXY,)
        self._firmware: Firmware = firmware
        self._known: dict[str, dict[str, Any]] = {}

    def prepare(self) -> None:
        """Run the base preparation, and check that the web page's port is free."""
        if self._wished.agent:
            control_agent.require_port(self._wished)
        super().prepare()

    def boot(self, running: Supervisor) -> None:
        """Make the control node, then switch every PC on. Raises SetupFailed."""
        with self._reporter.step("laboratory's proxy") as step:
            wait_for(lambda: answers(self.settings), running, "proxy", self.settings, step)
        with self._reporter.step(f"booted {control_node.NAME}, a plain Debian 13") as step:
            node = control_node.boot(self.settings, progress=step.detail)
        with self._reporter.step(f"Python's packages for {node.name}"):
            expert = control_agent.expert_packages() if self._wished.agent else []
            bring_wheels(self.settings, node, also=expert)
        try:
            with self._reporter.step(f"models for {node.name}"):
                control_agent.bring_models(self._wished, node)
        except MusterError as error:
            self._reporter.say(f"{error} Commands work without a model.", "yellow")
        pcs = ensure_pcs(self.settings, self.names, self._firmware)
        with self._reporter.step(f"the playbook makes {node.name} a control node") as step:
            variables = control_node.pc_variables(self._wished, pcs)
            command = control_node.playbook_command(self.settings, node, variables)
            BackgroundCommand(self.settings, command, name="lab-playbook").wait(
                step, timeout=_PLAY_SECONDS, mark="TASK ["
            )
        self._carry_assets(node)
        if self._wished.agent:
            control_agent.wait_for_page(self._wished, self._reporter)
        with self._reporter.step(f"switched on {', '.join(self.names)}"):
            for record in pcs:
                pc.power_on(self.settings, record.name)

    def wait_until_ready(self, running: Supervisor) -> list[str]:
        """Wait until the control node has registered every PC; return a message per timeout."""
        deadline = time.monotonic() + self.settings.ready_timeout
        problems: list[str] = []
        for record in pc_records(self.settings, self.names):
            with self._reporter.step(f"{record.name} boots from {control_node.NAME}") as step:
                while (found := self._find(record.mac)) is None and time.monotonic() < deadline:
                    raise_if_failed(running)
                    time.sleep(_POLL_SECONDS)
                if found is None:
                    step.failed(f"{record.name} did not ask {control_node.NAME} for a boot script")
                    problems.append(f"{record.name} has not contacted {control_node.NAME}.")
                else:
                    self._known[record.name] = found
                    step.what = f"{record.name} is {found['name']}, {found['state']}"
        return problems

    def run_lines(self) -> list[str]:
        """Commands to try: on the control node, and for each PC."""
        enter = f"./muster lab console {control_node.NAME} -- muster machine"
        lines = [f"{control_node.NAME} its machines: {enter} list"]
        for record in pc_records(self.settings, self.names):
            if record.name in self._known and record.disks:
                approve = f"{enter} approve {self._known[record.name]['name']}"
                lines += [
                    f"{record.name:<9} install it (erases its disk): "
                    f"{approve} --disk {record.disks[0].serial} --wipe",
                    f"{'':<9} then: ./muster lab reset {record.name}",
                ]
        return lines

    def sign_in_lines(self) -> list[str]:
        """Return the output of `muster sign-in` on the control node."""
        return self._muster("sign-in").splitlines() if self._wished.agent else []

    def stop_machines(self) -> None:
        """Cut the PCs' power, and shut the control node down properly."""
        with self._reporter.step(f"stopped {', '.join((*self.names, control_node.NAME))}"):
            for record in pc_records(self.settings, self.names):
                pc.cut_power(self.settings, record.name)
            if find_record(self.settings, control_node.NAME):
                machine.stop(self.settings, control_node.NAME, _STOP_SECONDS)

    def _carry_assets(self, node: LabMachine) -> None:
        """Import the live assets on the control node, as a site without Internet would."""
        root, version = Path(f"/proc/{node.leader_pid}/root"), live_id(self.settings)
        if version is None or version == live_id(Settings(home=root / "var/lib/muster")):
            return
        archive = root / _ARCHIVE.lstrip("/")
        with self._reporter.step(f"boot files and frozen mirror brought to {node.name}") as step:
            try:
                export_version(self.settings, version, archive, lambda what, _: step.detail(what))
                self._muster("assets", "import", _ARCHIVE)
            finally:
                archive.unlink(missing_ok=True)

    def _find(self, mac: str) -> dict[str, Any] | None:
        """The control node's record of the PC with this MAC address."""
        known = json.loads(self._muster("machine", "list", "--json"))
        return next((one for one in known if (one["mac"] or "").lower() == mac), None)

    def _muster(self, *arguments: str) -> str:
        """Run `muster` on the control node and return its output. Raises SetupFailed."""
        return control_agent.run(self.settings, "muster", *arguments, seconds=_COMMAND_SECONDS)
