"""`./muster test long`, `metal`, `changed` and `stale`: choose entries, show them, and run them."""

import hashlib
import os
import secrets
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from filelock import FileLock, Timeout

from fleet.home.settings import load_settings
from runtime.terminal.render import print_json, print_table
from standalone.base.errors import InvalidRequest
from tests.runner import checkout, passes, selection
from tests.runner.entries import Entry
from tests.runner.inputs import Inputs
from tests.runner.long_options import LongOptions
from tests.runner.long_queue import LongQueue
from tests.runner.selection import Selection, Standing
from tests.runner.stages import CHANGED, STALE

# These variables change which tests run, or what they do.
_OVERRIDES = ("PYTEST_ADDOPTS", "MUSTER_TEST_")
_HARMLESS = {"MUSTER_TEST_METAL", "MUSTER_TEST_SCREENSHOTS"}
_SHOWN_FILES = 5


def standings(root: Path, entries: Sequence[Entry]) -> list[Standing]:
    """Outside a clone, no pass holds."""
    last = passes.read(root)
    try:
        inputs = Inputs(root)
    except InvalidRequest:
        return [Standing(entry, frozenset(), last.get(entry.name)) for entry in entries]
    return [
        Standing(x, inputs.of(x), passed, bool(passed and passed.digest == inputs.digest(x)))
        for x in entries
        for passed in [last.get(x.name)]
    ]


def select(root: Path, mode: str, entries: Sequence[Entry], options: LongOptions) -> Selection:
    """Raises InvalidRequest for an unknown revision."""
    found = standings(root, entries)
    if options.fresh or is_overridden(os.environ):
        found = [replace(each, holds=False) for each in found]
    if mode == CHANGED:
        since = options.since or checkout.start_of_work(root, passes.FILE)
        changed = checkout.changed_since(root, since) - {passes.FILE}
        _note(f"Changed since {since}: {_some(changed) or 'nothing'}.")
        return selection.for_change(found, changed, options.budget)
    if mode == STALE:
        return Selection(selection.stale(found))
    return Selection(selection.longest_first(each for each in found if not each.holds))


def is_overridden(environment: Mapping[str, str]) -> bool:
    return any(name.startswith(_OVERRIDES) for name in environment.keys() - _HARMLESS)


def show(chosen: Selection, *, as_json: bool) -> None:
    planned = [("run", each) for each in chosen.run] + [("deferred", x) for x in chosen.deferred]
    if as_json:
        print_json([_as_data(plan, each) for plan, each in planned])
        return
    if planned:
        rows = [(x.entry.name, plan, _minutes([x]), _last_pass(x)) for plan, x in planned]
        print_table(("entry", "plan", "minutes", "last pass"), rows)
    if chosen.run:
        _note(f"{len(chosen.run)} to run, in {_minutes(chosen.run)} min if one follows another.")
    if chosen.deferred:
        _note(f"{len(chosen.deferred)} deferred to `./muster test stale`.")
    if chosen.uncovered:
        _note(f"No entry within the budget covers {_some(chosen.uncovered)}.")


@contextmanager
def queue_for(mode: str, in_place: LongQueue) -> Iterator[LongQueue]:
    """`stale` runs from a snapshot, and gives the household a new seed beside its fixed one."""
    if is_overridden(in_place.environment):
        _note("Passes are not recorded, because a variable changes what the tests do.")
        in_place = replace(in_place, ledger=None)
    if mode != STALE:
        yield in_place
        return
    own = hashlib.sha256(bytes(in_place.folder)).hexdigest()[:8]
    copy = load_settings().cache_dir / f"test-snapshot-{own}"
    try:
        held = FileLock(copy.with_suffix(".lock")).acquire(blocking=False)
    except Timeout:
        raise InvalidRequest("`./muster test stale` already runs for this checkout.") from None
    with held:
        checkout.snapshot(in_place.folder, copy)
        python = _set_up(copy)
        environment = {"MUSTER_TEST_SEEDS": f"1 {2 + secrets.randbelow(10**6)}"}
        environment |= in_place.environment
        environment["PATH"] = f"{python.parent}{os.pathsep}{environment['PATH']}"
        seeds = environment["MUSTER_TEST_SEEDS"]
        _note(f"Testing a snapshot, so you can go on editing. MUSTER_TEST_SEEDS={seeds!r}")
        yield replace(in_place, folder=copy, python=python, environment=environment)


def _set_up(copy: Path) -> Path:
    """Give the snapshot a .venv of its own, because the checkout's imports the checkout."""
    if not (python := copy / ".venv/bin/python").exists():
        subprocess.run([sys.executable, "-m", "venv", copy / ".venv"], check=True)
    if subprocess.call([copy / "muster", "test", "--help"], stdout=subprocess.DEVNULL):
        raise InvalidRequest(f"The snapshot in {copy} could not be set up; see above.")
    return python


def _as_data(plan: str, standing: Standing) -> dict[str, object]:
    return {
        "entry": standing.entry.name,
        "plan": plan,
        "minutes": round(standing.minutes, 1),
        "is_estimate": not standing.is_timed,
        "last_pass": standing.last and standing.last.model_dump(mode="json"),
    }


def _minutes(entries: Sequence[Standing]) -> str:
    about = "" if all(each.is_timed for each in entries) else "about "
    return f"{about}{max(1, round(sum(each.minutes for each in entries)))}"


def _last_pass(standing: Standing) -> str:
    if not (last := standing.last):
        return "none"
    return f"{last.at:%F}, {last.commit}{'' if last.digest else '; failed since'}"


def _some(files: frozenset[str]) -> str:
    more = len(files) - _SHOWN_FILES
    return ", ".join(sorted(files)[:_SHOWN_FILES]) + (f" and {more} more" if more > 0 else "")


def _note(text: str) -> None:
    sys.stdout.flush()
    sys.stderr.write(f"{text}\n")
