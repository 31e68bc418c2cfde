"""Passage search over the shipped documentation."""

import random

import pytest

from agent_app.tools.manual.search import Manual, manual

PAGE = """\
# Kettles
![a kettle](kettle.png) See [descaling](#descale-it), [code](../kettle.py) and [cups](cups.md).

## Descale `it`
Use vinegar:

```sh
# not a heading
descale --now
```

## Descale it
| symptom | what to do |
|---|---|
| "heating element burnt out" | Replace it. |
| it leaks | Tighten the lid. |
"""


def test_pages_get_unique_anchors_and_links_that_stay_on_the_page() -> None:
    sections = Manual({"kettles": PAGE, "cups": ""}).pages["kettles"].sections
    assert ["kettles", "descale-it", "descale-it-1"] == [each.anchor for each in sections]
    expected = (
        "See [descaling](#/manual/kettles?section=descale-it), code and [cups](#/manual/cups)."
    )
    assert expected == sections[0].markdown.strip()


def test_a_passage_is_a_table_row_or_a_paragraph_with_its_code() -> None:
    search = Manual({"kettles": PAGE}).search
    assert "it leaks: Tighten the lid." == search("why is it leaking?")[0].text
    assert "descale --now" in search("vinegar")[0].text
    assert (
        "Replace it" in search("12:03 k7 FATAL heating element burnt out (errno 5, pid 77)")[0].text
    )


@pytest.mark.parametrize(
    ("question", "expected"),
    [
        ("how do I update muster", "#/manual/update"),
        ("Wie mache ich ein Backup?", "#/manual/backup"),
        ("my control node's disk died", "#/manual/backup?section=my-control-nodes-disk-died"),
        ("can I use ollama", "#/manual/experts"),
        ("my new PC says PXE-E53 no boot filename received", "#/manual/troubleshooting"),
    ],
)
def test_the_shipped_manual_answers(question: str, expected: str) -> None:
    assert any(each.link.startswith(expected) for each in manual().search(question))


@pytest.mark.parametrize("question", ["", "how do I", "how do I bake sourdough bread"])
def test_other_topics_find_nothing(question: str) -> None:
    assert [] == manual().search(question)


def test_any_text_can_be_a_page_or_a_question() -> None:
    chance = random.Random(31)
    pieces = [*PAGE.splitlines(keepends=True), *'"*():^|\0\n²_', " NEAR ", " OR ", "- ", "heading:"]
    for _ in range(200):
        page, question = ("".join(chance.choices(pieces, k=k)) for k in (20, 3))
        made = Manual({"page": page})
        assert {p.anchor for p in made.search(question)} <= {
            s.anchor for s in made.pages["page"].sections
        }
