"""The plain wordings for lists, and the words that they are read into. All are model-written."""

import pytest

from agent_app.intents.matcher import Matcher
from agent_app.intents.subjects import has_text_templates
from agent_app.lists.words import fitting, items_in, list_named
from tests.support.household_reader import call_in

MATCHER = Matcher.load()
ADD, READ, TICK, REMOVE = "add_to_list", "read_list", "tick_off", "remove_from_list"


@pytest.mark.parametrize(
    ("text", "tool", "items", "key"),
    [
        ("and put parmesan on my shopping list", ADD, ["parmesan"], "shopping"),
        ("Oh, and add Ham, jam and the tea to the list please.", ADD, ["Ham", "jam", "tea"], None),
        ("ok can you also add 1,5 l 3.5% milk to our list?", ADD, ["1,5 l 3.5% milk"], None),
        ("put tea on our grocery list", ADD, ["tea"], "shopping"),
        ("add mac and cheese to shopping list, thanks", ADD, ["mac and cheese"], "shopping"),
        ('put "Pride and Prejudice" on my reading list', ADD, ["Pride and Prejudice"], "reading"),
        ("add to the packing list: socks, a hat", ADD, ["socks", "a hat"], "packing"),
        ("make a packing list with socks and soap", ADD, ["socks", "soap"], "packing"),
        ("mach eine Packliste mit Hut und Schal", ADD, ["Hut", "Schal"], "pack"),
        ("add talk to Ben to my to-do list", ADD, ["talk to Ben"], "todo"),
        ("add tent pegs to a new camping list", ADD, ["tent pegs"], "camping"),
        ("und setz bitte noch Äpfel und Öl auf die Liste", ADD, ["Äpfel", "Öl"], None),
        ("Schreib Süß- und Rotkohl auf den Einkaufszettel", ADD, ["Süß- und Rotkohl"], "shopping"),
        ("Füge Butter zur Einkaufsliste hinzu.", ADD, ["Butter"], "shopping"),
        ("kannst du Socken auf meine Packliste setzen?", ADD, ["Socken"], "pack"),
        ("what's on the shopping list?", READ, [], "shopping"),
        ("could you put some bread on the shoping list for me?", ADD, ["bread"], "shopping"),
        ("add Lego to Anna's wish list", ADD, ["Lego"], "annaswish"),
        ("is milk already on the list?", "find_on_list", ["milk"], None),
        ("steht Milch schon auf der Liste?", "find_on_list", ["Milch"], None),
        ("is there anything on the list?", READ, [], None),
        ("mark milk as done", TICK, ["milk"], None),
        ("shopping list", READ, [], "shopping"),
        ("read me my packing list", READ, [], "packing"),
        ("what do we need to buy?", READ, [], "shopping"),
        ("Was steht noch auf der Liste?", READ, [], None),
        ("Lies mir die Einkaufsliste vor", READ, [], "shopping"),
        ("tick off milk and eggs", TICK, ["milk", "eggs"], None),
        ("cross the milk off my shopping list", TICK, ["milk"], "shopping"),
        ("tick off socks on the packing list", TICK, ["socks"], "packing"),
        ("Hak die Milch ab", TICK, ["Milch"], None),
        ("streich Eier von der Einkaufsliste", TICK, ["Eier"], "shopping"),
        ("untick milk", "untick", ["milk"], None),
        ("put milk back on the list", "untick", ["milk"], None),
        ("setz Milch wieder auf die Liste", "untick", ["Milch"], None),
        ("take eggs off the shopping list", REMOVE, ["eggs"], "shopping"),
        ("lösch die Eier von der Liste", REMOVE, ["Eier"], None),
        ("remove everything from the list", "clear_list", [], None),
        ("Einkaufsliste leeren", "clear_list", [], "shopping"),
        ("which lists do we have?", "show_lists", [], None),
        ("welche Listen gibt es", "show_lists", [], None),
    ],
)  # fmt: skip
def test_a_plain_wording_needs_no_model(text, tool, items, key):
    found = call_in(text)
    named = list_named(found.arguments.get("list", ""))
    said = items_in(found.arguments.get("items", ""))
    assert (tool, items, key) == (found.tool, said, named and named.key)


@pytest.mark.parametrize(
    "text",
    [
        "add that to my shopping list",
        "don't add milk to the shopping list",
        "add nothing to the list",
        "how do I add an item to a list",
        "give me a packing list",
        "add the ingredients to my shopping list",
        "add milk to the list and put socks on the packing list",
        "remove lab one from the list",
        "show me the package list",
        "clear the job list",
        "add mia to the sudoers list",
        "tick off that failure",
        "check the disk on lab-1",
        "list",
        "the specialist",
        "setz keine Milch auf die Liste",
        "setz Milch nicht auf die Liste",
        "soll ich Milch auf die Liste setzen?",
        "I wonder if milk goes on the list",
        "zeig die Maschinenliste",
        "clear the shopping list?",
        "where do eggs go on the list",
        "she said milk goes on the shopping list",
        "remember that milk goes on the shopping list",
        "make a shopping list with ingredients for pancakes",
        "add lab-1 and lab-2 to the list",
        "niemals Milch von der Liste löschen",
    ],
)
def test_other_sentences_touch_no_list(text):
    found = MATCHER.match(text, machines=["lab-1", "lab-2"])
    assert not (found and has_text_templates(found.tool))
    assert call_in(text) is None


@pytest.mark.parametrize("text", ["todo", "what is on the todo list", "show my to-do list"])
def test_the_todo_command_stays(text):
    assert MATCHER.match(text, machines=[]).tool == "todo"


@pytest.mark.parametrize(
    ("said", "meant"),
    [("MILK", [0]), ("egg", [2]), ("the oat milk", [1]), ("juice", [3, 4]), ("ham", [])],
)
def test_an_item_is_found_by_its_words(said, meant):
    items = ["Milk", "oat milk", "eggs", "apple juice", "orange juice", "shampoo"]
    assert meant == fitting(said, items)
