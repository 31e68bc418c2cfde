"""The command that enrols a machine."""

from collections.abc import Callable
from datetime import UTC, datetime

from pydantic import BaseModel

from fleet.base.frozen import example
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import approval, machines
from fleet.machines.registry.database import Registry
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


def enrolments(settings: Settings) -> Callable[[Machine, str], Enrolment]:
    """A function from a machine and its new token to the enrolment.

    Call it before the token is made: it raises SetupFailed without a usable URL.
    """
    command = enrolling(settings)
    return lambda machine, token: Enrolment(
        machine_id=machine.id, token=token, command=command(token, careful=machine.careful)
    )


def enrol(registry: Registry, settings: Settings, name: str) -> Enrolment:
    """Add a machine of the laboratory. Raises InvalidName, NameTaken or SetupFailed."""
    enrolment = enrolments(settings)
    with registry.write() as session:
        machine = machines.add(session, name, now=datetime.now(UTC))
        return enrolment(*approval.new_token(session, settings, machine.id))


def renew_token(registry: Registry, settings: Settings, reference: str) -> Enrolment:
    """Create a new token for a machine of the laboratory. Raises MusterError."""
    enrolment = enrolments(settings)
    with registry.write() as session:
        return enrolment(*approval.new_token(session, settings, reference))
