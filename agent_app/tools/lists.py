"""The tools for lists. Each confirmation is written from what the database holds afterwards."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from agent_app.approvals.tool import Arguments, Tool, ToolSet, takes, tool
from agent_app.errors import ToolRefused
from agent_app.lists.store import Edit, Lists, Outcome
from agent_app.lists.words import TODO, ListName, fitting, items_in, list_named
from agent_app.markdown_text import literal
from agent_app.records import Caller, ToolResult
from fleet.base.messages import join_and, localized, translate
from fleet.home.keys import KeyRole

_LIST = {"list": {"type": "string", "maxLength": 100, "description": "Its name, if one was said."}}
_ITEMS = takes({"items": {"type": "string", "minLength": 1, "maxLength": 4000}} | _LIST, "items")


@dataclass(frozen=True)
class ListTools(ToolSet):
    lists: Lists

    @tool(_ITEMS)
    async def add_to_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Add items to a list, such as the shopping list."""
        _require_untainted(caller)
        added = await self.lists.add(_name(given), items_in(given["items"]), caller.conversation)
        return _result("add", added, caller.language)

    @tool(takes(_LIST))
    async def read_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Say what is on a list."""
        found = await self.lists.read(_name(given), caller.conversation)
        text = _contents(found, caller.language)
        if not found.items and await self.lists.all():
            text += f"\n\n{await self._overview(caller.language)}"
        return ToolResult(ok=True, text=text, data=_data(found))

    @tool(_ITEMS)
    async def find_on_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Say whether items are on a list."""
        found = await self.lists.read(_name(given), caller.conversation)
        texts, said = [item.text for item in found.items], items_in(given["items"])
        hits = [found.items[at] for at in sorted({at for t in said for at in fitting(t, texts)})]
        parts = {
            "lists-found": [item.text for item in hits if not item.is_done],
            "lists-tick-needless": [item.text for item in hits if item.is_done],
            "lists-missing": [text for text in said if not fitting(text, texts)],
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

    @tool(takes(_LIST | {"only_ticked": {"type": "boolean"}}))
    async def clear_list(self, given: Arguments, caller: Caller) -> ToolResult:
        """Remove all items from a named list, or only the ticked ones."""
        _require_untainted(caller)
        only_ticked, language = given.get("only_ticked", False), caller.language
        if not (only_ticked or _name(given)):  # "the list" may be one in the model's last answer
            meant = await self.lists.read(None, caller.conversation)
            return ToolResult(ok=False, text=_sentence("lists-clear-which", meant, [], language))
        cleared = await self.lists.clear(_name(given), caller.conversation, only_ticked=only_ticked)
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
        texts = items_in(given["items"])
        edited = await self.lists.edit(edit, _name(given), texts, caller.conversation)
        return _result(edit, edited, caller.language)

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


def _name(given: Arguments) -> ListName | None:
    return list_named(given.get("list", ""))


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
    title = literal(outcome.name.title(language))
    return translate(key, language, list=title, items=join_and(quoted, language))


def _contents(found: Outcome, language: str) -> str:
    left = [item.text for item in found.items if not item.is_done]
    key = "lists-contents" if left else "lists-all-ticked" if found.items else "lists-empty"
    return "\n- ".join([_sentence(key, found, [], language), *map(literal, left)])
