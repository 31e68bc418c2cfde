"""Receive installers' log lines by syslog (UDP) and store those of machines being installed.

A datagram has no token. Only its source address identifies the machine, and that can be forged. So
log lines are only stored and shown to the operator; they never trigger anything.
"""

import ipaddress
import logging
import os
import select
import socket
import time
from dataclasses import dataclass, field
from datetime import UTC, datetime
from urllib.parse import urlsplit

from sqlalchemy.exc import SQLAlchemyError

from fleet.base.host.namespaces import open_datagram_socket, parse_namespace_bind
from fleet.base.processes.worker_thread import WorkerThread
from fleet.home.settings import Settings
from fleet.machines.records import Grant
from fleet.machines.registry import installs
from fleet.machines.registry.database import Registry
from netboot.boot.log_files import append, log_path, readable
from standalone.base.errors import SetupFailed

logger = logging.getLogger(__name__)

_LARGEST_DATAGRAM = 8192
_KNOWN_SECONDS = 5.0
_TOLD_SECONDS = 15.0
_MOST_SENDERS = 4096
# Linux socket options that the module `socket` does not define.
_IP_FREEBIND, _IPV6_FREEBIND = 15, 78


@dataclass
class _Sender:
    """A cache entry: the boot grant, if any, of the installer at an IP address."""

    grant: Grant | None
    until: float
    told_at: float = field(default=-_TOLD_SECONDS)


def open_sockets(settings: Settings) -> list[socket.socket]:
    """Open UDP sockets on this host's PC-facing address and in each network namespace.

    If a port is taken, this logs a warning and goes on: installations work without their log.
    """
    sockets: list[socket.socket] = []
    host, port = _host(settings), settings.installer_log_port
    try:
        sockets.append(_listen(host, port))
    except OSError as error:
        logger.warning(
            "cannot receive installers' logs on %s port %d (%s); "
            "set MUSTER_INSTALLER_LOG_PORT to another port",
            host,
            port,
            error.strerror,
        )
    for entry in settings.api_namespace_binds:
        bind = parse_namespace_bind(entry)
        try:
            sockets.append(open_datagram_socket(bind.netns, bind.host, port))
        except SetupFailed as error:
            logger.warning("cannot receive installers' logs in %s: %s", bind.netns, error)
    return sockets


class InstallerLog(WorkerThread):
    """A thread that stores the log lines arriving on `sockets`. `stop` closes the sockets."""

    def __init__(
        self, settings: Settings, registry: Registry, sockets: list[socket.socket]
    ) -> None:
        super().__init__("installer-log", stop_timeout=10.0)
        self._settings = settings
        self._registry = registry
        self._sockets = sockets
        self._senders: dict[str, _Sender] = {}
        self._wake_read, self._wake_write = os.pipe()

    def stop(self) -> None:
        os.write(self._wake_write, b"x")
        super().stop()
        for each in self._sockets:
            each.close()

    def _run(self) -> None:
        waiting = [self._wake_read, *self._sockets]
        while True:
            ready, _, _ = select.select(waiting, [], [])
            if self._wake_read in ready:
                return
            for each in ready:
                assert isinstance(each, socket.socket)  # noqa: S101 - the pipe returned above
                self._take(each)

    def _take(self, each: socket.socket) -> None:
        try:
            datagram, address = each.recvfrom(_LARGEST_DATAGRAM)
            self._keep(datagram, address[0])
        except (OSError, SQLAlchemyError) as error:
            logger.warning("a log line was lost: %s", type(error).__name__)
        except Exception:
            logger.exception("a log line was lost")

    def _keep(self, datagram: bytes, address: str) -> None:
        sender = self._sender(address)
        line = readable(datagram)
        if sender.grant is None or not line:
            return
        now = datetime.now(UTC)
        append(log_path(self._settings, sender.grant), line, now)
        if time.monotonic() - sender.told_at >= _TOLD_SECONDS:
            sender.told_at = time.monotonic()
            with self._registry.write() as session:
                installs.heard(session, sender.grant.id, line, now=now)

    def _sender(self, address: str) -> _Sender:
        """Look up the sender at `address`, with a cache to shield the database from floods."""
        moment = time.monotonic()
        known = self._senders.get(address)
        if known is not None and moment < known.until:
            return known
        if len(self._senders) >= _MOST_SENDERS:
            self._senders.clear()
        with self._registry.read() as session:
            grant = installs.installing_from(session, address)
        told_at = known.told_at if known is not None else -_TOLD_SECONDS
        found = _Sender(grant, moment + _KNOWN_SECONDS, told_at)
        self._senders[address] = found
        return found


def _host(settings: Settings) -> str:
    """This host's address to which installers send their logs."""
    named = urlsplit(settings.pxe_url).hostname or ""
    try:
        ipaddress.ip_address(named)
    except ValueError:
        return settings.api_host
    return named


def _listen(host: str, port: int) -> socket.socket:
    """Bind a UDP socket, even if the host does not have the address yet, as during boot."""
    family, free = socket.AF_INET, (socket.IPPROTO_IP, _IP_FREEBIND)
    if ":" in host:
        family, free = socket.AF_INET6, (socket.IPPROTO_IPV6, _IPV6_FREEBIND)
    opened = socket.socket(family, socket.SOCK_DGRAM)
    try:
        opened.setsockopt(*free, 1)
        opened.bind((host, port))
    except OSError:
        opened.close()
        raise
    return opened
