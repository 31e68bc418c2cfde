"""Programs that people use with the agent, as published: see docs/reference/agent-api.md."""

import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.support.agent_web import WebStage, web_stage

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]
PACKAGES = (
    "llm==0.32.1",
    "shell-gpt==1.5.1",
    "click",
    "fastmcp==4.2.10",
    "openapi-python-client==0.29.1",
)
Run = Callable[..., str]


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebStage]:
    with web_stage(tmp_path_factory.mktemp("home")) as made:
        yield made


@pytest.fixture(scope="module")
def run(tmp_path_factory: pytest.TempPathFactory, stage: WebStage) -> Run:
    """Run a program of an environment that has all clients; returns what it prints."""
    home = tmp_path_factory.mktemp("clients")
    subprocess.run([sys.executable, "-m", "venv", home / "venv"], check=True)
    pip = [home / "venv/bin/python", "-m", "pip", "install", "--quiet", *PACKAGES]
    subprocess.run(pip, check=True)
    variables = {
        "HOME": str(home),
        "PATH": f"{home}/venv/bin:{os.environ['PATH']}",
        "NO_PROXY": "127.0.0.1",
        "LLM_USER_PATH": str(home),
        "OPENAI_API_KEY": stage.key,
        "API_BASE_URL": f"{stage.url}/v1",
        "DEFAULT_MODEL": "muster",
        "USE_LITELLM": "false",
    }

    def ran(*command: str) -> str:
        done = subprocess.run(
            command,
            env=variables,
            cwd=home,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=360,
            check=False,
        )
        assert 0 == done.returncode, done.stdout + done.stderr
        return done.stdout

    return ran


def test_llm_talks_with_the_agent(run: Run, stage: WebStage) -> None:
    home = Path(run("llm", "logs", "path").strip()).parent
    (home / "extra-openai-models.yaml").write_text(
        "- model_id: muster\n  model_name: muster\n"
        f"  api_base: {stage.url}/v1\n  api_key_name: muster\n"
    )
    run("llm", "keys", "set", "muster", "--value", stage.key)
    assert "You said: hello." in run("llm", "-m", "muster", "hello")


def test_shell_gpt_talks_with_the_agent(run: Run) -> None:
    assert "You said: hello." in run("sgpt", "--no-cache", "--no-md", "hello")


def test_fastmcp_calls_tools(run: Run, stage: WebStage) -> None:
    server = (f"{stage.url}/mcp", "--auth", stage.key)
    assert "say(" in run("fastmcp", "list", *server)
    assert "You said: hello." in run("fastmcp", "call", server[0], "say", "text=hello", *server[1:])


def test_a_client_can_be_generated(run: Run, stage: WebStage) -> None:
    """From the agent's own description; its answers fit the generated types."""
    with stage.client() as client:
        document = client.get("/openapi.json").text
    home = Path(run("pwd").strip())
    (home / "agent.json").write_text(document)
    target = ("--output-path", "made", "--meta", "none")
    run("openapi-python-client", "generate", "--path", "agent.json", *target)
    code = (
        "from made import AuthenticatedClient as Client\n"
        "from made.api.status import status_api_status_get as status\n"
        f"print(status.sync(client=Client({stage.url!r}, token={stage.key!r})).version)"
    )
    assert run("python", "-c", code).strip()
