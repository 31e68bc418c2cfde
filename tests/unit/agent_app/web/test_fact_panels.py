"""What a machine's page gets from the catalogue's facts, and the colours of its timeline."""

from datetime import UTC, datetime

import pytest

from agent_app.web.api.facts import panel_of, reading_of, values_of
from catalogue.entries import facts, operations
from catalogue.fact import Fact
from catalogue.look import Answer, columns
from catalogue.machines.accounts import User, keys_in
from catalogue.machines.system import Service
from catalogue.operation import Risk
from fleet.base.messages import Text, has_message
from fleet.machines.event_tone import tone_of
from fleet.machines.records import Event
from standalone.base.errors import InvalidRequest

KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl"


def tools_of(fact: str, row: object) -> list[str]:
    answer = Answer("lab-1", Text("journal-empty", machine="lab-1"), [row])
    return [each.tool for each in reading_of(facts()[fact], answer, None).rows[0].calls]


@pytest.mark.parametrize("fact", facts().values(), ids=facts())
def test_a_panel_names_only_what_exists(fact: Fact) -> None:
    panel, names = fact.panel, {each.name for each in columns(fact)}
    entries = {each.tool: each for each in (*operations().values(), *facts().values())}

    assert panel_of(fact, "de").columns
    assert {*panel.main} <= names
    assert {*panel.tools} <= entries.keys()
    assert {*panel.presets} <= {each.name for each in fact.parameters}
    for button in panel.buttons:
        assert {*button.columns} <= {each.name for each in entries[button.tool].parameters}
        assert {*button.columns.values()} <= names
    if panel.tab:
        assert has_message(f"page-tab_{panel.tab}")
        assert Risk.READ is fact.risk
        assert not any(each.is_required for each in fact.parameters)


@pytest.mark.parametrize(
    ("name", "state", "at_boot", "verbs"),
    [
        ("cron", "running", "enabled", "read restart stop disable"),
        ("cron", "stopped", "disabled", "read start enable"),
        ("cron", "failed", "static", "read start"),
        ("<b>x</b>", "running", "enabled", ""),
    ],
)
def test_a_service_has_the_buttons_for_its_state(name, state, at_boot, verbs) -> None:
    found = tools_of("services", Service(name, state, at_boot, ""))
    assert verbs.split() == [tool.partition("_")[0] for tool in found]


def test_no_button_acts_on_another_account_than_its_row() -> None:
    def buttons(name: str, *, reserved: bool = False) -> list[str]:
        return tools_of("accounts", User(name, 1000, "/home", False, 0, reserved))

    assert ["add_user", "remove_user"] == buttons("anna") == buttons("Anna")
    assert [] == buttons(" anna") == buttons("root", reserved=True)


def test_a_key_can_be_removed_only_where_muster_added_it() -> None:
    lines = [f"{KEY} me (muster ssh-key)", f"# {KEY}", "# BEGIN keys from Muster", f"{KEY} anna"]
    found = [*keys_in("anna", [*lines, "# END keys from Muster", f'from="10.*" {KEY}'])]

    assert ["me", "anna", ""] == [each.comment for each in found]
    assert [["remove_ssh_key"], ["remove_user_key"], []] == [tools_of("keys", x) for x in found]


@pytest.mark.parametrize(
    "query", [{"lines": "0"}, {"lines": "²"}, {"unit": "-x"}, {"since": "soon"}, {"text": "a\nb"}]
)
def test_a_query_is_checked_like_a_call(query: dict[str, str]) -> None:
    assert 200 == values_of(facts()["journal"], {"unit": ""})["lines"]
    with pytest.raises(InvalidRequest):
        values_of(facts()["journal"], query)


@pytest.mark.parametrize(
    ("kind", "data", "tone"),
    [
        ("operation-finished", {"result": {"status": "failed"}}, "bad"),
        ("operation-finished", {"result": {"status": "skipped"}}, "warn"),
        ("operation-finished", {"result": {"status": "ok"}}, ""),
        ("playbook-finished", {"ok": 3, "failed": 0}, ""),
        ("playbook-finished", {"ok": 0, "unreachable": 1}, "bad"),
        ("playbook-finished", {}, "bad"),
        ("job-failed", None, "bad"),
        ("installer-aborted", None, "bad"),
        ("offline", None, "bad"),
        ("call-home-refused", None, "warn"),
        ("off", None, ""),
    ],
)
def test_the_tone_of_an_event(kind: str, data: dict | None, tone: str) -> None:
    at = datetime.now(UTC)
    event = Event(id=1, at=at, machine_id="a", job_id=None, kind=kind, message="failed", data=data)
    assert tone == tone_of(event)
