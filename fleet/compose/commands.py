"""How to run a command in one of an application's containers. Pure."""

from fleet.compose.application import Application
from fleet.compose.release import web_port
from fleet.errors import InvalidRequest
from fleet.messages import localized


def main_service(application: Application) -> str:
    """The service with the web page, or the only one; else empty."""
    first, *others = application.services
    return web[0] if (web := web_port(application)) else "" if others else first


def exec_command(name: str, *, has_terminal: bool = False) -> list[str]:
    """Root's command, which options, a service and its command follow."""
    return ["docker", "compose", "-p", f"muster-{name}", "exec", *["-T"] * (not has_terminal)]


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
