"""A control node alone is a cluster of one, and its agent and model are jobs of that cluster."""

import json
import os
import shutil
import subprocess
from collections.abc import Iterator

import pytest
import yaml

from cli.laboratory.cluster_programs import ensure_consul, ensure_nomad
from fleet.settings import Settings
from lab import teardown
from lab.control_node import MODEL, MODELS_FOLDER
from lab.image import ensure_base
from lab.packages import missing_packages
from lab.proxy_process import ensure_proxy
from tests.support.cluster import digest
from tests.support.control_node import NAME, Node, boot
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]
_HEALTH = "http://127.0.0.1:8000/healthz"
_CACHED_MODELS = "/var/cache/muster/models"
_MODEL_JOB = f"expert-{MODEL}"
_SECONDS = 600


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


def test_its_agent_moves_into_the_cluster_without_a_model(node: Node) -> None:
    """The job serves while systemd's agent waits. A model that cannot be had goes to TODO.md."""
    wait_for("systemd's model", lambda: "local" == node.answering_expert(), _SECONDS)
    for folder in (MODELS_FOLDER, _CACHED_MODELS):
        node.inside("mv", folder, f"{folder}.aside")
    try:
        formed = node.inside("muster", "cluster", "create", "--yes", timeout=2 * _SECONDS)
    finally:
        for folder in (MODELS_FOLDER, _CACHED_MODELS):
            node.inside("sh", "-ec", 'rm -rf "$0"; mv "$0.aside" "$0"', folder)
    assert "The agent runs as the job pipecatapp on control-1." in formed
    assert "The cluster works: 1 server (control-1)." in node.inside("muster", "cluster", "status")
    assert "flock" == node.systemds_agent()
    _check_that_it_answers(node)
    assert ["bootstrap-agent+model"] == _todo(node)
    assert "local" == node.answering_expert()


def test_its_model_moves_into_the_cluster_and_back(node: Node) -> None:
    """The model runs once. A job that the owner stopped stays so, and systemd's takes over."""
    assert "1 machine serves" in node.inside("muster", "cluster", "agent", timeout=_SECONDS)
    assert [] == _todo(node)
    wait_for("the job alone", lambda: ["nobody"] == node.model_servers())
    wait_for("the job's answer", lambda: _MODEL_JOB == node.answering_expert())

    node.inside("muster", "cluster", "stop", _MODEL_JOB, timeout=_SECONDS)
    assert "No model job runs." in node.inside("muster", "cluster", "agent", timeout=_SECONDS)
    wait_for("systemd's model alone", lambda: ["musterd"] == node.model_servers())
    wait_for("its answer", lambda: "local" == node.answering_expert())


def test_systemds_agent_takes_over_when_the_job_ends(node: Node) -> None:
    node.inside("muster", "cluster", "stop", "pipecatapp", timeout=_SECONDS)
    wait_for("systemd's agent", lambda: "flock" != node.systemds_agent())
    wait_for("an answer", lambda: 0 == node.attempt("curl", "--fail", _HEALTH).returncode)
    _check_that_it_answers(node)


def _todo(node: Node) -> list[str]:
    """The open entries about the bootstrap; a busy host adds health alerts."""
    entries = json.loads(node.inside("muster", "todo", "--json"))
    return [entry["flow"] for entry in entries if entry["flow"].startswith("bootstrap-agent")]


def _check_that_it_answers(node: Node) -> None:
    said = node.agent("POST", "/api/chat", node.chat_key(), {"text": "which machines are there"})
    assert NAME in said.body.decode(), said
