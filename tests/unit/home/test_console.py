"""A control node's screen: its pages, and the steps of a first PC's set-up."""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from email.utils import formatdate
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from subprocess import run
from sys import executable
from unittest.mock import Mock

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from runtime.console import pages
from runtime.terminal.sign_in import qr_lines
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.first_boot import clock, progress, setup
from standalone.first_boot.progress import Progress, Step, Stuck
from standalone.first_boot.terminal import COLUMNS, ROWS, plain
from tasks.home.control_node import install_plan
from tasks.home.control_node.install_plan import CONSOLE, Computer, Use
from tests.support.console import Console, fingerprint_on, link_on, pseudo_console

SHA256 = ":".join(f"{each:02X}" for each in range(200, 232))
DEBIAN = Computer(system={}, is_root=True, has_systemd=True)
ROUTES = "Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\n"


def fitting(page: list[str]) -> list[str]:
    lines = [plain(line) for line in page]
    assert len(lines) <= ROWS
    assert max(map(len, lines)) < COLUMNS
    return lines


def has_code(page: list[str], url: str) -> bool:
    code = qr_lines(url)
    return code == [line[: len(code[0])] for line in page if line.startswith("\x1b")]


@pytest.mark.parametrize("host", ["10.0.0.2", "192.168.178.200", "muster.example.org"])
def test_a_link_and_its_whole_code_fit_the_console(host: str) -> None:
    url = f"https://{host}/agent/#sign-in={'a-B_' * 10}xyz"
    page = pages.link(url, 600)
    assert url == link_on(fitting(page))
    assert has_code(page, url)


def test_a_code_that_would_be_cut_off_is_left_out() -> None:
    page = pages.link(f"https://{'a' * 60}.example.org/agent/#sign-in={'x' * 43}", 600)
    assert "█" not in "".join(fitting(page))


def test_the_first_page_leads_to_the_certificate() -> None:
    page_url, trust = "https://192.168.178.200/agent", "http://192.168.178.200/agent/trust"
    page = pages.welcome(pages.Entrance(page_url, "https://muster.local/agent", trust, SHA256))
    lines = fitting(page)
    assert has_code(page, trust)
    assert SHA256 == fingerprint_on(lines)
    assert all(any(url in line for line in lines) for url in (page_url, trust))


@settings(max_examples=60, derandomize=True, deadline=None)
@given(st.lists(st.text(max_size=300), max_size=40), st.integers(0, len(setup.STEPS) - 1))
def test_no_output_steers_the_terminal_or_hides_the_steps(output: list[str], at: int) -> None:
    titles = [step.title for step in setup.STEPS]
    page = progress.page(titles, at, "why " * 30, [plain(line) for line in output], "foot")
    assert (ROWS, progress.TITLE, "foot") == (len(fitting(page)), page[0], page[-1])
    assert all(line.isprintable() for line in page)


@contextmanager
def set_up(folder: Path, *steps: Step) -> Iterator[Console]:
    with pseudo_console() as console:
        work = threading.Thread(target=Progress(console.terminal, steps, folder).complete)
        work.daemon = True
        work.start()
        yield console
        work.join(60)
        assert not work.is_alive()


def shell(script: str, why: str = "") -> Callable[[Progress], None]:
    def work(shown: Progress) -> None:
        if not shown.run("sh", "-c", script):
            raise Stuck(why)

    return work


def test_a_failed_step_shows_its_reason_and_enter_resumes_there(tmp_path: Path) -> None:
    count, cure = tmp_path / "count", tmp_path / "cure"
    steps = (
        Step("Look", shell(f"echo look >>{count}")),
        Step("Prepare", shell(f"echo prepare >>{count}"), "prepare"),
        Step("Install", shell(f"cat {cure}", "It could not be installed."), "install"),
    )
    with set_up(tmp_path, *steps) as console:
        page = "\n".join(console.shows("Next attempt in"))
        assert all(text in page for text in ("done  Prepare", ">>   Install", "It could not be"))
        assert "No such file" in " ".join(page.split())
        cure.touch()
        console.press(b"\x03\x13\x1a\r")  # neither Ctrl-C, Ctrl-S nor Ctrl-Z stops it
    with set_up(tmp_path, *steps):  # as after a power cut
        pass
    assert ["look", "prepare", "look", "look"] == count.read_text().split()


def test_attempts_slow_down_but_never_end() -> None:
    assert [15, 30, 600, 600] == [progress.pause_after(each) for each in (0, 1, 6, 5000)]


def test_the_set_up_needs_no_python_package() -> None:
    run([executable, "-S", "-c", "import standalone.first_boot.setup"], cwd=PRODUCT, check=True)


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        ("eth0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000", True),
        ("eth0\t00000000\t00000000\t0001\t0\t0\t1002\t00000000", False),  # no DHCP answer
        ("eth0\t0001A8C0\t00000000\t0001\t0\t0\t0\t00FFFFFF", False),
        ("", False),
    ],
)
def test_only_a_gateway_counts_as_a_router(row: str, expected: bool) -> None:
    assert expected == setup.has_router(ROUTES + row)


def test_a_slow_router_is_no_reason_to_check_the_cable(tmp_path, monkeypatch) -> None:
    routes = tmp_path / "route"
    routes.write_text(ROUTES)
    monkeypatch.setattr(setup, "_ROUTES", routes)
    monkeypatch.setattr(setup, "_NETWORK_ASKED", tmp_path / "asked")
    lease = ROUTES + "eth0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000"
    monkeypatch.setattr(setup.time, "sleep", lambda _: routes.write_text(lease))
    setup.STEPS[0].work(Mock())

    routes.write_text(ROUTES)
    (tmp_path / "asked").touch()  # once the owner was told, no wait hides the message
    with pytest.raises(Stuck, match="Connect this PC"):
        setup.STEPS[0].work(Mock())


def test_packages_that_a_power_cut_has_torn_are_found() -> None:
    listed = "ii bash\niHRpostgresql-17\niU git\niURlibpq5:amd64\nrc old\n"
    assert ["postgresql-17", "libpq5:amd64"] == setup.half_installed(listed)


@pytest.mark.parametrize(
    ("status", "offset", "is_set"),
    [(200, 0, False), (200, 9e7, True), (404, -9e7, True), (200, None, False)],
)
def test_a_wrong_clock_follows_the_archive(status: int, offset: float | None, is_set: bool) -> None:
    class Archive(BaseHTTPRequestHandler):
        def do_HEAD(self) -> None:
            self.send_response_only(status)
            date = "soon" if offset is None else formatdate(time.time() + offset - 900, usegmt=True)
            self.send_header("Date", date)
            self.send_header("Age", "900")
            self.end_headers()

    times: list[float] = []
    with HTTPServer(("127.0.0.1", 0), Archive) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        printed = f"'http://127.0.0.1:{server.server_port}/dists/trixie/InRelease' name 0\n"
        assert (offset is not None) == clock.follow(clock.archives(printed), times.append)
    assert ([pytest.approx(time.time() + (offset or 0), abs=60)] if is_set else []) == times


def test_the_keyboard_signs_nobody_in_unless_the_owner_asks() -> None:
    assert {} == install_plan.use_entry(Use(), DEBIAN, {})
    assert {CONSOLE: True} == install_plan.use_entry(Use(console=True), DEBIAN, {})
    defaults = (PRODUCT / "roles/provisioning_api/defaults/main.yml").read_text()
    assert f"\n{CONSOLE}: false\n" in defaults
    with pytest.raises(SetupFailed, match="Your inventory sets"):
        install_plan.use_entry(Use(console=False), DEBIAN, {CONSOLE: True})


def test_a_desktop_keeps_its_screen_and_other_people_are_named() -> None:
    shared = DEBIAN.model_copy(update={"has_desktop": True, "people": ("anna", "ben")})
    with pytest.raises(SetupFailed, match="has a desktop"):
        install_plan.use_entry(Use(console=True), shared, {})
    assert "anna, ben" in install_plan.console_warnings(shared)[0]
    assert () == install_plan.console_warnings(DEBIAN.model_copy(update={"people": ("anna",)}))
