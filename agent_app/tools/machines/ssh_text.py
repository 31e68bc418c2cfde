"""Summarises a command's output in one sentence. Pure.

The output is untrusted. It is parsed where possible, and quoted otherwise.
"""

import re
from collections.abc import Callable, Sequence

from agent_app.plain_text import one_line
from fleet.messages import Text

Reader = Callable[[str, str], Text | None]
"""Takes a machine name and command output; returns a summary, or None if unparsable."""

_LONGEST = 160
_SHOWN = 6
_LOG_LINES = 6
_UPGRADABLE = re.compile(r"([a-z0-9][a-z0-9.+-]+)/\S+ \S+ \S+ \[")
_FAILED_UNIT = re.compile(r"^\W*(\S+)\.(?:service|mount|socket|timer)\s+\S+\s+failed", re.MULTILINE)
_TROUBLE = re.compile(r"\b(error|failed|failure|fatal|critical|panic|segfault)\b", re.IGNORECASE)
_LOG_LINE = re.compile(r"\w{3} +\d+ (\d\d:\d\d):\d\d \S+ (.+)")


def sentence(
    machine: str, argv: Sequence[str], output: str, errors: str, exit_code: int, language: str
) -> str:
    """Summarise a finished command's output."""
    read = next((r for words, r in _READERS if tuple(argv[: len(words)]) == words), None)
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


_READERS: Sequence[tuple[tuple[str, ...], Reader]] = (
    (("journalctl", "--disk-usage"), lambda _, __: None),
    (("journalctl",), _log),
    (("systemctl", "--failed"), _failed_services),
    (("systemctl", "list-units", "--failed"), _failed_services),
    (("systemctl", "is-active"), _service),
    (("apt", "list", "--upgradable"), _updates),
    (("ps", "-eo", "pid,user,pcpu,pmem,comm"), _processes),
    (("who",), _users),
)
