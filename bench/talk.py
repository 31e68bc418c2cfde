"""Play mixed talk with the whole agent, or with the bare model, and print it for a reader to judge.

The model is that of MUSTER_EXPERTS. For a figure, give a file that nothing was tuned on.
"""

import argparse
import asyncio
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from functools import partial
from pathlib import Path

import httpx
import yaml
from loguru import logger

from agent_app.llm.experts import Expert, parse_experts
from bench.conversation.player import player
from bench.conversation.report import reply_lines
from bench.conversation.scoring import Reply
from fleet.base.frozen import Frozen
from fleet.home.settings import load_settings

MIXED_TALK = Path(__file__).with_suffix(".yaml")
_BARE = {"temperature": 0, "max_tokens": 80}


class Turn(Frozen):
    """What the owner says, and what a right answer holds."""

    kind: str
    say: str
    right: str


class Talk(Frozen):
    """Each conversation begins with only these memories."""

    memories: tuple[str, ...] = ()
    conversations: tuple[tuple[Turn, ...], ...]


def read_talk(path: Path = MIXED_TALK) -> Talk:
    return Talk(**yaml.safe_load(path.read_bytes()))


async def _play(number: int, turns: Sequence[Turn], say: Callable[[str], Awaitable[Reply]]) -> None:
    for at, turn in enumerate(turns, 1):
        print(f"{number}.{at} ({turn.kind}) > {turn.say}", flush=True)
        began = time.perf_counter()
        print(*reply_lines(await say(turn.say)), sep="\n")
        print(f"    [{time.perf_counter() - began:.0f} s; expected: {turn.right}]\n", flush=True)


async def _with_agent(
    chosen: Mapping[int, Sequence[Turn]], experts: Sequence[str], memories: Sequence[str]
) -> None:
    async with player(*experts) as owner:
        owner.memories = memories
        for number, turns in chosen.items():
            await _play(number, turns, await owner.begin())


async def _with_bare_model(chosen: Mapping[int, Sequence[Turn]], expert: Expert) -> None:
    key = expert.key_file and expert.key_file.read_text(encoding="utf-8").strip()
    headers = {"Authorization": f"Bearer {key}"} if key else {}

    async def say(history: list[dict[str, str]], text: str) -> Reply:
        history.append({"role": "user", "content": text})
        body = {"model": expert.model or expert.name, "messages": history, **_BARE}
        async with httpx.AsyncClient(headers=headers, timeout=3600, trust_env=False) as client:
            response = await client.post(f"{expert.base_url}/chat/completions", json=body)
        choice = response.raise_for_status().json()["choices"][0]
        answer = choice["message"]["content"] or ""
        history.append({"role": "assistant", "content": answer})
        return Reply(
            answer + (" [cut off]" if choice["finish_reason"] == "length" else ""), intent="talk"
        )

    for number, turns in chosen.items():
        await _play(number, turns, partial(say, [{"role": "system", "content": "Answer briefly."}]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path, nargs="?", default=MIXED_TALK)
    parser.add_argument("--bare", action="store_true", help="plain chat with the first model")
    parser.add_argument("--first", type=int, default=1, metavar="N", help="the first conversation")
    parser.add_argument("--last", type=int, metavar="N", help="the last conversation")
    given = parser.parse_args()
    logger.disable("pipecat")
    talk, experts = read_talk(given.file), load_settings().experts
    chosen = dict(enumerate(talk.conversations[given.first - 1 : given.last], given.first))
    if not given.bare:
        asyncio.run(_with_agent(chosen, experts, talk.memories))
    elif experts:
        asyncio.run(_with_bare_model(chosen, parse_experts(experts)[0]))
    else:
        parser.error("--bare needs a model in MUSTER_EXPERTS")


if __name__ == "__main__":
    main()
