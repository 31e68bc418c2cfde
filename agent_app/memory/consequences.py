"""Whose messages and memories the loading of a snapshot would remove or bring back."""

import json
import re
import sqlite3
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Literal

from agent_app.memory.restoring import Content
from agent_app.records import key_id_in
from fleet.home.keys import OWNER

Effect = Literal["lost_messages", "lost_memories", "returning_messages", "returning_memories"]
Consequences = dict[str, Counter[Effect]]
"""How many things each person loses or gets back, by the name of their key."""
Rows = Iterable[Sequence[Any]]

# The columns are in the order of a snapshot's rows.
_SAID = "SELECT id, conversation, turn, role, text, meta FROM messages"
_KNOWN = "SELECT id, kind, text, source, machine, valid_from, valid_to FROM memories"
_SOURCE = re.compile(r"(?P<requester>.+) (?:in \S+|by API)")


def consequences(
    db: sqlite3.Connection, content: Content, names: Mapping[str, str]
) -> Consequences:
    """Compare the database with a snapshot. `names` has the keys' names by their ids."""
    said, saved_said = (_messages(rows, names) for rows in (db.execute(_SAID), content.messages))
    known, saved_known = (_memories(rows) for rows in (db.execute(_KNOWN), content.memories))
    differences: dict[Effect, set[tuple[str, int, str]]] = {
        "lost_messages": said - saved_said,
        "lost_memories": known - saved_known,
        "returning_messages": saved_said - said,
        "returning_memories": saved_known - known,
    }
    found = defaultdict[str, Counter[Effect]](Counter)
    for effect, rows in differences.items():
        for person, _, _ in rows:
            found[person][effect] += 1
    return dict(sorted(found.items()))


def person_of(requester: str) -> str:
    """A key's name without its role. All keys from the settings are the owner's."""
    return requester.partition(":")[2] or OWNER


def _messages(rows: Rows, names: Mapping[str, str]) -> set[tuple[str, int, str]]:
    """Each message's person, id and text.

    Operators share their conversations, so there a turn belongs to whoever began it. A revoked
    key's conversations belong to nobody.
    """
    speakers: dict[str, str] = {}
    found = set()
    for number, conversation, turn, role, text, meta, *_ in sorted(rows, key=lambda row: row[0]):
        if role == "user":
            speakers[turn] = person_of(str(json.loads(meta).get("requester", OWNER)))
        key_id = key_id_in(conversation)
        if person := names.get(key_id) if key_id else speakers.get(turn):
            found.add((person, number, text))
    return found


def _memories(rows: Rows) -> set[tuple[str, int, str]]:
    """Each current memory's author, id and text."""
    return {
        (_author(source), number, text)
        for number, _, text, source, _, _, valid_to, *_ in rows
        if valid_to is None
    }


def _author(source: str) -> str:
    return person_of(found["requester"]) if (found := _SOURCE.fullmatch(source)) else OWNER
