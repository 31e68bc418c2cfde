"""Rooms without sound cards: one PulseAudio server is their air, with a clock, a hiss and an echo.

The air has a channel for each microphone, one for each speaker, and one for the person. All are
recorded together, so positions on that tape are exact times. Laboratory machines reach the server
through ALSA's plugin, over the laboratory's network.
"""

import os
import subprocess
import tempfile
import threading
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from functools import cache
from pathlib import Path

import numpy as np
import numpy.typing as npt
import soxr

from agent_app.speech.results import INPUT_RATE, SAMPLE_BYTES
from fleet.home.settings import Settings
from lab.addresses import lab_names, lab_subnet
from tests.support import speech
from tests.support.laboratory import inside
from tests.support.waiting import wait_for

Samples = npt.NDArray[np.int16]
PERSON = "person"
_AUDIBLE = 500
_HISS = 25
_ESPEAK_RATE = 22_050
_WAV_HEADER_BYTES = 44
# The plugin's package depends on FFmpeg, which the plugin for PulseAudio does not use.
_INSTALL = """
apt-get update -qq
apt-get install -qqy libpulse0
cd /tmp
apt-get download -qq libasound2-plugins
dpkg-deb --fsys-tarfile libasound2-plugins_*.deb | tar -xC / --wildcards '*_pulse.so'
printf %s "$0" > /etc/asound.conf
"""
_ASOUND_CONF = """\
pcm.!default {{
    type asym
    capture.pcm {{ type pulse; server "tcp:{server}"; device "{room}_microphone" }}
    playback.pcm {{ type pulse; server "tcp:{server}"; device "{room}_speaker" }}
}}
ctl.!default {{
    type pulse; server "tcp:{server}"; source "{room}_microphone"; sink "{room}_speaker"
}}
"""


def fit_fake_card(settings: Settings, machine: str, room: str) -> None:
    """Make the room's microphone and speaker ALSA's default devices, but install no ALSA tools."""
    conf = _ASOUND_CONF.format(server=lab_subnet(settings).gateway, room=room)
    inside(settings, machine, "sh", "-ec", _INSTALL, conf)


def local_fake_card(house: FakeHouse, room: str) -> str:
    """An ALSA configuration that makes the room's devices this computer's default ones."""
    conf = _ASOUND_CONF.format(server="", room=room)
    return conf.replace('"tcp:"', f'"{house.environment["PULSE_SERVER"]}"')


@cache
def espeak(text: str, voice: str = "en-us") -> bytes:
    """Unlike Piper's voices, this one says the wake word the same way each time."""
    command = ["espeak-ng", "-v", voice, "--stdout", "--stdin"]
    wav = subprocess.run(command, input=text.encode(), capture_output=True, check=True).stdout
    samples = np.frombuffer(wav, np.int16, offset=_WAV_HEADER_BYTES)
    return soxr.resample(samples, _ESPEAK_RATE, INPUT_RATE).tobytes()


class FakeHouse:
    """Times are seconds on the tape."""

    def __init__(self, rooms: Sequence[str], folder: Path) -> None:
        self.rooms = tuple(rooms)
        self.channels = (PERSON, *rooms, *(f"{room}_microphone" for room in rooms))
        self.environment = {"PULSE_SERVER": f"unix:{folder}/socket", "HOME": str(folder)}
        self.tape = folder / "tape"
        self._frame_bytes = len(self.channels) * SAMPLE_BYTES

    @property
    def now(self) -> float:
        return self.tape.stat().st_size // self._frame_bytes / INPUT_RATE

    def say(self, pcm: bytes, **loudness: float) -> float:
        """Speak, so that each named room hears it at that share; the time when the speech ended."""
        began = self.now
        gains = {PERSON: 1.0} | {f"{room}_microphone": gain for room, gain in loudness.items()}
        command = self.pacat("--playback", "--latency-msec=500")
        sound = self.spread(np.frombuffer(pcm, np.int16), gains)
        subprocess.run(command, input=sound, env=os.environ | self.environment, check=True)
        self.wait_until(self.now + 0.1)
        return self.sounds(PERSON, began)[-1][1]

    def mute(self, room: str) -> None:
        """Switch the microphone off in its mixer."""
        command = ["pactl", "set-source-mute", f"{room}_microphone", "1"]
        subprocess.run(command, env=os.environ | self.environment, check=True)

    def wait_until(self, time: float) -> None:
        wait_for(f"second {time:.1f} of the tape", lambda: self.now >= time)

    def recording(self, channel: str, start: float, end: float | None = None) -> Samples:
        """A room's name stands for its speaker."""
        first, last = (round(time * INPUT_RATE) for time in (max(start, 0), end or self.now))
        with self.tape.open("rb") as tape:
            tape.seek(first * self._frame_bytes)
            data = tape.read(max(last - first, 0) * self._frame_bytes)
        count = len(data) // self._frame_bytes * len(self.channels)
        frames = np.frombuffer(data, np.int16, count).reshape(-1, len(self.channels))
        return frames[:, self.channels.index(channel)].copy()

    def sounds(self, channel: str, start: float, gap: float = 0.6) -> list[tuple[float, float]]:
        """When each sound since `start` began and ended. A pause of `gap` seconds parts two."""
        loud = np.abs(self.recording(channel, start).astype(int)) > _AUDIBLE
        times = start + np.flatnonzero(loud) / INPUT_RATE
        runs = np.split(times, np.flatnonzero(np.diff(times) > gap) + 1)
        return [(float(run[0]), float(run[-1])) for run in runs if run.size]

    def next_sound(self, room: str, start: float, gap: float = 0.6) -> tuple[float, float]:
        """Wait until the speaker's first sound since `start` is over."""

        def finished() -> tuple[float, float] | None:
            now, sounds = self.now, self.sounds(room, start, gap)
            return sounds[0] if sounds and sounds[0][1] + gap < now else None

        return wait_for(f"a sound in the {room}", finished, 300)

    def transcript(self, room: str, start: float, end: float) -> str:
        return speech.transcribe(self.recording(room, start - 0.2, end + 0.2).tobytes()).lower()

    def spread(self, samples: Samples, gains: Mapping[str, float]) -> bytes:
        weights = [gains.get(channel, 0.0) for channel in self.channels]
        return np.outer(samples, weights).astype(np.int16).tobytes()

    def positions(self, channels: Sequence[str]) -> str:
        return ",".join(f"aux{self.channels.index(channel)}" for channel in channels)

    def pacat(self, *options: str) -> list[str]:
        device = "air.monitor" if "--record" in options else "air"
        layout = [f"--channels={len(self.channels)}", f"--rate={INPUT_RATE}", "--format=s16le"]
        layout.append(f"--channel-map={self.positions(self.channels)}")
        return ["pacat", "--raw", "--no-remix", f"--device={device}", *layout, *options]


@contextmanager
def fake_house(lab: Settings | None, echoes: Mapping[str, Sequence[str]]) -> Iterator[FakeHouse]:
    """`echoes` names each room, and the rooms whose microphones hear its speaker undamped.

    Without the settings of a laboratory, only this computer reaches the air.
    """
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="muster-house-")))
        house = FakeHouse(list(echoes), folder)

        def start(command: Sequence[str], **streams: object) -> subprocess.Popen[bytes]:
            variables = os.environ | house.environment | {"XDG_RUNTIME_DIR": str(folder)}
            # Real air does not stutter on a busy host.
            urgent = ["nice", "-n", "-20", *command]
            process = subprocess.Popen(urgent, env=variables, bufsize=0, **streams)  # type: ignore[call-overload]
            stack.enter_context(process)
            stack.callback(process.kill)
            return process

        server = ["ip", "netns", "exec", lab_names(lab.home).netns] if lab else []
        server += ["pulseaudio", "-n"]
        server += ["--exit-idle-time=-1", "--use-pid-file=no", "--disable-shm", "--log-level=error"]
        modules = _modules(house, echoes, lab_subnet(lab).gateway if lab else "")
        start([*server, *(f"--load=module-{module}" for module in modules)])
        wait_for("PulseAudio's socket", (folder / "socket").exists)
        tape = stack.enter_context(house.tape.open("wb"))
        start(house.pacat("--record", "--latency-msec=40"), stdout=tape)
        hiss = start(house.pacat("--playback"), stdin=subprocess.PIPE)
        threading.Thread(target=_hiss, args=(house, hiss), daemon=True).start()
        house.wait_until(0.5)
        yield house


def _modules(house: FakeHouse, echoes: Mapping[str, Sequence[str]], address: str) -> Iterator[str]:
    yield (
        f"null-sink sink_name=air rate={INPUT_RATE} norewinds=1 channels={len(house.channels)} "
        f"channel_map={house.positions(house.channels)}"
    )
    for room, hearers in echoes.items():
        reached = [room, *(f"{each}_microphone" for each in hearers)]
        yield (
            f"remap-sink sink_name={room}_speaker master=air remix=no channels={len(reached)} "
            f"master_channel_map={house.positions(reached)} "
            f"channel_map={','.join(['mono'] * len(reached))}"
        )
        yield (
            f"remap-source source_name={room}_microphone master=air.monitor remix=no channels=1 "
            f"master_channel_map={house.positions([f'{room}_microphone'])} channel_map=mono"
        )
    if address:
        yield f"native-protocol-tcp listen={address} auth-anonymous=1"
    yield f"native-protocol-unix socket={house.tape.with_name('socket')} auth-anonymous=1"


def _hiss(house: FakeHouse, player: subprocess.Popen[bytes]) -> None:
    """No real microphone is perfectly silent."""
    samples = np.random.default_rng(0).normal(0, _HISS, 5 * INPUT_RATE).astype(np.int16)
    sound = house.spread(samples, {f"{room}_microphone": 1.0 for room in house.rooms})
    assert player.stdin is not None
    with suppress(OSError, ValueError):
        while True:
            player.stdin.write(sound)
