"""What the agent asks of a language model, by its size in billions of parameters. Pure."""

import re

PLANS_FROM = 0.5
"""From this size, a model writes one call under a grammar."""
ANSWERS_FROM = 0.99
"""From this size, it also answers general questions. Some "1B" models have just under a billion."""
DECIDES_FROM = 2.5
"""From this size, that call may run. SmolLM2 1.7B's were mostly wrong in our benchmarks."""
CALLS_TOOLS_FROM = 3.5
"""From this size, it calls tools freely instead; docs/reference/models.md cites the results."""
CONFIGURED_CALLS_TOOLS_FROM = 3.0
"""The same for a server that the owner has configured."""

TALK_START, PLANNER_TURN, TOOL_TURN = (44, 8), (50, 15), (200, 40)
"""The uncached and the generated tokens of a warm turn: until the first words of talk, and until
an action's call. The test of the lanes shows the actions' counts."""

_SIZE = re.compile(r"(?<![a-z0-9.])(\d{1,4}(?:\.\d+)?)b\b", re.IGNORECASE)


def billions_in(name: str) -> float | None:
    """The size that a model's name states, as in `qwen3:1.7b`."""
    return float(size[1]) if (size := _SIZE.search(name)) else None


def is_planner(billions: float | None, *, tools: bool, limit: float = CALLS_TOOLS_FROM) -> bool:
    """Whether a model is asked under a grammar. One of unknown size does not."""
    size = billions or 0
    return size >= PLANS_FROM and not (tools and size >= limit)
