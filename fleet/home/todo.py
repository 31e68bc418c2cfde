"""TODO.md: one entry per failed attempt of a run, newest last. A later success closes the entry.

A periodic check's finding is an entry with attempt 0, which only that check resolves.

Every writer goes through `update`. That function locks and skips duplicates, so flow hooks, the
record-failure flow and the reconciler can all report the same failure.
"""

import os
import re
import stat
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path

from fleet.base.error_details import split_details, with_details
from fleet.home import flow_names
from fleet.home.state.reading import warn_if_empty
from standalone.base import locks
from standalone.base.redaction import Redactor

HEADER = """\
# TODO

Failures that need your attention, newest last. Muster adds entries, and ticks them when a later run
succeeds. Edit this file as you like, but keep the `muster:` comments where they are.
"""
# The machine's name in entries about no machine or several.
SEVERAL = "-"
# The run of entries that no flow run wrote.
NO_RUN = "-"
# How much of a run's id people are shown.
SHORT_ID = 8
# Each of these decides which version of a job runs, so it settles the others' failures.
_JOB_CHANGES = frozenset(
    {"deploy-expert", "update-job", "publish-job", "roll-back-expert", "remove-job"}
)
# Each run of these flows does the whole job, whichever machines that involves.
_FLEET_WIDE = frozenset(
    {"bootstrap-agent", "build-llama-cpp", "build-netboot-assets", "place-experts", "setup-backup"}
    | {"follow-addresses", "move-control-node", "keep-standby", "remove-standby"}
)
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
_DETAILS = re.compile(r"^  - Details: (.*)$", re.MULTILINE)
# External text cannot forge a mark: it is indented further, or escaped.
_ENTRY = re.compile(
    r"^- \[(?P<tick>[ xX])\] (?P<title>.*)\n(?P<body>(?:^(?!- \[).*\n?)*?)"
    r"^  <!-- muster: run=(?P<run>[\w-]+) attempt=(?P<attempt>\d+) "
    r"flow=(?P<flow>\S+) machine=(?P<machine>\S+) -->$",
    re.MULTILINE,
)


@dataclass(frozen=True)
class Entry:
    """A failure. `excerpt` is log text; `run_url` leads to the run's page.

    A later success of the same `flow` for the same `machine` (or Ansible limit) resolves the entry.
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
    details: str = ""
    """The raw output of the program that failed."""

    @property
    def is_finding(self) -> bool:
        """Whether the entry comes from a periodic check rather than a failed run."""
        return self.attempt == _FINDING

    @property
    def at(self) -> datetime | None:
        """When it was written, unless somebody has rewritten the title."""
        with suppress(ValueError):
            if found := _BEGINS_WITH_TIME.match(self.title):
                return datetime.fromisoformat(found[0])
        return None

    @property
    def summary(self) -> str:
        """The title without time and machine."""
        return flow_names.shown(self.title.split(" · ", 2)[-1])

    @property
    def detailed(self) -> str:
        """The summary with its raw output, as an error states it."""
        return with_details(self.summary, self.details)


@dataclass(frozen=True)
class Resolution:
    """A rule that resolves matching open entries up to time `at`, adding a note to each."""

    matches: Callable[[Listed], bool]
    at: datetime
    note: str


def update(
    path: Path,
    opens: Sequence[Entry] = (),
    resolves: Resolution | None = None,
    redact: Callable[[str], str] | None = None,
) -> bool:
    """Resolve and add entries, redacting secrets; return whether the file changed."""
    redact = redact or Redactor()
    clean = [replace(e, reason=redact(e.reason), excerpt=redact(e.excerpt)) for e in opens]
    path = path.resolve()  # replace the target of a symbolic link, not the link
    path.parent.mkdir(parents=True, exist_ok=True)
    with locks.exclusively(Path(f"{path}.lock"), what="TODO.md", timeout=_LOCK_SECONDS):
        warn_if_empty(path)
        # People edit this file too, so keep bytes that are not UTF-8 as they are.
        before = path.read_text(encoding="utf-8", errors=_AS_IT_IS) if path.exists() else ""
        after = with_entries(resolved(before, resolves) if resolves else before, *clean)
        if after != before:
            _replace(path, after)
        return after != before


def run_succeeded(*, flow_run_id: str, flow: str, machine: str, now: datetime) -> Resolution:
    """Build a Resolution for the run's earlier attempts and `flow` failures on `machine`."""
    return Resolution(
        lambda failed: heals(flow_run_id=flow_run_id, flow=flow, machine=machine, failed=failed),
        now,
        f"healed {now.strftime(_AT)} by run {flow_run_id}",
    )


def machine_succeeded(*, flow_run_id: str, flow: str, machine: str, now: datetime) -> Resolution:
    """Build a Resolution for one machine's `flow` entries; other machines may still fail."""
    key, note = (_word(flow), _word(machine)), f"healed {now.strftime(_AT)} by run {flow_run_id}"
    return Resolution(lambda each: (each.flow, each.machine) == key, now, note)


def renamed(*, machine: str, name: str, at: datetime) -> Resolution:
    """Build a Resolution for the entries under the old name of a machine that is now ready."""
    note = f"{machine} is called {name} now, and was made ready"
    return Resolution(lambda each: each.machine == _word(machine), at, note)


def tick_retired(path: Path, *, machine: str, at: datetime) -> bool:
    """Resolve a retired machine's entries; later entries are for a new machine of that name."""
    note = f"{machine} was retired {at.strftime(_AT)}"
    return update(path, resolves=Resolution(lambda e: e.machine == _word(machine), at, note))


def no_longer_found(check: str, findings: Sequence[Entry], now: datetime) -> Resolution:
    """Build a Resolution for `<check>+<topic>` entries that are no longer in `findings`."""
    found = {(_word(each.flow), _word(each.machine)) for each in findings}

    def is_gone(listed: Listed) -> bool:
        is_ours = listed.is_finding and listed.flow.startswith(f"{_word(check)}+")
        return is_ours and (listed.flow, listed.machine) not in found

    return Resolution(is_gone, now, f"gone {now.strftime(_AT)}")


def read(path: Path) -> list[Listed]:
    """The entries in the file's order. Empty if there is no file."""
    warn_if_empty(path)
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
        details="\n".join(_DETAILS.findall(found["body"])),
    )


def with_entries(text: str, *entries: Entry) -> str:
    """Append entries, skipping attempts already recorded and findings that are still open."""
    listed = parse(text)
    attempts = {(each.flow_run_id, each.attempt) for each in listed}
    still_open = {(each.flow, each.machine) for each in listed if each.open}
    for entry in entries:
        key = _word(entry.flow), _word(entry.machine)
        is_recorded = (entry.flow_run_id, entry.attempt) in attempts
        if not (key in still_open if entry.attempt == _FINDING else is_recorded):
            text = f"{(text or HEADER).rstrip()}\n\n{render(entry)}"
            still_open.add(key)
    return text


def _shortened(reason: str) -> str:
    """A cut is marked, because the reason may end in a command."""
    return reason if len(reason) <= _REASON_LENGTH else f"{reason[: _REASON_LENGTH - 1]}…"


def render(entry: Entry) -> str:
    reason, details = split_details(entry.reason)
    lines = [
        f"- [ ] {entry.at.strftime(_AT)} · {_line(entry.machine)} · "
        f"{_line(flow_names.shown(entry.step))}: {_shortened(_line(reason))}",
    ]
    if entry.flow_run_id != NO_RUN:
        lines.append(f"  - run: <{entry.run_url}> (attempt {entry.attempt})")
    log, logged = split_details(entry.excerpt)
    lines += [f"  - Details: {_line(each)}" for each in (details or logged).splitlines()]
    rest = (line for line in log.splitlines() if line.strip() and line not in details.splitlines())
    excerpt = [_line(line)[:_EXCERPT_WIDTH] for line in rest]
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

    A run resolves its own earlier attempts, and failures of the same flow, or of a part
    (`flow+<part>`), for the same machine. A run for several machines resolves only its own
    attempts, unless its flow is for the whole cluster or fleet. Periodic checks' findings are not
    affected.
    """
    if failed.attempt == _FINDING:
        return False
    if failed.flow_run_id == flow_run_id:
        return True
    done = _word(flow)
    is_same = failed.flow == done or failed.flow.startswith(f"{done}+")
    is_same = is_same or {done, failed.flow} <= _JOB_CHANGES
    is_same_machine = machine != SEVERAL and _word(machine) == failed.machine
    return is_same and (is_same_machine or is_for_cluster(flow) or flow in _FLEET_WIDE)


def is_run(said: str, entry: Listed) -> bool:
    """Whether `said` is the id of the entry's run, or at least its short form."""
    run = entry.flow_run_id
    return said == run or (len(said) >= SHORT_ID and run.startswith(said.lower()))


def is_for_cluster(flow: str) -> bool:
    """Whether the flow works on the whole cluster, whichever machines that has at the time."""
    return flow.endswith("-cluster")


def resolved(text: str, by: Resolution) -> str:
    """Return `text` with the matching entries marked as resolved."""

    def change(found: re.Match[str]) -> str:
        failed = _listed(found)
        failed_at = _BEGINS_WITH_TIME.match(found["title"])
        is_newer = failed_at is not None and failed_at[0] > by.at.strftime(_AT)
        if not failed.open or is_newer or not by.matches(failed):
            return found[0]
        head, _, mark = found[0].rpartition("\n")
        return f"- [x]{head[5:]}\n  - {_line(by.note)}\n{mark}"

    return _ENTRY.sub(change, text)


def _word(text: str) -> str:
    """`text` without white space, for the `muster:` comment."""
    return re.sub(r"\s+", "", _line(text)) or SEVERAL


def _line(text: str) -> str:
    """One line of inert Markdown, without control characters, code, tags or links."""
    flat = _CONTROL.sub(" ", text.replace("\n", " ").replace("\t", " "))
    flat = _TAG.sub("< ", flat.replace("`", "'").replace("](", "] (")).replace("-->", "-- >")
    return flat.encode("utf-8", "replace").decode().strip()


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
