"""The templates of "I want Jellyfin". They fit only a known name, since people also want coffee."""

import asyncio
import re
from collections.abc import Sequence
from contextlib import suppress
from functools import cache

from agent_app.conversation.turns import Turn
from agent_app.intents.results import Match
from clients import app_store
from fleet.applications.compose import known_images
from fleet.applications.compose.portable import label_of
from fleet.applications.store import entries, listing
from fleet.base.messages import LANGUAGES, fold, word_list
from fleet.home.settings import Settings
from standalone.base.errors import MusterError


async def wish_in(turn: Turn, settings: Settings) -> Match | None:
    """The known names are the store's, and those of the images that Muster knows."""
    said = " ".join(re.findall(r"[\w.-]*\w", fold(turn.text[:200])))
    for language in LANGUAGES:
        for found in filter(None, (each.fullmatch(said) for each in _templates(language))):
            entry = _meant(await asyncio.to_thread(_offered, settings), found[1])
            known = (x.name for x in known_images.entries() if fold(x.name) == found[1])
            if name := entry.name if entry else next(known, ""):
                call = {"tool": "application_form", "arguments": {"name": name}}
                return Match(intent="run_application", language=language, **call)
    return None


def _meant(offered: Sequence[entries.Entry], said: str) -> entries.Entry | None:
    """Speech splits names, but a short word stays a word: "a list" is not AList."""
    entry, label = entries.named(offered, said), label_of(said)
    is_exact = entry and label in {entry.name, label_of(entry.title)}
    return entry if is_exact or not re.search(r"\b[a-z]{1,2}\b", label) else None


def _offered(settings: Settings) -> Sequence[entries.Entry]:
    """Only the first wish waits for the store."""
    with suppress(MusterError):
        return (listing.read(settings) or app_store.current(settings)).entries
    return ()


@cache
def _templates(language: str) -> list[re.Pattern[str]]:
    texts = (fold(each).replace("name", "(.+?)") for each in word_list("store-wishes", language))
    return [re.compile(each) for each in texts]
