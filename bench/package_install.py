"""Compare an approved installation with bare `ansible -m apt`, on the same laboratory machine."""

import os
import subprocess
import time
import uuid
from contextlib import closing

import httpx

from bench.figures import Figure
from bench.plane import Plane, control_plane, free_port, wait_for
from clients.prefect.client import Prefect
from fleet.home.settings import CHECKOUT
from fleet.machines.records import Event
from fleet.machines.registry import events, machines
from fleet.machines.states import MachineState
from lab.machine import console_command

MACHINE = "lab-1"
PACKAGE = "htop"
RUNS = 7
SECONDS = 900


def measure() -> list[Figure]:
    """Install in pairs. The first pair fills the caches and is not counted."""
    port = free_port()
    variables = {
        "MUSTER_AGENT": "true",
        "MUSTER_AGENT_PORT": str(port),
        "MUSTER_LOCAL_EXPERT": "false",
        "MUSTER_EMBEDDER": "off",
        "MUSTER_VOICE": "false",
    }
    with control_plane("--lab", "1", **variables) as plane:
        wait_for(f"{MACHINE} to be ready", lambda: _is_ready(plane), SECONDS)
        headers = {"Authorization": f"Bearer {plane.settings.chat_key_file.read_text().strip()}"}
        with httpx.Client(
            base_url=f"http://127.0.0.1:{port}", headers=headers, timeout=SECONDS, trust_env=False
        ) as agent:
            pairs = [(_bare(plane), _approved(plane, agent)) for _ in range(RUNS + 1)][1:]
    bare, approved = zip(*pairs, strict=True)
    added = tuple(ours - theirs for theirs, ours in pairs)
    return [
        Figure("bare `ansible -m apt`", bare, "s", "", note=f"{PACKAGE}, fresh package lists"),
        Figure("approval → package installed", approved, "s", "", note="until the timeline event"),
        Figure("added by Muster", added, "s", "≤ 3 s", note="pair by pair"),
    ]


def _is_ready(plane: Plane) -> bool:
    with plane.registry.read() as session:
        return any(each.state is MachineState.READY for each in machines.listing(session))


def _uninstall(plane: Plane) -> None:
    with closing(Prefect(plane.settings)) as prefect:
        wait_for("the end of all runs", lambda: not prefect.live_runs(), SECONDS)
    command = console_command(plane.settings, MACHINE, ["dpkg", "--purge", PACKAGE])
    subprocess.run(command, check=True, capture_output=True)


def _bare(plane: Plane) -> float:
    _uninstall(plane)
    environment = os.environ | {
        "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
        "MUSTER_HOME": str(plane.settings.home),
    }
    command = [str(CHECKOUT / ".venv/bin/ansible"), MACHINE, "-m", "apt", "-a", f"name={PACKAGE}"]
    began = time.perf_counter()
    subprocess.run(command, check=True, env=environment, capture_output=True, input=b"")
    return time.perf_counter() - began


def _approved(plane: Plane, agent: httpx.Client) -> float:
    _uninstall(plane)
    request = {"text": f"install {PACKAGE} on {MACHINE}", "conversation": uuid.uuid4().hex}
    agent.post("/api/chat", json=request).raise_for_status()
    (approval,) = agent.get("/api/approvals").json()
    wait_for("the preview", lambda: agent.get("/api/approvals").json()[0]["prepared"], SECONDS)
    began = time.time()
    agent.post(f"/api/approvals/{approval['id']}/approve", json={}).raise_for_status()

    def finished() -> list[Event]:
        with plane.registry.read() as session:
            recent = events.timeline(session, machines.get(session, MACHINE).id, limit=3)
        return [e for e in recent if e.kind == "operation-finished" and e.at.timestamp() > began]

    wait_for("the installation", lambda: bool(finished()), SECONDS)
    (event,) = finished()
    assert (event.data or {})["result"]["outcome"] == "installed", event.message
    return event.at.timestamp() - began
