"""An answer ends with a question mark exactly when a voice satellite should keep listening."""

from typing import Any

import pytest

from agent_app.web.protocols.closing import closing
from agent_app.web.turns import result_of

APPROVAL = {"language": "en", "prepared": True, "challenge": None, "risk": "write", "actions": {}}
APPROVAL |= {"preview": "+a", "previews": {}, "preview_format": "text"}


@pytest.mark.parametrize(
    ("text", "labels", "approval", "ending"),
    [
        ("It is on.", [], None, ""),
        ("Which one? I know a and b.", [], None, "Which one?"),
        ("It is off.", ["Wake it"], None, "Wake it: yes or no?"),
        ("1. A\n2. B", ["A", "B"], None, "Which number?"),
        ("A or B?", ["A", "B"], None, ""),
        ("…", [], {}, "+a\n\nDo you approve, yes or no?"),
        ("+a", [], {"language": "de"}, "Stimmst du zu, ja oder nein?"),
        ("+a", [], {"challenge": "a"}, "Approve it on Muster's page."),
        ("+a", [], {"actions": {"en": "Run “ls > a”"}}, "Approve it on Muster's page."),
    ],
)
def test_a_spoken_answers_ending(text: str, labels: list[str], approval: Any, ending: str) -> None:
    meta = {"choices": [{"label": label} for label in labels]}
    result = result_of("", "", []).model_copy(update={"text": text, "meta": meta})
    approvals = [] if approval is None else [APPROVAL | approval]
    assert ending == closing(result, approvals, "en", is_spoken=True).strip()
