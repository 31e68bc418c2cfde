"""What is shown beside an application's state. Pure."""

from collections.abc import Iterator
from datetime import datetime
from typing import Literal

from fleet.base.frozen import Frozen
from fleet.base.messages import Text
from fleet.base.sizes import size_text
from standalone.base.remote_text import sanitize


class StoreFacts(Frozen):
    """The application `name` runs a `version` of an `entry`. The store offers the `update`."""

    entry: str
    name: str
    version: str
    update: str | None = None

    @property
    def offer(self) -> Text | None:
        if self.update is None:
            return None
        name = "same" if self.name == self.entry else self.name
        return Text("store-has-update", entry=self.entry, name=name, version=self.update or "none")


class ApplicationFacts(Frozen):
    """`machine` has its data, also while it is stopped. `plain_url` needs no name and no CA."""

    machine: str
    url: str
    plain_url: str
    size_bytes: int | None
    backup: Literal["unset", "excluded", "failed", "waiting", "saved"]
    backed_up_at: datetime | None
    images: Literal["off", "waiting", "failed", "newer", "current"]
    newer_images: tuple[str, ...]
    images_error: str
    images_checked_at: datetime | None
    is_in_laboratory: bool = False
    """Then only `muster job open` leads a browser to its addresses."""
    must_stay_off: bool = False
    """A recovery of the cluster went on without its machine."""
    left_out: tuple[str, ...] = ()
    """The mounts that its backups leave out."""
    store: StoreFacts | None = None
    is_closed: bool = False
    """Only an operator's link leads to it."""

    def texts(self, name: str) -> Iterator[Text]:
        if self.size_bytes is not None:
            yield Text("application-size", size=size_text(self.size_bytes))
        if self.backed_up_at:
            yield Text("application-backed-up", at=f"{self.backed_up_at:%F %H:%M}")
        if self.backup != "saved":
            yield Text("application-backup", state=self.backup)
        if self.left_out:
            sources = (sanitize(each, 200) for each in sorted(self.left_out))
            yield Text("left-out-fact", sources=", ".join(sources))
        if at := self.images_checked_at:
            words = {"newer": ", ".join(self.newer_images), "reason": self.images_error}
            yield Text("application-images", state=self.images, at=f"{at:%F}", **words)
        if self.store and self.store.offer:
            yield self.store.offer
        if self.is_closed:
            yield Text("gate-fact", job=name)
        if self.url:
            yield Text("application-will-answer", url=self.url)
        if self.plain_url:
            yield Text("application-for-tvs", url=self.plain_url)
