"""Messages shown instead of a missing answer, in the question's language. Pure."""

from collections.abc import Sequence

from agent_app.conversation.turns import Turn
from agent_app.errors import translated
from agent_app.llm.errors import Fault
from agent_app.llm.fallback_requests import is_too_long
from agent_app.routing.choose import only_sees
from agent_app.routing.records import AllFailed, BrokenOff, NobodySees, NothingSaid
from agent_app.routing.roster import ExpertStatus
from fleet.base.messages import Text, translate, word_list
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus
from standalone.base.errors import MusterError

_MINUTE, _HOUR = 60, 3600
_LONG = 90 * _MINUTE


def empty_answer_text(turn: Turn) -> str:
    """Return the text for a turn that was interrupted or got no answer."""
    stopped = "unanswered-overtaken" if turn.is_answered_by else "unanswered-stopped"
    key = stopped if turn.meta.get("interrupted") else "unanswered-nothing"
    return translate(key, turn.language)


def failure_text(failure: MusterError, language: str, *, begun: bool) -> str:
    """The text that replaces a failed answer; `begun` if a part was already shown."""
    if isinstance(failure, BrokenOff):
        return f" … {failure if failure.calling else translate('unanswered-cut-off', language)}"
    if isinstance(failure, NothingSaid):
        return translate(
            "unanswered-token-limit" if failure.thought else "unanswered-empty", language
        )
    if isinstance(failure, NobodySees):
        return translate("unanswered-no-vision", language)
    if not isinstance(failure, AllFailed):
        return f" … ({failure})" if begun else str(translated(failure, language))
    commands = word_list("command-examples", language)
    examples = ", ".join(translate("quoted", language, text=text) for text in commands)
    why = _why(failure, language)
    return translate("unanswered-use-commands", language, why=why, examples=examples)


def model_note(
    experts: Sequence[ExpertStatus], local: LocalExpertStatus | None, language: str
) -> str:
    """Why no language model helped with a turn; "" if one could."""
    experts = [status for status in experts if not only_sees(status.expert)]
    usable = [status.expert for status in experts if status.usable]
    if not usable:
        key = "unanswered-unreachable" if experts else "unanswered-no-model"
        return _not_served(local, language) or translate(key, language)
    if any(each.tools or each.plans for each in usable):
        return ""
    model, name = usable[0].model or usable[0].name, usable[0].name
    note = translate("unanswered-no-tools", language, model=model, name=name)
    if local and local.coming:
        note += " " + translate("unanswered-coming", language, model=local.coming)
    elif local and local.advised:
        note += " " + translate("local-model-advice", language, **local.advised.model_dump())
    return note


def _not_served(local: LocalExpertStatus | None, language: str) -> str | None:
    if local is None or local.is_served:
        return None
    if local.state is LocalExpertState.UNAVAILABLE:
        return translate("unanswered-broken", language)
    return translate("unanswered-preparing", language, progress=_left(local, language))


def _why(failure: AllFailed, language: str) -> str:
    if why := _not_served(failure.local, language):
        return why
    if not failure.attempts:
        return translate("unanswered-no-model", language)
    if (refusal := failure.refused_request) is not None and is_too_long(refusal.words):
        return translate("unanswered-too-long", language)
    is_slow = any(tried.fault is Fault.SILENT for tried in failure.attempts)
    return translate("unanswered-slow" if is_slow else "unanswered-unreachable", language)


def _left(status: LocalExpertStatus, language: str) -> str:
    """The model's download or build progress in parentheses, if known."""
    parts = [] if status.percent is None else [Text("unanswered-percent", percent=status.percent)]
    if (seconds := status.seconds_left) is not None:
        if seconds > _LONG:
            parts.append(Text("unanswered-hours-left", count=round(seconds / _HOUR)))
        else:
            parts.append(Text("unanswered-minutes-left", count=max(1, round(seconds / _MINUTE))))
    return f" ({', '.join(part.to(language) for part in parts)})" if parts else ""
