"""API routes that preview and submit any change of Muster's own state, and the audit log.

They cannot start operations on machines or on the cluster, such as a command as root.
"""

import hashlib
from typing import Annotated, Any

from fastapi import APIRouter, Body, Depends, HTTPException, Path, Query, Request, Security
from pydantic import ValidationError

from catalogue import guard
from catalogue.audit_log import AuditLog
from catalogue.confirmation import Source, consents, harm_of, name_to_type
from catalogue.entries import operation_of_tool
from catalogue.operation import Operation, Risk, refusal
from catalogue.requests import Arguments, titles
from catalogue.schemas import tool_schema
from catalogue.submission import Submission, Submitted
from fleet.base.messages import LANGUAGES, Text
from fleet.home.audit import CHANGE_ID, REQUESTER_HEADER, AuditReport, Requester
from fleet.home.keys import Forbidden
from fleet.machines.operations.changes import ChangePreview, ChangeReceipt, ChangeRequest, NamedLoss
from fleet.machines.operations.results import AuditEntry
from fleet.machines.registry import audit, events
from netboot.access import OPERATOR_KEY, Credentials, ForOperators, HasOwnKey
from netboot.problems import documented
from netboot.services import Services, Use
from standalone.base.errors import InvalidRequest, MusterError
from standalone.base.redaction import Redactor
from standalone.base.remote_text import sanitize

router = APIRouter(prefix="/api/v1", tags=["changes"], dependencies=[ForOperators])

_ALWAYS = (401, 408, 413, 422, 429, 500)
_EXAMPLE = {"who": "owner", "entrance": "page", "action": "set_debug", "what": "Turn debug mode on"}
ToolName = Annotated[str, Path(pattern="^[a-z_]{1,64}$", description="The operation's tool.")]


async def _requester(
    request: Request, credentials: Annotated[Credentials, Security(OPERATOR_KEY)]
) -> Requester:
    """The key's holder, or the person for whom the agent calls."""
    secret = credentials.credentials if credentials else ""
    key = hashlib.sha256(secret.encode("utf-8", "surrogateescape")).hexdigest()[:8]
    if not (named := request.headers.get(REQUESTER_HEADER)):
        return Requester(who=f"key {key}", entrance="api", api_key=key)
    try:
        found = Requester.model_validate_json(named)
    except ValidationError:
        raise InvalidRequest(f"The header {REQUESTER_HEADER} is invalid.") from None
    return found.model_copy(update={"who": sanitize(found.who, 100), "api_key": key})


By = Annotated[Requester, Depends(_requester)]


def submit(
    services: Services,
    by: Requester,
    operation: Operation,
    given: Arguments,
    *,
    force: bool = False,
) -> Submitted:
    """The whole path, for a route that is dedicated to one operation."""
    submission = _submission(services, by, operation)
    request = submission.examine(given)
    submission.need(request, Source.API, force=force)
    return submission.submit(request) if request.is_needed else Submitted()


@router.post("/changes/{tool}/preview", responses=documented(400, 403, 404, *_ALWAYS))
def preview_change(
    tool: ToolName, body: ChangeRequest, services: Use, by: By, has_own_key: HasOwnKey
) -> ChangePreview:
    """What a change of Muster's own state would do and cost, or why it is refused."""
    operation = _operation(tool, body.arguments, has_own_key=has_own_key)
    try:
        request = _submission(services, by, operation).examine(body.arguments, only_preview=True)
    except MusterError as error:
        said, redact = {"en": (error.detail, error.remedy)} | error.translations, Redactor()
        return ChangePreview(refusal={k: (redact(a), redact(b)) for k, (a, b) in said.items()})
    is_final = harm_of(operation, request.exact).risk is Risk.DESTRUCTIVE
    return ChangePreview(
        arguments=request.exact,
        titles=titles(operation, request.exact),
        losses=[NamedLoss(kind=each.kind, texts=_texts(each.text)) for each in request.losses],
        lines=[_texts(each) for each in request.lines],
        is_needed=request.is_needed,
        name_to_type=name_to_type(operation, request.exact) if is_final else None,
    )


@router.post("/changes/{tool}", responses=documented(400, 403, 404, 409, 502, 503, *_ALWAYS))
def submit_change(
    tool: ToolName, body: ChangeRequest, services: Use, by: By, has_own_key: HasOwnKey
) -> ChangeReceipt:
    """Change Muster's own state. Operations on machines or on the cluster are refused."""
    submission = _submission(
        services, by, _operation(tool, body.arguments, has_own_key=has_own_key)
    )
    with services.registry.read() as session:
        earlier = audit.listing(session, change=by.change)
    if earlier and earlier[0].results:  # the agent repeats a call whose answer it has missed
        return ChangeReceipt(change=by.change, results=earlier[0].results)
    try:
        done = _as_previewed(submission, body)
    except MusterError as error:
        said = error.translations.get(body.language, (error.detail, error.remedy))
        error.detail, error.remedy = said
        raise
    return ChangeReceipt(
        change=by.change,
        schedule=done.schedule.id if done.schedule else None,
        results=list(done.results),
    )


@router.get("/audit", responses=documented(*_ALWAYS))
def list_audit(
    services: Use,
    limit: Annotated[int, Query(ge=1, le=audit.LONGEST_LIST)] = 100,
    before: Annotated[
        int | None, Query(ge=1, le=events.LARGEST_ID, description="Only entries below this id.")
    ] = None,
    change: Annotated[str | None, Query(pattern=CHANGE_ID, description="A change's id.")] = None,
) -> list[AuditEntry]:
    """Who asked for which change, through which entrance, and how it ended. Newest first."""
    log = AuditLog(services.settings, services.registry)
    return log.read(services.orchestrator, limit=limit, before=before, change=change)


@router.post("/audit", status_code=204, responses=documented(400, 503, *_ALWAYS))
def report_change(
    report: Annotated[AuditReport, Body(examples=[_EXAMPLE])], services: Use, by: By
) -> None:
    """Record a change that the agent has made, started or refused."""
    log = AuditLog(services.settings, services.registry)
    log.store(report.model_copy(update={"api_key": by.api_key}))


def _as_previewed(submission: Submission, body: ChangeRequest) -> Submitted:
    operation, given = submission.operation, body.arguments
    request = submission.examine(given)
    if not request.is_needed:
        return Submitted()
    pinned = {"seen", *(each.name for each in operation.filled)} & given.keys()
    if any(given[name] != request.exact.get(name) for name in pinned):
        raise submission.refuse(given, refusal("change-outdated"))
    submission.need(request, Source.API, force=guard.covers(consents(given), request.kinds))
    if harm_of(operation, request.exact).risk is Risk.DESTRUCTIVE:
        submission.check_name(request, body.typed)
    return submission.submit(request)


def _submission(services: Services, by: Requester, operation: Operation) -> Submission:
    return Submission(services.settings, services.registry, services.orchestrator, by, operation)


def _operation(tool: str, given: dict[str, Any], *, has_own_key: bool) -> Operation:
    """The tool's operation, if a key may ask for it and the arguments fit it."""
    from jsonschema import Draft202012Validator  # noqa: PLC0415 - slow

    if (operation := operation_of_tool(tool)) is None:
        raise HTTPException(404)
    is_reserved = operation.needs_own_key and not has_own_key
    if not operation.in_process or operation.is_local or is_reserved:
        raise Forbidden(
            f"A key of the API may not ask for {tool}.",
            remedy=f"Use the command line: muster {operation.command}",
        )
    schema = tool_schema(operation)
    for error in Draft202012Validator(schema).iter_errors(given):
        # Not the error's message, which quotes the value.
        raise InvalidRequest(
            f"Invalid arguments: {error.json_path[:80]} breaks the rule `{error.validator}`.",
            remedy=f"{tool} takes: {', '.join(schema['properties'])}.",
        )
    return operation


def _texts(text: Text) -> dict[str, str]:
    return {code: text.to(code) for code in LANGUAGES}
