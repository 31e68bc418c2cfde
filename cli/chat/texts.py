"""The texts of `./muster chat`, in English and German. Pure."""

from collections.abc import Mapping
from typing import Any

_YES = frozenset({"y", "yes", "j", "ja"})
_NO = frozenset({"", "n", "no", "nein"})
_WORDS: Mapping[str, Mapping[str, str]] = {
    "en": {
        "hello": "Tell Muster what to do. Nothing changes until you approve it.\n"
        "/approvals shows what is waiting, /details the last output. Ctrl-C stops, Ctrl-D ends.",
        "leave": "Ctrl-D ends the chat.",
        "stopped": "Stopped.",
        "no_output": "There is no output to show.",
        "folded": "/details shows the output.",
        "nothing_waits": "Nothing is waiting for your approval.",
        "checking": "{action}: checking what this would change … (Ctrl-C stops it)",
        "cancelled": "Stopped. Nothing was done.",
        "destroys": "{title}. This destroys something.",
        "yes_no": "Approve? [y/N] ",
        "type": "Type {challenge} to approve, or no: ",
        "more": "… {count} more lines; /details shows them all.",
        "undecided": "Not decided. /approvals in `./muster chat` shows it again.",
        "goes_on": "It continues. You will see the result here and on the page.",
        "following": "Following the run; Ctrl-C leaves it running.",
        "broke": "The connection broke; connecting again …",
        "found": "Connected again.",
        "lost": "The agent was restarted and has lost this answer.",
        "preparing": "Preparing {what}: {percent} %",
    },
    "de": {
        "hello": "Sag Muster, was zu tun ist. Ohne deine Zustimmung ändert sich nichts.\n"
        "/approvals zeigt, was wartet, /details die letzte Ausgabe; Strg-C hält eine Antwort an, "
        "Strg-D beendet.",
        "leave": "Strg-D beendet den Chat.",
        "stopped": "Angehalten.",
        "no_output": "Es gibt keine Ausgabe zu zeigen.",
        "folded": "/details zeigt die Ausgabe.",
        "nothing_waits": "Nichts wartet auf deine Zustimmung.",
        "checking": "{action}: Muster prüft, was sich ändern würde … (Strg-C hält es an)",
        "cancelled": "Angehalten. Nichts wurde getan.",
        "destroys": "{title}. Das zerstört etwas.",
        "yes_no": "Zustimmen? [j/N] ",
        "type": "Tippe {challenge}, um zuzustimmen, oder nein: ",
        "more": "… {count} weitere Zeilen; /details zeigt alle.",
        "undecided": "Nicht entschieden. /approvals in `./muster chat` zeigt es wieder.",
        "goes_on": "Es läuft weiter. Das Ende steht hier und auf der Seite.",
        "following": "Der Lauf wird verfolgt; Strg-C lässt ihn weiterlaufen.",
        "broke": "Die Verbindung ist abgerissen; neuer Versuch …",
        "found": "Wieder verbunden.",
        "lost": "Der Agent wurde neu gestartet und hat diese Antwort verloren.",
        "preparing": "{what} wird vorbereitet: {percent} %",
    },
}


def language_of(environment: Mapping[str, str]) -> str:
    """The terminal's language, "de" or "en", from the usual locale variables."""
    chosen = (environment.get(name) for name in ("LC_ALL", "LC_MESSAGES", "LANG"))
    return "de" if next(filter(None, chosen), "").lower().startswith("de") else "en"


def words(key: str, language: str, **values: Any) -> str:
    """One of the texts; in English if there is none in that language."""
    return _WORDS.get(language, _WORDS["en"])[key].format(**values)


def is_yes(typed: str) -> bool:
    """Whether an answer approves; anything else denies."""
    return typed.strip().lower() in _YES


def is_sentence(typed: str, challenge: str | None) -> bool:
    """Whether what was typed at a question is more than its answer, and for the agent to hear."""
    said = typed.strip().lower()
    return " " in said if challenge else said not in _YES | _NO


def title_of(approval: Mapping[str, Any], language: str) -> str:
    """An approval's title as a sentence; older agents send none."""
    titles = approval.get("titles") or {}
    return str(titles.get(language) or approval.get("title") or approval["tool"]).rstrip(".")
