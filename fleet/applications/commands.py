"""How to run a command in one of an application's containers. Pure."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from fleet.applications.compose.application import Application
from fleet.applications.compose.release import web_port
from fleet.base.messages import localized
from standalone.base.errors import InvalidRequest


def main_service(application: Application) -> str:
    """The service with the web page, or the only one; else empty."""
    first, *others = application.services
    return web[0] if (web := web_port(application)) else "" if others else first


def exec_command(name: str, *, has_terminal: bool = False) -> list[str]:
    """Root's command, which options, a service and its command follow."""
    command = ["docker", "compose", "-p", f"muster-{name}", "exec"]
    return command if has_terminal else [*command, "-T"]


class InContainer(NamedTuple):
    application: str
    service: str
    user: str
    command: Sequence[str]


def in_container(argv: Sequence[str]) -> InContainer | None:
    """What a command line runs, if it is exactly `exec_command` with at most `--user`."""
    words = [*argv[2:]] if [*argv[:2]] == ["sudo", "--non-interactive"] else [*argv]
    name = "".join(words[3:4]).removeprefix("muster-")
    start = exec_command(name)
    if words[: len(start)] != start:
        return None
    rest, user = words[len(start) :], ""
    if rest and (option := re.fullmatch(r"--user=([\w.:-]+)", rest[0])):
        rest, user = rest[1:], option[1]
    if rest[1:] and all(re.fullmatch(r"\w[\w.-]*", each) for each in (name, rest[0])):
        return InContainer(name, rest[0], user, rest[1:])
    return None


def service_and_command(
    application: Application, words: list[str], after_dashes: int | None
) -> list[str]:
    """Complete `[SERVICE] [--] [COMMAND]`, given without its dashes. Raises InvalidRequest."""
    if after_dashes is None:
        has_service = bool(words) and words[0] in application.services
    else:
        has_service = len(words) > after_dashes
    service, *command = words if has_service else [main_service(application), *words]
    if service not in application.services:
        known = ", ".join(application.services)
        raise localized(InvalidRequest, "access-which-service", job=application.name, known=known)
    return [service, *(command or ["sh"])]
