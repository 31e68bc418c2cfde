"""The standby of two PCs: its cost, an update and a rollback, takeovers by hand, and its removal.

The tests run in order. Only the first PC has been given the language model.
"""

import json
import re
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from lab.machine import console_command
from runtime.console.pages import CONFIRM_KEY, TAKE_OVER_KEY
from tests.support.console import Console, pseudo_console
from tests.support.control_node import NAME
from tests.support.household import events, standby_cost, three_servers
from tests.support.household.checks import log
from tests.support.household.house import OTHER, House
from tests.support.household.takeovers import Household
from tests.support.laptop import SECONDS
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.long,
    pytest.mark.root,
    pytest.mark.timeout(3600),
    pytest.mark.usefixtures("show_figures"),
]

_CHANGE = "opt/muster/fleet/change.py"


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Household]:
    with three_servers.empty_house(tmp_path_factory.mktemp("standby")) as (house, air):
        three_servers.set_up_two(house)
        yield Household(house, air)


@contextmanager
def screen(house: House, pc: str) -> Iterator[Console]:
    """A container has no tty1, so this runs the screen's program, confined like its unit."""
    unit = house.on(pc, "cat /etc/systemd/system/muster-api.service")
    hardening = unit[unit.index("WorkingDirectory=") : unit.index("[Install]")].splitlines()
    command = ["systemd-run", "--quiet", "--pipe", "--collect", "--unit=test-screen"]
    command += [f"--property={line}" for line in hardening if line]
    command += ["/opt/muster/.venv/bin/python", "-P", "-m", "runtime.console.screen"]
    with pseudo_console() as console:
        terminal = {"stdin": console.tty, "stdout": console.tty}
        with subprocess.Popen(console_command(house.lab, pc, command), **terminal):
            try:
                yield console
            finally:
                house.on(pc, "systemctl stop test-screen || :")


def wait_until_it_follows(home: Household, *, has_change: bool) -> None:
    control, standby = home.house.root(NAME), home.house.root(OTHER)

    def follows() -> bool:
        lag = json.loads((control / "var/lib/muster/run/standby.json").read_bytes())["lag"]
        return not lag and has_change == (standby / _CHANGE).exists()

    assert has_change == (control / _CHANGE).exists()
    wait_for("the standby to follow", follows, SECONDS)
    home.notifications.clear()  # on a busy host, the agent's restart is long enough to be reported


def test_the_standby_gets_the_models_and_starts_nothing(home: Household) -> None:
    wait_for("the model", home.house.node.answering_expert, SECONDS)
    home.make_standby(OTHER)
    found = home.house.on(OTHER, "find /var/cache/muster/moved-models -type f")
    assert all(each in found for each in (".gguf", "whisper", "piper")), found
    units = "muster-api muster-agent muster-expert muster-prefect muster-worker"
    assert {"inactive"} == set(home.house.on(OTHER, f"systemctl is-active {units} || :").split())


def test_it_idles_cheaply(home: Household) -> None:
    # Otherwise PostgreSQL may still be writing what the installation has changed.
    home.house.on(OTHER, "runuser -u postgres -- psql -c CHECKPOINT")
    cost = standby_cost.measure(home.house, home.standby, seconds=120)
    log.info("%s", cost)
    assert cost.megabytes < 200
    assert cost.megabytes_written_a_day < 500


def test_a_refresh_is_cheap(home: Household) -> None:
    for pc, cost in standby_cost.of_refreshes(home.house, home.standby).items():
        log.info("%s: %s", pc, cost)
        assert cost.megabytes_written_a_day < 2000


def test_it_follows_an_update(home: Household) -> None:
    with home.watched():
        events.install_checkout(home.house)
        wait_until_it_follows(home, has_change=True)


def test_it_follows_a_rollback_which_keeps_a_list(home: Household) -> None:
    migrated = "UPDATE alembic_version SET version_num = '9001'"
    home.house.on(OTHER, f'runuser -u musterd -- psql -c "{migrated}" muster')
    with home.watched():
        home.phone.says("Add marmalade to the shopping list.")
        events.revoke_key(home.house)
        home.house.muster("self", "rollback", "--yes")
        wait_until_it_follows(home, has_change=False)
    assert "marmalade" in home.phone.says("What is on the shopping list?")["text"]


def test_without_a_majority_it_only_notifies(home: Household) -> None:
    home.house.switch_off(NAME)
    home.wait_for_verdict("by_hand")
    wait_for("the notification", lambda: [x for x in home.notifications if b"take-over" in x])
    assert not home.standbys_view()["is_taking_over"]
    assert not home.phone.is_let_in(at=home.addresses[OTHER])


def test_the_owner_takes_over_at_its_screen(home: Household) -> None:
    with home.watched(), screen(home.house, OTHER) as console:
        console.shows("T: take over")
        console.press(TAKE_OVER_KEY)
        console.shows("Take over now?")
        console.press(CONFIRM_KEY)
        began = time.monotonic()
        log.info("By hand, the first answer took %d s.", home.wait_for_successor() - began)
        console.shows("Muster is ready")
    assert "marmalade" in home.phone.says("What is on the shopping list?")["text"]
    wait_for("the model", home.house.node.answering_expert, SECONDS)


def test_the_successors_agent_becomes_a_job(home: Household) -> None:
    house = home.house
    with home.watched():
        house.switch_on(NAME)
        home.wait_for_member(NAME)
        house.muster("cluster", "agent", "--yes")
        wait_for("the job", lambda: "flock" == house.node.systemds_agent(), SECONDS)


def test_the_owner_takes_over_in_the_shell(home: Household) -> None:
    house = home.house
    with home.watched():
        home.make_standby(NAME)
        house.switch_off(OTHER)
        home.wait_for_verdict("waiting")
        house.on(NAME, "muster take-over --yes")
        home.wait_for_successor()
        events.revoke_key(house)
        house.switch_on(OTHER)
        home.wait_for_member(OTHER)


def test_a_removed_standby_keeps_no_secret(home: Household) -> None:
    """It is a former control node, which has more to forget than any member."""
    house = home.house
    home.make_standby(OTHER)
    own = house.root(NAME) / "var/lib/muster"
    files = ("keys/operator_ed25519", "keys/agent_operator_key", "ca/ca.key", "cluster/nomad.token")
    secrets = [re.findall(r"\S{30,}", (own / each).read_text())[-1] for each in files]
    secrets.append(json.loads((own / "recovery_kit.json").read_bytes())["password"])
    (house.root(OTHER) / "run/secrets").write_text("\n".join([*secrets, "marmalade"]))
    places = "/etc /root /usr/local/lib/muster /var/lib/muster* /var/log /var/tmp"
    search = f"grep -rlFf /run/secrets --devices=skip --exclude-dir=.cache {places} || :"
    assert house.on(OTHER, search)
    with home.watched():
        house.muster("control-node", "standby", "--remove", "--yes")
    assert "" == house.on(OTHER, search)
    assert house.muster("control-node", "standby", "--json")["standby"] is None
    home.wait_for_member(OTHER)
