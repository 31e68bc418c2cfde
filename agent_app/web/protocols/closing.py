"""Ends an answer for a client without approval cards or buttons. Pure.

Home Assistant keeps listening only if an answer ends with a question mark.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from agent_app.approvals.policy import may_decide
from agent_app.records import Origin
from agent_app.web.turns import TurnResult
from catalogue.operation import Risk
from fleet.base.messages import translate

_SHOWN_LINES, _SPOKEN_LINES = 60, 5
_OPENING_QUESTION = re.compile(r"[^.?\n]+\?")


def closing(
    result: TurnResult, approvals: Sequence[Mapping[str, Any]], language: str, *, is_spoken: bool
) -> str:
    """The previews of pending approvals, then the question that awaits an answer, if any."""
    texts = [_preview(each, result.text, is_spoken=is_spoken) for each in approvals]
    if approvals:
        texts.append(_approval_question(approvals[-1], is_spoken=is_spoken))
    elif not result.text.rstrip().endswith("?"):
        if choices := result.meta.get("choices"):
            label = choices[0]["label"]
            texts.append(translate("gateway-choose", language, count=len(choices), label=label))
        elif is_spoken and (question := _OPENING_QUESTION.match(result.text)):
            texts.append(question[0])
    return "".join(f"\n\n{text}" for text in texts if text)


def _approval_question(approval: Mapping[str, Any], *, is_spoken: bool) -> str:
    language = approval["language"]
    if not approval["prepared"]:
        return translate("gateway-preview-pending", language)
    if approval["challenge"]:  # the answer has said what to type
        return translate("gateway-approve-on-page", language) if is_spoken else ""
    action = approval["actions"].get(language, "")
    if is_spoken and not may_decide(Risk(approval["risk"]), Origin.VOICE, action):
        return translate("gateway-approve-on-page", language)
    return translate("gateway-approve", language)


def _preview(approval: Mapping[str, Any], said: str, *, is_spoken: bool) -> str:
    text = (approval["previews"].get(approval["language"]) or approval["preview"]).strip()
    if not approval["prepared"] or text in said:
        return ""
    lines, most = text.splitlines(), _SPOKEN_LINES if is_spoken else _SHOWN_LINES
    if len(lines) > most:
        text = "\n".join([*lines[:most], translate("gateway-preview-cut", approval["language"])])
    is_plain = is_spoken or approval["preview_format"] == "markdown"
    return text if is_plain else f"```\n{text.replace('```', '´´´')}\n```"
