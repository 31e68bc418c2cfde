"""Voice calls to the whole agent, with real voice activity detection, Whisper and Piper.

The API, its registry, and the definitions of the tools that a "yes" approves are real. The language
model is a fake, and so is what the tools do to a machine: e2e/rooms/test_voice.py runs a real flow.
"""

import asyncio
import hashlib
import os
import re
import signal
import socket
import threading
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, closing, suppress
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import numpy as np
import pytest
import soxr
import uvicorn
from pipecat.frames.protobufs import frames_pb2
from websockets.exceptions import ConnectionClosed, InvalidStatus

from agent_app.approvals.tool import Arguments, Tool
from agent_app.records import ApprovalState, Caller, Role, ToolResult
from agent_app.speech.errors import SpeechUnavailable
from agent_app.web_server import WebServer
from catalogue.operation import Risk
from clients.prefect.client import Prefect
from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.tables import MachineRow
from fleet.machines.states import MachineState
from netboot.app import create_app
from tests.conftest import free_port
from tests.integration.conftest import host_key
from tests.support.agent import Stage, agent_settings, ended_well, staged
from tests.support.agent_gate import Calls, tool, until
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.speech import noise, silence, synthesize, transcribe
from tests.support.voice_client import VoiceClient, voice_call

# pipecat triggers this warning itself, when its TTS module is imported.
pytestmark = pytest.mark.filterwarnings("ignore:`AudioContextTTSService` is deprecated")

KEY = "key-of-the-voice-tests"
STORY = "Lighthouses guide ships along the rocky coast through storms and winter nights. "
OPEN = ApprovalState.OPEN


def fake_model(request: dict[str, Any]) -> Script:
    last = request["messages"][-1]
    if last["role"] == "tool":
        return Script(say=("It is ", "**healthy**."))
    if "story" in last["content"]:
        return Script(say=(STORY, *(f"Lamp {n * n} burned. " for n in range(500))), pause=0.5)
    if "grumpy" in last["content"]:
        return Script(fault="hang")
    if last["content"].endswith("and then install firefox on lab-2"):
        install = ("install_package", '{"machine": "lab-2", "package": "firefox-esr"}')
        return Script(say=(), calls=[("update_machine", '{"machine": "lab-1"}'), install])
    name = "provision" if "tidy" in last["content"] else "machine"
    return Script(say=(), calls=[(name, '{"machine": "lab-1"}')])


async def fake_preview(given: Arguments) -> str:
    return "1 new"


class Agent:
    """A running agent, and the conversation of the current test."""

    def __init__(self, stage: Stage) -> None:
        self.stage, self.services = stage, stage.services
        self.conversation = "main"
        self.finish_provisioning = asyncio.Event()
        self._changes: list[tuple[str, str]] = []
        real = self.services.gate.tool
        tools = [
            tool("machine", Calls("Ready.")),
            # Its `settle` would connect to the machine.
            self._with_fake_work(replace(real("provision"), settle=None)),
            self._with_fake_work(real("update_machine")),
            self._with_fake_work(real("install_package"), fake_preview),
            self._with_fake_work(replace(real("run_plan"), settle=None), fake_preview),
            self._with_fake_work(tool("restart_machine", Calls(), Risk.DESTRUCTIVE)),
        ]
        self.services.gate.offer("own", tools)

    def _with_fake_work(self, real: Tool, preview: Any = None) -> Tool:
        async def run(given: Arguments, caller: Caller) -> ToolResult:
            for step in given.get("steps", [{"tool": real.name, "arguments": given}]):
                own = step["arguments"]
                words = [step["tool"], own["machine"], *filter(None, [own.get("package")])]
                self._changes.append((caller.conversation, " ".join(words)))
            if real.name == "provision":
                await self.finish_provisioning.wait()
            return ToolResult(ok=True, text="Finished.")

        return replace(real, run=run, preview=preview)

    @property
    def changes(self) -> list[str]:
        """The changes that this conversation has started: `tool machines [package]`."""
        return [what for where, what in self._changes if where == self.conversation]

    async def changed(self) -> list[str]:
        """Wait for an approval to be done, and return `changes`."""

        async def is_done() -> bool:
            return ApprovalState.DONE in await self.approvals()

        await until("the approved tool", is_done)
        return self.changes

    def call(self, key: str | None = KEY, **options: Any):
        url = self.services.settings.agent_url
        return voice_call(url, key=key, conversation=self.conversation, **options)

    async def approvals(self) -> list[ApprovalState]:
        recent = sorted(await self.services.approval_queue.recent(), key=lambda a: a.created_at)
        return [a.state for a in recent if a.conversation == self.conversation]

    async def user_messages(self) -> list[str]:
        messages = await self.stage.messages(self.conversation)
        return [message.text for message in messages if message.role is Role.USER]

    async def assert_text_works(self) -> None:
        text, signals = await self.stage.says("status of lab-1", self.conversation)
        assert ("Ready.", True) == (text, ended_well(signals))


Play = Callable[[Callable[[Agent], Awaitable[None]]], None]


@asynccontextmanager
async def api_with_two_machines(settings: Settings) -> AsyncIterator[None]:
    """Serve the API without its health monitor and outbox, so nothing contacts a machine."""
    settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    settings.operator_key_file.write_text(KEY)
    with (
        closing(open_registry(settings.registry_url)) as registry,
        closing(Prefect(settings)) as prefect,
        socket.create_server(("127.0.0.1", settings.api_port)) as listener,
    ):
        now = datetime.now(UTC)
        with registry.write() as session:
            for name in ("lab-1", "lab-2"):
                row = session.get_one(MachineRow, machines.add(session, name, now=now).id)
                row.state, row.address = MachineState.READY, "127.0.0.1"
                row.ssh_host_keys = [host_key(name)]
        app = create_app(settings, registry, prefect)
        server = uvicorn.Server(uvicorn.Config(app, log_config=None, ws="none"))
        thread = threading.Thread(target=server.run, args=([listener],), daemon=True)
        thread.start()
        try:
            yield
        finally:
            server.should_exit = True
            await asyncio.to_thread(thread.join, 20)


@asynccontextmanager
async def serving(home: Path, *experts: str, **values: Any) -> AsyncIterator[Agent]:
    keys = (hashlib.sha256(KEY.encode()).hexdigest(),)
    settings = agent_settings(home, *experts, agent_keys=keys, api_keys=keys, **values)
    async with api_with_two_machines(settings), staged(settings) as stage:
        web = WebServer(stage.services)
        await asyncio.to_thread(web.start)
        try:
            yield Agent(stage)
        finally:
            await asyncio.to_thread(web.stop)


@pytest.fixture(scope="module")
def play(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Play]:
    """Runs a scene in a new conversation of one shared agent, so that the models load once."""
    with ScriptedExpert(fake_model) as expert, asyncio.Runner() as runner:
        stack, home = AsyncExitStack(), tmp_path_factory.mktemp("voice")
        agent = runner.run(stack.enter_async_context(serving(home, f"general={expert.url}")))

        async def run(scene: Callable[[Agent], Awaitable[None]]) -> None:
            agent.conversation = uuid.uuid4().hex
            await scene(agent)
            if set(await agent.approvals()) <= {OPEN}:
                assert [] == agent.changes, "a change ran without an approval"

        yield lambda scene: runner.run(run(scene))
        runner.run(stack.aclose())


def spoken(text: str) -> bytes:
    return silence(0.2) + synthesize(text) + silence(0.5)


def test_command_read_back_yes_and_result(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    """Neither a command nor "yes" waits for a pause (pipecat#3643); barge-in stops no tool."""
    monkeypatch.setattr("agent_app.voice.aggregator.PAUSE_SECONDS", 3_600)

    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            await client.stream(spoken("Provision lab one."))
            await client.until("hearing", "thinking", "speaking", "listening")
            assert "what you want" in transcribe(client.audio, 24_000)
            assert ([OPEN], []) == (await agent.approvals(), agent.changes)
            await client.stream(spoken("Yes."))
            await client.until("speaking")
            await client.control("interrupt")
            await client.until("listening")
            agent.finish_provisioning.set()
            await client.until("speaking", "listening")
            assert "Finished." in client.captions
            assert [ApprovalState.DONE] == await agent.approvals()
            assert ["provision lab-1"] == agent.changes
        sample = synthesize("Yes.")[2_000:2_064]
        files = [path for path in agent.services.settings.home.rglob("*") if path.is_file()]
        assert not [path for path in files if sample in path.read_bytes()]

    play(scene)


@pytest.mark.parametrize("is_plan", [False, True])
def test_yes_needs_a_finished_read_back_with_machine_and_package(play: Play, is_plan: bool) -> None:
    yes, first = spoken("Yes."), "update lab-1 and then " * is_plan

    async def scene(agent: Agent) -> None:
        await agent.stage.says(f"{first}install firefox on lab-2", agent.conversation)
        async with agent.call(mode="push-to-talk") as client:
            await client.push_to_talk(yes)  # never read
            await client.until("speaking")
            await client.push_to_talk(yes)  # not read to the end
            await client.until("user-transcription", "speaking", "listening")
            assert [OPEN] == await agent.approvals()
            expected = "on lab 1, then install " * is_plan + "firefox esr on lab 2"
            assert expected in client.captions.replace("-", " ")
            await client.push_to_talk(yes)
            await client.until("speaking")
            changes = ["update_machine lab-1"] * is_plan + ["install_package lab-2 firefox-esr"]
            assert changes == await agent.changed()

    play(scene)


def test_destructive_action_is_never_approved_by_voice(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            await client.send("send-text", content="restart lab-1")
            await client.until("speaking", "listening")
            assert "Voice is not enough" in client.captions
            for words in ("Yes.", "Approve lab one."):
                await client.push_to_talk(spoken(words))
                await client.until("user-transcription", "speaking")
            assert [OPEN] == await agent.approvals()

    play(scene)


@pytest.mark.parametrize("pause", [False, True])
def test_second_machine_is_not_cut_off_and_yes_approves_one(play: Play, pause: bool) -> None:
    first, second = spoken("Update lab one."), spoken("And lab two.")

    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            await client.stream(first)
            if pause:
                await client.until("speaking")
            await client.stream(second)
            await client.until("user-transcription", "listening")
            # One sentence is one approval for both; after a pause, each machine has its own.
            waiting = await agent.services.approval_queue.open()
            asked = [
                a.arguments["machine"] for a in waiting if a.conversation == agent.conversation
            ]
            assert "lab-1,lab-2" == ",".join(asked), await agent.user_messages()
            last_read = re.findall(r"lab[ -](\d)", client.captions)[-1]
            await client.stream(spoken("Yes."))
            await client.until("speaking")
            [meant] = [names for names in asked if names.endswith(last_read)]
            assert [f"update_machine {meant}"] == await agent.changed(), client.captions
            assert len(asked) - 1 == (await agent.approvals()).count(OPEN)

    play(scene)


def test_model_answers_and_approval_questions_are_spoken_and_stored(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            text, _ = await agent.stage.says("Ponder the old beige box.", agent.conversation)
            await client.until("speaking", "listening")
            assert ("It is **healthy**.", "It is healthy.") == (text, client.captions)
            await client.send("send-text", content="Make the old beige box tidy.")
            assert "Is that what you want?" in (await client.until("bot-output"))["text"]

    play(scene)


def test_interrupted_speech_does_not_return(play: Play) -> None:
    """pipecat#754"""
    question = spoken("What is the status of lab one?")

    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            await client.send("send-text", content="Invent a story about lighthouses.")
            await client.until("audio")
            await client.stream(question)
            await client.until("bot-interrupted")
            client.events.clear()
            await client.until("speaking", "listening")
            assert "Ready." == client.captions, await agent.user_messages()
            assert len(await agent.services.speech.synthesize("Ready.")) * 1.3 > len(client.audio)
        messages = await agent.stage.messages(agent.conversation)
        assert any(message.meta.get("interrupted") for message in messages)

    play(scene)


def test_a_choice_is_picked_while_a_slow_model_thinks(
    play: Play, monkeypatch: pytest.MonkeyPatch
) -> None:
    answer = spoken("The first one.")

    async def scene(agent: Agent) -> None:
        monkeypatch.setattr(agent.services.router, "agent_speed", lambda _reach: "slow")
        async with agent.call() as client:
            await client.send("send-text", content="could you patch grumpy old lab-1")
            while "1: Update lab 1" not in client.captions:
                await client.until("bot-output")
            await client.stream(answer)
            await until("the chosen request", agent.approvals)

    play(scene)


def test_a_command_is_spoken_while_a_model_hangs(play: Play) -> None:
    """A typed one overtakes the model, and a spoken one ends its answer."""
    question = spoken("What is the status of lab one?")

    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            await client.send("send-text", content="Write a poem about a grumpy cat.")
            await client.send("send-text", content="status of lab-1")
            await client.until("bot-stopped-speaking")
            assert "Ready." == client.captions
            client.events.clear()
            await client.stream(question)
            await client.until("bot-stopped-speaking")
            assert "Ready." == client.captions

    play(scene)


def test_own_voice_neither_interrupts_nor_approves(play: Play) -> None:
    """The speaker feeds the microphone, without echo cancellation (pipecat#1626)."""

    async def echo(client: VoiceClient) -> None:
        while True:
            played = len(client.audio)
            await asyncio.sleep(0.04)
            samples = np.frombuffer(client.audio[played:] or silence(0.04, 24_000), np.int16)
            await client.stream(soxr.resample(samples, 24_000, 16_000).tobytes())

    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            echoing = asyncio.create_task(echo(client))
            try:
                await client.send("send-text", content="provision lab-1")
                await client.until("hearing", "listening")
                await agent.services.conversations.tell(agent.conversation, "Yes, go ahead.")
                await client.until("bot-output", "hearing", "listening")
            finally:
                echoing.cancel()
            assert ["provision lab-1"] == await agent.user_messages()
            assert [OPEN] == await agent.approvals()

    play(scene)


@pytest.mark.parametrize("after", [b"", noise(3)], ids=["muted", "noise"])
def test_turn_ends_without_silence(play: Play, after: bytes) -> None:
    """Muted: pipecat#4124. Noise: wyoming-satellite#195."""

    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            await client.stream(synthesize("What is the status of lab one?") + after)
            if after:
                await client.control("ping")  # answered when all the noise has been analysed
                await client.until("server-response")
                assert client.received("user-stopped-speaking")
            await client.until("listening")
            assert "Ready." == client.captions

    play(scene)


def test_silence_noise_and_cancelled_speech_start_no_turn(play: Play) -> None:
    """No invented question (home-assistant/core#147975), and not deaf afterwards (addons#4785)."""
    question = spoken("What is the status of lab one?")

    async def scene(agent: Agent) -> None:
        async with agent.call(mode="push-to-talk") as client:
            await client.stream(question)  # the button is not pressed
            for audio in (b"", silence(2), noise(2), question + silence(31)):
                await client.push_to_talk(audio)
                await client.until("voice-nothing-heard", "listening")
            assert "longer than 30 seconds" in client.received("error")[0]["error"]
            await client.control("talk-start")
            await client.stream(question)
            await client.control("talk-cancel")
            await client.until("voice-nothing-heard")
            assert [] == await agent.user_messages()
            await client.push_to_talk(question)
            assert "Ready." == (await client.until("bot-output"))["text"]

    play(scene)


def test_socket_cut_in_mid_word(play: Play) -> None:
    """Half a sentence is dropped; text and the next call work."""

    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            await client.stream(synthesize("Provision lab one.")[:24_000])
            await client.until("hearing")
            client.socket.transport.abort()
        await agent.assert_text_works()
        async with agent.call() as client:
            await agent.services.conversations.tell(agent.conversation, STORY)
            await client.until("audio")
            client.socket.transport.abort()
        await agent.assert_text_works()
        assert ["status of lab-1"] * 2 == await agent.user_messages()

    play(scene)


def test_a_call_speaks_its_owners_reminders_from_any_conversation(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        add = partial(agent.services.reminders.add, "reminder", "in 1 second", language="en")
        async with agent.call() as client:
            await add("Private", owner="viewer:anna", conversation="key-0123456789ab.main")
            await add("Hers", owner="household:anna", conversation="person-0123456789ab.main")
            await add("Tea", owner="", conversation="elsewhere")
            await client.until("bot-output", "bot-stopped-speaking")
            assert re.fullmatch(r"Reminder\W+Tea\W*", client.captions)

    play(scene)


def test_killed_speech_processes_are_restarted(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            for stage in ("stt", "tts"):
                os.kill(agent.services.speech.pids[stage], signal.SIGKILL)
            await client.stream(spoken("What is the status of lab one?"))
            await client.until("audio")
            assert "Ready." == client.captions
            await agent.assert_text_works()

    play(scene)


def test_failed_read_back_is_reported_and_cannot_be_approved(
    play: Play, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scene(agent: Agent) -> None:
        async with agent.call() as client:
            failing = AsyncMock(side_effect=SpeechUnavailable("Piper keeps crashing."))
            monkeypatch.setattr(agent.services.speech, "synthesize", failing)
            await client.send("send-text", content="provision lab-1")
            assert {"error": "Piper keeps crashing.", "fatal": False} == await client.until("error")
            await client.stream(spoken("Yes."))
            await client.until("user-transcription", "error")
            assert [OPEN] == await agent.approvals()
            await agent.assert_text_works()

    play(scene)


def test_key_is_required_and_bad_frames_are_rejected(play: Play) -> None:
    frames = [
        frames_pb2.Frame(transcription={"text": "yes"}),
        frames_pb2.Frame(audio={"audio": b"00"}),
        frames_pb2.Frame(audio={"audio": b"00", "sample_rate": 44_100, "num_channels": 1}),
        frames_pb2.Frame(message={"data": "[]"}),
        frames_pb2.Frame(message={"data": '{"label":"rtvi-ai","type":"llm-function-call-result"}'}),
    ]

    async def scene(agent: Agent) -> None:
        with pytest.raises(InvalidStatus, match="401"):
            await agent.call(key=None).__aenter__()
        async with agent.call() as client:
            for data in ("text", b"\xff\xff", *(frame.SerializeToString() for frame in frames)):
                await client.socket.send(data)
                await client.until("error-response")
            assert [] == await agent.user_messages()

    play(scene)


def test_new_call_replaces_the_previous_one(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        async with agent.call() as first, agent.call() as second:
            assert "Another device" in (await first.until("error"))["error"]
            await first.socket.wait_closed()
            assert 4001 == first.socket.close_code
            await agent.assert_text_works()
            await second.until("audio")

    play(scene)


def test_unreachable_models_end_the_call_with_an_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HF_ENDPOINT", f"http://127.0.0.1:{free_port()}")

    async def scene() -> None:
        async with serving(tmp_path, cache_dir=tmp_path / "empty") as agent:
            async with agent.call(wait=False) as client:
                error = await client.until("voice-progress", "error")
                await client.socket.wait_closed()
            assert (True, 4000) == (error["fatal"], client.socket.close_code)
            assert "download" in error["error"]
            await agent.assert_text_works()

    asyncio.run(scene())


def test_a_viewer_cannot_change_or_approve_and_is_cut_off_when_revoked(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        keys = Keyring(agent.services.settings)
        await agent.stage.says("update lab-1", agent.conversation)
        async with agent.call(keys.create("pupil", KeyRole.VIEWER, by="test").key) as call:
            for words in ("update lab-2", "approve 1"):
                await call.send("send-text", content=words)
                await call.until("bot-started-speaking", "bot-stopped-speaking")
            assert "can only view" in call.captions
            keys.revoke("pupil")
            with suppress(ConnectionClosed):
                await call.stream(silence(0.02))
            with pytest.raises(ConnectionClosed, match="1008"):
                await call.until("the end")
        assert [OPEN] == await agent.approvals()
        assert ["update lab-1"] == await agent.user_messages()

    play(scene)
