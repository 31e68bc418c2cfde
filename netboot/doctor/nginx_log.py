"""Parse nginx's access log in the role pxe_server's format, one JSON object per line.

If the API fails, nginx itself sends the script that boots the local disk, with status 200. The
API's own status is then in `upstream`, and this module reports that status.
"""

import re
from collections.abc import Iterable
from datetime import datetime

from pydantic import BaseModel, ConfigDict, ValidationError

from netboot.doctor.observations import Request

_FAILED = re.compile(r"[45]\d\d")


class _Line(BaseModel):
    """The fields used from a line. `upstream` is empty for files that nginx serves itself."""

    model_config = ConfigDict(extra="ignore")

    time: datetime
    peer: str
    method: str
    uri: str
    status: int
    upstream: str = ""


def parse(lines: Iterable[str], now: datetime) -> tuple[Request, ...]:
    """The requests in the log, oldest first. Lines in another format are ignored."""
    found: list[Request] = []
    for line in lines:
        try:
            read = _Line.model_validate_json(line)
        except ValidationError:
            continue
        failures = _FAILED.findall(read.upstream)
        found.append(
            Request(
                at=read.time.astimezone(now.tzinfo),
                address=read.peer,
                method=read.method,
                path=read.uri,
                status=int(failures[-1]) if failures else read.status,
            )
        )
    return tuple(found)
