"""What a plan says about an application's images, and about those that it replaces. Pure."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence

from fleet.applications.compose import image_names, known_images
from fleet.applications.compose.addresses import PROXY_RANGE, plain_url
from fleet.applications.compose.application import Application
from fleet.applications.compose.placeholders import kind_of
from fleet.applications.compose.privileges import mounts
from fleet.applications.compose.source import refusal
from fleet.applications.records import Record
from fleet.base.messages import Text
from standalone.base.remote_text import sanitize

# How many of a version's numbers make up its major version.
_MAJOR_NUMBERS = {"PostgreSQL": 1, "MariaDB": 2}


def require_usable(application: Application, unset: str = "") -> None:
    """Raise InvalidRequest for an image that cannot be pulled, or cannot run under Muster.

    `unset` names the variables that Compose has left empty.
    """
    for service, image in application.images.items():
        if not image_names.is_valid(image):
            hint = Text("compose-empty", names=unset) if unset else Text("image-name-form")
            if fixed := image_names.corrected(image):
                hint = Text("environment-near", name=fixed)
            raise refusal("image-invalid", service=service, image=sanitize(image, 300), hint=hint)
        if (entry := known_images.find(image)) and entry.refusal:
            raise refusal(entry.refusal)


def notes(application: Application) -> Iterator[Text]:
    known = known_images.of_services(application.services).values()
    for key in dict.fromkeys(key for entry in known for key in entry.notes):
        yield Text(key, range=PROXY_RANGE)
    if any(each.source.endswith("/docker.sock") for each in mounts(application.config)):
        for volume in application.config.get("volumes", {}).values():
            if volume.get("name") and not (volume.get("external") or volume.get("driver_opts")):
                yield Text("image-volume-name", name=sanitize(volume["name"]))


def plain_addresses(application: Application, address: str) -> Iterator[Text]:
    """Only a plan knows the `address` of the machine, which some images give to TVs."""
    if not (url := plain_url(application, address)):
        return
    for service, entry in known_images.of_services(application.services).items():
        for key, value in application.services[service]["environment"].items():
            is_wrong = kind_of(key, value) or value.startswith(f"https://{application.name}.local")
            if entry.plain_address and key.endswith(entry.plain_address) and is_wrong:
                yield Text("image-plain-address", app=entry.name, name=key, url=url)


def namesakes(new: Application, others: Iterable[Application]) -> Iterator[Text]:
    """A changed name makes a second application, so name those with the same images."""

    def repositories(application: Application) -> set[str]:
        return set(map(image_names.repository, application.images.values()))

    for other in others:
        if repositories(other) == repositories(new):
            yield Text("name-changed", old=other.name, new=new.name)


def databases(
    old: Application, new: Application, repulled: Collection[str] = (), *, is_rollback: bool = False
) -> Iterator[Text]:
    """One for each database whose major version changes, or may.

    The tags of the `repulled` images now lead to other ones. A rollback also restores the data.
    """
    before = _databases(old)
    for service, (kind, image) in _databases(new).items():
        renamed = [x for name, x in before.items() if name not in new.services and x[0] == kind]
        was_kind, was_image = before.get(service) or next(iter(renamed), ("", ""))
        if was_kind != kind or (was_image == image and image not in repulled):
            continue
        was, now = major(kind, was_image), major(kind, image)
        way = Text("database-way", kind="converting" if _converts(image, was) else kind)
        words = {"service": service, "database": kind, "way": way}
        if any(a != b for a, b in zip(was, now, strict=False)):
            key = "database-goes-back" if is_rollback else "database-major"
            yield Text(key, old=".".join(was), new=".".join(now), **words)
        elif min(len(was), len(now)) < _MAJOR_NUMBERS[kind] and not is_rollback:
            vague = was_image if len(was) < len(now) else image
            yield Text("database-maybe-major", image=vague, **words)


def _converts(image: str, was: Sequence[str]) -> bool:
    """Immich's `…-upgrade` images convert the data of PostgreSQL 14 at their start."""
    is_immichs = image_names.repository(image).endswith("immich-app/postgres")
    return is_immichs and image.partition("@")[0].endswith("-upgrade") and [*was] == ["14"]


def databases_since(record: Record, new: Application) -> list[Text]:
    """A PostgreSQL that has failed on older data has not changed it, but a MariaDB may have."""
    said = list(databases(record.present.application, new))
    if record.present.was_healthy or not record.way_back:
        return said
    earlier = databases(record.way_back.version.application, new)
    return [x for x in said if x.values["database"] != "PostgreSQL"] + [
        x for x in earlier if x.values["database"] == "PostgreSQL"
    ]


def major(database: str, image: str) -> list[str]:
    """As much of a major version as a tag names. With an extension, it follows `pg`."""
    tag = image_names.tag(image)
    found = re.search(r"\bpg(\d+)", tag) or re.match(r"(\d+(?:\.\d+)?)", tag)
    numbers = found[1].split(".") if found and not found[1].startswith("0") else []
    return numbers[: 2 if numbers[:1] == ["9"] else _MAJOR_NUMBERS[database]]  # 9.6 was one


def _databases(application: Application) -> dict[str, tuple[str, str]]:
    known = known_images.of_services(application.services).items()
    return {name: (x.database, application.images[name]) for name, x in known if x.database}
