"""The drawer's tools. Their answers quote, so no model reads a letter or invents a value."""

import asyncio
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import groupby

from babel.dates import format_date
from babel.numbers import format_currency

from agent_app.approvals.tool import FILLED_IN, Arguments, ToolSet, takes, titled, tool
from agent_app.errors import ToolRefused, UnknownLetter, translated
from agent_app.markdown_text import literal
from agent_app.records import Caller, ToolResult
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.drawer.letters import Letter, Passage
from agent_app.tools.drawer.ranking import Hit, answering
from agent_app.tools.drawer.store import Drawer
from agent_app.tools.drawer.sums import Addend, addends, totals
from agent_app.tools.drawer.words import Asked, read_question
from catalogue.operation import Risk
from fleet.base.messages import fold, join_and, localized, translate

KEEP, SEARCH, REMOVE = "keep_letter", "search_drawer", "remove_letter"
_QUESTION = {"type": "string", "maxLength": 2000, "description": "By default it lists them"}
_NAME = {"type": "string", "minLength": 1, "maxLength": 220}
_NAMES = {"type": "array", "items": _NAME, "description": "By default the newest file"}
_LISTED = 10
_KEEPING_SECONDS = 840.0  # a turn ends after 900


class DrawerTools(ToolSet):
    def __init__(self, drawer: Drawer) -> None:
        self._drawer = drawer

    @tool(takes({"names": _NAMES}), timeout=_KEEPING_SECONDS)
    async def keep_letter(self, given: Arguments, caller: Caller) -> ToolResult:
        """Keep attached files in the drawer, where any conversation finds them."""
        _require_owner(caller)
        if caller.tainted:
            raise localized(ToolRefused, "drawer-tainted")
        workspace, lines, kept = Workspace(self._drawer.settings, caller.conversation), [], []
        if not (names := given.get("names") or [*await asyncio.to_thread(workspace.written)][:1]):
            raise localized(ToolRefused, "drawer-nothing-attached")
        for name in names:
            try:
                data = await asyncio.to_thread(workspace.read, name)
                letter, is_new = await self._drawer.keep(name, data)
            except ToolRefused as error:
                lines.append(f"{translated(error, caller.language).detail} {error.remedy}")
                continue
            key = "drawer-kept" if is_new else "drawer-known"
            lines.append(translate(key, caller.language, name=literal(letter.name)))
            kept.append(letter.id)
        return ToolResult(ok=len(kept) == len(names), text="\n\n".join(lines), data={"kept": kept})

    @tool(takes({"question": _QUESTION, "letters": FILLED_IN}))
    async def search_drawer(self, given: Arguments, caller: Caller) -> ToolResult:
        """Quote what the owner's kept letters, bills and contracts say about a question."""
        _require_owner(caller)
        question, language = given.get("question", "").strip(), caller.language
        if not question:
            return ToolResult(ok=True, text=_listing(await self._drawer.letters(), language))
        among = [int(each) for each in given.get("letters", ()) if each.isdecimal()]
        if found := await addends(self._drawer, question, language):
            return ToolResult(ok=True, text=_sum(found, language), untrusted=True)
        asked, hits = read_question(question), await self._drawer.search(question, language, among)
        if not (hits := answering([each for each in hits if among or each.known], asked)):
            return ToolResult(ok=True, text=translate("drawer-not-found", language))
        quotes = [quote(each.letter, each.quoted, language) for each in hits]
        text = "\n\n".join([*_doubts(asked, hits, language), *quotes])
        return ToolResult(ok=True, text=text, untrusted=True)

    async def _settle(self, given: Arguments) -> Arguments:
        return {"name": (await self._named(given["name"])).name}

    @tool(
        takes({"name": _NAME}, "name"), Risk.WRITE, settle=_settle, titled=titled("drawer-remove")
    )
    async def remove_letter(self, given: Arguments, caller: Caller) -> ToolResult:
        """Delete a letter from the drawer, by its file's name."""
        _require_owner(caller)
        letter = await self._drawer.remove((await self._named(given["name"])).id)
        text = translate("drawer-removed", caller.language, name=literal(letter.name))
        return ToolResult(ok=True, text=text)

    async def _named(self, name: str) -> Letter:
        letters = await self._drawer.letters()
        alike = [each for each in letters if fold(each.name) == fold(name)]
        if found := [each for each in alike if each.name == name] or alike:
            return found[0]
        raise localized(UnknownLetter, "drawer-unknown")


def quote(letter: Letter, passages: Sequence[Passage], language: str) -> str:
    """Passages as Markdown, each page's under a line that names the file and the page. Pure."""
    blocks = []
    for _, on_page in groupby(passages, key=lambda each: each.page):
        first, *rest = on_page
        text = first.text
        for before, each in zip([first, *rest], rest, strict=False):
            gap = " … " if each.number > before.number + 1 else " "
            text += f"{gap if gap.strip() or text[-1] in '.,:!?' else ' · '}{each.text}"
        blocks.append(f"{_source(letter, first, language)}:\n> {literal(text)}")
    is_recognised = any(each.is_recognised for each in passages)
    return "\n\n".join([*blocks, *[translate("drawer-recognised", language)][:is_recognised]])


def _source(letter: Letter, passage: Passage, language: str) -> str:
    return translate("drawer-source", language, name=literal(letter.name), page=passage.page)


def _doubts(asked: Asked, hits: Sequence[Hit], language: str) -> Iterator[str]:
    """Why the quotation may not be the answer."""
    hit, is_of_several = hits[0], asked.has("joining") or hits[1:]
    if asked.has("summing") and is_of_several and asked.kinds[:1] in {(), ("amount",)}:
        yield translate("drawer-no-sum", language)
    elif hit.missing:
        yield translate("drawer-missing", language, thing=literal(hit.missing[0]))
    elif asked.kinds[:1] in {("amount",), ("date",)} and not hit.has_value:
        yield translate("drawer-no-value", language)


def _sum(found: Sequence[Addend], language: str) -> str:
    def money(value: Decimal, currency: str) -> str:
        return format_currency(value, currency, locale=language)

    total = join_and([money(value, sign) for sign, value in totals(found).items()], language)
    lines = [translate("drawer-sum", language, total=total, count=len(found))]
    for letter, passage, amount in found:
        source, value = _source(letter, passage, language), money(amount.value, amount.currency)
        lines.append(f"- {value}: {source}: “{literal(passage.text)}”")
    is_recognised = any(each.passage.is_recognised for each in found)
    return "\n".join([*lines, *[f"\n{translate('drawer-recognised', language)}"][:is_recognised]])


def _listing(letters: Sequence[Letter], language: str) -> str:
    lines = [
        f"- {literal(each.name)} ({format_date(each.day, locale=language)})"
        for each in letters[:_LISTED]
    ]
    heading = translate("drawer-listing", language, count=len(letters), shown=len(lines))
    return "\n".join([heading, *lines])


def _require_owner(caller: Caller) -> None:
    """Refuse a room. The gate allows its operator role, but anyone can speak in a room."""
    if not caller.is_owner:
        raise localized(ToolRefused, "drawer-not-in-rooms")
