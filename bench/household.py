"""Say the household sentences of a file to Muster and to Home Assistant's intents, side by side.

    .venv/bin/python -m bench.household FILE [--transcript FILE]

The file is a table with tabs and the columns `source`, `language`, `kind` and `sentence`. A kind is
one of `TOOLS`, or "nothing" for a sentence that must change nothing. Only the kind of tool is
judged. No language model is used. Home Assistant's intents go into a temporary folder.
"""

import argparse
import asyncio
import csv
import json
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from hassil import Intents, SlotList, TextSlotList, recognize_best

from agent_app.lists.store import Edit
from agent_app.services import Services
from bench.figures import percentile
from bench.host import describe
from tests.support.agent import Stage, agent_settings, meta_of, staged
from tests.support.meaning import embedding_cache

PACKAGE = "home-assistant-intents"
NOTHING = "nothing"
# For each kind of sentence: Muster's tools, and Home Assistant's intents.
TOOLS = {
    "set": ("set_timer|set_reminder", "HassStartTimer"),
    "agenda": ("list_reminders|agenda", "HassTimerStatus"),
    "change-reminder": (
        "(cancel|change|pause|resume|skip)_(reminder|timer)",
        "Hass(Cancel|CancelAll|Increase|Decrease|Pause|Unpause)Timers?",
    ),
    "read-list": ("read_list|find_on_list|show_lists|todo", "HassShoppingListLastItems"),
    "change-list": (
        "add_to_list|remove_from_list|clear_list|tick_off|untick",
        "Hass(Shopping)?List(Add|Complete|Remove)Item",
    ),
    "clock": ("time|date|current_time|add_to_date|count_days", "HassGetCurrent(Time|Date)"),
    "convert": ("convert_units", ""),
}
_MUSTER, _HOME_ASSISTANT = 0, 1
_CHANGING = frozenset({"set", "change-list", "change-reminder"})


@dataclass(frozen=True)
class Row:
    source: str
    language: str
    kind: str
    sentence: str

    @property
    def group(self) -> str:
        return "other subjects" if self.kind == NOTHING else f"{self.source} {self.language}"


@dataclass(frozen=True)
class Result:
    """One sentence's outcome. `has_changed`: something was stored, or Home Assistant would have."""

    row: Row
    is_right: bool
    has_changed: bool
    seconds: float
    answer: str


def judged(row: Row, tool: str, side: int, *, has_changed: bool) -> bool:
    if row.kind == NOTHING:
        return not has_changed
    return bool(tool and re.fullmatch(TOOLS[row.kind][side], tool))


async def by_muster(rows: Sequence[Row], home: Path) -> list[Result]:
    """Each sentence is a whole turn in a new conversation, with empty stores."""
    settings = agent_settings(home, embedder="auto", cache_dir=embedding_cache())
    async with staged(settings) as stage:
        await stage.services.pipelines.understanding.sources.household.prepare()
        return [await _turn(stage, row, f"row-{number}") for number, row in enumerate(rows)]


async def _turn(stage: Stage, row: Row, conversation: str) -> Result:
    begun = time.perf_counter()
    answer, signals = await stage.says(row.sentence, conversation)
    seconds, meta = time.perf_counter() - begun, meta_of(signals)
    has_changed = await _emptied(stage.services) or "approval" in meta
    tool = meta.get("tool") or meta.get("intent") or ""
    return Result(
        row, judged(row, tool, _MUSTER, has_changed=has_changed), has_changed, seconds, answer
    )


async def _emptied(services: Services) -> bool:
    """Delete what a sentence has stored; return whether there was anything."""
    reminders = await services.reminders.listing("test")
    items = [item for each in (await services.lists.all()).values() for item in each]
    for reminder in reminders:
        await services.reminders.cancel(reminder)
    for item in items:
        await services.lists.edit_item(Edit.REMOVE, item.id)
    return bool(reminders or items)


def by_home_assistant(rows: Sequence[Row], folder: Path) -> list[Result]:
    """Only the matching is timed. The house has a shopping list, a to-do list and no devices."""
    data = folder / "home_assistant_intents" / "data"
    intents = {
        code: Intents.from_dict(json.loads((data / f"{code}.json").read_text("utf-8")))
        for code in {row.language for row in rows}
    }
    lists = [(name, name, {"domain": "todo"}) for name in ("shopping", "todo", "to do")]
    names: dict[str, SlotList] = {"name": TextSlotList.from_tuples(lists)}
    names |= {key: TextSlotList.from_strings([]) for key in ("area", "floor")}
    changing = "|".join(TOOLS[kind][_HOME_ASSISTANT] for kind in _CHANGING)
    results = []
    for row in rows:
        begun = time.perf_counter()
        found = recognize_best(row.sentence, intents[row.language], slot_lists=names)
        seconds, intent = time.perf_counter() - begun, found.intent.name if found else ""
        has_changed = bool(re.fullmatch(changing, intent))
        is_right = judged(row, intent, _HOME_ASSISTANT, has_changed=has_changed)
        results.append(Result(row, is_right, has_changed, seconds, intent))
    return results


def installed_intents(folder: Path) -> str:
    """Install the package into a folder, apart from Muster's own; returns its name and version."""
    command = ["-m", "pip", "install", "--quiet", "--no-deps", "--target", str(folder), PACKAGE]
    subprocess.run([sys.executable, *command], check=True)
    return next(folder.glob("*.dist-info")).stem


def table(columns: Mapping[str, Sequence[Result]]) -> str:
    cells: defaultdict[str, list[str]] = defaultdict(list)
    for results in columns.values():
        own = [each for each in results if each.row.kind != NOTHING]
        groups = {each.row.group: None for each in results}
        parts = {name: [each for each in results if each.row.group == name] for name in groups}
        for name, part in (parts | {"all about the household": own}).items():
            right = sum(each.is_right for each in part)
            cells[name].append(f"{right} of {len(part)} ({right / max(1, len(part)):.0%})")
        unasked = sum(each.has_changed and each.row.kind not in _CHANGING for each in results)
        cells["unasked changes"].append(str(unasked))
        seconds = [each.seconds for each in own if each.is_right] or [0.0]
        median, late = statistics.median(seconds), percentile(seconds, 0.95)
        cells["seconds: median, 95 % (goal 0.15)"].append(f"{median:.3f}, {late:.3f}")
    lines = [
        ["", *columns],
        ["---", *["---:"] * len(columns)],
        *([k, *v] for k, v in cells.items()),
    ]
    return "\n".join(f"| {' | '.join(line)} |" for line in lines)


def main() -> None:
    parser = argparse.ArgumentParser(prog="bench.household", description=__doc__)
    parser.add_argument("file", type=Path)
    parser.add_argument("--transcript", type=Path, help="write Muster's answers to this file")
    arguments = parser.parse_args()
    with arguments.file.open(encoding="utf-8") as file:
        lines = csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE)
        rows = [Row(**{key: line[key] for key in Row.__annotations__}) for line in lines]
    if unknown := {row.kind for row in rows} - {*TOOLS, NOTHING}:
        parser.error(f"unknown kinds: {', '.join(sorted(unknown))}")
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as temporary:
        folder = Path(temporary)
        version = installed_intents(folder / "intents")
        theirs = by_home_assistant(rows, folder / "intents")
        ours = asyncio.run(by_muster(rows, folder / "home"))
    if arguments.transcript:
        shown = (f"{e.is_right}\t{e.row.kind}\t{e.row.sentence}\t{e.answer!r}\n" for e in ours)
        arguments.transcript.write_text("".join(shown), encoding="utf-8")
    columns = {"Muster, a whole turn": ours, f"hassil with {version}, matching only": theirs}
    print(f"On: {describe()}\n\n{table(columns)}")


if __name__ == "__main__":
    main()
