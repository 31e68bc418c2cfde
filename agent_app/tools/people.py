"""The tools that send a message or a list to a person. Each answer says where it went."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from agent_app.approvals.tool import Arguments, ToolSet, takes, tool
from agent_app.errors import ToolRefused
from agent_app.lists.store import Lists
from agent_app.lists.words import list_named
from agent_app.markdown_text import literal
from agent_app.records import Caller, ToolResult
from agent_app.reminders.book import LONGEST_MESSAGE, Reminders
from agent_app.reminders.people import People, Person
from agent_app.reminders.reminder import called
from clients.muster_api import MusterApi
from fleet.base.messages import localized, translate
from fleet.home.keys import OWNER
from standalone.base.errors import InvalidRequest, MusterError

_PERSON = {"type": "string", "minLength": 1, "maxLength": 100, "description": "Their name."}
_TEXT = {"type": "string", "minLength": 1, "maxLength": 2_000, "description": "The owner's words."}
_MOST_PARTS = 10


@dataclass(frozen=True)
class PeopleTools(ToolSet):
    people: People
    reminders: Reminders
    lists: Lists
    api: MusterApi

    @tool(takes({"person": _PERSON, "text": _TEXT}, "person", "text"))
    async def tell_person(self, given: Arguments, caller: Caller) -> ToolResult:
        """Send a message to a person of the household."""
        person, text = recipient(self.people, given["person"], caller), given["text"]
        if len(text) > LONGEST_MESSAGE:
            return _refusal("people-too-long", caller, most=LONGEST_MESSAGE)
        stored = await self.reminders.send(person, text, caller.requester, caller.language)
        what = translate("quoted", caller.language, text=literal(stored.text))
        return await self._sent(what, person, caller)

    @tool(takes({"person": _PERSON, "list": {"type": "string", "maxLength": 100}}), timeout=120)
    async def send_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Send the open items of a list to a person, or else to the speaker's phone."""
        own = self.people.owning(OWNER if caller.room else caller.requester)
        person = recipient(self.people, given.get("person") or (own.name if own else ""), caller)
        found = await self.lists.read(list_named(given.get("list", "")), caller.conversation)
        title, language = found.name.title(caller.language), caller.language
        items = [item.text for item in found.items if not item.is_done]
        parts = in_parts(title[:1].upper() + title[1:], items)
        if not parts or parts[_MOST_PARTS:]:
            key = "people-list-too-long" if parts else "people-list-empty"
            return _refusal(key, caller, list=literal(title))
        what = translate("people-list", language, list=literal(title), count=len(items))
        if person == own and not caller.room:  # their page need not ring for it
            outcome = await self._to_own_phone(person, parts, caller)
            said = translate(f"people-own-{outcome}", language, what=what)
            shown = [] if outcome == "sent" else [*map(literal, items)]
            return ToolResult(ok=outcome == "sent", text="\n- ".join([said, *shown]))
        for part in parts:
            await self.reminders.send(person, part, caller.requester, language)
        return await self._sent(what, person, caller)

    async def _to_own_phone(self, person: Person, parts: Sequence[str], caller: Caller) -> str:
        if not await self._has_address(person):
            return "no-address" if person.key_id else "no-service"
        for number, part in enumerate(parts):
            if not person.key_id:
                await self.api.notify(f"list-{caller.turn}-{number}", part)
            elif not await self.people.notify(person, part):
                return "failed"
        return "sent"

    async def _sent(self, what: str, person: Person, caller: Caller) -> ToolResult:
        has_address = False
        with suppress(MusterError):  # it is stored, and goes out once the API answers again
            has_address = await self._has_address(person)
        values = {"what": what, "name": literal(called(person.name, caller.language, "to"))}
        key = "people-sent" if has_address else "people-sent-to-page"
        return ToolResult(ok=True, text=translate(key, caller.language, **values))

    async def _has_address(self, person: Person) -> bool:
        if person.key_id:
            return await self.people.has_address(person)
        return bool((await self.api.notifications()).services)


def recipient(people: People | None, name: str, caller: Caller) -> Person:
    """The person to whom this caller may send something. Raises ToolRefused or InvalidRequest."""
    if caller.tainted:
        raise localized(ToolRefused, "people-tainted")
    person = people.named(name) if people and caller.is_of_the_house else None
    if person is None:
        raise localized(InvalidRequest, "people-unknown", name=literal(name))
    return person


def in_parts(title: str, items: Sequence[str]) -> list[str]:
    """Messages within the length limit, each with the title and whole items. Pure."""
    parts: list[str] = []
    for item in items:
        if parts and len(longer := f"{parts[-1]}, {item}") <= LONGEST_MESSAGE:
            parts[-1] = longer
        else:
            parts.append(f"{title}: {item}")
    return parts


def _refusal(key: str, caller: Caller, **values: object) -> ToolResult:
    return ToolResult(ok=False, text=translate(key, caller.language, **values))
