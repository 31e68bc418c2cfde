"""The page's form names its fields, and the command line its options."""

import re

import pytest

from fleet.base.messages import LANGUAGES, LOCALES, in_form, translate

OPTION = re.compile(
    r"(?<![\w-])--(name|on|memory|port|set|unset|generate|overwrite|back-up|skip-backup)\b"
)
FILES = "application*", "compose*", "images", "left_out", "sharing", "store"


def messages(language: str, pattern: str) -> dict[str, str]:
    text = "\n".join(each.read_text() for each in (LOCALES / language).glob(f"{pattern}.ftl"))
    return dict(re.findall(r"^([\w-]+) =(.*\n(?: .*\n)*)", text, re.MULTILINE))


@pytest.mark.parametrize("language", LANGUAGES)
def test_each_message_with_an_option_of_a_deployment_has_a_wording_for_the_form(language):
    usual = {key: text for each in FILES for key, text in messages(language, each).items()}
    del usual["store-has-update"]  # the page has a link instead
    own = messages(language, "in_form")
    assert [] == [x for x in usual if OPTION.search(usual[x]) and f"in-form-{x}" not in own]
    assert [] == [key for key, text in own.items() if "--" in text]
    everything = messages(language, "*")
    for key, text in own.items():
        given = re.findall(r"\$[a-z_]+", everything[key.removeprefix("in-form-")])
        assert {*re.findall(r"\$[a-z_]+", text)} <= {*given}, key


def test_the_wording_ends_with_its_block():
    with in_form():
        assert "field Name" in translate("application-name-taken-remedy", "en")
    assert "--name" in translate("application-name-taken-remedy", "en")
