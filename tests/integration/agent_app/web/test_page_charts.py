"""Charts, the disks' history, and the columns and pages of lists."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from playwright.sync_api import Page, expect

from fleet.health.stored.checks import record_checks
from fleet.machines.readings.check import Check
from fleet.machines.readings.smart import SmartDisk
from fleet.machines.readings.table import Readings
from fleet.machines.registry import machines
from tests.support.mission_control import press, row, serious_violations, visit
from tests.support.page_site import HOSTILE, Site
from tests.support.sample_fleet import add_machine

pytestmark = pytest.mark.timeout(900)


def record(site: Site, name: str, *readings: tuple[timedelta, Readings]) -> None:
    """Add a machine that has these readings, each of that age."""
    settings = site.settings.model_copy(update={"health_every": 86_400})
    with site.registry.write() as session:
        add_machine(session, settings, name, hours=None)
        machine, now = machines.get(session, name).id, datetime.now(UTC)
        checks = [Check(machine, now - age, each) for age, each in readings]
        record_checks(session, checks, settings)


def test_charts_open_on_a_range_with_data(site: Site, page: Page) -> None:
    busy = Readings(load=14.03, cores=2, cpu_percent=55, network_in_rate=2e6, network_out_rate=500)
    record(site, "charts-new", *((timedelta(minutes=age), busy) for age in (4, 2, 0)))
    record(site, "charts-away", (timedelta(days=3), busy))
    for name, hours in (("charts-away", "168"), ("charts-new", "1")):
        visit(page, f"machines/{name}")
        expect(page.get_by_label("Time range")).to_have_value(hours)
    figures = page.locator("figure")
    expect(figures.filter(has_text="CPU usage")).to_contain_text("55 %")
    expect(figures.filter(has_text="Network")).to_contain_text("Incoming traffic 2 MB/s")
    load = figures.filter(has_text="Load")
    expect(load.locator("strong")).to_have_text("14.03")
    # One unbroken line from the left edge, although two of the minutes have no reading.
    expect(load.locator(".line")).to_have_attribute("d", re.compile(r"^M0,[^M ]+( [^M ]+){2}$"))
    page.get_by_label("Time range").select_option("720")
    expect(load.locator(".line")).to_have_attribute("d", re.compile(r"^M9\d[^M ]+ [^M]+$"))
    visit(page, "machines?q=charts-new")
    expect(row(page, "charts-new")).to_contain_text("14.03")


def test_a_disk_shows_what_changed(site: Site, page: Page) -> None:
    def disk(days: int, **smart: int) -> tuple[timedelta, Readings]:
        facts = {"device": "sda", "serial": HOSTILE, "model": HOSTILE, "external": False}
        found = SmartDisk.model_validate(facts | smart | {"health": "passed"})
        return timedelta(days=days), Readings(load=1, smart=(found,))

    days = (disk(40, reallocated=0, celsius=31), disk(20, reallocated=8, celsius=44))
    record(site, "charts-worn", *days, disk(0, reallocated=8, celsius=35, wear_percent=7))
    visit(page, "machines/charts-worn")
    press(page, "Hardware")
    press(page, "Disks")
    expect(page.get_by_role("heading", name=f"sda · {HOSTILE}")).to_be_visible()
    expect(row(page, "Reallocated sectors").locator("td").nth(3)).to_have_text("8")
    expect(page.locator("figure").filter(has_text="temperature")).to_contain_text("Peak 44 °C")
    expect(page.locator("figure")).to_have_count(2)
    assert [] == serious_violations(page)
    assert not page.evaluate("window.pwned")


def test_the_list_sorts_by_updates_and_problems(site: Site, page: Page) -> None:
    with site.registry.write() as session:
        add_machine(session, site.settings, "sorted-a", hours=0, pending_updates=None)
        add_machine(session, site.settings, "sorted-b", hours=0, pending_updates=40)
        add_machine(session, site.settings, "sorted-c", hours=1, offline=True)
    visit(page, "machines?q=sorted-")
    names = page.locator("main tbody .strong")
    for column, expected in (("Updates", "bca"), ("Updates", "cba"), ("Problems", "cab")):
        press(page.locator("thead"), column)
        expect(names).to_have_text([f"sorted-{each}" for each in expected])
    press(page, "Problems of sorted-c: 1")
    expect(page.get_by_role("heading", name="Conditions")).to_be_visible()


def test_older_runs_come_over_the_socket_too(site: Site, page: Page) -> None:
    record(site, "charts-busy", (timedelta(), Readings(load=1)))
    for _ in range(21):
        site.add_run("provision-machine", "COMPLETED", machine="charts-busy")
    fetched: list[str] = []
    page.on("request", lambda request: fetched.append(request.url))
    visit(page, "machines/charts-busy/runs")
    expect(page.locator("#runs tbody tr")).to_have_count(20)
    press(page, "Show more")
    expect(page.locator("#runs tbody tr")).to_have_count(21)
    expect(page.get_by_role("button", name="Show more")).to_have_count(0)
    assert [] == [url for url in fetched if "/api/runs" in url]
