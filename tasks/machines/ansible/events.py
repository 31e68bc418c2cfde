"""Reduce ansible-runner's events to what Muster needs. Pure."""

import re
from collections.abc import Callable, Iterator, Mapping
from enum import StrEnum
from typing import Any

from fleet.base.frozen import Frozen
from fleet.machines.ansible.run_effects import Effects
from standalone.base.failure_output import cause_in
from standalone.base.redaction import MASK
from tasks.machines.ansible.diffs import ANSIBLES_MASK, diff_of
from tasks.machines.ansible.effects import effects_of, effects_of_skipped

TEXT_LENGTH = 2000
_LONGEST_TEXT = 10 * TEXT_LENGTH
_LONGEST_OUTPUT = 100 * TEXT_LENGTH
_CAUSE_LENGTH = 800
_ITEM_LENGTH = 200
_HALFWAY_TASKS = 20
_OUTPUT = frozenset({"verbose", "warning", "error", "deprecated", "system_warning"})
_STARTS = frozenset({"playbook_on_start", "playbook_on_play_start", "playbook_on_task_start"})
_RESULTS = {
    "runner_on_ok": "ok",
    "runner_on_failed": "FAILED",
    "runner_on_unreachable": "UNREACHABLE",
    "runner_on_skipped": "skipped",
    "runner_item_on_failed": "failed item",
    "runner_retry": "retrying",
}
_FAILED_COMMAND = "non-zero return code"
# What later versions of ansible-core say, and the words that all of Muster's runs use for it.
_REWORDED = {
    "The command exited with a non-zero return code.": _FAILED_COMMAND,
    ANSIBLES_MASK: MASK,
}
_GENERIC = (_FAILED_COMMAND, "MODULE FAILURE", "One or more items failed", "All items")
# apt prints this to stderr, and the reason to stdout.
_DPKG_FAILED = "dpkg returned an error code"
# Colour sequences, and all control characters except line ends and tabs: databases reject NUL, and
# a machine's output must not control a terminal.
_CONTROL = re.compile(r"\x1b\[[0-9;]*m|[\x00-\x08\x0b-\x1f\x7f-\x9f]")


class End(StrEnum):
    """How ansible-playbook itself ended."""

    SUCCESSFUL = "successful"
    FAILED = "failed"
    TIMEOUT = "timeout"
    KILLED = "killed"


class Event(Frozen):
    """One event of a playbook, reduced to what logs, recaps and decisions need.

    `text` is a result's message or a line of Ansible's own output, with TEXT_LENGTH characters at
    most. `diff` shows a task's changes if Ansible was asked for diffs; `effects` counts them. Only
    the last event has `stats`, the recap by host. Times are in seconds.
    """

    kind: str
    host: str | None = None
    task: str | None = None
    role: str | None = None
    play: str | None = None
    item: str | None = None
    changed: bool = False
    ignored: bool = False
    text: str = ""
    duration: float | None = None
    diff: str = ""
    effects: Effects | None = None
    stats: dict[str, dict[str, int]] | None = None

    @property
    def step(self) -> str:
        """The task's name, prefixed with its role's name."""
        name = self.task or "a task"
        return f"{self.role} : {name}" if self.role else name


class EventReader:
    """Reads ansible-runner's events; `redact` removes secrets from every text."""

    def __init__(self, redact: Callable[[str], str]) -> None:
        self._redact = redact

    def read(self, event: Mapping[str, Any]) -> Event | None:
        """The reduced event; None for kinds that Muster does not need."""
        kind = str(event.get("event", ""))
        data: Mapping[str, Any] = event.get("event_data") or {}
        if kind in _OUTPUT:
            text = self._clean(str(event.get("stdout") or ""))
            return Event(kind=kind, text=text) if text else None
        if kind == "playbook_on_stats":
            return Event(kind=kind, stats=_stats(data))
        if kind in _STARTS or kind.startswith("playbook_on_no_hosts"):
            return self._event(kind, data, {})
        if kind in _RESULTS:
            result = data.get("res")
            return self._event(kind, data, result if isinstance(result, Mapping) else {})
        return None

    def _event(self, kind: str, data: Mapping[str, Any], result: Mapping[str, Any]) -> Event:
        speaks = kind != "runner_on_ok" or _is_debug(data)
        return Event(
            kind=kind,
            host=data.get("host"),
            task=self._clean(str(data.get("task") or data.get("name") or "")) or None,
            role=data.get("role"),
            play=self._clean(str(data.get("play") or "")) or None,
            item=self._item(result),
            changed=bool(result.get("changed")),
            ignored=bool(data.get("ignore_errors")),
            text=self._message(result) if speaks else "",
            duration=data.get("duration"),
            diff=diff_of(result, self._plain) if result.get("changed") else "",
            effects=self._effects(kind, data, result),
        )

    def _effects(
        self, kind: str, data: Mapping[str, Any], result: Mapping[str, Any]
    ) -> Effects | None:
        action, task = (str(data.get(name) or "") for name in ("task_action", "task"))
        if kind == "runner_on_skipped":
            found = effects_of_skipped(action, task)
        elif kind == "runner_on_ok" and result.get("changed"):
            found = effects_of(action, task, result)
        else:
            return None
        restarts = tuple(self._clean(name) for name in found.restarts)
        return found.model_copy(update={"restarts": restarts})

    def _item(self, result: Mapping[str, Any]) -> str | None:
        label = result.get("_ansible_item_label", result.get("item"))
        return None if label is None else self._clean(str(label))[:_ITEM_LENGTH]

    def _message(self, result: Mapping[str, Any]) -> str:
        """The most useful text of a task's result."""
        message = self._clean(_text(result.get("msg", "")))
        if _DPKG_FAILED in f"{message} {result.get('stderr')}" and result.get("stdout"):
            return self._cause(f"{result['stdout']}\n{result.get('stderr', message)}")
        if not message or message.startswith(_GENERIC):
            detail = next(self._details(result), "")
            message = ": ".join(part for part in (message, detail) if part)
        return message[:TEXT_LENGTH] or self._clean(_text(result.get("skip_reason") or ""))

    def _details(self, result: Mapping[str, Any]) -> Iterator[str]:
        """Further texts about a failure, the most useful first."""
        for name in ("reason", "stderr", "module_stderr", "stdout"):
            if result.get(name):
                text = _text(result[name])
                yield self._clean(text) if len(text) <= _CAUSE_LENGTH else self._cause(text)
        for item in result.get("results") or ():
            if isinstance(item, Mapping) and item.get("failed"):
                yield f"{self._item(item) or 'item'}: {self._message(item)}"

    def _cause(self, output: str) -> str:
        return cause_in(self._plain(output[-_LONGEST_OUTPUT:]), _CAUSE_LENGTH)

    def _clean(self, text: str) -> str:
        # Cut after redaction, otherwise half of a secret could stay at the edge.
        return self._plain(text[:_LONGEST_TEXT]).strip()[:TEXT_LENGTH]

    def _plain(self, text: str) -> str:
        for theirs, ours in _REWORDED.items():
            text = text.replace(theirs, ours)
        # Bytes that are not UTF-8 arrive as lone surrogates, which cannot be written.
        return self._redact(_CONTROL.sub("", text).encode("utf-8", "replace").decode())


def _is_debug(data: Mapping[str, Any]) -> bool:
    return str(data.get("task_action", "")).rpartition(".")[2] in {"debug", "assert", "fail"}


def _text(value: object) -> str:
    if isinstance(value, (list, tuple)):
        return "\n".join(str(part) for part in value)
    return str(value)


def _stats(data: Mapping[str, Any]) -> dict[str, dict[str, int]]:
    ours = {
        "ok": "ok",
        "changed": "changed",
        "failures": "failed",
        "dark": "unreachable",
        "skipped": "skipped",
        "rescued": "rescued",
        "ignored": "ignored",
    }
    hosts: dict[str, dict[str, int]] = {}
    for theirs, name in ours.items():
        for host, count in (data.get(theirs) or {}).items():
            hosts.setdefault(host, {})[name] = count
    return hosts


def log_line(event: Event) -> str | None:
    """The event's line in the run's log; None if it needs none."""
    if event.kind in _RESULTS:
        word = "changed" if event.kind == "runner_on_ok" and event.changed else _RESULTS[event.kind]
        if event.ignored and event.kind == "runner_on_failed":
            word = "failed, ignored"
        took = f" ({event.duration:.1f} s)" if (event.duration or 0) >= 1 else ""
        item = f" [{event.item}]" if event.item else ""
        text = f": {event.text}" if event.text else ""
        return f"{word}: {event.host}: {event.step}{item}{took}{text}"
    if event.kind == "playbook_on_play_start":
        return f"play: {event.task or event.play or ''}"
    if event.kind.startswith("playbook_on_no_hosts"):
        return "no host matched this play"
    # Before the first play, warnings come line by line.
    is_early = event.kind == "verbose" and event.text.startswith(("[WARNING]", "Origin:"))
    if is_early or event.kind in {"warning", "system_warning", "error"}:
        return f"ansible: {event.text}"
    return None


def progress(tasks: int, expected: int | None = None) -> float:
    """A run's progress in per cent after this many tasks; at most 99 before the end.

    `expected` is the number of tasks in the last run. If that is unknown, the percentage approaches
    99 ever more slowly.
    """
    share = tasks / expected if expected else 1.0 - 2.0 ** (-tasks / _HALFWAY_TASKS)
    return round(99.0 * min(1.0, share), 1)


def is_failure(event: Event) -> bool:
    """Whether the event ends a host's play, unless a rescue follows."""
    return event.kind == "runner_on_unreachable" or (
        event.kind == "runner_on_failed" and not event.ignored
    )
