"""How answers about the fleet are worded, in English and German."""

from datetime import UTC, datetime

import pytest

from agent_app.tools.query.answer import TableAnswer
from agent_app.tools.query.arguments import Condition, Query
from agent_app.tools.query.attributes import ATTRIBUTES
from agent_app.tools.query.predicates import Predicates
from fleet.base.messages import LANGUAGES

NOW = datetime(2026, 3, 1, tzinfo=UTC)
OFFLINE = {"attribute": "status", "value": "online", "negate": True}
HOT = {"attribute": "temperature", "operator": ">", "value": 80.0}


@pytest.mark.parametrize(
    ("condition", "aggregate", "values", "english", "german"),
    [
        (
            {"attribute": "updates"},
            "any",
            [0, 0],
            "No, both are up to date.",
            "Nein, beide sind auf dem neuesten Stand.",
        ),
        (
            {"attribute": "updates"},
            "list",
            [3, 3, 0],
            "a and b each have 3 pending updates.",
            "a und b haben je 3 ausstehende Updates.",
        ),
        (
            {"attribute": "reboot_required"},
            "any",
            [False, False],
            "No, neither machine needs a reboot.",
            "Nein, keiner der beiden Rechner braucht einen Neustart.",
        ),
        (OFFLINE, "list", ["online"] * 3, "All 3 are online.", "Alle 3 sind online."),
        (
            OFFLINE,
            "count",
            ["online", "offline"],
            "1 of the 2 machines is not online: b (offline).",
            "1 der 2 Rechner ist nicht online: b (offline).",
        ),
        (
            HOT | {"negate": True},
            "all",
            [40, 50],
            "Yes, both are at no more than 80 °C: a (40 °C) and b (50 °C).",
            "Ja, beide sind höchstens 80 °C warm: a (40 °C) und b (50 °C).",
        ),
        (
            HOT,
            "any",
            [40, 50, None],
            "Neither machine that I have data for is at more than 80 °C. "
            "I do not know the temperature of c.",
            "Keiner der beiden Rechner, von denen ich Daten habe, ist mehr als 80 °C warm. "
            "Von c kenne ich die Temperatur nicht.",
        ),
    ],
)
def test_a_filter_is_answered_in_a_sentence(condition, aggregate, values, english, german):
    query = Query.model_validate({"where": [condition], "aggregate": aggregate})
    table = {name: {condition["attribute"]: v} for name, v in zip("abc", values, strict=False)}
    answers = [TableAnswer(query, table, NOW, code, {}).result().text for code in ("en", "de")]
    assert [english, german] == answers


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_attribute_agrees_with_one_machine_and_with_several(language):
    words = Predicates(NOW, language)
    for name, attribute in ATTRIBUTES.items():
        value = 2.0 if attribute.is_numeric else "x"
        for negate in (False, True):
            for wanted in (None,) if attribute.unit == "flag" else (None, value):
                where = [Condition(attribute=name, value=wanted, negate=negate)]
                one, several = (words.conditions(where, plural=each) for each in (False, True))
                assert one != several or one.startswith("used "), where
                assert "_" not in one + several
