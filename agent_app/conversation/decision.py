"""Decides what becomes of a turn, from the candidates that its readers found. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum, auto
from typing import Any, NamedTuple

from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.household import KEYWORDS, is_household
from agent_app.conversation.talk import OWN_COMPUTERS, Talk
from agent_app.intents.meaning.interpreter import SMALL_TALK
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.subjects import takes_text

# Scores of the classifier.
_CLEAR_TALK, _TYPICAL_TALK, _LIKELY_TASK, _CLEAR_TASK = 0.2, 0.5, 0.1, 0.4

UNASKED = "unasked change"
# After these keywords, a small model writes the call.
_WRITTEN = frozenset({"NUMBER", "RUN", "FILE", "MEMORY"})


class Source(StrEnum):
    """How a candidate was found. That decides which checks it needs, and how far it is trusted."""

    CHOICE = auto()
    LITERAL = auto()
    """It takes the owner's words as they are: code, a sum, a note."""
    HOUSEHOLD = auto()
    TEMPLATE = auto()
    LOOSE_TEMPLATE = auto()
    PARSER = auto()
    DIALOGUE = auto()
    CLASSIFIER = auto()
    STORES = auto()
    """It answers a question about the household with stored words."""
    MODEL = auto()
    LIKELIEST = auto()


SECOND_OPINIONS = frozenset({Source.MODEL, Source.LIKELIEST})
GUESSING = SECOND_OPINIONS | {Source.CLASSIFIER}
_COMMANDING = frozenset(Source) - GUESSING - {Source.PARSER, Source.DIALOGUE}


@dataclass(frozen=True)
class Candidate:
    """One reading of a turn. With a `doubt`, it is at most offered.

    `variant` is the text that was read, if not the whole turn. `move` is what goes with the call.
    `example` is a masked text with the intent that the owner has picked for it.
    """

    source: Source
    found: Match | Ambiguity | None = None
    doubt: str = ""
    score: float | None = None
    variant: str = ""
    label: str = ""
    move: Move = field(default_factory=Move)
    meta: Mapping[str, Any] = field(default_factory=dict)
    example: tuple[str, str] | None = None

    @property
    def call(self) -> Match | None:
        return self.found if isinstance(self.found, Match) else None

    @property
    def is_exact(self) -> bool:
        """Whether the owner said or picked just this, so that nothing was inferred."""
        return self.source in {*_COMMANDING, Source.PARSER} and not self.variant

    @property
    def is_sure(self) -> bool:
        return not self.doubt


@dataclass(frozen=True)
class Topic:
    """By how much `talk` leads in the classifier, or else the score of the best `task`."""

    talk: float = 0
    task: float = 0
    names_fleet: bool = False
    has_fleet_words: bool = False
    is_order: bool = False

    @property
    def is_for_the_fleet(self) -> bool:
        return self.names_fleet or self.task >= _CLEAR_TASK

    @property
    def is_clearly_talk(self) -> bool:
        return self.talk >= _CLEAR_TALK

    @property
    def stands_alone(self) -> bool:
        """Whether it is so typical of talk that it hardly continues a command."""
        return self.talk >= _TYPICAL_TALK


@dataclass(frozen=True)
class Circumstances:
    """What the usable models can do, and what came before: `keyword` has handed the turn over."""

    calls_tools: bool = False
    plans: bool = False
    talks: bool = False
    follows_talk: bool = False
    follows_fleet: bool = False
    request_waits: bool = False
    is_question: bool = False
    keyword: str = ""


@dataclass(frozen=True)
class Act:
    candidate: Candidate


@dataclass(frozen=True)
class Ask:
    """Let the owner choose. If the turn `is_talk`, no model is there to answer it."""

    is_talk: bool = False


@dataclass(frozen=True)
class UseTools:
    """Let a model call tools. If the turn `is_talk`, no choices are shown while it thinks."""

    is_talk: bool = False


Outcome = Act | Ask | Talk | UseTools


class Decision(NamedTuple):
    outcome: Outcome
    reason: str


def decide(candidates: Sequence[Candidate], topic: Topic, now: Circumstances) -> Decision:
    """Choose who answers. The candidates are in the order of trust."""
    outcome, reason = _decided(candidates, topic, now)
    if not isinstance(outcome, Talk):
        return Decision(outcome, reason)
    if not now.talks:
        return Decision(UseTools(is_talk=True) if now.calls_tools else Ask(is_talk=True), reason)
    is_final = not _begins_as_talk(candidates, topic, now)
    return Decision(replace(outcome, is_final=is_final), reason)


def second_opinion(
    candidates: Sequence[Candidate], topic: Topic, now: Circumstances
) -> Source | None:
    """Who else should read a turn before it is decided, since no candidate is sure."""
    is_settled = _best(candidates) or _begins_as_talk(candidates, topic, now)
    if is_settled or now.calls_tools or now.request_waits:
        return None
    asked = {each.source for each in candidates}
    if now.plans and now.keyword in _WRITTEN and Source.MODEL not in asked:
        return Source.MODEL
    is_open = now.talks and _is_about_the_fleet(topic, now)
    return Source.LIKELIEST if is_open and Source.LIKELIEST not in asked else None


def is_for_the_stores(candidates: Sequence[Candidate], topic: Topic, now: Circumstances) -> bool:
    """Whether a turn that no tool takes may be about the household, where a model would invent."""
    outcome = decide(candidates, topic, now).outcome
    if topic.names_fleet or isinstance(outcome, Act):
        return False
    is_talk = not outcome.from_manual if isinstance(outcome, Talk) else outcome.is_talk
    return is_talk or not (topic.has_fleet_words or topic.task >= _CLEAR_TASK)


def needs_topic(candidates: Sequence[Candidate], now: Circumstances) -> bool:
    """Whether to ask the classifier. An exact command does not wait for it."""
    if (best := _best(candidates)) is None or now.follows_talk:
        return True
    if isinstance(best.found, Ambiguity):
        return bool(best.found.said)
    return now.talks if best.source is Source.PARSER else best.source in GUESSING


def _decided(candidates: Sequence[Candidate], topic: Topic, now: Circumstances) -> Decision:
    if reason := _begins_as_talk(candidates, topic, now):
        return Decision(Talk(stands_alone=topic.stands_alone), reason)
    if (best := _best(candidates)) is None:
        return _in_doubt(topic, now)
    if best.call and best.call.tool == "search_manual" and now.talks:
        manual = Talk(from_manual=True, stands_alone=topic.stands_alone)
        return Decision(manual, "it asks about Muster")
    return Decision(Act(best), f"the {best.source} is sure")


def _in_doubt(topic: Topic, now: Circumstances) -> Decision:
    if now.calls_tools:
        return Decision(UseTools(), "no reader is sure")
    if now.request_waits:
        return Decision(Ask(), "it may object to the request that waits")
    if not now.talks:
        return Decision(Ask(), "no reader is sure")
    if _is_about_the_fleet(topic, now):
        is_general = now.is_question and not topic.names_fleet
        outcome = Talk(from_manual=True) if is_general else Ask()
        return Decision(outcome, "no call is probable, but it is about the fleet")
    is_own = now.is_question and topic.has_fleet_words and topic.talk < _CLEAR_TALK
    talk = Talk(from_manual=is_own and not now.keyword, stands_alone=topic.stands_alone)
    return Decision(talk, "no call is probable")


def _best(candidates: Sequence[Candidate]) -> Candidate | None:
    return next((each for each in candidates if each.is_sure), None)


def _has_second_opinion(candidates: Sequence[Candidate]) -> bool:
    return any(each.source in SECOND_OPINIONS for each in candidates)


def _begins_as_talk(candidates: Sequence[Candidate], topic: Topic, now: Circumstances) -> str:
    has_left_talk = now.keyword or _has_second_opinion(candidates)
    return "" if has_left_talk else _why_talk(_best(candidates), topic, now)


def _is_about_the_fleet(topic: Topic, now: Circumstances) -> bool:
    is_task = _resembles_task(topic, now) and now.keyword not in KEYWORDS.values()
    return topic.names_fleet or is_task or now.keyword == OWN_COMPUTERS


def _resembles_task(topic: Topic, now: Circumstances) -> bool:
    """Whether a turn resembles a task for the fleet closely enough.

    With a small model, a faint likeness without any other sign is left to its talk lane.
    """
    has_sign = topic.has_fleet_words or topic.is_order or now.follows_fleet
    must_be_clear = now.follows_talk or (now.plans and not has_sign)
    return topic.task >= (_CLEAR_TASK if must_be_clear else _LIKELY_TASK)


def _why_talk(best: Candidate | None, topic: Topic, now: Circumstances) -> str:
    """Why a turn begins in the talk lane, whatever a reader made of it; "" if it does not."""
    is_aside = now.talks and now.is_question and best is None
    if topic.names_fleet or (now.request_waits and not is_aside):
        return ""
    call, source = (best.call, best.source) if best else (None, None)
    is_command = bool(call) and source in _COMMANDING
    if call and call.intent in SMALL_TALK:
        return "it is small talk" if call.intent == "chat" and now.talks else ""
    is_own = call and source not in GUESSING and (is_household(call.tool) or takes_text(call.tool))
    if is_own or source in {Source.HOUSEHOLD, Source.STORES}:
        return ""
    if now.follows_talk or (now.talks and best is None):
        is_task = is_command or topic.has_fleet_words or _resembles_task(topic, now)
        return "" if is_task and topic.talk < _CLEAR_TALK else "nothing points to the fleet"
    is_clear = topic.talk >= _CLEAR_TALK and not is_command and source is not Source.DIALOGUE
    return "it is clearly talk" if is_clear else ""
