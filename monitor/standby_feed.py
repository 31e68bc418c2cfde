"""Keep the standby up to date: send it each change and regular heartbeats, and license it.

The licence in Consul lets the standby take over by itself. It is withdrawn while the standby is not
in step, because an old copy would lose reminders and bring revoked keys back.
"""

import asyncio
import logging
import math
import time
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory

from clients import sqlite
from clients.cluster import standby_licence
from clients.prefect.client import Prefect
from clients.ssh import standby_link
from clients.ssh.standby_link import Label, Link, Scanned
from fleet.backups import contents, standby_copy
from fleet.base.messages import translate
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster import credentials, standby
from fleet.cluster.standby import Freshness, Lag
from fleet.home import active, control_node
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from fleet.machines.ssh_logins import login
from monitor import delivery
from monitor.watcher import address_towards
from standalone.base.errors import MusterError, Unreachable
from standalone.base.remote_text import sanitize
from standalone.standby.place import Order

logger = logging.getLogger(__name__)

_LOOK_SECONDS, _CALL_SECONDS = 1.0, 4.0
# Most changes show in a folder's time. This finds those that are made in place.
_SCAN_SECONDS = 60.0
_RETRY_SECONDS = 10.0
_REFUSED_SECONDS = 60.0  # frequent failed logins would get this computer banned
# A restore of the cluster may bring back an earlier licence.
_LICENCE_SECONDS = 3600.0
_REPEAT_SECONDS = 1800
# The watch's sign of life expires by itself, in case this thread stops.
_WATCHED_FOR = timedelta(minutes=3)
_DATABASE = "databases/agent.db"


class StandbyFeed(WorkerThread):
    """The thread that sends changes and heartbeats to the standby.

    `contact_at` is the monotonic time of the last heartbeat that the standby accepted. `licence` is
    the value last known to be in Consul, or None if that is unknown.
    """

    def __init__(self, settings: Settings, registry: Registry, prefect: Prefect) -> None:
        super().__init__("standby", stop_timeout=10.0)
        self._settings, self._registry, self._prefect = settings, registry, prefect
        self.contact_at = time.monotonic()
        self.licence: str | None = None
        self._licence_at = self._call_at = self._scan_at = self._connect_at = 0.0
        self._link: Link | None = None
        self._standbys_stamp: str | None = None
        self._sent: dict[str, Scanned] = {}
        self._marks: list[tuple[int, int]] = []
        self._state = standby.freshness(settings)
        self._requested = set[str]()

    def poll(self, now: float) -> None:
        """Update the standby if that is due, and start the cleanup of former standbys.

        Raises MusterError if the choice is damaged, or Prefect is unreachable.
        """
        settings = self._settings
        former = standby.former(settings)
        if not (self._state or former or (settings.home / standby.CHOICE).exists()):
            return
        marks = standby_copy.change_marks(settings)
        if now < self._call_at and (marks == self._marks or not self._sent):
            return
        self._call_at = now + _CALL_SECONDS
        with self._registry.read() as session:
            fleet = machines.listing(session)
        machine, own = standby.chosen(settings, fleet), own_machine(fleet)
        if self._link and (not machine or _where(machine) != _where(self._link.machine)):
            self._disconnect()
        if machine is None:
            self._license("", fleet, now)
            if self.licence == "":
                standby.forget_freshness(settings)
                self._state = None
        elif now >= self._connect_at:
            self._serve(machine, self._order(machine, own, fleet), fleet, marks, now)
        for each in fleet:
            if each.id in former and each.health.status == "online":
                self._start(standby.REMOVING_FLOW, each, str(_period()))

    def _serve(
        self,
        machine: Machine,
        order: Order,
        fleet: Sequence[Machine],
        marks: list[tuple[int, int]],
        now: float,
    ) -> None:
        lag: Lag
        is_reached = True
        try:
            rest, detail = self._exchange(machine, order, marks, now), ""
            lag = standby_copy.lag_of(rest, control_node.stamp())
        except (MusterError, OSError) as error:  # such as a file that only root can read
            has_worked = bool(self._sent)
            self._disconnect()
            if has_worked:  # a shutdown ends ssh first, and that must not cost the licence
                self._serve(machine, order, fleet, marks, now)
                return
            rest, lag, detail = (
                None,
                "unreachable",
                sanitize(getattr(error, "detail", str(error)), 300),
            )
            is_reached = not isinstance(error, Unreachable)
            pause = _REFUSED_SECONDS if is_reached else _RETRY_SECONDS
            self._connect_at = time.monotonic() + pause
        self._license("" if lag else order.licence, fleet, now)
        self._publish(machine, lag, detail, rest)
        wanted = standby_copy.edition(self._settings, fleet, datetime.now(UTC))
        if is_reached and wanted != (rest or {}).get("edition"):
            # A standby that lags is of no use, so a failed run is repeated.
            self._start(standby.FLOW, machine, f"{wanted}-{_period() if lag else 0}")

    def _exchange(
        self, machine: Machine, order: Order, marks: list[tuple[int, int]], now: float
    ) -> Label | None:
        is_new = self._link is None
        if self._link is None:
            command = standby_link.receiver_command(self._settings, machine, "recent")
            self._link = Link(self._settings, machine, command)
        has_changed = marks != self._marks or not self._sent
        rest = self._link.call(order, is_in_step=not has_changed)
        self.contact_at = now
        before, self._standbys_stamp = self._standbys_stamp, rest["stamp"] if rest else None
        if not is_new and before != self._standbys_stamp:  # the receiver still runs the former code
            self._disconnect()
            return self._exchange(machine, order, marks, now)
        # Another version might not open these files.
        is_readable = standby_copy.lag_of(rest, control_node.stamp()) == ""
        if is_readable and (has_changed or now >= self._scan_at):
            self._send(self._link, marks)
            self._link.call(order, is_in_step=True)
            self._scan_at = now + _SCAN_SECONDS
        return rest

    def _send(self, link: Link, marks: list[tuple[int, int]]) -> None:
        """Send the recent files if any has changed.

        The database is copied first, so that every file that a row refers to is sent too.
        """
        settings, before = self._settings, self._sent
        database = settings.agent_dir / "agent.db"
        with TemporaryDirectory(prefix="muster-standby-") as folder:
            files = {name: before[name] for name in before.keys() & {_DATABASE}}
            if database.exists() and not (files and marks[0] == self._marks[0]):
                sqlite.dump(database, copy := Path(folder, "agent.db"), without=contents.FORGOTTEN)
                files = standby_link.scan({_DATABASE: copy}, {})
            files |= standby_link.scan(standby_copy.recent_files(settings), before)
            if files != before:
                link.send(files, {})
        self._sent, self._marks = files, marks

    def _order(self, machine: Machine, own: Machine | None, fleet: Sequence[Machine]) -> Order:
        settings, term = self._settings, active.read(self._settings).term
        name, language = control_node.name(), delivery.language(settings)
        downtime = own and own.health.downtime
        rests_until = 0.0
        if downtime:
            rests_until = downtime.until.timestamp() if downtime.kind == "reboot" else math.inf
        is_automatic = standby.is_automatic(machine, own, fleet)
        return Order(
            control=name,
            control_id=own.id if own else "",
            term=term.number,
            host=address_towards(machine.address or ""),
            port=(own and login(settings, own).port) or 22,
            host_keys=list(own.ssh_host_keys or ()) if own else [],
            patience=settings.takeover_after,
            rests_until=rests_until,
            licence=f"{machine.id} {term.number}" if is_automatic else "",
            consul_token=credentials.token_of(settings, "consul") if is_automatic else "",
            urls=delivery.urls_by_recipient(settings),
            messages={
                occasion: [
                    translate(
                        f"standby-{occasion}-{part}", language, host=name, standby=machine.name
                    )
                    for part in ("title", "body")
                ]
                for occasion in ("silent", "failed")
            },
        )

    def _license(self, wanted: str, fleet: Sequence[Machine], now: float) -> None:
        if not credentials.is_formed(self._settings):
            self.licence = ""
        elif now >= self._licence_at or self.licence not in {None, wanted}:
            before, self.licence, self._licence_at = self.licence, None, now + _RETRY_SECONDS
            with suppress(MusterError):
                if wanted or before != "":
                    asyncio.run(standby_licence.write(self._settings, fleet, wanted))
                self.licence, self._licence_at = wanted, now + _LICENCE_SECONDS

    def _publish(self, machine: Machine, lag: Lag, detail: str, rest: Label | None) -> None:
        before = self._state if self._state and self._state.machine == machine.id else None
        known_at = before.rest_at if before else None
        rest_at = datetime.fromtimestamp(rest["at"], UTC) if rest else known_at
        now, is_watching = datetime.now(UTC), bool(rest and rest.get("is_watching"))
        is_ready = is_watching and not lag
        state = Freshness(
            machine=machine.id,
            since=before.since if before and before.is_ready == is_ready else now,
            lag=lag,
            detail=detail,
            rest_at=rest_at,
            is_armed=bool(self.licence) and is_ready,
            # Rounded, so that the file is written only once a minute.
            watched_until=_minute(now) + _WATCHED_FOR if is_watching else None,
        )
        if state != self._state:
            standby.publish(self._settings, state)
            self._state = state

    def _start(self, flow: str, machine: Machine, occasion: str) -> None:
        """Start the flow once per `occasion`, but not while another of its runs is active."""
        key = f"{flow}-{machine.id}-{occasion}"
        if key in self._requested:
            return
        if all(run.has_ended for run in self._prefect.recent_runs(flows=[flow])):
            refresh = {"machine": machine.name, "only_refresh": True}
            parameters = refresh if flow == standby.FLOW else {"only_former": True}
            deployment = f"{flow}/{flow}"
            self._prefect.create_run(deployment, parameters, idempotency_key=key, name=machine.name)
            self._requested.add(key)

    def _disconnect(self) -> None:
        link, self._link, self._sent = self._link, None, {}
        if link:
            link.close()

    def _run(self) -> None:
        pause, is_last = 0.0, False
        while not is_last:
            is_last, began = self._stopping.wait(pause), time.monotonic()
            if is_last:  # a shutdown's planned downtime must still get through
                self._call_at = 0 if self._link else math.inf
            try:
                self.poll(began)
            except MusterError as error:
                logger.info("the standby's refresh is postponed: %s", error.detail)
            except Exception:
                logger.exception("serving the standby failed and will be retried")
                self._disconnect()
            # A large database must not keep a core busy during a conversation.
            pause = min(max(_LOOK_SECONDS, 3 * (time.monotonic() - began)), _CALL_SECONDS)
        self._disconnect()


def _period() -> int:
    return int(time.time() / _REPEAT_SECONDS)


def _minute(moment: datetime) -> datetime:
    return moment.replace(second=0, microsecond=0)


def _where(machine: Machine) -> tuple[str, str | None]:
    return machine.id, machine.address
