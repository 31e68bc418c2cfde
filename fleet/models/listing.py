"""The catalogue's and the owner's language models, as far as a choice among them needs.

The agent must not import `tasks`, which validates the same files fully before it serves a model.
"""

import platform
from collections.abc import Sequence
from functools import cache
from pathlib import Path

import yaml
from pydantic import AliasChoices, BaseModel, Field, ValidationError

from fleet.base.loose_names import as_saved
from fleet.base.written import read_yaml
from fleet.models.sizes import billions_in
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT


class ListedModel(BaseModel, frozen=True):
    """A model that can be chosen. `bytes` is the size of its file."""

    name: str
    title: str
    licence: str
    tools: bool
    memory: int
    bytes: int = Field(default=0, validation_alias=AliasChoices("size", "about", "bytes"))
    sha256: str = Field(default="", exclude=True)
    answers: float | None = Field(default=None, exclude=True)


def quality_ranks(models: Sequence[ListedModel]) -> dict[str, int]:
    """Each model's rank from 1, the best highest: by size, then by its published answers. Pure."""
    keys = {each.name: (billions_in(each.name) or 0, each.answers or 0) for each in models}
    order = sorted(set(keys.values()))
    return {name: order.index(key) + 1 for name, key in keys.items()}


def own_path(home: Path) -> Path:
    """The file with the user's models, in the format of tasks/models.yaml."""
    return as_saved(home / "models.yaml")


def listed_models(home: Path) -> list[ListedModel]:
    """All models, smallest first. Raises SetupFailed if the owner's file is invalid."""
    models = {each.name: each for each in (*_catalogue()[0], *_own(own_path(home)))}
    return sorted(models.values(), key=lambda model: model.memory)


def engine_architectures() -> frozenset[str]:
    """The architectures for which llama.cpp can be built here or is prebuilt."""
    return _catalogue()[1] | {platform.machine()}


@cache
def _catalogue() -> tuple[list[ListedModel], frozenset[str]]:
    found = yaml.safe_load((PRODUCT / "tasks" / "models.yaml").read_text(encoding="utf-8"))
    prebuilt = frozenset(wheel["machine"] for wheel in found["engine"]["wheels"])
    return [ListedModel.model_validate(each) for each in found["models"]], prebuilt


def _own(path: Path) -> list[ListedModel]:
    try:
        found = read_yaml(path, as_texts=True) or {}
        rows = found.get("models") if isinstance(found, dict) else found
        return [ListedModel.model_validate(each) for each in rows or ()]
    except FileNotFoundError:
        return []
    except ValidationError as error:
        raise SetupFailed(f"{path} is invalid.", remedy="See why: muster model list") from error
