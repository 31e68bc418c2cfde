"""Lowers a microphone's sample rate, with a filter that keeps hiss out of the speech band."""

import numpy as np
import soxr

_SAMPLES = np.iinfo(np.int16)


class Resampler:
    """Converts a stream of 16-bit mono audio, and cuts the result into chunks of one size."""

    def __init__(self, rate: int, wanted_rate: int, chunk_bytes: int) -> None:
        # In floats, because soxr would dither integers, and silence must stay silence.
        self._stream = soxr.ResampleStream(rate, wanted_rate, 1) if rate != wanted_rate else None
        self._chunk_bytes = chunk_bytes
        self._rest = b""

    def chunks(self, pcm: bytes) -> list[bytes]:
        """The chunks that this audio completes."""
        if self._stream:
            made = self._stream.resample_chunk(np.frombuffer(pcm, "<i2").astype(np.float32))
            pcm = made.round().clip(_SAMPLES.min, _SAMPLES.max).astype("<i2").tobytes()
        pcm, size = self._rest + pcm, self._chunk_bytes
        whole = len(pcm) - len(pcm) % size
        self._rest = pcm[whole:]
        return [pcm[start : start + size] for start in range(0, whole, size)]
