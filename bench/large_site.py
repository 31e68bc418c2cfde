"""Measure what people wait for at 100 and at 1,000 machines, each with ten provisionings."""

import asyncio
import hashlib
import os
import secrets
import subprocess
import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import partial

import httpx
from sqlalchemy import func, select

from bench.callers import call_home, enrol
from bench.figures import Figure
from bench.plane import Plane, wait_for
from clients.prefect.client import Prefect
from fleet.cluster import inventory
from fleet.home.settings import CHECKOUT
from fleet.machines.hardware import Hardware
from fleet.machines.registry import machines
from fleet.machines.registry.tables import MachineRow, ProvisioningRow
from fleet.machines.states import ACTIVE_PROVISIONING_STATES, MachineState, ProvisioningState
from netboot.dispatch.reconciler import Reconciler

KEY = secrets.token_urlsafe()
DIGEST = hashlib.sha256(KEY.encode()).hexdigest()
"""The control plane must know it as a key of its API."""
SIZES = (100, 1000)
PROVISIONINGS_EACH = 10
RUNS = 5
_RUNS_SECONDS = 300.0
_GOAL = "≤ 1 s"
_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0FQvY6dCkVrGhPn3lVKf3dP1Vv0Yk5nJ2Q5rQ4yq1s"


def measure(plane: Plane) -> list[Figure]:
    """Fill the registry of a running control plane, and ask it in between."""
    figures: list[Figure] = []
    for before, size in zip((0, *SIZES), SIZES, strict=False):
        _fill(plane, before, size)
        for what, ask in _questions(plane).items():
            samples = tuple(_seconds(ask) for _ in range(RUNS))
            figures.append(Figure(f"{what}, {size} machines", samples, "s", _GOAL, 3))
        # Calling home starts runs, which would slow the next questions.
        wait_for("the end of all runs", lambda: not _active(plane), _RUNS_SECONDS)
    return sorted(figures, key=lambda figure: figure.what.partition(",")[0])


def _fill(plane: Plane, first: int, last: int) -> None:
    now = datetime.now(UTC)
    hardware = Hardware(cores=2, memory_bytes=4 << 30, x86_64_level=1)
    with plane.registry.write() as session:
        for number in range(first, last):
            machine = MachineRow(
                name=f"site-{number}",
                state=MachineState.READY,
                address=f"10.{number // 250}.{number % 250}.9",
                ssh_host_keys=[_KEY],
                hardware=hardware,
                created_at=now,
                updated_at=now,
                ready_at=now,
            )
            session.add(machine)
            session.add_all(
                ProvisioningRow(
                    machine=machine,
                    kind="call-home",
                    state=ProvisioningState.SUCCEEDED,
                    boot_id=f"boot-{number}-{each}",
                    attempts=1,
                    created_at=now - timedelta(days=each),
                    finished_at=now,
                )
                for each in range(PROVISIONINGS_EACH)
            )


def _questions(plane: Plane) -> dict[str, Callable[[], object]]:
    settings = plane.settings
    client = httpx.Client(base_url=settings.api_url, headers={"Authorization": f"Bearer {KEY}"})
    callers = enrol(plane, f"caller-{time.monotonic_ns()}", RUNS)
    reconciler = Reconciler(settings, plane.registry, Prefect(settings))

    def listed() -> list[object]:
        with plane.registry.read() as session:
            return list(machines.listing(session))

    return {
        "API, list of machines": partial(_get, client, "/api/v1/machines"),
        "API, a page of jobs": partial(_get, client, "/api/v1/jobs"),
        "inventory": lambda: inventory.render(listed(), settings),  # type: ignore[arg-type]
        "reconciler": reconciler.reconcile,
        "command `machine list`": partial(_command, plane, "machine", "list"),
        "command `job list`": partial(_command, plane, "job", "list"),
        "call home": lambda: asyncio.run(call_home(callers.pop(), settings.api_port)),
    }


def _active(plane: Plane) -> int:
    query = select(func.count()).where(ProvisioningRow.state.in_(ACTIVE_PROVISIONING_STATES))
    with plane.registry.read() as session:
        return session.scalar(query) or 0


def _seconds(ask: Callable[[], object]) -> float:
    began = time.perf_counter()
    ask()
    return time.perf_counter() - began


def _get(client: httpx.Client, path: str) -> None:
    client.get(path, timeout=60).raise_for_status()


def _command(plane: Plane, *words: str) -> None:
    environment = os.environ | plane.settings.to_environment()
    command = [str(CHECKOUT / "muster"), *words, "--json"]
    subprocess.run(command, env=environment, check=True, stdout=subprocess.DEVNULL)
