"""Bind a run to the plan that was approved, by the plan's SHA-256. Pure."""

import hashlib

from standalone.base.errors import InvalidRequest

DIGEST_ARTIFACT = "plan-digest"


def digest_of(plan: str) -> str:
    return hashlib.sha256(plan.encode()).hexdigest()


def require_approved(plan: str, digest: str | None, command: str) -> None:
    """Raise InvalidRequest if `digest` is given and belongs to another plan."""
    if digest is not None and digest != digest_of(plan):
        raise InvalidRequest(
            "The plan changed after it was approved, so it was not applied.",
            remedy=f"Review and approve the new plan: {command}",
        )
