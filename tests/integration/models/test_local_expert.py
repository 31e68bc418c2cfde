"""The local expert as `up` keeps it: real llama-server, real model, and what goes wrong."""

import asyncio
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from hashlib import sha256
from pathlib import Path
from typing import Any

import httpx
import psutil
import pytest
import yaml

from agent_app.routing.router import Router
from fleet.base.processes import marked as processes
from fleet.home.settings import Settings
from fleet.models.listing import own_path
from fleet.models.local_expert import (
    LocalExpertState,
    LocalExpertStatus,
    choice_path,
    choose_model,
    read_status,
)
from standalone.base.product import PRODUCT
from tasks.models.llama_cpp import llama_engine
from tasks.models.model_files import find_model, model_path
from tests.conftest import free_port
from tests.support.agent import Stage, agent_settings, meta_of, run_agent
from tests.support.file_server import FileServer, serving
from tests.support.llama_server import (
    SMALL_MODEL,
    llama_server,
    model_file,
    server_command,
    with_tool_template,
)
from tests.support.waiting import until

QUESTION = [{"role": "user", "content": "What is a computer? Answer in one sentence."}]

# Where there is no ready-made engine the first of these tests builds one.
pytestmark = pytest.mark.timeout(3600)


@pytest.fixture(scope="module", autouse=True)
def _fetched() -> None:
    server_command()
    model_file()


def ask(url: str, key: str | None = None, **values: Any) -> httpx.Response:
    body = {"model": SMALL_MODEL, "messages": QUESTION, "max_tokens": 24, "temperature": 0}
    return httpx.post(
        f"{url}/v1/chat/completions",
        json=body | values,
        headers={"Authorization": f"Bearer {key}"},
        timeout=60,
        trust_env=False,
    )


class Program:
    """`python -m runtime.local_model.serve` with settings of a test's own."""

    def __init__(self, settings: Settings, **environment: str) -> None:
        self.settings = settings
        settings.home.mkdir(parents=True, exist_ok=True)
        self.log = settings.home / "expert.log"
        mark = {processes.HOME_MARK: str(settings.home)}
        with self.log.open("wb") as output:
            self.process = subprocess.Popen(
                [sys.executable, "-m", "runtime.local_model.serve"],
                cwd=PRODUCT,
                env=os.environ | settings.to_environment() | mark | environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
            )

    def ask(self, **values: Any) -> httpx.Response:
        """Ask it as the agent does: where its status says, with the key that stands there."""
        status = self.wait_for(LocalExpertState.SERVING)
        assert status.url is not None
        return ask(status.url, status.key, **values)

    def wait_for(self, state: LocalExpertState, timeout: float = 60) -> LocalExpertStatus:
        """Wait until the status says `state`."""
        return self.wait_until(lambda status: status.state is state, timeout)

    def wait_until(
        self, condition: Callable[[LocalExpertStatus], bool], timeout: float = 60
    ) -> LocalExpertStatus:
        """Wait until the status fulfils a condition."""
        deadline = time.monotonic() + timeout
        while True:
            status = read_status(self.settings.home)
            if status is not None and condition(status):
                return status
            assert self.process.poll() is None, self.log.read_text()
            assert time.monotonic() < deadline, f"{status}\n{self.log.read_text()}"
            time.sleep(0.05)

    def server(self) -> psutil.Process:
        """Its llama-server."""
        return next(
            child
            for child in psutil.Process(self.process.pid).children()
            if child.name() == "llama-server"
        )

    def started(self) -> list[psutil.Process]:
        """Every living process that it started, by their mark."""
        marked = processes.marked(processes.HOME_MARK, str(self.settings.home))
        return [p for p in marked if p.pid != self.process.pid]

    def end(self, timeout: float = 60) -> float:
        """Send SIGTERM and wait for the end; how many seconds that took."""
        began = time.monotonic()
        self.process.send_signal(signal.SIGTERM)
        assert 0 == self.process.wait(timeout)
        return time.monotonic() - began


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Callable[..., Program]]:
    """Starts local experts; keyword arguments are settings, `environment` more variables."""
    begun: list[Program] = []

    def program(environment: dict[str, str] | None = None, **values: Any) -> Program:
        base = dict[str, Any](home=tmp_path / "home", local_expert_model=SMALL_MODEL)
        settings = Settings(**base | values)
        begun.append(Program(settings, **(environment or {})))
        return begun[-1]

    yield program
    for made in begun:
        made.process.kill()
        made.process.wait()
        processes.end(made.started(), grace=5)


@pytest.fixture
def empty_cache(tmp_path: Path) -> Path:
    """A cache that has the small model but no build."""
    cache = tmp_path / "cache"
    place = model_path(Settings(cache_dir=cache), find_model(SMALL_MODEL))
    place.parent.mkdir(parents=True)
    shutil.copy(model_file(), place)
    return cache


NO_INDEX = {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": "/nonexistent", "PIP_CONFIG_FILE": "/dev/null"}


def test_smollm2_answers_through_the_openai_api():
    """A real model gives a real completion, under the name that it was given."""
    with llama_server(SMALL_MODEL, free_port(), alias="coder") as server:
        answer = ask(server.url).json()
    assert "coder" == answer["model"]
    assert "computer" in answer["choices"][0]["message"]["content"].lower()
    assert 0 < answer["usage"]["completion_tokens"] <= 24


def test_it_serves_heals_and_ends(start: Callable[..., Program]):
    """It serves on loopback, starts a killed server again, and SIGTERM ends both at once."""
    program = start()
    status = program.wait_for(LocalExpertState.SERVING)
    assert SMALL_MODEL == status.model
    assert (8192, ("general",), False) == (status.context, status.domains, status.tools)
    assert 200 == program.ask().status_code
    server = program.server()
    listening = {c.laddr.ip for c in server.net_connections() if c.status == psutil.CONN_LISTEN}
    assert {"127.0.0.1"} == listening
    server.kill()
    program.wait_until(lambda now: now.since > status.since and now.url is not None)
    assert 200 == program.ask().status_code
    with ThreadPoolExecutor(1) as pool:
        asked = pool.submit(program.ask, max_tokens=4000, ignore_eos=True)
        deadline = time.monotonic() + 60
        while not _is_busy(program.wait_for(LocalExpertState.SERVING)):
            assert time.monotonic() < deadline, "waited 60 s for the server to be at work"
            time.sleep(0.05)
        assert program.end() < 30
        assert isinstance(asked.exception(), httpx.TransportError)
    assert [] == program.started()
    assert read_status(program.settings.home) is None


def _is_busy(status: LocalExpertStatus) -> bool:
    headers = {"Authorization": f"Bearer {status.key}"}
    metrics = httpx.get(f"{status.url}/metrics", headers=headers, timeout=60, trust_env=False).text
    return "\nllamacpp:requests_processing 1" in metrics


def test_an_idle_model_is_unloaded_until_it_is_asked(start: Callable[..., Program]):
    """Health checks and token counts do not load it. A question does, and its answer may take
    longer than the first token's timeout.
    """
    program = start(local_expert_idle_timeout=3, first_token_timeout=0.05)
    program.wait_for(LocalExpertState.SERVING)

    async def work() -> None:
        router = Router(program.settings)
        await router.start()
        try:
            status = await asyncio.to_thread(program.wait_until, lambda now: now.sleeping)
            assert "unloaded" in str(status)
            assert program.server().memory_info().rss < find_model(SMALL_MODEL).bytes
            await until("the router's news", lambda: router.local and router.local.sleeping)
            await router.tokens.learn(router.in_use("c"), ["a command that needs no model"])
            assert "exiting sleeping state" not in program.log.read_text()
            made = await router.complete({"messages": QUESTION, "max_tokens": 8}, conversation="c")
            assert made.text
            assert "exiting sleeping state" in program.log.read_text()
            await asyncio.to_thread(program.wait_until, lambda now: not now.sleeping)
        finally:
            await router.stop()

    asyncio.run(work())


def test_two_homes_have_servers_of_their_own(start: Callable[..., Program], tmp_path: Path):
    """Each takes a free port, and neither answers the other's key, or none."""
    one = start().wait_for(LocalExpertState.SERVING)
    other = start(home=tmp_path / "other").wait_for(LocalExpertState.SERVING)
    assert one.url is not None
    assert one.url != other.url
    assert [200, 401, 401] == [ask(one.url, key).status_code for key in (one.key, other.key, None)]


@pytest.fixture
def better(tmp_path: Path) -> Iterator[FileServer]:
    """A server of a better model, which the owner of the home `home` has chosen.

    It has the small one's weights, and a chat template that supports tools.
    """
    content = with_tool_template()
    home = tmp_path / "home"
    home.mkdir()
    with serving(FileServer(content)) as server:
        model = find_model(SMALL_MODEL).model_dump(mode="json", exclude={"weights", "lacks"}) | {
            "name": "better",
            "title": "Better",
            "tools": True,
            "url": server.url,
            "size": len(content),
            "sha256": sha256(content).hexdigest(),
        }
        own_path(home).write_text(yaml.safe_dump({"models": [model]}))
        choice_path(home).write_text("better\n")
        yield server


def test_a_better_model_takes_over_without_a_lost_answer(
    start: Callable[..., Program], better: FileServer, empty_cache: Path
):
    """The small one answers at once and finishes what it was asked; then the better one answers."""
    better.go_on.clear()
    program = start({"NO_PROXY": "127.0.0.1"}, local_expert_model="auto", cache_dir=empty_cache)
    small = program.wait_until(lambda now: now.url is not None and now.percent == 50, 240)
    assert (SMALL_MODEL, "Better") == (small.model, small.coming)
    assert "cannot use tools" in (small.why or "")
    with ThreadPoolExecutor(1) as pool:
        asked = pool.submit(program.ask, max_tokens=200, ignore_eos=True)
        deadline = time.monotonic() + 60
        while not _is_busy(small):
            assert time.monotonic() < deadline, "waited 60 s for the server to be at work"
            time.sleep(0.05)
        better.go_on.set()
        now = program.wait_until(lambda now: now.model == "better", 240)
        assert 200 == program.ask(model="better").status_code
        assert 200 == asked.result().json()["usage"]["completion_tokens"]
    assert ("You chose Better.", None) == (now.why, now.coming)
    choose_model(program.settings.home, SMALL_MODEL, now.offers)
    program.wait_until(lambda now: now.model == SMALL_MODEL, 120)


def test_a_running_agent_gives_the_next_sentence_to_the_better_model(
    start: Callable[..., Program], better: FileServer, empty_cache: Path
):
    """The stand-in cannot use tools. That is no longer held against the model that replaces it."""
    sentence = "Would you tell me something about lighthouses?"
    better.go_on.clear()
    (empty_cache / "llama.cpp").symlink_to(Settings().cache_dir / "llama.cpp")
    program = start({"NO_PROXY": "127.0.0.1"}, local_expert_model="auto", cache_dir=empty_cache)
    program.wait_for(LocalExpertState.SERVING, 240)

    async def scene(stage: Stage) -> None:
        router = stage.services.router
        text, _ = await stage.says(sentence)
        assert f"The model {SMALL_MODEL} cannot use tools" in text
        better.go_on.set()
        await until("the hand-over", lambda: router.experts()[0].expert.model == "better", 240)
        text, signals = await stage.says(sentence, seconds=600)  # it first reads the list of tools
        assert "cannot use tools" not in text
        assert "local" == meta_of(signals)["expert"]
        assert [("better", True)] == [(record.model, record.ok) for record in router.records]

    run_agent(agent_settings(program.settings.home, local_expert=True, answer_tokens=16), scene)


def test_without_internet_the_small_model_stays(
    start: Callable[..., Program], better: FileServer, empty_cache: Path
):
    """It answers, and its status says what is missing, why, and what it is not good for."""
    better.refusals = [404] * 9
    program = start(
        {"NO_PROXY": "127.0.0.1"}, offline=True, local_expert_model="auto", cache_dir=empty_cache
    )
    status = program.wait_until(lambda now: "is not here" in (now.why or ""), 240)
    assert 200 == program.ask().status_code
    for words in ("404", "Next try", "cannot use tools"):
        assert words in (status.why or "")


def test_a_refused_model_is_replaced_by_the_next_best(
    start: Callable[..., Program], better: FileServer, empty_cache: Path, tmp_path: Path
):
    """The next best is the same file under another name, for which the server has no refusal."""
    own = own_path(tmp_path / "home")
    (first,) = yaml.safe_load(own.read_text())["models"]
    second = first | {"name": "next-3.2b", "tested": True}
    own.write_text(yaml.safe_dump([first | {"sha256": "a" * 64}, second]))
    better.refusals = [403]
    (empty_cache / "llama.cpp").symlink_to(Settings().cache_dir / "llama.cpp")
    program = start({"NO_PROXY": "127.0.0.1"}, local_expert_model="auto", cache_dir=empty_cache)
    status = program.wait_until(lambda now: now.model == "next-3.2b", 240)
    assert "Better is unavailable" in (status.why or "")
    assert "403" in (status.why or "")


def test_when_it_is_killed_its_server_goes_too(start: Callable[..., Program]):
    """After kill -9 no server is left that would hold the port of the next."""
    program = start(local_expert_port=free_port())
    program.wait_for(LocalExpertState.SERVING)
    server = program.server()
    program.process.kill()
    program.process.wait()
    processes.end([server], grace=0)
    assert read_status(program.settings.home) is None
    again = start(local_expert_port=program.settings.local_expert_port)
    again.wait_for(LocalExpertState.SERVING)


def test_other_sites_scripts_get_no_answer(start: Callable[..., Program]):
    """A page of another origin in the operator's browser is not allowed to read the model."""
    status = start().wait_for(LocalExpertState.SERVING)
    answer = httpx.get(
        f"{status.url}/v1/models",
        headers={"Origin": "https://evil.example", "Authorization": f"Bearer {status.key}"},
        trust_env=False,
    )
    assert "https://evil.example" != answer.headers.get("Access-Control-Allow-Origin")
    assert "*" != answer.headers.get("Access-Control-Allow-Origin")


def test_without_network_it_says_so_and_waits(start: Callable[..., Program], tmp_path: Path):
    """Offline with an empty cache, it names the missing file and retries until SIGTERM."""
    program = start(offline=True, cache_dir=tmp_path / "cache")
    status = program.wait_for(LocalExpertState.UNAVAILABLE)
    assert status.reason is not None
    assert "SmolLM2-135M-Instruct/config.json is not on this host" in status.reason
    assert "MUSTER_MODELS_FOLDER" in (status.remedy or "")
    # The line comes after the status.
    program.wait_until(lambda _: "Next try in 30 s" in program.log.read_text())
    assert program.end() < 30


def test_without_a_compiler_it_says_so_and_waits(
    start: Callable[..., Program], empty_cache: Path, tmp_path: Path
):
    """Where the index has no engine, and none can be built, it says what to install."""
    nothing = tmp_path / "bin"
    nothing.mkdir()
    program = start(NO_INDEX | {"PATH": str(nothing)}, cache_dir=empty_cache)
    status = program.wait_for(LocalExpertState.UNAVAILABLE)
    assert "needs a C++ compiler" in (status.reason or "")
    assert "apt-get install" in (status.remedy or "")


def test_a_taken_port_is_told(start: Callable[..., Program]):
    """Another program on its port makes it unavailable, with the setting that helps."""
    with socket.create_server(("127.0.0.1", 0)) as other:
        program = start(local_expert_port=other.getsockname()[1])
        status = program.wait_for(LocalExpertState.UNAVAILABLE)
    assert "cannot listen on port" in (status.reason or "")
    assert "MUSTER_LOCAL_EXPERT_PORT" in (status.remedy or "")


def test_an_unknown_model_is_told(start: Callable[..., Program]):
    """A setting that names no model makes it unavailable, naming those there are."""
    program = start(local_expert_model="gpt-9")
    status = program.wait_for(LocalExpertState.UNAVAILABLE)
    assert SMALL_MODEL in (status.remedy or "")


def test_one_home_has_one_expert(start: Callable[..., Program]):
    """A second one on the same home does not disturb the first."""
    first = start()
    status = first.wait_for(LocalExpertState.SERVING)
    second = start()
    assert 1 == second.process.wait(30)
    assert status == read_status(first.settings.home)


def test_on_a_new_host_it_serves_without_a_compiler(
    start: Callable[..., Program], empty_cache: Path, tmp_path: Path
):
    """The engine comes ready-made from the package index; a later start finds it in the cache."""
    if not llama_engine.prepare(Settings(), lambda *_: None)[1:]:
        pytest.skip("No ready-made llama.cpp for this CPU")
    (tmp_path / "bin").mkdir()
    no_compiler = {"PATH": str(tmp_path / "bin")}
    program = start(no_compiler, cache_dir=empty_cache)
    program.wait_for(LocalExpertState.SERVING, 240)
    assert 200 == program.ask().status_code
    program.end()
    again = start(NO_INDEX | no_compiler, cache_dir=empty_cache)
    assert 200 == again.ask().status_code
