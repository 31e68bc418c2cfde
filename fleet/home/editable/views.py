"""Editable settings and their changes, as the API shows them. Only `Edit` can hold a secret."""

from typing import Any, Literal

from pydantic import ConfigDict, Field

from fleet.base.frozen import Frozen
from fleet.home.configuration.editable_store import Kind, Section

Words = dict[str, str]
"""A text by language."""


class Entry(Frozen):
    """One of a secret setting's addresses. `name` is masked; numbers start at 1."""

    number: int
    name: str
    service: str = ""


class Option(Frozen):
    value: str
    label: Words


class Setting(Frozen):
    """An editable setting. `value` is what its form shows, and empty for a secret.

    `override` names the variable or file that sets it instead; it cannot be edited then.
    """

    name: str
    section: Section
    kind: Kind
    label: Words
    help: Words
    value: str
    words: Words
    default: Words
    source: Literal["default", "stored", "override"]
    override: Words | None = None
    options: tuple[Option, ...] = ()
    entries: tuple[Entry, ...] = ()


class Edit(Frozen):
    """`set` with an empty value restores the default. `remove` takes an entry's number."""

    model_config = ConfigDict(extra="forbid", hide_input_in_errors=True)

    name: str = Field(max_length=63)
    action: Literal["set", "add", "remove"] = "set"
    value: str = Field(default="", max_length=8_192, repr=False)


class Change(Frozen):
    """New values as text, and the id of a draft that holds the edits of secrets."""

    model_config = ConfigDict(extra="forbid")

    changes: dict[str, str] = Field(default_factory=dict)
    draft: str | None = Field(default=None, pattern=r"^[0-9a-f-]{36}$")


class Proposal(Frozen):
    """The `problems` of some edits by setting, or else the tool call that makes them.

    Edits that change nothing have neither.
    """

    problems: dict[str, Words] = Field(default_factory=dict)
    tool: str = ""
    arguments: dict[str, Any] = Field(default_factory=dict)


class Difference(Frozen):
    """What a change does to one setting, such as "Time zone: UTC → Europe/Berlin".

    With `deletes_backups`, the next backup removes older ones that would have been kept.
    """

    name: str
    words: Words
    new: Words = Field(default_factory=dict)
    deletes_backups: bool = False
