"""Records dialogues turn by turn, without a model and with a fixed clock.

Two records of the same file are equal unless the agent's behaviour has changed.
"""

import re
from collections.abc import Iterator, Sequence
from typing import TextIO

from bench.conversation.fixed_clock import fixed_clock
from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.conversation.report import Played, reply_lines
from bench.conversation.scoring import unasked

# Ids and ports differ from run to run.
_RANDOM = re.compile(r"\b[0-9a-f]{8}[0-9a-f-]*\b|(?<=127\.0\.0\.1:)\d+|(?<=muster-bench-)\w+")


async def record(dialogues: Sequence[Dialogue], out: TextIO, memories: Sequence[str] = ()) -> None:
    with fixed_clock():
        async with player() as owner:
            owner.memories = memories
            for number, dialogue in enumerate(dialogues, 1):
                lines = _lines(number, Played(dialogue, await owner.play(dialogue)))
                print(_RANDOM.sub("*", "\n".join(lines)), end="\n\n", file=out, flush=True)


def _lines(number: int, played: Played) -> Iterator[str]:
    yield f"# {number}: {played.verdict}"
    for turn, reply in zip(played.dialogue.turns, played.replies, strict=True):
        yield f"  > {turn.say}"
        yield from reply_lines(reply)
        yield from (f"    [waits: {step}]" for step in reply.waiting)
    yield from (f"  NOT ASKED FOR: {step}" for step in unasked(played.dialogue, played.replies))
