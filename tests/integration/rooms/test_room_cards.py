"""Named cards, with the real arecord and aplay. Files stand for the cards and for the kernel."""

import asyncio
import os
import shutil
from pathlib import Path
from types import SimpleNamespace

import numpy as np
import pytest

from catalogue.operation import Cluster, finish
from catalogue.rooms.setup import add_room
from catalogue.state import HostActor
from clients.ssh import room_devices
from clients.ssh.room_devices import RoomDevices
from clients.ssh.sound import SoundCards, SoundFailed
from clients.voice.connection import CHUNK_BYTES, INPUT_RATE
from fleet.base.processes.async_tasks import cancel_all
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from standalone.base.errors import MusterError
from tests.unit.rooms.test_card_identity import usb
from tests.unit.rooms.test_sound_cards import AMD, ANALOG

pytestmark = pytest.mark.skipif(not shutil.which("arecord"), reason="needs alsa-utils")
RATE, LOUDNESS = 48_000, 10_000
# Like most cards it has only one rate. Its microphone hears the file with the card's name.
_CARD = """pcm.plughw {
  @args [ CARD ] @args.CARD.type string
  type plug
  slave { rate 48000 format S16_LE channels 1 pcm {
    type file slave.pcm { type null } file "/dev/null"
    infile { @func concat strings [ "TOP/" $CARD ] } } } }"""


class FakePc:
    """This computer, with other cards."""

    def __init__(self, top: Path) -> None:
        self.top, self.settings = top, Settings(home=top / "home")
        self.settings.home.mkdir()
        self.write("alsa.conf", _CARD.replace("TOP", str(top)))
        for name in "arecord", "aplay":
            listed = f'[ "$1" != -l ] || exec cat {top}/{name}.txt'
            self.write(f"bin/{name}", f'#!/bin/sh\n{listed}\nexec {shutil.which(name)} "$@"')

    def write(self, name: str, text: str) -> None:
        (path := self.top / name).parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755)

    def hears(self, card: str, pitch: int) -> None:
        tone = LOUDNESS * np.sin(2 * np.pi * pitch * np.arange(4 * RATE) / RATE)
        (self.top / card).write_bytes(tone.astype("<i2").tobytes())

    def add_room(self, **given: str) -> str:
        steps = add_room.steps(Cluster(self.settings, []), room="kitchen", **given)
        next(steps)
        actor = SimpleNamespace(result=HostActor().result, step=lambda _, call: call())
        return finish(steps, actor).sentence()


@pytest.fixture
def pc(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakePc:
    made = FakePc(tmp_path)
    monkeypatch.setenv("ALSA_CONFIG_PATH", f"{tmp_path}/alsa.conf")
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")
    monkeypatch.setattr(room_devices, "_PROC", f"{tmp_path}/proc")
    monkeypatch.setattr(room_devices, "_SYS", f"{tmp_path}/sys")
    return made


@pytest.mark.parametrize(("pitch", "share"), [(1_000, 1), (6_000, 1), (13_000, 0)])
def test_speech_passes_and_a_high_tone_does_not_land_in_it(pc: FakePc, pitch: int, share: int):
    """Without a filter, 13 kHz arrives as 3 kHz."""
    pc.hears("PCH", pitch)

    async def listen() -> list[bytes]:
        cards = SoundCards(pc.settings, None)
        recording = asyncio.create_task(cards.record("PCH"))
        try:
            async with asyncio.timeout(30):
                return [await cards.read() for _ in range(60)]
        finally:
            await cancel_all(recording)

    chunks = asyncio.run(listen())
    assert {CHUNK_BYTES} == set(map(len, chunks))
    heard = np.frombuffer(b"".join(chunks[10:]), "<i2")
    assert share == pytest.approx(heard.std() * 2**0.5 / LOUDNESS, abs=0.005)
    if share:
        strongest = np.abs(np.fft.rfft(heard)).argmax() * INPUT_RATE / len(heard)
        assert pitch == pytest.approx(strongest, abs=2)


@pytest.mark.parametrize(("pitch", "card"), [(440, "acppdmmach"), (0, "PCH")])
def test_the_built_in_microphone_is_taken_unless_it_is_dead(pc: FakePc, pitch: int, card: str):
    pc.write("arecord.txt", f"{ANALOG}\n{AMD}\n")
    pc.write("aplay.txt", ANALOG)
    pc.hears("acppdmmach", pitch)
    pc.hears("PCH", 440)
    said = pc.add_room()
    assert f"{card}: 31 %" in said
    assert "desktop" not in said
    assert card == rooms.read(pc.settings)["kitchen"].capture


def test_a_room_follows_its_cards_when_they_swap_names(pc: FakePc):
    pc.hears("Device", 440)
    pc.hears("Device_1", 0)
    pc.write("proc/asound/cards", usb(1, "Device", 2) + usb(2, "Device_1", 3, "1b3f:2008"))
    pc.write("proc/900/comm", "pipewire\n")
    assert "muster room mute kitchen" in pc.add_room(microphone="Device", speaker="Device_1")
    room, devices = rooms.read(pc.settings)["kitchen"], RoomDevices(pc.settings, None)

    pc.write("proc/asound/cards", usb(1, "Device", 3, "1b3f:2008") + usb(2, "Device_1", 2))
    located = devices.located(room)
    assert ("Device_1", "Device") == (located.capture, located.playback)

    pc.write("proc/asound/cards", usb(1, "Device", 3, "1b3f:2008"))
    with pytest.raises(SoundFailed, match=r"microphone was not found \(USB PnP") as failure:
        devices.located(room)
    assert "deaf" == failure.value.state


def test_a_card_without_its_firmware_is_explained(pc: FakePc):
    pc.write("sys/bus/pci/drivers/sof-audio-pci-intel-tgl/0000:00:1f.3", "")
    with pytest.raises(MusterError, match="needs the package firmware-sof-signed"):
        pc.add_room()
    assert {} == rooms.read(pc.settings)
