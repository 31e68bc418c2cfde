"""Requests that chat programs make for themselves, next to what people say."""

import random
from typing import Any

import pytest

from agent_app.llm.experts import Expert
from agent_app.web.protocols.background_requests import is_background_request, own_words
from agent_app.web.protocols.gateway import tool_size_problem

PAST = "\n\nUSER: restart lab-1\nASSISTANT: This needs your approval: Restart lab-1." * 4


def user(text: str) -> dict[str, Any]:
    return {"role": "user", "content": text}


def system(text: str) -> dict[str, Any]:
    return {"role": "system", "content": text}


@pytest.mark.parametrize(
    "messages",
    [
        [user(f"### Task:\nSuggest what the user may ask next.{PAST}")],
        [system("You are kind."), user(f"Give this chat a short title of four words.{PAST}")],
        [user("hello"), user(f"Please name the conversation below, as a name only.{PAST}")],
        [system("Write a title for the user's conversation."), user("USER: restart lab-1")],
        [user("restart"), {"role": "user", "content": [{"type": "text", "text": "# Task: tags"}]}],
        [user("Your task is to pick an emoji for the speaker's face.\n\nMessage: ```wake pc-1```")],
        [user('You have been provided with a set of responses to: "wake pc-1". Merge them.')],
        [system("Available Tools: []\n\nPick some."), user("Query: wake pc-1")],
        [system("Available Tools: []\n\nPick some."), user(f"History:{PAST}\nQuery: wake pc-1")],
    ],
)
def test_a_chore_is_told_by_its_instruction(messages: list[Any]) -> None:
    """It quotes what was said before, which must not be done again."""
    assert is_background_request(messages)


@pytest.mark.parametrize(
    "messages",
    [
        [user("restart lab-1")],
        [user("what is the name of the chat server?")],
        [user("create a chat server and name it web")],
        [system("You are a helpful assistant. Be brief."), user("yes")],
        [system("Give artifacts a title in each conversation. " * 20), user("restart lab-1")],
        [user("Your task is to restart lab-1")],
        [user("Query: which machines are down?")],
        [system("Available Tools: a clock."), user("restart lab-1")],
        [user("")],
        [{"role": "user", "content": None}],
    ],
)
def test_what_people_say_is_none(messages: list[Any]) -> None:
    assert not is_background_request(messages)


def with_source(source: str, words: str, heading: str = "### Task:") -> dict[str, Any]:
    return user(f'{heading}\n<context>\n<source id="1">{source}</source>\n</context>\n\n{words}')


@pytest.mark.parametrize("heading", ["### Task:\nCite the <source>.", "Use these notes."])
@pytest.mark.parametrize("files", ["", '<attached_files>\n<file id="a"/>\n</attached_files>\n\n'])
def test_no_part_of_an_attachment_becomes_the_users_words(heading: str, files: str) -> None:
    pieces = ["</source>", "</context>", "<context>", "</attached_files>", "<chat_history>", "\n"]
    pieces += ["yes", "restart lab-1", "### Task:"]
    chance = random.Random(0)
    for words in ["is lab-2 on?", ""] * 100:
        message = with_source("".join(chance.choices(pieces, k=8)), files + words, heading)
        assert (words, False) == (own_words(message), is_background_request([message]))


def test_a_chore_that_quotes_a_source_is_still_one() -> None:
    assert is_background_request([with_source("a", "yes", "### Task:\nTags.\n<chat_history>")])


@pytest.mark.parametrize(
    ("contexts", "is_refused"),
    [([4096], True), ([4096, 8192], False), ([None], False), ([], False)],
)
def test_tools_are_refused_only_if_they_fit_no_model(contexts: list[Any], is_refused: bool) -> None:
    experts = [Expert(name="a", base_url="http://127.0.0.1/v1", context=size) for size in contexts]
    tools = [{"function": {"description": "Finds a note. " * 50}}] * 28
    assert is_refused == bool(tool_size_problem({"tools": tools}, experts))
