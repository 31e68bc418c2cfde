"""Whose a reminder is, and who can get one: the household keys, the named operators, the owner."""

import asyncio
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from agent_app.records import personal_prefix
from catalogue.home.editable import phones
from fleet.base.messages import fold
from fleet.home import room_rights
from fleet.home.keys import OWNER, Keyring, KeyRole, is_operator, room_in
from fleet.home.settings import Settings

THE_OWNER = ""
"""The owner of what the keys from the settings have set. Those are all Muster's owner's."""
ONLY_FOR = "only_for"
"""In the meta of a notice: the only owner who sees it, although operators share conversations."""
_MAIN, _ROOM = "main", "room:"


def owner_of(requester: str) -> str:
    """The owner of the reminders that a requester sets. A room's does not depend on its role."""
    if room := room_in(requester):
        return room_owner(room)
    return THE_OWNER if is_operator(requester) and ":" not in requester else requester


def is_shown_to(meta: Mapping[str, Any], requester: str) -> bool:
    """Whether a key or room may see the message with this meta."""
    return meta.get(ONLY_FOR) in {None, owner_of(requester)}


def is_named(owner: str) -> bool:
    """Whether an owner is a key that can be revoked."""
    return owner != THE_OWNER and not room_owning(owner)


def room_owner(room: str) -> str:
    return _ROOM + room


def room_owning(owner: str) -> str | None:
    return owner.removeprefix(_ROOM) if owner.startswith(_ROOM) else None


@dataclass(frozen=True)
class Person:
    """`owner` is that of their reminders, which ring in their `conversation`.

    Muster's owner has the defaults, and Muster's notifications instead of a phone of their own.
    """

    name: str
    owner: str = THE_OWNER
    conversation: str = _MAIN
    key_id: str = ""

    @property
    def is_operator(self) -> bool:
        return not self.owner.startswith(f"{KeyRole.HOUSEHOLD}:")


class People:
    """Changes of keys and addresses apply at the next call. Methods raise MusterError."""

    def __init__(self, settings: Settings, redact: Callable[[str], str]) -> None:
        self._settings, self._keys, self._redact = settings, Keyring(settings), redact

    def all(self) -> list[Person]:
        found = []
        for key in self._keys.listing():
            if key.role is KeyRole.HOUSEHOLD:
                conversation = personal_prefix(key.id) + _MAIN
                found.append(Person(key.name, key.requester, conversation, key.id))
            elif key.role is KeyRole.OPERATOR and key.revocable:
                found.append(Person(key.name, key.requester, key_id=key.id))
        return [*found, Person(OWNER)]

    def named(self, name: str) -> Person | None:
        return next((each for each in self.all() if fold(each.name) == fold(name)), None)

    def owning(self, requester: str) -> Person | None:
        """The person with this key; None for a room, a viewer and a revoked key."""
        return next((each for each in self.all() if each.owner == owner_of(requester)), None)

    def key_ids(self) -> dict[str, str]:
        """The ids of the named keys, by their requesters."""
        return {key.requester: key.id for key in self._keys.listing() if key.revocable}

    def listens(self, room: str) -> bool:
        """Whether a room exists, and is not muted."""
        rights = room_rights.of_room(self._settings, room)
        return rights is not None and not rights.muted

    async def has_address(self, person: Person) -> bool:
        return person.key_id in await asyncio.to_thread(phones.addresses, self._settings)

    async def notify(self, person: Person, text: str) -> bool:
        """Send the text to the person's notification address; return whether it was accepted.

        The service may be outside the house, so secrets are masked.
        """
        masked = self._redact(text)
        return await asyncio.to_thread(phones.send, self._settings, person.key_id, masked)
