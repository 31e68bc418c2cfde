"""What a turn's effects make of its conversation's thread."""

from agent_app.conversation.commit import Effects, Made, Threads
from agent_app.conversation.dialogue.thread import Question
from agent_app.conversation.turns import Turn
from agent_app.intents.results import Match

TALK = Effects(changes_topic=True, is_talking=True)


def looked_at(threads: Threads, machine: str) -> None:
    look = Match(intent="machine", tool="machine", arguments={"machine": machine}, language="en")
    turn = Turn("main", machine, "test")
    threads.commit(turn, Effects([Made(look, machine, data={})]), threads["main"])


def test_a_hand_over_reverts_the_effects_of_the_talk() -> None:
    threads, turn = Threads(), Turn("main", "is it all right", "test")
    looked_at(threads, "lab-1")
    before = threads["main"]
    threads.commit(turn, TALK, before)
    assert (None, []) == (threads["main"].machine, threads["main"].last.steps)
    threads.commit(turn, Effects(), before)
    assert ("lab-1", before.exchanges) == (threads["main"].machine, threads["main"].exchanges)


def test_a_hand_over_keeps_a_command_that_has_overtaken_it() -> None:
    threads, turn = Threads(), Turn("main", "write a poem", "test")
    before = threads["main"]
    threads.commit(turn, TALK, before)
    looked_at(threads, "lab-2")
    threads.commit(turn, Effects(), before)
    assert "lab-2" == threads["main"].last.text


def test_a_question_lasts_one_turn() -> None:
    threads = Threads()
    threads.commit(Turn("main", "restart", "test"), Effects(question=Question(key="machine")))
    assert "machine" == threads["main"].question.key
    looked_at(threads, "lab-1")
    assert Question() == threads["main"].question
