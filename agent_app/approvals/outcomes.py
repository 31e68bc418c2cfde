"""Messages that request an approval or report its outcome. Pure."""

import re

from agent_app.records import Approval
from fleet.base.messages import Text, translate

# A stored result ends with the link to the run that the call started.
_LINK = re.compile(r"\n(https?://\S+/(?:runs/flow-run|#/runs)/[\w-]+)\Z")


def asking_text(approval: Approval, why: str) -> str:
    """Format an approval request. `why` names the policy rule, or is empty."""
    text = translate("approval-needed", approval.language, what=approval.action)
    if approval.challenge:
        text += " " + translate("approval-challenge", approval.language, name=approval.challenge)
    return f"{text} {why}".strip()


def outcome_text(approval: Approval) -> str:
    """Format the message that reports an approval's outcome."""
    state, result = approval.state.name.lower(), _LINK.sub("", approval.result or "")
    text = Text("approval-outcome", state=state, what=approval.action, result=result)
    return text.to(approval.language).strip()


def outcome_meta(approval: Approval) -> dict[str, str]:
    """The link and the raw output that go with an outcome's message."""
    link = _LINK.search(approval.result or "")
    meta = {"link": link and link[1], "details": approval.details}
    return {key: value for key, value in meta.items() if value}


def waiting_text(approval: Approval, minutes: int) -> str:
    """The message that an approved call cannot begin yet."""
    return translate("approval-retrying", approval.language, what=approval.action, minutes=minutes)
