"""Keep the active Muster's term (`fleet/home/active.py`) on the machines, and look for a later one.

Terms are only appended to a machine's file, so two writers cannot undo each other. Each is signed
with a key that all copies of the home have and no machine has, so a machine cannot depose Muster.
"""

import asyncio
import hmac
import logging
import re
import shlex
import time
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from pydantic import ValidationError

from clients.ssh import client as ssh
from fleet.backups import repository, status
from fleet.cluster.servers import is_server
from fleet.home import active, control_node
from fleet.home.active import Term
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_options import known_hosts_path
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

PATH = "/var/lib/muster-terms"
# A comment among the health check's metrics.
_LINE = re.compile(r"^# muster-term ([0-9a-f]{64}) (.{1,2000})$", re.MULTILINE)
_APPEND = 'cat >> "$0" && chmod 644 "$0" && sync "$0"'
_APPEND_SECONDS = 60.0  # a failing disk must not hold up runs and health checks
_AT_ONCE = 20
_WITNESSES = 3
_VALID_SECONDS = 30.0
_asked_at: dict[str, float] = {}


def confirm(settings: Settings, machines: Sequence[Machine]) -> None:
    """Raise NotActive if this home or one of the machines knows of a later term.

    A machine that does not answer has no say: it cannot be changed either.
    """
    active.require_active(settings)
    if not may_have_copies(settings):
        return
    known = [m for m in machines if m.can_be_managed and known_hosts_path(settings, m).exists()]
    on = [each for each in known if each.health.status != "off"]  # a timeout would delay a wake
    # If all seem to be down, it may be this computer that was away.
    chosen = [each for each in on if each.health.status != "offline"] or on
    now = time.time()  # the monotonic clock stops during a suspend
    if due := [each for each in chosen if abs(now - _asked_at.get(each.id, 0)) > _VALID_SECONDS]:
        asyncio.run(ask_all(settings, due))
        active.require_active(settings)


def witnesses(fleet: Sequence[Machine]) -> list[Machine]:
    """A few machines to ask for the whole fleet; first the servers, through which jobs change."""
    ready = [each for each in fleet if each.ready_at and each.can_be_managed]
    return sorted(ready, key=lambda m: (m.health.status != "online", not is_server(m)))[:_WITNESSES]


def may_have_copies(settings: Settings) -> bool:
    """Whether a backup of this home can exist. If not, its runs are spared the logins."""
    return bool(
        repository.is_configured(settings)
        or status.read(settings.home).saved_at
        or control_node.addresses()
        or active.read(settings).term.number
    )


def is_behind(settings: Settings, machine: Machine, output: str) -> bool:
    """Take note of the terms in a machine's output; return whether it needs `announce`."""
    latest = Term()
    for signature, text in _LINE.findall(output):
        with suppress(ValidationError):
            if hmac.compare_digest(signature, _signature(settings, machine, text)):
                latest = max(latest, Term.model_validate_json(text), key=lambda each: each.rank)
    standing = active.observe(settings, latest)
    return standing.is_active and latest.rank < standing.term.rank


async def announce(settings: Settings, machine: Machine) -> bool:
    """Append this home's term to the machine's file; return whether that worked."""
    text = active.read(settings).term.model_dump_json()
    # It begins with a line break, in case a power cut has left half a line.
    line = f"\n# muster-term {_signature(settings, machine, text)} {text}\n"
    command = shlex.join(["sh", "-c", _APPEND, PATH])
    try:
        await asyncio.wait_for(ssh.run(settings, machine, command, line.encode()), _APPEND_SECONDS)
    except (MusterError, TimeoutError) as error:
        cause = error.detail if isinstance(error, MusterError) else "it took too long"
        logger.warning("%s has not recorded the active Muster: %s", machine.name, cause)
        return False
    return True


def recorded_here() -> Term:
    """The latest term in this machine's own file. Only root writes it, so it needs no signature."""
    terms = [Term()]
    with suppress(FileNotFoundError):
        for _, text in _LINE.findall(Path(PATH).read_text(encoding="utf-8", errors="replace")):
            with suppress(ValidationError):
                terms.append(Term.model_validate_json(text))
    return max(terms, key=lambda each: each.rank)


async def ask_all(settings: Settings, machines: Sequence[Machine]) -> bool:
    """Exchange terms with the machines; return whether any has answered."""
    logins = asyncio.Semaphore(_AT_ONCE)

    async def ask(machine: Machine) -> bool:
        async with logins:
            try:
                answer = await ssh.query(settings, machine, shlex.join(["tail", PATH]))
            except MusterError:
                return False
            if is_behind(settings, machine, answer.stdout.decode(errors="replace")):
                await announce(settings, machine)
            _asked_at[machine.id] = time.time()
            return True

    return any(await asyncio.gather(*map(ask, machines)))


def _signature(settings: Settings, machine: Machine, text: str) -> str:
    """It covers the machine's id, since the owner may use one SSH key for several fleets."""
    signed = f"muster-term {machine.id} {text}".encode()
    return hmac.new(settings.ssh_key_file.read_bytes(), signed, "sha256").hexdigest()
