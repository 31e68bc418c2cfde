"""The router over scripted experts that speak real HTTP: every fault, before and in an answer."""

import asyncio
import socket
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pytest

from agent_app.llm.errors import Fault
from agent_app.routing import answer as answers
from agent_app.routing.records import AllFailed, BrokenOff
from agent_app.routing.router import Router
from tests.conftest import free_port
from tests.support.agent_router import GOOD, HELLO, ask, complete, heard, pair, run, settings
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import until, wait_for

# Far below every time-out, far above what a busy host takes.
SOON = 2.0
FAULTS: dict[str, tuple[Script, Fault]] = {
    "says it is loading": (Script(status=503), Fault.LOADING),
    "has an error of its own": (Script(status=500), Fault.ERROR),
    "does not find the path": (Script(status=404), Fault.REJECTED),
    "wants another key": (Script(status=401), Fault.REJECTED),
    "does not like the request": (Script(status=400), Fault.REJECTED),
    "has too much to do": (Script(status=429), Fault.REJECTED),
    "closes the connection": (Script(fault="cut"), Fault.CUT),
    "resets the connection": (Script(fault="reset"), Fault.CUT),
    "sends no JSON": (Script(fault="json"), Fault.GARBAGE),
    "sends a web page": (Script(fault="sse"), Fault.GARBAGE),
    "sends JSON of another form": (Script(fault="shape"), Fault.GARBAGE),
    "sends an error object": (Script(fault="error"), Fault.GARBAGE),
    "sends a line without an end": (Script(fault="endless"), Fault.GARBAGE),
    "ends without having begun": (Script(fault="unfinished"), Fault.CUT),
}


@pytest.mark.parametrize("name", FAULTS)
def test_a_fault_before_the_first_token_is_not_noticed(tmp_path: Path, name: str) -> None:
    """An expert that fails before its first token is left at once, and the answer is whole."""
    script, fault = FAULTS[name]
    with ScriptedExpert(script) as bad, ScriptedExpert(GOOD) as good:
        said, record = ask(Router(settings(tmp_path, *pair(bad, good))))
    assert "I am well." == said
    assert ("b", True, 0) == (record.expert, record.ok, record.seams)
    assert [("a", fault), ("b", None)] == [(one.expert, one.fault) for one in record.attempts]
    assert record.ttft is not None
    assert record.ttft < SOON
    assert "a failed" in record.why


def test_an_expert_that_refuses_the_connection_costs_nearly_nothing(tmp_path: Path) -> None:
    """Where nobody listens, the next expert is asked without a wait."""
    with ScriptedExpert(GOOD) as good:
        entries = pair(f"http://127.0.0.1:{free_port()}", good)
        said, record = ask(Router(settings(tmp_path, *entries)))
    assert "I am well." == said
    assert Fault.REFUSED == record.attempts[0].fault
    assert record.ttft is not None
    assert record.ttft < SOON


def test_an_expert_that_is_a_black_hole_costs_a_connect_time_out(tmp_path: Path) -> None:
    """A machine that does not even refuse is left after the connect time-out."""
    with ExitStack() as stack:
        good = stack.enter_context(ScriptedExpert(GOOD))
        url = stack.enter_context(black_hole())
        said, record = ask(Router(settings(tmp_path, *pair(url, good))))
    assert "I am well." == said
    assert Fault.REFUSED == record.attempts[0].fault
    assert record.ttft is not None
    assert 0.1 < record.ttft < SOON


@contextmanager
def black_hole() -> Iterator[str]:
    """A listening port whose queue is full: a new connection is neither taken nor refused."""
    with ExitStack() as stack:
        listener = stack.enter_context(socket.create_server(("127.0.0.1", 0), backlog=0))
        port = listener.getsockname()[1]
        for _ in range(3):
            filler = stack.enter_context(socket.socket())
            filler.setblocking(False)
            filler.connect_ex(("127.0.0.1", port))
        yield f"http://127.0.0.1:{port}"


def test_who_hangs_is_overtaken(tmp_path: Path) -> None:
    """An expert that takes the request and says nothing is overtaken long before the time-out."""
    with ScriptedExpert(Script(fault="hang")) as bad, ScriptedExpert(GOOD) as good:
        said, record = ask(Router(settings(tmp_path, *pair(bad, good))))
        wait_for("the silent expert's connection to be closed", lambda: bad.left == 1)
    assert "I am well." == said
    assert "b" == record.expert
    assert record.ttft is not None
    assert 0.6 < record.ttft < 10.0
    assert "a was later" in record.why


def test_who_hangs_later_than_usual_is_overtaken_sooner(tmp_path: Path) -> None:
    """Once an expert's usual time is known, half a second of silence is enough."""
    scripts = [GOOD, GOOD, GOOD, Script(fault="hang")]
    with ScriptedExpert(scripts) as bad, ScriptedExpert(GOOD) as good:
        router = Router(settings(tmp_path, *pair(bad, good), first_token_timeout=60.0))
        for _ in range(3):
            assert "a" == ask(router)[1].expert
        said, record = ask(router)
    assert "I am well." == said
    assert record.ttft is not None
    assert 0.4 < record.ttft < 20.0


CUTS = ("cut", "reset", "hang", "json", "sse", "shape", "error")


@pytest.mark.parametrize("fault", CUTS)
def test_a_fault_within_the_text_is_gone_on_with_by_another(tmp_path: Path, fault: Any) -> None:
    """After some text another expert goes on from there; nothing is said twice."""
    broken = Script(say=("one ", "two ", "three ", "four"), fault=fault, after=2)
    with (
        ScriptedExpert(broken) as bad,
        ScriptedExpert(Script(say=("three ", "four"))) as good,
    ):
        said, record = ask(Router(settings(tmp_path, *pair(bad, good))))
    assert "one two three four" == said
    assert ("b", True, 1) == (record.expert, record.ok, record.seams)
    last = good.requests[0]["messages"][-1]
    assert {"role": "assistant", "content": "one two "} == last


def test_an_answer_may_end_without_a_reason(tmp_path: Path) -> None:
    """`[DONE]` ends an answer, too; the client is told a reason all the same."""
    quiet = Script(say=("one ", "two."), fault="unfinished", after=2)
    with ScriptedExpert(quiet) as expert, ScriptedExpert(GOOD) as other:
        whole = complete(Router(settings(tmp_path, *pair(expert, other))))
        assert [] == other.requests
    assert "one two." == whole.text
    assert "stop" == whole.completion.choices[0].finish_reason


def test_a_server_that_tells_it_all_again_is_not_heard_twice(tmp_path: Path) -> None:
    """Where the next expert begins the same answer anew, only what is new is passed on."""
    broken = Script(say=("one ", "two "), fault="cut", after=2)
    anew = Script(say=("one", " two", " three", " four"))
    with ScriptedExpert(broken) as bad, ScriptedExpert(anew) as good:
        said, _ = ask(Router(settings(tmp_path, *pair(bad, good))))
    assert "one two three four" == said


def test_who_takes_no_half_message_is_told_to_go_on(tmp_path: Path) -> None:
    """A server that refuses to end a message is asked, in words, for what comes after it."""

    def strict(body: dict[str, Any]) -> Script:
        if "stream_options" in body:
            return Script(status=422, message="stream_options: extra inputs are not permitted")
        if body["messages"][-1]["role"] == "assistant":
            return Script(status=400, message="Expected last role User or Tool")
        return Script(say=("well.",))

    broken = Script(say=("I ", "am "), fault="cut", after=2)
    with ScriptedExpert(broken) as bad, ScriptedExpert(strict) as good:
        said, record = ask(Router(settings(tmp_path, *pair(bad, good))))
    assert ("I am well.", 1) == (said, record.seams)
    assert "I am " == good.requests[-1]["messages"][-2]["content"]


def test_a_third_expert_goes_on_where_the_second_left(tmp_path: Path) -> None:
    """As often as experts fail within an answer, the next goes on with all that was said."""
    one = Script(say=("one ",), fault="cut", after=1)
    two = Script(say=("two ",), fault="reset", after=1)
    with (
        ScriptedExpert(one) as a,
        ScriptedExpert(two) as b,
        ScriptedExpert(Script(say=("three",))) as c,
    ):
        entries = (f"a={a.url}", f"b={b.url};other", f"c={c.url};other")
        said, record = ask(Router(settings(tmp_path, *entries)))
    assert "one two three" == said
    assert ("c", 2) == (record.expert, record.seams)
    assert "one two " == c.requests[0]["messages"][-1]["content"]


def test_a_tool_call_is_never_replayed(tmp_path: Path) -> None:
    """An expert that dies within a tool call ends the answer, clearly, and nobody else is asked."""
    broken = Script(say=(), calls=[("reboot", '{"machine": "lab-1"}')], fault="cut", after=2)
    with ScriptedExpert(broken) as bad, ScriptedExpert(GOOD) as good:
        router = Router(settings(tmp_path, *pair(bad, good)))
        with pytest.raises(BrokenOff, match="begun to call a tool; nothing was run"):
            ask(router)
        assert [] == good.requests
    record = router.records[-1]
    assert (False, "a") == (record.ok, record.expert)


def test_a_whole_completion_with_a_broken_tool_call_is_begun_anew(tmp_path: Path) -> None:
    """Where nothing was given out yet, half a tool call is thrown away and another is asked."""
    calls = [("reboot", '{"machine": "lab-1"}')]
    broken = Script(say=(), calls=calls, fault="cut", after=2)
    with (
        ScriptedExpert(broken) as bad,
        ScriptedExpert(Script(say=(), calls=calls)) as good,
    ):
        whole = complete(Router(settings(tmp_path, *pair(bad, good))))
    call = whole.completion.choices[0].message.tool_calls[0]
    assert ("reboot", '{"machine": "lab-1"}') == (call.function.name, call.function.arguments)
    assert "tool_calls" == whole.completion.choices[0].finish_reason
    assert "b" == whole.record.expert


def test_json_in_a_prescribed_form_is_not_glued_together(tmp_path: Path) -> None:
    """Half a JSON answer cannot be gone on with: it breaks off, and says so."""
    broken = Script(say=('{"a":', " 1"), fault="cut", after=2)
    with ScriptedExpert(broken) as bad, ScriptedExpert(GOOD) as good:
        router = Router(settings(tmp_path, *pair(bad, good)))
        with pytest.raises(BrokenOff, match="No other expert can continue"):
            ask(router, HELLO | {"response_format": {"type": "json_object"}})


def test_when_all_fail_it_says_who_was_tried_and_how(tmp_path: Path) -> None:
    """NoExpert names every expert that was tried, with how it failed; no key is in it."""
    secret = "sk-verysecretvalue"
    refusing = Script(status=500, message=f"token: {secret}")
    with ScriptedExpert(refusing) as a, ScriptedExpert(Script(fault="json")) as b:
        router = Router(settings(tmp_path, *pair(a, b)))
        with pytest.raises(AllFailed) as caught:
            ask(router)
    assert "a: HTTP 500" in caught.value.detail
    assert "b: it sent no JSON" in caught.value.detail
    assert secret not in caught.value.detail
    assert secret not in router.records[-1].model_dump_json()
    assert secret not in str(router.experts())


def test_silence_of_all_ends_at_the_deadline(tmp_path: Path) -> None:
    """Experts that all hang are left when the first token's time is over."""
    with (
        ScriptedExpert(Script(fault="hang")) as a,
        ScriptedExpert(Script(fault="hang")) as b,
    ):
        router = Router(settings(tmp_path, *pair(a, b), first_token_timeout=1.0))
        began = time.monotonic()
        with pytest.raises(AllFailed, match="a: it did not begin within") as caught:
            ask(router)
        assert "MUSTER_FIRST_TOKEN_TIMEOUT" in caught.value.remedy
        assert 0.9 < time.monotonic() - began < 60.0
        wait_for("both connections to be closed", lambda: a.left == b.left == 1)


def test_nobody_at_all_is_said_at_once(tmp_path: Path) -> None:
    """Without any expert that lives, the answer's failure takes no time to wait for."""
    router = Router(settings(tmp_path, f"a=http://127.0.0.1:{free_port()}"))
    began = time.monotonic()
    with pytest.raises(AllFailed, match="a: it could not be reached"):
        ask(router)
    assert time.monotonic() - began < 3.5


@pytest.mark.parametrize(
    "script", [Script(say=[f"x{n**3} " for n in range(99)]), Script(calls=[("t", "x" * 999)])]
)
def test_an_answer_without_an_end_is_ended(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, script: Script
) -> None:
    """An expert that writes on and on does not fill the memory."""
    monkeypatch.setattr(answers, "LONGEST_ANSWER", 100)
    with ScriptedExpert(script) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        with pytest.raises(BrokenOff, match="maximum length"):
            ask(router)
        wait_for("the connection to be closed", lambda: expert.left + expert.ended == 1)


def test_an_only_expert_that_is_restarted_is_waited_for(tmp_path: Path) -> None:
    """An expert that was well a moment ago is given some seconds to come back."""
    port = free_port()
    entries = (f"a=http://127.0.0.1:{port}",)
    router = Router(settings(tmp_path, *entries))
    with ScriptedExpert(GOOD, port=port):
        assert "I am well." == ask(router)[0]

    async def work() -> str:
        question = asyncio.create_task(heard(await router.stream(HELLO, conversation="c")))
        await asyncio.sleep(0.6)
        server = await asyncio.to_thread(ScriptedExpert(GOOD, port=port).__enter__)
        try:
            return await question
        finally:
            await asyncio.to_thread(server.__exit__)
            await router.release()

    assert "I am well." == run(work())


def test_an_only_expert_that_breaks_off_for_ever_is_given_up(tmp_path: Path) -> None:
    """An answer does not go on in ever more pieces: after some breaks it is over."""
    with ScriptedExpert(Script(say=("x ", "y"), fault="cut", after=1)) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        with pytest.raises(BrokenOff, match="interrupted 6 times"):
            ask(router)
    assert 6 == len(expert.requests)


def test_leaving_an_answer_closes_the_experts_connection(tmp_path: Path) -> None:
    """Closing an answer, and cancelling who waits for one, each end the request upstream."""
    slow = Script(say=["x"] * 1000, pause=0.05)
    with ScriptedExpert([slow, Script(fault="hang")]) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))

        async def work() -> None:
            answer = await router.stream(HELLO, conversation="c")
            await anext(answer)
            await answer.aclose()
            await until("the first connection to be closed", lambda: expert.left == 1)
            waiting = asyncio.create_task(heard(await router.stream(HELLO, conversation="c")))
            await until("the second question to arrive", lambda: expert.begun == 2)
            waiting.cancel()
            await until("the second connection to be closed", lambda: expert.left == 2)
            await asyncio.gather(waiting, return_exceptions=True)
            await router.release()

        run(work())
    assert ["it was left before its end"] * 2 == [record.error for record in router.records]
