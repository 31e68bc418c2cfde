"""An application's state decides its buttons and tabs."""

from datetime import UTC, datetime
from typing import Any, get_args

import pytest
from playwright.sync_api import Page, expect

from fleet.applications import activity, records, versions
from fleet.applications.job_history import Ended, History, Record
from fleet.cluster.jobs.deployments import EXPLAINED, Health
from tests.integration.agent_app.web.test_page_application_list import (
    applications,  # noqa: F401
    at_both_sizes,
)
from tests.integration.agent_app.web.test_page_lost_files import member  # noqa: F401
from tests.support.applications import file_of
from tests.support.loopback_member import Member
from tests.support.lost_files import back_up, deploy
from tests.support.mission_control import press, serious_violations, visit
from tests.support.page_site import Site, edit_documents, sent_by

pytestmark = pytest.mark.timeout(900)

MENUS = "Schedule, More…"
CHANGES = "Stop, Restart, Update, Roll back, Remove, Back up, Move"
UP = f"{CHANGES}, {MENUS}"
ALL_TABS = "Files, Command, Definition, Versions, Events, Usage"
DATA_TABS = "Files, Definition, Versions, Events"
STATES = {
    "running": (UP, ALL_TABS),
    "starting": (UP, ALL_TABS),
    "paused": (UP, ALL_TABS),
    "unknown": (UP, ALL_TABS),
    "failed": (f"{CHANGES}, Restore wiki, {MENUS}", ALL_TABS),
    "dead": (f"Start, Roll back, Remove, Back up, Move, Restore wiki, {MENUS}", DATA_TABS),
    "machine_off": ("Remove, Restore wiki, Wake, Replace machine", "Definition, Versions, Events"),
    "machine_drained": (f"Stop, Remove, Back up, Move, {MENUS}, End drain", DATA_TABS),
    "machine_busy": ("", "Definition, Versions, Events"),
    "setting_up": ("Remove", ""),
    "restoring": ("", ""),
    "moving": ("", ""),
    "removing": ("", ""),
    "removed": ("Delete its data", ""),
}
PLAIN = {"degraded", "pending", "complete", "scheduled", "parameterized"}
FACTS = {
    "machine": "attic-3",
    "url": "https://wiki.local",
    "plain_url": "http://192.0.2.7:3000",
    "size_bytes": 48 * 10**8,
    "backup": "saved",
    "backed_up_at": datetime.now(UTC).isoformat(),
    "images": "current",
    "newer_images": [],
}
BUTTONS = "main :is(.heading, .application) :is(button, .button)"


def listed(names: str) -> list[str]:
    return names.split(", ") if names else []


def test_each_state_has_its_buttons_and_tabs(page: Page, member: Member) -> None:  # noqa: F811
    """The states are put into the job's report. The backup is real."""
    assert set(get_args(Health)) == STATES.keys() | PLAIN
    deploy(member, {"entries.txt": "kept"})
    backup, now = back_up(member), dict[str, Any]()

    def in_state(report: dict[str, Any]) -> dict[str, Any]:
        return report | {"state": report["state"] | now}

    edit_documents(page, {"/api/cluster/job": in_state, "/api/cluster": lambda _: {"members": []}})
    for health, (buttons, tabs) in STATES.items():
        now = {"is_application": True, "application": FACTS, "health": health}
        now |= {"allocations": []} if health in {*EXPLAINED, "dead"} else {}
        visit(page, "applications/wiki")
        page.reload()
        expect(page.locator("main .tabs a")).to_have_text(["Overview", *listed(tabs)])
        expect(page.locator(BUTTONS)).to_have_text(listed(buttons))
        expect(page.locator("main .loading")).to_have_count(0)
        at_both_sizes(page, f"state-{health}")
        if health == "running":
            assert "wiki" == sent_by(page, "backup_volume_as_is", "Back up")["volume"]
        if health == "machine_off":
            assert [] == serious_violations(page)
            assert {"machine": "attic-3"} == sent_by(page, "replace_machine", "Replace machine")
            press(page, "Restore wiki")
            sent = sent_by(page, "restore_volume", "Continue", page.get_by_role("dialog"))
            assert ("wiki", backup) == (sent["volume"], sent["backup"])
    assert {"name": "wiki", "delete_data": True} == sent_by(page, "remove_job", "Delete its data")


@pytest.mark.usefixtures("applications")
def test_an_applications_open_page_follows_its_removal(page: Page, site: Site) -> None:
    home, history = site.settings.home, History(site.settings.home, str)
    record = records.read(home, "ledger")
    assert record
    ended = Ended(allocation="a", machine="attic-2", at=datetime.now(UTC), has_failed=False)
    history.write(Record(job="ledger", ended=(ended,)))
    visit(page, "applications/ledger/usage")
    with activity.during(site.settings, "ledger", "removing"):
        site.nomad.api("DELETE", "job/ledger?purge=true")
        expect(page.locator("h1")).to_contain_text("Being removed")
        records.write(home, record.model_copy(update={"is_removed": True}))
    expect(page.locator("main")).to_contain_text("Its data stays on attic-2")
    records.forget(home, "ledger")
    expect(page.locator("main")).to_contain_text("There is no application ledger")
    at_both_sizes(page, "state-deleted")
    visit(page, "applications/never")
    expect(page.locator("main")).to_contain_text("There is no application never")


@pytest.mark.usefixtures("applications")
def test_the_versions_tab_lists_the_deployments(page: Page, site: Site) -> None:
    home, first = site.settings.home, records.Version(file=file_of("films"))
    second = first.model_copy(deep=True)
    second.application.config["services"]["web"]["image"] = "films:2"
    versions.add(home, first, first)
    versions.add(home, first, second)
    versions.add(home, second, first, is_rollback=True)
    visit(page, "applications/films/versions")
    expected = ["Rollback", "films:1 → films:2", "Version 1"]
    expect(page.locator("main article")).to_contain_text(expected)
    at_both_sizes(page, "application-versions")
    versions.forget(home, "films")
