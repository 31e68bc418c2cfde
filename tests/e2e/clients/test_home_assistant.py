"""Home Assistant's own integrations and voice pipeline, against the agent with real speech."""

import json
import subprocess
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import httpx
import pytest

from agent_app.speech import formats
from agent_app.speech.results import INPUT_RATE
from fleet.home.keys import KeyRole
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.support.real_clients import home_assistant_python, new_key, only_loopback, served_agent
from tests.support.speech import silence, synthesize, transcribe

pytestmark = [pytest.mark.long, pytest.mark.timeout(1200)]
NOT_BY_VOICE = (
    "Voice alone cannot approve a destructive action, or one that I cannot read out in full. "
    "Approve it on the page or in `./muster chat`."
)


@dataclass(frozen=True)
class Answer:
    text: str
    keeps_listening: bool
    transcript: str = ""
    pcm: bytes = b""


@dataclass
class HomeAssistant:
    process: subprocess.Popen[str]
    muster: Settings
    chat: str = ""

    def connect(self, role: KeyRole, model: str = "muster", integration: str = "litellm") -> None:
        url, key = f"{self.muster.agent_url}/v1", new_key(self.muster, role)
        if integration == "litellm":
            forms = [{"url": url, "api_key": key}]
            services = {kind: {"model": model} for kind in ("conversation", "stt", "tts")}
        else:
            forms, services = [{"base_url": url, "api_key": key}, {"chat_model": model}], {}
        self._call("connect", integration, forms, services)
        self.chat = uuid.uuid4().hex

    def write(self, text: str) -> Answer:
        return _answer(self._call("write", text, self.chat))

    def speak(self, text: str) -> Answer:
        events = self._call(
            "speak", (silence(0.5) + synthesize(text) + silence(1)).hex(), self.chat
        )
        assert "error" not in events, events["error"]
        return _answer(
            events["intent-end"]["intent_output"],
            transcript=events["stt-end"]["stt_output"]["text"],
            pcm=formats.decode(bytes.fromhex(events["mp3"]), INPUT_RATE, 300),
        )

    def _call(self, *call: object) -> Any:
        print(json.dumps(call), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())


def _answer(result: dict[str, Any], **more: Any) -> Answer:
    text = result["response"]["speech"]["plain"]["speech"]
    return Answer(text, result["continue_conversation"], **more)


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[HomeAssistant]:
    command = [home_assistant_python(), "-I", PRODUCT / "tests/support/home_assistant.py"]
    folder, pipe = tmp_path_factory.mktemp("home-assistant"), subprocess.PIPE
    with (
        only_loopback(),
        subprocess.Popen(
            command, cwd=folder, env={}, stdin=pipe, stdout=pipe, text=True
        ) as process,
        served_agent() as muster,
    ):
        yield HomeAssistant(process, muster)
        process.kill()


@pytest.mark.parametrize("integration", ["litellm", "llama_cpp"])
def test_it_keeps_listening_until_a_request_is_decided(
    home: HomeAssistant, integration: str
) -> None:
    home.connect(KeyRole.OPERATOR, integration=integration)
    assert home.write("install htop on lab-2").keeps_listening
    denied = home.write("no")
    assert "Denied: Install htop on lab-2" in denied.text
    assert not denied.keeps_listening


def test_it_keeps_listening_for_a_choice(home: HomeAssistant) -> None:
    home.connect(KeyRole.OPERATOR)
    assert home.write("why can't lab-2 print").keeps_listening
    assert "approval: Restart the service cups on lab-2" in home.write("yes").text


def test_a_satellite_gets_a_spoken_answer_about_the_fleet(home: HomeAssistant) -> None:
    home.connect(KeyRole.VIEWER)
    answer = home.speak("What is the temperature of lab three?")
    assert "lab-3" in answer.transcript
    assert "88" in transcribe(answer.pcm)


def test_a_satellite_approves_a_change(home: HomeAssistant) -> None:
    home.connect(KeyRole.OPERATOR)
    asked = home.speak("Install the updates on lab three.")
    assert asked.keeps_listening
    assert "```" not in asked.text
    headers = {"Authorization": f"Bearer {new_key(home.muster, KeyRole.OPERATOR)}"}
    listed = httpx.get(f"{home.muster.agent_url}/api/approvals", headers=headers, trust_env=False)
    assert '"origin":"voice"' in listed.text
    assert "Approved: Install the updates on lab-3" in home.speak("Yes, please.").text


def test_a_satellite_cannot_approve_a_destructive_change(home: HomeAssistant) -> None:
    home.connect(KeyRole.OPERATOR)
    assert "type lab-3" in home.write("add user emil to lab-3").text
    refusal = home.speak("Lab three.")
    assert "This destroys something. To approve it, type 'lab-3' exactly." == refusal.text
    assert NOT_BY_VOICE == home.speak("Approve lab three.").text


def test_a_satellite_cannot_approve_shell_syntax(home: HomeAssistant) -> None:
    home.connect(KeyRole.OPERATOR)
    assert home.write("run `date > /srv/now` on lab-3").keeps_listening
    assert NOT_BY_VOICE == home.speak("Yes, please.").text
    assert home.write("approve").text.startswith("Approved: ")


def test_a_key_for_the_models_hears_and_speaks_but_knows_no_fleet(home: HomeAssistant) -> None:
    home.connect(KeyRole.MODELS, "auto")
    answer = home.speak("What is the temperature of lab three?")
    assert "temperature" in answer.transcript
    assert "lab-3" not in answer.transcript
    assert transcribe(answer.pcm)
