"""The base class of immutable, validated values."""

from contextlib import suppress
from pathlib import Path
from typing import Any, Self

from pydantic import BaseModel, ConfigDict, ValidationError


class Frozen(BaseModel):
    # A process uses few of the models that it imports. Each is built at its first use.
    model_config = ConfigDict(frozen=True, from_attributes=True, defer_build=True)

    @classmethod
    def from_file(cls, path: Path) -> Self | None:
        """The model in a JSON file; None if the file is missing, unreadable or invalid.

        Only for caches and working files. `fleet.home.state.reading` tells damage from absence.
        """
        with suppress(OSError, ValidationError):
            return cls.model_validate_json(path.read_bytes())


def build_models(base: type[Frozen] = Frozen) -> None:
    """Build every imported model now, so that the processes forked from this one share them."""
    for model in base.__subclasses__():
        model.model_rebuild(raise_errors=False)
        build_models(model)


def example(**fields: Any) -> ConfigDict:
    """A model's configuration that shows this example in the API's documentation."""
    return ConfigDict(json_schema_extra={"examples": [fields]})
