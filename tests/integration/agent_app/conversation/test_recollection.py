"""Questions about the household in the whole agent, beside a scripted model that invents."""

import asyncio
import json
from collections.abc import Iterator
from contextlib import AsyncExitStack
from datetime import UTC, datetime
from uuid import uuid4

import pytest

from agent_app.records import Origin
from bench.conversation.player import player
from fleet.home.keys import KeyRole
from tests.support.agent import TURN_SECONDS
from tests.support.scripted_expert import Script, ScriptedExpert

INVENTED = "Yes, certainly, in the drawer."
ALLERGY = "Mia is allergic to hazelnuts"


def fake_model(body: dict) -> Script:
    return Script(say=["chat()" if "grammar" in body else INVENTED])


class House:
    def __init__(self, runner: asyncio.Runner, stack: AsyncExitStack) -> None:
        props = {"default_generation_settings": {"n_ctx": 8192}}
        expert = ScriptedExpert(fake_model, "fake-2.7b", pages={"/props": lambda _: props})
        self.expert, self.run = stack.enter_context(expert), runner.run
        self.player = runner.run(stack.enter_async_context(player(f"a={expert.url}")))
        self.services = self.player.stage.services

    def say(
        self, *texts: str, who: str = "operator:ann", origin: Origin = Origin.CHAT, where: str = ""
    ) -> str:
        """Say the texts in a new conversation; return the last answer."""
        conversation, role = where or uuid4().hex, KeyRole(who.partition(":")[0])

        async def answer_to(text: str) -> str:
            with self.services.hub.watching() as watcher:
                await self.services.conversations.say(
                    conversation, text, requester=who, role=role, origin=origin
                )
                async with asyncio.timeout(TURN_SECONDS):
                    while (await watcher.next()).kind != "turn-end":
                        pass
            return (await self.services.log.messages(conversation, limit=1))[0].text

        return [self.run(answer_to(text)) for text in texts][-1]

    @property
    def facts(self) -> list[str]:
        return [each.text for each in self.run(self.services.memory.listing())]

    @property
    def messages(self) -> list[str]:
        rows = self.run(self.services.store.execute("SELECT text || meta FROM messages"))
        return [text for (text,) in rows]


@pytest.fixture(scope="module")
def whole_house() -> Iterator[House]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        yield House(runner, stack)
        runner.run(stack.aclose())


@pytest.fixture
def house(whole_house: House) -> House:
    whole_house.run(whole_house.player.begin())
    whole_house.expert.requests.clear()
    return whole_house


@pytest.mark.parametrize("who", ["operator:ann", "viewer:bo", "viewer:hall@room"])
def test_no_model_is_asked_about_the_household(house: House, who: str) -> None:
    for text in ("can Mia have Nutella?", "when is grandma's birthday", "what's in the freezer"):
        assert house.say(text, who=who).startswith("I don't know"), text
    assert house.say("wo ist der Ersatzschlüssel?", who=who).startswith("Das weiß ich nicht")
    assert [] == house.expert.requests


@pytest.mark.parametrize(
    "text", ["who wrote Faust", "how do I boil an egg", "what should I cook for my kids"]
)
def test_a_general_question_reaches_talk(house: House, text: str) -> None:
    house.say("I boiled an egg for my kids while reading Faust")
    assert INVENTED == house.say(text)


def test_a_remark_is_quoted_with_its_date(house: House) -> None:
    house.say(ALLERGY)
    today = datetime.now(UTC)
    quote = f"On {today.day} {today:%B %Y} you said: “{ALLERGY}”"
    assert quote == house.say("what is Mia allergic to?")
    assert quote == house.say("what did I tell you about Mia")
    assert f"I only know this, which may not answer it: {quote}" == house.say(
        "can Mia have Nutella?"
    )
    assert ALLERGY in house.say("wogegen ist Mia allergisch?")
    assert ALLERGY in house.say("Mia is coming for tea", "can she have Nutella?")
    assert ALLERGY not in house.say("what is Leo allergic to?")


def test_nobody_elses_words_are_recalled(house: House) -> None:
    house.say(ALLERGY, who="operator:cy")
    house.say("Mia is allergic to cats", origin=Origin.MCP, where="mcp")
    house.say("write a story in which Mia is allergic to dragons")
    assert "Mia" not in house.say("what is Mia allergic to?")
    assert "drawer" not in house.say("what do you remember about the drawer")


def test_a_viewer_finds_its_own_remarks_but_no_facts(house: House) -> None:
    house.say("remember that the spare key is under the mat")
    house.say("my bike is at the station", who="viewer:bo")
    assert "mat" not in house.say("where is the spare key", who="viewer:bo")
    assert "at the station" in house.say("where is my bike", who="viewer:bo")


def test_each_store_answers_in_its_own_words(house: House) -> None:
    house.say(
        "remember that my dentist appointment is on 4 May",
        "remind me every year on 3 June at 9 am that it's grandpa's birthday",
        "add peas to the pantry list",
    )
    assert "“my dentist appointment is on 4 May”" in house.say("when is my dentist appointment")
    assert "3. Juni" in house.say("wann hat Opa Geburtstag?")
    assert "peas" in house.say("what's in the pantry")
    assert [] == house.expert.requests


def test_a_second_fact_does_not_erase_the_first(house: House) -> None:
    told = ["the party is on Saturday at 8", "the party is in the garden", "the party is in a tent"]
    answer = house.say(*(f"remember that {each}" for each in told))
    assert told == house.facts[::-1]
    assert "I also still know: “the party is in the garden”" in answer


def test_a_forgotten_remark_leaves_every_conversation_until_undo(house: House) -> None:
    house.say(ALLERGY, where="first")
    house.say("can Mia have Nutella?")
    house.say("forget that Mia is allergic", "thanks")
    assert [] == [each for each in house.messages if "hazelnuts" in each]
    house.say("tell me a joke", where="first")
    assert "hazelnuts" not in json.dumps(house.expert.requests[-1])
    assert "hazelnuts" not in house.say("what is Mia allergic to?")
    house.say("undo", "yes")
    assert ALLERGY in house.say("what is Mia allergic to?")


def test_forget_takes_whole_names(house: House) -> None:
    house.say("remember that Daniela likes olives", "Daniela hates plums", "forget about Daniel")
    assert all(each in house.say("what do you remember") for each in ("olives", "plums"))


@pytest.mark.parametrize(
    "before", [ALLERGY, f"remember that {ALLERGY}", f"{ALLERGY}|who wrote Faust|tell me about Mia"]
)
def test_forget_it_takes_what_was_just_said(house: House, before: str) -> None:
    house.say("remember that the ladder is in the shed")
    assert "Forgotten: Mia is allergic …" == house.say(*before.split("|"), "forget it")
    assert "I know: “the ladder is in the shed”" == house.say("what do you remember")


def test_forget_it_undoes_a_change_to_a_list(house: House) -> None:
    house.say("add capers to the deli list", "forget it")
    assert "capers" not in house.say("read the deli list")


def test_forget_everything_asks_first_and_can_be_undone(house: House) -> None:
    house.say("remember that the ladder is in the shed", ALLERGY)
    house.say("Leo hates olives", who="operator:cy")
    assert "2 things" in house.say("forget everything")
    assert house.facts
    house.say("forget everything", "yes")
    assert "I remember nothing yet." == house.say("what do you remember")
    assert "olives" in house.say("what do you remember", who="operator:cy")
    house.say("undo", "yes")
    assert all(each in house.say("was hast du dir gemerkt") for each in ("ladder", ALLERGY))


@pytest.mark.parametrize("text", ["forget it", "forget everything", "vergiss es", "vergiss alles"])
def test_forgetting_offers_no_change_to_a_machine(house: House, text: str) -> None:
    answer = house.say("restart lab-1", "no", text)
    assert "lab-1" not in answer
    assert "\n1. " not in answer
    assert [] == house.run(house.services.approval_queue.open())


SIZE, DRILL = "Leo's shoe size is 30", "we've lent the drill to Martin"
KEY = "the spare key is with Mrs Weber at number 9"
SKIS = "die Skier stehen beim Sporthaus Lang, Box 4"


@pytest.mark.parametrize(
    ("told", "texts", "facts"),
    [
        (
            [],
            [f"remember that {KEY}", f"also {SIZE}", f"and bear in mind {DRILL}"],
            [KEY, SIZE, DRILL],
        ),
        ([], [f"merk dir, {SKIS}", "und Oma wohnt in Kiel"], [SKIS, "Oma wohnt in Kiel"]),
        ([], [f"remember that {KEY}", "and that is all for today"], [KEY]),
        (
            [],
            ["what's Leo's coach called", "It's Mr Diaz. Note that down."],
            ["Leo's coach is Mr Diaz"],
        ),
        ([], ["wie heißt Leos Trainer?", "das ist Herr Diaz"], ["Leos Trainer ist Herr Diaz"]),
        (
            [SIZE],
            ["buying boots for leo, what size is he", "he's grown, its 31 now"],
            ["Leo's shoe size is 31"],
        ),
        (
            [SIZE],
            ["what is Leo's shoe size", "Leo's feet have grown, he's a size 31 now"],
            ["Leo's shoe size is 31"],
        ),
        ([SIZE], ["Leo hat jetzt übrigens Größe 32"], ["Leo's shoe size is 32"]),
        (
            ["Aunt Carys comes on Friday"],
            ["actually Carys comes on Sunday"],
            ["Aunt Carys comes on Sunday"],
        ),
        ([SIZE], ["Leo is 10 now"], [SIZE]),
        ([SIZE], ["Leo's shoe size is 32 now"], ["Leo's shoe size is 32"]),
        ([SIZE], ["what is Leo's shoe size", "Mia has grown, it's 35 now"], [SIZE]),
        ([SIZE], ["what is Leo's shoe size", "he is 8 now"], [SIZE]),
        ([KEY, DRILL], ["who has our drill", "he has returned it so you can forget that"], [KEY]),
        ([DRILL], ["who has our drill", "the concert is off, so forget that"], [DRILL]),
        ([DRILL], ["who has our drill", "he's just been round so you can forget that"], []),
        (
            [],
            ["where does my aunt live", "when's her birthday", "It's 2 June"],
            ["my aunt's birthday is 2 June"],
        ),
        ([], ["when is Leo's party", "It's the 3rd of May"], ["Leo's party is the 3rd of May"]),
        ([SIZE], ["what is Leo's shoe size", "it's 31 now", "undo"], [SIZE]),
        ([DRILL], ["who has our drill", "I always forget that"], [DRILL]),
        ([KEY, SIZE], ["feel free to forget Leo's shoe size, he buys his own", "yes"], [KEY]),
        ([KEY, SKIS], ["die Skier beim Sporthaus darfst du ruhig vergessen", "ja"], [KEY]),
        ([], [f"Merk dir mal bitte: {SKIS}"], [SKIS]),
        ([KEY, SKIS], ["Vergiss das mit den Skiern, die haben wir verkauft."], [KEY]),
        ([KEY, DRILL], ["forget the thing about the drill, it is back in the shed"], [KEY]),
        ([DRILL], ["forget the thing about the drill, but only after Easter"], [DRILL]),
    ],
)
def test_a_follow_up_changes_the_fact_that_it_means(
    house: House, told: list[str], texts: list[str], facts: list[str]
) -> None:
    house.run(house.services.memory.add_many([("fact", each, "test", None) for each in told]))
    answer = house.say(*texts)
    assert facts == house.facts[::-1], answer


@pytest.mark.parametrize(
    ("texts", "start"),
    [
        (["who did we lend the drill to"], f"I know: “{DRILL}”"),
        (["does anybody still have our drill?"], f"I know: “{DRILL}”"),
        (["what size shoes does Leo wear these days"], f"I know: “{SIZE}”"),
        (["does anyone still have our tent?"], "I don't know"),
        (["do you still have leos shoe size"], f"I know: “{SIZE}”"),
        (["do you still have the pin for the tablet"], "I don't know"),
        (["hast du noch den Code vom Tresor"], "Das weiß ich nicht"),
        (["feel free to forget my old locker", "where is my locker"], "I don't know"),
        (["feel free to forget my old locker"], "I have forgotten nothing"),
        (["wer hat nochmal unseren ersatzschlüssel"], f"Ich weiß: „{KEY}“"),
        (["wo ist der Ersatzschlüssel", "und wie ist ihre handynummer"], "Ich weiß nur das"),
        (["how old is my aunt", "when's her birthday", "and where does she work"], "I don't know"),
        (["what is Leo's shoe size", "he has a new coach now"], "I have changed nothing"),
    ],
)
def test_a_follow_up_reaches_no_model(house: House, texts: list[str], start: str) -> None:
    told = [KEY, DRILL, SIZE, "die Handynummer vom Klempner ist 0171 555"]
    house.run(house.services.memory.add_many([("fact", each, "test", None) for each in told]))
    answer = house.say(*texts)
    assert answer.startswith(start), answer
    assert "555" not in answer
    assert [] == house.expert.requests


def test_the_reason_for_a_request_is_a_remark_and_the_request_is_none(house: House) -> None:
    house.say("my brother Jon lives in Lima, what time is it in Lima?")
    house.say("Leo has a nut allergy, put oat bars on the shopping list")
    house.say("buying boots for Leo, what size is he", "coach rang, push Leo's one to friday")
    assert house.say("which city does my brother live in").endswith("Jon lives in Lima”")
    assert house.say("what did I tell you about Leo").endswith("said: “Leo has a nut allergy”")


@pytest.mark.parametrize(
    ("told", "question", "part"),
    [
        (
            "my cousin Rhodri lives in Lima, what time is it in Lima?",
            "which town is Rhodri in",
            "Lima",
        ),
        (
            "unsere katze minka verträgt keine milch also setz futter auf die einkaufsliste",
            "was war das nochmal was minka nicht verträgt",
            "keine milch",
        ),
        ("put oats on the shopping list because Leo can't have rye", "what can't Leo have", "rye"),
        (
            "remember that Tjark's shoe size is 29",
            "what size does Tjark take|and Ffion?",
            "don't know",
        ),
        ("remember that Tjark's shoe size is 29", "Wie heißt Tjarks Trainer?", "weiß ich nicht"),
        (
            f"remember that {SIZE}|Leo's feet have grown, he's a size 31 now",
            "what size is Leo",
            "is 31",
        ),
        (f"remember that {SIZE}|Leo's hat size is 52 now", "what is Leo's shoe size", "is 30"),
        (
            f"remember that {KEY}|the spare key is back so forget where it was|yes",
            "where is the spare key",
            "don't know",
        ),
    ],
)
def test_what_was_told_in_free_words_is_found(
    house: House, told: str, question: str, part: str
) -> None:
    house.say(*told.split("|"))
    assert part in house.say(*question.split("|"))
    assert [] == house.expert.requests


@pytest.mark.parametrize(
    ("text", "start"),
    [
        ("ugh this kitchen is a total mess", "Oh dear"),
        ("vielleicht fahren wir da nächstes Jahr mal hin", "Verstehe"),
        ("der Trainer hat geschrieben, leg das auf Montag", "Das habe ich nicht verstanden"),
        ("no make it half six", "I did not understand"),
    ],
)
def test_muster_answers_turns_that_are_not_talk_without_a_model(
    house: House, text: str, start: str
) -> None:
    assert house.say(text).startswith(start)
    assert [] == house.expert.requests


@pytest.mark.parametrize(
    ("fact", "question", "change", "expected"),
    [
        ("Leo's shoe size is 30", "what is Leo's shoe size", "he's a 31 now", "31"),
        ("Leo's shoe size is 30", "what is Leo's shoe size", "he's 11 now", "30"),
        ("Leo's locker is 30", "what is Leo's locker", "he's a 31 now", "30"),
        ("Leos Schuhgröße ist 30", "was ist Leos Schuhgröße", "er hat jetzt 31", "31"),
    ],
)
def test_a_size_is_corrected_after_it_was_shown(
    house: House, fact: str, question: str, change: str, expected: str
) -> None:
    house.say(f"remember that {fact}")
    house.say(question, change)
    assert [fact.replace("30", expected)] == house.facts


@pytest.mark.parametrize(
    ("fact", "wish", "no", "yes"),
    [
        ("the tent is in the loft", "forget the thing with the tent", "no", "yes"),
        ("das Zelt liegt im Keller", "vergiss das mit dem Zelt wieder", "nein", "ja"),
    ],
)
def test_the_only_related_fact_is_forgotten_after_a_yes(
    house: House, fact: str, wish: str, no: str, yes: str
) -> None:
    house.say(f"remember that {fact}")
    question = house.say(wish)
    assert (True, False) == (fact in question, "#" in question)
    house.say(wish, no)
    assert [fact] == house.facts
    house.say(wish, yes)
    assert [] == house.facts
    assert not any(fact in each for each in house.messages)


@pytest.mark.parametrize("is_listed", [False, True])
def test_a_name_alone_does_not_recall_a_command(house: House, is_listed: bool) -> None:
    if is_listed:
        house.say("put foil on the shopping list", "setz Folie auf die Einkaufsliste")
    house.say("take the foil off, Jonas found some in the cupboard")
    house.say("nimm die Folie runter, Jonas hat noch welche gefunden")
    assert house.say("when is Jonas coming home?").startswith("I don't know")
    assert house.say("wann kommt Jonas nach Hause?").startswith("Das weiß ich nicht")
