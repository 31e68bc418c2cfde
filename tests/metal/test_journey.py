"""The whole journey: from a plain Debian 13 and an empty disk to a spoken answer about that PC.

Everything is done as an owner does it: `./muster up`, the control node's command line, and its
nginx. The cluster is formed and checked while the PC installs, which takes most of the time.
"""

import hashlib
import json
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from shutil import rmtree
from typing import Any

import pytest

from fleet.home.settings import Settings
from lab import pc
from lab.control_node import MODEL
from lab.machine import get_machine
from lab.pc_store import NewDisk, load_pc
from lab.store import machine_folder
from lab.teardown import cleanup_leftovers
from tests.conftest import free_port
from tests.e2e.boot_disks import MARKER, bootable_disk
from tests.metal.up_stand import running_up
from tests.support.control_node import NAME, Node
from tests.support.pcs import link_assets, require_pc_host, tell
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.timeout(6 * 3600)]

PC, CALLED = "pc-1", "kitchen"
KEPT, EMPTY = "KEPT-1", "EMPTY-2"
MODEL_JOB = f"expert-{MODEL}"
UP_SECONDS = 3600.0
STEP_SECONDS = 1200.0
# For each of installing, being configured and joining. Without KVM, one Ansible task takes up to a
# minute on shared cores.
PHASE_SECONDS = 7200.0
_JOURNEY_FLOWS = ("bootstrap-agent", "build-cluster", "handle-call-home")
# Each look starts the command line, which takes the processor from the PC.
_LOOK_EVERY = 45.0


@pytest.fixture
def node() -> Iterator[Node]:
    """A control node made by the playbook, and a BIOS PC that has booted from it once.

    The PC's first disk has a system of its own, and its second is empty.
    """
    require_pc_host()
    home = Path(tempfile.mkdtemp(prefix="muster-journey-"))
    settings = Settings(home=home, agent=True, agent_port=free_port(), lab_accelerator="tcg")
    try:
        link_assets(settings)
        other_system = bootable_disk(home / "kept.img", "bios")
        disks = (NewDisk(serial=KEPT, image=other_system), NewDisk(serial=EMPTY))
        pc.create(settings, PC, firmware="bios", disks=disks)
        with running_up(settings, "control-node", UP_SECONDS):
            yield Node(settings, get_machine(settings, NAME), home)
    finally:
        cleanup_leftovers(settings)
        rmtree(home, ignore_errors=True)


def test_the_whole_journey(node: Node) -> None:
    """The PC is approved, installs, calls home and joins the cluster, on which the agent and a
    model run as Nomad jobs. The agent then answers a spoken question about it.
    """
    wait_for("the PC's own system", lambda: 1 == boots_of_first_disk(node))
    kept = first_disk_hash(node)
    approve_and_restart(node)

    node.bring_speech_models()
    step(node, "cluster", "create", "--yes")
    check_jobs(node)
    check_that_bootstrap_again_changes_nothing(node)
    said, heard = spoken(node, "Which machines are there?")
    assert CALLED in said
    # Alerts come first, as "… things need you", and only the start of an answer is spoken.
    assert "ready" in heard or "need" in heard

    for state in ("installed", "ready"):
        wait_for_state(node, state)
    wait_slowly(node, "the PC to join", lambda: has_joined(node))
    step(node, "machine", "show", CALLED)
    tell(node.attempt("muster", "cluster", "status").stdout)
    assert (1, kept) == (boots_of_first_disk(node), first_disk_hash(node))

    check_jobs(node)
    said, heard = spoken(node, f"What processor does {CALLED} have?")
    assert f"{CALLED} has 1 core and the CPU Intel(R) Core(TM)2 Duo" in said
    assert "core" in heard
    assert [] == failures(node)


def approve_and_restart(node: Node) -> None:
    (found,) = (each for each in node.machines() if each["name"] != NAME)
    assert (load_pc(node.settings, PC).mac, "discovered") == (found["mac"], found["state"])
    step(
        node, "machine", "approve", str(found["name"]), "--disk", EMPTY, "--wipe", "--name", CALLED
    )
    pc.reset(node.settings, PC)


def check_jobs(node: Node) -> None:
    """Nomad runs the agent and the model, systemd runs neither, and the model answers."""
    step(node, "job", "status")
    running = {job["name"]: job["running"] for job in muster(node, "job", "status")}
    assert {"pipecatapp": 1, MODEL_JOB: 1} == running
    assert "flock" == node.systemds_agent()
    wait_for("systemd's model server to stop", lambda: ["nobody"] == node.model_servers())
    wait_for("the job's answer", lambda: MODEL_JOB == node.answering_expert(), STEP_SECONDS)


def check_that_bootstrap_again_changes_nothing(node: Node) -> None:
    def allocations() -> list[Any]:
        return [[a["id"] for a in job["allocations"]] for job in muster(node, "job", "status")]

    before = allocations()
    assert f"The models stay as they are: {MODEL_JOB}." in step(node, "cluster", "agent")
    assert before == allocations()


def spoken(node: Node, question: str) -> tuple[str, str]:
    """The answer as text, and as Whisper hears it. Whisper often misspells names."""
    said, heard = node.ask_aloud(question)
    tell(f"asked aloud: {question}\n{said}heard: {heard}")
    return said, heard.lower()


def has_joined(node: Node) -> bool:
    """Whether the cluster is healthy, and both Consul and Nomad count the PC as a member."""
    assert [] == failures(node), explain(node)
    status = node.attempt("muster", "cluster", "status", "--json", timeout=STEP_SECONDS)
    members = json.loads(status.stdout)["members"] if status.returncode == 0 else []
    return any(each["name"] == CALLED and each["runs_jobs"] for each in members)


def failures(node: Node) -> list[str]:
    """The journey's entries in TODO.md. On shared cores it has health alerts too."""
    entries = muster(node, "todo", "list")
    return [each["title"] for each in entries if each["flow"].startswith(_JOURNEY_FLOWS)]


def wait_for_state(node: Node, state: str) -> None:
    order = ("approved", "installing", "installed", "called-home", "configuring", "ready")

    def is_reached() -> bool:
        (machine,) = (each for each in node.machines() if each["name"] == CALLED)
        assert machine["state"] in order, explain(node)
        assert 1 == boots_of_first_disk(node), explain(node)
        return order.index(str(machine["state"])) >= order.index(state)

    wait_slowly(node, f"{CALLED} to be {state}", is_reached)


def wait_slowly(node: Node, what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PHASE_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"timed out waiting for {what}\n{explain(node)}"
        tell(f"waiting for {what}: {''.join(console(node, 1))[-90:]}")
        time.sleep(_LOOK_EVERY)


def step(node: Node, *arguments: str) -> str:
    """Run `muster` on the control node, and show what it prints."""
    output = node.inside("muster", *arguments, timeout=2 * STEP_SECONDS)
    tell(f"muster {' '.join(arguments)}\n" + "\n".join(output.splitlines()[-40:]))
    return output


def muster(node: Node, *arguments: str) -> Any:
    return json.loads(node.inside("muster", *arguments, "--json", timeout=STEP_SECONDS))


def console(node: Node, lines: int) -> list[str]:
    return pc.last_lines(pc.serial_output(node.settings, PC), lines)


def explain(node: Node) -> str:
    commands = (("machine", "show", CALLED), ("todo", "list"))
    return "\n".join([*console(node, 30), *(node.attempt("muster", *c).stdout for c in commands)])


def boots_of_first_disk(node: Node) -> int:
    return pc.serial_output(node.settings, PC).count(MARKER.decode())


def first_disk_hash(node: Node) -> str:
    file = machine_folder(node.settings, PC) / load_pc(node.settings, PC).disks[0].file
    return hashlib.sha256(file.read_bytes()).hexdigest()
