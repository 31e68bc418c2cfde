"""Values that the speech engines return. All audio is mono 16-bit PCM."""

from collections.abc import Callable
from typing import Literal

from fleet.base.frozen import Frozen

INPUT_RATE = 16_000
OUTPUT_RATE = 24_000
SAMPLE_BYTES = 2


class Segment(Frozen):
    start: float
    end: float
    text: str


class Transcript(Frozen):
    """A transcript. `text` is empty without speech; `confidence` is 1 for remote servers."""

    text: str
    language: str
    confidence: float = 1
    segments: tuple[Segment, ...] = ()


class Progress(Frozen):
    stage: Literal["downloading", "loading"]
    model: str
    percent: int | None = None


OnProgress = Callable[[Progress], object] | None
