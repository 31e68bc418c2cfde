"""What the API's routes for the catalogue take and return."""

from typing import Any

from pydantic import Field

from fleet.base.frozen import Frozen, example
from fleet.machines.operations.results import MachineResult

Texts = dict[str, str]
"""By language."""


class ChangeRequest(Frozen, extra="forbid"):
    """A tool's arguments. `typed` is the preview's `name_to_type`, and `language` is for errors."""

    model_config = example(arguments={"machine": "node-3", "group": "attic"})

    arguments: dict[str, Any] = Field(default_factory=dict)
    typed: str = ""
    language: str = "en"


class NamedLoss(Frozen):
    kind: str
    texts: Texts


class ChangePreview(Frozen):
    """Submitting its `arguments` accepts its `losses`, and no others.

    For a request that cannot work, `refusal` has the reason and the remedy by language.
    """

    arguments: dict[str, Any] = Field(default_factory=dict)
    titles: Texts = Field(default_factory=dict)
    losses: list[NamedLoss] = Field(default_factory=list)
    lines: list[Texts] = Field(default_factory=list)
    is_needed: bool = True
    name_to_type: str | None = None
    refusal: dict[str, tuple[str, str]] | None = None


class ChangeReceipt(Frozen):
    """A change's id in the audit log, with its schedule or its results."""

    change: str
    schedule: str | None = None
    results: list[MachineResult] = Field(default_factory=list)
