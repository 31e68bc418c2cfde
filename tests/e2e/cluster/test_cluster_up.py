"""`./muster up --lab 3 --cluster`: three machines become one cluster, which mends itself."""

import json
import logging
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime, timedelta

import httpx
import pytest

from fleet.cluster import credentials
from fleet.home import todo
from fleet.home.pki.authority import SERVER_LIFE, Authority, Pair, ensure, read_facts
from fleet.home.settings import Settings
from lab import machine as laboratory
from standalone.base.product import PRODUCT
from tasks.models.llama_cpp import build_cache
from tests.conftest import free_port
from tests.support.cluster_up import Muster, muster_up, settings_of
from tests.support.laboratory import inside
from tests.support.llama_server import SMALL_MODEL, llama_server
from tests.support.waiting import wait_for

log = logging.getLogger(__name__)

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

MACHINES = ("lab-1", "lab-2", "lab-3")


@pytest.fixture(scope="module")
def settings(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Settings]:
    with settings_of(tmp_path_factory.mktemp("up") / "home") as made:
        # By default, a condition that two tests cause stays in TODO.md for an hour.
        yield made.model_copy(update={"notify_recovery_delay": 0})


@pytest.fixture(scope="module")
def muster(settings: Settings) -> Iterator[Muster]:
    with muster_up(settings, len(MACHINES)) as made:
        yield made


@pytest.fixture
def agent(muster: Muster, settings: Settings) -> Iterator[httpx.Client]:
    """The way to the agent's routes, with the owner's key."""
    key = settings.chat_key_file.read_text().strip()
    url, headers = f"http://127.0.0.1:{settings.agent_port}", {"Authorization": f"Bearer {key}"}
    with httpx.Client(base_url=url, headers=headers, timeout=120) as client:
        yield client


def open_entries(settings: Settings) -> str:
    """Their titles, which the table of `muster todo list` may wrap at any word."""
    return "\n".join(each.title for each in todo.read(settings.todo_file) if each.open)


def wait_until_ticked(muster: Muster, settings: Settings) -> None:
    with suppress(AssertionError):  # the next one names what is left
        wait_for("the entries to be ticked", lambda: not open_entries(settings), 300)
    listed = muster("todo", "list").stdout
    assert "Nothing to do" in listed, listed


def test_three_machines_are_one_cluster(muster: Muster) -> None:
    """It is told in words."""
    status = muster("cluster", "status")
    assert "The cluster works: 3 servers (lab-1, lab-2, lab-3)." in status.stdout, status


def test_a_job_is_deployed(muster: Muster, settings: Settings) -> None:
    """What fails is told with its cause, stands in TODO.md, and is ticked by the next success."""
    first = muster("job", "deploy", "web", "--yes")
    assert 0 == first.returncode, first
    assert "2 of 2 healthy" in first.stdout
    assert "Nothing changes." in muster("job", "deploy", "web", "--plan").stdout
    refused = muster("job", "deploy", "web", "--yes", "--set", "memory=1000000")
    assert (1, True) == (refused.returncode, "too little free memory" in refused.stderr), refused
    failed, cause = (
        muster("job", "deploy", "web", "--yes", "--set", "module=nothing"),
        "No module named",
    )
    assert (1, True) == (failed.returncode, cause in failed.stderr), failed
    assert "Traceback" not in failed.stdout
    wait_for("the entry", lambda: cause in open_entries(settings))
    with ThreadPoolExecutor(2) as threads:
        change = ("job", "deploy", "web", "--yes", "--set", "memory=70")
        both = [threads.submit(muster, *change) for _ in range(2)]
    assert [0, 0] == [each.result().returncode for each in both], both[0].result()
    wait_until_ticked(muster, settings)


def test_nomad_goes_in_mid_deployment(muster: Muster, settings: Settings) -> None:
    """The run waits, then names the cause; its retry finishes."""
    assert 0 == muster("job", "stop", "web").returncode
    with ThreadPoolExecutor(1) as thread:
        change = ("job", "deploy", "web", "--yes", "--set", "healthy=45s")
        deploying = thread.submit(muster, *change)
        wait_for("it to begin", lambda: "web runs" in muster("job", "status", "web").stdout, 300)
        for name in MACHINES:
            inside(settings, name, "systemctl", "stop", "nomad")
        failed = deploying.result()
    assert 0 != failed.returncode
    assert "Nomad on lab-" in failed.stderr
    wait_for("the entry", lambda: "Nomad on lab-" in open_entries(settings))
    for name in MACHINES:
        inside(settings, name, "systemctl", "start", "nomad")
    wait_for("Nomad", lambda: 0 == muster("job", "status").returncode)
    finished = muster(*change)
    assert 0 == finished.returncode, finished
    wait_until_ticked(muster, settings)


@pytest.mark.timeout(7200)
def test_machines_serve_one_model_together(
    muster: Muster, agent: httpx.Client, settings: Settings
) -> None:
    """It says what the same build says alone. If a machine loses its part, the others answer until
    it has that again.
    """
    # A new host needs longer for this than a command may take here.
    engine = build_cache.build(settings, lambda *_: None, target="every")
    placed = muster("model", "place", "--yes", "--model", SMALL_MODEL, "--over", "3")
    assert 0 == placed.returncode, placed
    together = f"expert-{SMALL_MODEL}-shared"

    def answer(client: httpx.Client, model: str) -> tuple[str | None, str]:
        asked = {
            "model": model,
            "max_tokens": 24,
            "temperature": 0,
            "messages": [{"role": "user", "content": "What is the capital of France?"}],
        }
        got = client.post("/v1/chat/completions", json=asked)
        assert 200 == got.status_code, got.text
        return got.headers.get("X-Muster-Expert"), got.json()["choices"][0]["message"]["content"]

    def is_whole() -> bool:
        return together == answer(agent, together)[0]

    wait_for("the common model", is_whole)
    with llama_server(SMALL_MODEL, free_port(), engine=engine) as alone:
        with httpx.Client(base_url=alone.url, timeout=120) as client:
            said = answer(client, SMALL_MODEL)[1]
        assert said == answer(agent, together)[1]
    # The machine with the most free memory is no worker, and that can be any of them.
    look = ("sh", "-c", "pgrep ggml-rpc-server || true")
    workers = [name for name in MACHINES if inside(settings, name, *look)]
    assert 2 == len(workers)
    inside(settings, workers[0], "pkill", "-KILL", "ggml-rpc-server")
    began = time.monotonic()
    assert answer(agent, "auto")[1]
    wait_for("the common model to come back", is_whole, 300)
    log.info("whole again after %.1f s", time.monotonic() - began)


def test_each_machine_serves_a_model(muster: Muster, settings: Settings) -> None:
    """A real one, small enough for all of them. What nobody serves any more leaves the disk."""
    models = "/srv/muster/experts/models"
    inside(settings, "lab-1", "sh", "-c", f"mkdir -p {models} && touch {models}/old.gguf")
    placed = muster("model", "place", "--yes")
    assert 0 == placed.returncode, placed
    assert "3 machines serve" in placed.stdout
    assert "old" not in inside(settings, "lab-1", "ls", models)


def test_a_member_gets_its_lost_model_back(muster: Muster, settings: Settings) -> None:
    """Its files are gone, as after a reinstallation, and Nomad has given up on the task."""
    look = ("sh", "-c", "pgrep --full '[-]-alias' || true")
    lose = "rm -r /srv/muster/experts/*; pkill --signal KILL --full '[-]-alias'"
    inside(settings, "lab-3", "sh", "-c", lose)

    def is_repaired() -> bool:
        return "language model back to lab-3" in muster("cluster", "repair").stdout

    wait_for("the check to notice", is_repaired, 600)
    assert inside(settings, "lab-3", *look)
    assert "does not serve" not in muster("todo", "list").stdout


def test_a_model_moves_before_its_machine_is_drained(
    muster: Muster, agent: httpx.Client, settings: Settings
) -> None:
    """Questions about code go to the machine with the model for it, and follow when it moves."""
    file = muster("model", "fetch", "smolvlm-256m").stdout.split()[-1]
    added = muster("model", "add", file, "--name", "helper")
    assert 0 == added.returncode, added
    own = settings.home / "models.yaml"
    own.write_text(own.read_text().replace("general", "coder"))
    placed = muster("model", "place", "--yes", "--model", "helper")
    assert 0 == placed.returncode, placed

    def expert(question: str) -> str:
        asked = {
            "model": "auto",
            "max_tokens": 4,
            "messages": [{"role": "user", "content": question}],
        }
        answer = agent.post("/v1/chat/completions", json=asked)
        assert 200 == answer.status_code, answer.text
        return answer.headers["X-Muster-Expert"]

    def machine() -> str:
        look = ("sh", "-c", "pgrep --full 'alias[ ]helper' || true")
        return next((name for name in MACHINES if inside(settings, name, *look)), "")

    wait_for("the model for code", lambda: "helper" in expert("Write a Python function."))
    assert "helper" not in expert("What is the capital of France?")
    first = machine()
    with ThreadPoolExecutor(1) as thread:
        draining = thread.submit(muster, "machine", "drain", first, "--force")
        while not draining.done():
            expert("Write a Python function.")
            time.sleep(0.5)  # answers without a pause would take both cores from the move
    assert 0 == draining.result().returncode, draining.result()
    assert machine() not in {"", first}
    wait_for("the model for code", lambda: "helper" in expert("Write a Python function."))
    returned = muster("machine", "drain", first, "--back")
    assert 0 == returned.returncode, returned
    assert inside(settings, first, "pgrep", "--full", "alias")


def test_a_full_disk_is_named(muster: Muster, settings: Settings) -> None:
    """The repair that it defeats is the evidence of the agent's condition."""
    fill = "systemctl stop consul; mount -t tmpfs -o size=8k tmpfs /var/lib/consul; "
    fill += "cat /dev/zero > /var/lib/consul/big; systemctl start consul"
    inside(settings, "lab-3", "sh", "-c", f"{fill} || true")
    wait_for("Consul to miss it", lambda: "does not answer" in muster("cluster", "status").stdout)
    muster("cluster", "repair")
    cause = "no space left on device"
    wait_for("the evidence", lambda: cause in muster("status", "--json").stdout)
    free = "systemctl stop consul; umount /var/lib/consul; systemctl start consul"
    inside(settings, "lab-3", "sh", "-c", free)
    wait_for("Consul to find it", lambda: 0 == muster("cluster", "status").returncode)
    wait_until_ticked(muster, settings)


def test_a_token_that_has_ended_comes_back(muster: Muster, settings: Settings) -> None:
    """Consul deletes such a token; the check makes it anew."""
    own = next(credentials.folder_of(settings).glob("*/node.token")).read_text().strip()

    def ask(token: str, what: str, method: str = "GET") -> str:
        url = f"http://127.0.0.1:8500/v1/acl/token/{what}"
        curl = ("curl", "--silent", "--header", f"X-Consul-Token: {token}", "--request", method)
        return inside(settings, "lab-1", *curl, url)

    known = json.loads(ask(own, "self"))["AccessorID"]
    assert "true" == ask(credentials.token_of(settings, "consul"), known, "DELETE")
    wait_for("the token to be gone", lambda: "not found" in ask(own, "self"))
    assert "new tokens for members: 1" in muster("cluster", "repair").stdout
    wait_for("the token to be there", lambda: own in ask(own, "self"))


def test_certificates_that_have_ended_are_renewed(muster: Muster, settings: Settings) -> None:
    """After a year without the control node nobody trusts anybody. The check says so, and helps."""
    keys = credentials.folder_of(settings)
    long_ago = datetime.now(UTC) - SERVER_LIFE - timedelta(days=1)
    for own in keys.glob("*/node.crt"):
        names = read_facts(own).names
        own.unlink()
        pair = Pair(own, own.with_suffix(".key"), subject=names[0], as_client=True)
        assert ensure(Authority(keys), names, long_ago, pair)
    copied = muster("ansible", "playbook", str(PRODUCT / "cluster_certificates.yaml"))
    assert 0 == copied.returncode, copied
    assert "has no leader" in muster("cluster", "status").stdout
    checked = muster("cluster", "repair")
    assert "the certificates of lab-1, lab-2, lab-3 have expired" in checked.stdout, checked
    assert "The cluster works: 3 servers" in muster("cluster", "status").stdout


def test_two_of_three_are_lost(muster: Muster, settings: Settings) -> None:
    """Every command gives the same advice, and the last server goes on alone."""
    for name in ("lab-1", "lab-3"):
        laboratory.crash(settings, name)
    wait_for("the status", lambda: "lab-1, lab-3 do not" in muster("cluster", "status").stdout)
    assert "has no leader" in muster("job", "status").stderr
    recovered = muster("cluster", "recover", "--yes")
    assert 0 == recovered.returncode, recovered
    assert "The cluster works: 1 server (lab-2)" in recovered.stdout
    for said in (recovered, muster("cluster", "status"), muster("cluster", "recover")):
        assert "lab-1, lab-3 must stay off" in said.stdout
        assert "Switch" not in said.stdout
    retired = muster("machine", "retire", "lab-3")
    assert 0 == retired.returncode, retired
    assert "lab-3" not in muster("cluster", "status").stdout
