"""POST /api/v1/installs/report: an installer or an inspection reports its progress."""

import json
from typing import Annotated, Any
from urllib.parse import parse_qsl

from fastapi import APIRouter, Depends, Request
from pydantic import BaseModel, Field, ValidationError

from fleet.base.frozen import example
from fleet.machines.registry import installs
from fleet.machines.registry.installs import Phase
from netboot.access import Token
from netboot.boot.seeding import REPORT_PATH
from netboot.problems import documented
from netboot.services import Use, utc_now
from standalone.base.errors import InvalidRequest, MusterError

router = APIRouter(tags=["boot"])


class Report(BaseModel, extra="forbid"):
    """A progress report. `message` is a line for people; only 500 characters are stored."""

    model_config = example(phase="disk-chosen", message="sda, 250 GB, WD-WCAV5000")

    phase: Phase
    message: str = Field(default="", max_length=4096)


class ReportTaken(BaseModel):
    """The boot grant's current phase, which may be later than the reported one."""

    model_config = example(phase="disk-chosen")

    phase: Phase | None


# Installers send a form. Generators of clients stumble over a body of two kinds.
_BODY: dict[str, Any] = {
    "requestBody": {
        "required": True,
        "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Report"}}},
    }
}


async def read_report(request: Request) -> Report:
    """The body, as JSON or as a form. Raises InvalidRequest."""
    body = await request.body()
    kind = request.headers.get("content-type", "").partition(";")[0].strip().lower()
    try:
        if kind == "application/x-www-form-urlencoded":
            pairs = parse_qsl(body.decode("ascii"), keep_blank_values=True, max_num_fields=8)
            if len(dict(pairs)) != len(pairs):
                raise ValueError("a field is repeated")
            return Report.model_validate(dict(pairs))
        return Report.model_validate(json.loads(body))
    except (ValueError, RecursionError) as error:
        what = f"{error.error_count()} fields" if isinstance(error, ValidationError) else "the body"
        raise InvalidRequest(
            f"The report is invalid: {what}.",
            remedy=f"Send a phase ({', '.join(Phase)}) and a message.",
        ) from error


@router.post(
    REPORT_PATH,
    responses=documented(401, 403, 408, 413, 422, 429, 500),
    openapi_extra=_BODY,
)
async def take_report(
    report: Annotated[Report, Depends(read_report)], services: Use, token: Token
) -> ReportTaken:
    """Store a progress report (idempotent). Authenticate with the token from the initrd seed.

    The fields may also come as a form.
    """
    now = utc_now()
    outcome = await services.writer.run_refusable(
        lambda session: installs.report(session, token, report.phase, report.message, now=now),
        MusterError,
    )
    return ReportTaken(phase=None if outcome.phase is None else Phase(outcome.phase))
