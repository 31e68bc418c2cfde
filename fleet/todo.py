"""TODO.md: one entry per failed attempt of a run, newest last. A later success ticks the entry.

What a regular look finds is an entry as well, with attempt 0: the look ticks it once it is gone.

`with_entry` and `ticked` are pure functions of the text. `record` and `tick` apply them to the file
under a lock, so that hooks, recorder and reconciler can all report the same failure.
"""

import os
import re
import stat
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path

from filelock import FileLock

from fleet.redaction import Redactor

HEADER = """\
# TODO

Failures that need your attention, newest last. Muster adds entries, and ticks them when a later run
succeeds. Edit this file as you like, but keep the `muster:` comments where they are.
"""
# The machine's name in entries about no machine or several.
SEVERAL = "-"
# The run of entries that no flow run wrote.
NO_RUN = "-"
_FINDING = 0
_AS_IT_IS = "surrogateescape"
_LOCK_SECONDS = 30
_REASON_LENGTH = 300
_EXCERPT_LINES = 20
_EXCERPT_WIDTH = 200
_AT = "%F %TZ"
_BEGINS_WITH_TIME = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\dZ")
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029]")
_TAG = re.compile(r"<(?=[A-Za-z/!?])")
# External text cannot forge a mark: it is indented further, or escaped.
_ENTRY = re.compile(
    r"^- \[(?P<tick>[ xX])\] (?P<title>.*)\n(?P<body>(?:^(?!- \[).*\n?)*?)"
    r"^  <!-- muster: run=(?P<run>[\w-]+) attempt=(?P<attempt>\d+) "
    r"flow=(?P<flow>\S+) machine=(?P<machine>\S+) -->$",
    re.MULTILINE,
)


@dataclass(frozen=True)
class Entry:
    """A failure. `excerpt` is log text; `run_url` leads to the run in Prefect's UI.

    A later success of the same `flow` for the same `machine` (or limit) resolves the entry.
    """

    at: datetime
    flow: str
    machine: str
    step: str
    reason: str
    flow_run_id: str
    attempt: int
    run_url: str
    excerpt: str


@dataclass(frozen=True)
class Listed:
    """An entry that was read from the file."""

    open: bool
    title: str
    flow: str
    machine: str
    flow_run_id: str
    attempt: int

    @property
    def is_finding(self) -> bool:
        """Whether a regular check wrote it, rather than a failed run."""
        return self.attempt == _FINDING

    @property
    def summary(self) -> str:
        """The title without time and machine."""
        return self.title.split(" · ", 2)[-1]


def record(path: Path, entry: Entry, redact: Callable[[str], str] | None = None) -> bool:
    """Add the entry without secrets, unless the file has its run and attempt; returns whether it
    was added.
    """
    redact = redact or Redactor()
    clean = replace(entry, reason=redact(entry.reason), excerpt=redact(entry.excerpt))
    return _edit(path, lambda text: with_entry(text, clean))


def tick(path: Path, *, flow_run_id: str, flow: str, machine: str, now: datetime) -> bool:
    """Tick the open entries that the success of run `flow_run_id` resolves: its own earlier
    attempts, and those of the same flow for the same machine.

    `now` is the time of the success; later failures stay open. Returns whether any was ticked.
    """
    return _edit(
        path,
        lambda text: ticked(text, flow_run_id=flow_run_id, flow=flow, machine=machine, now=now),
    )


def record_all(path: Path, entries: Sequence[Entry]) -> bool:
    """Add the redacted entries of one attempt, one for each machine that failed."""
    added = "".join(f"\n{render(entry)}" for entry in entries)
    return bool(entries) and _edit(path, lambda text: f"{(text or HEADER).rstrip()}\n{added}")


def tick_machine(path: Path, *, flow_run_id: str, flow: str, machine: str, now: datetime) -> bool:
    """Tick one machine's entries of `flow`; the run may still fail on other machines."""
    key, words = (_word(flow), _word(machine)), f"healed {now.strftime(_AT)} by run {flow_run_id}"
    return _edit(path, lambda text: _tick(text, lambda e: (e.flow, e.machine) == key, now, words))


def tick_retired(path: Path, *, machine: str, at: datetime) -> bool:
    """Tick the open entries of a machine that was retired at `at`, as no run will resolve them.

    Later failures stay open: they belong to a new machine with the same name. Returns whether any
    was ticked.
    """
    return _tick_until(path, machine, at, f"{machine} was retired {at.strftime(_AT)}")


def tick_renamed(path: Path, *, machine: str, name: str, at: datetime) -> bool:
    """Tick the open entries of a machine that was renamed to `name` at `at` and is ready now.

    Its runs have the new name and do not resolve them. Returns whether any was ticked.
    """
    return _tick_until(path, machine, at, f"{machine} is called {name} now, and was made ready")


def _tick_until(path: Path, machine: str, at: datetime, words: str) -> bool:
    return _edit(
        path, lambda text: _tick(text, lambda each: each.machine == _word(machine), at, words)
    )


def note(path: Path, flow: str, findings: Sequence[Entry], now: datetime) -> bool:
    """Replace what a regular look found before by what it finds now, as `with_findings` does.

    Returns whether the file changed.
    """
    return _edit(path, lambda text: with_findings(text, flow, findings, now))


def read(path: Path) -> list[Listed]:
    """The entries in the file's order. Empty if there is no file."""
    return parse(path.read_text(encoding="utf-8", errors="replace")) if path.exists() else []


def parse(text: str) -> list[Listed]:
    """The entries in `text`, in its order."""
    return [_listed(found) for found in _ENTRY.finditer(text)]


def _listed(found: re.Match[str]) -> Listed:
    return Listed(
        open=found["tick"] == " ",
        title=found["title"],
        flow=found["flow"],
        machine=found["machine"],
        flow_run_id=found["run"],
        attempt=int(found["attempt"]),
    )


def with_entry(text: str, entry: Entry) -> str:
    """`text` with `entry` appended, or unchanged if it has an entry for this run and attempt."""
    marks = {(listed.flow_run_id, listed.attempt) for listed in parse(text)}
    if (entry.flow_run_id, entry.attempt) in marks:
        return text
    return f"{(text or HEADER).rstrip()}\n\n{render(entry)}"


def with_findings(text: str, flow: str, findings: Sequence[Entry], now: datetime) -> str:
    """`text` with one open entry for each finding, and a tick at what `flow` found before and does
    not find now. The flow of a finding is `<flow>+<topic>`.
    """
    found = {(_word(each.flow), _word(each.machine)): each for each in findings}

    def is_gone(listed: Listed) -> bool:
        is_ours = listed.attempt == _FINDING and listed.flow.startswith(f"{_word(flow)}+")
        return is_ours and (listed.flow, listed.machine) not in found

    text = _tick(text, is_gone, now, f"gone {now.strftime(_AT)}")
    known = {(each.flow, each.machine) for each in parse(text) if each.open}
    for key, finding in found.items():
        if key not in known:
            entry = render(replace(finding, attempt=_FINDING))
            text = f"{(text or HEADER).rstrip()}\n\n{entry}"
    return text


def render(entry: Entry) -> str:
    lines = [
        f"- [ ] {entry.at.strftime(_AT)} · {_line(entry.machine)} · {_line(entry.step)}: "
        f"{_line(entry.reason)[:_REASON_LENGTH]}",
    ]
    if entry.flow_run_id != NO_RUN:
        lines.append(f"  - run: <{entry.run_url}> (attempt {entry.attempt})")
    excerpt = [_line(line)[:_EXCERPT_WIDTH] for line in entry.excerpt.splitlines() if line.strip()]
    if excerpt:
        lines += ["", *(f"        {line}" for line in excerpt[-_EXCERPT_LINES:]), ""]
    mark = (
        f"run={entry.flow_run_id} attempt={entry.attempt} "
        f"flow={_word(entry.flow)} machine={_word(entry.machine)}"
    )
    lines.append(f"  <!-- muster: {mark} -->")
    return "\n".join(lines) + "\n"


def heals(*, flow_run_id: str, flow: str, machine: str, failed: Listed) -> bool:
    """Whether the success of a run resolves the entry `failed`.

    It resolves its own earlier attempts, and failures of the same flow, or of a part of it
    (`flow+<part>`), for the same machine. A run for several machines resolves only its own. What a
    look has found is resolved by the next look alone.
    """
    if failed.attempt == _FINDING:
        return False
    if failed.flow_run_id == flow_run_id:
        return True
    done = _word(flow)
    is_same = failed.flow == done or failed.flow.startswith(f"{done}+")
    return machine != SEVERAL and _word(machine) == failed.machine and is_same


def ticked(text: str, *, flow_run_id: str, flow: str, machine: str, now: datetime) -> str:
    """`text` with the entries that the run resolves ticked, and run and time below each."""

    def is_healed(failed: Listed) -> bool:
        return heals(flow_run_id=flow_run_id, flow=flow, machine=machine, failed=failed)

    return _tick(text, is_healed, now, f"healed {now.strftime(_AT)} by run {flow_run_id}")


def _tick(text: str, fits: Callable[[Listed], bool], at: datetime, words: str) -> str:
    """`text` with the open entries that match `fits` ticked, and `words` below each. Failures after
    `at` stay open.
    """

    def change(found: re.Match[str]) -> str:
        failed = _listed(found)
        failed_at = _BEGINS_WITH_TIME.match(found["title"])
        is_newer = failed_at is not None and failed_at[0] > at.strftime(_AT)
        if not failed.open or is_newer or not fits(failed):
            return found[0]
        head, _, mark = found[0].rpartition("\n")
        return f"- [x]{head[5:]}\n  - {words}\n{mark}"

    return _ENTRY.sub(change, text)


def _word(text: str) -> str:
    """`text` without white space, for the `muster:` comment."""
    return re.sub(r"\s+", "", _line(text)) or SEVERAL


def _line(text: str) -> str:
    """One line of inert Markdown, without control characters, code, tags or links."""
    flat = _CONTROL.sub(" ", text.replace("\n", " ").replace("\t", " "))
    flat = _TAG.sub("< ", flat.replace("`", "'").replace("](", "] (")).replace("-->", "-- >")
    return flat.encode("utf-8", "replace").decode().strip()


def _edit(path: Path, change: Callable[[str], str]) -> bool:
    path = path.resolve()  # replace the target of a symbolic link, not the link
    path.parent.mkdir(parents=True, exist_ok=True)
    with FileLock(f"{path}.lock", timeout=_LOCK_SECONDS):
        # People edit this file too, so keep bytes that are not UTF-8 as they are.
        before = path.read_text(encoding="utf-8", errors=_AS_IT_IS) if path.exists() else ""
        after = change(before)
        if after == before:
            return False
        _replace(path, after)
        return True


def _replace(path: Path, text: str) -> None:
    """Replace the file atomically, so that a crash cannot leave half of it.

    The new file keeps the old one's owner, who may want to edit it.
    """
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    with temporary.open("w", encoding="utf-8", errors=_AS_IT_IS) as file:
        if path.exists():
            before = path.stat()
            with suppress(PermissionError):  # only root can give files to other users
                os.fchown(file.fileno(), before.st_uid, before.st_gid)
            os.fchmod(file.fileno(), stat.S_IMODE(before.st_mode))
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    temporary.replace(path)
