"""The room service with a real sshd, arecord and aplay. ALSA's file plugin stands for the cards."""

import asyncio
import os
import shutil
import threading
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, closing, suppress
from dataclasses import dataclass, field
from functools import wraps
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import psutil
import pytest
from websockets.asyncio.server import ServerConnection, serve

from agent_app.rooms import child, service
from clients.ssh import sound
from clients.voice.connection import CHUNK_BYTES
from fleet.base.processes.async_tasks import cancel_all
from fleet.home.keys import Keyring, room_of
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from fleet.rooms import records as rooms
from fleet.rooms.gate import CHUNK_SECONDS
from standalone.base.locks import exclusively, is_held
from tests.conftest import free_port
from tests.integration.cli.test_talk_session import LISTENING, Frame
from tests.support import speech
from tests.support.loopback_member import loopback_member
from tests.support.sample_fleet import add_machine
from tests.support.waiting import until

pytestmark = pytest.mark.skipif(not shutil.which("arecord"), reason="needs alsa-utils")
ANSWER = bytes(range(1, 241)) * 100
_CARD = """pcm.!default {{ type asym
  capture.pcm {{ type file slave.pcm {{ type null }} file "/dev/null" infile "{top}/microphone" }}
  playback.pcm {{ type file slave.pcm {{ type null }} file "{top}/speaker" }} }}"""


@dataclass
class FakeKitchen:
    """A PC on loopback, its microphone's sound, and a voice socket that answers at once."""

    settings: Settings
    top: Path
    machine: Machine
    sound: bytes = field(default_factory=lambda: speech.noise(CHUNK_SECONDS))
    calls: set[ServerConnection] = field(default_factory=set)
    heard: list[bytes] = field(default_factory=list)

    def store(self, **changes: Any) -> None:
        with rooms.editing(self.settings) as stored:
            stored["kitchen"] = rooms.Room(name="kitchen", **{"machine": self.machine.id} | changes)

    async def reaches(self, state: str, reason: str = "") -> None:
        def look() -> bool:
            status = rooms.statuses(self.settings)["kitchen"]
            return status.state == state and reason in status.reason

        await until(f"{state} {reason}", look, 60)

    def running(self, name: str) -> list[psutil.Process]:
        found = psutil.process_iter(["name", "environ"])
        mine = (x for x in found if (x.info["environ"] or {}).get("KITCHEN") == str(self.top))
        return [each for each in mine if each.info["name"] == name]

    def feed(self, ended: threading.Event) -> None:
        microphone = os.open(self.top / "microphone", os.O_RDWR | os.O_NONBLOCK)
        while not ended.wait(CHUNK_SECONDS):
            with suppress(BlockingIOError):
                os.write(microphone, self.sound[:CHUNK_BYTES])
        os.close(microphone)

    async def answer(self, socket: ServerConnection) -> None:
        self.calls.add(socket)
        try:
            await socket.send(LISTENING)
            # The plugin keeps its last half second to itself.
            await socket.send(Frame(audio={"audio": ANSWER + bytes(48_000)}).SerializeToString())
            async for raw in socket:
                self.heard.append(Frame.FromString(raw).audio.audio)
        finally:
            self.calls.remove(socket)

    @asynccontextmanager
    async def served(self) -> AsyncIterator[None]:
        async def fleet() -> list[Machine]:
            return [self.machine]

        async with serve(self.answer, "127.0.0.1", self.settings.agent_port):
            with exclusively(rooms.service_lock(self.settings), what="", timeout=0):
                made = service.RoomService(self.settings, Mock(machines=fleet), "token")
                task = asyncio.create_task(made.run())
                try:
                    yield
                finally:
                    await cancel_all(task)


def in_loop(test: Any) -> Any:
    return wraps(test)(lambda **fixtures: asyncio.run(test(**fixtures)))


@pytest.fixture
def kitchen(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[FakeKitchen]:
    monkeypatch.setattr(service, "_MAX_RETRY_SECONDS", 0.2)
    settings = Settings(home=tmp_path / "home", agent_port=free_port())
    (tmp_path / "alsa.conf").write_text(_CARD.format(top=tmp_path))
    os.mkfifo(tmp_path / "microphone")
    with closing(open_registry(settings.registry_url)) as registry:
        with registry.write() as session:
            add_machine(session, settings, "attic-3", hours=None)
        with loopback_member(settings, registry, tmp_path) as member:
            given = f"KITCHEN={tmp_path} ALSA_CONFIG_PATH={tmp_path}/alsa.conf"
            for name in ("arecord", "aplay"):
                member.script(name, f'{given} exec {shutil.which(name)} "$@"')
            with registry.write() as session:
                made = FakeKitchen(settings, tmp_path, machines.get(session, "attic-3"))
            feeder = threading.Thread(target=made.feed, args=(ended := threading.Event(),))
            feeder.start()
            yield made
            ended.set()
            feeder.join()


@in_loop
async def test_a_room_plays_sends_nothing_unasked_and_mute_ends_its_recorder(kitchen) -> None:
    kitchen.store()
    with rooms.editing(kitchen.settings) as stored:
        stored["hall"] = rooms.Room(name="hall", machine="gone")
    async with kitchen.served():
        await kitchen.reaches("listening")
        await until("the answer", lambda: ANSWER in (kitchen.top / "speaker").read_bytes(), 30)
        assert "off" == rooms.statuses(kitchen.settings)["hall"].state
        assert kitchen.running("arecord")
        kitchen.store(muted=True)
        await kitchen.reaches("muted")
        assert [] == kitchen.running("arecord") + kitchen.running("aplay")
        await until("the call's end", lambda: not kitchen.calls, 30)
    assert not any(kitchen.heard)


@in_loop
async def test_a_room_reports_each_fault_and_recovers(kitchen, monkeypatch) -> None:
    """rhasspy/wyoming-satellite#236 and MycroftAI/mycroft-core#2904"""
    monkeypatch.setattr(service, "PURE_SILENCE_SECONDS", 0.2)
    machine, noise = kitchen.machine, kitchen.sound
    kitchen.store(capture="Unplugged")
    async with kitchen.served():
        await kitchen.reaches("deaf", "CARD=Unplugged")
        kitchen.store(playback="Unplugged")
        await kitchen.reaches("silent", "CARD=Unplugged")
        assert not kitchen.calls
        kitchen.machine = machine.model_copy(update={"address": "127.0.0.2"})
        kitchen.store()
        await kitchen.reaches("off")
        kitchen.machine, kitchen.sound = machine, bytes(CHUNK_BYTES)
        await kitchen.reaches("deaf", "pure silence")
        kitchen.sound = noise
        await kitchen.reaches("listening")
        (first,) = kitchen.running("arecord")
        first.kill()
        await kitchen.reaches("deaf")
        await kitchen.reaches("listening")


@in_loop
async def test_a_recorder_that_hangs_is_ended(kitchen, monkeypatch) -> None:
    monkeypatch.setattr(sound, "MISSING_AUDIO_SECONDS", 1)
    kitchen.sound = b""
    with pytest.raises(sound.SoundFailed, match="arecord has passed no audio"):
        await sound.SoundCards(kitchen.settings, kitchen.machine).record("default")
    assert [] == kitchen.running("arecord")


@in_loop
async def test_the_service_outlasts_a_test_of_its_only_room(kitchen) -> None:
    kitchen.store()
    async with kitchen.served():
        await kitchen.reaches("listening")
        with exclusively(rooms.trial_lock(kitchen.settings, "kitchen"), what="", timeout=5):
            await kitchen.reaches("muted")
        await kitchen.reaches("listening")


@in_loop
async def test_the_child_runs_only_for_a_room_and_ends_with_the_agent(kitchen, monkeypatch) -> None:
    settings = kitchen.settings
    for name, value in settings.to_environment().items():
        monkeypatch.setenv(name, value)
    monkeypatch.setenv("PATH", f"{kitchen.top}/bin:{os.environ['PATH']}")
    await child.run_if_needed(settings)
    assert not rooms.service_lock(settings).exists()
    kitchen.store(machine=None)
    async with serve(kitchen.answer, "127.0.0.1", settings.agent_port):
        running = asyncio.create_task(child.run_if_needed(settings))
        try:
            await kitchen.reaches("listening")
            (call,) = kitchen.calls
            secret = call.request.headers["Authorization"].removeprefix("Bearer ")
            assert "kitchen" == room_of(Keyring(settings).authenticate(secret))
        finally:
            await cancel_all(running)
    assert not is_held(rooms.service_lock(settings))
    assert [] == kitchen.running("arecord")
    await kitchen.reaches("stopped")
