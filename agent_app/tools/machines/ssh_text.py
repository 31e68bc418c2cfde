"""Summarises a command's output in one sentence. Pure.

The output is untrusted. It is parsed where possible, and quoted otherwise.
"""

import re
from collections.abc import Callable, Sequence
from functools import partial

from agent_app.plain_text import one_line
from fleet.messages import Text

Reader = Callable[[str, str], Text | None]
"""Takes a machine name and command output; returns a summary, or None if unparsable."""

_LONGEST = 160
_SHOWN = 6
_LOG_LINES = 6
_CORES_BUSY = 1.0
_SIZE = re.compile(r"([0-9]+(?:[.,][0-9]+)?)([KMGTP]?)i?B?")
_UPTIME = re.compile(r"up (.+?),\s+(?:\d+ users?,\s+)?load average: ([0-9.,]+?),")
_DAYS = re.compile(r"(\d+) days?")
_HOURS = re.compile(r"(\d+):(\d\d)")
_MINUTES = re.compile(r"(\d+) min")
_UPGRADABLE = re.compile(r"([a-z0-9][a-z0-9.+-]+)/\S+ \S+ \S+ \[")
_FAILED_UNIT = re.compile(r"^\W*(\S+)\.(?:service|mount|socket|timer)\s+\S+\s+failed", re.MULTILINE)
_TROUBLE = re.compile(r"\b(error|failed|failure|fatal|critical|panic|segfault)\b", re.IGNORECASE)
_LOG_LINE = re.compile(r"\w{3} +\d+ (\d\d:\d\d):\d\d \S+ (.+)")


def sentence(
    machine: str,
    argv: Sequence[str],
    output: str,
    errors: str,
    exit_code: int,
    language: str,
    *,
    full_percent: float,
) -> str:
    """Summarise a finished command's output. Filesystems are full from `full_percent` on."""
    readers = ((("df",), partial(_disks, full_percent=full_percent)), *_READERS)
    read = next((r for words, r in readers if tuple(argv[: len(words)]) == words), None)
    said = read(machine, output) if read is not None and output.strip() else None
    if said is None:
        said = _quoted(machine, " ".join(argv), output, errors, exit_code)
    return said.to(language)


def _quoted(machine: str, command: str, output: str, errors: str, exit_code: int) -> Text:
    """The generic summary: the only output line, the number of lines, or the error."""
    shown, lines = one_line(command, 80), output.strip().splitlines()
    if exit_code:
        last = (errors.strip() or output.strip() or f"exit code {exit_code}").splitlines()[-1]
        return Text("ssh-failed", machine=machine, command=shown, why=one_line(last, _LONGEST))
    line = one_line(lines[0], _LONGEST) if lines else ""
    return Text("ssh-output", machine=machine, command=shown, count=len(lines), line=line)


def _memory(machine: str, output: str) -> Text | None:
    row = next((line.split() for line in output.splitlines() if line.startswith("Mem:")), [])
    if len(row) < 7:  # noqa: PLR2004 - the column "available"
        return None
    return Text("ssh-memory", machine=machine, free=_size(row[6]), total=_size(row[1]))


def _disks(machine: str, output: str, full_percent: float) -> Text | None:
    rows = [line.split() for line in output.splitlines()[1:]]
    disks = {
        row[5]: row
        for row in rows
        if len(row) == 6 and (row[0][:5] == "/dev/" or row[5] == "/")  # noqa: PLR2004
        if not row[5].startswith("/run/")  # the health check excludes these too
    }
    if (root := disks.pop("/", None)) is None:
        return None
    text = Text(
        "ssh-disk", machine=machine, free=_size(root[3]), total=_size(root[1]), used=root[4]
    )
    for place, row in disks.items():
        if row[4].rstrip("%").isdigit() and int(row[4].rstrip("%")) >= full_percent:
            text = Text("ssh-disk-full", before=text, mount=one_line(place, 60), used=row[4])
    return text


def _uptime(machine: str, output: str) -> Text | None:
    found = _UPTIME.search(output)
    if found is None:
        return None
    days, clock, minutes = (p.search(found[1]) for p in (_DAYS, _HOURS, _MINUTES))
    parts = [Text("duration-days", count=int(days[1]))] if days else []
    parts += [Text("duration-hours", count=int(clock[1]))] if clock and int(clock[1]) else []
    left = int(clock[2]) if clock else int(minutes[1]) if minutes else 0
    if not parts or (left and not days):
        parts.append(Text("duration-minutes", count=left))
    duration = Text("list-and", first=parts[0], last=parts[1]) if parts[1:] else parts[0]
    load = found[2].replace(",", ".")
    busy = _number(load) >= _CORES_BUSY
    return Text("ssh-uptime", machine=machine, duration=duration, busy=busy, load=load)


def _log(machine: str, output: str) -> Text | None:
    lines = [line for line in output.splitlines() if line.strip() and not line.startswith("-- ")]
    if not lines:
        return Text("ssh-log-empty", machine=machine)
    trouble = sum(_TROUBLE.search(line) is not None for line in lines)
    shown = "\n".join(f"- {_log_line(line)}" for line in lines[-_LOG_LINES:])
    return Text("ssh-log", machine=machine, count=len(lines), errors=trouble, lines=shown)


def _log_line(line: str) -> str:
    found = _LOG_LINE.fullmatch(line.strip())
    return one_line(f"{found[1]} {found[2]}" if found else line, _LONGEST)


def _failed_services(machine: str, output: str) -> Text | None:
    names = _FAILED_UNIT.findall(output)
    return Text("ssh-failed-services", machine=machine, count=len(names), names=_some(names))


def _updates(machine: str, output: str) -> Text | None:
    names = _UPGRADABLE.findall(output)
    return Text("ssh-updates", machine=machine, count=len(names), names=_some(names))


def _system(machine: str, output: str) -> Text | None:
    found = re.search(r'^PRETTY_NAME="?([^"\n]+)', output, re.MULTILINE)
    if found is None:
        return None
    return Text("ssh-system", machine=machine, name=one_line(found[1], 80))


def _processor(machine: str, output: str) -> Text | None:
    facts = dict(line.split(":", 1) for line in output.splitlines() if ":" in line)
    model, cores = facts.get("Model name", "").strip(), facts.get("CPU(s)", "").strip()
    if not model or not re.fullmatch("[0-9]{1,6}", cores):
        return None
    return Text("ssh-processor", machine=machine, count=int(cores), name=one_line(model, 80))


def _processes(machine: str, output: str) -> Text | None:
    rows = [line.split(None, 4) for line in output.splitlines()[1:]]
    rows = [row for row in rows if len(row) == 5 and row[4] != "ps"][:3]  # noqa: PLR2004 - columns
    if not rows:
        return None
    shown = ", ".join(f"{one_line(row[4], 40)} ({row[2]} % CPU, {row[3]} % RAM)" for row in rows)
    return Text("ssh-processes", machine=machine, names=shown)


def _service(machine: str, output: str) -> Text | None:
    state = output.split(maxsplit=1)[0]
    known = state in {"active", "inactive", "failed"}
    return Text("ssh-service", machine=machine, state=state) if known else None


def _users(machine: str, output: str) -> Text | None:
    names = _some(sorted({line.split()[0] for line in output.splitlines() if line.strip()}))
    return Text("ssh-users", machine=machine, names=names)


def _some(names: Sequence[str]) -> str:
    shown = ", ".join(one_line(name, 40) for name in names[:_SHOWN])
    return shown + (", …" if len(names) > _SHOWN else "")


def _size(text: str) -> Text | str:
    """Localise a size from `df -h` or `free -h`: "1.5Gi" → "1.5 GB" or "1,5 GB"."""
    found = _SIZE.fullmatch(text)
    if found is None:
        return one_line(text, 12)
    number, unit = found[1].replace(",", "."), f"{found[2]}B"
    return Text("size", number=float(number), unit=unit) if "." in number else f"{number} {unit}"


def _number(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        return 0.0


_READERS: Sequence[tuple[tuple[str, ...], Reader]] = (
    (("free",), _memory),
    (("uptime",), _uptime),
    (("journalctl", "--disk-usage"), lambda _, __: None),
    (("journalctl",), _log),
    (("systemctl", "--failed"), _failed_services),
    (("systemctl", "list-units", "--failed"), _failed_services),
    (("systemctl", "is-active"), _service),
    (("apt", "list", "--upgradable"), _updates),
    (("cat", "/etc/os-release"), _system),
    (("lscpu",), _processor),
    (("ps", "-eo", "pid,user,pcpu,pmem,comm"), _processes),
    (("who",), _users),
)
