"""A callback plugin for Ansible that remembers notified handlers until they have run.

Ansible forgets the notifications of a failed run. The next run finds the tasks unchanged and does
not restart the service, which would keep its old settings. With this plugin, a task notifies its
pending handlers again, even if it is unchanged, in the usual order.
"""

import json
import os
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast
from urllib.parse import quote

from ansible import context
from ansible.playbook.handler import Handler
from ansible.plugins.callback import CallbackBase
from ansible.utils.display import Display

if TYPE_CHECKING:
    from ansible.executor.stats import AggregateStats
    from ansible.executor.task_result import CallbackTaskResult
    from ansible.inventory.host import Host
    from ansible.playbook.block import Block
    from ansible.playbook.play import Play

DOCUMENTATION = """
name: owed_handlers
type: notification
short_description: Keep notified handlers until they have run
description:
  - Writes one file for each machine into the folder owed-handlers of MUSTER_HOME.
  - Does nothing without that variable, and in check mode.
"""

# By task: the names of its handlers that have not run since it changed something.
Owed = dict[str, list[str]]


class CallbackModule(CallbackBase):
    """Ansible finds the plugin by this name, and calls its methods in the main process."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "owed_handlers"

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        home = os.environ.get("MUSTER_HOME")
        self.disabled = not home or bool(context.CLIARGS.get("check"))
        self._folder = Path(home or os.devnull) / "owed-handlers"
        self._play: Play | None = None
        self._owed: dict[str, Owed] = {}
        self._met: dict[str, set[str]] = {}
        self._of_items: dict[str, set[str]] = {}
        self._names: dict[str, str] = {}
        self._files: dict[str, Path] = {}

    def v2_playbook_on_play_start(self, play: "Play") -> None:
        self._play = play
        for handler in self._handlers():
            self._name(handler)

    def v2_runner_item_on_ok(self, result: "CallbackTaskResult") -> None:
        # Each item may notify a handler of its own: `notify: Restart {{ item }}`.
        wanted = _notified_by(result)
        self._of_items.setdefault(result.host.name, set()).update(wanted)

    def v2_runner_on_ok(self, result: "CallbackTaskResult") -> None:
        if isinstance(result.task, Handler):
            self._has_run(result.host, result.task)
        self._follow(result)

    def v2_runner_on_skipped(self, result: "CallbackTaskResult") -> None:
        if isinstance(result.task, Handler):
            self._has_run(result.host, result.task)

    def v2_runner_on_failed(
        self, result: "CallbackTaskResult", ignore_errors: bool = False
    ) -> None:
        # Items of a loop before the failed one may have changed something.
        if result.is_changed() and not ignore_errors:
            self._follow(result)

    def v2_playbook_on_stats(self, stats: "AggregateStats") -> None:
        """Clear pending handlers for the tasks that each successful machine reached.

        Handlers that did not run on such a machine were skipped on purpose.
        """
        for name, met in self._met.items():
            counts = stats.summarize(name)
            if not (counts["failures"] or counts["unreachable"]):
                self._write(name, {t: h for t, h in self._owed[name].items() if t not in met})

    def _follow(self, result: "CallbackTaskResult") -> None:
        """Record a changed task's handlers; re-notify an unchanged task's pending handlers."""
        of_items = self._of_items.pop(result.host.name, set())
        wanted = sorted(of_items) or _notified_by(result)
        if not wanted or self._play is None:
            return
        host, task = result.host, f"{self._play.get_name()}: {result.task.get_name()}"
        owed = self._of(host)
        self._met.setdefault(host.name, set()).add(task)
        if result.is_changed():
            names = [self._name(h) for h in self._handlers() if _answers(h, wanted)]
            self._write(host.name, owed | {task: sorted({*owed.get(task, ()), *names})})
            return
        for handler in self._handlers():
            if self._name(handler) in owed.get(task, ()):
                handler.notify_host(host)

    def _handlers(self) -> list[Handler]:
        """The play's handlers. Of those with the same name, Ansible runs only the last."""
        blocks = cast("list[Block]", self._play.handlers if self._play else [])
        every = [h for block in blocks for h in cast("list[Handler]", block.block)]
        return list({handler.get_name(): handler for handler in every}.values())

    def _name(self, handler: Handler) -> str:
        """Return the handler's original name, before Ansible expands its templates on notify."""
        if not hasattr(handler, "_uuid"):  # Ansible turns other exceptions into warnings
            raise SystemExit("This Ansible's handlers have no _uuid, so restarts could be missed.")
        return self._names.setdefault(str(handler._uuid), str(handler.get_name()))

    def _has_run(self, host: "Host", handler: Handler) -> None:
        owed, name = self._of(host), self._name(handler)
        if any(name in names for names in owed.values()):
            left = {task: [n for n in names if n != name] for task, names in owed.items()}
            self._write(host.name, {task: names for task, names in left.items() if names})

    def _of(self, host: "Host") -> Owed:
        """Return a machine's pending handlers, keyed by id because machine names can be reused."""
        if host.name not in self._owed:
            known_as = quote(str(host.vars.get("muster_machine_id", host.name)), safe="")
            path = self._files[host.name] = self._folder / f"{known_as}.json"
            self._owed[host.name] = _read(path)
        return self._owed[host.name]

    def _write(self, name: str, owed: Owed) -> None:
        """Save pending handlers immediately: the run may be killed or lose power at any time."""
        if owed == self._owed[name]:
            return
        self._owed[name], path = owed, self._files[name]
        if not owed:
            path.unlink(missing_ok=True)
            return
        self._folder.mkdir(parents=True, exist_ok=True)
        temporary = path.with_suffix(f".{os.getpid()}")
        with temporary.open("w", encoding="utf-8") as file:
            json.dump(owed, file)
            file.flush()
            os.fsync(file.fileno())
        temporary.replace(path)


def _notified_by(result: "CallbackTaskResult") -> list[str]:
    return cast("list[str] | None", result.task.notify) or []


def _answers(handler: Handler, notifications: list[str]) -> bool:
    """Whether one of these names or topics notifies the handler, by Ansible's rules."""
    names = {handler.name, handler.get_name(), handler.get_name(include_role_fqcn=False)}
    topics = cast("list[str]", handler.listen)
    return any(wanted in names or wanted in topics for wanted in notifications)


def _read(path: Path) -> Owed:
    try:
        found = json.loads(path.read_text(encoding="utf-8"))
    except FileNotFoundError:
        return {}
    except (OSError, ValueError):
        Display().warning(f"{path} cannot be read, so a restart may be missed. See: muster doctor")
        return {}
    return found if isinstance(found, dict) else {}
