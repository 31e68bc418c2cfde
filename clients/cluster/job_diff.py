"""Format Nomad's diff of a job for people, without secrets. Pure."""

import difflib
import re
from collections.abc import Iterator

from clients.cluster.job_status import Raw
from fleet.cluster.jobs.secrets import Hide
from fleet.cluster.jobs.variables import is_secret_name
from standalone.base.redaction import MASK

_SIGNS = {"Added": "+", "Deleted": "-", "Edited": " "}
_KINDS = {"Objects": "", "TaskGroups": "group", "Tasks": "task"}
# Nomad fills these blocks with defaults. When one is added or removed, one line is enough.
_BRIEF = re.compile("(Re(start|schedule)Policy|EphemeralDisk|LogConfig|Identity|Migrate|Update)")
_DURATION = re.compile("(Deadline|Time|Timeout|Interval|Delay|Splay|Stagger)$")
_UNSET = {"", "0", "false"}


def diff_lines(diff: Raw | None, hide: Hide) -> list[str]:
    """The lines of a unified diff: `+` or `-` in the first column, and blocks by indentation."""
    return [hide(line) for line in _block(diff or {}, "job", 0)]


def _block(part: Raw, kind: str, depth: int) -> Iterator[str]:
    sign = _SIGNS.get(part.get("Type", ""))
    if sign is None:
        return
    name = " ".join((part.get("Name") or part.get("ID") or "").splitlines())
    head = f"{sign} {'  ' * depth}{f'{kind} {name}'.strip()}"
    fields = [each for each in part.get("Fields") or () if _says_something(each, sign)]
    if sign != " " and not kind and _BRIEF.fullmatch(name):
        values = (f"{f['Name']} {_value(f, f['New'] or f['Old'])}" for f in fields)
        yield " ".join(f"{head}: {', '.join(values)}".splitlines()).removesuffix(": ")
        fields = []
    else:
        yield head + "".join(f" ({note})" for note in part.get("Annotations") or ())
    for field in fields:
        yield from _field(field, "  " * (depth + 1))
    for key, inner in _KINDS.items():
        for each in part.get(key) or ():
            yield from _block(each, inner, depth + 1)


def _says_something(field: Raw, sign: str) -> bool:
    """Nomad lists every unset field of a block that is added or removed."""
    is_own = field["Name"] == "Count" or field["Name"].endswith("]") or field["Name"][:1].islower()
    is_unset = sign != " " and not is_own and (field["New"] or field["Old"]) in _UNSET
    return field["Type"] in _SIGNS and not is_unset and field["Name"] != "Meta[muster_tried]"


def _field(field: Raw, indent: str) -> Iterator[str]:
    name, kind = " ".join(field["Name"].splitlines()), field["Type"]
    old, new = (_value(field, field[side]).splitlines() for side in ("Old", "New"))
    if len(old) <= 1 and len(new) <= 1:
        if kind != "Added":
            yield f"- {indent}{name}: {''.join(old)}"
        if kind != "Deleted":
            yield f"+ {indent}{name}: {''.join(new)}"
        return
    yield f"{_SIGNS[kind]} {indent}{name}:"
    for line in list(difflib.unified_diff(old, new, n=2))[3:]:
        yield f"  {indent}  …" if line.startswith("@@") else f"{line[0]} {indent}  {line[1:]}"


def _value(field: Raw, value: str) -> str:
    if value and field["Name"].endswith("]") and is_secret_name(field["Name"][:-1]):
        return MASK
    if _DURATION.search(field["Name"]) and value.isdecimal():
        return f"{int(value) / 1e9:g} s"
    # The caller's patterns see one line at a time.
    return re.sub(r"(?s)(?<=PRIVATE KEY-----\n).*?(?=-----END|\Z)", f"{MASK}\n", value)
