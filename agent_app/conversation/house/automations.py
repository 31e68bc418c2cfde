"""Matches a text against the sentences of automations, as Home Assistant does. Pure."""

import re
from collections.abc import Iterable
from functools import lru_cache

from hassil import Intents, recognize
from hassil.errors import HassilError
from hassil.intents import WildcardSlotList
from hassil.parser import ParseError

_ANY = re.compile(r"\s*\{[^{}]*\}\s*")


def is_trigger(text: str, templates: Iterable[str]) -> bool:
    """Whether a text starts an automation, other than one that takes any sentence."""
    return bool(started_by(text, (each for each in templates if not _ANY.fullmatch(each))))


def started_by(text: str, templates: Iterable[str]) -> dict[str, tuple[str, ...]]:
    """The templates that match a text, each with the words that its placeholders take."""
    found = {}
    for template in templates:
        try:
            result = recognize(text, _parsed(template))
        except HassilError, ParseError:  # the syntax of another version
            continue
        if result:
            found[template] = tuple(each.text.strip() for each in result.entities_list)
    return found


@lru_cache(maxsize=1024)
def _parsed(template: str) -> Intents:
    data = {"data": [{"sentences": [template]}]}
    intents = Intents.from_dict({"language": "en", "intents": {"automation": data}})
    [sentence] = intents.intents["automation"].data[0].sentences
    intents.slot_lists = {name: WildcardSlotList(name) for name in sentence.list_names()}
    return intents
