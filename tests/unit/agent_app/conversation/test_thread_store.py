"""A conversation's subject, next step and open question survive a restart."""

import asyncio
from collections.abc import Mapping
from contextlib import closing
from dataclasses import replace
from pathlib import Path

from agent_app.conversation.commit import Effects, Made, committed
from agent_app.conversation.dialogue.thread import Choice, Question, Thread
from agent_app.conversation.thread_store import ThreadStore
from agent_app.conversation.turns import Turn
from agent_app.intents.results import Match
from agent_app.storage.store import Store

LOOK = Match(intent="look", tool="troubleshoot", arguments={"target": "lab-2"}, language="de")


def after(text: str) -> Thread:
    fix = {"fix": {"tool": "wake_machine", "arguments": {"machine": "lab-2"}}}
    offer = Question.offering([Choice("Check lab-2", LOOK)])
    question = replace(offer, steps=(LOOK,), key="service")
    effects = Effects([Made(LOOK, text, data=fix)], question=question)
    return committed(Thread(), Turn("main", text, "test", language="de"), effects)


def restarted(home: Path, threads: Mapping[str, Thread], damage: str = "") -> dict[str, Thread]:
    async def go(store: Store) -> dict[str, Thread]:
        old, new = ThreadStore(store), ThreadStore(store)
        old.threads.restore(threads)
        await asyncio.gather(*map(old.save, threads), store.execute(damage))
        await new.load()
        return {name: new.threads[name] for name in threads}

    with closing(Store(home / "agent.db")) as store:
        return asyncio.run(go(store))


def test_the_latest_hundred_threads_come_back_whole(tmp_path: Path) -> None:
    threads = {str(number): after("what is up") for number in range(101)}
    assert threads | {"0": Thread()} == restarted(tmp_path, threads)


def test_what_cannot_be_stored_leaves_no_older_subject(tmp_path: Path) -> None:
    restarted(tmp_path, {"main": after("what is up")})
    assert {"main": Thread()} == restarted(tmp_path, {"main": after("half of \ud83d")})


def test_an_unreadable_thread_starts_empty(tmp_path: Path) -> None:
    assert {"main": Thread()} == restarted(
        tmp_path, {"main": after("hi")}, "UPDATE threads SET state = '[1'"
    )


def test_a_thread_with_a_former_field_is_read(tmp_path: Path) -> None:
    older = "UPDATE threads SET state = json_set(state, '$.exchanges[0].result', 'It is off.')"
    threads = {"main": after("hi")}
    assert threads == restarted(tmp_path, threads, older)


def test_a_former_question_is_dropped_and_its_exchanges_stay(tmp_path: Path) -> None:
    pending = 'json(\'{"steps": [], "key": "service", "choices": []}\')'
    without_new = "json_remove(state, '$.question', '$.shown', '$.turn')"
    older = f"UPDATE threads SET state = json_set({without_new}, '$.pending', {pending})"
    thread = after("hi")
    opened = restarted(tmp_path, {"main": thread}, older)["main"]
    assert (thread.exchanges, Question()) == (opened.exchanges, opened.question)
