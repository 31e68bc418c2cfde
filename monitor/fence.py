"""`python -m monitor.fence STEP`: whether a control node may run jobs and DHCP.

The unit muster-successor asks the machines at boot. The unit muster-fence acts on the verdict.
"""

import asyncio
import socket
import sys
from contextlib import closing, suppress
from typing import Literal

from clients.ssh import fencing
from fleet.backups.contents import unfinished_restore
from fleet.base.messages import translate
from fleet.base.processes.marked import end_leftovers
from fleet.cluster import standby
from fleet.home import active, control_node
from fleet.home.active import Standing, Term
from fleet.home.settings import Settings, load_settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

_ASK_SECONDS = 15.0
_CONNECT_SECONDS = 5


def verdict(
    standing: Standing, host: str, recorded: Term
) -> Literal["active", "replaced", "member", "unclaimed", "unknown"]:
    """`recorded` is the latest term that a Muster has written to this machine. Pure."""
    if standing.is_damaged:
        return "unknown"
    if standing.successor is None:
        return "active"
    if standing.successor.host == host:  # the restore gave it this machine's identity and volumes
        return "replaced"
    return "member" if recorded.rank > standing.term.rank else "unclaimed"


async def ask(settings: Settings, seconds: float = _ASK_SECONDS) -> None:
    """Read the other machines' terms. Retries, since the network or the database may be late."""
    # Imported here, because SQLAlchemy would delay each verdict.
    from fleet.machines.registry import machines  # noqa: PLC0415
    from fleet.machines.registry.database import open_registry  # noqa: PLC0415
    from monitor import cut_off  # noqa: PLC0415

    settings = settings.model_copy(update={"connect_timeout": _CONNECT_SECONDS})
    fleet = list[Machine]()

    async def is_answered() -> bool:
        with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
            fleet[:] = machines.listing(session)
        own = control_node.addresses()
        others = [each for each in fleet if each.can_be_managed and each.address not in own]
        return not others or await fencing.ask_all(settings, others)

    # Its standby may have taken over. If this check fails, the API goes on looking.
    if has_standby := (settings.home / standby.CHOICE).exists():
        active.set_cut_off(settings, is_cut_off=True)
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            while True:
                with suppress(MusterError):
                    if await is_answered():
                        break
                await asyncio.sleep(2)
    if has_standby and fleet and not await asyncio.to_thread(cut_off.gives_way, settings, fleet):
        active.set_cut_off(settings, is_cut_off=False)


def report_failure(settings: Settings, parts: str) -> None:
    """Notify the owner directly, since a Muster that has stepped down monitors nothing."""
    from fleet.health.outbox import Message  # noqa: PLC0415
    from monitor import delivery  # noqa: PLC0415

    title, body = (
        translate(key, delivery.language(settings), host=socket.gethostname(), parts=parts)
        for key in ("fence-failed", "fence-failed-remedy")
    )
    for target in delivery.targets(settings):
        target.send(Message(title=title, body=body, is_warning=True))


def main(arguments: list[str]) -> None:
    settings = load_settings()
    if unfinished_restore(settings).exists():  # the home may be a mixture of two states
        return
    if arguments == ["ask"]:
        asyncio.run(ask(settings))
    elif arguments == ["leftovers"]:  # flow runs, and the agent's Nomad job
        end_leftovers(settings.home)
    elif arguments[:1] == ["failed"]:
        report_failure(settings, arguments[1])
    else:
        print(verdict(active.read(settings), socket.gethostname(), fencing.recorded_here()))  # noqa: T201


if __name__ == "__main__":
    main(sys.argv[1:])
