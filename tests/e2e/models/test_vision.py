"""The page's camera, with the real SmolVLM beside this host's chat model and on a cluster."""

import re
from pathlib import Path

import pytest
from PIL import Image, ImageDraw
from playwright.sync_api import Page, expect

from fleet.models.local_expert import LocalExpertState, read_status
from tasks.models.model_files import find_model
from tasks.models.own_models import known_models
from tests.integration.models.test_local_expert import Program
from tests.integration.models.test_model_hub import FakeHub, hub  # noqa: F401 - a fixture
from tests.support.agent import agent_settings
from tests.support.browser import browser_page
from tests.support.cluster_up import muster_up, settings_of
from tests.support.llama_server import SMALL_MODEL, model_file
from tests.support.mission_control import api_and_agent, press, row, sign_in, visit
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]
WAIT_MS = 400_000


def house() -> Image.Image:
    image = Image.new("RGB", (640, 480), "skyblue")
    pen = ImageDraw.Draw(image)
    pen.rectangle((0, 380, 640, 480), "green")
    pen.rectangle((200, 230, 440, 400), "white")
    pen.polygon((170, 230, 320, 100, 470, 230), "red")
    pen.rectangle((295, 310, 345, 400), "brown")
    for left in 220, 370:
        pen.rectangle((left, 260, left + 50, 310), "lightblue", "black", 3)
    return image


def describes(page: Page, what: str) -> None:
    expect(page.locator("#text")).to_have_value(re.compile("What do you see"), timeout=WAIT_MS)
    answers = page.locator(".m.assistant:not(.live)")
    answer = answers.nth(answers.count())
    page.press("#text", "Enter")
    assert re.search(what, answer.inner_text(timeout=WAIT_MS))


def test_pictures_without_text_are_described(tmp_path: Path) -> None:
    """The first picture starts the vision model, and the second loads it again."""
    model_file("smolvlm-256m")
    house().save(camera := tmp_path / "camera.mjpeg", "JPEG")
    circle = Image.new("RGB", (400, 400), "white")
    ImageDraw.Draw(circle).ellipse((80, 80, 320, 320), "blue")
    circle.save(upload := tmp_path / "IMG_1.PNG")
    flags = ["--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream"]
    flags.append(f"--use-file-for-fake-video-capture={camera}")
    settings = agent_settings(tmp_path / "home", local_expert=True, local_expert_model=SMALL_MODEL)
    models = Program(settings)
    try:
        with api_and_agent(settings), browser_page(flags=flags) as page:
            chat = models.wait_for(LocalExpertState.SERVING, 240)

            def is_unloaded(_: object) -> bool:
                return bool((now := read_status(settings.home, "vision")) and now.sleeping)

            sign_in(page, settings)
            visit(page, "models")
            press(page, "Take a photo")
            expect(page.locator("video")).to_have_js_property("readyState", 4, timeout=WAIT_MS)
            press(page, "Use this photo")
            describes(page, "house")
            models.wait_until(is_unloaded)
            page.set_input_files("#file", upload)
            describes(page, "(?s)(?=.*blue).*circ")
            expect(row(page, "@vision")).to_contain_text("smolvlm-256m")
            assert chat.url == models.wait_for(LocalExpertState.SERVING).url
    finally:
        models.end()


@pytest.mark.root
def test_a_model_from_the_hub_sees_on_the_cluster(tmp_path: Path, hub: FakeHub) -> None:  # noqa: F811
    """The page adds it with its projector, and a Nomad job serves both."""
    model = find_model("smolvlm-256m")
    names, file = ("Eye-Q8_0.gguf", "mmproj-Eye-Q8_0.gguf"), model_file(model.name)
    for name, each in zip(names, model.files, strict=True):
        hub.files[name] = file.with_stem(each.sha256).read_bytes()
    house().save(upload := tmp_path / "house.png")
    with (
        settings_of(tmp_path / "home") as settings,
        muster_up(settings, 1) as muster,
        browser_page() as page,
    ):
        page.set_default_timeout(WAIT_MS)
        sign_in(page, settings)
        visit(page, "models")
        press(page, "Add a model")
        page.get_by_label("Name on the Hugging Face Hub").fill("maker/model")
        press(page, "Continue")
        expect(page.get_by_label("Approvals")).to_contain_text(", ".join(names), timeout=WAIT_MS)
        press(page, "Approve")
        wait_for("the download", lambda: known_models(settings)[-1].name == "eye", 400)
        started = muster("model", "start", "lab-1", "eye", "--yes")
        assert 0 == started.returncode, started
        expect(row(page, "@expert-eye")).to_contain_text("Ready", timeout=WAIT_MS)
        page.set_input_files("#file", upload)
        describes(page, "house")
