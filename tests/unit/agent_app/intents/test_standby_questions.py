"""Questions about the control node's death are answered without a model."""

import pytest

from agent_app.intents.results import Match
from tests.support.agent_matcher import MATCHER


@pytest.mark.parametrize(
    "text",
    [
        "what happens if the control node dies?",
        "What do I lose if the control node dies",
        "who takes over",
        "is the standby up to date?",
        "Was passiert, wenn der Steuerrechner ausfällt?",
        "gibt es einen Ersatzrechner",
    ],
)
def test_a_question_shows_the_standby(text: str) -> None:
    found = MATCHER.match(text, machines=["attic"])
    assert isinstance(found, Match)
    assert "show_standby" == found.tool
