"""The page in Debian's Firefox. Both run in a network with no way out."""

import base64
import os
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from fleet.home.local_keys import read_key
from tests.support import speech
from tests.support.empty_network import empty_network
from tests.support.firefox import ENTER, Firefox, firefox
from tests.support.loopback_member import loopback_member
from tests.support.mission_control import post
from tests.support.page_site import CAUSE, VIEWS, Site, running_site
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]

WATCH_ERRORS = """window.errors = [];
for (const kind of ["error", "unhandledrejection", "securitypolicyviolation"])
    window.addEventListener(kind, x => errors.push(`${x.message ?? x.reason ?? x.blockedURI}`));"""
AS_APPLICATION = """const { parse } = window.JSON;
window.JSON.parse = text => parse(text, (key, value) => key === "is_application" || value);"""
# The fake microphone plays a tone, which `speak` replaces.
WATCH_AUDIO = """const { send } = WebSocket.prototype, { connect } = AudioNode.prototype;
WebSocket.prototype.send = function (frame) {
    window.sentTone ||= frame.length > 640 && new Set(frame.slice(100, 600)).size > 4;
    send.call(this, frame);
};
AudioNode.prototype.connect = function (next) {
    this.addEventListener("ended", () => { window.played ||= !next.port; });
    if (this.mediaStream) window.speak = async wav => {
        const buffer = await this.context.decodeAudioData(Uint8Array.fromBase64(wav).buffer);
        const words = new AudioBufferSourceNode(this.context, { buffer });
        this.disconnect();
        words.connect(next);
        words.start();
    };
    return connect.call(this, next);
};"""


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    with empty_network(), running_site(tmp_path_factory) as running:
        yield running


@pytest.fixture(scope="module")
def browser(site: Site) -> Iterator[Firefox]:
    (profile := site.settings.home / "firefox").mkdir(exist_ok=True)
    with firefox(profile) as started:
        yield started


@pytest.fixture
def page(browser: Firefox, site: Site) -> Iterator[Firefox]:
    browser.call("SetWindowRect", width=1440, height=1000)
    for url in "about:blank", post(site.settings, "sign-in-links")["url"]:
        browser.call("Navigate", url=url)
    browser.run(WATCH_ERRORS)
    browser.find("#state.good")
    yield browser
    assert not browser.run("return window.errors")


def visit(page: Firefox, view: str) -> None:
    script = """return new Promise(done => {
        window.onhashchange = () => window.requestAnimationFrame(done);
        location.hash = `#/${arguments[0]}`;
    })"""
    page.run(script, view)
    page.until("!document.querySelector('main .loading')")


def test_a_key_signs_in(page: Firefox, site: Site) -> None:
    page.press("Sign out")
    page.press("key", "#sign")
    page.take_screenshot("sign-in")
    page.type("[name=key]", f"{read_key(site.settings.chat_key_file)}{ENTER}")
    page.find("#state.good")


@pytest.mark.parametrize("width", [1440, 500])  # no window of Firefox is narrower
def test_every_view_fits(page: Firefox, site: Site, width: int) -> None:
    page.call("SetWindowRect", width=width, height=1000)
    problems = []
    for view in (f"runs/{site.failed_run}", *VIEWS):
        visit(page, view)
        page.take_screenshot(f"{width}-{view.replace('/', '-')[:30]}")
        text, found, scrolls = page.run("""return [document.body.innerText,
            [...document.querySelectorAll("[role=alert]")].map(each => each.innerText),
            [window.view, document.body].some(box => box.scrollWidth > box.clientWidth)]""")
        found += re.findall(r"undefined|NaN|Invalid Date|\[object", text)
        found += ["scrolls sideways"] * scrolls
        problems += [f"{view}: {each}" for each in found if each != CAUSE]
    assert [] == problems


def test_the_chat_answers_and_takes_a_file_and_a_photo(page: Firefox, tmp_path: Path) -> None:
    visit(page, "overview?chat=firefox")
    page.type("#text", f"Which machines are offline?{ENTER}")
    page.find("#messages", "classroom-3")
    (notes := tmp_path / "notes.txt").write_text("milk")
    page.type("#file", notes)
    page.find("#text", "notes.txt")
    page.press("Take a photo")
    page.until("document.querySelector('video')?.readyState === 4")
    page.take_screenshot("photo")
    page.press("Use this photo")
    page.find("#text", ".jpg")


def test_a_form_is_saved_and_a_change_approved(page: Firefox) -> None:
    visit(page, "settings/general")
    page.type("main input[list]", "Tokyo")
    page.press("Save", "main")
    page.find("#toast", "Asia/Tokyo")
    visit(page, "activity/schedules")
    page.press("Cancel", "main")
    page.find("#tray button", "Approve")
    page.take_screenshot("approval")
    page.type("#tray button.primary", ENTER)
    page.until("!document.querySelector('main').innerText.includes('classroom')")


def test_a_file_goes_to_an_application_and_back(page: Firefox, site: Site, tmp_path: Path) -> None:
    page.run(AS_APPLICATION)
    (film := tmp_path / "Amélie & co #1.mkv").write_bytes(content := os.urandom(3_000_000))
    with loopback_member(site.settings, site.registry, tmp_path) as member:
        member.deploy_wiki()
        visit(page, "cluster/wiki/files")
        page.press("/media/")
        page.type("#application-upload", film)
        page.press(film.name)
        page.take_screenshot("upload")
        copy = site.settings.home / "firefox" / film.name
        wait_for("the download", lambda: copy.exists() and copy.read_bytes() == content)


def test_a_spoken_question_gets_a_spoken_answer(page: Firefox) -> None:
    question = speech.silence(2) + speech.synthesize("Which machines are offline?")
    wav = base64.b64encode(speech.wav(question + speech.silence(10))).decode()
    visit(page, "overview?chat=spoken")
    page.run(WATCH_AUDIO)
    page.press("Microphone")
    page.find('#voice[data-state="listening"]')
    page.until("window.sentTone")
    page.run("return speak(arguments[0])", wav)
    page.find("#messages", "classroom-3")
    page.until("window.played")
    page.take_screenshot("voice")
