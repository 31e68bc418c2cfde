"""The changes that a playbook in check mode reports, as unified diffs. Pure."""

import difflib
import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any

from fleet.base.frozen import Frozen
from tasks.machines.ansible.effects import changed_items

ANSIBLES_MASK = "$REDACTED$"
DIFF_LENGTH = 4_000
CHANGES_LENGTH = 16_000
# Ansible itself leaves out what is longer than about 100 KB.
_LONGEST_TEXT = 200_000
_LONGEST_LINE = 1_000
_MOST_LINES = 5_000
_HEADER_LENGTH = 300
_NOTES = {
    "dst_binary": "the present file is binary",
    "src_binary": "the new file is binary",
    "dst_larger": "the present file is too long to compare",
    "src_larger": "the new file is too long to compare",
}
_MARKDOWN = re.compile(r"([\\`*_\[\]<>|#])")
_FENCE = re.compile(r"`{3,}")


class Change(Frozen):
    """A task that would change a host. `diff` is empty if the task reports none."""

    host: str
    step: str
    diff: str = ""


def diff_of(result: Mapping[str, Any], clean: Callable[[str], str]) -> str:
    """The diffs of a task's result, including all items of a loop; DIFF_LENGTH characters at most.

    `clean` removes secrets from the complete texts, before anything is compared or cut. A result of
    a task with `no_log` has no diff.
    """
    lines = [line for diff in _diffs(result) for line in _lines(diff, clean)]
    return _cut(lines, DIFF_LENGTH)


def _diffs(result: Mapping[str, Any]) -> Iterator[Mapping[str, Any]]:
    for item in changed_items(result):
        found = item.get("diff")
        for diff in found if isinstance(found, (list, tuple)) else [found]:
            if isinstance(diff, Mapping):
                yield diff


def _lines(diff: Mapping[str, Any], clean: Callable[[str], str]) -> Iterator[str]:
    """The lines of one diff, made from the texts before and after that Ansible reports."""
    before, after = (_split(diff.get(name), clean) for name in ("before", "after"))
    old, new = (
        " ".join(clean(str(diff.get(f"{name}_header") or ""))[:_HEADER_LENGTH].split())
        for name in ("before", "after")
    )
    compared = list(
        difflib.unified_diff(before, after, f"before: {old}", f"after: {new}", lineterm="")
    )
    if before != after:
        yield from compared
    # Ansible itself masks secrets, so texts with its mask may differ although they look the same.
    elif diff.get("before") != diff.get("after") or ANSIBLES_MASK in str(diff.get("after")):
        yield from (f"--- before: {old}", f"+++ after: {new}", "(the difference is not shown)")
    yield from _split(diff.get("prepared"), clean)
    yield from (f"({note})" for name, note in _NOTES.items() if diff.get(name))


def _split(value: object, clean: Callable[[str], str]) -> list[str]:
    """Split text into redacted lines. Replace long ones: truncation could split a secret."""
    if value is None:
        return []
    if not isinstance(value, str):
        value = json.dumps(value, indent=2, sort_keys=True, default=str)
    lines = value[:_LONGEST_TEXT].splitlines()[:_MOST_LINES]
    if len(value) > _LONGEST_TEXT:
        lines = lines[:-1]
    short = [
        line if len(line) <= _LONGEST_LINE else f"(a line of {len(line)} characters)"
        for line in lines
    ]
    return clean("\n".join(short)).splitlines()


def _cut(lines: Sequence[str], length: int) -> str:
    kept, size = 0, 0
    while kept < len(lines) and size + len(lines[kept]) < length:
        size += len(lines[kept]) + 1
        kept += 1
    left = len(lines) - kept
    return "\n".join([*lines[:kept], *([f"… {left} more lines"] if left else [])])


def changes_markdown(
    changes: Iterable[Change], hosts: Sequence[str], *, hidden: int = 0, is_whole: bool = True
) -> str:
    """The changes on `hosts` as Markdown, about CHANGES_LENGTH characters at most.

    `hidden` is the number of further changes, by tasks with `no_log`. `is_whole` is false if the
    check did not finish.
    """
    found = sorted(changes, key=lambda change: change.host)
    parts = [] if is_whole else ["The check did not finish. So far:\n"]
    if not found and not hidden:
        parts.append(f"Nothing would change on {', '.join(map(inline, hosts))}.\n")
    size, shown = 0, 0
    for change in found:
        block = _block(change)
        if size + len(block) > CHANGES_LENGTH:
            break
        size, shown = size + len(block), shown + 1
        parts.append(block)
    if shown < len(found):
        parts.append(f"… {len(found) - shown} more changes, see the run's log.\n")
    if hidden:
        parts.append(f"Changes by tasks that hide their details (`no_log`): {hidden}.\n")
    return "\n".join(parts)


def changes_summary(count: int, hosts: Sequence[str]) -> str:
    """One line with the number of changes and of machines."""
    among = f"{len(hosts)} machine{'s' * (len(hosts) != 1)}"
    return f"{count or 'no'} change{'' if count == 1 else 's'} on {among}"


def _block(change: Change) -> str:
    title = f"**{inline(change.host)}**: {inline(change.step)}\n"
    if not change.diff:
        return title
    longest = max((len(run) for run in _FENCE.findall(change.diff)), default=2)
    fence = "`" * (longest + 1)
    return f"{title}\n{fence}diff\n{change.diff}\n{fence}\n"


def inline(text: str) -> str:
    """A text on one line, with Markdown's signs escaped."""
    return _MARKDOWN.sub(r"\\\1", " ".join(text.split()))
