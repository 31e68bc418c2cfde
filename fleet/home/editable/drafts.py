"""Edits of secrets that wait for an approval. Tools, approvals and runs carry only their id."""

import time
import uuid
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from pydantic import TypeAdapter

from fleet.base.messages import localized
from fleet.home.editable.views import Edit
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest

_EDITS = TypeAdapter(list[Edit])
# Beyond the approval's own life, so that a failed run can be retried.
_RETRY_SECONDS = 86_400


def hold(settings: Settings, edits: Sequence[Edit]) -> str:
    """Store the edits, and return the draft's id. Raises OSError."""
    draft = str(uuid.uuid4())
    for folder in (_folder(settings).parent, _folder(settings)):
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    atomic_write(_folder(settings) / draft, _EDITS.dump_json(list(edits)), 0o600)
    return draft


def read(settings: Settings, draft: str) -> list[Edit]:
    """The draft's edits. Raises InvalidRequest if it is used, expired or unknown."""
    try:
        return _EDITS.validate_json((_folder(settings) / str(uuid.UUID(draft))).read_bytes())
    except OSError, ValueError:
        raise localized(InvalidRequest, "setting-draft-gone") from None


def discard(settings: Settings, draft: str) -> None:
    (_folder(settings) / str(uuid.UUID(draft))).unlink(missing_ok=True)


def discard_expired(settings: Settings) -> None:
    oldest = time.time() - settings.approval_life - _RETRY_SECONDS
    for path in _folder(settings).glob("*"):
        with suppress(FileNotFoundError):
            if path.stat().st_mtime < oldest:
                path.unlink()


def _folder(settings: Settings) -> Path:
    """Below `run`, which backups leave out."""
    return settings.home / "run" / "drafts"
