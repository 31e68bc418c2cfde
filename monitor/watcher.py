"""With `notify_from_member`, keep one member ready to report the control node's death.

That member, the watcher, stays chosen while it is down: it could not be told of a successor, and
both would report. A standby reports in its place, but only while its watch gives signs of life.
"""

import asyncio
import json
import logging
import shlex
import socket
import time
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

from clients.ssh import client as ssh
from fleet.base.host.addresses import is_real
from fleet.base.messages import translate
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster import standby_report
from fleet.cluster.servers import is_server
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from fleet.machines.ssh_logins import login
from fleet.machines.states import MachineState
from monitor import delivery
from standalone.base.errors import MusterError, Unreachable
from standalone.base.remote_text import sanitize
from standalone.member import control_node_watcher

logger = logging.getLogger(__name__)

_POLL_SECONDS, _CALL_SECONDS = 10.0, 120.0
_REFUSED_SECONDS = 600.0  # frequent failed logins would get this computer banned
_START = "import json,sys; a=json.load(sys.stdin); exec(a[0], g:={}); g['obey'](sys.argv[1], *a)"
_COMMAND = shlex.join(["/usr/bin/python3", "-Ic", _START, "/"])
_CHOSEN, _FORMER = ".chosen", ".former"


def recorded(settings: Settings, kind: str = _CHOSEN) -> set[str]:
    """The id of the watcher, or those of former ones that may still have the URLs."""
    return {each.stem for each in settings.home.glob(f"watchers/*{kind}")}


def choose(others: Sequence[Machine], present: Collection[str], lab_subnet: str) -> Machine | None:
    """A server is always on anyway. Machines in use and those of a laboratory come last. Pure."""

    def rank(machine: Machine) -> tuple[bool, ...]:
        is_pc = is_real([machine.address or ""], lab_subnet)
        return is_pc, not machine.careful, is_server(machine)

    able = [each for each in others if each.can_be_managed]
    ready = [m for m in able if m.state is MachineState.READY and m.health.status == "online"]
    return max([m for m in able if m.id in present] or ready, key=rank, default=None)


class Watcher(WorkerThread):
    """`error` is why nobody may report; empty if all is well; None before a result."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("watcher", stop_timeout=2.0)
        self._settings, self._registry = settings, registry
        self._program = Path(control_node_watcher.__file__).read_text(encoding="utf-8")
        self._calls: dict[str, tuple[object, float, str]] = {}
        self.error: str | None = None

    def poll(self, now: float) -> None:
        settings = self._settings
        is_wanted = (
            settings.notify_from_member and settings.notify_urls and control_node.addresses()
        )
        if not (is_wanted or recorded(settings) or recorded(settings, _FORMER)):
            self.error = ""
            return
        with self._registry.read() as session:
            fleet = machines.listing(session, retired=True)
        own = own_machine([each for each in fleet if each.can_be_managed])
        addresses = control_node.addresses()
        standby = standby_report.read(settings, fleet)
        is_wanted = is_wanted and not (standby and standby.is_watching)
        others = [m for m in fleet if is_wanted and m != own and m.address not in addresses]
        chosen = choose(others, recorded(settings), settings.lab_subnet)
        self._record(chosen)
        self._dismiss_former(fleet, now)
        if chosen is None:
            # A control node that is alone has nobody to ask, and its owner nothing to repair.
            # A standby that is off has its own condition.
            ready = {each.name for each in others if each.state is MachineState.READY}
            has_others = ready - {standby.machine if standby else ""}
            self.error = "no other machine is online" if has_others else ""
        elif chosen.health.status == "offline":  # that has its own condition
            self.error = None
        else:
            self.error = self._call(chosen, self._order(chosen, own), now)

    def _marker(self, machine_id: str, kind: str) -> Path:
        return self._settings.home / "watchers" / f"{machine_id}{kind}"

    def _record(self, chosen: Machine | None) -> None:
        before = recorded(self._settings)
        for each in before - ({chosen.id} if chosen else set()):
            self._marker(each, _CHOSEN).replace(self._marker(each, _FORMER))
        if chosen and chosen.id not in before:
            self._marker(chosen.id, _FORMER).unlink(missing_ok=True)
            self._marker(chosen.id, _CHOSEN).parent.mkdir(mode=0o700, exist_ok=True)
            self._marker(chosen.id, _CHOSEN).touch()
            logger.info("%s is to report if this control node dies", chosen.name)

    def _dismiss_former(self, fleet: Sequence[Machine], now: float) -> None:
        """A retired machine gets one try. After that, its program removes itself."""
        for each in recorded(self._settings, _FORMER):
            machine = next((m for m in fleet if m.id == each and m.address), None)
            if not (machine and self._call(machine, None, now) and machine.can_be_managed):
                self._marker(each, _FORMER).unlink()

    def _order(self, member: Machine, own: Machine | None) -> dict[str, Any]:
        language = delivery.language(self._settings)
        words = {"host": socket.gethostname(), "member": member.name}
        return {
            "host": address_towards(member.address or ""),
            "port": (own and login(self._settings, own).port) or 22,
            "urls": delivery.urls_by_recipient(self._settings),
            "title": translate("watcher-title", language, **words),
            "body": translate(
                "watcher-body", language, minutes=control_node_watcher.MINUTES, **words
            ),
        }

    def _call(self, machine: Machine, order: dict[str, Any] | None, now: float) -> str:
        """Send the order if it is new or due again. Returns why the last call failed."""
        state = order, machine.address, machine.health.status
        before, due, failure = self._calls.get(machine.id, (None, now, ""))
        if state == before and now < due:
            return failure
        verify = {"verify": state != before or bool(failure)}  # loading Apprise takes a second
        given = json.dumps([self._program, order and order | verify]).encode()
        failure, seconds = "", _CALL_SECONDS
        try:
            asyncio.run(ssh.run(self._settings, machine, _COMMAND, given))
        except MusterError as error:
            failure = sanitize(error.detail.removeprefix(f"`{_COMMAND}` failed on "), 300)
            seconds = seconds if isinstance(error, Unreachable) else _REFUSED_SECONDS
        self._calls[machine.id] = state, now + seconds, failure
        return failure

    def _run(self) -> None:
        while not self._stopping.wait(_POLL_SECONDS):
            try:
                self.poll(time.monotonic())
            except Exception as error:
                self.error = type(error).__name__
                logger.exception("calling the watcher failed and will be retried")


def address_towards(address: str) -> str:
    """This computer's address on the route to another. Sends nothing."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    with socket.socket(family, socket.SOCK_DGRAM) as probe:
        probe.connect((address, 9))
        return probe.getsockname()[0]
