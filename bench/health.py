"""Measure health checks: on one laboratory machine, and for simulated fleets.

A simulated machine is a local process that replays the real machine's metrics, so those figures
leave out SSH. The peer is Debian's node exporter with its default collectors.
"""

import asyncio
import hashlib
import os
import re
import resource
import secrets
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

import psutil
import uvicorn
from sqlalchemy import insert, select

from bench.figures import Figure
from bench.plane import Plane, control_plane, settings_in, wait_for
from cli.output.exit_codes import NEEDS_ATTENTION
from clients.prefect.client import Prefect
from fleet.health import current
from fleet.health.machine_status import after_check
from fleet.health.stored.checks import record_checks
from fleet.home.settings import CHECKOUT, Settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.table import parse_readings
from fleet.machines.registry import health, health_history, machines
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.registry.tables import HEALTH_SAMPLES, MachineRow
from lab import machine
from monitor.collector import Collector
from monitor.notifier import Notifier
from monitor.probe import CHECKS_PER_READING, SCRIPT, Probe
from netboot.app import create_app
from netboot.serve import tune_interpreter

SIZES = (100, 1000)
RUNS = 3
COMMAND_RUNS = 9
_NAME = "lab-1"
_WATCH_SECONDS = 120
_APT_EVERY = 900
_REPLAY = r"""while printf '\n# muster: end\n' && read -r r; do [ $r = ping ] || cat "$0"; done"""
_STOCK = """
systemd-run --quiet --uid prometheus prometheus-node-exporter --web.listen-address 127.0.0.1:9100
for _ in 1 2 3; do curl -s --noproxy '*' --retry 9 --retry-connrefused 127.0.0.1:9100/metrics; done
"""


class SimulatedProbe(Probe):
    def command(self) -> list[str]:
        return ["sh", "-c", _REPLAY, str(self._settings.home / "metrics")]


def measure() -> list[Figure]:
    with control_plane("--lab", "1") as plane:
        _wait_for_status(plane, "online")
        metrics = _inside(plane, f"echo readings | {{\n{SCRIPT.read_text()}}}")
        # Replayed, these would be a wrong clock and a reason for real logins.
        metrics = re.sub(r"(?m)^muster_(time_seconds|login_state).*", "", metrics)
        figures = list(_collector_cost(plane))
        samples = tuple(_kill(plane) for _ in range(RUNS))
        figures.append(Figure("killed machine → offline", samples, "s", "≤ 60 s", 0))
    return figures + [figure for size in SIZES for figure in simulate(size, metrics)]


def _collector_cost(plane: Plane) -> Iterator[Figure]:
    init = psutil.Process(machine.get_machine(plane.settings, _NAME).leader_pid)
    exporter, shell = _find(init, "--web.systemd-socket"), _find(init, "muster: end")
    session = [shell, *(each for each in shell.parents() if each.name() == "sshd-session")]
    # systemd and D-Bus answer the exporter's queries.
    involved = [exporter, *session, _find(init, "dbus-daemon")]

    def used() -> float:
        return sum(init.cpu_times()[:2]) + sum(sum(each.cpu_times()[:4]) for each in involved)

    before = used()
    time.sleep(_WATCH_SECONDS)
    share = (used() - before) / _WATCH_SECONDS
    apt_info = "/usr/share/prometheus-node-exporter-collectors/apt_info.py"
    apt = _cpu_seconds(lambda: _inside(plane, apt_info)) / _APT_EVERY
    note = f"of which {100 * apt:.2f} % count pending updates; no SMART in a container"
    yield Figure("health on a machine, CPU", (100 * (share + apt),), "%", "≤ 1 %", note=note)
    memory, alone = _megabytes(exporter, *session), _megabytes(exporter)
    _inside(plane, f"systemctl stop muster-health.socket muster-health.service\n{_STOCK}")
    stock = _megabytes(_find(init, "--web.listen-address"))
    note = f"with SSH; the exporter alone {alone:.0f} MB, with Debian's defaults {stock:.0f} MB"
    yield Figure("health on a machine, PSS", (memory,), "MB", "≤ 30 MB", 0, note)
    ssh = _megabytes(_find(psutil.Process(plane.up), "HostKeyAlias", "muster: end"))
    yield Figure("ssh per machine on the control node, PSS", (ssh,), "MB", "–", 1)


def _kill(plane: Plane) -> float:
    began = time.monotonic()
    machine.crash(plane.settings, _NAME)
    _wait_for_status(plane, "offline")
    seconds = time.monotonic() - began
    machine.boot(plane.settings, _NAME)
    _wait_for_status(plane, "online")
    return seconds


def simulate(size: int, metrics: str) -> Iterator[Figure]:
    """The figures of a fleet with 30 days of history."""
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        settings = settings_in(Path(folder))
        (settings.home / "metrics").write_text(metrics)
        with closing(open_registry(settings.registry_url)) as registry:
            fill(settings, registry, size, metrics)
            shares = asyncio.run(_monitor_shares(settings, registry))
            yield Figure(f"checks and alerts, CPU, {size} machines", shares, "%", "linear", 1)
            rules = tuple(_rules_share(settings, registry) for _ in range(RUNS))
            yield Figure(f"of which all rules, {size} machines", rules, "%", "≤ 10 %", 1)
            with _serving(settings, registry):
                for words, goal in (("status", "≤ 0.5 s"), ("machine list", "–"), ("--help", "–")):
                    runs = [_command(settings, words) for _ in range(COMMAND_RUNS)]
                    wall, cpu = zip(*runs, strict=True)
                    note = f"{min(cpu):.2f} s of CPU in the command"
                    yield Figure(f"`muster {words}`, {size} machines", wall, "s", goal, note=note)
        stored = sum(path.stat().st_size for path in settings.home.glob("*.db")) / 1e6
        yield Figure(f"registry with 30 days, {size} machines", (stored,), "MB", "linear", 0)


def fill(settings: Settings, registry: Registry, size: int, metrics: str) -> None:
    """Add `size` ready machines, each with 30 days of the readings in `metrics`."""
    now, readings = datetime.now(UTC), parse_readings(metrics)
    same = {"state": "ready", "address": "127.0.0.1", "ssh_host_keys": ["simulated"]}
    times = dict.fromkeys(("created_at", "updated_at", "ready_at"), now)
    rows = [MachineRow(name=f"pc-{number}", **same, **times) for number in range(size)]
    with registry.write() as session:
        session.add_all(rows)
        session.flush()
        first, ages = rows[0].id, range(health_history.MAX_HOURS * 60, -1, -5)
        month = [Check(first, now - timedelta(minutes=age), readings) for age in ages]
        record_checks(session, month, settings)
        columns = [MachineRow.id if c.name == "machine_id" else c for c in HEALTH_SAMPLES.c]
        others = MachineRow.id != HEALTH_SAMPLES.c.machine_id
        copies = select(*columns).join_from(HEALTH_SAMPLES, MachineRow, others)
        session.execute(insert(HEALTH_SAMPLES).from_select(HEALTH_SAMPLES.c.keys(), copies))


async def _monitor_shares(settings: Settings, registry: Registry) -> tuple[float, ...]:
    """Percent of a core for each cycle of checks, without the first, which connects."""
    notifier, shares = Notifier(settings, registry), []
    with closing(Collector(settings, registry, SimulatedProbe)) as collector:
        for _ in range(RUNS + 1):
            began = time.process_time()
            for _ in range(CHECKS_PER_READING):
                await collector.collect()
                notifier.notify(datetime.now(UTC))
            cycle = CHECKS_PER_READING * settings.health_every
            shares.append(100 * (time.process_time() - began) / cycle)
    return tuple(shares[1:])


def _rules_share(settings: Settings, registry: Registry) -> float:
    """Percent of a core for each machine's rules on new readings, and the conditions from them."""
    now = datetime.now(UTC)
    with registry.read() as session:
        fleet = health.watched(session)
        began = time.thread_time()
        for each in fleet:
            after_check(each.health, Check(each.id, now, each.health.readings), settings, each.name)
        current.snapshot(session, settings, now, started_at=now).conditions()
    return 100 * (time.thread_time() - began) / settings.health_every


@contextmanager
def _serving(settings: Settings, registry: Registry) -> Iterator[None]:
    """The API with its health checks and notifier, as in `netboot.serve`."""
    key = secrets.token_urlsafe()
    settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    settings.operator_key_file.write_text(key)
    keyed = settings.model_copy(update={"api_keys": (hashlib.sha256(key.encode()).hexdigest(),)})
    with ExitStack() as stack:
        app = create_app(keyed, registry, stack.enter_context(closing(Prefect(settings))))
        server = uvicorn.Server(uvicorn.Config(app, port=settings.api_port, log_level="error"))
        threading.Thread(target=server.run, daemon=True).start()
        stack.callback(setattr, server, "should_exit", True)
        for thread in (Collector(settings, registry, SimulatedProbe), Notifier(settings, registry)):
            thread.start()
            stack.callback(thread.stop)
        tune_interpreter()
        began = datetime.now(UTC)

        def is_checked() -> bool:
            with registry.read() as session:
                return all((m.health.last_seen or began) > began for m in health.watched(session))

        wait_for("the first checks", lambda: server.started and is_checked(), 300)
        yield


def _command(settings: Settings, words: str) -> tuple[float, float]:
    command = [str(CHECKOUT / "muster"), *words.split()]
    environment, began = os.environ | settings.to_environment(), time.perf_counter()

    def run() -> None:
        done = subprocess.run(command, env=environment, capture_output=True, check=False)
        if done.returncode != NEEDS_ATTENTION:
            done.check_returncode()

    cpu = _cpu_seconds(run)
    return time.perf_counter() - began, cpu


def _cpu_seconds(run_child: Callable[[], object]) -> float:
    before = sum(os.times()[2:4])
    run_child()
    return sum(os.times()[2:4]) - before


def _wait_for_status(plane: Plane, status: str) -> None:
    def has_it() -> bool:
        with plane.registry.read() as session:
            return [each.health.status for each in machines.listing(session)] == [status]

    wait_for(f"{_NAME} to be {status}", has_it, 900)


def _inside(plane: Plane, script: str) -> str:
    command = machine.console_command(plane.settings, _NAME, ["sh", "-c", script])
    return subprocess.check_output(command, stdin=subprocess.DEVNULL, text=True)


def _find(parent: psutil.Process, *words: str) -> psutil.Process:
    for child in parent.children(recursive=True):
        if all(word in " ".join(child.cmdline()) for word in words):
            return child
    raise LookupError(f"No process has {words} in its command line.")


def _megabytes(*processes: psutil.Process) -> float:
    return sum(each.memory_full_info().pss for each in processes) / 1e6
