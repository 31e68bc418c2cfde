"""What `up --lan` passes on and prints, and its question about unsigned packages."""

import io
import os
import pty
import sys
from datetime import UTC, datetime
from pathlib import Path

import pytest

from cli.commands.assets_build import decide_unsigned
from fleet.home.lan import at_address, record_address
from fleet.home.settings import Settings
from fleet.machines.installation.assets import Pin
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from runtime.claim import claim
from runtime.opening import settings as found_settings
from runtime.up.lan import active_firewall, firewall_lines, state_lines, states_of
from runtime.up.preflight import make_folders, needed_ports
from tasks.machines.assets.asset_pins import read_pins
from tasks.machines.assets.udebs import UnpinnedPackages

PINS = tuple(Pin(name=f"udeb-{n}", version="1", sha256=str(n) * 64, size=1) for n in range(10))


def test_other_commands_follow_the_address_of_a_running_up(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("MUSTER_HOME", str(settings.home))
    make_folders(settings)
    served = at_address(settings.model_copy(update={"lan_https_port": 9143}), "192.0.2.1")
    with claim(served):
        assert "https://192.0.2.1:9143" == found_settings().public_url
        record_address(at_address(served, "192.0.2.2"))
        assert "http://192.0.2.2:8180" == found_settings().pxe_url
    with claim(settings):
        assert found_settings().public_url is None


def test_only_lan_needs_ports_beyond_loopback(settings: Settings) -> None:
    assert {"127.0.0.1"} == {port.host for port in needed_ports(settings)}
    ports = needed_ports(at_address(settings, "192.0.2.1"))
    assert [8143, 8180] == [port.number for port in ports if port.host == "192.0.2.1"]


def test_an_enabled_ufw_is_named_with_the_ports_to_open(settings: Settings, tmp_path: Path) -> None:
    conf = tmp_path / "ufw.conf"
    conf.write_text("# ENABLED=yes\nENABLED=no\n")
    assert "ufw" != active_firewall(conf)
    conf.write_text("ENABLED=yes\nLOGLEVEL=low\n")
    (line,) = firewall_lines(settings, active_firewall(conf))
    assert "sudo ufw allow 8143/tcp && sudo ufw allow 8180/tcp && sudo ufw allow " in line


def test_a_waiting_pc_and_a_new_state_get_one_line_each() -> None:
    now = datetime.now(UTC)
    machines = [
        Machine.model_construct(name="a", state=MachineState.DISCOVERED, waiting_at=now),
        Machine.model_construct(name="b", state=MachineState.INSTALLING, waiting_at=now),
        Machine.model_construct(name="c", state=MachineState.READY),
    ]
    states = states_of(machines, now)
    waits = "a waits for your approval: on the page, or with ./muster machine approve a"
    before = {"a": "discovered", "b": "approved", "c": "ready"}
    assert [waits, "b is now in state installing"] == state_lines(before, states)
    assert [waits] == state_lines(None, states)
    assert [] == state_lines(states, states)


@pytest.mark.parametrize(("typed", "expected"), [(b"y\n", PINS), (b"\n", ())])
def test_a_terminal_is_asked_once_and_the_default_is_no(
    settings: Settings, monkeypatch: pytest.MonkeyPatch, capsys, typed: bytes, expected
) -> None:
    keyboard, terminal = pty.openpty()
    with open(keyboard, "wb"), open(terminal) as stdin:
        os.write(keyboard, typed)
        monkeypatch.setattr(sys, "stdin", stdin)
        try:
            decide_unsigned(settings, PINS, accept_unsigned=False)
        except UnpinnedPackages:
            assert not expected
    assert expected == read_pins(settings)
    assert "10 of the installer's packages: udeb-0, " in capsys.readouterr().out


def test_without_a_terminal_only_the_flag_accepts(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "stdin", io.StringIO("y\n"))
    with pytest.raises(UnpinnedPackages) as stop:
        decide_unsigned(settings, PINS, accept_unsigned=False)
    assert ("--accept-unsigned" in stop.value.remedy, ()) == (True, read_pins(settings))
    decide_unsigned(settings, PINS, accept_unsigned=True)
    assert read_pins(settings) == PINS
