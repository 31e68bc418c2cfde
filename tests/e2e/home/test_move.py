"""Muster moves from a laptop to a machine outside its cluster, through sudo, killed three times.

The tests share one stand, in this order. The household moves undisturbed, as root, to a member.
"""

import re
from collections.abc import Iterator
from functools import partial

import pytest
from playwright.sync_api import expect

from fleet.backups import control_node_move
from fleet.base.host.namespaces import run_in_namespace
from lab import machine
from standalone.base import locks
from tests.support.browser import browser_page, take_screenshot
from tests.support.control_node import NAME
from tests.support.laptop import SECONDS, Laptop, new_laptop
from tests.support.mission_control import approve, press
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]
MOVE = ("control-node", "move", NAME, "--yes")


@pytest.fixture(scope="module")
def laptop() -> Iterator[Laptop]:
    with new_laptop() as made:
        made.use()
        yield made


def approve_on_the_page(laptop: Laptop) -> None:
    link = re.findall(r"http://127\S+#sign-in=\S+", laptop.muster("sign-in"))[0]
    expect.set_options(timeout=300_000)
    with browser_page(1440, 900) as page:
        page.set_default_timeout(300_000)
        page.goto(link)
        press(page.locator("#first-steps"), "Move Muster")
        page.get_by_role("dialog").get_by_role("combobox").select_option(NAME)
        press(page.get_by_role("dialog"), "Continue")
        expect(page.get_by_label("Approvals")).to_contain_text("Your stick stays valid")
        take_screenshot(page, "views/move")
        approve(page)


def check_not_moved(laptop: Laptop) -> None:
    """The laptop's Muster works, and the machine's does not start even if it is told to."""
    laptop.node.attempt("systemctl", "start", "muster-api", "muster-worker", timeout=SECONDS)
    assert laptop.node.attempt("systemctl", "is-active", "muster-api", "muster-worker").returncode
    assert "works" in laptop.muster("cluster", "status")
    assert laptop.up.poll() is None


def cut_the_laptop_during_the_installation(laptop: Laptop) -> None:
    unit = laptop.node.root / "etc/systemd/system/muster-worker.service"
    run_in_namespace(laptop.stand.netns, lambda: approve_on_the_page(laptop))
    laptop.wait("the units", unit.exists, laptop.up)
    laptop.kill_all()
    laptop.start_up()
    check_not_moved(laptop)


def kill_the_restore_on_the_machine(laptop: Laptop) -> None:
    """`up` has stopped its services, and starts them again by itself."""
    command = laptop.start(*MOVE)
    find = partial(laptop.node.attempt, "pgrep", "--oldest", "--full", "^opt/muster.*arrival load")
    laptop.wait("the switch", lambda: "stopped all processes" in laptop.said(), command)
    laptop.wait("the restore", lambda: find().stdout, command)
    pid, half_done = int(find().stdout), "/var/lib/muster/backup-work/restoring"
    script = f"while [ ! -e {half_done} ] && kill -0 {pid}; do sleep 0.05; done; kill -KILL {pid}"
    laptop.node.inside("sh", "-c", script, timeout=SECONDS)
    assert 1 == command.wait(SECONDS)
    assert "stays on this computer" in laptop.said("control-node")
    laptop.wait("the restart", lambda: laptop.said().count("Everything runs.") == 2, laptop.up)
    check_not_moved(laptop)


def cut_both_at_the_commit(laptop: Laptop) -> None:
    """The laptop never hears that its commit has arrived."""
    node = laptop.node

    def has_arrived() -> bool:
        is_sent = (
            record := control_node_move.read(laptop.settings)
        ) and record.phase == "committing"
        return bool(is_sent and node.attempt("pgrep", "--full", "--exact", "flock 9").stdout)

    with locks.exclusively(node.root / "var/lib/muster-move/commit.lock", what="it", timeout=0):
        laptop.wait("the commit", has_arrived, laptop.start(*MOVE))
        laptop.kill_all()
    assert "installed on control-1 already" in laptop.said("control-node")
    wait_for("the standby's end", lambda: not (node.root / "etc/muster/standby").exists())
    machine.crash(node.settings, NAME)
    assert f"may have moved to {NAME}" in laptop.attempt("up").stderr
    laptop.boot_machine()


def wait_until_it_goes_on_alone(laptop: Laptop) -> None:
    log = laptop.node.root / "var/log/muster-move.log"
    wait_for("the rest of the move", lambda: "start Muster" in log.read_text(), SECONDS)
    assert "stepped down" in laptop.attempt("up").stderr


def test_a_move_that_is_killed_three_times_ends_with_one_muster(laptop: Laptop) -> None:
    process = laptop.jobs_process()
    cut_the_laptop_during_the_installation(laptop)
    kill_the_restore_on_the_machine(laptop)
    laptop.make_key("after-two-attempts")
    cut_both_at_the_commit(laptop)
    wait_until_it_goes_on_alone(laptop)
    assert "sign-in=" in laptop.muster(*MOVE, "--json")["sign_in"]
    assert process == laptop.jobs_process()


def test_everything_has_moved(laptop: Laptop) -> None:
    laptop.check_moved()
    laptop.check_server()


def test_root_still_has_no_login(laptop: Laptop) -> None:
    assert "permitrootlogin no" in laptop.node.inside("sshd", "-T")
    assert "" == laptop.node.attempt("cat", "/root/.ssh/authorized_keys").stdout


def test_the_installer_runs_outside_the_cluster(laptop: Laptop) -> None:
    """As the owner must after a change of the site."""
    install = "sudo muster control-node install --no-boot-files --yes"
    assert "Next: start a PC" in laptop.node.inside("su", "anna", "-lc", install, timeout=SECONDS)


def test_the_old_stick_reaches_the_waiting_screen(laptop: Laptop) -> None:
    laptop.check_stick()
