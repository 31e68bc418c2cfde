"""The base class of immutable, validated values."""

from contextlib import suppress
from pathlib import Path
from typing import Any, Self

from pydantic import BaseModel, ConfigDict, ValidationError


class Frozen(BaseModel):
    model_config = ConfigDict(frozen=True, from_attributes=True)

    @classmethod
    def from_file(cls, path: Path) -> Self | None:
        """The model in a JSON file; None if the file is missing, unreadable or invalid.

        Only for caches and working files. `fleet.home.state.reading` tells damage from absence.
        """
        with suppress(OSError, ValidationError):
            return cls.model_validate_json(path.read_bytes())


def example(**fields: Any) -> ConfigDict:
    """A model's configuration that shows this example in the API's documentation."""
    return ConfigDict(json_schema_extra={"examples": [fields]})
