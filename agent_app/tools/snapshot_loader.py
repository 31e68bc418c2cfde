"""Loads a snapshot for every entrance: names whose data changes, and tells those people."""

import sqlite3
from collections import Counter
from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass

from agent_app.errors import NeedsConfirmation
from agent_app.events import Hub
from agent_app.markdown_text import literal
from agent_app.memory.consequences import Consequences, Effect, consequences, person_of
from agent_app.memory.restoring import Content
from agent_app.memory.snapshots import Snapshot, Snapshots
from agent_app.records import key_id_in, namespace, room_conversation
from agent_app.undo.wording import name_of
from fleet.base.messages import join_and, localized, translate
from fleet.home.keys import OWNER, Keyring, room_in

_MAIN = "main"


@dataclass(frozen=True)
class SnapshotLoader:
    """Used on the agent's event loop. `tell` posts a notice in a conversation."""

    snapshots: Snapshots
    keys: Keyring
    hub: Hub
    tell: Callable[[str, str], Awaitable[None]]

    async def foresee(self, name: str) -> Consequences:
        """What loading the snapshot would do now. Raises UnknownSnapshot and BadSnapshot."""
        return await self.snapshots.compare(name, self._consequences)

    async def load(self, name: str, requester: str, agreed: Collection[str]) -> Snapshot:
        """Load a snapshot, and return the automatic one of the state before.

        Raises NeedsConfirmation unless all others whose data changes are among the `agreed`
        names, and the errors of `Snapshots.load`.
        """
        others: Consequences = {}

        def check(db: sqlite3.Connection, content: Content) -> None:
            others.update(self._consequences(db, content))
            others.pop(person_of(requester), None)
            if others.keys() - agreed:
                what = " ".join(described(*each, "en") for each in others.items())
                people = ", ".join(f'"{person}"' for person in others)
                raise localized(NeedsConfirmation, "admin-load-others", what=what, people=people)

        languages = await self._languages()
        before = await self.snapshots.load(name, check)
        self._reload_pages("", name)
        for person, effects in others.items():
            if conversation := self._conversation_of(person):
                language = languages.get(conversation, "en")
                values = {"who": name_of(requester, language), "name": name, "before": before.name}
                what = described(person, effects, language)
                text = translate("admin-load-notice", language, what=what, **values)
                await self.tell(conversation, literal(text))
                if key_id_in(conversation):  # such a key hears nothing outside its conversations
                    self._reload_pages(conversation, name)
        return before

    def _consequences(self, db: sqlite3.Connection, content: Content) -> Consequences:
        return consequences(db, content, {key.id: key.name for key in self.keys.listing()})

    async def _languages(self) -> dict[str, str]:
        rows = await self.snapshots.store.execute(
            "SELECT conversation, state ->> 'language' FROM threads WHERE json_valid(state)"
        )
        return {conversation: language for conversation, language in rows if language}

    def _conversation_of(self, person: str) -> str | None:
        """Where a person or a room reads notices; None if their key is revoked."""
        if room := room_in(f"any:{person}"):
            return room_conversation(room)
        if person == OWNER:
            return _MAIN
        key = next((key for key in self.keys.listing() if key.name == person), None)
        return namespace(key) + _MAIN if key else None

    def _reload_pages(self, conversation: str, name: str) -> None:
        text = f"State {name} was loaded."
        self.hub.publish("log", conversation, level="warning", text=text, snapshot=name)


def described(person: str, effects: Counter[Effect], language: str) -> str:
    """What a load means for one person, as in "anna: 4 messages lost." Pure."""
    parts = [translate(f"admin-load-{each}", language, count=effects[each]) for each in effects]
    return f"{person}: {join_and(parts, language)}."
