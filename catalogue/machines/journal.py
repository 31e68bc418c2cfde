"""The fact `journal`: a machine's log, by unit, priority and time."""

import json
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta, tzinfo
from functools import partial
from typing import Annotated, Any, Literal, get_args

from catalogue.fact import Rows, fact
from catalogue.operation import refusal
from catalogue.panel import Panel, Tone
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from standalone.base.errors import ConfigurationFailed
from standalone.base.redaction import MASK

Priority = Literal["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"]
_PRIORITIES = {str(number): name for number, name in enumerate(get_args(Priority))}
# See systemd.time(7).
_SPAN = (
    r"(\d{1,9}(\.\d{1,9})? ?"
    r"([smhdwMy]|sec|min|hr|(second|minute|hour|day|week|month|year)s?) ?){1,7}"
)
_CLOCK = r"\d\d?:\d\d(:\d\d(\.\d{1,6})?)?( ?(Z|UTC|[+-]\d\d(:?\d\d)?))?"
_DAYS = {"yesterday": -1, "today": 0, "tomorrow": 1}
_TIME = (
    rf"now|{'|'.join(_DAYS)}|@\d{{1,11}}|-?{_SPAN}( ago)?|{_CLOCK}"
    rf"|\d{{4}}-\d\d-\d\d([ T]{_CLOCK})?"
)
_UNITS = r"[A-Za-z0-9_*?\[][A-Za-z0-9:_.@\\*?\[\]-]{0,254}"
_TEXT = r"[^\x00-\x1f\x7f]{1,200}"
_FIELDS = "--output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,_COMM"
# Services that log to stdout have the priority "info", whatever they write.
_TROUBLE = re.compile(r"\b(error|failed|failure|fatal|critical|panic|segfault)\b", re.IGNORECASE)
_KEY_MARK = re.compile(r"-----(BEGIN|END) [A-Z0-9 ]*PRIVATE KEY-----")
_QUOTED = 6


@dataclass(frozen=True)
class Entry:
    time: datetime
    priority: str
    source: str
    message: str

    @property
    def is_error(self) -> bool:
        return self.priority in get_args(Priority)[:4] or bool(_TROUBLE.search(self.message))

    @property
    def tone(self) -> Tone:
        return "bad" if self.is_error else "warn" if self.priority == "warning" else ""


_AGES = ("15min", "1h", "today", "yesterday", "7d")


@fact(
    Entry,
    tool="read_journal",
    panel=Panel(
        "journal",
        every=2,
        filters={"text": (), "unit": (), "priority": (), "since": _AGES, "until": _AGES},
        presets={"lines": 200},
        tone=lambda row: row.tone,
        main=["time", "source", "message"],
        is_log=True,
    ),
)
def journal(
    shell: Shell,
    unit: Annotated[str, Arg("Only this systemd unit, or a pattern.", "ssh", _UNITS)] = "",
    priority: Annotated[
        Priority, Arg("Only this priority and worse.", clean=lambda p: _PRIORITIES.get(p, p))
    ] = "debug",
    since: Annotated[
        str, Arg("From: today, yesterday, 30min, 2h, 7d or a date.", "2026-01-31 18:00", _TIME)
    ] = "",
    until: Annotated[str, Arg("Up to, in the same forms.", "1h", _TIME)] = "",
    lines: Annotated[int, Arg("How many of the newest entries.", least=1, most=1000)] = 50,
    text: Annotated[str, Arg("Only messages with this text.", "timeout", _TEXT)] = "",
) -> Rows:
    """The newest entries of a machine's log."""
    now = datetime.now(shell.settings.zone)
    times = {"since": since, "until": until}
    filters = [f"--{name}={moment(at, now)}" for name, at in times.items() if at]
    filters += [f"--unit={unit}"] if unit else []
    filters += [f"--priority={priority}"] if priority != "debug" else []
    # The marks of private keys are read too: `without_keys` needs them to mask the lines between.
    pattern = f"{re.escape(text)}|PRIVATE KEY-----"
    filters += ["--case-sensitive=false", f"--grep={pattern}"] if text else []
    # Newest first, so that a cut loses the oldest. Without --all, long messages are left out.
    options = ["--quiet", "--reverse", "--all", "--output=json", _FIELDS, f"--lines={lines}"]
    done = shell.run(["journalctl", *options, *filters])
    if done.exit_code and not (text and done.exit_code == 1 and not done.stderr):  # no match
        raise ConfigurationFailed(f"journalctl failed on {shell.machine.name}. {done.failure}")
    entries = without_keys(parse_entries(done.stdout)[::-1])
    entries = [each for each in entries if text.lower() in each.message.lower()]
    return Rows(entries, partial(_summary, shell.settings.zone, bool(filters)), done.cut)


def moment(text: str, now: datetime) -> str:
    """A time for journalctl. Days begin in the zone of `now`, which need not be the machine's."""
    if text == "now" or text.startswith("@"):
        return text
    if re.fullmatch(_SPAN, span := text.lstrip("-").removesuffix(" ago")):
        return f"-{span}"
    if text in _DAYS:
        text = str(now.date() + timedelta(days=_DAYS[text]))
    if re.fullmatch(_CLOCK, text):
        text = f"{now.date()} {text}"
    padded = re.sub(r"[ T](\d:)", r" 0\1", text.replace("UTC", "Z"))
    try:
        at = datetime.fromisoformat(re.sub(" (?=[Z+-])", "", padded))
    except ValueError:
        raise refusal("journal-no-date", date=text) from None
    return f"@{max(0, int(at.replace(tzinfo=at.tzinfo or now.tzinfo).timestamp()))}"


def parse_entries(text: str) -> list[Entry]:
    """Parse `journalctl --output=json`, up to an entry that is cut off."""
    return [
        Entry(
            datetime.fromtimestamp(int(each["__REALTIME_TIMESTAMP"]) / 1e6, UTC),
            _PRIORITIES.get(_text(each.get("PRIORITY")), "info"),
            _text(each.get("SYSLOG_IDENTIFIER") or each.get("_COMM")),
            _text(each.get("MESSAGE")),
        )
        for each in _documents(text)
    ]


def _documents(text: str) -> Iterator[Any]:
    # Not line by line: a message may hold Unicode's line separators.
    decoder, at = json.JSONDecoder(strict=False), 0
    with suppress(json.JSONDecodeError):
        while (at := text.find("{", at)) >= 0:
            document, at = decoder.raw_decode(text, at)
            yield document


def _text(value: Any) -> str:
    """A field is a text, a list of bytes if it is unprintable, or a list of those if repeated."""
    if not isinstance(value, list):
        return value if isinstance(value, str) else ""
    if all(isinstance(each, int) for each in value):
        return re.sub(r"\x1b\[[0-9;]*m", "", bytes(value).decode(errors="replace"))
    return " ".join(map(_text, value))


def without_keys(entries: Sequence[Entry]) -> list[Entry]:
    """Mask private keys that a service has printed: each of their lines is an entry."""
    found, inside = list(entries), dict[str, bool]()
    for at, entry in enumerate(entries):
        marks = _KEY_MARK.findall(entry.message)
        if marks[:1] == ["END"] and entry.source not in inside:  # it began before the first entry
            found[:at] = [_masked(e) if e.source == entry.source else e for e in found[:at]]
        if marks or inside.get(entry.source):
            found[at] = _masked(entry)
        if marks:
            inside[entry.source] = marks[-1] == "BEGIN"
    return found


def _masked(entry: Entry) -> Entry:
    return replace(entry, message=MASK)


def _summary(zone: tzinfo | None, is_filtered: bool, machine: str, rows: Sequence[Entry]) -> Text:
    if not rows:
        return Text("journal-no-match" if is_filtered else "journal-empty", machine=machine)
    newest = "\n".join(
        f"- {each.time.astimezone(zone):%H:%M} {each.source[:40]}: {each.message[:160]}"
        for each in rows[-_QUOTED:]
    )
    errors = sum(each.is_error for each in rows)
    return Text("journal-summary", machine=machine, count=len(rows), errors=errors, lines=newest)
