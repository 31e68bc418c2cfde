"""Check that an approval may be decided and that its arguments are unchanged. Pure."""

import json
import sqlite3

from agent_app.approvals.canonical import canonical, digest_of
from agent_app.approvals.policy import may_decide
from agent_app.approvals.rows import approval_of
from agent_app.errors import AlreadyDecided, ChallengeFailed, ToolRefused
from agent_app.records import Approval, Origin
from catalogue.operation import Risk
from fleet.base.messages import localized


def check_may_approve(
    row: sqlite3.Row, *, typed: str | None, origin: Origin, digest: str | None
) -> None:
    """Check preview, digest, origin and challenge. Raises ToolRefused or ChallengeFailed."""
    if not row["prepared"]:
        raise localized(ToolRefused, "approval-no-preview")
    if digest is not None and digest != row["digest"]:
        raise ToolRefused(
            "The request differs from what was shown.", remedy="Review the approval request again."
        )
    if not may_decide(Risk(row["risk"]), origin, approval_of(row).action):
        raise localized(ToolRefused, "approval-wrong-origin", origin=origin)
    needs_name = row["challenge"] is not None or row["risk"] == Risk.DESTRUCTIVE
    if needs_name and (row["challenge"] is None or typed != row["challenge"]):
        raise ChallengeFailed(
            f"To approve this, type {row['challenge']!r} exactly."
            if row["challenge"]
            else "This destroys something and names no machine, so it cannot be approved."
        )


def matches_digest(row: sqlite3.Row) -> bool:
    """Whether the row's arguments still match the digest from the approval request."""
    try:
        arguments = json.loads(row["arguments"])
    except ValueError:
        return False
    if not isinstance(arguments, dict) or canonical(arguments) != row["arguments"]:
        return False
    return digest_of(row["tool"], arguments) == row["digest"]


def already_decided(approval: Approval) -> AlreadyDecided:
    """The error for an approval that is not open any more."""
    by = f" by {approval.decided_by}" if approval.decided_by else ""
    return AlreadyDecided(
        f"This approval is {approval.state.value}{by}.", remedy=approval.result or ""
    )
