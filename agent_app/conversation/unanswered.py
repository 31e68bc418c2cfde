"""Messages shown instead of a missing answer, in the question's language. Pure."""

from collections.abc import Mapping, Sequence

from agent_app.llm.errors import Fault
from agent_app.llm.fallback_requests import is_too_long
from agent_app.routing.records import AllFailed, BrokenOff, NobodySees, NothingSaid
from fleet.errors import MusterError
from fleet.local_expert import LocalExpertState, LocalExpertStatus

_MINUTE, _HOUR = 60, 3600
_LONG = 90 * _MINUTE
_EXAMPLES: Mapping[str, tuple[str, ...]] = {
    "en": ("which machines are there", "what is running", "what is open"),
    "de": ("welche Rechner gibt es", "was läuft gerade", "was ist offen"),
}
"""Useful first commands that need no model."""

_WORDS: Mapping[str, Mapping[str, str]] = {
    "en": {
        "preparing": "I cannot talk freely yet: my language model is still being prepared{left}.",
        "broken": "I cannot talk freely at the moment: my language model does not work here. "
        "`./muster expert list` says why.",
        "none": "I cannot talk freely: no language model is set up. docs/experts.md says how to "
        "add one.",
        "slow": "The language model took too long. Ask again in a moment; a slow one needs a "
        "longer MUSTER_FIRST_TOKEN_TIMEOUT.",
        "too long": "This is longer than the language model can read at once. Send the part that "
        "matters.",
        "away": "No language model answers at the moment. `./muster expert list` says more.",
        "meanwhile": "Plain requests work all the same: {examples}. “help” shows more.",
        "blind": "I cannot look at pictures: none of the language models here understands them.",
        "broke off": "The answer broke off here. Ask again for the rest.",
        "thought": "The language model thought until its longest answer was reached, and said "
        "nothing. Ask for less at once, or set a higher MUSTER_ANSWER_TOKENS.",
        "silent": "The language model gave an empty answer. Say it in other words.",
        "stopped": "Stopped.",
        "nothing": "I have no answer.",
        "percent": "{percent} %",
        "minute": "about a minute left",
        "minutes": "about {number} minutes left",
        "hours": "about {number} hours left",
    },
    "de": {
        "preparing": "Frei reden kann ich noch nicht: Mein Sprachmodell wird noch "
        "vorbereitet{left}.",
        "broken": "Frei reden kann ich gerade nicht: Mein Sprachmodell läuft hier nicht. "
        "`./muster expert list` sagt, warum.",
        "none": "Frei reden kann ich nicht: Es ist kein Sprachmodell eingerichtet. "
        "docs/experts.md sagt, wie das geht.",
        "slow": "Das Sprachmodell hat zu lange gebraucht. Frag gleich noch einmal; ein langsames "
        "braucht ein längeres MUSTER_FIRST_TOKEN_TIMEOUT.",
        "too long": "Das ist länger, als das Sprachmodell auf einmal lesen kann. Schick den Teil, "
        "auf den es ankommt.",
        "away": "Gerade antwortet kein Sprachmodell. `./muster expert list` sagt mehr.",
        "meanwhile": "Einfache Bitten gehen trotzdem: {examples}. „Hilfe“ zeigt mehr.",
        "blind": "Bilder kann ich nicht ansehen: Keines der Sprachmodelle hier versteht welche.",
        "broke off": "Hier brach die Antwort ab. Frag noch einmal nach dem Rest.",
        "thought": "Das Sprachmodell hat nachgedacht, bis seine längste Antwort erreicht war, und "
        "nichts gesagt. Frag nach weniger auf einmal oder setze MUSTER_ANSWER_TOKENS höher.",
        "silent": "Das Sprachmodell gab eine leere Antwort. Sag es mit anderen Worten.",
        "stopped": "Angehalten.",
        "nothing": "Darauf habe ich keine Antwort.",
        "percent": "{percent} %",
        "minute": "noch etwa eine Minute",
        "minutes": "noch etwa {number} Minuten",
        "hours": "noch etwa {number} Stunden",
    },
}
_QUOTES: Mapping[str, str] = {"en": "“{}”", "de": "„{}“"}


def empty_answer_text(language: str, *, stopped: bool) -> str:
    """The text for a turn without an answer; `stopped` if somebody stopped it."""
    return _words(language)["stopped" if stopped else "nothing"]


def failure_text(failure: MusterError, language: str, *, begun: bool) -> str:
    """The text that replaces a failed answer; `begun` if a part was already shown."""
    words = _words(language)
    if isinstance(failure, BrokenOff):
        return f" … {failure}" if failure.calling else f" … {words['broke off']}"
    if isinstance(failure, NothingSaid):
        return words["thought" if failure.thought else "silent"]
    if isinstance(failure, NobodySees):
        return words["blind"]
    if not isinstance(failure, AllFailed):
        return f" … ({failure})" if begun else str(failure)
    return f"{_why(failure, words)}\n{_meanwhile(language)}"


def _why(failure: AllFailed, words: Mapping[str, str]) -> str:
    local = failure.local
    if local is not None and local.state is LocalExpertState.UNAVAILABLE:
        return words["broken"]
    if local is not None and local.state is not LocalExpertState.SERVING:
        return words["preparing"].format(left=_left(local, words))
    if not failure.attempts:
        return words["none"]
    if (refusal := failure.refused_request) is not None and is_too_long(refusal.words):
        return words["too long"]
    is_slow = any(tried.fault is Fault.SILENT for tried in failure.attempts)
    return words["slow" if is_slow else "away"]


def _left(status: LocalExpertStatus, words: Mapping[str, str]) -> str:
    """How far a model is, in brackets, as far as that is known."""
    parts = [] if status.percent is None else [words["percent"].format(percent=status.percent)]
    if (seconds := status.seconds_left) is not None:
        if seconds > _LONG:
            parts.append(words["hours"].format(number=round(seconds / _HOUR)))
        elif seconds < 1.5 * _MINUTE:
            parts.append(words["minute"])
        else:
            parts.append(words["minutes"].format(number=round(seconds / _MINUTE)))
    return f" ({', '.join(parts)})" if parts else ""


def _meanwhile(language: str) -> str:
    return _words(language)["meanwhile"].format(examples=quoted_examples(language))


def quoted_examples(language: str, sentences: Sequence[str] = ()) -> str:
    """Sentences in the language's quotation marks; without any, some that a newcomer may want."""
    language = language if language in _WORDS else "en"
    return ", ".join(_QUOTES[language].format(s) for s in sentences or _EXAMPLES[language])


def _words(language: str) -> Mapping[str, str]:
    return _WORDS.get(language, _WORDS["en"])
