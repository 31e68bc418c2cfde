"""A question becomes a query only if all of it is understood."""

import random
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import jsonschema
import pytest

from agent_app.errors import ToolRefused
from agent_app.intents.lexicon import lexicons
from agent_app.tools.machines.query import PARAMETERS
from agent_app.tools.query.arguments import Query
from agent_app.tools.query.history import Period, time_of
from agent_app.tools.query.question import parse_question, read_question

NAMES, GROUPS = ("lab-1", "lab-2"), ("attic", "server")


@pytest.mark.parametrize(
    "text",
    [
        "",
        "power off lab-1",
        "power lab-1 on",
        "lab-1 off",
        "alle Rechner aus",
        "do the updates",
        "run uptime on all machines",
        "free up space on lab-1",
        "I rebooted lab-1",
        "lab-1 has 8 GB of RAM",
        "tell me when lab-1 is down",
        "is htop installed on lab-1",
        "what is running on lab-1",
        "what is using the memory on lab-1",
        "what is a kernel",
        "what is the disk temperature",
        "what changed on monday",
        "what kernel did lab-1 run yesterday",
        "which machines have a gpu or an ssd",
        "which servers in the attic are online",
        "which machine has the most ram and the fewest cores",
        "how hot is lab-1 and reboot lab-2",
    ],
)
def test_commands_and_half_understood_questions_are_no_queries(text: str) -> None:
    assert parse_question(text, NAMES, GROUPS) is None


def test_words_left_over_are_returned() -> None:
    reading = read_question("how hot is the beige machine", NAMES)
    assert ({"attributes": ["temperature"]}, ("beige",)) == reading


@pytest.mark.parametrize(
    "text",
    [
        "which PCs have not been updated",
        "is no machine offline",
        "show the RAM except for the beige PC",
    ],
)
def test_a_negation_is_never_left_out(text: str) -> None:
    assert read_question(text, NAMES).arguments is None


def test_random_sentences_give_valid_arguments_and_lose_no_word() -> None:
    chance, schema, parsed = random.Random(31), jsonschema.Draft202012Validator(PARAMETERS), 0
    for lexicon in lexicons("query"):
        phrases = [*{tags: " ".join(words) for words, tags in lexicon.items()}.values()]
        openings = [" ".join(words) for words, tags in lexicon.items() if tags in {"which", "is"}]
        phrases += [*NAMES, *GROUPS, "0", "7,5", "999999", "²", "\0"] * 3
        for _ in range(1500):
            words = [chance.choice(openings), *chance.choices(phrases, k=chance.randint(1, 5))]
            if (arguments := parse_question(" ".join(words), NAMES, GROUPS)) is None:
                continue
            parsed += 1
            schema.validate(arguments)
            Period(Query.model_validate(arguments), datetime(2026, 3, 4, 12, tzinfo=UTC))
            assert all(name in str(arguments) for name in (*NAMES, *GROUPS) if name in words), words
            words.insert(chance.randint(0, len(words)), "xyzzy")
            extended = parse_question(" ".join(words), NAMES, GROUPS)
            assert extended is None or "xyzzy" == extended["about"], words
    assert parsed > 100


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Yesterday", "2026-03-28T00:00:00+01:00"),
        ("24h", "2026-03-28T11:00:00+01:00"),
        ("monday", "2026-03-23T00:00:00+01:00"),
        ("2026-03-01T10:00Z", "2026-03-01T11:00:00+01:00"),
    ],
)
def test_times_are_local_across_a_clock_change(text: str, expected: str) -> None:
    now = datetime(2026, 3, 29, 12, tzinfo=ZoneInfo("Europe/Berlin"))
    assert expected == time_of(text, now).isoformat()


@pytest.mark.parametrize("text", ["soon", "9" * 400 + "d", "2026-13-01"])
def test_unreadable_times_are_refused(text: str) -> None:
    with pytest.raises(ToolRefused, match="does not describe a period"):
        time_of(text, datetime.now(UTC))
