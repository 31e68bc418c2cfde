"""When an utterance is complete or an echo."""

import time
from functools import partial
from unittest.mock import Mock

import pytest

from agent_app.voice import turn_rules
from agent_app.voice.call_state import ANSWER_SECONDS, CallState
from fleet.base.messages import LANGUAGES, translate
from tests.support.agent_matcher import MATCHER

find = partial(MATCHER.match, machines=("lab-1", "lab-2"))


def test_only_a_whole_command_ends_the_turn_early() -> None:
    texts = ["Yes.", "Update lab-1.", "update", "update lab-1 and", "remember that lab-1 is loud"]
    assert texts[:2] == [text for text in texts if turn_rules.is_complete(find(text))]


@pytest.mark.parametrize(
    "parts",
    [["status of lab-1", "and lab-2."], ["update lab-1 and lab-2."], ["compare lab-1 and lab-2"]],
)
def test_only_commands_are_split(parts: list[str]) -> None:
    assert parts == turn_rules.split_commands(" ".join(parts), find)


def test_misheard_echo_is_told_from_a_reply() -> None:
    question = "Configure lab 1. Is that what you want?"
    heard = ["Config.", "Provision lab-1. Is that what you want?", "Yes.", "No.", "Restart lab-1."]
    assert heard[:2] == [text for text in heard if turn_rules.is_echo(text, question)]


def test_an_echo_may_be_recognised_as_another_wording_of_the_command() -> None:
    question = "Configure lab 1. Is that what you want?"
    heard = ["Provision lab-2.", "No.", "Status of lab-2.", "Restart lab-1."]
    assert heard[:1] == [t for t in heard if turn_rules.repeats_command(find(t), question, find)]


@pytest.mark.parametrize("language", LANGUAGES)
def test_no_ending_of_the_question_means_yes(language: str) -> None:
    words = translate("call-read-back", language, what="Configure lab-1").rstrip("?").split()
    endings = [find(" ".join(words[start:])) for start in range(len(words))]
    assert not {found.intent for found in endings if found} & {"yes", "approve"}


def test_stop_and_commands_interrupt_but_agreement_does_not() -> None:
    texts = ["Stop.", "Restart lab-1.", "And lab-2.", "Confirm.", "Go ahead.", "Thank you.", ""]
    assert texts[:3] == [t for t in texts if turn_rules.is_interrupting_command(t, find(t))]


@pytest.mark.parametrize("text", ["lab-2.", "The lab-2.", "Machine lab-1.", "My lab 1."])
def test_a_name_alone_does_not_interrupt(text: str) -> None:
    assert find(text).tool
    assert not turn_rules.is_interrupting_command(text, find(text))


def test_a_read_back_expires() -> None:
    state = CallState(Mock(), "main", "me", "en", read_back="a", speech_ended_at=time.monotonic())
    assert {"a"} == state.approvable()
    state.speech_ended_at -= ANSWER_SECONDS + 1
    assert not state.approvable()


def test_a_question_mark_does_not_keep_a_timer_ringing() -> None:
    heard = ["Stop?", "Cancel the timer?", "Restart lab-1?", "Yes?"]
    meant = ["Stop.", "Cancel the timer.", "Restart lab-1?", "Yes?"]
    assert meant == [turn_rules.as_order(text, find) for text in heard]


@pytest.mark.parametrize(("by_ear", "count"), [(False, 2), (True, 3)])
def test_which_replies_to_an_approval_are_unclear(by_ear: bool, count: int) -> None:
    texts = ["Now.", "Yes?", "Bananas are yellow.", "No.", "Yes.", "Stop.", "Update lab-2."]
    assert texts[:count] == [text for text in texts if turn_rules.is_unclear(text, find, by_ear)]
