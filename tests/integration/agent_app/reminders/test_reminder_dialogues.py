"""Timers and reminders through the whole agent, without a model: chat, tools and routes."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

import httpx
import pytest
from anyio.from_thread import start_blocking_portal

from agent_app.assembly import assembled
from agent_app.services import Services
from agent_app.web_server import WebServer
from fleet.home.keys import Keyring, KeyRole
from tests.support.agent import agent_settings, midday_zone
from tests.support.waiting import wait_for

# Each answer is a regular expression. "T" stands for a day with a time.
DIALOGUES = {
    "no text": [("ok remind me in 9 minutes", r"Set: Reminder, in 9 minutes, T\.")],
    "timers": [
        ("set a pasta timer for nine minutes", r"Started: Timer “pasta” \(9 minutes\), ends T\."),
        ("make it 12", r"Changed: Timer “pasta” \(12 minutes\), .*"),
        ("and a timer for an hour and a half", r"Started: Timer \(1 hour and 30 minutes\), .*"),
        (
            "How long is left on the pasta timer?",
            r"Timer “pasta” .*, 1[12] minutes.* left, .*",
        ),
        ("cancel the timer", r"Several fit, so I changed nothing.*pasta.*1 hour.*"),
        ("add 3 minutes to the pasta timer", r"Changed: Timer “pasta” \(15 minutes\), .*"),
        ("cancel the 90 minute timer", r"Cancelled: Timer \(1 hour and 30 minutes\)\."),
        ("cancel the egg timer", r"No such timer or reminder is set. There is only:\nTimer “pas.*"),
        ("stop the timer", r"Cancelled: Timer “pasta” \(15 minutes\)\."),
        ("list my timers", r"No timer or reminder is set\."),
    ],
    "a timer's name": [
        ("set a lentil timer for 20 minutes", "Started: .*"),
        ("pause the timer", "Paused: .*"),
        ("right, lentil can continue now", "Resumed: Timer “lentil” .*"),
        ("stell einen Timer für die Klöße auf 10 Minuten", "Gestartet: .*"),
        ("gib den Klößen zwei Minuten mehr", r"Geändert: Timer „Klöße“ \(12 Minuten\).*"),
    ],
    "school days": [
        ("wake me at 6:50 on school days", "Set: Alarm, Monday to Friday at 06:50, .*"),
        ("weck mich an Schultagen um 7", "Gestellt: Wecker, montags bis freitags um 07:00, .*"),
        ("remind me in 3 school days to ring Jo", "(?!Set).*"),
        ("remind me in 10 working days to ring Jo", "(?!Set).*"),
        ("erinnere mich in drei Werktagen an das Paket", "(?!Gestellt).*"),
    ],
    "asking for the time": [
        ("remind me to restart lab-1 and *relax*", r"When should I remind you\? Nothing is set.*"),
        ("tomorrow", r"At what time\? Nothing is set yet\."),
        ("five", r"At 05:00 in the morning, or at 17:00 in the evening\? Nothing is set yet\."),
        ("pm", r"Set: Reminder “restart lab-1 and \\\*relax\\\*”, tomorrow at 17:00\."),
        ("no, at six", r"Changed: .*, tomorrow at 18:00\."),
        ("cancel that", r"Cancelled: Reminder “restart.*"),
        ("remind me every 5 minutes to run", r"A reminder repeats at most hourly.*"),
        ("every Monday at 9 am", r"Set: Reminder “run”, every Monday at 09:00, next T\."),
        ("set a timer", r"For how long\?.*"),
        ("ten minutes", r"Started: Timer \(10 minutes\).*"),
        ("cancel all timers", r"Cancelled: Timer \(10 minutes\)\."),
    ],
    "only what is meant": [
        ("remind me on Friday at 5 pm to see the dentist", "Set: .*"),
        ("wake me every Saturday at 7", "Set: .*"),
        ("cancel the timer", "No such timer.*"),
        ("remind me again in 10 minutes", "No such timer.*"),
        ("silence the alarm", "No such timer.*"),
        ("dismiss all reminders", "No such timer.*"),
        ("turn off the alarm", r"Cancelled: Alarm\."),
        ("turn off the alarm", "No such timer.*"),
        ("set a timer for 5", r"For how long\?.*"),
        ("cancel the 6 o'clock reminder", "No such timer.*"),
        ("cancel the 5 o'clock reminder", r"Cancelled: Reminder “see the dentist”\."),
    ],
    "undo": [
        ("remind me every other Tuesday at 7 pm to sweep", "Set: .*every 2 weeks.*19:00.*"),
        ("move the sweep reminder to 8 pm", "Changed: .*every 2 weeks.*20:00.*"),
        ("undo that", ".*sweep.*"),
        ("cancel my next reminder", "Skipped: .*19:00.*It still rings .*except.*"),
        ("undo that", ".*sweep.*"),
        ("remind me in 5 hours to mop", "Set: .*"),
        ("delete all reminders", ".*mop.*"),
        ("no", ".*"),
        ("list my reminders", "(?!.*except)(?=.*mop).*“sweep”, every 2 weeks.*19:00.*"),
        ("delete all reminders", ".*mop.*"),
        ("yes", "Cancelled: .*Cancelled: .*"),
    ],
    "questions": [
        ("remind me at 8 to stir, and at 9 to taste", ".*nothing is set yet.*Say yes.*"),
        ("yes", "Set: Reminder “stir, and at 9 to taste”.*"),
        ("remind me in 6 hours to bake", "Set: .*"),
        ("cancel the reminder", ".*Which one do you mean.*"),
        ("the bake one", "Cancelled: Reminder “bake”."),
    ],
    "German": [
        ("bitte stell einen Eiertimer auf sieben Minuten", r"Gestartet: Timer „Eier“ \(7 Min.*"),
        ("wie lange läuft der Eiertimer noch", r"Timer „Eier“ \(7 Minuten\), noch [67] Minuten.*"),
        (
            "erinnere mich jeden Dienstag früh um halb acht an die Mülltonne",
            r"Gestellt: Erinnerung „an die Mülltonne“, jeden Dienstag um 07:30, das nächste .*",
        ),
        (
            "verschiebe die Erinnerung an die Mülltonne auf 19 Uhr",
            r"Geändert: .*Dienstag um 19:00.*",
        ),
        ("lösche alle Erinnerungen", r"Gelöscht: Erinnerung „an die Mülltonne“\."),
    ],
}


@dataclass
class Agent:
    services: Services
    keys: dict[str, str]
    http: httpx.Client

    def send(self, who: str, route: str, **body: Any) -> httpx.Response:
        method, path = route.split()
        accepted = "application/json" + ", text/event-stream" * ("/mcp" in route)
        headers = {"Authorization": f"Bearer {self.keys[who]}", "Accept": accepted}
        return self.http.request(method, path, json=body or None, headers=headers)

    def say(self, text: str, who: str = "owner") -> str:
        return self.send(who, "POST /api/chat", text=text).raise_for_status().json()["text"]

    def texts(self, who: str) -> list[str]:
        return [each["text"] for each in self.send(who, "GET /api/reminders").json()]


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Agent]:
    settings = agent_settings(tmp_path_factory.mktemp("reminders"), time_zone=midday_zone())
    roles = {"owner": KeyRole.OPERATOR, "anna": KeyRole.VIEWER, "ben": KeyRole.VIEWER}
    keys = {
        name: Keyring(settings).create(name, role, by="test").key for name, role in roles.items()
    }
    with (
        start_blocking_portal() as portal,
        portal.wrap_async_context_manager(assembled(settings)) as services,
        httpx.Client(base_url=settings.agent_url, trust_env=False, timeout=60) as http,
    ):
        (web := WebServer(services)).start()
        yield Agent(services, keys, http)
        web.stop()


@pytest.fixture
def agent(running: Agent) -> Agent:
    for who in running.keys:
        for each in running.send(who, "GET /api/reminders").json():
            running.send(who, f"DELETE /api/reminders/{each['id']}").raise_for_status()
    return running


@pytest.mark.parametrize("name", DIALOGUES)
def test_each_answer_shows_what_was_stored(agent: Agent, name: str) -> None:
    for said, expected in DIALOGUES[name]:
        pattern = re.sub(r"\bT\b", r"(today|tomorrow|on .*) at \\d\\d:\\d\\d", expected)
        answer = agent.say(said)
        assert re.fullmatch(pattern, answer, re.DOTALL), (said, answer)


@pytest.mark.parametrize("said", ["stop", "turn off the alarm"])
def test_a_stop_ends_the_ring_and_nothing_else(agent: Agent, said: str) -> None:
    agent.say("wake me tomorrow at 7")
    agent.say("tea timer one second")
    wait_for("the ring", lambda: agent.send("owner", "GET /api/reminders").json()[0]["ring"], 30)
    assert "Dismissed: Timer “tea” (1 second)." == agent.say(said)
    assert [""] == agent.texts("owner")


def test_the_routes_add_change_dismiss_and_cancel(agent: Agent) -> None:
    added = agent.send("owner", "POST /api/reminders", when="täglich um 07:00", text="pills").json()
    path = f"/api/reminders/{added['id']}"
    assert ("0 7 * * *", "main", None) == (added["cron"], added["conversation"], added["ring"])
    assert 422 == agent.send("owner", f"PATCH {path}", when="some day").status_code
    agent.send("owner", f"PATCH {path}", when="in 1 second", text="tablets").raise_for_status()

    def announcement() -> dict[str, str] | None:
        return agent.send("owner", "GET /api/reminders").json()[0]["announcement"]

    assert "Erinnerung: „tablets“." == wait_for("the ring", announcement, 30)["de"]
    assert 204 == agent.send("owner", f"POST {path}/dismiss").status_code
    assert (None, ["tablets"]) == (announcement(), agent.texts("owner"))
    assert [204, 404] == [agent.send("owner", f"DELETE {path}").status_code for _ in range(2)]
    assert 204 == agent.send("owner", f"POST {path}/dismiss").status_code


def test_the_routes_pause_resume_and_skip(agent: Agent) -> None:
    timer = agent.send("owner", "POST /api/reminders", kind="timer", when="5:00").json()
    series = agent.send("owner", "POST /api/reminders", when="every 2 hours").json()

    def post(reminder: dict[str, Any], action: str, **body: str) -> httpx.Response:
        return agent.send("owner", f"POST /api/reminders/{reminder['id']}/{action}", **body)

    paused = post(timer, "pause").json()
    assert (300, True, None) == (paused["seconds"], paused["is_paused"], paused["due_at"])
    assert post(timer, "resume").json()["due_at"] >= timer["due_at"]
    before, after = (
        datetime.fromisoformat(e["due_at"]) for e in (series, post(series, "skip").json())
    )
    assert timedelta(hours=2) == after - before
    refused = [post(timer, "skip"), post(series, "pause"), post(series, "skip", day="payday")]
    assert [422] * 3 == [each.status_code for each in refused]


def test_a_viewer_has_only_its_own(agent: Agent) -> None:
    secret = agent.send("owner", "POST /api/reminders", when="in 1 hour", text="gift").json()
    assert agent.say("remind me in 2 hours to practise", "anna").startswith("Set: ")
    assert "No timer or reminder is set." == agent.say("cancel all reminders", "ben")
    for method in "PATCH", "DELETE":
        route = f"{method} /api/reminders/{secret['id']}"
        assert 404 == agent.send("anna", route, text="changed").status_code
    assert (["gift"], ["practise"]) == (agent.texts("owner"), agent.texts("anna"))


def test_untrusted_text_sets_and_cancels_nothing(agent: Agent) -> None:
    """A client of MCP may have read anything."""
    agent.say("remind me in 1 hour to stay")
    calls = {"set_timer": {"duration": "1 hour"}, "cancel_reminder": {}}
    for name, arguments in (calls | {"change_reminder": {"text": "go"}}).items():
        call = {"name": name, "arguments": arguments}
        body = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call}
        assert "cannot set or change" in agent.send("owner", "POST /mcp", **body).text
    assert ["stay"] == agent.texts("owner")
