"""Describe this installation to the updater, and let `up` wait for it."""

import os
import sys
from contextlib import suppress

import psutil

from fleet.home.settings import Settings
from runtime.claim import holder
from standalone.base.errors import SetupFailed
from standalone.base.product import INSTALLER, IS_INSTALLED, PRODUCT
from standalone.updater import control_node, terminal
from standalone.updater.state import OWN_COMMAND, Plan, Workplace


def own_plan(settings: Settings, place: Workplace) -> Plan:
    """Raises SetupFailed if this user cannot update this Muster."""
    if place.is_node:
        return control_node.own_plan()
    if sys.prefix == sys.base_prefix or not os.access(sys.prefix, os.W_OK):
        raise SetupFailed(
            f"{sys.prefix} is not a virtual environment that you may change.",
            remedy="Run this as the user who installed Muster, or install it with pipx.",
        )
    settings.home.mkdir(mode=0o700, parents=True, exist_ok=True)
    variables, options, folder = dict(os.environ), ["--no-lan"], os.getcwd()
    if running := holder(settings):  # the health check starts the new version in the same way
        up = psutil.Process(running.pid)
        words = up.cmdline()
        variables, options, folder = up.environ(), words[words.index("up") + 1 :], up.cwd()
    environment = {name: value for name, value in variables.items() if name.startswith("MUSTER_")}
    environment |= {"MUSTER_HOME": str(settings.home), "MUSTER_SITE": str(settings.site)}
    kind = "package" if IS_INSTALLED else "clone"
    return Plan(kind, str(PRODUCT), sys.prefix, str(settings.home), environment, options, folder)


def stops_for_update() -> bool:
    """Whether it is the updater that stops this `up`."""
    place = Workplace.of_product()
    if OWN_COMMAND in os.environ or not place.is_unfinished:
        return False
    latest = place.read().latest
    return bool(latest and latest.step not in {"prepare", "wait"})  # until then it was the owner


def restart_after_update() -> None:
    """If the updater has stopped this `up`, wait for it and start again. Otherwise return."""
    if stops_for_update():
        terminal.hand_over(Workplace.of_product(), "--up", str(INSTALLER), *sys.argv[1:])


def restarted_up() -> int | None:
    """The process id of the `up` that an update has stopped, as long as it waits or runs again."""
    file = Workplace.of_product().folder / terminal.WAITING_UP
    # After a power cut, the file is empty, or a later process has that id.
    with suppress(OSError, ValueError, psutil.Error):
        pid = int(file.read_text())
        if psutil.Process(pid).create_time() < file.stat().st_mtime:
            return pid
    return None
