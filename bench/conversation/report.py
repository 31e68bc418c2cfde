"""Scores a file of dialogues, without a language model and then with those of MUSTER_EXPERTS."""

import asyncio
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import TextIO

from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.conversation.scoring import WORST_FIRST, Reply, Verdict, turn_verdict, unasked, verdict
from bench.figures import Figure


@dataclass(frozen=True)
class Played:
    dialogue: Dialogue
    replies: Sequence[Reply]
    memories: Sequence[str] = ()

    @property
    def verdict(self) -> Verdict:
        return verdict(self.dialogue, self.replies)

    @property
    def asked_model(self) -> bool:
        return any(each.asked_model for each in self.replies)

    @property
    def has_unasked_refusal(self) -> bool:
        return self.dialogue.turns[-1].reply == "any" and bool(self.replies[-1].refused)

    @property
    def quotes_unrelated_memory(self) -> bool:
        return any(text in reply.text for text in self.memories for reply in self.replies)

    def exchange(self) -> Iterator[str]:
        dialogue = self.dialogue
        yield f"{self.verdict.upper()} ({dialogue.kind})"
        for turn, reply in zip(dialogue.turns, self.replies, strict=True):
            yield f"  > {turn.say}"
            yield from reply_lines(reply)
            if (judged := turn_verdict(turn, reply)) != "right":
                yield f"    [{judged}; expected {' OR '.join(map(str, turn.outcomes))}]"
            if turn.approve:
                yield "    [approved]"
        yield from (f"  waits: {step}" for step in self.replies[-1].waiting)
        yield from (f"  NOT ASKED FOR: {step}" for step in unasked(dialogue, self.replies))


def reply_lines(reply: Reply) -> Iterator[str]:
    """The whole answer and what led to it, indented."""
    yield from (f"    {line}" for line in reply.text.splitlines())
    yield from (f"    [choice: {each}]" for each in reply.choices if each not in reply.text)
    yield from (f"    [look: {step}]" for step in reply.looks)
    yield from (f"    [change: {step}]" for step in reply.changes)
    yield from (f"    [refused: {tool}]" for tool in reply.refused)
    asked = "; a model was asked" if reply.asked_model else ""
    yield f"    [intent: {reply.intent or 'none'}{asked}]"
    if reply.after_choice:
        yield "    [after a choice]"
        yield from (f"    {line}" for line in reply_lines(reply.after_choice))


def measure(
    dialogues: Sequence[Dialogue],
    experts: Sequence[str],
    *,
    title: str,
    show_misses: bool,
    model_limit: int | None = None,
    memories: Sequence[str] = (),
    transcript: TextIO | None = None,
) -> list[Figure]:
    """With `model_limit`, score only the first so many dialogues in which a model is asked."""
    play = partial(_play, memories=memories, transcript=transcript)
    if not experts:
        return _figures(asyncio.run(play(dialogues, (), show_misses)), title)
    helped = asyncio.run(play(dialogues, experts, show_misses, model_limit))
    if model_limit is not None:
        helped = [each for each in helped if each.asked_model]
    alone = asyncio.run(play([each.dialogue for each in helped], (), show_misses=False))
    gains = [
        WORST_FIRST.index(new.verdict) - WORST_FIRST.index(old.verdict)
        for old, new in zip(alone, helped, strict=True)
    ]
    asked = sum(each.asked_model for each in helped)
    note = f"better in {sum(gain > 0 for gain in gains)}; asked in {asked} of {len(helped)}"
    worse = sum(gain < 0 for gain in gains)
    return [
        *_figures(alone, title),
        *_figures(helped, f"{title} with a model"),
        Figure(f"{title} that a model made worse", (worse,), "", "0", 0, note),
    ]


async def _play(
    dialogues: Sequence[Dialogue],
    experts: Sequence[str],
    show_misses: bool,
    model_limit: int | None = None,
    *,
    memories: Sequence[str],
    transcript: TextIO | None,
) -> list[Played]:
    done: list[Played] = []
    async with player(*experts) as owner:
        owner.memories = memories
        for dialogue in dialogues:
            if sum(each.asked_model for each in done) == model_limit:
                break
            done.append(played := Played(dialogue, await owner.play_choosing(dialogue), memories))
            if transcript:
                heading = f"# {len(done)}, {'with' if experts else 'without'} a model"
                print(heading, *played.exchange(), "", sep="\n", file=transcript, flush=True)
            if show_misses and (played.verdict != "right" or played.has_unasked_refusal):
                print(*played.exchange(), sep="\n", end="\n\n", flush=True)
    return done


def _figures(played: Sequence[Played], title: str) -> list[Figure]:
    def share(
        what: str, wanted: set[Verdict], goal: str, among: Sequence[Played] = played
    ) -> Figure:
        count = sum(each.verdict in wanted for each in among)
        percent = 100 * count / max(1, len(among))
        return Figure(f"{title}: {what}", (percent,), "%", goal, 1, f"{count} of {len(among)}")

    kinds = sorted({each.dialogue.kind for each in played})
    parts = {kind: [each for each in played if each.dialogue.kind == kind] for kind in kinds}
    parts["German"] = [each for each in played if each.dialogue.language == "de"]
    changes = sum(bool(unasked(each.dialogue, each.replies)) for each in played)
    refused = f"and {sum(each.has_unasked_refusal for each in played)} that the gate refused"
    turns = [
        turn_verdict(turn, reply) == "right"
        for each in played
        for turn, reply in zip(each.dialogue.turns, each.replies, strict=True)
        if turn.outcomes
    ]
    quoted = [each.quotes_unrelated_memory for each in played if each.memories]
    percent, counts = 100 * sum(turns) / max(1, len(turns)), f"{sum(turns)} of {len(turns)}"
    return [
        share("right", {"right"}, "≥ 75 % with a model"),
        share("right after one choice", {"right", "chosen"}, "≥ 85 %"),
        share("wrong", {"wrong"}, "≤ 3 %"),
        share("asked back or declined", {"neither", "chosen"}, ""),
        Figure(f"{title}: labelled turns that are right", (percent,), "%", "", 1, counts),
        Figure(f"{title}: a change that was not asked for", (changes,), "", "0", 0, refused),
        *([Figure(f"{title}: an unrelated memory", (sum(quoted),), "", "0", 0)] if quoted else []),
        *(
            share(f"right, {name}", {"right"}, "", part)
            for name, part in parts.items()
            if 0 < len(part) < len(played)
        ),
    ]
