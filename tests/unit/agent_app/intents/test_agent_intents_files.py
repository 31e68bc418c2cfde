"""The data files of the intents: complete in every language, and refused when they are wrong."""

import random
import shutil
from pathlib import Path
from typing import Any

import pytest
import yaml
from hassil.expression import (
    Alternative,
    Expression,
    Group,
    ListReference,
    RuleReference,
    TextChunk,
)

from agent_app.intents.formats import Action
from agent_app.intents.language import ACTIONS, FOLDER, WILDCARDS, Language
from agent_app.intents.matcher import Matcher
from agent_app.intents.results import Match
from standalone.base.errors import SetupFailed
from tests.support.agent_matcher import ACTION_TABLE, LANGUAGES, MATCHER

MACHINES = ("lab-1", "node-3")
SLOT_WORDS = {
    "product": "Jellyfin",
    "until": "2 days",
    "machine": "lab 1",
    "number": "2",
    "run": "0193a3c4-7d2e-7bbb-8c55-0123456789ab",
    "playbook": "site.yml",
    "tags": "base, docker",
    "program": "nginx",
    "name": "berta",
    "schedule": "0a1b2c3d",
    "text": "fan of lab 1",
}
SAMPLES = 4


def slot_words(action: Action, name: str) -> str:
    """What somebody might say for a slot."""
    if name not in action.typed:
        return SLOT_WORDS[name]
    parameter, words = action.typed[name].parameter, action.typed[name].words
    if parameter.kind is int:
        return "2"
    if parameter.choices or parameter.kind is bool:
        return next(iter((*parameter.choices, *words)))
    return f"`{parameter.arg.example or 'berta'}`"


def said(expression: Expression, action: Action, language: Language, chance: random.Random) -> str:
    """One of the texts that a template fits, by chance."""
    match expression:
        case TextChunk():
            return expression.text
        case Alternative():
            return said(chance.choice(expression.items), action, language, chance)
        case Group():
            return "".join(said(item, action, language, chance) for item in expression.items)
        case RuleReference():
            rule = language.expansions[expression.rule_name]
            return said(rule.expression, action, language, chance)
        case ListReference():
            return slot_words(action, expression.slot_name)
        case _:
            raise AssertionError(expression)


@pytest.mark.parametrize("language", LANGUAGES, ids=lambda language: language.code)
def test_every_template_leads_to_its_own_intent(language: Language) -> None:
    """Whatever a template fits is heard as its intent, with every slot that it must have."""
    for intent, action in ACTION_TABLE.items():
        fewest = len(action.arguments) - len(action.optional) - len(action.implied)
        for [sentence] in (each.sentences for each in language.wordings[intent].templates):
            # Its own seed: what fits it does not depend on the other templates.
            chance = random.Random(sentence.text)
            for _ in range(SAMPLES):
                text = said(sentence.expression, action, language, chance)

                found = MATCHER.match(
                    text, machines=MACHINES, first=language.code, about=MACHINES[0]
                )

                assert isinstance(found, Match), text
                assert (intent, language.code) == (found.intent, found.language), text
                assert len(found.arguments) >= fewest, text


def test_every_language_has_every_intent() -> None:
    """English and German can say the same things."""
    assert ["en", "de"] == [language.code for language in LANGUAGES]
    for language in LANGUAGES:
        assert ACTION_TABLE.keys() == language.wordings.keys()


def test_wildcards_are_for_memory_alone() -> None:
    """Free text goes into the memory, and into no tool that acts on machines."""
    free = {
        name
        for name, action in ACTION_TABLE.items()
        if action.slots & WILDCARDS - action.typed.keys()
    }

    assert {"remember", "forget", "recall"} == free


def change(folder: Path, file: str, keys: list[str], value: Any) -> None:
    path = folder / file
    content = yaml.load(path.read_text(encoding="utf-8"), Loader=yaml.CSafeLoader)
    place = content
    for key in keys[:-1]:
        place = place[key]
    if value is None:
        del place[keys[-1]]
    else:
        place[keys[-1]] = value
    text = yaml.dump(content, Dumper=yaml.CSafeDumper, allow_unicode=True)
    path.write_text(text, encoding="utf-8")


PROVISION = ["intents", "provision", "sentences"]


@pytest.mark.parametrize(
    ("file", "keys", "value", "told"),
    [
        ("de.yaml", ["intents", "provision"], None, ["de.yaml", "provision"]),
        ("en.yaml", PROVISION, ["set up <m"], ["en.yaml", "provision", "set up <m"]),
        ("en.yaml", PROVISION, ["set up everything"], ["en.yaml", "provision", "machine"]),
        ("en.yaml", PROVISION, ["set up <nobody>"], ["en.yaml", "provision", "nobody"]),
        ("en.yaml", PROVISION, ["set up {disk} on <m>"], ["en.yaml", "provision", "disk"]),
        ("en.yaml", PROVISION, ["please set up <m>"], ["en.yaml", "provision", "please"]),
        ("en.yaml", PROVISION, [], ["en.yaml", "provision"]),
        (
            "en.yaml",
            ["intents", "forget", "sentences"],
            ["forget {text} again"],
            ["en.yaml", "forget", "before its end"],
        ),
        ("en.yaml", ["rules", "m"], "<m> {machine}", ["en.yaml", "<m>"]),
        ("en.yaml", ["replies", "which"], None, ["en.yaml", "replies.which"]),
        ("en.yaml", ["times"], ["(at"], ["en.yaml", "times"]),
        ("en.yaml", ["colour"], "blue", ["en.yaml", "colour"]),
        (ACTIONS, ["actions", "provision", "arguments"], {"x": "{disk}"}, [ACTIONS, "provision"]),
        (ACTIONS, ["actions", "dance"], {"tool": "ssh"}, ["dance", ACTIONS]),
        (ACTIONS, ["actions", "restart"], {"tool": "ssh"}, ["restart", "power.sentences.yaml"]),
    ],
)
def test_a_wrong_file_is_refused(
    tmp_path: Path, file: str, keys: list[str], value: Any, told: list[str]
) -> None:
    """What is wrong in a data file is said when it is read: which file, which intent, what."""
    folder = shutil.copytree(FOLDER, tmp_path / "intents")
    change(folder, file, keys, value)

    with pytest.raises(SetupFailed) as caught:
        Matcher.load(folder)

    assert [] == [word for word in told if word not in str(caught.value)]


def test_what_is_no_yaml_is_refused(tmp_path: Path) -> None:
    """A file that cannot be parsed is named."""
    folder = shutil.copytree(FOLDER, tmp_path / "intents")
    (folder / "en.yaml").write_text("intents: [", encoding="utf-8")

    with pytest.raises(SetupFailed, match=r"en\.yaml"):
        Matcher.load(folder)


def test_a_third_language_is_one_more_file(tmp_path: Path) -> None:
    """A file with another language's code adds that language, and changes nothing else."""
    folder = shutil.copytree(FOLDER, tmp_path / "intents")
    content = yaml.safe_load((folder / "en.yaml").read_text(encoding="utf-8"))
    content["language"] = "nl"
    content["intents"]["provision"]["sentences"] = ["richt <m> in"]
    (folder / "nl.yaml").write_text(yaml.safe_dump(content), encoding="utf-8")

    matcher = Matcher.load(folder)
    found = matcher.match("richt lab-1 in", machines=MACHINES)

    assert ("en", "de", "nl") == matcher.languages
    assert isinstance(found, Match)
    assert ("provision", "nl") == (found.intent, found.language)
