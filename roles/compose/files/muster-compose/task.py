"""The Nomad task of an application. Only Nomad's signal makes it stop the containers."""

import fcntl
import json
import os
import signal
import sys
import time
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingTCPServer
from threading import Thread
from typing import Any

import firewall
import front
import own_log
from engine import Failed
from layout import load
from project import Project
from watch import Watch, address_of

_TASK = "muster"  # as in fleet/applications/job.py


def run(name: str) -> None:
    shared = Path(os.environ["NOMAD_ALLOC_DIR"])
    own_log.keep(shared / "logs", _TASK)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: sys.exit())
    volumes = _volumes()
    folder = Path(volumes[name]["path"]).resolve()
    _lock(name, fcntl.LOCK_EX)
    # A backup finds the containers of an allocation by this file.
    allocation, project = front.RUN / f"{name}.allocation", Project(name)
    watch = Watch(project, folder, shared, has_booted=not allocation.exists())
    if watch.release["is_root"] and "muster-settings" in volumes:
        raise Failed(f"{name} has root's privileges, so it must not run on the control node")
    _answer_checks(watch)
    allocation.write_text(os.environ["NOMAD_ALLOC_ID"])
    try:
        while True:
            watch.look(_nomad_settings()["bind_addr"])  # it follows a new address
            own_log.keep(shared / "logs", _TASK)
            time.sleep(watch.interval)
    finally:
        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, signal.SIG_IGN)
        _stop(project)


def clean(name: str) -> None:
    """Stop what a killed task has left, unless its successor has taken over."""
    with suppress(BlockingIOError):
        _lock(name, fcntl.LOCK_EX | fcntl.LOCK_NB)
        _stop(Project(name))


def remove(name: str) -> None:
    """Remove the containers of an application that has left this machine."""
    with suppress(BlockingIOError):
        _lock(name, fcntl.LOCK_EX | fcntl.LOCK_NB)
        Project(name).remove()


def protect() -> None:
    """Set the firewall rules of the running applications, whose tasks may be an earlier runner."""
    for name, volume in _volumes().items():
        if (front.RUN / f"{name}.address").exists():
            firewall.close(name, load(Path(volume["path"], "release.json")))


def address(name: str, service: str) -> str:
    """The address of a service's container, as its machine reaches it."""
    for each in Project(name).containers():
        is_wanted = each["Config"]["Labels"]["com.docker.compose.service"] == service
        if is_wanted and each["State"]["Running"]:
            return address_of(each) or "127.0.0.1"
    raise Failed(f"{service} of {name} does not run")


def _stop(project: Project) -> None:
    front.withdraw(project.name)
    project.stop()
    firewall.reopen(project.name)


def _answer_checks(watch: Watch) -> None:
    class Check(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            text = "; ".join(watch.problems)
            status = 500 if watch.has_failed else 425 if watch.is_only_slow else 503
            self.send_response_only(status if text else 200)
            self.end_headers()
            self.wfile.write(text.encode())

    ThreadingTCPServer.allow_reuse_address = ThreadingTCPServer.daemon_threads = True
    address = ("127.0.0.1", int(os.environ["NOMAD_PORT_muster_health"]))  # noqa: SIM112
    Thread(target=ThreadingTCPServer(address, Check).serve_forever, daemon=True).start()


def _volumes() -> Any:
    return _nomad_settings()["client"]["host_volume"]


def _nomad_settings() -> Any:
    return json.loads(Path("/etc/nomad.d/muster/settings.json").read_bytes())


def _lock(name: str, how: int) -> None:
    front.RUN.mkdir(exist_ok=True)
    fcntl.flock(os.open(front.RUN / f"{name}.lock", os.O_CREAT, 0o600), how)
