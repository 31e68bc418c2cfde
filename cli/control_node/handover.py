"""The clone or package that has installed a control node passes its commands on to it.

Otherwise `./muster status` would report on the clone's own home, which nothing uses.
"""

import os
import shlex
from collections.abc import Mapping, Sequence

from cli import completion
from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.base.product import COMMAND, INSTALLER

# These need the caller's source, shell, site folder or sound card.
_LOCAL = frozenset({"ansible", "bench", "completion", "control-node", "init", "talk", "test"})
_ANOTHER_MUSTER = ("MUSTER_CONFIG", "MUSTER_HOME", "MUSTER_SITE")
_OWN_SETTINGS = "/etc/muster/muster.toml"
_ON_STANDBY = ("take-over ", "backup restore ", "doctor ")


def is_for_control_node(arguments: Sequence[str], environment: Mapping[str, str]) -> bool:
    """Whether a command needs a running Muster, and names none. Pure."""
    words = [word for word in arguments if word != "--verbose"] or ["--help"]
    wants_help = "--" not in arguments and bool({"-h", "--help"} & set(arguments[-1:]))
    is_local = words[0] in _LOCAL and words[:2] != ["control-node", "standby"]
    is_local = is_local or words[0].startswith("-") or wants_help
    if environment.get(completion.VARIABLE):  # it needs the machines' names
        is_local = False
    return not is_local and not any(environment.get(name) for name in _ANOTHER_MUSTER)


def hand_over(arguments: Sequence[str]) -> None:
    """Exec the control node's command line, or return. Raises SetupFailed without root."""
    if not (is_for_control_node(arguments, os.environ) and _has_installed_it()):
        return
    if os.geteuid() != 0:
        if os.environ.get(completion.VARIABLE):
            return
        raise SetupFailed(
            "This computer is a control node, and its commands need root.",
            remedy="Run the same command with sudo. For another Muster, set MUSTER_HOME.",
        )
    os.execv(COMMAND, [COMMAND, *arguments])  # noqa: S606


def refuse_on_standby(arguments: Sequence[str]) -> None:
    """Raise InvalidRequest for a command that would find a standby's empty home."""
    words = " ".join(word for word in arguments if word != "--verbose")
    is_own = os.environ.get("MUSTER_CONFIG") == _OWN_SETTINGS
    if not (is_own and is_for_control_node(arguments, {})) or os.environ.get(completion.VARIABLE):
        return
    from standalone.standby import status

    if not f"{words} ".startswith(_ON_STANDBY) and (found := status.read()):
        from fleet.base.messages import localized

        raise localized(InvalidRequest, "standby-here", host=found.control or "?")


def is_installer() -> bool:
    """Whether this copy of Muster stands for this computer's control node."""
    return not any(map(os.environ.get, _ANOTHER_MUSTER)) and _has_installed_it()


def node_environment() -> dict[str, str]:
    """The control node's commands must use its settings, not those of this site."""
    return {key: value for key, value in os.environ.items() if not key.startswith("MUSTER_")}


def _has_installed_it() -> bool:
    try:
        return os.fsencode(f" exec {shlex.quote(str(INSTALLER))} ") in COMMAND.read_bytes()
    except OSError:
        return False
