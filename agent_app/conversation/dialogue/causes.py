"""The questions behind "why?" and "which ones?". Pure."""

from agent_app.conversation.dialogue.choices import subjects_of
from agent_app.conversation.dialogue.context import Context
from agent_app.conversation.dialogue.steps import QUERY, Abilities, joined
from agent_app.conversation.dialogue.thread import Exchange
from agent_app.intents.results import Match, edited

_SYMPTOMS = {
    "disk": ("disk", "filesystems"),
    "slow": ("load", "cpu", "memory", "temperature"),
    "down": ("status", "last_seen"),
    "updates": ("updates", "held"),
}
_LISTINGS = {"updates": "list_updates", "users": "list_logins", "failed_units": "list_services"}


def why(last: Exchange, context: Context, abilities: Abilities) -> Match:
    """The step that looks for the cause of what the last answer reported."""
    step, focus = last.steps[-1], context.focus
    if last.is_change or "run" in (step.tool or ""):
        run = "failed" if step.arguments.get("state") == "failed" else "last"
        return _instead(step, "explain_run", run=run, machine=focus[0] if len(focus) == 1 else "")
    topics = " ".join([*subjects_of(step.arguments), step.tool or ""])
    symptom = next((s for s, words in _SYMPTOMS.items() if any(w in topics for w in words)), "")
    is_everything = focus == context.fleet and focus[1:]
    arguments = {"target": "" if is_everything else joined(focus), "symptom": symptom}
    for subject in abilities.subjects(step)[:1]:
        if subject.kind in {"job", "service"}:
            arguments["target" if subject.kind == "job" else "service"] = subject.value
    return _instead(step, "troubleshoot", **arguments)


def details(last: Exchange, context: Context) -> Match | None:
    """The step that lists by name what the last answer only counted, if there is one."""
    step = last.steps[-1]
    if step.tool != QUERY or not context.focus:
        return step if step.tool in _LISTINGS.values() else None
    if step.arguments.get("aggregate") in {"count", "any"} and context.names(step)[1:]:
        return edited(step, aggregate=None)
    tool = next(filter(None, map(_LISTINGS.get, subjects_of(step.arguments))), None)
    return _instead(step, tool, machine=joined(context.focus)) if tool else None


def _instead(step: Match, tool: str, **arguments: str) -> Match:
    return edited(Match(intent=tool, tool=tool, arguments={}, language=step.language), **arguments)
