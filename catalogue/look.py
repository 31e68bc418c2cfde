"""Read a fact on several machines. The command line and the agent both come through here."""

import asyncio
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, is_dataclass
from datetime import datetime, tzinfo
from functools import cache
from typing import Any, Literal, get_args, get_origin, get_type_hints

from pydantic import TypeAdapter

from catalogue.fact import Bytes, Code, Content, Fact, Rows, State
from catalogue.operation import Values
from clients.ssh.shell import Shell
from fleet.base.messages import Detail, Text, localized
from fleet.base.sizes import size_text
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import ConfigurationFailed, MusterError, Unreachable

MOST_ROWS = 200
_LONGEST = 500
_LONGEST_CONTENT = 12_000
_AT_ONCE = 16

Redact = Callable[[str], str]
ColumnKind = Literal["text", "number", "flag", "time", "bytes", "state", "code", "content"]
_KINDS: dict[object, ColumnKind] = {
    Bytes: "bytes",
    State: "state",
    Code: "code",
    Content: "content",
    bool: "flag",
    datetime: "time",
    int: "number",
    float: "number",
}
_STATES = (
    *("running", "stopped", "failed", "restarting", "activating", "deactivating", "active"),
    *("data", "unused", "busy"),
)


@dataclass(frozen=True)
class Column:
    """A field of a fact's rows. `values` are those that are known beforehand."""

    name: str
    kind: ColumnKind
    values: tuple[str, ...]


@dataclass(frozen=True)
class Answer:
    """One machine's rows, or its error. `cut` means that there was more."""

    machine: str
    summary: Text
    rows: Sequence[Any] = ()
    cut: bool = False
    error: MusterError | None = None


async def look(
    fact: Fact,
    values: Values,
    settings: Settings,
    machines: Sequence[Machine],
    fleet: Sequence[Machine],
    redact: Redact,
    *,
    shell: Callable[[Settings, Machine], Shell] = Shell,
) -> list[Answer]:
    """Read the fact with checked values. A machine's failure does not affect the others."""
    # Machines need not know each other's names.
    if named := [
        each.address for each in fleet if each.name == values.get("host") and each.address
    ]:
        values = {**values, "host": named[0]}

    def read(machine: Machine) -> Answer:
        try:
            found = fact.read(shell(settings, machine), **values)
            return answer_from(fact, machine.name, found, redact)
        except MusterError as error:
            return failed(machine.name, error, redact)
        except ValueError, LookupError, TypeError, ArithmeticError, RecursionError:
            error = localized(ConfigurationFailed, "fact-unreadable", machine=machine.name)
            return failed(machine.name, error, redact)

    # Machines that are off would occupy all of the loop's own few threads.
    pool, loop = ThreadPoolExecutor(_AT_ONCE), asyncio.get_running_loop()
    try:
        return await asyncio.gather(*(loop.run_in_executor(pool, read, m) for m in machines))
    finally:
        pool.shutdown(wait=False, cancel_futures=True)


def failed(machine: str, error: MusterError, redact: Redact) -> Answer:
    """The answer for a machine that could not be read. Pure."""
    key = "fact-failed-named" if error.detail.startswith(f"{machine} ") else "fact-failed"
    key = "fact-unreachable" if isinstance(error, Unreachable) else key
    shown = _line(redact(error.detail))
    why = Detail(error) if shown == error.detail else shown  # translations are not sanitised
    return Answer(machine, Text(key, machine=machine, why=why), error=error)


def answer_from(fact: Fact, machine: str, found: Rows, redact: Redact) -> Answer:
    """Redact, bound and validate the rows. Raises ValueError for rows of another form. Pure."""
    long, cut = _fields(fact, Content), found.cut or len(found.rows) > MOST_ROWS
    rows = []
    for row in found.rows:
        fields = dict(vars(row) if is_dataclass(row) else row)
        for name, value in fields.items():
            if isinstance(value, str):
                # Redacted first: a secret that is cut in two would not be recognised.
                text = redact("\n".join(map(_printable, redact(value).splitlines())))
                cut = cut or (name in long and len(text) > _LONGEST_CONTENT)
                fields[name] = text[:_LONGEST_CONTENT] if name in long else _line(text)
        rows.append(_adapter(fact.row).validate_python(fields))
    return Answer(machine, found.summary(machine, rows), rows[:MOST_ROWS], cut)


def plain_rows(fact: Fact, answer: Answer) -> list[dict[str, Any]]:
    """The rows as JSON values. Pure."""
    return [_adapter(fact.row).dump_python(row, mode="json") for row in answer.rows]


def columns(fact: Fact) -> list[Column]:
    """The fields of a fact's rows, with the kind of their values. Pure."""
    found = []
    for name, hint in _hints(fact.row).items():
        known = next((each for each in (hint, *get_args(hint)) if each in _KINDS), None)
        kind = _KINDS.get(known, "text")
        choices = get_args(hint) if get_origin(hint) is Literal else ()
        found.append(Column(name, kind, _STATES if kind == "state" else choices))
    return found


def table(fact: Fact, answers: Sequence[Answer], zone: tzinfo) -> list[list[str]]:
    """The headings, and the rows of all machines. Pure."""
    names = [name for name in _hints(fact.row) if name not in _fields(fact, Content)]
    sizes = _fields(fact, Bytes)

    def cell(name: str, value: object) -> str:
        match value:
            case None | "" | False:
                return "–"
            case True:
                return "yes"
            case datetime():
                return f"{value.astimezone(zone):%F %T}"
            case int() if name in sizes:
                return size_text(value)
        return f"{value:.1f}" if isinstance(value, float) else str(value)

    rows = [
        [answer.machine, *(cell(name, getattr(row, name)) for name in names)]
        for answer in answers
        for row in answer.rows
    ]
    return [["machine", *(name.replace("_", " ") for name in names)], *rows]


def contents(fact: Fact, answers: Sequence[Answer]) -> list[str]:
    """The texts that do not fit into a table, each below its machine's name. Pure."""
    return [
        f"==> {answer.machine} <==\n{text}"
        for answer in answers
        for row in answer.rows
        for name in _fields(fact, Content)
        if (text := getattr(row, name))
    ]


def _printable(line: str) -> str:
    return "".join(filter(str.isprintable, line.expandtabs()))


def _line(text: str) -> str:
    line = " ".join(map(_printable, text.split()))
    return line if len(line) <= _LONGEST else f"{line[: _LONGEST - 1]}…"


def _fields(fact: Fact, kind: object) -> list[str]:
    return [name for name, hint in _hints(fact.row).items() if kind in (hint, *get_args(hint))]


@cache
def _hints(row: type) -> dict[str, Any]:
    return get_type_hints(row, include_extras=True)


@cache
def _adapter(row: type) -> TypeAdapter[Any]:
    return TypeAdapter(row)
