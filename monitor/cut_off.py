"""Deactivate this control node while it is cut off, because its standby is about to take over.

It resumes once the network is back, unless a machine then reports a later term.
"""

import asyncio
import logging
import math
import time
from collections.abc import Sequence

from clients.ssh import fencing
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster import servers, standby
from fleet.home import active
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from monitor.standby_feed import StandbyFeed
from standalone.base import router
from standalone.standby.decision import must_give_way

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 5.0
_USUAL_SILENCE = 10.0
_CONNECT_SECONDS = 5
# A standby that has just decided needs some seconds to tell the machines.
_LOOKS_BEFORE_GOING_ON = 3


def gives_way(settings: Settings, fleet: Sequence[Machine], silence: float = math.inf) -> bool:
    """Whether to stop acting, after the standby has been out of reach for `silence` seconds."""
    machine = standby.chosen(settings, fleet)
    if machine is None or not standby.is_automatic(machine, own_machine(fleet), fleet):
        return False
    return must_give_way(
        silence=silence,
        patience=settings.takeover_after,
        may_be_licensed=machine.health.downtime is None,
        is_alone=not (router.is_connected(machine.address or "") or _has_majority(settings, fleet)),
    )


class CutOffWatch(WorkerThread):
    """Deactivates Muster while the control node is cut off, and reactivates it afterwards.

    Unlike the `feed`, this thread also runs while Muster is inactive.
    """

    def __init__(self, settings: Settings, registry: Registry, feed: StandbyFeed) -> None:
        super().__init__("cut-off", stop_timeout=2.0)
        self._settings, self._registry, self._feed = settings, registry, feed
        self._good_looks = 0

    def poll(self, now: float) -> None:
        settings, standing = self._settings, active.read(self._settings)
        silence = now - self._feed.contact_at
        if standing.is_cut_off and standing.successor is None:
            fleet = self._fleet()
            is_back = _has_majority(settings, fleet) or not gives_way(settings, fleet)
            self._good_looks = self._good_looks + 1 if is_back else 0
            if self._good_looks >= _LOOKS_BEFORE_GOING_ON:
                active.set_cut_off(settings, is_cut_off=False)
        elif standing.is_active and self._feed.licence != "" and silence > _USUAL_SILENCE:
            has_standby = (settings.home / standby.CHOICE).exists()
            if has_standby and gives_way(settings, self._fleet(), silence):
                logger.warning("neither the router nor a majority answers: the standby may act")
                active.set_cut_off(settings, is_cut_off=True)

    def _fleet(self) -> list[Machine]:
        with self._registry.read() as session:
            return list(machines.listing(session))

    def _run(self) -> None:
        while not self._stopping.wait(_EVERY_SECONDS):
            try:
                self.poll(time.monotonic())
            except Exception:
                logger.exception("looking for the network failed and will be retried")


def _has_majority(settings: Settings, fleet: Sequence[Machine]) -> bool:
    """Exchange terms with the servers; return whether a quorum of them answers."""
    own, voters = own_machine(fleet), [each for each in fleet if servers.is_server(each)]
    hurried = settings.model_copy(update={"connect_timeout": _CONNECT_SECONDS})

    async def count() -> int:
        asking = (fencing.ask_all(hurried, [each]) for each in voters if each != own)
        return sum(await asyncio.gather(*asking)) + (own in voters)

    return 2 * asyncio.run(count()) > len(voters)
