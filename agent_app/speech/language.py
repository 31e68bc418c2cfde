"""Per-language data for recognition and synthesis, from `languages/<code>.yaml`."""

from functools import cache
from pathlib import Path

import yaml

from fleet.base.frozen import Frozen

_FOLDER = Path(__file__).with_name("languages")


class SpeechLanguage(Frozen):
    code: str
    voice: str
    """The default Piper voice."""
    prompt: str
    """Commands that bias Whisper; {0} to {2} are machines. No "yes": Whisper may repeat it."""
    homophones: dict[str, str]
    """Homophones that Whisper transcribes instead of the number in a machine name."""
    articles: frozenset[str]
    """Articles that mark an adjacent homophone as a plain word: "move the node to the rack"."""
    never_corrected: frozenset[str]
    """Negations, which no correction may remove: "not one" is not node-1."""
    misheard: dict[str, str]
    """Corrections for commonly misrecognised words in transcripts."""
    pronunciations: dict[str, str]
    """Replacements in text to be spoken."""
    link: str
    """Spoken in place of a URL."""
    rest: str
    """Spoken after an answer that was shortened."""
    rest_by_ear: str
    """The same in a room, which has no chat to look at."""
    unspeakable: str
    """Spoken in a room if all of an answer is left out, such as a table."""


@cache
def languages() -> dict[str, SpeechLanguage]:
    return {
        path.stem: SpeechLanguage(code=path.stem, **yaml.safe_load(path.read_bytes()))
        for path in _FOLDER.glob("*.yaml")
    }


def speech_language(code: str | None) -> SpeechLanguage:
    """The data for a language, or for English if there is none."""
    return languages().get(code or "en", languages()["en"])
