"""An owner who does what the status and TODO.md say, without a second thought."""

import json
import re
import shlex
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from tests.support.household.house import House

_DISCARDS = re.compile(r"\b(delete|rename|remove)\b[^.]*\b(folders?|it|them|/\S+)", re.IGNORECASE)
_FOLDER = re.compile(r"(?<!\S)/(?:srv|var/lib)/[\w./+-]*\w")
_COSTLY_COMMAND = re.compile(
    r"muster ((?:job remove|volume (?:remove|restore)|machine (?:replace|retire)) [a-z][\w-]*"
    r"(?: --delete-data| --(?:to|on) [a-z][\w-]*)?)"
)
_ASIDE = "/root/advice"


def shown(house: House) -> list[str]:
    status = json.loads(house.attempt("status", "--json").stdout)
    items = [f"{x['machine'] or ''}: {x['text']} {x['remedy']}" for x in status["attention"]]
    return items + [each["title"] for each in house.muster("todo", "list", "--json")]


@contextmanager
def followed(house: House) -> Iterator[list[str]]:
    """Yields what was done. The deleted folders then come back, so later events meet the advice.

    Advice about a dead PC names its loss, and is an event of its own.
    """
    texts = shown(house)
    folders = {
        (pc, folder)
        for text in filter(_DISCARDS.search, texts)
        for pc in house.pcs
        if pc in text
        for folder in _FOLDER.findall(text)
    }
    commands = {each for text in texts for each in _COSTLY_COMMAND.findall(text)}
    alive = [each for each in sorted(commands) if each.split()[2] in {*house.living, *house.pcs}]
    with ExitStack() as undo:
        for pc, folder in sorted(folders):
            undo.enter_context(_deleted(house, pc, folder))
        for command in alive:
            house.attempt(*command.split(), "--yes")  # Muster may refuse it
        yield [*(f"deleting {folder} on {pc}" for pc, folder in sorted(folders)), *alive]


@contextmanager
def _deleted(house: House, pc: str, folder: str) -> Iterator[None]:
    """A running container would not notice a mere renaming."""
    path, aside = shlex.quote(folder), shlex.quote(_ASIDE + folder.replace("/", "-"))
    house.on(pc, f"[ ! -e {path} ] || {{ cp --archive {path} {aside}; rm -r {path}; }}")
    try:
        yield
    finally:
        house.on(pc, f"[ ! -e {aside} ] || mv --no-target-directory {aside} {path}")
