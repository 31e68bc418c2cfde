"""What a call does, who asked for it, and what came of it, in sentences for people. Pure."""

from collections.abc import Callable, Mapping
from typing import Any

from agent_app.approvals.policy import EVERY_MACHINE, scope_of
from agent_app.models import LANGUAGES, Origin
from agent_app.plain_text import one_line

_LONGEST = 200
_LONGEST_NAMES = 80
_LONGEST_WORDS = 100
_FLOW = "flow_"

Arguments = Mapping[str, Any]
Title = Callable[[Arguments, str], str]

# By tool: what a call does. `machines` are those that its arguments name, or "" where they name
# none; other fields are the call's own arguments.
_SENTENCES: Mapping[str, Mapping[str, str]] = {
    "provision": {"en": "Configure {machines}", "de": "{machines} einrichten"},
    "flow_provision_machine": {"en": "Configure {machines}", "de": "{machines} einrichten"},
    "ssh": {"en": "Run “{command}” on {machines}", "de": "„{command}“ auf {machines} ausführen"},
    "inspect_machine": {
        "en": "Look at the parts of {machines} when it starts next",
        "de": "Beim nächsten Start nachsehen, was in {machines} steckt",
    },
    "approve_install": {
        "en": "Erase a disk of {machines} and install Debian on it",
        "de": "Eine Festplatte von {machines} löschen und Debian darauf installieren",
    },
    "retry_run": {
        "en": "Repeat the last task for {machines}",
        "de": "Die letzte Aufgabe für {machines} wiederholen",
    },
    "cancel_run": {
        "en": "Stop the running task for {machines}",
        "de": "Die laufende Aufgabe für {machines} abbrechen",
    },
    "flow_build_cluster": {
        "en": "Make one cluster of all computers that are ready",
        "de": "Aus allen bereiten Computern einen Cluster machen",
    },
    "flow_bootstrap_agent": {
        "en": "Run the agent itself on the cluster",
        "de": "Den Agenten selbst auf dem Cluster ausführen",
    },
    "flow_recover_cluster": {
        "en": "Let the cluster go on with the servers that are left",
        "de": "Den Cluster mit den Servern weiterführen, die noch da sind",
    },
    "flow_deploy_expert": {
        "en": "Run “{name}” on the cluster",
        "de": "„{name}“ auf dem Cluster ausführen",
    },
    "flow_stop_expert": {
        "en": "Stop “{name}” on the cluster",
        "de": "„{name}“ auf dem Cluster anhalten",
    },
    "flow_place_experts": {
        "en": "Give each computer of the cluster a language model",
        "de": "Jedem Computer des Clusters ein Sprachmodell geben",
    },
    "flow_scale_expert": {
        "en": "Run “{name}” {count} times on the cluster",
        "de": "„{name}“ {count}-mal auf dem Cluster ausführen",
    },
    "flow_roll_back_expert": {
        "en": "Return “{name}” to its last version that worked",
        "de": "„{name}“ auf die letzte Version zurücksetzen, die lief",
    },
    "flow_drain_machine": {
        "en": "Change whether {machines} runs jobs of the cluster",
        "de": "Ändern, ob {machines} Aufgaben des Clusters ausführt",
    },
    "flow_retire_machine": {
        "en": "Remove {machines} from the cluster",
        "de": "{machines} aus dem Cluster nehmen",
    },
    "flow_check_cluster": {
        "en": "Look after the cluster now",
        "de": "Jetzt nach dem Cluster sehen",
    },
    "flow_backup_cluster": {
        "en": "Copy the cluster's state into a file",
        "de": "Den Stand des Clusters in eine Datei kopieren",
    },
    "flow_build_llama_cpp": {
        "en": "Build the program that serves language models",
        "de": "Das Programm bauen, das Sprachmodelle betreibt",
    },
    "flow_build_netboot_assets": {
        "en": "Download the files that PCs start from",
        "de": "Die Dateien herunterladen, von denen PCs starten",
    },
}
_PLAYBOOK = {
    "en": ("Run the playbook on {machines}", "Run {playbook} on {machines}"),
    "de": ("Das Playbook auf {machines} ausführen", "{playbook} auf {machines} ausführen"),
}
_PLAYBOOK_TOOLS = frozenset({"ansible", "flow_run_playbook"})
_NOBODY = {"en": "Muster", "de": "Muster"}

_ASKED = {
    Origin.CHAT: {"en": "asked by you", "de": "von dir gefragt"},
    Origin.VOICE: {"en": "asked by you, by voice", "de": "von dir gesprochen"},
    Origin.MCP: {"en": "asked by another program", "de": "von einem anderen Programm gefragt"},
}
_ASKED_BY_MODEL = {"en": "asked by the agent", "de": "vom Agenten gefragt"}


def titles_of(tool: str, title: Title | None, arguments: Arguments) -> dict[str, str]:
    """The title of a call in every language, on one line each."""
    make = title or (lambda given, language: sentence(tool, given, language))
    return {language: one_line(make(arguments, language), _LONGEST) for language in LANGUAGES}


def sentence(tool: str, arguments: Arguments, language: str) -> str:
    """What a call does: "Configure lab-1". A tool without a sentence is named by its name."""
    machines = machines_in(arguments, language)
    words = {name: one_line(str(value), _LONGEST_WORDS) for name, value in arguments.items()}
    words["machines"] = machines or _NOBODY[language]
    if tool in _PLAYBOOK_TOOLS:
        return _PLAYBOOK[language][bool(arguments.get("playbook"))].format_map(words)
    try:
        return _SENTENCES[tool][language].format_map(words)
    except KeyError:
        return _named(tool, machines, language)


def with_effects(actions: Mapping[str, str], effects: Mapping[str, str]) -> dict[str, str]:
    """Titles with what a preview found: "Configure lab-1: 3 files change, nothing restarts"."""
    return {
        language: f"{action}: {effects[language]}" if effects.get(language) else action
        for language, action in actions.items()
    }


def _named(tool: str, machines: str, language: str) -> str:
    """A title made of the tool's name, for tools that come from elsewhere."""
    name = tool.removeprefix(_FLOW).replace("_", " ").strip() or tool
    if language == "de":
        return f"„{name}“ ausführen" + (f" für {machines}" if machines else "")
    return f"Run “{name}”" + (f" for {machines}" if machines else "")


def machines_in(arguments: Arguments, language: str) -> str:
    """The machines that arguments name, as a sentence names them; "" for none."""
    scope = scope_of(arguments)
    if scope.every:
        return {"de": "allen Rechnern"}.get(language, "all machines")
    return listed(tuple(name for name in scope.names if name != EVERY_MACHINE), language)


def listed(names: tuple[str, ...], language: str) -> str:
    """ "a, b and c", or how many there are where that is too long."""
    if len(names) < 2:  # noqa: PLR2004 - "a and b" takes two
        return "".join(names)
    last = {"de": "und"}.get(language, "and")
    told = f"{', '.join(names[:-1])} {last} {names[-1]}"
    counted = {"de": f"{len(names)} Rechnern"}.get(language, f"{len(names)} machines")
    return told if len(told) <= _LONGEST_NAMES else counted


def asked_by(origin: Origin, *, by_model: bool) -> dict[str, str]:
    """Who asked, by language: "asked by you"."""
    return _ASKED_BY_MODEL if by_model else _ASKED[origin]
