"""`python -m cli.unit NAME`: the command of the systemd units on a control node.

NAME is a program that `./muster up` runs too (`prefect`, `api`, `engine`, `worker`, `agent`), with
the same environment, or a single task: `prepare`, `deploy` or `certificate`.
"""

import asyncio
import os
import sys
from datetime import UTC, datetime

from clients import lego
from clients.http_check import answers
from fleet.backups.contents import refuse_unfinished_restore
from fleet.base.processes.marked import with_words
from fleet.base.processes.stall_timeout import activity_of
from fleet.home import control_node
from fleet.home.pki.authority import authority_of, ensure, server_names
from fleet.home.pki.page import ensure_page
from fleet.home.settings import Settings, load_settings
from runtime.up import control_plane
from runtime.up.migrate_registry import make_registry
from runtime.up.preflight import make_folders
from standalone.base.errors import MusterError, SetupFailed
from standalone.base.polling import Activity, wait_until
from standalone.base.product import PRODUCT
from tasks.machines.ssh import ensure_operator_key

_ANSWER_SECONDS = 30.0


def prepare(settings: Settings) -> None:
    """Create the folders, operator's key, registry and certificates if they are missing."""
    make_folders(settings)
    ensure_operator_key(settings)
    make_registry(settings)
    renew_certificate(settings)


def renew_certificate(settings: Settings) -> None:
    """Make the certificates of the API and the page, or renew those that are due."""
    names = server_names(settings)
    changed = ensure(authority_of(settings), names, datetime.now(UTC))
    changed |= ensure_page(settings, datetime.now(UTC))
    print(f"certificate for {', '.join(names)}: {'made' if changed else 'still good'}")  # noqa: T201


def renew_all_certificates(settings: Settings) -> None:
    """Also renew the public one. Its failure becomes a condition, and nginx is still reloaded."""
    try:
        asyncio.run(lego.renew(settings, datetime.now(UTC)))
    except MusterError as error:
        print(error, file=sys.stderr)  # noqa: T201
    renew_certificate(settings)


def deploy(settings: Settings) -> None:
    """Wait for Prefect's server, then create work pool, deployments and automation there."""
    wait_for_prefect(settings)
    control_plane.deploy(settings)


def wait_for_prefect(settings: Settings) -> None:
    """Wait until Prefect's server answers. Raises DeadlineExceeded if it makes no progress."""
    url = f"{settings.prefect_url}/api/health"
    wait_until(
        lambda: answers(url, _ANSWER_SECONDS),
        what="Prefect's server",
        timeout=settings.start_timeout,
        look=_work_of_prefect,
    )


def _work_of_prefect() -> Activity:
    """Return the CPU time of Prefect's server, a separate systemd unit of the same user."""
    servers = with_words("prefect", "server")
    return Activity(cpu=sum(activity_of(server.pid).cpu for server in servers))


def be(settings: Settings, name: str) -> None:
    """Replace this process with the program; does not return. Raises SetupFailed."""
    programs = {each.name: each for each in control_plane.programs(settings)}
    if name not in programs:
        raise SetupFailed(
            f"The control plane has no program {name!r}.",
            remedy=f"Use one of {', '.join(programs)}, {', '.join(_WORK)}.",
        )
    os.chdir(PRODUCT)
    command = programs[name].command
    os.execve(command[0], command, control_plane.environment(settings, os.environ))  # noqa: S606


_WORK = {"prepare": prepare, "deploy": deploy, "certificate": renew_all_certificates}


def main(arguments: list[str]) -> int:
    """Run the named program or task; returns the exit code."""
    settings = load_settings()
    name = arguments[0] if arguments else ""
    try:
        refuse_unfinished_restore(settings)
        if name == "agent" and (control_node.SUPERSEDED.exists() or control_node.STANDBY.exists()):
            # Nomad may still have its job, and it would accept keys that were revoked since.
            raise SetupFailed("Another computer is the control node.")
        if name in _WORK:
            _WORK[name](settings)
        else:
            be(settings, name)
    except MusterError as error:
        print(error, file=sys.stderr)  # noqa: T201
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
