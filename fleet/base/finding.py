"""A finding: something that a rule has found wrong."""

from collections.abc import Mapping
from datetime import datetime
from typing import Literal

from pydantic import BaseModel, Field

from fleet.base.messages import has_message, translate

Severity = Literal["critical", "warning", "request"]
"""Something is down or loses data; something will be; a request failed or waits for approval."""


class Fix(BaseModel, frozen=True):
    """The operation that fixes a condition: the name of its tool, and the tool's arguments."""

    tool: str
    arguments: dict[str, str] = {}


class Finding(BaseModel, frozen=True, from_attributes=True):
    """One thing that is wrong. `subject` is a mount point, disk, unit or job; `text` is English.

    `values` fill its messages, and `evidence` is what was seen. While one of its `causes` (the ids
    of other findings) holds, it is no item of its own. It counts from `due` on.
    """

    kind: str = ""
    machine: str = ""
    subject: str = ""
    severity: Severity = "warning"
    values: Mapping[str, str | int | float] = {}
    evidence: str = ""
    causes: tuple[str, ...] = ()
    fix: Fix | None = None
    since: datetime | None = None
    due: datetime | None = None
    text: str = ""
    remedy_variant: str = Field(default="", exclude=True)

    @property
    def id(self) -> str:
        return id_of(self.kind, self.machine, self.subject)

    def is_due(self, now: datetime) -> bool:
        return self.due is None or self.due <= now

    def message(self, language: str, part: str = "") -> str:
        """The message `condition-KIND`, or its `remedy` or `consequence`; empty if there is none.

        A consequence completes the sentence "lab-3 is offline, so …".
        """
        if not part and self.text and (language == "en" or self.since is None):
            return self.text  # earlier releases stored no values
        variant = self.remedy_variant if part == "remedy" else ""
        key = "-".join(filter(None, ("condition", self.kind.replace("_", "-"), part, variant)))
        if (part or self.text) and not has_message(key):
            return "" if part else self.text  # a rollback keeps the findings of a later release
        return translate(key, language, machine=self.machine, subject=self.subject, **self.values)


def id_of(kind: str, machine: str = "", subject: str = "") -> str:
    """The id of a finding and of its condition, such as `disk_full:pc-1:/srv`."""
    return ":".join(filter(None, (kind, machine, subject)))
