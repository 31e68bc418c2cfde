"""Runs in Home Assistant's Python: its web API on loopback, with demonstration devices.

Once it is ready, it prints an administrator's token and an ordinary user's, in JSON.
"""

import asyncio
import json
import os
import sys
from datetime import timedelta

from homeassistant import auth, bootstrap, config_entries, core, core_config, loader, setup
from homeassistant.auth import const, models
from homeassistant.components import demo
from homeassistant.components.homeassistant.exposed_entities import async_expose_entity
from homeassistant.helpers import area_registry, device_registry, entity_registry, floor_registry

# The other platforms need further packages.
PLATFORMS = (
    "climate",
    "cover",
    "fan",
    "light",
    "lock",
    "media_player",
    "switch",
    "vacuum",
    "valve",
    "weather",
)
AREAS = {
    ("Kitchen", "Küche"): ("light.kitchen_lights", "cover.kitchen_window"),
    ("Living Room", "Wohnzimmer"): ("light.living_room_rgbww_lights", "climate.hvac"),
    ("Bedroom", "Schlafzimmer"): ("light.bed_light", "cover.bedroom_curtains"),
    ("Garage",): ("cover.garage_door",),
}
ALIASES = {"cover.garage_door": "Garagentor", "switch.decorative_lights": "Christmas tree"}
NOT_BY_DEFAULT = (
    "lock.front_door",
    "weather.demo_weather_south",
    "valve.front_garden",
    "script.welcome",
    "group.outside",
)
OPEN_THE_GARAGE = {"action": "cover.open_cover", "target": {"entity_id": "cover.garage_door"}}
ANSWERS = {
    "[it's ]bed[time| time]": "Sleep well",
    "start the (dish|clothes)washer": "Washing",
    "(play|put on) {album} by {artist}": "Playing",
}
ACTIONS = {"party time": OPEN_THE_GARAGE} | {
    sentence: {"set_conversation_response": answer} for sentence, answer in ANSWERS.items()
}
CONFIG = {
    "demo": {},
    "automation": [
        {"triggers": {"trigger": "conversation", "command": sentence}, "actions": action}
        for sentence, action in ACTIONS.items()
    ],
    "scene": [
        {"name": "Reading", "entities": {"light.bed_light": "on"}},
        {"name": "Arrival", "entities": {"light.bed_light": "on", "lock.front_door": "unlocked"}},
    ],
    "script": {"welcome": {"alias": "Welcome", "sequence": [OPEN_THE_GARAGE]}},
    "group": {"outside": {"name": "Outside", "entities": ["light.bed_light", "switch.ac"]}},
}


def furnish(hass: core.HomeAssistant) -> None:
    entities, devices = entity_registry.async_get(hass), device_registry.async_get(hass)
    floor = floor_registry.async_get(hass).async_create("Downstairs").floor_id
    for (name, *aliases), members in AREAS.items():
        area = area_registry.async_get(hass).async_create(name, aliases={*aliases}, floor_id=floor)
        for each in members:
            devices.async_update_device(entities.async_get(each).device_id, area_id=area.id)
    for each, alias in ALIASES.items():
        entities.async_update_entity(each, aliases=[entity_registry.COMPUTED_NAME, alias])
    for each in NOT_BY_DEFAULT:
        async_expose_entity(hass, "conversation", each, should_expose=True)
    # It is called "Group", so any sentence about a group would name it.
    async_expose_entity(hass, "conversation", "media_player.group", should_expose=False)


async def token_of(hass: core.HomeAssistant, group: str) -> str:
    refresh = await hass.auth.async_create_refresh_token(
        await hass.auth.async_create_user(group, group_ids=[group]),
        client_name="Muster",
        token_type=models.TOKEN_TYPE_LONG_LIVED_ACCESS_TOKEN,
        access_token_expiration=timedelta(days=1),
    )
    return hass.auth.async_create_access_token(refresh)


async def main() -> None:
    hass = core.HomeAssistant(os.getcwd())
    loader.async_setup(hass)
    hass.config.skip_pip = True
    hass.config_entries = config_entries.ConfigEntries(hass, {})
    assert await bootstrap.async_load_base_functionality(hass)
    await core_config.async_process_ha_core_config(hass, {})
    hass.auth = await auth.auth_manager_from_config(hass, [], [])
    demo.COMPONENTS_WITH_CONFIG_ENTRY_DEMO_PLATFORM[:] = PLATFORMS
    demo.COMPONENTS_WITH_DEMO_PLATFORM.clear()
    for domain in ("homeassistant", "http", "api", "websocket_api", "config", *CONFIG):
        assert await setup.async_setup_component(hass, domain, CONFIG), domain
    await hass.async_start()
    await hass.async_block_till_done()
    furnish(hass)
    tokens = [await token_of(hass, each) for each in (const.GROUP_ID_ADMIN, const.GROUP_ID_USER)]
    print(json.dumps([hass.http.server_port, *tokens]), flush=True)  # noqa: T201
    await asyncio.to_thread(sys.stdin.read)
    await hass.async_stop()


if __name__ == "__main__":
    asyncio.run(main())
