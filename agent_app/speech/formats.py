"""Converts between audio files and mono 16-bit PCM, in memory. Blocking."""

import io
import wave
from typing import cast

import av
import numpy as np
from av.error import FFmpegError

from agent_app.speech.errors import InvalidAudio
from agent_app.speech.results import SAMPLE_BYTES

# FFmpeg also reads playlists, which would make it open the files and URLs that they name.
_INPUT_OPTIONS = {"format_whitelist": "wav,matroska,ogg,mov,mp3,flac,aac", "protocol_whitelist": ""}
# The container and codec of each format that FFmpeg writes.
_ENCODINGS = {
    "mp3": ("mp3", "libmp3lame"),
    "opus": ("ogg", "libopus"),
    "webm": ("webm", "libopus"),
    "aac": ("adts", "aac"),
    "m4a": ("mp4", "aac"),
    "flac": ("flac", "flac"),
}


def decode(data: bytes, sample_rate: int, max_seconds: int) -> bytes:
    """Decode a recording to PCM samples, detecting the format from its content."""
    resampler = av.AudioResampler(format="s16", layout="mono", rate=sample_rate)
    pcm = bytearray()

    def append(frame: av.AudioFrame | None) -> None:
        for resampled in resampler.resample(frame):
            pcm.extend(resampled.to_ndarray().tobytes())

    seconds = 0
    try:
        with av.open(io.BytesIO(data), "r", options=_INPUT_OPTIONS) as file:
            for frame in file.decode(audio=0):
                seconds += frame.samples / frame.sample_rate
                if round(seconds) > max_seconds:
                    raise InvalidAudio(
                        f"The recording is longer than {max_seconds} seconds.",
                        remedy="Split it into shorter parts.",
                    )
                append(frame)
            append(None)
    except (FFmpegError, IndexError, ValueError) as error:
        raise InvalidAudio(
            "The file is damaged or contains no audio.",
            remedy="Send wav, webm, ogg, m4a, mp3, aac or flac.",
        ) from error
    return bytes(pcm)


def encode(pcm: bytes, sample_rate: int, file_format: str) -> bytes:
    """Encode samples as pcm, wav, mp3, opus, webm, aac, m4a or flac."""
    if file_format == "pcm":
        return pcm
    output = io.BytesIO()
    if file_format == "wav":
        with wave.open(output, "wb") as wav:
            wav.setparams((1, SAMPLE_BYTES, sample_rate, 0, "NONE", ""))
            wav.writeframes(pcm)
        return output.getvalue()
    container, codec = _ENCODINGS[file_format]
    frame = av.AudioFrame.from_ndarray(np.frombuffer(pcm, np.int16)[None], "s16", "mono")
    frame.sample_rate, frame.pts = sample_rate, 0
    with av.open(output, "w", format=container) as file:
        stream = cast(av.AudioStream, file.add_stream(codec, rate=sample_rate, layout="mono"))
        file.mux(stream.encode(frame) + stream.encode(None))
    return output.getvalue()
