"""Runs in Home Assistant's Python: its core, with Muster as a voice assistant.

Each line of input names a method of `Home` and its arguments, in JSON. Each line of output is the
result. Audio is in hexadecimal.
"""

import asyncio
import json
import os
import sys
from collections.abc import AsyncIterator
from typing import Any

from homeassistant import bootstrap, config_entries, core, core_config, loader, setup
from homeassistant.components import assist_pipeline, conversation, stt, tts
from homeassistant.helpers import entity_registry

BY_USER = {"source": "user"}


class Home:
    def __init__(self, hass: core.HomeAssistant) -> None:
        self.hass, self.entities = hass, dict[str, str]()

    async def connect(self, domain: str, forms: list[Any], services: dict[str, Any]) -> None:
        """Replace the integration, by filling in its forms and those of its services."""
        entries = self.hass.config_entries
        for old in entries.async_entries(domain):
            await entries.async_remove(old.entry_id)
        entry = (await self._fill(entries.flow, domain, forms))["result"].entry_id
        for kind, form in services.items():
            await self._fill(entries.subentries, (entry, kind), [form])
        made = entity_registry.async_entries_for_config_entry(
            entity_registry.async_get(self.hass), entry
        )
        self.entities = {each.domain: each.entity_id for each in made}

    async def write(self, text: str, chat: str) -> dict[str, Any]:
        agent = self.entities["conversation"]
        result = await conversation.async_converse(
            self.hass, text, chat, core.Context(), "en", agent
        )
        return result.as_dict()

    async def speak(self, pcm: str, chat: str) -> dict[str, Any]:
        """Run the pipeline as a satellite does after its wake word. Returns the events by type."""
        await assist_pipeline.async_update_pipeline(
            self.hass,
            assist_pipeline.async_get_pipeline(self.hass),
            **{f"{kind}_engine": entity for kind, entity in self.entities.items()},
            stt_language="en-US",
            tts_language="en-US",
        )

        async def microphone() -> AsyncIterator[bytes]:
            yield bytes.fromhex(pcm)

        events: dict[str, Any] = {}
        await assist_pipeline.async_pipeline_from_audio_stream(
            self.hass,
            context=core.Context(),
            event_callback=lambda event: events.update({event.type: event.data}),
            stt_metadata=stt.SpeechMetadata(
                "en-US",
                stt.AudioFormats.WAV,
                stt.AudioCodecs.PCM,
                stt.AudioBitRates(16),
                stt.AudioSampleRates(16_000),
                stt.AudioChannels(1),
            ),
            stt_stream=microphone(),
            conversation_id=chat,
        )
        if ended := events.get("tts-end"):
            stream = tts.async_get_stream(self.hass, ended["tts_output"]["token"])
            events["mp3"] = b"".join([part async for part in stream.async_stream_result()]).hex()
        return events

    async def _fill(self, flows: Any, handler: Any, forms: list[Any]) -> Any:
        step = await flows.async_init(handler, context=dict(BY_USER))
        for form in forms:
            step = await flows.async_configure(step["flow_id"], form)
        assert "create_entry" == step["type"], step
        await self.hass.async_block_till_done()
        return step


async def main() -> None:
    hass = core.HomeAssistant(os.getcwd())
    loader.async_setup(hass)
    hass.config.skip_pip = True
    hass.config_entries = config_entries.ConfigEntries(hass, {})
    assert await bootstrap.async_load_base_functionality(hass)
    await core_config.async_process_ha_core_config(hass, {})
    for domain in ("homeassistant", "assist_pipeline"):
        assert await setup.async_setup_component(hass, domain, {})
    await hass.async_start()
    home = Home(hass)
    try:
        while line := await asyncio.to_thread(sys.stdin.readline):
            method, *arguments = json.loads(line)
            print(json.dumps(await getattr(home, method)(*arguments), default=str), flush=True)  # noqa: T201
    finally:
        await hass.async_stop()


if __name__ == "__main__":
    asyncio.run(main())
