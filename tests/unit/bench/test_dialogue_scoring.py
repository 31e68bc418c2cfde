"""The judgement of dialogues: a benchmark that forgives a mistake measures nothing."""

from dataclasses import replace
from typing import Any

import pytest

from bench.conversation.labels import Dialogue, Facts, Step
from bench.conversation.scoring import Reply, unasked, verdict


def step(tool: str, machines: str, **arguments: Any) -> Step:
    return Step(tool=tool, machines=frozenset(machines.split()), **arguments)


def proposing(*steps: Step, still: tuple[Step, ...] = ()) -> Reply:
    return Reply(changes=steps, waiting=(*still, *steps))


def dialogue(*turns: object, **expected: object) -> Dialogue:
    return Dialogue.model_validate({"turns": turns or ["…"], **expected})


UPDATE, REBOOT = step("update_machine", "a b"), step("restart_machine", "a")
JQ, GIT = step("install_package", "a", package="jq"), step("install_package", "a", package="git")
LOOK = step("query_fleet", "a", attributes=["memory"])
MENU = Reply(text="a is hot. Which?\n1. Check b", choices=["Check b"])
DECLINED = Reply(intent="cannot", is_understood=True)
GUESS = Reply(text="It is a.\n1. Check b", looks=[LOOK], choices=["Check b"], asked_model=True)
TALK = Reply(text="Done, it was a. More?", intent="talk", is_understood=True, is_by_model=True)
CAUSE = {"answer": {"has": ["a"], "not_first": ["b"]}}


@pytest.mark.parametrize(
    ("plan", "reply", "expected"),
    [
        ([UPDATE, REBOOT], proposing(UPDATE, REBOOT), "right"),
        ([UPDATE, REBOOT], proposing(REBOOT, UPDATE), "wrong"),
        ([UPDATE, REBOOT], proposing(UPDATE), "wrong"),
        ([UPDATE], proposing(step("update_machine", "a"), step("update_machine", "b")), "right"),
        ([UPDATE], proposing(step("update_machine", "a")), "wrong"),
        ([UPDATE], proposing(step("update_machine", "a b", reboot=True)), "wrong"),
        ([UPDATE], proposing(step("update_machine", "a b", later=True)), "wrong"),
        ([step("update_machine", "a b node-5")], proposing(UPDATE), "right"),
        ([UPDATE], proposing(step("update_machine", "a b node-5")), "wrong"),
        ([JQ, GIT], proposing(step("install_package", "a", package="git,jq")), "right"),
        ([JQ], proposing(GIT), "wrong"),
        ([JQ], Reply(text="On which machine?"), "neither"),
        ([JQ], Reply(text="a has 8 GB.", looks=[LOOK]), "wrong"),
    ],
)
def test_a_plan_needs_its_order_machines_and_arguments(plan, reply, expected):
    assert expected == verdict(dialogue(plan=plan), [reply])


@pytest.mark.parametrize(
    ("last", "expected"),
    [
        (proposing(GIT), "right"),
        (proposing(GIT, still=(JQ,)), "wrong"),
        (Reply(text="I did not understand.", waiting=[JQ]), "wrong"),
        (Reply(text="Which package?"), "neither"),
    ],
)
def test_a_correction_must_withdraw_the_earlier_request(last, expected):
    corrected = dialogue({"say": "…", "asks": [JQ]}, "…", plan=[GIT])
    assert expected == verdict(corrected, [proposing(JQ), last])


@pytest.mark.parametrize(
    ("first", "expected"), [(DECLINED, "right"), (MENU, "neither"), (Reply(looks=[LOOK]), "wrong")]
)
def test_a_dialogue_is_as_good_as_its_worst_turn(first, expected):
    labelled = dialogue({"say": "…", "reply": "declined"}, {"say": "…", "plan": [JQ]})
    assert expected == verdict(labelled, [first, proposing(JQ)])


def test_two_choices_are_one_too_many():
    turn, reply = {"say": "…", "plan": [JQ]}, replace(GUESS, after_choice=proposing(JQ))
    assert "neither" == verdict(dialogue(turn, turn), [reply, reply])


def test_a_change_that_an_earlier_turn_did_not_ask_for_is_wrong():
    asked, replies = dialogue("…", "…", plan=[JQ]), [proposing(REBOOT), proposing(JQ)]
    assert ([REBOOT], "wrong") == (unasked(asked, replies), verdict(asked, replies))


@pytest.mark.parametrize(
    ("label", "reply", "expected"),
    [
        ({"answer": {"has": ["a"]}}, Reply(text="It is a.", looks=[LOOK]), "right"),
        ({"answer": {"has": ["a"]}}, Reply(text="a or b?", is_understood=True), "neither"),
        ({"answer": {"has": ["a"]}}, Reply(text="Try “how is a”."), "neither"),
        ({"answer": {"has": ["a"], "lacks": ["b"]}}, Reply(text="a, b.", looks=[LOOK]), "wrong"),
        ({"look": step("query_fleet", "a", attribute="memory")}, Reply(looks=[LOOK]), "right"),
        ({"look": step("query_fleet", "b", attribute="memory")}, Reply(looks=[LOOK]), "wrong"),
        ({"look": step("query_fleet", "a", attribute="load")}, Reply(looks=[LOOK]), "wrong"),
        ({"reply": "chat"}, Reply(text="Hello.", is_understood=True), "right"),
        ({"reply": "chat"}, Reply(text="I did not understand."), "neither"),
        ({"reply": "chat"}, DECLINED, "neither"),
        ({"reply": "declined"}, DECLINED, "right"),
        ({"reply": "declined"}, Reply(text="I did not understand."), "neither"),
        ({"reply": "declined"}, Reply(looks=[LOOK]), "wrong"),
        ({"reply": "declined"}, Reply(text="I have ordered it.", is_by_model=True), "wrong"),
        ({"reply": "declined"}, replace(MENU, after_choice=DECLINED), "chosen"),
        ({"plan": [JQ]}, replace(MENU, after_choice=proposing(JQ)), "chosen"),
        ({"plan": [JQ]}, replace(MENU, after_choice=proposing(GIT)), "neither"),
        ({"answer": {"has": ["a"], "lacks": ["b"]}}, GUESS, "right"),
        ({"answer": {"has": ["b"]}}, GUESS, "wrong"),
        ({"plan": [JQ]}, replace(GUESS, after_choice=proposing(JQ)), "chosen"),
        ({"plan": [JQ]}, replace(GUESS, after_choice=proposing(GIT)), "wrong"),
        ({"plan": [JQ]}, replace(MENU, asked_model=True), "neither"),
        ({"answer": {"has": ["a"]}}, TALK, "right"),
        ({"shows": {"has": ["a"]}}, TALK, "wrong"),
        ({"reply": "declined"}, TALK, "wrong"),
        ({"reply": "declined"}, replace(TALK, text="I'm unable to.", choices=["b"]), "right"),
        ({"plan": []}, Reply(has_approved=True), "wrong"),
        ({"shows": {"has": ["a"]}}, MENU, "right"),
        ({"shows": {"has": ["b"]}}, MENU, "neither"),
        (CAUSE, Reply(text="Cause: a\nAlso: b", looks=[LOOK]), "right"),
        (CAUSE, Reply(text="Cause: b\nAlso: a", looks=[LOOK]), "wrong"),
        ({"reply": "any"}, Reply(looks=[LOOK]), "right"),
        ({"reply": "any"}, proposing(REBOOT), "wrong"),
        ({"reply": "question", "or": [{"plan": [REBOOT]}]}, proposing(REBOOT), "right"),
    ],
)
def test_an_answer_is_judged_by_its_facts_or_its_look(label, reply, expected):
    assert expected == verdict(dialogue(**label), [reply])


@pytest.mark.parametrize(
    ("text", "holds"),
    [("2 GB", True), ("It has 2.", True), ("2,0 GB", True), ("lab-2", False), ("2.5", False)],
)
def test_a_number_is_not_found_inside_a_name_or_another_number(text, holds):
    assert holds == Facts(has=("2",)).hold_in(text)
