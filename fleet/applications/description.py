"""What an application's machine really has, and how that differs from the owner's intent. Pure."""

import hashlib
import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from posixpath import normpath
from typing import Any

from pydantic import Field

from fleet.applications import changes
from fleet.applications.compose.application import Application, Closed
from fleet.applications.compose.privileges import BY_DEFAULT, JOINED
from fleet.applications.compose.release import release_of
from fleet.applications.records import Version
from fleet.base.frozen import Frozen
from fleet.base.messages import Text


class Mount(Frozen):
    """`path` is on the machine, and empty for a volume that Docker keeps elsewhere, such as NFS.

    A config or a secret has no `target`.
    """

    service: str
    target: str
    path: str
    is_writable: bool


class Release(Frozen):
    """The parts of `release.json` that come from the owner's file. `compose` holds secrets."""

    compose: Mapping[str, Any] = Field(repr=False)
    pins: Mapping[str, str] = {}
    files: Mapping[str, str] = Field(default={}, repr=False)
    closed: Closed = ""

    @classmethod
    def parse(cls, text: str) -> Release | None:
        """None if it is missing or damaged."""
        with suppress(ValueError):
            return cls.model_validate_json(text)
        return None

    @property
    def definition(self) -> dict[str, Any]:
        """The Compose file with its tags, and without the volumes that only the images declare.

        It lacks the lists of paths in the backup too: those grow while the version runs.
        """
        compose, tags = json.loads(json.dumps(self.compose)), {x: t for t, x in self.pins.items()}
        for key in (JOINED, BY_DEFAULT):
            compose.pop(key, None)
        for name, service in compose["services"].items():
            service["image"] = tags.get(service["image"], service["image"])
            for mount in [each for each in service.get("volumes", ()) if _is_anonymous(name, each)]:
                service["volumes"].remove(mount)
                compose["volumes"].pop(mount["source"], None)
        return compose

    def changes_to(self, application: Application) -> Iterator[Text]:
        """What deploying the application would change in this release's Compose file."""
        return changes.of_configs(self.definition, _draft(application).definition)

    def is_of(self, version: Version) -> bool:
        """Whether it has the version's Compose file, files and images."""
        draft = _draft(version.application)
        has_images = not version.images or {*self.pins.values()} <= {*version.images}
        has_files = (self.definition, self.files) == (draft.definition, draft.files)
        return has_images and has_files and self.closed == draft.closed


class Description(Frozen):
    """The runner's answer to `describe`.

    `digest` and `revision` identify the `release`, which is what starts there. A restore brings all
    three back. `set_aside` is the folder with the files that restores and moves have replaced.
    """

    exists: bool
    has_started: bool
    set_aside: str = ""
    release: Release | None = None
    digest: str = ""
    revision: int = 0
    mounts: tuple[Mount, ...] = ()

    def other_than(self, version: Version) -> Release | None:
        """The machine's release, unless it is this version's.

        An earlier Muster may have written the same version differently, so the revision counts too.
        """
        if self.release and self.revision != version.revision and not self.release.is_of(version):
            return self.release
        return None


def _is_anonymous(service: str, mount: Mapping[str, Any]) -> bool:
    """Whether `release_of` has named the volume."""
    short = hashlib.sha256(normpath(mount["target"]).encode()).hexdigest()[:8]
    return mount.get("source") == f"{service}-{short}"


def _draft(application: Application) -> Release:
    tags = {each: each for each in application.images.values()}
    return Release.model_validate_json(release_of(application, tags, dict.fromkeys(tags, ())))
