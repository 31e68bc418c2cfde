"""The machines' time zone."""

from typing import Annotated

from catalogue.operation import Change, Steps, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.home.configuration.choices import zone_named
from standalone.base.errors import ConfigurationFailed

_DATE = ["date", "+%Z %z"]
Zone = Annotated[
    str,
    Arg("A time zone, or its city.", "Europe/Berlin", r"[\w /+-]{1,60}", lookup=zone_named),
]


@operation("machine timezone", sets="time zone", inverse="set_timezone")
def set_timezone(shell: Shell, zone: Zone) -> Steps:
    """Set the time zone. It is restored if a machine is reinstalled."""
    name = zone_named(zone)
    if not name or shell.run(["test", "-f", f"/usr/share/zoneinfo/{name}"]).exit_code:
        raise refusal("timezone-unknown", zone=zone, machine=shell.machine.name)
    before = _current(shell)
    plan = "timezone-kept" if before == name else "timezone-plan"
    actor = yield Change(Text(plan, old=before, new=name))
    actor.remember("common_timezone", name)
    if before != name:
        actor.apply("timezone")
    shown, wanted = shell.output(_DATE).strip(), shell.output(["env", f"TZ={name}", *_DATE]).strip()
    if shown != wanted or _current(shell) != name:
        raise ConfigurationFailed(
            f"The time zone is not {name} ({wanted}): `date` says {shown}.",
            remedy="Check /etc/localtime, and remove any TZ from /etc/environment.",
        )
    if before == name:
        return actor.result("timezone-unchanged", detail=name)
    undo = None if before == "?" else {"zone": before}
    return actor.result("timezone-set", detail=name, undo=undo)


def _current(shell: Shell) -> str:
    return shell.run(["readlink", "/etc/localtime"]).stdout.partition("zoneinfo/")[2].strip() or "?"
