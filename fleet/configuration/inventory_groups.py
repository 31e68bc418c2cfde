"""Validate the groups in an inventory file, because Ansible's errors for them are misleading."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from fleet.configuration.written import UndecodableText

if TYPE_CHECKING:
    import yaml

_PARTS = ("hosts", "children", "vars")


def check_groups(root: "yaml.Node") -> None:
    """Raise UndecodableText with the line of an invalid group, host or variable.

    Configuration files for Ansible's inventory plugins are exempt: their format differs.
    """
    import yaml  # noqa: PLC0415

    if not isinstance(root, yaml.MappingNode):
        raise UndecodableText("does not begin with a group, such as `machines:`", _line(root))
    if any(name.value == "plugin" for name, _ in root.value):
        return
    for name, _ in root.value:
        if name.value in _PARTS:
            raise UndecodableText(
                f"has {name.value} outside of a group, such as `machines:`", _line(name)
            )
    for group in _groups(root):
        for name, part in group.value:
            if name.value in _PARTS:
                _check_part(name.value, part)


def _groups(root: "yaml.MappingNode") -> "Iterator[yaml.MappingNode]":
    """Yield each non-empty group once, even if YAML anchors are recursive."""
    import yaml  # noqa: PLC0415

    waiting, seen = [value for _, value in root.value], set[int]()
    while waiting:
        group = waiting.pop()
        if isinstance(group, yaml.MappingNode) and id(group) not in seen:
            seen.add(id(group))
            yield group
            children = [part for name, part in group.value if name.value == "children"]
            maps = [part for part in children if isinstance(part, yaml.MappingNode)]
            waiting += [value for part in maps for _, value in part.value]


def _check_part(name: str, part: "yaml.Node") -> None:
    import yaml  # noqa: PLC0415

    if isinstance(part, yaml.SequenceNode) or (name == "vars" and _is_text(part)):
        raise UndecodableText(f"lists {name}; write each as `name:`, without a hyphen", _line(part))
    for key, _ in part.value if isinstance(part, yaml.MappingNode) else ():
        if name != "vars" and not key.tag.endswith((":str", ":merge")):
            raise UndecodableText(
                "has a name that YAML takes for a number or yes or no; quote it", _line(key)
            )


def _is_text(node: "yaml.Node") -> bool:
    return node.tag.endswith(":str")


def _line(node: "yaml.Node") -> int:
    return node.start_mark.line + 1
