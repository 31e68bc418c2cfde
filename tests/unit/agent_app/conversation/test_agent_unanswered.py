"""What a person reads where a model's answer is missing: a table in both languages."""

from datetime import UTC, datetime
from typing import Any
from unittest.mock import Mock

import pytest

from agent_app.conversation.unanswered import failure_text, model_note
from agent_app.intents.matcher import Matcher
from agent_app.llm.errors import Fault
from agent_app.llm.experts import Expert
from agent_app.routing.records import AllFailed, Attempt, BrokenOff, NobodySees, NothingSaid
from fleet.base.messages import LANGUAGES, word_list
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus
from standalone.base.errors import MusterError

DOWN = Attempt(expert="local", seconds=0, fault=Fault.REFUSED, words="it could not be reached")
LATE = Attempt(expert="local", seconds=20, fault=Fault.SILENT, words="it did not begin")

TOO_LONG = "HTTP 400: request (5202 tokens) exceeds the available context size (4096 tokens)"
LONG = Attempt(expert="a", seconds=0, fault=Fault.REJECTED, words=TOO_LONG, status=400)


def nobody(state: LocalExpertState | None, *tried: Attempt, **known: Any) -> AllFailed:
    local = None
    if state is not None:
        local = LocalExpertStatus(state=state, model="m", since=datetime.now(UTC), **known)
    return AllFailed("No expert answered.", remedy="Wait.", attempts=tried, local=local)


@pytest.mark.parametrize(
    ("failure", "english", "german"),
    [
        (
            nobody(LocalExpertState.FETCHING, DOWN, percent=43, seconds_left=125),
            "being prepared (43 %, about 2 minutes left).",
            "vorbereitet (43 %, noch etwa 2 Minuten).",
        ),
        (
            nobody(LocalExpertState.BUILDING, DOWN, percent=1, seconds_left=9_000),
            "(1 %, about 2 hours left)",
            "(1 %, noch etwa 2 Stunden)",
        ),
        (
            nobody(LocalExpertState.BUILDING, DOWN, seconds_left=20),
            "(about a minute left)",
            "(noch etwa eine Minute)",
        ),
        (nobody(LocalExpertState.STARTING, DOWN), "being prepared.", "vorbereitet."),
        (nobody(LocalExpertState.UNAVAILABLE, DOWN), "does not work here", "läuft hier nicht"),
        (nobody(LocalExpertState.SERVING, LATE), "took too long", "zu lange gebraucht"),
        (nobody(None, DOWN), "No language model answers", "antwortet kein Sprachmodell"),
        (nobody(None, LONG), "longer than the language model", "länger, als das Sprachmodell"),
        (nobody(None), "no language model is set up", "kein Sprachmodell eingerichtet"),
        (NobodySees("No.", remedy=""), "cannot look at pictures", "kann ich nicht ansehen"),
        (BrokenOff("No.", remedy=""), "broke off here", "brach die Antwort ab"),
        (BrokenOff("Nothing was run.", remedy="", calling=True), "was run", "was run"),
        (NothingSaid(thought=True), "token limit", "nachgedacht"),
        (NothingSaid(thought=False), "empty answer", "leere Antwort"),
        (MusterError("The answer failed."), "The answer failed.", "The answer failed."),
    ],
)
def test_it_is_said_in_the_language_of_the_question(
    failure: MusterError, english: str, german: str
) -> None:
    """What is the matter, without the names of servers and their errors."""
    for language, expected in (("en", english), ("de", german), ("xx", english)):
        said = failure_text(failure, language, begun=False)
        assert expected in said
        assert "Tried" not in said
        assert "local" not in said


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_model_without_tools_is_explained(language: str) -> None:
    tiny = Expert(name="local", model="smollm2-135m", base_url="http://tiny/v1", tools=False)
    experts = [Mock(expert=each) for each in (tiny, tiny.model_copy(update={"tools": True}))]
    local = nobody(LocalExpertState.SERVING, coming="larger").local
    note = model_note(experts[:1], local, language)
    assert ("@local" in note, "larger" in note) == (True, True)
    assert "" == model_note(experts, local, language)


def test_the_model_for_pictures_is_no_excuse_while_the_other_restarts() -> None:
    main = Expert(name="local", model="smollm3-3b", base_url="http://a/v1", tools=False)
    eyes = main.model_copy(update={"name": "vision", "domains": ("pictures",), "vision": True})
    experts = [Mock(expert=main, usable=False), Mock(expert=eyes, usable=True)]
    assert model_note(experts, None, "en").startswith("No language model answers at the moment.")


def test_the_examples_need_no_model() -> None:
    """What is proposed meanwhile is understood as a command, in its own language."""
    matcher = Matcher.load()
    for language in LANGUAGES:
        examples = word_list("command-examples", language)
        for example in examples:
            found = matcher.match(example, machines=("lab-1",))
            assert found is not None, example
            assert language == found.language
