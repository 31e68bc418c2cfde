"""Count the effects of one Ansible result: files, packages, restarted services. Pure."""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from fleet.machines.ansible.run_effects import Effects, total

_PACKAGES = re.compile(r"(\d+) upgraded, (\d+) newly installed, (\d+) to remove")
_REMOVED = re.compile(r"^(?:Remv|Purg) (\S+)", re.MULTILINE)
_PACKAGE_ACTIONS = frozenset({"apt", "package", "dnf"})
_SERVICE_ACTIONS = frozenset({"service", "systemd", "systemd_service", "sysvinit"})
_COMMANDS = frozenset({"command", "shell", "script", "raw"})
_RESTARTS = re.compile(r"\b(re-?start|re-?load|re-?boot)", re.IGNORECASE)
_LONGEST_NAME = 60


def effects_of(action: str, task: str, result: Mapping[str, Any]) -> Effects:
    """The effects of a changed result, also in check mode.

    `action` is the name of the module, `task` that of the task.
    """
    module = action.rpartition(".")[2]
    return total(_one(module, task, item) for item in changed_items(result))


def effects_of_skipped(action: str, task: str) -> Effects:
    """Guess the effects of a command that check mode skips, if its name mentions a restart."""
    if action.rpartition(".")[2] in _COMMANDS and _RESTARTS.search(task):
        return Effects(restarts=(task[:_LONGEST_NAME],))
    return Effects()


def _one(module: str, task: str, item: Mapping[str, Any]) -> Effects:
    if module == "reboot":
        return Effects(reboots=True)
    if module in _PACKAGE_ACTIONS:
        found = _PACKAGES.search(str(item.get("stdout") or ""))
        if found:
            gone = tuple(_REMOVED.findall(found.string))
            return Effects(packages=max(1, sum(map(int, found.groups()))), removes=gone)
        return Effects(packages=1) if _arguments(item).get("name") else Effects(others=1)
    if module in _SERVICE_ACTIONS:
        given = _arguments(item)
        unit = (str(given.get("name") or task)[:_LONGEST_NAME],)
        if given.get("state") in {"restarted", "reloaded"}:
            return Effects(restarts=unit)
        stops = given.get("state") == "stopped" or given.get("enabled") is False
        return Effects(others=1, stops=unit if stops or given.get("masked") else ())
    return Effects(files=1) if _is_file(item) else Effects(others=1)


def changed_items(result: Mapping[str, Any]) -> Iterator[Mapping[str, Any]]:
    """The changed items of a loop, or the result itself."""
    items = result.get("results")
    if isinstance(items, Sequence) and not isinstance(items, str):
        for item in items:
            if isinstance(item, Mapping) and item.get("changed"):
                yield item
    else:
        yield result


def _arguments(item: Mapping[str, Any]) -> Mapping[str, Any]:
    invocation = item.get("invocation")
    given = invocation.get("module_args") if isinstance(invocation, Mapping) else None
    return given if isinstance(given, Mapping) else {}


def _is_file(item: Mapping[str, Any]) -> bool:
    given = _arguments(item)
    return any(str(given.get(name) or "").startswith("/") for name in ("dest", "path"))
