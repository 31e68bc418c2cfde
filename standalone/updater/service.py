"""The socket through which a control node's agent asks root for an update.

A request is `check`, or `update VERSION`. The version is only compared with the source's newest,
so the caller decides when root installs, but never what.
"""

import json
import socket
import sys

from standalone.base.errors import InvalidRequest, MusterError, SetupFailed
from standalone.updater import control_node, launch, offers
from standalone.updater.state import NODE_SETTINGS, NODE_WORK, Workplace

SOCKET = NODE_SETTINGS / "update.sock"
_SECONDS = 660
_LONGEST_REQUEST = 100


def ask(request: str) -> None:
    """The agent's side. The result is in the updater's status. Raises MusterError."""
    try:
        with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as reader:
            connection.settimeout(_SECONDS)
            connection.connect(str(SOCKET))
            connection.sendall(f"{request}\n".encode())
            problem = json.loads(reader.readline())
    except (OSError, ValueError) as error:
        raise SetupFailed(
            "The control node's updater does not answer.",
            remedy="See: journalctl -u 'muster-update*'",
        ) from error
    if problem:
        raise InvalidRequest(problem["detail"], remedy=problem["remedy"])


def answer(request: str, place: Workplace) -> str:
    """Root's side."""
    try:
        match request.split():
            case ["check"]:
                offers.check(place, control_node.own_plan(), untrusted=control_node.service_user())
            case ["update", version]:
                launch.update(place, control_node.own_plan(), version, place.read().offer)
            case _:
                raise InvalidRequest("The updater takes `check` or `update VERSION`.")
    except MusterError as error:
        return json.dumps({"detail": error.detail, "remedy": error.remedy}) + "\n"
    return "{}\n"


if __name__ == "__main__":
    line = sys.stdin.buffer.readline(_LONGEST_REQUEST).decode(errors="replace")
    sys.stdout.write(answer(line, Workplace(NODE_WORK)))
