"""A voice call: one client's audio in the agent's pipeline, from connect to disconnect."""

import asyncio
from collections.abc import Sequence

from pipecat.frames.frames import ErrorFrame, Frame
from pipecat.processors.frame_processor import FrameProcessor

from agent_app.pipeline.builder import SpeechStages
from agent_app.services import Services
from agent_app.speech.results import Progress
from agent_app.voice import rtvi
from agent_app.voice.aggregator import UtteranceAggregator
from agent_app.voice.announcer import Announcer, PlaybackTracker
from agent_app.voice.call_state import CallState
from agent_app.voice.connection import SPEECH_UNAVAILABLE
from agent_app.voice.room import attend
from agent_app.voice.segmenter import ClientControlFrame, Control, Segmenter, load_vad
from agent_app.voice.services import MusterSTTService, MusterTTSService, SpeechFilter
from agent_app.voice.transport import OUTPUT_RATE, VoiceSerializer, voice_transport
from fleet.applications import job_files
from standalone.base.errors import InvalidRequest, MusterError
from standalone.base.product import version

_VERSION = version()


async def run_call(services: Services, state: CallState, *, hands_free: bool) -> None:
    """Serve a client until it disconnects. Runs on the agent's event loop."""
    try:
        await VoiceCall(services, state).run(hands_free=hands_free)
    finally:
        await state.connection.close()


class VoiceCall:
    """Connects the speech stages of one pipeline, and answers the client's RTVI messages."""

    def __init__(self, services: Services, state: CallState) -> None:
        self._services = services
        self._state = state
        self._client = state.connection
        self._session = services.pipelines.session(state.conversation)
        self._announcer = Announcer(state, self._session, services.approval_queue)
        self._aggregator = UtteranceAggregator(services, state, self._announcer.ask_again)
        self._client_ready: asyncio.Future[rtvi.ClientReady] = asyncio.Future()

    async def run(self, *, hands_free: bool) -> None:
        """Start the pipeline, converse, and stop the pipeline."""
        state = self._state
        vad = await asyncio.to_thread(load_vad) if hands_free else None
        segmenter = Segmenter(vad, state.language)
        serializer = VoiceSerializer(state, segmenter.audio_consumed, self._on_message)
        transport = voice_transport(state, serializer)
        await self._services.pipelines.start(self._session, transport, self._stages(segmenter))
        conversing = asyncio.create_task(self._converse())

        async def hang_up(*_: object) -> None:
            # An unfinished utterance is dropped. An answer in progress is finished in writing.
            state.ready = False
            state.may_play.set()
            conversing.cancel()
            await self._client.close()

        transport.add_event_handler("on_client_disconnected", hang_up)
        try:
            await asyncio.wait({conversing})
            if not conversing.cancelled():
                conversing.result()
        except MusterError as error:
            self._client.fail(self._services.gate.redact(str(error)), SPEECH_UNAVAILABLE)
        finally:
            conversing.cancel()
            await self._session.close()

    def _stages(self, segmenter: Segmenter) -> SpeechStages:
        engines, language = self._services.speech, self._state.language
        stt = MusterSTTService(engines, lambda: language, self._vocabulary, audio_passthrough=False)
        tts = MusterTTSService(engines, lambda: language, sample_rate=OUTPUT_RATE)
        for stage in (segmenter, stt, self._aggregator, tts):
            stage.add_event_handler("on_error", self._on_error)
        shortener = SpeechFilter(lambda: language, by_ear=bool(self._state.room))
        return SpeechStages(
            recognition=[segmenter, stt],
            user_aggregator=self._aggregator,
            synthesis=[self._announcer, shortener, tts],
            playback=[PlaybackTracker(self._state)],
        )

    async def _converse(self) -> None:
        services, state = self._services, self._state
        greeting = await self._client_ready
        await services.speech.prepare(state.language, self._on_progress)
        with services.hub.watching() as watcher:
            async with (
                services.conversations.attach(state.conversation, self._session),
                asyncio.TaskGroup() as tasks,
            ):
                self._client.send(rtvi.bot_ready(greeting, _VERSION))
                state.ready = True
                tasks.create_task(self._announcer.follow(watcher))
                tasks.create_task(self._announcer.announce())
                if state.room:
                    tasks.create_task(attend(services, state.room, self._announcer))

    async def _on_message(self, message: rtvi.Inbound) -> Frame | None:
        """Handle an RTVI message and return the resulting frame, if any."""
        match message:
            case rtvi.ClientReady():
                if not self._client_ready.done():
                    self._client_ready.set_result(message)
            case rtvi.Disconnect():
                await self._client.close()
            case _ if not self._state.ready:
                raise InvalidRequest(
                    "The call has not started.", remedy="Send client-ready and wait for bot-ready."
                )
            case rtvi.SendText():
                turn = await self._aggregator.submit(message.content, self._state.approvable())
                request = rtvi.ClientMessage(id=message.id, t="send-text")
                self._client.send(rtvi.server_response(request, {"turn": turn}))
            case rtvi.ClientMessage():
                if message.t not in list(Control):
                    raise InvalidRequest(
                        "Unknown client-message.", remedy=f"Send one of {', '.join(Control)}."
                    )
                self._client.send(rtvi.server_response(message, {}))
                return ClientControlFrame(Control(message.t))
        return None

    async def _vocabulary(self) -> tuple[Sequence[str], Sequence[str]]:
        experts = [expert.name for expert in self._services.router.roster.experts()]
        jobs = await asyncio.to_thread(job_files.names, self._services.settings.site)
        return await self._services.machine_names(), [*jobs, *experts]

    def _on_progress(self, progress: Progress) -> None:
        self._client.send_event(
            "voice-progress", stage=progress.stage, model=progress.model, percent=progress.percent
        )

    async def _on_error(self, stage: FrameProcessor, frame: ErrorFrame) -> None:
        self._client.send(rtvi.error(self._services.gate.redact(frame.error), fatal=False))
        if isinstance(stage, MusterTTSService):
            # A question that could not be synthesised has not been read back.
            self._state.unplayed.clear()
            self._state.read_back = None
            self._state.publish()
