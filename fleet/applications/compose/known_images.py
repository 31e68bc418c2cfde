"""What Muster knows about common images. The facts and their sources are in known_images.yaml."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, Literal

import yaml
from pydantic import ConfigDict, Field, TypeAdapter

from fleet.applications.compose import image_names
from fleet.base.frozen import Frozen
from fleet.base.written import yaml_loader


class KnownImage(Frozen):
    """One image. Ports and paths are the container's; 0 means that nothing is known.

    `repositories` have no registry and no tag. `notes` and `refusal` are keys of messages.
    """

    model_config = ConfigDict(extra="forbid")

    name: str
    repositories: tuple[str, ...] = Field(min_length=1)
    sources: tuple[str, ...] = Field(min_length=1)
    environment: Mapping[str, str] = {}
    """What it needs behind Muster's proxy. A value can use `$MUSTER_URL` and its siblings."""
    plain_address: str = ""
    """How the name of the variable ends that it gives to TVs as its address."""
    generated: tuple[str, ...] = ()
    """The variables that can take a random password."""
    web_port: int = 0
    setup_port: int = 0
    """Where it listens until its owner has set it up."""
    port_variable: str = ""
    """The variable with the port to which its set-up moves the page."""
    user: tuple[int, int] | None = None
    """The ids that write its data, if it starts as root and takes no PUID."""
    memory_mb: int = 0
    """The least that its makers ask for, for the whole application."""
    cpu_level: int = Field(default=0, le=4)
    """The x86-64 level that it needs: 2 has SSE4.2, and 3 has AVX2."""
    data: tuple[str, ...] = ()
    """Where it keeps data that cannot be made again. Muster mounts a volume there if none is."""
    no_backup: Mapping[str, Literal["cache", "models", "recordings"]] = {}
    database: Literal["PostgreSQL", "MariaDB"] | None = None
    notes: tuple[str, ...] = ()
    refusal: str = ""


@cache
def entries() -> tuple[KnownImage, ...]:
    text = Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")
    return TypeAdapter(tuple[KnownImage, ...]).validate_python(yaml.load(text, yaml_loader()))  # noqa: S506 - a safe loader


def find(image: str) -> KnownImage | None:
    """The entry of an image, whatever its registry, tag and digest.

    A mirror may put folders before the repository, but `OWNER/nextcloud` is not `nextcloud`.
    """
    path = f"/{image_names.repository(image)}"
    for entry in entries():
        if any(path.endswith(f"/{image_names.repository(x)}") for x in entry.repositories):
            return entry
    return None


def of_services(services: Mapping[str, Mapping[str, Any]]) -> dict[str, KnownImage]:
    """The services whose images are known."""
    return {name: x for name, each in services.items() if (x := find(each.get("image", "")))}
