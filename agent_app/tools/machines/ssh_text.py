"""What the output of a command means, in a sentence in English and in German. Pure.

Output is a machine's own words: it is parsed, never trusted, and what cannot be parsed is quoted.
"""

import re
from collections.abc import Callable, Sequence

from agent_app.plain_text import one_line

Said = tuple[str, str]
"""The same sentence in English and in German."""
Reader = Callable[[str, str], Said | None]
"""Makes a sentence of a machine's name and its output; None where it cannot be read."""

_LONGEST = 160
_SHOWN = 6
_LOG_LINES = 6
_FULL = 85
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
    machine: str, argv: Sequence[str], output: str, errors: str, exit_code: int, language: str
) -> str:
    """What a command that ran to its end says, for a person."""
    read = next((r for words, r in _READERS if tuple(argv[: len(words)]) == words), None)
    said = read(machine, output) if read is not None and output.strip() else None
    if said is None:
        said = _quoted(machine, " ".join(argv), output, errors, exit_code)
    return said[1] if language == "de" else said[0]


def _quoted(machine: str, command: str, output: str, errors: str, exit_code: int) -> Said:
    """Any command: its only line, how many there are, or why it failed."""
    shown, lines = one_line(command, 80), output.strip().splitlines()
    if exit_code:
        last = (errors.strip() or output.strip() or f"exit code {exit_code}").splitlines()[-1]
        why = one_line(last, _LONGEST)
        return (
            f"“{shown}” failed on {machine}: {why}",
            f"„{shown}“ ging auf {machine} schief: {why}",
        )
    if not lines:
        return f"“{shown}” is done on {machine}.", f"„{shown}“ ist auf {machine} erledigt."
    if len(lines) == 1:
        line = one_line(lines[0], _LONGEST)
        return f"{machine} answers: {line}", f"{machine} antwortet: {line}"
    count = len(lines)
    return (
        f"“{shown}” printed {count} lines on {machine}.",
        f"„{shown}“ hat auf {machine} {count} Zeilen ausgegeben.",
    )


def _memory(machine: str, output: str) -> Said | None:
    row = next((line.split() for line in output.splitlines() if line.startswith("Mem:")), [])
    if len(row) < 7:  # noqa: PLR2004 - the column "available"
        return None
    free, total = _sizes(row[6]), _sizes(row[1])
    return (
        f"{machine} has {free[0]} of memory free of {total[0]}.",
        f"{machine} hat {free[1]} von {total[1]} Arbeitsspeicher frei.",
    )


def _disks(machine: str, output: str) -> Said | None:
    rows = [line.split() for line in output.splitlines()[1:]]
    disks = {
        row[5]: row
        for row in rows
        if len(row) == 6 and (row[0][:5] == "/dev/" or row[5] == "/")  # noqa: PLR2004
    }
    if (root := disks.pop("/", None)) is None:
        return None
    free, total = _sizes(root[3]), _sizes(root[1])
    english = f"{machine} has {free[0]} free of {total[0]} on its disk ({root[4]} full)."
    german = f"{machine} hat {free[1]} von {total[1]} auf der Platte frei ({root[4]} belegt)."
    for place, row in disks.items():
        if row[4].rstrip("%").isdigit() and int(row[4].rstrip("%")) >= _FULL:
            where = one_line(place, 60)
            english += f" {where} is {row[4]} full."
            german += f" {where} ist zu {row[4]} belegt."
    return english, german


def _uptime(machine: str, output: str) -> Said | None:
    found = _UPTIME.search(output)
    if found is None:
        return None
    days, clock, minutes = (p.search(found[1]) for p in (_DAYS, _HOURS, _MINUTES))
    parts = [(int(days[1]), "day", "Tag", "Tagen")] if days else []
    parts += [(int(clock[1]), "hour", "Stunde", "Stunden")] if clock and int(clock[1]) else []
    left = int(clock[2]) if clock else int(minutes[1]) if minutes else 0
    parts += [(left, "minute", "Minute", "Minuten")] if left and not days else []
    english = " and ".join(f"{n} {one}{'s' * (n != 1)}" for n, one, _, _ in parts)
    german = " und ".join(f"{n} {one if n == 1 else more}" for n, _, one, more in parts)
    load = found[2].replace(",", ".")
    busy = _number(load) >= _CORES_BUSY
    return (
        f"{machine} has been up for {english or 'less than a minute'} and is "
        f"{'busy' if busy else 'hardly busy'} (load {load}).",
        f"{machine} läuft seit {german or 'weniger als einer Minute'} und ist "
        f"{'beschäftigt' if busy else 'kaum beschäftigt'} (Last {load}).",
    )


def _log(machine: str, output: str) -> Said | None:
    lines = [line for line in output.splitlines() if line.strip() and not line.startswith("-- ")]
    if not lines:
        return f"The log of {machine} is empty.", f"Das Protokoll von {machine} ist leer."
    trouble = sum(_TROUBLE.search(line) is not None for line in lines)
    shown = "\n".join(f"- {_log_line(line)}" for line in lines[-_LOG_LINES:])
    english = {0: "none speaks of an error", 1: "one speaks of an error"}
    german = {0: "spricht keine von einem Fehler", 1: "spricht eine von einem Fehler"}
    return (
        f"Of the last {len(lines)} lines in the log of {machine}, "
        f"{english.get(trouble, f'{trouble} speak of errors')}. The newest:\n{shown}",
        f"Von den letzten {len(lines)} Zeilen im Protokoll von {machine} "
        f"{german.get(trouble, f'sprechen {trouble} von Fehlern')}. Die neuesten:\n{shown}",
    )


def _log_line(line: str) -> str:
    found = _LOG_LINE.fullmatch(line.strip())
    return one_line(f"{found[1]} {found[2]}" if found else line, _LONGEST)


def _failed_services(machine: str, output: str) -> Said | None:
    names = _FAILED_UNIT.findall(output)
    if not names:
        return (
            f"All services of {machine} are fine.",
            f"Alle Dienste von {machine} sind in Ordnung.",
        )
    shown = _some(names)
    return (
        f"{len(names)} service{'s' * (len(names) > 1)} of {machine} failed: {shown}.",
        f"{len(names)} Dienst{'e' * (len(names) > 1)} von {machine} "
        f"{'sind' if len(names) > 1 else 'ist'} gescheitert: {shown}.",
    )


def _updates(machine: str, output: str) -> Said | None:
    names = _UPGRADABLE.findall(output)
    if not names:
        return f"{machine} is up to date.", f"{machine} ist auf dem neuesten Stand."
    shown, many = _some(names), len(names) > 1
    return (
        f"{len(names)} package{'s' * many} of {machine} can be updated: {shown}.",
        f"{len(names)} Paket{'e' * many} von {machine} {'können' if many else 'kann'} aktualisiert "
        f"werden: {shown}.",
    )


def _system(machine: str, output: str) -> Said | None:
    found = re.search(r'^PRETTY_NAME="?([^"\n]+)', output, re.MULTILINE)
    if found is None:
        return None
    name = one_line(found[1], 80)
    return f"{machine} runs {name}.", f"Auf {machine} läuft {name}."


def _processor(machine: str, output: str) -> Said | None:
    facts = dict(line.split(":", 1) for line in output.splitlines() if ":" in line)
    model, cores = facts.get("Model name", "").strip(), facts.get("CPU(s)", "").strip()
    if not model or not cores.isdigit():
        return None
    name, many = one_line(model, 80), cores != "1"
    return (
        f"{machine} has {cores} processor core{'s' * many}: {name}.",
        f"{machine} hat {cores} Prozessorkern{'e' * many}: {name}.",
    )


def _processes(machine: str, output: str) -> Said | None:
    rows = [line.split(None, 4) for line in output.splitlines()[1:]]
    rows = [row for row in rows if len(row) == 5 and row[4] != "ps"][:3]  # noqa: PLR2004 - columns
    if not rows:
        return None
    shown = ", ".join(f"{one_line(row[4], 40)} ({row[2]} % CPU, {row[3]} % RAM)" for row in rows)
    return f"Most of {machine} goes to: {shown}.", f"{machine} arbeitet vor allem an: {shown}."


def _service(machine: str, output: str) -> Said | None:
    state = output.split(maxsplit=1)[0]
    words = {
        "active": ("runs", "läuft"),
        "inactive": ("does not run", "läuft nicht"),
        "failed": ("has failed", "ist gescheitert"),
    }
    if state not in words:
        return None
    english, german = words[state]
    return f"That service {english} on {machine}.", f"Dieser Dienst {german} auf {machine}."


def _users(machine: str, output: str) -> Said | None:
    names = _some(sorted({line.split()[0] for line in output.splitlines() if line.strip()}))
    return f"Logged in on {machine}: {names}.", f"Angemeldet auf {machine}: {names}."


def _some(names: Sequence[str]) -> str:
    shown = ", ".join(one_line(name, 40) for name in names[:_SHOWN])
    return shown + (", …" if len(names) > _SHOWN else "")


def _sizes(text: str) -> Said:
    """A size as `df -h` and `free -h` write it, for people: "1.5Gi" → "1.5 GB", "1,5 GB"."""
    found = _SIZE.fullmatch(text)
    if found is None:
        return one_line(text, 12), one_line(text, 12)
    number = found[1].replace(",", ".")
    unit = f"{found[2]}B"
    return f"{number} {unit}", f"{number.replace('.', ',')} {unit}"


def _number(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        return 0.0


_READERS: Sequence[tuple[tuple[str, ...], Reader]] = (
    (("free",), _memory),
    (("df",), _disks),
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
