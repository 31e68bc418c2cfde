"""Choosing the language model from the chat."""

import asyncio
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from agent_app.approvals.tool import Tool
from agent_app.errors import ToolFailed
from agent_app.records import Caller, Origin, ToolResult
from agent_app.tools.cluster.local_model import make_tools
from catalogue.operation import Risk
from fleet.home.keys import KeyRole
from fleet.home.settings import Settings
from fleet.models.local_expert import (
    LocalExpertState,
    LocalExpertStatus,
    ModelOffer,
    lock_path,
    read_choice,
    write_status,
)
from standalone.base import locks
from standalone.base.errors import InvalidRequest

OFFERS = tuple(
    ModelOffer(
        name=name, title=name.title(), licence="MIT", bytes=480_000_000, tools=True, fetched=here
    )
    for name, here in (("small", True), ("large", False))
)


@pytest.fixture
def settings(tmp_path: Path) -> Iterator[Settings]:
    """The settings of a home whose local expert serves `small`."""
    status = LocalExpertStatus(
        state=LocalExpertState.SERVING,
        model="small",
        since=datetime.now(UTC),
        offers=OFFERS,
        why="It is quick.",
    )
    write_status(tmp_path, status)
    with locks.hold(lock_path(tmp_path), what="the expert", timeout=1):
        yield Settings(home=tmp_path, local_expert=True, experts=())


def caller(language: str = "en") -> Caller:
    return Caller(
        requester="me",
        role=KeyRole.OPERATOR,
        conversation="c",
        turn="t",
        origin=Origin.CHAT,
        language=language,
    )


def run(tool: Tool, arguments: dict[str, str], who: Caller) -> ToolResult:
    async def call() -> ToolResult:
        return await tool.run(arguments, who)

    return asyncio.run(call())


def test_a_model_is_chosen_from_the_chat(settings: Settings):
    """The choice is written where the local expert reads it; the answer says what happens now."""
    look, use = make_tools(settings)
    assert "small answers. It is quick." == run(look, {}, caller()).text
    assert Risk.WRITE is use.risk({"model": "large"})
    said = run(use, {"model": "Large"}, caller("de"))
    assert "Large wird geholt (480 MB). Bis dahin antwortet das jetzige Modell." == said.text
    assert "large" == read_choice(settings.home)
    run(use, {"model": "auto"}, caller())
    assert read_choice(settings.home) is None
    with pytest.raises(InvalidRequest, match="Did you mean small"):
        run(use, {"model": "smal"}, caller())


def test_where_other_experts_are_named_there_is_nothing_to_choose(settings: Settings):
    """The answer names the setting."""
    look, _ = make_tools(settings.model_copy(update={"experts": ("a=http://a",)}))
    with pytest.raises(ToolFailed, match="MUSTER_EXPERTS"):
        run(look, {}, caller())
