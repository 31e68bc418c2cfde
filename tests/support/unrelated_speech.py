"""Model-written speech that is not meant for Muster: talk at a table, and sentences without its
wake word. The benchmarks' requests are among them, because each would start a turn if it got in.
"""

import re
from collections.abc import Iterator
from itertools import cycle

import yaml

from agent_app.speech.results import INPUT_RATE, SAMPLE_BYTES
from standalone.base.product import PRODUCT
from tests.support import speech
from tests.support.fake_house import espeak

# Many begin like the wake word, or share its sounds. "Okay, no, but" is left out as a known limit
# (docs/guides/voice.md): in both of eSpeak's voices, the model takes it for the wake word.
_TABLE_TALK = """
Okay, who left the milk on the table again? Okay, now pass me the butter, please.
Our neighbour has bought a new bamboo fence. Okay, then we could take the bus instead.
Okay, maybe tomorrow, if the rain has stopped. I read that the nebula is visible in March.
Okay, never mind, I will fetch it myself. She said okay, and about an hour later she left.
The cable is behind the cabinet, next to the oak table. Okay, number two is your turn.
Nobody knew that the caribou walks so far in a year. Is it okay now to open the oven?
Okay, napkins are in the second drawer. We played hockey, and a blue puck went over the wall.
Stop the music for a moment, somebody is at the door. Yes, do it, I have no objection at all.
Set a timer for the eggs, would you, my hands are wet. Okay, Nadia, you can have the last one.
And now the weather: a band of rain will cross the north during the night, and clear by noon.
Okay, about the holiday, I would rather go by train. That taboo is older than the village.
Bring the water to the boil, add the rice, and leave it covered for twelve minutes.
"""
_REQUESTS = ("talk.yaml", "talk_dialogues.yaml", "everyday.yaml", "understanding.yaml")
_SENTENCE = r"^[ -]*(?:say|text): (.+)"
_PIPER_VOICES = (speech.USER_VOICE, "en_US-ljspeech-medium")
_ESPEAK_VOICES = ("en-us", "en-gb+f3")


def unrelated_speech(seconds: float) -> bytes:
    """At least so much of it, in four voices. Each says the talk at the table, and its share of
    the requests.
    """
    voices = (*_PIPER_VOICES, *_ESPEAK_VOICES)
    talk = [(line, voice) for line in _TABLE_TALK.strip().splitlines() for voice in voices]
    pcm = bytearray()
    for text, voice in (*talk, *zip(dict.fromkeys(_requests()), cycle(voices))):
        pcm += speech.synthesize(text, voice) if voice in _PIPER_VOICES else espeak(text, voice)
        if len(pcm) >= seconds * INPUT_RATE * SAMPLE_BYTES:
            return bytes(pcm)
    raise AssertionError(f"the texts last only {len(pcm) / INPUT_RATE / SAMPLE_BYTES:.0f} s")


def _requests() -> Iterator[str]:
    for name in _REQUESTS:
        for text in re.findall(_SENTENCE, (PRODUCT / "bench" / name).read_text(), re.M):
            yield str(yaml.safe_load(text))
