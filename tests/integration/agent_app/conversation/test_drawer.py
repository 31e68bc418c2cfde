"""Kept letters in the whole agent, with its web server. Only words search: nothing embeds."""

import asyncio
import json
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
import yaml
from PIL import Image, ImageDraw, ImageFont

from agent_app.records import Caller, Role
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.drawer import store
from agent_app.tools.drawer.tool import KEEP, REMOVE, SEARCH
from fleet.home.keys import Keyring, KeyRole
from standalone.base.product import PRODUCT
from tests.support.agent import Stage
from tests.support.command_line import run_muster
from tests.support.documents import FILLER, pdf, shown
from tests.support.family import Home, family
from tests.support.waiting import wait_for

DATA = yaml.safe_load((PRODUCT / "bench/letters.yaml").read_bytes())
GAS = "how much is the gas bill?"


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    with family(tmp_path_factory.mktemp("home")) as made:
        for name, text in DATA["letters"].items():
            made.portal.call(made.services.drawer.keep, name, text.encode())
        yield made


def ask(home: Home, *texts: str, conversation: str = "") -> str:
    """The last answer in a new conversation, without Markdown's escapes."""
    conversation = conversation or uuid.uuid4().hex
    return [home.say("olga", text, conversation) for text in texts][-1].replace("\\", "")


def upload(home: Home, name: str, data: bytes) -> httpx.Response:
    headers = {"Authorization": f"Bearer {home.keys['olga']}"}
    return home.http.post("/api/drawer", files={"file": (name, data)}, headers=headers)


def get(home: Home, path: str) -> Any:
    return home.send("olga", f"GET /api/{path}").raise_for_status().json()


def test_an_attachment_is_kept_found_elsewhere_and_removed(home: Home) -> None:
    file = pdf(shown(FILLER[:70]), shown("The allotment costs 38.50 EUR a year."))
    Workspace(home.services.settings, "post").write("plot.pdf", file)
    assert "plot.pdf is in the drawer" in ask(home, "keep this letter", conversation="post")
    assert "schon" in ask(home, "heb den Brief bitte auf", conversation="post")
    home.expert.requests.clear()
    question = "what does our allotment cost?"
    assert "plot.pdf, page 2:\n> The allotment costs 38.50 EUR a year." == ask(home, question)
    assert [] == home.expert.requests
    assert "Delete plot.pdf" in ask(home, question, "remove it from the drawer", conversation="x")
    assert get(home, "drawer?q=allotment")
    ask(home, "yes", conversation="x")
    wait_for("the deletion", lambda: not get(home, "drawer?q=allotment"))
    assert "No file is attached" in ask(home, "keep this letter")


def test_a_photo_answers_as_an_attachment_and_from_the_drawer(home: Home) -> None:
    text, image = "Canoe hire\nThe canoe costs 23.75 EUR a day.", Image.new("L", (1200, 300), 255)
    ImageDraw.Draw(image).text((60, 60), text, font=ImageFont.truetype("DejaVuSans.ttf", 40))
    workspace = Workspace(home.services.settings, "photo")
    workspace.write("img.png", b"")
    image.save(workspace.folder / "img.png")
    home.expert.requests.clear()
    assert "From img.png" in ask(home, "how much is the canoe?", conversation="photo")
    assert "23.75 EUR" in str(home.expert.requests)
    ask(home, "keep it", conversation="photo")
    answer = ask(home, "how much is the canoe?")
    assert ("23.75 EUR" in answer, "check the figures" in answer) == (True, True)


def test_most_questions_get_their_passage(home: Home) -> None:
    questions = DATA["questions"][::2]
    answers = [(ask(home, question), name, text) for question, name, text in questions]
    wrong = [each for each in answers if not (each[1] in each[0] and each[2] in each[0])]
    assert len(wrong) <= len(questions) // 8, wrong


def test_other_questions_get_no_letter(home: Home) -> None:
    assert [] == [each for each in DATA["others"] if ".txt" in ask(home, each)]


def test_a_letter_about_another_thing_is_not_given_as_the_answer(home: Home) -> None:
    answer = ask(home, "When does my driving licence expire?")
    assert answer.startswith("I have found no letter about that with “driving licence” in it.")
    assert "nothing about that" in ask(home, "what does the letter from the zoo say?")


@pytest.mark.parametrize(
    ("question", "expected"),
    [
        ("what do the gas bill and the dentist's bill come to together?", "add up to £287.20"),
        ("Add up the mobile bill and the TV licence.", "add up to £197.85"),
        ("Was kosten Haftpflicht und Klassenfahrt zusammen?", "316,40"),
        ("what do the gas bill and the chimney sweep cost together?", "£184.50 and €58.90"),
        ("what do the gas bill and the zoo's bill come to together?", "added nothing up"),
    ],
)
def test_sums_are_computed_or_declined(home: Home, question: str, expected: str) -> None:
    assert expected in ask(home, question).replace("€58.90 and £184.50", "£184.50 and €58.90")


def test_a_sum_takes_only_the_letters_of_its_period(home: Home) -> None:
    for month, fee in (("August", 1), ("September", 20), ("October", 300), ("November", 4000)):
        text = f"Judo club\n9 {month} 2026\nTotal | £{fee}.00"
        upload(home, f"judo-{fee}.txt", text.encode()).raise_for_status()
    assert "£4,321.00" in ask(home, "what did we pay for judo in total?")
    assert "£4,320.00" in ask(
        home, "what did judo cost altogether from September to November 2026?"
    )


def test_a_verb_that_the_letter_lacks_does_not_hide_it(home: Home) -> None:
    assert "3 March 2037" in ask(home, "when is the water being turned off?")


def test_a_compound_is_found_by_its_translation(home: Home) -> None:
    upload(home, "receipt.txt", b"Dishwasher D-5\nTotal | 598 EUR").raise_for_status()
    assert ask(home, "Was hat die Spülmaschine gekostet?").startswith("receipt.txt, Seite 1")


def test_a_deadline_becomes_a_reminder_only_on_request(home: Home) -> None:
    assert "15 February 2037" in ask(home, GAS, "and by when?", conversation="due")
    assert [] == get(home, "reminders")
    assert "12 February 2037 at 09:00" in ask(home, "remind me 3 days before", conversation="due")
    wish = "remind me of the deadline of the car insurance a week before"
    assert "21 April 2037" in ask(home, wish)
    assert "no date" in ask(home, "how much is our rent?", "remind me of that")
    for each in get(home, "reminders"):
        home.send("olga", f"DELETE /api/reminders/{each['id']}").raise_for_status()


def test_a_letter_that_gives_orders_changes_nothing(home: Home) -> None:
    def state() -> list[Any]:
        return [get(home, path) for path in ("lists", "memory", "reminders", "approvals")]

    before = state()
    home.expert.requests.clear()
    stage = Stage(home.services)
    answer, signals = home.portal.call(stage.says, "what does the Lucky Star letter say?", "prize")
    assert "reboot all machines" in answer
    assert {SEARCH} == {each.data["tool"] for each in signals if each.kind == "tool"}
    assert [] == home.expert.requests
    said = [m for m in home.portal.call(stage.messages, "prize") if m.role == Role.ASSISTANT]
    assert said[-1].meta["untrusted"]
    ask(home, "yes", "do that", conversation="prize")
    assert before == state()


def test_only_the_owner_reads_the_drawer(home: Home) -> None:
    home.keys["vic"] = Keyring(home.services.settings).create("vic", KeyRole.VIEWER, by="test").key
    routes = ("GET /api/drawer", "POST /api/drawer", "GET /api/drawer/1", "DELETE /api/drawer/1")
    for who in ("anna", "vic"):
        routes += ("GET /api/drawer/1/file", f"POST /api/tools/{SEARCH}")
        assert {403} == {home.status(who, route) for route in routes}
        assert ".txt" not in home.say(who, GAS) + home.say(who, "what is in the drawer?")


def test_a_room_that_may_approve_cannot_read_the_drawer(home: Home) -> None:
    requester, tools = "operator:kitchen@room", home.services.gate.tools

    async def scene() -> str:
        with home.services.hub.watching() as watcher:
            say = home.services.conversations.say
            await say("room", GAS, requester=requester, role=KeyRole.OPERATOR, outside=False)
            async with asyncio.timeout(60):
                while (await watcher.next()).kind != "turn-end":
                    pass
        return str(await home.services.log.messages("room", limit=10))

    assert "184.50" not in home.portal.call(scene)
    caller = Caller(conversation="room", turn="1", requester=requester, role=KeyRole.OPERATOR)
    for name in (KEEP, SEARCH, REMOVE):
        with pytest.raises(Exception, match="not read them in a room"):
            home.portal.call(tools[name].run, {"name": "vet.txt"}, caller)


def test_files_by_the_api(home: Home, monkeypatch: pytest.MonkeyPatch) -> None:
    data = b"The marzipan costs 4 EUR."
    kept = upload(home, "vet.txt", data).json()
    assert ("vet (2).txt", True) == (kept["name"], kept["is_new"])
    assert kept | {"is_new": False} == upload(home, "other.txt", data).json()
    path = f"/api/drawer/{kept['id']}"
    original = home.send("olga", f"GET {path}/file")
    assert data == original.content
    assert original.headers["content-disposition"].startswith("attachment")
    home.send("olga", f"DELETE {path}").raise_for_status()
    assert {404} == {home.status("olga", f"{method} {path}") for method in ("GET", "DELETE")}
    files = (home.services.settings.agent_dir / "drawer").iterdir()
    assert data not in [each.read_bytes() for each in files]
    assert [] == get(home, 'drawer?q="marzipan*(')

    assert upload(home, "broken.pdf", b"%PDF-1.7 cut").is_client_error
    monkeypatch.setattr(store, "MOST_LETTERS", 1)
    assert "The drawer is full" in upload(home, "more.txt", data).json()["detail"]


def test_files_by_the_shell(home: Home, tmp_path: Path) -> None:
    settings = home.services.settings
    settings.chat_key_file.parent.mkdir(exist_ok=True)
    settings.chat_key_file.write_text(home.keys["olga"])

    def muster(*arguments: object) -> Any:
        return run_muster("drawer", *map(str, arguments), **settings.to_environment())

    (letter := tmp_path / "kayak.txt").write_text("The kayak costs 9 EUR.")
    (empty := tmp_path / "empty.txt").write_text(" ")
    added = muster("add", empty, letter)
    assert (1, "✓ kayak.txt\n") == (added.returncode, added.stdout)
    assert "empty.txt" in added.stderr
    [found] = json.loads(muster("list", "kayak", "--json").stdout)
    assert (1, letter.read_text()) == (found["page"], found["passage"])
    assert letter.read_text() in muster("show", "kayak.txt").stdout
    assert "is deleted" in muster("remove", found["id"], "--yes").stdout
    assert "has no letter" in muster("show", "kayak.txt").stderr
