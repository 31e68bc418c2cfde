"""Measure how often the few tools that a small model gets include the one that a sentence needs."""

import asyncio
import sys
import tempfile
from pathlib import Path

import yaml

from agent_app.intents.matcher import Matcher
from agent_app.memory.embedder import choose_embedder
from agent_app.tools.selection import ToolSelector
from agent_app.tools.toolbox import Toolbox
from fleet.settings import Settings
from tests.support.meaning import embedding_cache
from tests.support.released import unconnected_tools


async def report(settings: Settings) -> None:
    table = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())
    box, cache = Toolbox(unconnected_tools(settings)), settings.cache_dir / "tools"
    selector = ToolSelector(choose_embedder(settings), Matcher.load(), cache, seconds=900)
    for language, part in ("en", slice(-1)), ("de", slice(-1, None)):
        cases = [(tool, text) for tool, texts in table.items() for text in texts[part]]
        for before in "", "tell me a joke":
            missed = [
                text for tool, text in cases if tool not in await selector.select(box, text, before)
            ]
            found = f"{len(cases) - len(missed)} of {len(cases)}"
            sys.stdout.write(
                f"{settings.embedder}, {language}, after {before!r}: {found}; missed {missed}\n"
            )


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as home:
        for kind in "auto", "off":
            asyncio.run(
                report(Settings(home=Path(home), cache_dir=embedding_cache(), embedder=kind))
            )
