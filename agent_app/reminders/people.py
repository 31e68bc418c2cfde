"""Who can get a reminder or a message: the household keys, the named operators and the owner."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass

from agent_app.records import personal_prefix
from agent_app.reminders.reminder import OPERATORS
from catalogue.home.editable import phones
from fleet.base.messages import fold
from fleet.home.keys import OWNER, Keyring, KeyRole
from fleet.home.settings import Settings

_MAIN = "main"


@dataclass(frozen=True)
class Person:
    """`owner` is that of their reminders, which ring in their `conversation`.

    Operators share the defaults, and Muster's notifications. Only a household key has a `key_id`.
    """

    name: str
    owner: str = OPERATORS
    conversation: str = _MAIN
    key_id: str = ""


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
                found.append(Person(key.name))
        return [*found, Person(OWNER)]

    def named(self, name: str) -> Person | None:
        return next((each for each in self.all() if fold(each.name) == fold(name)), None)

    def owning(self, owner: str) -> Person | None:
        """The person whose reminders these are; None once their key is revoked."""
        return next((each for each in reversed(self.all()) if each.owner == owner), None)

    async def has_address(self, person: Person) -> bool:
        return person.key_id in await asyncio.to_thread(phones.addresses, self._settings)

    async def notify(self, person: Person, text: str) -> bool:
        """Send the text to the person's notification address; return whether it was accepted.

        The service may be outside the house, so secrets are masked.
        """
        masked = self._redact(text)
        return await asyncio.to_thread(phones.send, self._settings, person.key_id, masked)
