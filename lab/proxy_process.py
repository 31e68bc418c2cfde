"""Find, start and stop the laboratory's proxy."""

import http.client
import os
import subprocess
import sys
from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.base.host.namespaces import connect
from fleet.home.settings import Settings
from lab import network
from lab.addresses import PROXY_PORT, lab_names, lab_subnet
from lab.processes import ProcessMark, is_alive, kill_and_wait, mark_process, start_failed
from lab.store import lab_folder, lab_lock
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import DeadlineExceeded, SetupFailed
from standalone.base.polling import wait_until
from standalone.base.product import PRODUCT

_START_TIMEOUT = 30.0
_STOP_TIMEOUT = 5.0
_HTTP_OK = 200


class ProxyRecord(Frozen):
    """The proxy's process; `standalone` if no supervisor restarts it."""

    process: ProcessMark
    standalone: bool


def record_proxy(settings: Settings, *, standalone: bool) -> None:
    """Record that this process is the proxy."""
    mark = mark_process(os.getpid())
    assert mark is not None  # noqa: S101 - this process is alive
    lab_folder(settings).mkdir(parents=True, exist_ok=True)
    record = ProxyRecord(process=mark, standalone=standalone)
    atomic_write(_record_file(settings), record.model_dump_json())


def find_proxy(settings: Settings) -> ProxyRecord | None:
    """The proxy of this laboratory, if it is running."""
    record = ProxyRecord.from_file(_record_file(settings))
    return record if record and is_alive(record.process) else None


def ensure_proxy(settings: Settings) -> None:
    """Bring the network up, and start a proxy if none answers there.

    Raises SetupFailed with the end of the proxy's log.
    """
    with lab_lock(settings):
        network.up(lab_names(settings.home), lab_subnet(settings))
        if answers(settings):
            return
        log = settings.logs_dir / "lab-proxy.log"
        _start_alone(settings, log)
        try:
            wait_until(
                lambda: answers(settings), what="the laboratory's proxy", timeout=_START_TIMEOUT
            )
        except DeadlineExceeded as error:
            raise start_failed("The laboratory's proxy", log) from error


def stop_proxy(settings: Settings) -> None:
    """Stop the proxy if one is running, whoever started it."""
    if record := find_proxy(settings):
        kill_and_wait([record.process], what="the proxy", grace=_STOP_TIMEOUT)
    _record_file(settings).unlink(missing_ok=True)


def answers(settings: Settings) -> bool:
    """Whether a proxy answers on the gateway, inside the laboratory's namespace."""
    gateway = lab_subnet(settings).gateway
    connection = http.client.HTTPConnection(gateway, PROXY_PORT)
    try:
        connection.sock = connect(lab_names(settings.home).netns, gateway, PROXY_PORT, timeout=10.0)
        connection.request("GET", "/healthz")
        return connection.getresponse().status == _HTTP_OK
    except OSError, SetupFailed, http.client.HTTPException:
        return False
    finally:
        connection.close()


def _start_alone(settings: Settings, log: Path) -> None:
    log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("ab") as stream:
        subprocess.run(
            ["setsid", "--fork", sys.executable, "-m", "lab.proxy", "--standalone"],
            stdin=subprocess.DEVNULL,
            stdout=stream,
            stderr=stream,
            cwd=PRODUCT,
            env=os.environ | settings.to_environment(),
            check=True,
        )


def _record_file(settings: Settings) -> Path:
    return lab_folder(settings) / "proxy.json"
