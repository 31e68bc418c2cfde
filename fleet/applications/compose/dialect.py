"""Where Debian 13's Compose differs from the specification, and from its own output. Pure.

It is Compose 2.26.1, built with the newer parser compose-go 2.4.8.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

import yaml

from fleet.applications.compose.privileges import Config
from fleet.base import written

# The parser accepts these, and Compose never passes them to Docker.
_IGNORED = (
    "services.*.gpus",
    "services.*.post_start",
    "services.*.pre_stop",
    "services.*.networks.*.driver_opts",
    "services.*.networks.*.gw_priority",
    "services.*.volumes.*.bind.recursive",
    "services.*.deploy.resources.reservations.devices.*.options",
    "networks.*.enable_ipv4",
)
_IGNORED_FOR_BOUND_VOLUMES = ("nocopy", "subpath")
_SIZES = {
    "services.*": "mem_limit mem_reservation mem_swappiness memswap_limit shm_size",
    "services.*.blkio_config.*.*": "rate",
}
_NEWER_POLICY = re.compile(r"refresh|daily|weekly|every_(\d+[wdhms])+|\$.*")


def ignored_keys(config: Config) -> list[str]:
    """The keys of a release that have no effect, each with its service or network."""
    found = set[str]()
    for kind, _, *path in (each.split(".") for each in _IGNORED):
        key = ".".join(each for each in path if each != "*")
        found |= {f"{key} ({n})" for n, each in config.get(kind, {}).items() if _at(each, *path)}
    for name, service in config["services"].items():
        for mount in service.get("volumes", ()):
            if _at(config, "volumes", mount.get("source", ""), "driver_opts", "o") == ["bind"]:
                keys = (key for key in _IGNORED_FOR_BOUND_VOLUMES if _at(mount, "volume", key))
                found |= {f"volumes.volume.{key} ({name})" for key in keys}
    return sorted(found)


def readable(config: Config) -> Any:
    """A copy of Compose's JSON that Compose reads back with the same meaning."""
    copy = _with_plain_keys(config)
    # It writes Go's field names here.
    for device in _at(copy, "services", "*", "blkio_config", "*", "*"):
        device.update({key.lower(): device.pop(key) for key in list(device)})
    # It writes sizes as text, and reads a negative one only as a number.
    for path, keys in _SIZES.items():
        for each in _at(copy, *path.split(".")):
            each.update({k: int(each[k]) for k in keys.split() if int(each.get(k, 0)) < 0})
    # It leaves out zeros, also where they are required or not the default.
    for limit in _at(copy, "services", "*", "ulimits", "*"):
        if isinstance(limit, dict):
            limit.update({"soft": 0, "hard": 0} | limit)
    for device in _at(copy, "services", "*", "deploy", "resources", "reservations", "devices", "*"):
        if "device_ids" not in device:
            device.setdefault("count", 0)
    return copy


def with_known_policies(text: str) -> str:
    """A Compose file without the pull policies that the parser rejects. Muster sets its own."""
    try:
        root = written.yaml_node(text) if "pull_policy" in text else None
    except written.UndecodableText, RecursionError:
        return text  # Compose names the mistake
    services = (x for key, each in _pairs(root) if key.value == "services" for _, x in _pairs(each))
    policies = {
        key.end_mark.index: str(value.value)
        for service in services
        for key, value in _pairs(service)
        if key.value == "pull_policy" and _NEWER_POLICY.fullmatch(str(value.value))
    }
    for at, policy in sorted(policies.items(), reverse=True):
        given = rf"""^(\s*:\s*["']?)(\*[\w-]+|{re.escape(policy)})"""
        text = text[:at] + re.sub(given, r"\1missing", text[at:])
    return text


def _pairs(node: yaml.Node | None) -> Iterator[tuple[Any, Any]]:
    """A mapping's keys and values, with those that `<<` merges into it."""
    waiting = [node]
    for each in waiting:
        for key, value in each.value if isinstance(each, yaml.MappingNode) else ():
            if key.value == "<<":
                merged = value.value if isinstance(value, yaml.SequenceNode) else [value]
                waiting += [x for x in merged if x not in waiting]
            else:
                yield key, value


def _with_plain_keys(value: Any) -> Any:
    """Compose doubles every `$` that it writes, but reads `$$` as `$` only in values."""
    if isinstance(value, Mapping):
        return {key.replace("$$", "$"): _with_plain_keys(each) for key, each in value.items()}
    return [_with_plain_keys(each) for each in value] if isinstance(value, list) else value


def _at(value: Any, *path: str) -> list[Any]:
    """The values at a path of keys, where `*` is any key or list item."""
    if not path:
        return [value]
    if isinstance(value, Mapping):
        value = [each for key, each in value.items() if path[0] in {"*", key}]
    return [x for each in value for x in _at(each, *path[1:])] if isinstance(value, list) else []
