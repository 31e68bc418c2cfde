"""Home Assistant's WebSocket API for a few fixed sentences. The real one is in `demo_house.py`."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

from websockets.exceptions import ConnectionClosed
from websockets.sync.server import ServerConnection, serve

TOKEN = "a-long-lived-token-of-the-fake-house"
RECOGNISE, PROCESS = "conversation/agent/homeassistant/debug", "conversation/process"
_LIGHT, _TREE, _GARAGE = "light.kitchen_lights", "switch.decorative_lights", "cover.garage_door"
_DEVICES = {
    _LIGHT: {"friendly_name": "Kitchen Lights"},
    _TREE: {"friendly_name": "Decorative Lights"},
    _GARAGE: {"friendly_name": "Garage Door", "device_class": "garage"},
}
SENTENCES = {
    ("turn off the light", "en"): ("HassTurnOff", _LIGHT),
    ("licht an", "de"): ("HassTurnOn", _LIGHT),
    ("turn kitchen lights on", "en"): ("HassTurnOn", _LIGHT),
    ("turn off the christmas tree", "en"): ("HassTurnOff", _TREE),
    ("open the garage door", "en"): ("HassTurnOn", _GARAGE),
    ("is the garage door open", "en"): ("HassGetState", _GARAGE),
}
"""As if said in the kitchen. `e2e/rooms/test_house.py` compares them with the real answers."""


@dataclass
class FakeHomeAssistant:
    """It never answers the command that it `hangs_at`. `lights` are the names of more devices."""

    url: str = ""
    hangs_at: str = ""
    logins: int = 0
    lights: list[str] = field(default_factory=list)
    requests: list[dict[str, Any]] = field(default_factory=list)

    def got(self, command: str) -> list[dict[str, Any]]:
        return [each for each in self.requests if each["type"] == command]

    def talk(self, socket: ServerConnection) -> None:
        with suppress(ConnectionClosed):
            socket.send(json.dumps({"type": "auth_required"}))
            is_known = json.loads(socket.recv())["access_token"] == TOKEN
            self.logins += 1
            greeting = {"type": "auth_ok" if is_known else "auth_invalid", "ha_version": "2026.12"}
            socket.send(json.dumps(greeting))
            for raw in socket if is_known else ():
                self.requests.append(asked := json.loads(raw))
                if asked["type"] != self.hangs_at:
                    result = _result(asked, self.lights)
                    socket.send(json.dumps({"success": True, "result": result}))


def _result(asked: dict[str, Any], lights: list[str]) -> Any:
    more = {f"light.number_{n}": {"friendly_name": name} for n, name in enumerate(lights)}
    devices = _DEVICES | more
    text = asked.get("text") or asked.get("sentences", [""])[0]
    intent, target = SENTENCES.get((text.lower(), asked.get("language", "")), ("", ""))
    found = {
        "match": True,
        "source": "builtin",
        "intent": {"name": intent},
        "targets": {target: {}},
    }
    done = {"success": [{"type": "entity", "name": _DEVICES.get(target, {}).get("friendly_name")}]}
    response = {
        "speech": {"plain": {"speech": f"{intent} *done*" if intent else "Sorry"}},
        "data": done if intent else {"code": "no_intent_match"},
    }
    return {
        "get_states": [{"entity_id": k, "attributes": v} for k, v in devices.items()],
        "homeassistant/expose_entity/list": {
            "exposed_entities": {name: {"conversation": True} for name in devices}
        },
        "config/entity_registry/get_entries": {
            **dict.fromkeys([_LIGHT, *more]),
            _TREE: {"aliases": [None, "Christmas tree"]},
            _GARAGE: {"aliases": [None, "Garagentor"]},
        },
        "conversation/sentences/list": {"trigger_sentences": ["party time"]},
        "config/device_registry/list": [{"id": "lamp", "area_id": "k"}],
        "config/area_registry/list": [{"area_id": "k", "name": "Kitchen", "aliases": []}],
        RECOGNISE: {"results": [found if intent else None]},
        PROCESS: {"response": response},
    }.get(asked["type"])


@contextmanager
def fake_home_assistant() -> Iterator[FakeHomeAssistant]:
    fake = FakeHomeAssistant()
    with serve(fake.talk, "127.0.0.1", 0) as server:
        fake.url = f"http://127.0.0.1:{server.socket.getsockname()[1]}"
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield fake
