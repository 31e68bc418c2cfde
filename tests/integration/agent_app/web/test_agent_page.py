"""The page's sign-in, chat, approvals and log in Chromium, against the real web server."""

import asyncio
import random
import re
import subprocess
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock, Mock, patch

import pytest
from playwright.sync_api import Browser, Locator, Page, Route, WebSocketRoute, expect

from agent_app.records import Caller, Role
from catalogue.operation import Risk
from fleet.home.keys import KeyRole
from tests.conftest import free_port
from tests.runner.page_checks import vendored_files
from tests.support.agent_web import WebStage, web_stage
from tests.support.browser import chromium
from tests.support.mission_control import press, visit
from tests.support.waiting import wait_for

WAIT_MS = 60_000
HOSTILE = (
    '<img src=x onerror="window.pwned=1"><script>window.pwned=1</script>'
    '<svg onload=window.pwned=1></svg><a href="javascript:window.pwned=1">x</a>'
    "</pre></textarea></script><iframe srcdoc='<script>parent.pwned=1</script>'>&lt;b&gt;"
)

# A point on a random button that is in sight, whose card that is, and what was decided so far.
AIM = """([which, right, down]) => {
    const cardAt = (x, y) => document.elementFromPoint(x, y)?.closest(".ask:not(.ended)");
    const boxes = [...document.querySelectorAll(".ask:not(.ended) .row button")]
        .map(button => button.getBoundingClientRect())
        .filter(box => cardAt(box.x + box.width / 2, box.y + box.height / 2));
    const box = boxes[Math.floor(which * boxes.length)] ?? { x: 0, y: 0, width: 9, height: 9 };
    const x = box.x + right * box.width, y = box.y + down * box.height;
    const card = cardAt(x, y)?.getAttribute("aria-labelledby").replace("title-", "");
    return { x, y, card, decided: window.decided };
}"""
COUNT_DECISIONS = """() => {
    const ask = window.fetch;
    window.decided = [];
    window.fetch = (path, options) => {
        const found = /approvals.(\\w+).(approve|deny)/.exec(path);
        if (found) window.decided.push(found[1]);
        return ask(path, options);
    };
}"""

pytestmark = pytest.mark.timeout(600)


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with chromium(
        ["--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream"]
    ) as opened:
        expect.set_options(timeout=WAIT_MS)
        yield opened


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebStage]:
    with web_stage(tmp_path_factory.mktemp("agent")) as running:
        yield running


@pytest.fixture
def faults() -> list[str]:
    """What the browser complained of: errors of scripts, and breaches of the page's policy."""
    return []


@pytest.fixture
def page(browser: Browser, faults: list[str]) -> Iterator[Page]:
    context = browser.new_context(viewport={"width": 1280, "height": 800})
    context.set_default_timeout(WAIT_MS)
    opened = context.new_page()
    opened.on("pageerror", lambda error: faults.append(str(error)))
    opened.on(
        "console",
        lambda said: faults.append(said.text) if "Security Policy" in said.text else None,
    )
    yield opened
    context.close()


def sign_in(page: Page, stage: WebStage, conversation: str = "main") -> None:
    page.goto(stage.sign_in_link())
    expect(page.get_by_role("status")).to_contain_text("connected", timeout=WAIT_MS)
    if conversation != "main":
        page.goto("about:blank")
        page.goto(f"{stage.url}/#{conversation}")
        expect(page.get_by_role("status")).to_contain_text("connected", timeout=WAIT_MS)


def say(page: Page, text: str) -> None:
    page.get_by_label("Message", exact=True).fill(text)
    page.keyboard.press("Enter")


def card(page: Page, call: str) -> Locator:
    """The card of an approval, once its preview is there; of other conversations there are more."""
    shown = page.get_by_label("Approvals").locator("form").filter(has_text=call)
    expect(shown.get_by_role("button", name="Approve")).to_be_enabled(timeout=WAIT_MS)
    return shown


def test_a_link_signs_in_once(page: Page, stage: WebStage, faults: list[str]) -> None:
    """It leaves the address at once; a tab opened later is signed in; used again, it says so."""
    link = stage.sign_in_link()
    page.goto(link)
    expect(page.get_by_role("status")).to_contain_text("connected")
    assert f"{stage.url}/" == page.url
    other = page.context.new_page()
    other.goto(stage.url)
    expect(other.get_by_role("status")).to_contain_text("connected")
    assert "" == page.evaluate("document.cookie")
    page.get_by_role("button", name="Sign out").click()
    expect(page.get_by_text("./muster sign-in")).to_be_visible()
    page.goto("about:blank")
    page.goto(link)
    expect(page.get_by_role("alert")).to_contain_text("used already")
    assert [] == faults


def test_a_wrong_key_is_told_and_the_right_one_lets_in(
    page: Page, stage: WebStage, faults: list[str]
) -> None:
    """Whoever has a key signs in with it; the page does not keep it."""
    page.goto(stage.url)
    page.get_by_text("Sign in with a key").click()
    page.get_by_label("Your key").fill("wrong")
    page.get_by_role("button", name="Sign in").click()
    expect(page.get_by_role("alert")).to_contain_text("not known")
    page.get_by_label("Your key").fill(stage.key)
    page.get_by_role("button", name="Sign in").click()
    expect(page.get_by_role("status")).to_contain_text("connected")
    page.reload()
    expect(page.get_by_role("status")).to_contain_text("connected")
    assert stage.key not in page.content()
    assert 0 == page.evaluate("sessionStorage.length")
    assert [] == faults


def test_a_turn_streams_and_stays(page: Page, stage: WebStage, faults: list[str]) -> None:
    """Enter sends; the answer comes; after a reload the conversation is there again."""
    sign_in(page, stage, "stays")
    say(page, "hello")
    messages = page.get_by_label("Messages")
    expect(messages).to_contain_text("You said: hello.", timeout=WAIT_MS)
    expect(page.locator(".m.live")).to_have_count(0)
    page.reload()
    expect(messages).to_contain_text("You said: hello.", timeout=WAIT_MS)
    expect(page.locator(".m")).to_have_count(2)
    assert [] == faults


def test_a_long_text_with_any_character_is_taken(page: Page, stage: WebStage) -> None:
    """Wherever an emoji stands, what was typed is sent and answered."""
    sign_in(page, stage, "emoji")
    text = "x" * 59 + "😀 and more"
    say(page, text)
    expect(page.get_by_label("Messages")).to_contain_text(f"You said: {text}.", timeout=WAIT_MS)


def test_a_refused_text_is_given_back_whole(page: Page, stage: WebStage) -> None:
    """What the agent does not take stands in the field again, to its last word."""
    sign_in(page, stage, "refused")
    text = "x" * 100 + " the last word"
    say(page, text + " " * 20_000 + "x")
    expect(page.get_by_label("Message", exact=True)).to_have_value(
        text + " " * 20_000 + "x", timeout=WAIT_MS
    )


def test_a_text_that_was_not_taken_is_given_back(page: Page, tmp_path: Path) -> None:
    """When the agent goes before it has answered for messages, none of them is lost."""
    with web_stage(tmp_path) as stage:
        sign_in(page, stage)
        heard = threading.Event()

        async def say_nothing(*_: Any, **__: Any) -> str:
            heard.set()
            await asyncio.Event().wait()
            return ""

        stage.conversations.say = say_nothing  # type: ignore[method-assign]
        say(page, "a long thought")
        assert heard.wait(60)
        say(page, "and another")
        page.get_by_label("Message", exact=True).fill("half a")
    expect(page.get_by_label("Message", exact=True)).to_have_value(
        "half a\na long thought\nand another"
    )


def test_an_approval_by_keyboard_alone(page: Page, stage: WebStage, faults: list[str]) -> None:
    """Preview as a diff, countdown, approve by Tab and Enter; the outcome is told."""
    sign_in(page, stage, "keys")
    say(page, "change lab-1")
    asked = card(page, "Run “change” for lab-1")
    asked.get_by_text("Show the diff").press("Enter")
    expect(asked.locator("pre")).to_be_visible()
    expect(asked.locator("pre .del")).to_have_text("-muster_motd: old\n")
    expect(asked.locator("pre .add")).to_have_text("+muster_motd: new\n")
    expect(asked.locator(".left")).to_have_text(re.compile(r"1[45]:\d\d left"))
    asked.get_by_role("button", name="Approve").focus()
    page.keyboard.press("Enter")
    expect(page.get_by_label("Messages")).to_contain_text("lab-1 is changed.", timeout=WAIT_MS)
    expect(asked).to_have_count(0)
    assert "changed lab-1" in stage.tools.ran
    assert [] == faults


def test_an_approval_shows_every_letter(page: Page, stage: WebStage) -> None:
    """Letters that turn the order of a text, or are not seen, cannot hide what would run."""
    sign_in(page, stage, "letters")
    say(page, "wipe a\u202eb\u200bc")
    expect(card(page, "Machines: a").locator(".preview")).to_have_text(
        "Machines: a\\u{202e}b\\u{200b}c"
    )


def test_a_destructive_call_wants_the_name_typed(
    page: Page, stage: WebStage, faults: list[str]
) -> None:
    """A wrong name is told and nothing runs; the right one approves."""
    sign_in(page, stage, "destroy")
    say(page, "wipe lab-2")
    asked = card(page, "Run “wipe” for lab-2")
    name = asked.get_by_label("Type lab-2 to approve")
    name.fill("lab-1")
    name.press("Enter")
    expect(asked.get_by_role("alert")).to_contain_text("not the name")
    assert "wiped lab-2" not in stage.tools.ran
    name.fill("lab-2")
    asked.get_by_role("button", name="Approve").press("Enter")
    expect(page.get_by_label("Messages")).to_contain_text("lab-2 is wiped.", timeout=WAIT_MS)
    assert [] == faults


def test_a_denial(page: Page, stage: WebStage, faults: list[str]) -> None:
    """Denied, it is gone and never runs."""
    sign_in(page, stage, "denied")
    say(page, "change lab-3")
    asked = card(page, "Run “change” for lab-3")
    asked.get_by_role("button", name="Deny").press("Enter")
    expect(asked).to_have_count(0, timeout=WAIT_MS)
    assert "changed lab-3" not in stage.tools.ran
    assert [] == faults


def test_no_text_becomes_markup(page: Page, stage: WebStage, faults: list[str]) -> None:
    """Hostile texts in every place where a text can come: shown as they are, none runs."""
    hub, conversation = stage.hub, "hostile"
    stage.do(stage.conversations.tell(conversation, HOSTILE, {"link": "javascript:window.pwned=1"}))
    sign_in(page, stage, conversation)
    say(page, HOSTILE)
    say(page, f"change {HOSTILE}"[:60])
    hub.publish(
        "run",
        conversation,
        id="r",
        name=HOSTILE,
        deployment=HOSTILE,
        state=HOSTILE,
        progress=3.0,
        link="javascript:window.pwned=1",
    )
    hub.publish("log", "", level=HOSTILE, text=HOSTILE)
    hub.publish("tool", conversation, turn="t", tool=HOSTILE, state=HOSTILE, arguments={})
    hub.publish("delta", conversation, turn="t", text=HOSTILE)
    meta = {"expert": HOSTILE, "why": HOSTILE, "recalled": [{"text": HOSTILE}], "link": "data:x,y"}
    stage.do(stage.conversations.tell(conversation, "with meta", meta))
    approval = {
        "id": HOSTILE,
        "tool": HOSTILE,
        "state": "open",
        "risk": "write",
        "prepared": True,
        "preview": f"+{HOSTILE}",
        "challenge": HOSTILE,
        "requester": HOSTILE,
        "arguments": {},
        "conversation": HOSTILE,
        "expires_at": "2099-01-01T00:00:00Z",
        "digest": "",
    }
    hub.publish("approval", conversation, **approval)
    visit(page, f"approvals?chat={conversation}")
    shown = page.get_by_label("Approvals").locator("form").filter(has_text="onerror=")
    expect(shown).to_have_count(2, timeout=WAIT_MS)
    expect(page.get_by_label("Messages")).to_contain_text("with meta")
    expect(page.get_by_label("Messages")).to_contain_text("onerror=")
    assert 0 == page.locator("main :is(img, iframe, script, a)").count()
    visit(page, f"activity/log?chat={conversation}")
    expect(page.get_by_label("Log", exact=True)).to_contain_text("onerror=")
    expect(page.locator(".run")).to_contain_text("onerror=")
    assert page.evaluate("window.pwned") is None
    assert (
        0 == page.locator(":is(#log, #chat) :is(img, iframe, script, a:not([href^='#/']))").count()
    )
    assert [] == faults


def test_scripts_from_elsewhere_do_not_run(page: Page, stage: WebStage, faults: list[str]) -> None:
    """Even markup that got in by magic would run nothing and reach no other host."""
    sign_in(page, stage, "magic")
    tried = page.evaluate(
        """async () => {
            try { document.body.innerHTML += '<img src=x onerror="window.pwned=1">'; }
            catch (error) { return error.name; }
            return 'written';
        }"""
    )
    assert "TypeError" == tried
    sent = page.evaluate(
        "async () => fetch('http://127.0.0.2:1/').then(() => 'sent', error => error.name)"
    )
    assert "TypeError" == sent
    assert any("Security Policy" in fault for fault in faults)


def test_what_is_said_while_it_connects_is_heard(page: Page, stage: WebStage) -> None:
    """Nobody has to wait for the socket: the message goes out with it."""
    asked: list[WebSocketRoute] = []

    def keep(route: WebSocketRoute) -> None:
        asked.append(route)

    sign_in(page, stage)
    page.goto("about:blank")
    page.route_web_socket("**/ws*", keep)
    page.goto(f"{stage.url}/#early")
    expect(page.get_by_role("status")).to_contain_text("connecting", timeout=WAIT_MS)
    say(page, "early bird")
    assert 1 == len(asked)
    asked[0].connect_to_server()
    expect(page.get_by_label("Messages")).to_contain_text("You said: early bird.", timeout=WAIT_MS)


def test_messages_stand_in_the_order_in_which_they_were_said(page: Page, stage: WebStage) -> None:
    """Also when what was said before arrives after the newest words."""
    sign_in(page, stage, "order")
    say(page, "one")
    messages = page.get_by_label("Messages")
    expect(messages).to_contain_text("You said: one.")
    history = "**/api/conversations/order/messages"
    held: list[Route] = []

    def hold(route: Route) -> None:
        held.append(route)

    page.route(history, hold)
    page.reload()
    expect(page.get_by_role("status")).to_contain_text("connected")
    say(page, "two")
    expect(messages).to_contain_text("You said: two.")
    held[0].continue_()
    said = ["one", "You said: one.", "two", "You said: two."]
    expect(page.locator(".m .t")).to_have_text(said)


def test_earlier_messages_are_a_press_away(page: Page, stage: WebStage, faults: list[str]) -> None:
    """What stands in sight stays there."""
    for number in range(230):
        stage.do(stage.log.append("long", f"turn-{number}", Role.USER, f"number {number}."))
    sign_in(page, stage, "long")
    shown, earlier = page.get_by_label("Messages"), page.get_by_role("button", name="Earlier")
    expect(shown.locator(".m")).to_have_count(100)
    shown.evaluate("box => box.scrollTop = 0")
    first = shown.get_by_text("number 130.", exact=True)
    before = first.bounding_box()
    earlier.click()
    expect(shown.locator(".m")).to_have_count(200)
    assert before is not None
    assert first.bounding_box() == pytest.approx(before, abs=2)
    earlier.click()
    expect(shown.locator(".m")).to_have_count(230)
    expect(earlier).to_be_hidden()
    assert shown.locator(".m .t").first.inner_text() == "number 0."
    assert not faults


def test_an_answer_that_began_before_the_page_can_be_stopped(page: Page, stage: WebStage) -> None:
    """On an old PC it takes minutes, and somebody may reload, or come with a second tab."""
    sign_in(page, stage, "half")
    stop = page.get_by_role("button", name="Stop")
    expect(stop).to_be_hidden()

    async def publish(kind: str, **data: object) -> None:
        stage.hub.publish(kind, "half", turn="earlier", **data)

    stage.do(publish("delta", text="and so on"))
    expect(stop).to_be_visible()
    stage.do(publish("turn-end", ok=True, error=None))
    expect(stop).to_be_hidden()


def test_the_page_comes_back_after_the_agent(browser: Browser, tmp_path_factory, faults) -> None:
    """The agent stops and starts again: the page says so, connects, and shows what was said."""
    home = tmp_path_factory.mktemp("again")
    page = browser.new_page()
    page.on("pageerror", lambda error: faults.append(str(error)))
    with web_stage(home) as stage:
        sign_in(page, stage)
        say(page, "before")
        expect(page.get_by_label("Messages")).to_contain_text("You said: before.", timeout=WAIT_MS)
        same = {"agent_port": stage.settings.agent_port, "agent_keys": stage.settings.agent_keys}
    expect(page.get_by_role("status")).to_contain_text("no connection", timeout=WAIT_MS)
    say(page, "unheard")
    expect(page.get_by_text("There is no connection")).to_be_visible()
    with web_stage(home, **same) as stage:
        stage.do(stage.conversations.tell("main", "meanwhile"))
        expect(page.get_by_role("status")).to_contain_text("connected", timeout=30_000)
        expect(page.get_by_label("Messages")).to_contain_text("meanwhile", timeout=WAIT_MS)
        expect(page.get_by_text("There is no connection")).to_have_count(0)
        say(page, "after")
        expect(page.get_by_label("Messages")).to_contain_text("You said: after.", timeout=WAIT_MS)
        expect(page.locator(".m.assistant")).to_have_count(2)
    page.close()
    assert [] == faults


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_a_phone_shows_all(browser: Browser, stage: WebStage, scheme: str) -> None:
    """At a phone's width nothing is cut off sideways; the activity is under More."""
    context = browser.new_context(viewport={"width": 360, "height": 700}, color_scheme=scheme)  # type: ignore[arg-type]
    page = context.new_page()
    sign_in(page, stage, f"phone-{scheme}")
    say(page, "x" * 300)
    say(page, "change lab-5")
    asked = card(page, "Run “change” for lab-5")
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    page.locator("#navigation").get_by_role("button", name="More").click()
    press(page, "Activity")
    press(page, "Live log")
    expect(page.get_by_label("Log", exact=True)).to_be_visible()
    page.get_by_role("button", name="Chat").click()
    asked.get_by_role("button", name="Deny").press("Enter")
    expect(asked).to_have_count(0, timeout=WAIT_MS)
    context.close()


def test_the_log_filters_and_pauses(page: Page, stage: WebStage) -> None:
    """The filter hides what does not fit, also of what comes later."""
    sign_in(page, stage)
    visit(page, "activity/log")
    stage.hub.publish("log", "", level="info", text="apples")
    stage.hub.publish("log", "", level="error", text="pears")
    log = page.get_by_label("Log", exact=True)
    expect(log.get_by_text("apples")).to_be_visible(timeout=WAIT_MS)
    page.get_by_label("Filter the log").fill("PEAR")
    expect(log.get_by_text("apples")).to_be_hidden()
    expect(log.get_by_text("pears")).to_be_visible()
    stage.hub.publish("log", "", level="info", text="more apples")
    expect(log.get_by_text("more apples")).to_be_hidden()
    page.get_by_role("button", name="Pause").click()
    expect(page.get_by_role("button", name="Follow")).to_be_visible()


def test_debug_mode_is_switched(page: Page, stage: WebStage, faults: list[str]) -> None:
    """The switch shows how it stands, also after a reload; what is refused it takes back."""
    sign_in(page, stage)
    visit(page, "activity/log")
    switch = page.get_by_label("Debug mode")
    expect(switch).not_to_be_checked()
    switch.check()
    expect(page.get_by_label("Log", exact=True)).to_contain_text(
        "Debug mode was switched on", timeout=WAIT_MS
    )
    assert stage.debug.enabled
    page.reload()
    expect(switch).to_be_checked(timeout=WAIT_MS)
    page.route("**/api/debug", lambda route: route.abort())
    switch.click()
    refused = page.locator("#toast").filter(has_text="Muster does not answer")
    expect(refused).to_have_count(1, timeout=WAIT_MS)
    expect(switch).to_be_checked()
    page.unroute("**/api/debug")
    switch.uncheck()
    expect(page.get_by_label("Log", exact=True)).to_contain_text(
        "Debug mode was switched off", timeout=WAIT_MS
    )
    assert not stage.debug.enabled
    assert [] == faults


def test_thousands_of_signals_leave_the_page_quick(page: Page, stage: WebStage) -> None:
    """After 5,000 log lines the page keeps 1,000 and answers."""
    sign_in(page, stage)
    visit(page, "activity/log")
    for number in range(5_000):
        stage.hub.publish("log", "", level="info", text=f"line {number}")
    expect(page.get_by_label("Log", exact=True)).to_contain_text("line 4999", timeout=30_000)
    assert page.evaluate("document.getElementById('log').childElementCount") <= 1_000
    say(page, "still there?")
    expect(page.get_by_label("Messages")).to_contain_text("You said: still", timeout=WAIT_MS)


def test_a_file_is_attached_by_name(page: Page, stage: WebStage) -> None:
    """A chosen file goes into the conversation, and its name into the message."""
    sign_in(page, stage, "files")
    page.locator("#file").set_input_files(
        {"name": "notes.txt", "mimeType": "text/plain", "buffer": b"milk"}
    )
    expect(page.get_by_label("Message", exact=True)).to_have_value("notes.txt", timeout=WAIT_MS)
    with stage.client() as client:
        assert ["notes.txt"] == client.get("/api/conversations/files/files").json()


def test_texts_are_rendered_and_never_raw(page: Page, stage: WebStage, faults: list[str]) -> None:
    """Markdown becomes lists, tables, code and links; marks that are none stay; HTML is text."""
    text = (
        "**Three** files, `a*b*c`, 2 * 3 * 4, snake_case_name and [here](https://muster.example/x)"
        "\n\n- one\n- two <b>bold</b>\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n```sh\nls *\n```"
    )
    stage.do(stage.conversations.tell("markdown", text, {"details": "raw <output>"}))
    sign_in(page, stage, "markdown")
    said = page.locator(".m .t")
    expect(said.locator("strong")).to_have_text("Three")
    expect(said.locator("p").first).to_have_text(
        "Three files, a*b*c, 2 * 3 * 4, snake_case_name and here (muster.example)"
    )
    expect(said.locator("li")).to_have_text(["one", "two <b>bold</b>"])
    expect(said.locator("td")).to_have_text(["1", "2"])
    expect(said.locator("pre")).to_have_text("ls *")
    details = page.locator(".m details")
    expect(details.locator("pre")).to_be_hidden()
    details.locator("summary").click()
    expect(details.locator("pre")).to_have_text("raw <output>")
    assert [] == faults


def test_german_is_one_click_away(browser: Browser, stage: WebStage) -> None:
    """The browser's language counts until somebody switches; that is kept."""
    context = browser.new_context(locale="de-AT")
    page = context.new_page()
    page.goto(stage.url)
    expect(page.get_by_role("heading", name="Bei Muster anmelden")).to_be_visible()
    page.get_by_role("button", name="English").click()
    expect(page.get_by_role("heading", name="Sign in to Muster")).to_be_visible()
    page.reload()
    expect(page.get_by_role("heading", name="Sign in to Muster")).to_be_visible()
    assert "en" == page.evaluate("document.documentElement.lang")
    context.close()


def test_stop_answers_at_once(page: Page, stage: WebStage) -> None:
    """The page shows it before the agent has said a word about it."""
    sign_in(page, stage, "stop")
    page.route("**/interrupt", lambda route: None)
    say(page, "wait")
    page.get_by_role("button", name="Stop").click()
    expect(page.get_by_label("Messages")).to_contain_text("Stopped.", timeout=1000)
    stage.do(stage.conversations.interrupt("stop"))


def test_the_agent_gets_a_message_while_it_is_typed(page: Page, stage: WebStage) -> None:
    sign_in(page, stage, "typing")
    with patch.object(stage.conversations, "drafts", Mock(drop=AsyncMock())) as drafts:
        page.get_by_label("Message", exact=True).press_sequentially("why is the sky bl")
        wait_for(
            "the draft",
            lambda: drafts.read.called and drafts.read.call_args[0][0].text.endswith("sky bl"),
        )
    assert [] == stage.do(stage.log.messages("typing"))


def test_no_tap_decides_another_card_than_the_one_aimed_at(page: Page, stage: WebStage) -> None:
    """Two questions and more are open; while the finger is on its way previews arrive, questions
    come and are decided elsewhere. Of 200 taps each decides what was under the finger, or nothing.
    """
    chance = random.Random(11)
    page.set_viewport_size({"width": 360, "height": 740})
    for leftover in stage.do(stage.approval_queue.open()):
        stage.do(stage.approval_queue.deny(leftover.id, by="ab"))
    sign_in(page, stage, "taps")
    caller = Caller(conversation="taps", turn="t", requester="ab", role=KeyRole.OPERATOR)
    page.evaluate(COUNT_DECISIONS)

    async def disturb() -> None:
        """One thing that happens meanwhile; two questions are open in the end."""
        waiting = await stage.approval_queue.open()
        looked_at = [each for each in waiting if not each.prepared]
        if looked_at and chance.random() < 0.6:
            preview = "\n".join(["+ a line"] * chance.randint(1, 30))
            await stage.approval_queue.prepare(chance.choice(looked_at).id, preview)
        elif len(waiting) > 3:
            await stage.approval_queue.deny(chance.choice(waiting).id, by="ab")
        if len(waiting) < 3:
            await stage.approval_queue.ask(
                "change",
                {"machine": f"lab-{chance.randrange(10**6)}"},
                risk=Risk.WRITE,
                caller=caller,
                preview="",
                prepared=chance.random() < 0.5,
            )

    expected: list[str] = []
    aims: list[str | None] = []
    # A card ignores taps just after it has moved, so a quick browser needs more for three hits.
    for tap in range(3000):
        if tap > 200 and len(expected) >= 3:
            break
        if tap % 20 == 0:
            stage.do(disturb())
            settled = page.locator(".ask:not(.ended) button[aria-disabled=false]")
            expect(settled.first).to_be_visible()
        aimed = page.evaluate(AIM, [chance.random(), chance.random(), chance.random()])
        new = aimed["decided"][len(expected) :]
        assert new in ([], aims[-1:])
        expected += new
        aims.append(aimed.get("card"))
        if tap % 20 and chance.random() < 0.7:
            stage.do(disturb())
        page.mouse.click(aimed["x"], aimed["y"])
    assert len(expected) >= 3


def test_tools_and_runs_appear_in_words(page: Page, stage: WebStage) -> None:
    run = "0b0e7e52-6f0c-4a55-9d53-0d1f7a3c9e11"
    sign_in(page, stage)
    visit(page, "activity/log?chat=words")
    stage.hub.publish("tool", "words", turn="t", tool="explain_run", state="refused", arguments={})
    stage.do(stage.conversations.tell("words", f"Started. {stage.settings.flow_run_url(run)}"))
    expect(page.locator("#log")).to_contain_text("Explain a run: refused")
    expect(page.locator(".m .t")).to_have_text("Started. View run")
    expect(page.locator(".m a")).to_have_attribute("href", f"#/runs/{run}?chat=words")


def test_a_notice_of_waiting_goes_when_the_wait_has_ended(page: Page, stage: WebStage) -> None:
    for key in "approval-waits:1", "run-waits:2:noon", "approval-waits:3":
        stage.do(stage.conversations.tell("waits", key, {"key": key}))
    sign_in(page, stage, "waits")
    expect(page.locator(".m")).to_have_count(3)
    stage.do(stage.conversations.tell("waits", "Done.", {"key": "approval:1", "button": "ok"}))
    stage.do(stage.conversations.tell("waits", "It ran.", {"key": "run:2:noon"}))
    expect(page.locator(".m .t")).to_have_text(["approval-waits:3", "It ran."])


def test_a_choice_is_a_button_until_it_is_answered(page: Page, stage: WebStage) -> None:
    choices = [{"label": "Wake it", "say": "wake lab-1"}]
    stage.do(stage.conversations.tell("choice", "Did you mean this?", {"choices": choices}))
    sign_in(page, stage, "choice")
    press(page, "Wake it")
    expect(page.get_by_label("Messages")).to_contain_text("You said: wake lab-1.")
    expect(page.get_by_role("button", name="Wake it")).to_have_count(0)


def test_the_answer_replaces_the_choices_and_names_its_model(page: Page, stage: WebStage) -> None:
    sign_in(page, stage, "one")
    stage.hub.publish("turn-start", "one", turn="t")
    choices = [{"label": "Wake it", "say": "1"}]
    stage.hub.publish("choices", "one", turn="t", text="This?\n1. Wake it", choices=choices)
    expect(page.get_by_text("Wake it")).to_have_count(1)
    stage.hub.publish("delta", "one", turn="t", text="Try:\n```sh\nls")
    expect(page.locator(".m pre")).to_have_text("ls")
    expect(page.get_by_text("Wake it")).to_have_count(0)
    meta = {"model": "smollm3-3b", "expert": "local", "why": "the only expert"}
    stage.do(stage.conversations.tell("one", "Oslo.", meta))
    expect(page.get_by_title("the only expert")).to_have_text("smollm3-3b")
    expect(page.get_by_label("Messages")).not_to_contain_text("the only expert")


def test_a_link_to_the_manual_opens_its_section(page: Page, stage: WebStage) -> None:
    link = f"{stage.url}/#/manual/mission-control?section=when-something-is-down"
    stage.do(stage.conversations.tell("manual", f"See there.\n{link}", {"link": link}))
    sign_in(page, stage, "manual")
    held: list[Route] = []

    def hold(route: Route) -> None:
        held.append(route)

    page.route("**/retry-in-prefect.png", hold)
    press(page, "Open in the manual")
    section = page.get_by_role("heading", name="When something is down")
    expect(section).to_be_in_viewport()
    wait_for("the image above it to be requested", lambda: page.title() and held)[0].continue_()
    image = page.get_by_role("img", name="retried")
    image.evaluate("image => image.decode().then(() => new Promise(requestAnimationFrame))")
    expect(section).to_be_in_viewport()
    press(page, "All pages")
    press(page, "Install your first PC")
    expect(page.get_by_role("heading", name="2. Boot the PC")).to_be_visible()
    for image in ("Choosing the disk", "phase by phase"):  # a PNG and an SVG
        page.get_by_role("img", name=image).evaluate("image => image.decode()")


def test_an_earlier_conversation_opens_from_the_menu(page: Page, stage: WebStage) -> None:
    sign_in(page, stage, "yesterday")
    say(page, "old news")
    expect(page.locator(".m.assistant:not(.live)")).to_contain_text("old news")
    press(page, "New conversation")
    expect(page.locator(".m")).to_have_count(0)
    page.get_by_label("Conversation", exact=True).select_option("yesterday")
    expect(page.locator(".m.assistant")).to_contain_text("old news")


def test_a_photo_from_a_fake_camera_is_attached(page: Page, stage: WebStage) -> None:
    sign_in(page, stage, "photo")
    page.fill("#text", "Which cable is this?")
    press(page, "Take a photo")
    expect(page.locator("video")).to_have_js_property("readyState", 4)
    track = page.locator("video").evaluate_handle("video => video.srcObject.getTracks()[0]")
    press(page, "Use this photo")
    expect(page.locator("dialog")).to_have_count(0)
    assert "ended" == track.evaluate("track => track.readyState")
    [name] = re.findall(r"photo-\d+\.jpg", page.input_value("#text"))
    with stage.client() as client:
        assert client.get(f"/api/conversations/photo/files/{name}").content[:2] == b"\xff\xd8"


def test_without_voice_there_is_no_microphone(page: Page, tmp_path: Path) -> None:
    with web_stage(tmp_path, voice=False) as stage:
        sign_in(page, stage)
        expect(page.get_by_role("button", name="Send")).to_be_visible()
        expect(page.get_by_role("button", name="Microphone")).to_have_count(0)


def test_it_works_under_a_sub_path_of_nginx(page: Page, stage: WebStage, tmp_path: Path) -> None:
    address, config = f"127.0.0.1:{free_port()}", tmp_path / "nginx.conf"
    config.write_text(f"""
        daemon off; master_process off; pid {tmp_path}/pid; events {{}}
        http {{ access_log off; server {{ listen {address}; location /muster/ {{
            proxy_pass {stage.url}/; proxy_http_version 1.1; proxy_set_header Host $http_host;
            proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection;
        }} }} }}""")
    with subprocess.Popen(["/usr/sbin/nginx", "-e", "stderr", "-c", config]) as nginx:
        try:
            wait_for("nginx", (tmp_path / "pid").exists)
            page.goto(stage.sign_in_link().replace(stage.url, f"http://{address}/muster"))
            press(page, "Settings")
            press(page, "Memory")
            page.reload()
            expect(page.get_by_text("No memories yet")).to_be_visible()
            say(page, "proxied")
            expect(page.get_by_label("Messages")).to_contain_text("You said: proxied.")
        finally:
            nginx.kill()


def test_the_vendored_preact_is_the_locked_package() -> None:
    for path, text in vendored_files().items():
        assert text == path.read_text(encoding="utf-8"), path
