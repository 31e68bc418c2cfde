"""What the sections' fields share."""

import os
from pathlib import Path
from typing import Annotated

from pydantic_settings import NoDecode

CommaSeparated = Annotated[tuple[str, ...], NoDecode]


def absolute(value: Path | None) -> Path | None:
    return None if value is None else Path(os.path.abspath(value.expanduser()))
