"""The tools for lists. Each confirmation is written from what the database holds afterwards."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from agent_app.approvals.tool import Arguments, Tool, ToolSet, takes, tool
from agent_app.errors import ToolRefused, translated
from agent_app.lists.store import LONGEST_REQUEST, Edit, Lists, Outcome
from agent_app.lists.words import (
    TODO,
    ListName,
    fitting,
    is_noise,
    items_in,
    list_named,
    unclear_in,
)
from agent_app.markdown_text import literal
from agent_app.records import Caller, ToolResult
from fleet.base.messages import fold, join_and, localized, translate
from fleet.home.keys import KeyRole
from standalone.base.errors import InvalidRequest

_LIST = {"list": {"type": "string", "maxLength": 100, "description": "Its name, if one was said."}}
_TEXT = {"type": "string", "minLength": 1, "maxLength": LONGEST_REQUEST}
_ITEMS = takes({"items": _TEXT} | _LIST, "items")


class _Unclear(InvalidRequest):
    """Words that name no item or list."""


@dataclass(frozen=True)
class ListTools(ToolSet):
    lists: Lists

    def tools(self) -> list[Tool]:
        return [replace(each, run=partial(_answered, each.run)) for each in super().tools()]

    @tool(_ITEMS)
    async def add_to_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Add items to a list, such as the shopping list."""
        _require_untainted(caller)
        name, texts = await self._name(given), await self._items(given["items"])
        added = await self.lists.add(name, texts, caller.conversation)
        return _result("add", added, caller.language)

    @tool(takes(_LIST))
    async def read_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Say what is on a list."""
        found = await self.lists.read(await self._name(given), caller.conversation)
        text = _contents(found, caller.language)
        if not found.items and await self.lists.all():
            text += f"\n\n{await self._overview(caller.language)}"
        return ToolResult(ok=True, text=text, data=_data(found))

    @tool(_ITEMS)
    async def find_on_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Say whether items are on a list."""
        found = await self.lists.read(await self._name(given), caller.conversation)
        texts, said = [item.text for item in found.items], await self._items(given["items"])
        places = {text: fitting(text, texts, caller.language) for text in said}
        hits = [found.items[at] for at in sorted({at for each in places.values() for at in each})]
        parts = {
            "lists-found": [item.text for item in hits if not item.is_done],
            "lists-tick-needless": [item.text for item in hits if item.is_done],
            "lists-missing": [text for text in said if not places[text]],
        }
        text = _sentences(parts, found, caller.language) or _contents(found, caller.language)
        return ToolResult(ok=True, text=text, data=_data(found))

    @tool(_ITEMS)
    async def tick_off(self, given: Arguments, caller: Caller) -> ToolResult:
        """Tick off items of a list as bought or done."""
        return await self._edit(Edit.TICK, given, caller)

    @tool(_ITEMS)
    async def untick(self, given: Arguments, caller: Caller) -> ToolResult:
        """Open items of a list again that were ticked off."""
        return await self._edit(Edit.UNTICK, given, caller)

    @tool(_ITEMS)
    async def remove_from_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Remove items from a list."""
        return await self._edit(Edit.REMOVE, given, caller)

    @tool(takes({"old": _TEXT, "new": _TEXT} | _LIST, "old", "new"))
    async def replace_on_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Replace one item of a list with another."""
        _require_untainted(caller)
        name, language = await self._name(given), caller.language
        old, new = await self._items(given["old"]), await self._items(given["new"])
        if len(old) != 1:
            raise localized(_Unclear, "lists-replace-one")
        done = await self.lists.replace(name, old[0], new, caller.conversation, language)
        if not done.replaced:
            return _result(Edit.REMOVE, done, language)
        text = _sentence("lists-replace", done, [*done.changed, *done.unchanged], language)
        return ToolResult(ok=True, text=text, data=_data(done))

    @tool(takes(_LIST | {"only_ticked": {"type": "boolean"}}))
    async def clear_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Remove all items from a named list, or only the ticked ones."""
        _require_untainted(caller)
        only_ticked, language = given.get("only_ticked", False), caller.language
        name = await self._name(given)
        if not (only_ticked or name):  # "the list" may be one in the model's last answer
            meant = await self.lists.read(None, caller.conversation)
            return ToolResult(ok=False, text=_sentence("lists-clear-which", meant, [], language))
        cleared = await self.lists.clear(name, caller.conversation, only_ticked=only_ticked)
        if cleared.changed:
            return _result(Edit.REMOVE, cleared, language)
        key = "lists-none-ticked" if cleared.items else "lists-empty"
        return ToolResult(ok=True, text=_sentence(key, cleared, [], language), data=_data(cleared))

    @tool()
    async def show_lists(self, _: Arguments, caller: Caller) -> ToolResult:
        """Say which lists there are."""
        return ToolResult(ok=True, text=await self._overview(caller.language))

    def added_to(self, other: Tool) -> Tool:
        """Both TODO.md and a household's tasks are called "the to-do list", so `todo` has both."""

        async def with_own(given: Arguments, caller: Caller) -> ToolResult:
            result, own = await other.run(given, caller), await self.lists.read(ListName(TODO))
            if caller.role is not KeyRole.OPERATOR or not own.items:
                return result
            text = f"{_contents(own, caller.language)}\n\n{result.text}"
            return result.model_copy(update={"text": text})

        return replace(other, run=with_own) if other.name == "todo" else other

    async def _edit(self, edit: Edit, given: Arguments, caller: Caller) -> ToolResult:
        _require_untainted(caller)
        name, texts = await self._name(given), await self._items(given["items"])
        edited = await self.lists.edit(edit, name, texts, caller.conversation, caller.language)
        return _result(edit, edited, caller.language)

    async def _name(self, given: Arguments) -> ListName | None:
        """Raises InvalidRequest for a name such as "out", unless there is such a list."""
        name = list_named(given.get("list", ""))
        if name and is_noise(name) and all(one.key != name.key for one in await self.lists.all()):
            raise localized(_Unclear, "lists-unclear-name", name=literal(name.name))
        return name

    async def _items(self, said: str) -> list[str]:
        """Raises InvalidRequest if any part is no item, such as "those things"."""
        stored = {item.text for items in (await self.lists.all()).values() for item in items}
        folded = fold(said)
        known = [text for text in stored if fold(text) in folded]
        if unclear := unclear_in(said, known):
            raise localized(_Unclear, "lists-unclear-item", words=literal(unclear[0]))
        return items_in(said, known)

    async def _overview(self, language: str) -> str:
        lines = [
            translate(
                "lists-line",
                language,
                list=literal(name.title(language)),
                count=sum(not item.is_done for item in items),
            )
            for name, items in (await self.lists.all()).items()
        ]
        return "\n- ".join([translate("lists-overview", language, count=len(lines)), *lines])


async def _answered(
    run: Callable[[Arguments, Caller], Awaitable[ToolResult]], given: Arguments, caller: Caller
) -> ToolResult:
    """Run a list tool, turning unclear words into a failed result.

    An exception would mark the turn as untrusted.
    """
    try:
        return await run(given, caller)
    except _Unclear as error:
        return ToolResult(ok=False, text=str(translated(error, caller.language)))


def _require_untainted(caller: Caller) -> None:
    if caller.tainted:
        raise localized(ToolRefused, "lists-tainted")


def _data(outcome: Outcome) -> dict[str, object]:
    items = [item.model_dump() for item in outcome.items]
    return {"list": outcome.name.key, "changed": outcome.changed, "items": items}


def _result(verb: str, outcome: Outcome, language: str) -> ToolResult:
    parts = {
        f"lists-{verb}": outcome.changed,
        f"lists-{verb}-needless": outcome.unchanged,
        "lists-missing": outcome.missing,
        "lists-rivals": outcome.rivals,
    }
    text = _sentences(parts, outcome, language)
    return ToolResult(ok=bool(outcome.changed or outcome.unchanged), text=text, data=_data(outcome))


def _sentences(parts: Mapping[str, Sequence[str]], outcome: Outcome, language: str) -> str:
    return " ".join(_sentence(key, outcome, said, language) for key, said in parts.items() if said)


def _sentence(key: str, outcome: Outcome, items: Sequence[str], language: str) -> str:
    quoted = [translate("quoted", language, text=literal(item)) for item in items]
    title, old = literal(outcome.name.title(language)), literal(outcome.replaced)
    return translate(key, language, list=title, items=join_and(quoted, language), old=old)


def _contents(found: Outcome, language: str) -> str:
    left = [item.text for item in found.items if not item.is_done]
    key = "lists-contents" if left else "lists-all-ticked" if found.items else "lists-empty"
    return "\n- ".join([_sentence(key, found, [], language), *map(literal, left)])
