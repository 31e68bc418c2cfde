"""The messages about an approval: that one is needed, and how it ended. Pure."""

from agent_app.models import Approval
from fleet.messages import Text, translate


def asking_text(approval: Approval, why: str) -> str:
    """The message that an approval is needed; `why` names a rule of the policy, or is empty."""
    text = translate("approval-needed", approval.language, what=approval.action)
    if approval.challenge:
        text += " " + translate("approval-challenge", approval.language, name=approval.challenge)
    return f"{text} {why}".strip()


def outcome_text(approval: Approval) -> str:
    """How an approval ended."""
    state = approval.state.name.lower()
    text = Text("approval-outcome", state=state, what=approval.action, result=approval.result)
    return text.to(approval.language).strip()


def waiting_text(approval: Approval, why: str, minutes: int) -> str:
    """The message that an approved call cannot begin yet."""
    return translate(
        "approval-retrying", approval.language, what=approval.action, minutes=minutes, why=why
    )
