"""Find out which machines are in the groups of the owner's Ansible inventory."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from fleet.home.configuration.site import ansible_environment, inventories
from fleet.home.settings import Settings
from fleet.machines.groups import group_of
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.base.programs import captured

Parents = dict[str, list[str]]
"""The groups that contain a host, or a group written as `@name`, at any depth."""

_OWN_SOURCES = {PRODUCT / "inventory" / name for name in ("facts.yaml", "registry.yaml")}
_NO_SOURCES = {"group_vars", "host_vars", "vars_plugins", "plugins"}
_COMMENT = re.compile(r"#(?!!).*")
# A plugin, a script or an encrypted file may put any machine into a group.
_COMPUTED = re.compile(r"^\W*plugin\b|\A#!|\A\$ANSIBLE_VAULT", re.MULTILINE)
# A range of hosts, or `machines` as the child of a group.
_UNNAMED = re.compile(r"\[\w+:\w+(?::\d+)?\]|[ \t\"']machines\b|^machines\s*$", re.MULTILINE)
_NODE = re.compile(r"^((?:  \|)+)--(@?[^\n]+?):?$", re.MULTILINE)
_SECONDS = 60


def with_inventory_groups(settings: Settings, machines: Sequence[Machine]) -> list[Machine]:
    """The machines, with the groups that the owner's inventory gives them.

    Querying Ansible takes a second. It is skipped unless the inventory may name one of the
    machines, and the answer is kept until one of its files changes.
    """
    sources = dict(_sources(settings))
    text = "\n".join(sources.values())
    is_computed = any(map(_COMPUTED.search, sources.values()))
    words = set(re.findall(r"[\w-]+", text))
    is_named = any(each.name in words or not words.isdisjoint(each.groups) for each in machines)
    if not (is_computed or is_named or _UNNAMED.search(text)):
        return list(machines)
    parents = _cached(settings, list(sources), with_view=is_computed)
    return [each.model_copy(update={"inventory_groups": _of(each, parents)}) for each in machines]


def _of(machine: Machine, parents: Parents) -> tuple[str, ...]:
    members = (machine.name, *(f"@{group}" for group in ("machines", *machine.groups)))
    found = {group_of(group.lower(), "") for each in members for group in parents.get(each, ())}
    return tuple(sorted(found - {"all", "ungrouped", "machines", *machine.groups}))


def _sources(settings: Settings) -> Iterator[tuple[Path, str]]:
    """Each inventory file that people write, with its text without comments."""
    with suppress(SetupFailed):  # the playbook reports it
        for folder in inventories(settings.site):
            for path in sorted(set(folder.rglob("[!.]*")) - _OWN_SOURCES):
                if _NO_SOURCES.isdisjoint(path.relative_to(folder).parts):
                    with suppress(OSError):
                        yield path, _COMMENT.sub("", path.read_bytes().decode("utf-8", "replace"))


def _cached(settings: Settings, files: list[Path], *, with_view: bool) -> Parents:
    """Only plugins get the registry's view. It changes often, and may lag behind the registry."""
    cache, view = settings.inventory_dir / ".groups.json", settings.inventory_dir / "machines.yaml"
    read = [*files, view] if with_view else files
    stamp = [[str(path), path.stat().st_ctime_ns] for path in read if path.exists()]
    with suppress(OSError, ValueError, KeyError):
        kept = json.loads(cache.read_bytes())
        if kept["stamp"] == stamp:
            return kept["parents"]
    home = settings.home if with_view else Path(os.devnull)
    try:
        # The exit code is ignored: an inventory that Ansible cannot read has no groups.
        asked = captured(
            [Path(sys.executable).with_name("ansible-inventory"), "--graph"],
            env=ansible_environment(settings.site, home, os.environ),
            timeout=_SECONDS,
        )
    except OSError, subprocess.TimeoutExpired:
        return {}
    parents = _parents_in(asked.stdout)
    with suppress(OSError):
        cache.parent.mkdir(exist_ok=True)
        if asked.returncode >= 0:
            atomic_write(cache, json.dumps({"stamp": stamp, "parents": parents}))
    return parents


def _parents_in(graph: str) -> Parents:
    parents: Parents = {}
    above: list[str] = []
    for bars, node in _NODE.findall(graph):
        del above[bars.count("|") - 1 :]
        parents[node] = sorted({*parents.get(node, ()), *above})
        above.append(node.removeprefix("@"))
    return parents
