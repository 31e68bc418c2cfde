"""ALSA's output. The samples are written for this test, in the shapes of published reports."""

import pytest

from fleet.rooms import sound_cards

SUBDEVICES = "\n  Subdevices: 1/1\n  Subdevice #0: subdevice #0\n"
HDMI = "card 0: NVidia [HDA NVidia], device 3: HDMI 0 [HDMI 0]"
PI_HDMI = "card 0: vc4hdmi0 [vc4-hdmi-0], device 0: MAI PCM i2s-hifi-0 [MAI PCM i2s-hifi-0]"
ANALOG = "card 1: PCH [HDA Intel PCH], device 0: ALC887-VD Analog [ALC887-VD Analog]"
OPTICAL = "card 1: PCH [HDA Intel PCH], device 1: ALC887-VD Digital [ALC887-VD Digital]"
USB = "card 2: Device_1 [Digital Speakerphone], device 0: USB Audio [USB Audio]"
BUILT_IN = "card 0: sofhdadsp [sof-hda-dsp], device 6: DMIC (*) []"
SOCKET = "card 0: sofhdadsp [sof-hda-dsp], device 0: HDA Analog (*) []"
BUILT_IN_16K = "card 0: sofhdadsp [sof-hda-dsp], device 7: DMIC16kHz (*) []"
AMD = "card 2: acppdmmach [acp-pdm-mach], device 0: (null) dmic-hifi-0 []"
JACK = "card 0: sofsoundwire [sof-soundwire], device 0: Jack Out (*) []"
SPEAKER = "card 0: sofsoundwire [sof-soundwire], device 2: Speaker (*) []"
ECHO = "card 0: sofrt5682 [sof-rt5682], device 6: EchoRef (*) []"
MIXER = """\
Simple mixer control 'Master',0
  Capabilities: pvolume pvolume-joined pswitch pswitch-joined
  Playback channels: Mono
  Limits: Playback 0 - 87
  Mono: Playback 0 [0%] [-65.25dB] [off]
Simple mixer control 'Speaker',0
  Capabilities: pvolume pswitch
  Playback channels: Front Left - Front Right
  Limits: Playback -10239 - 400
  Mono:
  Front Left: Playback -5983 [40%] [-59.83dB] [off]
  Front Right: Playback -5983 [40%] [-59.83dB] [on]
Simple mixer control 'PCM',0
  Capabilities: pvolume
  Limits: Playback 0 - 255
  Front Left: Playback 128 [50%] [-25.40dB]
Simple mixer control 'Mic',0
  Capabilities: pvolume pvolume-joined cvolume cvolume-joined pswitch cswitch
  Limits: Playback 0 - 31 Capture 0 - 35
  Mono: Playback 0 [0%] [-23.00dB] [off] Capture 1 [3%] [-11.00dB] [on]
Simple mixer control 'Line',0
  Capabilities: pswitch cswitch cswitch-exclusive
  Capture exclusive group: 0
  Front Left: Playback [off] Capture [off]
Simple mixer control 'Capture',1
  Capabilities: cvolume cswitch
  Front Left: Capture 39 [62%] [off]
Simple mixer control 'Dmic0',0
  Capabilities: cvolume cswitch
  Front Left: Capture 45 [100%] [0.00dB] [off]
Simple mixer control 'Auto-Mute Mode',0
  Capabilities: enum
  Items: 'Disabled' 'Enabled'
  Item0: 'Enabled'
"""


@pytest.mark.parametrize(
    ("lines", "cards"),
    [
        ([HDMI, ANALOG, OPTICAL, USB], ["Device_1", "PCH"]),
        ([HDMI, PI_HDMI, OPTICAL], []),
        ([SOCKET, BUILT_IN, BUILT_IN_16K], ["sofhdadsp,DEV=6", "sofhdadsp", "sofhdadsp,DEV=7"]),
        ([JACK, SPEAKER, ECHO], ["sofsoundwire,DEV=2", "sofsoundwire"]),
        ([ANALOG, AMD, USB], ["Device_1", "acppdmmach", "PCH"]),
        (["card 3: $(id) [x], device 0: USB Audio [USB Audio]"], []),
    ],
)
def test_usb_comes_first_and_a_screen_never(lines, cards):
    listing = "**** List of PLAYBACK Hardware Devices ****\n" + SUBDEVICES.join([*lines, ""])
    assert cards == [each.card for each in sound_cards.usable(listing)]


def test_only_what_is_off_or_inaudible_is_changed_and_the_microphone_is_not_played():
    assert [
        ["Master,0", "playback", "80%", "unmute"],
        ["Speaker,0", "playback", "unmute"],
    ] == sound_cards.unmuting(MIXER, "Playback")
    expected = [["Mic,0", "capture", "80%"], ["Capture,1", "capture", "cap"]]
    expected.append(["Dmic0,0", "capture", "cap"])
    assert expected == sound_cards.unmuting(MIXER, "Capture")


def test_only_pure_silence_has_no_level():
    sounds = b"", bytes(9), b"\x01\x00", b"\x00\x80"
    assert [0, 0, 1, 100] == [*map(sound_cards.peak_percent, sounds)]
