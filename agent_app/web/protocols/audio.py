"""OpenAI's `/v1/audio/transcriptions` and `/v1/audio/speech`. Audio stays in memory."""

import asyncio
from collections.abc import Sequence
from typing import Annotated, Literal

from fastapi import APIRouter, Request, Response
from fastapi.exceptions import RequestValidationError
from fastapi.responses import JSONResponse, PlainTextResponse
from pydantic import BaseModel, Field, ValidationError
from starlette.datastructures import UploadFile
from starlette.formparsers import MultiPartException, MultiPartParser

from agent_app.speech.errors import InvalidAudio
from agent_app.speech.results import INPUT_RATE, OUTPUT_RATE, SAMPLE_BYTES, Segment
from agent_app.web.auth.roles import may_reach
from agent_app.web.context import Use, UseKey, UseWeb
from agent_app.web.protocols.gateway import AGENT
from fleet.home.keys import KeyRole, outside_denied
from standalone.base.errors import InvalidRequest

MAX_SECONDS = 300
MAX_CHARACTERS = 4096
_MEDIA_TYPES = {"mp3": "audio/mpeg", "opus": "audio/ogg"}

router = APIRouter(prefix="/v1/audio", tags=["for OpenAI's clients"])


class TranscriptionOptions(BaseModel):
    """The form fields besides `file`. The `model` `muster` expects the names of machines."""

    model: str = ""
    language: Annotated[str, Field(pattern=r"^[A-Za-z]{2,3}([-_]\w+)?$")] | None = None
    prompt: str = Field(default="", max_length=MAX_CHARACTERS)
    response_format: Literal["json", "text", "verbose_json", "srt", "vtt"] = "json"
    stream: Literal["false"] = "false"


class SpeechRequest(BaseModel):
    """`model` and `voice` are ignored: the text's language and the settings choose the voice."""

    input: str = Field(min_length=1, max_length=MAX_CHARACTERS)
    response_format: Literal["mp3", "opus", "aac", "flac", "wav", "pcm"] = "mp3"
    speed: float = Field(default=1, ge=0.25, le=4)
    stream_format: Literal["audio"] = "audio"


class _InMemoryParser(MultiPartParser):
    # Starlette would write large uploads to disk. The body's size is limited in boundary.py.
    spool_max_size = 0


@router.post("/transcriptions", summary="Transcribe the recording in the form field `file`")
async def transcriptions(request: Request, web: UseWeb, key: UseKey) -> Response:
    from agent_app.speech import formats  # noqa: PLC0415 - loads FFmpeg

    if not may_reach(key, web.services.settings.stt_url):
        raise outside_denied()
    recording, options = await _read_form(request)
    pcm = await asyncio.to_thread(formats.decode, recording, INPUT_RATE, MAX_SECONDS)
    language = options.language and options.language[:3].rstrip("-_").lower()
    services, machines = web.services, None
    if options.model == AGENT and key.role.includes(KeyRole.VIEWER):
        machines = await services.on_main(services.machine_names())
    heard = await services.speech.transcribe(
        pcm, language, machines=machines, prompt=options.prompt
    )
    web.transcripts.append((key.id, heard.text.strip()))
    duration = len(pcm) / SAMPLE_BYTES / INPUT_RATE
    whole = [Segment(start=0, end=duration, text=heard.text)] if heard.text else []
    segments = heard.segments or whole
    match options.response_format:
        case "json":
            return JSONResponse({"text": heard.text})
        case "text":
            return PlainTextResponse(f"{heard.text}\n")
        case "srt":
            return PlainTextResponse(_cues(segments, ","))
        case "vtt":
            return PlainTextResponse(f"WEBVTT\n\n{_cues(segments, '.')}")
        case "verbose_json":
            numbered = [{"id": n, **segment.model_dump()} for n, segment in enumerate(segments)]
            details = {"language": heard.language, "duration": duration, "segments": numbered}
            return JSONResponse({"text": heard.text, **details})


@router.post("/speech", summary="Speak a text", response_class=Response)
async def speech(body: SpeechRequest, services: Use, key: UseKey) -> Response:
    from agent_app.speech import formats  # noqa: PLC0415 - loads FFmpeg
    from agent_app.voice import spoken_text  # noqa: PLC0415 - loads FFmpeg

    if not may_reach(key, services.settings.tts_url):
        raise outside_denied()
    language = services.matcher.language_of(body.input)
    pcm = b""
    # In pieces, so that conversations can use the synthesiser in between.
    for clause in spoken_text.clauses(spoken_text.for_speech(body.input, language, limit=None)):
        pcm += await services.speech.synthesize(clause, language, speed=body.speed)
    if not pcm:
        raise InvalidRequest("`input` contains no words.", remedy="Send the text to speak.")
    kind = body.response_format
    audio = await asyncio.to_thread(formats.encode, pcm, OUTPUT_RATE, kind)
    return Response(audio, media_type=_MEDIA_TYPES.get(kind, f"audio/{kind}"))


async def _read_form(request: Request) -> tuple[bytes, TranscriptionOptions]:
    missing = InvalidAudio(
        "The request contains no recording.",
        remedy="Send multipart/form-data with one file, in the field `file`.",
    )
    try:
        form = await _InMemoryParser(request.headers, request.stream(), max_files=1).parse()
    except (MultiPartException, KeyError, ValueError) as error:
        raise missing from error
    try:
        if not isinstance(file := form.get("file"), UploadFile):
            raise missing
        fields = {name: value for name, value in form.items() if value}
        return await file.read(), TranscriptionOptions.model_validate(fields)
    except ValidationError as error:
        raise RequestValidationError(error.errors()) from error
    finally:
        await form.close()


def _cues(segments: Sequence[Segment], decimal_mark: str) -> str:
    def clock(seconds: float) -> str:
        return f"00:{int(seconds // 60):02}:{seconds % 60:06.3f}".replace(".", decimal_mark)

    return "".join(
        f"{number}\n{clock(segment.start)} --> {clock(segment.end)}\n{segment.text}\n\n"
        for number, segment in enumerate(segments, 1)
    )
