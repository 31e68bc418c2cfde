"""Three members with little memory run real models that none of them could hold.

The tests follow each other. The last needs 20 GB of memory and 40 GB of disk.
"""

import json
import logging
import re
import shutil
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psutil
import pytest

from bench.random_gguf import write_30b
from clients.cluster.served_models import ServedModel
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from fleet.models import trials
from lab import machine as laboratory
from lab.store import lab_folder
from tasks.models.llama_cpp import build_cache
from tests.e2e.owner import Owner
from tests.support.cluster_up import Muster, muster_up, settings_of
from tests.support.laboratory import inside, require_laboratory
from tests.support.llama_server import model_file
from tests.support.waiting import wait_for

log = logging.getLogger(__name__)

# The first run compiles llama.cpp, and downloads and converts 10 GB.
pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(7200)]

MACHINES = ("lab-1", "lab-2", "lab-3")
POOLED, SMALL, RANDOM = "smollm3-3b", "smollm2-1.7b", "random-30b-a3b"
POOL = f"expert-{POOLED}-shared"
SYMPTOM = "The teachers say that their letters never come out."
SECONDS = 900.0
_FAKE_CUPS = r"[Service]\nExecStart=/bin/sleep infinity\n"
_CITIES = re.compile(r"Berlin|Hamburg|Munich|Cologne|Frankfurt|Stuttgart")
_METRICS = """
port=$(pgrep --list-full --exact llama-server | sed -n 's/.* --port \\([0-9]*\\) --rpc .*/\\1/p')
sed 's/^/Authorization: Bearer /' /srv/muster/experts/key |
    curl --silent --fail --header @- "http://127.0.0.1:$port/metrics"
"""


@dataclass(frozen=True)
class House:
    """The laboratory, its command line, and a conversation with its agent."""

    settings: Settings
    muster: Muster
    owner: Owner

    def run(self, *arguments: str) -> str:
        done = self.muster(*arguments)
        log.info("muster %s\n%s%s", " ".join(arguments), done.stdout, done.stderr)
        assert 0 == done.returncode, done
        return done.stdout

    def on(self, name: str, script: str) -> str:
        return inside(self.settings, name, "sh", "-ec", script)

    def says(self, text: str) -> dict[str, Any]:
        said = self.owner.says(text)
        log.info("%s\n%s: %s", text, said["meta"].get("expert"), said["text"])
        return said

    def machine(self, name: str) -> Machine:
        with closing(open_registry(self.settings.registry_url)) as registry, registry.read() as db:
            return machines.get(db, name)

    def served(self) -> list[ServedModel]:
        rows = self.owner.http.get("/api/models/served").raise_for_status().json()
        return [ServedModel.model_validate(row) for row in rows]

    def parts(self) -> list[str]:
        """The pool's machines, the head first."""
        return [part.machine for each in self.served() if each.job == POOL for part in each.parts]

    def usable(self) -> set[str]:
        """The models that the agent would ask now."""
        experts = self.owner.http.get("/api/models").json()["experts"]
        return {each["expert"]["model"] for each in experts if each["usable"]}

    def experts_asked(self) -> set[str]:
        """The experts that this conversation has asked since debug mode is on."""
        records = self.owner.http.get("/api/debug", params={"limit": 1000}).json()["records"]
        routed = (each for each in records if each["kind"] == "routing")
        return {e["expert"] for e in routed if e["conversation"] == self.owner.conversation}

    def await_pool(self) -> None:
        wait_for("the agent to use the pool", lambda: POOLED in self.usable(), SECONDS)

    def written(self) -> float:
        """How many tokens the pool's head says that it has written."""
        lines = self.on(self.parts()[0], _METRICS).splitlines()
        return next(
            float(e.split()[1]) for e in lines if e.startswith("llamacpp:tokens_predicted_t")
        )

    def complete(self, question: str) -> str:
        """The pool's likeliest answer, without the agent's prompt."""
        messages = [{"role": "user", "content": question}]
        asked = {"model": POOL, "messages": messages, "max_tokens": 48, "temperature": 0}
        got = self.owner.http.post("/v1/chat/completions", json=asked).raise_for_status()
        assert got.headers["X-Muster-Expert"] == POOL
        return got.json()["choices"][0]["message"]["content"]


@pytest.fixture(scope="module")
def settings(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Settings]:
    """This host serves the small model. The owner would rather wait than do without the pool."""
    require_laboratory()
    own = {"local_expert": True, "local_expert_model": SMALL, "answer_wait": 600, "grace_period": 0}
    with settings_of(tmp_path_factory.mktemp("pool") / "home") as made:
        yield made.model_copy(update=own)
        shutil.rmtree(lab_folder(made), ignore_errors=True)  # pytest would keep 25 GB


@pytest.fixture(scope="module")
def muster(settings: Settings) -> Iterator[Muster]:
    # A new host needs longer for these than a command may take here.
    build_cache.build(settings, lambda *_: None, target="every")
    for name in (POOLED, SMALL):
        model_file(name)
    with muster_up(settings, len(MACHINES), memory="2.2GB", models=(POOLED, SMALL)) as made:
        yield made


@pytest.fixture
def house(settings: Settings, muster: Muster, request: pytest.FixtureRequest) -> Iterator[House]:
    with closing(Owner(settings, request.node.name.replace("_", "-")[:60])) as owner:
        owner.http.timeout = SECONDS
        yield House(settings, muster, owner)


@pytest.fixture
def random_model(settings: Settings, tmp_path: Path) -> Iterator[Path]:
    if psutil.virtual_memory().total < 20e9 or shutil.disk_usage(tmp_path).free < 40e9:
        pytest.skip("the 30B model needs 20 GB of memory and 40 GB of free disk")
    path = tmp_path / f"{RANDOM}.gguf"
    try:
        write_30b(path, settings)
        yield path
    finally:
        path.unlink(missing_ok=True)


def test_one_approval_pools_a_model_that_fits_on_no_member(house: House) -> None:
    assert [] == house.served()
    for name in MACHINES:
        options = house.owner.http.get(f"/api/models/machines/{name}").json()["options"]
        (misfit,) = (each["misfit"] for each in options if each["model"]["name"] == POOLED)
        assert "memory" == misfit["kind"]
    house.run("model", "place", "--yes")
    (pool,) = (each for each in house.served() if each.model == POOLED)
    log.info("%r", pool.trial)
    assert set(MACHINES) == set(house.parts())
    assert pool.trial is not None
    assert ("passed", True, True) == (pool.trial.verdict, pool.is_up, pool.is_adopted)
    house.await_pool()


def test_the_agent_answers_through_the_pool(house: House) -> None:
    wait_for("the small model", lambda: SMALL in house.usable(), SECONDS)
    before = house.written()
    said = house.says("what is the capital of Australia")
    assert "Canberra" in said["text"]
    assert POOL == said["meta"]["expert"]
    assert house.written() > before


def test_the_agent_fixes_a_failed_service_through_the_pool(house: House) -> None:
    """No rule understands the symptom, so the model hands it over. The answer is the tool's."""

    def has_failed() -> bool:
        return any(e.subject == "cups.service" for e in house.machine("lab-2").health.problems)

    house.on("lab-2", f"printf '{_FAKE_CUPS}' >/etc/systemd/system/cups.service")
    house.on("lab-2", "systemctl start cups; systemctl kill --signal=KILL cups")
    wait_for("the failure to be noticed", has_failed, SECONDS)
    house.owner.http.put("/api/debug", json={"enabled": True}).raise_for_status()
    cause = house.says(SYMPTOM)
    assert {POOL} == wait_for("the record of the model's turn", house.experts_asked, 60)
    assert "troubleshoot" == cause["meta"]["intent"]
    assert "lab-2: cups.service has failed" in cause["text"]
    assert "restart_service" == house.owner.asked(house.says("do that"))["tool"]
    house.says("yes")
    log.info("%s", house.owner.is_told("It works again", SECONDS))
    assert "active" == house.on("lab-2", "systemctl is-active cups")


def test_a_part_loses_power_in_mid_answer_and_returns(house: House) -> None:
    worker, begun, answer = house.parts()[-1], "", {}
    asked = {"text": "Tell me a story about a lighthouse.", "conversation": "story"}
    headers = {"Accept": "text/event-stream"}
    with house.owner.http.stream("POST", "/api/chat", json=asked, headers=headers) as events:
        for line in events.iter_lines():
            signal = json.loads(line.removeprefix("data:")) if line.startswith("data:") else {}
            if signal.get("kind") == "delta" and not begun:
                begun = signal["data"]["text"]
                laboratory.crash(house.settings, worker)
            elif signal.get("kind") == "message":
                answer = signal["data"]
    log.info("%s lost its power after %r: %s", worker, begun, answer["text"])
    story, _, notice = answer["text"].rpartition("\n\n")
    assert f"{POOLED} stopped answering, so the smaller model {SMALL} took over." == notice
    assert story.startswith(begun)
    assert story.removeprefix(begun).strip()
    said = house.says("what is the capital of France")
    assert ("local", True) == (said["meta"]["expert"], "Paris" in said["text"])

    house.run("lab", "boot", worker)
    house.await_pool()
    said = house.says("what is the capital of Italy")
    assert (POOL, True) == (said["meta"]["expert"], "Rome" in said["text"])


def test_a_truncated_cache_changes_no_answer(house: House) -> None:
    """llama.cpp alone would load such files, and answer fluently but wrongly."""
    question, worker = "Name the three largest cities of Germany, largest first.", house.parts()[1]
    # The wording may differ: what a server has cached changes how it rounds.
    right = ["Berlin", "Hamburg", "Munich"]
    assert right == _CITIES.findall(house.complete(question))
    files = house.on(worker, "ls /srv/muster/pool/*/rpc/* | head -3").split()
    sums = f"sha256sum {' '.join(files)}"
    whole = house.on(worker, sums)
    house.on(worker, f"truncate --size=1M {' '.join(files)}")
    assert (3, False) == (len(files), whole == house.on(worker, sums))
    server = house.on(worker, "pidof ggml-rpc-server")
    house.on(worker, f"kill -KILL {server}")
    wait_for("the pool to stop", lambda: POOLED not in house.usable(), SECONDS)
    house.await_pool()
    assert whole == house.on(worker, sums)
    assert right == _CITIES.findall(house.complete(question))


def test_a_30b_model_with_random_weights_is_timed_and_not_adopted(
    house: House, random_model: Path
) -> None:
    def has_memory(name: str) -> bool:
        hardware = house.machine(name).hardware
        return hardware is not None and 6.9e9 < (hardware.memory_bytes or 0) <= 7e9

    with ThreadPoolExecutor(len(MACHINES)) as threads:
        list(threads.map(lambda name: laboratory.stop(house.settings, name, 10), MACHINES))
    house.run("lab", "boot", *MACHINES, "--memory", "7GB")
    house.run("model", "add", str(random_model), "--name", RANDOM, "--yes")
    wait_for("the new memory", lambda: all(map(has_memory, MACHINES)), SECONDS)
    house.await_pool()

    placed = house.muster("model", "place", "--model", RANDOM, "--yes")
    log.info("exit code %d\n%s%s", placed.returncode, placed.stdout, placed.stderr)
    (trial,) = (each for each in trials.read(house.settings) if each.model == RANDOM)
    log.info("%r", trial)
    assert set(MACHINES) == set(trial.machines)
    assert ("failed", False) == (trial.verdict, trial.is_adopted)
    assert trial.reading
    assert trial.writing
    assert trial.right < trial.asked
    assert trial.reason in placed.stdout + placed.stderr

    house.await_pool()
    assert RANDOM not in house.usable()
    assert [True] == [each.is_stopped for each in house.served() if each.model == RANDOM]
    said = house.says("what is the capital of Spain")
    assert (POOLED, True) == (said["meta"]["model"], "Madrid" in said["text"])
