"""Ask Muster's API for the status. httpx would take a third of `muster status`'s time to load."""

from collections.abc import Callable
from contextlib import closing
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlsplit

from pydantic import ValidationError

from fleet.health.conditions import Status
from fleet.home.settings import Settings

_TIMEOUT_SECONDS = 15


def fetch_status(
    settings: Settings, machines: int | None, meanwhile: Callable[[], object]
) -> tuple[Status | None, bool]:
    """The status, unless the API is down or refuses our key, and whether the API answered."""
    try:
        key = settings.operator_key_file.read_text(encoding="ascii").strip()
    except OSError, ValueError:
        key = ""
    path = "/api/v1/status" + ("" if machines is None else f"?machines={machines}")
    address = urlsplit(settings.own_api_url).netloc
    try:
        with closing(HTTPConnection(address, timeout=_TIMEOUT_SECONDS)) as connection:
            connection.request("GET", path, headers={"Authorization": f"Bearer {key}"})
            meanwhile()
            answer = connection.getresponse()
            is_ok = answer.status == HTTPStatus.OK
            return Status.model_validate_json(answer.read()) if is_ok else None, True
    except ValidationError:  # another release
        return None, True
    except OSError, HTTPException, ValueError:
        return None, False
