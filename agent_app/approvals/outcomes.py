"""Messages that request an approval or report its outcome. Pure."""

from agent_app.models import Approval
from fleet.messages import Text, translate


def asking_text(approval: Approval, why: str) -> str:
    """Format an approval request. `why` names the policy rule, or is empty."""
    text = translate("approval-needed", approval.language, what=approval.action)
    if approval.challenge:
        text += " " + translate("approval-challenge", approval.language, name=approval.challenge)
    return f"{text} {why}".strip()


def outcome_text(approval: Approval) -> str:
    """Format the message that reports an approval's outcome."""
    state = approval.state.name.lower()
    text = Text("approval-outcome", state=state, what=approval.action, result=approval.result)
    return text.to(approval.language).strip()


def waiting_text(approval: Approval, minutes: int) -> str:
    """The message that an approved call cannot begin yet."""
    return translate("approval-retrying", approval.language, what=approval.action, minutes=minutes)
