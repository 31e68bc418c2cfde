"""What takes care of machines: its commands, its refusals, its sentences."""

import asyncio
import re
from datetime import UTC, datetime
from typing import cast

import pytest

from agent_app.errors import ToolRefused, translated
from agent_app.tools.machines import shell_commands as commands
from agent_app.tools.machines.managed import check_is_idle
from agent_app.tools.machines.packages import check_may_go
from agent_app.tools.machines.power import PowerTools
from agent_app.tools.machines.ssh_reach import awake_text
from agent_app.tools.model import Arguments
from clients.muster_api import MusterApi
from clients.prefect.models import FlowRun, RunState
from fleet.models import Machine
from fleet.settings import Settings
from fleet.states import MachineState

NOW = datetime(2026, 12, 19, tzinfo=UTC)
MACHINE = Machine(
    id="m1",
    name="lab-1",
    state=MachineState.READY,
    reason=None,
    address="10.0.0.2",
    mac=None,
    boot_id=None,
    ssh_host_keys=("ssh-ed25519 A",),
    hardware=None,
    created_at=NOW,
    updated_at=NOW,
    ready_at=NOW,
)
UPGRADED = """\
Inst linux-image-6.12.50 (6.12.50-1 Debian:13 [amd64])
Setting up linux-image-6.12.50-amd64 (6.12.50-1) ...
3 upgraded, 1 newly installed, 0 to remove and 0 not upgraded.
"""


@pytest.mark.parametrize("name", ["vlc", "g++", "build-essential", "python3.13", "7zip"])
def test_a_package_is_called_as_debian_allows(name: str) -> None:
    assert re.search(commands.PACKAGE, name)


@pytest.mark.parametrize(
    "name",
    ["vlc-", "-y", "--purge", "vlc;reboot", "vlc gimp", "$(id)", "a/b", "VLC", "vlc\n", "v*"],
)
def test_what_is_no_name_is_no_package(name: str) -> None:
    """apt would remove "vlc-", and take others for options, patterns or several names."""
    assert not re.search(commands.PACKAGE, name)


def test_a_package_is_data_in_its_command() -> None:
    """The name is the last argument alone; the script before it is the same for every package."""
    assert "vlc" == commands.install("vlc")[-1]
    assert commands.install("vlc")[:-1] == commands.install("gimp")[:-1]


def run(state: str, **parameters: object) -> FlowRun:
    return FlowRun(
        id="r1",
        name="lab-1",
        deployment="run-playbook",
        tags=(),
        created=NOW,
        parameters={"limit": "lab-1", **parameters},
        state=RunState(type=state, name=state.title(), timestamp=NOW, message=None),
    )


def test_nobody_restarts_a_machine_that_is_worked_on() -> None:
    """A run that changes it holds it; one that has ended, only looks, or is elsewhere does not."""
    with pytest.raises(ToolRefused, match="run-playbook runs"):
        check_is_idle(MACHINE, [run("RUNNING")])
    check_is_idle(
        MACHINE, [run("COMPLETED"), run("RUNNING", check=True), run("RUNNING", limit="x")]
    )


def test_what_apt_did_is_a_sentence() -> None:
    """How much changed, whether a restart is due, and why it failed."""
    assert (
        "lab-1 is up to date: 4 packages renewed. A new kernel waits: restart lab-1 when it "
        "suits you." == commands.updated_text("lab-1", UPGRADED, "en")
    )
    nothing = "0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n"
    assert "es gab nichts zu tun" in commands.updated_text("lab-1", nothing, "de")
    assert "vlc was already installed on lab-1." == commands.installed_text(
        "lab-1", "vlc", nothing, "en"
    )
    assert "That failed on lab-1: Unable to locate package vlcc" == commands.failed_text(
        "lab-1", "Reading…\nE: Unable to locate package vlcc\n", "en"
    )


@pytest.mark.parametrize(
    ("on", "off", "new", "english", "german"),
    [
        (["a", "b"], [], [], "Yes, all 2 are on.", "Ja, alle 2 sind an."),
        (["a"], [], [], "a is on.", "a ist an."),
        (
            ["a"],
            ["b"],
            [],
            "1 of 2 are on. b does not answer: probably off, or without network.",
            "1 von 2 sind an. b antwortet nicht: wohl aus oder ohne Netz.",
        ),
        (["a"], [], ["n"], "a is on. n has not joined yet.", "a ist an. n ist noch nicht dabei."),
        (
            [],
            [],
            [],
            "There is no computer yet. Say “add my new PC”.",
            "Es gibt noch keinen Computer. Sag „füge meinen neuen PC hinzu“.",
        ),
    ],
)
def test_which_machines_are_on(
    on: list[str], off: list[str], new: list[str], english: str, german: str
) -> None:
    assert english == awake_text(on, off, new)
    assert german == awake_text(on, off, new, "de")


@pytest.mark.parametrize(
    ("output", "told"),
    [
        ("Inst vlc (3.0)\nInst libvlc5 (3.0)\nConf vlc (3.0)\n", "2 packages: vlc, libvlc5."),
        ("Inst sl (5.02-1)\n", "1 package: sl."),
        ("0 upgraded, 0 newly installed\n", "Nothing to do by the package lists"),
        ("E: Unable to locate package vlc\n", "Its package lists do not have vlc yet."),
        ("E: Unmet dependencies.\n", "This will fail: Unmet dependencies."),
    ],
)
def test_a_preview_says_what_apt_would_do(output: str, told: str) -> None:
    """A machine whose package lists are still empty is no reason to give up."""
    assert commands.plan_text(output).startswith(told)
    assert commands.plan_text(output, "de") != commands.plan_text(output)


REMOVAL = "Remv cowsay [3.03+dfsg2-8]\nRemv cowsay-off [3.03+dfsg2-8]\n"


def test_a_removal_names_all_that_goes() -> None:
    """What depends on the package goes with it, so the owner reads it first."""
    packages = commands.removals_in(REMOVAL)

    check_may_go("lab-1", "cowsay", packages)
    assert "2 packages would be removed: cowsay, cowsay-off." == commands.removal_text(packages)
    assert "cowsay" == commands.remove("cowsay")[-1]


def test_what_is_not_there_is_not_removed() -> None:
    """The owner is not asked to approve a removal that would change nothing."""
    output = "Package 'cowsay' is not installed, so not removed\n"
    with pytest.raises(ToolRefused, match="not installed on lab-1") as refused:
        check_may_go("lab-1", "cowsay", commands.removals_in(output))
    assert "nicht installiert" in translated(refused.value, "de").detail


def test_muster_keeps_what_it_needs_to_reach_a_machine() -> None:
    """A removal that takes SSH or Python along is refused, whatever package was named."""
    removals = commands.removals_in("Remv libssl3t64 [3.5]\nRemv openssh-server [1:10.0]\n")
    with pytest.raises(ToolRefused, match="also remove openssh-server"):
        check_may_go("lab-1", "libssl3t64", removals)


@pytest.mark.parametrize(
    ("output", "version"),
    [
        ("install ok installed 3.03+dfsg2-8\n", "3.03+dfsg2-8"),
        ("deinstall ok config-files 3.03+dfsg2-8\n", None),
        ("dpkg-query: no packages found matching cowsay\n", None),
    ],
)
def test_a_removed_package_is_not_installed(output: str, version: str | None) -> None:
    """dpkg still lists a removed package whose configuration stays."""
    assert version == commands.version_in(output)
    answer = commands.version_text("lab-1", "cowsay", version, "de")
    assert answer.endswith("installiert.")
    assert (version is None) == ("nicht" in answer)


@pytest.mark.parametrize(
    ("name", "given", "settled"),
    [
        ("update_machine", {"machine": "machines"}, {"machine": "lab-1", "machine_id": "m1"}),
        ("update_machine", {"machine": "lab-1"}, {"machine": "lab-1", "machine_id": "m1"}),
        ("restart_machine", {"machine": "m1"}, {"machine": "lab-1", "machine_id": "m1"}),
        (
            "install_package",
            {"machine": "lab-1", "package": "docker"},
            {"machine": "lab-1", "machine_id": "m1", "package": "docker.io"},
        ),
    ],
)
def test_what_is_approved_is_what_was_asked(
    name: str, given: dict[str, str], settled: dict[str, str]
) -> None:
    """Arguments are made exact once; made exact again before the call, they are the same."""

    class Registry:
        async def machines(self) -> tuple[Machine, ...]:
            return (MACHINE,)

    async def idle() -> tuple[FlowRun, ...]:
        return ()

    made = PowerTools(cast("MusterApi", Registry()), Settings(), idle).tools()
    settle = next(tool.settle for tool in made if tool.name == name)
    assert settle is not None

    async def twice() -> tuple[Arguments, Arguments]:
        first = await settle(given)
        return first, await settle(first)

    assert (settled, settled) == asyncio.run(twice())
