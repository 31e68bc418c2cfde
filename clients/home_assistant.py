"""Home Assistant's WebSocket API: its devices, and its built-in conversation agent.

Only this API can recognise a sentence without acting on it. Callers set the deadlines.
"""

import json
import logging
import re
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from itertools import count
from ssl import SSLError
from typing import Any

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import WebSocketException

from clients.errors import NotAllowed, Refused, ServiceUnreachable
from fleet.base.frozen import Frozen
from fleet.base.messages import localized

# Its default agent may be a language model, or Muster itself.
_AGENT = "conversation.home_assistant"
_LARGEST_MESSAGE = 64 * 2**20
# The library would log the token.
_NO_LOG = logging.Logger("home-assistant", logging.CRITICAL)
# The slots that take words from a list. Any other may be a wildcard, which takes any words.
_LISTED_SLOTS = frozenset(
    {"name", "area", "floor", "domain", "device_class", "state", "color", "media_class"}
    | {"fan_mode", "volume_step"}
)


class Device(Frozen):
    """An entity. `members` are those of a group or a scene."""

    id: str
    names: tuple[str, ...] = ()
    members: tuple[str, ...] = ()
    is_exposed: bool = True

    @property
    def domain(self) -> str:
        return self.id.partition(".")[0]

    @property
    def name(self) -> str:
        return self.names[0] if self.names else self.id


class Area(Frozen):
    """`device` is the id of any device in it. A sentence from that device is said in the area."""

    names: tuple[str, ...]
    device: str | None = None


class Inventory(Frozen):
    """`triggers` are the automations' sentences, which only an administrator's token gets."""

    devices: Mapping[str, Device]
    areas: tuple[Area, ...] = ()
    triggers: tuple[str, ...] = ()
    version: str = ""


class Recognition(Frozen):
    """What a sentence would do. The owner's own sentences and automations have no `intent`.

    `trigger` is the template of an automation's sentence. `unread` are the words in the wildcards
    of any other sentence.
    """

    is_match: bool = False
    intent: str = ""
    targets: tuple[str, ...] = ()
    trigger: str = ""
    unread: tuple[str, ...] = ()

    @property
    def is_reading(self) -> bool:
        return self.intent.startswith(("HassGet", "HassClimateGet"))


class Response(Frozen):
    """The names of the devices that it has `reached`, and that `failed`. `error` is a code."""

    speech: str = ""
    error: str = ""
    reached: tuple[str, ...] = ()
    failed: tuple[str, ...] = ()

    @property
    def is_declined(self) -> bool:
        return self.error in {"no_intent_match", "no_valid_targets"}


class _Connect(connect):
    def process_redirect(self, exc: Exception) -> Exception | str:
        return exc  # the token is only for the address that the owner gave


class HomeAssistant:
    """One session. Methods raise Refused."""

    def __init__(self, socket: ClientConnection, version: str) -> None:
        self._socket, self._version, self._ids = socket, version, count(1)

    async def inventory(self) -> Inventory:
        states, exposed = await self._ask("get_states"), await self._exposed()
        ids = [each["entity_id"] for each in states]
        shown = ids if exposed is None else sorted(exposed.intersection(ids))
        entries = await self._ask("config/entity_registry/get_entries", entity_ids=shown)
        placed = await self._ask("config/device_registry/list")
        inside = {each.get("area_id"): each["id"] for each in placed}
        areas = tuple(
            Area(names=(each["name"], *each["aliases"]), device=inside.get(each["area_id"]))
            for each in await self._ask("config/area_registry/list")
        )
        devices = {each["entity_id"]: _device(each, entries) for each in states}
        triggers = ()
        if exposed is not None:
            triggers = (await self._ask("conversation/sentences/list"))["trigger_sentences"]
        return Inventory(devices=devices, areas=areas, triggers=triggers, version=self._version)

    async def _exposed(self) -> frozenset[str] | None:
        """The entities that sentences can reach; None unless the token is an administrator's."""
        with suppress(Refused):
            listed = (await self._ask("homeassistant/expose_entity/list"))["exposed_entities"]
            return frozenset(name for name, to in listed.items() if to.get("conversation"))
        return None

    async def prepare(self, language: str) -> None:
        """Load a language's sentences, which takes seconds on a small computer."""
        await self._ask("conversation/prepare", language=language, agent_id=_AGENT)

    async def recognise(self, text: str, language: str, device: str | None) -> Recognition:
        """Find out what a sentence would do, without doing it.

        `process` acts the same way on a match, but may guess at any other sentence.
        """
        command = "conversation/agent/homeassistant/debug"
        answer = await self._ask(command, sentences=[text], language=language, device_id=device)
        return _recognition(answer["results"][0] or {})

    async def process(self, text: str, language: str, device: str | None) -> Response:
        answer = await self._ask(
            "conversation/process", text=text, language=language, agent_id=_AGENT, device_id=device
        )
        data = answer["response"].get("data", {})
        return Response(
            speech=answer["response"]["speech"].get("plain", {}).get("speech") or "",
            error=data.get("code", ""),
            reached=tuple(x["name"] for x in data.get("success", ()) if x["type"] == "entity"),
            failed=tuple(each["name"] for each in data.get("failed", ())),
        )

    async def _ask(self, command: str, **values: object) -> Any:
        await self._socket.send(json.dumps({"id": next(self._ids), "type": command, **values}))
        answer = json.loads(await self._socket.recv())
        if not answer["success"]:
            raise localized(Refused, "house-refused", command=command)
        return answer.get("result")


@asynccontextmanager
async def session(url: str, token: str, addresses: Sequence[str]) -> AsyncIterator[HomeAssistant]:
    """Open an authenticated session, at the first of the host's IP addresses that answers.

    Raises ServiceUnreachable, also from inside the block, and NotAllowed for a wrong token.
    """
    try:
        async with await _opened(url, addresses) as socket:
            if json.loads(await socket.recv())["type"] != "auth_required":
                raise localized(ServiceUnreachable, "house-no-api", url=url)
            await socket.send(json.dumps({"type": "auth", "access_token": token}))
            greeting = json.loads(await socket.recv())
            if greeting["type"] == "auth_invalid":
                raise localized(NotAllowed, "house-wrong-token")
            yield HomeAssistant(socket, greeting["ha_version"])
    except SSLError as error:
        raise localized(ServiceUnreachable, "house-no-tls", url=url) from error
    except OSError as error:
        raise localized(ServiceUnreachable, "house-unreachable", url=url) from error
    except (WebSocketException, ValueError, LookupError, TypeError, AttributeError) as error:
        raise localized(ServiceUnreachable, "house-no-api", url=url) from error


async def _opened(url: str, addresses: Sequence[str]) -> ClientConnection:
    uri = f"{re.sub('^http', 'ws', url)}/api/websocket"
    options: dict[str, Any] = {"proxy": None, "logger": _NO_LOG, "max_size": _LARGEST_MESSAGE}
    options["close_timeout"] = 0  # a server that hangs must not delay the close
    for address in addresses[:-1]:
        with suppress(OSError):
            return await _Connect(uri, host=address, **options)
    return await _Connect(uri, host=addresses[-1], **options)


def _recognition(found: Mapping[str, Any]) -> Recognition:
    # Some versions report a guess as a match.
    if found.get("match") is not True or found.get("fuzzy_match"):
        return Recognition()
    source, targets = found.get("source"), tuple(found.get("targets", ()))
    # In a sentence of the owner's, even `name` may be a wildcard.
    listed = _LISTED_SLOTS if source == "builtin" or targets else ()
    unread = (
        slot["text"].strip()
        for name, slot in found.get("details", {}).items()
        if name not in listed and isinstance(slot["value"], str) and slot["text"]
    )
    return Recognition(
        is_match=True,
        intent=found["intent"]["name"] if source == "builtin" else "",
        targets=targets,
        trigger=found["sentence_template"] if source == "trigger" else "",
        unread=tuple(unread),
    )


def _device(state: Mapping[str, Any], exposed: Mapping[str, Any]) -> Device:
    name, attributes = state["entity_id"], state["attributes"]
    names = (attributes.get("friendly_name"), *(exposed.get(name) or {}).get("aliases", ()))
    members = attributes.get("entity_id") or attributes.get("group_entities") or ()
    return Device(
        id=name,
        names=tuple(str(each) for each in names if each),
        members=(members,) if isinstance(members, str) else tuple(map(str, members)),
        is_exposed=name in exposed,
    )
