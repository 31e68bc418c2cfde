"""A Compose file as Compose has parsed it, and what it asks of its machine. Pure."""

from collections.abc import Mapping
from operator import not_
from typing import Any, Literal

from pydantic import ConfigDict, Field

from fleet.applications.compose.privileges import privileges
from fleet.base.frozen import Frozen

# Reserved for a container whose file names no memory. An estimate.
DEFAULT_MEMORY_MB = 256
Closed = Literal["", "name", "all"]
"""What only the owner can reach: nothing, the application's name, or also its ports."""


class Port(Frozen):
    """A port of the machine. If `published` is 0, Docker picks one."""

    service: str
    published: int
    target: int
    protocol: str = "tcp"
    host_ip: str = ""

    @property
    def is_loopback(self) -> bool:
        return is_loopback(self.host_ip)


class Entry(Frozen):
    """The mode and owner of a file or a folder, or of a symbolic link to `link`."""

    mode: int
    uid: int
    gid: int
    link: str = ""


class Application(Frozen):
    """`config` is the output of `docker compose config`: it holds secrets, and `$` is `$$`.

    Its paths are absolute on the machine, or begin with `.` and lie in the application's folder.
    `files` were given with the Compose file, by their paths in that folder. `machine` and `memory`
    (MiB) are the owner's choices, if any. `config` already has the `moved_ports`. `entries`
    describe what is mounted from the folder. The owner's files win the conflicts in `overwrite`.
    With `on_control_node`, its approval covers root's privileges on the control node.
    """

    model_config = ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")

    name: str
    config: Mapping[str, Any]
    files: Mapping[str, bytes] = {}
    machine: str = ""
    memory: int = 0
    moved_ports: Mapping[int, int] = {}
    # Left out while empty, so that the digests of earlier approvals still match.
    entries: Mapping[str, Entry] = Field(default={}, exclude_if=not_)
    overwrite: tuple[str, ...] = Field(default=(), exclude_if=not_)
    on_control_node: bool = Field(default=False, exclude_if=not_)
    closed: Closed = Field(default="", exclude_if=not_)

    @property
    def services(self) -> Mapping[str, Mapping[str, Any]]:
        return self.config["services"]

    @property
    def images(self) -> dict[str, str]:
        return {name: service["image"] for name, service in self.services.items()}

    @property
    def ports(self) -> list[Port]:
        return [
            # Of a range for one port, Docker takes the first that is free.
            Port(**port | {"published": (port.get("published") or "0").split("-")[0]}, service=name)
            for name, service in self.services.items()
            for port in service.get("ports", ())
        ]

    @property
    def memory_mb(self) -> int:
        """The memory to reserve for all containers."""
        return self.memory or sum(map(_memory_mb, self.services.values()))

    @property
    def is_root(self) -> bool:
        """Whether a container could take over its machine."""
        return any(each.is_root for each in privileges(self.config))

    @property
    def avoids_control_node(self) -> bool:
        return self.is_root and not self.on_control_node


def is_loopback(address: str) -> bool:
    return address.removeprefix("::ffff:").startswith("127.") or address == "::1"


def _memory_mb(service: Mapping[str, Any]) -> int:
    deploy = service.get("deploy", {})
    limit, reserved = (deploy.get("resources", {}).get(k, {}) for k in ("limits", "reservations"))
    named = (reserved.get("memory"), service.get("mem_reservation"))
    named += (limit.get("memory"), service.get("mem_limit"))
    each = next((int(size) >> 20 for size in named if size and int(size) > 0), DEFAULT_MEMORY_MB)
    return each * service.get("scale", deploy.get("replicas", 1))
