"""Ask Muster's API for what short commands show. httpx or SQLAlchemy would be slow to load."""

from collections.abc import Callable
from contextlib import closing
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlsplit

from pydantic import TypeAdapter, ValidationError

from fleet.health.conditions import Status
from fleet.home.settings import Settings
from fleet.machines.records import Machine

_STATUS_SECONDS, _MACHINES_SECONDS = 15, 3


def fetch_status(
    settings: Settings, machines: int | None, meanwhile: Callable[[], object]
) -> tuple[Status | None, bool]:
    """The status, unless the API is down or refuses our key, and whether the API answered."""
    path = "/status" + ("" if machines is None else f"?machines={machines}")
    return _fetch(settings, path, Status.model_validate_json, _STATUS_SECONDS, meanwhile)


def fetch_machines(settings: Settings, *, retired: bool = False) -> list[Machine] | None:
    """The machines without their `variables`; None if the API is down or refuses our key."""
    if not _key(settings):
        return None
    parse = TypeAdapter(list[Machine]).validate_json
    return _fetch(settings, f"/machines?retired={retired}", parse, _MACHINES_SECONDS)[0]


def _key(settings: Settings) -> str:
    try:
        return settings.operator_key_file.read_text(encoding="ascii").strip()
    except OSError, ValueError:
        return ""


def _fetch[T](
    settings: Settings,
    path: str,
    parse: Callable[[bytes], T],
    seconds: float,
    meanwhile: Callable[[], object] = lambda: None,
) -> tuple[T | None, bool]:
    headers = {"Authorization": f"Bearer {_key(settings)}"}
    address = urlsplit(settings.own_api_url).netloc
    try:
        with closing(HTTPConnection(address, timeout=seconds)) as connection:
            connection.request("GET", f"/api/v1{path}", headers=headers)
            meanwhile()
            answer = connection.getresponse()
            return parse(answer.read()) if answer.status == HTTPStatus.OK else None, True
    except ValidationError:  # another release
        return None, True
    except OSError, HTTPException, ValueError:
        return None, False
