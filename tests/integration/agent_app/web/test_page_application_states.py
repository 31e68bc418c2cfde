"""Every view gives an application one state, also while no Nomad answers."""

from collections.abc import Iterator
from contextlib import closing

import pytest
from playwright.sync_api import Browser, Page, expect

from fleet.applications import activity
from fleet.cluster import drains
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from tests.conftest import free_port
from tests.support.agent import agent_settings
from tests.support.applications import record
from tests.support.browser import take_screenshot
from tests.support.command_line import run_muster
from tests.support.mission_control import api_and_agent, post, serious_violations, sign_in, visit
from tests.support.page_site import sent_by
from tests.support.sample_fleet import add_machine

pytestmark = pytest.mark.timeout(900)


@pytest.fixture(scope="module")
def house(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Settings]:
    closed = f"http://127.0.0.1:{free_port()}"
    home = tmp_path_factory.mktemp("house")
    settings = agent_settings(home, nomad_url=closed, prefect_port=free_port())
    with closing(open_registry(settings.registry_url)) as registry, registry.write() as session:
        add_machine(session, settings, "attic-1", hours=1)
        add_machine(session, settings, "cellar-1", hours=1, offline=True)
    record(settings, "films", "cellar-1")
    record(settings, "ledger", "attic-1")
    with api_and_agent(settings):
        yield settings


@pytest.fixture
def fresh(browser: Browser, house: Settings) -> Iterator[Page]:
    with browser.new_context() as context:
        sign_in(page := context.new_page(), house)
        yield page


def muster(house: Settings, *words: str) -> str:
    home = {"MUSTER_HOME": str(house.home), "MUSTER_NOMAD_URL": str(house.nomad_url)}
    done = run_muster(*words, MUSTER_API_PORT=str(house.api_port), **home)
    return " ".join((done.stdout + done.stderr).split())


def assert_everywhere(page: Page, house: Settings, name: str, badge: str, sentence: str) -> None:
    for words in ("status",), ("job", "status"), ("job", "status", name):
        assert sentence in muster(house, *words)
    assert sentence in str(post(house, "chat", text="show my applications", conversation=name))
    visit(page, f"applications/{name}")
    expect(page.locator("h1")).to_contain_text(badge)
    visit(page, "applications")
    expect(page.locator("main section").filter(has_text=name)).to_contain_text(badge)
    expect(page.locator("main .note.bad")).to_have_count(0)


def test_an_application_whose_machine_is_off_offers_to_wake_it(
    fresh: Page, house: Settings
) -> None:
    sentence = "films does not run: its machine cellar-1 is off."
    assert_everywhere(fresh, house, "films", "Its machine is off", sentence)
    assert [] == serious_violations(fresh)
    take_screenshot(fresh, "views/applications-machine-off")
    assert {"machine": "cellar-1"} == sent_by(fresh, "wake_machine", "Wake")
    listed = muster(house, "job", "status")
    for text in "machine wake cellar-1", "state of ledger is unknown", "Only applications are":
        assert text in listed


def test_an_application_on_a_drained_machine_waits(fresh: Page, house: Settings) -> None:
    with closing(open_registry(house.registry_url)) as registry, registry.read() as session:
        attic = machines.get(session, "attic-1")
    drains.request(house, attic)
    try:
        visit(fresh, "applications/ledger")
        expect(fresh.locator("h1")).to_contain_text("Waiting")
        sent = sent_by(fresh, "flow_drain_machine", "End drain")
        assert {"machine": "attic-1", "back": True} == sent
        assert "muster machine drain attic-1 --back" in muster(house, "job", "status", "ledger")
    finally:
        drains.forget_request(house, attic.id, at_once=True)


@pytest.mark.parametrize(
    ("name", "doing", "badge", "sentence"),
    [
        ("guestbook", "deploying", "Being set up", "guestbook is being set up."),
        ("ledger", "restoring", "Restoring", "ledger is being restored."),
    ],
)
def test_what_muster_is_doing_is_the_state(fresh, house, name, doing, badge, sentence) -> None:
    with activity.during(house, name, doing):
        assert_everywhere(fresh, house, name, badge, sentence)
    assert sentence not in muster(house, "job", "status")
