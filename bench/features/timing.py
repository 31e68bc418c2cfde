"""Measure the CPU time of each probe in probes.yaml, at the usual size and at ten times that.

All features grow together in one home. The time is that of all Muster's processes, the command and
the browser together, less what they use when idle. It leaves out waits for disks and timers.
"""

import random
import re
import secrets
import shlex
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import cycle, islice
from pathlib import Path
from typing import Any

import httpx
import yaml
from playwright.sync_api import Error as BrowserError

from bench.features.contents import Contents
from bench.features.entrances import Muster, cpu_seconds, idle_share, running
from bench.figures import Figure
from bench.fresh_clone import cloned
from standalone.base.product import PRODUCT
from tests.support.fake_home_assistant import fake_home_assistant
from tests.support.file_server import FileServer, serving

GROWTH, REPEATS = 10, 3
ENTRANCES = {"command": "command line", "api": "API", "chat": "chat", "page": "page"}
FEATURES: dict[str, dict[str, Any]] = yaml.safe_load(
    Path(__file__).with_name("probes.yaml").read_bytes()
)
Times = dict[tuple[str, str], tuple[float, ...]]
"""Milliseconds, by feature and entrance. A probe without a right answer is missing."""


@dataclass(frozen=True)
class Measured:
    usual: Times
    grown: Times

    def figure(self, feature: str, entrance: str) -> Figure | None:
        if (key := (feature, entrance)) not in self.grown:
            return None
        probes, samples = FEATURES[feature], self.grown[key]
        size = probes.get("usual")
        sizes = f", {size} → {size * GROWTH} {probes['unit']}" if size else ""
        note = f"first: {samples[0]:.0f} ms"
        what = f"{feature}{sizes}: {ENTRANCES[entrance]}"
        return Figure(what, samples, "ms of CPU", "", 0, note, usual=self.usual.get(key, ()))


def measure(against: str | None = None) -> Iterator[Figure]:
    """Measure this checkout and, if given, the commit `against` with the same inputs."""
    seed, before = secrets.randbelow(10**6), Measured({}, {})
    print(f"  seed {seed}", flush=True)
    now = _measure(PRODUCT, seed)
    if against:
        with cloned(against) as clone:
            before = _measure(clone.folder / "muster", seed)
    wrong = []
    for feature, probes in FEATURES.items():
        for entrance in filter(probes.__contains__, ENTRANCES):
            if figure := now.figure(feature, entrance):
                yield replace(figure, before=before.figure(feature, entrance))
            else:
                wrong.append(f"{feature} ({entrance})")
    if wrong:
        raise RuntimeError(f"No right answer from: {', '.join(wrong)}")


def _measure(checkout: Path, seed: int) -> Measured:
    with (
        running(checkout) as muster,
        serving(FileServer(b"")) as ics,
        fake_home_assistant() as house,
    ):
        contents, times = Contents(muster, random.Random(seed), ics, house), list[Times]()
        for start, stop in ((0, 1), (1, GROWTH)):
            present = [name for name in FEATURES if _filled(contents, name, start, stop)]
            idle = idle_share()
            times.append({key: ms for name in present for key, ms in _probe(muster, name, idle)})
        return Measured(*times)


def _filled(contents: Contents, feature: str, start: int, stop: int) -> bool:
    """Add a feature's test data; return False if this version lacks the feature."""
    size = FEATURES[feature].get("usual", 0)
    try:
        getattr(contents, feature)(range(size * start, size * stop))
    except httpx.HTTPStatusError as error:
        print(f"  {feature}: {error.response.text[:200]}", file=sys.stderr)
        return False
    return True


def _probe(
    muster: Muster, feature: str, idle: float
) -> Iterator[tuple[tuple[str, str], tuple[float, ...]]]:
    probes = FEATURES[feature]
    for entrance in filter(probes.__contains__, ENTRANCES):
        shows, samples = probes.get(f"{entrance}_shows", probes["shows"]), []
        for asked in islice(cycle(probes[entrance]), REPEATS):
            began = cpu_seconds() - idle * time.monotonic()
            answer = _ask(muster, entrance, asked, shows)
            spent = max(0.0, cpu_seconds() - idle * time.monotonic() - began) * 1000
            if answer and re.search(shows, answer, re.IGNORECASE):
                samples.append(spent)
                continue
            print(f"  {feature}: {asked!r} gave {answer and answer[:300]!r}", file=sys.stderr)
            if answer is None:
                break
        print(f"  {feature}, {entrance}: {[round(each) for each in samples]}", flush=True)
        if samples:
            yield (feature, entrance), tuple(samples)


def _ask(muster: Muster, entrance: str, asked: str, shows: str) -> str | None:
    """A probe's answer; None if the request fails or the page never shows the expected text."""
    try:
        match entrance:
            case "command":
                return muster.command(*shlex.split(asked))
            case "page":
                return muster.page(asked, shows)
            case "chat":
                return muster.chat(asked)
            case _:
                return muster.api(asked)
    except httpx.HTTPStatusError, BrowserError:
        return None
