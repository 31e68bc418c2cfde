"""A small model's fixed prompt, and the notation of its calls."""

import json
from collections.abc import Iterable
from functools import cache
from pathlib import Path

from agent_app.intents.formats import Strict, read_file


class Prompt(Strict):
    instruction: str
    names: dict[str, str]
    attributes: tuple[str, ...]
    examples: dict[str, str]

    def name(self, own: str) -> str:
        return self.names.get(own, own)

    @property
    def prefix(self) -> list[dict[str, str]]:
        """The messages that start every request."""
        turns = [("system", self.instruction.format(attributes=", ".join(self.attributes)))]
        for said, call in self.examples.items():
            turns += [("user", said), ("assistant", call)]
        return [{"role": role, "content": text} for role, text in turns]


@cache
def prompt() -> Prompt:
    return read_file(Path(__file__).with_name("planner.yaml"), Prompt)


def gbnf(calls: Iterable[str]) -> str:
    """A llama.cpp grammar that admits exactly these calls."""
    return "root ::= " + " | ".join(json.dumps(call, ensure_ascii=False) for call in calls)
