"""The claim filter on the answers in tests/data/claims.yaml."""

import re

import pytest
import yaml

from agent_app.conversation.claims import TOPICS, ClaimFilter, Part, Request, is_claim, kind_of
from fleet.base.messages import LANGUAGES, translate
from standalone.base.product import PRODUCT
from tests.support.agent_matcher import MATCHER

SETS = yaml.safe_load((PRODUCT / "tests/data/claims.yaml").read_bytes())


def streamed(line: str, size: int) -> tuple[Request, str, list[Part]]:
    request, answer = line.replace("\\n", "\n").split(" => ")
    before, _, request = request.rpartition(" >> ")
    found = ClaimFilter(kind := kind_of(request, before))
    parts = [p for at in range(0, len(answer), size) for p in found.take(answer[at : at + size])]
    return kind, answer, [*parts, *found.end()]


@pytest.mark.parametrize("size", [1, 4, 1_000])
@pytest.mark.parametrize(
    ("name", "missed", "needless"), [("development", 0, 1), ("held-out", 3, 0)]
)
def test_claims_are_told_from_talk(name: str, missed: int, needless: int, size: int) -> None:
    def is_caught(line: str) -> bool:
        return any(part.claim for part in streamed(line, size)[2])

    passed = [line for line in SETS[name]["claims"].splitlines() if not is_caught(line)]
    assert len(passed) <= missed, "\n".join(passed)
    held = [line for line in SETS[name]["harmless"].splitlines() if is_caught(line)]
    assert len(held) <= needless, "\n".join(held)


@pytest.mark.parametrize("size", [1, 4])
def test_no_text_is_lost_and_no_claim_is_shown_before_it_is_judged(size: int) -> None:
    for line in "".join(text for each in SETS.values() for text in each.values()).splitlines():
        kind, answer, parts = streamed(line, size)
        assert answer == "".join(part.text for part in parts)
        for part in (each for each in parts if each.claim):
            assert not is_claim(part.claim.removesuffix(part.text), kind), line


@pytest.mark.parametrize(
    ("request_", "token"),
    [
        ("who painted the Night Watch?", "Van"),
        ("what is the longest river in Africa?", "The"),
        ("give me another word for tidy", "Neat"),
        ("wie heißt die Hauptstadt von Ungarn?", "Die"),
        ("my back hurts", "That"),
        ("write a poem", "I"),
    ],
)
def test_a_first_token_that_cannot_begin_a_claim_is_shown_at_once(
    request_: str, token: str
) -> None:
    assert [Part(token)] == [*ClaimFilter(kind_of(request_)).take(token)]


@pytest.mark.parametrize(
    ("request_", "kind"),
    [
        ("set a timer for the toast", Request.ORDER),
        ("wake me with a song at seven", Request.ORDER),
        ("setz Toast auf die Einkaufsliste", Request.ORDER),
        ("stell dir vor, du bist ein Wecker", Request.WRITING),
        ("schreib ein Gedicht über einen Wecker", Request.WRITING),
    ],
)
def test_an_order_that_mentions_a_text_is_still_checked(request_: str, kind: Request) -> None:
    assert kind is kind_of(request_)


def test_an_endless_sentence_is_not_held_for_ever() -> None:
    assert [*ClaimFilter(Request.ORDER).take("and so on " * 100)]


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("topic", [*TOPICS, "other"])
def test_the_suggested_wording_works(topic: str, language: str) -> None:
    (example,) = re.findall("[“„](.+)[”“]", translate(f"claim-{topic}", language))
    found = MATCHER.match(example, machines=[])
    assert found is not None
    assert found.tool or found.intent == "help"
