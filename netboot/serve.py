"""`python -m netboot.serve`: the API's process.

It also runs the outbox, the reconciler, health checks, notifications and the syslog receiver for
installers.
"""

import gc
import logging
import resource
import signal
import socket
import sys
from collections.abc import Sequence
from contextlib import ExitStack, suppress
from functools import partial
from types import FrameType
from typing import Any

import uvicorn

from clients.prefect.client import Prefect
from fleet.base.host.listening import listen
from fleet.base.host.namespaces import open_listening_socket, parse_namespace_bind
from fleet.base.processes.worker_thread import WorkerThread
from fleet.base.web.server import Server
from fleet.home import active
from fleet.home.own_names import serves_lan
from fleet.home.settings import Settings, load_settings
from fleet.machines.registry.database import Registry, open_registry
from monitor.address_watch import AddressWatch
from monitor.application_watch import ApplicationWatch
from monitor.cluster_watch import ClusterWatch
from monitor.collector import Collector
from monitor.cut_off import CutOffWatch
from monitor.frequent_backups import FrequentBackups
from monitor.heartbeat import Heartbeat
from monitor.keep_awake import KeepAwake
from monitor.missed_backup import MissedBackup
from monitor.notifier import Notifier
from monitor.power_manager import PowerManager
from monitor.runner_watch import RunnerWatch
from monitor.self_watch import SelfWatch
from monitor.settings_watch import SettingsWatch
from monitor.standby_feed import StandbyFeed
from monitor.term_watch import StandingWatch, TermAnnouncer
from monitor.watcher import Watcher
from netboot.app import create_app
from netboot.boot import offers, syslog
from netboot.dispatch.outbox import Outbox
from netboot.dispatch.reconciler import Reconciler
from netboot.lan.presence import Presence
from netboot.lan.server import LanServer, open_lan
from standalone.base.errors import MusterError, SetupFailed

logger = logging.getLogger(__name__)

_SHUTDOWN_SECONDS = 10
# How long a busy thread may hold the GIL while another waits. The event loop releases it at each
# of its many short system calls; with Python's default it could then wait 5 ms for the writer.
_SWITCH_SECONDS = 0.0005
# New objects that trigger a garbage collection. One or two requests create Python's default of 700.
_OBJECTS_PER_COLLECTION = 20_000


def open_sockets(settings: Settings) -> list[socket.socket]:
    """The listening sockets: the host's own, then one for each network namespace in the settings.

    Raises SetupFailed with the address and the setting that changes it.
    """
    sockets = [listen(settings.api_host, settings.api_port, server="API", setting="MUSTER_API")]
    try:
        for entry in settings.api_namespace_binds:
            bind = parse_namespace_bind(entry)
            sockets.append(open_listening_socket(bind.netns, bind.host, bind.port))
    except SetupFailed:
        for opened in sockets:
            opened.close()
        raise
    return sockets


def run(settings: Settings) -> None:
    """Serve until SIGINT or SIGTERM. Raises SetupFailed if the start fails."""
    with suppress(OSError, ValueError):  # each machine's health check holds a descriptor
        _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    with ExitStack() as opened:
        is_active = active.is_active(settings)
        sockets = open_sockets(settings)
        for each in sockets:
            opened.callback(each.close)
        lan = open_lan(settings, opened) if settings.lan else None
        settings = lan.settings if lan else settings
        registry = open_registry(settings.registry_url)
        opened.callback(registry.close)
        orchestrator = Prefect(settings)
        opened.callback(orchestrator.close)
        outbox = Outbox(settings, registry, orchestrator)
        reconciler = Reconciler(settings, registry, orchestrator)
        power = PowerManager(settings, registry, orchestrator)
        log_sockets = syslog.open_sockets(settings)
        for each in log_sockets:
            opened.callback(each.close)
        installer_log = syslog.InstallerLog(settings, registry, log_sockets)
        notifier = Notifier(settings, registry)
        app = create_app(settings, registry, orchestrator, outbox, notifier.senders)
        server = LanServer(lan, app, _config) if lan else Server(_config(app))
        # uvicorn raises the signal again after it stops. Python's own handler would end the process
        # before the callbacks above have closed everything.
        for signum in (signal.SIGINT, signal.SIGTERM):
            signal.signal(signum, _noted)
        monitor = [each(settings, registry) for each in (Collector, ClusterWatch)]
        threads: list[WorkerThread] = [*monitor, outbox, reconciler, power, installer_log]
        threads += [offers.Offers(settings, registry), SettingsWatch(settings, orchestrator)]
        threads += [TermAnnouncer(settings), KeepAwake(settings, registry)]
        threads += [each(settings, registry) for each in (RunnerWatch, ApplicationWatch)]
        threads += [each(settings, registry, orchestrator) for each in (MissedBackup, AddressWatch)]
        threads.append(FrequentBackups(settings, orchestrator))
        restart = partial(setattr, server, "should_exit", True)
        if serves_lan(settings):
            threads.append(Presence(settings, orchestrator, restart))
        threads.append(feed := StandbyFeed(settings, registry, orchestrator))
        threads += _reporters(settings, registry, notifier, threads)
        standing = StandingWatch(settings, restart, is_active=is_active)
        always = (standing, CutOffWatch(settings, registry, feed))
        for thread in (*threads, *always) if is_active else always:
            thread.start()
            opened.callback(thread.stop)
        tune_interpreter()
        server.run(sockets=sockets)


def main() -> int:
    """Run with the settings from the environment; returns the exit status."""
    logging.basicConfig(
        level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s"
    )
    # httpx logs every request to Prefect at INFO.
    logging.getLogger("httpx").setLevel(logging.WARNING)
    try:
        run(load_settings())
    except MusterError as error:
        logger.error("%s", error)
        return 1
    return 0


def _reporters(
    settings: Settings, registry: Registry, notifier: Notifier, others: Sequence[WorkerThread]
) -> list[WorkerThread]:
    """The notifier, the heartbeat, and the watch of Muster itself, which looks at all threads."""
    heartbeat = Heartbeat(settings, notifier.is_monitoring)
    watcher = Watcher(settings, registry)
    threads = [*others, notifier, heartbeat, watcher]
    watch = SelfWatch(
        settings,
        registry,
        threads=threads,
        senders=notifier.senders,
        heartbeat=heartbeat,
        watcher=watcher,
    )
    return [notifier, heartbeat, watcher, watch]


def _config(app: object, **options: Any) -> uvicorn.Config:
    return uvicorn.Config(
        app,  # type: ignore[arg-type]
        access_log=False,
        log_config=None,
        # netboot.api.peers reads the proxy's headers.
        proxy_headers=False,
        server_header=False,
        ws="none",
        timeout_graceful_shutdown=_SHUTDOWN_SECONDS,
        **options,
    )


def tune_interpreter() -> None:
    """Switch threads sooner, collect garbage less often, and skip the objects of the start-up."""
    sys.setswitchinterval(_SWITCH_SECONDS)
    gc.collect()
    gc.freeze()
    gc.set_threshold(_OBJECTS_PER_COLLECTION)


def _noted(signum: int, frame: FrameType | None) -> None:
    del frame
    logger.info("stopped by %s", signal.Signals(signum).name)


if __name__ == "__main__":
    sys.exit(main())
