"""A control node alone is a cluster of one, and its agent a job of that cluster."""

import os
import shutil
import subprocess
from collections.abc import Iterator

import pytest
import yaml

from cli.laboratory.cluster_programs import ensure_consul, ensure_nomad
from fleet.settings import Settings
from lab import teardown
from lab.image import ensure_base
from lab.packages import missing_packages
from lab.proxy_process import ensure_proxy
from tests.support.cluster import digest
from tests.support.control_node import NAME, Node, boot
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]
_HEALTH = "http://127.0.0.1:8000/healthz"


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    """A control node whose site names the cluster's programs, made by one run of the playbook."""
    if os.geteuid() != 0:
        pytest.skip("the laboratory needs root")
    if missing_packages():
        pytest.skip(f"Debian packages are missing: {' '.join(missing_packages())}")
    folder = tmp_path_factory.mktemp("control")
    settings = Settings(home=folder / "home", lab_subnet="10.214.3.0/24")
    programs = {"consul": ensure_consul(settings), "nomad": ensure_nomad(settings)}
    ensure_base(settings)
    try:
        ensure_proxy(settings)
        made = boot(settings, folder)
        variables: dict[str, str] = {}
        for name, program in programs.items():
            shutil.copy(program, made.root / "srv" / name)
            (made.root / "srv" / name).chmod(0o755)
            variables |= {f"{name}_file": f"/srv/{name}", f"{name}_file_sha256": digest(program)}
        groups = folder / "checkout" / "inventory" / "group_vars"
        (groups / "machines.yml").write_text(yaml.safe_dump(variables))
        run = made.play()
        assert 0 == run.code, run.output
        yield made
    finally:
        for control in (folder / "cp").glob("*"):
            command = ["ssh", "-S", str(control), "-O", "exit", "any"]
            subprocess.run(command, capture_output=True, check=False, timeout=10)
        teardown.cleanup_leftovers(settings)


def test_a_control_node_is_one_of_its_own_machines(node: Node) -> None:
    """It has configured itself, and the key of its owner's computer still opens it."""
    (machine,) = node.machines()
    assert (NAME, "ready") == (machine["name"], machine["state"])
    again = node.play()
    assert (0, 0) == (again.code, again.changed), again.output


def test_a_control_node_checks_health(node: Node) -> None:
    """Its hardened API unit reads the exporter over SSH, and writes PostgreSQL and TODO.md."""

    def health() -> dict:
        return node.machines()[0]["health"]

    wait_for("readings", lambda: health()["readings"]["load"] is not None)
    assert "online" == health()["status"]
    address = node.machines()[0]["address"]
    node.inside("muster", "machine", "address", NAME, "10.214.3.250")  # unused in the laboratory
    try:
        wait_for("the entry", lambda: "offline" in node.inside("muster", "todo"))
        assert 3 == node.attempt("muster", "status").returncode
    finally:
        node.inside("muster", "machine", "address", NAME, address)
    wait_for("the tick", lambda: "offline" not in node.inside("muster", "todo"))


def test_its_agent_moves_into_the_cluster_and_back(node: Node) -> None:
    """The job serves while systemd's agent waits; when it ends, the other takes over."""
    formed = node.inside("muster", "cluster", "create", "--yes", timeout=600)
    assert "The agent runs as the job pipecatapp on control-1." in formed
    assert "The cluster works: 1 server (control-1)." in node.inside("muster", "cluster", "status")
    assert "flock" == _systemds(node)
    _check_that_it_answers(node)

    node.inside("muster", "cluster", "stop", "pipecatapp", timeout=300)
    wait_for("systemd's agent", lambda: "flock" != _systemds(node))
    wait_for("an answer", lambda: 0 == node.attempt("curl", "--fail", _HEALTH).returncode)
    _check_that_it_answers(node)


def _systemds(node: Node) -> str:
    """The program that is systemd's agent now: `flock` as long as it waits."""
    pid = node.inside("systemctl", "show", "-P", "MainPID", "muster-agent.service").strip()
    return node.inside("cat", f"/proc/{pid}/comm").strip()


def _check_that_it_answers(node: Node) -> None:
    said = node.agent("POST", "/api/chat", node.chat_key(), {"text": "which machines are there"})
    assert NAME in said.body.decode(), said
