"""Home Assistant's WebSocket API for a few fixed sentences. The real one is in `demo_house.py`.

Like the real one, it acts on an English sentence that it has not matched if it finds a verb and a
device in it, and drops the other words.
"""

import json
import re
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
_PLAYER = "media_player.walkman"
_DEVICES = {
    _LIGHT: {"friendly_name": "Kitchen Lights"},
    _TREE: {"friendly_name": "Decorative Lights"},
    _GARAGE: {"friendly_name": "Garage Door", "device_class": "garage"},
    _PLAYER: {"friendly_name": "Walkman"},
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
TRIGGERS = (
    "party time",
    "[it's ]bed[time| time]",
    "start the (dish|clothes)washer",
    "(play|put on) {album} by {artist}",
)
_STARTS = (
    r"party time",
    r"(it's )?bed( ?time)?",
    r"start the \w+washer",
    r"(play|put on) .+ by .+",
)
_GUESSED_VERBS = {r"\b(off|close)\b": "HassTurnOff", r"\b(on|open)\b": "HassTurnOn"}
_GUESSED_NAMES = {"kitchen|the light": _LIGHT, "christmas tree": _TREE, "garage door": _GARAGE}


@dataclass
class FakeHomeAssistant:
    """It never answers the command that it `hangs_at`. `lights` are the names of more devices.

    `results` replace its own, by command. It refuses the next `refusals` logins.
    """

    url: str = ""
    hangs_at: str = ""
    logins: int = 0
    refusals: int = 0
    results: dict[str, Any] = field(default_factory=dict)
    lights: list[str] = field(default_factory=list)
    requests: list[dict[str, Any]] = field(default_factory=list)

    def got(self, command: str) -> list[dict[str, Any]]:
        return [each for each in self.requests if each["type"] == command]

    def talk(self, socket: ServerConnection) -> None:
        with suppress(ConnectionClosed):
            socket.send(json.dumps({"type": "auth_required"}))
            is_known = json.loads(socket.recv())["access_token"] == TOKEN and not self.refusals
            self.logins, self.refusals = self.logins + 1, max(self.refusals - 1, 0)
            greeting = {"type": "auth_ok" if is_known else "auth_invalid", "ha_version": "2026.12"}
            socket.send(json.dumps(greeting))
            for raw in socket if is_known else ():
                self.requests.append(asked := json.loads(raw))
                if asked["type"] != self.hangs_at:
                    result = self.results.get(asked["type"], _result(asked, self.lights))
                    socket.send(json.dumps({"success": True, "result": result}))


def _result(asked: dict[str, Any], lights: list[str]) -> Any:
    more = {f"light.number_{n}": {"friendly_name": name} for n, name in enumerate(lights)}
    devices = _DEVICES | more
    text = (asked.get("text") or asked.get("sentences", [""])[0]).lower()
    language = asked.get("language", "")
    return {
        "get_states": [{"entity_id": k, "attributes": v} for k, v in devices.items()],
        "homeassistant/expose_entity/list": {
            "exposed_entities": {name: {"conversation": True} for name in devices}
        },
        "config/entity_registry/get_entries": {
            **dict.fromkeys([_LIGHT, _PLAYER, *more]),
            _TREE: {"aliases": [None, "Christmas tree"]},
            _GARAGE: {"aliases": [None, "Garagentor"]},
        },
        "conversation/sentences/list": {"trigger_sentences": TRIGGERS},
        "config/device_registry/list": [{"id": "lamp", "area_id": "k"}],
        "config/area_registry/list": [{"area_id": "k", "name": "Kitchen", "aliases": []}],
        RECOGNISE: {"results": [_recognition(text, language)]},
        PROCESS: {"response": _response(text, language)},
    }.get(asked["type"])


def _recognition(text: str, language: str) -> dict[str, Any] | None:
    for template, words in zip(TRIGGERS, _STARTS, strict=True):
        if re.fullmatch(words, text):
            return {"match": True, "source": "trigger", "sentence_template": template}
    intent, target = SENTENCES.get((text, language), ("", ""))
    details = {}
    if language == "en" and (play := re.fullmatch("play (.+) on the walkman", text)):
        intent, target = "HassMediaSearchAndPlay", _PLAYER
        details = {"search_query": {"value": play[1], "text": play[1]}}
    found = {"match": True, "source": "builtin", "intent": {"name": intent}, "details": details}
    return found | {"targets": {target: {}}} if intent else None


def _guess(text: str, language: str) -> dict[str, Any] | None:
    intent = next((each for words, each in _GUESSED_VERBS.items() if re.search(words, text)), "")
    target = next((each for words, each in _GUESSED_NAMES.items() if re.search(words, text)), "")
    is_guessed = language == "en" and intent and target
    return {"intent": {"name": intent}, "targets": [target]} if is_guessed else None


def _response(text: str, language: str) -> dict[str, Any]:
    if not (found := _recognition(text, language) or _guess(text, language)):
        return {"speech": {"plain": {"speech": "Sorry"}}, "data": {"code": "no_intent_match"}}
    names = [_DEVICES[each]["friendly_name"] for each in found.get("targets", ())]
    intent = found["intent"]["name"] if names else "Automation"
    return {
        "speech": {"plain": {"speech": f"{intent} *done*"}},
        "data": {"success": [{"type": "entity", "name": each} for each in names]},
    }


@contextmanager
def fake_home_assistant() -> Iterator[FakeHomeAssistant]:
    fake = FakeHomeAssistant()
    with serve(fake.talk, "127.0.0.1", 0) as server:
        fake.url = f"http://127.0.0.1:{server.socket.getsockname()[1]}"
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield fake
