"""Enrol a machine: add it to the registry, create its token and the command to run on it.

Both `POST /api/v1/machines` and `muster machine add` use this module.
"""

from collections.abc import Collection
from datetime import UTC, datetime

from pydantic import BaseModel

from fleet.careful import Setting
from fleet.errors import IllegalTransition
from fleet.models import example
from fleet.registry import adoption, machines, tokens
from fleet.registry.database import Registry
from fleet.settings import Settings
from fleet.states import MachineState
from netboot.first_boot.installer import enrolling


class Enrolment(BaseModel, frozen=True):
    """`token` is shown only once: Muster stores its hash. Run `command` as root on the machine."""

    model_config = example(
        machine_id="0c3a8f5e-58a5-4a9f-8f0e-6f2f3f3a7b42",
        token="(43 letters, digits, - and _)",  # noqa: S106
        command="curl -fsS http://10.0.0.1:8100/first-boot/install.sh "
        "| MUSTER_TOKEN=(the token) sh",
    )

    machine_id: str
    token: str
    command: str


def enrol(
    registry: Registry,
    settings: Settings,
    name: str,
    *,
    careful: bool = False,
    allow: Collection[Setting] = (),
) -> Enrolment:
    """Add a machine called `name`. `allow` implies the careful mode, and names its exceptions.

    Raises InvalidName, NameTaken, SetupFailed (no usable URL).
    """
    command = enrolling(settings)
    now = datetime.now(UTC)
    with registry.write() as session:
        machine = machines.add(session, name, now=now)
        if careful or allow:
            machine = adoption.make_careful(session, machine.id, allow)
        token = tokens.mint(session, machine, now=now, life=settings.token_life)
    line = command(token, careful=machine.careful)
    return Enrolment(machine_id=machine.id, token=token, command=line)


def renew_token(registry: Registry, settings: Settings, reference: str) -> Enrolment:
    """Create a new enrolment token for a machine (id or name) and revoke its earlier ones.

    Raises UnknownMachine, IllegalTransition (retired), SetupFailed (no usable URL).
    """
    command = enrolling(settings)
    now = datetime.now(UTC)
    with registry.write() as session:
        machine = machines.get(session, reference)
        if machine.state is MachineState.RETIRED:
            raise IllegalTransition(
                f"Machine {machine.name} is retired and cannot be enrolled.",
                remedy=f"Add a new machine instead: muster machine add {machine.name}",
            )
        token = tokens.mint(session, machine, now=now, life=settings.token_life)
    line = command(token, careful=machine.careful)
    return Enrolment(machine_id=machine.id, token=token, command=line)
