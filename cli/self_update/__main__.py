"""`python -m cli.self_update STEP`: what the updater asks of the version that is in place.

The updater of every earlier version calls `check` and `finish`, so their arguments cannot change.
"""

import asyncio
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from importlib import import_module

from clients.cluster import runner_updates
from clients.http_check import answers
from clients.ssh import client as ssh
from fleet.backups import contents, control_node_move
from fleet.base.host.addresses import is_real
from fleet.base.messages import translations
from fleet.cluster import servers
from fleet.home.audit import Requester
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_member
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from runtime import own_site
from runtime.claim import holder, lock_path
from runtime.opening import known_machines, settings, settings_for_machines
from runtime.terminal import flow_run
from runtime.update_plans import restarted_up
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded, MusterError, SetupFailed, Unreachable
from standalone.updater.installation import polling
from standalone.updater.state import Attempt, Workplace
from tasks.backups import before_update

_IDLE_SECONDS = 3000
_START_SECONDS = 900
_BOOT_SECONDS = 120
_LOGINS_AT_ONCE = 32


def wait() -> None:
    """Wait until stopping Muster interrupts nothing."""
    loaded = settings()
    for _ in polling("runs and installations to end; see `muster runs list`", _IDLE_SECONDS):
        if locks.held_runs(loaded.locks_dir) or locks.is_held(contents.lock_path(loaded)):
            continue
        moving = control_node_move.read(loaded)
        if moving and moving.phase not in {"moved", "failed"} and locks.is_held(lock_path(loaded)):
            continue
        installs = any(m.state is MachineState.INSTALLING for m in known_machines(loaded))
        if not (installs and answers(f"{loaded.own_api_url}/healthz", 30)):
            return


def save(name: str) -> None:
    before_update.save(settings(), name)


def restore(name: str, state: str = "failed") -> None:
    before_update.restore(settings(strict=False), name, has_served=state == "served")


def check() -> None:
    """Fail unless this version reads the registry, and has the command that undoes it."""
    for module in ("cli.main", "cli.commands.self_update"):
        import_module(module)
    known_machines(settings())


def finish(status: str) -> None:
    """Record the outcome, and bring the agent's job and the machines to this version."""
    own_site.prepare()
    told = json.loads(status)
    latest = Attempt.of(told["latest"])
    _audit(latest)
    before_update.prune(settings(), {latest.id, (told["undoable"] or told["latest"])["id"]})
    fleet = [each for each in known_machines(settings()) if each.can_be_managed]
    try:
        if told["machines_behind"] and fleet:
            _update_runners(fleet)
            _wait_for_up()
            with ThreadPoolExecutor(_LOGINS_AT_ONCE) as pool:
                is_on = list(pool.map(partial(_is_on, settings_for_machines()), fleet))
            if servers.members(fleet):
                with suppress(flow_run.RunFailed):  # it has its own entry in TODO.md
                    flow_run.run_to_end(settings(), flow_run.CHECK_CLUSTER, {})
            _configure(fleet, is_on)
    finally:
        if own_member(servers.members(fleet)):
            flow_run.run_to_end(settings(), flow_run.BOOTSTRAP_AGENT, {})


def _update_runners(fleet: list[Machine]) -> None:
    """This needs neither `up` nor a playbook. The hourly check reports what keeps failing."""
    loaded = settings_for_machines()
    with suppress(MusterError):
        if runner_updates.update(loaded, fleet):
            runner_updates.publish(loaded, fleet)


def _is_on(loaded: Settings, machine: Machine) -> bool:
    """The recorded health may be out of date, and `up` may still be booting its laboratory."""
    may_boot = bool(loaded.ssh_proxies) and not is_real([machine.address or ""], loaded.lab_subnet)
    if machine.health.status == "off":
        return False
    if machine.health.status != "offline" and not may_boot:
        return True
    with suppress(DeadlineExceeded):
        for _ in polling(machine.name, _BOOT_SECONDS):
            try:
                asyncio.run(ssh.query(loaded, machine, "true"))
            except Unreachable:
                if may_boot:
                    continue
                break
            except MusterError:
                pass  # the playbook reports it
            return True
    return False


def _configure(fleet: list[Machine], is_on: list[bool]) -> None:
    off = [each.name for each, is_up in zip(fleet, is_on, strict=True) if not is_up]
    if on := [each.name for each in fleet if each.name not in off]:
        flow_run.run_to_end(settings(), flow_run.RUN_PLAYBOOK, {"limit": ",".join(on)})
    if off:
        raise SetupFailed(f"Off or not answering: {', '.join(off)}.")


def _audit(attempt: Attempt) -> None:
    from catalogue.audit_log import defer

    is_rollback = attempt.outcome == "rolled-back"
    name, version = ("roll-back", attempt.old) if is_rollback else ("update", attempt.new)
    by = Requester(who="the updater", entrance="cli", change=f"{attempt.id}-{name}")
    titles = translations(f"operation-{name}-muster", version=version)
    report = by.asks(f"{name.replace('-', '_')}_muster", titles)
    with suppress(OSError):
        defer(settings(), report.ended("failed" if attempt.error else "ok", attempt.error))


def _wait_for_up() -> None:
    """Wait for the `up` that the update has stopped. Raises SetupFailed if there is none."""
    place = Workplace.of_product()
    for _ in polling("`muster up` to start", _START_SECONDS):
        if place.is_node:
            return
        if holder(loaded := settings()):
            if answers(f"{loaded.own_api_url}/readyz", 30):
                return
            continue
        if not restarted_up():
            raise SetupFailed("Muster is not running.", remedy="Start it: ./muster up")


if __name__ == "__main__":
    steps = {each.__name__: each for each in (wait, save, restore, check, finish)}
    try:
        steps[sys.argv[1]](*sys.argv[2:])
    except (MusterError, OSError) as error:
        sys.exit(f"✗ {error}")
