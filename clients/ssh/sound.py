"""A machine's microphone and speaker, through arecord and aplay over SSH."""

import asyncio
import os
import shlex
import signal
import sys
import time
from asyncio.subprocess import PIPE
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from typing import NamedTuple, NoReturn

from clients.ssh.application_files import ssh_to, sudo_on
from clients.ssh.client import error_output
from clients.voice.connection import CHUNK_BYTES, INPUT_RATE, OUTPUT_RATE, SAMPLE_BYTES
from fleet.base.processes.async_tasks import cancel_all, wait_at_most
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_options import SSH_FAILED, connection_error, unreachable
from fleet.rooms.gate import CHUNK_SECONDS
from fleet.rooms.records import DEFAULT_CARD, State, alsa_device
from fleet.rooms.resampling import Resampler
from standalone.base.errors import MusterError
from standalone.base.failure_output import cause_in

MISSING_AUDIO_SECONDS = 10.0
_CARD_RATE = 48_000
_HEARTBEAT_SECONDS = 5.0
_LOGIN_SECONDS = 20
_EXIT_SECONDS = 2.0
_BUFFERED_CHUNKS = 500
_KEPT_BYTES = 2048
_BYTES_PER_SECOND = OUTPUT_RATE * SAMPLE_BYTES
_WRITE_BYTES = _BYTES_PER_SECOND // 25
# Sound that has been written cannot be stopped, so writing stays only this far ahead.
_LEAD_SECONDS = 0.25
# aplay buffers this much before it starts, so a sound's end needs silence to push it out.
_START_SECONDS = 0.1
_PADDING = bytes(3 * _WRITE_BYTES)
_RAW = ("-q", "-t", "raw", "-f", "S16_LE", "-c", "1")
_BEGIN = "muster-sound"
# sshd may not notice for hours that Muster is gone, and a program that is left keeps its card busy.
# So this ends it when its input closes, pauses or is not taken.
_KEEPER = f"""
import os, shutil, signal, subprocess, sys
print("{_BEGIN}", flush=True)
if not shutil.which(sys.argv[1]):
    sys.exit("alsa-utils is not installed.")
signal.signal(signal.SIGALRM, lambda *_: sys.exit(sys.argv[1] + " has stalled."))
signal.signal(signal.SIGCHLD, lambda *_: sys.exit(1))
child = subprocess.Popen(sys.argv[1:], stdin=subprocess.PIPE, bufsize=0)
try:
    while (signal.alarm({4 * _HEARTBEAT_SECONDS:.0f}), data := os.read(0, 4096))[1]:
        if sys.argv[1] == "aplay":
            child.stdin.write(data)
except BrokenPipeError:
    pass
finally:
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    child.kill()
    child.wait()
"""


class SoundFailed(MusterError):
    """`state` is what the failure makes of a room."""

    slug = "sound-failed"
    title = "A microphone or speaker does not work"

    def __init__(self, state: State, detail: str) -> None:
        super().__init__(detail)
        self.state: State = state


class _Pipes(NamedTuple):
    input: asyncio.StreamWriter
    output: asyncio.StreamReader


def recording_rate(card: str) -> int:
    """A card records at its own usual rate, because `plughw` would lower it without a filter.

    The default device is left to the sound server or to the owner's configuration.
    """
    return INPUT_RATE if card == DEFAULT_CARD else _CARD_RATE


def recorder(card: str) -> list[str]:
    """The command that writes a card's sound to stdout, at its `recording_rate`."""
    period = f"--period-size={_period_bytes(card) // SAMPLE_BYTES}"
    return ["arecord", "-D", alsa_device(card), *_RAW, "-r", str(recording_rate(card)), period]


def _period_bytes(card: str) -> int:
    return CHUNK_BYTES * recording_rate(card) // INPUT_RATE


def player(card: str) -> list[str]:
    """The command that plays the agent's sound from stdin."""
    timing = (
        f"--period-time={CHUNK_SECONDS * 1e6:.0f}",
        f"--start-delay={_START_SECONDS * 1e6:.0f}",
    )
    return ["aplay", "-D", alsa_device(card), *_RAW, "-r", str(OUTPUT_RATE), *timing]


def command_on(settings: Settings, machine: Machine | None, argv: Sequence[str]) -> list[str]:
    """The command line that runs `argv` as root on the machine, or else here. Blocking."""
    if machine is None:
        return list(argv)
    return [*ssh_to(settings, machine), shlex.join([*sudo_on(settings, machine), *argv])]


class SoundCards:
    """The `Devices` of `talk_live`. They work while `record` and `keep_playing` run.

    Both raise SoundFailed. Without a machine, the cards are this computer's.
    """

    def __init__(self, settings: Settings, machine: Machine | None) -> None:
        self.is_playing = asyncio.Event()
        self._settings = settings
        self._machine = machine
        self._recorded: asyncio.Queue[bytes] = asyncio.Queue(_BUFFERED_CHUNKS)
        self._playback = bytearray()
        self._has_playback = asyncio.Event()
        self.zeros_seconds = 0.0
        """For how long the microphone has delivered nothing but zeros."""

    async def read(self) -> bytes:
        return await self._recorded.get()

    def discard_recording(self) -> None:
        while not self._recorded.empty():
            self._recorded.get_nowait()

    def play(self, pcm: bytes) -> None:
        self._playback += pcm
        self._has_playback.set()

    def stop_playback(self) -> None:
        self._playback.clear()

    async def record(self, card: str) -> NoReturn:
        resampler = Resampler(recording_rate(card), INPUT_RATE, CHUNK_BYTES)
        async with self._running(recorder(card), "deaf") as pipes:
            beat = 0.0
            while True:
                if time.monotonic() >= beat:
                    beat = time.monotonic() + _HEARTBEAT_SECONDS
                    pipes.input.write(b"\n")
                async with asyncio.timeout(MISSING_AUDIO_SECONDS):
                    period = await pipes.output.readexactly(_period_bytes(card))
                self.zeros_seconds = 0.0 if any(period) else self.zeros_seconds + CHUNK_SECONDS
                with suppress(asyncio.QueueFull):
                    for chunk in resampler.chunks(period):
                        self._recorded.put_nowait(chunk)
                await asyncio.sleep(0)  # a backlog must not hold up the other rooms

    async def keep_playing(self, card: str) -> NoReturn:
        """Between sounds it plays a little silence now and then, which finds an unplugged card."""
        async with self._running(player(card), "silent") as pipes:
            self.is_playing.set()
            due = pause = 0.0
            while not pipes.output.at_eof():
                if not self._playback:
                    self._has_playback.clear()
                    await wait_at_most(self._has_playback, pause)
                pcm = bytes(self._playback[:_WRITE_BYTES])
                del self._playback[:_WRITE_BYTES]
                pipes.input.write(pcm or _PADDING)
                async with asyncio.timeout(MISSING_AUDIO_SECONDS):
                    await pipes.input.drain()
                due = max(due, time.monotonic()) + len(pcm or _PADDING) / _BYTES_PER_SECOND
                await asyncio.sleep(due - _LEAD_SECONDS - time.monotonic())
                pause = due + _START_SECONDS - time.monotonic() if pcm else _HEARTBEAT_SECONDS
            raise EOFError

    @asynccontextmanager
    async def _running(self, argv: list[str], fault: State) -> AsyncIterator[_Pipes]:
        """Run a program under `_KEEPER`, and explain why its pipes end or stall."""
        machine = self._machine
        kept = ["python3" if machine else sys.executable, "-I", "-S", "-c", _KEEPER, *argv]
        command = await asyncio.to_thread(command_on, self._settings, machine, kept)
        process = await asyncio.create_subprocess_exec(
            *command, stdin=PIPE, stdout=PIPE, stderr=PIPE, cwd="/", start_new_session=True
        )
        assert process.stdin and process.stdout and process.stderr  # noqa: S101, PT018 - pipes
        said, has_begun = bytearray(), False
        reading = asyncio.create_task(_keep_end(process.stderr, said))
        try:
            try:
                async with asyncio.timeout(self._settings.connect_timeout + _LOGIN_SECONDS):
                    # A login script may print something first.
                    await process.stdout.readuntil(f"{_BEGIN}\n".encode())
                has_begun = True
                yield _Pipes(process.stdin, process.stdout)
            finally:
                process.stdin.close()
                await _end(process, reading)
        except TimeoutError:
            if machine and not has_begun:
                raise SoundFailed("off", unreachable(machine, "it took too long").detail) from None
            reason = f"{argv[0]} has passed no audio for {MISSING_AUDIO_SECONDS:.0f} s."
            raise SoundFailed(fault, reason) from None
        except EOFError, ConnectionError, asyncio.LimitOverrunError:
            output = error_output(bytes(said))
            if machine and process.returncode == SSH_FAILED:
                raise SoundFailed("off", connection_error(machine, output).detail) from None
            raise SoundFailed(fault, cause_in(output) or f"{argv[0]} has ended.") from None


async def _keep_end(stream: asyncio.StreamReader, kept: bytearray) -> None:
    while piece := await stream.read(_KEPT_BYTES):
        if b"underrun!!!" not in piece:  # aplay's word for each pause
            kept[:] = (kept + piece)[-_KEPT_BYTES:]


async def _end(process: asyncio.subprocess.Process, reading: asyncio.Task[None]) -> None:
    """Wait until the program has freed its card. If that takes long, cut the connection."""
    assert process.stdout  # noqa: S101 - a pipe
    draining = asyncio.create_task(_keep_end(process.stdout, bytearray()))
    ending = asyncio.create_task(process.wait())
    try:
        await asyncio.wait([reading, draining, ending], timeout=_EXIT_SECONDS)
    finally:
        if process.returncode is None:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
        await asyncio.wait([ending], timeout=_EXIT_SECONDS)
        await cancel_all(reading, draining, ending)
