"""A real Ollama is tested, connected and asked, in a network with no way out."""

import subprocess
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import httpx
import pytest
from anyio.from_thread import start_blocking_portal

from agent_app.assembly import assembled
from agent_app.web_server import WebServer
from fleet.home.keys import digest_of
from tests.support.agent import agent_settings
from tests.support.empty_network import empty_network
from tests.support.llama_server import model_file
from tests.support.real_clients import ollama_program
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1200)]
URL = "http://127.0.0.1:11434"
# The small model cannot choose a tool, so this template has it continue a series: of calls, or
# after a result, of sentences. Ollama still parses the real schemas, the call and the result.
_CALL = '{"name": "withdraw_request", "arguments": {"number": 7}}\n'
_TEMPLATE = (
    '{{ $done := not .Tools }}{{ range .Messages }}{{ if eq .Role "tool" }}{{ $done = true }}'
    '{{ end }}{{ if .ToolCalls }}{{ range .ToolCalls }}{"name": "{{ .Function.Name }}", '
    '"arguments": {{ .Function.Arguments }}}\n{{ end }}{{ end }}{{ end }}{{ if $done }}'
    + "I have looked.\n" * 5
    + "{{ else }}"
    + _CALL * 4
    + "{{ end }}"
)
_PARAMETERS = {"top_k": 1, "repeat_penalty": 1, "num_thread": 1, "num_ctx": 16384, "stop": ["\n"]}


def is_serving() -> bool:
    with suppress(httpx.TransportError):
        return httpx.get(URL, trust_env=False).is_success
    return False


@pytest.fixture
def ollama(tmp_path: Path) -> Iterator[None]:
    program, env = ollama_program(), {"HOME": str(tmp_path), "OLLAMA_NO_CLOUD": "1"}
    (tmp_path / "Modelfile").write_text(f"FROM {model_file()}\n")
    with empty_network(), subprocess.Popen([program, "serve"], env=env) as server:
        try:
            wait_for("Ollama", is_serving)
            subprocess.run([program, "create", "plain"], env=env, cwd=tmp_path, check=True)
            made = {"model": "caller", "from": "plain", "stream": False}
            made |= {"template": _TEMPLATE, "parameters": _PARAMETERS}
            httpx.post(
                f"{URL}/api/create", json=made, timeout=120, trust_env=False
            ).raise_for_status()
            yield
        finally:
            server.terminate()


@pytest.mark.usefixtures("ollama")
def test_ollama_is_connected_and_answers_after_a_call(tmp_path: Path) -> None:
    settings = agent_settings(tmp_path / "home", agent_keys=(digest_of("owner"),))
    with (
        start_blocking_portal() as portal,
        portal.wrap_async_context_manager(assembled(settings)) as services,
        httpx.Client(base_url=settings.agent_url, trust_env=False, timeout=300) as http,
    ):
        http.headers["Authorization"] = "Bearer owner"
        (web := WebServer(services)).start()
        try:
            form = {"name": "desk", "url": URL, "model": "caller", "outside": False}
            missing = http.post("/api/model-servers/test", json=form | {"model": "gone"}).json()
            assert "not found" in missing["findings"][0]["en"]

            report = http.post("/api/model-servers", json=form).json()
            assert {"caller:latest", "plain:latest"} == set(report["models"])
            answers, *warnings = (each["en"] for each in report["findings"])
            assert answers.startswith("caller answered")
            assert [] == [each for each in warnings if "not encrypted" not in each]
            wait_for("the context", lambda: services.router.roster.named(["desk"])[0].context)

            said = http.post("/api/chat", json={"text": "@desk have a look at things"})
            assert "I have looked." in said.text
            assert [("desk", True)] * 2 == [(r.expert, r.ok) for r in services.router.records]
        finally:
            web.stop()
