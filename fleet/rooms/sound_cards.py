"""Read the output of ALSA's tools: which card to use, and what to unmute on it. Pure."""

import math
import re
from array import array
from collections.abc import Sequence
from dataclasses import dataclass

_DEVICE = re.compile(r"^card \d+: ([\w-]{1,32}) \[(.*?)\], device (\d{1,2}): (.*)$", re.MULTILINE)
_CONTROL = re.compile(r"^Simple mixer control '(.+)',(\d+)\n((?:[ \t].*\n?)*)", re.MULTILINE)
# A screen's or an amplifier's socket, or no sound device at all.
_UNFIT = re.compile(
    r"HDMI|DisplayPort|IEC958|S/?PDIF|\bDigital|Modem|Loopback|EchoRef|pcsp|Dummy", re.I
)
# A laptop's digital microphone or speaker. Its other device is then only the headset's socket.
_BUILT_IN = re.compile(r"DMIC(?!16k)|^Microphone|^Speaker", re.I)
# Playback of `Mic` is not among them: it would send the microphone to the speaker.
_CONTROLS = {
    "Playback": ("Master", "PCM", "Speaker", "Headphone", "Headset", "Front"),
    "Capture": ("Capture", "Mic", "Headset", "Dmic0"),
}
_LOWEST_PERCENT = 10
_FULL_SCALE = 2**15


@dataclass(frozen=True)
class Device:
    """`card` is the card's present name, with the device's number unless that is 0."""

    card: str
    title: str
    is_usb: bool
    is_built_in: bool


def usable(listing: str) -> list[Device]:
    """The devices in `arecord -l` or `aplay -l` that can serve a room, the best first."""
    found = [
        Device(
            card if number == "0" else f"{card},DEV={number}",
            title,
            is_usb="USB" in kind,
            is_built_in=bool(_BUILT_IN.search(kind)),
        )
        for card, title, number, kind in _DEVICE.findall(listing)
        if not (_UNFIT.search(kind) or "hdmi" in card.lower())
    ]
    return sorted(found, key=lambda each: (not each.is_usb, not each.is_built_in))


def worth_trying(devices: Sequence[Device]) -> list[str]:
    """The best card, and after a built-in microphone the analogue one.

    Some laptops announce a digital microphone that they do not have.
    """
    analogue = [each for each in devices if not each.is_built_in]
    spare = analogue[:1] if devices and devices[0].is_built_in else []
    return [each.card for each in (*devices[:1], *spare)]


def unmuting(contents: str, direction: str) -> list[list[str]]:
    """The arguments of `amixer sset` for what `amixer scontents` shows as off, or nearly silent.

    `direction` is Playback or Capture. A volume that somebody has chosen stays.
    """
    channel = re.compile(rf"{direction}(?: -?\d+ \[(\d+)%\])?(?: \[\S+dB\])?(?: \[(on|off)\])?")
    changes = []
    for name, index, text in _CONTROL.findall(contents):
        channels = channel.findall(text) if name in _CONTROLS[direction] else []
        percents = [int(percent) for percent, _ in channels if percent]
        words = ["80%"] if percents and max(percents) < _LOWEST_PERCENT else []
        if any(switch == "off" for _, switch in channels):
            words.append("cap" if direction == "Capture" else "unmute")
        if words:
            changes.append([f"{name},{index}", direction.lower(), *words])
    return changes


def peak_percent(audio: bytes) -> int:
    """The peak of 16-bit samples, rounded up, so that 0 is pure silence."""
    samples = array("h", audio[: len(audio) // 2 * 2])
    return math.ceil(100 * max(map(abs, samples), default=0) / _FULL_SCALE)
