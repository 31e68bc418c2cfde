"""Human-readable descriptions of a call's action, requester and outcome. Pure."""

from collections.abc import Callable, Mapping
from typing import Any

from agent_app.approvals.policy import scope_of
from agent_app.records import Origin
from catalogue.plans import is_plan
from fleet.base.messages import LANGUAGES, has_message, join_and, translate, translations
from fleet.base.plain_text import one_line

_LONGEST = 200
_LONGEST_NAMES = 80
_LONGEST_WORDS = 100
_FLOW = "flow_"

Arguments = Mapping[str, Any]
Title = Callable[[Arguments, str], str]

_PLAYBOOK_TOOLS = frozenset({"ansible", "flow_run_playbook"})


def titles_of(tool: str, title: Title | None, arguments: Arguments) -> dict[str, str]:
    """The title of a call in every language, on one line each."""
    make = title or (lambda given, language: sentence(tool, given, language))
    longest = _LONGEST * (4 if is_plan(arguments) else 1)  # a shortened one is not read aloud
    return {language: one_line(make(arguments, language), longest) for language in LANGUAGES}


def sentence(tool: str, arguments: Arguments, language: str) -> str:
    """Render a call's title from the message `title-<tool>`, falling back to the tool name."""
    machines = machines_in(arguments, language)
    words = {name: one_line(str(value), _LONGEST_WORDS) for name, value in arguments.items()}
    words["machines"] = machines or "Muster"
    key = f"title-{tool.replace('_', '-')}"
    if tool in _PLAYBOOK_TOOLS:
        key = "titles-named-playbook" if arguments.get("playbook") else "titles-playbook"
    elif not has_message(key):
        key = "titles-other-for" if machines else "titles-other"
        words["name"] = tool.removeprefix(_FLOW).replace("_", " ").strip() or tool
    return translate(key, language, **words)


def with_effects(actions: Mapping[str, str], effects: Mapping[str, str]) -> dict[str, str]:
    """Append a preview's effects to the titles: "Configure lab-1: 3 files change"."""
    return {
        language: f"{action}: {effects[language]}" if effects.get(language) else action
        for language, action in actions.items()
    }


def machines_in(arguments: Arguments, language: str, counted: str = "titles-machine-count") -> str:
    """Format the machines in the arguments as a natural-language list; "" if there are none."""
    scope = scope_of(arguments)
    if scope.every:
        return translate("titles-all-machines", language)
    names = join_and(scope.names, language)
    if len(scope.names) > 1 and len(names) > _LONGEST_NAMES:
        return translate(counted, language, count=len(scope.names))
    return names


def asked_by(origin: Origin, *, by_model: bool) -> dict[str, str]:
    """Describe the requester in each language, such as "asked by you"."""
    return translations(f"asked-by-{'model' if by_model else origin}")
