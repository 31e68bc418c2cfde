"""Find the cause in what a failed program printed. Pure.

The last line is often only a wrapper's: apt reports that dpkg failed, dpkg that a script failed.
"""

import re

from standalone.base.redaction import Redactor
from standalone.base.remote_text import sanitize

_MOST_CHARACTERS = 200_000
_LONGEST_LINE = 1000
_FRAMES = re.compile(r"^Traceback \(most recent call last\):\n(?:[ \t].*\n)*", re.MULTILINE)
_WRAPPER = re.compile(
    r"E: Sub-process \S+ returned an error code|[EW]: Some index files failed to download"
    r"|g?make(\[\d+\])?: \*\*\* \[.*\] Error|ninja: build stopped|tar: Exiting with failure"
    r"|See \"(systemctl status|journalctl)|Try .* for more information|\(Background on this error"
    r"|During handling of the above|The above exception was|(Starting|Started|Stopped) \S+\.service"
    r"|Failed to start \S+\.service - "
    r"|\S+\.service: (Failed with result|Scheduled restart|Start request repeated|Consumed)"
)
_ERROR = re.compile(
    r"^E: |error\b|exception\b|\b(fatal|emerg|panic|failed|cannot|could not|unable to|denied"
    r"|refused|invalid|no such|no space|not found|not allowed)\b",
    re.IGNORECASE,
)
_DPKG_ERROR = re.compile(r"^dpkg: (?:error|unrecoverable).*(?:\n .*)*", re.MULTILINE)
_DPKG_STEP = re.compile(
    r"^(?:Setting up|Preparing to unpack|Unpacking|Removing|Purging|Processing triggers) .*\.\.\.$",
    re.MULTILINE,
)


def cause_in(output: str, longest: int = 400) -> str:
    """The lines that explain a failure best, as one line of at most `longest` characters.

    Common forms of secrets are masked. Redact known ones first, because lines may be cut.
    """
    text = "\n".join(Redactor()(output[-_MOST_CHARACTERS:]).splitlines())
    if found := _DPKG_ERROR.search(text):  # later packages fail in consequence, or succeed
        text = _DPKG_STEP.split(text[: found.end()])[-1]
    every = (sanitize(line, _LONGEST_LINE) for line in _FRAMES.sub("", text).splitlines())
    lines = [*dict.fromkeys(filter(None, every))]
    lines = [line for line in lines if not _WRAPPER.match(line)] or lines
    whole = " ".join(lines)
    return whole[:longest] if len(whole) <= longest or len(lines) == 1 else _chosen(lines, longest)


def _chosen(lines: list[str], longest: int) -> str:
    """The first error, the last line, the line before that error, other errors, then the end."""
    errors = [at for at, line in enumerate(lines) if _ERROR.search(line)]
    last, *earlier = reversed(range(len(lines)))
    before = [at - 1 for at in errors[:1] if at]
    kept, room = dict[int, str](), longest + 1
    for at in dict.fromkeys([*errors[:1], last, *before, *errors[::-1], *earlier[:3]]):
        line = lines[at][: longest * 2 // 3]
        if len(line) < room or at == last:
            kept[at] = line[: room - 1]
            room -= len(kept[at]) + 1
    return " ".join(kept[at] for at in sorted(kept))
