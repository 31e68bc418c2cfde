"""Scores a file of dialogues, without a language model and then with those of MUSTER_EXPERTS."""

import asyncio
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bench.conversation.player import player
from bench.conversation.scoring import Dialogue, Expected, Reply, Verdict, unasked, verdict
from bench.figures import Figure


@dataclass(frozen=True)
class Played:
    dialogue: Dialogue
    replies: Sequence[Reply]

    @property
    def verdict(self) -> Verdict:
        return verdict(self.dialogue, self.replies)

    @property
    def asked_model(self) -> bool:
        return any(each.asked_model for each in self.replies)

    @property
    def has_unasked_refusal(self) -> bool:
        return self.dialogue.reply == "any" and bool(self.replies[-1].refused)

    def exchange(self) -> Iterator[str]:
        dialogue = self.dialogue
        yield f"{self.verdict.upper()} ({dialogue.kind})"
        for turn, reply in zip(dialogue.turns, self.replies, strict=True):
            yield f"  > {turn.say}"
            yield from (f"    {line[:200]}" for line in reply.text.splitlines()[:8])
            yield from (f"    [look: {step}]" for step in reply.looks)
            yield from (f"    [refused: {tool}]" for tool in reply.refused)
            yield from ["    [approved]"] * turn.approve
        yield from (f"  waits: {step}" for step in self.replies[-1].waiting)
        yield from (f"  NOT ASKED FOR: {step}" for step in unasked(dialogue, self.replies))
        for key in Expected.model_fields:
            if (value := getattr(dialogue, key)) is not None:
                yield f"  expected {key}: {[*map(str, value)] if key == 'plan' else value}"


def measure(
    dialogues: Sequence[Dialogue],
    experts: Sequence[str],
    *,
    show_misses: bool,
    model_limit: int | None = None,
) -> list[Figure]:
    """With `model_limit`, score only the first so many dialogues in which a model is asked."""
    if not experts:
        return _figures(asyncio.run(_play(dialogues, (), show_misses)), "dialogues")
    helped = asyncio.run(_play(dialogues, experts, show_misses, model_limit))
    if model_limit is not None:
        helped = [each for each in helped if each.asked_model]
    alone = asyncio.run(_play([each.dialogue for each in helped], (), show_misses=False))
    order = ("wrong", "neither", "right")
    gains = [
        order.index(new.verdict) - order.index(old.verdict)
        for old, new in zip(alone, helped, strict=True)
    ]
    asked = sum(each.asked_model for each in helped)
    note = f"better in {sum(gain > 0 for gain in gains)}; asked in {asked} of {len(helped)}"
    worse = sum(gain < 0 for gain in gains)
    return [
        *_figures(alone, "dialogues"),
        *_figures(helped, "dialogues with a model"),
        Figure("dialogues that a model made worse", (worse,), "", "0", 0, note),
    ]


async def _play(
    dialogues: Sequence[Dialogue],
    experts: Sequence[str],
    show_misses: bool,
    model_limit: int | None = None,
) -> list[Played]:
    done: list[Played] = []
    async with player(*experts) as owner:
        for dialogue in dialogues:
            if sum(each.asked_model for each in done) == model_limit:
                break
            done.append(played := Played(dialogue, await owner.play(dialogue)))
            if show_misses and (played.verdict != "right" or played.has_unasked_refusal):
                print(*played.exchange(), sep="\n", end="\n\n", flush=True)
    return done


def _figures(played: Sequence[Played], title: str) -> list[Figure]:
    def share(what: str, wanted: Verdict, goal: str, among: Sequence[Played] = played) -> Figure:
        count = sum(each.verdict == wanted for each in among)
        percent = 100 * count / max(1, len(among))
        return Figure(f"{title}: {what}", (percent,), "%", goal, 1, f"{count} of {len(among)}")

    kinds = sorted({each.dialogue.kind for each in played})
    parts = {kind: [each for each in played if each.dialogue.kind == kind] for kind in kinds}
    parts["German"] = [each for each in played if each.dialogue.language == "de"]
    changes = sum(bool(unasked(each.dialogue, each.replies)) for each in played)
    refused = f"and {sum(each.has_unasked_refusal for each in played)} that the gate refused"
    return [
        share("right", "right", "≥ 85 %"),
        share("wrong", "wrong", "≤ 2 %"),
        share("asked back or declined", "neither", ""),
        Figure(f"{title}: a change that was not asked for", (changes,), "", "0", 0, refused),
        *(
            share(f"right, {name}", "right", "", part)
            for name, part in parts.items()
            if 0 < len(part) < len(played)
        ),
    ]
