"""The whole agent has a real llama.cpp read a question while it is typed."""

import asyncio
import logging
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import patch

import httpx
import pytest

from agent_app.conversation.drafts import finished_words
from agent_app.conversation.talk import TALK_PREFIX
from agent_app.llm.experts import Expert
from agent_app.records import HOME_ONLY
from fleet.home.keys import KeyRole
from tasks.models.local.server import prefix_options
from tests.conftest import free_port
from tests.support.agent import Stage, agent_settings, meta_of, run_agent
from tests.support.llama_server import SMALL_MODEL, LlamaServer, llama_server
from tests.support.meaning import embedding_cache
from tests.support.own_server import (
    as_member,
    member_router,
    requests_begun,
    tokens_read,
    whole_log,
)
from tests.support.waiting import until

pytestmark = pytest.mark.timeout(600)
QUESTION = (
    "My grandmother always said that bread tastes better when the dough has rested overnight. "
    "Why does a slow rise change the flavour so much?"
)
SHORT = [{"role": "system", "content": "Be brief."}]
LAST_WORD_AND_TEMPLATE = 8
# Left to itself, so small a model sometimes answers with a keyword, which hands the turn over.
SAYS_YES = {"logit_bias": [["Yes", 100.0]], "max_tokens": 1}


@pytest.fixture
def server(tmp_path: Path) -> Iterator[LlamaServer]:
    options = ["--threads", "1", *prefix_options(tmp_path / "saved")]
    with llama_server(SMALL_MODEL, free_port(), options=options) as started:
        yield started


@pytest.mark.parametrize(
    ("draft", "words"),
    [
        ("why is", ""),
        ("why is the sk", "why is the"),
        (" why is\nthe sky ", "why is\nthe sky"),
        ("is it so?", "is it so?"),
    ],
)
def test_an_unfinished_word_is_held_back(draft: str, words: str) -> None:
    assert words == finished_words(draft)


def test_only_the_last_word_is_left_and_a_draft_leaves_no_trace(
    tmp_path: Path, server: LlamaServer, caplog: pytest.LogCaptureFixture
) -> None:
    sent, done, send = list[str](), list[str](), httpx.AsyncClient.send

    async def record(client: httpx.AsyncClient, request: httpx.Request, **how: bool) -> object:
        sent.append(request.content.decode())
        response = await send(client, request, **how)  # type: ignore[arg-type]
        done.append(request.content.decode())
        return response

    async def types(stage: Stage, text: str, last_read: str) -> None:
        await stage.services.conversations.draft("main", text, role=KeyRole.OPERATOR, outside=True)
        # The turn would cancel a piece that is sent, but not yet read.
        await until("its reading", lambda: any(f'{last_read}","n_predict":0' in s for s in done))

    async def scene(stage: Stage) -> None:
        await stage.services.pipelines.understanding.model.prepare()
        expert = await as_member(stage.services.router, server.url, tools=False)
        await stage.services.router.prefixes.restore(expert, TALK_PREFIX)
        await types(stage, "unsent zebra password=hunter2hunter2 and then so", "and then")
        await types(stage, QUESTION[:-2], "flavour so")
        before = len(tokens_read(server))
        _, signals = await stage.says(QUESTION, seconds=300)
        assert "talk" == meta_of(signals)["intent"]
        (left,) = tokens_read(server)[before:]
        assert left <= LAST_WORD_AND_TEMPLATE

    caplog.set_level(logging.DEBUG)
    values = {"embedder": "auto", "cache_dir": embedding_cache(), "agent_debug": True}
    with (
        patch.object(Expert, "billions", 3.0),  # a smaller model gets no conversation
        patch("agent_app.conversation.planner.Planner.read_ahead"),
        patch("agent_app.pipeline.builder.talk_options", return_value=SAYS_YES),
        patch.object(httpx.AsyncClient, "send", record),
    ):
        run_agent(agent_settings(tmp_path / "home", **values), scene)
    assert "hunter2" not in "".join(sent)
    files = [each.read_bytes() for each in (tmp_path / "home").rglob("*") if each.is_file()]
    assert b"zebra" not in b"".join([*files, caplog.text.encode(), whole_log(server).encode()])


def test_a_draft_goes_to_no_connected_server_and_evicts_no_other_lane(
    tmp_path: Path, server: LlamaServer
) -> None:
    async def scene() -> None:
        async with member_router(tmp_path, server, f"connected={server.url}") as router:

            async def requests_for_draft(excluded: str) -> int:
                before = requests_begun(server)
                await router.read_draft(
                    [*SHORT, {"role": "user", "content": QUESTION}],
                    QUESTION,
                    conversation="c",
                    reach=HOME_ONLY,
                    excluded=frozenset({excluded}),
                    prefix=SHORT,
                )
                return requests_begun(server) - before

            await until("its slots", lambda: router.roster.named(["connected"])[0].slots)
            assert 0 == await requests_for_draft(excluded="a")
            assert 0 < await requests_for_draft(excluded="connected")
            for lane in ("Plan.", "Act."):
                messages = [{"role": "system", "content": lane}]
                await router.prefixes.restore(router.roster.named(["a"])[0], messages)
            assert 0 == await requests_for_draft(excluded="connected")

    asyncio.run(scene())
