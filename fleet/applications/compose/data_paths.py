"""Give a known image a volume where it keeps its data, if its file has none there. Pure.

The volume is anonymous, like one that an image declares, so the two never differ.
"""

from collections.abc import Iterator
from pathlib import PurePosixPath
from typing import Any

from fleet.applications.compose import known_images, renames
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import Config, anonymous_name
from fleet.base.messages import Text


def add_missing(config: dict[str, Any], deployed: Application | None) -> Iterator[Text]:
    """Change Compose's output, and name each volume that the `deployed` version lacks."""
    services, before = config["services"], deployed.services if deployed else {}
    former = {new: old for old, new in renames.renamed(before, services).items()}
    for name, image in known_images.of_services(services).items():
        service, old = services[name], former.get(name, name)
        for path in (each for each in image.data if not _is_mounted(each, service)):
            mount = {"type": "volume", "target": path}
            earlier = _added_volume(old, before.get(old, {}), path)
            if not earlier:
                yield Text("data-path-added", app=image.name, service=name, path=path)
            elif earlier != anonymous_name(name, path):  # its service had another name
                mount["source"] = earlier
                config.setdefault("volumes", {})[earlier] = {}
            service.setdefault("volumes", []).append(mount)


def _is_mounted(path: str, service: Config) -> bool:
    targets = [each["target"] for each in service.get("volumes", ())]
    targets += [each.partition(":")[0] for each in service.get("tmpfs", ())]
    return "volumes_from" in service or any(map(PurePosixPath(path).is_relative_to, targets))


def _added_volume(name: str, service: Config, path: str) -> str:
    """The name of the volume that a deployed service has got for this path, if any."""
    there = (x for x in service.get("volumes", ()) if (x["type"], x["target"]) == ("volume", path))
    sources = (each.get("source") or anonymous_name(name, path) for each in there)
    return next((each for each in sources if each.endswith(anonymous_name("", path))), "")
