"""Find, unmute and try a room's sound cards, and take a picture with its camera. Blocking."""

import re
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass

from clients.ssh.client import error_output
from clients.ssh.sound import SoundFailed, command_on, player, recorder, recording_rate
from clients.voice.sounds import tones
from fleet.base.messages import localized
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_options import SSH_FAILED, connection_error
from fleet.rooms import sound_cards
from fleet.rooms.card_identity import CardIdentity, identities, present_name
from fleet.rooms.records import DEFAULT_CARD, Room
from standalone.base.errors import ConfigurationFailed, MusterError
from standalone.base.polling import attempts
from standalone.base.programs import captured
from standalone.base.remote_text import sanitize

_SECONDS = 30
_BUSY_SECONDS = 5  # arecord outlives its connection for a moment
_LISTEN_SECONDS = 3
_PROC, _SYS = "/proc", "/sys"
_TOOLS = {"Capture": "arecord", "Playback": "aplay"}
# A camera's first frames are dark.
_PICTURE = ("fswebcam", "--quiet", "--no-banner", "--resolution", "1280x720", "--skip", "15", "-")
_COLOUR = re.compile(rb"\x1b\[\d*m")
_FAULTS = {
    "busy": "busy",
    "ermission denied": "denied",
    "No such": "missing",
    "Unknown PCM": "missing",
    "cannot find card": "missing",
}


@dataclass(frozen=True)
class RoomDevices:
    """Without a `machine`, those of this computer. Methods raise ConfigurationFailed."""

    settings: Settings
    machine: Machine | None

    def cards(self, direction: str) -> list[sound_cards.Device]:
        """The usable devices for Capture or Playback, the best first."""
        done = self._run([_TOOLS[direction], "-l"])
        if done.returncode in {126, 127}:
            raise self._fault(direction, done)
        return sound_cards.usable(done.stdout.decode(errors="replace"))

    def attached(self) -> dict[str, CardIdentity]:
        """The identity of each card, by its present name."""
        cards = f"{_PROC}/asound/card"
        return identities(self._output(f"cat {cards}s; grep -H . {cards}*/usbid"))

    def located(self, room: Room) -> Room:
        """The room with its cards' present names. Raises SoundFailed if one or the PC is gone."""
        try:
            attached = self.attached() if room.capture_identity or room.playback_identity else {}
        except MusterError as error:
            raise SoundFailed("off", error.detail) from None

        def name(card: str, identity: CardIdentity | None, part: str) -> str:
            if found := present_name(card, identity, attached):
                return found
            said = sanitize(identity.product, 80) if identity else card
            fault = localized(
                ConfigurationFailed, "room-fault", part=part, fault="missing", said=said
            )
            raise SoundFailed("deaf" if part == "Capture" else "silent", str(fault))

        capture = name(room.capture, room.capture_identity, "Capture")
        playback = name(room.playback, room.playback_identity, "Playback")
        return room.model_copy(update={"capture": capture, "playback": playback})

    def needs_firmware(self) -> bool:
        """Whether the kernel's SOF driver has a device, but has made no card of it."""
        has_device = self._output(f"ls -d {_SYS}/bus/pci/drivers/sof-audio-pci-intel*/*:*")
        return bool(has_device) and not any(
            x.product.startswith("sof") for x in self.attached().values()
        )

    def has_sound_server(self) -> bool:
        """Whether a desktop's sound server is running."""
        return bool(self._output(f"grep -hxE 'pipewire|pulseaudio' {_PROC}/[0-9]*/comm"))

    def unmute(self, card: str, direction: str) -> list[str]:
        """Return the controls that were off. A device without a mixer has none."""
        name = card.partition(",")[0]
        mixer = ["amixer", "-D", card if card == DEFAULT_CARD else f"hw:CARD={name}"]
        contents = self._run([*mixer, "scontents"]).stdout.decode(errors="replace")
        changed = [
            words[0].rpartition(",")[0]
            for words in sound_cards.unmuting(contents, direction)
            if not self._run([*mixer, "-M", "sset", *words]).returncode
        ]
        if changed and self.machine:  # udev restores this at a boot, and when it is plugged in
            self._run(["alsactl", "store"])
        return changed

    def play(self, card: str, pitches: Sequence[int], seconds: float) -> None:
        self._use("Playback", player(card), tones(*pitches, seconds=seconds, volume=1 / 3))

    def level(self, card: str) -> int:
        """The microphone's peak in percent. The audio is not kept."""
        audio = self._use("Capture", [*recorder(card), f"--duration={_LISTEN_SECONDS}"])
        # Many cards click in the first half second.
        return sound_cards.peak_percent(audio[recording_rate(card) :])

    def picture(self) -> bytes:
        """One JPEG, which touches no disk."""
        done = self._run(_PICTURE)
        if not done.stdout:  # fswebcam reports success without a camera
            raise self._fault("Camera", done)
        return done.stdout

    def _output(self, script: str) -> str:
        return self._run(["sh", "-c", script]).stdout.decode(errors="replace")

    def _use(self, direction: str, argv: Sequence[str], given: bytes = b"") -> bytes:
        for _ in attempts(_BUSY_SECONDS):
            if not (done := self._run(argv, given)).returncode:
                return done.stdout
            if b"busy" not in done.stderr:
                break
        raise self._fault(direction, done)  # pyrefly: ignore[unbound-name]

    def _run(self, argv: Sequence[str], given: bytes = b"") -> subprocess.CompletedProcess[bytes]:
        bounded = ["timeout", "-v", "-k", "2", str(_SECONDS), "env", "LC_ALL=C", *argv]
        command = command_on(self.settings, self.machine, bounded)
        seconds = _SECONDS + self.settings.connect_timeout + 5
        try:
            done = captured(command, input=given, timeout=seconds, text=False)
        except subprocess.TimeoutExpired:
            done = subprocess.CompletedProcess(command, SSH_FAILED, b"", b"Connection timed out")
        if done.returncode == SSH_FAILED and self.machine:
            raise connection_error(self.machine, error_output(done.stderr))
        return done

    def _fault(self, part: str, done: subprocess.CompletedProcess[bytes]) -> MusterError:
        said = error_output(_COLOUR.sub(b"", done.stderr))
        fault = next((kind for words, kind in _FAULTS.items() if words in said), "other")
        return localized(
            ConfigurationFailed,
            "room-fault",
            part=part,
            fault="uninstalled" if done.returncode == 127 else fault,  # noqa: PLR2004
            said=sanitize(said.rpartition("\n")[2], 200) or f"exit code {done.returncode}",
        )
